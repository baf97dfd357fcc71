//! Proposing and applying configuration changes (`applyConfChange`, `switchToConfig`).

use super::{
    Change, ChangeRefusal, Changed, ConfChange, Configuration, Decision, EntryKind, Progress,
    Proposal, Raft, Role, TransferAbort, state::saturating_u32,
};
use units::{Index, NodeId};

impl Raft {
    /// Applies a committed configuration change. A change that is invalid for the current
    /// configuration is skipped, which can happen if validation was disabled when it was proposed.
    pub(super) fn apply_conf_change(&mut self, change: &ConfChange) {
        match self.configuration.with_change(change) {
            Ok(changed) => self.switch_to_configuration(changed),
            Err(why) => self.decisions.push(Decision::ChangeInvalid { why }),
        }
    }

    /// Applies a configuration change as soon as it is appended. This only happens if
    /// the `changes_wait_for_commit` rule is disabled.
    pub(super) fn apply_change_on_append(&mut self, kind: EntryKind, data: &[u8]) {
        if let Some(change) = ConfChange::decode(kind, data)
            && let Ok(changed) = self.configuration.with_change(&change)
        {
            self.switch_to_configuration(changed);
        }
    }

    /// Installs the configuration from a restart or a snapshot, and resets the progress of every
    /// member.
    pub(super) fn restore_configuration(&mut self, configuration: Configuration) {
        self.progress.clear();
        let fresh = configuration.members();
        self.switch_to_configuration(Changed {
            configuration,
            fresh,
        });
    }

    fn switch_to_configuration(&mut self, changed: Changed) {
        self.update_tracked_peers(&changed);
        self.configuration = changed.configuration;
        let configuration = &self.configuration;
        self.decisions.push(Decision::ChangeApplied {
            voters: saturating_u32(configuration.voters.incoming.len()),
            outgoing: saturating_u32(configuration.voters.outgoing.len()),
            learners: saturating_u32(configuration.learners.len()),
        });
        if self.role != Role::Leader {
            return;
        }
        if !self.configuration.is_voter(self.id) {
            return self.maybe_step_down_after_removal();
        }
        if self.maybe_commit() {
            self.broadcast_append();
        } else {
            self.send_pending_entries();
        }
        if !self.configuration.is_voter(self.transferee) {
            self.abort_transfer(TransferAbort::NotAVoter);
        }
    }

    fn update_tracked_peers(&mut self, changed: &Changed) {
        let configuration = &changed.configuration;
        let members = configuration.members();
        self.progress.retain(|(id, _)| members.contains(id));
        // A new member is probed with the last entry. It starts as recently active, so that the
        // leader doesn't lose its quorum before the member can respond.
        let next = self.log.last_index().max(Index(1));
        for id in members {
            let position = self.progress.binary_search_by_key(&id, |(peer, _)| *peer);
            let is_tracked = position.is_ok();
            if !is_tracked || changed.fresh.contains(&id) {
                let mut progress = Progress::new(next);
                progress.recent_active = true;
                match position {
                    Ok(position) => self.progress[position].1 = progress,
                    Err(position) => self.progress.insert(position, (id, progress)),
                }
            }
        }
        for (id, progress) in &mut self.progress {
            progress.learner = configuration.is_learner(*id);
        }
    }

    /// Steps down if `step_down_on_removal` is set. Called when a change removes the leader from
    /// the voters.
    fn maybe_step_down_after_removal(&mut self) {
        if self.config.step_down_on_removal {
            let learner = self.configuration.is_learner(self.id);
            let term = self.term;
            self.decisions.push(Decision::SteppedDown { term, learner });
            self.become_follower(term, NodeId::NONE);
        }
    }

    /// Proposes leaving the joint configuration. The proposal is empty, so the limit on uncommitted
    /// bytes can't reject it.
    pub(super) fn propose_leave_joint(&mut self) {
        let (applied, pending) = (self.log.applied, self.pending_change);
        let proposal = Proposal {
            kind: EntryKind::ConfChangeV2,
            data: bytes::Bytes::new(),
        };
        if self.propose(vec![proposal]).is_ok() {
            self.decisions
                .push(Decision::AutoLeave { applied, pending });
        }
    }

    /// Accepts a proposed configuration change as the pending one, or replaces it with an empty
    /// entry if it is not allowed. Normal proposals are left unchanged.
    pub(super) fn validate_conf_change(&mut self, proposal: &mut Proposal, index: Index) {
        if proposal.kind == EntryKind::Normal {
            return;
        }
        let change = ConfChange::decode(proposal.kind, &proposal.data).unwrap_or_default();
        match self.reason_to_refuse_conf_change(&change.changes) {
            Some(why) if self.config.validate_changes => {
                self.decisions.push(Decision::ChangeRefused { index, why });
                proposal.kind = EntryKind::Normal;
                proposal.data = bytes::Bytes::new();
            }
            _ => {
                let leaves = change.changes.is_empty();
                self.decisions
                    .push(Decision::ChangeProposed { index, leaves });
                self.pending_change = index;
            }
        }
    }

    fn reason_to_refuse_conf_change(&self, changes: &[Change]) -> Option<ChangeRefusal> {
        let (pending, applied) = (self.pending_change, self.log.applied);
        let outgoing = saturating_u32(self.configuration.voters.outgoing.len());
        if pending > applied && self.config.rules.one_change_at_a_time {
            Some(ChangeRefusal::Unapplied { pending, applied })
        } else if outgoing > 0 && !changes.is_empty() {
            Some(ChangeRefusal::Joint { outgoing })
        } else if outgoing == 0 && changes.is_empty() {
            let changes = 0;
            Some(ChangeRefusal::NotJoint { changes })
        } else {
            None
        }
    }

    /// Returns the index up to which a new leader must apply entries before accepting configuration
    /// changes.
    ///
    /// Normally this is the leader's last log index, and applying that far implies that an entry of
    /// the new term is committed. With the `change_after_own_commit` rule disabled, the result is
    /// the index of the last unapplied configuration change, or 0 if there is none.
    pub(super) fn initial_pending_change_index(&self) -> Index {
        let last = self.log.last_index();
        if self.config.rules.change_after_own_commit {
            return last;
        }
        let mut above = (self.log.applied.0 + 1..=last.0).rev().map(Index);
        above
            .find(|index| {
                self.log
                    .entry(*index)
                    .is_some_and(super::Entry::is_conf_change)
            })
            .unwrap_or_default()
    }
}
