//! What may stand next on a line of `sim` or `goreman`: the lines of their help, read as patterns.
//!
//! A help is in any language; only its patterns and the two blanks behind them matter.

use raft::Rules;

/// The words that may follow `typed`, each with what its line of `help` says of it.
///
/// In a pattern a capital letter is a member, another word with capitals is anything, and a word
/// with digits stands for others like it. Among the names are those of Go programs that run.
pub fn suggest(
    help: &'static str,
    names: &[String],
    typed: &[&str],
) -> Vec<(String, &'static str)> {
    let mut found: Vec<(String, &'static str)> = Vec::new();
    for (pattern, note) in patterns(help) {
        let mut words = pattern.split_whitespace();
        let mut so_far = typed.iter();
        if !so_far.all(|typed| words.next().is_some_and(|word| takes(word, typed, names))) {
            continue;
        }
        let Some(next) = words.next() else { continue };
        let add = |word: &str| {
            let new = !found.iter().any(|(text, _)| text == word);
            new.then(|| (word.to_owned(), note))
        };
        let free = |name: &&String| !typed.contains(&name.as_str());
        let new: Vec<_> = match kind(next, names) {
            wanted @ (SuggestionKind::Member | SuggestionKind::Program) => names
                .iter()
                .filter(|name| free(name) && is_program(name) == (wanted != SuggestionKind::Member))
                .filter_map(|name| add(name))
                .collect(),
            SuggestionKind::Anything => Vec::new(),
            SuggestionKind::Rule => Rules::ALL
                .iter()
                .filter_map(|(text, _)| add(text))
                .collect(),
            SuggestionKind::Literal | SuggestionKind::Example => add(next).into_iter().collect(),
        };
        found.extend(new);
    }
    found
}

/// Each pattern of a help with its line; a line too long for both goes on below.
fn patterns(help: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let below = help.lines().skip(1).chain([""]);
    help.lines().zip(below).flat_map(|(line, below)| {
        let line = line.strip_prefix("  ").unwrap_or_default();
        let (head, note) = line.split_once("  ").unwrap_or((line, below));
        let is_pattern = |text: &&str| text.starts_with("sim ") || text.starts_with("goreman ");
        head.split([',', '、'])
            .map(str::trim)
            .filter(is_pattern)
            .map(|pattern| (pattern, note.trim()))
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SuggestionKind {
    Literal,
    /// `20%`, `500ms`.
    Example,
    Member,
    /// `PROGRAM`.
    Program,
    /// `RULE`.
    Rule,
    Anything,
}

fn kind(word: &str, names: &[String]) -> SuggestionKind {
    let is_letter = word.len() == 1 && word.bytes().all(|byte| byte.is_ascii_uppercase());
    if is_letter || names.iter().any(|name| name == word) {
        SuggestionKind::Member
    } else if word == "PROGRAM" {
        SuggestionKind::Program
    } else if word == "RULE" {
        SuggestionKind::Rule
    } else if word.bytes().any(|byte| byte.is_ascii_uppercase()) {
        SuggestionKind::Anything
    } else if word.bytes().any(|byte| byte.is_ascii_digit()) {
        SuggestionKind::Example
    } else {
        SuggestionKind::Literal
    }
}

fn is_program(name: &str) -> bool {
    name.ends_with(".go")
}

/// Whether a typed word fits a pattern's.
fn takes(pattern: &str, typed: &str, names: &[String]) -> bool {
    let is_member = !is_program(typed) && names.iter().any(|name| name == typed);
    match kind(pattern, names) {
        SuggestionKind::Literal => pattern == typed,
        SuggestionKind::Anything => true,
        SuggestionKind::Program => is_program(typed),
        SuggestionKind::Rule => Rules::ALL.iter().any(|(name, _)| *name == typed),
        SuggestionKind::Example => !is_member && typed.bytes().any(|byte| byte.is_ascii_digit()),
        SuggestionKind::Member => is_member || typed.parse::<usize>().is_ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::{Mistake, Word, help, is_word, parse, parse_clock};

    fn names() -> Vec<String> {
        ["infra1", "infra2", "infra3"].map(str::to_owned).to_vec()
    }

    fn after(line: &str) -> Vec<String> {
        let typed: Vec<&str> = line.split_whitespace().collect();
        let help = help(typed[0]).expect("these two have one");
        let found = suggest(help, &names(), &typed);
        assert!(
            found.iter().all(|(_, note)| !note.is_empty()),
            "{line}: {found:?}"
        );
        found.into_iter().map(|(word, _)| word).collect()
    }

    #[test]
    fn what_follows_is_what_help_says() {
        let members = ["infra1", "infra2", "infra3"];
        assert_eq!(after("sim kill"), members);
        assert_eq!(after("sim kill infra1"), ["--power"]);
        assert_eq!(after("sim freeze infra1"), [""; 0]);
        assert_eq!(after("sim thaw lock.go"), [""; 0]);
        assert_eq!(
            after("sim disk 2"),
            ["slow", "full", "tear", "damage", "wipe"]
        );
        assert_eq!(after("sim cut infra1"), ["infra2", "infra3", ">"]);
        assert_eq!(after("sim cut infra1 >"), ["infra2", "infra3"]);
        assert_eq!(after("sim loss infra1 > infra2"), ["20%"]);
        assert_eq!(after("sim partition 1"), ["/"]);
        assert_eq!(after("sim bench puts 7"), ["--in-flight"]);
        assert_eq!(
            after("goreman run"),
            ["status", "list", "stop", "start", "restart"]
        );
        assert_eq!(after("goreman run stop"), members);
    }

    #[test]
    fn every_word_of_sim_is_suggested_and_every_suggestion_is_a_word() {
        let words = after("sim");
        for word in [
            "kill",
            "restart",
            "freeze",
            "thaw",
            "isolate",
            "cut",
            "partition",
            "loss",
        ] {
            assert!(
                words.contains(&word.to_owned()),
                "{word} is not in {words:?}"
            );
        }
        for word in words {
            // A word alone is complete, or its mistake names it.
            let line = format!("sim {word}");
            let known = parse_clock(&line).is_some()
                || !matches!(parse(&line, &names()), Err(Mistake::SimWord(_)) | Ok(None));
            assert!(known, "{line}");
        }
    }

    #[test]
    fn every_pattern_of_a_help_is_a_line_that_runs() {
        for (pattern, _) in ["sim", "goreman"]
            .into_iter()
            .filter_map(help)
            .flat_map(patterns)
        {
            let members = [
                ("M", "infra1"),
                ("A", "infra1"),
                ("B", "infra2"),
                ("C", "infra3"),
                ("RULE", "check-log-match"),
                ("PROGRAM", "lock.go"),
            ];
            let word = |word| {
                let member = members.iter().find(|(letter, _)| *letter == word);
                member.map_or(word, |(_, name)| *name)
            };
            let line: Vec<&str> = pattern.split_whitespace().map(word).collect();
            let line = line.join(" ");
            let runs = parse_clock(&line).is_some()
                || match parse(&line, &names()) {
                    Ok(Some(word)) => word != Word::Nothing,
                    Ok(None) => !is_word(line.split(' ').next().unwrap_or_default(), &line),
                    Err(_) => false,
                };
            assert!(runs, "{line}");
        }
    }
}
