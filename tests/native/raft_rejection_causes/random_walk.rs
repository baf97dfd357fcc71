//! A random walk of three Raft members that collects rejected inputs. It mixes ticks, proposals,
//! and messages that are delayed, lost, duplicated or made up.

use std::collections::BTreeMap;

use raft::{
    AppendDone, Body, Change, ChangeKind, ConfChange, Config, Configuration, Decision, Entry,
    EntryKind, Input, Message, Proposal, Raft, ReadContext, ReadOnly, Recovered, Snapshot,
    Transition,
};
use units::{Index, NodeId, Rng, Term};

/// A Raft member, with its pending disk writes and its committed but unapplied entries.
struct Member {
    raft: Raft,
    /// For each disk write in progress, the messages to send and the completion to report once it
    /// finishes.
    pending_writes: Vec<(Vec<Message>, Option<AppendDone>)>,
    unapplied: Vec<Entry>,
}

/// An input that caused at least one rejection.
pub(super) struct RejectedInput {
    /// The member's state before the input.
    pub(super) before: Raft,
    pub(super) input: Input,
    /// Everything that Raft recorded about what it did with the input and why, including the
    /// rejections.
    pub(super) decisions: Vec<Decision>,
}

/// Three Raft members and the messages in flight between them, driven by a seeded RNG.
pub(super) struct RandomWalk {
    rng: Rng,
    members: BTreeMap<u64, Member>,
    in_flight: Vec<Message>,
    /// The ID of the member that can neither send nor receive messages, or 0 for none.
    isolated: u64,
    reads: u64,
    rejected: Vec<RejectedInput>,
}

/// Returns random Raft settings, chosen so that every kind of rejection occurs in some walks.
fn random_config(rng: &mut Rng) -> Config {
    let mut one_in = |n: u64| rng.below(n) == 0;
    Config {
        election_ticks: if one_in(2) { 3 } else { 10 },
        pre_vote: !one_in(3),
        check_quorum: !one_in(4),
        message_bytes_max: if one_in(2) { 1 } else { 1024 },
        inflight_max: if one_in(2) { 3 } else { 512 },
        uncommitted_bytes_max: if one_in(3) { 40 } else { 0 },
        read_only: if one_in(4) {
            ReadOnly::LeaseBased
        } else {
            ReadOnly::Safe
        },
        async_storage: one_in(3),
        forward_proposals: !one_in(4),
        step_down_on_removal: one_in(2),
        validate_changes: !one_in(4),
        ..Config::default()
    }
}

impl RandomWalk {
    pub(super) fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        let config = random_config(&mut rng);
        let members = (1..=3).map(|id| {
            let recovered = Recovered {
                configuration: Configuration::from_voters((1..=3).map(NodeId)),
                ..Recovered::default()
            };
            let mut raft = Raft::new(NodeId(id), config, seed + id, recovered);
            raft.take_decisions();
            let member = Member {
                raft,
                pending_writes: Vec::new(),
                unapplied: Vec::new(),
            };
            (id, member)
        });
        Self {
            members: members.collect(),
            rng,
            in_flight: Vec::new(),
            isolated: 0,
            reads: 0,
            rejected: Vec::new(),
        }
    }

    /// Runs one random event and returns the inputs that were rejected during it.
    pub(super) fn run_random_event(&mut self) -> Vec<RejectedInput> {
        let id = 1 + self.rng.below(3);
        match self.rng.below(100) {
            0..12 => self.step(id, Input::Tick),
            12..45 => self.deliver_message(),
            45..75 => self.advance_disk(id),
            75..84 => self.apply_committed(id),
            84..90 => self.read_or_propose(id),
            90..93 => self.propose_conf_change(id),
            93..95 => self.step_random_command(id),
            95 | 96 => self.inject_message(id),
            97 => self.try_rare_inputs(id),
            98 if self.rng.below(3) == 0 => self.isolated = if self.isolated > 0 { 0 } else { id },
            98 => self.compact(id),
            // Run without ticks or new requests for a while, so that pending operations can finish.
            _ => self.drain_pending_work(),
        }
        std::mem::take(&mut self.rejected)
    }

    fn step(&mut self, id: u64, input: Input) {
        let Some(before) = self.members.get(&id).map(|member| member.raft.clone()) else {
            return;
        };
        let after = self.step_and_record_rejection(before, input);
        self.members.get_mut(&id).expect("the member exists").raft = after;
    }

    /// Steps a copy of `before` with `input` and returns the copy. Records the input if it caused a
    /// rejection.
    fn step_and_record_rejection(&mut self, before: Raft, input: Input) -> Raft {
        let mut raft = before.clone();
        // The result can be ignored, because a dropped input is also reported as a decision.
        let _result = raft.step(input.clone());
        let decisions = raft.take_decisions();
        if decisions.iter().any(Decision::is_refusal) {
            self.rejected.push(RejectedInput {
                before,
                input,
                decisions,
            });
        }
        raft
    }

    /// Delivers a message in flight, usually the oldest. The message may be lost, or stay queued to
    /// arrive again.
    fn deliver_message(&mut self) {
        if self.in_flight.is_empty() {
            return;
        }
        let count = self.in_flight.len() as u64;
        let late = self.rng.below(4) == 0;
        let index = if late { self.rng.below(count) } else { 0 };
        let index = usize::try_from(index).expect("the index fits in usize");
        let duplicate = self.rng.below(12) == 0 && count < 100;
        let message = if duplicate {
            self.in_flight[index].clone()
        } else {
            self.in_flight.remove(index)
        };
        let is_cut = [message.from.0, message.to.0].contains(&self.isolated);
        if !is_cut && self.rng.below(14) > 0 {
            self.step(message.to.0, Input::Message(message));
        }
    }

    /// Finishes the member's oldest disk write, or starts a new one.
    fn advance_disk(&mut self, id: u64) {
        let member = self.members.get_mut(&id).expect("the member exists");
        let asynchronous = member.raft.config().async_storage;
        if !member.pending_writes.is_empty() && (!asynchronous || self.rng.below(2) == 0) {
            let (messages, done) = member.pending_writes.remove(0);
            let awaited = member.raft.awaits_disk();
            for message in messages {
                if message.to.0 == id {
                    self.step(id, Input::Message(message));
                } else {
                    self.in_flight.push(message);
                }
            }
            if let Some(done) = done {
                self.step(id, Input::AppendDone(done));
            } else if awaited {
                self.step(id, Input::Persisted);
            }
        } else if let Some(ready) = member.raft.ready() {
            self.in_flight.extend(ready.messages);
            member.unapplied.extend(ready.committed);
            member.pending_writes.push((ready.after_write, ready.done));
        }
    }

    /// Applies all committed entries that the member has handed to its application.
    fn apply_committed(&mut self, id: u64) {
        let member = self.members.get_mut(&id).expect("the member exists");
        let entries = std::mem::take(&mut member.unapplied);
        let Some(last) = entries.last().map(|entry| entry.index) else {
            return;
        };
        for entry in entries.iter().filter(|entry| entry.is_conf_change()) {
            let change = ConfChange::decode(entry.kind, &entry.data).unwrap_or_default();
            self.step(id, Input::ApplyConfChange(change));
        }
        self.step(id, Input::Applied(last));
    }

    fn read_or_propose(&mut self, id: u64) {
        if self.rng.below(2) == 0 {
            self.reads += 1;
            return self.step(id, Input::Read(ReadContext(self.reads)));
        }
        let length = usize::try_from(self.rng.below(30)).expect("the number fits in usize");
        let proposal = Proposal {
            kind: EntryKind::Normal,
            data: vec![b'x'; length].into(),
        };
        self.step(id, Input::Propose(vec![proposal]));
    }

    /// Proposes a random configuration change of up to two members.
    fn propose_conf_change(&mut self, id: u64) {
        let mut random_change = || {
            let kind = match self.rng.below(6) {
                0 | 1 => ChangeKind::AddLearner,
                2 => ChangeKind::Remove,
                3 => ChangeKind::Update,
                _ => ChangeKind::AddVoter,
            };
            let node = NodeId(1 + self.rng.below(3));
            Change { kind, node }
        };
        let mut changes = vec![random_change(), random_change()];
        changes.truncate(usize::try_from(self.rng.below(3)).expect("the number fits in usize"));
        let transition = match self.rng.below(3) {
            0 if !changes.is_empty() => Transition::Explicit,
            1 if !changes.is_empty() => Transition::Implicit,
            _ => Transition::Auto,
        };
        let (kind, data) = ConfChange {
            transition,
            changes,
        }
        .to_entry();
        self.step(id, Input::Propose(vec![Proposal { kind, data }]));
    }

    fn step_random_command(&mut self, id: u64) {
        let peer = NodeId(1 + self.rng.below(4));
        let input = match self.rng.below(10) {
            0..5 => Input::Transfer(peer),
            5 | 6 => Input::Campaign,
            7 => Input::ForgetLeader,
            8 => Input::Unreachable(peer),
            _ => Input::SnapshotSent(peer, self.rng.below(2) == 0),
        };
        self.step(id, input);
    }

    /// Steps the member with a made-up message that a non-member or a long-isolated member could
    /// plausibly send.
    fn inject_message(&mut self, id: u64) {
        let raft = &self.members[&id].raft;
        let (term, log) = (raft.term(), raft.log());
        let mut near = |number: u64| (number + self.rng.below(4)).saturating_sub(2);
        let (last_index, last_term) = (Index(near(log.last_index().0)), Term(near(term.0)));
        let term = Term(near(term.0).max(1));
        let pre = self.rng.below(2) == 0;
        let body = match self.rng.below(8) {
            0..3 => Body::Vote {
                pre,
                last_index,
                last_term: last_term.min(term),
                transfer: self.rng.below(4) == 0,
            },
            3 => Body::VoteAnswer { pre, reject: true },
            4 => Body::TimeoutNow,
            5 => Body::TransferLeader,
            6 => Body::HeartbeatAnswer { context: None },
            // These snapshots are always rejected: this one is old, and the next one does not list
            // the receiver as a member.
            _ if pre => {
                let index = log.committed();
                Body::Snapshot(Box::new(Snapshot {
                    index,
                    term: log.term(index).unwrap_or_default(),
                    configuration: Configuration::from_voters((1..=3).map(NodeId)),
                }))
            }
            _ => Body::Snapshot(Box::new(Snapshot {
                index: log.last_index().next(),
                term: last_term.min(term),
                configuration: Configuration::from_voters(
                    (1..=3).filter(|other| *other != id).map(NodeId),
                ),
            })),
        };
        let message = Message {
            from: NodeId(1 + (id + self.rng.below(3)) % 4),
            to: NodeId(id),
            term,
            body,
        };
        self.step(id, Input::Message(message));
    }

    /// Tries rare inputs on copies of the member, to collect their rejections without affecting the
    /// walk.
    fn try_rare_inputs(&mut self, id: u64) {
        let raft = self.members[&id].raft.clone();
        let (log, term) = (raft.log(), raft.term());
        let index = Index(log.committed().0 + 1 + self.rng.below(3));
        let learner = raft.configuration().learners.first();
        let mut inputs = vec![Input::Campaign];
        inputs.extend(learner.map(|learner| Input::Transfer(*learner)));
        if raft.transferee() != NodeId::NONE {
            let remove = ConfChange::single(ChangeKind::Remove, raft.transferee());
            inputs.push(Input::ApplyConfChange(remove));
        }
        if let Some(own_term) = log.term(index) {
            let snapshot = Snapshot {
                index,
                term: own_term,
                configuration: Configuration::from_voters((1..=3).map(NodeId)),
            };
            let (from, to) = (NodeId(1 + id % 3), NodeId(id));
            let body = Body::Snapshot(Box::new(snapshot));
            inputs.push(Input::Message(Message {
                from,
                to,
                term,
                body,
            }));
            inputs.push(Input::AppendDone(AppendDone {
                term,
                last: Some((index, own_term.next())),
                snapshot: None,
            }));
        }
        for input in inputs {
            self.step_and_record_rejection(raft.clone(), input);
        }
        self.try_campaign_with_pending_snapshot(raft.clone(), NodeId(1 + id % 3));
        self.try_unreachable_peer(raft, NodeId(1 + id % 3));
    }

    /// Makes `raft` campaign while a snapshot from `leader` is not yet on disk.
    fn try_campaign_with_pending_snapshot(&mut self, mut raft: Raft, leader: NodeId) {
        let (to, term) = (raft.id(), raft.term());
        let body = Body::Snapshot(Box::new(Snapshot {
            index: raft.log().last_index().next(),
            term,
            configuration: Configuration::from_voters((1..=3).map(NodeId)),
        }));
        raft = self.step_and_record_rejection(
            raft,
            Input::Message(Message {
                from: leader,
                to,
                term,
                body,
            }),
        );
        self.step_and_record_rejection(raft, Input::Campaign);
    }

    /// Compacts the log, keeps `peer` silent for an election timeout, and then proposes an entry.
    fn try_unreachable_peer(&mut self, mut raft: Raft, peer: NodeId) {
        raft.compact(raft.log().applied());
        let (from, to, term) = (NodeId(6 - peer.0 - raft.id().0), raft.id(), raft.term());
        let body = Body::HeartbeatAnswer { context: None };
        let response = Message {
            from,
            to,
            term,
            body,
        };
        let mut inputs = vec![Input::Unreachable(peer), Input::Message(response)];
        inputs.extend((0..raft.config().election_ticks).map(|_| Input::Tick));
        let data = "z".into();
        let kind = EntryKind::Normal;
        inputs.push(Input::Propose(vec![Proposal { kind, data }]));
        for input in inputs {
            raft = self.step_and_record_rejection(raft, input);
        }
    }

    fn compact(&mut self, id: u64) {
        let member = self.members.get_mut(&id).expect("the member exists");
        let applied = member.raft.log().applied();
        member.raft.compact(applied);
    }

    fn drain_pending_work(&mut self) {
        for _ in 0..3 {
            while self.in_flight.len() > 60 {
                self.in_flight.remove(0);
            }
            for id in 1..=3 {
                (0..3).for_each(|_| self.advance_disk(id));
                self.apply_committed(id);
            }
            (0..10).for_each(|_| self.deliver_message());
        }
    }
}
