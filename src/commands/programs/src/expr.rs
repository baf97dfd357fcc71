//! `expr`: numbers and texts, counted and compared.

use std::cmp::Ordering;

use super::{Work, shown, text::Regex};

/// Parentheses within each other, at most.
const DEPTH_MAX: usize = 200;

/// What is left to read.
struct ExprParser<'a> {
    words: &'a [Vec<u8>],
    /// The word that was read last, for complaints.
    last: Vec<u8>,
    depth: usize,
}

/// `expr EXPRESSION`: 0 if it is neither empty nor 0, and 1 if it is.
pub(super) fn expr(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let words = args.strip_prefix(&[b"--".to_vec()][..]).unwrap_or(args);
    if words.is_empty() {
        work.misused("expr", "missing operand");
        return 2;
    }
    let mut reader = ExprParser {
        words,
        last: Vec::new(),
        depth: 0,
    };
    let value = reader
        .level(0)
        .and_then(|value| match reader.words.first() {
            Some(word) => Err(format!(
                "syntax error: unexpected argument ‘{}’",
                shown(word)
            )),
            None => Ok(value),
        });
    match value {
        Ok(value) => {
            work.out.extend_from_slice(&value);
            work.out.push(b'\n');
            u8::from(is_nothing(&value))
        }
        Err(text) => {
            work.complain("expr", &text);
            2
        }
    }
}

type Value = Result<Vec<u8>, String>;

fn number(value: &[u8]) -> Option<i128> {
    let digits = value.strip_prefix(b"-").unwrap_or(value);
    let plain = !digits.is_empty() && digits.iter().all(u8::is_ascii_digit);
    shown(value).parse().ok().filter(|_| plain)
}

fn is_nothing(value: &[u8]) -> bool {
    value.is_empty() || number(value) == Some(0)
}

/// The operators, those that bind least first.
const LEVELS: [&[&str]; 6] = [
    &["|"],
    &["&"],
    &["<", "<=", "=", "==", "!=", ">=", ">"],
    &["+", "-"],
    &["*", "/", "%"],
    &[":"],
];

impl ExprParser<'_> {
    fn next(&mut self) -> Value {
        let Some((first, rest)) = self.words.split_first() else {
            let last = shown(&self.last);
            return Err(format!("syntax error: missing argument after ‘{last}’"));
        };
        self.words = rest;
        self.last.clone_from(first);
        Ok(first.clone())
    }

    fn level(&mut self, level: usize) -> Value {
        let Some(operators) = LEVELS.get(level) else {
            return self.one();
        };
        let mut value = self.level(level + 1)?;
        while let Some(word) = self.words.first() {
            let Some(operator) = operators
                .iter()
                .find(|operator| operator.as_bytes() == word)
            else {
                break;
            };
            self.next()?;
            let other = self.level(level + 1)?;
            value = joined(operator, value, other)?;
        }
        Ok(value)
    }

    fn one(&mut self) -> Value {
        let word = self.next()?;
        match word.as_slice() {
            b"(" => {
                self.depth += 1;
                if self.depth > DEPTH_MAX {
                    return Err("syntax error: too many parentheses".to_owned());
                }
                let value = self.level(0)?;
                self.depth -= 1;
                let last = shown(&self.last);
                match self.words.first() {
                    Some(word) if word == b")" => self.next().map(|_| value),
                    Some(word) => {
                        let word = shown(word);
                        Err(format!("syntax error: expecting ')' instead of ‘{word}’"))
                    }
                    None => Err(format!("syntax error: expecting ')' after ‘{last}’")),
                }
            }
            b")" => Err("syntax error: unexpected ')'".to_owned()),
            b"+" => self.next(),
            b"length" => {
                let text = self.one()?;
                Ok(shown(&text).chars().count().to_string().into_bytes())
            }
            b"match" => {
                let text = self.one()?;
                let pattern = self.one()?;
                matched(&text, &pattern)
            }
            b"index" => {
                let (text, signs) = (shown(&self.one()?), shown(&self.one()?));
                let at = text.chars().position(|letter| signs.contains(letter));
                Ok(at.map_or(0, |at| at + 1).to_string().into_bytes())
            }
            b"substr" => {
                let text = shown(&self.one()?);
                let (from, count) = (number(&self.one()?), number(&self.one()?));
                let place =
                    |number: Option<i128>| usize::try_from(number.unwrap_or(0)).unwrap_or(0);
                let (from, count) = (place(from), place(count));
                let part = text.chars().skip(from.saturating_sub(1)).take(count);
                Ok(if from == 0 {
                    Vec::new()
                } else {
                    part.collect::<String>().into_bytes()
                })
            }
            _ => Ok(word),
        }
    }
}

fn joined(operator: &str, one: Vec<u8>, other: Vec<u8>) -> Value {
    let answer = |holds: bool| Ok(u8::from(holds).to_string().into_bytes());
    let order = || match (number(&one), number(&other)) {
        (Some(one), Some(other)) => one.cmp(&other),
        _ => one.cmp(&other),
    };
    let zero = b"0".to_vec();
    match operator {
        "|" if !is_nothing(&one) => return Ok(one),
        "|" => return Ok(if is_nothing(&other) { zero } else { other }),
        "&" if is_nothing(&one) || is_nothing(&other) => return Ok(zero),
        "&" => return Ok(one),
        "<" => return answer(order() == Ordering::Less),
        "<=" => return answer(order() != Ordering::Greater),
        "=" | "==" => return answer(order() == Ordering::Equal),
        "!=" => return answer(order() != Ordering::Equal),
        ">=" => return answer(order() != Ordering::Less),
        ">" => return answer(order() == Ordering::Greater),
        ":" => return matched(&one, &other),
        _ => {}
    }
    let (Some(one), Some(other)) = (number(&one), number(&other)) else {
        return Err("non-integer argument".to_owned());
    };
    if other == 0 && (operator == "/" || operator == "%") {
        return Err("division by zero".to_owned());
    }
    let value = match operator {
        "+" => one.checked_add(other),
        "-" => one.checked_sub(other),
        "*" => one.checked_mul(other),
        "/" => one.checked_div(other),
        _ => one.checked_rem(other),
    };
    let value = value.ok_or_else(|| "Numerical result out of range".to_owned())?;
    Ok(value.to_string().into_bytes())
}

/// What the first group took of a text that begins so, or how much fits.
fn matched(text: &[u8], pattern: &[u8]) -> Value {
    let regex = Regex::basic(pattern).map_err(|_| "Invalid regular expression".to_owned())?;
    let found = regex.find(text, 0).filter(|(from, _)| *from == 0);
    let grouped = pattern.windows(2).any(|bytes| bytes == b"\\(");
    let Some((from, to)) = found else {
        return Ok(if grouped { Vec::new() } else { b"0".to_vec() });
    };
    if grouped {
        let group = regex.groups(text, (from, to)).into_iter().nth(1).flatten();
        return Ok(group.map_or_else(Vec::new, |group| text[group].to_vec()));
    }
    Ok(shown(&text[from..to])
        .chars()
        .count()
        .to_string()
        .into_bytes())
}
