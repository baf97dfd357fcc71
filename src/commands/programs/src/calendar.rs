//! Days, months and the forms in which moments are written: for `date`, and for awk's and jq's
//! functions. The zone is UTC. It must not know what time it is.

pub const DAYS: [&str; 7] = [
    "Sunday",
    "Monday",
    "Tuesday",
    "Wednesday",
    "Thursday",
    "Friday",
    "Saturday",
];

pub const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

/// Seconds of a day.
pub const DAY: i64 = 86_400;

/// Columns that a form may ask for.
const WIDTH_MAX: usize = 1_000;

/// What a calendar and a clock show. Months count from 1, days of the week from Sunday, 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub year: i64,
    pub month: i64,
    pub day: i64,
    pub hour: i64,
    pub minute: i64,
    pub second: i64,
    pub weekday: i64,
    /// From 0.
    pub day_of_year: i64,
}

/// The days from 1970 to a date; months and days beyond their end go on in the next.
pub const fn days(year: i64, month: i64, day: i64) -> i64 {
    let year = year + (month - 1).div_euclid(12);
    let month = (month - 1).rem_euclid(12) + 1;
    // The year begins in March, so that its odd day is the last.
    let year = year - (month <= 2) as i64;
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    let of_era = year.rem_euclid(400);
    let leaps = of_era / 4 - of_era / 100;
    year.div_euclid(400) * 146_097 + of_era * 365 + leaps + of_year - 719_468
}

impl Moment {
    /// Year, month, day, hour, minute and second, without what follows from them.
    pub const fn of(parts: [i64; 6]) -> Self {
        let [year, month, day, hour, minute, second] = parts;
        Self {
            year,
            month,
            day,
            hour,
            minute,
            second,
            weekday: 0,
            day_of_year: 0,
        }
    }

    /// So many seconds after 1970 began.
    pub const fn at(seconds: i64) -> Self {
        let (days_since, time) = (seconds.div_euclid(DAY), seconds.rem_euclid(DAY));
        let shifted = days_since + 719_468;
        let (era, of_era) = (shifted.div_euclid(146_097), shifted.rem_euclid(146_097));
        let year = (of_era - of_era / 1_460 + of_era / 36_524 - of_era / 146_096) / 365;
        let of_year = of_era - (365 * year + year / 4 - year / 100);
        let month = (5 * of_year + 2) / 153;
        let day = of_year - (153 * month + 2) / 5 + 1;
        let month = if month < 10 { month + 3 } else { month - 9 };
        let year = year + era * 400 + (month <= 2) as i64;
        Self {
            year,
            month,
            day,
            hour: time / 3_600,
            minute: time / 60 % 60,
            second: time % 60,
            weekday: (days_since + 4).rem_euclid(7),
            day_of_year: days_since - days(year, 1, 1),
        }
    }

    pub const fn seconds(&self) -> i64 {
        let days = days(self.year, self.month, self.day);
        days * DAY + self.hour * 3_600 + self.minute * 60 + self.second
    }

    /// The week of ISO 8601, and its year.
    const fn week(&self) -> (i64, i64) {
        let thursday = self.day_of_year + 3 - (self.weekday + 6) % 7;
        if thursday < 0 {
            let before = days(self.year, 1, 1) - days(self.year - 1, 1, 1);
            return ((thursday + before) / 7 + 1, self.year - 1);
        }
        let length = days(self.year + 1, 1, 1) - days(self.year, 1, 1);
        if thursday >= length {
            return (1, self.year + 1);
        }
        (thursday / 7 + 1, self.year)
    }
}

/// How one sign is to be written.
#[derive(Clone, Copy, Default)]
struct Form {
    /// `-`, `_` or `0`.
    pad: Option<char>,
    upper: bool,
    turned: bool,
    width: Option<usize>,
}

impl Form {
    fn number(self, value: i64, width: usize, pad: char) -> String {
        let pad = self.pad.unwrap_or(pad);
        let width = self.width.unwrap_or(if pad == '-' { 0 } else { width });
        if pad == '_' || pad == ' ' {
            return format!("{value:width$}");
        }
        format!("{value:0width$}")
    }

    fn text(self, text: String) -> String {
        let text = if self.upper {
            text.to_uppercase()
        } else {
            text
        };
        let missing = self.width.unwrap_or(0).saturating_sub(text.chars().count());
        let pad = if self.pad == Some('0') { "0" } else { " " };
        pad.repeat(missing) + &text
    }
}

/// Writes a moment as `strftime` of GNU's C library does, and `date`.
pub fn written(format: &str, seconds: i64, nanos: u32) -> String {
    let moment = Moment::at(seconds);
    let (mut text, mut rest) = (String::new(), format);
    while let Some(at) = rest.find('%') {
        text.push_str(&rest[..at]);
        let behind = &rest[at + 1..];
        let (mut form, mut length) = (Form::default(), 0);
        for letter in behind.chars() {
            match letter {
                '-' | '_' => form.pad = Some(letter),
                '0' if form.width.is_none() => form.pad = Some(letter),
                '^' => form.upper = true,
                '#' => form.turned = true,
                '+' if length == 0 && behind.len() > 1 => {}
                '0'..='9' => {
                    let digit = letter as usize - '0' as usize;
                    let width = form.width.unwrap_or(0) * 10 + digit;
                    form.width = Some(width.min(WIDTH_MAX));
                }
                _ => break,
            }
            length += 1;
        }
        // `%Ey` and `%Od` mean other calendars, which no locale here has.
        let other = behind[length..].starts_with(['E', 'O']);
        let colons = behind[length..].len() - behind[length..].trim_start_matches(':').len();
        length += usize::from(other && behind.len() > length + 1) + colons;
        let Some(sign) = behind[length..].chars().next() else {
            text.push_str(&rest[at..]);
            return text;
        };
        let end = at + 1 + length + sign.len_utf8();
        match one(sign, form, colons, &moment, seconds, nanos) {
            Some(part) => text.push_str(&part),
            None => text.push_str(&rest[at..end]),
        }
        rest = &rest[end..];
    }
    text.push_str(rest);
    text
}

fn one(
    sign: char,
    form: Form,
    colons: usize,
    moment: &Moment,
    seconds: i64,
    nanos: u32,
) -> Option<String> {
    let two = |value: i64| form.number(value, 2, '0');
    let blank = |value: i64| form.number(value, 2, '_');
    let twelve = (moment.hour + 11) % 12 + 1;
    let whole = |format: &str| Some(form.text(written(format, seconds, nanos)));
    Some(match sign {
        _ if colons > 0 && sign != 'z' => return None,
        's' => form.number(seconds, 1, '0'),
        'Y' => form.number(moment.year, 1, '0'),
        'C' => two(moment.year.div_euclid(100)),
        'y' => two(moment.year.rem_euclid(100)),
        'G' => form.number(moment.week().1, 1, '0'),
        'g' => two(moment.week().1.rem_euclid(100)),
        'V' => two(moment.week().0),
        'U' => two((moment.day_of_year + 7 - moment.weekday) / 7),
        'W' => two((moment.day_of_year + 7 - (moment.weekday + 6) % 7) / 7),
        'q' => form.number((moment.month + 2) / 3, 1, '0'),
        'm' => two(moment.month),
        'd' => two(moment.day),
        'e' => blank(moment.day),
        'H' => two(moment.hour),
        'I' => two(twelve),
        'k' => blank(moment.hour),
        'l' => blank(twelve),
        'M' => two(moment.minute),
        'S' => two(moment.second),
        'F' => return whole("%Y-%m-%d"),
        'T' | 'X' => return whole("%H:%M:%S"),
        'R' => return whole("%H:%M"),
        'r' => return whole("%I:%M:%S %p"),
        'D' | 'x' => return whole("%m/%d/%y"),
        'c' => return whole("%a %b %e %H:%M:%S %Y"),
        _ => return named_part(sign, form, colons, moment, nanos),
    })
}

/// Names, zones and parts of a second.
fn named_part(
    sign: char,
    form: Form,
    colons: usize,
    moment: &Moment,
    nanos: u32,
) -> Option<String> {
    let name = |name: &str, length: usize| {
        let text = name[..length.min(name.len())].to_owned();
        form.text(if form.turned {
            text.to_uppercase()
        } else {
            text
        })
    };
    let day = DAYS[moment.weekday as usize];
    let month = MONTHS[moment.month as usize - 1];
    Some(match sign {
        'p' | 'P' => {
            let text = if moment.hour < 12 { "AM" } else { "PM" };
            let lower = (sign == 'P') != form.turned;
            form.text(if lower {
                text.to_lowercase()
            } else {
                text.to_owned()
            })
        }
        'N' => {
            let text = format!("{nanos:09}");
            let width = form.width.unwrap_or(9);
            let kept = &text[..width.min(9)];
            match form.pad {
                Some('-') => kept.trim_end_matches('0').to_owned(),
                _ => format!("{kept:0<width$}"),
            }
        }
        'j' => form.number(moment.day_of_year + 1, 3, '0'),
        'a' => name(day, 3),
        'A' => name(day, 9),
        'b' | 'h' => name(month, 3),
        'B' => name(month, 9),
        'u' => form.number((moment.weekday + 6) % 7 + 1, 1, '0'),
        'w' => form.number(moment.weekday, 1, '0'),
        'Z' => form.text(if form.turned { "utc" } else { "UTC" }.to_owned()),
        'z' => match colons {
            0 => "+0000",
            1 => "+00:00",
            2 => "+00:00:00",
            _ => "+00",
        }
        .to_owned(),
        'n' => "\n".to_owned(),
        't' => "\t".to_owned(),
        '%' => "%".to_owned(),
        _ => return None,
    })
}

/// The month or day that a text begins with, by its whole name or three letters; and their length.
pub fn named(names: &[&str], text: &str) -> Option<(usize, usize)> {
    let begins = |name: &str| {
        let head = text.as_bytes().get(..name.len());
        head.is_some_and(|head| head.eq_ignore_ascii_case(name.as_bytes()))
    };
    names.iter().enumerate().find_map(|(place, name)| {
        let found = [name.len(), 3]
            .into_iter()
            .find(|length| begins(&name[..*length]));
        Some((place, found?))
    })
}

/// Reads a moment as C's `strptime` does.
pub fn read(text: &str, format: &str) -> Option<Moment> {
    let mut moment = Moment::of([1900, 1, 0, 0, 0, 0]);
    let rest = read_into(&mut moment, text, format)?;
    rest.is_empty().then_some(moment)
}

/// What stands behind `Z` or `+01:00`, which change nothing.
fn behind_zone(text: &str) -> Option<&str> {
    if let Some(rest) = text.strip_prefix('Z') {
        return Some(rest);
    }
    let digits = text.strip_prefix(['+', '-'])?.replace(':', "");
    digits.get(..4)?.parse::<u32>().ok()?;
    let colon = usize::from(text.as_bytes().get(3) == Some(&b':'));
    text.get(5 + colon..)
}

fn read_into<'a>(moment: &mut Moment, text: &'a str, format: &str) -> Option<&'a str> {
    let (mut rest, mut signs) = (text, format.chars());
    while let Some(sign) = signs.next() {
        if sign.is_whitespace() {
            rest = rest.trim_start();
            continue;
        }
        if sign != '%' {
            rest = rest.strip_prefix(sign)?;
            continue;
        }
        let sign = signs.next()?;
        let mut number = |most: usize, range: std::ops::RangeInclusive<i64>| -> Option<i64> {
            rest = rest.trim_start();
            let digits = rest
                .bytes()
                .take(most)
                .take_while(u8::is_ascii_digit)
                .count();
            let value = rest[..digits].parse().ok()?;
            rest = &rest[digits..];
            range.contains(&value).then_some(value)
        };
        match sign {
            'Y' => moment.year = number(4, 0..=9_999)?,
            'm' => moment.month = number(2, 1..=12)?,
            'd' | 'e' => moment.day = number(2, 1..=31)?,
            'H' | 'k' => moment.hour = number(2, 0..=23)?,
            'I' | 'l' => moment.hour = number(2, 1..=12)? % 12,
            'M' => moment.minute = number(2, 0..=59)?,
            'S' => moment.second = number(2, 0..=61)?,
            'j' => moment.day_of_year = number(3, 1..=366)? - 1,
            'y' => {
                let year = number(2, 0..=99)?;
                moment.year = if year < 69 {
                    2_000 + year
                } else {
                    1_900 + year
                };
            }
            's' => *moment = Moment::at(number(18, 0..=i64::MAX)?),
            'p' => {
                let half = named(&["AM ", "PM "].map(|text| &text[..2]), rest)?;
                moment.hour += 12 * half.0 as i64;
                rest = &rest[half.1..];
            }
            'a' | 'A' => {
                let (day, length) = named(&DAYS, rest)?;
                (moment.weekday, rest) = (day as i64, &rest[length..]);
            }
            'b' | 'B' | 'h' => {
                let (month, length) = named(&MONTHS, rest)?;
                (moment.month, rest) = (month as i64 + 1, &rest[length..]);
            }
            'Z' => rest = rest.trim_start_matches(|letter: char| letter.is_ascii_alphabetic()),
            'z' => rest = behind_zone(rest)?,
            'n' | 't' => rest = rest.trim_start(),
            '%' => rest = rest.strip_prefix('%')?,
            'T' => rest = read_into(moment, rest, "%H:%M:%S")?,
            'R' => rest = read_into(moment, rest, "%H:%M")?,
            'F' => rest = read_into(moment, rest, "%Y-%m-%d")?,
            'D' => rest = read_into(moment, rest, "%m/%d/%y")?,
            'c' => rest = read_into(moment, rest, "%a %b %e %H:%M:%S %Y")?,
            _ => return None,
        }
    }
    Some(rest)
}
