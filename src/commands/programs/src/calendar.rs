//! Calendar arithmetic, `strftime` and `strptime`, for `date`, awk and jq. The time zone is always
//! UTC. This module must not read a clock.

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

/// The number of seconds in a day.
pub const SECONDS_PER_DAY: i64 = 86_400;

/// A calendar date and time of day in UTC. `month` counts from 1, and `weekday` counts from 0 for
/// Sunday.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub year: i64,
    pub month: i64,
    pub day: i64,
    pub hour: i64,
    pub minute: i64,
    pub second: i64,
    pub weekday: i64,
    /// The day of the year, counting from 0.
    pub day_of_year: i64,
}

/// Returns the number of days from 1970-01-01 to a date. An out-of-range month or day carries over
/// into the next year or month.
pub const fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    units::date::days_from_date(year, month, day)
}

impl Moment {
    /// Creates a moment from a year, month, day, hour, minute and second. `weekday` and
    /// `day_of_year` are left at 0.
    pub const fn from_parts(parts: [i64; 6]) -> Self {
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

    /// Converts seconds since the Unix epoch to a calendar date and time.
    pub const fn from_unix(seconds: i64) -> Self {
        let (days_since, time) = (
            seconds.div_euclid(SECONDS_PER_DAY),
            seconds.rem_euclid(SECONDS_PER_DAY),
        );
        let (year, month, day) = units::date::date_from_days(days_since);
        Self {
            year,
            month,
            day,
            hour: time / 3_600,
            minute: time / 60 % 60,
            second: time % 60,
            weekday: (days_since + 4).rem_euclid(7),
            day_of_year: days_since - days_since_epoch(year, 1, 1),
        }
    }

    pub const fn unix_seconds(&self) -> i64 {
        let days = days_since_epoch(self.year, self.month, self.day);
        days * SECONDS_PER_DAY + self.hour * 3_600 + self.minute * 60 + self.second
    }

    /// Returns the ISO 8601 week number and the year that the week belongs to.
    const fn iso_week(&self) -> (i64, i64) {
        let thursday = self.day_of_year + 3 - (self.weekday + 6) % 7;
        if thursday < 0 {
            let before = days_since_epoch(self.year, 1, 1) - days_since_epoch(self.year - 1, 1, 1);
            return ((thursday + before) / 7 + 1, self.year - 1);
        }
        let length = days_since_epoch(self.year + 1, 1, 1) - days_since_epoch(self.year, 1, 1);
        if thursday >= length {
            return (1, self.year + 1);
        }
        (thursday / 7 + 1, self.year)
    }
}

/// The flags and width of one `strftime` conversion.
#[derive(Clone, Copy, Default)]
struct FormatSpec {
    /// The padding flag: `-` for no padding, `_` for spaces or `0` for zeros.
    pad: Option<char>,
    upper: bool,
    swap_case: bool,
    width: Option<usize>,
}

impl FormatSpec {
    fn format_number(self, value: i64, width: usize, pad: char) -> String {
        let pad = self.pad.unwrap_or(pad);
        let width = self.width.unwrap_or(if pad == '-' { 0 } else { width });
        if pad == '_' || pad == ' ' {
            return format!("{value:width$}");
        }
        format!("{value:0width$}")
    }

    fn format_text(self, text: String) -> String {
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

/// Formats a Unix time as glibc's `strftime` and GNU `date` do.
pub fn strftime(format: &str, seconds: i64, nanos: u32) -> String {
    let moment = Moment::from_unix(seconds);
    let (mut text, mut rest) = (String::new(), format);
    while let Some(at) = rest.find('%') {
        text.push_str(&rest[..at]);
        let after_percent = &rest[at + 1..];
        let (mut spec, mut length) = (FormatSpec::default(), 0);
        for character in after_percent.chars() {
            match character {
                '-' | '_' => spec.pad = Some(character),
                '0' if spec.width.is_none() => spec.pad = Some(character),
                '^' => spec.upper = true,
                '#' => spec.swap_case = true,
                '+' if length == 0 && after_percent.len() > 1 => {}
                '0'..='9' => {
                    let digit = character as usize - '0' as usize;
                    let width = spec.width.unwrap_or(0) * 10 + digit;
                    spec.width = Some(width.min(crate::limit::DIRECTIVE_WIDTH_MAX));
                }
                _ => break,
            }
            length += 1;
        }
        // The `E` and `O` modifiers select a locale's alternative calendar or digits. No locale
        // here has those, so skip them.
        let has_modifier = after_percent[length..].starts_with(['E', 'O']);
        let colons =
            after_percent[length..].len() - after_percent[length..].trim_start_matches(':').len();
        length += usize::from(has_modifier && after_percent.len() > length + 1) + colons;
        let Some(conversion) = after_percent[length..].chars().next() else {
            text.push_str(&rest[at..]);
            return text;
        };
        let end = at + 1 + length + conversion.len_utf8();
        match format_conversion(conversion, spec, colons, &moment, seconds, nanos) {
            Some(part) => text.push_str(&part),
            None => text.push_str(&rest[at..end]),
        }
        rest = &rest[end..];
    }
    text.push_str(rest);
    text
}

fn format_conversion(
    conversion: char,
    spec: FormatSpec,
    colons: usize,
    moment: &Moment,
    seconds: i64,
    nanos: u32,
) -> Option<String> {
    let zero_padded = |value: i64| spec.format_number(value, 2, '0');
    let space_padded = |value: i64| spec.format_number(value, 2, '_');
    let hour_12 = (moment.hour + 11) % 12 + 1;
    let expand = |format: &str| Some(spec.format_text(strftime(format, seconds, nanos)));
    Some(match conversion {
        _ if colons > 0 && conversion != 'z' => return None,
        's' => spec.format_number(seconds, 1, '0'),
        'Y' => spec.format_number(moment.year, 1, '0'),
        'C' => zero_padded(moment.year.div_euclid(100)),
        'y' => zero_padded(moment.year.rem_euclid(100)),
        'G' => spec.format_number(moment.iso_week().1, 1, '0'),
        'g' => zero_padded(moment.iso_week().1.rem_euclid(100)),
        'V' => zero_padded(moment.iso_week().0),
        'U' => zero_padded((moment.day_of_year + 7 - moment.weekday) / 7),
        'W' => zero_padded((moment.day_of_year + 7 - (moment.weekday + 6) % 7) / 7),
        'q' => spec.format_number((moment.month + 2) / 3, 1, '0'),
        'm' => zero_padded(moment.month),
        'd' => zero_padded(moment.day),
        'e' => space_padded(moment.day),
        'H' => zero_padded(moment.hour),
        'I' => zero_padded(hour_12),
        'k' => space_padded(moment.hour),
        'l' => space_padded(hour_12),
        'M' => zero_padded(moment.minute),
        'S' => zero_padded(moment.second),
        'F' => return expand("%Y-%m-%d"),
        'T' | 'X' => return expand("%H:%M:%S"),
        'R' => return expand("%H:%M"),
        'r' => return expand("%I:%M:%S %p"),
        'D' | 'x' => return expand("%m/%d/%y"),
        'c' => return expand("%a %b %e %H:%M:%S %Y"),
        _ => return format_other_conversion(conversion, spec, colons, moment, nanos),
    })
}

/// Formats the `strftime` conversions that `format_conversion` doesn't handle itself, such as month
/// and weekday names, time zones and nanoseconds. Returns `None` for an unknown conversion.
fn format_other_conversion(
    conversion: char,
    spec: FormatSpec,
    colons: usize,
    moment: &Moment,
    nanos: u32,
) -> Option<String> {
    let name = |name: &str, length: usize| {
        let text = name[..length.min(name.len())].to_owned();
        spec.format_text(if spec.swap_case {
            text.to_uppercase()
        } else {
            text
        })
    };
    let day = DAYS[moment.weekday as usize];
    let month = MONTHS[moment.month as usize - 1];
    Some(match conversion {
        'p' | 'P' => {
            let text = if moment.hour < 12 { "AM" } else { "PM" };
            let lower = (conversion == 'P') != spec.swap_case;
            spec.format_text(if lower {
                text.to_lowercase()
            } else {
                text.to_owned()
            })
        }
        'N' => {
            let text = format!("{nanos:09}");
            let width = spec.width.unwrap_or(9);
            let digits = &text[..width.min(9)];
            match spec.pad {
                Some('-') => digits.trim_end_matches('0').to_owned(),
                _ => format!("{digits:0<width$}"),
            }
        }
        'j' => spec.format_number(moment.day_of_year + 1, 3, '0'),
        'a' => name(day, 3),
        'A' => name(day, 9),
        'b' | 'h' => name(month, 3),
        'B' => name(month, 9),
        'u' => spec.format_number((moment.weekday + 6) % 7 + 1, 1, '0'),
        'w' => spec.format_number(moment.weekday, 1, '0'),
        'Z' => spec.format_text(if spec.swap_case { "utc" } else { "UTC" }.to_owned()),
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

/// Finds the month or weekday name that `text` starts with, in full or as three letters, ignoring
/// case. Returns its index in `names` and the matched length.
pub fn match_month_or_weekday_name(names: &[&str], text: &str) -> Option<(usize, usize)> {
    let has_prefix = |name: &str| {
        let head = text.as_bytes().get(..name.len());
        head.is_some_and(|head| head.eq_ignore_ascii_case(name.as_bytes()))
    };
    names.iter().enumerate().find_map(|(index, name)| {
        let found = [name.len(), name.len().min(3)]
            .into_iter()
            .find(|length| has_prefix(&name[..*length]));
        Some((index, found?))
    })
}

/// Parses a date and time as C's `strptime` does. Returns `None` unless all of `text` matches
/// `format`.
pub fn strptime(text: &str, format: &str) -> Option<Moment> {
    let mut moment = Moment::from_parts([1900, 1, 0, 0, 0, 0]);
    let rest = parse_date_fields_into(&mut moment, text, format)?;
    rest.is_empty().then_some(moment)
}

/// Returns the text after a time zone such as `Z` or `+01:00`. The zone's offset is ignored.
fn skip_zone(text: &str) -> Option<&str> {
    if let Some(rest) = text.strip_prefix('Z') {
        return Some(rest);
    }
    let digits = text.strip_prefix(['+', '-'])?.replace(':', "");
    digits.get(..4)?.parse::<u32>().ok()?;
    let colon = usize::from(text.as_bytes().get(3) == Some(&b':'));
    text.get(5 + colon..)
}

fn parse_date_fields_into<'a>(moment: &mut Moment, text: &'a str, format: &str) -> Option<&'a str> {
    let (mut rest, mut format_chars) = (text, format.chars());
    while let Some(conversion) = format_chars.next() {
        if conversion.is_whitespace() {
            rest = rest.trim_start();
            continue;
        }
        if conversion != '%' {
            rest = rest.strip_prefix(conversion)?;
            continue;
        }
        let conversion = format_chars.next()?;
        let mut number = |max_digits: usize, range: std::ops::RangeInclusive<i64>| -> Option<i64> {
            rest = rest.trim_start();
            let digits = rest
                .bytes()
                .take(max_digits)
                .take_while(u8::is_ascii_digit)
                .count();
            let value = rest[..digits].parse().ok()?;
            rest = &rest[digits..];
            range.contains(&value).then_some(value)
        };
        match conversion {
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
            's' => *moment = Moment::from_unix(number(18, 0..=i64::MAX)?),
            'p' => {
                let half = match_month_or_weekday_name(&["AM", "PM"], rest)?;
                moment.hour += 12 * half.0 as i64;
                rest = &rest[half.1..];
            }
            'a' | 'A' => {
                let (day, length) = match_month_or_weekday_name(&DAYS, rest)?;
                (moment.weekday, rest) = (day as i64, &rest[length..]);
            }
            'b' | 'B' | 'h' => {
                let (month, length) = match_month_or_weekday_name(&MONTHS, rest)?;
                (moment.month, rest) = (month as i64 + 1, &rest[length..]);
            }
            'Z' => {
                rest = rest.trim_start_matches(|character: char| character.is_ascii_alphabetic());
            }
            'z' => rest = skip_zone(rest)?,
            'n' | 't' => rest = rest.trim_start(),
            '%' => rest = rest.strip_prefix('%')?,
            'T' => rest = parse_date_fields_into(moment, rest, "%H:%M:%S")?,
            'R' => rest = parse_date_fields_into(moment, rest, "%H:%M")?,
            'F' => rest = parse_date_fields_into(moment, rest, "%Y-%m-%d")?,
            'D' => rest = parse_date_fields_into(moment, rest, "%m/%d/%y")?,
            'c' => rest = parse_date_fields_into(moment, rest, "%a %b %e %H:%M:%S %Y")?,
            _ => return None,
        }
    }
    Some(rest)
}

#[cfg(test)]
mod tests {
    use super::strptime;

    #[test]
    fn strptime_parses_am_and_pm_and_rejects_other_text() {
        let hour = |text| strptime(text, "%I %p").map(|moment| moment.hour);
        assert_eq!(
            ["03 AM", "03 PM", "03 XM"].map(hour),
            [Some(3), Some(15), None]
        );
    }
}
