//! Narrates what the cluster did and why, for puzzles and the playground. Every reason comes from a
//! decision that the engine recorded when it was made.

mod elections;
mod event;

pub use event::Event;

use crate::{Session, analysis::newest_state};
use etcd::api::Request;
use forms::ClientRequest;
use sim::{Owner, Trail};
use units::{Arrange as _, Micros};

/// The number of recent requests that are narrated.
const MAX_REQUESTS: usize = 64;
const MAX_REQUEST_CHARS: usize = 40;

/// Returns the events at or after `since`, oldest first. A failed election that repeats is listed once.
pub fn narrate(session: &Session, since: Micros) -> Vec<(Micros, Event)> {
    let mut events = elections::narrate(session, since);
    for trail in session.world().trails().take(MAX_REQUESTS) {
        let applied = trail.applied.filter(|at| *at >= since);
        events.extend(applied.and_then(|at| Some((at, describe_commit(session, trail)?))));
        for dropped in session
            .world()
            .dropped_entries_of_request(trail.request)
            .filter(|dropped| dropped.at >= since)
        {
            let member = member_names(session, [dropped.member]);
            let event = describe_request(session, trail).map(|write| match dropped.by {
                Some(by) => Event::Discarded(member, write, member_names(session, [by.leader])),
                None => Event::LostInCrash(member, write),
            });
            events.extend(event.map(|event| (dropped.at, event)));
        }
    }
    events.arrange_by_key(|(at, _)| *at);
    events
}

fn describe_commit(session: &Session, trail: &Trail) -> Option<Event> {
    if trail.owner == Owner::UNTRACED {
        let changes = newest_state(&session.scene)?
            .store
            .changes_in_revision_range(trail.revision?..=trail.revision?);
        let keys: Vec<_> = changes
            .take(MAX_REQUEST_CHARS)
            .map(|change| String::from_utf8_lossy(change.key()).into_owned())
            .collect();
        return (!keys.is_empty()).then(|| Event::LeaseExpired(shorten(&keys.join(", "))));
    }
    let write = describe_request(session, trail).filter(|_| trail.revision.is_some())?;
    match trail.answered {
        Some(_) => Some(Event::Committed(write)),
        None => (!session.world().is_call_pending(trail.owner, trail.call))
            .then_some(Event::CommittedLate(write)),
    }
}

/// Names a client's write by its command and key.
pub(super) fn describe_request(session: &Session, trail: &Trail) -> Option<String> {
    let (verb, key): (_, &[u8]) = match &session
        .scene
        .exchanges
        .get(&(trail.owner.0, trail.call))?
        .request
    {
        ClientRequest::Call(Request::Put(put)) => ("put ", &put.key),
        ClientRequest::Call(Request::DeleteRange(range)) => ("del ", &range.key),
        ClientRequest::Call(Request::Txn(_)) => ("txn", &[]),
        _ => return None,
    };
    Some(shorten(&format!("{verb}{}", String::from_utf8_lossy(key))))
}

fn shorten(text: &str) -> String {
    let ellipsis = text.chars().nth(MAX_REQUEST_CHARS).map(|_| '…');
    text.chars()
        .take(MAX_REQUEST_CHARS)
        .chain(ellipsis)
        .filter(|ch| *ch != '`')
        .collect()
}

pub(super) fn member_names(session: &Session, members: impl IntoIterator<Item = usize>) -> String {
    let names: Vec<_> = members
        .into_iter()
        .filter_map(|member| Some(session.world().node(member)?.identity().name.as_str()))
        .collect();
    names.join(", ")
}
