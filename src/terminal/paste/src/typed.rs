//! Lines that are typed into a program once it reads: a transaction's, and those of `watch -i`.

use super::{
    calls::calls,
    look::{Known, Look},
    prompt,
};

/// Lines that are looked through for a transaction.
pub(super) const LINES_MAX: usize = 400;

/// The line that ends what is handed to a program.
const ENDS: [&str; 3] = ["EOF", "END", "END_OF_TRANSACTION"];

/// The program that a command starts and that reads what stands behind it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InputProgram {
    Txn,
    Watch,
}

/// What reads the lines behind this command, if anything does.
pub(super) fn reader(text: &str) -> Option<InputProgram> {
    if text.contains(['<', '|']) || !(text.contains("txn") || text.contains("watch")) {
        return None;
    }
    let calls = calls(text);
    let call = calls.last()?;
    let rest = call.command.as_ref().map_or(&[][..], |command| &command.1);
    let asks = |bytes: &Vec<u8>| bytes == b"-i" || bytes.starts_with(b"--interactive");
    match call.path() {
        "txn" => Some(InputProgram::Txn),
        "watch" if rest.iter().any(asks) => Some(InputProgram::Watch),
        _ => None,
    }
}

/// Which of the three parts of a transaction a heading of etcdctl begins. Pages put a comment's
/// sign before it.
fn heading(line: &str) -> Option<usize> {
    let line = line.trim_start_matches(['#', '/', ' ', '\t']).trim_end();
    let names = ["compares", "success requests", "failure requests"];
    let at = names.iter().position(|name| line.starts_with(name))?;
    line.ends_with([':', '：']).then_some(at)
}

/// Signs for the return key.
const RETURNS: [char; 4] = ['⏎', '↵', '↩', '␤'];

/// Whether a line only says that an empty one is typed: `⏎`, `<Enter>`, `(empty line)`, `（空行）`.
fn is_return(line: &str) -> bool {
    let line = line.trim();
    let open = ['<', '[', '(', '（', '【', '《'];
    let inner = line.trim_start_matches(open);
    let framed = inner.len() < line.len();
    let inner = inner.trim_end_matches(['>', ']', ')', '）', '】', '》']);
    let words = [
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
    let said = words.contains(&inner.to_lowercase().as_str());
    (framed && said) || (!inner.is_empty() && inner.trim_matches(RETURNS).is_empty())
}

/// A line as the program gets it.
fn plain(line: &str) -> &str {
    if is_return(line) {
        return "";
    }
    line.trim().trim_end_matches(RETURNS).trim_end()
}

fn is_compare(line: &str) -> bool {
    let names = [
        "value", "version", "create", "c_rev", "mod", "m_rev", "lease",
    ];
    let name = line.split(['(', ' ']).next().unwrap_or_default();
    names.contains(&name) && line.contains(['=', '<', '>', '!'])
}

fn is_request(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    ["get", "put", "del", "range", "delete"].contains(&word)
}

/// A transaction's lines behind its command, as it reads them, and how many lines of the text they
/// take.
pub(super) fn transaction(lines: &[&str]) -> Option<(String, usize)> {
    let lines = &lines[..lines.len().min(LINES_MAX)];
    let titled = lines.iter().take(3).any(|line| heading(line).is_some());
    let mut parts = [const { Vec::new() }; 3];
    let (mut at, mut part) = (0, 0);
    // Pages set the lines apart from the command.
    let apart = lines.first().is_some_and(|line| line.trim().is_empty());
    if apart && (titled || lines.get(1).is_some_and(|line| is_compare(line.trim()))) {
        at = 1;
    }
    while let Some(line) = lines.get(at).filter(|_| part < 3) {
        let (title, remark) = (heading(line), line.trim_start().starts_with('#'));
        let line = plain(line);
        if let Some(next) = title.filter(|_| titled) {
            part = next;
        } else if line.is_empty() && titled {
            // The next heading says where it goes on.
            let next = lines
                .get(at + 1)
                .is_some_and(|line| heading(line).is_some());
            if part == 2 && !next && (is_return(lines[at]) || !parts[2].is_empty()) {
                part = 3;
            }
        } else if line.is_empty() {
            part += 1;
        } else if fits(part, line) {
            parts[part].push(line);
        } else if !remark {
            break;
        }
        at += 1;
    }
    if parts.iter().all(Vec::is_empty) {
        return None;
    }
    let part_text = |texts: &Vec<&str>| {
        texts
            .iter()
            .flat_map(|text| [*text, "\n"])
            .collect::<String>()
            + "\n"
    };
    // Blank lines behind it are the text's own.
    let blank = lines[..at]
        .iter()
        .rev()
        .take_while(|line| line.trim().is_empty());
    let blank = if part == 3 && !titled {
        0
    } else {
        blank.count()
    };
    Some((parts.iter().map(part_text).collect(), at - blank))
}

fn fits(part: usize, line: &str) -> bool {
    if part == 0 {
        is_compare(line)
    } else {
        is_request(line)
    }
}

/// A command with what it reads, as one command of a script.
pub(super) fn handed(command: &str, text: &str) -> String {
    let ends = |end: &&str| text.lines().all(|line| line != *end);
    let end = ENDS.into_iter().find(ends).unwrap_or(ENDS[0]);
    format!("{command} <<'{end}'\n{text}{end}")
}

/// The first line of a transaction with a here-document, what is handed to it, and what ends that.
fn document(text: &str) -> Option<(&str, &str, &str)> {
    let (first, rest) = text
        .split_once('\n')
        .filter(|(first, _)| first.contains("txn"))?;
    let (_, end) = first.split_once("<<")?;
    let end = end.trim_start_matches('-').trim().trim_matches(['\'', '"']);
    let (body, last) = rest.trim_end().rsplit_once('\n')?;
    (last.trim() == end).then_some((first, body, last))
}

/// A transaction in a here-document without the headings and signs that a page puts there.
pub(super) fn unmarked(text: &str) -> Option<String> {
    let (first, body, last) = document(text)?;
    let lines: Vec<&str> = body.split('\n').collect();
    if lines.iter().any(|line| heading(line).is_some()) {
        let (text, _) = transaction(&lines)?;
        return Some(format!("{first}\n{text}{last}"));
    }
    let marked = lines.iter().any(|line| is_return(line));
    let body = lines
        .iter()
        .map(|line| plain(line))
        .collect::<Vec<_>>()
        .join("\n");
    marked.then(|| format!("{first}\n{body}\n{last}"))
}

/// A transaction in a here-document that lacks its last empty line, with that line.
pub(super) fn closed(text: &str) -> Option<String> {
    let (first, body, last) = document(text)?;
    // Not `lines`, which leave out an empty one at the end: the very line that counts.
    let blank = body
        .split('\n')
        .filter(|part| part.trim().is_empty())
        .count();
    let open = body
        .split('\n')
        .next_back()
        .is_some_and(|part| !part.trim().is_empty());
    (blank == 2 && open).then(|| format!("{first}\n{body}\n\n{last}"))
}

/// A text for a program that reads, without prompts and the program's own headings; none where a
/// shell is meant.
pub fn input(text: &str) -> Option<String> {
    let known = Known::new(Vec::new());
    let lines: Vec<&str> = text.split('\n').collect();
    let prompts = prompt::find(&lines, &known).into_iter();
    let prompts =
        prompts.map(|prompt| prompt.filter(|prompt| prompt.kind == prompt::PromptKind::Prompt));
    let rest = |(line, prompt): (&&str, Option<prompt::Prompt>)| {
        line[prompt.map_or(0, |prompt| prompt.length)..].to_owned()
    };
    let lines = lines.iter().zip(prompts).map(rest);
    let lines = lines.map(|line| {
        if is_return(&line) {
            String::new()
        } else {
            line
        }
    });
    let lines: Vec<String> = lines.collect();
    if lines.iter().any(|line| known.look(line) == Look::Command) {
        return None;
    }
    let shown: Vec<&str> = lines.iter().map(String::as_str).collect();
    let titled = lines.iter().any(|line| heading(line).is_some());
    let whole = titled.then(|| transaction(&shown)).flatten();
    Some(whole.map_or_else(|| lines.join("\n"), |(command, _)| command))
}
