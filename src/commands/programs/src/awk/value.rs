//! What awk's variables hold, and when it is a number.

use std::{cmp::Ordering, collections::BTreeMap, sync::Arc};

use bytes::Bytes;

use super::printf::formatted;
use crate::{numbers::Double, text::Regex};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Value {
    #[default]
    Nothing,
    Number(Double),
    Text(Bytes),
    /// Text that was read: a number, if it looks like one.
    Read(Bytes),
    Pattern(Arc<Regex>),
    /// An array, by its place in the heap: what a function was given, or has of its own.
    Array(usize),
}

/// The key of an element. Numbers stand first, in their order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Number(i64),
    Text(Bytes),
}

pub(super) type Array = BTreeMap<Key, Value>;

impl Key {
    pub(super) fn of(text: Bytes) -> Self {
        let digits = text.strip_prefix(b"-").unwrap_or(&text);
        let plain = digits.iter().all(u8::is_ascii_digit) && (1..=18).contains(&digits.len());
        // `01` and `-0` are other keys than 1 and 0.
        let own = !digits.starts_with(b"0") || *text == *b"0";
        let number = std::str::from_utf8(&text).ok().filter(|_| plain && own);
        match number.and_then(|number| number.parse().ok()) {
            Some(number) => Self::Number(number),
            None => Self::Text(text),
        }
    }

    pub(super) fn text(&self) -> Bytes {
        match self {
            Self::Number(number) => number.to_string().into(),
            Self::Text(text) => text.clone(),
        }
    }
}

/// The number that a text begins with, and whether it is all of it.
fn read(text: &[u8]) -> (Double, bool) {
    let text = text.trim_ascii_start();
    if let Some((number, length)) = Double::read(text) {
        return (number, text[length..].trim_ascii().is_empty());
    }
    let odd = match text.trim_ascii_end().to_ascii_lowercase().as_slice() {
        b"+inf" | b"+infinity" => Double::INFINITE,
        b"-inf" | b"-infinity" => Double::INFINITE.negated(),
        b"+nan" | b"-nan" => Double::NAN,
        _ => return (Double::ZERO, false),
    };
    (odd, true)
}

impl Value {
    pub(super) fn truth(holds: bool) -> Self {
        Self::Number(if holds { Double::ONE } else { Double::ZERO })
    }

    pub(super) fn count(value: usize) -> Self {
        Self::Number(Double::count(value))
    }

    pub(super) fn text_of(text: impl Into<Vec<u8>>) -> Self {
        Self::Text(text.into().into())
    }

    /// As text; a number that is not whole takes the form of `CONVFMT` or `OFMT`.
    pub(super) fn text(&self, form: &[u8]) -> Bytes {
        match self {
            Self::Nothing | Self::Pattern(_) | Self::Array(_) => Bytes::new(),
            Self::Text(text) | Self::Read(text) => text.clone(),
            Self::Number(number) if number.is_nan() || number.is_infinite() => {
                let sign = if number.is_below_zero() { "" } else { "+" };
                format!("{sign}{}", number.fixed(0)).into()
            }
            Self::Number(number) if number.without_part() == *number => {
                let text = number.fixed(0);
                if text == "-0" {
                    "0".into()
                } else {
                    text.into()
                }
            }
            Self::Number(number) if form == b"%.6g" => number.general(6, false).into(),
            Self::Number(_) => {
                let text = formatted(form, std::slice::from_ref(self), b"%.6g");
                text.unwrap_or_default().into()
            }
        }
    }

    pub(super) fn number(&self) -> Double {
        match self {
            Self::Nothing | Self::Pattern(_) | Self::Array(_) => Double::ZERO,
            Self::Number(number) => *number,
            Self::Text(text) | Self::Read(text) => read(text).0,
        }
    }

    /// The number that it is, if it is one.
    fn as_number(&self) -> Option<Double> {
        match self {
            Self::Nothing => Some(Double::ZERO),
            Self::Number(number) => Some(*number),
            Self::Read(text) => {
                let (number, whole) = read(text);
                whole.then_some(number)
            }
            Self::Text(_) | Self::Pattern(_) | Self::Array(_) => None,
        }
    }

    pub(super) fn holds(&self) -> bool {
        match self {
            Self::Text(text) => !text.is_empty(),
            Self::Read(text) => match self.as_number() {
                Some(number) => !number.is_zero(),
                None => !text.is_empty(),
            },
            other => !other.number().is_zero(),
        }
    }

    /// Numbers compare as such, all else as texts; what is no number is equal to none.
    pub(super) fn order(&self, other: &Self, form: &[u8]) -> Option<Ordering> {
        match self.as_number().zip(other.as_number()) {
            Some((left, right)) => left.order(right),
            None => Some(self.text(form).cmp(&other.text(form))),
        }
    }

    /// An order for all values: what is no number first, then numbers, then texts.
    pub(super) fn total(&self, other: &Self) -> Ordering {
        match (self.as_number(), other.as_number()) {
            (Some(left), Some(right)) => {
                let apart = right.is_nan().cmp(&left.is_nan());
                left.order(right).unwrap_or(apart)
            }
            (None, None) => self.text(b"%.6g").cmp(&other.text(b"%.6g")),
            (left, right) => left.is_none().cmp(&right.is_none()),
        }
    }

    /// What `typeof` calls it.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Self::Nothing => "untyped",
            Self::Number(_) => "number",
            Self::Read(_) if self.as_number().is_some() => "strnum",
            Self::Text(_) | Self::Read(_) => "string",
            Self::Pattern(_) => "regexp",
            Self::Array(_) => "array",
        }
    }
}
