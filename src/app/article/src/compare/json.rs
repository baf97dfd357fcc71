//! JSON however it is laid out: token by token, each with the name of its field.

use std::ops::Range;

use super::cells::{Pair, pair};

/// A token: where it begins in the text, what names it, and itself.
#[derive(Clone, Debug)]
struct Token<'a> {
    at: usize,
    label: String,
    text: &'a str,
}

/// What two texts of JSON have of two clusters, each with its place in the text.
pub(super) type Pairs = Vec<(usize, Pair)>;

/// Pieces in which two texts of JSON part, of the text and of what is printed here.
pub(super) type Parts = Vec<(Range<usize>, Range<usize>)>;

/// Sets two texts of JSON against each other, up to where they are built otherwise.
pub(super) fn pairs(text: &str, here: &str) -> (Pairs, Parts) {
    let (texts, heres) = (tokens(text), tokens(here));
    let (mut t, mut h) = (0, 0);
    let (mut pairs, mut parts) = (Vec::new(), Vec::new());
    while t < texts.len() || h < heres.len() {
        let (token, other) = (texts.get(t), heres.get(h));
        if token.is_some_and(|token| matches!(token.text, "..." | "…" | "......")) {
            t += 1;
            let next = texts.get(t).map(|token| token.text);
            // What the author left out ends where the text goes on.
            let rest = heres[h..].iter().position(|token| Some(token.text) == next);
            h = rest.map_or(heres.len(), |at| h + at);
            continue;
        }
        let same = token.zip(other).and_then(|(token, other)| {
            let pair = pair(label(other, here), bare(token.text), bare(other.text));
            let equal = pair.is_some() || token.text == other.text;
            equal.then(|| pair.map(|pair| (token.at, pair)))
        });
        let values =
            |(token, other): (&Token<'_>, &Token<'_>)| token.is_value() && other.is_value();
        let values = token.zip(other).is_some_and(values);
        if same.is_none() {
            parts.push((told(&texts, t, text, values), told(&heres, h, here, values)));
        }
        if same.is_none() && !values {
            break;
        }
        pairs.extend(same.flatten());
        (t, h) = (t + 1, h + 1);
    }
    (pairs, parts)
}

/// Where a token stands with its name, alone or with all that follows.
fn told(tokens: &[Token<'_>], at: usize, whole: &str, alone: bool) -> Range<usize> {
    let end = whole.trim_end().len();
    let named = at >= 2 && tokens.get(at - 1).is_some_and(|token| token.text == ":");
    let from = tokens.get(if named { at - 2 } else { at });
    let last = tokens.get(at).filter(|_| alone);
    from.map_or(end, |from| from.at)..last.map_or(end, |token| token.at + token.text.len())
}

/// The name of a field, or a clearer one where two programs mean something else by it.
fn label<'a>(token: &'a Token<'_>, whole: &str) -> &'a str {
    let remaining = token.label.eq_ignore_ascii_case("ttl") && whole.contains("granted");
    match token.label.as_str() {
        _ if remaining => "remaining",
        "ID" if whole.contains("peerURLs") => "memberid",
        label => label,
    }
}

impl Token<'_> {
    /// Whether it is what a field has, and no name or sign.
    fn is_value(&self) -> bool {
        !self.label.is_empty() && !"{}[],:".contains(self.text)
    }
}

fn bare(token: &str) -> &str {
    token.trim_matches('"')
}

fn tokens(text: &str) -> Vec<Token<'_>> {
    let mut tokens: Vec<Token<'_>> = Vec::new();
    let (mut label, mut at) = (String::new(), 0);
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        let length = match first {
            '"' => string(rest),
            '{' | '}' | '[' | ']' | ',' | ':' => 1,
            letter if letter.is_whitespace() => {
                at += letter.len_utf8();
                continue;
            }
            _ => {
                let ends = |letter: char| letter.is_whitespace() || "{}[],:\"".contains(letter);
                rest.find(ends).unwrap_or(rest.len())
            }
        };
        let piece = &rest[..length];
        if piece == ":"
            && let Some(name) = tokens.last_mut()
        {
            bare(name.text).clone_into(&mut label);
            name.label.clear();
        }
        tokens.push(Token {
            at,
            label: label.clone(),
            text: piece,
        });
        at += length;
    }
    tokens
}

/// The bytes of the string that a text begins with; a line's end within it is a wrapped one.
fn string(text: &str) -> usize {
    let mut escaped = false;
    for (at, letter) in text.char_indices().skip(1) {
        match letter {
            '"' if !escaped => return at + 1,
            _ => escaped = letter == '\\' && !escaped,
        }
    }
    text.len()
}
