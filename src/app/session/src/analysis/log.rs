//! Reads the members' Raft logs.

use super::raft;
use crate::scene::Scene;
use ::raft::Raft;
use sim::{Decision, Node};
use units::{Index, Term};

/// The maximum number of uncommitted entries examined when searching for a request.
const TAIL_MAX: u64 = 1_000;

/// Returns the name of the leader of `term`. It is taken from a member that is still in that term,
/// or else from the record of recent elections.
pub(crate) fn leader_name_in_term(scene: &Scene, term: Term) -> Option<String> {
    let world = scene.world();
    let knows = |raft: &&Raft| raft.term() == term && world.member_index(raft.leader()).is_some();
    let known = world.nodes().filter_map(raft).find(knows);
    let known = known.and_then(|raft| world.member_index(raft.leader()));
    let elected = || {
        let mut decisions = world.decisions().rev();
        let won = decisions.find(|decision| match decision.decision {
            Decision::Raft(raft::Decision::Elected { term: won, .. }) => won == term,
            Decision::Raft(_) | Decision::Server(_) => false,
        });
        won.map(|decision| decision.member)
    };
    let node = world.node(known.or_else(elected)?)?;
    Some(node.member().name.clone())
}

/// Read access to a member's Raft log: in memory while the member runs, and on disk while it is
/// down.
#[derive(Clone, Copy)]
pub(crate) struct MemberLog<'a> {
    node: &'a Node,
}

impl<'a> MemberLog<'a> {
    pub(crate) const fn new(node: &'a Node) -> Self {
        Self { node }
    }

    pub(crate) fn first_index(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().first_index(),
            |server| server.raft().log().first_index(),
        )
    }

    pub(crate) fn last_index(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().synced_index(),
            |server| server.raft().log().last_index(),
        )
    }

    pub(crate) fn commit_index(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || {
                self.node
                    .disk()
                    .hard_state()
                    .commit
                    .max(self.applied_index())
            },
            |server| server.raft().log().committed(),
        )
    }

    pub(crate) fn applied_index(self) -> Index {
        self.node.state().consistent_index()
    }

    pub(crate) fn term(self) -> Term {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().hard_state().term,
            |server| server.raft().term(),
        )
    }

    /// Returns the term of the entry at `index`. This also works for the last index of a snapshot,
    /// whose entry is gone.
    pub(crate) fn term_at(self, index: Index) -> Option<Term> {
        match self.node.server() {
            Some(server) => server.raft().log().term(index),
            None => self.node.disk().term(index),
        }
    }

    /// Returns the entries after this member's commit index, up to `TAIL_MAX` of them.
    pub(crate) fn uncommitted(self) -> impl Iterator<Item = &'a raft::Entry> {
        let first = self.commit_index().0 + 1;
        let last = self.last_index().0.min(first + TAIL_MAX - 1);
        (first..=last).filter_map(move |number| self.get(Index(number)))
    }

    /// Returns the committed entries that the member has yet to apply, and then the uncommitted ones.
    pub(crate) fn unapplied(self) -> impl Iterator<Item = &'a raft::Entry> {
        let committed = self.applied_index().0 + 1..=self.commit_index().0;
        committed
            .filter_map(move |number| self.get(Index(number)))
            .chain(self.uncommitted())
    }

    pub(crate) fn get(self, index: Index) -> Option<&'a raft::Entry> {
        match self.node.server() {
            Some(server) => server.raft().log().entry(index),
            None => self.node.disk().entry(index),
        }
    }

    /// Returns the number of entries in `other` that this log lacks or has with a different term.
    pub(crate) fn count_missing_from(self, other: Self) -> u64 {
        let mut last_common = self.last_index().min(other.last_index());
        let term = |entries: Self, index| entries.get(index).map(|entry| entry.term);
        // Compacted entries were committed, so the logs agree from that point back.
        while let (Some(own), Some(others)) = (term(self, last_common), term(other, last_common))
            && own != others
        {
            last_common = last_common.prev();
        }
        other.last_index().0 - last_common.0
    }
}
