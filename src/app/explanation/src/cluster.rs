//! Explains the events that no request and no election accounts for.

use raft::Decision;
use session::{FactReplay, Position, Session};
use sim::{DecisionId, Power};
use units::MemberIndex;

use crate::{
    Answer, Explanation, Step,
    builder::{Builder, unknown},
    faults::within_reach,
    recorder::{Recorder, replay_decision},
    recording::raft_decision,
};

/// Explains why the cluster lost or regained its quorum.
pub(crate) fn explain_quorum(session: &Session, at: Position) -> Explanation {
    let mut recorder = Recorder::new(session, at.stamp.time);
    if !recorder.record_until(&mut |replay, _| replay.position() >= at) {
        return unknown();
    }
    let last = recorder.moment();
    let is_caught_up = |node: &sim::Node| {
        let server = node.server().filter(|_| node.power() == Power::Up);
        server.is_none_or(|server| {
            server.state().consistent_index() >= server.raft().log().committed()
        })
    };
    if !recorder.replay().world().nodes().all(is_caught_up) {
        recorder.record_until(&mut |replay, _| replay.world().nodes().all(is_caught_up));
    }
    let recording = recorder.finish();
    let (mut builder, states) = (Builder::new(&recording), &recording.moments[last].after);
    builder.add_faults_in(last, false);
    let running = || {
        (0..states.len()).filter(|member| {
            states[*member].power == Power::Up
                && states[*member].is_voter
                && states[*member].voters.contains(*member)
        })
    };
    // A member that starts applies its log, which can change the list of members.
    let settled = &recording.moments[recording.moments.len() - 1].after;
    let best = running().max_by_key(|member| within_reach(states, *member).len());
    let answer = match best {
        None => Answer::NobodyRuns,
        Some(best) if running().any(|other| settled[other].voters != settled[best].voters) => {
            Answer::MembershipDisputed
        }
        Some(best) => Answer::Reach(within_reach(states, best).len(), states[best].voters.len()),
    };
    builder.finish(answer, None)
}

/// Explains why a leader did not count the copies of an older entry, and shows when it committed that after all.
pub(crate) fn explain_old_entry(session: &Session, decision: DecisionId) -> Explanation {
    let Some((_, leader, _, Decision::CommitWaitsForOwnTerm { index, term, own })) =
        replay_decision(session, decision)
    else {
        return unknown();
    };
    let is_settled = |replay: &FactReplay<'_>| {
        let raft = replay
            .world()
            .node(leader)
            .and_then(sim::Node::server)
            .map(etcd::Server::raft);
        raft.is_none_or(|raft| {
            raft.term() > own || raft.leader() != raft.id() || raft.log().committed() >= index
        })
    };
    let (mut recorder, mut has_begun) = (Recorder::new(session, decision.at), false);
    recorder.record_until(&mut |replay, _| {
        let mut decisions = replay.facts.iter().filter_map(raft_decision);
        has_begun |= decisions.any(|found| {
            found.0 == leader && matches!(found.2, Decision::CommitWaitsForOwnTerm { .. })
        });
        has_begun && is_settled(replay)
    });
    let recording = recorder.finish();
    let (mut builder, who) = (Builder::new(&recording), MemberIndex(leader));
    if let Some(at) = recording.place_of(decision) {
        builder.member(at, leader, Step::DidNotCommit(who, index, term));
    }
    let mut commits = recording.commits();
    if let Some((at, _)) =
        commits.find(|(_, commit)| (commit.leader, commit.entry_term) == (leader, own))
    {
        builder.member(at, leader, Step::CommittedWithOwn(who, index, own));
    }
    builder.finish(Answer::OldEntryWaits(who, term), None)
}
