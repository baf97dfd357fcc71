//! Helpers that put a Raft member into the state that a counterfactual needs.

use raft::{
    AppendDone, Body, ConfChange, Config, Configuration, Decision, Entry, Input, Message, Proposal,
    Raft, Recovered, Role,
};
use units::{Index, NodeId, Term};

/// A Raft member and the input to step it with.
pub(super) type Case = (Raft, Input);

/// Steps `raft` with `input`, and discards the result and the decisions (Raft's records of what it
/// did and why).
pub(super) fn step_and_discard_output(raft: &mut Raft, input: Input) {
    let _result = raft.step(input);
    raft.take_decisions();
}

pub(super) fn message_from(raft: &Raft, from: NodeId, body: Body) -> Input {
    let (to, term) = (raft.id(), raft.term());
    Input::Message(Message {
        from,
        to,
        term,
        body,
    })
}

/// Returns a voter that is not in `ids`, if there is one.
pub(super) fn voter_other_than(raft: &Raft, ids: &[NodeId]) -> Option<NodeId> {
    let voters = raft.configuration().voters();
    voters.into_iter().find(|id| !ids.contains(id))
}

/// Returns a copy of `raft` that has received a heartbeat from `peer`. The heartbeat has the
/// member's current term, or the next term if the member is the leader or is still in term 0.
pub(super) fn with_leader(raft: &Raft, peer: NodeId) -> Raft {
    let mut raft = raft.clone();
    let (to, own_term) = (raft.id(), raft.term());
    let is_leader = raft.role() == Role::Leader;
    let term = if is_leader || own_term.0 == 0 {
        own_term.next()
    } else {
        own_term
    };
    let body = Body::Heartbeat {
        commit: Index(0),
        context: None,
    };
    let heartbeat = Input::Message(Message {
        from: peer,
        to,
        term,
        body,
    });
    step_and_discard_output(&mut raft, heartbeat);
    raft
}

/// Returns a copy of `raft` that follows one of its peers.
pub(super) fn with_any_leader(raft: &Raft) -> Raft {
    let own_id = raft.id();
    with_leader(
        raft,
        if own_id == NodeId(1) {
            NodeId(2)
        } else {
            NodeId(1)
        },
    )
}

/// Returns a new member with the hard state and log of `raft`, but with the given settings and
/// membership. If `raft` follows a leader, the new member follows the same one.
pub(super) fn restart_with(raft: &Raft, config: Config, configuration: Configuration) -> Raft {
    let recovered = Recovered {
        hard_state: raft.hard_state(),
        log: raft.log().clone(),
        configuration,
    };
    let mut restarted = Raft::new(raft.id(), config, 1, recovered);
    restarted.take_decisions();
    let leader = raft.leader();
    if leader == NodeId::NONE || leader == raft.id() {
        return restarted;
    }
    with_leader(&restarted, leader)
}

/// Persists all pending writes and applies all committed entries.
pub(super) fn persist_and_apply(raft: &mut Raft) {
    for _ in 0..8 {
        persist_pending(raft);
        let log = raft.log();
        let (applied, committed) = (log.applied(), log.committed());
        if applied == committed {
            return;
        }
        for entry in log.slice(applied.next(), committed, usize::MAX) {
            if let Some(change) = ConfChange::decode(entry.kind, &entry.data) {
                step_and_discard_output(raft, Input::ApplyConfChange(change));
            }
        }
        step_and_discard_output(raft, Input::Applied(committed));
    }
}

fn persist_pending(raft: &mut Raft) {
    step_and_discard_output(raft, Input::Persisted);
    while let Some(ready) = raft.ready() {
        step_and_discard_output(raft, Input::Persisted);
        for message in ready.after_write {
            if message.to == raft.id() {
                step_and_discard_output(raft, Input::Message(message));
            }
        }
        if let Some(done) = ready.done {
            step_and_discard_output(raft, Input::AppendDone(done));
        }
    }
    if raft.config().async_storage {
        // Also complete the asynchronous writes that were already in progress.
        let (log, term) = (raft.log(), raft.term());
        let last = Some((log.last_index(), log.last_term()));
        let snapshot = None;
        let done = AppendDone {
            term,
            last,
            snapshot,
        };
        step_and_discard_output(raft, Input::AppendDone(done));
    }
}

/// Returns one message with `body` from each of the other members.
pub(super) fn messages_from_all_peers(raft: &Raft, body: &Body) -> Vec<Input> {
    let ids = raft.configuration().members();
    let others = ids.into_iter().filter(|id| *id != raft.id());
    others
        .map(|id| message_from(raft, id, body.clone()))
        .collect()
}

/// Steps `raft` with each input in turn until Raft records a decision (a note of what it did and
/// why) that satisfies `is_expected`. Returns that input and the member's state just before it, or
/// `None` if no decision matches.
pub(super) fn find_input_causing_decision(
    mut raft: Raft,
    inputs: Vec<Input>,
    is_expected: impl Fn(&Decision) -> bool,
) -> Option<Case> {
    for input in inputs {
        let before = raft.clone();
        let _result = raft.step(input.clone());
        if raft.take_decisions().iter().any(&is_expected) {
            return Some((before, input));
        }
    }
    None
}

/// Finds the append acknowledgment that makes the leader commit its whole log, and returns it with
/// the leader's state just before it. Proposes an entry first if the log is already fully
/// committed.
pub(super) fn find_ack_that_commits_whole_log(raft: &Raft) -> Option<Case> {
    let mut raft = raft.clone();
    if raft.log().last_index() == raft.log().committed() {
        step_and_discard_output(&mut raft, Input::Propose(vec![proposal_of_size(0)]));
    }
    let index = raft.log().last_index();
    let acks = messages_from_all_peers(&raft, &Body::Appended { index });
    find_input_causing_decision(
        raft,
        acks,
        |decision| matches!(decision, Decision::Committed { to, .. } if *to == index),
    )
}

pub(super) fn proposal_of_size(bytes: usize) -> Proposal {
    Proposal {
        kind: raft::EntryKind::Normal,
        data: vec![b'y'; bytes].into(),
    }
}

/// Returns the message in `input`, or `None` if it is another kind of input.
pub(super) fn message_mut(input: &mut Input) -> Option<&mut Message> {
    match input {
        Input::Message(message) => Some(message),
        _ => None,
    }
}

/// Returns the proposals in a local or forwarded proposal, or `None` for any other input.
pub(super) fn proposals_mut(input: &mut Input) -> Option<&mut Vec<Proposal>> {
    match input {
        Input::Propose(proposals) => Some(proposals),
        Input::Message(message) => match &mut message.body {
            Body::Propose(proposals) => Some(proposals),
            _ => None,
        },
        _ => None,
    }
}

/// Returns an empty entry at the index after `index`.
pub(super) fn entry_after(index: Index, term: Term) -> Entry {
    Entry {
        term,
        index: index.next(),
        ..Entry::default()
    }
}

/// Returns all messages that the member would send, including those that wait for a disk write.
pub(super) fn outgoing_messages(raft: &Raft) -> Vec<Message> {
    let mut raft = raft.clone();
    step_and_discard_output(&mut raft, Input::Persisted);
    let ready = raft.ready().unwrap_or_default();
    let mut all = ready.messages;
    all.extend(ready.after_write);
    all
}
