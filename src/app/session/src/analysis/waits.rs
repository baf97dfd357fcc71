//! Explains what uncommitted entries and running commands are waiting for, from the state of the
//! leader and the contacted member.

use super::{MemberLog, leader_index, raft, write_outcome::write_outcome};
use crate::{
    scene::Scene,
    terminal::shell::Shell,
    view::{ShellState, Wait, Waiting},
};
use ctl::TLS_SCHEME;
use etcd::{ReadStage, Server, record::request_id_of};
use raft::{Raft, ReadContext, ReadProgress};
use sim::{Node, Owner, PendingCallInfo, Power, Trail};
use units::{Index, NodeId, Term};

/// Returns the reason that an entry is not committed yet. Returns `None` if it is committed, there
/// is no leader, or the leader's log doesn't contain it.
pub(crate) fn commit_wait_reason(scene: &Scene, index: Index, term: Term) -> Option<Wait> {
    let leader = scene.world().node(leader_index(scene)?)?;
    let own = MemberLog::new(leader).get(index)?;
    (own.term == term).then(|| commit_wait_reason_on_leader(scene, leader, index))?
}

fn commit_wait_reason_on_leader(scene: &Scene, leader: &Node, index: Index) -> Option<Wait> {
    let raft = raft(leader)?;
    if index <= raft.log().committed() {
        return None;
    }
    let (term, leader_term) = (MemberLog::new(leader).get(index)?.term, raft.term());
    let voters = raft.configuration().voters();
    let has_entry = |id: NodeId| {
        let progress = raft.progress(id);
        progress.is_some_and(|progress| progress.matched >= index)
    };
    let needed = voters.len() / 2 + 1;
    let missing: Vec<NodeId> = voters
        .iter()
        .copied()
        .filter(|id| !has_entry(*id))
        .collect();
    let acks = voters.len() - missing.len();
    if acks >= needed && term < leader_term {
        return Some(Wait::OwnTerm {
            index,
            term,
            own: leader_term,
        });
    }
    let missing = missing.iter().map(|id| member_name(scene, *id)).collect();
    Some(Wait::Quorum {
        index,
        acks,
        needed,
        missing,
    })
}

/// Returns the reason that each of the leader's uncommitted entries, up to index `last`, is not
/// committed yet.
pub(crate) fn commit_wait_reasons(scene: &Scene, leader: Option<&Node>, last: Index) -> Vec<Wait> {
    let Some(leader) = leader else {
        return Vec::new();
    };
    let first = MemberLog::new(leader).commit_index().0 + 1;
    let indexes = (first..=last.0).map(Index);
    indexes
        .filter_map(|index| commit_wait_reason_on_leader(scene, leader, index))
        .collect()
}

fn member_name(scene: &Scene, id: NodeId) -> String {
    let node = scene.world().nodes().find(|node| node.identity().id == id);
    node.map_or_else(|| id.to_string(), |node| node.identity().name.clone())
}

/// Returns the reason that a shell's running command is waiting, or `None` if it isn't waiting.
pub(crate) fn command_wait_reason(scene: &Scene, shell: &Shell) -> Option<Waiting> {
    let running = shell.running.as_ref()?;
    let owner = Owner(running.run);
    let state = shell.state();
    if matches!(state, ShellState::Idle | ShellState::Reading) {
        return None;
    }
    // A stream that can't connect keeps retrying without printing anything.
    if scene
        .world()
        .streams_of(owner)
        .any(|stream| stream.member.is_none() && scene.world().is_stream_refused(stream.key))
    {
        let first_exchange = scene.exchanges.iter_from(&(running.run, 0)).next();
        let first_exchange = first_exchange.filter(|(key, _)| key.0 == running.run);
        let endpoints = first_exchange
            .map_or(std::slice::from_ref(&shell.endpoint), |(_, exchange)| {
                &exchange.endpoints
            });
        return Some(connection_wait_reason(scene, endpoints, false));
    }
    if state == ShellState::Holding {
        return None;
    }
    let call = scene.world().pending_calls_of(owner).last()?;
    let Some(node) = call
        .member
        .and_then(|member_index| scene.world().node(member_index))
    else {
        return Some(if call.refused {
            connection_wait_reason(scene, &call.endpoints, call.ends)
        } else {
            Waiting::Answer
        });
    };
    let trail = request_record_for_call(scene, &call);
    // Use the contacted member's idea of the leader, which may be one that the others have
    // replaced.
    let leader = raft(node).map(Raft::leader);
    let leader = leader.and_then(|id| scene.world().member_index(id));
    let leader = leader.and_then(|member_index| scene.world().node(member_index));
    let commit = trail.zip(leader).and_then(|(trail, leader)| {
        let index = uncommitted_index(leader, trail.request)?;
        commit_wait_reason_on_leader(scene, leader, index)
    });
    if let Some(wait) = commit {
        return Some(Waiting::Commit(wait));
    }
    let reason = wait_reason_at_member(scene, node, &call);
    let open = trail.filter(|trail| reason == Waiting::Answer && trail.applied.is_none());
    if open.is_some_and(|trail| write_outcome(scene, trail).outcome.is_lost()) {
        return Some(Waiting::Lost);
    }
    let other =
        leader.filter(|candidate| open.is_some() && candidate.identity().id != node.identity().id);
    Some(other.map_or(reason, |leader| Waiting::Forwarded {
        member: node.identity().name.clone(),
        leader: leader.identity().name.clone(),
    }))
}

/// Describes a command that can't connect to any of `endpoints`. `ends` is whether the command will
/// give up on its own.
fn connection_wait_reason(scene: &Scene, endpoints: &[String], ends: bool) -> Waiting {
    let world = scene.world();
    let node = world.node(0).filter(|_| scene.kubelet.is_some());
    let first = endpoints.first();
    let is_listening = first.is_some_and(|endpoint| world.member_at(endpoint).is_some());
    let requires_tls = is_listening && node.is_some_and(|node| node.power() == Power::Up);
    let is_tls = requires_tls
        || node.is_none() && first.is_some_and(|endpoint| endpoint.starts_with(TLS_SCHEME));
    if is_tls && !first.is_some_and(|endpoint| crate::terminal::hints::has_stray_brackets(endpoint))
    {
        return Waiting::Tls {
            endpoints: endpoints.join(","),
            ends,
            asks: requires_tls,
        };
    }
    let member_indexes = endpoints
        .iter()
        .filter_map(|endpoint| world.member_at(endpoint));
    let nodes = member_indexes.filter_map(|member_index| world.node(member_index));
    let mut down: Vec<String> = nodes
        .filter(|node| node.power() == Power::Down)
        .map(|node| node.identity().name.clone())
        .collect();
    down.dedup();
    Waiting::Connection {
        endpoints: endpoints.join(","),
        down,
    }
}

/// Returns why a call is waiting at the member that handles it. Used for calls that have no log
/// entry yet.
fn wait_reason_at_member(scene: &Scene, node: &Node, call: &PendingCallInfo) -> Waiting {
    let member = || node.identity().name.clone();
    let Some((server, raft)) = node.server().zip(raft(node)) else {
        return Waiting::Answer;
    };
    let stage = server.linearizable_read_progress(call.key);
    if let Some(ReadStage::Applies(index)) = stage {
        return Waiting::Apply {
            member: member(),
            applied: MemberLog::new(node).applied_index(),
            index,
        };
    }
    let has_no_leader = raft.leader() == NodeId::NONE;
    if has_no_leader || is_call_blocked(scene, server, call) {
        return Waiting::Leader { member: member() };
    }
    match stage {
        Some(ReadStage::NextRound) => Waiting::NextRound { member: member() },
        Some(ReadStage::Asked(context)) => read_index_wait_reason(scene, raft, context),
        // Once a request arrives, the member assigns it an ID or responds immediately, so this one
        // is still in transit.
        None if request_record_for_call(scene, call).is_none() => {
            Waiting::Arrival { member: member() }
        }
        Some(ReadStage::Applies(_)) | None => Waiting::Answer,
    }
}

/// Returns why a linearizable read is still waiting for the leader to confirm its read index.
/// `member_raft` belongs to the member that received the read.
fn read_index_wait_reason(scene: &Scene, member_raft: &Raft, context: ReadContext) -> Waiting {
    let world = scene.world();
    let node = world
        .member_index(member_raft.leader())
        .and_then(|member_index| world.node(member_index));
    let leader = member_name(scene, member_raft.leader());
    let raft = node.and_then(raft);
    let progress = raft.and_then(|raft| Some((raft.term(), raft.read_progress(context)?)));
    match progress {
        None => Waiting::ReadIndex { leader },
        Some((term, ReadProgress::OwnTerm)) => Waiting::OwnTerm { leader, term },
        Some((_, ReadProgress::Acks { acks, needed })) => Waiting::Leadership {
            leader,
            acks,
            needed,
        },
    }
}

fn request_record_for_call<'a>(scene: &'a Scene, call: &PendingCallInfo) -> Option<&'a Trail> {
    scene.world().request_trail_of_call(call.owner, call.number)
}

fn is_call_blocked(scene: &Scene, server: &Server, call: &PendingCallInfo) -> bool {
    request_record_for_call(scene, call).is_some_and(|trail| server.is_blocked(trail.request))
}

/// Returns the index of a request's entry in a member's log, if that member hasn't committed it
/// yet.
fn uncommitted_index(node: &Node, request: u64) -> Option<Index> {
    let mut tail = MemberLog::new(node).uncommitted();
    tail.find(|entry| request_id_of(entry.kind, &entry.data) == request)
        .map(|entry| entry.index)
}
