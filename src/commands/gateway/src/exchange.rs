//! Executes one HTTP request: makes the calls to the member and turns their results into an HTTP
//! response.
//!
//! This module must not depend on who sent the request or on what is done with the response.

use prost::Message as _;

use ctl::concurrency;
use ctl::context::JobContext;
use ctl::job::Event;
use etcd::api::schema::{self, Message};
use etcd::api::{Error, Request, Response, SnapshotResponse, StreamRequest, StreamResponse};
use units::Micros;

use super::{
    RoutedRequest, chunks,
    health::{self, Checkup},
    metrics,
    probes::Probe,
    quirks::Quirks,
    recipe::{self, RecipeCall, RecipeOutput},
    reply::{Reply, error_description},
    write::{escape_html_in_json, response_json as json},
};

/// A part of an HTTP response, or a connection failure, produced by an `Exchange`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ExchangeOutput {
    /// The response head with its body. For a stream, the body is only the first chunk.
    Reply(Reply),
    /// A further chunk of a streamed response.
    Chunk(Vec<u8>),
    /// The response is complete.
    End,
    /// The connection was refused because no member is listening.
    ConnectionRefused,
    /// The connection broke before the response was complete.
    ConnectionBroken,
}

/// An HTTP request in progress.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Exchange {
    quirks: &'static Quirks,
    state: ExchangeState,
    /// Whether the response head of a stream has been sent.
    head_sent: bool,
}

#[derive(Clone, Debug, PartialEq)]
enum ExchangeState {
    /// No call is pending.
    Idle,
    /// Waiting for the call with this ID, which only checks that the member is reachable. The
    /// prepared reply is sent once that call returns. If there is no reply, the request hangs until
    /// the client disconnects.
    Reachability(u32, Option<Reply>),
    Call(u32, &'static Message),
    /// Waiting for a lease renewal. Also holds the remaining renewals in reverse order.
    Renewal(u32, Vec<Request>),
    Watch(u32),
    Snapshot(u32),
    Version(u32),
    Metrics(u32),
    Health(u32, Checkup),
    Probe(u32, Probe),
    /// Waiting for the read that completes a `/health` check.
    HealthRead(u32),
    /// Waiting for the linearizable read that completes a `/readyz` check. The `Probe` holds the
    /// results of the other checks.
    ProbeRead(u32, Probe),
    Recipe(Box<RecipeCall>, &'static Message),
}

impl Exchange {
    pub(crate) fn begin(context: &mut JobContext, ask: RoutedRequest) -> Self {
        let quirks = Quirks::for_release(context.release);
        let call = |context: &mut JobContext, request| context.call(request, Micros::MAX);
        let status = Request::Vitals;
        let state = match ask {
            RoutedRequest::Answer(reply) => {
                ExchangeState::Reachability(call(context, status), Some(reply))
            }
            RoutedRequest::Watch(requests) if requests.is_empty() => {
                ExchangeState::Reachability(call(context, status), None)
            }
            RoutedRequest::Call(request, descriptor) => {
                ExchangeState::Call(call(context, request), descriptor)
            }
            RoutedRequest::Snapshot(request) => ExchangeState::Snapshot(call(context, request)),
            RoutedRequest::Version => ExchangeState::Version(call(context, status)),
            RoutedRequest::Metrics => ExchangeState::Metrics(call(context, Request::Metrics)),
            RoutedRequest::Health(checkup) => ExchangeState::Health(call(context, status), checkup),
            RoutedRequest::Probe(probe) => ExchangeState::Probe(call(context, status), probe),
            RoutedRequest::Watch(requests) => open_watch_stream(context, requests),
            RoutedRequest::KeepAlive(mut requests) => {
                requests.reverse();
                let mut exchange = Self::with_state(quirks, ExchangeState::Idle);
                exchange.send_next_renewal(context, requests);
                return exchange;
            }
            RoutedRequest::Recipe(recipe, descriptor) => {
                let service = RecipeCall::begin(context, recipe);
                match service.rejection_reason() {
                    Some(why) => {
                        let rejection = Reply::grpc_error(quirks, 2, why);
                        ExchangeState::Reachability(call(context, status), Some(rejection))
                    }
                    None => ExchangeState::Recipe(Box::new(service), descriptor),
                }
            }
        };
        Self::with_state(quirks, state)
    }

    const fn with_state(quirks: &'static Quirks, state: ExchangeState) -> Self {
        Self {
            quirks,
            state,
            head_sent: false,
        }
    }

    /// Whether the response is an open-ended stream, such as a watch, that runs until the client
    /// disconnects.
    pub(crate) const fn is_streaming(&self) -> bool {
        match &self.state {
            ExchangeState::Watch(_) => self.head_sent,
            ExchangeState::Recipe(service, _) => service.is_streaming(),
            _ => false,
        }
    }

    pub(crate) const fn has_sent_head(&self) -> bool {
        self.head_sent
    }

    /// Sends further requests on a watch, and opens its stream if there have been none before.
    pub(crate) fn send_watch_requests(
        &mut self,
        context: &mut JobContext,
        requests: Vec<StreamRequest>,
    ) {
        match self.state {
            ExchangeState::Watch(stream) => {
                for request in requests {
                    context.send_on_stream(stream, request);
                }
            }
            ExchangeState::Idle | ExchangeState::Reachability(_, None) => {
                self.state = open_watch_stream(context, requests);
            }
            _ => {}
        }
    }

    /// Handles a client disconnect. Returns `true` if the member still has to clean up a pending
    /// lock or campaign, in which case `step` reports when that is done.
    pub(crate) fn cancel(&mut self, context: &mut JobContext) -> bool {
        match &mut self.state {
            ExchangeState::Recipe(service, _) => service.cancel(context),
            _ => false,
        }
    }

    /// Handles an event and returns any response parts that it produces.
    pub(crate) fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<ExchangeOutput> {
        if let ExchangeState::Recipe(service, descriptor) = &mut self.state {
            let (progress, descriptor) = (service.step(context, &event), *descriptor);
            return self.handle_lock_or_election_output(progress, descriptor);
        }
        match event {
            Event::Response { call, result, .. } if self.is_waiting_for(call) => {
                let broken = result.as_ref().err().and_then(connection_failure);
                broken.map_or_else(
                    || self.handle_response(context, result),
                    |output| vec![output],
                )
            }
            Event::Message { stream, message } if self.state == ExchangeState::Watch(stream) => {
                let StreamResponse::Watch(answer) = message else {
                    return Vec::new();
                };
                vec![self.encode_stream_line(&schema::WATCH_RESPONSE, &answer.encode_to_vec())]
            }
            Event::Closed { stream, error } if self.state == ExchangeState::Watch(stream) => {
                context.mark_stream_closed(stream);
                connection_failure(&error)
                    .map_or_else(|| self.fail_stream(&error), |output| vec![output])
            }
            _ => Vec::new(),
        }
    }

    const fn is_waiting_for(&self, call_id: u32) -> bool {
        match &self.state {
            ExchangeState::Reachability(call, _)
            | ExchangeState::Call(call, _)
            | ExchangeState::Renewal(call, _)
            | ExchangeState::Snapshot(call)
            | ExchangeState::Version(call)
            | ExchangeState::Metrics(call)
            | ExchangeState::Health(call, _)
            | ExchangeState::Probe(call, _)
            | ExchangeState::HealthRead(call)
            | ExchangeState::ProbeRead(call, _) => *call == call_id,
            ExchangeState::Idle | ExchangeState::Watch(_) | ExchangeState::Recipe(..) => false,
        }
    }

    fn handle_response(
        &mut self,
        context: &mut JobContext,
        result: Result<Response, Error>,
    ) -> Vec<ExchangeOutput> {
        let reply = match (
            std::mem::replace(&mut self.state, ExchangeState::Idle),
            result,
        ) {
            (ExchangeState::Reachability(_, Some(reply)), _) => reply,
            (ExchangeState::Reachability(_, None), _) => return Vec::new(),
            (ExchangeState::Call(_, descriptor), Ok(answer)) => {
                Reply::from_json(json(self.quirks, descriptor, &answer.encode()))
            }
            (ExchangeState::Renewal(_, rest), Ok(answer)) => {
                let wire = answer.encode();
                let mut output =
                    vec![self.encode_stream_line(&schema::LEASE_KEEP_ALIVE_RESPONSE, &wire)];
                output.extend(self.send_next_renewal(context, rest));
                return output;
            }
            (ExchangeState::Snapshot(_), Ok(Response::Snapshot(answer))) => {
                return self.stream_snapshot(&answer);
            }
            (ExchangeState::Renewal(..) | ExchangeState::Snapshot(_), Err(error)) => {
                return self.fail_stream(&error);
            }
            (ExchangeState::Version(_), Ok(Response::Status(status))) => {
                health::version_reply(self.quirks, context.release, &status)
            }
            (ExchangeState::Metrics(_), Ok(Response::Metrics(metrics))) => {
                metrics::metrics_reply(context, &metrics)
            }
            (ExchangeState::Health(_, checkup), Ok(Response::Status(status))) => {
                let serializable = checkup.serializable;
                match health::reply_if_status_is_unhealthy(self.quirks, &status, checkup) {
                    Some(reply) => reply,
                    None => {
                        let read = context
                            .call(health::health_check_read_request(serializable), Micros::MAX);
                        self.state = ExchangeState::HealthRead(read);
                        return Vec::new();
                    }
                }
            }
            (ExchangeState::HealthRead(_), result) => {
                health::health_reply_from_read_result(result.err().as_ref())
            }
            (ExchangeState::Probe(_, mut probe), Ok(Response::Status(status))) => {
                probe.evaluate_status_checks(&status);
                if probe.needs_linearizable_read() {
                    let read = context.call(health::health_check_read_request(false), Micros::MAX);
                    self.state = ExchangeState::ProbeRead(read, probe);
                    return Vec::new();
                }
                probe.to_reply()
            }
            (ExchangeState::ProbeRead(_, mut probe), result) => {
                probe.record_read_result(result.err().as_ref());
                probe.to_reply()
            }
            (_, Err(error)) => Reply::from_error(self.quirks, &error),
            // A member's response always has the same type as the request.
            (_, Ok(_)) => Reply::grpc_error(self.quirks, 13, "unexpected answer"),
        };
        vec![ExchangeOutput::Reply(reply), ExchangeOutput::End]
    }

    /// Converts the output of a lock or election call to response parts.
    fn handle_lock_or_election_output(
        &mut self,
        progress: RecipeOutput,
        descriptor: &'static Message,
    ) -> Vec<ExchangeOutput> {
        let reply = match progress {
            RecipeOutput::Messages(messages) => {
                return messages
                    .iter()
                    .map(|wire| self.encode_stream_line(descriptor, wire))
                    .collect();
            }
            RecipeOutput::Response(wire) => Reply::from_json(json(self.quirks, descriptor, &wire)),
            RecipeOutput::End if self.head_sent => return vec![ExchangeOutput::End],
            RecipeOutput::End => Reply::empty_stream(self.quirks),
            RecipeOutput::Failed(concurrency::Error::Refused(error)) => {
                if let Some(output) = connection_failure(&error) {
                    return vec![output];
                }
                let code = recipe::status_code(self.quirks, &error);
                Reply::grpc_error(self.quirks, code, &error_description(&error))
            }
            RecipeOutput::Failed(concurrency::Error::Said(why)) => {
                Reply::grpc_error(self.quirks, 2, &why)
            }
        };
        vec![ExchangeOutput::Reply(reply), ExchangeOutput::End]
    }

    /// Sends the next lease renewal, or ends the response if there are none left.
    fn send_next_renewal(
        &mut self,
        context: &mut JobContext,
        mut remaining: Vec<Request>,
    ) -> Vec<ExchangeOutput> {
        if let Some(request) = remaining.pop() {
            self.state = ExchangeState::Renewal(context.call(request, Micros::MAX), remaining);
            return Vec::new();
        }
        if self.head_sent {
            return vec![ExchangeOutput::End];
        }
        let empty = Reply::empty_stream(self.quirks);
        let status = Request::Vitals;
        self.state = ExchangeState::Reachability(context.call(status, Micros::MAX), Some(empty));
        Vec::new()
    }

    /// Encodes a protobuf message as one JSON line of a stream. The first line also carries the
    /// response head.
    fn encode_stream_line(&mut self, descriptor: &Message, wire: &[u8]) -> ExchangeOutput {
        let answer = json(self.quirks, descriptor, wire);
        let line = format!("{{\"result\":{}}}\n", escape_html_in_json(&answer));
        if std::mem::replace(&mut self.head_sent, true) {
            ExchangeOutput::Chunk(line.into_bytes())
        } else {
            ExchangeOutput::Reply(Reply::stream_start(line))
        }
    }

    /// Ends a streamed response with an error.
    fn fail_stream(&self, error: &Error) -> Vec<ExchangeOutput> {
        let reply = Reply::stream_error(self.quirks, error);
        if self.head_sent {
            vec![ExchangeOutput::Chunk(reply.body), ExchangeOutput::End]
        } else {
            vec![ExchangeOutput::Reply(reply), ExchangeOutput::End]
        }
    }

    fn stream_snapshot(&mut self, snapshot: &SnapshotResponse) -> Vec<ExchangeOutput> {
        let mut output = Vec::new();
        for chunk in chunks::split_snapshot(snapshot) {
            output.push(self.encode_stream_line(&schema::SNAPSHOT_RESPONSE, &chunk));
        }
        output.push(ExchangeOutput::End);
        output
    }
}

/// Opens a watch stream and sends all the requests on it. If there are no requests, no stream is
/// opened.
fn open_watch_stream(context: &mut JobContext, requests: Vec<StreamRequest>) -> ExchangeState {
    let mut requests = requests.into_iter();
    let Some(first) = requests.next() else {
        return ExchangeState::Idle;
    };
    let stream = context.open_stream(first);
    for request in requests {
        context.send_on_stream(stream, request);
    }
    ExchangeState::Watch(stream)
}

/// Converts a refused or broken connection to the matching output. Returns `None` for any other
/// error.
fn connection_failure(error: &Error) -> Option<ExchangeOutput> {
    if *error == Error::CONNECTION_REFUSED {
        Some(ExchangeOutput::ConnectionRefused)
    } else if *error == Error::CONNECTION_BROKEN {
        Some(ExchangeOutput::ConnectionBroken)
    } else {
        None
    }
}
