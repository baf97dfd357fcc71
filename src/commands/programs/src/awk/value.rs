//! awk's values, and the rules for converting and comparing strings and numbers.

use std::{cmp::Ordering, collections::BTreeMap, sync::Arc};

use bytes::Bytes;

use super::printf::sprintf;
use crate::{numbers::Double, text::Regex};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Value {
    #[default]
    Uninitialized,
    Number(Double),
    Text(Bytes),
    /// A string that came from input. It compares as a number if it looks like one.
    StrNum(Bytes),
    Pattern(Arc<Regex>),
    /// A reference to an array by its index in the heap, used for function parameters and local
    /// arrays.
    Array(usize),
}

/// The key of an array element. Integer keys sort numerically, before string keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Number(i64),
    Text(Bytes),
}

pub(super) type Array = BTreeMap<Key, Value>;

impl Key {
    pub(super) fn from_text(text: Bytes) -> Self {
        let digits = text.strip_prefix(b"-").unwrap_or(&text);
        let is_digits = digits.iter().all(u8::is_ascii_digit) && (1..=18).contains(&digits.len());
        // `01` and `-0` are different keys from 1 and 0.
        let is_canonical = !digits.starts_with(b"0") || *text == *b"0";
        let number = std::str::from_utf8(&text)
            .ok()
            .filter(|_| is_digits && is_canonical);
        match number.and_then(|number| number.parse().ok()) {
            Some(number) => Self::Number(number),
            None => Self::Text(text),
        }
    }

    pub(super) fn to_text(&self) -> Bytes {
        match self {
            Self::Number(number) => number.to_string().into(),
            Self::Text(text) => text.clone(),
        }
    }
}

/// Parses the number at the start of `text`, or 0 if there is none. Also returns whether the whole
/// text is a number, apart from whitespace.
fn parse_number_prefix(text: &[u8]) -> (Double, bool) {
    let text = text.trim_ascii_start();
    if let Some((number, length)) = Double::parse_prefix(text) {
        return (number, text[length..].trim_ascii().is_empty());
    }
    let non_finite = match text.trim_ascii_end().to_ascii_lowercase().as_slice() {
        b"+inf" | b"+infinity" => Double::INFINITE,
        b"-inf" | b"-infinity" => Double::INFINITE.negated(),
        b"+nan" | b"-nan" => Double::NAN,
        _ => return (Double::ZERO, false),
    };
    (non_finite, true)
}

impl Value {
    pub(super) fn from_bool(value: bool) -> Self {
        Self::Number(if value { Double::ONE } else { Double::ZERO })
    }

    pub(super) fn from_count(value: usize) -> Self {
        Self::Number(Double::from_usize(value))
    }

    pub(super) fn from_text(text: impl Into<Vec<u8>>) -> Self {
        Self::Text(text.into().into())
    }

    /// Converts the value to a string. A non-integer number is formatted with `number_format`,
    /// which is `CONVFMT` or `OFMT`.
    pub(super) fn to_text(&self, number_format: &[u8]) -> Bytes {
        match self {
            Self::Uninitialized | Self::Pattern(_) | Self::Array(_) => Bytes::new(),
            Self::Text(text) | Self::StrNum(text) => text.clone(),
            Self::Number(number) if number.is_nan() || number.is_infinite() => {
                let sign = if number.is_sign_negative() { "" } else { "+" };
                format!("{sign}{}", number.format_fixed(0)).into()
            }
            Self::Number(number) if number.trunc() == *number => {
                let text = number.format_fixed(0);
                if text == "-0" {
                    "0".into()
                } else {
                    text.into()
                }
            }
            Self::Number(number) if number_format == b"%.6g" => {
                number.format_general(6, false).into()
            }
            Self::Number(_) => {
                let text = sprintf(
                    number_format,
                    std::slice::from_ref(self),
                    b"%.6g",
                    &mut None,
                );
                text.unwrap_or_default().into()
            }
        }
    }

    pub(super) fn to_number(&self) -> Double {
        match self {
            Self::Uninitialized | Self::Pattern(_) | Self::Array(_) => Double::ZERO,
            Self::Number(number) => *number,
            Self::Text(text) | Self::StrNum(text) => parse_number_prefix(text).0,
        }
    }

    /// Returns the value as a number if it compares as one, or `None` if it compares as a string.
    fn as_number(&self) -> Option<Double> {
        match self {
            Self::Uninitialized => Some(Double::ZERO),
            Self::Number(number) => Some(*number),
            Self::StrNum(text) => {
                let (number, is_numeric) = parse_number_prefix(text);
                is_numeric.then_some(number)
            }
            Self::Text(_) | Self::Pattern(_) | Self::Array(_) => None,
        }
    }

    pub(super) fn is_truthy(&self) -> bool {
        match self {
            Self::Text(text) => !text.is_empty(),
            Self::StrNum(text) => match self.as_number() {
                Some(number) => !number.is_zero(),
                None => !text.is_empty(),
            },
            other => !other.to_number().is_zero(),
        }
    }

    /// Compares two values numerically if both are numbers, and otherwise as strings. Returns
    /// `None` if a numeric comparison involves NaN.
    pub(super) fn compare(&self, other: &Self, number_format: &[u8]) -> Option<Ordering> {
        match self.as_number().zip(other.as_number()) {
            Some((left, right)) => left.partial_compare(right),
            None => Some(
                self.to_text(number_format)
                    .cmp(&other.to_text(number_format)),
            ),
        }
    }

    /// Compares two values in a total order for sorting: NaN first, then numbers, then strings.
    pub(super) fn total_cmp(&self, other: &Self) -> Ordering {
        match (self.as_number(), other.as_number()) {
            (Some(left), Some(right)) => {
                let nan_order = right.is_nan().cmp(&left.is_nan());
                left.partial_compare(right).unwrap_or(nan_order)
            }
            (None, None) => self.to_text(b"%.6g").cmp(&other.to_text(b"%.6g")),
            (left, right) => left.is_none().cmp(&right.is_none()),
        }
    }

    /// Returns the name that awk's `typeof` reports for the value.
    pub(super) fn type_name(&self) -> &'static str {
        match self {
            Self::Uninitialized => "untyped",
            Self::Number(_) => "number",
            Self::StrNum(_) if self.as_number().is_some() => "strnum",
            Self::Text(_) | Self::StrNum(_) => "string",
            Self::Pattern(_) => "regexp",
            Self::Array(_) => "array",
        }
    }
}
