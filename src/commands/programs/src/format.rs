//! `printf`, and the forms such as `%05d` that awk knows too.

use super::{Work, moments, numbers::Number, plain::unescape, shown};
use units::Micros;

/// One form: `%-5.2f`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Form {
    left: bool,
    pub(super) zeros: bool,
    pub(super) plus: bool,
    pub(super) space: bool,
    pub(super) other: bool,
    width: usize,
    pub(super) places: Option<usize>,
    pub(super) kind: u8,
    /// A width is one of bytes, as bash counts, and not of letters, as awk does.
    bytes: bool,
}

/// Columns of one form, and places behind a point: Rust's own formats know no more.
pub(super) const WIDTH_MAX: usize = 60_000;

impl Form {
    /// Reads what stands behind a `%`; `star` gives the numbers for `*`.
    pub(super) fn read(text: &[u8], star: &mut dyn FnMut() -> i128) -> Option<(Self, usize)> {
        let (mut form, mut at) = (Self::default(), 0);
        while let Some(flag) = text.get(at) {
            match flag {
                b'-' => form.left = true,
                b'0' => form.zeros = true,
                b'+' => form.plus = true,
                b' ' => form.space = true,
                b'#' => form.other = true,
                b'\'' => {}
                _ => break,
            }
            at += 1;
        }
        let mut number = |at: &mut usize| {
            if text.get(*at) == Some(&b'*') {
                *at += 1;
                return star();
            }
            let digits = text[*at..].iter().take_while(|byte| byte.is_ascii_digit());
            let length = digits.count();
            let digits = String::from_utf8_lossy(&text[*at..*at + length]).into_owned();
            *at += length;
            digits.parse().unwrap_or_default()
        };
        let width = number(&mut at);
        form.left |= width < 0;
        form.width = (width.unsigned_abs() as usize).min(WIDTH_MAX);
        if text.get(at) == Some(&b'.') {
            at += 1;
            // A `*` that gives less than none leaves it open.
            let places = usize::try_from(number(&mut at)).ok();
            form.places = places.map(|place| place.min(WIDTH_MAX));
        }
        while text.get(at).is_some_and(|byte| b"lhjzL".contains(byte)) {
            at += 1;
        }
        form.kind = *text.get(at)?;
        Some((form, at + 1))
    }

    pub(super) fn pad(&self, text: Vec<u8>, zeros: bool) -> Vec<u8> {
        let length = if self.bytes {
            text.len()
        } else {
            String::from_utf8_lossy(&text).chars().count()
        };
        let missing = self.width.saturating_sub(length);
        if self.left {
            return [text, vec![b' '; missing]].concat();
        }
        if zeros {
            let sign = usize::from(text.first().is_some_and(|byte| b"+- ".contains(byte)));
            let hex = text[sign..].starts_with(b"0x") || text[sign..].starts_with(b"0X");
            let (head, tail) = text.split_at(sign + 2 * usize::from(hex));
            return [head, &vec![b'0'; missing], tail].concat();
        }
        [vec![b' '; missing], text].concat()
    }

    pub(super) fn text(&self, text: &[u8]) -> Vec<u8> {
        let kept = match self.places {
            Some(places) if self.bytes => text[..text.len().min(places)].to_vec(),
            Some(places) => {
                let text = String::from_utf8_lossy(text);
                text.chars().take(places).collect::<String>().into_bytes()
            }
            None => text.to_vec(),
        };
        self.pad(kept, false)
    }

    /// A number, as the form's letter wants it.
    pub(super) fn number(&self, value: Number) -> Vec<u8> {
        let whole = value.truncated();
        let unsigned = whole as u64;
        let marked = self.other && unsigned != 0;
        let mut text = match self.kind {
            b'u' => unsigned.to_string(),
            b'x' if marked => format!("{unsigned:#x}"),
            b'x' => format!("{unsigned:x}"),
            b'X' if marked => format!("0X{unsigned:X}"),
            b'X' => format!("{unsigned:X}"),
            b'o' if marked => format!("0{unsigned:o}"),
            b'o' => format!("{unsigned:o}"),
            b'f' | b'F' => value.fixed(self.places.unwrap_or(6)),
            b'e' | b'E' => scientific(value, self.places.unwrap_or(6)),
            b'g' | b'G' => general(value, self.places.unwrap_or(6).max(1)),
            _ => whole.to_string(),
        };
        if b"EG".contains(&self.kind) {
            text.make_ascii_uppercase();
        }
        let of_whole = !b"fFeEgG".contains(&self.kind);
        if of_whole && let Some(places) = self.places {
            let sign = usize::from(text.starts_with('-'));
            let missing = places.saturating_sub(text.len() - sign);
            text.insert_str(sign, &"0".repeat(missing));
        }
        if b"difFgGeE".contains(&self.kind) {
            text = self.signed(text);
        }
        let zeros = self.zeros && !(of_whole && self.places.is_some());
        self.pad(text.into_bytes(), zeros)
    }

    /// A number with the sign that it shall have.
    pub(super) fn signed(&self, text: String) -> String {
        let sign = match self {
            _ if text.starts_with('-') => "",
            Self { plus: true, .. } => "+",
            Self { space: true, .. } => " ",
            _ => "",
        };
        sign.to_owned() + &text
    }
}

/// A number's digits without zeros around them, and how many stand before its point.
fn digits(value: Number) -> (String, i64) {
    let text = value.fixed(9);
    let text = text.trim_start_matches('-');
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let all = [whole, part].concat();
    let first = all.len() - all.trim_start_matches('0').len();
    let digits = all.trim_matches('0').to_owned();
    (digits, whole.len() as i64 - first as i64)
}

/// So many digits of them, rounded; one more stands before the point if all were nines.
fn rounded(mut digits: String, mut point: i64, count: usize) -> (String, i64) {
    let up = digits
        .as_bytes()
        .get(count)
        .is_some_and(|digit| *digit >= b'5');
    digits.truncate(count);
    if up {
        let kept = digits.trim_end_matches('9').len();
        digits.truncate(kept);
        match digits.pop() {
            Some(last) => digits.push(char::from(last as u8 + 1)),
            None => {
                digits.push('1');
                point += 1;
            }
        }
    }
    (digits, point)
}

/// `1.234568e+04`
fn scientific(value: Number, places: usize) -> String {
    let (digits, point) = digits(value);
    let (digits, point) = rounded(digits, point, places + 1);
    let sign = if value < Number::ZERO { "-" } else { "" };
    let power = if digits.is_empty() { 0 } else { point - 1 };
    let all = format!("{digits:0<width$}", width = places + 1);
    let (first, rest) = all.split_at(1);
    let dot = if rest.is_empty() { "" } else { "." };
    let direction = if power < 0 { '-' } else { '+' };
    format!("{sign}{first}{dot}{rest}e{direction}{:02}", power.abs())
}

/// The shorter of both ways, without zeros at the end.
fn general(value: Number, places: usize) -> String {
    let (digits, point) = digits(value);
    let (digits, point) = rounded(digits, point, places);
    if digits.is_empty() || (-3..=places as i64).contains(&point) {
        return value.short(places);
    }
    scientific(value, digits.trim_end_matches('0').len().max(1) - 1)
}

const USAGE: &str = "usage: printf [-v var] format [arguments]";

/// `printf FORMAT [TEXT…]`, which begins again while words are left: bash's own.
pub(super) fn printf(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let args = match args.split_first() {
        Some((first, rest)) if first == b"--" => rest,
        Some((first, _)) if first.len() > 1 && first.starts_with(b"-") => {
            let letter = shown(&first[1..2]);
            work.complain("printf", &format!("-{letter}: invalid option"));
            work.complain("printf", USAGE);
            return 2;
        }
        _ => args,
    };
    let Some((format, mut args)) = args.split_first() else {
        work.complain("printf", USAGE);
        return 2;
    };
    let mut status = 0;
    loop {
        let before = args.len();
        let goes_on = once(work, format, &mut args, &mut status);
        if !goes_on || args.is_empty() || args.len() == before {
            return status;
        }
    }
}

/// Writes the format once; false if that ends it all.
fn once(work: &mut Work<'_>, format: &[u8], args: &mut &[Vec<u8>], status: &mut u8) -> bool {
    let mut rest = format;
    while let Some(sign) = rest.iter().position(|byte| *byte == b'%') {
        escaped(&rest[..sign], &mut work.out);
        rest = &rest[sign + 1..];
        if rest.first() == Some(&b'%') {
            work.out.push(b'%');
            rest = &rest[1..];
            continue;
        }
        let mut next = || {
            let (first, after) = args.split_first()?;
            *args = after;
            Some(first.clone())
        };
        let mut star = || next().map_or(0, |bytes| shown(&bytes).parse().unwrap_or_default());
        let Some((mut form, length)) = Form::read(rest, &mut star) else {
            work.complain("printf", "`%': missing format character");
            *status = 1;
            return false;
        };
        form.bytes = true;
        rest = &rest[length..];
        let text = match form.kind {
            b's' => form.text(&next().unwrap_or_default()),
            b'c' => {
                let word = next().unwrap_or_default();
                form.text(&word[..word.len().min(1)])
            }
            b'q' | b'Q' => form.text(&quoted(&next().unwrap_or_default())),
            b'b' => {
                let mut text = Vec::new();
                let goes_on = unescape(&octal(&next().unwrap_or_default()), &mut text);
                if !goes_on {
                    work.out.extend(form.text(&text));
                    return false;
                }
                form.text(&text)
            }
            b'(' if rest.windows(2).any(|bytes| bytes == b")T") => {
                let end = rest.windows(2).position(|bytes| bytes == b")T");
                let (format, after) = rest.split_at(end.unwrap_or_default());
                rest = &after[2..];
                form.text(&time(work, format, next().as_deref()))
            }
            b'd' | b'i' | b'u' | b'x' | b'X' | b'o' | b'f' | b'F' | b'e' | b'E' | b'g' | b'G' => {
                form.number(number(work, &form, next().as_deref(), status))
            }
            kind => {
                let text = format!("`{}': invalid format character", char::from(kind));
                work.complain("printf", &text);
                *status = 1;
                return false;
            }
        };
        work.out.extend(text);
    }
    escaped(rest, &mut work.out);
    true
}

/// `%(FORMAT)T`: a moment in seconds, now for -1 and for none.
fn time(work: &Work<'_>, format: &[u8], word: Option<&[u8]>) -> Vec<u8> {
    let seconds = word.and_then(|word| shown(word).trim().parse::<i64>().ok());
    let moment = match seconds {
        None if word.is_some() => Micros::ZERO,
        None | Some(..0) => work.files.clock(),
        Some(seconds) => Micros(seconds.unsigned_abs().saturating_mul(1_000_000)),
    };
    let format = if format.is_empty() { b"%X" } else { format };
    moments::written(&shown(format), moment).into_bytes()
}

/// The number of a word; complains of what is none, or too large for 64 bits.
fn number(work: &mut Work<'_>, form: &Form, word: Option<&[u8]>, status: &mut u8) -> Number {
    let Some(word) = word else {
        return Number::ZERO;
    };
    let (mut number, mut whole) = read_number(word);
    let text = shown(word);
    if b"diuxXo".contains(&form.kind) {
        whole &= !text.contains('.');
        let bounds = if b"di".contains(&form.kind) {
            i128::from(i64::MIN)..=i128::from(i64::MAX)
        } else {
            i128::from(i64::MIN)..=i128::from(u64::MAX)
        };
        let value = number.truncated();
        if !bounds.contains(&value) {
            let text = format!("warning: {text}: Numerical result out of range");
            work.complain("printf", &text);
            number = Number::whole(value.clamp(*bounds.start(), *bounds.end()));
            return number;
        }
    }
    if !whole {
        let what = match text.trim().as_bytes() {
            [b'0', b'x' | b'X', ..] => "hex ",
            [b'0', b'0'..=b'9', ..] => "octal ",
            _ => "",
        };
        work.complain("printf", &format!("{text}: invalid {what}number"));
        *status = 1;
    }
    number
}

/// `\101` as `\0101`, which both are a byte in a format and for `%b`.
fn octal(text: &[u8]) -> Vec<u8> {
    let mut plain = Vec::with_capacity(text.len());
    let mut bytes = text.iter().copied().peekable();
    while let Some(byte) = bytes.next() {
        plain.push(byte);
        if byte == b'\\' {
            match bytes.peek() {
                Some(b'1'..=b'7') => plain.push(b'0'),
                _ => plain.extend(bytes.next()),
            }
        }
    }
    plain
}

/// A part of a format: a `\c` is nothing there, and a quote needs no backslash.
pub(super) fn escaped(text: &[u8], out: &mut Vec<u8>) {
    let (mut plain, mut rest) = (Vec::with_capacity(text.len()), text);
    while let Some((byte, after)) = rest.split_first() {
        rest = after;
        plain.push(*byte);
        if let (b'\\', Some((escape, after))) = (byte, rest.split_first()) {
            rest = after;
            match escape {
                b'c' => plain.extend_from_slice(b"\\c"),
                b'"' | b'\'' | b'?' => {
                    plain.pop();
                    plain.push(*escape);
                }
                _ => plain.push(*escape),
            }
        }
    }
    unescape(&octal(&plain), out);
}

/// A number as C reads it, and whether that is all of the word.
fn read_number(word: &[u8]) -> (Number, bool) {
    let text = shown(word);
    let text = text.trim();
    if let Some(letter) = text.strip_prefix(['\'', '"']) {
        let code = letter.chars().next().map_or(0, u32::from);
        return (Number::whole(i128::from(code)), true);
    }
    let base = match text {
        _ if text.starts_with("0x") => Some((16, &text[2..])),
        _ if text.len() > 1 && text.starts_with('0') && !text.contains('.') => {
            Some((8, &text[1..]))
        }
        _ => None,
    };
    if let Some((base, digits)) = base {
        let value = u64::from_str_radix(digits, base);
        let whole = value.is_ok();
        return (Number::whole(i128::from(value.unwrap_or_default())), whole);
    }
    match Number::read(text) {
        Some((number, length)) => (number, length == text.len()),
        None => (Number::ZERO, text.is_empty()),
    }
}

/// A word as a shell would read it again.
fn quoted(word: &[u8]) -> Vec<u8> {
    if word.is_empty() {
        return b"''".to_vec();
    }
    let mut text = Vec::new();
    if word.iter().any(u8::is_ascii_control) {
        text.extend_from_slice(b"$'");
        for byte in word {
            match byte {
                b'\n' => text.extend_from_slice(b"\\n"),
                b'\t' => text.extend_from_slice(b"\\t"),
                b'\r' => text.extend_from_slice(b"\\r"),
                27 => text.extend_from_slice(b"\\E"),
                b'\'' | b'\\' => text.extend([b'\\', *byte]),
                byte if byte.is_ascii_control() => text.extend(format!("\\{byte:03o}").bytes()),
                byte => text.push(*byte),
            }
        }
        text.push(b'\'');
        return text;
    }
    for (at, byte) in word.iter().enumerate() {
        let before = at.checked_sub(1).map(|at| word[at]);
        let plain = match byte {
            b'#' => at > 0,
            b'~' => !matches!(before, None | Some(b':' | b'=')),
            byte => byte.is_ascii_alphanumeric() || b"_-./:=@%+".contains(byte) || *byte >= 0x80,
        };
        if !plain {
            text.push(b'\\');
        }
        text.push(*byte);
    }
    text
}
