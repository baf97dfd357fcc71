//! Whole numbers as `protojson` takes them: `1.50e2` is one. It must not know how large one may be.

/// Digits that the largest number has; more are not written out.
const DIGITS_MAX: i64 = 20;

/// The number that a text begins with, its exponent carried out. `None` if there is none, if it is
/// not whole, or far too large.
///
/// What follows it is not looked at, as long as it cannot belong to a number.
pub(super) fn digits(text: &[u8]) -> Option<String> {
    let (sign, mut rest) = match text.strip_prefix(b"-") {
        Some(rest) => ("-", rest),
        None => ("", text),
    };
    let before = match rest.first()? {
        b'0' => {
            rest = &rest[1..];
            &[]
        }
        b'1'..=b'9' => run(&mut rest),
        _ => return None,
    };
    let mut after: &[u8] = &[];
    if let [b'.', b'0'..=b'9', ..] = rest {
        rest = &rest[1..];
        after = run(&mut rest);
    }
    let exponent = exponent(&mut rest)?;
    let goes_on = |byte: &u8| byte.is_ascii_alphanumeric() || b"-+._".contains(byte);
    if rest.first().is_some_and(goes_on) {
        return None;
    }
    let zeros = after.iter().rev().take_while(|byte| **byte == b'0').count();
    let after = &after[..after.len() - zeros];
    if before.is_empty() && after.is_empty() {
        return Some("0".to_owned());
    }
    Some(format!("{sign}{}", shifted(before, after, exponent)?))
}

/// The digits that a text begins with, and past them.
fn run<'a>(text: &mut &'a [u8]) -> &'a [u8] {
    let length = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (digits, rest) = text.split_at(length);
    *text = rest;
    digits
}

/// What stands after an `e`, as it is written. `None` if the text ends after the sign.
fn exponent<'a>(text: &mut &'a [u8]) -> Option<&'a [u8]> {
    let [b'e' | b'E', rest @ ..] = *text else {
        return Some(&[]);
    };
    if rest.is_empty() {
        // The letter is left over, and no end of a number.
        return Some(&[]);
    }
    let sign = usize::from(matches!(rest[0], b'+' | b'-'));
    let mut after = &rest[sign..];
    if after.is_empty() {
        return None;
    }
    let length = sign + run(&mut after).len();
    *text = after;
    Some(&rest[..length])
}

/// Digits with the point moved, if none are left behind it.
fn shifted(before: &[u8], after: &[u8], exponent: &[u8]) -> Option<String> {
    let exponent = match exponent {
        [] => 0,
        text => i64::from(std::str::from_utf8(text).ok()?.parse::<i32>().ok()?),
    };
    let place = before.len() as i64 + exponent;
    if after.len() as i64 > exponent.max(0) || !(0..=DIGITS_MAX).contains(&place) {
        return None;
    }
    let mut digits = [before, after].concat();
    let place = usize::try_from(place).ok()?;
    if digits.iter().skip(place).any(|digit| *digit != b'0') {
        return None;
    }
    digits.resize(place, b'0');
    String::from_utf8(digits).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_are_moved_until_nothing_is_behind_them() {
        let table = [
            ("0", Some("0")),
            ("-0", Some("0")),
            ("0.00e9", Some("0")),
            ("-12", Some("-12")),
            ("1.0", Some("1")),
            ("1e3", Some("1000")),
            ("1.50e2", Some("150")),
            ("0.05E+2", Some("05")),
            ("1200e-2", Some("12")),
            ("1.5", None),
            ("1.55e1", None),
            ("10e-2", None),
            ("1e-1", None),
            ("1e19", Some("10000000000000000000")),
            ("1e20", None),
            ("1e99999999999", None),
            // What stands in quotes may go on.
            ("5 6", Some("5")),
            ("5,x", Some("5")),
            ("5}", Some("5")),
            ("1e,", Some("1")),
            ("01", None),
            ("5x", None),
            ("1.", None),
            ("1e", None),
            ("1e+", None),
            ("1e+,", None),
            ("+1", None),
            ("-", None),
            ("", None),
        ];
        for (text, wanted) in table {
            assert_eq!(digits(text.as_bytes()).as_deref(), wanted, "{text}");
        }
    }
}
