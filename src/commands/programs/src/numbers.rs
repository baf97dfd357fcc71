//! Numbers: decimal ones to nine places, for `printf` and `seq`, whose large whole numbers must
//! stay exact; and C's doubles, for awk and jq.

#![expect(
    clippy::disallowed_types,
    reason = "awk and jq count in doubles; IEEE fixes what is done here to the last bit"
)]

use std::cmp::Ordering;

/// A billion parts of one.
const ONE: i128 = 1_000_000_000;

/// A number, in billionths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Number(i128);

impl Number {
    pub(super) const ZERO: Self = Self(0);

    pub(super) const fn whole(value: i128) -> Self {
        Self(value.saturating_mul(ONE))
    }

    /// Reads the number that a text begins with, and its length.
    pub(super) fn read(text: &str) -> Option<(Self, usize)> {
        let bytes = text.as_bytes();
        let sign = usize::from(matches!(bytes.first(), Some(b'-' | b'+')));
        let digits = |from: usize| {
            let rest = bytes.get(from..).unwrap_or_default().iter();
            rest.take_while(|byte| byte.is_ascii_digit()).count()
        };
        let before = digits(sign);
        let mut at = sign + before;
        let none = if before == 0 { 0 } else { i128::MAX };
        let mut value = Self::whole(text[sign..at].parse().unwrap_or(none));
        let mut behind = 0;
        if bytes.get(at) == Some(&b'.') {
            behind = digits(at + 1);
            let part = &text[at + 1..at + 1 + behind.min(9)];
            let part: i128 = format!("{part:0<9}").parse().unwrap_or_default();
            value.0 = value.0.saturating_add(part);
            at += 1 + behind;
        }
        if before + behind == 0 {
            return None;
        }
        if matches!(bytes.get(at), Some(b'e' | b'E')) {
            let signed = usize::from(matches!(bytes.get(at + 1), Some(b'-' | b'+')));
            let length = digits(at + 1 + signed);
            if length > 0 {
                let times = &text[at + 1 + signed..at + 1 + signed + length];
                let times: u32 = times.parse().unwrap_or(99);
                let power = 10i128.saturating_pow(times.min(30));
                value.0 = if bytes[at + 1] == b'-' {
                    value.0 / power
                } else {
                    value.0.saturating_mul(power)
                };
                at += 1 + signed + length;
            }
        }
        if bytes[0] == b'-' {
            value.0 = -value.0;
        }
        Some((value, at))
    }

    pub(super) const fn is_zero(self) -> bool {
        self.0 == 0
    }

    /// Without what stands behind the point.
    pub(super) const fn truncated(self) -> i128 {
        self.0 / ONE
    }

    pub(super) const fn is_whole(self) -> bool {
        self.0 % ONE == 0
    }

    pub(super) const fn plus(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }

    /// With so many places behind the point.
    pub(super) fn fixed(self, places: usize) -> String {
        let unit = 10i128.pow(9 - places.min(9) as u32);
        // What a double holds to the last bit and lies in the middle goes to the even side.
        let (value, last) = (self.0.saturating_abs(), self.0.saturating_abs() / unit);
        let middle = value % unit * 2 == unit && value % ONE * 512 % ONE == 0;
        let up = i128::from(!(middle && last % 2 == 0));
        let rounded = value.saturating_add(unit / 2 * up) / unit * unit;
        let sign = if self.0 < 0 { "-" } else { "" };
        let whole = rounded / ONE;
        if places == 0 {
            return format!("{sign}{whole}");
        }
        let part = format!("{:09}", rounded % ONE);
        let part = &part[..places.min(9)];
        format!("{sign}{whole}.{part:0<places$}")
    }

    /// With so many digits in all, without zeros at the end.
    pub(super) fn short(self, digits: usize) -> String {
        if self.is_whole() {
            return self.truncated().to_string();
        }
        let whole = self.0.saturating_abs() / ONE;
        // A zero before the point counts for nothing, nor do those right behind it.
        let places = if whole > 0 {
            digits.saturating_sub(whole.to_string().len())
        } else {
            let part = format!("{:09}", self.0.saturating_abs() % ONE);
            digits + part.len() - part.trim_start_matches('0').len()
        };
        let text = self.fixed(places.min(9));
        if text.contains('.') {
            return text.trim_end_matches('0').trim_end_matches('.').to_owned();
        }
        text
    }
}

/// A number as C's `double` has it, kept by its bits: what awk and jq count with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Double(u64);

impl Double {
    pub(super) const ZERO: Self = Self(0);
    pub(super) const ONE: Self = Self(1f64.to_bits());
    pub(super) const MAX: Self = Self(f64::MAX.to_bits());
    pub(super) const INFINITE: Self = Self(f64::INFINITY.to_bits());
    pub(super) const NAN: Self = Self(f64::NAN.to_bits());

    /// All that is no number has the same bits: those of a processor differ.
    const fn of(value: f64) -> Self {
        if value.is_nan() {
            return Self::NAN;
        }
        Self(value.to_bits())
    }

    const fn get(self) -> f64 {
        f64::from_bits(self.0)
    }

    pub(super) const fn whole(value: i64) -> Self {
        Self::of(value as f64)
    }

    pub(super) const fn count(value: usize) -> Self {
        Self::of(value as f64)
    }

    /// Reads the decimal number that a text begins with, and its length.
    pub(super) fn read(text: &[u8]) -> Option<(Self, usize)> {
        let digits = |from: usize| {
            let rest = text.get(from..).unwrap_or_default().iter();
            rest.take_while(|byte| byte.is_ascii_digit()).count()
        };
        let sign = usize::from(matches!(text.first(), Some(b'-' | b'+')));
        let before = digits(sign);
        let mut at = sign + before;
        if text.get(at) == Some(&b'.') {
            let behind = digits(at + 1);
            if before + behind == 0 {
                return None;
            }
            at += 1 + behind;
        } else if before == 0 {
            return None;
        }
        if matches!(text.get(at), Some(b'e' | b'E')) {
            let signed = usize::from(matches!(text.get(at + 1), Some(b'-' | b'+')));
            let power = digits(at + 1 + signed);
            at += if power > 0 { 1 + signed + power } else { 0 };
        }
        let number = std::str::from_utf8(&text[..at]).ok()?;
        Some((Self::of(number.parse().ok()?), at))
    }

    pub(super) const fn is_zero(self) -> bool {
        self.get() == 0.0
    }

    pub(super) const fn is_nan(self) -> bool {
        self.get().is_nan()
    }

    pub(super) const fn is_infinite(self) -> bool {
        self.get().is_infinite()
    }

    /// What is before the point, as far as 64 bits hold it.
    pub(super) const fn truncated(self) -> i64 {
        self.get() as i64
    }

    /// The place that it names, if it is not below 0.
    pub(super) const fn place(self) -> Option<usize> {
        if self.get() <= -1.0 || self.is_nan() {
            return None;
        }
        Some(self.get() as usize)
    }

    pub(super) fn floor(self) -> Self {
        Self::of(self.get().floor())
    }

    pub(super) fn ceil(self) -> Self {
        Self::of(self.get().ceil())
    }

    pub(super) fn round(self) -> Self {
        Self::of(self.get().round())
    }

    pub(super) fn without_part(self) -> Self {
        Self::of(self.get().trunc())
    }

    /// IEEE asks for the exact root's nearest double: it is the same everywhere.
    pub(super) fn root(self) -> Self {
        Self::of(self.get().sqrt())
    }

    pub(super) const fn negated(self) -> Self {
        Self::of(-self.get())
    }

    pub(super) const fn size(self) -> Self {
        Self::of(self.get().abs())
    }

    pub(super) const fn plus(self, other: Self) -> Self {
        Self::of(self.get() + other.get())
    }

    pub(super) const fn minus(self, other: Self) -> Self {
        Self::of(self.get() - other.get())
    }

    pub(super) const fn times(self, other: Self) -> Self {
        Self::of(self.get() * other.get())
    }

    pub(super) const fn over(self, other: Self) -> Self {
        Self::of(self.get() / other.get())
    }

    /// What C's `fmod` leaves, which is exact.
    pub(super) const fn rest(self, other: Self) -> Self {
        Self::of(self.get() % other.get())
    }

    /// Nothing for powers that only a logarithm tells: they differ from machine to machine.
    pub(super) fn power(self, other: Self) -> Option<Self> {
        let times = other.get();
        if times == 0.5 {
            return Some(self.root());
        }
        if times.trunc() != times || times.abs() > 1e9 {
            return None;
        }
        let (mut value, mut base, mut left) = (1.0, self.get(), times.abs() as u64);
        while left > 0 {
            if left % 2 == 1 {
                value *= base;
            }
            base *= base;
            left /= 2;
        }
        Some(Self::of(if times < 0.0 { 1.0 / value } else { value }))
    }

    /// The order of two numbers; none where one of them is no number.
    pub(super) fn order(self, other: Self) -> Option<Ordering> {
        self.get().partial_cmp(&other.get())
    }

    /// `%.3f`
    pub(super) fn fixed(self, places: usize) -> String {
        self.named()
            .unwrap_or_else(|| format!("{:.places$}", self.get()))
    }

    /// `%.3e`
    pub(super) fn scientific(self, places: usize) -> String {
        let text = || {
            let text = format!("{:.places$e}", self.get());
            let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
            let (sign, power) = power
                .strip_prefix('-')
                .map_or(('+', power), |rest| ('-', rest));
            format!("{digits}e{sign}{power:0>2}")
        };
        self.named().unwrap_or_else(text)
    }

    /// `%.6g`; `zeros` keeps those at the end, as `%#g` does.
    pub(super) fn general(self, digits: usize, zeros: bool) -> String {
        if let Some(name) = self.named() {
            return name;
        }
        let digits = digits.max(1);
        let long = self.scientific(digits - 1);
        let (head, power) = long.split_once('e').unwrap_or((&long, "0"));
        let power: i64 = power.parse().unwrap_or_default();
        let bare = |text: &str| {
            if zeros || !text.contains('.') {
                return text.to_owned();
            }
            text.trim_end_matches('0').trim_end_matches('.').to_owned()
        };
        match usize::try_from(digits as i64 - 1 - power) {
            Ok(places) if power >= -4 => bare(&self.fixed(places)),
            _ => format!("{}{}", bare(head), &long[head.len()..]),
        }
    }

    /// The digits that tell it from all others, and where the point stands behind the first.
    pub(super) fn digits(self) -> (String, i64) {
        let text = format!("{:e}", self.get().abs());
        let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
        (digits.replace('.', ""), power.parse().unwrap_or_default())
    }

    pub(super) const fn is_below_zero(self) -> bool {
        self.get().is_sign_negative()
    }

    fn named(self) -> Option<String> {
        let sign = if self.is_below_zero() { "-" } else { "" };
        match self.get() {
            number if number.is_nan() => Some(format!("{sign}nan")),
            number if number.is_infinite() => Some(format!("{sign}inf")),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Double;

    /// What C's `printf` writes of some numbers.
    #[test]
    fn doubles_are_written_as_c_does() {
        for (text, general, fixed, scientific) in [
            ("0", "0", "0.00", "0.00e+00"),
            ("0.125", "0.125", "0.12", "1.25e-01"),
            ("1e6", "1e+06", "1000000.00", "1.00e+06"),
            ("123456.5", "123456", "123456.50", "1.23e+05"),
            ("-0.00001", "-1e-05", "-0.00", "-1.00e-05"),
            ("1e300", "1e+300", "", "1.00e+300"),
            ("1e999", "inf", "inf", "inf"),
        ] {
            let number = Double::read(text.as_bytes()).expect("a number").0;
            assert_eq!(number.general(6, false), general, "{text}");
            assert_eq!(number.scientific(2), scientific, "{text}");
            if !fixed.is_empty() {
                assert_eq!(number.fixed(2), fixed, "{text}");
            }
        }
        assert_eq!(Double::read(b"1.5e+x").map(|(_, length)| length), Some(3));
        assert_eq!(Double::read(b".").map(|(_, length)| length), None);
    }
}
