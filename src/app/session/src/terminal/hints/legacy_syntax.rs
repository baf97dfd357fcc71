//! Hints that translate the commands and flags of etcdctl v2 and other releases into the current
//! syntax.

use super::{
    invocation::{Invocation, format_command, insert_flag, make_hint},
    typos::is_valid_command,
};
use crate::view::{Hint, HintKind};

/// Former etcdctl commands, each with its replacement. The v2 commands come first. An empty string
/// marks a v2 directory command, which has no v3 equivalent.
const LEGACY_COMMANDS: [(&str, &str); 12] = [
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
    ("backup", "snapshot save"),
];

/// Command names that users often guess, each with the real command.
const GUESSED_COMMANDS: [(&str, &str); 25] = [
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

/// Outdated or commonly guessed flags and their replacements. An empty replacement means that the
/// flag can be dropped.
const FLAG_REPLACEMENTS: [(&str, &str); 25] = [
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

/// The values of `-o` that `--write-out` accepts for every command, each with its v3 name.
const OUTPUT_FORMATS: [(&str, &str); 4] = [
    ("simple", "simple"),
    ("json", "json"),
    ("extended", "fields"),
    ("fields", "fields"),
];

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if !invocation.program.is_ctl() || invocation.request().is_some() {
        return None;
    }
    moved_to_etcdutl_hint(invocation)
        .or_else(|| unknown_subcommand_hint(invocation))
        .or_else(|| unknown_flag_hint(invocation))
}

/// Returns a hint if the command has moved from etcdctl to etcdutl.
fn moved_to_etcdutl_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    // Flags and their values may come before the subcommand, so search for it.
    let subcommand = invocation
        .argv
        .windows(2)
        .find(|pair| pair[0] == b"snapshot");
    let subcommand = subcommand.map(|pair| pair[1].as_slice());
    let offline_command = match (invocation.subcommand_path(), subcommand) {
        ("snapshot", Some(word @ (b"restore" | b"status"))) => {
            format!("snapshot {}", String::from_utf8_lossy(word))
        }
        ("defrag", _)
            if invocation
                .subcommand_args
                .iter()
                .any(|bytes| bytes.starts_with(b"--data-dir")) =>
        {
            "defrag --data-dir".to_owned()
        }
        _ => return None,
    };
    if invocation.flags.is_some() && invocation.subcommand_path() == "defrag" {
        return None;
    }
    // etcdutl works on files, so drop the TLS and endpoint flags.
    let argv =
        super::tls::without_tls(&invocation.argv[usize::from(has_program_name(invocation))..]);
    let mut new_argv = vec![b"etcdutl".to_vec()];
    new_argv.extend(super::members::without_endpoints(&argv).unwrap_or(argv));
    make_hint(
        HintKind::Moved(offline_command),
        format_command(&new_argv).filter(|_| is_valid_command(invocation, &new_argv)),
    )
}

/// Returns whether the arguments start with the program name `etcdctl`.
fn has_program_name(invocation: &Invocation<'_>) -> bool {
    let first = invocation.argv.first();
    first.is_some_and(|bytes| bytes.ends_with(b"etcdctl"))
}

/// Returns a hint if the subcommand does not exist, but is a former command, a common guess, or a
/// real command in the wrong letter case.
fn unknown_subcommand_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let group = invocation.command.filter(|command| command.is_group());
    if invocation.command.is_some() && group.is_none() {
        return None;
    }
    let argv = &invocation.argv[usize::from(has_program_name(invocation))..];
    let index = argv.iter().position(|arg| !arg.starts_with(b"-"))?;
    let text = |bytes: &Vec<u8>| String::from_utf8_lossy(bytes).into_owned();
    let mut typed = text(&argv[index]);
    let mut end = index + 1;
    if group.is_some() {
        typed = format!("{typed} {}", text(argv.get(end)?));
        end += 1;
    }
    let lowercase = typed.to_lowercase();
    let look_up = |table: &[(&'static str, &'static str)]| {
        table
            .iter()
            .find(|pair| pair.0 == lowercase)
            .map(|pair| pair.1)
    };
    let exact = ctl::command_names().find(|command| *command == lowercase);
    let (is_legacy, new) = match (
        look_up(&LEGACY_COMMANDS),
        look_up(&GUESSED_COMMANDS).or(exact),
    ) {
        (Some(new), _) => (true, new),
        (None, Some(new)) => (false, new),
        (None, None) => return None,
    };
    if new.is_empty() {
        return make_hint(HintKind::Folders, None);
    }
    // The subcommand is valid, and only failed to parse because of an unknown flag.
    if new == typed {
        return None;
    }
    let rest = [&argv[..index], &argv[end..]].concat();
    let line = match &lowercase[..] {
        "backup" => backup_command(&rest),
        _ => rewrite_command(invocation, &lowercase, new, rest),
    };
    let why = match is_legacy {
        true => HintKind::Older(typed, replacement_display_name(&lowercase, new)),
        false => HintKind::Word(typed, new.to_owned()),
    };
    make_hint(why, line)
}

/// Returns a command that saves a snapshot named after the `--backup-dir` in `args`.
fn backup_command(args: &[Vec<u8>]) -> Option<String> {
    let directory = args.iter().enumerate().find_map(|(index, arg)| {
        match arg.strip_prefix(b"--backup-dir")? {
            b"" => args.get(index + 1).map(Vec::as_slice),
            value => value.strip_prefix(b"="),
        }
    });
    let name = directory.unwrap_or(b"snapshot");
    let file = [name.strip_suffix(b"/").unwrap_or(name), b".db"].concat();
    Some(format!(
        "etcdctl snapshot save {}",
        format_command(&[file])?
    ))
}

/// Returns the name to display for the command that replaces `old`, including any flags that it
/// needs.
fn replacement_display_name(old: &str, new: &str) -> String {
    match old {
        "ls" => "get --prefix --keys-only".to_owned(),
        "cluster-health" => "endpoint health --cluster".to_owned(),
        "mk" | "update" => "txn".to_owned(),
        _ => new.to_owned(),
    }
}

/// Builds the command line that replaces the subcommand `old` with `new` and translates the
/// arguments in `rest`. Returns `None` if the result would not be valid.
fn rewrite_command(
    invocation: &Invocation<'_>,
    old: &str,
    new: &str,
    rest: Vec<Vec<u8>>,
) -> Option<String> {
    let mut argv = vec![b"etcdctl".to_vec()];
    argv.extend(new.split(' ').map(|part| part.as_bytes().to_vec()));
    let mut seconds = None;
    let mut rest = rest.into_iter();
    while let Some(arg) = rest.next() {
        match arg.strip_prefix(b"--ttl") {
            Some(b"") => seconds = rest.next(),
            Some(value) => seconds = value.strip_prefix(b"=").map(<[u8]>::to_vec),
            None => argv.push(arg),
        }
    }
    if matches!(old, "ls" | "list" | "keys") {
        let is_directory = old == "ls";
        let has_key = argv.iter().skip(2).any(|arg| !arg.starts_with(b"-"));
        if !has_key {
            argv.insert(2, Vec::new());
        }
        argv.retain(|arg| !is_recursive_flag(arg));
        argv = insert_flag(
            argv,
            if is_directory {
                "--recursive"
            } else {
                "--prefix"
            },
        );
        argv = insert_flag(argv, "--keys-only");
    }
    if old == "cluster-health" {
        argv = insert_flag(argv, "--cluster");
    }
    let lacks_key = argv.len() <= 2 && matches!(new, "get" | "put" | "del" | "watch");
    // A TTL of 0 meant that the key never expires.
    let lease = match seconds.filter(|seconds| seconds != b"0") {
        Some(_) if new != "put" => return None,
        Some(seconds) => {
            let seconds: u64 = str::from_utf8(&seconds).ok()?.parse().ok()?;
            format!("--lease=$(etcdctl lease grant {seconds} | awk '{{print $2}}')")
        }
        None => String::new(),
    };
    let line = translate(invocation, argv.clone(), &format_command).filter(|_| !lacks_key)?;
    match old {
        "mk" => conditional_put(&argv[2..], "=", &lease),
        "update" => conditional_put(&argv[2..], ">", &lease),
        _ => Some(format!("{line} {lease}").trim_end().to_owned()),
    }
}

/// Returns a transaction that writes only if the key's create revision compares to 0 with `operator`.
/// Returns `None` unless `args` are just a key and a value that need no escapes.
fn conditional_put(args: &[Vec<u8>], operator: &str, lease: &str) -> Option<String> {
    let is_plain = |ch: char| !ch.is_control() && !matches!(ch, '"' | '\'' | '\\');
    let text = |arg| {
        str::from_utf8(arg)
            .ok()
            .filter(|text| text.chars().all(is_plain) && !text.starts_with('-'))
    };
    let [key, value] = args else {
        return None;
    };
    let (key, value) = (text(key)?, text(value)?);
    let lease = if lease.is_empty() {
        String::new()
    } else {
        format!("\" {lease}\"")
    };
    Some(format!(
        r#"printf '%s\n' 'create("{key}") {operator} "0"' '' 'put "{key}" "{value}"'{lease} '' '' | etcdctl txn"#
    ))
}

fn is_recursive_flag(arg: &[u8]) -> bool {
    matches!(arg, b"-r" | b"--recursive") || arg.starts_with(b"--recursive=")
}

/// Returns the command line with its outdated flags replaced, or `None` if no valid one has the same
/// effect.
fn translate(
    invocation: &Invocation<'_>,
    argv: Vec<Vec<u8>>,
    format: &dyn Fn(&[Vec<u8>]) -> Option<String>,
) -> Option<String> {
    // A v2 index is not a revision, and `--recursive=false` is not worth a special case.
    let is_untranslatable =
        |arg: &Vec<u8>| arg.starts_with(b"--after-index") || arg.starts_with(b"--recursive=");
    if argv.iter().any(is_untranslatable) {
        return None;
    }
    let is_recursive = argv.iter().any(|arg| is_recursive_flag(arg));
    let mut argv = replace_legacy_flags(argv)?;
    if !is_valid_command(invocation, &argv) {
        return None;
    }
    if !is_recursive {
        return format(&argv);
    }
    // The directory `/menu` does not contain `/menu-old`, but the prefix `/menu` does.
    let verb = argv
        .iter()
        .position(|arg| matches!(&arg[..], b"get" | b"del" | b"watch"))?;
    let key = (verb + 1..argv.len()).find(|index| !argv[*index].starts_with(b"-"))?;
    let follows_flag_without_value = argv[key - 1] == b"--prefix" || argv[key - 1].contains(&b'=');
    if key > verb + 1 && !follows_flag_without_value {
        return None;
    }
    if argv[key].is_empty() || argv[key].ends_with(b"/") {
        return format(&argv);
    }
    let mut key_alone = argv.clone();
    key_alone.retain(|arg| arg != b"--prefix");
    argv[key].push(b'/');
    match argv[verb] == b"del" {
        true => Some(format!("{} && {}", format(&key_alone)?, format(&argv)?)),
        false => format(&argv),
    }
}

/// Looks up an outdated flag. Returns its old name, its replacement, and the `=value` suffix, which
/// may be empty.
fn find_flag_replacement(arg: &[u8]) -> Option<(&'static str, &'static str, &[u8])> {
    let end = arg
        .iter()
        .position(|byte| *byte == b'=')
        .unwrap_or(arg.len());
    let (name, value) = arg.split_at(end);
    let row = FLAG_REPLACEMENTS
        .iter()
        .find(|pair| pair.0.as_bytes() == name)?;
    Some((row.0, row.1, value))
}

/// Replaces outdated flags with their current names, and drops those that have no replacement. Returns
/// `None` for an output format that v3 lacks.
fn replace_legacy_flags(argv: Vec<Vec<u8>>) -> Option<Vec<Vec<u8>>> {
    let (mut argv, mut replaced) = (argv.into_iter(), Vec::new());
    while let Some(word) = argv.next() {
        match find_flag_replacement(&word) {
            Some((_, "", _)) => {}
            Some((_, "--write-out", value)) => {
                let value = value
                    .strip_prefix(b"=")
                    .map(<[u8]>::to_vec)
                    .or_else(|| argv.next())?;
                let is_about_members = |arg: &Vec<u8>| arg == b"member" || arg == b"endpoint";
                let has_table = replaced.iter().chain(argv.as_slice()).any(is_about_members);
                let formats = OUTPUT_FORMATS
                    .into_iter()
                    .chain(has_table.then_some(("table", "table")));
                let (_, format) = formats
                    .into_iter()
                    .find(|(old, _)| old.as_bytes() == value)?;
                replaced.push(format!("--write-out={format}").into_bytes());
            }
            Some((_, new, value)) => replaced.push([new.as_bytes(), value].concat()),
            None => replaced.push(word),
        }
    }
    Some(replaced)
}

/// Returns a hint if the command failed on an outdated or guessed flag that this release does not
/// have.
fn unknown_flag_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if invocation.flags.is_some() || invocation.command.is_none() {
        return None;
    }
    let error = invocation.stderr.lines().next()?;
    if error.starts_with("Error: unknown flag: --ttl") && invocation.subcommand_path() == "put" {
        let argv = &invocation.argv[usize::from(has_program_name(invocation))..];
        let index = argv.iter().position(|arg| arg == b"put")?;
        let rest = [&argv[..index], &argv[index + 1..]].concat();
        let line = rewrite_command(invocation, "put", "put", rest);
        return make_hint(
            HintKind::Flag("--ttl".to_owned(), "--lease".to_owned()),
            line,
        );
    }
    let unknown = invocation.subcommand_args.iter().find_map(|bytes| {
        let (old, new, _) = find_flag_replacement(bytes)?;
        let name = old.trim_start_matches('-');
        let is_reported =
            error.ends_with(&format!(": {old}")) || error.contains(&format!("flag: '{name}' "));
        is_reported.then_some((old, new))
    });
    let (old, new) = unknown?;
    let line = translate(invocation, invocation.argv.to_vec(), &|argv| {
        invocation.format_line(argv)
    });
    if line.is_none() && !matches!(new, "--prefix" | "--write-out" | "--rev") {
        return None;
    }
    let why = match new {
        "" => HintKind::FlagGone(old.to_owned()),
        new => HintKind::Flag(old.to_owned(), new.to_owned()),
    };
    make_hint(why, line)
}
