//! bash's `printf` builtin, and the conversion specifications such as `%05d` that it shares with
//! `awk` and `seq`.

use super::{Work, basic::expand_echo_escapes, lossy_text, numbers::Decimal, timestamps};
use crate::Limit;
use units::Micros;

/// A parsed `printf` conversion specification, such as `%-5.2f`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct FormatSpec {
    left_align: bool,
    pub(super) zero_pad: bool,
    pub(super) plus_sign: bool,
    pub(super) space_sign: bool,
    pub(super) alternate: bool,
    width: usize,
    pub(super) precision: Option<usize>,
    pub(super) conversion: u8,
    /// Whether the width and precision of a string count bytes, as in bash, instead of characters,
    /// as in awk.
    counts_bytes: bool,
    /// The width and precision before they were cut to `WIDTH_MAX`.
    requested: (usize, Option<usize>),
}

/// The maximum field width and precision. Rust's formatting macros do not support much larger
/// values.
pub(super) const WIDTH_MAX: usize = 60_000;

/// The maximum field width in `printf`, which is often used to build a large value.
const PRINTF_WIDTH_MAX: usize = 16 << 20;

impl FormatSpec {
    /// Returns whether the width or the precision is less than the format asked for.
    pub(super) fn is_clamped(&self) -> bool {
        (self.width, self.precision) != self.requested
    }

    /// Gives `printf` the larger width that only it supports, and records a limit that remains.
    fn widen(&mut self, work: &mut Work<'_>) {
        self.width = self.requested.0.min(PRINTF_WIDTH_MAX);
        if self.conversion == b's' {
            self.precision = self.requested.1;
        }
        if self.width < self.requested.0 {
            work.reached_limit = Some(Limit::PrintfWidth);
        } else if self.is_clamped() {
            work.reached_limit = Some(Limit::Precision);
        }
    }

    /// Parses the text after a `%`. The callback supplies the value for each `*`.
    ///
    /// Returns the specification and its length in bytes, or `None` if the conversion character is
    /// missing.
    pub(super) fn parse(
        text: &[u8],
        next_star_argument: &mut dyn FnMut() -> i128,
    ) -> Option<(Self, usize)> {
        let (mut spec, mut at) = (Self::default(), 0);
        while let Some(flag) = text.get(at) {
            match flag {
                b'-' => spec.left_align = true,
                b'0' => spec.zero_pad = true,
                b'+' => spec.plus_sign = true,
                b' ' => spec.space_sign = true,
                b'#' => spec.alternate = true,
                b'\'' => {}
                _ => break,
            }
            at += 1;
        }
        let mut number = |at: &mut usize| {
            if text.get(*at) == Some(&b'*') {
                *at += 1;
                return next_star_argument();
            }
            let digits = text[*at..].iter().take_while(|byte| byte.is_ascii_digit());
            let length = digits.count();
            let digits = String::from_utf8_lossy(&text[*at..*at + length]).into_owned();
            *at += length;
            digits.parse().unwrap_or_default()
        };
        let width = number(&mut at);
        spec.left_align |= width < 0;
        spec.requested.0 = usize::try_from(width.unsigned_abs()).unwrap_or(usize::MAX);
        spec.width = spec.requested.0.min(WIDTH_MAX);
        if text.get(at) == Some(&b'.') {
            at += 1;
            // A negative precision from `*` is treated as if no precision were given.
            let precision = usize::try_from(number(&mut at)).ok();
            spec.requested.1 = precision;
            spec.precision = precision.map(|value| value.min(WIDTH_MAX));
        }
        while text.get(at).is_some_and(|byte| b"lhjzL".contains(byte)) {
            at += 1;
        }
        spec.conversion = *text.get(at)?;
        Some((spec, at + 1))
    }

    pub(super) fn pad(&self, text: Vec<u8>, zeros: bool) -> Vec<u8> {
        let length = if self.counts_bytes {
            text.len()
        } else {
            String::from_utf8_lossy(&text).chars().count()
        };
        let missing = self.width.saturating_sub(length);
        if self.left_align {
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

    pub(super) fn format_string(&self, text: &[u8]) -> Vec<u8> {
        let truncated = match self.precision {
            Some(precision) if self.counts_bytes => text[..text.len().min(precision)].to_vec(),
            Some(precision) => {
                let text = String::from_utf8_lossy(text);
                text.chars()
                    .take(precision)
                    .collect::<String>()
                    .into_bytes()
            }
            None => text.to_vec(),
        };
        self.pad(truncated, false)
    }

    /// Formats a number according to the conversion character, flags, width and precision.
    pub(super) fn format_number(&self, value: Decimal) -> Vec<u8> {
        let whole = value.truncate_to_i128();
        let unsigned = whole as u64;
        let has_prefix = self.alternate && unsigned != 0;
        let mut text = match self.conversion {
            b'u' => unsigned.to_string(),
            b'x' if has_prefix => format!("{unsigned:#x}"),
            b'x' => format!("{unsigned:x}"),
            b'X' if has_prefix => format!("0X{unsigned:X}"),
            b'X' => format!("{unsigned:X}"),
            b'o' if has_prefix => format!("0{unsigned:o}"),
            b'o' => format!("{unsigned:o}"),
            b'f' | b'F' => value.format_fixed(self.precision.unwrap_or(6)),
            b'e' | b'E' => format_scientific(value, self.precision.unwrap_or(6)),
            b'g' | b'G' => format_general(value, self.precision.unwrap_or(6).max(1)),
            _ => whole.to_string(),
        };
        if b"EG".contains(&self.conversion) {
            text.make_ascii_uppercase();
        }
        let is_integer_conversion = !b"fFeEgG".contains(&self.conversion);
        if is_integer_conversion && let Some(precision) = self.precision {
            let sign = usize::from(text.starts_with('-'));
            let missing = precision.saturating_sub(text.len() - sign);
            text.insert_str(sign, &"0".repeat(missing));
        }
        if b"difFgGeE".contains(&self.conversion) {
            text = self.add_sign(text);
        }
        let zeros = self.zero_pad && !(is_integer_conversion && self.precision.is_some());
        self.pad(text.into_bytes(), zeros)
    }

    /// Prefixes a non-negative number with `+` or a space if the flags ask for one.
    pub(super) fn add_sign(&self, text: String) -> String {
        let sign = match self {
            _ if text.starts_with('-') => "",
            Self {
                plus_sign: true, ..
            } => "+",
            Self {
                space_sign: true, ..
            } => " ",
            _ => "",
        };
        sign.to_owned() + &text
    }
}

/// Returns the digits of a number without leading or trailing zeros, and the position of the
/// decimal point relative to the first digit. For example, 12.5 gives `("125", 2)`.
fn significant_digits(value: Decimal) -> (String, i64) {
    let text = value.format_fixed(9);
    let text = text.trim_start_matches('-');
    let (integer, fraction) = text.split_once('.').unwrap_or((text, ""));
    let all = [integer, fraction].concat();
    let first = all.len() - all.trim_start_matches('0').len();
    let digits = all.trim_matches('0').to_owned();
    (digits, integer.len() as i64 - first as i64)
}

/// Rounds `digits` to at most `count` digits. Returns the digits and the position of the decimal
/// point, which increases by one if the rounding carries past the first digit.
fn round_digits(mut digits: String, mut point: i64, count: usize) -> (String, i64) {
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

/// Formats a number as `%e` does, such as `1.234568e+04`.
fn format_scientific(value: Decimal, precision: usize) -> String {
    let (digits, point) = significant_digits(value);
    let (digits, point) = round_digits(digits, point, precision + 1);
    let sign = if value < Decimal::ZERO { "-" } else { "" };
    let power = if digits.is_empty() { 0 } else { point - 1 };
    let all = format!("{digits:0<width$}", width = precision + 1);
    let (first, rest) = all.split_at(1);
    let dot = if rest.is_empty() { "" } else { "." };
    let direction = if power < 0 { '-' } else { '+' };
    format!("{sign}{first}{dot}{rest}e{direction}{:02}", power.abs())
}

/// Formats a number as `%g` does: in fixed or scientific notation depending on its exponent,
/// without trailing zeros.
fn format_general(value: Decimal, precision: usize) -> String {
    let (digits, point) = significant_digits(value);
    let (digits, point) = round_digits(digits, point, precision);
    if digits.is_empty() || (-3..=precision as i64).contains(&point) {
        return value.format_significant(precision);
    }
    format_scientific(value, digits.trim_end_matches('0').len().max(1) - 1)
}

const USAGE: &str = "usage: printf [-v var] format [arguments]";

/// Runs bash's builtin `printf FORMAT [TEXT…]`. The format is reused until all arguments are
/// consumed.
pub(super) fn printf(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let args = match args.split_first() {
        Some((first, rest)) if first == b"--" => rest,
        Some((first, _)) if first.len() > 1 && first.starts_with(b"-") => {
            let option = lossy_text(&first[1..2]);
            work.print_error("printf", &format!("-{option}: invalid option"));
            work.print_error("printf", USAGE);
            return 2;
        }
        _ => args,
    };
    let Some((format, mut args)) = args.split_first() else {
        work.print_error("printf", USAGE);
        return 2;
    };
    let mut status = 0;
    loop {
        let before = args.len();
        let should_continue = print_format_once(work, format, &mut args, &mut status);
        if !should_continue || args.is_empty() || args.len() == before {
            return status;
        }
    }
}

/// Prints the format once, consuming arguments from `args`. Returns `false` if printing must stop
/// because of an invalid format or a `\c` in a `%b` argument.
fn print_format_once(
    work: &mut Work<'_>,
    format: &[u8],
    args: &mut &[Vec<u8>],
    status: &mut u8,
) -> bool {
    let mut rest = format;
    while let Some(percent_at) = rest.iter().position(|byte| *byte == b'%') {
        expand_format_escapes(&rest[..percent_at], &mut work.out);
        rest = &rest[percent_at + 1..];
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
        let mut star = || next().map_or(0, |bytes| lossy_text(&bytes).parse().unwrap_or_default());
        let Some((mut spec, length)) = FormatSpec::parse(rest, &mut star) else {
            work.print_error("printf", "`%': missing format character");
            *status = 1;
            return false;
        };
        spec.counts_bytes = true;
        spec.widen(work);
        rest = &rest[length..];
        let text = match spec.conversion {
            b's' => spec.format_string(&next().unwrap_or_default()),
            b'c' => {
                let arg = next().unwrap_or_default();
                spec.format_string(&arg[..arg.len().min(1)])
            }
            b'q' | b'Q' => spec.format_string(&quote_for_shell(&next().unwrap_or_default())),
            b'b' => {
                let mut text = Vec::new();
                let should_continue = expand_echo_escapes(
                    &normalize_octal_escapes(&next().unwrap_or_default()),
                    &mut text,
                );
                if !should_continue {
                    work.out.extend(spec.format_string(&text));
                    return false;
                }
                spec.format_string(&text)
            }
            b'(' if rest.windows(2).any(|bytes| bytes == b")T") => {
                let end = rest.windows(2).position(|bytes| bytes == b")T");
                let (format, after) = rest.split_at(end.unwrap_or_default());
                rest = &after[2..];
                spec.format_string(&format_time_argument(work, format, next().as_deref()))
            }
            b'd' | b'i' | b'u' | b'x' | b'X' | b'o' | b'f' | b'F' | b'e' | b'E' | b'g' | b'G' => {
                spec.format_number(parse_numeric_argument(
                    work,
                    &spec,
                    next().as_deref(),
                    status,
                ))
            }
            kind => {
                let text = format!("`{}': invalid format character", char::from(kind));
                work.print_error("printf", &text);
                *status = 1;
                return false;
            }
        };
        work.out.extend(text);
    }
    expand_format_escapes(rest, &mut work.out);
    true
}

/// Formats the argument of `%(FORMAT)T`, a Unix time in seconds. A missing or negative argument
/// means the current time.
fn format_time_argument(work: &Work<'_>, format: &[u8], arg: Option<&[u8]>) -> Vec<u8> {
    let seconds = arg.and_then(|arg| lossy_text(arg).trim().parse::<i64>().ok());
    let moment = match seconds {
        None if arg.is_some() => Micros::ZERO,
        None | Some(..0) => work.files.clock(),
        Some(seconds) => Micros(seconds.unsigned_abs().saturating_mul(1_000_000)),
    };
    let format = if format.is_empty() { b"%X" } else { format };
    timestamps::format_timestamp(&lossy_text(format), moment).into_bytes()
}

/// Returns whether `Decimal` is too small for the digits of `number` that `spec` prints.
fn loses_digits(spec: &FormatSpec, number: &str) -> bool {
    let (mantissa, exponent) = number
        .trim()
        .split_once(['e', 'E'])
        .unwrap_or((number.trim(), "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let whole = whole.trim_start_matches(['+', '-', '0']);
    let digits = [whole, fraction].concat();
    let (Ok(exponent), Some(first), Some(last)) = (
        exponent.parse::<i32>(),
        digits.find(|digit| digit != '0'),
        digits.rfind(|digit| digit != '0'),
    ) else {
        return false;
    };
    // The decimal place of a digit: 1 for tenths, and 0 for units.
    let place = |index: usize| index as i64 + 1 - whole.len() as i64 - i64::from(exponent);
    let precision = spec.precision.unwrap_or(6) as i64;
    let last_printed = match spec.conversion {
        b'f' | b'F' => precision,
        b'e' | b'E' => place(first) + precision,
        _ => place(first) + precision - 1,
    };
    digits.bytes().all(|byte| byte.is_ascii_digit())
        && (place(first) <= -29 || place(last) > 9 && last_printed > 9)
}

/// Parses the argument of a numeric conversion. Prints an error if it is not a number, and a
/// warning if an integer does not fit in 64 bits.
fn parse_numeric_argument(
    work: &mut Work<'_>,
    spec: &FormatSpec,
    arg: Option<&[u8]>,
    status: &mut u8,
) -> Decimal {
    let Some(arg) = arg else {
        return Decimal::ZERO;
    };
    let (mut number, mut whole) = parse_c_number(arg);
    let text = lossy_text(arg);
    if b"diuxXo".contains(&spec.conversion) {
        whole &= !text.contains('.');
        let bounds = if b"di".contains(&spec.conversion) {
            i128::from(i64::MIN)..=i128::from(i64::MAX)
        } else {
            i128::from(i64::MIN)..=i128::from(u64::MAX)
        };
        let value = number.truncate_to_i128();
        if !bounds.contains(&value) {
            let text = format!("warning: {text}: Numerical result out of range");
            work.print_error("printf", &text);
            number = Decimal::from_integer(value.clamp(*bounds.start(), *bounds.end()));
            return number;
        }
    }
    if b"eEfFgG".contains(&spec.conversion) && loses_digits(spec, &text) {
        work.reached_limit = Some(Limit::Digits);
    }
    if !whole {
        let what = match text.trim().as_bytes() {
            [b'0', b'x' | b'X', ..] => "hex ",
            [b'0', b'0'..=b'9', ..] => "octal ",
            _ => "",
        };
        work.print_error("printf", &format!("{text}: invalid {what}number"));
        *status = 1;
    }
    number
}

/// Rewrites octal escapes such as `\101` to `\0101`, the form that `echo -e` accepts. Both forms
/// are valid in a format string and in a `%b` argument.
fn normalize_octal_escapes(text: &[u8]) -> Vec<u8> {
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

/// Expands the backslash escapes in the literal text of a format string. Unlike in `echo -e`, `\c`
/// has no special meaning, and `\"`, `\'` and `\?` lose their backslash.
pub(super) fn expand_format_escapes(text: &[u8], out: &mut Vec<u8>) {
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
    expand_echo_escapes(&normalize_octal_escapes(&plain), out);
}

/// Parses a decimal, octal or hexadecimal number, or a character code such as `'a`. Returns the
/// number, and whether the entire argument was valid.
fn parse_c_number(arg: &[u8]) -> (Decimal, bool) {
    let text = lossy_text(arg);
    let text = text.trim();
    if let Some(quoted_char) = text.strip_prefix(['\'', '"']) {
        let code = quoted_char.chars().next().map_or(0, u32::from);
        return (Decimal::from_integer(i128::from(code)), true);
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
        let is_valid = value.is_ok();
        return (
            Decimal::from_integer(i128::from(value.unwrap_or_default())),
            is_valid,
        );
    }
    match Decimal::parse_prefix(text) {
        Some((number, length)) => (number, length == text.len()),
        None => (Decimal::ZERO, text.is_empty()),
    }
}

/// Quotes an argument so that a shell reads it back unchanged, as `%q` does.
fn quote_for_shell(arg: &[u8]) -> Vec<u8> {
    if arg.is_empty() {
        return b"''".to_vec();
    }
    let mut text = Vec::new();
    if arg.iter().any(u8::is_ascii_control) {
        text.extend_from_slice(b"$'");
        for byte in arg {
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
    for (at, byte) in arg.iter().enumerate() {
        let before = at.checked_sub(1).map(|at| arg[at]);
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
