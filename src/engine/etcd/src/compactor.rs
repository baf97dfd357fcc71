//! Automatic compaction (`server/etcdserver/api/v3compactor`).
//!
//! Every member runs a compactor, but only the leader's proposes compactions. The others keep
//! sampling the revision, so a new leader can compact at once. A restart forgets the samples.

use std::collections::VecDeque;

use super::{Output, Server, record::Act, waiter::Proposer};
use units::{Micros, Release, StateHash, golang::Nanos};

const HOUR: Micros = Micros::from_secs(3_600);

/// The time between compactions in revision mode (`revInterval`).
const REVISION_INTERVAL: Micros = Micros::from_secs(300);

/// The shortest period that is simulated. etcd has no limit, and wakes up ten times per period.
const MIN_PERIOD: Micros = Micros::from_secs(1);

/// The meaning of `--auto-compaction-mode` and `--auto-compaction-retention`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AutoCompaction {
    #[default]
    Off,
    /// Keeps at least the history of this much time. A period below one second counts as one second.
    Periodic(Micros),
    /// Keeps at least this many revisions before the current one.
    Revision(u64),
}

impl AutoCompaction {
    /// The names of the flags, in the order in which [`Self::from_flags`] takes their values.
    pub const FLAGS: [&str; 2] = ["auto-compaction-mode", "auto-compaction-retention"];

    /// Parses the values of the two flags (`parseCompactionRetention`). Returns `None` if neither is
    /// given.
    ///
    /// # Errors
    /// Returns etcd's message for an invalid value, or the limit if the period is too short.
    pub fn from_flags([mode, retention]: [Option<&str>; 2]) -> Result<Option<Self>, String> {
        if mode.or(retention).is_none() {
            return Ok(None);
        }
        let is_periodic = match mode.unwrap_or("periodic") {
            "periodic" => true,
            "revision" => false,
            "" => return Err("undefined auto-compaction-mode".to_owned()),
            mode => return Err(format!("unknown auto-compaction-mode \"{mode}\"")),
        };
        let retention = retention.filter(|text| !text.is_empty()).unwrap_or("0");
        // A number counts hours or revisions. In revision mode, a duration counts its nanoseconds.
        let duration = match retention.parse::<i64>() {
            Ok(0..) if is_periodic => format!("{retention}h"),
            Ok(0..) => format!("{retention}ns"),
            _ => retention.to_owned(),
        };
        let Nanos(nanos) = Nanos::parse(duration.as_bytes())
            .map_err(|error| format!("error parsing CompactionRetention: {error}"))?;
        match u64::try_from(nanos) {
            Ok(0) => Ok(Some(Self::Off)),
            Ok(count) if !is_periodic => Ok(Some(Self::Revision(count))),
            Ok(nanos) if nanos / 1_000 >= MIN_PERIOD.0 => {
                Ok(Some(Self::Periodic(Micros(nanos / 1_000))))
            }
            _ => Err("the simulator needs an auto-compaction-retention of at least 1s".to_owned()),
        }
    }

    /// Returns the values of the two flags, or `None` for a flag that has its default.
    pub fn to_flags(self) -> [Option<String>; 2] {
        match self {
            Self::Off => [None, None],
            Self::Periodic(period) => {
                let Micros(period) = period.max(MIN_PERIOD);
                let units = [(HOUR.0, "h"), (60_000_000, "m"), (1_000_000, "s")];
                let unit = units.into_iter().find(|(size, _)| period % size == 0);
                let (size, name) = unit.unwrap_or((1, "us"));
                [None, Some(format!("{}{name}", period / size))]
            }
            Self::Revision(count) => [Some("revision".to_owned()), Some(count.to_string())],
        }
    }

    pub fn hash_into(self, hash: &mut StateHash) {
        match self {
            Self::Off => hash.u64(0),
            Self::Periodic(period) => hash.u64(1).u64(period.0),
            Self::Revision(count) => hash.u64(2).u64(count),
        };
    }
}

/// The state of the loop in `Periodic.Run` or `Revision.Run`.
#[derive(Clone, Debug)]
pub(super) struct Compactor {
    mode: Mode,
    /// The time that the loop sleeps in each round.
    interval: Micros,
    phase: Phase,
    /// The revision of the last compaction that succeeded, or 0.
    last_revision: u64,
}

#[derive(Clone, Debug)]
enum Mode {
    Periodic {
        period: Micros,
        /// The store's revision at the start of each round within the period, oldest first.
        samples: VecDeque<u64>,
        /// The earliest time of the next compaction.
        due: Micros,
    },
    Revision(u64),
}

#[derive(Clone, Copy, Debug)]
enum Phase {
    SleepingUntil(Micros),
    /// The loop is blocked until the compaction of this revision is applied or times out.
    Compacting(u64),
}

impl Compactor {
    fn start_round(&mut self, now: Micros, revision: u64) {
        self.phase = Phase::SleepingUntil(now + self.interval);
        if let Mode::Periodic {
            period, samples, ..
        } = &mut self.mode
        {
            samples.push_back(revision);
            if samples.len() as u64 > period.0 / self.interval.0 + 1 {
                samples.pop_front();
            }
        }
    }

    /// Returns the revision that a leader compacts now, if any.
    fn target(&self, now: Micros, revision: u64, release: Release) -> Option<u64> {
        match &self.mode {
            Mode::Periodic { samples, due, .. } => {
                let oldest = *samples.front()?;
                // 3.5.1 proposes the same compaction again in every period.
                let is_repeated = oldest == self.last_revision && release == Release::V3_7;
                (now >= *due && !is_repeated).then_some(oldest)
            }
            Mode::Revision(kept) => revision
                .checked_sub(*kept)
                .filter(|target| *target > 0 && *target != self.last_revision),
        }
    }

    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        match self.phase {
            Phase::SleepingUntil(time) => hash.flag(false).u64(time.0),
            Phase::Compacting(revision) => hash.flag(true).u64(revision),
        };
        hash.u64(self.last_revision);
        if let Mode::Periodic { samples, due, .. } = &self.mode {
            hash.u64(due.0);
            for sample in samples {
                hash.u64(*sample);
            }
        }
    }
}

impl Server {
    /// Sets the automatic compaction of a server that has just started. Call
    /// [`Self::run_compactor`] after each [`Self::compactor_delay`].
    pub fn start_compactor(&mut self, setting: AutoCompaction) {
        let (mode, interval) = match setting {
            AutoCompaction::Off => {
                self.compactor = None;
                return;
            }
            AutoCompaction::Periodic(period) => {
                let period = period.max(MIN_PERIOD);
                let mode = Mode::Periodic {
                    period,
                    samples: VecDeque::new(),
                    due: self.now + period,
                };
                (mode, Micros(period.min(HOUR).0 / 10))
            }
            AutoCompaction::Revision(kept) => (Mode::Revision(kept), REVISION_INTERVAL),
        };
        let mut compactor = Compactor {
            mode,
            interval,
            phase: Phase::SleepingUntil(self.now),
            last_revision: 0,
        };
        compactor.start_round(self.now, self.state.store.revision());
        self.compactor = Some(Box::new(compactor));
    }

    /// Returns the time until the compactor may next have work, or `None` if it is off.
    pub fn compactor_delay(&self) -> Option<Micros> {
        let compactor = self.compactor.as_ref()?;
        Some(match compactor.phase {
            Phase::SleepingUntil(time) => time.since(self.now),
            Phase::Compacting(_) => compactor.interval,
        })
    }

    /// Runs the compactor's next round if it is due at `now`, and appends the effects to `out`.
    pub fn run_compactor(&mut self, now: Micros, out: &mut Vec<Output>) {
        self.now = now;
        let is_leader = self.raft.role() == raft::Role::Leader;
        let revision = self.state.store.revision();
        let Some(compactor) = &mut self.compactor else {
            return;
        };
        if !matches!(compactor.phase, Phase::SleepingUntil(time) if time <= now) {
            return;
        }
        let target = compactor.target(now, revision, self.flags.release);
        let Some(target) = target.filter(|_| is_leader) else {
            return compactor.start_round(now, revision);
        };
        compactor.phase = Phase::Compacting(target);
        let request = api::CompactionRequest {
            revision: target.cast_signed(),
            ..api::CompactionRequest::default()
        };
        if self
            .propose(Proposer::Compactor, "", Act::Compaction(request))
            .is_err()
        {
            self.finish_auto_compaction(false);
        }
        self.drain_ready(out);
    }

    /// Unblocks the compactor. After a failure, it tries again in its next round.
    pub(super) fn finish_auto_compaction(&mut self, succeeded: bool) {
        let Some(compactor) = &mut self.compactor else {
            return;
        };
        if succeeded && let Phase::Compacting(revision) = compactor.phase {
            compactor.last_revision = revision;
            if let Mode::Periodic { period, due, .. } = &mut compactor.mode {
                *due = self.now + (*period).min(HOUR);
            }
        }
        compactor.start_round(self.now, self.state.store.revision());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_are_parsed_as_etcd_does() {
        let periodic = |seconds| AutoCompaction::Periodic(Micros::from_secs(seconds));
        for (flags, expected) in [
            ([None, Some("2")], periodic(7_200)),
            ([Some("periodic"), Some("1m30s")], periodic(90)),
            (
                [None, Some("1.5s")],
                AutoCompaction::Periodic(Micros::from_ms(1_500)),
            ),
            (
                [Some("revision"), Some("1000")],
                AutoCompaction::Revision(1_000),
            ),
            (
                [Some("revision"), Some("1s")],
                AutoCompaction::Revision(1_000_000_000),
            ),
            ([Some("revision"), None], AutoCompaction::Off),
            ([None, Some("0")], AutoCompaction::Off),
        ] {
            assert_eq!(
                AutoCompaction::from_flags(flags),
                Ok(Some(expected)),
                "{flags:?}"
            );
            let written = expected.to_flags();
            let read = AutoCompaction::from_flags(written.each_ref().map(Option::as_deref));
            assert_eq!(
                read.map(Option::unwrap_or_default),
                Ok(expected),
                "{written:?}"
            );
        }
    }

    #[test]
    fn invalid_flags_are_rejected() {
        for (flags, expected) in [
            (
                [Some("daily"), None],
                "unknown auto-compaction-mode \"daily\"",
            ),
            ([None, Some("1d")], "unknown unit \"d\" in duration \"1d\""),
            ([None, Some("-1")], "missing unit in duration \"-1\""),
            ([None, Some("99999999")], "invalid duration"),
            ([None, Some("10ms")], "at least 1s"),
            ([None, Some("-1h")], "at least 1s"),
        ] {
            let error = AutoCompaction::from_flags(flags).expect_err("a flag is invalid");
            assert!(error.contains(expected), "{error}");
        }
    }
}
