//! Finds the things that a step highlights. The UI marks them, and validation checks that they
//! exist.

use crate::{
    Session,
    model::ModelQuery,
    view::{EntryAction, KeyVersion, LineKind, LogEntry, RequestDetail},
};
use lesson::{Step, Target};

/// The number of entries of each member's log that the log diagram shows.
pub const LOG_ENTRIES_SHOWN: u64 = 12;

/// The maximum number of revisions that the store diagram shows in a lesson.
pub const REVISIONS_SHOWN: u64 = 12;

/// Returns the key whose row a target is in. The store diagram does not fold that row away.
pub fn highlighted_key(target: &Target) -> Option<bytes::Bytes> {
    match target {
        Target::Key(key) | Target::Value(key) | Target::OldValue(key) | Target::Deletion(key) => {
            Some(key.clone().into())
        }
        _ => None,
    }
}

pub fn matches_entry(target: &Target, entry: &LogEntry) -> bool {
    match (target, &entry.action) {
        (Target::Index(index), _) => entry.index.0 == *index,
        (Target::Entry(expected, expected_value), EntryAction::Put { key, value }) => {
            key == expected
                && expected_value
                    .as_ref()
                    .is_none_or(|expected| value == expected)
        }
        (Target::Entry(expected, None), EntryAction::Delete { key }) => key == expected,
        _ => false,
    }
}

impl Session {
    /// Returns the shell name and line ID of the last printed line that contains `text`.
    pub fn find_output(&self, text: &str) -> Option<(String, u64)> {
        let found = self.scene.shells().filter_map(|shell| {
            let mut lines = shell.transcript.lines_from(0).rev();
            let line = lines.find(|line| {
                matches!(line.kind, LineKind::Out | LineKind::Err) && line.text.contains(text)
            })?;
            Some((line.time, &shell.name, line.id))
        });
        found.max().map(|(_, shell, id)| (shell.clone(), id))
    }

    /// Returns the request that the request diagram shows: the last request of the last command.
    pub fn last_request(&self) -> Option<RequestDetail> {
        self.request_detail(self.latest_requests().pop()?)
    }
}

/// Returns whether the step's diagrams currently contain `target`. `program` is the text of the
/// step's program.
pub fn is_target_visible(session: &Session, step: &Step, target: &Target, program: &str) -> bool {
    let store = || {
        session.store_model(&ModelQuery {
            member: session.best_informed_member(),
            filter: step.filter.clone(),
            span: REVISIONS_SHOWN,
            pinned_keys: Vec::from_iter(highlighted_key(target)),
            ..ModelQuery::default()
        })
    };
    let has_lane = |key: &String, is_enough: fn(&[KeyVersion]) -> bool| {
        let mut rows = store().rows.into_iter();
        rows.any(|row| row.key == *key && row.group.is_none() && is_enough(&row.values))
    };
    let is_member = |name: &String| {
        let mut members = session.cluster().members.into_iter();
        members.any(|member| member.name == *name && !member.is_removed_and_down())
    };
    match target {
        Target::Key(key) => has_lane(key, |_| true),
        Target::Value(key) | Target::OldValue(key) => has_lane(key, |values| !values.is_empty()),
        Target::Deletion(key) => has_lane(key, |values| {
            values.iter().any(|value| value.deletion().is_some())
        }),
        Target::Read(revision) => {
            let view = store();
            (view.oldest..=view.revision).contains(revision)
        }
        Target::Lease(letter) => store().leases.iter().any(|lease| lease.letter == *letter),
        Target::Watch => session.watcher_count() > 0,
        Target::Leader => session.cluster().leader.is_some(),
        Target::Member(name) => is_member(name),
        Target::Link(one, other) => one != other && is_member(one) && is_member(other),
        Target::Entry(..) | Target::Index(_) => {
            let logs = session.log_tails(LOG_ENTRIES_SHOWN);
            logs.iter()
                .flat_map(|log| &log.entries)
                .any(|entry| matches_entry(target, entry))
        }
        Target::Call => session.last_request().is_some(),
        Target::Line(code) => program.lines().any(|line| line.contains(code)),
        Target::Row(key) => session.etcd_redis_comparison().is_some_and(|systems| {
            let mut rows = systems.etcd.promises.iter().chain(&systems.redis.promises);
            rows.any(|row| row.key == *key)
        }),
        Target::Output(text) => session.find_output(text).is_some(),
        Target::Handle | Target::Cluster | Target::Structure(_) => true,
    }
}
