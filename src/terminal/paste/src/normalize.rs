//! Replaces the typographic characters that word processors, web pages and input methods put into
//! commands with their ASCII equivalents. Quoted text is generally left unchanged.

use std::borrow::Cow;

use super::{
    change::{Change, record_change},
    punctuation::{DASHES, DOUBLE_QUOTES, SINGLE_QUOTES, find_unescaped},
};

const ENTITIES: [(&str, &str); 10] = [
    ("&quot;", "\""),
    ("&#34;", "\""),
    ("&#39;", "'"),
    ("&#x27;", "'"),
    ("&apos;", "'"),
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&nbsp;", " "),
    ("&#160;", " "),
    // `&amp;` is decoded last, so that the resulting `&` can't form another entity.
    ("&amp;", "&"),
];

/// Returns whether a character is invisible, such as a zero-width space, a BOM or a soft hyphen.
fn is_invisible(ch: char) -> bool {
    matches!(
        ch,
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}'
    )
}

fn is_non_ascii_space(ch: char) -> bool {
    !ch.is_ascii() && ch.is_whitespace()
}

/// Removes ANSI color codes, leading invisible characters and trailing carriage returns from a
/// line.
pub(super) fn strip_color_codes<'a>(line: &'a str, changes: &mut Vec<Change>) -> Cow<'a, str> {
    let line = line.trim_end_matches('\r');
    let plain = units::strip_ansi_escapes(line.trim_start_matches(is_invisible));
    if plain.len() < line.len() {
        record_change(changes, Change::Codes);
    }
    plain
}

/// Replaces smart quotes, typographic dashes, non-ASCII spaces and HTML entities in a command with
/// ASCII, and records the edits in `changes`.
pub(super) fn normalize_punctuation<'a>(text: &'a str, changes: &mut Vec<Change>) -> Cow<'a, str> {
    let encoded = text.contains('&') && ENTITIES.iter().any(|(entity, _)| text.contains(entity));
    if text.is_ascii() && !encoded {
        return Cow::Borrowed(text);
    }
    let decoded = if encoded && has_unquoted_entity(text) {
        record_change(changes, Change::Entities);
        decode_entities(text)
    } else {
        text.to_owned()
    };
    let mut normalizer = Normalizer {
        text: &decoded,
        offset: 0,
        out: String::with_capacity(decoded.len()),
        changes,
    };
    normalizer.normalize_all();
    Cow::Owned(normalizer.out)
}

fn decode_entities(text: &str) -> String {
    let replaced = |text: String, (from, to): &(&str, &str)| text.replace(from, to);
    ENTITIES.iter().fold(text.to_owned(), replaced)
}

/// Returns whether an HTML entity occurs outside quotes, which indicates that the text was copied
/// from a page's source.
fn has_unquoted_entity(text: &str) -> bool {
    let mut quote = None;
    for (offset, ch) in text.char_indices() {
        match (quote, ch) {
            (Some(open), _) if open == ch => quote = None,
            (None, '\'' | '"') => quote = Some(ch),
            (None, '&')
                if ENTITIES
                    .iter()
                    .any(|(entity, _)| text[offset..].starts_with(entity)) =>
            {
                return true;
            }
            _ => {}
        }
    }
    false
}

struct Normalizer<'a> {
    text: &'a str,
    offset: usize,
    out: String,
    changes: &'a mut Vec<Change>,
}

impl Normalizer<'_> {
    fn normalize_all(&mut self) {
        while let Some(ch) = self.text[self.offset..].chars().next() {
            let at_word_start = self.is_at_word_start();
            match ch {
                '\\' => {
                    self.copy_char(ch);
                    let next = self.text[self.offset..].chars().next();
                    next.into_iter().for_each(|ch| self.copy_char(ch));
                }
                '#' if self.out.chars().next_back().is_none_or(char::is_whitespace) => {
                    self.copy_comment();
                }
                '\'' | '"' => self.normalize_quoted(ch),
                '“' | '”' | '„' | '‟' | '＂' if at_word_start => {
                    self.normalize_quoted('"');
                }
                '‘' | '’' | '‚' | '‛' | '＇' if at_word_start => {
                    self.normalize_quoted('\'');
                }
                _ if is_non_ascii_space(ch) => self.replace_char(ch, " ", Change::Blanks),
                _ if is_invisible(ch) => self.replace_char(ch, "", Change::Codes),
                _ if at_word_start && (ch == '-' || DASHES.contains(&ch)) => {
                    self.normalize_flag_dashes();
                }
                '‐' | '‑' => self.replace_char(ch, "-", Change::Dashes),
                _ => self.copy_char(ch),
            }
        }
    }

    fn copy_char(&mut self, ch: char) {
        self.out.push(ch);
        self.offset += ch.len_utf8();
    }

    /// Copies the rest of the line, which the shell ignores.
    fn copy_comment(&mut self) {
        let comment = self.text[self.offset..]
            .split('\n')
            .next()
            .unwrap_or_default();
        self.out.push_str(comment);
        self.offset += comment.len();
    }

    fn replace_char(&mut self, ch: char, text: &str, change: Change) {
        self.out.push_str(text);
        self.offset += ch.len_utf8();
        record_change(self.changes, change);
    }

    fn is_at_word_start(&self) -> bool {
        let before = self.out.chars().next_back();
        before.is_none_or(|ch| ch.is_whitespace() || "=(,:{[|;&<>!".contains(ch))
    }

    /// Copies a quoted string, replacing smart quotes around it with `ascii_quote`. An unmatched
    /// quote is copied as an ordinary character.
    fn normalize_quoted(&mut self, ascii_quote: char) {
        let open = self.text[self.offset..]
            .chars()
            .next()
            .unwrap_or(ascii_quote);
        let rest = &self.text[self.offset + open.len_utf8()..];
        let smart_quotes = match ascii_quote {
            '"' => &DOUBLE_QUOTES[1..],
            _ => &SINGLE_QUOTES[1..],
        };
        let find = |ends: &[char]| {
            let length = match ascii_quote {
                '"' => find_unescaped(rest, ends),
                _ => rest.find(ends),
            }?;
            Some((length, rest[length..].chars().next()?))
        };
        let (first, second) = if open == ascii_quote {
            (&[ascii_quote][..], smart_quotes)
        } else {
            (smart_quotes, &[ascii_quote][..])
        };
        let Some((length, close)) = find(first).or_else(|| find(second)) else {
            return self.copy_char(open);
        };
        let inner = &rest[..length];
        self.offset += open.len_utf8() + length + close.len_utf8();
        if open != ascii_quote || close != ascii_quote {
            record_change(self.changes, Change::Quotes);
        }
        self.out.push(ascii_quote);
        let json = inner.trim_start().starts_with(['{', '[']) && !inner.contains('"');
        if ascii_quote == '\'' && json && inner.contains("&quot;") {
            record_change(self.changes, Change::Entities);
            self.out.push_str(&decode_entities(inner));
        } else if ascii_quote == '\'' && json && inner.contains(['“', '”']) {
            // JSON accepts only ASCII double quotes.
            record_change(self.changes, Change::Quotes);
            self.out.push_str(&inner.replace(['“', '”'], "\""));
        } else if open != ascii_quote && ascii_quote == '"' {
            self.out.push_str(&inner.replace('"', "\\\""));
        } else {
            self.out.push_str(inner);
        }
        self.out.push(ascii_quote);
    }

    /// Normalizes the dashes of a word that starts with one. Typographic dashes in a flag become
    /// `--`, or `-` for a single dash before a name of one or two letters.
    fn normalize_flag_dashes(&mut self) {
        let rest = &self.text[self.offset..];
        let is_dash = |ch: char| ch == '-' || DASHES.contains(&ch);
        let dashes: String = rest.chars().take_while(|ch| is_dash(*ch)).collect();
        let ends_name = |ch: char| ch == '=' || ch.is_whitespace() || "\"'“‘".contains(ch);
        let name = &rest[dashes.len()..];
        let name = &name[..name.find(ends_name).unwrap_or(name.len())];
        let mut chars = rest[..dashes.len() + name.len()].chars();
        let is_ascii = !chars.any(|ch| DASHES.contains(&ch));
        let is_flag = name.starts_with(|ch: char| ch.is_ascii_alphabetic());
        // The dash in `kubectl exec POD — COMMAND` stands for `--`.
        let is_separator = name.is_empty() && self.out.contains("exec ");
        if is_ascii || !(is_flag || is_separator) {
            return dashes.chars().for_each(|ch| self.copy_char(ch));
        }
        let single = dashes.chars().count() == 1 && (1..3).contains(&name.len());
        self.out.push_str(if single { "-" } else { "--" });
        let mapped = name.chars().map(|ch| if is_dash(ch) { '-' } else { ch });
        self.out.extend(mapped);
        self.offset += dashes.len() + name.len();
        record_change(self.changes, Change::Dashes);
    }
}
