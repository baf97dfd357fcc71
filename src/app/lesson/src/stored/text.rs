//! Upgrades the text of a lesson to today's format.
//!
//! Only the syntax is converted, and the cluster's settings are kept. Every lesson gets today's conditions
//! and grading rules. Each line is replaced by one line, so errors point at the author's lines. For that reason,
//! what needs new lines is added to the parsed lesson instead.

use std::borrow::Cow;

use crate::{Lesson, LessonError, LessonErrorKind, numbers::escape_placeholders};
use units::stored::add_time_units;

/// The line that the app starts a new lesson with.
pub const FORMAT_LINE: &str = "format 10";

const FORMAT: u32 = 10;
const FIRST_WITH_PLACEHOLDERS: u32 = 3;
const FIRST_WITH_STALLING_CUTS: u32 = 8;
const FIRST_WITH_TIME_UNITS: u32 = 9;
const FIRST_WITH_DEPENDENCIES: u32 = 10;

/// Phrases that a `happened` condition could match before format 9, each with today's.
const REWORDED_FAULTS: &[(&str, &str)] = &[
    ("stopped in order", "shut down gracefully"),
    ("restarted in order", "restarted gracefully"),
    ("as a cluster of its own", "as a new single-member cluster"),
    ("election timer ran out", "election timer expired"),
    ("cut off from the members", "disconnected from the cluster"),
    ("connected again", "reconnected"),
    ("wall clock is right", "wall clock is correct again"),
    ("clocks run right", "clocks no longer drift"),
    ("disk is as fast as before", "disk is back to normal speed"),
    ("disk has room again", "disk has free space again"),
    (
        "last record is torn",
        "last WAL record is half-written (torn write)",
    ),
    ("log is damaged", "WAL is corrupt"),
    (
        "clocks and disk are healed",
        "clocks and disk are back to normal",
    ),
    ("delivered at once", "delivered immediately"),
    ("held up", "put on hold"),
];

fn split_keyword(line: &str) -> (&str, &str) {
    let line = line.trim();
    let (keyword, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    (keyword, rest.trim())
}

/// Returns the keyword and the value of each line above the prelude and the steps.
fn head(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = text.lines().map(split_keyword);
    lines.take_while(|(keyword, _)| !["prelude", "step"].contains(keyword))
}

/// Returns the number on the `format` line, if there is one.
fn read_format(text: &str) -> Result<Option<u32>, LessonError> {
    let mut format = None;
    for (line, (keyword, rest)) in (1..).zip(head(text)) {
        if keyword == "format" {
            let number = rest
                .parse()
                .ok()
                .filter(|number| (1..=FORMAT).contains(number));
            let wrong = LessonErrorKind::UnknownFormat(units::excerpt(rest));
            format = Some(number.ok_or(LessonError { line, wrong })?);
        }
    }
    Ok(format)
}

/// Declares what the steps and stages depend on, if `lesson` was parsed from a `text` that is older than
/// `depends` lines. A text without a `format` line counts as older unless it has such a line.
pub(crate) fn add_missing_dependencies(lesson: &mut Lesson, text: &str) {
    let is_older = match read_format(text) {
        Ok(Some(format)) => format < FIRST_WITH_DEPENDENCIES,
        _ => text.lines().all(|line| split_keyword(line).0 != "depends"),
    };
    if is_older {
        super::dependencies::derive_from_prose(lesson);
    }
}

/// Returns the lesson in today's syntax. [`add_missing_dependencies`] completes the upgrade after parsing.
///
/// A lesson without a `format` line has today's defaults. Format 1 had no such line either, so the spellings
/// that mean nothing today are still converted.
///
/// # Errors
/// Fails if the `format` line names no known format.
pub(crate) fn upgrade(text: &str) -> Result<Cow<'_, str>, LessonError> {
    let (format, head_length) = (read_format(text)?, head(text).count());
    if format.is_some_and(|format| format >= FIRST_WITH_TIME_UNITS) {
        return Ok(text.into());
    }
    let is_puzzle = text
        .lines()
        .any(|line| split_keyword(line) == ("puzzle", ""));
    let drops_cuts = format.is_some_and(|format| format < FIRST_WITH_STALLING_CUTS || is_puzzle);
    let has_literal_braces = format.is_some_and(|format| format < FIRST_WITH_PLACEHOLDERS);
    let has_world = head(text).any(|(keyword, _)| keyword == "world");

    let mut upgraded = String::new();
    for (index, line) in text.lines().enumerate() {
        let line = match split_keyword(line) {
            ("format", _) if index < head_length => match drops_cuts && !has_world {
                true => "world cuts=drop".to_owned(),
                false => FORMAT_LINE.to_owned(),
            },
            ("doors", _) if index < head_length => String::new(),
            ("world", settings) => {
                let adds_cuts = drops_cuts && !settings.contains("cuts=");
                let cuts = if adds_cuts { " cuts=drop" } else { "" };
                format!("world {}{cuts}", add_time_units(settings))
            }
            ("expect" | "holds" | "while" | "keep" | "when" | "job", _) => reword_faults(line),
            _ => line.to_owned(),
        };
        upgraded += &match has_literal_braces {
            true => escape_placeholders(&line),
            false => line,
        };
        upgraded.push('\n');
    }
    Ok(upgraded.into())
}

/// Rewords the quoted pattern of each `happened` condition in a line.
fn reword_faults(line: &str) -> String {
    let mut parts = line.split("happened ");
    let mut reworded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        reworded += "happened ";
        let quote = part
            .chars()
            .next()
            .filter(|first| ['"', '\''].contains(first));
        match quote.and_then(|quote| Some((quote, part[1..].split_once(quote)?))) {
            Some((quote, (pattern, rest))) => {
                reworded += &format!("{quote}{}{quote}{rest}", reword_fault(pattern));
            }
            None => reworded += part,
        }
    }
    reworded
}

fn reword_fault(pattern: &str) -> String {
    // A slow disk still "takes longer", but a slow link doesn't.
    if pattern.contains(" takes ") && pattern.contains(['→', '–']) {
        return pattern
            .replace(" takes ", " has ")
            .replace(" longer", " extra latency");
    }
    if let Some(rule) = pattern.strip_prefix("not etcd any more") {
        let rule = rule.trim_start_matches(':').trim_end_matches('*');
        return match rule.strip_suffix(" off") {
            Some(rule) => format!("Raft rule{rule} disabled*"),
            None => "*disabled (real etcd always follows it)".to_owned(),
        };
    }
    if let Some(rule) = pattern.strip_suffix(" on again") {
        return format!("*{} enabled again", rule.trim_start_matches('*'));
    }
    let reword = |text: String, (old, new): &(&str, &str)| text.replace(old, new);
    REWORDED_FAULTS.iter().fold(pattern.to_owned(), reword)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Expect, parse};

    const STEP: &str = "title T\nstep\ntitle S\n$ put a {r7}\nexpect put a\n";
    const PUZZLE: &str = "title T\nstep\npuzzle\nmoves wait\nexpect quorum\nsolution\n$ wait\n";

    /// Also checks that a second upgrade changes nothing, and that no line moves.
    fn open(text: &str) -> Lesson {
        let upgraded = upgrade(text).expect(text);
        assert_eq!(upgrade(&upgraded).expect(text), upgraded);
        assert_eq!(upgraded.lines().count(), text.lines().count());
        parse("a", text).expect(text)
    }

    #[test]
    fn settings_keep_their_meaning() {
        for (head, body, world) in [
            ("", STEP, ""),
            ("format 7", STEP, "cuts=drop"),
            ("format 7\nworld members=5", STEP, "members=5 cuts=drop"),
            ("format 8", STEP, ""),
            ("format 8", PUZZLE, "cuts=drop"),
            ("format 9", PUZZLE, ""),
            ("format 10", PUZZLE, ""),
            (
                "format 8\nworld election=1500 link=1+2",
                STEP,
                "election=1500us link=1us+2us",
            ),
            ("doors see go\nworld election=1500", STEP, "election=1500us"),
            ("format 9\nworld election=1500", STEP, "election=1500"),
        ] {
            assert_eq!(open(&format!("{head}\n{body}")).world, world, "{head}");
        }
    }

    #[test]
    fn braces_are_literal_before_format_3() {
        for (head, value) in [("format 2", "{r7}"), ("format 3", "7"), ("", "7")] {
            let lesson = open(&format!("{head}\n{STEP}"));
            assert_eq!(lesson.steps[0].lines[0].text, format!("put a {value}"));
        }
    }

    #[test]
    fn faults_get_todays_wording() {
        for (old, new) in [
            ("infra1 stopped in order", "infra1 shut down gracefully"),
            (
                "infra1 → infra2 takes 1s longer",
                "infra1 → infra2 has 1s extra latency",
            ),
            (
                "infra1's disk takes 1s longer",
                "infra1's disk takes 1s longer",
            ),
            (
                "not etcd any more: confirm-reads off",
                "Raft rule confirm-reads disabled*",
            ),
            ("confirm-reads on again", "*confirm-reads enabled again"),
        ] {
            let text = format!("format 5\n{STEP}expect happened \"{old}\" or printed \"held up\"");
            let printed = Expect::Printed(vec!["held up".to_owned()]);
            assert_eq!(
                open(&text).steps[0].expects[1],
                Expect::Any(vec![Expect::Happened(new.to_owned()), printed])
            );
        }
    }

    #[test]
    fn errors_point_at_the_authors_line() {
        let error = parse("a", "format 2\ndoors see\ntitle T\nnonsense").expect_err("a keyword");
        assert_eq!(error.line, 4);
    }
}
