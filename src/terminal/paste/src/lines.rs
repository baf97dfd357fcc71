//! The lines of a copied text, each with what stands in front of it.

use std::borrow::Cow;

use super::{
    change::{Change, note},
    look::{Known, Look, variables},
    number,
    plain::uncoloured,
    prompt::{self, Prompt, PromptKind},
};

/// Here-documents without an end that are looked for: each look goes through the whole text.
const ENDLESS_MAX: usize = 50;

pub(super) struct Line<'a> {
    pub(super) raw: &'a str,
    /// Without colours and its number.
    pub(super) text: Cow<'a, str>,
    pub(super) changes: Vec<Change>,
    pub(super) prompt: Option<Prompt>,
    /// Whether a prompt stands among the lines around it.
    pub(super) strict: bool,
    /// How many lines the here-document has that it begins.
    pub(super) document: usize,
}

impl Line<'_> {
    /// What stands behind the prompt.
    pub(super) fn rest(&self) -> &str {
        &self.text[self.prompt.map_or(0, |prompt| prompt.length)..]
    }

    pub(super) fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    pub(super) fn has_prompt(&self) -> bool {
        self.is(PromptKind::Prompt) || self.is(PromptKind::Hash)
    }

    fn is(&self, kind: PromptKind) -> bool {
        self.prompt.is_some_and(|prompt| prompt.kind == kind)
    }
}

/// The lines of a text, and the names that it can begin a command with.
pub(super) fn read(text: &str) -> (Vec<Line<'_>>, Known) {
    let line = |raw| {
        let mut changes = Vec::new();
        let text = uncoloured(raw, &mut changes);
        Line {
            raw,
            text,
            changes,
            prompt: None,
            strict: false,
            document: 0,
        }
    };
    let mut lines: Vec<Line<'_>> = text.lines().map(line).collect();
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_ref()).collect();
    if let Some(lengths) = number::all(&texts) {
        for (line, length) in lines.iter_mut().zip(lengths) {
            line.text = Cow::Owned(line.text[length..].to_owned());
            note(&mut line.changes, Change::Number);
        }
    }
    // Great letters are a script's own without any use of them.
    let used = variables(text)
        .into_iter()
        .map(|variable| format!("${variable}"));
    let known = Known::new(used.collect());
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_ref()).collect();
    let prompts = prompt::find(&texts, &known);
    for (line, prompt) in lines.iter_mut().zip(prompts) {
        line.prompt = prompt;
    }
    mark_documents(&mut lines);
    weigh(&mut lines, &known);
    (lines, known)
}

/// Finds the here-documents: their text has no prompts, whatever it looks like.
fn mark_documents(lines: &mut [Line<'_>]) {
    let (mut at, mut missing) = (0, 0);
    while at < lines.len() && missing < ENDLESS_MAX {
        let end = document_end(&lines[at].text);
        at += 1;
        let Some(end) = end else { continue };
        let ends = |line: &Line<'_>| continued(&line.text).trim_start_matches('\t') == end;
        match lines[at..].iter().position(ends) {
            Some(length) => {
                let body = &mut lines[at..=at + length];
                body.iter_mut().for_each(|line| line.prompt = None);
                lines[at - 1].document = length + 1;
                at += length + 1;
            }
            None => missing += 1,
        }
    }
}

/// Decides what `#` and `>` mean here, and where lines without a prompt are output.
fn weigh(lines: &mut [Line<'_>], known: &Known) {
    let sure = lines.iter().any(|line| line.is(PromptKind::Prompt));
    let bare = |line: &Line<'_>| line.prompt.is_none() && known.look(&line.text) == Look::Command;
    let hashes =
        |line: &Line<'_>| line.is(PromptKind::Hash) && known.look(line.rest()) == Look::Command;
    let hashes = lines.iter().any(hashes);
    // Beside commands of its own a script's `#` puts one out of use.
    let roots = hashes && !sure && !lines.iter().any(bare);
    for line in lines.iter_mut() {
        let quotes = line.is(PromptKind::More) && known.look(line.rest()) != Look::Command;
        if quotes || (line.is(PromptKind::Hash) && !roots) {
            line.prompt = None;
        }
    }
    for group in lines.split_mut(Line::is_blank) {
        let any = group.iter().any(|line| line.prompt.is_some());
        group.iter_mut().for_each(|line| line.strict = any);
    }
}

/// A line without the prompt that shows that it goes on.
pub(super) fn continued(text: &str) -> &str {
    let rest = prompt::second(text).map(|place| &text[place..]);
    rest.map_or(text, |text| text.strip_prefix(' ').unwrap_or(text))
}

/// The line that ends the here-document which this text announces last.
fn document_end(text: &str) -> Option<String> {
    let line = text.lines().last()?;
    let (_, after) = line.rsplit_once("<<")?;
    let word = after
        .trim_start_matches(['-', '~', ' '])
        .split([' ', '|', ';', ')', '>'])
        .next()?;
    let word = word.trim_matches(['\'', '"', '\\']);
    let is_word = !word.is_empty() && !line.contains("<<<");
    is_word.then(|| word.to_owned())
}
