//! The cluster's own clock: revisions have a time where a Lease was renewed or an object created.

/// Points that are kept up to the last compaction, and as many behind it, evenly over the
/// revisions: an old cluster wrote milliards of them, and keeps the last thousands.
const POINTS: u64 = 2048;

/// Where a time comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    /// An object says when it was created, to the second.
    Created,
    Renewed,
}

#[derive(Clone, Copy)]
struct Point {
    revision: u64,
    milliseconds: u64,
    origin: Origin,
}

/// Times of revisions.
#[derive(Default)]
pub(super) struct Clock {
    compacted: u64,
    last: u64,
    points: Vec<Option<Point>>,
    newest: Option<Point>,
}

/// Revisions with their times, in order.
pub(super) struct Dates(Vec<(u64, u64)>);

impl Clock {
    /// A clock for revisions up to the last one.
    pub(super) fn new(compacted: u64, last: u64) -> Self {
        Self {
            compacted,
            last,
            points: vec![None; 2 * POINTS as usize],
            newest: None,
        }
    }

    fn place(&self, revision: u64) -> usize {
        let part = |part: u64, whole: u64| {
            let place = u128::from(part.min(whole)) * u128::from(POINTS - 1);
            (place / u128::from(whole.max(1))) as u64
        };
        let place = match revision.checked_sub(self.compacted) {
            Some(since @ 1..) => POINTS + part(since, self.last.saturating_sub(self.compacted)),
            _ => part(revision, self.compacted),
        };
        place as usize
    }

    /// Whether a time of this revision would tell more than is known.
    pub(super) fn wants(&self, revision: u64, origin: Origin) -> bool {
        let Some(point) = self.points.get(self.place(revision)) else {
            return false;
        };
        let is_newest = |newest: Point| origin == Origin::Renewed && newest.revision < revision;
        point.is_none_or(|point| point.origin < origin) || self.newest.is_some_and(is_newest)
    }

    pub(super) fn note(&mut self, revision: u64, milliseconds: u64, origin: Origin) {
        let point = Point {
            revision,
            milliseconds,
            origin,
        };
        let place = self.place(revision);
        if let Some(known) = self.points.get_mut(place) {
            if known.is_none_or(|known| known.origin < origin) {
                *known = Some(point);
            }
            if self.newest.is_none_or(|newest| newest.revision < revision) {
                self.newest = Some(point);
            }
        }
    }

    pub(super) fn dates(&self) -> Dates {
        let points = self.points.iter().chain([&self.newest]).flatten();
        let points = points.map(|point| (point.revision, point.milliseconds));
        let mut points: Vec<(u64, u64)> = points.collect();
        points.sort_unstable();
        // Clocks of different machines differ a little.
        let mut latest = 0;
        for (_, milliseconds) in &mut points {
            latest = latest.max(*milliseconds);
            *milliseconds = latest;
        }
        Dates(points)
    }
}

impl Dates {
    /// The last time that is known, in seconds.
    pub(super) fn last(&self) -> Option<u64> {
        self.0.last().map(|(_, milliseconds)| milliseconds / 1000)
    }

    /// When a revision was written, in seconds; one before all that are known as early as they.
    pub(super) fn at(&self, revision: u64) -> Option<u64> {
        let next = self.0.partition_point(|point| point.0 < revision);
        let (to, until) = match self.0.get(next) {
            Some(point) => *point,
            None => return self.last(),
        };
        if to == revision {
            return Some(until / 1000);
        }
        let Some((from, since)) = next.checked_sub(1).map(|before| self.0[before]) else {
            return Some(until / 1000);
        };
        let part = u128::from(until - since) * u128::from(revision - from);
        Some((since + (part / u128::from(to - from)) as u64) / 1000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn revisions_between_two_times_lie_between_them() {
        let mut clock = Clock::new(0, 100);
        assert_eq!(clock.dates().at(5), None);
        assert!(clock.wants(10, Origin::Renewed));
        clock.note(10, 50_000, Origin::Created);
        clock.note(20, 70_500, Origin::Renewed);
        // The clock of this one is late.
        clock.note(30, 69_000, Origin::Renewed);
        let dates = clock.dates();
        let known = [9, 10, 15, 20, 30, 99].map(|revision| dates.at(revision));
        let wanted = [Some(50), Some(50), Some(60), Some(70), Some(70), Some(70)];
        assert_eq!(known, wanted);
        assert!(!clock.wants(20, Origin::Created) && clock.wants(10, Origin::Renewed));
    }
    #[test]
    fn the_last_minutes_of_an_old_cluster_are_told_apart() {
        let old = 1_000_000_000;
        let mut clock = Clock::new(old, old + 1000);
        for (revision, time) in [(old / 2, 1_000), (old + 10, 500_000), (old + 20, 510_000)] {
            clock.note(revision, time, Origin::Renewed);
        }
        let dates = clock.dates();
        let known = [old / 4 * 3, old + 10, old + 15, old + 20].map(|revision| dates.at(revision));
        assert_eq!(known, [250, 500, 505, 510].map(Some));
    }
}
