//! `$((…))`: whole numbers of 64 bits, with the signs of C and in their order.

/// Where sums find the values of names, and put them.
pub trait Names {
    fn value(&mut self, name: &str) -> String;
    fn set(&mut self, name: &str, value: i64);

    /// Called before a variable is read.
    ///
    /// # Errors
    ///
    /// The variable is unset, and `set -u` is in effect.
    fn check_set(&mut self, _name: &str) -> Result<(), String> {
        Ok(())
    }
}

/// Brackets within brackets, and names whose values are names.
const DEPTH_MAX: usize = 60;

/// Works out a text.
///
/// # Errors
///
/// bash's words for what is wrong.
pub fn evaluate(text: &str, names: &mut dyn Names) -> Result<i64, String> {
    within(text, names, 0)
}

fn within(text: &str, names: &mut dyn Names, depth: usize) -> Result<i64, String> {
    if depth > DEPTH_MAX {
        return Err(format!("{text}: expression recursion level exceeded"));
    }
    let mut sum = Arithmetic {
        text,
        at: 0,
        names,
        depth,
        idle: 0,
    };
    sum.blanks();
    if sum.rest().is_empty() {
        return Ok(0);
    }
    let value = sum.all()?;
    if sum.rest().is_empty() {
        return Ok(value);
    }
    sum.error("syntax error in expression")
}

/// The length of a `[…]` that begins a text.
fn closed(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            b'[' => depth += 1,
            b']' if depth == 1 => return Some(at + 1),
            b']' => depth -= 1,
            _ => {}
        }
    }
    None
}

struct Arithmetic<'a> {
    text: &'a str,
    at: usize,
    names: &'a mut dyn Names,
    depth: usize,
    /// Within what is not worked out, such as the `b` of `0 && b`.
    idle: usize,
}

/// Signs between two numbers, weaker ones first; longer ones stand before their beginnings.
const LEVELS: [&[&str]; 10] = [
    &["||"],
    &["&&"],
    &["|"],
    &["^"],
    &["&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["<<", ">>"],
    &["+", "-"],
    &["*", "/", "%"],
];

/// Signs that set a name, and what they do before.
const SETS: [&str; 11] = [
    "=", "+=", "-=", "*=", "/=", "%=", "<<=", ">>=", "&=", "^=", "|=",
];

impl<'a> Arithmetic<'a> {
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn blanks(&mut self) {
        let rest = self.rest();
        self.at += rest.len() - rest.trim_start().len();
    }

    fn error<T>(&self, what: &str) -> Result<T, String> {
        let (text, rest) = (self.text.trim(), self.rest());
        Err(format!("{text}: {what} (error token is \"{rest}\")"))
    }

    fn eat(&mut self, sign: &str) -> bool {
        let there = self.rest().starts_with(sign);
        if there {
            self.at += sign.len();
            self.blanks();
        }
        there
    }

    /// Sums with commas between; the last one counts.
    fn all(&mut self) -> Result<i64, String> {
        let mut value = self.choice()?;
        while self.eat(",") {
            value = self.choice()?;
        }
        Ok(value)
    }

    /// `NAME = …`, or `a ? b : c`.
    fn choice(&mut self) -> Result<i64, String> {
        self.deeper(Self::one_choice)
    }

    fn deeper(&mut self, read: fn(&mut Self) -> Result<i64, String>) -> Result<i64, String> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return self.error("expression recursion level exceeded");
        }
        let value = read(self);
        self.depth -= 1;
        value
    }

    fn one_choice(&mut self) -> Result<i64, String> {
        let from = self.at;
        if let Some(name) = self.name() {
            let sets = |text: &&&str| {
                self.rest().starts_with(**text) && !self.rest()[text.len()..].starts_with('=')
            };
            if let Some(sign) = SETS.iter().find(sets) {
                self.eat(sign);
                let value = self.choice()?;
                let value = match sign.strip_suffix('=') {
                    None | Some("") => value,
                    Some(sign) => {
                        let old = self.look_up(name)?;
                        self.join(sign, old, value)?
                    }
                };
                self.set(name, value);
                return Ok(value);
            }
            self.at = from;
        }
        let value = self.level(0)?;
        if !self.eat("?") {
            return Ok(value);
        }
        let first = self.unless(value == 0, Self::all)?;
        if !self.eat(":") {
            return self.error("`:' expected for conditional expression");
        }
        let second = self.unless(value != 0, Self::choice)?;
        Ok(if value != 0 { first } else { second })
    }

    /// Reads a part that may count for nothing.
    fn unless(
        &mut self,
        idle: bool,
        read: impl FnOnce(&mut Self) -> Result<i64, String>,
    ) -> Result<i64, String> {
        self.idle += usize::from(idle);
        let value = read(self);
        self.idle -= usize::from(idle);
        value
    }

    fn sign(&self, level: usize) -> Option<&'static str> {
        let rest = self.rest();
        let found = LEVELS[level].iter().find(|sign| rest.starts_with(**sign))?;
        let next = rest[found.len()..].chars().next();
        // `|` is no half of `||`, `<` none of `<<`, and `+=` is another sign.
        let half = match *found {
            "|" | "&" | "<" | ">" => next == found.chars().next(),
            _ => false,
        };
        let sets = next == Some('=') && SETS.contains(&format!("{found}=").as_str());
        (!half && !sets).then_some(found)
    }

    fn level(&mut self, level: usize) -> Result<i64, String> {
        if level == LEVELS.len() {
            return self.power();
        }
        let mut value = self.level(level + 1)?;
        while let Some(sign) = self.sign(level) {
            self.eat(sign);
            let idle = (sign == "||" && value != 0) || (sign == "&&" && value == 0);
            let right = self.unless(idle, |sum| sum.level(level + 1))?;
            value = self.join(sign, value, right)?;
        }
        Ok(value)
    }

    fn join(&self, sign: &str, left: i64, right: i64) -> Result<i64, String> {
        if matches!(sign, "/" | "%") && right == 0 {
            return if self.idle > 0 {
                Ok(0)
            } else {
                self.error("division by 0")
            };
        }
        let shift = (right & 63) as u32;
        Ok(match sign {
            "||" => i64::from(left != 0 || right != 0),
            "&&" => i64::from(left != 0 && right != 0),
            "|" => left | right,
            "^" => left ^ right,
            "&" => left & right,
            "==" => i64::from(left == right),
            "!=" => i64::from(left != right),
            "<=" => i64::from(left <= right),
            ">=" => i64::from(left >= right),
            "<" => i64::from(left < right),
            ">" => i64::from(left > right),
            "<<" => left.wrapping_shl(shift),
            ">>" => left.wrapping_shr(shift),
            "+" => left.wrapping_add(right),
            "-" => left.wrapping_sub(right),
            "*" => left.wrapping_mul(right),
            "/" => left.wrapping_div(right),
            _ => left.wrapping_rem(right),
        })
    }

    fn power(&mut self) -> Result<i64, String> {
        let base = self.single()?;
        if !self.eat("**") {
            return Ok(base);
        }
        let times = self.power()?;
        match u32::try_from(times) {
            Ok(times) => Ok(base.wrapping_pow(times)),
            Err(_) => self.error("exponent less than 0"),
        }
    }

    /// One number, with what stands right before and behind it.
    fn single(&mut self) -> Result<i64, String> {
        self.deeper(Self::one_single)
    }

    fn one_single(&mut self) -> Result<i64, String> {
        for (sign, step) in [("++", 1), ("--", -1)] {
            let from = self.at;
            if self.eat(sign) {
                if let Some(name) = self.name() {
                    let value = self.look_up(name)?.wrapping_add(step);
                    self.set(name, value);
                    return Ok(value);
                }
                self.at = from;
            }
        }
        if self.eat("!") {
            return Ok(i64::from(self.single()? == 0));
        }
        if self.eat("~") {
            return Ok(!self.single()?);
        }
        if self.eat("-") {
            return Ok(self.single()?.wrapping_neg());
        }
        if self.eat("+") {
            return self.single();
        }
        if self.eat("(") {
            let value = self.all()?;
            return if self.eat(")") {
                Ok(value)
            } else {
                self.error("missing `)'")
            };
        }
        if let Some(name) = self.name() {
            let value = self.look_up(name)?;
            for (sign, step) in [("++", 1), ("--", -1)] {
                if self.eat(sign) {
                    self.set(name, value.wrapping_add(step));
                }
            }
            return Ok(value);
        }
        self.number()
    }

    fn name(&mut self) -> Option<&'a str> {
        let rest = self.rest();
        let letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let length = rest.find(|sign| !letter(sign)).unwrap_or(rest.len());
        let name = &rest[..length];
        if name.is_empty() || name.starts_with(|letter: char| letter.is_ascii_digit()) {
            return None;
        }
        self.at += length;
        if rest[length..].starts_with('[')
            && let Some(key) = closed(&rest[length..])
        {
            self.at += key;
            self.blanks();
            return Some(&rest[..length + key]);
        }
        self.blanks();
        Some(name)
    }

    fn look_up(&mut self, name: &str) -> Result<i64, String> {
        if self.idle == 0 {
            self.names.check_set(name)?;
        }
        let value = self.names.value(name);
        let plain = value.trim();
        match plain.parse() {
            Ok(number) if !plain.starts_with('0') => Ok(number),
            _ if self.idle > 0 => Ok(0),
            _ => within(plain, self.names, self.depth + 1),
        }
    }

    fn set(&mut self, name: &str, value: i64) {
        if self.idle == 0 {
            self.names.set(name, value);
        }
    }

    /// `10`, `0x1f`, `017` or `2#101`.
    fn number(&mut self) -> Result<i64, String> {
        let rest = self.rest();
        let letter =
            |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '#' | '@' | '_');
        let length = rest.find(|sign| !letter(sign)).unwrap_or(rest.len());
        let word = &rest[..length];
        if word.is_empty() {
            return self.error("syntax error: operand expected");
        }
        let small = word.to_ascii_lowercase();
        let (base, digits) = if let Some((base, digits)) = small.split_once('#') {
            (base.parse().unwrap_or(0), digits)
        } else if let Some(digits) = small.strip_prefix("0x") {
            (16, digits)
        } else if small.len() > 1 && small.starts_with('0') {
            (8, &small[1..])
        } else {
            (10, &small[..])
        };
        if !(2..=36).contains(&base) {
            return self.error("invalid arithmetic base");
        }
        let mut value: i64 = 0;
        for digit in digits.chars() {
            let Some(digit) = digit.to_digit(base) else {
                return self.error("value too great for base");
            };
            value = value
                .wrapping_mul(i64::from(base))
                .wrapping_add(i64::from(digit));
        }
        self.at += length;
        self.blanks();
        Ok(value)
    }
}
