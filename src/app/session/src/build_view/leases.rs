//! Builds the view model of the primary lessor's leases and its expiry heap.

use crate::{
    Session,
    analysis::best_informed_member,
    scene::Scene,
    view::{ExpiredKeys, HeapNode, LastRenewal, Lease, Leases, RenewalHistory},
};
use bytes::Bytes;
use etcd::{lease, store::Change};
use sim::{Node, Owner, Trail};
use units::{LeaseId, Micros, Term};

/// The maximum number of heap nodes, and of leases, that are shown. This is ten full levels of the
/// heap.
const LEASES_MAX: usize = 1_023;

/// The maximum number of keys listed for one lease.
const KEYS_MAX: usize = 100;

impl Session {
    /// Returns the number of leases on the leader or, without a leader, on the most up-to-date
    /// available member.
    pub fn lease_count(&self) -> usize {
        let node = self.scene.world().node(best_informed_member(&self.scene));
        node.map_or(0, |node| node.state().lessor.len())
    }

    /// Returns the leases and lease expiry heap of the leader or, without a leader, of the most
    /// up-to-date available member.
    pub fn leases(&self) -> Leases {
        let scene = &self.scene;
        let world = scene.world();
        let member = best_informed_member(scene);
        let Some(node) = world.node(member) else {
            return Leases::default();
        };
        let lessor = &node.state().lessor;
        // The lessor uses its member's clock, but diagrams use simulation time.
        let heap_node = |item: lease::Item| HeapNode {
            lease: item.lease,
            expires: node.clock().true_time_of(item.time),
        };
        let primary = lessor.primary() && node.server().is_some();
        let planned = world
            .member_schedules()
            .get(member)
            .copied()
            .unwrap_or_default();
        let known = lessor.iter().take(LEASES_MAX);
        Leases {
            member,
            primary,
            heap: lessor
                .queue()
                .iter()
                .take(LEASES_MAX)
                .map(heap_node)
                .collect(),
            leases: known
                .map(|(id, known)| lease_view(scene, node, (id, known)))
                .collect(),
            count: lessor.len(),
            next_check: planned.lease_loop.filter(|_| primary),
            promoted_at: lessor_promotion_time(node),
            ended: last_lease_expiry_on_member(scene, node),
        }
    }
}

/// Describes the most recent lease expiry and the keys it deleted, according to the member that the
/// panels show by default.
pub(super) fn last_expired_lease(session: &Session) -> Option<ExpiredKeys> {
    let scene = &session.scene;
    last_lease_expiry_on_member(scene, scene.world().node(best_informed_member(scene))?)
}

/// Describes the most recent lease expiry that deleted keys, reading them from the store of `node`.
fn last_lease_expiry_on_member(scene: &Scene, node: &Node) -> Option<ExpiredKeys> {
    let world = scene.world();
    let revision_and_time = |trail: &Trail| Some((trail.revision?, trail.applied?));
    // The newest revocation is a direct lookup. Scan the older ones only if it hasn't created a
    // revision.
    let newest = world.request_trail_of_call(Owner::UNTRACED, 0)?;
    let (revision, at) = revision_and_time(newest).or_else(|| {
        let revoked = world
            .trails()
            .filter(|trail| trail.owner == Owner::UNTRACED);
        revoked.filter_map(revision_and_time).max()
    })?;
    let store = &node.state().store;
    let changes = store.changes_in_revision_range(revision..=revision);
    let deleted = changes.filter(Change::is_tombstone).take(KEYS_MAX);
    let keys: Vec<Bytes> = deleted.map(|deleted| deleted.key().clone()).collect();
    // The lease itself is gone, so read its ID from the previous version of one of its keys.
    let before = revision.cast_signed() - 1;
    let pair = keys.first().and_then(|key| store.get_at(key, before).ok()?);
    Some(ExpiredKeys {
        at,
        revision,
        keys,
        renewals: pair.map_or(RenewalHistory::Unknown, |pair| {
            last_renewal(scene, LeaseId(pair.lease))
        }),
    })
}

/// Describes the last keep-alive that was sent for a lease.
fn last_renewal(scene: &Scene, lease: LeaseId) -> RenewalHistory {
    let Some(last) = scene.renewals.get(&lease) else {
        return RenewalHistory::Never;
    };
    let world = scene.world();
    let (by, member) = match &last.external_client {
        Some((program, endpoint)) => (Some(program.clone()), world.member_at(endpoint)),
        None => (
            scene
                .command_of_run(last.run)
                .map(|typed| typed.text.clone()),
            None,
        ),
    };
    let member = member.and_then(|place| world.node(place));
    RenewalHistory::Last(LastRenewal {
        by: by.unwrap_or_default(),
        member: member.map(|node| (node.member().name.clone(), node.power())),
        at: last.at,
        answered: last.answered,
    })
}

/// Returns when this member's lessor took over from a previous leader. Returns `None` for the
/// cluster's first leader, which is elected in term 2.
fn lessor_promotion_time(node: &Node) -> Option<Micros> {
    let server = node
        .server()
        .filter(|server| server.raft().term() > Term(2))?;
    server.promoted_at().map(|at| node.clock().true_time_of(at))
}

fn lease_view(scene: &Scene, node: &Node, (id, lease): (LeaseId, &lease::Lease)) -> Lease {
    let server = node.server();
    let lessor = &node.state().lessor;
    Lease {
        id,
        ttl_seconds: lease.ttl.max(0).cast_unsigned(),
        expires: lessor
            .expiry(id)
            .filter(|_| lessor.primary())
            .map(|at| node.clock().true_time_of(at)),
        keys: lease.keys.iter().take(KEYS_MAX).cloned().collect(),
        keys_count: lease.keys.len(),
        kept_alive: scene.is_lease_kept_alive(id),
        revoking: server.is_some_and(|server| server.is_revoking(id)),
    }
}
