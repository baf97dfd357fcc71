//! Lines, indents and quotes as go-yaml writes them.

use serde_json::{Number, Value};

use super::{
    order::ordered,
    text::{forms, is_break, is_no_text, is_printable},
};

/// A line is broken at the first space behind this column.
const WIDTH: usize = 80;
/// Longer keys stand on a line of their own, behind `?`.
const KEY_BYTES: usize = 128;

#[derive(Debug)]
pub(super) struct Emitter {
    out: String,
    column: usize,
    /// Nothing before the first map.
    indent: Option<usize>,
    /// The last letter was a space, or its like.
    is_apart: bool,
    /// Only indents and `-` stand on this line.
    is_indented: bool,
}

impl Default for Emitter {
    fn default() -> Self {
        Self {
            out: String::new(),
            column: 0,
            indent: None,
            is_apart: true,
            is_indented: true,
        }
    }
}

/// Where a value stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Item,
    Key,
    Value,
}

impl Emitter {
    pub(super) fn whole(mut self, value: &Value) -> String {
        self.node(value, Place::Item);
        self.line();
        self.out
    }

    fn put(&mut self, letter: char) {
        self.out.push(letter);
        self.column = if is_break(letter) { 0 } else { self.column + 1 };
    }

    /// Begins a line at the indent, unless it has just begun.
    fn line(&mut self) {
        let indent = self.indent.unwrap_or(0);
        let is_there = self.column < indent || (self.column == indent && self.is_apart);
        if !self.is_indented || !is_there {
            self.put('\n');
        }
        while self.column < indent {
            self.put(' ');
        }
        (self.is_apart, self.is_indented) = (true, true);
    }

    /// A sign of YAML's own.
    fn sign(&mut self, sign: &str, wants_space: bool, keeps_indent: bool) {
        if wants_space && !self.is_apart {
            self.put(' ');
        }
        sign.chars().for_each(|letter| self.put(letter));
        self.is_apart = false;
        self.is_indented &= keeps_indent;
    }

    fn deeper(&mut self, by: usize) -> Option<usize> {
        self.indent
            .replace(self.indent.map_or(0, |indent| indent + by))
    }

    fn node(&mut self, value: &Value, place: Place) {
        match value {
            Value::Array(items) if items.is_empty() => self.sign("[]", true, false),
            Value::Object(entries) if entries.is_empty() => self.sign("{}", true, false),
            Value::Array(items) => {
                let is_flat = place == Place::Value && !self.is_indented;
                let outer = self.deeper(if is_flat { 0 } else { 2 });
                for item in items {
                    self.line();
                    self.sign("-", true, true);
                    self.node(item, Place::Item);
                }
                self.indent = outer;
            }
            Value::Object(entries) => {
                let outer = self.deeper(2);
                for key in ordered(entries.keys()) {
                    self.line();
                    self.key(key);
                    self.node(&entries[key], Place::Value);
                }
                self.indent = outer;
            }
            Value::String(text) => self.text(text, place),
            Value::Number(number) => self.plain(&written(number), place),
            Value::Bool(truth) => self.plain(&truth.to_string(), place),
            Value::Null => self.plain("null", place),
        }
    }

    fn key(&mut self, key: &str) {
        if key.len() <= KEY_BYTES && !forms(key).has_breaks {
            self.text(key, Place::Key);
            return self.sign(":", false, false);
        }
        self.sign("?", true, true);
        self.text(key, Place::Value);
        self.line();
        self.sign(":", true, true);
    }

    fn text(&mut self, text: &str, place: Place) {
        let forms = forms(text);
        let outer = self.indent;
        self.indent = Some(outer.map_or(2, |indent| indent + 2));
        if text.contains('\n') {
            match forms.block {
                true => self.block(text),
                false => self.quoted(text, place),
            }
        } else if is_no_text(text) {
            self.quoted(text, place);
        } else if forms.plain {
            self.plain(text, place);
        } else if forms.single_quoted {
            self.single_quoted(text, place);
        } else {
            self.quoted(text, place);
        }
        self.indent = outer;
    }

    /// Breaks the line at a space, if it is long.
    fn folds(&mut self, place: Place, is_second_space: bool) -> bool {
        let folds = place != Place::Key && !is_second_space && self.column > WIDTH;
        if folds {
            self.line();
        }
        folds
    }

    fn plain(&mut self, text: &str, place: Place) {
        self.sign("", true, false);
        let mut letters = text.chars().peekable();
        let mut before = 'a';
        while let Some(letter) = letters.next() {
            let may_fold = letter == ' ' && letters.peek() != Some(&' ');
            if !may_fold || !self.folds(place, before == ' ') {
                self.put(letter);
            }
            before = letter;
        }
        (self.is_apart, self.is_indented) = (false, false);
    }

    fn single_quoted(&mut self, text: &str, place: Place) {
        self.sign("'", true, false);
        let mut letters = text.chars().peekable();
        let (mut before, mut is_first, mut had_break) = ('a', true, false);
        while let Some(letter) = letters.next() {
            let next = letters.peek().copied();
            if is_break(letter) {
                self.put(letter);
                self.is_indented = true;
                had_break = true;
            } else {
                if had_break {
                    self.line();
                }
                let may_fold = letter == ' ' && !is_first && next.is_some_and(|next| next != ' ');
                if !may_fold || !self.folds(place, before == ' ') {
                    self.put(letter);
                }
                if letter == '\'' {
                    self.put('\'');
                }
                (self.is_indented, had_break) = (false, false);
            }
            (before, is_first) = (letter, false);
        }
        self.sign("'", false, false);
    }

    fn quoted(&mut self, text: &str, place: Place) {
        self.sign("\"", true, false);
        // go-yaml looks for a byte order mark at the wrong place, and then escapes all.
        let has_mark = text.starts_with('\u{feff}');
        let mut letters = text.chars().peekable();
        let (mut before, mut is_first) = ('a', true);
        while let Some(letter) = letters.next() {
            let next = letters.peek().copied();
            let is_odd = !is_printable(letter) || is_break(letter);
            if has_mark || is_odd || matches!(letter, '"' | '\\') {
                escaped(letter).chars().for_each(|letter| self.put(letter));
            } else if letter == ' '
                && !is_first
                && next.is_some()
                && self.folds(place, before == ' ')
            {
                if next == Some(' ') {
                    self.put('\\');
                }
            } else {
                self.put(letter);
            }
            (before, is_first) = (letter, false);
        }
        self.sign("\"", false, false);
    }

    /// A text of several lines as it stands.
    fn block(&mut self, text: &str) {
        self.sign("|", true, false);
        if text.starts_with(|first| first == ' ' || is_break(first)) {
            self.sign("2", false, false);
        }
        let mut ends = text.chars().rev().map(is_break);
        match (ends.next(), ends.next()) {
            (Some(true), Some(false)) => {}
            (Some(true), _) => self.sign("+", false, false),
            _ => self.sign("-", false, false),
        }
        self.put('\n');
        (self.is_apart, self.is_indented) = (true, true);
        let mut had_break = true;
        for letter in text.chars() {
            if had_break && !is_break(letter) {
                self.line();
            }
            self.put(letter);
            had_break = is_break(letter);
            self.is_indented = had_break;
        }
    }
}

fn escaped(letter: char) -> String {
    let short = match letter {
        '\0' => '0',
        '\u{7}' => 'a',
        '\u{8}' => 'b',
        '\t' => 't',
        '\n' => 'n',
        '\u{b}' => 'v',
        '\u{c}' => 'f',
        '\r' => 'r',
        '\u{1b}' => 'e',
        '"' | '\\' => letter,
        '\u{85}' => 'N',
        '\u{a0}' => '_',
        '\u{2028}' => 'L',
        '\u{2029}' => 'P',
        _ => {
            return match u32::from(letter) {
                code @ ..=0xff => format!("\\x{code:02X}"),
                code @ ..=0xffff => format!("\\u{code:04X}"),
                code => format!("\\U{code:08X}"),
            };
        }
    };
    format!("\\{short}")
}

/// A number as Go prints it that went through JSON as a float, unless it is an integer of 64 bits.
fn written(number: &Number) -> String {
    if number.is_i64() {
        return number.to_string();
    }
    let Some(float) = number.as_f64().and_then(Number::from_f64) else {
        return number.to_string();
    };
    let text = float.to_string();
    let (sign, text) = text
        .strip_prefix('-')
        .map_or(("", &text[..]), |text| ("-", text));
    let (mantissa, exponent) = text.split_once('e').unwrap_or((text, "0"));
    let (whole, part) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let all = format!("{whole}{part}");
    let digits = all.trim_start_matches('0');
    let leading = all.len() - digits.len();
    let digits = digits.trim_end_matches('0');
    if digits.is_empty() {
        return "0".to_owned();
    }
    // Where the point stands, counted from the first digit.
    let point = exponent.parse::<i64>().unwrap_or(0) + (whole.len() as i64) - (leading as i64);
    let length = digits.len() as i64;
    if point >= length && point <= 20 {
        let whole = format!("{digits}{}", "0".repeat((point - length) as usize));
        if whole.parse::<u64>().is_ok() && (sign.is_empty() || whole.parse::<i64>().is_ok()) {
            return format!("{sign}{whole}");
        }
    }
    if !(-3..=6).contains(&point) {
        return scientific(sign, digits, point - 1);
    }
    if point <= 0 {
        return format!(
            "{sign}0.{}{digits}",
            "0".repeat(point.unsigned_abs() as usize)
        );
    }
    let (whole, part) = digits.split_at(point as usize);
    format!("{sign}{whole}.{part}")
}

fn scientific(sign: &str, digits: &str, exponent: i64) -> String {
    let (first, rest) = digits.split_at(1);
    let point = if rest.is_empty() { "" } else { "." };
    let direction = if exponent < 0 { '-' } else { '+' };
    format!(
        "{sign}{first}{point}{rest}e{direction}{:02}",
        exponent.abs()
    )
}
