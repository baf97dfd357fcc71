//! What changed between two moments of the branch looked at.

use super::{Entries, newest};
use crate::{
    Session,
    time::{LeaseEvent, Target},
    transcript::visible,
    view::{Ailment, Changed, Health},
};
use bytes::Bytes;
use sim::Standing;
use units::{Index, Micros, Set, Term};

/// Keys told one by one.
const KEYS_MAX: usize = 8;

impl Session {
    /// What is another at a later moment than at an earlier one.
    pub fn changed(&self, from: Micros, to: Micros) -> Vec<Changed> {
        let at = |time: Micros| {
            let mut there = self.clone();
            there.go(Target::Time(time));
            there
        };
        // What happened at that very moment has changed since, too.
        let from = Micros(from.0.saturating_sub(1));
        let (then, now) = (at(from), at(to));
        let mut all: Vec<Changed> = led(&then, &now).into_iter().collect();
        all.extend(members(&then, &now));
        all.extend(keys(&then, &now));
        all.extend(now.leases_since(from));
        let committed = |session: &Self| {
            let nodes = session.scene.world().nodes();
            nodes.map(|node| Entries::of(node).commit()).max()
        };
        let commit: (Index, Index) = (
            committed(&then).unwrap_or_default(),
            committed(&now).unwrap_or_default(),
        );
        all.extend((commit.0 != commit.1).then_some(Changed::Commit(commit.0, commit.1)));
        all
    }

    /// Leases granted and ended after a moment, up to the one looked at.
    fn leases_since(&self, from: Micros) -> Option<Changed> {
        let marks = &self.branches[self.looked].chronicle.leases;
        let now = self.now();
        let span = marks.iter().filter(|leased| {
            let time = leased.at.stamp.time;
            from < time && time <= now
        });
        let all: Vec<LeaseEvent> = span.map(|leased| leased.what).collect();
        let granted = all.iter().filter(|what| **what == LeaseEvent::Granted);
        let granted = granted.count();
        (!all.is_empty()).then_some(Changed::Leases(granted, all.len() - granted))
    }
}

/// Who leads, and in which term.
fn led(then: &Session, now: &Session) -> Option<Changed> {
    let of = |session: &Session| -> (Option<String>, Term) {
        let cluster = session.cluster();
        let leader = cluster.leader.map(|place| cluster.name(place).to_owned());
        (leader, cluster.term)
    };
    let ((was, before), (is, term)) = (of(then), of(now));
    if was != is {
        return Some(Changed::Leader { was, is, term });
    }
    (before != term).then_some(Changed::Term(before, term))
}

/// Who came, went, fell ill or is well again.
fn members(then: &Session, now: &Session) -> Vec<Changed> {
    let ails = |health: &Health, place: usize| -> Option<Ailment> {
        let mut troubles = health.troubles.iter();
        troubles
            .find(|trouble| trouble.member == place)
            .map(|trouble| trouble.what)
    };
    let (before, after) = (then.health().meaning(), now.health().meaning());
    let old = then.cluster().members;
    let removed = |standing: Standing| matches!(standing, Standing::Removed);
    let mut all = Vec::new();
    for (place, member) in now.cluster().members.into_iter().enumerate() {
        let (was, is) = (ails(&before, place), ails(&after, place));
        match old.get(place) {
            None => all.push(Changed::Joined(member.name)),
            Some(old) if !removed(old.standing) && removed(member.standing) => {
                all.push(Changed::Removed(member.name));
            }
            Some(_) if was != is => all.push(Changed::Member {
                name: member.name,
                ails: is,
            }),
            Some(_) => {}
        }
    }
    all
}

/// Keys by the revision of their last change.
fn keys(then: &Session, now: &Session) -> Vec<Changed> {
    let (Some(old), Some(new)) = (newest(&then.scene), newest(&now.scene)) else {
        return Vec::new();
    };
    let (from, to) = (old.store.revision(), new.store.revision());
    if from >= to {
        return Vec::new();
    }
    let mut seen: Set<Bytes> = Set::default();
    let mut all = Vec::new();
    for change in new.store.revisions(from + 1..=to).rev() {
        if seen.contains(change.key()) {
            continue;
        }
        seen.insert(change.key().clone());
        if all.len() == KEYS_MAX {
            continue;
        }
        all.push(Changed::Key {
            key: visible(&String::from_utf8_lossy(change.key())),
            revision: change.revision().main,
            deleted: change.tombstone(),
        });
    }
    all.reverse();
    let more = seen.len() - all.len();
    all.extend((more > 0).then_some(Changed::MoreKeys(more)));
    all
}
