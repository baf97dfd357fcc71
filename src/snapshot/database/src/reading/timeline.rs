//! Estimates when each revision was written, using the creation times of Kubernetes objects and the
//! renewal times of Leases.

use super::groups::scale;

/// The number of timestamp slots for each of two periods: up to the last compaction, and after it.
/// The periods are separate because an old cluster has written billions of revisions but retains
/// only the last few thousand.
const POINTS_PER_PERIOD: u64 = 2048;

/// The field that a timestamp was taken from. Later variants are more precise and take priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TimestampSource {
    /// An object's creation time, which is accurate to the second.
    Created,
    Renewed,
}

#[derive(Clone, Copy)]
struct Point {
    revision: u64,
    milliseconds: u64,
    origin: TimestampSource,
}

/// Collects timestamps for revisions, spread evenly over the database's history.
#[derive(Default)]
pub(super) struct TimelineBuilder {
    compacted: u64,
    last: u64,
    points: Vec<Option<Point>>,
    newest: Option<Point>,
}

/// Pairs of a revision and its Unix time in milliseconds, in ascending order.
pub(super) struct Timeline(Vec<(u64, u64)>);

impl TimelineBuilder {
    /// Creates an empty builder, given the revision of the last compaction and the latest revision.
    pub(super) fn new(compacted: u64, last: u64) -> Self {
        Self {
            compacted,
            last,
            points: vec![None; 2 * POINTS_PER_PERIOD as usize],
            newest: None,
        }
    }

    fn slot_for(&self, revision: u64) -> usize {
        let part = |part: u64, whole: u64| {
            let (part, whole) = (part.min(whole), whole.max(1));
            // This runs for every change, and 128-bit division is slow.
            match part.checked_mul(POINTS_PER_PERIOD - 1) {
                Some(scaled) => scaled / whole,
                None => scale(part, (POINTS_PER_PERIOD - 1, whole)),
            }
        };
        let slot = match revision.checked_sub(self.compacted) {
            Some(since @ 1..) => {
                POINTS_PER_PERIOD + part(since, self.last.saturating_sub(self.compacted))
            }
            _ => part(revision, self.compacted),
        };
        slot as usize
    }

    /// Returns whether a timestamp for this revision would fill an empty slot, replace a less
    /// precise one, or be a renewal newer than every known point.
    pub(super) fn needs_timestamp(&self, revision: u64, origin: TimestampSource) -> bool {
        let Some(point) = self.points.get(self.slot_for(revision)) else {
            return false;
        };
        let is_newest =
            |newest: Point| origin == TimestampSource::Renewed && newest.revision < revision;
        point.is_none_or(|point| point.origin < origin) || self.newest.is_some_and(is_newest)
    }

    pub(super) fn record_timestamp(
        &mut self,
        revision: u64,
        milliseconds: u64,
        origin: TimestampSource,
    ) {
        let point = Point {
            revision,
            milliseconds,
            origin,
        };
        let slot = self.slot_for(revision);
        if let Some(known) = self.points.get_mut(slot) {
            if known.is_none_or(|known| known.origin < origin) {
                *known = Some(point);
            }
            if self.newest.is_none_or(|newest| newest.revision < revision) {
                self.newest = Some(point);
            }
        }
    }

    pub(super) fn timeline(&self) -> Timeline {
        let points = self.points.iter().chain([&self.newest]).flatten();
        let points = points.map(|point| (point.revision, point.milliseconds));
        let mut points: Vec<(u64, u64)> = points.collect();
        points.sort_unstable();
        // Clocks on different machines disagree slightly, so make the times monotonic.
        let mut latest = 0;
        for (_, milliseconds) in &mut points {
            latest = latest.max(*milliseconds);
            *milliseconds = latest;
        }
        Timeline(points)
    }
}

impl Timeline {
    /// Returns the latest known time, in Unix seconds.
    pub(super) fn latest_time(&self) -> Option<u64> {
        self.0.last().map(|(_, milliseconds)| milliseconds / 1000)
    }

    /// Estimates when a revision was written, in Unix seconds, by linear interpolation. A revision
    /// outside the known range gets the nearest known time.
    pub(super) fn time_at(&self, revision: u64) -> Option<u64> {
        let next = self.0.partition_point(|point| point.0 < revision);
        let (to, until) = match self.0.get(next) {
            Some(point) => *point,
            None => return self.latest_time(),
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
    fn times_are_interpolated_between_known_revisions() {
        let mut clock = TimelineBuilder::new(0, 100);
        assert_eq!(clock.timeline().time_at(5), None);
        assert!(clock.needs_timestamp(10, TimestampSource::Renewed));
        clock.record_timestamp(10, 50_000, TimestampSource::Created);
        clock.record_timestamp(20, 70_500, TimestampSource::Renewed);
        // This timestamp comes from a machine whose clock is behind.
        clock.record_timestamp(30, 69_000, TimestampSource::Renewed);
        let dates = clock.timeline();
        let actual = [9, 10, 15, 20, 30, 99].map(|revision| dates.time_at(revision));
        let expected = [Some(50), Some(50), Some(60), Some(70), Some(70), Some(70)];
        assert_eq!(actual, expected);
        assert!(
            !clock.needs_timestamp(20, TimestampSource::Created)
                && clock.needs_timestamp(10, TimestampSource::Renewed)
        );
    }
    #[test]
    fn recent_revisions_of_an_old_cluster_get_distinct_times() {
        let old = 1_000_000_000;
        let mut clock = TimelineBuilder::new(old, old + 1000);
        for (revision, time) in [(old / 2, 1_000), (old + 10, 500_000), (old + 20, 510_000)] {
            clock.record_timestamp(revision, time, TimestampSource::Renewed);
        }
        let dates = clock.timeline();
        let known =
            [old / 4 * 3, old + 10, old + 15, old + 20].map(|revision| dates.time_at(revision));
        assert_eq!(known, [250, 500, 505, 510].map(Some));
    }
}
