//! Tab completion. For etcdctl and etcdutl it uses the tables that parse their arguments. For other
//! programs it offers flags and paths. Keys, leases and files come from the caller, through
//! [`CompletionSource`].

use super::{
    grammar::is_assignment,
    known::{PLAIN_LAUNCHERS, is_etcdctl_command},
    wrapper,
};
use ctl::{
    CompletionKind,
    flags::{Flag, FlagKind},
    resolve_program,
    table::{self, Command, HELP, Program},
    tree,
};
use units::Release;

/// A callback that returns the existing keys, leases, files or similar values that start with a
/// prefix. Each candidate is unquoted and has a one-line description.
pub type CompletionSource<'a> = dyn Fn(CompletionKind, &str) -> Vec<CompletionItem> + 'a;

/// One completion candidate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CompletionItem {
    /// The text to insert into the command line.
    pub text: String,
    /// A one-line description of the candidate.
    pub note: String,
    /// Whether the word continues after this text, as after `--flag=` or a directory, so no space
    /// should be added.
    pub open: bool,
}

/// The completion candidates for one position in a command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// The byte offset of the start of the word that a candidate replaces.
    pub from: usize,
    /// The candidates, most likely first.
    pub picks: Vec<CompletionItem>,
}

/// Returns the completions for the word that ends at byte offset `cursor` in `line`.
pub fn complete(
    release: Release,
    line: &str,
    cursor: usize,
    source: &CompletionSource<'_>,
) -> Completions {
    let line = line.get(..cursor).unwrap_or(line);
    let (words, from, word) = split_partial_line(line);
    let words = strip_wrappers(&words);
    let name = words.first().map(|word| String::from_utf8_lossy(word));
    let picks = match name.as_deref().and_then(|path| path.rsplit('/').next()) {
        // `./script.sh`, or `NAME=/path` before a command.
        None if word.contains('/') && !word.starts_with('-') => complete_path_word(&word, source),
        Some(name) if !is_etcd_program(name) => complete_non_etcd_argument(name, &word, source),
        _ => {
            let (program, words) = resolve_program(release, words);
            complete_etcd_word(program, words, &word, source)
        }
    };
    Completions { from, picks }
}

/// Completes the last word of a line as a path, as after `>`.
pub fn complete_path(line: &str, source: &CompletionSource<'_>) -> Completions {
    let (_, from, _) = split_partial_line(line);
    // The word may begin with its operator: `2>err.log`.
    let from = from + line[from..].rfind(['<', '>']).map_or(0, |index| index + 1);
    let picks = complete_from_source(
        CompletionKind::File,
        "",
        &split_partial_line(&line[from..]).2,
        source,
    );
    Completions { from, picks }
}

/// Strips assignments and wrappers such as `sudo` from the start of a command.
fn strip_wrappers(mut words: &[Vec<u8>]) -> &[Vec<u8>] {
    while let Some(first) = words.first() {
        let texts: Vec<_> = words
            .iter()
            .map(|word| String::from_utf8_lossy(word))
            .collect();
        let texts: Vec<&str> = texts.iter().map(AsRef::as_ref).collect();
        let skipped = match wrapper::find_wrapped_command(&texts) {
            Some((start, _)) => start,
            None if texts[0] == "timeout" => 2,
            None if texts[0] == "env" || PLAIN_LAUNCHERS.contains(&texts[0]) => 1,
            None if is_assignment(first) => 1,
            None => break,
        };
        let Some(rest) = words.get(skipped..) else {
            break;
        };
        words = rest;
    }
    words
}

/// Whether a command's first word runs etcdctl or etcdutl. `etcdctl` itself may be left out.
fn is_etcd_program(name: &str) -> bool {
    matches!(name, "etcdctl" | "etcdutl" | "help")
        || name.starts_with('-')
        || is_etcdctl_command(name)
}

/// Completes a flag or path argument of a program other than etcdctl and etcdutl.
fn complete_non_etcd_argument(
    program: &str,
    word: &str,
    source: &CompletionSource<'_>,
) -> Vec<CompletionItem> {
    if !word.starts_with('-') || word.contains('=') {
        let mut picks = complete_path_word(word, source);
        // `cd` takes only directories, which are the candidates marked `open`.
        picks.retain(|item| item.open || program != "cd");
        return picks;
    }
    let flags = match program {
        "curl" => gateway::curl::long_flags().collect(),
        _ => programs::flags(program),
    };
    let flags = flags
        .into_iter()
        .filter(|flag| flag.starts_with(word) && flag != word);
    flags
        .map(|text| CompletionItem {
            text,
            ..CompletionItem::default()
        })
        .collect()
}

/// Completes a path, which may be the value in `NAME=PATH` or `--flag=PATH`.
fn complete_path_word(word: &str, source: &CompletionSource<'_>) -> Vec<CompletionItem> {
    let (prefix, path) = word.split_at(word.find('=').map_or(0, |index| index + 1));
    complete_from_source(CompletionKind::File, prefix, path, source)
}

/// Splits a partly typed line. Returns the finished words, the byte offset of the word being typed,
/// and that word without quotes.
fn split_partial_line(line: &str) -> (Vec<Vec<u8>>, usize, String) {
    let (mut words, mut word, mut from, mut quote) = (Vec::new(), None, line.len(), None);
    let mut chars = line.char_indices();
    while let Some((offset, ch)) = chars.next() {
        if quote.is_none() && ch.is_ascii_whitespace() {
            words.extend(word.take().map(String::into_bytes));
            from = line.len();
            continue;
        }
        if word.is_none() {
            from = offset;
        }
        let word: &mut String = word.get_or_insert_default();
        match (quote, ch) {
            (Some(open), _) if open == ch => quote = None,
            (None, '\'' | '"') => quote = Some(ch),
            (None | Some('"'), '\\') => word.extend(chars.next().map(|ch| ch.1)),
            _ => word.push(ch),
        }
    }
    (words, from, word.unwrap_or_default())
}

/// Returns the completions for the partial `word` that follows the arguments `words` of etcdctl or
/// etcdutl.
fn complete_etcd_word(
    program: &'static Program,
    words: &[Vec<u8>],
    word: &str,
    source: &CompletionSource<'_>,
) -> Vec<CompletionItem> {
    let Ok((command, rest)) = tree::find(program, words) else {
        return Vec::new();
    };
    if command.path == "help" {
        let topic = tree::find(program, &rest).map_or(program.root(), |(topic, _)| topic);
        return complete_subcommand(topic, word);
    }
    let flags = command.all_flags();
    let state = ArgumentState::from_args(flags, &rest);
    if let Some(flag) = state.pending_flag {
        return complete_value(flag.takes, "", word, source);
    }
    if let Some((name, value)) = word.split_once('=').filter(|_| word.starts_with("--")) {
        let flag = flags.iter().find(|flag| flag.long == &name[2..]);
        return flag.map_or_else(Vec::new, |flag| {
            complete_value(flag.takes, &format!("{name}="), value, source)
        });
    }
    if word.starts_with('-') && !state.flags_ended {
        return complete_flag(command, flags, word, &state.given_flags);
    }
    let mut picks = complete_subcommand(command, word);
    if let [only] = picks.as_slice()
        && !word.is_empty()
        && state.positional_count == 0
    {
        // Only one subcommand matches, so offer its arguments too.
        let (first, longer) = (
            only.text.clone(),
            [words, &[only.text.clone().into()]].concat(),
        );
        let more = complete_etcd_word(program, &longer, "", source).into_iter();
        picks.extend(more.map(|item| CompletionItem {
            text: format!("{first} {}", item.text),
            ..item
        }));
        return picks;
    }
    if let Some(takes) = command.arg_placeholders().nth(state.positional_count) {
        picks.extend(complete_value(takes, "", word, source));
    }
    if word.is_empty() && !state.flags_ended {
        picks.extend(complete_flag(
            command,
            &command.flags(),
            word,
            &state.given_flags,
        ));
    }
    picks
}

/// The state after scanning the arguments typed so far, which determines the kind of word that
/// comes next.
#[derive(Default)]
struct ArgumentState<'a> {
    /// The number of positional arguments.
    positional_count: usize,
    /// The flag whose value is expected next, if any.
    pending_flag: Option<&'a Flag>,
    /// Whether `--` has ended flag parsing.
    flags_ended: bool,
    given_flags: Vec<&'static str>,
}

impl<'a> ArgumentState<'a> {
    fn from_args(flags: &'a [Flag], words: &[Vec<u8>]) -> Self {
        let mut state = Self::default();
        for word in words {
            if state.pending_flag.take().is_some() {
                continue;
            }
            match word.as_slice() {
                b"--" => state.flags_ended = true,
                [b'-', name @ ..] if !name.is_empty() && !state.flags_ended => {
                    state.record_flag(flags, name);
                }
                _ => state.positional_count += 1,
            }
        }
        state
    }

    /// Records a flag argument. `name` is the argument without its first dash.
    fn record_flag(&mut self, flags: &'a [Flag], name: &[u8]) {
        let long = name.strip_prefix(b"-");
        let mut halves = long.unwrap_or(name).splitn(2, |byte| *byte == b'=');
        let name = halves.next().unwrap_or_default();
        let matches_name = |flag: &&Flag| match (long, flag.short) {
            (Some(_), _) => flag.long.as_bytes() == name,
            (None, short) => name.len() == 1 && short == name.first().copied(),
        };
        let Some(flag) = flags.iter().find(matches_name) else {
            return;
        };
        self.given_flags.push(flag.long);
        if flag.kind != FlagKind::Bool && halves.next().is_none() {
            self.pending_flag = Some(flag);
        }
    }
}

/// Returns the subcommands of `command` that start with `word`.
fn complete_subcommand(command: Command, word: &str) -> Vec<CompletionItem> {
    command
        .visible_children()
        .filter(|child| child.name().starts_with(word))
        .map(|child| CompletionItem {
            text: child.name().to_owned(),
            note: child.about.to_owned(),
            open: false,
        })
        .collect()
}

/// Returns the flags that start with `word` and haven't been given yet. The command's own flags
/// come before global flags.
fn complete_flag(
    command: Command,
    flags: &[Flag],
    word: &str,
    given: &[&str],
) -> Vec<CompletionItem> {
    let mut picks: Vec<CompletionItem> = Vec::new();
    let own_flags = command.flags();
    for is_own in [true, false] {
        for flag in flags
            .iter()
            .filter(|flag| own_flags.contains(flag) == is_own)
        {
            let open = flag.kind != FlagKind::Bool;
            let text = format!("--{}{}", flag.long, if open { "=" } else { "" });
            if text.starts_with(word) && !given.contains(&flag.long) {
                let note = if flag.long == HELP.long {
                    format!("help for {}", command.name())
                } else {
                    flag.about.to_owned()
                };
                picks.push(CompletionItem { text, note, open });
            }
        }
    }
    picks
}

/// Completes a positional argument or flag value of the kind `takes`. `prefix` is the part of the
/// word before the value, such as `--lease=`.
fn complete_value(
    takes: &'static str,
    prefix: &str,
    word: &str,
    source: &CompletionSource<'_>,
) -> Vec<CompletionItem> {
    if let Some(live) = table::completion_kind(takes) {
        return complete_from_source(live, prefix, word, source);
    }
    table::fixed_choices(takes)
        .filter(|value| value.starts_with(word))
        .map(|value| CompletionItem {
            text: format!("{prefix}{value}"),
            ..CompletionItem::default()
        })
        .collect()
}

/// Returns the existing keys, leases, files or similar values that start with `word`, quoted for
/// the shell where needed. An exact match is omitted.
fn complete_from_source(
    live: CompletionKind,
    prefix: &str,
    word: &str,
    source: &CompletionSource<'_>,
) -> Vec<CompletionItem> {
    let extends_word = |item: &CompletionItem| item.text.starts_with(word) && item.text != word;
    let writable =
        |item: &CompletionItem| !item.text.contains(['\'', '\n']) && !item.text.starts_with('-');
    let quoted = |item: CompletionItem| {
        if live == CompletionKind::File {
            // Backslashes instead of quotes, so that a directory's path can be continued.
            let text = format!("{prefix}{}", escape_for_shell(&item.text));
            return CompletionItem { text, ..item };
        }
        let quote = if live == CompletionKind::Key && !is_shell_safe(&item.text) {
            "'"
        } else {
            ""
        };
        CompletionItem {
            text: format!("{prefix}{quote}{}{quote}", item.text),
            ..item
        }
    };
    source(live, word)
        .into_iter()
        .filter(|item| extends_word(item) && writable(item))
        .map(quoted)
        .collect()
}

/// Puts a backslash before each character that a shell would interpret.
fn escape_for_shell(text: &str) -> String {
    let mut escaped = String::new();
    for ch in text.chars() {
        if !is_shell_safe(ch.encode_utf8(&mut [0; 4])) {
            escaped.push('\\');
        }
        escaped.push(ch);
    }
    escaped
}

/// Returns whether `text` can be used as a shell word without quoting.
fn is_shell_safe(text: &str) -> bool {
    let plain = |ch: char| ch.is_alphanumeric() || "/_.:-+@%,=".contains(ch);
    !text.is_empty() && text.chars().all(plain)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grammar;
    use ctl::flags::Flags;

    fn sample_completions(live: CompletionKind, _: &str) -> Vec<CompletionItem> {
        let texts: &[&str] = match live {
            CompletionKind::Key => &["/svc/web-1", "hello", "two words"],
            CompletionKind::Lease => &["$LEASE", "326978bac638650a"],
            CompletionKind::Endpoint => &["127.0.0.1:2379"],
            CompletionKind::Member => &["8211f1d0f64f3269"],
            CompletionKind::User => &["root"],
            CompletionKind::Role => &["reader"],
            CompletionKind::File => &["backup.db", "/etc/", "/etcd.log", "my notes"],
        };
        let item = |word: &&str| CompletionItem {
            text: (*word).to_owned(),
            note: "here".to_owned(),
            open: word.ends_with('/'),
        };
        texts.iter().map(item).collect()
    }

    fn completion_texts(line: &str) -> Vec<String> {
        let picks = complete(Release::V3_5, line, line.len(), &sample_completions).picks;
        picks.into_iter().map(|item| item.text).collect()
    }

    #[test]
    fn etcdctl_commands_flags_and_values_are_completed() {
        let table: [(&str, &[&str]); 25] = [
            (
                "etcdctl ge",
                &["get", "get /svc/web-1", "get hello", "get 'two words'"],
            ),
            ("etcdctl lease t", &["timetolive"]),
            (
                "A=1 etcdctl lease timetolive ",
                &["$LEASE", "326978bac638650a", "--keys"],
            ),
            ("lease revoke 3", &["326978bac638650a"]),
            ("get h", &["hello"]),
            ("get hello", &[]),
            ("get tw", &["'two words'"]),
            ("get 'tw", &["'two words'"]),
            ("get hello /", &["/svc/web-1"]),
            ("put k v --lea", &["--lease="]),
            ("put k v --lease=3", &["--lease=326978bac638650a"]),
            ("put k v --lease 3", &["326978bac638650a"]),
            ("put k v --lease=$", &["--lease=$LEASE"]),
            ("get -w t", &["table"]),
            ("get --order=A", &["--order=ASCEND"]),
            ("--endpoints=1", &["--endpoints=127.0.0.1:2379"]),
            ("help lease g", &["grant"]),
            ("help tx", &["txn"]),
            ("tx", &["txn", "txn --interactive"]),
            ("lock", &["lock", "lock --ttl="]),
            ("user get r", &["root"]),
            ("role grant-permission r re", &["read", "readwrite"]),
            ("snapshot status b", &["backup.db"]),
            ("etcdutl snapshot restore backup.db --na", &["--name="]),
            ("nonsense x", &[]),
        ];
        for (line, expected) in table {
            let found = completion_texts(line);
            let found: Vec<&str> = found.iter().map(String::as_str).collect();
            assert!(found.starts_with(expected), "{line}: {found:?}");
            assert!(
                !expected.is_empty() || found.is_empty(),
                "{line}: {found:?}"
            );
        }
    }

    #[test]
    fn paths_and_flags_complete_for_every_program() {
        let table: [(&str, &[&str]); 19] = [
            ("vi b", &["backup.db"]),
            ("cd /e", &["/etc/"]),
            ("cat /e", &["/etc/", "/etcd.log"]),
            ("cat m", &["my\\ notes"]),
            ("cat my\\ n", &["my\\ notes"]),
            ("/etcd", &["/etcd.log"]),
            ("dd if=b", &["if=backup.db"]),
            ("export ETCDCTL_CACERT=b", &["ETCDCTL_CACERT=backup.db"]),
            ("etcdctl --cacert=b", &["--cacert=backup.db"]),
            ("etcdctl get k --key b", &["backup.db"]),
            ("sudo A=1 etcdctl snapshot save b", &["backup.db"]),
            ("timeout 5 /bin/etcdctl get k --prefi", &["--prefix"]),
            ("kubectl exec etcd -- etcdctl get k --prefi", &["--prefix"]),
            // A key is not a path.
            ("etcdctl put /e", &[]),
            ("curl --cac", &["--cacert"]),
            ("curl --cacert b", &["backup.db"]),
            ("jq --a", &["--arg"]),
            ("cmp -", &["-l", "-s", "-n"]),
            ("cmp -l", &[]),
        ];
        for (line, expected) in table {
            assert_eq!(completion_texts(line), expected, "{line}");
        }
    }

    #[test]
    fn a_redirection_completes_its_path_after_the_operator() {
        for line in ["get k > b", "get k >b", "get k 2>>b"] {
            let found = complete_path(line, &sample_completions);
            let completed = (&line[found.from..], found.picks[0].text.as_str());
            assert_eq!(completed, ("b", "backup.db"), "{line}");
        }
    }

    #[test]
    fn completion_applies_to_the_word_at_the_cursor() {
        let line = "etcdctl get h --prefix";
        let found = complete(Release::V3_5, line, 13, &sample_completions);
        assert_eq!((found.from, found.picks[0].text.as_str()), (12, "hello"));
        assert_eq!(complete(Release::V3_5, "", 0, &sample_completions).from, 0);
        assert_eq!(
            complete(Release::V3_5, "get  ", 5, &sample_completions).from,
            5
        );
        // A cursor inside a multi-byte character is invalid, but must not cause a panic.
        assert_eq!(
            complete(Release::V3_5, "é", 1, &sample_completions).picks,
            []
        );
    }

    fn all_commands() -> impl Iterator<Item = Command> {
        let programs = Release::ALL.map(|release| [Program::ctl(release), Program::utl(release)]);
        programs.into_iter().flatten().flat_map(Program::commands)
    }

    #[test]
    fn every_command_completes_from_its_first_letter_with_help_text() {
        let shown = all_commands().filter(|command| command.deprecation_message().is_none());
        for command in shown.filter(|command| !command.path.is_empty()) {
            let letter = command.path.len() - command.name().len() + 1;
            let line = format!("{} {}", command.program.name, &command.path[..letter]);
            let picks = complete(
                command.program.release,
                &line,
                line.len(),
                &sample_completions,
            )
            .picks;
            let item = picks.iter().find(|item| item.text == command.name());
            let note = item.map(|item| item.note.as_str()).unwrap_or_default();
            assert!(!note.is_empty(), "{line}: {picks:?}");
        }
    }

    #[test]
    fn every_completed_flag_has_help_text_and_parses() {
        for command in all_commands().filter(|command| command.path != "help") {
            let line = format!("{} {} --", command.program.name, command.path);
            let picks = complete(
                command.program.release,
                &line,
                line.len(),
                &sample_completions,
            )
            .picks;
            assert_eq!(picks.len(), command.all_flags().len(), "{line}");
            for item in picks {
                assert!(!item.note.is_empty(), "{line}: {}", item.text);
                let flag = item.text.trim_start_matches('-').trim_end_matches('=');
                let all = command.all_flags();
                let flag = all
                    .iter()
                    .find(|known| known.long == flag)
                    .expect("a completed flag is in the flag table");
                let word = format!("{}{}", item.text, if item.open { flag.default } else { "" });
                let parsed = Flags::parse(all, &[word.into_bytes()]);
                assert!(
                    parsed.is_ok_and(|parsed| parsed.changed(flag.long)),
                    "{line}"
                );
            }
        }
    }

    #[test]
    fn every_completion_parses_as_one_shell_word() {
        for line in [
            "get ",
            "put k v --lease=",
            "lease revoke ",
            "get -w ",
            "--endpoints ",
        ] {
            for item in complete(Release::V3_5, line, line.len(), &sample_completions).picks {
                let completed_line = format!("{line}{}", item.text);
                let words = grammar::simple_command_words(&completed_line).expect(&completed_line);
                assert_eq!(words.len(), line.split(' ').count(), "{completed_line}");
            }
        }
    }
}
