//! Extracts the pasted lines that are input to an interactive command: `txn` or `watch -i`.

use super::{
    calls::parse_invocations,
    classify::{LineClass, LineClassifier},
    comparisons::is_comparison,
    prompt,
    words::strip_comment,
};

/// Candidate here-document delimiters. The first one that isn't a line of the input is used.
const HEREDOC_DELIMITERS: [&str; 3] = ["EOF", "END", "END_OF_TRANSACTION"];

/// An etcdctl command that reads the following pasted lines as its input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InputProgram {
    Txn,
    Watch,
}

/// Returns the last command in `text` if that command is `txn` or `watch -i` and reads its input
/// from the terminal.
pub(super) fn command_awaiting_input(text: &str) -> Option<InputProgram> {
    if text.contains(['<', '|']) || !(text.contains("txn") || text.contains("watch")) {
        return None;
    }
    let calls = parse_invocations(text);
    let call = calls.last()?;
    let rest = call.command.as_ref().map_or(&[][..], |command| &command.1);
    let is_interactive_flag =
        |bytes: &Vec<u8>| bytes == b"-i" || bytes.starts_with(b"--interactive");
    match call.command_path() {
        "txn" => Some(InputProgram::Txn),
        "watch" if rest.iter().any(is_interactive_flag) => Some(InputProgram::Watch),
        _ => None,
    }
}

/// Returns the transaction section that an etcdctl prompt line starts: 0 for compares, 1 for
/// success and 2 for failure. Articles often put a comment marker before these lines.
fn txn_section_index(line: &str) -> Option<usize> {
    let line = line.trim_start_matches(['#', '/', ' ', '\t']).trim_end();
    let names = ["compares", "success requests", "failure requests"];
    let index = names.iter().position(|name| line.starts_with(name))?;
    line.ends_with([':', '：']).then_some(index)
}

/// The symbols that articles use for the Enter key.
const ENTER_SYMBOLS: [char; 4] = ['⏎', '↵', '↩', '␤'];

/// Returns whether a line only stands for an empty input line, such as `⏎`, `<Enter>` or
/// `(empty line)`.
fn is_enter_marker(line: &str) -> bool {
    let line = line.trim();
    let open = ['<', '[', '(', '（', '【', '《'];
    let inner = line.trim_start_matches(open);
    let is_bracketed = inner.len() < line.len();
    let inner = inner.trim_end_matches(['>', ']', ')', '）', '】', '》']);
    let labels = [
        "enter",
        "return",
        "empty",
        "empty line",
        "blank",
        "blank line",
        "press enter",
        "newline",
        "回车",
        "空行",
        "空",
        "按回车",
    ];
    let names_enter = labels.contains(&inner.to_lowercase().as_str());
    (is_bracketed && names_enter)
        || (!inner.is_empty() && inner.trim_matches(ENTER_SYMBOLS).is_empty())
}

/// Returns a line as the program should receive it: trimmed and without Enter key markers.
fn strip_enter_marker(line: &str) -> &str {
    if is_enter_marker(line) {
        return "";
    }
    line.trim().trim_end_matches(ENTER_SYMBOLS).trim_end()
}

/// Whether a line is meant as a request, even if etcdctl would reject it.
fn is_txn_request(line: &str) -> bool {
    let (word, arguments) = line.split_once(' ').unwrap_or((line, ""));
    // A sentence may start with one of these words.
    let is_capitalized = word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
    let mistakes = [
        "get", "put", "del", "delete", "set", "update", "remove", "rm",
    ];
    ["get", "put", "del", "range", "delete"].contains(&word)
        || (!arguments.is_empty()
            && mistakes.contains(&word.to_lowercase().as_str())
            && !is_capitalized)
}

/// Parses the lines after a `txn` command. Returns the input to send to etcdctl and the number of
/// lines consumed, or `None` if there are no compares or requests.
pub(super) fn parse_txn_input(lines: &[&str]) -> Option<(String, usize)> {
    let has_headings = lines
        .iter()
        .take(3)
        .any(|line| txn_section_index(line).is_some());
    let mut sections = [const { Vec::new() }; 3];
    let (mut index, mut section) = (0, 0);
    // Articles often put a blank line between the command and its input.
    let starts_blank = lines.first().is_some_and(|line| line.trim().is_empty());
    if starts_blank && (has_headings || lines.get(1).is_some_and(|line| is_comparison(line.trim())))
    {
        index = 1;
    }
    while let Some(line) = lines.get(index).filter(|_| section < 3) {
        let (title, is_comment) = (txn_section_index(line), line.trim_start().starts_with('#'));
        let line = strip_enter_marker(line);
        if let Some(next) = title.filter(|_| has_headings) {
            section = next;
        } else if line.is_empty() && has_headings {
            // With headings, the next heading starts the next section, so a blank line can only end
            // the last one.
            let next = lines
                .get(index + 1)
                .is_some_and(|line| txn_section_index(line).is_some());
            if section == 2 && !next && (is_enter_marker(lines[index]) || !sections[2].is_empty()) {
                section = 3;
            }
        } else if line.is_empty() {
            section += 1;
        } else if belongs_in_txn_section(section, line)
            || (has_headings && is_typed_input(&lines[index..]))
        {
            sections[section].push(line);
        } else if !is_comment
            || ["SUCCESS", "FAILURE"].contains(&line.trim_start_matches(['#', ' ']))
        {
            break;
        }
        index += 1;
    }
    if sections.iter().all(Vec::is_empty) {
        return None;
    }
    let section_text = |texts: &Vec<&str>| {
        texts
            .iter()
            .flat_map(|text| [*text, "\n"])
            .collect::<String>()
            + "\n"
    };
    // Trailing blank lines belong to the surrounding text.
    let trailing_blank = lines[..index]
        .iter()
        .rev()
        .take_while(|line| line.trim().is_empty());
    let trailing_blank = if section == 3 && !has_headings {
        0
    } else {
        trailing_blank.count()
    };
    Some((
        sections.iter().map(section_text).collect(),
        index - trailing_blank,
    ))
}

/// Whether the first of `lines` was typed at one of etcdctl's prompts, because a blank line and the next
/// prompt follow it. It may be invalid in any way.
fn is_typed_input(lines: &[&str]) -> bool {
    let mut after_section = lines
        .iter()
        .skip_while(|line| !strip_enter_marker(line).is_empty());
    lines[0]
        .trim_start()
        .starts_with(|ch: char| ch.is_ascii_lowercase())
        && lines[0].trim().contains([' ', '('])
        && after_section
            .nth(1)
            .and_then(|line| txn_section_index(line))
            .is_some_and(|next| next > 0)
}

fn belongs_in_txn_section(section: usize, line: &str) -> bool {
    if section == 0 {
        is_comparison(line)
    } else {
        is_txn_request(line)
    }
}

/// Returns `command` with `text` attached as a quoted here-document.
pub(super) fn with_heredoc(command: &str, text: &str) -> String {
    let is_unused = |delimiter: &&str| text.lines().all(|line| line != *delimiter);
    let delimiter = HEREDOC_DELIMITERS
        .into_iter()
        .find(is_unused)
        .unwrap_or(HEREDOC_DELIMITERS[0]);
    let command = strip_comment(command);
    format!("{command} <<'{delimiter}'\n{text}{delimiter}")
}

/// Splits a `txn` command with a here-document into its first line, the body and the delimiter
/// line.
fn split_txn_heredoc(text: &str) -> Option<(&str, &str, &str)> {
    let (first, rest) = text
        .split_once('\n')
        .filter(|(first, _)| first.contains("txn"))?;
    let (_, delimiter) = first.split_once("<<")?;
    let delimiter = delimiter
        .trim_start_matches('-')
        .trim()
        .trim_matches(['\'', '"']);
    let (body, last) = rest.trim_end().rsplit_once('\n')?;
    (last.trim() == delimiter).then_some((first, body, last))
}

/// Removes etcdctl's prompts and Enter key markers from the here-document of a `txn` command.
/// Returns `None` if there is nothing to remove.
pub(super) fn strip_txn_headings(text: &str) -> Option<String> {
    let (first, body, last) = split_txn_heredoc(text)?;
    let lines: Vec<&str> = body.split('\n').collect();
    if lines.iter().any(|line| txn_section_index(line).is_some()) {
        let (text, _) = parse_txn_input(&lines)?;
        return Some(format!("{first}\n{text}{last}"));
    }
    let marked = lines.iter().any(|line| is_enter_marker(line));
    let body = lines
        .iter()
        .map(|line| strip_enter_marker(line))
        .collect::<Vec<_>>()
        .join("\n");
    marked.then(|| format!("{first}\n{body}\n{last}"))
}

/// Adds the final empty line to the here-document of a `txn` command. Returns `None` unless exactly
/// that line is missing.
pub(super) fn add_missing_txn_terminator(text: &str) -> Option<String> {
    let (first, body, last) = split_txn_heredoc(text)?;
    // `str::lines` would drop a trailing empty line, which is the one that matters here.
    let blank_lines = body
        .split('\n')
        .filter(|line| line.trim().is_empty())
        .count();
    let is_unterminated = body
        .split('\n')
        .next_back()
        .is_some_and(|line| !line.trim().is_empty());
    (blank_lines == 2 && is_unterminated).then(|| format!("{first}\n{body}\n\n{last}"))
}

/// Prepares pasted text as input for a running program, by removing shell prompts and etcdctl's
/// `txn` prompts. Returns `None` if the text contains shell commands.
pub fn clean_program_input(text: &str) -> Option<String> {
    let classifier = LineClassifier::new(Vec::new());
    let lines: Vec<&str> = text.split('\n').collect();
    let prompts = prompt::find_prompts(&lines, &classifier).into_iter();
    let prompts =
        prompts.map(|prompt| prompt.filter(|prompt| prompt.kind == prompt::PromptKind::Definite));
    let rest = |(line, prompt): (&&str, Option<prompt::Prompt>)| {
        line[prompt.map_or(0, |prompt| prompt.length)..].to_owned()
    };
    let lines = lines.iter().zip(prompts).map(rest);
    let lines = lines.map(|line| {
        if is_enter_marker(&line) {
            String::new()
        } else {
            line
        }
    });
    let lines: Vec<String> = lines.collect();
    if lines
        .iter()
        .any(|line| classifier.classify(line) == LineClass::Command)
    {
        return None;
    }
    let line_refs: Vec<&str> = lines.iter().map(String::as_str).collect();
    let has_headings = lines.iter().any(|line| txn_section_index(line).is_some());
    let txn = has_headings.then(|| parse_txn_input(&line_refs)).flatten();
    Some(txn.map_or_else(|| lines.join("\n"), |(command, _)| command))
}
