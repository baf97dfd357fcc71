//! Entries that a member had in its log and has no more, though they were never committed there: of
//! which request they were, and what took their place. Pictures ask for it; it decides nothing.

use super::{Owner, Payload, World};
use etcd::{
    CallKey,
    api::{Code, Error, Response},
    record::request_of,
};
use raft::{Body, Entry};
use units::{Index, Micros, Term};

/// An entry of a client's request that a member dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dropped {
    /// The request's id.
    pub request: u64,
    /// Place of the member.
    pub member: usize,
    pub at: Micros,
    pub entry: (Term, Index),
    /// The leader whose log differed; none where a process or a disk lost it.
    pub by: Option<Overwrite>,
}

/// What a leader's log had instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// Place of the leader.
    pub leader: usize,
    /// The leader's term.
    pub term: Term,
    /// The first index from which on the logs differed.
    pub from: Index,
}

impl World {
    /// Notes on a call's trail whether its job was told for sure what became of it.
    pub(super) fn note_answered(
        &mut self,
        (owner, call): (Owner, u32),
        result: &Result<Response, Error>,
        took: Micros,
    ) {
        let open = |error: &Error| {
            let code = error.code();
            matches!(code, Code::Unavailable | Code::DeadlineExceeded)
        };
        if !result.as_ref().is_err_and(open)
            && let Some(trail) = self.trails.of_call(owner, call)
        {
            trail.answered = Some(took);
        }
    }

    /// Notes on a call's trail that its client left before there was a leader.
    pub(super) fn note_withdrawn(&mut self, call: CallKey) {
        let call = self.calls.get(&call).map(|call| (call.owner, call.number));
        if let Some(trail) = call.and_then(|(owner, number)| self.trails.of_call(owner, number)) {
            trail.withdrawn = true;
        }
    }

    /// What a member has in its log beyond what it knows to be committed; of one that is down, on
    /// its disk.
    pub(super) fn tail(&self, member: usize) -> Vec<Entry> {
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

    /// The tail of a member's log, if a message may make it drop some of that.
    pub(super) fn tail_at_risk(&self, member: usize, payload: &Payload) -> Vec<Entry> {
        let (Payload::Raft(messages), Some(server)) = (payload, self.nodes[member].server()) else {
            return Vec::new();
        };
        let log = server.raft().log();
        let differs = |entry: &Entry| {
            entry.index <= log.last_index() && log.term(entry.index) != Some(entry.term)
        };
        let risky = messages.iter().any(|(message, _)| match &message.body {
            Body::Append { entries, .. } => entries.iter().any(differs),
            Body::Snapshot(_) => true,
            _ => false,
        });
        if risky { self.tail(member) } else { Vec::new() }
    }

    /// Notes which entries of what was the tail of a member's log are there no more; `leader` made
    /// it drop them, if one did.
    pub(super) fn note_dropped(&mut self, member: usize, before: &[Entry], leader: Option<usize>) {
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
            let term = self.nodes[leader].server()?.raft().term();
            let from = before[first].index;
            Some(Overwrite { leader, term, from })
        });
        self.note_lost(member, &before[first..], by);
    }

    /// Notes that a member has these entries no more.
    pub(super) fn note_lost(&mut self, member: usize, entries: &[Entry], by: Option<Overwrite>) {
        let at = self.now;
        for entry in entries {
            self.trails.drop_entry(Dropped {
                request: request_of(entry.kind, &entry.data),
                member,
                at,
                entry: (entry.term, entry.index),
                by,
            });
        }
    }
}
