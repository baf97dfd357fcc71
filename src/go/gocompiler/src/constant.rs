//! What is known before a program runs: exact numbers, texts, truths.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use super::{token::Sign, types::Basic};

/// A constant's value.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Constant {
    Bool(bool),
    Text(Vec<u8>),
    Number(Number),
}

/// A number: exact as long as its two parts have room, then the sum of two floats, the second of
/// which is what the first one leaves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Number {
    /// Over a number above zero, without a common part.
    Exact(i128, i128),
    Near(Pair),
}

use Number::{Exact, Near};

/// Digits of a decimal that are read: far more than a float tells apart.
const DIGITS: usize = 36;
/// Behind that there is nothing or no end.
const POWER_MAX: u32 = 1_200;

const fn common(mut one: u128, mut two: u128) -> u128 {
    while two != 0 {
        (one, two) = (two, one % two);
    }
    one
}

impl Number {
    pub(super) const fn of(whole: i128) -> Self {
        Exact(whole, 1)
    }

    fn ratio(over: i128, under: i128) -> Option<Self> {
        let part = common(over.unsigned_abs(), under.unsigned_abs()) as i128;
        let part = if under < 0 { -part } else { part };
        (part != 0).then(|| Exact(over / part, under / part))
    }

    pub(super) const fn float(value: f64) -> Self {
        Near(Pair(value, 0.0))
    }

    /// An integer as written.
    pub(super) fn integer(text: &str) -> Option<Self> {
        let (digits, base) = match text.as_bytes() {
            [b'0', b'x' | b'X', ..] => (&text[2..], 16),
            [b'0', b'b' | b'B', ..] => (&text[2..], 2),
            [b'0', b'o' | b'O', ..] => (&text[2..], 8),
            [b'0', _, ..] => (&text[1..], 8),
            _ => (text, 10),
        };
        i128::from_str_radix(digits, base).ok().map(Self::of)
    }

    /// A decimal as written.
    pub(super) fn decimal(text: &str) -> Self {
        let lower = text.to_ascii_lowercase();
        if let Some(digits) = lower.strip_prefix("0x") {
            return Self::hexadecimal(digits);
        }
        let (digits, power) = lower.split_once('e').unwrap_or((&lower, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let digits = format!("{whole}{fraction}");
        let digits = digits.trim_start_matches('0');
        let read = &digits[..digits.len().min(DIGITS)];
        let left = (digits.len() - read.len()) as i32 - fraction.len() as i32;
        let power = power
            .parse::<i32>()
            .unwrap_or_default()
            .saturating_add(left);
        let over = Self::of(read.parse().unwrap_or_default());
        let float: f64 = lower.parse().unwrap_or(f64::INFINITY);
        over.scaled(10, power).unwrap_or_else(|| {
            // As far as a float goes it is right; what is left comes from its digits.
            let mut near = over.pair();
            for _ in 0..power.unsigned_abs().min(POWER_MAX) {
                near = if power < 0 {
                    near.divided(Pair(10.0, 0.0))
                } else {
                    near.times(10.0)
                };
            }
            let rest = near.plus(Pair(-float, 0.0)).0;
            Near(Pair(float, if rest.is_finite() { rest } else { 0.0 }))
        })
    }

    /// Digits, and a power of two after `p`.
    fn hexadecimal(text: &str) -> Self {
        let (digits, power) = text.split_once('p').unwrap_or((text, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let over = i128::from_str_radix(&format!("0{whole}{fraction}"), 16).unwrap_or_default();
        let power = power.parse::<i32>().unwrap_or_default();
        let power = power.saturating_sub(4 * fraction.len() as i32);
        Self::of(over).scaled(2, power).unwrap_or_else(|| {
            let by = if power < 0 { 0.5 } else { 2.0 };
            let powers = 0..power.unsigned_abs().min(POWER_MAX);
            Self::float(powers.fold(over as f64, |value, _| value * by))
        })
    }

    /// Times a power of a number, as long as there is room.
    fn scaled(self, base: i128, power: i32) -> Option<Self> {
        let scale = Self::of(base.checked_pow(power.unsigned_abs())?);
        let sign = if power < 0 {
            Sign::Divide
        } else {
            Sign::Multiply
        };
        self.exactly(sign, scale)
    }

    pub(super) fn to_f64(self) -> f64 {
        match self {
            // One division of what floats hold exactly is rounded once, as Go does.
            Exact(over, under) if over.unsigned_abs() < 1 << 53 && under < 1 << 53 => {
                over as f64 / under as f64
            }
            Exact(over, 1) => over as f64,
            Exact(..) => self.digits().parse().unwrap_or_default(),
            Near(pair) => pair.0,
        }
    }

    fn pair(self) -> Pair {
        let of = |whole: i128| {
            let first = whole as f64;
            Pair(first, whole.wrapping_sub(first as i128) as f64)
        };
        match self {
            Exact(over, under) => of(over).divided(of(under)),
            Near(pair) => pair,
        }
    }

    /// More decimals than a float can tell apart.
    fn digits(self) -> String {
        let Exact(over, under) = self else {
            return String::new();
        };
        let (mut rest, under) = (
            over.unsigned_abs() % under.unsigned_abs(),
            under.unsigned_abs(),
        );
        let whole = over.unsigned_abs() / under;
        let mut text = format!("{}{whole}.", if over < 0 { "-" } else { "" });
        for _ in 0..40 {
            let Some(ten) = rest.checked_mul(10) else {
                break;
            };
            text.push_str(&(ten / under).to_string());
            rest = ten % under;
        }
        text
    }

    /// The whole number that it is, if it is one.
    pub(super) fn whole(self) -> Option<i128> {
        match self {
            Exact(over, 1) => Some(over),
            Exact(..) => None,
            Near(Pair(first, rest)) => {
                let fits = first.fract() == 0.0 && rest.fract() == 0.0 && first.abs() < 1e38;
                fits.then_some(first as i128 + rest as i128)
            }
        }
    }

    /// What comes out between two exact numbers, as long as there is room.
    fn exactly(self, sign: Sign, other: Self) -> Option<Self> {
        let (Exact(a, b), Exact(c, d)) = (self, other) else {
            return None;
        };
        match sign {
            Sign::Add => {
                let over = a.checked_mul(d)?.checked_add(c.checked_mul(b)?)?;
                Self::ratio(over, b.checked_mul(d)?)
            }
            Sign::Subtract => {
                let over = a.checked_mul(d)?.checked_sub(c.checked_mul(b)?)?;
                Self::ratio(over, b.checked_mul(d)?)
            }
            Sign::Multiply => Self::ratio(a.checked_mul(c)?, b.checked_mul(d)?),
            _ => Self::ratio(a.checked_mul(d)?, b.checked_mul(c)?),
        }
    }

    fn arithmetic(self, sign: Sign, other: Self) -> Self {
        self.exactly(sign, other).unwrap_or_else(|| {
            let (one, two) = (self.pair(), other.pair());
            Near(match sign {
                Sign::Add => one.plus(two),
                Sign::Subtract => one.plus(two.times(-1.0)),
                Sign::Multiply => one.times(two.0).plus(one.times(two.1)),
                _ => one.divided(two),
            })
        })
    }
}

/// A float and what is left of a number beside it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Pair(f64, f64);

impl Pair {
    /// The sum of two floats, and what rounding took from it.
    fn sum(one: f64, two: f64) -> Self {
        let sum = one + two;
        if !sum.is_finite() {
            return Self(sum, 0.0);
        }
        let other = sum - one;
        Self(sum, (one - (sum - other)) + (two - other))
    }

    fn plus(self, other: Self) -> Self {
        let (first, rest) = (Self::sum(self.0, other.0), Self::sum(self.1, other.1));
        let first = Self::sum(first.0, first.1 + rest.0);
        Self::sum(first.0, first.1 + rest.1)
    }

    fn times(self, by: f64) -> Self {
        let product = self.0 * by;
        if !product.is_finite() {
            return Self(product, 0.0);
        }
        Self::sum(product, self.0.mul_add(by, -product) + self.1 * by)
    }

    /// Digit by digit, each of which is a float.
    fn divided(self, by: Self) -> Self {
        let (mut rest, mut all) = (self, Self(0.0, 0.0));
        for _ in 0..3 {
            let digit = rest.0 / by.0;
            all = all.plus(Self(digit, 0.0));
            rest = rest.plus(by.times(-digit));
        }
        all
    }
}

impl Constant {
    pub(super) fn whole(&self) -> Option<i128> {
        match self {
            Self::Number(number) => number.whole(),
            _ => None,
        }
    }

    /// One operator between two of a kind; none where it gives no value.
    pub(super) fn operate(&self, sign: Sign, other: &Self, kind: Basic) -> Option<Self> {
        if sign.compares() {
            return Some(Self::Bool(self.compare(sign, other)));
        }
        match (self, other) {
            (Self::Bool(one), Self::Bool(two)) => Some(Self::Bool(match sign {
                Sign::Both => *one && *two,
                _ => *one || *two,
            })),
            (Self::Text(one), Self::Text(two)) => Some(Self::Text([&one[..], two].concat())),
            (Self::Number(one), Self::Number(two)) => {
                if !kind.is_integer() {
                    return Some(Self::Number(one.arithmetic(sign, *two)));
                }
                let (one, two) = (one.whole()?, two.whole()?);
                let value = match sign {
                    Sign::Add => one.checked_add(two),
                    Sign::Subtract => one.checked_sub(two),
                    Sign::Multiply => one.checked_mul(two),
                    Sign::Divide => one.checked_div(two),
                    Sign::Remainder => one.checked_rem(two),
                    Sign::And => Some(one & two),
                    Sign::Or => Some(one | two),
                    Sign::Xor => Some(one ^ two),
                    Sign::AndNot => Some(one & !two),
                    Sign::ShiftLeft => {
                        let by = u32::try_from(two).ok().filter(|by| *by < 127)?;
                        one.checked_mul(1 << by)
                    }
                    Sign::ShiftRight => Some(one >> two.clamp(0, 127)),
                    _ => None,
                };
                value.map(|value| Self::Number(Number::of(value)))
            }
            _ => None,
        }
    }

    fn compare(&self, sign: Sign, other: &Self) -> bool {
        let order = match (self, other) {
            (Self::Number(one), Self::Number(two)) => match (one.whole(), two.whole()) {
                (Some(one), Some(two)) => Some(one.cmp(&two)),
                _ => {
                    let more = one.arithmetic(Sign::Subtract, *two).to_f64();
                    more.partial_cmp(&0.0)
                }
            },
            (Self::Text(one), Self::Text(two)) => Some(one.cmp(two)),
            (Self::Bool(one), Self::Bool(two)) => Some(one.cmp(two)),
            _ => None,
        };
        let Some(order) = order else {
            return false;
        };
        match sign {
            Sign::Equal => order.is_eq(),
            Sign::Unequal => order.is_ne(),
            Sign::Less => order.is_lt(),
            Sign::LessEqual => order.is_le(),
            Sign::Greater => order.is_gt(),
            _ => order.is_ge(),
        }
    }

    pub(super) fn negate(&self, sign: Sign, kind: Basic) -> Option<Self> {
        match (sign, self) {
            (Sign::Not, Self::Bool(value)) => Some(Self::Bool(!value)),
            (Sign::Add, Self::Number(_)) => Some(self.clone()),
            (Sign::Subtract, Self::Number(value)) => Some(Self::Number(
                Number::of(0).arithmetic(Sign::Subtract, *value),
            )),
            (Sign::Xor, Self::Number(value)) => {
                let value = value.whole()?;
                let turned = match kind.integer() {
                    Some((bits, false)) => value ^ ((1 << bits) - 1),
                    _ => !value,
                };
                Some(Self::Number(Number::of(turned)))
            }
            _ => None,
        }
    }
}

/// Six digits, as messages show a float.
fn short(value: f64) -> String {
    let exact = format!("{value:.5e}");
    let (digits, power) = exact.split_once('e').unwrap_or((&exact, "0"));
    let power: i32 = power.parse().unwrap_or_default();
    let plain = (-4..6).contains(&power);
    let text = if plain {
        format!("{value:.*}", (5 - power) as usize)
    } else {
        digits.to_owned()
    };
    let text = if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.')
    } else {
        &text
    };
    if plain {
        return text.to_owned();
    }
    let sign = if power < 0 { '-' } else { '+' };
    format!("{text}e{sign}{:02}", power.abs())
}

impl std::fmt::Display for Constant {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Bool(value) => write!(f, "{value}"),
            Self::Text(text) => f.write_str(&units::golang::quote(text)),
            Self::Number(number) => match number.whole() {
                Some(whole) => write!(f, "{whole}"),
                None => f.write_str(&short(number.to_f64())),
            },
        }
    }
}
