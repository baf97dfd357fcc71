//! Splits pasted text into lines and detects the line number and prompt at the start of each.

use std::borrow::Cow;

use super::{
    calls::find_etcdctl_calls,
    change::{Change, record_change},
    classify::{LineClass, LineClassifier, referenced_variables},
    line_numbers,
    logs::{is_drawing, is_log_line},
    normalize::strip_color_codes,
    prompt::{self, Prompt, PromptKind},
};

/// The number of unterminated here-documents after which the search for more stops. Each
/// unterminated one costs a scan of the rest of the text.
const MAX_UNTERMINATED_HEREDOCS: usize = 50;

pub(super) struct Line<'a> {
    pub(super) raw: &'a str,
    /// The line without color codes or a line number.
    pub(super) text: Cow<'a, str>,
    pub(super) changes: Vec<Change>,
    pub(super) prompt: Option<Prompt>,
    /// Whether any line in the same paragraph has a prompt. If so, a line without one isn't a
    /// command.
    pub(super) requires_prompt: bool,
    /// Whether the line belongs to a program's log or banner, or to a systemd unit.
    pub(super) is_in_log: bool,
    /// Whether the line belongs to a program's help, which shows commands that are not meant to run.
    pub(super) is_in_help: bool,
    /// The number of lines in the here-document that this line starts, including the delimiter, or
    /// 0 if it starts none.
    pub(super) heredoc_lines: usize,
}

impl Line<'_> {
    /// Returns the text after the prompt, or the whole text if there is no prompt.
    pub(super) fn after_prompt(&self) -> &str {
        &self.text[self.prompt.map_or(0, |prompt| prompt.length)..]
    }

    pub(super) fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    pub(super) fn has_prompt(&self) -> bool {
        self.has_prompt_kind(PromptKind::Definite) || self.has_prompt_kind(PromptKind::Hash)
    }

    fn has_prompt_kind(&self, kind: PromptKind) -> bool {
        self.prompt.is_some_and(|prompt| prompt.kind == kind)
    }
}

/// Splits pasted text into lines with their prompts. Also returns a classifier that knows the
/// variables the text uses.
pub(super) fn split_lines(text: &str) -> (Vec<Line<'_>>, LineClassifier) {
    let line = |raw| {
        let mut changes = Vec::new();
        let text = strip_color_codes(raw, &mut changes);
        Line {
            raw,
            text,
            changes,
            prompt: None,
            requires_prompt: false,
            is_in_log: false,
            is_in_help: false,
            heredoc_lines: 0,
        }
    };
    let mut lines: Vec<Line<'_>> = text.lines().map(line).collect();
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_ref()).collect();
    if let Some(lengths) = line_numbers::line_number_lengths(&texts) {
        for (line, length) in lines.iter_mut().zip(lengths) {
            line.text = Cow::Owned(line.text[length..].to_owned());
            record_change(&mut line.changes, Change::Number);
        }
    }
    // An assignment to a lowercase name counts as a command only if the text uses that variable.
    let used = referenced_variables(text)
        .into_iter()
        .map(|variable| format!("${variable}"));
    let classifier = LineClassifier::new(used.collect());
    // A terminal prints the next prompt on the line of a `^C`.
    let texts: Vec<&str> = lines
        .iter()
        .map(|line| line.text.trim_start_matches("^C"))
        .collect();
    let prompts = prompt::find_prompts(&texts, &classifier);
    for (line, prompt) in lines.iter_mut().zip(prompts) {
        let skipped = line.text.len() - line.text.trim_start_matches("^C").len();
        let prompt = prompt.map(|prompt| Prompt {
            length: prompt.length + skipped,
            ..prompt
        });
        line.prompt = prompt.filter(|_| !is_drawing(&line.text));
    }
    mark_heredocs(&mut lines);
    resolve_ambiguous_prompts(&mut lines, &classifier);
    mark_logs(&mut lines, &classifier);
    mark_unit_files(&mut lines);
    mark_help(&mut lines);
    (lines, classifier)
}

/// Marks the lines from a log line up to the next blank line, prompt or certain command.
fn mark_logs(lines: &mut [Line<'_>], classifier: &LineClassifier) {
    let mut is_in_log = false;
    for line in lines {
        let is_command = || classifier.classify(&line.text) == LineClass::Command;
        is_in_log = line.prompt.is_none()
            && (is_log_line(&line.text) || (is_in_log && !line.is_blank() && !is_command()));
        line.is_in_log = is_in_log;
    }
}

/// Marks the headings of a program's help, with the indented and blank lines below them.
fn mark_help(lines: &mut [Line<'_>]) {
    const FIRST_HEADINGS: [&str; 5] = [
        "NAME:",
        "USAGE:",
        "COMMANDS:",
        "Usage:",
        "Available Commands:",
    ];
    let headings = lines.iter().filter(|line| is_heading(&line.text)).count();
    let mut is_in_help = false;
    for line in lines {
        let text = line.text.trim_end();
        let continues = text.is_empty()
            || text.starts_with(char::is_whitespace)
            || is_heading(text)
            || text.starts_with("Use \"");
        // A single `Usage:` is the author's own.
        let starts = headings > 1 && FIRST_HEADINGS.contains(&text);
        // Indented examples may have prompts.
        let is_command = line.has_prompt() && !text.starts_with(char::is_whitespace);
        is_in_help = !is_command && (starts || (is_in_help && continues));
        line.is_in_help = is_in_help;
    }
}

fn is_heading(line: &str) -> bool {
    line.starts_with(|ch: char| ch.is_ascii_uppercase()) && line.trim_end().ends_with(':')
}

/// Marks the settings of a systemd unit, which look like assignments, with their continuation lines.
fn mark_unit_files(lines: &mut [Line<'_>]) {
    let (mut is_in_unit, mut continues) = (false, false);
    for line in lines {
        let text = line.text.trim();
        let name = text.split_once('=').map_or("", |(name, _)| name);
        let is_setting = name.starts_with(char::is_uppercase)
            && name.contains(char::is_lowercase)
            && name.chars().all(char::is_alphanumeric);
        is_in_unit = line.prompt.is_none()
            && (is_in_unit
                || ["[Unit]", "[Service]"].contains(&text)
                || name.starts_with("ExecStart"));
        let is_marked = is_in_unit && (is_setting || continues);
        continues = is_marked && text.ends_with('\\');
        line.is_in_log |= is_marked;
    }
}

/// Finds the here-documents and clears the prompts detected in their bodies, which are literal
/// text.
fn mark_heredocs(lines: &mut [Line<'_>]) {
    let (mut index, mut unterminated) = (0, 0);
    while index < lines.len() && unterminated < MAX_UNTERMINATED_HEREDOCS {
        let delimiter = heredoc_delimiter(&lines[index].text);
        index += 1;
        let Some(delimiter) = delimiter else { continue };
        let is_delimiter = |line: &Line<'_>| {
            strip_continuation_prompt(&line.text).trim_start_matches('\t') == delimiter
        };
        match lines[index..].iter().position(is_delimiter) {
            Some(length) => {
                let body = &mut lines[index..=index + length];
                body.iter_mut().for_each(|line| line.prompt = None);
                lines[index - 1].heredoc_lines = length + 1;
                index += length + 1;
            }
            None => unterminated += 1,
        }
    }
}

/// Decides whether a leading `#` or `>` is really a prompt, and marks the paragraphs in which lines
/// without a prompt are output.
fn resolve_ambiguous_prompts(lines: &mut [Line<'_>], classifier: &LineClassifier) {
    let has_definite_prompt = lines
        .iter()
        .any(|line| line.has_prompt_kind(PromptKind::Definite));
    let is_unprompted_command = |line: &Line<'_>| {
        line.prompt.is_none() && classifier.classify(&line.text) == LineClass::Command
    };
    let hashes = |line: &Line<'_>| {
        line.has_prompt_kind(PromptKind::Hash)
            && classifier.classify(line.after_prompt()) == LineClass::Command
    };
    let hashes = lines.iter().any(hashes);
    // If other commands have no prompt or a different one, `#` usually marks a commented-out command.
    let hash_is_root_prompt =
        hashes && !has_definite_prompt && !lines.iter().any(is_unprompted_command);
    let mut is_root_shell = false;
    for index in 0..lines.len() {
        let is_comment = lines[index].has_prompt_kind(PromptKind::Hash)
            && !hash_is_root_prompt
            && !(has_definite_prompt
                && (is_root_shell || is_followed_by_output(lines, index, classifier)));
        let line = &mut lines[index];
        if line.has_prompt_kind(PromptKind::Definite) {
            is_root_shell = opens_root_shell(line.after_prompt());
        }
        let is_quotation = line.has_prompt_kind(PromptKind::Continuation)
            && classifier.classify(line.after_prompt()) != LineClass::Command;
        if is_quotation || is_comment {
            line.prompt = None;
        }
    }
    for group in lines.split_mut(Line::is_blank) {
        let has_prompt = group.iter().any(|line| line.prompt.is_some());
        group
            .iter_mut()
            .for_each(|line| line.requires_prompt = has_prompt);
    }
}

fn opens_root_shell(command: &str) -> bool {
    let words: Vec<&str> = command.split_whitespace().collect();
    matches!(
        words[..],
        ["su"]
            | ["su", "-" | "root"]
            | ["su", "-", "root"]
            | ["sudo", "-i" | "-s" | "su" | "bash"]
            | ["sudo", "su", "-"]
    )
}

/// Whether the command after the `#` on line `index` has output, which shows that it is not commented out.
fn is_followed_by_output(lines: &[Line<'_>], index: usize, classifier: &LineClassifier) -> bool {
    let subcommand = |line: &Line<'_>| {
        find_etcdctl_calls(line.after_prompt())
            .first()
            .map(|call| call.path)
    };
    let own = subcommand(&lines[index]);
    // Between a command and its output, a comment explains that command or shows another way to write it.
    let previous = lines[..index]
        .last()
        .filter(|line| line.has_prompt_kind(PromptKind::Definite))
        .and_then(subcommand);
    if previous.is_some() && (own.is_none() || own == previous) {
        return false;
    }
    let continued = lines[index..]
        .iter()
        .take_while(|line| line.text.trim_end().ends_with('\\'))
        .count();
    lines.get(index + continued + 1).is_some_and(|next| {
        let text = next.text.trim();
        // These are the events of a watch, and the comment says what another terminal runs.
        let is_event = ["PUT", "DELETE"].contains(&text) && own != Some("watch");
        !(text.is_empty() || text.starts_with('#') || next.has_prompt() || is_event)
            && classifier.classify(text) != LineClass::Command
    })
}

/// Returns the line without its continuation prompt, such as `> `.
pub(super) fn strip_continuation_prompt(text: &str) -> &str {
    let rest = prompt::continuation_prompt_len(text).map(|offset| &text[offset..]);
    rest.map_or(text, |text| text.strip_prefix(' ').unwrap_or(text))
}

/// Returns the delimiter of the last here-document started on the last line of `text`.
fn heredoc_delimiter(text: &str) -> Option<String> {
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
