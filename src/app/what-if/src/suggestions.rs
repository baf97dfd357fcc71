//! Suggests the obvious changes to a command, so that a phone needs no typing.

use std::ops::Range;

use units::sentences;

/// The number of other members that are suggested as the target of a fault.
const MEMBERS_MAX: usize = 2;

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SuggestionLabel;

    WithoutLease "Without the lease", "不带租约";
    Without(flag: String) "Without `{flag}`", "去掉 `{flag}`";
    Ttl(seconds: u64) "A TTL of {seconds} s", "TTL 改成 {seconds} 秒";
    Serializable "As a serializable read", "改成串行化读";
    Instead(text: String) "`{text}` instead", "改成 `{text}`";
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub label: SuggestionLabel,
    /// The changed command.
    pub text: String,
}

/// Returns the range of each word. Returns `None` unless the text is one simple command.
fn word_ranges(text: &str) -> Option<Vec<Range<usize>>> {
    let (mut words, mut start, mut quote, mut is_escaped) = (Vec::new(), None, None, false);
    for (at, character) in text.char_indices() {
        match (character, quote) {
            _ if std::mem::take(&mut is_escaped) => {}
            ('\\', None | Some('"')) => is_escaped = true,
            (_, Some(open)) => quote = (character != open).then_some(open),
            ('"' | '\'', None) => quote = Some(character),
            ('\n' | ';' | '|' | '&' | '<' | '>' | '(' | '`' | '#', None) => return None,
            (' ' | '\t', None) => {
                words.extend(start.take().map(|start| start..at));
                continue;
            }
            _ => {}
        }
        start.get_or_insert(at);
    }
    words.extend(start.map(|start| start..text.len()));
    Some(words)
}

/// `members` has the names of the cluster's members.
pub fn suggestions(command: &str, members: &[String]) -> Vec<Suggestion> {
    let ranges = word_ranges(command).unwrap_or_default();
    let words: Vec<&str> = ranges.iter().map(|range| &command[range.clone()]).collect();
    let replace = |label, range: Range<usize>, new: &str| Suggestion {
        label,
        text: format!("{}{new}{}", &command[..range.start], &command[range.end..]),
    };
    let mut found = Vec::new();
    let flags = words
        .iter()
        .take_while(|word| **word != "--")
        .enumerate()
        .skip(1);
    for (index, word) in flags {
        let (flag, has_value) = word
            .split_once('=')
            .map_or((*word, false), |(flag, _)| (flag, true));
        let last = match flag {
            "--lease" | "--consistency" | "--rev" => index + usize::from(!has_value),
            "--prefix" | "--ignore-lease" => index,
            _ => continue,
        };
        let label = if flag == "--lease" {
            SuggestionLabel::WithoutLease
        } else {
            SuggestionLabel::Without(flag.to_owned())
        };
        found.extend(
            ranges
                .get(last)
                .map(|last| replace(label, ranges[index - 1].end..last.end, "")),
        );
    }
    let operands = (0..words.len()).filter(|index| {
        !words[*index].starts_with('-') && (*index, words[*index]) != (0, "etcdctl")
    });
    let operands: Vec<usize> = operands.collect();
    match operands
        .iter()
        .map(|index| words[*index])
        .collect::<Vec<_>>()[..]
    {
        ["lease", "grant", ttl] if let Ok(ttl @ 1..100_000) = ttl.parse::<u64>() => {
            let others = [ttl / 2, ttl * 3].into_iter().filter(|other| *other >= 2);
            found.extend(others.map(|other| {
                replace(
                    SuggestionLabel::Ttl(other),
                    ranges[operands[2]].clone(),
                    &other.to_string(),
                )
            }));
        }
        ["get", ..]
            if !words
                .iter()
                .any(|word| word.starts_with("--consistency") || *word == "--") =>
        {
            found.push(replace(
                SuggestionLabel::Serializable,
                command.len()..command.len(),
                " --consistency=s",
            ));
        }
        [
            "sim",
            verb @ ("kill" | "stop" | "isolate" | "freeze"),
            member,
        ] => {
            let other_verb = if verb == "kill" { "isolate" } else { "kill" };
            let others = members
                .iter()
                .filter(|other| *other != member)
                .take(MEMBERS_MAX);
            for text in others
                .map(|other| format!("{verb} {other}"))
                .chain([format!("{other_verb} {member}")])
            {
                found.push(Suggestion {
                    text: format!("sim {text}"),
                    label: SuggestionLabel::Instead(text),
                });
            }
        }
        _ => {}
    }
    found
}
