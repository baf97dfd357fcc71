//! Numbers and texts: what Go's operators make of them.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use std::cmp::Ordering;

use super::{
    Stop,
    code::{Math, Order, Shape},
    value::Value,
};

/// A number cut to its kind's bits.
pub(super) const fn cut(value: i64, shape: Shape) -> i64 {
    match shape.bits() {
        (8, true) => value as i8 as i64,
        (16, true) => value as i16 as i64,
        (32, true) => value as i32 as i64,
        (8, false) => value as u8 as i64,
        (16, false) => value as u16 as i64,
        (32, false) => value as u32 as i64,
        _ => value,
    }
}

fn rounded(value: f64, shape: Shape) -> Value {
    let value = if shape == Shape::Float32 {
        f64::from(value as f32)
    } else {
        value
    };
    Value::of_float(value)
}

/// One operator between two values of a kind.
pub(super) fn operate(math: Math, shape: Shape, one: &Value, two: &Value) -> Result<Value, Stop> {
    match (one, two) {
        (Value::Text(one), Value::Text(two)) => {
            Ok(Value::Text([&one[..], &two[..]].concat().into()))
        }
        (Value::Float(_), Value::Float(_)) => {
            let (one, two) = (one.float(), two.float());
            let value = match math {
                Math::Add => one + two,
                Math::Subtract => one - two,
                Math::Multiply => one * two,
                _ => one / two,
            };
            Ok(rounded(value, shape))
        }
        _ => {
            integer(math, shape, one.int(), two.int()).map(|number| Value::Int(cut(number, shape)))
        }
    }
}

fn integer(math: Math, shape: Shape, one: i64, two: i64) -> Result<i64, Stop> {
    let signed = shape.bits().1;
    Ok(match math {
        Math::Add => one.wrapping_add(two),
        Math::Subtract => one.wrapping_sub(two),
        Math::Multiply => one.wrapping_mul(two),
        Math::Divide | Math::Remainder if two == 0 => {
            return Err(Stop::Fault(
                "runtime error: integer divide by zero".to_owned(),
            ));
        }
        Math::Divide if signed => one.wrapping_div(two),
        Math::Remainder if signed => one.wrapping_rem(two),
        Math::Divide => (one.cast_unsigned() / two.cast_unsigned()).cast_signed(),
        Math::Remainder => (one.cast_unsigned() % two.cast_unsigned()).cast_signed(),
        Math::And => one & two,
        Math::Or => one | two,
        Math::Xor => one ^ two,
        Math::AndNot => one & !two,
        Math::ShiftLeft | Math::ShiftRight if two < 0 => {
            return Err(Stop::Fault(
                "runtime error: negative shift amount".to_owned(),
            ));
        }
        Math::ShiftLeft if two > 63 => 0,
        Math::ShiftLeft => one << two,
        Math::ShiftRight if signed => one >> two.min(63),
        Math::ShiftRight if two > 63 => 0,
        Math::ShiftRight => (one.cast_unsigned() >> two).cast_signed(),
    })
}

pub(super) fn compare(order: Order, shape: Shape, one: &Value, two: &Value) -> bool {
    let found = match (one, two) {
        (Value::Float(_), Value::Float(_)) => one.float().partial_cmp(&two.float()),
        (Value::Int(one), Value::Int(two)) if !shape.bits().1 => {
            Some(one.cast_unsigned().cmp(&two.cast_unsigned()))
        }
        _ => Some(one.cmp(two)),
    };
    match order {
        Order::Less => found == Some(Ordering::Less),
        Order::LessEqual => matches!(found, Some(Ordering::Less | Ordering::Equal)),
        Order::Greater => found == Some(Ordering::Greater),
        Order::GreaterEqual => matches!(found, Some(Ordering::Greater | Ordering::Equal)),
    }
}

/// A number of one kind as one of another.
pub(super) fn number(from: Shape, to: Shape, value: &Value) -> Value {
    let floats = matches!(to, Shape::Float32 | Shape::Float64);
    match value {
        Value::Float(_) if floats => rounded(value.float(), to),
        Value::Float(_) if to.bits() == (64, false) => {
            // As processors do it: too large ones wrap.
            let value = value.float();
            let whole = if value < 0.0 {
                (value as i64).cast_unsigned()
            } else {
                value as u64
            };
            Value::Int(whole.cast_signed())
        }
        Value::Float(_) => {
            let value = value.float();
            let fits = (-9.223_372_036_854_776e18..9.223_372_036_854_776e18).contains(&value);
            Value::Int(cut(if fits { value as i64 } else { i64::MIN }, to))
        }
        Value::Int(value) if floats && !from.bits().1 => rounded(value.cast_unsigned() as f64, to),
        Value::Int(value) if floats => rounded(*value as f64, to),
        Value::Int(value) => Value::Int(cut(*value, to)),
        other => other.clone(),
    }
}

/// A float has no more digits; what follows are zeros, as far as anybody reads them.
const DIGITS_MAX: usize = 1_100;
const ZEROS_MAX: usize = 1_000_000;

/// A float as text, as Go's `strconv.FormatFloat` writes it; below zero the precision is the least
/// that tells the value from its neighbours.
pub(super) fn float_text(value: f64, format: u8, precision: i64, bits: i64) -> String {
    if value.is_nan() {
        return "NaN".to_owned();
    }
    if value.is_infinite() {
        return if value > 0.0 { "+Inf" } else { "-Inf" }.to_owned();
    }
    let wanted = usize::try_from(precision).ok();
    let digits = wanted.map(|count| count.min(DIGITS_MAX));
    let zeros = wanted.map_or(0, |count| count.min(ZEROS_MAX).saturating_sub(DIGITS_MAX));
    let zeros = "0".repeat(zeros);
    let exact = |digits: Option<usize>| match (digits, bits) {
        (Some(digits), _) => format!("{value:.digits$e}"),
        (None, 32) => format!("{:e}", value as f32),
        (None, _) => format!("{value:e}"),
    };
    match format {
        b'f' => match (digits, bits) {
            (Some(digits), _) => format!("{value:.digits$}{zeros}"),
            (None, 32) => format!("{}", value as f32),
            (None, _) => format!("{value}"),
        },
        b'e' | b'E' => {
            let text = exact(digits);
            let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
            let power: i32 = power.parse().unwrap_or_default();
            let sign = if power < 0 { '-' } else { '+' };
            let letter = char::from(format);
            format!("{digits}{zeros}{letter}{sign}{:02}", power.abs())
        }
        _ => {
            // `g`: with an exponent where that is large.
            let text = exact(digits.map(|digit| digit.max(1) - 1));
            let (_, power) = text.split_once('e').unwrap_or((&text, "0"));
            let power: i64 = power.parse().unwrap_or_default();
            let most = if precision < 0 { 6 } else { precision.max(1) };
            if power < -4 || power >= most {
                let digits = text.split_once('e').map_or(&text[..], |(digits, _)| digits);
                let digits = trimmed(digits);
                let sign = if power < 0 { '-' } else { '+' };
                return format!("{digits}e{sign}{:02}", power.abs());
            }
            match digits {
                Some(_) => {
                    let after = (precision.max(1) - 1 - power).max(0) as usize;
                    let after = after.min(DIGITS_MAX);
                    trimmed(&format!("{value:.after$}")).to_owned()
                }
                None if bits == 32 => format!("{}", value as f32),
                None => format!("{value}"),
            }
        }
    }
}

/// Without zeros at the end of a fraction.
fn trimmed(text: &str) -> &str {
    if text.contains('.') {
        return text.trim_end_matches('0').trim_end_matches('.');
    }
    text
}
