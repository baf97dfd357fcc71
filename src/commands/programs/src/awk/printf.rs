//! awk's `printf` and `sprintf`.

use super::value::Value;
use crate::{format::Form, numbers::Double};

/// Writes values in a format; numbers that become texts take the form of `CONVFMT`.
pub(super) fn formatted(format: &[u8], values: &[Value], form: &[u8]) -> Result<Vec<u8>, String> {
    let (mut text, mut rest, mut given) = (Vec::new(), format, values.iter());
    while let Some(sign) = rest.iter().position(|byte| *byte == b'%') {
        text.extend_from_slice(&rest[..sign]);
        rest = &rest[sign + 1..];
        if rest.first() == Some(&b'%') {
            text.push(b'%');
            rest = &rest[1..];
            continue;
        }
        let mut star = || {
            given
                .next()
                .map_or(0, |value| value.number().truncated().into())
        };
        let Some((own, length)) = Form::read(rest, &mut star) else {
            text.push(b'%');
            continue;
        };
        let kind = own.kind;
        if kind == b'%' {
            text.push(b'%');
            rest = &rest[length..];
            continue;
        }
        if !b"diouxXeEfFgGcs".contains(&kind) {
            text.push(b'%');
            text.extend_from_slice(&rest[..length]);
            rest = &rest[length..];
            continue;
        }
        rest = &rest[length..];
        let Some(value) = given.next() else {
            let at = format.len() - rest.len();
            let (shown, blanks) = (crate::shown(format), " ".repeat(at.saturating_sub(1)));
            return Err(format!(
                "fatal: not enough arguments to satisfy format string\n\t`{shown}'\n\t{blanks}^ \
                 ran out for this one"
            ));
        };
        text.extend(one(&own, value, form));
    }
    text.extend_from_slice(rest);
    Ok(text)
}

fn one(form: &Form, value: &Value, conversion: &[u8]) -> Vec<u8> {
    match form.kind {
        b's' => form.text(&value.text(conversion)),
        b'c' => {
            let letter = match value {
                Value::Number(number) => {
                    let code = u32::try_from(number.truncated()).ok();
                    code.and_then(char::from_u32).map(String::from)
                }
                value => {
                    let text = value.text(conversion);
                    let first = String::from_utf8_lossy(&text).chars().next();
                    Some(first.unwrap_or('\0').to_string())
                }
            };
            form.pad(letter.unwrap_or_default().into_bytes(), false)
        }
        b'e' | b'E' | b'f' | b'F' | b'g' | b'G' => part(form, value.number()),
        _ => whole(form, value.number()),
    }
}

/// `%f`, `%e` and `%g`.
fn part(form: &Form, number: Double) -> Vec<u8> {
    let places = form.places.unwrap_or(6);
    let text = match form.kind.to_ascii_lowercase() {
        b'e' => number.scientific(places),
        b'g' => number.general(places, form.other),
        _ => number.fixed(places),
    };
    let odd = number.is_nan() || number.is_infinite();
    let mut text = form.signed(text);
    if odd && text.starts_with(|letter: char| letter.is_ascii_alphabetic()) {
        text.insert(0, '+');
    }
    if form.kind.is_ascii_uppercase() {
        text.make_ascii_uppercase();
    }
    form.pad(text.into_bytes(), form.zeros && !odd)
}

/// `%d`, `%x` and the like.
fn whole(form: &Form, number: Double) -> Vec<u8> {
    if number.is_nan() || number.is_infinite() {
        return part(form, number);
    }
    let number = number.without_part();
    let bits = number.truncated();
    // More than 64 bits are written as they are.
    let large = bits == i64::MAX || bits == i64::MIN;
    let unsigned = if large && !number.is_below_zero() {
        number.fixed(0).parse().unwrap_or(u64::MAX)
    } else {
        bits.cast_unsigned()
    };
    let mut text = match form.kind {
        b'x' => format!("{unsigned:x}"),
        b'X' => format!("{unsigned:X}"),
        b'o' => format!("{unsigned:o}"),
        b'u' if !large => unsigned.to_string(),
        _ if large => number.fixed(0),
        _ => bits.to_string(),
    };
    let sign = usize::from(text.starts_with('-'));
    let missing = form.places.unwrap_or(0).saturating_sub(text.len() - sign);
    text.insert_str(sign, &"0".repeat(missing));
    if form.other && unsigned != 0 {
        let head = match form.kind {
            b'x' => "0x",
            b'X' => "0X",
            b'o' if !text.starts_with('0') => "0",
            _ => "",
        };
        text.insert_str(0, head);
    }
    if b"di".contains(&form.kind) {
        text = form.signed(text);
    }
    form.pad(text.into_bytes(), form.zeros && form.places.is_none())
}
