//! Explains a watch event: the write that made it, and the member that sent it.

use etcd::api::{EventType, StreamResponse};
use session::{FactReplay, Session, model::EntryRequest};
use sim::facts::{Fact, Reply};
use units::MemberIndex;

use crate::{
    Answer, Explanation, Quoted, Step,
    builder::{Builder, unknown},
    call::reply_arrow,
    lock::is_queued_behind,
    recorder::Recorder,
    recording::Connection,
    write::{add_write, watch_response},
};

/// Returns the request that a step has applied as `revision`.
fn request_of_revision(fact: &Fact, revision: u64) -> Option<u64> {
    match fact {
        Fact::Applied {
            request,
            revision: made,
            ..
        } if *made == Some(revision) => Some(*request),
        _ => None,
    }
}

pub(crate) fn explain(
    session: &Session,
    connection: Connection,
    revision: u64,
    request: EntryRequest,
) -> Explanation {
    let own_response =
        |fact| watch_response(fact, revision).filter(|response| response.1 == connection);
    let applies = |replay: &FactReplay<'_>| {
        replay
            .facts
            .iter()
            .any(|fact| request_of_revision(fact, revision).is_some())
    };
    let find = |replay: &FactReplay<'_>| {
        let mut responses = replay
            .facts
            .iter()
            .filter_map(|fact| watch_response(fact, revision));
        responses
            .any(|response| response.1 == connection)
            .then(|| (replay.world().now(), applies(replay)))
    };
    let Some((sent, is_live)) = session.search_back(request.reported, &find).next() else {
        return unknown();
    };
    let mut recorder = Recorder::new(session, request.since.min(sent));
    if !is_live && request.since < sent {
        recorder.record_until(&mut |replay, _| applies(replay) || replay.world().now() >= sent);
        recorder.settle(sent);
        recorder.skip_to(sent, &mut |_, _| {});
    }
    recorder.record_through(sent, &mut |_, _| {});
    let recording = recorder.finish();
    let mut responses = recording
        .facts()
        .filter_map(|(at, fact)| Some((at, own_response(fact)?)));
    let Some((at, (member, _, reply))) = responses.find(|(at, _)| recording.time(*at) == sent)
    else {
        return unknown();
    };
    let (mut builder, who) = (Builder::new(&recording), MemberIndex(member));
    if let Some(request) = recording
        .facts()
        .find_map(|(_, fact)| request_of_revision(fact, revision))
    {
        add_write(&mut builder, request, Some(member));
    }
    builder
        .member(at, member, Step::ToldWatch(who, revision))
        .arrows([reply_arrow(&recording, (at, member), connection, reply)]);
    builder.add_leader_changes();
    let answer = match deleted_key(reply).filter(|key| is_queued_behind(session, connection, key)) {
        Some(key) => Answer::WaitEnded(Quoted::new(key), revision),
        None => Answer::WatchEvent(who, revision, is_live),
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
