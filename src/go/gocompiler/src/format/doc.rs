//! Comments that explain a declaration: paragraphs, lists, code and headings have their own form.

use std::{borrow::Cow, ops::Range};

use super::source::Comment;

/// The comments above a declaration, as they are to be written.
pub(super) fn tidied<'a>(comments: &'a [Comment<'a>]) -> Cow<'a, [Comment<'a>]> {
    let (first, unchanged) = (&comments[0], Cow::Borrowed(comments));
    let one = |text: String| Comment {
        text: text.into(),
        start: first.start,
    };
    if let Some(text) = first.text.strip_prefix("/*") {
        let has_star = |line: &str| line.trim_start_matches([' ', '\t']).starts_with('*');
        // A single line, or a column of stars, is left as it is.
        if comments.len() > 1 || first.text.split('\n').skip(1).all(has_star) {
            return unchanged;
        }
        let text = text.strip_suffix("*/").unwrap_or(text);
        let text = block(&text.split('\n').collect::<Vec<_>>());
        return vec![one(format!("/*\n{text}*/"))].into();
    }
    let (mut lines, mut orders) = (Vec::new(), Vec::new());
    for comment in comments {
        match comment.text.strip_prefix("//") {
            None => return unchanged,
            Some(text) if is_order(text) => orders.push(one(comment.text.to_string())),
            Some(text) => lines.push(text.strip_prefix(' ').unwrap_or(text)),
        }
    }
    if lines.is_empty() {
        return unchanged;
    }
    let text = block(&lines);
    let written = text.lines().map(|line| match line.chars().next() {
        None => one("//".to_owned()),
        Some('\t') => one(format!("//{line}")),
        Some(_) => one(format!("// {line}")),
    });
    let mut written: Vec<Comment<'_>> = written.collect();
    if !orders.is_empty() {
        written.push(one("//".to_owned()));
        written.extend(orders);
    }
    written.into()
}

/// Whether a comment tells a tool something: `//go:embed`.
fn is_order(text: &str) -> bool {
    if ["line ", "extern ", "export "]
        .iter()
        .any(|word| text.starts_with(word))
    {
        return true;
    }
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    text.split_once(':').is_some_and(|(tool, order)| {
        !tool.is_empty() && tool.bytes().all(is_plain) && order.bytes().next().is_some_and(is_plain)
    })
}

/// What lines that belong together are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Code,
    List,
    Heading,
    Text,
}

/// A whole comment without its signs.
fn block(lines: &[&str]) -> String {
    let lines = without_indent(lines);
    let (mut out, mut links, mut end) = (String::new(), Vec::new(), 0);
    for (part, range) in parts(&lines) {
        let own = &lines[range.clone()];
        if part == Part::Text && own.iter().all(|line| is_link(line)) {
            links.extend(own);
        } else {
            let (text, is_loose) = match part {
                Part::Code => (code(own), true),
                Part::List => list(own, end < range.start),
                Part::Heading => {
                    let text = own[0].strip_prefix('#').unwrap_or(own[0]);
                    (format!("# {}\n", text.trim()), true)
                }
                Part::Text => (quoted(&own.join("\n")) + "\n", true),
            };
            if is_loose && !out.is_empty() {
                out.push('\n');
            }
            out.push_str(&text);
        }
        end = range.end;
    }
    let is_used = |link: &&&str| {
        let name = link.split_once("]:").map_or("", |pair| pair.0);
        out.replace('\n', " ").contains(&format!("{name}]"))
    };
    let (used, unused): (Vec<&&str>, Vec<_>) = links.iter().partition(is_used);
    for links in [used, unused].iter().filter(|links| !links.is_empty()) {
        out.push('\n');
        for link in links {
            let (name, target) = link.split_once("]:").unwrap_or((link, ""));
            out.push_str(&format!("{name}]: {}\n", target.trim()));
        }
    }
    out
}

/// Lines without what all of them begin with, and without empty ones around them.
fn without_indent<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let blanks = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let mut filled = lines.iter().filter(|line| !line.is_empty());
    let first = filled.next().copied().unwrap_or_default();
    let first = &first[..blanks(first)];
    let prefix = filled.fold(first, |prefix, line| {
        let own = line[..blanks(line)].bytes();
        let same = prefix.bytes().zip(own).take_while(|pair| pair.0 == pair.1);
        &prefix[..same.count()]
    });
    let lines = lines.iter().map(|line| {
        let line = line.strip_prefix(prefix).unwrap_or(line);
        if line.trim().is_empty() { "" } else { line }
    });
    let lines: Vec<&str> = lines.collect();
    let start = lines.iter().position(|line| !line.is_empty());
    let end = lines.iter().rposition(|line| !line.is_empty());
    start
        .zip(end)
        .map_or_else(Vec::new, |(start, end)| lines[start..=end].to_vec())
}

fn is_indented(line: &str) -> bool {
    line.starts_with([' ', '\t'])
}

/// Which lines belong together, and as what.
fn parts(lines: &[&str]) -> Vec<(Part, Range<usize>)> {
    let (mut parts, mut at, mut forced) = (Vec::new(), 0, 0);
    while let Some(line) = lines.get(at) {
        if line.is_empty() {
            at += 1;
            continue;
        }
        let (part, end) = if at < forced || is_indented(line) {
            let part = if is_list(line) {
                Part::List
            } else {
                Part::Code
            };
            (part, indented_end(lines, at, forced))
        } else {
            plain_part(lines, at, &mut forced)
        };
        if at < end {
            parts.push((part, at..end));
        }
        at = end;
    }
    parts
}

/// Where indented lines end that begin here; those before `forced` count as such.
fn indented_end(lines: &[&str], start: usize, forced: usize) -> usize {
    let mut lists = is_list(lines[start]) && start < forced;
    let mut end = start + 1;
    for (at, line) in lines.iter().enumerate().skip(start + 1) {
        let goes_on = line.is_empty() || at < forced || is_indented(line);
        if !(goes_on || lists && is_list(line)) {
            break;
        }
        lists &= !line.is_empty();
        if !line.is_empty() {
            end = at + 1;
        }
    }
    // A function's last bracket is often less indented.
    end + usize::from(lines.get(end).is_some_and(|line| line.starts_with('}')))
}

/// What lines are that aren't indented, and where they end. A list that goes on indented begins
/// with its own first lines, code with the line that opens it: up to `forced`, lines count as
/// indented.
fn plain_part(lines: &[&str], start: usize, forced: &mut usize) -> (Part, usize) {
    let own = lines[start..].iter();
    let own = own.take_while(|line| !line.is_empty() && !is_indented(line));
    let mut end = start + own.count();
    let last = lines[end - 1];
    let goes_on = |line: &&str| !line.is_empty() && !is_list(line);
    if lines.get(end).is_some_and(goes_on) {
        let own = lines[start..end].iter().rev();
        let lists = own.take_while(|line| is_list(line)).count();
        let opens = usize::from(last.ends_with(['{', '\\']));
        let moved = if lists > 0 { lists } else { opens };
        if moved > 0 {
            *forced = end;
            end -= moved;
        }
    }
    let is_alone = end == start + 1;
    let is_heading = is_alone && (is_heading(lines[start]) || was_heading(lines, start));
    (
        if is_heading {
            Part::Heading
        } else {
            Part::Text
        },
        end,
    )
}

fn is_heading(line: &str) -> bool {
    let rest = line.strip_prefix('#');
    rest.is_some_and(|rest| is_indented(rest) && !rest.trim().is_empty())
}

/// Whether a line was a heading before headings had a sign: few words between empty lines, with
/// text below.
fn was_heading(lines: &[&str], at: usize) -> bool {
    let is_empty = |at: usize| lines.get(at).is_some_and(|line| line.is_empty());
    let above = at.checked_sub(1).is_some_and(is_empty);
    let below = lines.get(at + 2).is_some_and(|line| !is_indented(line));
    let line = lines[at].trim();
    let letters = [line.chars().next(), line.chars().next_back()];
    let [Some(first), Some(last)] = letters else {
        return false;
    };
    let ends_word = |rest: &str| rest == "s" || rest.starts_with("s ");
    let goes_on = |rest: &str| !rest.is_empty() && !rest.starts_with(' ');
    above
        && is_empty(at + 1)
        && below
        && first.is_uppercase()
        && last.is_alphanumeric()
        && !line.contains(|letter| ";:!?+*/=[]{}_^°&§~%#@<\">\\".contains(letter))
        && line
            .match_indices('\'')
            .all(|(at, _)| ends_word(&line[at + 1..]))
        && line
            .match_indices('.')
            .all(|(at, _)| goes_on(&line[at + 1..]))
}

fn code(lines: &[&str]) -> String {
    let lines = without_indent(lines).into_iter().map(|line| match line {
        "" => "\n".to_owned(),
        line => format!("\t{line}\n"),
    });
    lines.collect()
}

/// A line's sign in a list, or its number, and what stands behind.
fn list_mark(line: &str) -> Option<(&str, &str)> {
    let line = line.trim();
    let digits = line.len()
        - line
            .trim_start_matches(|letter: char| letter.is_ascii_digit())
            .len();
    let (number, rest) = line.split_at(digits);
    let rest = if number.is_empty() {
        rest.strip_prefix(['•', '*', '+', '-'])
    } else {
        rest.strip_prefix(['.', ')'])
    }?;
    (is_indented(rest) && !rest.trim().is_empty()).then_some((number, rest))
}

fn is_list(line: &str) -> bool {
    list_mark(line).is_some()
}

/// A list, and whether an empty line stands before it.
fn list(lines: &[&str], is_apart: bool) -> (String, bool) {
    let is_numbered = |number: &str| !number.is_empty();
    let kind = list_mark(lines[0]).is_some_and(|mark| is_numbered(mark.0));
    let is_loose = lines.iter().any(|line| line.trim().is_empty());
    let (mut out, mut is_new) = (String::new(), false);
    for line in lines {
        let mark = list_mark(line).filter(|mark| is_numbered(mark.0) == kind);
        if let Some((number, rest)) = mark {
            if is_loose && !out.is_empty() {
                out.push('\n');
            }
            let mark = if kind {
                format!("{number}.")
            } else {
                " -".to_owned()
            };
            out.push_str(&format!(" {mark} {}\n", quoted(rest.trim())));
        } else if !line.trim().is_empty() {
            if is_new {
                out.push('\n');
            }
            out.push_str(&format!("    {}\n", quoted(line.trim())));
        }
        is_new = line.trim().is_empty();
    }
    (out, is_apart || is_loose)
}

/// `[name]: https://…`.
fn is_link(line: &str) -> bool {
    let target = line
        .strip_prefix('[')
        .and_then(|line| line.split_once("]:"));
    let target = target
        .map(|(_, target)| target)
        .filter(|target| is_indented(target));
    let scheme = target.and_then(|target| target.trim().split_once("://"));
    let schemes = ["file", "ftp", "gopher", "http", "https", "mailto", "nntp"];
    scheme.is_some_and(|(scheme, _)| schemes.contains(&scheme))
}

/// Two signs that stand for a quote become one.
fn quoted(text: &str) -> String {
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(at) = rest.find("``").into_iter().chain(rest.find("''")).min() {
        let sign = if rest[at..].starts_with('`') {
            '`'
        } else {
            '\''
        };
        let count = rest[at..].len() - rest[at..].trim_start_matches(sign).len();
        out.push_str(&rest[..at]);
        let taken = match (sign, count) {
            ('`', 3..) => {
                out.push_str(&rest[at..at + count]);
                count
            }
            ('`', _) => {
                out.push('“');
                2
            }
            _ => {
                out.push('”');
                2
            }
        };
        rest = &rest[at + taken..];
    }
    out + rest
}
