//! A sample of every kind of decision, which is a record of what Raft or the etcd server did and
//! why. The fields have distinct numbers, so that tests can find each one in the text that explains
//! the decision.

use raft::{
    CampaignRefusal as Campaign, ChangeError, ChangeRefusal as Change, Ignored,
    ProposalRefusal as Proposal, ReadWait, SnapshotRefusal, TransferAbort as Abort,
    TransferRefusal as Transfer, VoteRefusal,
};
use sim::Decision;
use units::{Index, LeaseId, Micros, NodeId, Term};

pub(super) const TERM: Term = Term(41);
const OWN_TERM: Term = Term(43);
pub(super) const INDEX_A: Index = Index(501);
const INDEX_B: Index = Index(502);
const INDEX_C: Index = Index(503);
pub(super) const NODE_A: NodeId = NodeId(7);
const NODE_B: NodeId = NodeId(8);

pub(super) fn names() -> units::Names {
    let members = [NODE_A, NODE_B].map(|id| (id, format!("infra{}", id.0)));
    units::Names {
        members: members.into(),
        leases: Vec::new(),
    }
}

fn vote_granted() -> raft::Decision {
    raft::Decision::VoteGranted {
        to: NODE_A,
        term: TERM,
        pre: true,
        again: false,
        candidate: (Term(44), INDEX_A),
        own: (OWN_TERM, INDEX_B),
    }
}

fn election_decisions() -> Vec<raft::Decision> {
    let (term, pre, transfer, to) = (TERM, true, true, NODE_A);
    let refused = |why| raft::Decision::CampaignRefused { why };
    let vote = |why| raft::Decision::VoteRefused { to, term, pre, why };
    let (elapsed, timeout) = (11, 13);
    vec![
        raft::Decision::ElectionTimeout { elapsed, timeout },
        raft::Decision::Campaigns {
            term,
            pre,
            transfer,
        },
        refused(Campaign::Leads { term }),
        refused(Campaign::NotAVoter { learner: true }),
        refused(Campaign::SnapshotPending { index: INDEX_A }),
        refused(Campaign::ChangeUnapplied {
            index: INDEX_A,
            applied: INDEX_B,
            committed: INDEX_C,
        }),
        vote_granted(),
        vote(VoteRefusal::LeaderAlive {
            leader: NODE_B,
            elapsed,
            timeout,
        }),
        vote(VoteRefusal::AlreadyVoted {
            vote: NODE_B,
            leader: NodeId::NONE,
        }),
        vote(VoteRefusal::AlreadyVoted {
            vote: NodeId::NONE,
            leader: NODE_B,
        }),
        vote(VoteRefusal::StaleLog {
            candidate: (Term(38), INDEX_A),
            own: (OWN_TERM, INDEX_B),
        }),
        vote(VoteRefusal::OldTerm {
            term: Term(38),
            own: OWN_TERM,
        }),
        raft::Decision::VoteCounted {
            from: NODE_A,
            granted: true,
            yes: 21,
            no: 22,
            voters: 25,
        },
        raft::Decision::Elected {
            term,
            votes: 23,
            voters: 25,
        },
        raft::Decision::CampaignLost {
            term,
            refusals: 23,
            voters: 25,
        },
        raft::Decision::HigherTerm {
            from: NODE_A,
            old: TERM,
            new: OWN_TERM,
        },
        raft::Decision::LeaderForgotten { leader: NODE_A },
    ]
}

fn replication_decisions() -> Vec<raft::Decision> {
    let (index, term, own, prev_index) = (INDEX_A, TERM, OWN_TERM, INDEX_A);
    let snapshot = |why| raft::Decision::SnapshotRefused { index, why };
    vec![
        raft::Decision::AppendAccepted {
            from: NODE_A,
            prev_index,
            entries: 29,
        },
        raft::Decision::AppendRejected {
            prev_index,
            prev_term: term,
            own_term: own,
        },
        raft::Decision::AppendIsOld {
            prev_index,
            committed: INDEX_B,
        },
        raft::Decision::LogTruncated {
            index,
            own_term: own,
            new_term: term,
        },
        raft::Decision::Committed {
            from: INDEX_A,
            to: INDEX_B,
        },
        raft::Decision::CommitWaitsForQuorum {
            held: INDEX_A,
            committed: INDEX_B,
        },
        raft::Decision::CommitWaitsForOwnTerm { index, term, own },
        raft::Decision::SnapshotTaken { index, term },
        snapshot(SnapshotRefusal::Old { committed: INDEX_B }),
        snapshot(SnapshotRefusal::InLog { term }),
        snapshot(SnapshotRefusal::NotAMember { members: 9 }),
        raft::Decision::LeaseKept {
            active: 22,
            voters: 25,
        },
        raft::Decision::QuorumLost {
            active: 22,
            voters: 25,
        },
        raft::Decision::SteppedDown {
            term,
            learner: true,
        },
    ]
}

fn proposal_decisions() -> Vec<raft::Decision> {
    let (index, term) = (INDEX_A, TERM);
    let dropped = |why| raft::Decision::ProposalDropped { term, why };
    let refused = |why| raft::Decision::ChangeRefused { index, why };
    let mut all = vec![
        raft::Decision::ProposalForwarded {
            to: NODE_A,
            entries: 29,
        },
        dropped(Proposal::NoLeader),
        dropped(Proposal::ForwardingOff { leader: NODE_A }),
        dropped(Proposal::NotAMember),
        dropped(Proposal::TransferRuns { to: NODE_A }),
        dropped(Proposal::TooMuchUncommitted {
            uncommitted: 1_001,
            proposed: 1_002,
            max: 1_003,
        }),
        raft::Decision::ChangeProposed {
            index,
            leaves: true,
        },
        refused(Change::Unapplied {
            pending: INDEX_B,
            applied: INDEX_C,
        }),
        refused(Change::Joint { outgoing: 23 }),
        refused(Change::NotJoint { changes: 23 }),
        raft::Decision::ChangeApplied {
            voters: 25,
            outgoing: 23,
            learners: 21,
        },
        raft::Decision::AutoLeave {
            applied: INDEX_A,
            pending: INDEX_B,
        },
    ];
    let errors = [
        ChangeError::AlreadyJoint,
        ChangeError::NotJoint,
        ChangeError::SimpleInJoint,
        ChangeError::NoVoters,
        ChangeError::RemovedAllVoters,
        ChangeError::ManyVoters,
    ];
    all.extend(errors.map(|why| raft::Decision::ChangeInvalid { why }));
    all
}

fn read_and_transfer_decisions() -> Vec<raft::Decision> {
    let (index, term, to, matched) = (INDEX_A, TERM, NODE_A, INDEX_A);
    let (elapsed, timeout) = (11, 13);
    let waits = |why| raft::Decision::ReadWaits { why };
    let refused = |why| raft::Decision::TransferRefused { to, why };
    let aborted = |why| raft::Decision::TransferAborted { to, why };
    vec![
        waits(ReadWait::OwnTermCommit {
            committed: INDEX_A,
            term,
            own: OWN_TERM,
        }),
        waits(ReadWait::Quorum {
            index,
            acks: 22,
            voters: 25,
        }),
        waits(ReadWait::Apply {
            index,
            applied: INDEX_B,
        }),
        raft::Decision::ReadConfirmed {
            index,
            acks: 22,
            voters: 25,
        },
        raft::Decision::ReadUnconfirmed {
            index,
            elapsed,
            timeout,
        },
        raft::Decision::ReadForwarded { to },
        raft::Decision::ReadDropped { term },
        raft::Decision::TransferStarted {
            to,
            matched,
            last: INDEX_B,
        },
        raft::Decision::TransferReady { to, matched },
        refused(Transfer::Learner),
        refused(Transfer::Running { elapsed }),
        refused(Transfer::Leads { term }),
        refused(Transfer::NotAMember),
        refused(Transfer::NoLeader),
        aborted(Abort::TimedOut { elapsed, timeout }),
        aborted(Abort::Replaced { by: NODE_B }),
        aborted(Abort::NotAVoter),
        aborted(Abort::NotLeader { term }),
    ]
}

fn peer_decisions() -> Vec<raft::Decision> {
    let (peer, matched, next, first, snapshot) = (NODE_A, INDEX_A, INDEX_B, INDEX_C, Index(504));
    let ignored = |why| raft::Decision::MessageIgnored { from: NODE_A, why };
    vec![
        raft::Decision::PeerProbed {
            peer,
            matched,
            next,
        },
        raft::Decision::PeerReplicates { peer, matched },
        raft::Decision::PeerNeedsSnapshot {
            peer,
            next,
            first,
            snapshot,
        },
        raft::Decision::SnapshotHeldBack { peer, next, first },
        raft::Decision::SnapshotReported {
            peer,
            snapshot,
            arrived: true,
        },
        raft::Decision::WindowFull {
            peer,
            appends: 61,
            bytes: 62,
            appends_max: 63,
            bytes_max: 64,
        },
        ignored(Ignored::OldTerm {
            term: TERM,
            own: OWN_TERM,
        }),
        ignored(Ignored::NotAMember),
        ignored(Ignored::OldAcknowledgement {
            index: INDEX_A,
            matched: INDEX_B,
        }),
        ignored(Ignored::OldRejection {
            index: INDEX_A,
            matched: INDEX_B,
            next: INDEX_C,
        }),
        ignored(Ignored::NoCampaign { pre: true }),
        ignored(Ignored::NotAFollower),
        ignored(Ignored::LeasesServeReads),
        ignored(Ignored::NothingToForget),
        ignored(Ignored::WrittenInOldTerm {
            term: TERM,
            own: OWN_TERM,
            index: INDEX_A,
        }),
        ignored(Ignored::WrittenButReplaced {
            index: INDEX_A,
            term: TERM,
            own_term: OWN_TERM,
        }),
    ]
}

fn server_decisions() -> Vec<etcd::Decision> {
    let patience = Micros::from_ms(7_013);
    vec![
        etcd::Decision::TooManyRequests {
            committed: INDEX_A,
            applied: INDEX_B,
            max: 5_001,
        },
        etcd::Decision::RequestTooLarge { max: 5_001 },
        etcd::Decision::NoSpace {
            size: 94_208,
            cost: 70_259,
            quota: 100_001,
        },
        etcd::Decision::WaitsForLeader { patience },
        etcd::Decision::GivesUp {
            waited: Micros::from_ms(7_017),
            patience,
            blocked: true,
        },
        etcd::Decision::LearnerRefuses,
        etcd::Decision::WatchesEnd {
            streams: 29,
            leaderless: Micros::from_ms(3_017),
            patience,
        },
        etcd::Decision::LeasesExtended {
            leases: 29,
            extension: Micros::from_ms(1_017),
        },
        etcd::Decision::LeaseExpired {
            lease: LeaseId(0x77),
            ttl: 61,
            overdue: Micros::from_ms(217),
        },
        etcd::Decision::TooFewStarted {
            started: 22,
            voters: 25,
        },
        etcd::Decision::TooFewHealthy {
            healthy: 22,
            voters: 25,
            needed: 24,
        },
        etcd::Decision::LearnerLags {
            matched: INDEX_A,
            own: INDEX_B,
        },
    ]
}

/// Returns a sample of every `Decision` variant (a record of what Raft or the etcd server did and
/// why), with most boolean fields set to `true`.
pub(super) fn sample_decisions() -> Vec<Decision> {
    let raft = [
        election_decisions(),
        replication_decisions(),
        proposal_decisions(),
        read_and_transfer_decisions(),
        peer_decisions(),
    ];
    let raft = raft.concat().into_iter().map(Decision::Raft);
    raft.chain(server_decisions().into_iter().map(Decision::Server))
        .collect()
}
