//! Explains a watch event: the write that made it, and the member that sent it.

use etcd::api::{EventType, StreamResponse};
use session::Session;
use sim::facts::{Fact, Reply};
use units::Micros;

use crate::{
    Answer, Explanation, Lane, Step,
    builder::Builder,
    call::reply_arrow,
    lock::is_queued_behind,
    recording::{Connection, Recording},
    sentences::quote,
    write::{add_write, watch_responses},
};

/// How much is replayed after the write began, and around the event's arrival.
const STRETCH: Micros = Micros::from_secs(1);

/// `since` is when a member received the write, and `heard` is when the event's console entry began.
pub(crate) fn explain(
    session: &Session,
    connection: Connection,
    revision: u64,
    (since, heard): (Micros, Micros),
) -> Explanation {
    let stretches = vec![
        (since, since + STRETCH),
        (heard.since(STRETCH), heard + STRETCH),
    ];
    let recording = Recording::of_stretches(session, stretches, &mut |_, _| {});
    let mut builder = Builder::new(&recording);
    let responses = watch_responses(&recording, revision);
    let Some(&(at, member, _, reply)) = responses.iter().find(|response| response.2 == connection)
    else {
        return builder.finish(Answer::Unknown, None);
    };
    let applied = recording.facts().find_map(|(applied_at, fact)| match fact {
        Fact::Applied {
            member: applier,
            request,
            revision: made,
            ..
        } if *made == Some(revision) && *applier == member => Some((applied_at, *request)),
        _ => None,
    });
    if let Some((_, request)) = applied {
        add_write(&mut builder, request, member);
    }
    let name = recording.name(member);
    let arrow = reply_arrow(&recording, (at, member), connection, reply);
    builder
        .other(
            at,
            Some(Lane::Member(member)),
            Step::ToldWatch(name.clone(), revision),
        )
        .arrows([arrow]);
    builder.add_leader_changes();
    let is_live = applied.is_some_and(|(applied_at, _)| applied_at.0 == at.0);
    let answer = match deleted_key(reply).filter(|key| is_queued_behind(session, connection, key)) {
        Some(key) => Answer::WaitEnded(quote(key), revision),
        None => Answer::WatchEvent(name, revision, is_live),
    };
    builder.finish(answer, None)
}

fn deleted_key(reply: &Reply) -> Option<&[u8]> {
    let Reply::Stream(StreamResponse::Watch(watch)) = reply else {
        return None;
    };
    let deletion = watch
        .events
        .first()
        .filter(|event| event.r#type() == EventType::Delete)?;
    Some(&deletion.kv.as_ref()?.key)
}
