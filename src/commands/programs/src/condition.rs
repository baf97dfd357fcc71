//! `test` and `[`, as bash has them: a question, answered by the exit status (0 yes, 1 no, 2 not
//! understood).

use super::{Work, shown};
use units::{Entry, Files};

/// Parentheses and `!` within each other, at most.
const DEPTH_MAX: usize = 200;

/// `test EXPRESSION`.
pub(super) fn test(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    answer(work, "test", args)
}

/// `[ EXPRESSION ]`.
pub(super) fn bracket(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    match args.split_last() {
        Some((last, args)) if last == b"]" => answer(work, "[", args),
        _ => {
            work.complain("[", "missing `]'");
            2
        }
    }
}

fn answer(work: &mut Work<'_>, program: &str, args: &[Vec<u8>]) -> u8 {
    let words: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
    let question = Question {
        files: work.files,
        environment: work.environment,
    };
    match question.evaluate(&words) {
        Ok(yes) => u8::from(!yes),
        Err(text) => {
            work.complain(program, &text);
            2
        }
    }
}

struct Question<'a> {
    files: &'a Files,
    environment: &'a [(String, String)],
}

impl Question<'_> {
    /// By the number of words, as POSIX has it.
    fn evaluate(&self, words: &[&[u8]]) -> Result<bool, String> {
        match words {
            [] => Ok(false),
            [word] => Ok(!word.is_empty()),
            [b"!", rest @ ..] if rest.len() < 4 => self.evaluate(rest).map(|holds| !holds),
            [operator, operand] => self
                .unary(operator, operand)
                .ok_or_else(|| format!("{}: unary operator expected", shown(operator))),
            [left, operator, right] => match (self.binary(left, operator, right), *operator) {
                (Some(answer), _) => answer,
                (None, b"-a") => Ok(!left.is_empty() && !right.is_empty()),
                (None, b"-o") => Ok(!left.is_empty() || !right.is_empty()),
                (None, _) if *left == b"(" && *right == b")" => Ok(!operator.is_empty()),
                (None, _) => Err(format!("{}: binary operator expected", shown(operator))),
            },
            [b"(", inner @ .., b")"] if inner.len() == 2 => self.evaluate(inner),
            _ => {
                let mut rest = words;
                let yes = self.or(&mut rest, 0)?;
                if rest.is_empty() {
                    return Ok(yes);
                }
                Err("too many arguments".to_owned())
            }
        }
    }

    /// Questions joined by `-o`, and within them by `-a`.
    fn or(&self, rest: &mut &[&[u8]], depth: usize) -> Result<bool, String> {
        let mut yes = self.and(rest, depth)?;
        while let [b"-o", after @ ..] = *rest {
            *rest = after;
            yes |= self.and(rest, depth)?;
        }
        Ok(yes)
    }

    fn and(&self, rest: &mut &[&[u8]], depth: usize) -> Result<bool, String> {
        let mut yes = self.primary(rest, depth)?;
        while let [b"-a", after @ ..] = *rest {
            *rest = after;
            yes &= self.primary(rest, depth)?;
        }
        Ok(yes)
    }

    fn primary(&self, rest: &mut &[&[u8]], depth: usize) -> Result<bool, String> {
        if depth > DEPTH_MAX {
            return Err("too many arguments".to_owned());
        }
        let (yes, taken) = match *rest {
            [] => return Err("argument expected".to_owned()),
            [b"!", after @ ..] => {
                *rest = after;
                return self.primary(rest, depth + 1).map(|holds| !holds);
            }
            [b"(", after @ ..] => {
                *rest = after;
                let yes = self.or(rest, depth + 1)?;
                let [b")", after @ ..] = *rest else {
                    return Err("`)' expected".to_owned());
                };
                *rest = after;
                return Ok(yes);
            }
            [left, operator, right, ..] if self.binary(left, operator, right).is_some() => {
                let answer = self.binary(left, operator, right);
                (answer.unwrap_or(Ok(false))?, 3)
            }
            [operator, operand, ..] if self.unary(operator, operand).is_some() => {
                (self.unary(operator, operand).unwrap_or(false), 2)
            }
            [word, ..] => (!word.is_empty(), 1),
        };
        *rest = &rest[taken..];
        Ok(yes)
    }

    /// One operator before its operand.
    fn unary(&self, operator: &[u8], operand: &[u8]) -> Option<bool> {
        if operand == b"/dev/null" && operator.len() == 2 && b"ecrw".contains(&operator[1]) {
            return Some(operator[0] == b'-');
        }
        let entry = self.files.entry(operand);
        let may = |bits: u16| {
            self.files
                .rights(operand)
                .is_ok_and(|rights| rights & bits > 0)
        };
        let holds = match operator {
            b"-n" => !operand.is_empty(),
            b"-z" => operand.is_empty(),
            b"-e" | b"-a" | b"-O" | b"-G" | b"-N" => entry.is_ok(),
            b"-r" => may(0o400),
            b"-w" => may(0o200),
            b"-x" => may(0o100),
            b"-u" => may(0o4000),
            b"-g" => may(0o2000),
            b"-k" => may(0o1000),
            b"-f" => matches!(entry, Ok(Entry::File(_))),
            b"-d" => entry == Ok(Entry::Folder),
            b"-s" => match entry {
                Ok(Entry::File(bytes)) => !bytes.is_empty(),
                Ok(Entry::Folder) => true,
                Err(_) => false,
            },
            b"-v" => {
                let mut names = self.environment.iter().map(|(name, _)| name.as_bytes());
                names.any(|name| name == operand)
            }
            b"-L" | b"-h" | b"-p" | b"-S" | b"-b" | b"-c" | b"-t" | b"-o" | b"-R" => false,
            _ => return None,
        };
        Some(holds)
    }

    /// One operator between two operands.
    fn binary(&self, left: &[u8], operator: &[u8], right: &[u8]) -> Option<Result<bool, String>> {
        let numbers = |holds: fn(&i64, &i64) -> bool| {
            let both = number(left).and_then(|left| Ok((left, number(right)?)));
            Some(both.map(|(left, right)| holds(&left, &right)))
        };
        // What is not there is older than all.
        let changed = |path: &[u8]| self.files.changed(path).ok();
        match operator {
            b"=" | b"==" => Some(Ok(left == right)),
            b"!=" => Some(Ok(left != right)),
            b"<" => Some(Ok(left < right)),
            b">" => Some(Ok(left > right)),
            b"-eq" => numbers(i64::eq),
            b"-ne" => numbers(i64::ne),
            b"-lt" => numbers(i64::lt),
            b"-le" => numbers(i64::le),
            b"-gt" => numbers(i64::gt),
            b"-ge" => numbers(i64::ge),
            b"-nt" => Some(Ok(changed(left) > changed(right))),
            b"-ot" => Some(Ok(changed(left) < changed(right))),
            b"-ef" => {
                let both = self.files.exists(left) && self.files.exists(right);
                Some(Ok(both && self.files.same(left, right)))
            }
            _ => None,
        }
    }
}

fn number(word: &[u8]) -> Result<i64, String> {
    let text = shown(word);
    let parsed = text.trim().parse();
    parsed.map_err(|_| format!("{text}: integer expression expected"))
}
