//! The words behind `find`'s paths, read as an expression.

use super::{Amount, Expression, Test, Walk};
use crate::{Work, moments, reason, rights, shown};

/// Parentheses and `!` within each other, at most.
const DEPTH_MAX: usize = 100;

/// What is left to read, and what was read of the walk.
struct FindParser<'a, 'b, 'c> {
    work: &'a Work<'b>,
    words: &'c [Vec<u8>],
    walk: Walk,
    /// Something is done with what is found: it is not printed by itself.
    acts: bool,
    depth: usize,
}

/// Reads an expression; the error is find's.
pub(super) fn read(work: &Work<'_>, words: &[Vec<u8>]) -> Result<(Expression, Walk), String> {
    let mut reader = FindParser {
        work,
        words,
        walk: Walk::default(),
        acts: false,
        depth: 0,
    };
    let mut rule = if words.is_empty() {
        Expression::Test(Test::Is(true))
    } else {
        reader.or("-o")?
    };
    if !reader.words.is_empty() {
        return Err("you have too many ')'".to_owned());
    }
    if !reader.acts {
        rule = Expression::And(vec![rule, Expression::Test(Test::Print(b'\n'))]);
    }
    Ok((rule, reader.walk))
}

/// The next word of `-o` and its like.
fn is_or(word: &[u8]) -> bool {
    word == b"-o" || word == b"-or"
}

fn is_and(word: &[u8]) -> bool {
    word == b"-a" || word == b"-and"
}

impl FindParser<'_, '_, '_> {
    fn next(&mut self) -> Option<Vec<u8>> {
        let (first, rest) = self.words.split_first()?;
        self.words = rest;
        Some(first.clone())
    }

    fn peek(&self) -> &[u8] {
        self.words.first().map_or(&[], Vec::as_slice)
    }

    /// Rules of which one is enough; `before` is what stands before the first.
    fn or(&mut self, before: &str) -> Result<Expression, String> {
        let mut rules = vec![self.and(before)?];
        while is_or(self.peek()) {
            let word = shown(&self.next().unwrap_or_default());
            rules.push(self.and(&word)?);
        }
        Ok(Expression::Or(rules))
    }

    fn and(&mut self, before: &str) -> Result<Expression, String> {
        let mut rules = vec![self.primary(before)?];
        while !self.words.is_empty() && self.peek() != b")" && !is_or(self.peek()) {
            let word = if is_and(self.peek()) {
                shown(&self.next().unwrap_or_default())
            } else {
                String::new()
            };
            rules.push(self.primary(&word)?);
        }
        Ok(Expression::And(rules))
    }

    fn primary(&mut self, before: &str) -> Result<Expression, String> {
        if self.depth > DEPTH_MAX {
            return Err("invalid expression".to_owned());
        }
        let Some(word) = self.next() else {
            return Err(format!("expected an expression after '{before}'"));
        };
        match word.as_slice() {
            b"(" => {
                if self.peek() == b")" {
                    let text = "invalid expression; empty parentheses are not allowed.";
                    return Err(text.to_owned());
                }
                self.depth += 1;
                let inner = self.or("(")?;
                self.depth -= 1;
                match self.next() {
                    Some(_) => Ok(inner),
                    None => Err(
                        "invalid expression; I was expecting to find a ')' somewhere but \
                                 did not see one."
                            .to_owned(),
                    ),
                }
            }
            b"!" | b"-not" => {
                self.depth += 1;
                let rule = self.primary(&shown(&word))?;
                self.depth -= 1;
                Ok(Expression::Not(Box::new(rule)))
            }
            b")" => Err("you have too many ')'".to_owned()),
            word if is_or(word) || is_and(word) => Err(format!(
                "invalid expression; you have used a binary operator '{}' with nothing before it.",
                shown(word)
            )),
            word => self.test(&shown(word)).map(Expression::Test),
        }
    }

    fn value(&mut self, name: &str) -> Result<Vec<u8>, String> {
        let value = self.next();
        value.ok_or_else(|| format!("missing argument to `{name}'"))
    }

    fn test(&mut self, name: &str) -> Result<Test, String> {
        Ok(match name {
            "-name" | "-iname" => Test::Name {
                pattern: self.value(name)?,
                folds: name == "-iname",
            },
            "-path" | "-wholename" | "-ipath" => Test::Path {
                pattern: self.value(name)?,
                folds: name == "-ipath",
            },
            "-type" => Test::Kind(kinds(&self.value(name)?)?),
            "-mtime" => Test::Days(self.amount(name)?),
            "-mmin" => Test::Minutes(self.amount(name)?),
            "-newer" => {
                let path = self.value(name)?;
                let changed = self.work.files.changed(&path);
                let why = |error| format!("‘{}’: {}", shown(&path), reason(error));
                Test::Newer(changed.map_err(why)?)
            }
            "-newermt" => {
                let text = shown(&self.value(name)?);
                let read = moments::read(&text, self.work.files.clock());
                Test::Newer(read.ok_or_else(|| {
                    format!("I cannot figure out how to interpret ‘{text}’ as a date or time")
                })?)
            }
            "-size" => size(&self.value(name)?)?,
            "-empty" => Test::Empty,
            "-perm" => mode(&self.value(name)?)?,
            "-executable" => Test::Rights(b'/', 0o111),
            "-true" => Test::Is(true),
            "-false" => Test::Is(false),
            "-maxdepth" => {
                self.walk.most = Some(self.depth_of(name)?);
                Test::Is(true)
            }
            "-mindepth" => {
                self.walk.least = self.depth_of(name)?;
                Test::Is(true)
            }
            "-depth" => {
                self.walk.inside_out = true;
                Test::Is(true)
            }
            "-prune" => Test::Prune,
            _ => return self.action(name),
        })
    }

    /// What is done with a place.
    fn action(&mut self, name: &str) -> Result<Test, String> {
        self.acts = true;
        Ok(match name {
            "-print" => Test::Print(b'\n'),
            "-print0" => Test::Print(0),
            "-printf" => Test::Tell(self.value(name)?),
            "-quit" => Test::Quit,
            "-delete" => {
                self.walk.inside_out = true;
                Test::Delete
            }
            "-exec" => self.run()?,
            _ => return Err(format!("unknown predicate `{name}'")),
        })
    }

    /// The words of a command up to a `;`, or to a `+` right behind `{}`.
    fn run(&mut self) -> Result<Test, String> {
        let missing = || "missing argument to `-exec'".to_owned();
        let mut words: Vec<Vec<u8>> = Vec::new();
        loop {
            let word = self.next().ok_or_else(missing)?;
            let once = word == b"+" && words.last().is_some_and(|word| word == b"{}");
            if word != b";" && !once {
                words.push(word);
                continue;
            }
            if words.is_empty() {
                return Err("invalid argument `;' to `-exec'".to_owned());
            }
            if once {
                words.pop();
                if words
                    .iter()
                    .any(|word| word.windows(2).any(|bytes| bytes == b"{}"))
                {
                    let text = "Only one instance of {} is supported with -exec ... +";
                    return Err(text.to_owned());
                }
            }
            let places = Vec::new();
            return Ok(Test::Run {
                words,
                once,
                places,
            });
        }
    }

    fn depth_of(&mut self, name: &str) -> Result<usize, String> {
        let text = shown(&self.value(name)?);
        text.parse().map_err(|_| {
            format!("Expected a positive decimal integer argument to {name}, but got ‘{text}’")
        })
    }

    fn amount(&mut self, name: &str) -> Result<Amount, String> {
        let text = self.value(name)?;
        let (sign, digits) = signed(&text);
        let count = shown(digits).parse();
        let count = count.map_err(|_| format!("invalid argument `{}' to `{name}'", shown(&text)));
        Ok(Amount {
            sign,
            count: count?,
        })
    }
}

fn signed(text: &[u8]) -> (u8, &[u8]) {
    match text.split_first() {
        Some((sign @ (b'+' | b'-'), rest)) => (*sign, rest),
        _ => (b'=', text),
    }
}

/// `f`, `d` or `f,d`; of other kinds there are none.
fn kinds(text: &[u8]) -> Result<Vec<u8>, String> {
    if text.is_empty() {
        return Err("Arguments to -type should contain at least one letter".to_owned());
    }
    let mut letters = Vec::new();
    for part in text.split(|byte| *byte == b',') {
        match part {
            [letter] if b"bcdpflsD".contains(letter) => letters.push(*letter),
            [letter, _, ..] if b"bcdpflsD".contains(letter) => {
                let text = "Must separate multiple arguments to -type using: ','";
                return Err(text.to_owned());
            }
            other => return Err(format!("Unknown argument to -type: {}", shown(other))),
        }
    }
    Ok(letters)
}

fn size(text: &[u8]) -> Result<Test, String> {
    if text.is_empty() {
        return Err("invalid null argument to -size".to_owned());
    }
    let (sign, rest) = signed(text);
    let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let unit = match &rest[digits..] {
        b"" | b"b" => 512,
        b"c" => 1,
        b"w" => 2,
        b"k" => 1 << 10,
        b"M" => 1 << 20,
        b"G" => 1 << 30,
        _ => 0,
    };
    let count = shown(&rest[..digits]).parse();
    match count {
        Ok(count) if unit > 0 => Ok(Test::Size(Amount { sign, count }, unit)),
        _ => {
            let last = text.last().map_or_else(String::new, |byte| shown(&[*byte]));
            Err(format!("invalid -size type `{last}'"))
        }
    }
}

fn mode(text: &[u8]) -> Result<Test, String> {
    let (sign, rest) = match text.split_first() {
        Some((sign @ (b'-' | b'/'), rest)) => (*sign, rest),
        _ => (b'=', text),
    };
    let rights = rights::changed(0, rest, false);
    let rights = rights.ok_or_else(|| format!("invalid mode ‘{}’", shown(text)))?;
    Ok(Test::Rights(sign, rights))
}
