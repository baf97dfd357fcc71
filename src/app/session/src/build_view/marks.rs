//! Reads the time bar's marks and the screen reader's news from the end of the chronicle.

use std::sync::Arc;

use super::faults::is_repair_or_notice;
use crate::{
    Position, Session,
    model::{ClusterNews, Mark, MarkKind},
};
use units::{Arrange as _, List, Micros};

/// A write's mark is this long after its commit, so that the client has its response.
const RESPONSE_TIME: Micros = Micros::from_ms(20);

fn last_between<T: Clone>(
    events: &List<T>,
    after: Position,
    until: Position,
    at: fn(&T) -> Position,
) -> Option<&T> {
    let count = events.partition_point(|event| at(event) <= until);
    events
        .get(count.checked_sub(1)?)
        .filter(|event| at(event) > after)
}

impl Session {
    /// Returns the latest `count` marks of the whole branch, oldest first. If `groups_writes`, the
    /// writes between two inputs share a mark, so that a loop does not push earlier work out.
    pub fn marks(&self, count: usize, groups_writes: bool) -> Vec<Mark> {
        let chronicle = &self.branches[self.current_branch].chronicle;
        let (writes, mut marks) = (&chronicle.writes, Vec::new());
        let mut end = writes.len();
        while end > 0 && marks.len() < count {
            let last = &writes[end - 1];
            let committed = last.at.stamp.time;
            let until_next = writes.get(end).map_or(RESPONSE_TIME, |next| {
                next.at.stamp.time.since(committed + Micros(1))
            });
            end = end
                .saturating_sub(1 + last.earlier_in_series as usize * usize::from(groups_writes));
            let kind = match last.ends_lease {
                true => MarkKind::LeaseEnd(last.revision),
                false => MarkKind::Writes(writes[end].revision, last.revision),
            };
            marks.push(Mark {
                time: committed + RESPONSE_TIME.min(until_next),
                kind,
            });
        }
        let faults = chronicle
            .faults
            .iter()
            .rev()
            .filter(|fault| !is_repair_or_notice(&fault.what));
        marks.extend(faults.take(count).map(|fault| Mark {
            time: fault.at.stamp.time,
            kind: MarkKind::Fault(Arc::clone(&fault.what)),
        }));
        let elections = chronicle
            .elections
            .iter()
            .rev()
            .filter(|change| change.leader_term_and_index.is_some());
        marks.extend(elections.take(count).map(|change| Mark {
            time: change.at.stamp.time,
            kind: MarkKind::Election(Arc::clone(&change.name)),
        }));
        marks.reverse();
        marks.arrange_by_key(|mark| mark.time);
        marks.split_off(marks.len().saturating_sub(count))
    }

    /// Returns what has happened to the cluster after `since`, up to the playhead.
    pub fn cluster_news_since(&self, since: Position) -> ClusterNews {
        let (chronicle, here) = (
            &self.branches[self.current_branch].chronicle,
            self.position(),
        );
        let change = last_between(&chronicle.elections, since, here, |change| change.at);
        ClusterNews {
            has_changed: change.is_some()
                || last_between(&chronicle.faults, since, here, |fault| fault.at).is_some()
                || last_between(&chronicle.reconfigurations, since, here, |at| *at).is_some(),
            elected: change.and_then(|change| Some(change.leader_term_and_index?.0)),
        }
    }
}
