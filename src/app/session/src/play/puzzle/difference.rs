//! Compares the learner's history with the goal. It reads the view models of the store picture, so two
//! pictures that look the same always match.

use crate::{
    Session,
    model::StoreModel,
    view::{Ending, WatchRow},
};
use units::sentences;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// Each of the goal's revisions that can still be read, and whether it matches.
    pub revisions: Vec<(u64, bool)>,
    /// The goal's keys.
    pub keys: Vec<bytes::Bytes>,
    /// Whether the compaction matches, if the goal has one.
    pub compaction: Option<bool>,
    /// Whether the watches match, if the goal has any.
    pub watches: Option<bool>,
    /// The first mistake or, without one, the first thing that is missing, with its revision.
    pub first: Option<(u64, Difference)>,
}

sentences! {
    /// What a revision does to a key.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Change;

    Put(value: String) "is set to `{value}`", "被写成 `{value}`";
    /// The value was written before the oldest revision that the goal shows.
    Kept(value: String) "has the earlier value `{value}`", "是之前写的 `{value}`";
    Deleted "is deleted", "被删除了";
    Expired "expires with its lease", "随租约过期";
    Absent "does not exist", "不存在";
    Untouched "is left alone", "没有变化";
}

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Difference;

    MissingRevision(revision: u64) "Next: make revision {revision}.", "下一步：生成 revision {revision}。";
    Key(revision: u64, key: String, wanted: Change, made: Change)
        "In the goal’s revision {revision}, `{key}` {wanted}. In yours, it {made}.",
        "目标的 revision {revision} 里，`{key}` {wanted}；而在你的存储里，它{made}。";
    ExtraRevision(revision: u64) "The goal has no revision {revision}.", "目标里没有 revision {revision}。";
    TooLittleCompacted(revision: u64)
        "Your revision {revision} can still be read. In the goal, it is compacted away.",
        "你的 revision {revision} 还能读到，而目标里它已被压缩掉。";
    TooMuchCompacted(revision: u64)
        "You compacted revision {revision} away. In the goal, it can still be read.",
        "你把 revision {revision} 压缩掉了，而目标里它还能读到。";
    MissingWatch "The goal also has a watch.", "目标里还有一个监听。";
    ExtraWatch "You have one watch too many.", "监听多了一个。";
    Events(revision: u64, keys: String, wanted: usize) [revision, keys, wanted, one = *wanted == 1]
        "In revision {revision}, your watch received {keys}. The goal’s watch received {wanted} {one|events|event}.",
        "在 revision {revision}，你的监听收到了 {keys}，而目标里的监听收到 {wanted} 个事件。";
    NoEvent(revision: u64)
        "Your watch received nothing in revision {revision}, but the goal’s watch did.",
        "在 revision {revision}，你的监听什么也没收到，而目标里的收到了。";
}

impl Difference {
    /// Returns whether an earlier move has to change.
    pub const fn is_mistake(&self) -> bool {
        !matches!(
            self,
            Self::MissingRevision(_) | Self::TooLittleCompacted(_) | Self::MissingWatch
        )
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes)
        .replace('`', "'")
        .chars()
        .take(40)
        .collect()
}

fn change(store: &StoreModel, key: &[u8], revision: u64, is_oldest: bool) -> Change {
    let index = store.rows.binary_search_by(|row| row.key[..].cmp(key));
    let row = index.ok().map(|index| &store.rows[index]);
    let mut ends = row
        .into_iter()
        .flat_map(|row| &row.values)
        .filter_map(|version| version.end);
    let value = |bytes| String::from_utf8_lossy(bytes).into_owned();
    match (
        row.and_then(|row| row.value_at(revision)),
        ends.find(|(end, _)| *end == revision),
    ) {
        (Some(version), _) if version.mod_revision == revision => {
            Change::Put(value(&version.value))
        }
        (Some(version), _) if is_oldest => Change::Kept(value(&version.value)),
        _ if is_oldest => Change::Absent,
        (_, Some((_, Ending::Expired))) => Change::Expired,
        (_, Some(_)) => Change::Deleted,
        _ => Change::Untouched,
    }
}

fn compare_revision(own: &StoreModel, goal: &StoreModel, revision: u64) -> Option<Difference> {
    if revision > own.revision {
        return Some(Difference::MissingRevision(own.revision + 1));
    }
    if revision < own.oldest {
        return Some(Difference::TooMuchCompacted(revision));
    }
    goal.rows.iter().chain(&own.rows).find_map(|row| {
        let [wanted, made] =
            [goal, own].map(|store| change(store, &row.key, revision, revision == goal.oldest));
        (wanted != made).then(|| Difference::Key(revision, text(&row.key), wanted, made))
    })
}

fn received_keys(store: &StoreModel, watch: &WatchRow, revision: u64) -> Vec<String> {
    let rows = store.rows.iter().filter(|row| {
        watch.received.contains(&revision) && watch.covers(&row.key) && row.is_changed_in(revision)
    });
    rows.map(|row| format!("`{}`", text(&row.key))).collect()
}

fn compare_watches(
    (own, own_watches): (&StoreModel, &[WatchRow]),
    (goal, goal_watches): (&StoreModel, &[WatchRow]),
) -> Option<(u64, Difference)> {
    if own_watches.len() > goal_watches.len() {
        return Some((0, Difference::ExtraWatch));
    }
    for (own_watch, goal_watch) in own_watches.iter().zip(goal_watches) {
        for revision in goal.oldest..=own.revision {
            let (keys, wanted) = (
                received_keys(own, own_watch, revision),
                received_keys(goal, goal_watch, revision).len(),
            );
            match keys.len() {
                count if count == wanted => {}
                0 => return Some((revision, Difference::NoEvent(revision))),
                _ => {
                    return Some((
                        revision,
                        Difference::Events(revision, keys.join(", "), wanted),
                    ));
                }
            }
        }
    }
    (own_watches.len() < goal_watches.len()).then_some((0, Difference::MissingWatch))
}

pub(super) fn compare(own: &Session, goal: &Session) -> Comparison {
    let (own_watches, goal_watches) = (own.open_watches(), goal.open_watches());
    let (own, goal) = (own.whole_store_model(), goal.whole_store_model());
    let (mut differences, mut revisions) = (Vec::new(), Vec::new());
    for revision in goal.oldest..=goal.revision {
        let difference = compare_revision(&own, &goal, revision);
        revisions.push((revision, difference.is_none()));
        differences
            .extend(difference.map(|difference| (revision.min(own.revision + 1), difference)));
    }
    let extra = goal.revision + 1;
    differences
        .extend((own.revision >= extra).then_some((extra, Difference::ExtraRevision(extra))));
    let watches = compare_watches((&own, &own_watches), (&goal, &goal_watches));
    let do_watches_match = watches.is_none() && differences.is_empty();
    differences.extend(watches);
    differences.extend((own.oldest < goal.oldest).then(|| {
        (
            goal.oldest - 1,
            Difference::TooLittleCompacted(goal.oldest - 1),
        )
    }));
    Comparison {
        revisions,
        keys: goal.rows.iter().map(|row| row.key.clone()).collect(),
        compaction: (goal.oldest > 1).then_some(own.oldest == goal.oldest),
        watches: (!goal_watches.is_empty()).then_some(do_watches_match),
        first: differences
            .into_iter()
            .min_by_key(|(_, difference)| !difference.is_mistake()),
    }
}
