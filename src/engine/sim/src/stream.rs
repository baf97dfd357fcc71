//! Client streams: watches, which resume at another member after a disconnect, and lease
//! keep-alives.
//!
//! A job sees one stable ID per watcher. A member that takes over a broken stream assigns new IDs,
//! so the client translates between the two (`clientv3/watch.go`, `serveSubstream`).

use std::collections::VecDeque;

use super::facts::{ClientFact, ClientMessage, Reply};
use super::{
    Caller, Notice, Owner, World,
    event_queue::{Event, Process},
    watch_history::{ReceivedWatchMessage, WatchTotals},
};
use etcd::{
    Quirks, StreamKey,
    api::{Error, StreamRequest, StreamResponse, WatchCreateRequest, WatchResponse},
};
use units::{List, Micros};

/// The client-side state of one watcher.
#[derive(Clone, Debug)]
pub(super) struct WatchState {
    pub(super) request: WatchCreateRequest,
    /// The watch ID that the job sees, or `None` until the job has been notified of the creation.
    client_watch_id: Option<i64>,
    /// The watch ID at the current member, or `None` until that member has confirmed the watcher.
    pub(super) server_watch_id: Option<i64>,
    /// The revision from which to resume after a reconnect.
    pub(super) resume_revision: i64,
    /// The store revision at which the watcher was first created, or `None` until it is confirmed.
    pub(super) created_revision: Option<i64>,
    pub(super) totals: WatchTotals,
    /// The most recent responses for this watcher, oldest first.
    pub(super) history: List<ReceivedWatchMessage>,
}

impl WatchState {
    /// Updates the resume revision from a progress notification. The watch resumes at
    /// `revision + 1` if `resume_after` is set, and otherwise at `revision`, as the 3.5 client
    /// does.
    fn apply_progress_notification(&mut self, revision: i64, resume_after: bool) {
        self.resume_revision = revision + i64::from(resume_after);
    }
}

/// An open watch or keep-alive stream of a client job.
#[derive(Clone, Debug)]
pub(super) struct Stream {
    pub(super) owner: Owner,
    pub(super) number: u32,
    pub(super) endpoints: Vec<String>,
    pub(super) caller: Caller,
    pub(super) at: Option<Process>,
    /// The member that the stream was last connected to.
    pub(super) last_member: Option<usize>,
    pub(super) connection: u32,
    pub(super) failed_connects: u32,
    /// Whether a request on this stream has reached a member.
    pub(super) has_reached_member: bool,
    /// The arrival time of the last request. Together with `last_response_arrival`, it keeps
    /// messages in order in both directions.
    pub(super) last_request_arrival: Micros,
    pub(super) last_response_arrival: Micros,
    pub(super) watches: Vec<WatchState>,
    /// The requests to send again on each new connection: lease keep-alives that await a response,
    /// and any progress request that was made while the stream had no watches.
    unanswered: VecDeque<StreamRequest>,
}

/// The maximum number of unanswered requests that a stream keeps for resending. At this limit, each
/// new keep-alive replaces the oldest request.
const UNANSWERED_MAX: usize = 64;

/// The status of an open client stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenStreamInfo {
    /// The client job that owns the stream.
    pub owner: Owner,
    /// The number that the job assigned to the stream.
    pub number: u32,
    /// The key by which members identify the stream.
    pub key: StreamKey,
    /// The index of the member that the stream is connected to, or `None` while disconnected.
    pub member: Option<usize>,
    pub watchers: usize,
}

impl World {
    /// Opens a stream and sends its first request. Responses arrive as [`Notice::Message`]s.
    pub fn open_stream(&mut self, key: (Owner, u32), endpoints: Vec<String>, first: StreamRequest) {
        self.open_stream_as(key, endpoints, first, Caller::default());
    }

    /// Opens a stream with the credentials and connection settings of `caller`, and sends its first
    /// request.
    pub fn open_stream_as(
        &mut self,
        (owner, number): (Owner, u32),
        endpoints: Vec<String>,
        first: StreamRequest,
        caller: Caller,
    ) {
        let key = StreamKey(self.allocate_key());
        self.register_client(owner, &caller, &endpoints);
        let is_watch = matches!(first, StreamRequest::WatchCreate(_));
        let startup = self
            .end_of_startup(&caller, &endpoints)
            .filter(|_| is_watch);
        let mut stream = Stream {
            owner,
            number,
            endpoints,
            caller,
            at: None,
            last_member: None,
            connection: 0,
            failed_connects: 0,
            has_reached_member: false,
            last_request_arrival: self.now,
            last_response_arrival: self.now,
            watches: Vec::new(),
            unanswered: VecDeque::new(),
        };
        stream.track_request_for_resend(&first);
        self.streams.insert(key, stream);
        let start = Event::StreamRetry {
            stream: key,
            connection: 0,
        };
        match startup {
            Some(at) => self.event_queue.schedule(at, start),
            None => self.connect_stream(key),
        }
    }

    /// Sends another request on a job's stream. Does nothing if the stream is closed.
    pub fn send_on_stream(&mut self, owner: Owner, number: u32, request: StreamRequest) {
        let Some(key) = self.stream_key(owner, number) else {
            return;
        };
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        let request = stream.translate_watch_id(request);
        stream.track_request_for_resend(&request);
        if stream.at.is_some() {
            self.send_stream_request(key, request);
        }
    }

    /// Closes the job's stream with this number.
    pub fn close_job_stream(&mut self, owner: Owner, number: u32) {
        if let Some(key) = self.stream_key(owner, number) {
            self.close_stream(key);
        }
    }

    /// Returns all open streams, in the order in which they were opened.
    pub fn streams(&self) -> impl Iterator<Item = OpenStreamInfo> {
        self.streams.iter().map(|(key, stream)| OpenStreamInfo {
            owner: stream.owner,
            number: stream.number,
            key: *key,
            member: stream.at.map(|process| process.member),
            watchers: stream.watches.len(),
        })
    }

    /// Returns the endpoints that an open stream may connect to.
    pub fn stream_endpoints(&self, key: StreamKey) -> &[String] {
        self.streams
            .get(&key)
            .map_or(&[], |stream| &stream.endpoints)
    }

    /// Returns the revision of the newest watch event that is on its way to a stream's client.
    pub fn newest_event_in_flight(&self, key: StreamKey) -> Option<u64> {
        let current = (key, self.streams.get(&key)?.connection);
        let revisions = self
            .event_queue
            .events()
            .filter_map(|(_, event)| match event {
                Event::StreamDown {
                    stream,
                    connection,
                    response,
                } if (*stream, *connection) == current
                    && let StreamResponse::Watch(response) = &**response =>
                {
                    Some(
                        response
                            .events
                            .last()?
                            .kv
                            .as_ref()?
                            .mod_revision
                            .cast_unsigned(),
                    )
                }
                _ => None,
            });
        revisions.max()
    }

    /// Whether the last attempt to connect a stream failed at every endpoint.
    pub fn is_stream_refused(&self, key: StreamKey) -> bool {
        let stream = self.streams.get(&key);
        stream.is_some_and(|stream| stream.failed_connects > 0)
    }

    pub(super) fn stream_key(&self, owner: Owner, number: u32) -> Option<StreamKey> {
        let is_match = |stream: &Stream| stream.owner == owner && stream.number == number;
        self.streams
            .iter()
            .find(|(_, stream)| is_match(stream))
            .map(|(key, _)| *key)
    }

    pub(super) fn close_stream(&mut self, key: StreamKey) {
        let Some(stream) = self.streams.remove(&key) else {
            return;
        };
        if let Some(to) = stream.at {
            let delay = self.config.delays.client_link.sample(&mut self.rng);
            let at = (self.now + delay).max(stream.last_request_arrival);
            self.event_queue
                .schedule(at, Event::StreamGone { stream: key, to });
        }
    }

    /// Connects a stream to a reachable member and sends its watches and unanswered requests. If no
    /// member is reachable, retries after a backoff, or closes the stream of a plain HTTP client.
    fn connect_stream(&mut self, key: StreamKey) {
        let Some(stream) = self.streams.get(&key) else {
            return;
        };
        let plain = stream.caller.plain;
        let client = stream.caller.persistent_client_key(stream.owner);
        let to = if plain {
            self.connect_plain_http(stream.owner, &stream.caller, &stream.endpoints)
        } else {
            self.pick_reachable_process(client, &stream.caller, &stream.endpoints, 0)
        };
        if to.is_none() {
            self.note_stream(key, || ClientFact::Unreachable);
        }
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        stream.connection += 1;
        stream.at = to;
        if to.is_none() && plain {
            let connection = stream.connection;
            let error = Error::CONNECTION_REFUSED;
            let event = Event::StreamClosed {
                stream: key,
                connection,
                error,
            };
            return self.event_queue.schedule(now, event);
        }
        if to.is_none() {
            let (refusals, connection) = (stream.failed_connects, stream.connection);
            stream.failed_connects += 1;
            let at = self.next_connection_attempt(client, refusals);
            self.event_queue.schedule(
                at,
                Event::StreamRetry {
                    stream: key,
                    connection,
                },
            );
            return;
        }
        (stream.failed_connects, stream.last_member) = (0, to.map(|to| to.member));
        let initial_requests = stream.requests_on_connect();
        if let Some(to) = to {
            self.start_keepalive_if_frozen(client, to);
        }
        for request in initial_requests {
            self.send_stream_request(key, request);
        }
    }

    fn send_stream_request(&mut self, key: StreamKey, request: StreamRequest) {
        let delay = self.config.delays.client_link.sample(&mut self.rng);
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        let Some(to) = stream.at else { return };
        stream.last_request_arrival = (now + delay).max(stream.last_request_arrival);
        let (at, request) = (stream.last_request_arrival, Box::new(request));
        self.note_stream(key, || {
            ClientFact::Sent(Box::new(ClientMessage::Stream(*request.clone())))
        });
        self.event_queue.schedule(
            at,
            Event::StreamUp {
                stream: key,
                to,
                request,
            },
        );
    }

    pub(super) fn deliver_stream_request(
        &mut self,
        stream: StreamKey,
        to: Process,
        request: StreamRequest,
    ) {
        if let Some(until) = self.reads_locked_until(to.member) {
            let request = Box::new(request);
            let event = Event::StreamUp {
                stream,
                to,
                request,
            };
            return self.event_queue.schedule(until, event);
        }
        self.note_stream(stream, || ClientFact::Received);
        let Some(known) = self.streams.get_mut(&stream) else {
            return;
        };
        let is_new = !std::mem::replace(&mut known.has_reached_member, true);
        let (owner, caller) = (known.owner, known.caller.clone());
        if is_new && caller.requires_leader() && self.lacks_leader(to.member) {
            return self.end_stream_without_leader(stream, to);
        }
        let client_retries = caller.requires_leader() && !caller.plain;
        if is_new && (client_retries || self.external_calls.contains(owner)) {
            self.step_server(to, etcd::Input::EndsOnError(stream));
        }
        if caller.lone {
            self.step_server(to, etcd::Input::Lone(stream));
        }
        self.step_server(to, etcd::Input::Stream(stream, request, caller.token));
    }

    /// Sends a response from `member` to the client of a stream.
    pub(super) fn send_stream_response(
        &mut self,
        member: usize,
        key: StreamKey,
        response: StreamResponse,
    ) {
        let response = Box::new(response);
        self.schedule_stream_event_for_client(member, key, |connection| Event::StreamDown {
            stream: key,
            connection,
            response,
        });
    }

    /// Closes a stream from the member's side with `error`.
    pub(super) fn close_stream_from_server(&mut self, member: usize, key: StreamKey, error: Error) {
        self.schedule_stream_event_for_client(member, key, |connection| Event::StreamClosed {
            stream: key,
            connection,
            error,
        });
    }

    /// Schedules an event to reach the stream's client after everything sent earlier. Does nothing
    /// if the stream is no longer connected to `member`.
    fn schedule_stream_event_for_client(
        &mut self,
        member: usize,
        key: StreamKey,
        event: impl FnOnce(u32) -> Event,
    ) {
        let delay = self.config.delays.client_link.sample(&mut self.rng);
        let now = self.now;
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        if stream.at.is_none_or(|process| process.member != member) {
            return;
        }
        stream.last_response_arrival = (now + delay).max(stream.last_response_arrival);
        let (at, event) = (stream.last_response_arrival, event(stream.connection));
        self.note_stream(key, || {
            ClientFact::Replied(Box::new(match &event {
                Event::StreamDown { response, .. } => Reply::Stream(*response.clone()),
                Event::StreamClosed { error, .. } => Reply::Error(error.clone()),
                _ => unreachable!("a member sends a response or closes the stream"),
            }))
        });
        self.event_queue.schedule(at, event);
    }

    pub(super) fn deliver_stream_response(
        &mut self,
        key: StreamKey,
        connection: u32,
        response: StreamResponse,
    ) {
        if self
            .streams
            .get(&key)
            .is_none_or(|stream| stream.connection != connection)
        {
            return;
        }
        self.note_stream(key, || {
            ClientFact::Heard(Box::new(Reply::Stream(response.clone())))
        });
        let (quirks, now) = (self.config.flags.quirks(), self.now);
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        stream.record_watch_response(&response, now);
        let (owner, number) = (stream.owner, stream.number);
        if let Some(message) = stream.process_response(response, quirks) {
            self.notices.push(Notice::Message {
                owner,
                stream: number,
                message,
            });
        }
    }

    pub(super) fn on_stream_closed(&mut self, key: StreamKey, connection: u32, error: Error) {
        let known = self.streams.get(&key);
        let Some(known) = known.filter(|stream| stream.connection == connection) else {
            return;
        };
        let (owner, stream, moves_on) = (
            known.owner,
            known.number,
            known.caller.moves_on_after_failure(),
        );
        let last_member = known.last_member;
        self.note_stream(key, || {
            ClientFact::Heard(Box::new(Reply::Error(error.clone())))
        });
        if self.record_member_failure((owner, stream), last_member, &error) && moves_on {
            return self.reopen_at_next_endpoint(key);
        }
        self.streams.remove(&key);
        self.notices.push(Notice::Closed {
            owner,
            stream,
            error,
        });
    }

    /// Breaks all streams connected to `process`. Each one either reconnects or ends with `error`,
    /// as `break_stream` decides.
    pub(super) fn break_streams(&mut self, process: Process, error: &Error) {
        let connected = self.streams.iter();
        let connected = connected.filter(|(_, stream)| stream.at == Some(process));
        for stream in connected.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.break_stream(stream, process, error);
        }
    }

    /// Disconnects a stream from `process`. The stream ends with `error` if it belongs to a plain
    /// HTTP client, or is the keep-alive stream of a [`Caller::client`]. Otherwise it reconnects.
    pub(super) fn break_stream(&mut self, stream: StreamKey, process: Process, error: &Error) {
        let known = self.streams.get(&stream);
        let Some(known) = known.filter(|stream| stream.at == Some(process)) else {
            return;
        };
        // Such a keep-alive stream ends with its member, because its client opens a new one itself.
        let is_final =
            known.caller.plain || known.caller.client.is_some() && known.watches.is_empty();
        let connection = known.connection;
        self.note_stream(stream, || match error {
            Error::NoLeader => {
                ClientFact::Replied(Box::new(crate::facts::Reply::Error(Error::NoLeader)))
            }
            _ => ClientFact::Broke,
        });
        let at = self.now + self.config.delays.client_link.sample(&mut self.rng);
        let error = error.clone();
        let event = if is_final {
            Event::StreamClosed {
                stream,
                connection,
                error,
            }
        } else {
            Event::StreamRetry { stream, connection }
        };
        self.event_queue.schedule(at, event);
        if let Some(stream) = self.streams.get_mut(&stream) {
            stream.at = None;
        }
    }

    pub(super) fn retry_stream(&mut self, stream: StreamKey, connection: u32) {
        if self
            .streams
            .get(&stream)
            .is_some_and(|known| known.connection == connection)
        {
            self.connect_stream(stream);
        }
    }
}

impl Stream {
    /// Whether this stream is connected to `process` and belongs to an etcd gRPC client rather than
    /// a plain HTTP client.
    pub(super) fn is_grpc_stream_to(&self, process: Process) -> bool {
        self.at == Some(process) && !self.caller.plain
    }

    /// Updates the list of watches and unanswered requests that must be resent after a reconnect.
    fn track_request_for_resend(&mut self, request: &StreamRequest) {
        match request {
            StreamRequest::WatchCreate(create) => self.watches.push(WatchState {
                request: create.clone(),
                client_watch_id: None,
                server_watch_id: None,
                resume_revision: create.start_revision,
                created_revision: None,
                totals: WatchTotals::default(),
                history: List::new(),
            }),
            StreamRequest::WatchCancel(cancel) => {
                self.watches
                    .retain(|watch| watch.server_watch_id != Some(cancel.watch_id));
            }
            StreamRequest::LeaseKeepAlive(_) => {
                if self.unanswered.len() == UNANSWERED_MAX {
                    self.unanswered.pop_front();
                }
                self.unanswered.push_back(request.clone());
            }
            // A progress request that opens the stream must be stored, so that it is sent once the
            // stream connects.
            StreamRequest::WatchProgress if self.watches.is_empty() => {
                self.unanswered.push_back(request.clone());
            }
            StreamRequest::WatchProgress => {}
        }
    }

    /// Replaces the job's watch ID in a cancel request with the ID that the current member
    /// assigned.
    fn translate_watch_id(&self, mut request: StreamRequest) -> StreamRequest {
        if let StreamRequest::WatchCancel(cancel) = &mut request {
            let named = self
                .watches
                .iter()
                .find(|watch| watch.client_watch_id == Some(cancel.watch_id));
            cancel.watch_id = named
                .and_then(|watch| watch.server_watch_id)
                .unwrap_or(cancel.watch_id);
        }
        request
    }

    /// Returns the requests to send on a new connection: each watch from its resume revision, then
    /// the unanswered requests. Clears the watch IDs that the previous member assigned.
    fn requests_on_connect(&mut self) -> Vec<StreamRequest> {
        let creates = self.watches.iter_mut().map(|watch| {
            watch.server_watch_id = None;
            let start_revision = watch.resume_revision;
            StreamRequest::WatchCreate(WatchCreateRequest {
                start_revision,
                ..watch.request.clone()
            })
        });
        creates.chain(self.unanswered.iter().cloned()).collect()
    }

    /// Updates the stream's state from a response. Returns the response as the job should see it,
    /// or `None` if the job should not see it.
    fn process_response(
        &mut self,
        response: StreamResponse,
        quirks: &Quirks,
    ) -> Option<StreamResponse> {
        match response {
            response if self.caller.plain => Some(response),
            StreamResponse::Watch(response) => {
                self.process_watch_response(response, quirks.resumes_after_notices)
            }
            StreamResponse::LeaseKeepAlive(renewal) => {
                let is_for_lease = |request: &StreamRequest| {
                    matches!(request,
                    StreamRequest::LeaseKeepAlive(pending) if pending.id == renewal.id)
                };
                if let Some(index) = self.unanswered.iter().position(is_for_lease) {
                    self.unanswered.remove(index);
                }
                Some(StreamResponse::LeaseKeepAlive(renewal))
            }
        }
    }

    fn process_watch_response(
        &mut self,
        mut response: WatchResponse,
        resume_after: bool,
    ) -> Option<StreamResponse> {
        let revision = response.header.map_or(0, |header| header.revision);
        if response.created {
            let unanswered = |watch: &WatchState| watch.server_watch_id.is_none();
            let index = self.watches.iter().position(unanswered)?;
            let watch = &mut self.watches[index];
            watch.server_watch_id = Some(response.watch_id);
            let first = watch.client_watch_id.is_none();
            watch.client_watch_id.get_or_insert(response.watch_id);
            if watch.request.start_revision == 0 && first {
                // A watch without a start revision resumes from here if its member fails before any
                // event arrives.
                watch.resume_revision = revision;
            }
            if response.canceled {
                self.watches.remove(index);
            }
            return (first || response.canceled).then_some(StreamResponse::Watch(response));
        }
        let index = self
            .watches
            .iter()
            .position(|watch| watch.server_watch_id == Some(response.watch_id));
        let Some(index) = index else {
            if response.watch_id >= 0 {
                return None;
            }
            // A negative watch ID marks a progress notification for the whole stream.
            for watch in self
                .watches
                .iter_mut()
                .filter(|watch| watch.server_watch_id.is_some())
            {
                watch.apply_progress_notification(revision, resume_after);
            }
            return Some(StreamResponse::Watch(response));
        };
        let watch = &mut self.watches[index];
        response.watch_id = watch.client_watch_id.unwrap_or(response.watch_id);
        if let Some(last) = response.events.last().and_then(|event| event.kv.as_ref()) {
            // Use the last event's revision, because the header may be ahead when more batches
            // follow.
            watch.resume_revision = last.mod_revision + 1;
        } else {
            watch.apply_progress_notification(revision, resume_after);
        }
        if response.canceled {
            self.watches.remove(index);
        }
        Some(StreamResponse::Watch(response))
    }
}
