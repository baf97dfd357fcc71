//! Formats dates for HTTP headers. This module must not read a clock.

use units::{Micros, date::date_from_days};

const WEEKDAYS_FROM_EPOCH: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];

/// Formats a Unix time as an HTTP date, such as `Fri, 18 Dec 2026 15:42:02 GMT`.
pub(crate) fn format_http_date(unix: Micros) -> String {
    let seconds = unix.as_secs();
    let (days, time_of_day) = (seconds / 86_400, seconds % 86_400);
    let weekday = WEEKDAYS_FROM_EPOCH[(days % 7) as usize];
    let (year, month, day) = date_from_days(days.cast_signed());
    let month = MONTHS[month as usize - 1];
    let (hour, minute, second) = (time_of_day / 3_600, time_of_day / 60 % 60, time_of_day % 60);
    format!("{weekday}, {day:02} {month} {year} {hour:02}:{minute:02}:{second:02} GMT")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_unix_times_as_http_dates() {
        let table = [
            (0, "Thu, 01 Jan 1970 00:00:00 GMT"),
            (951_782_400, "Tue, 29 Feb 2000 00:00:00 GMT"),
            (951_868_800, "Wed, 01 Mar 2000 00:00:00 GMT"),
            (1_735_689_599, "Tue, 31 Dec 2024 23:59:59 GMT"),
            (1_797_608_522, "Fri, 18 Dec 2026 15:42:02 GMT"),
        ];
        for (seconds, expected) in table {
            assert_eq!(format_http_date(Micros::from_secs(seconds)), expected);
        }
    }
}
