//! Builds the revision history diagram of one member's store, with one horizontal row (a lane) per
//! key. When the playhead is in the past, later revisions are included.

use bytes::Bytes;

use super::tree::{KeyRow, lay_out_lanes};
use crate::{
    Session,
    analysis::MemberLog,
    view::{Lane, RevisionColumn, RevisionDot, Revisions, RevisionsQuery},
};
use etcd::{
    api::{self, request_op::Request},
    record::{Act, InternalRequest},
    store::{Change, Store},
};
use sim::Node;
use units::Index;

/// The number of revisions shown when the query doesn't specify one.
const DEFAULT_COLUMNS: u64 = 200;

/// The maximum number of changes shown. A single range delete can contain very many.
const CHANGES_MAX: usize = 2_000;

/// The maximum number of rows shown in the revision history diagram. Each row is a key or a key
/// prefix.
const LANES_MAX: usize = 100;

/// The maximum number of unapplied log entries examined for proposed changes.
const PROPOSED_MAX: u64 = 100;

/// The revision of the first write. An empty store is at revision 1.
const FIRST_WRITE_REVISION: u64 = 2;

impl Session {
    /// Returns the revision history diagram of a member's store, with the default window and no
    /// filter.
    pub fn revisions(&self, member: usize) -> Revisions {
        self.revision_lanes(&RevisionsQuery {
            member,
            ..RevisionsQuery::default()
        })
    }

    /// Returns the part of the revision history diagram that `query` selects. When the playhead is
    /// in the past, later revisions on the branch are included.
    pub fn revision_lanes(&self, query: &RevisionsQuery) -> Revisions {
        let (scene, tip) = (&self.scene, self.scene_at_branch_end());
        let member = query.member;
        let nodes = scene.world().node(member).zip(tip.world().node(member));
        let Some((node, later)) = nodes else {
            return Revisions {
                member,
                ..Revisions::default()
            };
        };
        let stores = StorePair {
            at_playhead: &node.state().store,
            at_branch_end: &later.state().store,
        };
        let (first, last) = stores.revision_window(query);
        let marks = (query.room > 0 && last + 1 - first > query.room).then_some(query.room);
        let changes = match marks {
            Some(_) => Vec::new(),
            None => stores.changes_in_window(first, last),
        };
        let recent: Vec<Bytes> = changes
            .iter()
            .rev()
            .map(|change| change.key().clone())
            .collect();
        let layout = lay_out_lanes(stores.at_branch_end, query, &recent, LANES_MAX);
        let shown = |row: &KeyRow| if row.open { 0 } else { row.group_size.max(1) };
        let shown: usize = layout.lanes.iter().map(shown).sum();
        let all = if query.filter.is_empty() {
            stores.at_branch_end.total_keys_written()
        } else {
            layout.match_count
        };
        let mut lanes: Vec<Lane> = layout
            .lanes
            .into_iter()
            .map(|row| stores.empty_lane(row, marks.map_or(first, |_| 0)))
            .collect();
        match marks {
            Some(marks) => stores.fill_change_counts(&mut lanes, (first, last), marks),
            None => distribute_changes(&mut lanes, &changes, (first, last)),
        }
        let origin = |main| later.state().origin(main).map(|origin| origin.index);
        Revisions {
            member,
            current: stores.at_playhead.revision(),
            last: stores.at_branch_end.revision(),
            window: (first, last),
            marks,
            tree: layout.is_grouped,
            compacted: u64::try_from(stores.at_playhead.compacted()).ok(),
            columns: match marks {
                Some(_) => Vec::new(),
                None => revision_columns(&changes, origin),
            },
            lanes_hidden: all.saturating_sub(shown),
            lanes,
            alive: stores.at_playhead.alive(),
            found: layout.match_count,
            proposed: unapplied_writes(node),
        }
    }
}

/// One member's store at the playhead and at the end of the branch.
struct StorePair<'a> {
    at_playhead: &'a Store,
    at_branch_end: &'a Store,
}

impl<'a> StorePair<'a> {
    /// Returns the first and last main revision to show.
    fn revision_window(&self, query: &RevisionsQuery) -> (u64, u64) {
        let end = self.at_branch_end.revision();
        let span = if query.span == 0 {
            DEFAULT_COLUMNS
        } else {
            query.span
        };
        let head = self.at_playhead.revision();
        // When viewing the past, show the current revision and some of the revisions after it.
        let newest = if head < end {
            head.saturating_add(span / 3)
        } else {
            end
        };
        let min_last = span.saturating_add(FIRST_WRITE_REVISION - 1);
        let last = query.until.unwrap_or(newest).max(min_last).min(end);
        (
            (last + 1).saturating_sub(span).max(FIRST_WRITE_REVISION),
            last,
        )
    }

    /// Returns the changes from revision `first` to `last`, oldest first, including those after the
    /// playhead.
    fn changes_in_window(&self, first: u64, last: u64) -> Vec<Change<'a>> {
        let head = self.at_playhead.revision();
        let known = self
            .at_playhead
            .changes_in_revision_range(first..=last.min(head));
        let later = self
            .at_branch_end
            .changes_in_revision_range(first.max(head + 1)..=last);
        let newest = known.chain(later).rev().take(CHANGES_MAX);
        let mut changes: Vec<Change<'a>> = newest.collect();
        changes.reverse();
        changes
    }

    /// Creates a key's row in the revision history diagram, without any changes yet. If the key
    /// already existed before revision `first`, the row starts with that generation of the key.
    fn empty_lane(&self, row: KeyRow, first: u64) -> Lane {
        let mut lane = Lane {
            key: row.key,
            group: row.group_size,
            open: row.open,
            depth: row.depth,
            said: row.parent_prefix_len,
            ..Lane::default()
        };
        if lane.group > 0 {
            return lane;
        }
        if let Some(newest) = self
            .at_playhead
            .changes_newest_first(&lane.key, u64::MAX)
            .next()
        {
            lane.newest = Some(newest.revision());
            lane.gone = newest.is_tombstone();
        }
        let before = self
            .at_branch_end
            .changes_newest_first(&lane.key, first.saturating_sub(1))
            .next();
        if let Some(before) = before.filter(|change| !change.is_tombstone()) {
            lane.generations
                .push((before.to_key_version().create, None));
        }
        lane
    }

    /// Divides the revision window into `marks` buckets, and stores each diagram row's number of
    /// changes per bucket. Used when the window is too wide to draw every change.
    fn fill_change_counts(&self, lanes: &mut [Lane], (first, last): (u64, u64), marks: u64) {
        let ranges = lanes.iter().map(|lane| (&lane.key, lane.group > 0));
        let counts = self
            .at_branch_end
            .change_histograms(first..=last, marks, ranges);
        for (lane, counts) in lanes.iter_mut().zip(counts) {
            lane.counts = counts;
        }
    }
}

/// Adds each change to the rows of the revision history diagram: as a dot in the row of the changed
/// key, and as a count in the rows of that key's prefixes.
fn distribute_changes(lanes: &mut [Lane], changes: &[Change<'_>], (first, last): (u64, u64)) {
    for lane in lanes.iter_mut().filter(|lane| lane.group > 0) {
        lane.counts = vec![0; usize::try_from(last + 1 - first).unwrap_or(0)];
    }
    for change in changes {
        let key = change.key();
        let column = usize::try_from(change.revision().main - first).unwrap_or(0);
        // A group comes directly before its keys, and groups can be nested.
        let end = lanes.partition_point(|lane| lane.key <= *key);
        for lane in lanes[..end].iter_mut().rev() {
            if lane.group == 0 && lane.key == *key {
                lane.add_change(change);
            } else if lane.group > 0
                && key.starts_with(&lane.key)
                && let Some(count) = lane.counts.get_mut(column)
            {
                *count += 1;
            }
            if lane.depth == 0 {
                break;
            }
        }
    }
}

impl Lane {
    fn add_change(&mut self, change: &Change<'_>) {
        let dot = change.to_key_version();
        match self.generations.last_mut().filter(|(_, end)| end.is_none()) {
            Some((_, end)) => *end = dot.is_tombstone().then_some(dot.revision.main),
            None if dot.is_tombstone() => {}
            None => self.generations.push((dot.create, None)),
        }
        self.dots.push(RevisionDot {
            revision: dot.revision,
            version: dot.version,
            lease: dot.lease,
            compacted: dot.compacted,
        });
    }
}

/// Returns one column for each main revision in `changes`.
fn revision_columns(
    changes: &[Change<'_>],
    origin: impl Fn(u64) -> Option<Index>,
) -> Vec<RevisionColumn> {
    let mut columns: Vec<RevisionColumn> = Vec::new();
    for change in changes {
        let main = change.revision().main;
        match columns.last_mut().filter(|column| column.main == main) {
            Some(column) => column.changes += 1,
            None => columns.push(RevisionColumn {
                main,
                changes: 1,
                index: origin(main),
            }),
        }
    }
    columns
}

/// Returns the first key that either branch of a transaction writes. The branch that runs is
/// unknown until the transaction is applied.
fn first_written_key(txn: &api::TxnRequest) -> Option<Bytes> {
    let mut ops = txn.success.iter().chain(&txn.failure);
    ops.find_map(|op| match op.request.as_ref()? {
        Request::Put(put) => Some(put.key.clone()),
        Request::DeleteRange(delete) => Some(delete.key.clone()),
        Request::Range(_) | Request::Txn(_) => None,
    })
}

/// Returns the key and log index of each write in a running member's log that has not been applied
/// yet.
fn unapplied_writes(node: &Node) -> Vec<(Bytes, Index)> {
    let entries = MemberLog::new(node);
    let first = entries.applied_index().0 + 1;
    let last = entries.last_index().0.min(first + PROPOSED_MAX - 1);
    let key = |index| {
        let request = InternalRequest::from_bytes(&entries.get(Index(index))?.data)?;
        let key = match request.act? {
            Act::Put(put) => put.key,
            Act::DeleteRange(delete) => delete.key,
            Act::Txn(txn) => first_written_key(&txn)?,
            Act::Compaction(_)
            | Act::LeaseGrant(_)
            | Act::LeaseRevoke(_)
            | Act::Alarm(_)
            | Act::Login(_)
            | Act::Auth(_)
            | Act::ClusterVersion(_)
            | Act::Downgrade(_)
            | Act::MemberAttributes(_) => return None,
        };
        Some((key, Index(index)))
    };
    if node.server().is_none() {
        return Vec::new();
    }
    (first..=last).filter_map(key).collect()
}
