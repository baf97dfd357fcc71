//! awk's `printf` and `sprintf`.

use super::value::Value;
use crate::{format::FormatSpec, numbers::Double};

/// Formats `values` according to a `printf` format string. Numbers printed with `%s` are converted
/// using `convfmt`.
pub(super) fn sprintf(
    format: &[u8],
    values: &[Value],
    convfmt: &[u8],
    reached_limit: &mut Option<crate::Limit>,
) -> Result<Vec<u8>, String> {
    let (mut text, mut rest, mut args) = (Vec::new(), format, values.iter());
    while let Some(percent) = rest.iter().position(|byte| *byte == b'%') {
        text.extend_from_slice(&rest[..percent]);
        rest = &rest[percent + 1..];
        if rest.first() == Some(&b'%') {
            text.push(b'%');
            rest = &rest[1..];
            continue;
        }
        let mut star = || {
            args.next()
                .map_or(0, |value| value.to_number().truncate_to_i64().into())
        };
        let Some((spec, length)) = FormatSpec::parse(rest, &mut star) else {
            text.push(b'%');
            continue;
        };
        if spec.is_clamped() {
            *reached_limit = Some(crate::Limit::Precision);
        }
        let kind = spec.conversion;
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
        let Some(value) = args.next() else {
            let at = format.len() - rest.len();
            let (shown, padding) = (crate::lossy_text(format), " ".repeat(at.saturating_sub(1)));
            return Err(format!(
                "fatal: not enough arguments to satisfy format string\n\t`{shown}'\n\t{padding}^ \
                 ran out for this one"
            ));
        };
        text.extend(format_argument(&spec, value, convfmt));
    }
    text.extend_from_slice(rest);
    Ok(text)
}

fn format_argument(spec: &FormatSpec, value: &Value, convfmt: &[u8]) -> Vec<u8> {
    match spec.conversion {
        b's' => spec.format_string(&value.to_text(convfmt)),
        b'c' => {
            let character = match value {
                Value::Number(number) => {
                    let code = u32::try_from(number.truncate_to_i64()).ok();
                    code.and_then(char::from_u32).map(String::from)
                }
                value => {
                    let text = value.to_text(convfmt);
                    let first = String::from_utf8_lossy(&text).chars().next();
                    Some(first.unwrap_or('\0').to_string())
                }
            };
            spec.pad(character.unwrap_or_default().into_bytes(), false)
        }
        b'e' | b'E' | b'f' | b'F' | b'g' | b'G' => format_float(spec, value.to_number()),
        _ => format_integer(spec, value.to_number()),
    }
}

/// Formats a number for `%f`, `%e` or `%g`.
fn format_float(spec: &FormatSpec, number: Double) -> Vec<u8> {
    let precision = spec.precision.unwrap_or(6);
    let text = match spec.conversion.to_ascii_lowercase() {
        b'e' => number.format_scientific(precision),
        b'g' => number.format_general(precision, spec.alternate),
        _ => number.format_fixed(precision),
    };
    let is_non_finite = number.is_nan() || number.is_infinite();
    let mut text = spec.add_sign(text);
    if is_non_finite && text.starts_with(|character: char| character.is_ascii_alphabetic()) {
        text.insert(0, '+');
    }
    if spec.conversion.is_ascii_uppercase() {
        text.make_ascii_uppercase();
    }
    spec.pad(text.into_bytes(), spec.zero_pad && !is_non_finite)
}

/// Formats a number for an integer conversion such as `%d` or `%x`.
fn format_integer(spec: &FormatSpec, number: Double) -> Vec<u8> {
    if number.is_nan() || number.is_infinite() {
        return format_float(spec, number);
    }
    let number = number.trunc();
    let bits = number.truncate_to_i64();
    // In decimal, a number outside the `i64` range is printed in full rather than clamped.
    let large = bits == i64::MAX || bits == i64::MIN;
    let unsigned = if large && !number.is_sign_negative() {
        number.format_fixed(0).parse().unwrap_or(u64::MAX)
    } else {
        bits.cast_unsigned()
    };
    let mut text = match spec.conversion {
        b'x' => format!("{unsigned:x}"),
        b'X' => format!("{unsigned:X}"),
        b'o' => format!("{unsigned:o}"),
        b'u' if !large => unsigned.to_string(),
        _ if large => number.format_fixed(0),
        _ => bits.to_string(),
    };
    let sign = usize::from(text.starts_with('-'));
    let missing = spec
        .precision
        .unwrap_or(0)
        .saturating_sub(text.len() - sign);
    text.insert_str(sign, &"0".repeat(missing));
    if spec.alternate && unsigned != 0 {
        let prefix = match spec.conversion {
            b'x' => "0x",
            b'X' => "0X",
            b'o' if !text.starts_with('0') => "0",
            _ => "",
        };
        text.insert_str(0, prefix);
    }
    if b"di".contains(&spec.conversion) {
        text = spec.add_sign(text);
    }
    spec.pad(text.into_bytes(), spec.zero_pad && spec.precision.is_none())
}
