//! Parses human-readable dates such as `2024-01-31 10:20`, `next monday` and `3 days ago`. As in
//! GNU's tools, the items may come in any order.

use crate::calendar::{
    DAYS, MONTHS, Moment, SECONDS_PER_DAY, days_since_epoch, match_month_or_weekday_name,
};

/// A Unix time, as whole seconds and nanoseconds.
type Timestamp = (i64, u32);

/// The items parsed from a date string so far.
#[derive(Default)]
struct DateItems {
    date: Option<(i64, i64, i64)>,
    /// The time of day, as hours, minutes, seconds and nanoseconds.
    time: Option<(i64, i64, i64, u32)>,
    /// The time zone offset, in seconds east of UTC.
    zone_offset: Option<i64>,
    /// A weekday item such as `next monday`: the ordinal (0 if there is none) and the weekday (0
    /// for Sunday).
    weekday: Option<(i64, i64)>,
    /// The total of the relative years in the date string, such as -2 for `2 years ago`. The next
    /// three fields do the same for months, days and seconds.
    years: i64,
    months: i64,
    days: i64,
    seconds: i64,
    shift: bool,
    /// The most recent relative offset, such as `3 days`, which is kept so that a following `ago`
    /// can negate it.
    last_shift: Option<(i64, Unit)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    Years,
    Months,
    Days,
    Seconds,
}

/// Parses a unit name as a multiple of a base unit. For example, `week` is 7 days.
fn parse_unit(word: &str) -> Option<(i64, Unit)> {
    Some(match word.strip_suffix('s').unwrap_or(word) {
        "year" => (1, Unit::Years),
        "month" => (1, Unit::Months),
        "fortnight" => (14, Unit::Days),
        "week" => (7, Unit::Days),
        "day" => (1, Unit::Days),
        "hour" => (3_600, Unit::Seconds),
        "minute" | "min" => (60, Unit::Seconds),
        "second" | "sec" => (1, Unit::Seconds),
        _ => return None,
    })
}

fn parse_ordinal(word: &str) -> Option<i64> {
    const NAMES: [&str; 13] = [
        "this", "next", "", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth",
        "tenth", "eleventh", "twelfth",
    ];
    match word {
        "last" => Some(-1),
        "first" => Some(1),
        _ => {
            let found = NAMES
                .iter()
                .position(|name| *name == word && !word.is_empty());
            found.map(|index| index as i64)
        }
    }
}

/// Returns the offset of a named time zone, in seconds east of UTC.
fn zone_offset(word: &str) -> Option<i64> {
    // A single letter is a military time zone: A is one hour east, and N is one hour west.
    if let [letter @ b'a'..=b'y'] = word.as_bytes() {
        let index = i64::from(letter - b'a') + 1;
        let hours = match letter {
            b'a'..=b'i' => index,
            b'j' => 0,
            b'k'..=b'm' => index - 1,
            _ => 13 - index,
        };
        return Some(hours * 3_600);
    }
    let hours = match word {
        "utc" | "gmt" | "z" | "ut" | "wet" => 0,
        "est" | "cdt" => -5,
        "edt" => -4,
        "cst" | "mdt" => -6,
        "mst" | "pdt" => -7,
        "pst" => -8,
        "bst" | "cet" | "met" | "west" => 1,
        "cest" | "eet" | "sast" => 2,
        "eest" | "msk" => 3,
        "jst" => 9,
        _ => return None,
    };
    Some(hours * 3_600)
}

impl DateItems {
    fn shift(&mut self, count: i64, unit: (i64, Unit)) -> Option<()> {
        let amount = count.checked_mul(unit.0)?;
        let part = match unit.1 {
            Unit::Years => &mut self.years,
            Unit::Months => &mut self.months,
            Unit::Days => &mut self.days,
            Unit::Seconds => &mut self.seconds,
        };
        *part = part.checked_add(amount)?;
        (self.shift, self.last_shift) = (true, Some((amount, unit.1)));
        Some(())
    }

    /// Combines the parsed items into a timestamp, taking missing ones from `now` where needed.
    /// Returns `None` if the date is invalid or out of range.
    fn to_timestamp(&self, now: Timestamp) -> Option<Timestamp> {
        let zone = self.zone_offset.unwrap_or(0);
        let base = Moment::from_unix(now.0);
        let (year, month, day) = self.date.unwrap_or((base.year, base.month, base.day));
        // Year 0 means that no year was given, so use the current one.
        let year = if year == 0 { base.year } else { year };
        let whole = days_since_epoch(year, month, day);
        if Moment::from_unix(whole * SECONDS_PER_DAY).day != day || !(1..=12).contains(&month) {
            return None;
        }
        let keeps_time = self.shift && self.date.is_none() && self.weekday.is_none();
        let nothing = self.date.is_none() && self.weekday.is_none() && self.zone_offset.is_none();
        let (hour, minute, second, nanos) = match self.time {
            Some(time) => time,
            None if keeps_time || nothing && self.shift => {
                (base.hour, base.minute, base.second, now.1)
            }
            None => (0, 0, 0, 0),
        };
        let mut day = day;
        if let Some((count, target)) = self.weekday.filter(|_| self.date.is_none()) {
            let current = Moment::from_unix(whole * SECONDS_PER_DAY).weekday;
            let ahead = i64::from(count > 0 && current != target);
            day = day.checked_add((target - current + 7) % 7 + 7 * (count - ahead))?;
        }
        const FAR: i64 = 1 << 31;
        let in_range = |number: i64| Some(number).filter(|number| number.abs() < FAR);
        let (year, month) = (
            in_range(year + in_range(self.years)?)?,
            in_range(month + in_range(self.months)?)?,
        );
        let whole = days_since_epoch(year, month, in_range(day + in_range(self.days)?)?);
        let time = hour * 3_600 + minute * 60 + second - zone;
        let seconds = (whole * SECONDS_PER_DAY + time).checked_add(self.seconds)?;
        Some((seconds, nanos))
    }
}

struct DateParser<'a> {
    rest: &'a str,
    items: DateItems,
}

/// Parses a date string relative to `now`. Returns `None` if the string is invalid.
pub(crate) fn parse_timestamp(text: &str, now: Timestamp) -> Option<Timestamp> {
    let text = text.trim().to_lowercase();
    if let Some(seconds) = text.strip_prefix('@') {
        let (whole, fraction) = seconds.split_once('.').unwrap_or((seconds, ""));
        return Some((whole.parse().ok()?, parse_nanos(fraction)?));
    }
    let mut parser = DateParser {
        rest: &text,
        items: DateItems::default(),
    };
    while !parser.skip_separators().is_empty() {
        parser.parse_item()?;
    }
    if text.is_empty() {
        parser.items.time = Some((0, 0, 0, 0));
    }
    parser.items.to_timestamp(now)
}

/// Converts the digits after a decimal point to nanoseconds.
fn parse_nanos(digits: &str) -> Option<u32> {
    let is_digits = digits.bytes().all(|byte| byte.is_ascii_digit());
    let text = format!("{digits:0<9}");
    is_digits.then(|| text[..9].parse().unwrap_or_default())
}

impl<'a> DateParser<'a> {
    /// Skips whitespace and commas, and returns the remaining input.
    fn skip_separators(&mut self) -> &'a str {
        self.rest = self.rest.trim_start_matches([' ', '\t', '\n', ',']);
        self.rest
    }

    fn eat(&mut self, expected: char) -> bool {
        let rest = self.rest.strip_prefix(expected);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    /// Consumes a run of digits and returns its value and the number of digits.
    fn take_number(&mut self) -> Option<(i64, usize)> {
        let length = self.rest.bytes().take_while(u8::is_ascii_digit).count();
        let (digits, rest) = self.rest.split_at(length);
        self.rest = rest;
        Some((digits.parse().ok()?, length))
    }

    fn take_word(&mut self) -> &'a str {
        let length = self
            .rest
            .bytes()
            .take_while(u8::is_ascii_alphabetic)
            .count();
        let (word, rest) = self.rest.split_at(length);
        self.rest = rest;
        word
    }

    fn parse_item(&mut self) -> Option<()> {
        match self.rest.as_bytes().first()? {
            b'0'..=b'9' => self.parse_numeric_item(),
            b'+' | b'-' => {
                let sign = if self.eat('-') { -1 } else { 1 };
                self.eat('+');
                self.skip_separators();
                let (count, digits) = self.take_number()?;
                // After a time of day, a signed number is a zone offset, even if a unit follows it.
                if self.items.time.is_some() && self.items.zone_offset.is_none() {
                    return self.parse_zone_offset(sign, count, digits);
                }
                self.skip_separators();
                let unit = parse_unit(self.take_word())?;
                self.items.shift(sign * count, unit)
            }
            b'a'..=b'z' => {
                let word = self.take_word();
                self.eat('.');
                self.parse_word_item(word)
            }
            _ => None,
        }
    }

    fn next_word_is_time_unit(&self) -> bool {
        let rest = self.rest.trim_start();
        let length = rest.bytes().take_while(u8::is_ascii_alphabetic).count();
        parse_unit(&rest[..length]).is_some()
    }

    /// Parses the rest of a zone offset such as `+02:00`, `+0200` or `+2`, given its sign and first
    /// number.
    fn parse_zone_offset(&mut self, sign: i64, count: i64, digits: usize) -> Option<()> {
        let (hours, minutes) = if self.eat(':') {
            (count, self.take_number()?.0)
        } else if digits <= 2 {
            (count, 0)
        } else {
            (count / 100, count % 100)
        };
        self.items.zone_offset = (hours <= 24).then(|| sign * (hours * 3_600 + minutes * 60));
        self.items.zone_offset.map(drop)
    }

    /// Parses an item that starts with a digit: a date, a time, or a relative offset such as
    /// `3 days`.
    fn parse_numeric_item(&mut self) -> Option<()> {
        let (first, digits) = self.take_number()?;
        if self.eat(':') {
            return self.parse_time(first);
        }
        let next = self.rest.as_bytes().get(1);
        if next.is_some_and(u8::is_ascii_digit) && self.eat('-') {
            let second = self.take_number()?.0;
            let day = if self.eat('-') {
                self.take_number()?.0
            } else {
                return None;
            };
            self.set_date(
                if digits <= 2 {
                    expand_two_digit_year(first)
                } else {
                    first
                },
                second,
                day,
            )?;
            // ISO 8601 puts a `T` between the date and the time.
            if self.rest.as_bytes().get(1).is_some_and(u8::is_ascii_digit) {
                self.eat('t');
            }
            return Some(());
        }
        if self.eat('/') {
            let second = self.take_number()?.0;
            if !self.eat('/') {
                let year = self.items.date.map_or(0, |date| date.0);
                return self.set_date(year, first, second);
            }
            let (third, length) = self.take_number()?;
            if digits == 4 {
                return self.set_date(first, second, third);
            }
            let year = if length <= 2 {
                expand_two_digit_year(third)
            } else {
                third
            };
            return self.set_date(year, first, second);
        }
        if self.next_word_is_time_unit() {
            self.skip_separators();
            let unit = parse_unit(self.take_word())?;
            return self.items.shift(first, unit);
        }
        self.parse_bare_number(first, digits)
    }

    /// Parses the four-digit year after a month and day. Returns 0 and consumes nothing if there is
    /// none.
    fn parse_optional_year(&mut self) -> i64 {
        let here = self.rest;
        let year = self.take_number();
        let year = year.filter(|(_, digits)| *digits == 4 && !self.rest.starts_with(':'));
        if year.is_none() {
            self.rest = here;
        }
        year.map_or(0, |year| year.0)
    }

    /// Interprets a number that has no separator or unit as a day, year, date or time, depending on
    /// its length and context.
    fn parse_bare_number(&mut self, number: i64, digits: usize) -> Option<()> {
        let rest = self.rest.trim_start_matches([' ', '-']);
        if let Some((month, length)) = match_month_or_weekday_name(&MONTHS, rest) {
            self.rest = &rest[length..];
            self.eat('.');
            self.rest = self.rest.trim_start_matches([' ', '-', ',']);
            let year = self.parse_optional_year();
            return self.set_date(year, month as i64 + 1, number);
        }
        let half = ["am", "pm"].into_iter().find(|half| rest.starts_with(half));
        if half.is_some() && digits <= 2 {
            return self.set_time(number, 0, 0, 0);
        }
        match (digits, self.items.date) {
            (4, Some((0, month, day))) => self.items.date = Some((number, month, day)),
            (5.., None) => {
                return self.set_date(number / 10_000, number / 100 % 100, number % 100);
            }
            (1 | 2, _) => return self.set_time(number, 0, 0, 0),
            (3 | 4, _) => return self.set_time(number / 100, number % 100, 0, 0),
            _ => return None,
        }
        Some(())
    }

    fn set_date(&mut self, year: i64, month: i64, day: i64) -> Option<()> {
        let is_first = self.items.date.replace((year, month, day)).is_none();
        is_first.then_some(())
    }

    /// Parses the rest of a time of day after the hour and its colon.
    fn parse_time(&mut self, hour: i64) -> Option<()> {
        let minute = self.take_number()?.0;
        let (mut second, mut nanoseconds) = (0, 0);
        if self.eat(':') {
            second = self.take_number()?.0;
            if self.eat('.') || self.eat(',') {
                let length = self.rest.bytes().take_while(u8::is_ascii_digit).count();
                nanoseconds = parse_nanos(&self.rest[..length])?;
                self.rest = &self.rest[length..];
            }
        }
        self.set_time(hour, minute, second, nanoseconds)
    }

    fn set_time(
        &mut self,
        mut hour: i64,
        minute: i64,
        second: i64,
        nanoseconds: u32,
    ) -> Option<()> {
        let rest = self.rest.trim_start();
        for (suffix, base_hour) in [("am", 0), ("pm", 12)] {
            if let Some(rest) = rest.strip_prefix(suffix) {
                if !(1..=12).contains(&hour) {
                    return None;
                }
                (hour, self.rest) = (hour % 12 + base_hour, rest);
                break;
            }
        }
        let is_valid = hour < 24 && minute < 60 && second < 60 && self.items.time.is_none();
        self.items.time = Some((hour, minute, second, nanoseconds));
        is_valid.then_some(())
    }

    fn parse_word_item(&mut self, word: &str) -> Option<()> {
        match word {
            "now" | "today" => return self.items.shift(0, (1, Unit::Seconds)),
            "tomorrow" => return self.items.shift(1, (1, Unit::Days)),
            "yesterday" => return self.items.shift(-1, (1, Unit::Days)),
            "ago" => {
                let (by, unit) = self.items.last_shift.take()?;
                return self.items.shift(-2, (by, unit));
            }
            "hence" => return self.items.last_shift.take().map(drop),
            "t" => return Some(()),
            _ => {}
        }
        let whole = |found: &(usize, usize)| found.1 == word.len() || word.len() <= 4;
        if let Some((day, _)) = match_month_or_weekday_name(&DAYS, word).filter(whole) {
            self.items.weekday = Some((0, day as i64));
            return Some(());
        }
        if let Some((month, _)) = match_month_or_weekday_name(&MONTHS, word).filter(whole) {
            self.skip_separators();
            let day = self.take_number()?.0;
            self.skip_separators();
            let year = self.parse_optional_year();
            return self.set_date(year, month as i64 + 1, day);
        }
        if let Some(count) = parse_ordinal(word) {
            self.skip_separators();
            let next = self.take_word();
            if let Some(unit) = parse_unit(next) {
                return self.items.shift(count, unit);
            }
            let day = match_month_or_weekday_name(&DAYS, next)?.0;
            self.items.weekday = Some((count, day as i64));
            return Some(());
        }
        if let Some(unit) = parse_unit(word) {
            return self.items.shift(1, unit);
        }
        let is_first = self.items.zone_offset.replace(zone_offset(word)?).is_none();
        is_first.then_some(())
    }
}

/// Expands a two-digit year to the range 1969 to 2068.
const fn expand_two_digit_year(year: i64) -> i64 {
    if year < 69 {
        2_000 + year
    } else {
        1_900 + year
    }
}
