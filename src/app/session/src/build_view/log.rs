//! The replicated log: one row per member over one window of indexes.

use super::{entries::revision_of, fate::dropped_by, leader, raft, waits::waits};
use crate::{
    Session,
    scene::Scene,
    view::{Entry, EntryState, Log, LogRow, Progress, RecordKind, TermBand},
};
use raft::Raft;
use sim::{Decision, Node, Power, Standing};
use units::{Index, Term};

/// Indexes in one window at most.
const COLUMNS_MAX: u64 = 1_000;

impl Session {
    /// The replicated log: at most `columns` indexes, up to the last. Who was removed and is gone
    /// has no row.
    pub fn log(&self, columns: u64) -> Log {
        self.log_of(columns, |node| !is_gone(node))
    }

    /// The same, of some members.
    pub(crate) fn log_of(&self, columns: u64, shown: impl Fn(&Node) -> bool) -> Log {
        let scene = &self.scene;
        let world = scene.world();
        let columns = columns.clamp(1, COLUMNS_MAX);
        let last = world
            .nodes()
            .filter(|node| shown(node))
            .map(|node| Entries::of(node).last())
            .max()
            .unwrap_or_default();
        let first = Index((last.0 + 1).saturating_sub(columns).max(1));
        let seen_by = leader(scene);
        let window = Window {
            first,
            last,
            leader: seen_by.and_then(|place| world.node(place)),
            furthest: world
                .nodes()
                .filter(|node| shown(node))
                .max_by_key(|node| Entries::of(node).commit()),
        };
        let rows = world
            .nodes()
            .enumerate()
            .filter(|(_, node)| shown(node))
            .map(|(place, node)| LogRow {
                dropped: dropped_by(scene, place, first),
                ..window.row(place, node)
            })
            .collect();
        Log {
            first,
            last,
            start: window.furthest.map_or(Index(0), start_up),
            terms: terms(scene, &window),
            waits: waits(scene, window.leader, last),
            rows,
            seen_by,
        }
    }
}

struct Window<'a> {
    first: Index,
    last: Index,
    leader: Option<&'a Node>,
    /// Who knows most entries to be committed.
    furthest: Option<&'a Node>,
}

impl Window<'_> {
    fn indexes(&self) -> impl Iterator<Item = Index> + use<> {
        (self.first.0..=self.last.0).map(Index)
    }

    /// What a member should have: the leader's entry, or without a leader what is committed.
    fn due(&self, index: Index) -> Option<&raft::Entry> {
        let measure = self.leader.or(self.furthest).map(Entries::of)?;
        let counts = self.leader.is_some() || index <= measure.commit();
        measure.get(index).filter(|_| counts)
    }

    fn row(&self, place: usize, node: &Node) -> LogRow {
        let entries = Entries::of(node);
        let progress = self.leader.and_then(raft).and_then(|leader| {
            let own = leader.id() == node.identity().id;
            let progress = leader.progress(node.identity().id).filter(|_| !own)?;
            let (matched, next, state) = (progress.matched, progress.next, progress.state);
            Some(Progress {
                matched,
                next,
                state,
            })
        });
        LogRow {
            member: place,
            first: entries.first(),
            entries: self
                .indexes()
                .filter_map(|index| self.entry(node, index))
                .collect(),
            commit: entries.commit(),
            applied: entries.applied(),
            progress,
            dropped: Vec::new(),
        }
    }

    fn entry(&self, node: &Node, index: Index) -> Option<Entry> {
        let entries = Entries::of(node);
        let leading = self.leader.map(Entries::of);
        let theirs = self.due(index);
        let Some(own) = entries.get(index) else {
            // Nothing is missing of what a snapshot holds.
            let lacks = index > entries.last();
            return theirs.filter(|_| lacks).map(|entry| Entry {
                index,
                term: entry.term,
                kind: RecordKind::of(entry),
                state: EntryState::Missing,
                revision: None,
            });
        };
        let is_leader = self
            .leader
            .is_some_and(|leader| leader.identity().id == node.identity().id);
        let beyond = leading.is_some_and(|leading| index > leading.last());
        let differs = theirs.is_some_and(|entry| entry.term != own.term);
        // Who doesn't hear this leader may lead next, and then its entry counts.
        let hears = leading.is_some_and(|leading| leading.term() == entries.term());
        let settled = (self.furthest).is_some_and(|node| index <= Entries::of(node).commit());
        let state = if index <= entries.commit() {
            EntryState::Committed
        } else if !is_leader && (settled || hears) && (differs || beyond) {
            EntryState::Conflict
        } else {
            EntryState::Appended
        };
        let applied = index <= entries.applied();
        let revision = if applied {
            revision_of(node.state(), index)
        } else {
            None
        };
        Some(Entry {
            index,
            term: own.term,
            kind: RecordKind::of(own),
            state,
            revision,
        })
    }
}

/// The last entry of a log that no visitor caused: the first members, their leader's empty entry,
/// each one's addresses, the version. A second leader's belongs to what happened since.
fn start_up(node: &Node) -> Index {
    let entries = Entries::of(node);
    let (mut members, mut led, mut last) = (0_usize, false, Index(0));
    for index in (1..=entries.commit().0).map(Index) {
        match entries.get(index).map(RecordKind::of) {
            Some(RecordKind::ConfChange) if !led => members += 1,
            Some(RecordKind::Empty) if !led && members > 0 => led = true,
            Some(RecordKind::Publish) if members > 0 => members -= 1,
            Some(RecordKind::ClusterVersion) if led => {}
            _ => break,
        }
        last = index;
    }
    last
}

/// Whether the cluster has removed it, and its process ended.
fn is_gone(node: &Node) -> bool {
    node.standing() == Standing::Removed && node.power() == Power::Down
}

/// Runs of equal terms, along the leader's log or else the longest one.
fn terms(scene: &Scene, window: &Window) -> Vec<TermBand> {
    let longest = || {
        scene
            .world()
            .nodes()
            .max_by_key(|node| Entries::of(node).last())
    };
    let Some(node) = window.leader.or_else(longest) else {
        return Vec::new();
    };
    let entries = Entries::of(node);
    let mut bands: Vec<TermBand> = Vec::new();
    for index in window.indexes() {
        let Some(entry) = entries.get(index) else {
            continue;
        };
        match bands.last_mut().filter(|band| band.term == entry.term) {
            Some(band) => band.last = index,
            None => bands.push(TermBand {
                term: entry.term,
                first: index,
                last: index,
                leader: leader_of(scene, entry.term),
            }),
        }
    }
    bands
}

/// Who leads or led in a term: by its own word, or as was decided not long ago.
pub(super) fn leader_of(scene: &Scene, term: Term) -> Option<String> {
    let world = scene.world();
    let knows = |raft: &&Raft| raft.term() == term && world.place_of(raft.leader()).is_some();
    let known = world.nodes().filter_map(raft).find(knows);
    let known = known.and_then(|raft| world.place_of(raft.leader()));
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

/// Uncommitted entries looked through for a request.
const TAIL_MAX: u64 = 1_000;

/// One member's log, whether its process runs or only its disk is left.
#[derive(Clone, Copy)]
pub(crate) struct Entries<'a> {
    node: &'a Node,
}

impl<'a> Entries<'a> {
    pub(crate) const fn of(node: &'a Node) -> Self {
        Self { node }
    }

    pub(crate) fn first(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().first_index(),
            |server| server.raft().log().first_index(),
        )
    }

    pub(crate) fn last(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().synced_index(),
            |server| server.raft().log().last_index(),
        )
    }

    pub(crate) fn commit(self) -> Index {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().hard_state().commit.max(self.applied()),
            |server| server.raft().log().committed(),
        )
    }

    pub(crate) fn applied(self) -> Index {
        self.node.state().consistent_index()
    }

    pub(crate) fn term(self) -> Term {
        let server = self.node.server();
        server.map_or_else(
            || self.node.disk().hard_state().term,
            |server| server.raft().term(),
        )
    }

    /// The term at `index`, also where only a snapshot's end is left of it.
    pub(crate) fn term_at(self, index: Index) -> Option<Term> {
        match self.node.server() {
            Some(server) => server.raft().log().term(index),
            None => self.node.disk().term(index),
        }
    }

    /// The indexes that it does not know to be committed; 1,000 at most.
    pub(crate) fn tail(self) -> impl Iterator<Item = &'a raft::Entry> {
        let first = self.commit().0 + 1;
        let last = self.last().0.min(first + TAIL_MAX - 1);
        (first..=last).filter_map(move |number| self.get(Index(number)))
    }

    pub(crate) fn get(self, index: Index) -> Option<&'a raft::Entry> {
        match self.node.server() {
            Some(server) => server.raft().log().entry(index),
            None => self.node.disk().entry(index),
        }
    }

    /// How many of the other's entries it doesn't have.
    pub(crate) fn lacks(self, other: Self) -> u64 {
        let mut same = self.last().min(other.last());
        let term = |entries: Self, index| entries.get(index).map(|entry| entry.term);
        // Where one of them is compacted both have what was committed.
        while let (Some(own), Some(others)) = (term(self, same), term(other, same))
            && own != others
        {
            same = same.prev();
        }
        other.last().0 - same.0
    }
}
