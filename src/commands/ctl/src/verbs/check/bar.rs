//! The progress bar of the checks (`cheggaaa/pb`, with the characters `Bom !`): counters, percents
//! and the time left, each state after a carriage return. A terminal also gets the bar itself. It
//! must not know what is counted.

use units::Micros;

/// How often it is drawn.
pub(super) const EVERY: Micros = Micros::from_ms(200);

/// The columns of a terminal. The page's are as many as fit, and no command may depend on that.
pub(super) const COLUMNS: usize = 80;

/// A bar; all times are from its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bar {
    pub(super) total: u64,
    /// Columns to fill; none without a terminal.
    pub(super) columns: usize,
    drawn: u64,
    /// When it was first drawn with the number it has.
    since: Micros,
}

impl Bar {
    pub(super) const fn new(total: u64) -> Self {
        Self {
            total,
            columns: 0,
            drawn: 0,
            since: Micros::ZERO,
        }
    }

    /// The bar at `now`.
    pub(super) fn draw(&mut self, now: Micros, current: u64) -> String {
        if self.drawn != current {
            self.drawn = current;
            self.since = now;
        }
        let mut time = String::new();
        if let Some(each) = self.since.0.checked_div(current) {
            let whole = each * self.total.saturating_sub(current);
            let left = whole.saturating_sub(now.since(self.since).0) / 1_000_000;
            if left > 0 {
                time = format!(" {:02}m{:02}s", left / 60, left % 60);
            }
        }
        self.line(current, &time)
    }

    /// The bar at its end, with the time it took.
    pub(super) fn finish(self, now: Micros, current: u64) -> String {
        let seconds = now.0 / 1_000_000;
        let minutes = match seconds / 60 {
            0 => String::new(),
            minutes => format!("{minutes}m"),
        };
        let time = format!(" {minutes}{}s", seconds % 60);
        self.line(current, &time) + "\n"
    }

    fn line(self, current: u64, time: &str) -> String {
        let Self { total, columns, .. } = self;
        let hundredths = (current * 20_000 + total) / (2 * total.max(1));
        let (whole, part) = (hundredths / 100, hundredths % 100);
        let counters = format!(" {current} / {total} ");
        let rest = format!(" {whole:>3}.{part:02}%{time}");
        let room = columns.saturating_sub(counters.len() + 2 + rest.len());
        let bar = match room {
            0 => String::new(),
            room => stripe(current, total, room),
        };
        let line = counters + &bar + &rest;
        format!("\r{line:<columns$}")
    }
}

/// The bar itself, `room` columns between its ends.
fn stripe(current: u64, total: u64, room: usize) -> String {
    let full = (current * room as u64).div_ceil(total.max(1)) as usize;
    let head = match full {
        0 => String::new(),
        full if full < room => "o".repeat(full - 1) + "m",
        _ => "o".repeat(room),
    };
    format!("B{head:<room$}!")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn looks_as_the_real_one_did() {
        let mut bar = Bar::new(60);
        let table = [
            (0, 0, "\r 0 / 60    0.00%"),
            (1_000, 1, "\r 1 / 60    1.67% 00m59s"),
            (1_200, 1, "\r 1 / 60    1.67% 00m58s"),
            (2_000, 2, "\r 2 / 60    3.33% 00m58s"),
            (50_000, 50, "\r 50 / 60   83.33% 00m10s"),
            (59_000, 59, "\r 59 / 60   98.33% 00m01s"),
            (59_200, 59, "\r 59 / 60   98.33%"),
        ];
        for (ms, current, wanted) in table {
            assert_eq!(bar.draw(Micros::from_ms(ms), current), wanted);
        }
        let end = bar.finish(Micros::from_secs(60), 60);
        assert_eq!(end, "\r 60 / 60  100.00% 1m0s\n");
        let mut bar = Bar::new(10_000);
        let first = bar.draw(Micros::from_ms(200), 1_785);
        assert_eq!(first, "\r 1785 / 10000   17.85%");
        let end = bar.finish(Micros::from_ms(1_080), 10_000);
        assert_eq!(end, "\r 10000 / 10000  100.00% 1s\n");
    }

    #[test]
    fn fills_a_terminal_as_the_real_one_did() {
        let table = [
            (60, 0, "", " 0 / 60 B", "!   0.00%"),
            (60, 1, " 00m59s", " 1 / 60 Bm", "!   1.67% 00m59s"),
            (60, 10, " 00m50s", " 10 / 60 Boooooooom", "!  16.67% 00m50s"),
            (60, 59, "", "ooom ", "!  98.33%"),
            (60, 59, " 00m01s", "ooo", "!  98.33% 00m01s"),
            (60, 60, " 1m0s", "ooo", "! 100.00% 1m0s"),
            (
                10_000,
                448,
                " 00m04s",
                " 448 / 10000 Boom",
                "!   4.48% 00m04s",
            ),
            (10_000, 9_139, "", "oooom    ", "!  91.39%"),
        ];
        for (total, current, time, before, after) in table {
            let mut bar = Bar::new(total);
            bar.columns = COLUMNS;
            let line = bar.line(current, time);
            let (head, tail) = line.split_at(line.find('!').unwrap_or_default());
            assert_eq!((line.len(), tail), (1 + COLUMNS, after), "{line}");
            let head = head.trim_start_matches('\r');
            let fits = match before.strip_prefix('o') {
                Some(_) => head.ends_with(before),
                None => head.trim_end() == before,
            };
            assert!(fits, "{line}");
        }
    }
}
