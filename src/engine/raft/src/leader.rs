//! Leaders: tick, check the quorum, hand over (`stepLeader`).

use super::{
    Body, Decision, EntryKind, Ignored, Message, Proposal, Raft, Role, Tally, TransferAbort,
    TransferRefusal, state::count,
};
use units::NodeId;

impl Raft {
    pub(super) fn become_leader(&mut self) {
        self.reset(self.term);
        self.role = Role::Leader;
        self.leader = self.id;
        if let Some(progress) = self.progress_mut(self.id) {
            progress.become_replicate();
            progress.recent_active = true;
        }
        self.pending_change = self.change_floor();
        if !self.config.paper {
            self.append_empty();
        }
        self.broadcast_append();
    }

    /// An empty entry of the new term commits everything before it (paper §5.4.2).
    pub(super) fn append_empty(&mut self) {
        self.append(vec![Proposal {
            kind: EntryKind::Normal,
            data: bytes::Bytes::new(),
        }]);
    }

    pub(super) fn step_leader(&mut self, message: Message) {
        let from = message.from;
        match message.body {
            Body::Propose(proposals) => {
                let _told = self.propose(proposals);
            }
            Body::ReadIndex { context } => self.read(from, context),
            Body::TransferLeader => self.transfer(from),
            _ if self.place(from).is_none() => self.ignore(from, Ignored::NotAMember),
            Body::Appended { index } => self.handle_appended(from, index),
            Body::AppendRejected(rejection) => self.handle_rejection(from, rejection),
            Body::HeartbeatAnswer { context } => self.handle_heartbeat_answer(from, context),
            Body::VoteAnswer { pre, .. } => self.ignore(from, Ignored::NoCampaign { pre }),
            Body::TimeoutNow => self.ignore(from, Ignored::NotAFollower),
            _ => {}
        }
    }

    pub(super) fn tick_leader(&mut self) {
        self.heartbeat_elapsed += 1;
        self.election_elapsed += 1;
        if self.election_elapsed >= self.config.election_ticks {
            let elapsed = std::mem::take(&mut self.election_elapsed);
            if self.config.check_quorum {
                self.check_quorum();
            }
            let timeout = self.config.election_ticks;
            self.abort_transfer(TransferAbort::TimedOut { elapsed, timeout });
        }
        if self.role == Role::Leader && self.heartbeat_elapsed >= self.config.heartbeat_ticks {
            self.heartbeat_elapsed = 0;
            self.broadcast_heartbeat();
        }
    }

    /// Steps down if no quorum was heard since the last check (thesis §6.2).
    fn check_quorum(&mut self) {
        let heard = |id: NodeId| {
            let place = self.place(id);
            place.map(|place| self.progress[place].1.recent_active)
        };
        let won = self.voters().tally(heard) == Tally::Won;
        let voters = self.voter_count();
        let active = self.progress.iter();
        let active = active.filter(|(_, progress)| progress.recent_active && !progress.learner);
        let active = count(active.count());
        if won {
            self.decisions.push(Decision::LeaseKept { active, voters });
        } else {
            self.decisions.push(Decision::QuorumLost { active, voters });
            self.become_follower(self.term, NodeId::NONE);
        }
        let own = self.id;
        for (id, progress) in &mut self.progress {
            if *id != own {
                progress.recent_active = false;
            }
        }
    }

    /// Hands leadership over, or asks the leader to (`MsgTransferLeader`, whose sender is the
    /// receiver of leadership).
    pub(super) fn transfer(&mut self, to: NodeId) {
        match self.role {
            Role::Leader => {}
            Role::Follower if self.leader != NodeId::NONE => {
                let (term, leader) = (self.term, self.leader);
                return self.queue(Message {
                    from: to,
                    to: leader,
                    term,
                    body: Body::TransferLeader,
                });
            }
            Role::Follower | Role::PreCandidate | Role::Candidate => {
                return self.refuse_transfer(to, TransferRefusal::NoLeader);
            }
        }
        let Some(place) = self.place(to) else {
            return self.refuse_transfer(to, TransferRefusal::NotAMember);
        };
        if self.progress[place].1.learner {
            return self.refuse_transfer(to, TransferRefusal::Learner);
        }
        if self.transferee == to {
            let elapsed = self.election_elapsed;
            return self.refuse_transfer(to, TransferRefusal::Running { elapsed });
        }
        self.abort_transfer(TransferAbort::Replaced { by: to });
        if to == self.id {
            let term = self.term;
            return self.refuse_transfer(to, TransferRefusal::Leads { term });
        }
        // It must be over within an election timeout, counted from now.
        self.election_elapsed = 0;
        self.transferee = to;
        let (matched, last) = (self.progress[place].1.matched, self.log.last_index());
        self.decisions
            .push(Decision::TransferStarted { to, matched, last });
        if matched == last {
            self.send_timeout_now(to);
        } else {
            self.send_append(place, true);
        }
    }

    pub(super) fn send_timeout_now(&mut self, to: NodeId) {
        let matched = self.matched(to);
        self.decisions.push(Decision::TransferReady { to, matched });
        self.send(to, Body::TimeoutNow);
    }

    fn refuse_transfer(&mut self, to: NodeId, why: TransferRefusal) {
        self.decisions.push(Decision::TransferRefused { to, why });
    }

    pub(super) fn abort_transfer(&mut self, why: TransferAbort) {
        let to = std::mem::replace(&mut self.transferee, NodeId::NONE);
        if to != NodeId::NONE {
            self.decisions.push(Decision::TransferAborted { to, why });
        }
    }
}
