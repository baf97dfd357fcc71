//! Formats sizes, counts, percentages and dates for display.

pub use units::golang::format_size;

/// Formats a number with thousands separators, such as `1,878`.
pub fn format_count(number: u64) -> String {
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

/// Formats `part` as a percentage of `whole`. A nonzero share below one percent appears as `< 1 %`,
/// never as zero.
pub fn format_percent(part: u64, whole: u64) -> String {
    let thousandths = u128::from(part) * 1000 / u128::from(whole.max(1));
    match (part, thousandths) {
        (0, _) => "0 %".to_owned(),
        (_, 0..10) => "< 1 %".to_owned(),
        (_, thousandths) => format!("{} %", (thousandths + 5) / 10),
    }
}

/// Formats Unix seconds as a UTC date and time, such as `2026-03-10 20:01:42`.
pub fn moment(seconds: u64) -> String {
    let (day, second) = (seconds / 86_400, seconds % 86_400);
    let (year, month, date) = units::date::date_from_days(day.cast_signed());
    let (hour, minute, second) = (second / 3600, second / 60 % 60, second % 60);
    format!("{year}-{month:02}-{date:02} {hour:02}:{minute:02}:{second:02}")
}

/// Formats a size, prefixed with `≈` unless it is `exact`.
pub fn format_estimated_size(bytes: u64, exact: bool) -> String {
    let size = format_size(bytes);
    if exact { size } else { format!("≈ {size}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_get_thousands_separators_and_percentages_are_rounded() {
        let counts = [0, 12, 123, 1_878, 325_000, 1_000_000].map(format_count);
        assert_eq!(counts, ["0", "12", "123", "1,878", "325,000", "1,000,000"]);
        let shares = [(0, 5), (1, 1_000), (41, 100), (2, 3), (5, 5), (0, 0)];
        let shares = shares.map(|(part, whole)| format_percent(part, whole));
        assert_eq!(shares, ["0 %", "< 1 %", "41 %", "67 %", "100 %", "0 %"]);
    }

    #[test]
    fn timestamps_are_formatted_as_utc_dates() {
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
