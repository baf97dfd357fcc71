//! Words and flags of etcd's version 2 and of other releases, as today's.

use super::{
    case::{Case, and, shown, told},
    slips::runs,
};
use crate::view::{Hint, Slip};

/// Words that were commands, and what does the same; those of version 2 first.
const OLDER: [(&str, &str); 12] = [
    ("ls", "get"),
    ("set", "put"),
    ("mk", "put"),
    ("update", "put"),
    ("rm", "del"),
    ("mkdir", ""),
    ("setdir", ""),
    ("updatedir", ""),
    ("rmdir", ""),
    ("cluster-health", "endpoint health"),
    ("exec-watch", "watch"),
    ("backup", "etcdutl"),
];

/// Words that people take for commands.
const WORDS: [(&str, &str); 25] = [
    ("range", "get"),
    ("delete", "del"),
    ("remove", "del"),
    ("list", "get"),
    ("keys", "get"),
    ("compare", "txn"),
    ("grant", "lease grant"),
    ("revoke", "lease revoke"),
    ("keepalive", "lease keep-alive"),
    ("keep-alive", "lease keep-alive"),
    ("health", "endpoint health"),
    ("status", "endpoint status"),
    ("members", "member list"),
    ("lease keepalive", "lease keep-alive"),
    ("lease renew", "lease keep-alive"),
    ("lease ttl", "lease timetolive"),
    ("lease time-to-live", "lease timetolive"),
    ("lease ls", "lease list"),
    ("lease leases", "lease list"),
    ("member ls", "member list"),
    ("member rm", "member remove"),
    ("member delete", "member remove"),
    ("user ls", "user list"),
    ("role ls", "role list"),
    ("alarm ls", "alarm list"),
];

/// Flags by their old names; behind an empty one nothing is needed.
const FLAGS: [(&str, &str); 25] = [
    ("--peers", "--endpoints"),
    ("--endpoint", "--endpoints"),
    ("-C", "--endpoints"),
    ("--recursive", "--prefix"),
    ("-r", "--prefix"),
    ("--quorum", ""),
    ("-q", ""),
    ("--no-sync", ""),
    ("--sort", ""),
    ("--username", "--user"),
    ("-u", "--user"),
    ("--output", "--write-out"),
    ("-o", "--write-out"),
    ("--ca-file", "--cacert"),
    ("--cert-file", "--cert"),
    ("--key-file", "--key"),
    ("--timeout", "--command-timeout"),
    ("--revision", "--rev"),
    ("--value-only", "--print-value-only"),
    ("--values-only", "--print-value-only"),
    ("--keys", "--keys-only"),
    ("--count", "--count-only"),
    ("--peerURLs", "--peer-urls"),
    ("--reverse", "--order=DESCEND"),
    ("--after-index", "--rev"),
];

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    if !case.program.is_ctl() || case.request().is_some() {
        return None;
    }
    moved(case).or_else(|| word(case)).or_else(|| flag(case))
}

/// What etcdctl has no more, and etcdutl has.
fn moved(case: &Case<'_>) -> Option<Hint> {
    // Flags may come first, and their values may be words of their own.
    let subcommand = case.words.windows(2).find(|pair| pair[0] == b"snapshot");
    let subcommand = subcommand.map(|pair| pair[1].as_slice());
    let of_files = match (case.path(), subcommand) {
        ("snapshot", Some(word @ (b"restore" | b"status"))) => {
            format!("snapshot {}", String::from_utf8_lossy(word))
        }
        ("defrag", _)
            if case
                .rest
                .iter()
                .any(|bytes| bytes.starts_with(b"--data-dir")) =>
        {
            "defrag --data-dir".to_owned()
        }
        _ => return None,
    };
    if case.flags.is_some() && case.path() == "defrag" {
        return None;
    }
    // It asks no cluster.
    let words = super::tls::plain(&case.words[usize::from(is_named(case))..]);
    let mut all = vec![b"etcdutl".to_vec()];
    all.extend(super::members::without_endpoints(&words).unwrap_or(words));
    told(
        Slip::Moved(of_files),
        shown(&all).filter(|_| runs(case, &all)),
    )
}

/// Whether the program's name was typed.
fn is_named(case: &Case<'_>) -> bool {
    let first = case.words.first();
    first.is_some_and(|bytes| bytes.ends_with(b"etcdctl"))
}

/// A word that is no command.
fn word(case: &Case<'_>) -> Option<Hint> {
    let group = case.command.filter(|command| command.is_group());
    if case.command.is_some() && group.is_none() {
        return None;
    }
    let words = &case.words[usize::from(is_named(case))..];
    let at = words.iter().position(|word| !word.starts_with(b"-"))?;
    let text = |bytes: &Vec<u8>| String::from_utf8_lossy(bytes).into_owned();
    let mut typed = text(&words[at]);
    let mut end = at + 1;
    if group.is_some() {
        typed = format!("{typed} {}", text(words.get(end)?));
        end += 1;
    }
    let small = typed.to_lowercase();
    let known = |table: &[(&'static str, &'static str)]| {
        table.iter().find(|pair| pair.0 == small).map(|pair| pair.1)
    };
    let own = ctl::commands().find(|command| *command == small);
    let (old, new) = match (known(&OLDER), known(&WORDS).or(own)) {
        (Some(new), _) => (true, new),
        (None, Some(new)) => (false, new),
        (None, None) => return None,
    };
    if new.is_empty() {
        return told(Slip::Folders, None);
    }
    // A flag that nobody knows took the word before it.
    if new == typed {
        return None;
    }
    let rest = [&words[..at], &words[end..]].concat();
    let line = today(case, &small, new, rest);
    let (why, line) = match (old, &small[..]) {
        (true, "backup") => (Slip::Moved(typed), shown_utl(words)),
        (true, _) => (Slip::Older(typed, now(&small, new)), line),
        (false, _) => (Slip::Word(typed, new.to_owned()), line),
    };
    told(why, line)
}

/// `etcdutl backup …`
fn shown_utl(words: &[Vec<u8>]) -> Option<String> {
    shown(&[&[b"etcdutl".to_vec()], words].concat())
}

/// A command of today as one would name it.
fn now(old: &str, new: &str) -> String {
    match old {
        "ls" => "get --prefix --keys-only".to_owned(),
        "cluster-health" => "endpoint health --cluster".to_owned(),
        _ => new.to_owned(),
    }
}

/// Today's line with the words that were typed.
fn today(case: &Case<'_>, old: &str, new: &str, rest: Vec<Vec<u8>>) -> Option<String> {
    let mut words = vec![b"etcdctl".to_vec()];
    words.extend(new.split(' ').map(|part| part.as_bytes().to_vec()));
    let recursive = |bytes: &[u8]| matches!(bytes, b"-r" | b"--recursive");
    let deep = rest.iter().any(|bytes| recursive(bytes));
    let mut seconds = None;
    let mut rest = rest
        .into_iter()
        .filter(|bytes| !recursive(bytes))
        .peekable();
    while let Some(word) = rest.next() {
        match word.strip_prefix(b"--ttl") {
            Some(b"") => seconds = rest.next(),
            Some(value) => seconds = value.strip_prefix(b"=").map(<[u8]>::to_vec),
            None => words.push(word),
        }
    }
    let lists = matches!(old, "ls" | "list" | "keys");
    let named = words.iter().skip(2).any(|word| !word.starts_with(b"-"));
    if lists && !named {
        words.insert(2, Vec::new());
    }
    if lists || deep {
        words = and(words, "--prefix");
    }
    if lists {
        words = and(words, "--keys-only");
    }
    if old == "cluster-health" {
        words = and(words, "--cluster");
    }
    words = modern(words);
    let bare = words.len() <= 2 && matches!(new, "get" | "put" | "del" | "watch");
    if bare || !runs(case, &words) {
        return None;
    }
    let line = shown(&words)?;
    let Some(seconds) = seconds else {
        return Some(line);
    };
    let seconds: u64 = str::from_utf8(&seconds).ok()?.parse().ok()?;
    Some(format!(
        "{line} --lease=$(etcdctl lease grant {seconds} | awk '{{print $2}}')"
    ))
}

/// An old flag's new name, and what stood behind the old one.
fn renamed(word: &[u8]) -> Option<(&'static str, &'static str, &[u8])> {
    let end = word
        .iter()
        .position(|byte| *byte == b'=')
        .unwrap_or(word.len());
    let (name, value) = word.split_at(end);
    let row = FLAGS.iter().find(|pair| pair.0.as_bytes() == name)?;
    Some((row.0, row.1, value))
}

/// The words with today's flags.
fn modern(words: Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    let word = |word: Vec<u8>| match renamed(&word) {
        Some((_, "", _)) => None,
        Some((_, new, value)) => Some([new.as_bytes(), value].concat()),
        None => Some(word),
    };
    words.into_iter().filter_map(word).collect()
}

/// A flag that this release does not know.
fn flag(case: &Case<'_>) -> Option<Hint> {
    if case.flags.is_some() || case.command.is_none() {
        return None;
    }
    let complaint = case.complaint.lines().next()?;
    if complaint.starts_with("Error: unknown flag: --ttl") && case.path() == "put" {
        let words = &case.words[usize::from(is_named(case))..];
        let at = words.iter().position(|word| word == b"put")?;
        let rest = [&words[..at], &words[at + 1..]].concat();
        let line = today(case, "put", "put", rest);
        return told(Slip::Flag("--ttl".to_owned(), "--lease".to_owned()), line);
    }
    let odd = case.rest.iter().find_map(|bytes| {
        let (old, new, _) = renamed(bytes)?;
        let name = old.trim_start_matches('-');
        let named = complaint.ends_with(&format!(": {old}"))
            || complaint.contains(&format!("flag: '{name}' "));
        named.then_some((old, new))
    });
    let (old, new) = odd?;
    let words = modern(case.words.to_vec());
    let line = case.line(&words).filter(|_| runs(case, &words))?;
    let why = match new {
        "" => Slip::FlagGone(old.to_owned()),
        new => Slip::Flag(old.to_owned(), new.to_owned()),
    };
    told(why, Some(line))
}
