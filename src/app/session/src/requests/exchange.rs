//! Records the recent requests of commands and their responses, so that the UI can show them in
//! other notations, such as Go and gRPC. This data does not affect the simulation and is not part
//! of any state hash.

use std::sync::Arc;

use crate::{
    analysis::command_wait_reason,
    play::CUSTOM_LESSON_FILE,
    scene::{CommandRecord, Scene},
    view::Waiting,
};
use ctl::job::{Effect, Event};
use etcd::api::{
    Compare, Error, PutRequest, Request, Response, StreamResponse, TxnRequest, TxnResponse,
    request_op, response_op,
};
use forms::{ClientRequest, ClientResponse};
use shell::Sender;
use sim::{MemberFailure, Notice, Owner};
use units::{Map, Micros};

/// The maximum number of request-response pairs that are stored. Those of the oldest commands are
/// evicted first.
pub(crate) const MAX_STORED_EXCHANGES: usize = 256;

/// The maximum size of `Scene::earlier_exchanges`. With the recent ones, it is below the 10,000 requests whose
/// progress the simulator remembers.
pub(crate) const MAX_EARLIER_EXCHANGES: usize = 9_000;

/// The maximum number of requests that are shown for one command.
pub(crate) const MAX_SHOWN_REQUESTS: usize = 20;

/// Follow-up requests on an already open stream are numbered from this value, so that they can't
/// collide with ordinary call and stream numbers.
const FIRST_FOLLOW_UP_NUMBER: u32 = 1 << 31;

/// The maximum number of keys that are stored from one response.
pub(crate) const MAX_STORED_KEYS: usize = 100;

/// The maximum number of keys in `Scene::failed_comparisons`.
pub(crate) const MAX_FAILED_COMPARISONS: usize = 10_000;

/// A client request and its response.
#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    /// The time when the request was sent.
    pub(crate) sent_at: Micros,
    /// The time of the client's last message. On a stream, this is later than the opening request
    /// if more were sent.
    pub(crate) last_sent_at: Micros,
    /// The endpoints that the client may use, starting with the one it tries first.
    pub(crate) endpoints: Vec<String>,
    pub(crate) tls: Option<Arc<etcd::tls::Client>>,
    pub(crate) request: ClientRequest,
    pub(crate) sender: Sender,
    /// The stream that this request was sent on, if an earlier request opened it.
    pub(crate) parent_stream: Option<u32>,
    /// The source line of the program that made the request, or 0 if there is none.
    pub(crate) source_line: u32,
    /// The highest revision that any member had applied when the request was sent.
    pub(crate) revision_at_send: u64,
    /// The number of attempts that the client made. 0 until the call ends.
    pub(crate) attempts: u32,
    /// The member at which the request last timed out or was unavailable.
    pub(crate) failed_at: Option<usize>,
    /// The response or error, once it has arrived. For a stream, this is the latest message.
    pub(crate) response: Option<Result<ClientResponse, Error>>,
    /// The time when the response arrived.
    pub(crate) responded_at: Option<Micros>,
}

/// A record of a program that a shell started.
#[derive(Clone, Debug)]
pub(crate) struct StartedProgram {
    pub(crate) run: u64,
    /// The program's arguments as it received them, starting with its name.
    pub(crate) argv: Vec<Vec<u8>>,
    pub(crate) started_at: Micros,
    /// The ID of the first transcript line that the program may have printed.
    pub(crate) first_output_line: u64,
}

/// Request-response pairs, keyed by the run ID of the command that sent them and the call or stream
/// number within that command.
pub(crate) type Exchanges = Map<(u64, u32), Arc<Exchange>>;

impl Exchange {
    /// Returns the comparisons of a transaction that took its failure branch, and otherwise none.
    fn failed_comparisons(&self) -> &[Compare] {
        match (&self.request, self.txn_response()) {
            (ClientRequest::Call(Request::Txn(txn)), Some(response)) if !response.succeeded => {
                &txn.compare
            }
            _ => &[],
        }
    }

    const fn txn_response(&self) -> Option<&TxnResponse> {
        match &self.response {
            Some(Ok(ClientResponse::Response(Response::Txn(response)))) => Some(response),
            _ => None,
        }
    }

    /// Returns the puts of this request. Until a transaction is answered, they include both branches.
    pub(crate) fn puts(&self) -> Vec<&PutRequest> {
        match &self.request {
            ClientRequest::Call(Request::Put(put)) => vec![put],
            ClientRequest::Call(Request::Txn(txn)) => puts_of_txn(txn, self.txn_response()),
            _ => Vec::new(),
        }
    }

    /// Returns the endpoint that the client tries first.
    pub(crate) fn endpoint(&self) -> &str {
        self.endpoints.first().map_or("", String::as_str)
    }
}

fn puts_of_txn<'a>(txn: &'a TxnRequest, response: Option<&TxnResponse>) -> Vec<&'a PutRequest> {
    let mut puts = Vec::new();
    for (operations, on_success) in [(&txn.success, true), (&txn.failure, false)] {
        if response.is_some_and(|response| response.succeeded != on_success) {
            continue;
        }
        for (index, operation) in operations.iter().enumerate() {
            match &operation.request {
                Some(request_op::Request::Put(put)) => puts.push(put),
                Some(request_op::Request::Txn(nested)) => {
                    let response =
                        response.and_then(|outer| match &outer.responses.get(index)?.response {
                            Some(response_op::Response::Txn(response)) => Some(response),
                            _ => None,
                        });
                    puts.extend(puts_of_txn(nested, response));
                }
                _ => {}
            }
        }
    }
    puts
}

/// Returns the number of the call or stream that `effect` starts.
pub(crate) const fn request_number(effect: &Effect) -> Option<u32> {
    match effect {
        Effect::Call { call: number, .. } | Effect::Open { stream: number, .. } => Some(*number),
        _ => None,
    }
}

impl Scene {
    /// Records the request in `effect`, if there is one, for the given run.
    pub(crate) fn record_request(&mut self, run: u64, effect: &Effect, sender: Sender) {
        self.record_keep_alive_request(run, effect);
        let (number, endpoints, tls, asked) = match effect {
            Effect::Call {
                call,
                endpoints,
                request,
                tls,
                ..
            } => (
                *call,
                endpoints,
                tls,
                Some(ClientRequest::Call(request.clone())),
            ),
            Effect::Open {
                stream,
                endpoints,
                request,
                tls,
                ..
            } => (
                *stream,
                endpoints,
                tls,
                ClientRequest::from_stream_request(request),
            ),
            Effect::Send { stream, request } => {
                let asked = ClientRequest::from_stream_request(request);
                return self.record_stream_send(run, *stream, asked);
            }
            _ => return,
        };
        let Some(asked) = asked else {
            return;
        };
        self.supersede_outcomes(&asked);
        if self.exchanges.len() >= MAX_STORED_EXCHANGES {
            self.evict_exchange();
        }
        let strip_scheme = |text: &String| text.trim_start_matches("http://").to_owned();
        let exchange = Exchange {
            sent_at: self.world.now(),
            last_sent_at: self.world.now(),
            endpoints: endpoints.iter().map(strip_scheme).collect(),
            tls: tls.clone(),
            request: asked,
            sender,
            parent_stream: None,
            source_line: 0,
            revision_at_send: self.highest_applied_revision(),
            attempts: 0,
            failed_at: None,
            response: None,
            responded_at: None,
        };
        self.exchanges.insert((run, number), Arc::new(exchange));
    }

    /// Records a message sent on an open stream. A repeated request only updates its exchange. A
    /// different one, such as the first keep-alive for another lease, gets a new exchange.
    fn record_stream_send(&mut self, run: u64, stream: u32, request: Option<ClientRequest>) {
        let now = self.world.now();
        let number = self.find_stream_exchange(run, stream, request.as_ref());
        let opener = self.exchanges.get(&(run, stream)).cloned();
        let (None, Some(request), Some(opener)) = (number, request, opener) else {
            return self.update_exchange(run, number.unwrap_or(stream), |exchange| {
                exchange.last_sent_at = now;
            });
        };
        if self.exchanges.len() >= MAX_STORED_EXCHANGES {
            self.evict_exchange();
        }
        let follow_ups = self.exchanges.iter_from(&(run, FIRST_FOLLOW_UP_NUMBER));
        let last = follow_ups.take_while(|(key, _)| key.0 == run).last();
        let number = last.map_or(FIRST_FOLLOW_UP_NUMBER, |(key, _)| key.1 + 1);
        let exchange = Exchange {
            sent_at: now,
            last_sent_at: now,
            request,
            parent_stream: Some(stream),
            revision_at_send: self.highest_applied_revision(),
            response: None,
            responded_at: None,
            ..(*opener).clone()
        };
        self.exchanges.insert((run, number), Arc::new(exchange));
    }

    /// Returns the number of the exchange on `stream` that has this request. If no request is
    /// given, returns the number of the exchange that opened the stream.
    fn find_stream_exchange(
        &self,
        run: u64,
        stream: u32,
        request: Option<&ClientRequest>,
    ) -> Option<u32> {
        let Some(request) = request else {
            return Some(stream);
        };
        let exchanges = self.exchanges.iter_from(&(run, stream));
        let mut exchanges = exchanges.take_while(|(key, _)| key.0 == run);
        let is_match = |((_, number), exchange): &(&(u64, u32), &Arc<Exchange>)| {
            exchange.parent_stream.unwrap_or(*number) == stream && exchange.request == *request
        };
        exchanges.find(is_match).map(|((_, number), _)| *number)
    }

    /// Records that a shell started a program with the given arguments.
    pub(crate) fn record_program_start(&mut self, shell_index: usize, argv: Vec<Vec<u8>>) {
        let shell = &self.shells[shell_index];
        let Some(run) = shell.running.as_ref().map(|running| running.run) else {
            return;
        };
        if self.started_programs.len() >= MAX_STORED_EXCHANGES {
            self.started_programs.pop_front();
        }
        let program = StartedProgram {
            run,
            argv,
            started_at: self.world.now(),
            first_output_line: shell.transcript.next_id(),
        };
        self.started_programs.push_back(Arc::new(program));
    }

    /// Evicts one request-response pair from the oldest command. Pairs beyond the display limit go
    /// first, so that a command that loops forever keeps the requests that the UI shows.
    fn evict_exchange(&mut self) {
        let mut keys = self.exchanges.keys().copied();
        let Some(oldest) = keys.next() else { return };
        let hidden = keys
            .take_while(|key| key.0 == oldest.0)
            .nth(MAX_SHOWN_REQUESTS - 1);
        let key = hidden.unwrap_or(oldest);
        let Some(old) = self.exchanges.remove(&key) else {
            return;
        };
        self.newest_evicted_at = self.newest_evicted_at.max(old.sent_at);
        if matches!(old.request, ClientRequest::Call(Request::Range(_))) {
            return;
        }
        let token = &self.world.config().token;
        let is_lesson = token == CUSTOM_LESSON_FILE
            || lesson::is_in_course(lesson::stored::current_name(token));
        if is_lesson
            && old.response.is_some()
            && self.earlier_exchanges.len() < MAX_EARLIER_EXCHANGES
        {
            self.earlier_exchanges.insert(key, old);
        } else {
            self.newest_lost_at = self.newest_lost_at.max(old.sent_at);
        }
    }

    /// Returns the highest revision that any member has applied.
    pub(crate) fn highest_applied_revision(&self) -> u64 {
        let all = self.world.nodes().map(|node| node.state().store.revision());
        all.max().unwrap_or_default()
    }

    /// Records the source line of the program that made a request.
    pub(crate) fn record_source_line(&mut self, owner: Owner, number: u32, line: u32) {
        self.update_exchange(owner.0, number, |exchange| exchange.source_line = line);
    }

    fn update_exchange(&mut self, run: u64, number: u32, change: impl FnOnce(&mut Exchange)) {
        if let Some(exchange) = self.exchanges.get_mut(&(run, number)) {
            change(Arc::make_mut(exchange));
        }
    }

    /// Records the number of attempts that a call took, if `notice` is its response.
    pub(crate) fn record_attempts(&mut self, notice: &Notice) {
        if let Notice::Response {
            owner, call, tries, ..
        } = notice
        {
            self.update_exchange(owner.0, *call, |exchange| exchange.attempts = *tries);
        }
    }

    pub(crate) fn record_member_failure(&mut self, failure: MemberFailure) {
        self.update_exchange(failure.owner.0, failure.number, |exchange| {
            exchange.failed_at = Some(failure.member);
        });
    }

    /// Returns what each running command is waiting for, with the command's run ID. Returns an
    /// empty list unless the next simulation event could be a timeout.
    pub(crate) fn wait_reasons_if_timeout_is_next(&self) -> Vec<(u64, Waiting)> {
        if !self.world.is_next_event_at_call_deadline() {
            return Vec::new();
        }
        let runs = self.shells().filter_map(|shell| {
            let run = shell.running.as_ref()?.run;
            Some((run, command_wait_reason(self, shell)?))
        });
        runs.collect()
    }

    /// Saves the wait reason of each command in `waits` that has just ended, so that its timeout
    /// can be explained later.
    pub(crate) fn record_timed_out_waits(&mut self, waits: Vec<(u64, Waiting)>) {
        for (run, waiting) in waits {
            if self.shell_of_run(run).is_some() {
                continue;
            }
            if self.timed_out.len() >= MAX_STORED_EXCHANGES {
                self.timed_out.pop_first();
            }
            self.timed_out.insert(run, waiting);
        }
    }

    /// Returns the run ID of the command typed on a given line of a shell's transcript, or `None`
    /// if that command's record has been discarded.
    pub(crate) fn run_started_by(&self, shell: &str, line: u64) -> Option<u64> {
        let mut typed = self.command_records.iter().rev();
        let found = typed.find(|typed| typed.line == line && typed.shell == shell);
        found.map(|typed| typed.run)
    }

    /// Returns the command line that started `run`, if it is still stored.
    pub(crate) fn command_of_run(&self, run: u64) -> Option<&CommandRecord> {
        // Runs of different shells can overtake each other, so the list is only nearly sorted by
        // run.
        if run == Owner::UNTRACED.0 {
            return None;
        }
        let index = self
            .command_records
            .partition_point(|typed| typed.run < run);
        let at_index = self
            .command_records
            .get(index)
            .filter(|typed| typed.run == run);
        let found = at_index.or_else(|| {
            self.command_records
                .iter()
                .rev()
                .find(|typed| typed.run == run)
        });
        found.map(AsRef::as_ref)
    }

    /// Records the response, stream message or stream error in `event` for the given run.
    pub(crate) fn record_response(&mut self, run: u64, event: &Event) {
        self.record_keep_alive_response(run, event);
        let (number, answer) = match event {
            Event::Response { call, result, .. } => {
                self.record_outcome(run, *call, result);
                let created = match result {
                    Ok(Response::LeaseGrant(granted)) => Some(granted.id.cast_unsigned()),
                    Ok(Response::MemberAdd(added)) => added.member.as_ref().map(|member| member.id),
                    _ => None,
                };
                self.timeline_events
                    .extend(created.map(|id| crate::scene::TimelineEvent::CreatedId(run, id)));
                let answer = match result {
                    Ok(response) => Ok(ClientResponse::Response(truncate_response(response))),
                    Err(error) => Err(error.clone()),
                };
                (*call, answer)
            }
            Event::Message { stream, message } => {
                if let StreamResponse::Watch(answer) = message
                    && answer.compact_revision > 0
                {
                    self.record_compacted_watch(run, answer.compact_revision.cast_unsigned());
                }
                if let StreamResponse::Watch(answer) = message
                    && answer.events.len() > MAX_STORED_KEYS
                {
                    return;
                }
                let renewed = match message {
                    StreamResponse::LeaseKeepAlive(answer) => {
                        Some(ClientRequest::KeepAlive(answer.id))
                    }
                    _ => None,
                };
                let number = self.find_stream_exchange(run, *stream, renewed.as_ref());
                let answer = Ok(ClientResponse::Message(message.clone()));
                (number.unwrap_or(*stream), answer)
            }
            Event::Closed { stream, error } => (*stream, Err(error.clone())),
            _ => return,
        };
        let now = self.world.now();
        self.update_exchange(run, number, |exchange| {
            exchange.response = Some(answer);
            exchange.responded_at = Some(now);
        });
        let exchange = self.exchanges.get(&(run, number));
        for compare in exchange.map_or(&[][..], |exchange| exchange.failed_comparisons()) {
            if self.failed_comparisons.len() < MAX_FAILED_COMPARISONS {
                self.failed_comparisons
                    .insert(String::from_utf8_lossy(&compare.key).into_owned());
            }
        }
    }
}

/// Returns a copy of `response` without its bulk: a range is cut to `MAX_STORED_KEYS` keys, and
/// snapshot data is dropped.
fn truncate_response(response: &Response) -> Response {
    match response {
        Response::Range(range) if range.kvs.len() > MAX_STORED_KEYS => {
            let kvs = range.kvs.iter().take(MAX_STORED_KEYS).cloned().collect();
            Response::Range(etcd::api::RangeResponse {
                header: range.header,
                kvs,
                more: range.more,
                count: range.count,
            })
        }
        Response::Snapshot(chunk) => Response::Snapshot(etcd::api::SnapshotResponse {
            blob: bytes::Bytes::new(),
            ..chunk.clone()
        }),
        _ => response.clone(),
    }
}
