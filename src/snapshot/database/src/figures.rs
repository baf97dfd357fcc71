//! How sizes, shares and dates are written.

pub use units::golang::size;

/// A count with its thousands apart: `1,878`.
pub fn count(number: u64) -> String {
    let digits = number.to_string();
    let head = digits.len() % 3;
    let mut groups = vec![digits[..head].to_owned()];
    groups.extend(
        digits.as_bytes()[head..]
            .chunks(3)
            .map(|group| String::from_utf8_lossy(group).into_owned()),
    );
    groups.retain(|group| !group.is_empty());
    groups.join(",")
}

/// A part in percent; what is there is never 0.
pub fn percent(part: u64, whole: u64) -> String {
    let thousandths = u128::from(part) * 1000 / u128::from(whole.max(1));
    match (part, thousandths) {
        (0, _) => "0 %".to_owned(),
        (_, 0..10) => "< 1 %".to_owned(),
        (_, thousandths) => format!("{} %", (thousandths + 5) / 10),
    }
}

/// A moment of Unix time, in UTC: `2026-03-10 20:01:42`.
pub fn moment(seconds: u64) -> String {
    let (day, second) = (seconds / 86_400, seconds % 86_400);
    // Days of the calendar that begins with March of the year 0, in its spans of 400 years.
    let day = day + 719_468;
    let (era, of_era) = (day / 146_097, day % 146_097);
    let year = (of_era - of_era / 1_460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year + year / 4 - year / 100);
    let month = (5 * of_year + 2) / 153;
    let date = of_year - (153 * month + 2) / 5 + 1;
    let (month, later) = if month < 10 {
        (month + 3, 0)
    } else {
        (month - 9, 1)
    };
    let year = era * 400 + year + later;
    let (hour, minute, second) = (second / 3600, second / 60 % 60, second % 60);
    format!("{year}-{month:02}-{date:02} {hour:02}:{minute:02}:{second:02}")
}

/// A size that is known nearly, unless it is `exact`.
pub fn about(bytes: u64, exact: bool) -> String {
    let size = size(bytes);
    if exact { size } else { format!("≈ {size}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_and_shares_are_written_as_people_do() {
        let counts = [0, 12, 123, 1_878, 325_000, 1_000_000].map(count);
        assert_eq!(counts, ["0", "12", "123", "1,878", "325,000", "1,000,000"]);
        let shares = [(0, 5), (1, 1_000), (41, 100), (2, 3), (5, 5), (0, 0)];
        let shares = shares.map(|(part, whole)| percent(part, whole));
        assert_eq!(shares, ["0 %", "< 1 %", "41 %", "67 %", "100 %", "0 %"]);
    }

    #[test]
    fn moments_are_those_of_the_calendar() {
        for (seconds, text) in [
            (0, "1970-01-01 00:00:00"),
            (951_782_400, "2000-02-29 00:00:00"),
            (1_767_225_599, "2025-12-31 23:59:59"),
            (1_772_323_200, "2026-03-01 00:00:00"),
        ] {
            assert_eq!(moment(seconds), text);
        }
    }
}
