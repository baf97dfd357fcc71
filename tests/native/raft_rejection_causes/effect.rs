//! Detects whether an operation that Raft had rejected takes effect after the rejection's cause is
//! removed.

use raft::{
    Body, ChangeRefusal, Decision, Ignored, Input, Message, ProposalRefusal, Raft, ReadWait, Role,
    TransferRefusal,
};
use units::NodeId;

use super::helpers::{message_mut, outgoing_messages};

fn is_change_applied(decision: &Decision) -> bool {
    matches!(decision, Decision::ChangeApplied { .. })
}

fn is_snapshot_taken(decision: &Decision) -> bool {
    matches!(decision, Decision::SnapshotTaken { .. })
}

/// Whether stepping `input` from the state `before` produced the effect that `reason` had blocked.
pub(super) fn blocked_effect_occurred(
    reason: &Decision,
    before: &Raft,
    input: &Input,
    after: (&Raft, &[Decision]),
) -> bool {
    let (raft, reasons) = after;
    let any = |predicate: fn(&Decision) -> bool| reasons.iter().any(predicate);
    match *reason {
        Decision::CampaignRefused { .. } => any(|decision| matches!(decision, Decision::Campaigns { .. })),
        Decision::VoteRefused { .. } => any(|decision| matches!(decision, Decision::VoteGranted { .. })),
        Decision::CampaignLost { .. } => {
            let counted =
                |decision: &Decision| matches!(decision, Decision::VoteCounted { granted: true, .. });
            any(counted) && !any(|decision| matches!(decision, Decision::CampaignLost { .. }))
        }
        Decision::AppendRejected { .. } | Decision::AppendIsOld { .. } => {
            any(|decision| matches!(decision, Decision::AppendAccepted { .. }))
        }
        Decision::CommitWaitsForQuorum { committed, .. } => raft.log().committed() > committed,
        Decision::CommitWaitsForOwnTerm { index, own, .. } => {
            raft.log().committed() > index && raft.log().term(raft.log().committed()) == Some(own)
        }
        Decision::SnapshotRefused { .. } => any(is_snapshot_taken),
        Decision::QuorumLost { .. } => {
            raft.role() == Role::Leader && any(|decision| matches!(decision, Decision::LeaseKept { .. }))
        }
        Decision::ProposalDropped { why, .. } => match why {
            ProposalRefusal::NoLeader | ProposalRefusal::ForwardingOff { .. } => {
                any(|decision| matches!(decision, Decision::ProposalForwarded { .. }))
            }
            ProposalRefusal::NotAMember
            | ProposalRefusal::TransferRuns { .. }
            | ProposalRefusal::TooMuchUncommitted { .. } => {
                raft.log().last_index() > before.log().last_index()
            }
        },
        Decision::ChangeRefused { why, .. } => {
            let leaves = matches!(why, ChangeRefusal::NotJoint { .. });
            any(|decision| matches!(decision, Decision::ChangeProposed { .. }))
                && !(leaves
                    && any(|decision| matches!(decision, Decision::ChangeProposed { leaves: true, .. })))
        }
        Decision::ChangeInvalid { .. } => any(is_change_applied),
        Decision::ReadWaits { why } => read_made_progress(why, raft, reasons),
        Decision::ReadDropped { .. } => any(|decision| matches!(decision, Decision::ReadForwarded { .. })),
        Decision::TransferRefused { why, .. } => match why {
            TransferRefusal::NoLeader => {
                let is_transfer_request = |message: &Message| message.body == Body::TransferLeader;
                outgoing_messages(raft).iter().any(is_transfer_request)
            }
            _ => any(|decision| matches!(decision, Decision::TransferStarted { .. })),
        },
        Decision::TransferAborted { to, .. } => raft.transferee() == to,
        Decision::SnapshotHeldBack { peer, .. } => reasons.iter().any(
            |decision| matches!(decision, Decision::PeerNeedsSnapshot { peer: to, .. } if *to == peer),
        ),
        Decision::WindowFull {
            peer, appends_max, ..
        } => raft.progress(peer).is_some_and(|progress| {
            let inflight = u32::try_from(progress.inflight.len());
            !progress.is_paused() && inflight.is_ok_and(|count| count < appends_max)
        }),
        Decision::MessageIgnored { from, why } => {
            message_took_effect((from, why), before, &mut input.clone(), after)
        }
        _ => false,
    }
}

/// Whether a read that was waiting for the reason `why` has now completed or moved on to its next
/// wait.
fn read_made_progress(why: ReadWait, raft: &Raft, reasons: &[Decision]) -> bool {
    let mut reasons = reasons.iter();
    match why {
        ReadWait::OwnTermCommit { .. } => reasons.any(|reason| {
            let queued = |why: &ReadWait| matches!(why, ReadWait::Quorum { .. });
            matches!(
                reason,
                Decision::ReadUnconfirmed { .. } | Decision::ReadConfirmed { .. }
            ) || matches!(reason, Decision::ReadWaits { why } if queued(why))
        }),
        ReadWait::Quorum { .. } => {
            reasons.any(|reason| matches!(reason, Decision::ReadConfirmed { .. }))
        }
        ReadWait::Apply { .. } => {
            let mut raft = raft.clone();
            let _output = raft.step(Input::Persisted);
            let reads = raft.ready().unwrap_or_default().reads;
            reads
                .last()
                .is_some_and(|state| state.index <= raft.log().applied())
        }
    }
}

/// Whether a previously ignored message had its intended effect.
fn message_took_effect(
    (from, why): (NodeId, Ignored),
    before: &Raft,
    input: &mut Input,
    (raft, reasons): (&Raft, &[Decision]),
) -> bool {
    let mut decisions = reasons.iter();
    let ignored = reasons
        .iter()
        .any(|reason| matches!(reason, Decision::MessageIgnored { .. }));
    match why {
        Ignored::OldTerm { .. } => match message_mut(input) {
            Some(message) if message.is_from_leader() && before.role() != Role::Leader => {
                raft.leader() == message.from && raft.election_elapsed() == 0
            }
            Some(message) if matches!(message.body, Body::Vote { .. }) => {
                decisions.any(|decision| matches!(decision, Decision::VoteGranted { .. }))
            }
            _ => !ignored,
        },
        Ignored::NotAMember => !ignored,
        Ignored::OldAcknowledgement { matched, .. } => raft
            .progress(from)
            .is_some_and(|progress| progress.matched > matched),
        Ignored::OldRejection { .. } => {
            decisions.any(|decision| matches!(decision, Decision::PeerProbed { .. }))
        }
        Ignored::NoCampaign { .. } => {
            decisions.any(|decision| matches!(decision, Decision::VoteCounted { .. }))
        }
        Ignored::NotAFollower => {
            decisions.any(|decision| matches!(decision, Decision::Campaigns { .. }))
        }
        Ignored::LeasesServeReads | Ignored::NothingToForget => {
            decisions.any(|decision| matches!(decision, Decision::LeaderForgotten { .. }))
        }
        Ignored::WrittenInOldTerm { index, .. } => raft.log().stable() >= index,
        Ignored::WrittenButReplaced { .. } => !ignored && raft.log().stable().0 > 0,
    }
}
