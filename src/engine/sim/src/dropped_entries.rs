//! Tracks uncommitted entries that a member dropped from its log: the request each belonged to, and
//! the leader that overwrote it. This is only for diagrams and never affects the simulation.

use super::{Owner, Payload, World, facts::Fact};
use etcd::{
    CallKey,
    api::{Code, Error, Response},
    record::request_id_of,
};
use raft::{Body, Entry};
use units::{Index, Micros, Term};

/// An uncommitted entry that was removed from a member's log, and the client request that the entry
/// carried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DroppedLogEntry {
    /// The ID of the request.
    pub request: u64,
    /// The index of the member that dropped the entry.
    pub member: usize,
    pub at: Micros,
    pub entry: (Term, Index),
    /// The leader that overwrote the entry, or `None` if it was lost in another way, such as a
    /// crash or a disk fault.
    pub by: Option<Overwrite>,
}

/// Describes how a leader's conflicting log overwrote a member's entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// The leader's member index.
    pub leader: usize,
    /// The leader's term.
    pub term: Term,
    /// The first log index at which the two logs differed.
    pub from: Index,
}

impl World {
    /// Records a call's latency in its trail, the per-request history shown in diagrams, if the
    /// result is definite. `Unavailable` and `DeadlineExceeded` are not definite, because the
    /// request may still take effect.
    pub(super) fn record_definite_result(
        &mut self,
        (owner, call): (Owner, u32),
        result: &Result<Response, Error>,
        took: Micros,
    ) {
        let is_indeterminate = |error: &Error| {
            let code = error.code();
            matches!(code, Code::Unavailable | Code::DeadlineExceeded)
        };
        if !result.as_ref().is_err_and(is_indeterminate)
            && let Some(trail) = self.trails.trail_of_call_mut(owner, call)
        {
            trail.answered = Some(took);
        }
    }

    /// Records in a call's trail, the per-request history shown in diagrams, that the client gave
    /// up while the member was still waiting for a leader.
    pub(super) fn record_call_withdrawn(&mut self, call: CallKey) {
        let call = self.calls.get(&call).map(|call| (call.owner, call.number));
        if let Some(trail) =
            call.and_then(|(owner, number)| self.trails.trail_of_call_mut(owner, number))
        {
            trail.withdrawn = true;
        }
    }

    /// Returns the member's log entries above its known commit index. If the member is down, they
    /// are read from its disk.
    pub(super) fn uncommitted_entries(&self, member: usize) -> Vec<Entry> {
        let node = &self.nodes[member];
        if let Some(server) = node.server() {
            let log = server.raft().log();
            let (from, to) = (log.committed().next(), log.last_index());
            return log.slice(from, to, usize::MAX);
        }
        let disk = node.disk();
        let commit = disk.hard_state().commit;
        let commit = commit.max(disk.backend().consistent_index());
        let indexes = (commit.0 + 1..=disk.synced_index().0).map(Index);
        indexes
            .filter_map(|index| disk.entry(index).cloned())
            .collect()
    }

    /// Returns the member's uncommitted entries if `payload` contains a conflicting append or a
    /// snapshot, either of which may overwrite those entries. Otherwise returns an empty list.
    pub(super) fn entries_that_payload_may_overwrite(
        &self,
        member: usize,
        payload: &Payload,
    ) -> Vec<Entry> {
        let (Payload::Raft(messages), Some(server)) = (payload, self.nodes[member].server()) else {
            return Vec::new();
        };
        let log = server.raft().log();
        let conflicts = |entry: &Entry| {
            entry.index <= log.last_index() && log.term(entry.index) != Some(entry.term)
        };
        let may_truncate = messages.iter().any(|(message, _)| match &message.body {
            Body::Append { entries, .. } => entries.iter().any(conflicts),
            Body::Snapshot(_) => true,
            _ => false,
        });
        if may_truncate {
            self.uncommitted_entries(member)
        } else {
            Vec::new()
        }
    }

    /// Compares `before`, the member's earlier uncommitted entries, with its current log and
    /// records the entries that are gone. `leader` is the member that overwrote them, if any.
    pub(super) fn record_dropped_entries(
        &mut self,
        member: usize,
        before: &[Entry],
        leader: Option<usize>,
    ) {
        let node = &self.nodes[member];
        let term_at = |index| match node.server() {
            Some(server) => server.raft().log().term(index),
            None => node.disk().term(index),
        };
        let Some(first) = before
            .iter()
            .position(|entry| term_at(entry.index) != Some(entry.term))
        else {
            return;
        };
        let by = leader.and_then(|leader| {
            // The leader may have stopped or moved on since it sent its entries.
            let term = node.server()?.raft().term();
            let from = before[first].index;
            Some(Overwrite { leader, term, from })
        });
        self.record_lost_entries(member, &before[first..], by);
    }

    /// Records that `member` dropped all of `entries`.
    pub(super) fn record_lost_entries(
        &mut self,
        member: usize,
        entries: &[Entry],
        by: Option<Overwrite>,
    ) {
        let at = self.now;
        for entry in entries {
            let dropped = DroppedLogEntry {
                request: request_id_of(entry.kind, &entry.data),
                member,
                at,
                entry: (entry.term, entry.index),
                by,
            };
            // A snapshot also removes the entries that it contains.
            let applied = self.trail(dropped.request).and_then(|trail| trail.entry);
            if by.is_some() && applied == Some(dropped.entry) {
                continue;
            }
            self.note(|| Fact::Dropped(dropped));
            self.trails.record_dropped_entry(dropped);
        }
    }
}
