//! Geometry of the timeline: the visible time window, conversions between time and pixels, ruler
//! ticks, and the lanes that fit.

use units::Micros;

/// The height of the timeline's ruler.
pub const RULER_HEIGHT: f64 = 24.0;
/// The height of one timeline lane, which is a row that shows one kind of event.
pub const LANE_HEIGHT: f64 = 24.0;
/// The initial length of the visible window. A new cluster has settled by 1.5 s.
pub const INITIAL_SPAN: Micros = Micros::from_secs(2);
/// The length up to which the window grows automatically. After that, it scrolls.
const MAX_AUTO_SPAN: Micros = Micros::from_secs(40);
/// The shortest window, which is short enough to show a single message in flight.
const MIN_SPAN: Micros = Micros::from_ms(10);
/// The longest window: 1,000 hours.
const MAX_SPAN: Micros = Micros::from_secs(3_600_000);
/// How far across the window, in percent, the playhead (the current-time marker) may move before
/// the window grows or scrolls.
const SCROLL_THRESHOLD_PERCENT: u64 = 92;
/// The playhead's position, as a percentage of the window, after the window has grown or scrolled
/// forward.
const PLAYHEAD_REST_PERCENT: u64 = 70;

/// The range of virtual time that is visible on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeWindow {
    /// The time at the window's left edge.
    pub start: Micros,
    /// The duration that the window covers.
    pub len: Micros,
    /// Whether the window grows with the session. Zooming or panning turns this off.
    pub auto_grows: bool,
    /// Whether the window moves to keep the playhead visible.
    pub follows_playhead: bool,
}

impl Default for TimeWindow {
    fn default() -> Self {
        Self {
            start: Micros::ZERO,
            len: INITIAL_SPAN,
            auto_grows: true,
            follows_playhead: true,
        }
    }
}

/// Returns a percentage of a duration.
fn percent_of(len: Micros, percent: u64) -> Micros {
    Micros(len.0 / 100 * percent)
}

/// Rounds a number of microseconds to `Micros`, clamping negative values to 0. Times are far below
/// 2^53 microseconds, so an `f64` holds them exactly.
fn round_to_micros(value: f64) -> Micros {
    Micros(value.max(0.0).round() as u64)
}

impl TimeWindow {
    /// Returns the time at the window's right edge.
    pub fn end(self) -> Micros {
        self.start + self.len
    }

    /// Returns the x coordinate of a time on an axis of `width` pixels. It is off the axis if the
    /// time is outside the window.
    #[must_use]
    pub fn time_to_x(self, at: Micros, width: f64) -> f64 {
        (at.0 as f64 - self.start.0 as f64) * width / self.len.0.max(1) as f64
    }

    /// Returns the time at the coordinate `x` on an axis of `width` pixels.
    #[must_use]
    pub fn x_to_time(self, x: f64, width: f64) -> Micros {
        round_to_micros(self.start.0 as f64 + x * self.len.0 as f64 / width.max(1.0))
    }

    /// Returns a window from time 0 to slightly past `end`, and no shorter than `INITIAL_SPAN`.
    #[must_use]
    pub fn covering(end: Micros) -> Self {
        Self {
            len: Micros(end.0 + end.0 / 8).max(INITIAL_SPAN),
            ..Self::default()
        }
    }

    /// Returns the window resized to `percent` of its length, within `MIN_SPAN` and `MAX_SPAN`. The
    /// time `anchor` stays at the same position, unless the window would then start before time 0.
    #[must_use]
    pub fn zoomed(self, anchor: Micros, percent: u64) -> Self {
        let len = Micros(self.len.0 * percent / 100).clamp(MIN_SPAN, MAX_SPAN);
        let before = anchor.0 as f64 - self.start.0 as f64;
        let start = anchor.0 as f64 - before * len.0 as f64 / self.len.0.max(1) as f64;
        Self {
            start: round_to_micros(start),
            len,
            auto_grows: false,
            ..self
        }
    }

    /// Returns the window after dragging it by `dx` pixels. Dragging left shows later times.
    #[must_use]
    pub fn panned(self, dx: f64, width: f64) -> Self {
        let start = self.start.0 as f64 - dx * self.len.0 as f64 / width.max(1.0);
        Self {
            start: round_to_micros(start),
            auto_grows: false,
            ..self
        }
    }

    /// Whether a time is inside the window.
    #[must_use]
    pub fn contains(self, at: Micros) -> bool {
        self.start <= at && at <= self.end()
    }

    /// Returns the window, grown or scrolled if necessary to keep the playhead at `at` visible. The
    /// window moves in large steps, so that only the playhead moves in between. It is unchanged
    /// unless `follows_playhead` is set.
    #[must_use]
    pub fn scrolled_to_playhead(self, at: Micros) -> Self {
        if !self.follows_playhead {
            return self;
        }
        if at < self.start {
            let start =
                Micros(at.0.saturating_sub(percent_of(self.len, 100 - PLAYHEAD_REST_PERCENT).0));
            return Self { start, ..self };
        }
        if at <= self.start + percent_of(self.len, SCROLL_THRESHOLD_PERCENT) {
            return self;
        }
        if self.auto_grows && at < percent_of(MAX_AUTO_SPAN, SCROLL_THRESHOLD_PERCENT) {
            let len = Micros(at.0 / PLAYHEAD_REST_PERCENT * 100);
            return Self {
                start: Micros::ZERO,
                len,
                ..self
            };
        }
        let len = if self.auto_grows {
            self.len.max(MAX_AUTO_SPAN)
        } else {
            self.len
        };
        let start = Micros(at.0.saturating_sub(percent_of(len, PLAYHEAD_REST_PERCENT).0));
        Self { start, len, ..self }
    }

    /// Returns the interval between ruler ticks: the smallest of 1, 2 or 5 times a power of ten
    /// milliseconds that spans at least `min_pixels`.
    #[must_use]
    pub fn tick_interval(self, width: f64, min_pixels: f64) -> Micros {
        let min_interval = (self.len.0 as f64 * min_pixels / width.max(1.0)) as u64;
        let mut step = 1_000;
        loop {
            for factor in [1, 2, 5] {
                if step * factor >= min_interval {
                    return Micros(step * factor);
                }
            }
            step *= 10;
        }
    }

    /// Returns the times of the ruler ticks inside the window.
    #[must_use]
    pub fn tick_times(self, step: Micros) -> Vec<Micros> {
        let step = step.0.max(1);
        let first = self.start.0.div_ceil(step);
        let last = self.end().0 / step;
        (first..=last).map(|index| Micros(index * step)).collect()
    }
}

/// Formats a tick's time in seconds, with as many decimals as the tick interval needs: `5`, `0.5`,
/// `15.69`.
pub fn format_tick_label(at: Micros, step: Micros) -> String {
    let digits = match step.0 {
        0..10_000 => 3,
        10_000..100_000 => 2,
        100_000..1_000_000 => 1,
        _ => return at.as_secs().to_string(),
    };
    let thousandths = format!("{:03}", at.as_ms() % 1_000);
    format!("{}.{}", at.as_secs(), &thousandths[..digits])
}

/// A lane of the timeline, which shows one kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// The lane for Raft terms and elections.
    Terms,
    /// The lane for injected faults.
    Faults,
    /// The lane for committed log entries.
    Commits,
    Commands,
    Leases,
    /// The lane for the session's branches.
    Branches,
}

/// Returns the timeline rows that fit in a panel of this height, in display order. At least three
/// are returned. If not all fit, those in `used` take priority, except for `Commands`.
pub fn visible_lanes(height: f64, used: &[Lane]) -> Vec<Lane> {
    use Lane::{Branches, Commands, Commits, Faults, Leases, Terms};
    const ORDER: [Lane; 6] = [Terms, Faults, Commits, Commands, Leases, Branches];
    let capacity = ((height - RULER_HEIGHT + 1.0) / LANE_HEIGHT)
        .floor()
        .max(3.0) as usize;
    let priority = [Terms, Commits, Faults, Leases, Branches];
    let nonempty = priority.into_iter().filter(|lane| used.contains(lane));
    let mut selected: Vec<Lane> = Vec::new();
    for lane in nonempty.chain([Terms, Commits, Commands, Faults, Leases, Branches]) {
        if selected.len() < capacity && !selected.contains(&lane) {
            selected.push(lane);
        }
    }
    ORDER
        .into_iter()
        .filter(|lane| selected.contains(lane))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn secs(seconds: u64) -> Micros {
        Micros::from_secs(seconds)
    }

    #[test]
    fn time_and_x_conversions_are_inverses() {
        let window = TimeWindow {
            start: secs(10),
            len: secs(20),
            ..TimeWindow::default()
        };
        assert_eq!(window.time_to_x(secs(15), 1_000.0), 250.0);
        assert_eq!(window.time_to_x(secs(5), 1_000.0), -250.0);
        for x in [0.0, 1.0, 333.0, 1_000.0] {
            assert!((window.time_to_x(window.x_to_time(x, 1_000.0), 1_000.0) - x).abs() < 0.01);
        }
        assert_eq!(window.x_to_time(-9_999.0, 1_000.0), Micros::ZERO);
    }

    #[test]
    fn zooming_keeps_the_time_under_the_pointer_fixed() {
        let window = TimeWindow {
            start: secs(10),
            len: secs(20),
            ..TimeWindow::default()
        };
        let near = window.zoomed(secs(15), 50);
        assert_eq!(
            (near.start, near.len, near.auto_grows),
            (Micros(12_500_000), secs(10), false)
        );
        assert_eq!(near.zoomed(secs(15), 200).start, secs(10));
        let mut window = window;
        for _ in 0..100 {
            window = window.zoomed(secs(15), 50);
        }
        assert_eq!(window.len, MIN_SPAN);
        for _ in 0..100 {
            window = window.zoomed(secs(15), 200);
        }
        assert_eq!(window.len, MAX_SPAN);
    }

    #[test]
    fn window_scrolls_in_pages_to_keep_playhead_visible() {
        let mut window = TimeWindow::default();
        let mut pages = 0;
        for ms in 0..120_000 {
            let at = Micros::from_ms(ms);
            let next = window.scrolled_to_playhead(at);
            pages += u32::from(next != window);
            window = next;
            assert!(window.contains(at));
            // Once the session fills the initial window, at most about a third of it is empty.
            let filled = window.time_to_x(at, 100.0);
            assert!(ms < 1_400 || filled > 65.0, "{filled} % at {ms} ms");
            assert!(filled <= 93.0);
        }
        assert!(pages < 25, "{pages} pages");
        assert!(
            window.len >= MAX_AUTO_SPAN && window.len < secs(60),
            "{:?}",
            window.len
        );
        assert!(
            window.scrolled_to_playhead(secs(3)).contains(secs(3)),
            "a seek back turns back"
        );
        let fixed = TimeWindow {
            follows_playhead: false,
            ..window
        };
        assert_eq!(fixed.scrolled_to_playhead(secs(3)), fixed);
    }

    #[test]
    fn tick_intervals_are_round_and_far_enough_apart() {
        for (len, step) in [
            (secs(3), 500),
            (secs(20), 2_000),
            (secs(40), 5_000),
            (secs(600), 50_000),
        ] {
            let window = TimeWindow {
                len,
                ..TimeWindow::default()
            };
            assert_eq!(window.tick_interval(1_000.0, 80.0), Micros::from_ms(step));
        }
        let window = TimeWindow {
            start: secs(7),
            len: secs(10),
            ..TimeWindow::default()
        };
        assert_eq!(window.tick_times(secs(5)), [secs(10), secs(15)]);
        for (ms, step, text) in [
            (5_000, 5_000, "5"),
            (500, 500, "0.5"),
            (15_690, 10, "15.69"),
        ] {
            assert_eq!(
                format_tick_label(Micros::from_ms(ms), Micros::from_ms(step)),
                text
            );
        }
    }

    #[test]
    fn short_timeline_prefers_nonempty_lanes() {
        use Lane::{Commands, Commits, Faults, Leases, Terms};
        assert_eq!(visible_lanes(168.0, &[]).len(), 6);
        assert_eq!(
            visible_lanes(120.0, &[]),
            [Terms, Faults, Commits, Commands]
        );
        assert_eq!(
            visible_lanes(120.0, &[Leases]),
            [Terms, Commits, Commands, Leases]
        );
        let both = visible_lanes(120.0, &[Leases, Faults]);
        assert_eq!(both, [Terms, Faults, Commits, Leases]);
        assert_eq!(visible_lanes(96.0, &[Faults]), [Terms, Faults, Commits]);
        assert_eq!(visible_lanes(0.0, &[]).len(), 3);
    }
}
