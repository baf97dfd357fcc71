//! What entries and commands wait for, as the leader's and the asked member's state have it.

use super::{Entries, fate::fate, leader, raft};
use crate::{
    scene::Scene,
    shell::Shell,
    view::{ShellState, Wait, Waiting},
};
use ctl::TLS;
use etcd::{ReadStage, Server, record::request_of};
use raft::{Raft, ReadContext, ReadProgress};
use sim::{CallPlace, Node, Owner, Power, Trail};
use units::{Index, NodeId, Term};

/// Why an entry of the leader's log is not committed; `None` if it is, or nobody leads.
pub(super) fn wait(scene: &Scene, index: Index, term: Term) -> Option<Wait> {
    let leader = scene.world().node(leader(scene)?)?;
    let own = Entries::of(leader).get(index)?;
    (own.term == term).then(|| wait_at(scene, leader, index))?
}

fn wait_at(scene: &Scene, leader: &Node, index: Index) -> Option<Wait> {
    let raft = raft(leader)?;
    if index <= raft.log().committed() {
        return None;
    }
    let (term, own) = (Entries::of(leader).get(index)?.term, raft.term());
    let voters = raft.configuration().voters();
    let holds = |id: NodeId| {
        let progress = raft.progress(id);
        progress.is_some_and(|progress| progress.matched >= index)
    };
    let needed = voters.len() / 2 + 1;
    let missing: Vec<NodeId> = voters.iter().copied().filter(|id| !holds(*id)).collect();
    let acks = voters.len() - missing.len();
    if acks >= needed && term < own {
        return Some(Wait::OwnTerm { index, term, own });
    }
    let missing = missing.iter().map(|id| name(scene, *id)).collect();
    Some(Wait::Quorum {
        index,
        acks,
        needed,
        missing,
    })
}

/// Why each of these entries is not committed.
pub(super) fn waits(scene: &Scene, leader: Option<&Node>, last: Index) -> Vec<Wait> {
    let Some(leader) = leader else {
        return Vec::new();
    };
    let first = Entries::of(leader).commit().0 + 1;
    let indexes = (first..=last.0).map(Index);
    indexes
        .filter_map(|index| wait_at(scene, leader, index))
        .collect()
}

fn name(scene: &Scene, id: NodeId) -> String {
    let node = scene.world().nodes().find(|node| node.identity().id == id);
    node.map_or_else(|| id.to_string(), |node| node.identity().name.clone())
}

/// What the command that runs in a shell waits for; `None` if it waits for nothing.
pub(crate) fn waiting(scene: &Scene, shell: &Shell) -> Option<Waiting> {
    let running = shell.running.as_ref()?;
    let owner = Owner(running.run);
    let state = shell.state();
    if matches!(state, ShellState::Idle | ShellState::Reading) {
        return None;
    }
    // A stream that found nobody is tried again, and tells nothing meanwhile.
    if scene
        .world()
        .streams_of(owner)
        .any(|place| place.member.is_none())
    {
        let asked = scene.exchanges.from(&(running.run, 0)).next();
        let asked = asked.filter(|(key, _)| key.0 == running.run);
        let endpoint = asked.map_or(shell.endpoint.as_str(), |(_, exchange)| exchange.endpoint());
        return Some(nobody(scene, &[endpoint.to_owned()], false));
    }
    if state == ShellState::Holding {
        return None;
    }
    let call = scene.world().calls_of(owner).last()?;
    let Some(node) = call.member.and_then(|place| scene.world().node(place)) else {
        return Some(if call.refused {
            nobody(scene, &call.endpoints, call.ends)
        } else {
            Waiting::Answer
        });
    };
    let trail = trail(scene, &call);
    // The member asked may follow, or be, a leader that others have left.
    let leader = raft(node).map(Raft::leader);
    let leader = leader.and_then(|id| scene.world().place_of(id));
    let leader = leader.and_then(|place| scene.world().node(place));
    let commit = trail.zip(leader).and_then(|(trail, leader)| {
        let index = proposed(leader, trail.request)?;
        wait_at(scene, leader, index)
    });
    if let Some(wait) = commit {
        return Some(Waiting::Commit(wait));
    }
    let waits = asked(scene, node, &call);
    let open = trail.filter(|trail| waits == Waiting::Answer && trail.applied.is_none());
    if open.is_some_and(|trail| fate(scene, trail).outcome.is_lost()) {
        return Some(Waiting::Lost);
    }
    let other =
        leader.filter(|candidate| open.is_some() && candidate.identity().id != node.identity().id);
    Some(other.map_or(waits, |leader| Waiting::Forwarded {
        member: node.identity().name.clone(),
        leader: leader.identity().name.clone(),
    }))
}

/// None of these endpoints answers; whether the command `ends` by itself.
fn nobody(scene: &Scene, endpoints: &[String], ends: bool) -> Waiting {
    let world = scene.world();
    let node = world.node(0).filter(|_| scene.kubelet.is_some());
    let asks = node.is_some_and(|node| node.power() == Power::Up);
    let first = endpoints.first();
    let is_tls = asks || node.is_none() && first.is_some_and(|endpoint| endpoint.starts_with(TLS));
    if is_tls && !first.is_some_and(|endpoint| crate::hints::has_stray_brackets(endpoint)) {
        return Waiting::Tls {
            endpoints: endpoints.join(","),
            ends,
            asks,
        };
    }
    let places = endpoints
        .iter()
        .filter_map(|endpoint| world.member_at(endpoint));
    let nodes = places.filter_map(|place| world.node(place));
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

/// What a call that has no entry yet waits for at the member that has it.
fn asked(scene: &Scene, node: &Node, call: &CallPlace) -> Waiting {
    let member = || node.identity().name.clone();
    let Some((server, raft)) = node.server().zip(raft(node)) else {
        return Waiting::Answer;
    };
    let stage = server.read_stage(call.key);
    if let Some(ReadStage::Applies(index)) = stage {
        return Waiting::Apply {
            member: member(),
            applied: Entries::of(node).applied(),
            index,
        };
    }
    let lost = raft.leader() == NodeId::NONE;
    if lost || is_blocked(scene, server, call) {
        return Waiting::Leader { member: member() };
    }
    match stage {
        Some(ReadStage::NextRound) => Waiting::NextRound { member: member() },
        Some(ReadStage::Asked(context)) => confirmed(scene, raft, context),
        // A member that has it has named it, or answers at once.
        None if trail(scene, call).is_none() => Waiting::Arrival { member: member() },
        Some(ReadStage::Applies(_)) | None => Waiting::Answer,
    }
}

/// What a read waits for at the leader that its member knows.
fn confirmed(scene: &Scene, asked: &Raft, context: ReadContext) -> Waiting {
    let world = scene.world();
    let node = world
        .place_of(asked.leader())
        .and_then(|place| world.node(place));
    let leader = name(scene, asked.leader());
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

fn trail<'a>(scene: &'a Scene, call: &CallPlace) -> Option<&'a Trail> {
    scene.world().trail_of(call.owner, call.number)
}

fn is_blocked(scene: &Scene, server: &Server, call: &CallPlace) -> bool {
    trail(scene, call).is_some_and(|trail| server.is_blocked(trail.request))
}

/// The index of a request's entry in a member's log, while it isn't committed there.
fn proposed(node: &Node, request: u64) -> Option<Index> {
    let mut tail = Entries::of(node).tail();
    tail.find(|entry| request_of(entry.kind, &entry.data) == request)
        .map(|entry| entry.index)
}
