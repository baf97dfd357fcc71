//! Follower behavior: waiting for a leader, accepting or rejecting entries, responding to
//! heartbeats and installing snapshots.

use std::mem;

use super::{
    Body, Decision, Entry, Ignored, Message, Proposal, ProposalRefusal, Raft, ReadOnly, Rejection,
    Role, Snapshot, SnapshotRefusal, TransferRefusal, state::saturating_u32,
};
use units::{Index, NodeId, Rng, Term};

impl Raft {
    pub(super) fn become_follower(&mut self, term: Term, leader: NodeId) {
        self.reset(term);
        self.role = Role::Follower;
        self.leader = leader;
    }

    /// Picks a random election timeout between one and two times the configured value, so that
    /// members rarely start elections at the same time.
    pub(super) fn randomize_election_timeout(&mut self) {
        let ticks = self.config.election_ticks;
        let drawn = self.rng.below(u64::from(ticks));
        self.election_timeout =
            ticks + u32::try_from(drawn).expect("the value is less than a u32 bound");
    }

    /// Replaces the random generator, and draws the running election timeout again, among the values that
    /// have not passed yet.
    pub fn reseed(&mut self, seed: u64) {
        self.rng = Rng::new(seed);
        let end = 2 * self.config.election_ticks;
        let earliest = (self.election_elapsed + 1).max(self.config.election_ticks);
        if earliest < end {
            let drawn = self.rng.below(u64::from(end - earliest));
            self.election_timeout = earliest + saturating_u32(drawn as usize);
        }
    }

    /// Advances the election timer of a non-leader by one tick, and starts an election when the
    /// timer expires.
    pub(super) fn tick_follower(&mut self) {
        self.election_elapsed += 1;
        let due = self.config.campaigns && self.election_elapsed >= self.election_timeout;
        if due && self.is_promotable() {
            let decision = Decision::ElectionTimeout {
                elapsed: self.election_elapsed,
                timeout: self.election_timeout,
            };
            self.decisions.push(decision);
            self.election_elapsed = 0;
            self.campaign_if_allowed(false);
        }
    }

    pub(super) fn step_follower(&mut self, message: Message) {
        let from = message.from;
        match message.body {
            Body::Append {
                prev_index,
                prev_term,
                entries,
                commit,
            } => {
                self.record_leader_contact(from);
                self.handle_append(from, prev_index, prev_term, entries, commit);
            }
            Body::Heartbeat { commit, context } => {
                self.record_leader_contact(from);
                self.commit_to(commit);
                self.send(from, Body::HeartbeatAnswer { context });
            }
            Body::Snapshot(snapshot) => {
                self.record_leader_contact(from);
                self.handle_snapshot(from, *snapshot);
            }
            Body::Propose(proposals) => {
                let _recorded = self.propose(proposals);
            }
            Body::ReadIndex { context } => self.handle_read_index(from, context),
            Body::ReadIndexAnswer { context, index } => self.record_read_state(context, index),
            Body::TransferLeader if self.leader != NodeId::NONE => self.transfer_leadership(from),
            Body::TransferLeader => {
                let why = TransferRefusal::NoLeader;
                self.decisions
                    .push(Decision::TransferRefused { to: from, why });
            }
            // A leadership transfer skips the pre-vote, because the member isn't recovering from a
            // partition.
            Body::TimeoutNow => self.campaign_if_allowed(true),
            Body::VoteAnswer { pre, .. } => self.record_ignored(from, Ignored::NoCampaign { pre }),
            _ => {}
        }
    }

    /// Forwards proposals to the leader. Fails if no leader is known or forwarding is disabled.
    pub(super) fn forward_proposals(
        &mut self,
        proposals: Vec<Proposal>,
    ) -> Result<(), ProposalRefusal> {
        let leader = self.leader;
        if leader == NodeId::NONE {
            return Err(ProposalRefusal::NoLeader);
        }
        if !self.config.forward_proposals {
            return Err(ProposalRefusal::ForwardingOff { leader });
        }
        let (to, entries) = (leader, saturating_u32(proposals.len()));
        self.decisions
            .push(Decision::ProposalForwarded { to, entries });
        self.send(to, Body::Propose(proposals));
        Ok(())
    }

    pub(super) fn forget_leader(&mut self) {
        let own_id = self.id;
        match self.role {
            Role::Follower if self.config.read_only == ReadOnly::LeaseBased => {
                self.record_ignored(own_id, Ignored::LeasesServeReads);
            }
            Role::Follower if self.leader != NodeId::NONE => {
                let leader = std::mem::replace(&mut self.leader, NodeId::NONE);
                self.decisions.push(Decision::LeaderForgotten { leader });
            }
            Role::Follower | Role::PreCandidate | Role::Candidate | Role::Leader => {
                self.record_ignored(own_id, Ignored::NothingToForget);
            }
        }
    }

    fn record_leader_contact(&mut self, leader: NodeId) {
        self.election_elapsed = 0;
        self.leader = leader;
    }

    fn handle_append(
        &mut self,
        from: NodeId,
        prev_index: Index,
        prev_term: Term,
        entries: Vec<Entry>,
        commit: Index,
    ) {
        let committed = self.log.committed;
        if prev_index < committed {
            self.decisions.push(Decision::AppendIsOld {
                prev_index,
                committed,
            });
            let index = committed;
            return self.send(from, Body::Appended { index });
        }
        let matches = self.log.matches(prev_index, prev_term)
            || (!self.config.rules.check_log_match && prev_index <= self.log.last_index());
        if !matches {
            return self.reject_append(from, prev_index, prev_term);
        }
        let last = Index(prev_index.0 + entries.len() as u64);
        if !entries.is_empty() {
            self.decisions.push(Decision::AppendAccepted {
                from,
                prev_index,
                entries: saturating_u32(entries.len()),
            });
        }
        if let Some(conflict) = self.log.find_conflict(&entries) {
            self.truncate_and_append(entries, conflict);
        }
        self.commit_to(commit.min(last));
        self.send(from, Body::Appended { index: last });
    }

    /// Rejects an append, with a hint for where the logs may match: the last entry at or before
    /// `prev_index` whose term is at most `prev_term`.
    fn reject_append(&mut self, from: NodeId, prev_index: Index, prev_term: Term) {
        let own_term = self.log.term(prev_index).unwrap_or_default();
        self.decisions.push(Decision::AppendRejected {
            prev_index,
            prev_term,
            own_term,
        });
        let at = prev_index.min(self.log.last_index());
        let (hint, hint_term) = self.log.find_conflict_by_term(at, prev_term);
        let rejection = Rejection {
            index: prev_index,
            hint,
            hint_term,
        };
        self.send(from, Body::AppendRejected(rejection));
    }

    /// Appends `entries[conflict..]`, first removing any log entries that they replace.
    fn truncate_and_append(&mut self, mut entries: Vec<Entry>, conflict: usize) {
        let Some(first) = entries.get(conflict) else {
            return;
        };
        let (index, keep) = (first.index, first.index.prev());
        if keep < self.log.committed {
            // Only reachable with a safety rule disabled: a correct leader never conflicts with
            // committed entries.
            return;
        }
        if keep < self.log.last_index() {
            self.decisions.push(Decision::LogTruncated {
                index,
                own_term: self.log.term(index).unwrap_or_default(),
                new_term: first.term,
            });
            self.log.truncate(keep);
        }
        entries.drain(..conflict);
        // Terms can only decrease along the log if a safety rule is disabled.
        let mut previous_term = self.log.last_term();
        let decreases = |entry: &Entry| entry.term < mem::replace(&mut previous_term, entry.term);
        if let Some(first_decrease) = entries.iter().position(decreases) {
            entries.truncate(first_decrease);
        }
        self.append_to_log(entries.into_iter());
    }

    fn handle_snapshot(&mut self, from: NodeId, snapshot: Snapshot) {
        let (index, term) = (snapshot.index, snapshot.term);
        if let Some(why) = self.reason_to_refuse_snapshot(&snapshot) {
            self.decisions
                .push(Decision::SnapshotRefused { index, why });
            if let SnapshotRefusal::InLog { .. } = why {
                self.commit_to(index);
            }
            let index = self.log.committed;
            return self.send(from, Body::Appended { index });
        }
        self.log.install_snapshot(index, term);
        self.restore_configuration(snapshot.configuration.clone());
        self.snapshot = Some(snapshot);
        self.snapshot_write_started = false;
        self.decisions.push(Decision::SnapshotTaken { index, term });
        self.send(from, Body::Appended { index });
    }

    fn reason_to_refuse_snapshot(&self, snapshot: &Snapshot) -> Option<SnapshotRefusal> {
        let (index, term, committed) = (snapshot.index, snapshot.term, self.log.committed);
        let old = index <= committed;
        if old && self.config.rules.refuse_old_snapshots {
            return Some(SnapshotRefusal::Old { committed });
        }
        let configuration = &snapshot.configuration;
        if !configuration.is_voter(self.id) && !configuration.is_learner(self.id) {
            let members = saturating_u32(configuration.members().len());
            return Some(SnapshotRefusal::NotAMember { members });
        }
        (!old && self.log.matches(index, term)).then_some(SnapshotRefusal::InLog { term })
    }
}
