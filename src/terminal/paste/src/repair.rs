//! Finds typing mistakes that change what a command does, and returns the command that was meant.
//!
//! Unlike `normalize`, which cleans up text from a web page, a repair touches only syntax. Quotes
//! around a whole word count as syntax. Text that the shell might expand is ambiguous, and is left alone.

use ctl::table::Program;
use units::{Release, golang};

use crate::{
    calls::{Argument, parse_invocations},
    cluster_values::replace_ranges,
    comparisons::rewrite_comparison,
    punctuation::{DOUBLE_QUOTES, SINGLE_QUOTES, find_unescaped, to_ascii},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairKind {
    /// Full-width or typographic characters stand where ASCII syntax belongs.
    Punctuation,
    CapitalizedCommand,
    /// The shell would remove the quotes of a JSON value, and split it at spaces and commas.
    UnquotedJson,
    /// A transaction's comparison lacks its quotes or spaces.
    Comparison,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The first mistake.
    pub kind: RepairKind,
    /// The whole input, with all its mistakes repaired.
    pub text: String,
}

/// Repairs an etcdctl or `sim` command, including the here-document of a transaction.
pub fn repair_command(text: &str) -> Option<Repair> {
    let (line, input) = text.split_at(text.find('\n').unwrap_or(text.len()));
    let is_transaction = line.contains("txn") && line.contains("<<");
    let mut repairer = Repairer::default();
    repairer.repair_words(if is_transaction { line } else { text })?;
    if is_transaction {
        let delimiter = line
            .rsplit("<<")
            .next()?
            .split_whitespace()
            .next()?
            .trim_matches(['\'', '"', '-']);
        let (is_literal, mut has_ended) = (line.trim_end().ends_with(['\'', '"']), false);
        for line in input.split('\n').skip(1) {
            has_ended |= line.trim() == delimiter;
            repairer.out.push('\n');
            let repair = if is_literal {
                repair_literal_line(line)
            } else {
                repair_transaction_line(line)
            };
            match repair.filter(|_| !has_ended) {
                Some(repair) => repairer.push(line, &repair.text, repair.kind),
                None => repairer.out.push_str(line),
            }
        }
    }
    repairer.finish()
}

/// Repairs one comparison or request in the input of `etcdctl txn`.
pub fn repair_transaction_line(line: &str) -> Option<Repair> {
    // The shell interprets these in a here-document, unless its delimiter is quoted.
    repair_literal_line(line).filter(|_| !line.contains(['$', '\\', '`']))
}

fn repair_literal_line(line: &str) -> Option<Repair> {
    let mut repairer = Repairer {
        is_in_transaction: true,
        ..Repairer::default()
    };
    match rewrite_comparison(line.trim()) {
        Some(text)
            if text
                .split(' ')
                .filter(|word| !word.is_empty())
                .eq(line.split_ascii_whitespace()) =>
        {
            return None;
        }
        Some(text) => repairer.push(line.trim(), &text, RepairKind::Comparison),
        None => repairer.repair_words(line)?,
    }
    repairer.finish()
}

/// Repairs the punctuation of Go code, outside its strings and comments.
pub fn repair_go(source: &str) -> Option<Repair> {
    let (mut repairer, mut rest) = (Repairer::default(), source);
    while let Some(first) = rest.chars().next() {
        let after = &rest[first.len_utf8()..];
        let until = |skip: usize, end: &str| {
            rest[skip..]
                .find(end)
                .map_or(rest.len(), |offset| skip + offset + end.len())
        };
        let (length, meant) = match first {
            '/' if after.starts_with('/') => (until(2, "\n"), None),
            '/' if after.starts_with('*') => (until(2, "*/"), None),
            '`' => (until(1, "`"), None),
            '"' | '\'' => (find_unescaped(after, &[first])? + 2, None),
            '“' | '”' | '＂' => {
                let inner = &after[..find_unescaped(after.lines().next()?, &DOUBLE_QUOTES)?];
                let length = rest.len() - after[inner.len()..].strip_prefix(DOUBLE_QUOTES)?.len();
                (length, Some(format!("\"{inner}\"")))
            }
            '\u{3000}' | '\u{a0}' => (first.len_utf8(), Some(" ".to_owned())),
            '。' => (first.len_utf8(), Some(".".to_owned())),
            _ => (
                first.len_utf8(),
                (!first.is_ascii() && !first.is_alphanumeric())
                    .then(|| to_ascii(first).to_string()),
            ),
        };
        repairer.push(
            &rest[..length],
            meant.as_deref().unwrap_or(&rest[..length]),
            RepairKind::Punctuation,
        );
        rest = &rest[length..];
    }
    repairer.finish()
}

#[derive(Default)]
struct Repairer {
    /// Whether etcdctl splits the text into words, instead of the shell.
    is_in_transaction: bool,
    out: String,
    kind: Option<RepairKind>,
}

impl Repairer {
    fn push(&mut self, typed: &str, meant: &str, kind: RepairKind) {
        self.out.push_str(meant);
        if typed != meant {
            self.kind.get_or_insert(kind);
        }
    }

    fn finish(self) -> Option<Repair> {
        Some(Repair {
            kind: self.kind?,
            text: self.out,
        })
    }

    fn take_spaces<'a>(&mut self, text: &'a str) -> &'a str {
        // After an ordinary space, wide ones are the indent of a value.
        let kinds = if text.starts_with([' ', '\t']) {
            &[' ', '\t'][..]
        } else {
            &['\u{3000}', '\u{a0}', ' ']
        };
        let rest = text.trim_start_matches(kinds);
        let spaces = &text[..text.len() - rest.len()];
        self.push(
            spaces,
            if spaces.is_ascii() { spaces } else { " " },
            RepairKind::Punctuation,
        );
        rest
    }

    /// Takes the name of a program or subcommand. `GET` and `DEL` are left to the hints about Redis.
    fn take_name<'a>(&mut self, text: &'a str) -> Option<(String, &'a str)> {
        let (typed, rest) = text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()));
        let mut name: String = typed.chars().map(to_ascii).collect();
        name.get_mut(..1)?.make_ascii_lowercase();
        (name == "etcdctl" || name == "sim" || ctl::is_bare_command(&name)).then_some(())?;
        let kind = if typed.is_ascii() {
            RepairKind::CapitalizedCommand
        } else {
            RepairKind::Punctuation
        };
        self.push(typed, &name, kind);
        Some((name, self.take_spaces(rest)))
    }

    /// Repairs the first command of `text`, and copies the rest. Returns `None` for another program.
    fn repair_words(&mut self, text: &str) -> Option<()> {
        let text = self.take_spaces(text);
        let (name, mut rest) = self.take_name(text)?;
        if name == "etcdctl" {
            rest = self.take_name(rest).map_or(rest, |(_, rest)| rest);
        }
        // A wide space can be part of a key or value, unless the user separates all words with it.
        let (splits_at_wide_space, mut has_flags) = (!text.contains(' '), true);
        let arguments_length = rest.len();
        while !rest.is_empty() && !rest.starts_with('#') {
            let length = if let Some((length, meant, kind)) = self.rewrite_value(rest) {
                self.push(&rest[..length], &meant, kind);
                length
            } else {
                let word = &rest[..word_length(rest, splits_at_wide_space)];
                // A Chinese input method types these for a slash. Only a key that starts with one is taken for a path.
                let path = (rest.len() == arguments_length && word.starts_with(['／', '、']))
                    .then(|| word.replace(&word[..3], "/"));
                let meant = rewrite_flag(word).filter(|_| has_flags).or(path);
                self.push(
                    word,
                    meant.as_deref().unwrap_or(word),
                    RepairKind::Punctuation,
                );
                has_flags &= word != "--";
                word.len()
            };
            if length == 0 {
                break;
            }
            rest = self.take_spaces(&rest[length..]);
        }
        self.out.push_str(rest);
        if self.kind.is_some()
            && let Some(separated) = separate_dashed_operand(&self.out)
        {
            self.out = separated;
        }
        Some(())
    }

    /// If `text` starts with unquoted JSON or has the wrong quotes, returns that word's length and its repair.
    fn rewrite_value(&self, text: &str) -> Option<(usize, String, RepairKind)> {
        // In a transaction, only a space ends a word.
        let needs_quotes = |(length, json): &(usize, String)| {
            !self.is_in_transaction || json.contains(' ') || *json != text[..*length]
        };
        let (length, value, kind) = match read_json(text).filter(needs_quotes) {
            Some((length, json)) => (length, json, RepairKind::UnquotedJson),
            None => {
                let (length, inner) = read_quoted(text)?;
                let json = read_json(inner).filter(|(length, json)| {
                    *length == inner.len() && json != inner && json.contains(':')
                });
                let is_valid = text.starts_with('"') || (text.starts_with('\'') && json.is_none());
                (!is_valid).then_some(())?;
                (
                    length,
                    json.map_or_else(|| inner.to_owned(), |(_, json)| json),
                    RepairKind::Punctuation,
                )
            }
        };
        is_word_end(&text[length..]).then_some(())?;
        let quoted = if self.is_in_transaction {
            golang::quote(value.as_bytes())
        } else if has_variable(&value) && !text.starts_with(SINGLE_QUOTES) {
            return None;
        } else {
            format!("'{}'", value.replace('\'', r"'\''"))
        };
        Some((length, quoted, kind))
    }
}

fn has_variable(text: &str) -> bool {
    text.split('$')
        .skip(1)
        .any(|name| name.starts_with(|ch: char| ch.is_ascii_alphabetic() || "_{(".contains(ch)))
}

fn is_word_end(rest: &str) -> bool {
    rest.chars()
        .next()
        .is_none_or(|ch| ch.is_whitespace() || ";|&".contains(ch))
}

/// Returns the length of the shell word at the start of `text`. It is zero at an operator.
fn word_length(text: &str, splits_at_wide_space: bool) -> usize {
    let (mut quote, mut is_escaped) = (None, false);
    for (offset, ch) in text.char_indices() {
        match (quote, ch) {
            _ if is_escaped => is_escaped = false,
            (None | Some('"'), '\\') => is_escaped = true,
            // A substitution or `$'…'` has its own quoting, so the rest of the line is left alone.
            (None | Some('"'), '$') if text[offset + 1..].starts_with(['(', '\'']) => break,
            (Some(open), _) if open == ch => quote = None,
            (None, '\'' | '"' | '`') => quote = Some(ch),
            (None, ' ' | '\t' | '\n' | ';' | '|' | '&' | '<' | '>') => return offset,
            (None, '\u{3000}' | '\u{a0}') if splits_at_wide_space => return offset,
            _ => {}
        }
    }
    text.len()
}

/// Reads a word in quotes of any style. Returns its length and the text between the quotes.
fn read_quoted(text: &str) -> Option<(usize, &str)> {
    let quotes = [DOUBLE_QUOTES, SINGLE_QUOTES]
        .into_iter()
        .find(|quotes| text.starts_with(quotes))?;
    let (rest, mut depth) = (text.strip_prefix(quotes)?, 0);
    for (offset, quote) in rest.match_indices(quotes) {
        let after = &rest[offset + quote.len()..];
        // Only a quote of the same style closes the word, and Chinese quotes can nest.
        if quote.is_ascii() != text.starts_with(quotes[0]) {
            continue;
        }
        if quote.is_ascii() || (depth == 0 && is_word_end(after)) {
            return Some((text.len() - after.len(), &rest[..offset]));
        }
        depth += match quote {
            "“" => 1,
            "”" if depth == 0 => return None,
            "”" => -1,
            _ => 0,
        };
    }
    None
}

/// Reads a JSON object or array that contains a string. Returns its length, and its text with ASCII syntax.
fn read_json(text: &str) -> Option<(usize, String)> {
    text.starts_with(['{', '[', '｛']).then_some(())?;
    let (mut json, mut depth, mut chars) = (String::new(), 0, text.chars());
    while let Some(ch) = chars.next() {
        if DOUBLE_QUOTES.contains(&ch) {
            let rest = chars.as_str();
            let end = find_unescaped(rest, if ch == '"' { &['"'] } else { &DOUBLE_QUOTES })?;
            json.extend(["\"", &rest[..end], "\""]);
            chars = rest[end..].chars();
            chars.next();
            continue;
        }
        let ch = to_ascii(ch);
        match ch {
            '{' | '[' => depth += 1,
            '}' | ']' => depth -= 1,
            _ if ch.is_ascii_alphanumeric() || " \t\n:,.+-_$".contains(ch) => {}
            _ => return None,
        }
        json.push(ch);
        if depth == 0 {
            // `{"a","b"}` is a brace expansion.
            let is_json = json.contains('"') && (json.starts_with('[') || json.contains(':'));
            return is_json.then(|| (text.len() - chars.as_str().len(), json));
        }
    }
    None
}

/// Rewrites one of etcdctl's flags in ASCII. Any other word that starts with a dash is text.
fn rewrite_flag(word: &str) -> Option<String> {
    let (typed, value) = word
        .split_once(['=', '＝'])
        .map_or((word, None), |(name, value)| (name, Some(value)));
    let name: String = typed.chars().map(to_ascii).collect();
    let name = name
        .strip_prefix('-')
        .filter(|_| !word.is_ascii())?
        .trim_start_matches('-');
    let commands = [Release::V3_5, Release::V3_7]
        .map(Program::ctl)
        .into_iter()
        .flat_map(Program::commands);
    let mut flags = commands.flat_map(ctl::table::Command::all_flags);
    let flag = flags.find(|flag| flag.long == name || (name == "w" && flag.short == Some(b'w')))?;
    let dashes = if flag.long == name { "--" } else { "-" };
    Some(match value {
        None => format!("{dashes}{name}"),
        // A password, for example, is the user's own text.
        Some(value) if flag.kind == ctl::flags::FlagKind::Text => format!("{dashes}{name}={value}"),
        Some(value) => format!(
            "{dashes}{name}={}",
            String::from_iter(value.chars().map(to_ascii))
        ),
    })
}

/// Puts `--` before a quoted operand that starts with a dash, such as `'-5'`, which etcdctl would take
/// for a flag. Later flags move in front of the `--`.
fn separate_dashed_operand(text: &str) -> Option<String> {
    let call = parse_invocations(text).into_iter().next()?;
    let is_dashed = |word: &str| {
        let inner = word.trim_matches(['\'', '"']);
        inner.len() > 1 && inner.starts_with('-') && call.find_flag(inner).is_none()
    };
    let arguments = call.arguments();
    // In `watch`, a `--` starts the command to run for each event.
    let start = arguments.iter().find_map(|argument| match argument {
        Argument::Operand(word) if call.command_path() != "watch" => {
            is_dashed(&text[word.clone()]).then_some(word.start)
        }
        _ => None,
    })?;
    let (mut edits, mut inserted) = (Vec::new(), String::new());
    for argument in arguments {
        match argument {
            Argument::Flag { words, .. } if words.start > start => {
                inserted.extend([&text[words.clone()], " "]);
                edits.push((
                    text[..words.start].trim_end_matches(' ').len()..words.end,
                    "",
                ));
            }
            Argument::Flag { .. } | Argument::Operand(_) => {}
            Argument::InvalidFlag | Argument::Literal(_) => return None,
        }
    }
    inserted.push_str("-- ");
    edits.push((start..start, inserted.as_str()));
    Some(replace_ranges(text, &edits))
}
