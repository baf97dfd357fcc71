//! Explains the events that no request and no election accounts for.

use raft::Decision;
use session::{Position, Session};
use sim::Power;
use units::Micros;

use crate::{
    Answer, Explanation, Step,
    recording::{Recording, SETTLING_TIME},
    story::{Story, out_of_reach},
};

/// How long a member that has just started may take to apply the membership changes in its log.
const STARTUP_TIME: Micros = Micros::from_ms(500);

/// Explains why the cluster lost or regained its quorum.
pub(crate) fn explain_quorum(session: &Session, at: Position) -> Explanation {
    let (mut last, mut is_disputed, time) = (0, false, at.stamp.time);
    let recording = Recording::of_stretches(
        session,
        vec![(time, time + STARTUP_TIME)],
        &mut |step, moment| {
            let mut voters = step
                .world()
                .nodes()
                .filter_map(|node| Some(node.server()?.raft().configuration().voters()));
            let first = voters.next();
            is_disputed = voters.any(|other| Some(other) != first);
            if step.position() <= at {
                last = moment;
            }
        },
    );
    let mut story = Story::new(&recording);
    let Some(moment) = recording.moments.get(last) else {
        return story.finish(Answer::Unknown, None);
    };
    story.add_faults_in(last);
    if is_disputed {
        return story.finish(Answer::MembershipDisputed, None);
    }
    let states = &moment.after;
    let voters = states.iter().filter(|state| state.is_voter).count();
    let running = (0..states.len())
        .filter(|member| states[*member].is_voter && states[*member].power == Power::Up);
    let group = running
        .map(|member| voters - out_of_reach(states, member).len())
        .max();
    story.finish(
        Answer::Reach(group.unwrap_or(0), voters, voters / 2 + 1),
        None,
    )
}

pub(crate) fn explain_old_entry(session: &Session, name: &str, time: Micros) -> Explanation {
    let stretch = (time.since(SETTLING_TIME), time + SETTLING_TIME);
    let recording = Recording::of_stretches(session, vec![stretch], &mut |_, _| {});
    let (mut story, mut answer) = (Story::new(&recording), Answer::Unknown);
    for (at, leader, _, decision) in recording
        .decisions()
        .into_iter()
        .filter(|found| recording.name(found.1) == name)
    {
        match decision {
            Decision::CommitWaitsForOwnTerm { index, term, .. } if recording.time(at) <= time => {
                story.member(at, leader, move |who| {
                    Step::DidNotCommit(who, index.0, term.0)
                });
                answer = Answer::OldEntryWaits(name.to_owned(), term.0);
            }
            Decision::Committed { to, .. } if answer != Answer::Unknown => {
                story.member(at, leader, move |who| Step::CommittedUpTo(who, to.0));
                break;
            }
            _ => {}
        }
    }
    story.finish(answer, None)
}
