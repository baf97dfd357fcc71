//! The ordered log of what has happened on a branch: commands, their output, faults and the
//! cluster's events. It is part of the branch's chronicle, and of no state hash.
//!
//! The scene reports events as they happen, and the log groups them into entries. The invariants are:
//!
//! 1. The log depends only on the inputs. Cutting it at a position gives the log as it was then.
//! 2. Entries are ordered by their start. Only the last [`LOOKBACK_ENTRIES`] can still grow.
//! 3. Nothing joins an earlier entry across an entry that may have caused it.

mod clients;
mod countdowns;
mod delivery;
mod elections;
mod event;
mod fault_effect;
mod observer;
mod origin;
mod output;
mod raft_entries;
mod round;

pub(crate) use clients::StreamNews;
pub use clients::{ClientEvent, ClientNote};
pub use countdowns::CountdownStarts;
pub(crate) use delivery::Delivery;
pub use event::{Candidacy, Event, Keys, LoggedWrite, Shortfall, VoteCount, WriteKind};
pub use fault_effect::{FaultEffect, Restored};
pub(crate) use observer::{Observation, Observer};
pub(crate) use origin::Origin;
pub(crate) use output::{Chunk, Output, PendingOutput, PrintedLine, Source, push_line};
pub use round::{Round, RoundEnd, VoteReason};

use std::sync::Arc;

use crate::{Position, model::EntryRequest, view::FaultEvent};
use output::Role;
use units::{List, Micros, Named};

/// The estimated memory that a log may use. Beyond it, the oldest entries are dropped.
const BYTES_MAX: usize = 16 << 20;

/// The estimated memory at which a command's output continues in a new entry, so that old output can
/// be dropped.
const ENTRY_BYTES_MAX: usize = BYTES_MAX / 4;

/// The estimated memory of an entry without its contents.
const ENTRY_BYTES: usize = 256;

const LOOKBACK_ENTRIES: usize = 32;

/// How long a command's output may stay above watch events and renewals. Otherwise, an `OK` would be
/// parted from its put whenever a watch hears of the put first.
const REORDER_TIME_MAX: Micros = Micros::from_ms(500);

#[derive(Clone, Debug)]
pub(crate) struct LogEntry {
    /// The position just after the entry's first event.
    pub(crate) at: Position,
    pub(crate) body: Body,
    pub(crate) origin: Origin,
}

#[derive(Clone, Debug)]
pub(crate) enum Body {
    Output(Output),
    Fault(Arc<FaultEvent>, FaultEffect),
    Event {
        event: Arc<Named<Event>>,
        revision: Option<u64>,
        /// The positions at which the event happened again.
        repeats: List<Position>,
    },
}

impl LogEntry {
    fn bytes(&self) -> usize {
        ENTRY_BYTES
            + self.origin.bytes()
            + match &self.body {
                Body::Output(output) => output.bytes(),
                Body::Fault(..) => 0,
                Body::Event { repeats, .. } => repeats.len() * size_of::<Position>(),
            }
    }

    /// Returns the position of the entry's last output up to `limit`, or that of its command's end.
    pub(crate) fn last_position(&self, limit: Position) -> Position {
        let Body::Output(output) = &self.body else {
            return self.at;
        };
        let printed = output.count_up_to(limit).checked_sub(1);
        let end = output.end.map(|(at, _)| at).filter(|at| *at <= limit);
        end.or(printed.map(|last| output.chunks[last].at))
            .unwrap_or(self.at)
    }

    /// Whether the entry only repeats on a timer, as renewals and failed elections do.
    pub(crate) fn is_routine(&self) -> bool {
        match &self.body {
            Body::Output(output) => output.role == Role::Renewal && output.end.is_none(),
            Body::Fault(..) => false,
            Body::Event { event, .. } => event.claim.may_repeat(),
        }
    }

    /// Whether the entry has only renewals or watch events, which cause nothing that is printed.
    fn is_passive(&self) -> bool {
        matches!(&self.body, Body::Output(output) if output.role != Role::Other && output.end.is_none())
    }

    fn is_output_of(&self, run: u64) -> bool {
        matches!(&self.body, Body::Output(output) if output.source.command.run == run)
    }

    fn truncate(&mut self, here: Position) {
        self.origin.truncate(here);
        match &mut self.body {
            Body::Output(output) => output.truncate(here),
            Body::Fault(..) => {}
            Body::Event { repeats, .. } => {
                repeats.truncate(repeats.partition_point(|at| *at <= here));
            }
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct EventLog {
    pub(crate) entries: List<LogEntry>,
    /// The number of entries that were dropped. An entry's ID is this plus its index.
    pub(crate) dropped: u64,
    bytes: usize,
}

impl EventLog {
    pub(crate) fn push(&mut self, at: Position, body: Body, origin: Origin) {
        let entry = LogEntry { at, body, origin };
        self.bytes += entry.bytes();
        self.entries.push_back(entry);
        self.drop_excess();
    }

    pub(crate) fn push_event(
        &mut self,
        at: Position,
        event: Named<Event>,
        revision: Option<u64>,
        origin: Origin,
    ) {
        let is_same = |entry: &LogEntry| matches!(&entry.body, Body::Event { event: other, .. } if event.claim.repeats(&other.claim));
        // A failed election causes no output, and only a fault or another event changes its result.
        let can_skip =
            |entry: &LogEntry| entry.is_routine() || matches!(entry.body, Body::Output(_));
        match self.find_recent(is_same, can_skip) {
            Some(index) => self.change_entry(index, |entry| {
                if let Body::Event { repeats, .. } = &mut entry.body {
                    repeats.push_back(at);
                }
            }),
            None => {
                let (event, repeats) = (Arc::new(event), List::new());
                self.push(
                    at,
                    Body::Event {
                        event,
                        revision,
                        repeats,
                    },
                    origin,
                );
            }
        }
    }

    /// Adds output to its command's latest entry if the order allows that, and otherwise to a new one.
    pub(crate) fn push_output(&mut self, at: Position, pending: PendingOutput) {
        let (run, role) = (pending.source.command.run, pending.role());
        let may_precede = |entry: &LogEntry| match role {
            Role::Renewal => entry.is_routine(),
            _ => entry.is_passive() && at.stamp.time.since(entry.at.stamp.time) < REORDER_TIME_MAX,
        };
        let own = self.find_recent(|entry| entry.is_output_of(run), may_precede).filter(|index| {
            matches!(&self.entries[*index].body, Body::Output(output) if output.accepts(&pending))
        });
        match own {
            Some(index) => self.change_entry(index, |entry| {
                if let Body::Output(output) = &mut entry.body {
                    output.extend(at, pending);
                }
            }),
            None if pending.is_worth_an_entry() => {
                let origin = Origin::of_input(Some(pending.source.command.submission.input));
                self.push(at, Body::Output(Output::new(at, pending)), origin);
            }
            // A command that ends silently, as a fault does, has its exit status in its latest entry.
            None => {
                if let Some(summary) = pending.end
                    && let Some(index) = self.find_recent(|entry| entry.is_output_of(run), |_| true)
                    && let Body::Output(output) = &mut self.entries[index].body
                {
                    output.end.get_or_insert((at, summary));
                }
            }
        }
    }

    /// Adds a request to its command's latest entry, if that can still grow.
    pub(crate) fn add_request(&mut self, at: Position, run: u64, request: EntryRequest) {
        if let Some(index) = self.find_recent(|entry| entry.is_output_of(run), |_| true) {
            self.change_entry(index, |entry| entry.origin.add_request(at, request));
        }
    }

    pub(crate) fn entry_with_id(&self, id: u64) -> Option<&LogEntry> {
        self.entries
            .get(usize::try_from(id.checked_sub(self.dropped)?).ok()?)
    }

    /// Returns the index of the newest entry that `is_wanted`, if `can_skip` all entries after it.
    fn find_recent(
        &self,
        is_wanted: impl Fn(&LogEntry) -> bool,
        can_skip: impl Fn(&LogEntry) -> bool,
    ) -> Option<usize> {
        let mut recent = (0..self.entries.len()).rev().take(LOOKBACK_ENTRIES);
        let index = recent
            .find(|index| is_wanted(&self.entries[*index]) || !can_skip(&self.entries[*index]))?;
        let entry = &self.entries[index];
        (is_wanted(entry) && entry.bytes() < ENTRY_BYTES_MAX).then_some(index)
    }

    fn change_entry(&mut self, index: usize, change: impl FnOnce(&mut LogEntry)) {
        let entry = &mut self.entries[index];
        self.bytes -= entry.bytes();
        change(entry);
        self.bytes += entry.bytes();
        self.drop_excess();
    }

    fn drop_excess(&mut self) {
        if self.bytes <= BYTES_MAX {
            return;
        }
        // Dropping an eighth at once keeps the cost per entry constant.
        let (mut bytes, mut count) = (self.bytes, 0);
        while bytes > BYTES_MAX / 8 * 7 && count + 1 < self.entries.len() {
            bytes -= self.entries[count].bytes();
            count += 1;
        }
        self.drop_oldest(count);
    }

    fn drop_oldest(&mut self, count: usize) {
        self.bytes -= self
            .entries
            .iter()
            .take(count)
            .map(LogEntry::bytes)
            .sum::<usize>();
        self.entries.drop_front(count);
        self.dropped += count as u64;
    }

    pub(crate) const fn version(&self) -> u64 {
        (self.dropped << 32) + self.bytes as u64
    }

    /// Returns the number of entries that began at or before `here`.
    pub(crate) fn count_up_to(&self, here: Position) -> usize {
        self.entries.partition_point(|entry| entry.at <= here)
    }

    /// Returns the log as it was at `here`.
    pub(crate) fn truncated_at(&self, here: Position) -> Self {
        let mut entries = self.entries.take(self.count_up_to(here));
        for index in entries.len().saturating_sub(LOOKBACK_ENTRIES)..entries.len() {
            entries[index].truncate(here);
        }
        let bytes = entries.iter().map(LogEntry::bytes).sum();
        Self {
            entries,
            dropped: self.dropped,
            bytes,
        }
    }

    pub(crate) fn discard_before(&mut self, first: Position) {
        self.drop_oldest(self.entries.partition_point(|entry| entry.at < first));
    }
}
