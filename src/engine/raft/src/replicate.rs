//! Log replication on the leader: appending proposals, sending entries to peers and handling their
//! responses.

use super::{
    Body, Decision, Entry, Ignored, ProgressState, Proposal, ProposalRefusal, Raft, ReadRound,
    Rejection, state::saturating_u32,
};
use units::{Index, NodeId, Term};

impl Raft {
    /// Appends proposals to the leader's log and sends them to all peers.
    pub(super) fn append_proposals(
        &mut self,
        mut proposals: Vec<Proposal>,
    ) -> Result<(), ProposalRefusal> {
        if self.peer_index(self.id).is_none() {
            return Err(ProposalRefusal::NotAMember);
        }
        if self.transferee != NodeId::NONE {
            let to = self.transferee;
            return Err(ProposalRefusal::TransferRuns { to });
        }
        let mut index = self.log.last_index();
        for proposal in &mut proposals {
            index = index.next();
            self.validate_conf_change(proposal, index);
        }
        // A proposal of any size is accepted if nothing is uncommitted, and an empty proposal is
        // always accepted.
        let (max, uncommitted) = (
            self.config.uncommitted_bytes_max as u64,
            self.uncommitted_bytes,
        );
        let proposed: u64 = proposals
            .iter()
            .map(|proposal| proposal.data.len() as u64)
            .sum();
        if max > 0 && uncommitted > 0 && proposed > 0 && uncommitted + proposed > max {
            return Err(ProposalRefusal::TooMuchUncommitted {
                uncommitted,
                proposed,
                max,
            });
        }
        self.uncommitted_bytes += proposed;
        self.append(proposals);
        self.broadcast_append();
        Ok(())
    }

    pub(super) fn append(&mut self, proposals: Vec<Proposal>) {
        let term = self.term;
        let mut index = self.log.last_index();
        self.append_to_log(proposals.into_iter().map(|Proposal { kind, data }| {
            index = index.next();
            Entry {
                term,
                index,
                kind,
                data,
            }
        }));
        // The leader's own acknowledgment waits for its disk write, like a follower's.
        let index = self.log.last_index();
        self.send(self.id, Body::Appended { index });
    }

    /// Appends entries to the log. If the `changes_wait_for_commit` rule is disabled, each
    /// configuration change is applied just before its entry is appended.
    pub(super) fn append_to_log(&mut self, entries: impl Iterator<Item = Entry>) {
        if self.config.rules.changes_wait_for_commit {
            return self.log.append(entries);
        }
        for entry in entries {
            if entry.is_conf_change() {
                self.apply_change_on_append(entry.kind, &entry.data);
            }
            self.log.append([entry]);
        }
    }

    pub(super) fn broadcast_append(&mut self) {
        for peer_index in 0..self.progress.len() {
            if self.progress[peer_index].0 != self.id {
                self.maybe_send_append(peer_index, true);
            }
        }
    }

    /// Sends each peer the entries that it has not been sent yet, without sending any empty
    /// appends.
    pub(super) fn send_pending_entries(&mut self) {
        for peer_index in 0..self.progress.len() {
            if self.progress[peer_index].0 != self.id {
                self.maybe_send_append(peer_index, false);
            }
        }
    }

    pub(super) fn broadcast_heartbeat(&mut self) {
        let context = self.reads.current_round();
        for peer_index in 0..self.progress.len() {
            if self.progress[peer_index].0 != self.id {
                self.send_heartbeat(peer_index, context);
            }
        }
    }

    /// Sends a heartbeat to one peer. The commit index in it is capped at the peer's match index.
    fn send_heartbeat(&mut self, peer_index: usize, context: Option<ReadRound>) {
        let (to, progress) = &mut self.progress[peer_index];
        let commit = progress.matched.min(self.log.committed);
        progress.sent_commit = commit;
        let to = *to;
        self.send(to, Body::Heartbeat { commit, context });
    }

    /// Sends one peer its next entries, or a snapshot if they are compacted, and returns whether a
    /// message was sent (`maybeSendAppend`). An append without entries is sent only if
    /// `send_if_empty` is set. Such an append still conveys the commit index.
    pub(super) fn maybe_send_append(&mut self, peer_index: usize, send_if_empty: bool) -> bool {
        let (to, progress) = &self.progress[peer_index];
        if progress.is_paused() {
            return false;
        }
        let (to, next) = (*to, progress.next);
        let prev_index = next.prev();
        let Some(prev_term) = self.log.term(prev_index) else {
            return self.maybe_send_snapshot(peer_index);
        };
        let window = self.config.inflight_limits();
        // Send an empty append even if the window is full. If all in-flight appends were lost, its
        // response is what reopens the window.
        let full = progress.state == ProgressState::Replicate
            && progress.inflight.is_full(window.0, window.1);
        let entries = if full {
            Vec::new()
        } else {
            let last = self.log.last_index();
            self.log.slice(next, last, self.config.message_bytes_max)
        };
        if entries.is_empty() && !send_if_empty {
            return false;
        }
        let bytes = entries.iter().map(|entry| entry.data.len() as u64).sum();
        let commit = self.log.committed;
        let progress = &mut self.progress[peer_index].1;
        let was_paused = progress.paused;
        progress.record_sent_entries(entries.len(), bytes, window);
        progress.sent_commit = commit;
        if progress.paused && !was_paused {
            self.record_window_full(peer_index);
        }
        self.send(
            to,
            Body::Append {
                prev_index,
                prev_term,
                entries,
                commit,
            },
        );
        true
    }

    fn record_window_full(&mut self, peer_index: usize) {
        let (peer, progress) = &self.progress[peer_index];
        if progress.state == ProgressState::Replicate {
            self.decisions.push(Decision::WindowFull {
                peer: *peer,
                appends: saturating_u32(progress.inflight.len()),
                bytes: progress.inflight.bytes(),
                appends_max: saturating_u32(self.config.inflight_max),
                bytes_max: self.config.inflight_bytes_max as u64,
            });
        }
    }

    /// Sends a snapshot to a peer that needs compacted entries. Returns `false` if the peer was not
    /// recently active or there is no snapshot to send.
    fn maybe_send_snapshot(&mut self, peer_index: usize) -> bool {
        let (peer, progress) = &self.progress[peer_index];
        let (peer, next, first) = (*peer, progress.next, self.log.first_index());
        if !progress.recent_active {
            self.decisions
                .push(Decision::SnapshotHeldBack { peer, next, first });
            return false;
        }
        let Some(snapshot) = self.make_snapshot() else {
            return false;
        };
        self.progress[peer_index].1.become_snapshot(snapshot.index);
        self.decisions.push(Decision::PeerNeedsSnapshot {
            peer,
            next,
            first,
            snapshot: snapshot.index,
        });
        self.send(peer, Body::Snapshot(Box::new(snapshot)));
        true
    }

    pub(super) fn handle_append_ack(&mut self, from: NodeId, index: Index) {
        let Some(peer_index) = self.peer_index(from) else {
            return self.record_ignored(from, Ignored::NotAMember);
        };
        let first = self.log.first_index();
        let progress = &mut self.progress[peer_index].1;
        progress.recent_active = true;
        // A probed peer can return to `Replicate` even if its match index didn't advance.
        let probe_matched = progress.matched == index && progress.state == ProgressState::Probe;
        if !progress.maybe_update(index) && !probe_matched {
            let matched = progress.matched;
            if from != self.id {
                self.record_ignored(from, Ignored::OldAcknowledgement { index, matched });
            }
            return;
        }
        let start_replicating = match progress.state {
            ProgressState::Probe => true,
            // Whichever snapshot the peer installed, replication can resume once the log has its
            // next entry.
            ProgressState::Snapshot => progress.matched.next() >= first,
            ProgressState::Replicate => {
                progress.inflight.free_up_to(index);
                false
            }
        };
        if start_replicating {
            progress.become_probe();
            progress.become_replicate();
            let (peer, matched) = (from, progress.matched);
            self.decisions
                .push(Decision::PeerReplicates { peer, matched });
        }
        self.commit_and_continue_replication(peer_index);
    }

    /// Follows up on a peer's append acknowledgment: advances the commit index if possible and
    /// sends the peer any remaining entries. If the peer is the target of a leadership transfer and
    /// has caught up, also tells the peer to start an election.
    fn commit_and_continue_replication(&mut self, peer_index: usize) {
        let peer = self.progress[peer_index].0;
        if self.maybe_commit() {
            self.release_waiting_reads();
            self.broadcast_append();
        } else if peer != self.id
            && self.progress[peer_index]
                .1
                .can_bump_commit(self.log.committed)
        {
            self.maybe_send_append(peer_index, true);
        }
        if peer == self.id {
            return;
        }
        while self.maybe_send_append(peer_index, false) {}
        if peer == self.transferee && self.progress[peer_index].1.matched == self.log.last_index() {
            self.send_timeout_now(peer);
        }
    }

    pub(super) fn handle_append_rejection(&mut self, from: NodeId, rejection: Rejection) {
        let Some(peer_index) = self.peer_index(from) else {
            return;
        };
        let mut hint = rejection.hint;
        if rejection.hint_term.0 > 0 {
            // Skip every index at which the leader's term is higher than the peer's term at the
            // hint.
            let (at, term) = (rejection.hint, rejection.hint_term);
            hint = self.log.find_conflict_by_term(at, term).0;
        }
        let progress = &mut self.progress[peer_index].1;
        progress.recent_active = true;
        let index = rejection.index;
        if !progress.maybe_decrease_next(index, hint) {
            let (matched, next) = (progress.matched, progress.next);
            return self.record_ignored(
                from,
                Ignored::OldRejection {
                    index,
                    matched,
                    next,
                },
            );
        }
        if progress.state == ProgressState::Replicate {
            progress.become_probe();
        }
        self.record_peer_probed(peer_index);
        self.maybe_send_append(peer_index, true);
    }

    fn record_peer_probed(&mut self, peer_index: usize) {
        let (peer, progress) = &self.progress[peer_index];
        self.decisions.push(Decision::PeerProbed {
            peer: *peer,
            matched: progress.matched,
            next: progress.next,
        });
    }

    pub(super) fn handle_heartbeat_response(&mut self, from: NodeId, context: Option<ReadRound>) {
        let Some(peer_index) = self.peer_index(from) else {
            return;
        };
        let progress = &mut self.progress[peer_index].1;
        progress.recent_active = true;
        progress.paused = false;
        if progress.matched < self.log.last_index() || progress.state == ProgressState::Probe {
            self.maybe_send_append(peer_index, true);
        }
        if let Some(round) = context {
            self.confirm_reads(from, round);
        }
    }

    /// Advances the commit index to `index`, capped at the last log index. The commit index never
    /// decreases.
    pub(super) fn commit_to(&mut self, index: Index) {
        let index = index.min(self.log.last_index());
        if index > self.log.committed {
            self.decisions.push(Decision::Committed {
                from: self.log.committed,
                to: index,
            });
            self.log.committed = index;
        }
    }

    /// Advances the commit index to the highest index that a quorum has, if that entry is from the
    /// current term. Returns whether it advanced.
    pub(super) fn maybe_commit(&mut self) -> bool {
        let quorum_index = self.voters().committed_index(|id| self.match_index(id));
        let index = quorum_index.min(self.log.last_index());
        let committed = self.log.committed;
        if index <= committed {
            self.decisions.push(Decision::CommitWaitsForQuorum {
                held: index,
                committed,
            });
            return false;
        }
        let (term, own) = (self.log.term(index).unwrap_or(Term(0)), self.term);
        if term != own && self.config.rules.commit_own_term_only {
            self.decisions
                .push(Decision::CommitWaitsForOwnTerm { index, term, own });
            return false;
        }
        self.commit_to(index);
        true
    }

    pub(super) fn handle_unreachable(&mut self, peer: NodeId) {
        if self.role == crate::Role::Leader
            && let Some(peer_index) = self.peer_index(peer)
            && self.progress[peer_index].1.state == ProgressState::Replicate
        {
            self.progress[peer_index].1.become_probe();
            self.record_peer_probed(peer_index);
        }
    }

    /// Handles the report that a snapshot was delivered or lost. Either way, the peer returns to
    /// probing and stays paused until it next responds.
    pub(super) fn handle_snapshot_status(&mut self, peer: NodeId, arrived: bool) {
        if self.role != crate::Role::Leader {
            return;
        }
        let Some(progress) = self.progress_mut(peer) else {
            return;
        };
        if progress.state != ProgressState::Snapshot {
            return;
        }
        let snapshot = progress.pending_snapshot;
        if !arrived {
            progress.pending_snapshot = Index(0);
        }
        progress.become_probe();
        progress.paused = true;
        self.decisions.push(Decision::SnapshotReported {
            peer,
            snapshot,
            arrived,
        });
    }
}
