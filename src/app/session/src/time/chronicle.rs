//! What happened when on a branch: the marks of its time axis, in the order of their happening.
//!
//! It is written as time goes on for the first time and never while history is replayed.

use std::sync::Arc;

use super::{Position, travel::Target};
use crate::{
    build_view::Entries,
    scene::{News, Scene, Typed},
    view::{Happening, Landmark, RecordKind},
};
use etcd::record::{Act, InternalRequest};
use raft::Entry;
use sim::{Decision, DecisionRecord, Node, Owner, Standing, World};
use units::{Index, LeaseId, List, Micros, NodeId, Term};

/// A leader was elected, or lost.
#[derive(Clone, Debug)]
pub(crate) struct Led {
    pub(crate) at: Position,
    /// Term and place; none while nobody leads.
    pub(crate) leader: Option<(Term, usize)>,
    /// Its name then: another member may be in its place later.
    pub(crate) name: Arc<str>,
    /// When the leader first asked for the votes that it got.
    pub(crate) asked: Option<Micros>,
}

/// An entry was committed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Committed {
    pub(crate) at: Position,
    pub(crate) index: Index,
    pub(crate) term: Term,
    pub(crate) kind: RecordKind,
}

/// A lease's end or beginning was committed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leased {
    pub(crate) at: Position,
    pub(crate) lease: LeaseId,
    pub(crate) what: LeaseEvent,
}

/// What happened to a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaseEvent {
    Granted,
    Revoked,
    Expired,
}

/// Something was broken or repaired.
#[derive(Clone, Debug)]
pub(crate) struct Broken {
    pub(crate) at: Position,
    pub(crate) what: Arc<Happening>,
}

/// A command started.
#[derive(Clone, Debug)]
pub(crate) struct Started {
    pub(crate) at: Position,
    pub(crate) typed: Arc<Typed>,
}

/// The marks of a branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chronicle {
    pub(crate) elections: List<Led>,
    pub(crate) commits: List<Committed>,
    pub(crate) leases: List<Leased>,
    pub(crate) faults: List<Broken>,
    pub(crate) commands: List<Started>,
    /// When somebody stood for election, gave its vote, or got one.
    votes: List<Position>,
    /// The number of the last decision looked at.
    decided: u64,
    leader: Option<(Term, usize)>,
    /// Who was removed.
    removed: Vec<NodeId>,
    committed: Index,
    /// What committed entries will do to leases once one member applies them.
    coming: Vec<(Index, LeaseId, LeaseEvent)>,
}

impl Chronicle {
    /// Writes down what is new in the scene.
    pub(super) fn record_news(&mut self, scene: &mut Scene) {
        let mut booted = false;
        for news in scene.take_news() {
            let at = scene.position();
            match news {
                News::Command(typed) => self.commands.push_back(Started { at, typed }),
                News::Fault(what) => {
                    booted |= matches!(what, Happening::Booted(_));
                    let what = Arc::new(what);
                    self.faults.push_back(Broken { at, what });
                }
            }
        }
        let world = scene.world();
        let leader = leader(world);
        if leader != self.leader {
            self.leader = leader;
            let at = scene.position();
            let asked = leader.and_then(|leader| asked(world, leader));
            let node = leader.and_then(|(_, place)| world.node(place));
            let name = node.map_or("", |node| &node.member().name).into();
            self.elections.push_back(Led {
                at,
                leader,
                name,
                asked,
            });
        }
        self.record_votes(scene);
        let world = scene.world();
        if !removed(world).map(id).eq(self.removed.iter().copied()) {
            self.remove(scene, booted);
        }
        let (committed, member) = committed(world);
        if committed > self.committed {
            self.commit(scene, member, committed);
        }
        if !self.coming.is_empty() {
            self.apply(scene);
        }
    }

    fn record_votes(&mut self, scene: &Scene) {
        let world = scene.world();
        let last = decided(world);
        if last == self.decided {
            return;
        }
        let new = world.decisions().rev();
        let mut new = new.take_while(|record| record.number > self.decided);
        if new.any(|record| is_vote(world, record)) {
            self.votes.push_back(scene.position());
        }
        self.decided = last;
    }

    /// Members left; a cluster that starts from other folders leaves its old one whole.
    fn remove(&mut self, scene: &Scene, booted: bool) {
        let at = scene.position();
        let left = removed(scene.world()).filter(|node| !self.removed.contains(&id(node)));
        for node in left.filter(|_| !booted) {
            let what = Arc::new(Happening::Removed(node.member().name.clone()));
            self.faults.push_back(Broken { at, what });
        }
        self.removed = removed(scene.world()).map(id).collect();
    }

    /// Leases begin and end where their entries are first applied.
    fn apply(&mut self, scene: &Scene) {
        let (at, applied) = (scene.position(), applied(scene.world()));
        let count = self
            .coming
            .iter()
            .take_while(|(index, ..)| *index <= applied)
            .count();
        for (_, lease, what) in self.coming.drain(..count) {
            self.leases.push_back(Leased { at, lease, what });
        }
    }

    fn commit(&mut self, scene: &Scene, member: usize, to: Index) {
        let at = scene.position();
        let from = self.committed;
        self.committed = to;
        let Some(node) = scene.world().node(member) else {
            return;
        };
        for index in (from.0 + 1..=to.0).map(Index) {
            let Some(entry) = Entries::of(node).get(index) else {
                continue;
            };
            self.commits.push_back(Committed {
                at,
                index,
                term: entry.term,
                kind: RecordKind::of(entry),
            });
            self.coming.extend(lease_event(scene.world(), entry));
        }
    }

    /// That of a branch that leaves at the scene.
    pub(super) fn until(&self, scene: &Scene) -> Self {
        let here = scene.position();
        let (committed, member) = committed(scene.world());
        let node = scene.world().node(member);
        let coming = (applied(scene.world()).0 + 1..=committed.0).filter_map(|index| {
            let entry = Entries::of(node?).get(Index(index))?;
            lease_event(scene.world(), entry)
        });
        Self {
            elections: until(&self.elections, here, |led| led.at),
            commits: until(&self.commits, here, |committed| committed.at),
            leases: until(&self.leases, here, |leased| leased.at),
            faults: until(&self.faults, here, |broken| broken.at),
            commands: until(&self.commands, here, |started| started.at),
            votes: until(&self.votes, here, |at| *at),
            decided: decided(scene.world()),
            leader: leader(scene.world()),
            removed: removed(scene.world()).map(id).collect(),
            committed,
            coming: coming.collect(),
        }
    }

    /// Drops what is older than history is kept.
    pub(super) fn forget(&mut self, before: Position) {
        self.elections = since(&self.elections, before, |led| led.at);
        self.commits = since(&self.commits, before, |committed| committed.at);
        self.leases = since(&self.leases, before, |leased| leased.at);
        self.faults = since(&self.faults, before, |broken| broken.at);
        self.commands = since(&self.commands, before, |started| started.at);
        self.votes = since(&self.votes, before, |at| *at);
    }

    /// The nearest landmark of a kind on one side of a place.
    pub(super) fn find(&self, which: Landmark, here: Position, forward: bool) -> Option<Target> {
        let seek = Seek { here, forward };
        let found = match which {
            Landmark::Commit => seek.among(&self.commits, |committed| Some(committed.at)),
            Landmark::Election => return self.election(&seek),
            Landmark::Expiry => seek.among(&self.leases, |leased| {
                (leased.what == LeaseEvent::Expired).then_some(leased.at)
            }),
            Landmark::Fault => seek.among(&self.faults, |broken| Some(broken.at)),
            Landmark::Command => seek.among(&self.commands, |started| Some(started.at)),
        };
        found.map(Target::At)
    }

    /// The moment before the last change up to here, or the one before that which follows the next:
    /// so a step on shows what a step back does. None where the next is the last, for after that
    /// all is as it is now.
    pub(super) fn change(&self, here: Micros, forward: bool) -> Option<Micros> {
        let elections = self.elections.iter();
        let asked = elections.clone().filter_map(|led| led.asked);
        let changes = (self.commits.iter().map(|committed| committed.at))
            .chain(self.leases.iter().map(|leased| leased.at))
            .chain(self.faults.iter().map(|broken| broken.at))
            .chain(self.commands.iter().map(|started| started.at))
            .chain(self.votes.iter().copied())
            .chain(elections.map(|led| led.at))
            .map(|position| position.stamp.time)
            .chain(asked);
        if !forward {
            let last = changes.filter(|time| *time <= here).max()?;
            return Some(Micros(last.0.saturating_sub(1)));
        }
        let later: Vec<Micros> = changes.filter(|time| *time > here).collect();
        let next = *later.iter().min()?;
        let after = later.into_iter().filter(|time| *time > next).min()?;
        Some(Micros(after.0 - 1))
    }

    /// An election is looked at from before the vote; from there on forward, at its end.
    fn election(&self, seek: &Seek) -> Option<Target> {
        let now = seek.here.stamp.time;
        let asked = || self.elections.iter().filter_map(|election| election.asked);
        if !seek.forward {
            return asked().rfind(|time| *time < now).map(Target::Time);
        }
        let asked = asked().find(|time| *time > now);
        let led = seek.among(&self.elections, |led| led.leader.map(|_| led.at));
        match (asked, led) {
            (Some(asked), Some(led)) if asked > led.stamp.time => Some(Target::At(led)),
            (Some(asked), _) => Some(Target::Time(asked)),
            (None, led) => led.map(Target::At),
        }
    }
}

struct Seek {
    here: Position,
    forward: bool,
}

impl Seek {
    fn among<T: Clone>(
        &self,
        marks: &List<T>,
        at: impl Fn(&T) -> Option<Position>,
    ) -> Option<Position> {
        if self.forward {
            marks
                .iter()
                .filter_map(at)
                .find(|position| *position > self.here)
        } else {
            marks
                .iter()
                .rev()
                .filter_map(at)
                .find(|position| *position < self.here)
        }
    }
}

/// How many marks stand at or before a place.
pub(crate) fn count<T: Clone>(marks: &List<T>, holds: impl Fn(&T) -> bool) -> usize {
    let (mut low, mut high) = (0, marks.len());
    while low < high {
        let middle = low + (high - low) / 2;
        if marks.get(middle).is_some_and(&holds) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

fn until<T: Clone>(marks: &List<T>, here: Position, at: impl Fn(&T) -> Position) -> List<T> {
    marks.take(count(marks, |value| at(value) <= here))
}

fn since<T: Clone>(marks: &List<T>, here: Position, at: impl Fn(&T) -> Position) -> List<T> {
    marks.skip(count(marks, |value| at(value) < here))
}

fn leader(world: &World) -> Option<(Term, usize)> {
    let place = world.leader()?;
    let raft = world.node(place)?.server()?.raft();
    Some((raft.term(), place))
}

fn removed(world: &World) -> impl Iterator<Item = &Node> {
    let nodes = world.nodes();
    nodes.filter(|node| node.standing() == Standing::Removed)
}

fn id(node: &Node) -> NodeId {
    node.identity().id
}

/// When a leader first asked for votes for its term: before the vote itself comes the question
/// whether it could win.
fn asked(world: &World, (term, place): (Term, usize)) -> Option<Micros> {
    let asks = |record: &&DecisionRecord| {
        let Decision::Raft(raft::Decision::Campaigns { term: asked, .. }) = record.decision else {
            return false;
        };
        record.member == place && asked == term
    };
    let mut campaigns = world.decisions().rev().filter(asks);
    let last = campaigns.next()?;
    Some(campaigns.next().map_or(last.at, |first| first.at))
}

/// The number of the last decision besides ordinary work.
fn decided(world: &World) -> u64 {
    let last = world.decisions().next_back();
    last.map_or(0, |record| record.number)
}

/// Whether a decision is one that a class sees: somebody stands, gives its vote, or has one more.
/// One's own is part of standing.
fn is_vote(world: &World, record: &DecisionRecord) -> bool {
    let Decision::Raft(decision) = record.decision else {
        return false;
    };
    let own = || world.node(record.member).map(|node| node.identity().id);
    match decision {
        raft::Decision::Campaigns { .. } => true,
        raft::Decision::VoteGranted { pre, .. } => !pre,
        raft::Decision::VoteCounted { from, granted, .. } => granted && own() != Some(from),
        _ => false,
    }
}

/// The highest index that some running member knows to be committed, and that member's place.
fn committed(world: &World) -> (Index, usize) {
    let known = world.nodes().enumerate().filter_map(|(place, node)| {
        let server = node.server()?;
        Some((server.raft().log().committed(), place))
    });
    known.max_by_key(|(index, _)| *index).unwrap_or_default()
}

fn applied(world: &World) -> Index {
    let known = world.nodes().map(|node| node.state().consistent_index());
    known.max().unwrap_or_default()
}

/// What an entry does to a lease, if it does anything to one.
fn lease_event(world: &World, entry: &Entry) -> Option<(Index, LeaseId, LeaseEvent)> {
    if !matches!(
        RecordKind::of(entry),
        RecordKind::LeaseGrant | RecordKind::LeaseRevoke
    ) {
        return None;
    }
    let request = InternalRequest::from_bytes(&entry.data)?;
    let by_itself = || {
        let header = request.header.as_ref();
        let trail = header.and_then(|header| world.trail(header.id));
        trail.is_some_and(|trail| trail.owner == Owner::UNTRACED)
    };
    let (lease, what) = match request.act.as_ref()? {
        Act::LeaseGrant(grant) => (grant.id, LeaseEvent::Granted),
        Act::LeaseRevoke(revoke) if by_itself() => (revoke.id, LeaseEvent::Expired),
        Act::LeaseRevoke(revoke) => (revoke.id, LeaseEvent::Revoked),
        Act::Put(_)
        | Act::DeleteRange(_)
        | Act::Txn(_)
        | Act::Compaction(_)
        | Act::ClusterVersion(_)
        | Act::Downgrade(_)
        | Act::Login(_)
        | Act::Auth(_)
        | Act::Alarm(_)
        | Act::MemberAttributes(_) => return None,
    };
    Some((entry.index, LeaseId(lease), what))
}
