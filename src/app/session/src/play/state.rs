//! Evaluates conditions on the cluster's current state.

use crate::{
    Session,
    view::{Cluster, Power, ServerRole, ShellState},
};
use lesson::{MemberRole, StateCondition};
use raft::Role;

pub(super) fn holds(session: &Session, condition: &StateCondition) -> bool {
    let Cluster {
        members, messages, ..
    } = session.cluster();
    let is_named = |name: &str, wanted: &str| wanted == "*" || name == wanted;
    let named = |wanted| {
        members
            .iter()
            .filter(move |member| is_named(&member.name, wanted))
    };
    match condition {
        StateCondition::Role(name, role) => {
            let role = match role {
                MemberRole::Follower => Role::Follower,
                MemberRole::PreCandidate => Role::PreCandidate,
                MemberRole::Candidate => Role::Candidate,
                MemberRole::Leader => Role::Leader,
            };
            named(name).any(|member| member.power != Power::Down && member.role == role)
        }
        StateCondition::Term(name, term) => named(name).any(|member| member.term.0 == *term),
        StateCondition::Sending(from, to) => messages.iter().any(|message| {
            message.lost.is_none()
                && is_named(&members[message.from].name, from)
                && is_named(&members[message.to].name, to)
        }),
        StateCondition::Revoking => {
            let leases = session.leases();
            leases.heap.len() > leases.count
        }
        StateCondition::Primary(name) => session.etcd_redis_comparison().is_some_and(|systems| {
            let mut machines = members.iter().zip(&systems.redis.machines);
            machines.any(|(member, machine)| {
                is_named(&member.name, name) && machine.duty == ServerRole::Leads
            })
        }),
        StateCondition::Behind(name) => {
            named(name).any(|member| members.iter().any(|other| other.applied > member.applied))
        }
        StateCondition::Uncommitted(name) => {
            named(name).any(|member| member.last_index > member.commit)
        }
        StateCondition::Running(name) => session
            .shells()
            .iter()
            .any(|shell| is_named(&shell.name, name) && shell.state != ShellState::Idle),
        StateCondition::LeaseLeft(seconds) => {
            let mut expiries = session
                .leases()
                .leases
                .into_iter()
                .filter_map(|lease| lease.expires);
            expiries.any(|expiry| expiry.since(session.now()).as_secs() == *seconds)
        }
    }
}
