//! The pictures of [`super::view`], read from a scene. Nothing here changes anything.

mod changed;
mod cluster;
mod decisions;
mod deeds;
mod entries;
mod fate;
mod faults;
mod go_run;
mod health;
mod keys;
mod leases;
mod log;
mod log_tail;
mod message;
mod moment;
mod operations;
mod reach;
mod requests;
mod revisions;
mod shells;
mod storage;
mod store;
mod systems;
mod thread;
mod timeline;
mod traffic;
mod tree;
mod waits;
mod watchers;
mod waterfall;

pub(super) use fate::{dropped, was_logged};
pub(super) use log::Entries;
pub(super) use message::name_of;
pub(super) use reach::{informed, instead_of};
pub(super) use waits::waiting;
pub(super) use watchers::awaited;
pub(super) use waterfall::{Aim, Observer};

use super::scene::Scene;
use etcd::State;
use raft::{Raft, Role};
use sim::Node;

/// The place of the leader with the highest term whose process runs.
pub(super) fn leader(scene: &Scene) -> Option<usize> {
    let leads = |(_, node): &(usize, &sim::Node)| {
        node.power() == sim::Power::Up && raft(node).is_some_and(|raft| raft.role() == Role::Leader)
    };
    let leaders = scene.world().nodes().enumerate().filter(leads);
    leaders
        .max_by_key(|(_, node)| raft(node).map(Raft::term))
        .map(|(place, _)| place)
}

/// A member's consensus; `None` while it is down.
fn raft(node: &sim::Node) -> Option<&Raft> {
    node.server().map(etcd::Server::raft)
}

/// The state of the member that has applied most.
pub(super) fn newest(scene: &Scene) -> Option<&State> {
    let states = scene.world().nodes().map(Node::state);
    states.max_by_key(|state| (state.store.revision(), state.consistent_index()))
}
