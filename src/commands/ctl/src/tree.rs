//! Cobra's way of finding a command in a table. It must not know how a command runs.

use super::flags::{Flag, FlagKind};
use super::table::{Command, Program};
use units::{Release, golang::quote};

/// The command of a line in a transaction: only `put`, `get` and `del` stand there.
pub(crate) fn operation(program: &'static Program, word: &[u8]) -> Option<Command> {
    let begins = |name: &str| !word.is_empty() && name.as_bytes().starts_with(word);
    program
        .commands()
        .find(|command| matches!(command.path, "put" | "get" | "del") && begins(command.path))
}

/// The first words of all commands: what an older release has, the newest one has too.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    Program::ctl(Release::V3_7)
        .root()
        .children()
        .map(|command| command.name())
}

/// The child that `word` names: in full, or by a beginning that no other child has.
fn child(of: Command, word: &[u8]) -> Option<Command> {
    let children = &of.reading().children;
    let begins = |command: &&Command| command.name().as_bytes().starts_with(word);
    let exact = children
        .iter()
        .find(|child| child.name().as_bytes() == word);
    let mut matches = children.iter().filter(begins);
    let only = matches.next().filter(|_| matches.next().is_none());
    exact.or(only).copied()
}

/// The command that `words` name, with the words that are left for it, or cobra's complaint.
pub fn find(
    program: &'static Program,
    words: &[Vec<u8>],
) -> Result<(Command, Vec<Vec<u8>>), String> {
    let mut found = program.root();
    let mut words = words.to_vec();
    loop {
        let Some(next) = first_plain(&words, &found.reading().at_search) else {
            return Ok((found, words));
        };
        if let Some(child) = child(found, next) {
            // Cobra takes out the first equal word, be it the value of a flag.
            let at = words.iter().position(|word| word == next);
            words.remove(at.unwrap_or_default());
            found = child;
        } else if found.path.is_empty() {
            return Err(unknown(program, next));
        } else {
            return Ok((found, words));
        }
    }
}

/// The first of `words` that is no flag and no flag's value, as cobra guesses it before parsing: a
/// flag it does not know takes the next word with it.
fn first_plain<'a>(words: &'a [Vec<u8>], table: &[Flag]) -> Option<&'a Vec<u8>> {
    let stands_alone = |word: &[u8]| match word {
        [b'-', b'-', name @ ..] => table
            .iter()
            .any(|flag| flag.long.as_bytes() == name && flag.kind == FlagKind::Bool),
        [b'-', letter] => table
            .iter()
            .any(|flag| flag.short == Some(*letter) && flag.kind == FlagKind::Bool),
        _ => true,
    };
    let mut words = words.iter();
    while let Some(word) = words.next() {
        if word == b"--" {
            return None;
        }
        if word.starts_with(b"-") && !word.contains(&b'=') && !stands_alone(word) {
            words.next();
        } else if !word.is_empty() && !word.starts_with(b"-") {
            return Some(word);
        }
    }
    None
}

/// Cobra's complaint about a word that names no command, with its suggestions.
fn unknown(program: &'static Program, word: &[u8]) -> String {
    let name = program.name;
    let mut text = format!("unknown command {} for \"{name}\"", quote(word));
    let typed = word.to_ascii_lowercase();
    let close =
        |name: &str| distance(&typed, name.as_bytes()) <= 2 || name.as_bytes().starts_with(&typed);
    let mut head = "\n\nDid you mean this?\n";
    // Cobra never suggests its own help.
    let known = program
        .root()
        .shown()
        .filter(|command| command.path != "help");
    for command in known.filter(|command| close(command.name())) {
        text.push_str(head);
        text.push('\t');
        text.push_str(command.name());
        text.push('\n');
        head = "";
    }
    text
}

/// Levenshtein's distance in bytes.
fn distance(left: &[u8], right: &[u8]) -> usize {
    let mut row: Vec<usize> = (0..=right.len()).collect();
    for (i, l) in left.iter().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, r) in right.iter().enumerate() {
            let replaced = diagonal + usize::from(l != r);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[right.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn find(words: &[Vec<u8>]) -> Result<(Command, Vec<Vec<u8>>), String> {
        super::find(Program::ctl(Release::V3_5), words)
    }

    fn words(line: &str) -> Vec<Vec<u8>> {
        line.split_whitespace()
            .map(|word| word.as_bytes().to_vec())
            .collect()
    }

    #[test]
    fn finds_commands_as_cobra_does() {
        let table = [
            ("get a", "get", "a"),
            ("g a", "get", "a"),
            ("pu a 1", "put", "a 1"),
            ("le li", "lease list", ""),
            ("end he", "endpoint health", ""),
            ("-w json put a 1", "put", "-w json a 1"),
            ("--write-out=json put a", "put", "--write-out=json a"),
            ("--hex get a", "get", "--hex a"),
            ("lease frob", "lease", "frob"),
            ("lease --hex grant 1", "lease grant", "--hex 1"),
            ("endpoint --cluster status", "endpoint status", "--cluster"),
            ("--help get", "", "--help get"),
            ("get --prefix get", "get", "--prefix get"),
            ("--user get get a", "get", "--user get a"),
            ("-- get", "", "-- get"),
            ("", "", ""),
            ("comp 5", "compaction", "5"),
            ("compact 5", "compaction", "5"),
        ];
        for (line, path, rest) in table {
            let (command, left) = find(&words(line)).expect(line);
            assert_eq!((command.path, left), (path, words(rest)), "{line}");
        }
    }

    #[test]
    fn suggests_as_cobra_does() {
        let table: [(&str, &[&str]); 7] = [
            ("frobnicate", &[]),
            ("delx", &["del"]),
            ("putt a b", &["put", "auth"]),
            ("l", &["del", "lease", "lock"]),
            ("e", &["get", "del", "endpoint", "elect"]),
            ("--bogus get a", &["alarm", "auth"]),
            ("PUT", &["get", "put", "auth"]),
        ];
        for (line, names) in table {
            let text = find(&words(line)).expect_err(line);
            let told: Vec<&str> = text.lines().filter_map(|l| l.strip_prefix('\t')).collect();
            assert_eq!(told, names, "{line}");
        }
    }
}
