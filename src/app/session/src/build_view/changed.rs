//! Summarizes what changed between two points in time on the current branch.

use crate::{
    Session,
    analysis::{MemberLog, newest_state},
    terminal::transcript::replace_control_chars,
    time::{LeaseEvent, ReplayTarget},
    view::{Health, MemberCondition, StateChange},
};
use bytes::Bytes;
use sim::MembershipState;
use units::{Index, Micros, Set, Term};

/// The maximum number of changed keys that are listed individually.
const KEYS_MAX: usize = 8;

impl Session {
    /// Returns the changes to the leader, members, keys, leases and commit index between `from` and
    /// `to`.
    pub fn changes_between(&self, from: Micros, to: Micros) -> Vec<StateChange> {
        let at = |time: Micros| {
            let mut session = self.clone();
            session.seek_to_target(ReplayTarget::Time(time));
            session
        };
        // Include the changes made at exactly `from`.
        let from = Micros(from.0.saturating_sub(1));
        let (then, now) = (at(from), at(to));
        let mut changes: Vec<StateChange> = leadership_change(&then, &now).into_iter().collect();
        changes.extend(member_changes(&then, &now));
        changes.extend(key_changes(&then, &now));
        changes.extend(now.lease_changes_since(from));
        let committed = |session: &Self| {
            let nodes = session.scene.world().nodes();
            nodes.map(|node| MemberLog::new(node).commit_index()).max()
        };
        let commit: (Index, Index) = (
            committed(&then).unwrap_or_default(),
            committed(&now).unwrap_or_default(),
        );
        changes.extend((commit.0 != commit.1).then_some(StateChange::Commit(commit.0, commit.1)));
        changes
    }

    /// Counts the leases granted and ended between `from` and the playhead. Returns `None` if there
    /// were none.
    fn lease_changes_since(&self, from: Micros) -> Option<StateChange> {
        let marks = &self.branches[self.current_branch].chronicle.leases;
        let now = self.now();
        let span = marks.iter().filter(|leased| {
            let time = leased.at.stamp.time;
            from < time && time <= now
        });
        let all: Vec<LeaseEvent> = span.map(|leased| leased.what).collect();
        let granted = all.iter().filter(|what| **what == LeaseEvent::Granted);
        let granted = granted.count();
        (!all.is_empty()).then_some(StateChange::Leases(granted, all.len() - granted))
    }
}

/// Returns the change of leader between two sessions, or else the change of term, if any.
fn leadership_change(then: &Session, now: &Session) -> Option<StateChange> {
    let leader_and_term = |session: &Session| -> (Option<String>, Term) {
        let cluster = session.cluster();
        let leader = cluster
            .leader
            .map(|member_index| cluster.member_name(member_index).to_owned());
        (leader, cluster.term)
    };
    let ((was, before), (is, term)) = (leader_and_term(then), leader_and_term(now));
    if was != is {
        return Some(StateChange::Leader { was, is, term });
    }
    (before != term).then_some(StateChange::Term(before, term))
}

/// Lists the members that joined, were removed, or changed health between two sessions.
fn member_changes(then: &Session, now: &Session) -> Vec<StateChange> {
    let ailment = |health: &Health, member_index: usize| -> Option<MemberCondition> {
        let mut troubles = health.troubles.iter();
        troubles
            .find(|trouble| trouble.member == member_index)
            .map(|trouble| trouble.what)
    };
    let (before, after) = (
        then.health().without_transient_details(),
        now.health().without_transient_details(),
    );
    let old = then.cluster().members;
    let removed = |standing: MembershipState| matches!(standing, MembershipState::Removed);
    let mut changes = Vec::new();
    for (member_index, member) in now.cluster().members.into_iter().enumerate() {
        let (was, is) = (
            ailment(&before, member_index),
            ailment(&after, member_index),
        );
        match old.get(member_index) {
            None => changes.push(StateChange::Joined(member.name)),
            Some(old) if !removed(old.standing) && removed(member.standing) => {
                changes.push(StateChange::Removed(member.name));
            }
            Some(_) if was != is => changes.push(StateChange::Member {
                name: member.name,
                ails: is,
            }),
            Some(_) => {}
        }
    }
    changes
}

/// Lists the most recently changed keys in revision order, followed by a count of the omitted ones.
fn key_changes(then: &Session, now: &Session) -> Vec<StateChange> {
    let (Some(old), Some(new)) = (newest_state(&then.scene), newest_state(&now.scene)) else {
        return Vec::new();
    };
    let (from, to) = (old.store.revision(), new.store.revision());
    if from >= to {
        return Vec::new();
    }
    let mut seen: Set<Bytes> = Set::default();
    let mut changes = Vec::new();
    for change in new.store.changes_in_revision_range(from + 1..=to).rev() {
        if seen.contains(change.key()) {
            continue;
        }
        seen.insert(change.key().clone());
        if changes.len() == KEYS_MAX {
            continue;
        }
        changes.push(StateChange::Key {
            key: replace_control_chars(&String::from_utf8_lossy(change.key())),
            revision: change.revision().main,
            deleted: change.is_tombstone(),
        });
    }
    changes.reverse();
    let more = seen.len() - changes.len();
    changes.extend((more > 0).then_some(StateChange::MoreKeys(more)));
    changes
}
