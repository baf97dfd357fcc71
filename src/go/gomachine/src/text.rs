//! Texts: what the library's Go would need tables for, or many steps.

use super::{Machine, Stop, value::Value};

/// The one character that another becomes, if it becomes one.
fn turned(letter: char, upper: bool) -> char {
    let (mut up, mut low) = (letter.to_uppercase(), letter.to_lowercase());
    let one = if upper {
        (up.next(), up.next())
    } else {
        (low.next(), low.next())
    };
    match one {
        (Some(other), None) => other,
        _ => letter,
    }
}

impl Machine {
    /// `find(text, part, last)`: where a part stands in a text, the first or the last; else -1.
    pub(super) fn find(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let (Value::Text(text), Value::Text(part)) = (&arguments[0], &arguments[1]) else {
            return Ok(());
        };
        let last = arguments[2].truth();
        let found = match &part[..] {
            [] if last => Some(text.len()),
            [] => Some(0),
            [byte] if last => text.iter().rposition(|other| other == byte),
            [byte] => text.iter().position(|other| other == byte),
            part if last => text.windows(part.len()).rposition(|own| own == part),
            part => text.windows(part.len()).position(|own| own == part),
        };
        self.push(Value::Int(found.map_or(-1, |found| found as i64)));
        Ok(())
    }

    /// `inCase(text, upper)`: the text in capitals, or without any.
    pub(super) fn in_case(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let Value::Text(text) = &arguments[0] else {
            return Ok(());
        };
        let upper = arguments[1].truth();
        let text = String::from_utf8_lossy(text);
        let text: String = text.chars().map(|letter| turned(letter, upper)).collect();
        self.push(Value::text(&text));
        Ok(())
    }

    /// `class(letter)`: a letter 1, a number 2, a capital 4, a small one 8, a blank 16, a control
    /// 32.
    pub(super) fn class(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let letter = u32::try_from(arguments[0].int())
            .ok()
            .and_then(char::from_u32);
        let class = letter.map_or(0, |letter| {
            let is = [
                letter.is_alphabetic() && !letter.is_numeric(),
                letter.is_numeric(),
                letter.is_uppercase(),
                letter.is_lowercase(),
                letter.is_whitespace(),
                letter.is_control(),
            ];
            let bits = is.iter().enumerate();
            bits.map(|(bit, is)| i64::from(*is) << bit).sum()
        });
        self.push(Value::Int(class));
        Ok(())
    }
}
