//! Tab completion. For etcdctl and etcdutl it uses the tables that parse their arguments. For other
//! programs it offers flags and paths. Keys, leases and files come from the caller, through [`Ask`].

use super::{
    grammar::is_assignment,
    known::{PLAIN_LAUNCHERS, is_etcdctl_command},
    wrapper,
};
use ctl::{
    Live,
    flags::{Flag, FlagKind},
    program,
    table::{self, Command, HELP, Program},
    tree,
};
use units::Release;

/// Tells what there is that begins with a text, plain and each with a line about it.
pub type Ask<'a> = dyn Fn(Live, &str) -> Vec<Pick> + 'a;

/// One thing that may stand next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pick {
    /// As it stands on the line.
    pub text: String,
    /// What it is, in one line.
    pub note: String,
    /// Whether more follows without a blank: the value of a flag.
    pub open: bool,
}

/// What may stand at a place of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// Where the word begins that a pick takes the place of, in bytes of the line.
    pub from: usize,
    /// The picks, likeliest first.
    pub picks: Vec<Pick>,
}

/// What may stand at the byte `cursor` of a line.
pub fn complete(release: Release, line: &str, cursor: usize, ask: &Ask<'_>) -> Completions {
    let line = line.get(..cursor).unwrap_or(line);
    let (words, from, word) = parts(line);
    let words = unwrapped(&words);
    let name = words.first().map(|word| String::from_utf8_lossy(word));
    let picks = match name.as_deref().and_then(|path| path.rsplit('/').next()) {
        // `./script.sh`, or `NAME=/path` before a command.
        None if word.contains('/') && !word.starts_with('-') => paths(&word, ask),
        Some(name) if !is_etcd_program(name) => arguments(name, &word, ask),
        _ => {
            let (program, words) = program(release, words);
            next(program, words, &word, ask)
        }
    };
    Completions { from, picks }
}

/// Completes the last word of a line as a path, as after `>`.
pub fn complete_path(line: &str, ask: &Ask<'_>) -> Completions {
    let (_, from, _) = parts(line);
    // The word may begin with its operator: `2>err.log`.
    let from = from + line[from..].rfind(['<', '>']).map_or(0, |index| index + 1);
    let picks = known(Live::File, "", &parts(&line[from..]).2, ask);
    Completions { from, picks }
}

/// Strips assignments and wrappers such as `sudo` from the start of a command.
fn unwrapped(mut words: &[Vec<u8>]) -> &[Vec<u8>] {
    while let Some(first) = words.first() {
        let texts: Vec<_> = words
            .iter()
            .map(|word| String::from_utf8_lossy(word))
            .collect();
        let texts: Vec<&str> = texts.iter().map(AsRef::as_ref).collect();
        let skipped = match wrapper::inside(&texts) {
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

/// Completes an argument of any other program.
fn arguments(program: &str, word: &str, ask: &Ask<'_>) -> Vec<Pick> {
    if !word.starts_with('-') || word.contains('=') {
        let mut picks = paths(word, ask);
        // Only a directory's pick is open.
        picks.retain(|pick| pick.open || program != "cd");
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
        .map(|text| Pick {
            text,
            ..Pick::default()
        })
        .collect()
}

/// Completes a path, which may be the value in `NAME=PATH` or `--flag=PATH`.
fn paths(word: &str, ask: &Ask<'_>) -> Vec<Pick> {
    let (head, path) = word.split_at(word.find('=').map_or(0, |index| index + 1));
    known(Live::File, head, path, ask)
}

/// The words before the cursor's, where that one begins, and what it means so far.
fn parts(line: &str) -> (Vec<Vec<u8>>, usize, String) {
    let (mut words, mut word, mut from, mut quote) = (Vec::new(), None, line.len(), None);
    let mut letters = line.char_indices();
    while let Some((at, letter)) = letters.next() {
        if quote.is_none() && letter.is_ascii_whitespace() {
            words.extend(word.take().map(String::into_bytes));
            from = line.len();
            continue;
        }
        if word.is_none() {
            from = at;
        }
        let word: &mut String = word.get_or_insert_default();
        match (quote, letter) {
            (Some(open), _) if open == letter => quote = None,
            (None, '\'' | '"') => quote = Some(letter),
            (None | Some('"'), '\\') => word.extend(letters.next().map(|letter| letter.1)),
            _ => word.push(letter),
        }
    }
    (words, from, word.unwrap_or_default())
}

/// What may follow `words`, if it begins with `word`.
fn next(program: &'static Program, words: &[Vec<u8>], word: &str, ask: &Ask<'_>) -> Vec<Pick> {
    let Ok((command, rest)) = tree::find(program, words) else {
        return Vec::new();
    };
    if command.path == "help" {
        let topic = tree::find(program, &rest).map_or(program.root(), |(topic, _)| topic);
        return subcommands(topic, word);
    }
    let flags = command.all_flags();
    let place = CompletionPlace::of(&flags, &rest);
    if let Some(flag) = place.open {
        return values(flag.takes, "", word, ask);
    }
    if let Some((name, value)) = word.split_once('=').filter(|_| word.starts_with("--")) {
        let flag = flags.iter().find(|flag| flag.long == &name[2..]);
        return flag.map_or_else(Vec::new, |flag| {
            values(flag.takes, &format!("{name}="), value, ask)
        });
    }
    if word.starts_with('-') && !place.closed {
        return options(command, &flags, word, &place.given);
    }
    let mut picks = subcommands(command, word);
    if let [only] = picks.as_slice()
        && !word.is_empty()
        && place.args == 0
    {
        // The one that is meant: what follows it is offered in the same breath.
        let (first, longer) = (
            only.text.clone(),
            [words, &[only.text.clone().into()]].concat(),
        );
        let more = next(program, &longer, "", ask).into_iter();
        picks.extend(more.map(|pick| Pick {
            text: format!("{first} {}", pick.text),
            ..pick
        }));
        return picks;
    }
    if let Some(takes) = command.takes().nth(place.args) {
        picks.extend(values(takes, "", word, ask));
    }
    if word.is_empty() && !place.closed {
        picks.extend(options(command, &command.flags(), word, &place.given));
    }
    picks
}

/// How far a command's words have come.
#[derive(Default)]
struct CompletionPlace<'a> {
    /// Words that are no flags.
    args: usize,
    /// The flag whose value stands next.
    open: Option<&'a Flag>,
    /// `--` was there.
    closed: bool,
    given: Vec<&'static str>,
}

impl<'a> CompletionPlace<'a> {
    fn of(flags: &'a [Flag], words: &[Vec<u8>]) -> Self {
        let mut place = Self::default();
        for word in words {
            if place.open.take().is_some() {
                continue;
            }
            match word.as_slice() {
                b"--" => place.closed = true,
                [b'-', name @ ..] if !name.is_empty() && !place.closed => place.flag(flags, name),
                _ => place.args += 1,
            }
        }
        place
    }

    /// `name` is a flag's word without its first dash.
    fn flag(&mut self, flags: &'a [Flag], name: &[u8]) {
        let long = name.strip_prefix(b"-");
        let mut halves = long.unwrap_or(name).splitn(2, |byte| *byte == b'=');
        let name = halves.next().unwrap_or_default();
        let is = |flag: &&Flag| match (long, flag.short) {
            (Some(_), _) => flag.long.as_bytes() == name,
            (None, short) => name.len() == 1 && short == name.first().copied(),
        };
        let Some(flag) = flags.iter().find(is) else {
            return;
        };
        self.given.push(flag.long);
        if flag.kind != FlagKind::Bool && halves.next().is_none() {
            self.open = Some(flag);
        }
    }
}

/// The commands below one.
fn subcommands(command: Command, word: &str) -> Vec<Pick> {
    command
        .shown()
        .filter(|child| child.name().starts_with(word))
        .map(|child| Pick {
            text: child.name().to_owned(),
            note: child.about.to_owned(),
            open: false,
        })
        .collect()
}

/// Flags that were not given yet; a command's own stand before those of all commands.
fn options(command: Command, flags: &[Flag], word: &str, given: &[&str]) -> Vec<Pick> {
    let mut picks: Vec<Pick> = Vec::new();
    let all = command.flags();
    for first in [true, false] {
        for flag in flags.iter().filter(|flag| all.contains(flag) == first) {
            let open = flag.kind != FlagKind::Bool;
            let text = format!("--{}{}", flag.long, if open { "=" } else { "" });
            if text.starts_with(word) && !given.contains(&flag.long) {
                let note = if flag.long == HELP.long {
                    format!("help for {}", command.name())
                } else {
                    flag.about.to_owned()
                };
                picks.push(Pick { text, note, open });
            }
        }
    }
    picks
}

/// What may stand at a place or be the value of a flag, with what stands before it in its word.
fn values(takes: &'static str, head: &str, word: &str, ask: &Ask<'_>) -> Vec<Pick> {
    if let Some(live) = table::live(takes) {
        return known(live, head, word, ask);
    }
    table::choices(takes)
        .filter(|value| value.starts_with(word))
        .map(|value| Pick {
            text: format!("{head}{value}"),
            ..Pick::default()
        })
        .collect()
}

/// What the cluster knows, quoted where a shell needs it; a word that is whole already needs none.
fn known(live: Live, head: &str, word: &str, ask: &Ask<'_>) -> Vec<Pick> {
    let begins = |pick: &Pick| pick.text.starts_with(word) && pick.text != word;
    let writable = |pick: &Pick| !pick.text.contains(['\'', '\n']) && !pick.text.starts_with('-');
    let quoted = |pick: Pick| {
        if live == Live::File {
            // Backslashes instead of quotes, so that a directory's path can be continued.
            let text = format!("{head}{}", escaped(&pick.text));
            return Pick { text, ..pick };
        }
        let quote = if live == Live::Key && !is_plain(&pick.text) {
            "'"
        } else {
            ""
        };
        Pick {
            text: format!("{head}{quote}{}{quote}", pick.text),
            ..pick
        }
    };
    ask(live, word)
        .into_iter()
        .filter(|pick| begins(pick) && writable(pick))
        .map(quoted)
        .collect()
}

/// Puts a backslash before each character that a shell would interpret.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if !is_plain(letter.encode_utf8(&mut [0; 4])) {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

/// Whether a shell takes a text as it stands.
fn is_plain(text: &str) -> bool {
    let plain = |letter: char| letter.is_alphanumeric() || "/_.:-+@%,=".contains(letter);
    !text.is_empty() && text.chars().all(plain)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grammar;
    use ctl::flags::Flags;

    fn there(live: Live, _: &str) -> Vec<Pick> {
        let texts: &[&str] = match live {
            Live::Key => &["/svc/web-1", "hello", "two words"],
            Live::Lease => &["$LEASE", "326978bac638650a"],
            Live::Endpoint => &["127.0.0.1:2379"],
            Live::Member => &["8211f1d0f64f3269"],
            Live::User => &["root"],
            Live::Role => &["reader"],
            Live::File => &["backup.db", "/etc/", "/etcd.log", "my notes"],
        };
        let pick = |word: &&str| Pick {
            text: (*word).to_owned(),
            note: "here".to_owned(),
            open: word.ends_with('/'),
        };
        texts.iter().map(pick).collect()
    }

    fn texts(line: &str) -> Vec<String> {
        let picks = complete(Release::V3_5, line, line.len(), &there).picks;
        picks.into_iter().map(|pick| pick.text).collect()
    }

    #[test]
    fn a_line_goes_on_as_its_tables_say() {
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
        for (line, wanted) in table {
            let found = texts(line);
            let found: Vec<&str> = found.iter().map(String::as_str).collect();
            assert!(found.starts_with(wanted), "{line}: {found:?}");
            assert!(!wanted.is_empty() || found.is_empty(), "{line}: {found:?}");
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
        for (line, wanted) in table {
            assert_eq!(texts(line), wanted, "{line}");
        }
    }

    #[test]
    fn a_redirection_completes_its_path_after_the_operator() {
        for line in ["get k > b", "get k >b", "get k 2>>b"] {
            let found = complete_path(line, &there);
            let completed = (&line[found.from..], found.picks[0].text.as_str());
            assert_eq!(completed, ("b", "backup.db"), "{line}");
        }
    }

    #[test]
    fn the_word_at_the_cursor_is_the_one_that_is_completed() {
        let line = "etcdctl get h --prefix";
        let found = complete(Release::V3_5, line, 13, &there);
        assert_eq!((found.from, found.picks[0].text.as_str()), (12, "hello"));
        assert_eq!(complete(Release::V3_5, "", 0, &there).from, 0);
        assert_eq!(complete(Release::V3_5, "get  ", 5, &there).from, 5);
        // A cursor inside a character is nobody's; it must not be the end of the page either.
        assert_eq!(complete(Release::V3_5, "é", 1, &there).picks, []);
    }

    fn all() -> impl Iterator<Item = Command> {
        let programs = Release::ALL.map(|release| [Program::ctl(release), Program::utl(release)]);
        programs.into_iter().flatten().flat_map(Program::commands)
    }

    #[test]
    fn every_command_completes_from_its_first_letter_with_its_line_of_help() {
        let shown = all().filter(|command| command.deprecated().is_none());
        for command in shown.filter(|command| !command.path.is_empty()) {
            let letter = command.path.len() - command.name().len() + 1;
            let line = format!("{} {}", command.program.name, &command.path[..letter]);
            let picks = complete(command.program.release, &line, line.len(), &there).picks;
            let pick = picks.iter().find(|pick| pick.text == command.name());
            let note = pick.map(|pick| pick.note.as_str()).unwrap_or_default();
            assert!(!note.is_empty(), "{line}: {picks:?}");
        }
    }

    #[test]
    fn every_flag_completes_with_its_line_of_help_and_parses() {
        for command in all().filter(|command| command.path != "help") {
            let line = format!("{} {} --", command.program.name, command.path);
            let picks = complete(command.program.release, &line, line.len(), &there).picks;
            assert_eq!(picks.len(), command.all_flags().len(), "{line}");
            for pick in picks {
                assert!(!pick.note.is_empty(), "{line}: {}", pick.text);
                let flag = pick.text.trim_start_matches('-').trim_end_matches('=');
                let all = command.all_flags();
                let flag = all
                    .iter()
                    .find(|known| known.long == flag)
                    .expect("it is in the table");
                let word = format!("{}{}", pick.text, if pick.open { flag.default } else { "" });
                let parsed = Flags::parse(&all, &[word.into_bytes()]);
                assert!(
                    parsed.is_ok_and(|parsed| parsed.changed(flag.long)),
                    "{line}"
                );
            }
        }
    }

    #[test]
    fn every_offered_value_is_taken_as_one_word() {
        for line in [
            "get ",
            "put k v --lease=",
            "lease revoke ",
            "get -w ",
            "--endpoints ",
        ] {
            for pick in complete(Release::V3_5, line, line.len(), &there).picks {
                let whole = format!("{line}{}", pick.text);
                let words = grammar::words(&whole).expect(&whole);
                assert_eq!(words.len(), line.split(' ').count(), "{whole}");
            }
        }
    }
}
