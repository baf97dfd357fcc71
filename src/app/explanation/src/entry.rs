//! Explains a log entry: a client's call, the expiry of a lease, or another write of the leader's own.

use session::{FactReplay, Session, model::EntryRequest};
use sim::{
    Owner,
    facts::{ClientFact, Fact},
};
use units::Index;

use crate::{
    Answer, Explanation,
    builder::{Builder, unknown},
    call, expiry,
    recorder::Recorder,
    recording::client_fact,
    write::add_write,
};

/// Returns the request of the entry at `index`, if the step has applied that.
fn applied_request(facts: &[Fact], index: Index) -> Option<u64> {
    facts.iter().find_map(|fact| match fact {
        Fact::Applied {
            request,
            index: own,
            ..
        } if *own == index => Some(*request),
        _ => None,
    })
}

pub(crate) fn explain(session: &Session, index: Index, request: EntryRequest) -> Explanation {
    let mut trails = session.world().trails();
    let trail = trails.find(|trail| {
        trail.named == request.since && trail.entry.is_none_or(|entry| entry.1 == index)
    });
    match trail {
        Some(trail) if trail.owner == Owner::UNTRACED => expiry::explain(session, trail),
        Some(trail) => {
            let connection = (trail.owner, trail.call);
            let find = |replay: &FactReplay<'_>| {
                let mut facts = replay
                    .facts
                    .iter()
                    .filter_map(|fact| client_fact(fact, connection));
                facts
                    .any(|(_, what)| matches!(what, ClientFact::Sent(_)))
                    .then(|| replay.world().now())
            };
            let since = session
                .search_back(trail.named, &find)
                .next()
                .unwrap_or(trail.named);
            call::explain(session, connection, EntryRequest { since, ..request })
        }
        None => explain_untraced(session, index, request),
    }
}

/// Explains an entry such as an automatic compaction, from the moment at which the leader appended it.
fn explain_untraced(session: &Session, index: Index, request: EntryRequest) -> Explanation {
    let find = |replay: &FactReplay<'_>| {
        let is_append = |fact: &Fact| {
            matches!(fact, Fact::Logged { member, entries }
                if replay.world().leader() == Some(*member) && entries.iter().any(|entry| entry.index == index))
        };
        replay
            .facts
            .iter()
            .any(is_append)
            .then(|| replay.world().now())
    };
    let Some(start) = session.search_back(request.reported, &find).next() else {
        return unknown();
    };
    let (mut recorder, mut applied) = (Recorder::new(session, start), None);
    recorder.record_until(&mut |replay, _| {
        applied = applied_request(&replay.facts, index);
        applied.is_some()
    });
    let recording = recorder.finish();
    let (mut builder, Some(request)) = (Builder::new(&recording), applied) else {
        return unknown();
    };
    if request != 0 {
        add_write(&mut builder, request, None);
    }
    builder.finish(Answer::EntryApplied(index), None)
}
