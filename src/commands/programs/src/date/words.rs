//! Moments as people write them: `2024-01-31 10:20`, `next monday`, `3 days ago`. The words may
//! come in any order, as GNU's programs take them.

use crate::calendar::{DAY, DAYS, MONTHS, Moment, days, named};

/// Seconds since 1970, and nanoseconds.
type At = (i64, u32);

/// What was said, as far as it was.
#[derive(Default)]
struct Said {
    date: Option<(i64, i64, i64)>,
    /// Hours, minutes, seconds, nanoseconds.
    time: Option<(i64, i64, i64, u32)>,
    /// Seconds east of Greenwich.
    zone: Option<i64>,
    /// How many of this day of the week ahead.
    weekday: Option<(i64, i64)>,
    /// Years, months, days and seconds from then.
    years: i64,
    months: i64,
    days: i64,
    seconds: i64,
    moves: bool,
    /// The last part that moves, which `ago` turns around.
    last: Option<(i64, Unit)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    Years,
    Months,
    Days,
    Seconds,
}

/// How many of which unit one of these is.
fn unit(word: &str) -> Option<(i64, Unit)> {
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

fn ordinal(word: &str) -> Option<i64> {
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
            found.map(|place| place as i64)
        }
    }
}

/// Seconds east of Greenwich of a zone's name.
fn zone(word: &str) -> Option<i64> {
    // One letter is a zone of the sea: A is an hour east, N one west.
    if let [letter @ b'a'..=b'y'] = word.as_bytes() {
        let place = i64::from(letter - b'a') + 1;
        let hours = match letter {
            b'a'..=b'i' => place,
            b'j' => 0,
            b'k'..=b'm' => place - 1,
            _ => 13 - place,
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

impl Said {
    fn moves(&mut self, count: i64, unit: (i64, Unit)) -> Option<()> {
        let by = count.checked_mul(unit.0)?;
        let part = match unit.1 {
            Unit::Years => &mut self.years,
            Unit::Months => &mut self.months,
            Unit::Days => &mut self.days,
            Unit::Seconds => &mut self.seconds,
        };
        *part = part.checked_add(by)?;
        (self.moves, self.last) = (true, Some((by, unit.1)));
        Some(())
    }

    /// The moment that all of it means.
    fn moment(&self, now: At) -> Option<At> {
        let zone = self.zone.unwrap_or(0);
        let base = Moment::at(now.0);
        let (year, month, day) = self.date.unwrap_or((base.year, base.month, base.day));
        // Without a year it is this one.
        let year = if year == 0 { base.year } else { year };
        let whole = days(year, month, day);
        if Moment::at(whole * DAY).day != day || !(1..=12).contains(&month) {
            return None;
        }
        let keeps = self.moves && self.date.is_none() && self.weekday.is_none();
        let nothing = self.date.is_none() && self.weekday.is_none() && self.zone.is_none();
        let (hour, minute, second, nanos) = match self.time {
            Some(time) => time,
            None if keeps || nothing && self.moves => (base.hour, base.minute, base.second, now.1),
            None => (0, 0, 0, 0),
        };
        let mut day = day;
        if let Some((count, wanted)) = self.weekday.filter(|_| self.date.is_none()) {
            let is = Moment::at(whole * DAY).weekday;
            let ahead = i64::from(count > 0 && is != wanted);
            day = day.checked_add((wanted - is + 7) % 7 + 7 * (count - ahead))?;
        }
        const FAR: i64 = 1 << 31;
        let near = |number: i64| Some(number).filter(|number| number.abs() < FAR);
        let (year, month) = (
            near(year + near(self.years)?)?,
            near(month + near(self.months)?)?,
        );
        let whole = days(year, month, near(day + near(self.days)?)?);
        let time = hour * 3_600 + minute * 60 + second - zone;
        let seconds = (whole * DAY + time).checked_add(self.seconds)?;
        Some((seconds, nanos))
    }
}

struct DateParser<'a> {
    rest: &'a str,
    said: Said,
}

/// Reads a moment; none if it is none.
pub(crate) fn moment(text: &str, now: At) -> Option<At> {
    let text = text.trim().to_lowercase();
    if let Some(seconds) = text.strip_prefix('@') {
        let (whole, part) = seconds.split_once('.').unwrap_or((seconds, ""));
        return Some((whole.parse().ok()?, nanos(part)?));
    }
    let mut reader = DateParser {
        rest: &text,
        said: Said::default(),
    };
    while !reader.skip().is_empty() {
        reader.part()?;
    }
    if text.is_empty() {
        reader.said.time = Some((0, 0, 0, 0));
    }
    reader.said.moment(now)
}

/// What stands behind a point, in billionths.
fn nanos(digits: &str) -> Option<u32> {
    let plain = digits.bytes().all(|byte| byte.is_ascii_digit());
    let text = format!("{digits:0<9}");
    plain.then(|| text[..9].parse().unwrap_or_default())
}

impl<'a> DateParser<'a> {
    /// Blanks and commas mean nothing.
    fn skip(&mut self) -> &'a str {
        self.rest = self.rest.trim_start_matches([' ', '\t', '\n', ',']);
        self.rest
    }

    fn eat(&mut self, sign: char) -> bool {
        let rest = self.rest.strip_prefix(sign);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    /// Digits, and how many they are.
    fn number(&mut self) -> Option<(i64, usize)> {
        let length = self.rest.bytes().take_while(u8::is_ascii_digit).count();
        let (digits, rest) = self.rest.split_at(length);
        self.rest = rest;
        Some((digits.parse().ok()?, length))
    }

    fn word(&mut self) -> &'a str {
        let length = self
            .rest
            .bytes()
            .take_while(u8::is_ascii_alphabetic)
            .count();
        let (word, rest) = self.rest.split_at(length);
        self.rest = rest;
        word
    }

    fn part(&mut self) -> Option<()> {
        match self.rest.as_bytes().first()? {
            b'0'..=b'9' => self.numeral(),
            b'+' | b'-' => {
                let sign = if self.eat('-') { -1 } else { 1 };
                self.eat('+');
                self.skip();
                let (count, digits) = self.number()?;
                // Behind a time it is a zone, whatever follows.
                if self.said.time.is_some() && self.said.zone.is_none() {
                    return self.offset(sign, count, digits);
                }
                self.skip();
                let unit = unit(self.word())?;
                self.said.moves(sign * count, unit)
            }
            b'a'..=b'z' => {
                let word = self.word();
                self.eat('.');
                self.named(word)
            }
            _ => None,
        }
    }

    fn unit_follows(&self) -> bool {
        let rest = self.rest.trim_start();
        let length = rest.bytes().take_while(u8::is_ascii_alphabetic).count();
        unit(&rest[..length]).is_some()
    }

    /// `+02:00`, `+0200` or `+2`.
    fn offset(&mut self, sign: i64, count: i64, digits: usize) -> Option<()> {
        let (hours, minutes) = if self.eat(':') {
            (count, self.number()?.0)
        } else if digits <= 2 {
            (count, 0)
        } else {
            (count / 100, count % 100)
        };
        self.said.zone = Some(sign * (hours * 3_600 + minutes * 60)).filter(|_| hours <= 24);
        self.said.zone.map(drop)
    }

    /// What begins with digits: a date, a time, or how many.
    fn numeral(&mut self) -> Option<()> {
        let (first, digits) = self.number()?;
        if self.eat(':') {
            return self.time(first);
        }
        let next = self.rest.as_bytes().get(1);
        if next.is_some_and(u8::is_ascii_digit) && self.eat('-') {
            let second = self.number()?.0;
            let day = if self.eat('-') {
                self.number()?.0
            } else {
                return None;
            };
            self.date(
                if digits <= 2 { century(first) } else { first },
                second,
                day,
            )?;
            // `T` joins a date and its time.
            if self.rest.as_bytes().get(1).is_some_and(u8::is_ascii_digit) {
                self.eat('t');
            }
            return Some(());
        }
        if self.eat('/') {
            let second = self.number()?.0;
            if !self.eat('/') {
                let year = self.said.date.map_or(0, |date| date.0);
                return self.date(year, first, second);
            }
            let (third, length) = self.number()?;
            if digits == 4 {
                return self.date(first, second, third);
            }
            let year = if length <= 2 { century(third) } else { third };
            return self.date(year, first, second);
        }
        if self.unit_follows() {
            self.skip();
            let unit = unit(self.word())?;
            return self.said.moves(first, unit);
        }
        self.bare(first, digits)
    }

    /// The year behind a month and a day; 0 where none is named.
    fn year(&mut self) -> i64 {
        let here = self.rest;
        let year = self.number();
        let year = year.filter(|(_, digits)| *digits == 4 && !self.rest.starts_with(':'));
        if year.is_none() {
            self.rest = here;
        }
        year.map_or(0, |year| year.0)
    }

    /// A number without a sign that tells what it is.
    fn bare(&mut self, number: i64, digits: usize) -> Option<()> {
        let rest = self.rest.trim_start_matches([' ', '-']);
        if let Some((month, length)) = named(&MONTHS, rest) {
            self.rest = &rest[length..];
            self.eat('.');
            self.rest = self.rest.trim_start_matches([' ', '-', ',']);
            let year = self.year();
            return self.date(year, month as i64 + 1, number);
        }
        let half = ["am", "pm"].into_iter().find(|half| rest.starts_with(half));
        if half.is_some() && digits <= 2 {
            return self.time_of(number, 0, 0, 0);
        }
        match (digits, self.said.date) {
            (4, Some((0, month, day))) => self.said.date = Some((number, month, day)),
            (5.., None) => {
                return self.date(number / 10_000, number / 100 % 100, number % 100);
            }
            (1 | 2, _) => return self.time_of(number, 0, 0, 0),
            (3 | 4, _) => return self.time_of(number / 100, number % 100, 0, 0),
            _ => return None,
        }
        Some(())
    }

    fn date(&mut self, year: i64, month: i64, day: i64) -> Option<()> {
        let first = self.said.date.replace((year, month, day)).is_none();
        first.then_some(())
    }

    /// What stands behind `10:`.
    fn time(&mut self, hour: i64) -> Option<()> {
        let minute = self.number()?.0;
        let (mut second, mut part) = (0, 0);
        if self.eat(':') {
            second = self.number()?.0;
            if self.eat('.') || self.eat(',') {
                let length = self.rest.bytes().take_while(u8::is_ascii_digit).count();
                part = nanos(&self.rest[..length])?;
                self.rest = &self.rest[length..];
            }
        }
        self.time_of(hour, minute, second, part)
    }

    fn time_of(&mut self, mut hour: i64, minute: i64, second: i64, part: u32) -> Option<()> {
        let rest = self.rest.trim_start();
        for (half, from) in [("am", 0), ("pm", 12)] {
            if let Some(rest) = rest.strip_prefix(half) {
                if !(1..=12).contains(&hour) {
                    return None;
                }
                (hour, self.rest) = (hour % 12 + from, rest);
                break;
            }
        }
        let right = hour < 24 && minute < 60 && second < 60 && self.said.time.is_none();
        self.said.time = Some((hour, minute, second, part));
        right.then_some(())
    }

    fn named(&mut self, word: &str) -> Option<()> {
        match word {
            "now" | "today" => return self.said.moves(0, (1, Unit::Seconds)),
            "tomorrow" => return self.said.moves(1, (1, Unit::Days)),
            "yesterday" => return self.said.moves(-1, (1, Unit::Days)),
            "ago" => {
                let (by, unit) = self.said.last.take()?;
                return self.said.moves(-2, (by, unit));
            }
            "hence" => return self.said.last.take().map(drop),
            "t" => return Some(()),
            _ => {}
        }
        let whole = |found: &(usize, usize)| found.1 == word.len() || word.len() <= 4;
        if let Some((day, _)) = named(&DAYS, word).filter(whole) {
            self.said.weekday = Some((0, day as i64));
            return Some(());
        }
        if let Some((month, _)) = named(&MONTHS, word).filter(whole) {
            self.skip();
            let day = self.number()?.0;
            self.skip();
            let year = self.year();
            return self.date(year, month as i64 + 1, day);
        }
        if let Some(count) = ordinal(word) {
            self.skip();
            let next = self.word();
            if let Some(unit) = unit(next) {
                return self.said.moves(count, unit);
            }
            let day = named(&DAYS, next)?.0;
            self.said.weekday = Some((count, day as i64));
            return Some(());
        }
        if let Some(unit) = unit(word) {
            return self.said.moves(1, unit);
        }
        let first = self.said.zone.replace(zone(word)?).is_none();
        first.then_some(())
    }
}

/// A year of two digits.
const fn century(year: i64) -> i64 {
    if year < 69 {
        2_000 + year
    } else {
        1_900 + year
    }
}
