//! What clients heard on their watchers, for who looks on: it decides nothing.

use super::{
    Owner, World,
    stream::{Stream, Watch},
};
use etcd::{
    StreamKey,
    api::{StreamResponse, WatchCreateRequest, WatchResponse},
};
use units::{List, Micros};

/// Messages remembered of a watcher.
const HEARD_MAX: usize = 64;

/// A message about one watcher, as its client got it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heard {
    pub at: Micros,
    /// The store's revision in its header.
    pub revision: i64,
    pub what: Brought,
}

/// What a message brought.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Brought {
    /// The watcher was made, or made again at another member.
    Watcher,
    /// A batch of events, of these first and last revisions.
    Events { count: usize, first: i64, last: i64 },
    /// How far the member is.
    Progress,
}

/// All events that a client got on a watcher, and the messages that brought them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Got {
    pub events: usize,
    pub batches: usize,
}

/// A watcher as its client has it.
#[derive(Clone, Copy, Debug)]
pub struct Watching<'a> {
    /// The job that holds it.
    pub owner: Owner,
    /// Its stream's key at members.
    pub key: StreamKey,
    /// Place of the member; none while there is no connection.
    pub member: Option<usize>,
    /// Its id at that member, once it said so.
    pub served: Option<i64>,
    pub asked: &'a WatchCreateRequest,
    /// The revision that its client would go on from.
    pub next: i64,
    /// The store's revision when its member first knew it.
    pub began: Option<i64>,
    pub got: Got,
    /// What came lately, the newest last.
    pub heard: &'a List<Heard>,
}

impl World {
    /// All watchers of etcd's clients, in the order in which their streams were opened. Plain ones
    /// keep no count of what they got.
    pub fn watching(&self) -> impl Iterator<Item = Watching<'_>> {
        let streams = self
            .streams
            .iter()
            .filter(|(_, stream)| !stream.caller.plain);
        streams.flat_map(|(key, stream)| {
            stream.watches.iter().map(|watch| Watching {
                owner: stream.owner,
                key: *key,
                member: stream.at.map(|process| process.member),
                served: watch.served,
                asked: &watch.request,
                next: watch.next,
                began: watch.began,
                got: watch.got,
                heard: &watch.heard,
            })
        })
    }
}

impl Stream {
    /// Notes what a message brings, before it is taken in.
    pub(super) fn hear(&mut self, response: &StreamResponse, at: Micros) {
        let StreamResponse::Watch(response) = response else {
            return;
        };
        let whole = response.watch_id < 0;
        let about = |watch: &&mut Watch| match watch.served {
            None => response.created,
            Some(id) => !response.created && (whole || id == response.watch_id),
        };
        let most = if whole { usize::MAX } else { 1 };
        for watch in self.watches.iter_mut().filter(about).take(most) {
            let revision = response.header.map_or(0, |header| header.revision);
            watch.began.get_or_insert(revision);
            let what = brought(response);
            if let Brought::Events { count, .. } = what {
                watch.got.events += count;
                watch.got.batches += 1;
            }
            if watch.heard.len() == HEARD_MAX {
                watch.heard.pop_front();
            }
            watch.heard.push_back(Heard { at, revision, what });
        }
    }
}

fn brought(response: &WatchResponse) -> Brought {
    let revision = |event: &etcd::api::Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
    match (response.events.first(), response.events.last()) {
        _ if response.created => Brought::Watcher,
        (Some(first), Some(last)) => Brought::Events {
            count: response.events.len(),
            first: revision(first),
            last: revision(last),
        },
        _ => Brought::Progress,
    }
}
