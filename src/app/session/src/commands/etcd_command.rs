//! Parses `etcd --name infra4 …`, which starts a new member or restarts an existing one.
//! [`super::join`] checks the cluster flags of a first start.

use super::{CommandError, SimCommand, Usage, parse_member, parse_start};
use sim::{Fault, ProcessFault, World, normalized_host_port};
use units::{Release, sentences};

sentences! {
    /// Says that a member was started without the effect of some flags.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum IgnoredFlags;

    DataDir
        "note: --data-dir has no effect here: a simulated member always uses its own disk",
        "提示：--data-dir 在这里不起作用：模拟的成员总是使用自己的磁盘";
    Listen
        "note: --listen-client-urls and --listen-peer-urls have no effect here: a simulated member listens on the URLs that it advertises",
        "提示：--listen-client-urls 和 --listen-peer-urls 在这里不起作用：模拟的成员总是监听它对外公布的 URL";
}

impl IgnoredFlags {
    pub const ALL: [Self; 2] = [Self::DataDir, Self::Listen];
}

/// Returns a notice for each flag of an `etcd` command that asks for something other than what the
/// started member has.
pub(crate) fn ignored_flags_notices(line: &str, world: &World) -> Vec<IgnoredFlags> {
    let args: Vec<&str> = line.split_whitespace().collect();
    let flags = args.strip_prefix(&["etcd"]).and_then(parse_flags);
    let value = |flag| flag_value(flags.as_deref()?, flag);
    let mut members = world.nodes().map(sim::Node::member);
    let Some(member) = members.find(|member| value("name") == Some(&member.name)) else {
        return Vec::new();
    };
    let has_other_directory = value("data-dir").is_some_and(|directory| {
        directory.trim_start_matches("./") != format!("{}.etcd", member.name)
    });
    let listens_elsewhere = |flag, own: &str| {
        let is_own = |url| normalized_host_port(url) == normalized_host_port(own);
        value(flag).is_some_and(|urls| !urls.split(',').all(is_own))
    };
    let has_other_urls = listens_elsewhere("listen-client-urls", &member.client_url)
        || listens_elsewhere("listen-peer-urls", &member.peer_url);
    let notices = IgnoredFlags::ALL
        .into_iter()
        .zip([has_other_directory, has_other_urls]);
    notices
        .filter_map(|(notice, applies)| applies.then_some(notice))
        .collect()
}

/// Returns the output of `line` if it is `etcd --version`.
pub(crate) fn version_output(line: &str, release: Release) -> Option<String> {
    let args: Vec<&str> = line.split_whitespace().collect();
    matches!(args[..], ["etcd", "--version" | "-version"]).then(|| {
        format!(
            "etcd Version: {}\nGit SHA: Not provided (use ./build instead of go build)\n\
             Go Version: go1.26.8\nGo OS/Arch: linux/amd64\n",
            release.version()
        )
    })
}

/// The `etcd` flags that are accepted. They give the member's name, data directory and URLs, and
/// the initial cluster configuration.
const SUPPORTED_FLAGS: [&str; 9] = [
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

pub(super) fn parse(args: &[&str], names: &[String]) -> Result<SimCommand, CommandError> {
    let usage = || CommandError::Usage(Usage::Etcd);
    let flags = parse_flags(args).ok_or_else(usage)?;
    let value = |name: &str| flag_value(&flags, name);
    let name = value("name").ok_or_else(usage)?;
    let fault = match parse_member(name, names) {
        Ok(member) => Fault::Process(member, ProcessFault::Restart),
        Err(_) if value("initial-cluster-state") == Some("existing") => {
            let peer = value("initial-advertise-peer-urls");
            let client = value("advertise-client-urls");
            let urls: Vec<&str> = match (peer, client) {
                (Some(peer), client) => [peer].into_iter().chain(client).collect(),
                (None, _) => Vec::new(),
            };
            parse_start(name, &urls)?
        }
        Err(_) => return Err(usage()),
    };
    Ok(SimCommand::Faults(vec![fault]))
}

/// Returns the value of the flag `name`. If the flag is repeated, the last value wins.
pub(super) fn flag_value<'a>(flags: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let found = flags.iter().rfind(|(flag, _)| *flag == name);
    found.map(|(_, value)| *value)
}

/// Parses `args` into flag names and values. Returns `None` if an argument is not a supported flag,
/// or if a value is missing.
pub(super) fn parse_flags<'a>(args: &[&'a str]) -> Option<Vec<(&'a str, &'a str)>> {
    let mut args = args.iter();
    let mut flags = Vec::new();
    while let Some(arg) = args.next() {
        let flag = arg.strip_prefix('-')?;
        let flag = flag.strip_prefix('-').unwrap_or(flag);
        let (name, value) = match flag.split_once('=') {
            Some(pair) => pair,
            None => (flag, *args.next()?),
        };
        SUPPORTED_FLAGS
            .contains(&name)
            .then(|| flags.push((name, value)))?;
    }
    Some(flags)
}
