//! Builds the view model of the replicated log, with one row per member over a window of indexes.

use crate::{
    Session,
    analysis::{
        MemberLog, entries::revision_created_by_entry, leader_index, log::leader_name_in_term,
        raft, waits::commit_wait_reasons, write_outcome::entries_dropped_by,
    },
    scene::Scene,
    view::{Entry, EntryState, Log, LogRow, Progress, RecordKind, TermBand},
};
use sim::{MembershipState, Node, Power};
use units::Index;

/// The maximum number of log indexes in the window.
const COLUMNS_MAX: u64 = 1_000;

impl Session {
    /// Returns the view model of the last `columns` indexes of the replicated log. Members that
    /// were removed and have stopped get no row.
    pub fn log(&self, columns: u64) -> Log {
        self.filtered_log(columns, |node| !is_removed_and_down(node))
    }

    /// Returns the view model of the replicated log for the members that `include` accepts.
    pub(crate) fn filtered_log(&self, columns: u64, include: impl Fn(&Node) -> bool) -> Log {
        let scene = &self.scene;
        let world = scene.world();
        let columns = columns.clamp(1, COLUMNS_MAX);
        let last = world
            .nodes()
            .filter(|node| include(node))
            .map(|node| MemberLog::new(node).last_index())
            .max()
            .unwrap_or_default();
        let first = Index((last.0 + 1).saturating_sub(columns).max(1));
        let seen_by = leader_index(scene);
        let window = LogWindow {
            first,
            last,
            leader: seen_by.and_then(|member_index| world.node(member_index)),
            most_committed: world
                .nodes()
                .filter(|node| include(node))
                .max_by_key(|node| MemberLog::new(node).commit_index()),
        };
        let rows = world
            .nodes()
            .enumerate()
            .filter(|(_, node)| include(node))
            .map(|(member_index, node)| LogRow {
                dropped: entries_dropped_by(scene, member_index, first),
                ..window.member_row(member_index, node)
            })
            .collect();
        Log {
            first,
            last,
            start: window.most_committed.map_or(Index(0), last_startup_index),
            terms: term_bands(scene, &window),
            waits: commit_wait_reasons(scene, window.leader, last),
            rows,
            seen_by,
        }
    }
}

struct LogWindow<'a> {
    first: Index,
    last: Index,
    leader: Option<&'a Node>,
    /// The member with the highest commit index.
    most_committed: Option<&'a Node>,
}

impl LogWindow<'_> {
    fn indexes(&self) -> impl Iterator<Item = Index> + use<> {
        (self.first.0..=self.last.0).map(Index)
    }

    /// Returns the entry that members should have at `index`: the leader's or, without a leader,
    /// the committed one.
    fn expected_entry(&self, index: Index) -> Option<&raft::Entry> {
        let reference = self.leader.or(self.most_committed).map(MemberLog::new)?;
        let is_authoritative = self.leader.is_some() || index <= reference.commit_index();
        reference.get(index).filter(|_| is_authoritative)
    }

    fn member_row(&self, member_index: usize, node: &Node) -> LogRow {
        let entries = MemberLog::new(node);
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
            member: member_index,
            first: entries.first_index(),
            entries: self
                .indexes()
                .filter_map(|index| self.entry_view(node, index))
                .collect(),
            commit: entries.commit_index(),
            applied: entries.applied_index(),
            progress,
            dropped: Vec::new(),
        }
    }

    fn entry_view(&self, node: &Node, index: Index) -> Option<Entry> {
        let entries = MemberLog::new(node);
        let leader_log = self.leader.map(MemberLog::new);
        let expected = self.expected_entry(index);
        let Some(own) = entries.get(index) else {
            // Entries that a snapshot covers don't count as missing.
            let is_missing = index > entries.last_index();
            return expected.filter(|_| is_missing).map(|entry| Entry {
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
        let beyond = leader_log.is_some_and(|leader_log| index > leader_log.last_index());
        let differs = expected.is_some_and(|entry| entry.term != own.term);
        // A member in a different term may become the next leader, and then its entry would win.
        let in_leader_term =
            leader_log.is_some_and(|leader_log| leader_log.term() == entries.term());
        let committed_elsewhere =
            (self.most_committed).is_some_and(|node| index <= MemberLog::new(node).commit_index());
        let state = if index <= entries.commit_index() {
            EntryState::Committed
        } else if !is_leader && (committed_elsewhere || in_leader_term) && (differs || beyond) {
            EntryState::Conflict
        } else {
            EntryState::Appended
        };
        let applied = index <= entries.applied_index();
        let revision = if applied {
            revision_created_by_entry(node.state(), index)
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

/// Returns the index of the last entry written during cluster startup: the initial members, the
/// first leader's empty entry, each member's attributes and the cluster version. A second leader's
/// empty entry is not part of startup.
fn last_startup_index(node: &Node) -> Index {
    let entries = MemberLog::new(node);
    let (mut unpublished_members, mut has_leader, mut last) = (0_usize, false, Index(0));
    for index in (1..=entries.commit_index().0).map(Index) {
        match entries.get(index).map(RecordKind::of) {
            Some(RecordKind::ConfChange) if !has_leader => unpublished_members += 1,
            Some(RecordKind::Empty) if !has_leader && unpublished_members > 0 => has_leader = true,
            Some(RecordKind::Publish) if unpublished_members > 0 => unpublished_members -= 1,
            Some(RecordKind::ClusterVersion) if has_leader => {}
            _ => break,
        }
        last = index;
    }
    last
}

/// Returns whether the member has been removed from the cluster and its process has ended.
fn is_removed_and_down(node: &Node) -> bool {
    node.membership() == MembershipState::Removed && node.power() == Power::Down
}

/// Groups the window into runs of entries with the same term, using the leader's log or else the
/// longest log.
fn term_bands(scene: &Scene, window: &LogWindow) -> Vec<TermBand> {
    let longest = || {
        scene
            .world()
            .nodes()
            .max_by_key(|node| MemberLog::new(node).last_index())
    };
    let Some(node) = window.leader.or_else(longest) else {
        return Vec::new();
    };
    let entries = MemberLog::new(node);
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
                leader: leader_name_in_term(scene, entry.term),
            }),
        }
    }
    bands
}
