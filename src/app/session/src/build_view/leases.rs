//! The lease heap of the primary lessor, and all its leases.

use super::informed;
use crate::{
    Session,
    scene::Scene,
    view::{Ended, HeapNode, Lease, Leases, Renewals, Renewed},
};
use bytes::Bytes;
use etcd::{lease, store::Change};
use sim::{Node, Owner, Trail};
use units::{LeaseId, Micros, Term};

/// Places of the heap, and leases, in one picture: ten levels.
const LEASES_MAX: usize = 1_023;

/// Keys named of one lease.
const KEYS_MAX: usize = 100;

impl Session {
    /// How many leases the same member has.
    pub fn lease_count(&self) -> usize {
        let node = self.scene.world().node(informed(&self.scene));
        node.map_or(0, |node| node.state().lessor.len())
    }

    /// The leader's lease heap; without a leader, the first member's.
    pub fn leases(&self) -> Leases {
        let scene = &self.scene;
        let world = scene.world();
        let member = informed(scene);
        let Some(node) = world.node(member) else {
            return Leases::default();
        };
        let lessor = &node.state().lessor;
        // The lessor reads its own clock; pictures are drawn in true time.
        let place = |item: lease::Item| HeapNode {
            lease: item.lease,
            expires: node.clock().when(item.time),
        };
        let primary = lessor.primary() && node.server().is_some();
        let planned = world.planned().get(member).copied().unwrap_or_default();
        let known = lessor.iter().take(LEASES_MAX);
        Leases {
            member,
            primary,
            heap: lessor.queue().iter().take(LEASES_MAX).map(place).collect(),
            leases: known
                .map(|(id, known)| one(scene, node, (id, known)))
                .collect(),
            count: lessor.len(),
            next_check: planned.lease_loop.filter(|_| primary),
            promoted_at: promoted_at(node),
            ended: ended(scene, node),
        }
    }
}

/// What went with the last lease that ran out, as the leader has it.
pub(super) fn last_ended(session: &Session) -> Option<Ended> {
    let scene = &session.scene;
    ended(scene, scene.world().node(informed(scene))?)
}

/// What the lessor deleted last.
fn ended(scene: &Scene, node: &Node) -> Option<Ended> {
    let world = scene.world();
    let made = |trail: &Trail| Some((trail.revision?, trail.applied?));
    // The newest one is known at once; only while that is under way others are looked for.
    let newest = world.trail_of(Owner::UNTRACED, 0)?;
    let (revision, at) = made(newest).or_else(|| {
        let revoked = world
            .trails()
            .filter(|trail| trail.owner == Owner::UNTRACED);
        revoked.filter_map(made).max()
    })?;
    let store = &node.state().store;
    let changes = store.revisions(revision..=revision);
    let gone = changes.filter(Change::tombstone).take(KEYS_MAX);
    let keys: Vec<Bytes> = gone.map(|gone| gone.key().clone()).collect();
    // The lease is gone, but its keys had its number.
    let before = revision.cast_signed() - 1;
    let pair = keys.first().and_then(|key| store.get_at(key, before).ok()?);
    Some(Ended {
        at,
        revision,
        keys,
        renewals: pair.map_or(Renewals::Unknown, |pair| {
            renewed(scene, LeaseId(pair.lease))
        }),
    })
}

/// What was said last to keep a lease.
fn renewed(scene: &Scene, lease: LeaseId) -> Renewals {
    let Some(last) = scene.renewals.get(&lease) else {
        return Renewals::Never;
    };
    let world = scene.world();
    let (by, member) = match &last.asker {
        Some((program, endpoint)) => (Some(program.clone()), world.member_at(endpoint)),
        None => (scene.typed(last.run).map(|typed| typed.text.clone()), None),
    };
    let member = member.and_then(|place| world.node(place));
    Renewals::Last(Renewed {
        by: by.unwrap_or_default(),
        member: member.map(|node| (node.member().name.clone(), node.power())),
        at: last.at,
        answered: last.answered,
    })
}

/// When the primary took over from another; a cluster's first leader, elected in term 2, did not.
fn promoted_at(node: &Node) -> Option<Micros> {
    let server = node
        .server()
        .filter(|server| server.raft().term() > Term(2))?;
    server.promoted_at().map(|at| node.clock().when(at))
}

fn one(scene: &Scene, node: &Node, (id, known): (LeaseId, &lease::Lease)) -> Lease {
    let server = node.server();
    let lessor = &node.state().lessor;
    Lease {
        id,
        ttl_seconds: known.ttl.max(0).cast_unsigned(),
        expires: lessor
            .expiry(id)
            .filter(|_| lessor.primary())
            .map(|at| node.clock().when(at)),
        keys: known.keys.iter().take(KEYS_MAX).cloned().collect(),
        keys_count: known.keys.len(),
        kept_alive: scene.keeps(id),
        revoking: server.is_some_and(|server| server.is_revoking(id)),
    }
}
