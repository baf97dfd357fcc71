//! Reads sed's `s`: what comes instead, and its flags.

use super::{
    Action,
    change::{Part, Replacement},
    read::{Parsed, SedParser},
};
use crate::text::regex::Regex;

impl SedParser<'_> {
    /// What `s` writes instead.
    fn parts(&mut self, sign: u8) -> Parsed<Vec<Part>> {
        const OPEN: &str = "unterminated `s' command";
        let (mut by, mut text) = (Vec::new(), Vec::new());
        loop {
            let byte = self.next().ok_or(OPEN)?;
            if byte == sign {
                break;
            }
            let part = match byte {
                b'&' => Some(Part::Group(0)),
                b'\\' => match self.next().ok_or(OPEN)? {
                    digit @ b'0'..=b'9' => Some(Part::Group(usize::from(digit - b'0'))),
                    letter @ (b'U' | b'L' | b'u' | b'l' | b'E') => Some(Part::Case(letter)),
                    next => {
                        text.push(self.escaped(next));
                        None
                    }
                },
                _ => {
                    text.push(byte);
                    None
                }
            };
            if let Some(part) = part {
                by.push(Part::Text(std::mem::take(&mut text)));
                by.push(part);
            }
        }
        by.push(Part::Text(text));
        Ok(by)
    }

    /// The byte that an escape means.
    fn escaped(&mut self, letter: u8) -> u8 {
        let (base, most) = match letter {
            b'x' => (16, 2),
            b'o' => (8, 3),
            b'd' => (10, 3),
            b'n' => return b'\n',
            b't' => return b'\t',
            b'r' => return b'\r',
            b'f' => return 12,
            b'v' => return 11,
            b'a' => return 7,
            b'c' => {
                return self
                    .next()
                    .map_or(letter, |byte| byte.to_ascii_uppercase() ^ 64);
            }
            _ => return letter,
        };
        let digits = self.text[self.at..].iter().take(most);
        let digits = digits.map_while(|digit| char::from(*digit).to_digit(base));
        let (value, count) = digits.fold((0, 0), |all, number| (all.0 * base + number, all.1 + 1));
        self.at += count;
        if count == 0 { letter } else { value as u8 }
    }

    pub(super) fn substitute(&mut self) -> Parsed<Action> {
        const OPEN: &str = "unterminated `s' command";
        let sign = self.next().ok_or(OPEN)?;
        let pattern = self.until(sign, true).ok_or(OPEN)?;
        let by = self.parts(sign)?;
        let (mut nth, mut all, mut prints) = (1, false, 0);
        let (mut folds, mut many, mut file) = (false, false, None);
        while let Some(flag) = self.peek() {
            match flag {
                b'g' => all = true,
                b'p' => prints += 1,
                b'i' | b'I' => folds = true,
                b'm' | b'M' => many = true,
                b'0'..=b'9' => {
                    nth = self.number().unwrap_or(1);
                    if nth == 0 {
                        return Err("number option to `s' command may not be zero");
                    }
                    continue;
                }
                b'w' => {
                    self.at += 1;
                    file = Some(self.line());
                    break;
                }
                b' ' | b'\t' | b'\n' | b';' | b'}' | b'#' => break,
                _ => {
                    self.at += 1;
                    return Err("unknown option to `s'");
                }
            }
            self.at += 1;
        }
        let regex = self.regex(&pattern, folds, many)?;
        let groups = regex.as_ref().map_or(9, Regex::count);
        for part in &by {
            if let Part::Group(group) = part
                && *group > groups
            {
                self.group = *group;
                return Err("invalid reference \\NUMBER on `s' command's RHS");
            }
        }
        Ok(Action::Substitute(Box::new(Replacement {
            regex,
            by,
            nth,
            all,
            prints,
            file,
        })))
    }
}
