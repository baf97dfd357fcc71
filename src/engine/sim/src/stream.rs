//! Clients' streams: watches that go on at another member where they were, and keep-alives.
//!
//! The client numbers watchers for its job once; a member that takes over a broken stream numbers
//! them anew, and the job must not notice (`clientv3/watch.go`, `serveSubstream`).

use std::collections::VecDeque;

use super::{
    Caller, Notice, Owner, World,
    agenda::{Event, Process},
    client::connect_pause,
    heard::{Got, Heard},
};
use etcd::{
    Manner, StreamKey,
    api::{Error, StreamRequest, StreamResponse, WatchCreateRequest, WatchResponse},
};
use units::{List, Micros};

/// One watcher as its client sees it.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    pub(super) request: WatchCreateRequest,
    /// The id that the job knows; `None` until it was told of the creation.
    known: Option<i64>,
    /// The id at the member now; `None` until it answered.
    pub(super) served: Option<i64>,
    /// The revision to go on from.
    pub(super) next: i64,
    /// The store's revision when a member first knew it.
    pub(super) began: Option<i64>,
    pub(super) got: Got,
    /// What was heard of it lately.
    pub(super) heard: List<Heard>,
}

impl Watch {
    /// Takes in how far its member is: `after` that it goes on, or, as 3.5's client, from there.
    fn notice(&mut self, revision: i64, after: bool) {
        self.next = revision + i64::from(after);
    }
}

/// A stream under way.
#[derive(Clone, Debug)]
pub(super) struct Stream {
    pub(super) owner: Owner,
    number: u32,
    endpoints: Vec<String>,
    pub(super) caller: Caller,
    pub(super) at: Option<Process>,
    pub(super) connection: u32,
    pub(super) refused: u32,
    /// Order is kept in both directions.
    pub(super) last_up: Micros,
    pub(super) last_down: Micros,
    pub(super) watches: Vec<Watch>,
    /// Keep-alives that were not answered, and what could not be sent yet.
    unanswered: VecDeque<StreamRequest>,
}

/// Requests that a stream without a connection keeps.
const UNANSWERED_MAX: usize = 64;

/// Where a stream is connected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StreamPlace {
    /// The job that holds it.
    pub owner: Owner,
    /// The job's own number of it.
    pub number: u32,
    /// The stream's key at members.
    pub key: StreamKey,
    /// Place of the member; `None` while there is no connection.
    pub member: Option<usize>,
    pub watchers: usize,
}

impl World {
    /// Opens a stream and sends its first message. Answers are [`Notice::Message`]s.
    pub fn open(&mut self, key: (Owner, u32), endpoints: Vec<String>, first: StreamRequest) {
        self.open_as(key, endpoints, first, Caller::default());
    }

    /// The same for someone in particular.
    pub fn open_as(
        &mut self,
        (owner, number): (Owner, u32),
        endpoints: Vec<String>,
        first: StreamRequest,
        caller: Caller,
    ) {
        let key = StreamKey(self.next_key());
        self.note_client(owner, &caller, &endpoints);
        let mut stream = Stream {
            owner,
            number,
            endpoints,
            caller,
            at: None,
            connection: 0,
            refused: 0,
            last_up: self.now,
            last_down: self.now,
            watches: Vec::new(),
            unanswered: VecDeque::new(),
        };
        stream.remember(&first);
        self.streams.insert(key, stream);
        self.connect(key);
    }

    /// Sends one more message up a stream; one that is closed takes nothing.
    pub fn send(&mut self, owner: Owner, number: u32, request: StreamRequest) {
        let Some(key) = self.stream_key(owner, number) else {
            return;
        };
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        let request = stream.to_served(request);
        stream.remember(&request);
        if stream.at.is_some() {
            self.send_up(key, request);
        }
    }

    /// Closes a stream.
    pub fn close(&mut self, owner: Owner, number: u32) {
        if let Some(key) = self.stream_key(owner, number) {
            self.close_stream(key);
        }
    }

    /// All open streams, in the order they were opened.
    pub fn streams(&self) -> impl Iterator<Item = StreamPlace> {
        self.streams.iter().map(|(key, stream)| StreamPlace {
            owner: stream.owner,
            number: stream.number,
            key: *key,
            member: stream.at.map(|process| process.member),
            watchers: stream.watches.len(),
        })
    }

    pub(super) fn stream_key(&self, owner: Owner, number: u32) -> Option<StreamKey> {
        let is = |stream: &Stream| stream.owner == owner && stream.number == number;
        self.streams
            .iter()
            .find(|(_, stream)| is(stream))
            .map(|(key, _)| *key)
    }

    pub(super) fn close_stream(&mut self, key: StreamKey) {
        let Some(stream) = self.streams.remove(&key) else {
            return;
        };
        if let Some(to) = stream.at {
            let delay = self.config.delays.client_link.draw(&mut self.rng);
            let at = (self.now + delay).max(stream.last_up);
            self.agenda.plan(at, Event::StreamGone { stream: key, to });
        }
    }

    /// Connects a stream to whoever is reachable and tells all it knows; else tries later.
    fn connect(&mut self, key: StreamKey) {
        let Some(stream) = self.streams.get(&key) else {
            return;
        };
        let plain = stream.caller.plain;
        let client = stream.caller.keeps(stream.owner);
        let to = if plain {
            self.connect_plain(&stream.caller, &stream.endpoints)
        } else {
            self.reach(client, &stream.caller, &stream.endpoints, 0)
        };
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        stream.connection += 1;
        stream.at = to;
        if to.is_none() && plain {
            let connection = stream.connection;
            let error = Error::REFUSED;
            let event = Event::StreamClosed {
                stream: key,
                connection,
                error,
            };
            return self.agenda.plan(now, event);
        }
        if to.is_none() {
            let pause = connect_pause(stream.refused);
            stream.refused += 1;
            let connection = stream.connection;
            self.agenda.plan(
                now + pause,
                Event::StreamRetry {
                    stream: key,
                    connection,
                },
            );
            return;
        }
        stream.refused = 0;
        let greetings = stream.greetings();
        if let Some(to) = to {
            self.wakes_pings(client, to);
        }
        for request in greetings {
            self.send_up(key, request);
        }
    }

    fn send_up(&mut self, key: StreamKey, request: StreamRequest) {
        let delay = self.config.delays.client_link.draw(&mut self.rng);
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        let Some(to) = stream.at else { return };
        stream.last_up = (now + delay).max(stream.last_up);
        let request = Box::new(request);
        self.agenda.plan(
            stream.last_up,
            Event::StreamUp {
                stream: key,
                to,
                request,
            },
        );
    }

    pub(super) fn stream_up(&mut self, stream: StreamKey, to: Process, request: StreamRequest) {
        if let Some(known) = self.streams.get(&stream) {
            let Caller { token, lone, .. } = known.caller.clone();
            if lone {
                self.drive(to, etcd::Input::Lone(stream));
            }
            self.drive(to, etcd::Input::Stream(stream, request, token));
        }
    }

    /// A member sends something down a stream.
    pub(super) fn send_down(&mut self, member: usize, key: StreamKey, response: StreamResponse) {
        let response = Box::new(response);
        self.plan_down(member, key, |connection| Event::StreamDown {
            stream: key,
            connection,
            response,
        });
    }

    /// A member ends a stream.
    pub(super) fn close_down(&mut self, member: usize, key: StreamKey, error: Error) {
        self.plan_down(member, key, |connection| Event::StreamClosed {
            stream: key,
            connection,
            error,
        });
    }

    /// Plans what arrives down a stream after all that was sent before; a member that the stream
    /// left sends nothing.
    fn plan_down(&mut self, member: usize, key: StreamKey, event: impl FnOnce(u32) -> Event) {
        let delay = self.config.delays.client_link.draw(&mut self.rng);
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        if stream.at.is_none_or(|process| process.member != member) {
            return;
        }
        stream.last_down = (now + delay).max(stream.last_down);
        let event = event(stream.connection);
        self.agenda.plan(stream.last_down, event);
    }

    pub(super) fn stream_down(
        &mut self,
        key: StreamKey,
        connection: u32,
        response: StreamResponse,
    ) {
        let (manner, now) = (self.config.flags.manner(), self.now);
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        if stream.connection != connection {
            return;
        }
        stream.hear(&response, now);
        let (owner, number) = (stream.owner, stream.number);
        if let Some(message) = stream.take(response, manner) {
            self.notices.push(Notice::Message {
                owner,
                stream: number,
                message,
            });
        }
    }

    pub(super) fn stream_closed(&mut self, key: StreamKey, connection: u32, error: Error) {
        let known = self.streams.get(&key);
        if known.is_some_and(|stream| stream.connection == connection)
            && let Some(stream) = self.streams.remove(&key)
        {
            let (owner, stream) = (stream.owner, stream.number);
            self.notices.push(Notice::Closed {
                owner,
                stream,
                error,
            });
        }
    }

    /// The process is gone: its clients notice and go elsewhere; plain ones end with this error.
    pub(super) fn break_streams(&mut self, process: Process, plain: &Error) {
        let on_it = self.streams.iter();
        let on_it = on_it.filter(|(_, stream)| stream.at == Some(process));
        for stream in on_it.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.break_stream(stream, process, plain);
        }
    }

    /// A stream has lost its process.
    pub(super) fn break_stream(&mut self, stream: StreamKey, process: Process, error: &Error) {
        let known = self.streams.get(&stream);
        let Some(known) = known.filter(|stream| stream.at == Some(process)) else {
            return;
        };
        // A program's renewals end with their member: its client opens others.
        let ends = known.caller.plain || known.caller.client.is_some() && known.watches.is_empty();
        let connection = known.connection;
        let at = self.now + self.config.delays.client_link.draw(&mut self.rng);
        let error = error.clone();
        let event = if ends {
            Event::StreamClosed {
                stream,
                connection,
                error,
            }
        } else {
            Event::StreamRetry { stream, connection }
        };
        self.agenda.plan(at, event);
        if let Some(stream) = self.streams.get_mut(&stream) {
            stream.at = None;
        }
    }

    pub(super) fn stream_retry(&mut self, stream: StreamKey, connection: u32) {
        if self
            .streams
            .get(&stream)
            .is_some_and(|known| known.connection == connection)
        {
            self.connect(stream);
        }
    }
}

impl Stream {
    /// Whether a client of etcd's waits for this process.
    pub(super) fn waits_at(&self, process: Process) -> bool {
        self.at == Some(process) && !self.caller.plain
    }

    /// Keeps what a new connection must say again.
    fn remember(&mut self, request: &StreamRequest) {
        match request {
            StreamRequest::WatchCreate(create) => self.watches.push(Watch {
                request: create.clone(),
                known: None,
                served: None,
                next: create.start_revision,
                began: None,
                got: Got::default(),
                heard: List::new(),
            }),
            StreamRequest::WatchCancel(cancel) => {
                self.watches
                    .retain(|watch| watch.served != Some(cancel.watch_id));
            }
            StreamRequest::LeaseKeepAlive(_) => {
                if self.unanswered.len() == UNANSWERED_MAX {
                    self.unanswered.pop_front();
                }
                self.unanswered.push_back(request.clone());
            }
            // A question that opens a stream is said when it is connected.
            StreamRequest::WatchProgress if self.watches.is_empty() => {
                self.unanswered.push_back(request.clone());
            }
            StreamRequest::WatchProgress => {}
        }
    }

    /// The job names a watcher by the id it knows; the member by its own.
    fn to_served(&self, mut request: StreamRequest) -> StreamRequest {
        if let StreamRequest::WatchCancel(cancel) = &mut request {
            let named = self
                .watches
                .iter()
                .find(|watch| watch.known == Some(cancel.watch_id));
            cancel.watch_id = named
                .and_then(|watch| watch.served)
                .unwrap_or(cancel.watch_id);
        }
        request
    }

    /// What is said first on a new connection.
    fn greetings(&mut self) -> Vec<StreamRequest> {
        let creates = self.watches.iter_mut().map(|watch| {
            watch.served = None;
            let start_revision = watch.next;
            StreamRequest::WatchCreate(WatchCreateRequest {
                start_revision,
                ..watch.request.clone()
            })
        });
        creates.chain(self.unanswered.iter().cloned()).collect()
    }

    /// Takes a message in; returns it as the job should see it, if at all.
    fn take(&mut self, response: StreamResponse, manner: &Manner) -> Option<StreamResponse> {
        match response {
            response if self.caller.plain => Some(response),
            StreamResponse::Watch(response) => {
                self.take_watch(response, manner.resumes_after_notices)
            }
            StreamResponse::LeaseKeepAlive(answer) => {
                let is = |request: &StreamRequest| {
                    matches!(request,
                    StreamRequest::LeaseKeepAlive(ask) if ask.id == answer.id)
                };
                if let Some(place) = self.unanswered.iter().position(is) {
                    self.unanswered.remove(place);
                }
                Some(StreamResponse::LeaseKeepAlive(answer))
            }
        }
    }

    fn take_watch(&mut self, mut response: WatchResponse, after: bool) -> Option<StreamResponse> {
        let revision = response.header.map_or(0, |header| header.revision);
        if response.created {
            let unanswered = |watch: &Watch| watch.served.is_none();
            let place = self.watches.iter().position(unanswered)?;
            let watch = &mut self.watches[place];
            watch.served = Some(response.watch_id);
            let first = watch.known.is_none();
            watch.known.get_or_insert(response.watch_id);
            if watch.request.start_revision == 0 && first {
                // A watcher of the present goes on from here if its member dies at once.
                watch.next = revision;
            }
            if response.canceled {
                self.watches.remove(place);
            }
            return (first || response.canceled).then_some(StreamResponse::Watch(response));
        }
        let place = self
            .watches
            .iter()
            .position(|watch| watch.served == Some(response.watch_id));
        let Some(place) = place else {
            if response.watch_id >= 0 {
                return None;
            }
            // Progress of the whole stream is about no watcher in particular.
            for watch in self
                .watches
                .iter_mut()
                .filter(|watch| watch.served.is_some())
            {
                watch.notice(revision, after);
            }
            return Some(StreamResponse::Watch(response));
        };
        let watch = &mut self.watches[place];
        response.watch_id = watch.known.unwrap_or(response.watch_id);
        if let Some(last) = response.events.last().and_then(|event| event.kv.as_ref()) {
            // The header may be ahead of a batch that is not the last.
            watch.next = last.mod_revision + 1;
        } else {
            watch.notice(revision, after);
        }
        if response.canceled {
            self.watches.remove(place);
        }
        Some(StreamResponse::Watch(response))
    }
}
