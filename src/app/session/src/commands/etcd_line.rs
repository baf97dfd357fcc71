//! `etcd --name infra4 …`: starts a member, for the first time or again. [`super::join`] checks the
//! cluster flags of a first start.

use super::{Mistake, Usage, Word, member, start};
use sim::{Fault, ProcessFault};

/// Flags that tell who starts; their values are its name and addresses, or what the cluster knows.
const READ: [&str; 9] = [
    "name",
    "data-dir",
    "initial-advertise-peer-urls",
    "listen-peer-urls",
    "advertise-client-urls",
    "listen-client-urls",
    "initial-cluster",
    "initial-cluster-state",
    "initial-cluster-token",
];

pub(super) fn parse(words: &[&str], names: &[String]) -> Result<Word, Mistake> {
    let usage = || Mistake::Usage(Usage::Etcd);
    let flags = flags(words).ok_or_else(usage)?;
    let value = |name: &str| value(&flags, name);
    let name = value("name").ok_or_else(usage)?;
    let fault = match member(name, names) {
        Ok(member) => Fault::Process(member, ProcessFault::Restart),
        Err(_) if value("initial-cluster-state") == Some("existing") => {
            let peer = value("initial-advertise-peer-urls");
            let client = value("advertise-client-urls");
            let urls: Vec<&str> = match (peer, client) {
                (Some(peer), client) => [peer].into_iter().chain(client).collect(),
                (None, _) => Vec::new(),
            };
            start(name, &urls)?
        }
        Err(_) => return Err(usage()),
    };
    Ok(Word::Faults(vec![fault]))
}

/// The last value that a flag is given.
pub(super) fn value<'a>(flags: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let found = flags.iter().rfind(|(flag, _)| *flag == name);
    found.map(|(_, value)| *value)
}

/// Flags with their values; none where one is not read here.
pub(super) fn flags<'a>(words: &[&'a str]) -> Option<Vec<(&'a str, &'a str)>> {
    let mut words = words.iter();
    let mut flags = Vec::new();
    while let Some(word) = words.next() {
        let flag = word.strip_prefix('-')?;
        let flag = flag.strip_prefix('-').unwrap_or(flag);
        let (name, value) = match flag.split_once('=') {
            Some(pair) => pair,
            None => (flag, *words.next()?),
        };
        READ.contains(&name).then(|| flags.push((name, value)))?;
    }
    Some(flags)
}
