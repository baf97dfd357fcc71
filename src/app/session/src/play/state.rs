//! Evaluates conditions on the cluster's current state.

use super::expectations::Discarded;
use crate::{
    Session,
    analysis::{newest_state, reachability::Connectivity},
    view::{AcknowledgedWrite, Cluster, Power, ServerRole, ShellState},
};
use etcd::api::KeyValue;
use lesson::{MemberRole, StateCondition};
use raft::Role;
use sim::{Delay, MembershipState, TRACKED_REDIS_KEYS};

pub(super) fn evaluate(session: &Session, condition: &StateCondition) -> Result<bool, Discarded> {
    let Cluster {
        members, messages, ..
    } = session.cluster();
    let is_named = |name: &str, wanted: &str| wanted == "*" || name == wanted;
    let named = |wanted| {
        members
            .iter()
            .filter(move |member| is_named(&member.name, wanted))
    };
    let world = session.world();
    let leader = || world.node(world.leader()?);
    let redis_write = |key: &str| match session.acknowledged_redis_write(key) {
        None if world.acknowledged().count() >= TRACKED_REDIS_KEYS => Err(Discarded::RedisKeys),
        write => Ok(write),
    };
    Ok(match condition {
        StateCondition::RedisAccepted(key, value) => {
            redis_write(key)?.is_some_and(|write| has_value(&write, value))
        }
        StateCondition::RedisLost(key) => redis_write(key)?.is_some_and(|write| write.is_lost()),
        StateCondition::RedisReplicated(key) => {
            redis_write(key)?.is_some_and(|write| is_replicated(&write))
        }
        StateCondition::Leased(key) => newest_state(&session.scene)
            .and_then(|state| state.store.get(key.as_bytes()))
            .is_some_and(|pair| pair.lease != 0),
        StateCondition::TwoLeaders(in_same_term) => {
            let leaders = || {
                members
                    .iter()
                    .filter(|member| member.power == Power::Up && member.role == Role::Leader)
            };
            leaders().any(|one| {
                leaders()
                    .any(|other| one.id != other.id && (!in_same_term || one.term == other.term))
            })
        }
        StateCondition::Connected(name) => {
            let (network, all) = (Connectivity::new(world), || 0..members.len());
            all().any(|one| {
                is_named(&members[one].name, name)
                    && all()
                        .filter(|other| network.can_communicate(one, *other))
                        .count()
                        > members.len() / 2
            })
        }
        StateCondition::Keys(prefix, count) => pairs_with_prefix(session, prefix).count() >= *count,
        StateCondition::Rewritten(prefix) => {
            pairs_with_prefix(session, prefix).any(|pair| pair.version > 1)
        }
        StateCondition::Quorum => leader().is_some() && session.health().quorum,
        StateCondition::Healthy => session.health().troubles.is_empty(),
        StateCondition::Voters(count) => {
            leader().is_some_and(|node| node.state().configuration().voters().len() >= *count)
        }
        StateCondition::Alarm => session.health().alarm.is_some(),
        StateCondition::DatabaseAbove(bytes) => world.nodes().any(|node| {
            node.membership() == MembershipState::Member && node.state().file_bytes() > *bytes
        }),
        StateCondition::SlowLeader => {
            leader().is_some_and(|node| node.disk().extra_delay() != Delay::default())
        }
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
            let node = world.node(session.best_informed_member());
            node.is_some_and(|node| node.state().lessor.queue().len() > node.state().lessor.len())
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
    })
}

fn pairs_with_prefix<'a>(session: &'a Session, prefix: &'a str) -> impl Iterator<Item = KeyValue> {
    newest_state(&session.scene)
        .into_iter()
        .flat_map(move |state| {
            let keys = state.store.keys(b"");
            keys.filter(move |key| key.starts_with(prefix.as_bytes()))
                .filter_map(|key| state.store.get(key))
        })
}

fn has_value(write: &AcknowledgedWrite, value: &str) -> bool {
    write.value.as_deref() == Some(value.as_bytes())
}

fn is_replicated(write: &AcknowledgedWrite) -> bool {
    write.held.iter().flatten().filter(|copy| copy.has).count() > 1
}
