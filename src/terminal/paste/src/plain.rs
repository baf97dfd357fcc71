//! Signs that a word processor, a web page or an input method put into a command, as a keyboard
//! types them. What stands inside quotes is the visitor's.

use std::borrow::Cow;

use super::change::{Change, note};

const DASHES: [char; 9] = ['‐', '‑', '‒', '–', '—', '―', '−', '﹣', '－'];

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
    // Last: what it makes is no entity.
    ("&amp;", "&"),
];

/// Marks that take no room.
fn is_unseen(letter: char) -> bool {
    matches!(
        letter,
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}'
    )
}

fn is_odd_blank(letter: char) -> bool {
    !letter.is_ascii() && letter.is_whitespace()
}

/// A line without codes for a terminal's colours and other marks that begin a text.
pub(super) fn uncoloured<'a>(line: &'a str, changes: &mut Vec<Change>) -> Cow<'a, str> {
    let line = line.trim_end_matches('\r');
    let plain = units::uncoloured(line.trim_start_matches(is_unseen));
    if plain.len() < line.len() {
        note(changes, Change::Codes);
    }
    plain
}

/// A command with plain signs.
pub(super) fn plainly<'a>(text: &'a str, changes: &mut Vec<Change>) -> Cow<'a, str> {
    let encoded = text.contains('&') && ENTITIES.iter().any(|(word, _)| text.contains(word));
    if text.is_ascii() && !encoded {
        return Cow::Borrowed(text);
    }
    let decoded = if encoded && outside_quotes(text) {
        note(changes, Change::Entities);
        decode(text)
    } else {
        text.to_owned()
    };
    let mut plain = Plain {
        text: &decoded,
        at: 0,
        out: String::with_capacity(decoded.len()),
        changes,
    };
    plain.run();
    Cow::Owned(plain.out)
}

fn decode(text: &str) -> String {
    let replaced = |text: String, (from, to): &(&str, &str)| text.replace(from, to);
    ENTITIES.iter().fold(text.to_owned(), replaced)
}

/// Whether an entity stands where nobody would type one: then a page's source was copied.
fn outside_quotes(text: &str) -> bool {
    let mut quote = None;
    for (at, letter) in text.char_indices() {
        match (quote, letter) {
            (Some(open), _) if open == letter => quote = None,
            (None, '\'' | '"') => quote = Some(letter),
            (None, '&')
                if ENTITIES
                    .iter()
                    .any(|(word, _)| text[at..].starts_with(word)) =>
            {
                return true;
            }
            _ => {}
        }
    }
    false
}

struct Plain<'a> {
    text: &'a str,
    at: usize,
    out: String,
    changes: &'a mut Vec<Change>,
}

impl Plain<'_> {
    fn run(&mut self) {
        while let Some(letter) = self.text[self.at..].chars().next() {
            let begins = self.begins_word();
            match letter {
                '\\' => {
                    self.copy(letter);
                    let next = self.text[self.at..].chars().next();
                    next.into_iter().for_each(|letter| self.copy(letter));
                }
                '\'' | '"' => self.quoted(letter),
                '“' | '”' | '„' | '‟' | '＂' if begins => self.quoted('"'),
                '‘' | '’' | '‚' | '‛' | '＇' if begins => self.quoted('\''),
                _ if is_odd_blank(letter) => self.instead(letter, " ", Change::Blanks),
                _ if is_unseen(letter) => self.instead(letter, "", Change::Codes),
                _ if begins && (letter == '-' || DASHES.contains(&letter)) => self.flag(),
                '‐' | '‑' => self.instead(letter, "-", Change::Dashes),
                _ => self.copy(letter),
            }
        }
    }

    fn copy(&mut self, letter: char) {
        self.out.push(letter);
        self.at += letter.len_utf8();
    }

    fn instead(&mut self, letter: char, text: &str, change: Change) {
        self.out.push_str(text);
        self.at += letter.len_utf8();
        note(self.changes, change);
    }

    fn begins_word(&self) -> bool {
        let before = self.out.chars().next_back();
        before.is_none_or(|letter| letter.is_whitespace() || "=(,:{[|;&<>!".contains(letter))
    }

    /// From an opening quote to its partner; without one it is a letter.
    fn quoted(&mut self, plain: char) {
        let open = self.text[self.at..].chars().next().unwrap_or(plain);
        let rest = &self.text[self.at + open.len_utf8()..];
        let round: &[char] = match plain {
            '"' => &['”', '“', '＂'],
            _ => &['’', '‘', '＇'],
        };
        let find = |ends: &[char]| {
            let mut escaped = false;
            rest.char_indices().find(|(_, letter)| {
                let found = !escaped && ends.contains(letter);
                escaped = !escaped && plain == '"' && *letter == '\\';
                found
            })
        };
        let (first, second) = if open == plain {
            (&[plain][..], round)
        } else {
            (round, &[plain][..])
        };
        let Some((length, close)) = find(first).or_else(|| find(second)) else {
            return self.copy(open);
        };
        let inner = &rest[..length];
        self.at += open.len_utf8() + length + close.len_utf8();
        if open != plain || close != plain {
            note(self.changes, Change::Quotes);
        }
        self.out.push(plain);
        let json = inner.trim_start().starts_with(['{', '[']) && !inner.contains('"');
        if plain == '\'' && json && inner.contains("&quot;") {
            note(self.changes, Change::Entities);
            self.out.push_str(&decode(inner));
        } else if plain == '\'' && json && inner.contains(['“', '”']) {
            // JSON knows no other quotes.
            note(self.changes, Change::Quotes);
            self.out.push_str(&inner.replace(['“', '”'], "\""));
        } else if open != plain && plain == '"' {
            self.out.push_str(&inner.replace('"', "\\\""));
        } else {
            self.out.push_str(inner);
        }
        self.out.push(plain);
    }

    /// A word that begins with dashes: a flag's are two, or one before a single letter.
    fn flag(&mut self) {
        let rest = &self.text[self.at..];
        let is_dash = |letter: char| letter == '-' || DASHES.contains(&letter);
        let dashes: String = rest.chars().take_while(|letter| is_dash(*letter)).collect();
        let ends =
            |letter: char| letter == '=' || letter.is_whitespace() || "\"'“‘".contains(letter);
        let name = &rest[dashes.len()..];
        let name = &name[..name.find(ends).unwrap_or(name.len())];
        let plain = rest[..dashes.len() + name.len()].is_ascii();
        let is_flag = name.starts_with(|letter: char| letter.is_ascii_alphabetic());
        // `kubectl exec POD — COMMAND`
        let parts = name.is_empty() && self.out.contains("exec ");
        if plain || !(is_flag || parts) {
            return dashes.chars().for_each(|letter| self.copy(letter));
        }
        let single = dashes.chars().count() == 1 && (1..3).contains(&name.len());
        self.out.push_str(if single { "-" } else { "--" });
        let mapped = name
            .chars()
            .map(|letter| if is_dash(letter) { '-' } else { letter });
        self.out.extend(mapped);
        self.at += dashes.len() + name.len();
        note(self.changes, Change::Dashes);
    }
}
