//! Finds the prompts that were copied along with lines: by their shape, and because other lines
//! begin alike. What is a comment, a quote or printed has none.

mod halves;
mod head;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use super::{
    look::{Known, Look, is_word},
    number,
};
use head::{ENOUGH, Head, heads};

/// What stands in front of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Prompt {
    /// Its bytes, with the blanks around it.
    pub(super) length: usize,
    pub(super) kind: PromptKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PromptKind {
    /// A prompt, beyond doubt.
    Prompt,
    /// `#` before a command: root's prompt, or a command that was put out of use.
    Hash,
    /// `>`: the line goes on, or a page quotes it.
    More,
    /// A number before a command.
    Number,
}

/// The prompt of each line, where it has one.
pub(super) fn find(lines: &[&str], known: &Known) -> Vec<Option<Prompt>> {
    let first = |line: &&str| {
        if second(line).is_some() {
            Vec::new()
        } else {
            heads(line, known)
        }
    };
    let heads: Vec<Vec<Head>> = lines.iter().map(first).collect();
    let mut kin: BTreeMap<String, usize> = BTreeMap::new();
    for (line, heads) in lines.iter().zip(&heads) {
        for head in heads.iter().filter(|head| head.teaches()) {
            *kin.entry(family(&line[..head.length])).or_default() += 1;
        }
    }
    let kin = |line: &str, head: &Head| {
        let alike = kin.get(&family(&line[..head.length])).copied();
        alike
            .unwrap_or_default()
            .saturating_sub(usize::from(head.teaches()))
    };
    let prompt = |(line, heads): (&&str, &Vec<Head>)| {
        let heads = heads.iter().map(|head| (head, kin(line, head)));
        let sure = heads.filter(|(head, kin)| head.worth(*kin) >= ENOUGH);
        // The shortest of those that part the line equally well.
        let best = sure.rev().max_by_key(|(head, kin)| head.fit(*kin));
        let length = best.map(|(head, _)| head.length);
        length.map_or_else(
            || sign(line, known),
            |length| Some(with_blanks(line, length, PromptKind::Prompt)),
        )
    };
    let mut found: Vec<Option<Prompt>> = lines.iter().zip(&heads).map(prompt).collect();
    halves::mark(lines, &mut found);
    found
}

/// What prompts of one shell have in common, whatever the time.
fn family(head: &str) -> String {
    let plain = |letter: char| if letter.is_ascii_digit() { '0' } else { letter };
    head.trim().chars().map(plain).collect()
}

fn with_blanks(line: &str, length: usize, kind: PromptKind) -> Prompt {
    let rest = &line[length..];
    let length = length + rest.len() - rest.trim_start().len();
    Prompt { length, kind }
}

/// `#` and `>` alone, which are more often something else, and numbers.
fn sign(line: &str, known: &Known) -> Option<Prompt> {
    let text = line.trim_start();
    let hash = text
        .strip_prefix('#')
        .filter(|rest| rest.starts_with(char::is_whitespace));
    let runs = |text: &&str| match known.look(text) {
        Look::Command => true,
        Look::Likely | Look::Elsewhere => !is_word(text) && !known.is_verb(text),
        Look::Text => false,
    };
    if hash.filter(runs).is_some() {
        return Some(with_blanks(
            line,
            line.len() - text.len() + 1,
            PromptKind::Hash,
        ));
    }
    let apart = |place: &usize| {
        line[*place..].is_empty() || line[*place..].starts_with(char::is_whitespace)
    };
    if let Some(length) = second(line).filter(apart) {
        return Some(with_blanks(line, length, PromptKind::More));
    }
    let length = number::before(line, known)?;
    Some(with_blanks(line, length, PromptKind::Number))
}

/// What zsh says that it waits for.
const WAITS: &str = " quote dquote bquote heredoc cmdsubst pipe cmdand cmdor subsh cursh function \
    for while until repeat select if then else elif case ";

/// The bytes of the prompt of a line that goes on: `>`, PowerShell's `>>`, `heredoc>`.
pub(super) fn second(line: &str) -> Option<usize> {
    let end = line.find('>')?;
    let waits = |text: &str| WAITS.split_whitespace().any(|word| word == text);
    let length = if line[end..].starts_with(">> ") { 2 } else { 1 };
    line[..end]
        .split_whitespace()
        .all(waits)
        .then_some(end + length)
}
