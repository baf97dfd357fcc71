//! Shows how a linearizable read learns that its member is up to date (`ReadIndex`).

use raft::{Body, Decision, ReadContext};
use units::{MemberIndex, MemberSet};

use crate::{
    Answer, Step,
    builder::Builder,
    recording::{MessageAt, raft_decision},
};

/// One request for a read index, which several reads can share.
#[derive(Clone, Copy)]
pub(crate) struct ReadRound {
    pub(crate) member: usize,
    pub(crate) context: ReadContext,
    /// The moment in which the read joined the round, and the first in which it was no longer part of it.
    pub(crate) start: usize,
    pub(crate) end: Option<usize>,
}

/// Adds the rows of a round. Returns the answer for a read that this round has allowed.
pub(crate) fn add_round(builder: &mut Builder<'_>, round: ReadRound) -> Option<Answer> {
    let recording = builder.recording;
    let is_own = |context: &ReadContext| *context == round.context;
    let asked = recording.sent(&|packet, message| {
        packet.from == round.member
            && matches!(&message.body, Body::ReadIndex { context } if is_own(context))
    });
    let told = recording.sent(&|packet, message| {
        packet.to == round.member
            && matches!(&message.body, Body::ReadIndexAnswer { context, .. } if is_own(context))
    });
    let (start, end) = match asked.first() {
        Some(sent) => {
            let step =
                Step::AskedForReadIndex(MemberIndex(round.member), MemberIndex(sent.packet.to));
            builder.message(*sent, step);
            (
                recording.delivery(sent.packet.id)?.0,
                told.first().map(|sent| sent.at.0),
            )
        }
        None => (round.start, round.end),
    };
    let mut heartbeats = recording.sent(&|_, message| {
        matches!(
            message.body,
            Body::Heartbeat {
                context: Some(_),
                ..
            }
        )
    });
    heartbeats.retain(|sent| sent.at.0 == start);
    if let Some(first) = heartbeats.first() {
        let arrows = recording.arrows(&heartbeats);
        builder
            .member(
                first.at,
                first.packet.from,
                Step::CheckedLeadership(MemberIndex(first.packet.from)),
            )
            .arrows(arrows);
    }
    if recording.facts_in(start).any(|(_, fact)| {
        matches!(
            raft_decision(fact),
            Some((_, _, Decision::ReadDropped { .. }))
        )
    }) {
        let member = asked.first().map_or(round.member, |sent| sent.packet.to);
        builder.member(
            (start, usize::MAX),
            member,
            Step::DroppedRead(MemberIndex(member)),
        );
    }
    let answer = add_confirmation(builder, end?, heartbeats.first())?;
    if let Some(sent) = told.first()
        && let Body::ReadIndexAnswer { index, .. } = sent.message.body
    {
        let step = Step::ToldReadIndex(
            MemberIndex(sent.packet.from),
            MemberIndex(round.member),
            index,
        );
        builder.message(*sent, step);
    }
    Some(answer)
}

/// Adds the decision in `moment` that allows reads, and the responses that led to it.
pub(crate) fn add_confirmation(
    builder: &mut Builder<'_>,
    moment: usize,
    heartbeat: Option<&MessageAt<'_>>,
) -> Option<Answer> {
    let recording = builder.recording;
    recording.facts_in(moment).find_map(|(at, fact)| match raft_decision(fact)? {
        (leader, cause, Decision::ReadConfirmed { acks, voters, .. }) => {
            let asked = heartbeat.and_then(|sent| match sent.message.body {
                Body::Heartbeat { context, .. } => context,
                _ => None,
            });
            let responses = recording.sent(&|packet, message| {
                matches!(message.body, Body::HeartbeatAnswer { context: Some(round) } if Some(round) == asked || Some(packet.id) == cause)
                    && packet.to == leader
                    && heartbeat.is_none_or(|sent| packet.id > sent.packet.id)
                    && recording.delivery(packet.id).is_some_and(|delivered| delivered < at)
            });
            for sent in responses {
                builder.message(sent, Step::StillFollowed(MemberSet::of(sent.packet.from)));
            }
            builder.member(at, leader, Step::ConfirmedLeadership(MemberIndex(leader), acks, voters));
            Some(Answer::ReadConfirmed(MemberIndex(leader), acks, voters))
        }
        (leader, _, Decision::ReadUnconfirmed { .. }) => {
            builder.member(at, leader, Step::SkippedCheck(MemberIndex(leader)));
            Some(Answer::ReadUnconfirmed(MemberIndex(leader)))
        }
        _ => None,
    })
}
