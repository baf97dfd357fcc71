//! JSON values as jq has them: keys keep their order, numbers are doubles.

use std::{cmp::Ordering, sync::Arc};

use super::object::Object;
use crate::{numbers::Double, order::places};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Json {
    #[default]
    Null,
    Bool(bool),
    Number(Double),
    String(Arc<String>),
    /// With how deep it goes.
    Array(Arc<Vec<Self>>, u16),
    Object(Arc<Object>, u16),
}

pub(super) type Pair = (Arc<String>, Json);

/// Levels within each other: whatever walks a value calls itself so often.
pub(super) const DEPTH_MAX: u16 = 256;

/// How values are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Style {
    /// Blanks for each level; a tab for 9, one line for 0.
    pub(super) indent: usize,
    pub(super) sorts: bool,
    /// Other letters than those of ASCII as `\u00e9`.
    pub(super) ascii: bool,
}

impl Style {
    pub(super) const LINE: Self = Self {
        indent: 0,
        sorts: false,
        ascii: false,
    };
}

impl Json {
    pub(super) fn text(text: impl Into<String>) -> Self {
        Self::String(Arc::new(text.into()))
    }

    pub(super) fn list(values: Vec<Self>) -> Self {
        let inside = values.iter().map(Self::depth).max();
        Self::Array(Arc::new(values), 1 + inside.unwrap_or_default())
    }

    pub(super) fn object(pairs: impl IntoIterator<Item = Pair>) -> Self {
        Self::whole(pairs.into_iter().collect())
    }

    pub(super) fn whole(object: Object) -> Self {
        let inside = object.iter().map(|(_, value)| value.depth()).max();
        Self::Object(Arc::new(object), 1 + inside.unwrap_or_default())
    }

    /// Whether somebody else has it too, so that a change is made on a copy.
    pub(super) fn is_shared(&self) -> bool {
        match self {
            Self::String(text) => Arc::strong_count(text) > 1,
            Self::Array(values, _) => Arc::strong_count(values) > 1,
            Self::Object(object, _) => Arc::strong_count(object) > 1,
            _ => false,
        }
    }

    pub(super) fn count(value: usize) -> Self {
        Self::Number(Double::count(value))
    }

    pub(super) const fn depth(&self) -> u16 {
        match self {
            Self::Array(_, depth) | Self::Object(_, depth) => *depth,
            _ => 0,
        }
    }

    /// About how much there is to copy.
    pub(super) fn weight(&self) -> usize {
        match self {
            Self::String(text) => text.len() / 64,
            Self::Array(values, _) => values.len() / 4,
            Self::Object(pairs, _) => pairs.len() / 4,
            _ => 0,
        }
    }

    pub(super) fn get(&self, key: &str) -> Option<&Self> {
        match self {
            Self::Object(object, _) => object.get(key),
            _ => None,
        }
    }

    /// Puts a value into an object, in the place of the one that has its key.
    pub(super) fn put(&mut self, key: &Arc<String>, value: Self) {
        if let Self::Object(object, depth) = self {
            *depth = (*depth).max(1 + value.depth());
            Arc::make_mut(object).put(key, value);
        }
    }

    pub(super) const fn holds(&self) -> bool {
        !matches!(self, Self::Null | Self::Bool(false))
    }

    pub(super) const fn kind(&self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "boolean",
            Self::Number(_) => "number",
            Self::String(_) => "string",
            Self::Array(..) => "array",
            Self::Object(..) => "object",
        }
    }

    /// Its place in jq's order of kinds.
    const fn rank(&self) -> u8 {
        match self {
            Self::Null => 0,
            Self::Bool(false) => 1,
            Self::Bool(true) => 2,
            Self::Number(_) => 3,
            Self::String(_) => 4,
            Self::Array(..) => 5,
            Self::Object(..) => 6,
        }
    }

    /// An object's pairs by their keys.
    pub(super) fn sorted(pairs: &[Pair]) -> Vec<&Pair> {
        let places = places(pairs.len(), &|one, other| pairs[one].0.cmp(&pairs[other].0));
        places.into_iter().map(|place| &pairs[place]).collect()
    }

    /// What is no number comes before all numbers.
    pub(super) fn order(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Number(left), Self::Number(right)) => {
                let apart = right.is_nan().cmp(&left.is_nan());
                left.order(*right).unwrap_or(apart)
            }
            (Self::String(left), Self::String(right)) => left.cmp(right),
            (Self::Array(left, _), Self::Array(right, _)) => {
                let mut pairs = left.iter().zip(right.iter());
                let first = pairs.find_map(|(left, right)| {
                    Some(left.order(right)).filter(|ordering| ordering.is_ne())
                });
                first.unwrap_or(left.len().cmp(&right.len()))
            }
            (Self::Object(left, _), Self::Object(right, _)) => {
                let (left, right) = (Self::sorted(left), Self::sorted(right));
                let by_keys = left
                    .iter()
                    .map(|(key, _)| key)
                    .cmp(right.iter().map(|(key, _)| key));
                let mut pairs = left.iter().zip(&right);
                by_keys.then_with(|| {
                    let differs = |(left, right): (&&Pair, &&Pair)| {
                        Some(left.1.order(&right.1)).filter(|ordering| ordering.is_ne())
                    };
                    pairs.find_map(differs).unwrap_or(Ordering::Equal)
                })
            }
            _ => self.rank().cmp(&other.rank()),
        }
    }

    pub(super) fn line(&self) -> String {
        let mut text = String::new();
        self.write(Style::LINE, 0, &mut text);
        text
    }

    /// A text as it is, all else as JSON.
    pub(super) fn bare(&self) -> Arc<String> {
        match self {
            Self::String(text) => Arc::clone(text),
            other => Arc::new(other.line()),
        }
    }

    pub(super) fn write(&self, style: Style, depth: usize, text: &mut String) {
        let gap = |depth: usize, text: &mut String| {
            let (sign, times) = match style.indent {
                0 => return,
                9 => ("\t", depth),
                indent => (" ", indent * depth),
            };
            text.push('\n');
            text.extend(std::iter::repeat_n(sign, times));
        };
        match self {
            Self::Null => text.push_str("null"),
            Self::Bool(flag) => text.push_str(if *flag { "true" } else { "false" }),
            Self::Number(number) => text.push_str(&written(*number)),
            Self::String(own) => write_text(own, style.ascii, text),
            Self::Array(values, _) if values.is_empty() => text.push_str("[]"),
            Self::Object(pairs, _) if pairs.is_empty() => text.push_str("{}"),
            Self::Array(values, _) => {
                text.push('[');
                for (place, value) in values.iter().enumerate() {
                    text.push_str(if place > 0 { "," } else { "" });
                    gap(depth + 1, text);
                    value.write(style, depth + 1, text);
                }
                gap(depth, text);
                text.push(']');
            }
            Self::Object(pairs, _) => {
                text.push('{');
                let pairs = if style.sorts {
                    Self::sorted(pairs)
                } else {
                    pairs.iter().collect()
                };
                for (place, (key, value)) in pairs.into_iter().enumerate() {
                    text.push_str(if place > 0 { "," } else { "" });
                    gap(depth + 1, text);
                    write_text(key, style.ascii, text);
                    text.push_str(if style.indent == 0 { ":" } else { ": " });
                    value.write(style, depth + 1, text);
                }
                gap(depth, text);
                text.push('}');
            }
        }
    }
}

/// A number as jq 1.6 writes it: as few digits as tell it from others, and an exponent where many
/// zeros would follow.
fn written(number: Double) -> String {
    if number.is_nan() {
        return "null".to_owned();
    }
    let sign = if number.is_below_zero() { "-" } else { "" };
    let number = if number.is_infinite() {
        Double::MAX
    } else {
        number
    };
    let (digits, power) = number.digits();
    let count = digits.len() as i64;
    if power < -4 || power > count + 14 {
        let (first, rest) = digits.split_at(1);
        let point = if rest.is_empty() { "" } else { "." };
        let side = if power < 0 { '-' } else { '+' };
        return format!("{sign}{first}{point}{rest}e{side}{:02}", power.abs());
    }
    if power < 0 {
        let zeros = "0".repeat((-power - 1) as usize);
        return format!("{sign}0.{zeros}{digits}");
    }
    let whole = power as usize + 1;
    if whole >= digits.len() {
        return format!("{sign}{digits:0<whole$}");
    }
    format!("{sign}{}.{}", &digits[..whole], &digits[whole..])
}

fn write_text(own: &str, ascii: bool, text: &mut String) {
    text.push('"');
    for letter in own.chars() {
        match letter {
            '"' => text.push_str("\\\""),
            '\\' => text.push_str("\\\\"),
            '\n' => text.push_str("\\n"),
            '\t' => text.push_str("\\t"),
            '\r' => text.push_str("\\r"),
            '\u{8}' => text.push_str("\\b"),
            '\u{c}' => text.push_str("\\f"),
            '\0'..='\u{1f}' | '\u{7f}' => text.push_str(&format!("\\u{:04x}", letter as u32)),
            _ if ascii && !letter.is_ascii() => {
                for unit in letter.encode_utf16(&mut [0; 2]) {
                    text.push_str(&format!("\\u{unit:04x}"));
                }
            }
            _ => text.push(letter),
        }
    }
    text.push('"');
}
