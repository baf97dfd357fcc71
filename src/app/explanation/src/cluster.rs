//! Explains the events that no request and no election accounts for.

use raft::Decision;
use session::{Position, Session};
use sim::Power;
use units::Micros;

use crate::{
    Answer, Explanation, Step,
    builder::{Builder, out_of_reach},
    recording::{Recording, SETTLING_TIME},
};

/// Explains why the cluster lost or regained its quorum.
pub(crate) fn explain_quorum(session: &Session, at: Position) -> Explanation {
    let (mut last, mut is_disputed, mut recording) = (0, false, Recording::default());
    recording.record(session, at.stamp.time, &mut |step, moment| {
        let rafts = || {
            step.world()
                .nodes()
                .filter(|node| node.power() == Power::Up)
                .filter_map(|node| Some(node.server()?.raft()))
        };
        let mut voters = rafts().map(|raft| raft.configuration().voters());
        let first = voters.next();
        is_disputed = voters.any(|other| Some(other) != first);
        if step.position() <= at {
            last = moment;
        }
        // A member that has just started knows the membership only once it has applied its log.
        step.position() < at || rafts().any(|raft| raft.log().applied() < raft.log().committed())
    });
    let mut builder = Builder::new(&recording);
    let Some(moment) = recording.moments.get(last) else {
        return builder.finish(Answer::Unknown, None);
    };
    builder.add_faults_in(last);
    if is_disputed {
        return builder.finish(Answer::MembershipDisputed, None);
    }
    let states = &moment.after;
    let voters = states.iter().filter(|state| state.is_voter).count();
    let running = (0..states.len())
        .filter(|member| states[*member].is_voter && states[*member].power == Power::Up);
    let group = running
        .map(|member| voters - out_of_reach(states, member).len())
        .max();
    builder.finish(
        Answer::Reach(group.unwrap_or(0), voters, voters / 2 + 1),
        None,
    )
}

pub(crate) fn explain_old_entry(session: &Session, name: &str, time: Micros) -> Explanation {
    let stretch = (time.since(SETTLING_TIME), time + SETTLING_TIME);
    let recording = Recording::of_stretches(session, vec![stretch], &mut |_, _| {});
    let (mut builder, mut answer) = (Builder::new(&recording), Answer::Unknown);
    for (at, leader, _, decision) in recording
        .decisions()
        .into_iter()
        .filter(|found| recording.name(found.1) == name)
    {
        match decision {
            Decision::CommitWaitsForOwnTerm { index, term, .. } if recording.time(at) <= time => {
                builder.member(at, leader, move |who| {
                    Step::DidNotCommit(who, index.0, term.0)
                });
                answer = Answer::OldEntryWaits(name.to_owned(), term.0);
            }
            Decision::Committed { to, .. } if answer != Answer::Unknown => {
                builder.member(at, leader, move |who| Step::CommittedUpTo(who, to.0));
                break;
            }
            _ => {}
        }
    }
    builder.finish(answer, None)
}
