//! Builds the counterfactual for each Raft rejection: the same member and input, with only the
//! stated cause of the rejection removed.

use raft::{
    AppendDone, Body, CampaignRefusal, ChangeKind, ChangeRefusal, ConfChange, Config, Decision,
    Ignored, Input, Message, ProgressState::Replicate, ProposalRefusal, Raft, ReadOnly, ReadRound,
    ReadWait, Role, SnapshotRefusal, TransferAbort, TransferRefusal, VoteRefusal,
};
use units::{Index, NodeId};

use super::helpers::{
    Case, entry_after, find_ack_that_commits_whole_log, find_input_causing_decision, message_from,
    message_mut, messages_from_all_peers, persist_and_apply, proposal_of_size, proposals_mut,
    restart_with, step_and_discard_output, voter_other_than, with_any_leader, with_leader,
};

/// Returns the member and input with the cause of `reason` removed. Returns `None` if there is no
/// such case, or if a single input cannot produce it.
pub(super) fn flip_rejection_cause(
    before: &Raft,
    input: &Input,
    reason: &Decision,
) -> Option<Case> {
    let (mut raft, mut input) = (before.clone(), input.clone());
    match *reason {
        Decision::CampaignRefused { why } => {
            return remove_campaign_rejection_cause(raft, input, why);
        }
        Decision::VoteRefused { why, .. } => return remove_vote_rejection_cause(raft, input, why),
        Decision::CampaignLost { .. } => match &mut message_mut(&mut input)?.body {
            Body::VoteAnswer { reject, .. } => *reject = false,
            _ => return None,
        },
        Decision::AppendRejected { own_term, .. } => {
            change_append_prev(&raft, &mut input, |prev| {
                if own_term.0 > 0 {
                    prev.1 = own_term;
                } else {
                    *prev = (before.log().last_index(), before.log().last_term());
                }
            })?;
        }
        Decision::AppendIsOld { committed, .. } => {
            let term = raft.log().term(committed)?;
            change_append_prev(&raft, &mut input, |prev| *prev = (committed, term))?;
        }
        Decision::CommitWaitsForQuorum { .. } | Decision::CommitWaitsForOwnTerm { .. } => {
            return find_ack_that_commits_whole_log(&raft);
        }
        Decision::SnapshotRefused { why, .. } => {
            remove_snapshot_rejection_cause(&raft, &mut input, why)?;
        }
        Decision::QuorumLost { .. } => ack_heartbeat_from_all(&mut raft),
        Decision::ProposalDropped { why, .. } => {
            return remove_proposal_rejection_cause(raft, input, why);
        }
        Decision::ChangeRefused { why, .. } => {
            return remove_conf_change_rejection_cause(raft, input, why);
        }
        Decision::ChangeInvalid { .. } => {
            // Choose a change that is valid: leave the configuration if it is joint, otherwise add
            // a learner.
            let joint = raft.configuration().is_joint();
            let add = ConfChange::single(ChangeKind::AddLearner, NodeId(9));
            let valid_change = if joint { ConfChange::default() } else { add };
            input = Input::ApplyConfChange(valid_change);
        }
        Decision::ReadWaits { why } => return unblock_read(raft, input, why),
        Decision::ReadDropped { .. } => raft = with_any_leader(&raft),
        Decision::TransferRefused { to, why } => {
            return remove_transfer_rejection_cause(raft, input, to, why);
        }
        Decision::TransferAborted { to, why } => {
            return prevent_transfer_abort(raft, input, to, why);
        }
        Decision::SnapshotHeldBack { peer, .. } => {
            step_and_discard_output(&mut raft, input);
            let body = Body::HeartbeatAnswer { context: None };
            input = message_from(&raft, peer, body);
        }
        Decision::WindowFull { peer, .. } => {
            let index = raft.log().last_index();
            let ack = message_from(&raft, peer, Body::Appended { index });
            step_and_discard_output(&mut raft, ack);
        }
        Decision::MessageIgnored { from, why } => {
            return make_ignored_input_relevant(raft, input, from, why);
        }
        _ => return None,
    }
    Some((raft, input))
}

/// Applies `change` to the previous index and term of an append message, and ensures that the
/// message has at least one entry after that index. Returns `None` if `input` is not an append.
fn change_append_prev(
    raft: &Raft,
    input: &mut Input,
    change: impl FnOnce(&mut (Index, units::Term)),
) -> Option<()> {
    let message = message_mut(input)?;
    let Body::Append {
        prev_index,
        prev_term,
        entries,
        ..
    } = &mut message.body
    else {
        return None;
    };
    let (mut prev, old_prev_index) = ((*prev_index, *prev_term), *prev_index);
    change(&mut prev);
    (*prev_index, *prev_term) = prev;
    if entries.is_empty() || prev.0 != old_prev_index {
        *entries = vec![entry_after(prev.0, message.term.max(raft.term()))];
    }
    Some(())
}

fn ack_heartbeat_from_all(raft: &mut Raft) {
    for response in messages_from_all_peers(raft, &Body::HeartbeatAnswer { context: None }) {
        step_and_discard_output(raft, response);
    }
}

/// Ends a leadership transfer by transferring to the leader itself or, if that has no effect, by
/// letting the transfer time out.
fn cancel_leader_transfer(raft: &mut Raft) {
    let (own_id, ticks) = (raft.id(), raft.config().election_ticks);
    step_and_discard_output(raft, Input::Transfer(own_id));
    if raft.transferee() != NodeId::NONE {
        ack_heartbeat_from_all(raft);
        (0..ticks).for_each(|_| step_and_discard_output(raft, Input::Tick));
    }
}

fn remove_campaign_rejection_cause(
    mut raft: Raft,
    input: Input,
    why: CampaignRefusal,
) -> Option<Case> {
    match why {
        CampaignRefusal::Leads { .. } => raft = with_any_leader(&raft),
        CampaignRefusal::NotAVoter { .. } => {
            let mut configuration = raft.configuration().clone();
            configuration.add_voter(raft.id());
            raft = restart_with(&raft, *raft.config(), configuration);
        }
        CampaignRefusal::SnapshotPending { index } => {
            persist_and_apply(&mut raft);
            let (term, snapshot) = (raft.term(), Some(index));
            let last = None;
            let done = AppendDone {
                term,
                last,
                snapshot,
            };
            step_and_discard_output(&mut raft, Input::AppendDone(done));
        }
        CampaignRefusal::ChangeUnapplied { committed, .. } => {
            step_and_discard_output(&mut raft, Input::Applied(committed));
        }
    }
    Some((raft, input))
}

fn remove_vote_rejection_cause(mut raft: Raft, mut input: Input, why: VoteRefusal) -> Option<Case> {
    let own = (raft.log().last_term(), raft.log().last_index());
    let request = message_mut(&mut input)?;
    let Body::Vote {
        last_index,
        last_term,
        transfer,
        ..
    } = &mut request.body
    else {
        return None;
    };
    match why {
        // Test both ways around the leader lease: let it expire, or bypass it with the transfer
        // flag.
        VoteRefusal::LeaderAlive {
            elapsed, timeout, ..
        } if raft.role() == Role::Follower && elapsed % 2 == 0 => {
            raft.pin_election_timeout(1000);
            (elapsed..timeout).for_each(|_| step_and_discard_output(&mut raft, Input::Tick));
        }
        VoteRefusal::LeaderAlive { .. } => *transfer = true,
        VoteRefusal::AlreadyVoted { vote, .. } if vote != NodeId::NONE => request.from = vote,
        VoteRefusal::AlreadyVoted { .. } => {
            if raft.config().read_only == ReadOnly::LeaseBased {
                request.term = raft.term().next();
            } else {
                step_and_discard_output(&mut raft, Input::ForgetLeader);
            }
        }
        VoteRefusal::StaleLog { .. } => (*last_term, *last_index) = own,
        VoteRefusal::OldTerm { own, .. } => request.term = own,
    }
    Some((raft, input))
}

fn remove_snapshot_rejection_cause(
    raft: &Raft,
    input: &mut Input,
    why: SnapshotRefusal,
) -> Option<()> {
    let request = message_mut(input)?;
    let Body::Snapshot(snapshot) = &mut request.body else {
        return None;
    };
    match why {
        SnapshotRefusal::Old { .. } | SnapshotRefusal::InLog { .. } => {
            snapshot.index = raft.log().last_index().next();
            snapshot.term = request.term;
        }
        SnapshotRefusal::NotAMember { .. } => snapshot.configuration.add_voter(raft.id()),
    }
    Some(())
}

fn remove_proposal_rejection_cause(
    mut raft: Raft,
    mut input: Input,
    why: ProposalRefusal,
) -> Option<Case> {
    let proposals = proposals_mut(&mut input)?;
    match why {
        ProposalRefusal::NoLeader => raft = with_any_leader(&raft),
        ProposalRefusal::ForwardingOff { leader } => {
            let config = Config {
                forward_proposals: true,
                ..*raft.config()
            };
            raft = with_leader(
                &restart_with(&raft, config, raft.configuration().clone()),
                leader,
            );
        }
        ProposalRefusal::NotAMember => {
            let add = ConfChange::single(ChangeKind::AddVoter, raft.id());
            if raft.configuration().is_joint() {
                step_and_discard_output(&mut raft, Input::ApplyConfChange(ConfChange::default()));
            }
            step_and_discard_output(&mut raft, Input::ApplyConfChange(add));
        }
        ProposalRefusal::TransferRuns { .. } => {
            cancel_leader_transfer(&mut raft);
        }
        ProposalRefusal::TooMuchUncommitted {
            uncommitted, max, ..
        } => {
            let available_bytes = usize::try_from(max.saturating_sub(uncommitted)).ok()?;
            *proposals = vec![proposal_of_size(available_bytes)];
        }
    }
    Some((raft, input))
}

fn remove_conf_change_rejection_cause(
    mut raft: Raft,
    mut input: Input,
    why: ChangeRefusal,
) -> Option<Case> {
    match why {
        ChangeRefusal::Unapplied { pending, .. } => {
            // A dropped change stays pending until the log reaches its index.
            while raft.log().last_index() < pending {
                raft.step(Input::Propose(vec![proposal_of_size(0)])).ok()?;
            }
            // Repeat, because leaving a joint configuration takes one more change.
            for _ in 0..3 {
                persist_and_apply(&mut raft);
                let index = raft.log().last_index();
                let mut acks = messages_from_all_peers(&raft, &Body::Appended { index });
                acks.push(message_from(&raft, raft.id(), Body::Appended { index }));
                for ack in acks {
                    step_and_discard_output(&mut raft, ack);
                }
            }
            persist_and_apply(&mut raft);
        }
        ChangeRefusal::Joint { .. } => {
            step_and_discard_output(&mut raft, Input::ApplyConfChange(ConfChange::default()));
        }
        ChangeRefusal::NotJoint { .. } => {
            let add = ConfChange::single(ChangeKind::AddLearner, NodeId(9));
            let (kind, data) = add.to_entry();
            let first_proposal = proposals_mut(&mut input)?.first_mut()?;
            (first_proposal.kind, first_proposal.data) = (kind, data);
        }
    }
    Some((raft, input))
}

fn unblock_read(mut raft: Raft, mut input: Input, why: ReadWait) -> Option<Case> {
    match why {
        ReadWait::OwnTermCommit { .. } => {
            let (acked, ack) = find_ack_that_commits_whole_log(&raft)?;
            raft = acked;
            step_and_discard_output(&mut raft, ack);
        }
        ReadWait::Quorum { .. } => {
            step_and_discard_output(&mut raft, input);
            let context = Some(ReadRound(u64::MAX));
            let responses = messages_from_all_peers(&raft, &Body::HeartbeatAnswer { context });
            return find_input_causing_decision(raft, responses, |decision| {
                matches!(decision, Decision::ReadConfirmed { .. })
            });
        }
        ReadWait::Apply { index, .. }
            if message_mut(&mut input).is_none_or(|message| !is_read_index_response(message))
                && index > raft.log().committed() =>
        {
            // This same input commits the index, so it cannot have been applied earlier.
            return None;
        }
        ReadWait::Apply { index, applied } => {
            match message_mut(&mut input).map(|message| &mut message.body) {
                Some(Body::ReadIndexAnswer {
                    index: read_index, ..
                }) => *read_index = applied,
                _ => step_and_discard_output(&mut raft, Input::Applied(index)),
            }
        }
    }
    Some((raft, input))
}

const fn is_read_index_response(message: &Message) -> bool {
    matches!(message.body, Body::ReadIndexAnswer { .. })
}

fn remove_transfer_rejection_cause(
    mut raft: Raft,
    mut input: Input,
    to: NodeId,
    why: TransferRefusal,
) -> Option<Case> {
    let own_id = raft.id();
    let input = match why {
        TransferRefusal::Learner => {
            let add = ConfChange::single(ChangeKind::AddVoter, to);
            if raft.configuration().is_joint() {
                step_and_discard_output(&mut raft, Input::ApplyConfChange(ConfChange::default()));
            }
            step_and_discard_output(&mut raft, Input::ApplyConfChange(add));
            input
        }
        TransferRefusal::Running { .. } => {
            cancel_leader_transfer(&mut raft);
            input
        }
        TransferRefusal::Leads { .. } | TransferRefusal::NotAMember => {
            Input::Transfer(voter_other_than(&raft, &[own_id, to])?)
        }
        TransferRefusal::NoLeader => {
            raft = with_any_leader(&raft);
            if let Some(message) = message_mut(&mut input) {
                message.term = raft.term();
            }
            input
        }
    };
    Some((raft, input))
}

fn prevent_transfer_abort(
    mut raft: Raft,
    mut input: Input,
    to: NodeId,
    why: TransferAbort,
) -> Option<Case> {
    match why {
        TransferAbort::TimedOut { .. } => {
            let own_id = raft.id();
            step_and_discard_output(&mut raft, Input::Transfer(own_id));
            if raft.transferee() == to {
                let another = voter_other_than(&raft, &[own_id, to])?;
                step_and_discard_output(&mut raft, Input::Transfer(another));
            }
            step_and_discard_output(&mut raft, Input::Transfer(to));
            if raft.transferee() != to {
                return None;
            }
        }
        TransferAbort::Replaced { .. } => input = Input::Transfer(to),
        TransferAbort::NotAVoter => {
            input = Input::ApplyConfChange(ConfChange::single(ChangeKind::Update, to));
        }
        TransferAbort::NotLeader { .. } => match &mut input {
            Input::Message(message) => message.term = raft.term(),
            Input::ApplyConfChange(change) => *change = ConfChange::single(ChangeKind::Update, to),
            _ => ack_heartbeat_from_all(&mut raft),
        },
    }
    Some((raft, input))
}

fn make_ignored_input_relevant(
    mut raft: Raft,
    mut input: Input,
    sender: NodeId,
    why: Ignored,
) -> Option<Case> {
    let own = raft.id();
    match why {
        Ignored::OldTerm { own, .. } => message_mut(&mut input)?.term = own,
        Ignored::NotAMember => {
            message_mut(&mut input)?.from = voter_other_than(&raft, &[own, sender])?;
        }
        Ignored::OldAcknowledgement { matched, .. } => {
            if matched == raft.log().last_index() {
                step_and_discard_output(&mut raft, Input::Propose(vec![proposal_of_size(0)]));
            }
            let index = matched.next();
            message_mut(&mut input)?.body = Body::Appended { index };
        }
        Ignored::OldRejection { matched, next, .. } => match &mut message_mut(&mut input)?.body {
            Body::AppendRejected(rejection) if raft.progress(sender)?.state == Replicate => {
                rejection.index = matched.next();
            }
            Body::AppendRejected(rejection) => rejection.index = next.prev(),
            _ => return None,
        },
        Ignored::NoCampaign { .. } => {
            if raft.role() == Role::Leader {
                raft = with_any_leader(&raft);
            }
            persist_and_apply(&mut raft);
            if raft.role() == Role::Follower {
                step_and_discard_output(&mut raft, Input::Campaign);
            }
            if matches!(raft.role(), Role::Follower | Role::Leader) {
                return None;
            }
            let in_pre = raft.role() == Role::PreCandidate;
            let response = message_mut(&mut input)?;
            response.term = raft.term();
            if let Body::VoteAnswer { pre, .. } = &mut response.body {
                *pre = in_pre;
            }
        }
        Ignored::NotAFollower => {
            raft = with_any_leader(&raft);
            message_mut(&mut input)?.term = raft.term();
        }
        Ignored::LeasesServeReads => {
            let config = Config {
                read_only: ReadOnly::Safe,
                ..*raft.config()
            };
            raft = with_any_leader(&restart_with(&raft, config, raft.configuration().clone()));
        }
        Ignored::NothingToForget => raft = with_any_leader(&raft),
        Ignored::WrittenInOldTerm { .. } | Ignored::WrittenButReplaced { .. } => {
            return make_stale_append_completion_match_log(raft, input, why);
        }
    }
    Some((raft, input))
}

fn make_stale_append_completion_match_log(
    raft: Raft,
    mut input: Input,
    why: Ignored,
) -> Option<Case> {
    let Input::AppendDone(done) = &mut input else {
        return None;
    };
    let log = raft.log();
    match why {
        Ignored::WrittenInOldTerm { own, .. } => done.term = own,
        Ignored::WrittenButReplaced {
            index, own_term, ..
        } if own_term.0 > 0 => done.last = Some((index, own_term)),
        _ => done.last = Some((log.last_index(), log.last_term())),
    }
    Some((raft, input))
}
