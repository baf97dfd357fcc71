//! Derives facts from the simulation that hints, lessons, time travel and the view builders share.
//! Nothing in this module modifies the session.

pub(crate) mod comparisons;
pub(crate) mod entries;
mod entry_safety;
pub(crate) mod log;
pub(crate) mod message;
mod programs;
pub(crate) mod reachability;
mod trace_target;
pub(crate) mod waits;
pub(crate) mod watchers;
pub(crate) mod write_outcome;

pub(crate) use log::MemberLog;
pub(crate) use message::packet_name;
pub(crate) use programs::is_running_healthy_go_program;
pub(crate) use reachability::{best_informed_member, fallback_for_endpoint};
pub(crate) use trace_target::TraceTarget;
pub(crate) use waits::command_wait_reason;
pub(crate) use write_outcome::{entries_dropped_during, was_matching_request_logged};

use crate::scene::Scene;
use etcd::State;
use raft::{Raft, Role};
use sim::Node;

/// Returns the index of the running leader with the highest term, or `None` if no running member is
/// a leader.
pub(crate) fn leader_index(scene: &Scene) -> Option<usize> {
    let is_leader = |(_, node): &(usize, &sim::Node)| {
        node.power() == sim::Power::Up && raft(node).is_some_and(|raft| raft.role() == Role::Leader)
    };
    let leaders = scene.world().nodes().enumerate().filter(is_leader);
    leaders
        .max_by_key(|(_, node)| raft(node).map(Raft::term))
        .map(|(index, _)| index)
}

/// Returns a member's Raft state machine, or `None` while the member is down.
pub(crate) fn raft(node: &sim::Node) -> Option<&Raft> {
    node.server().map(etcd::Server::raft)
}

/// Returns the state of the member with the highest revision, breaking ties by applied index.
pub(crate) fn newest_state(scene: &Scene) -> Option<&State> {
    let states = scene.world().nodes().map(Node::state);
    states.max_by_key(|state| (state.store.revision(), state.consistent_index()))
}

/// The maximum number of spans (terms, faults or leases) in one row of the timeline. The newest are
/// kept.
const SPANS_MAX: usize = 300;

pub(crate) fn keep_newest_spans<T>(mut spans: Vec<T>) -> Vec<T> {
    spans.drain(..spans.len().saturating_sub(SPANS_MAX));
    spans
}
