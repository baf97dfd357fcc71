//! Serves gRPC calls at a member: decodes protobuf requests and produces the response messages and
//! the final status. This module must not depend on the transport or on the client.

use prost::Message as _;
use serde::{Deserialize, Serialize};

use super::{
    chunks,
    grpc_health::{self, HealthMethod},
    quirks::Quirks,
    recipe::{self, Recipe, RecipeCall, RecipeOutput},
    reply::error_description,
};
use ctl::{concurrency, context::JobContext, job::Event};
use etcd::api::{
    Error, LeaseKeepAliveRequest, METHODS, RangeRequest, Request, Response, Rpc, SortOrder,
    SortTarget, StreamRequest, StreamResponse, WatchRequest, schema::Method,
    watch_request::RequestUnion,
};
use units::Micros;

/// One part of the response to a gRPC or HTTP call, sent from the member to the client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResponsePart {
    /// The head of an HTTP response, including the blank line that ends it.
    Head(String),
    /// A gRPC message, or a chunk of an HTTP response body.
    Message(Vec<u8>),
    /// The end of the response, with its final status.
    End(Status),
}

/// The final status of a gRPC call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// The gRPC status code, which is 0 on success.
    pub code: u32,
    pub text: String,
}

/// A gRPC call in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct GrpcCall {
    method: GrpcMethod,
    state: CallState,
    /// The size that the chunks of a `RangeStream` response aim for.
    pub(super) range_chunk_bytes: usize,
}

/// The gRPC method that a client called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum GrpcMethod {
    Etcd(Rpc),
    Health(HealthMethod),
}

#[derive(Clone, Debug, PartialEq)]
enum CallState {
    /// Waiting for the client's first message.
    AwaitingRequest,
    Call(u32),
    /// Waiting for a call that only checks that the member is reachable. Also holds the response.
    Health(u32, Result<&'static [u8], Status>),
    Service(Box<RecipeCall>),
    Watch(u32),
    /// A lease keep-alive stream is open. `unanswered` counts the pending renewals, and
    /// `half_closed` is set once the client has finished sending.
    Renewals {
        stream: u32,
        unanswered: usize,
        half_closed: bool,
    },
    /// The server has nothing more to send, but the call stays open until the client disconnects.
    HeldOpen,
    Finished,
}

impl Status {
    pub(super) fn new(code: u32, text: impl Into<String>) -> Self {
        let text = text.into();
        Self { code, text }
    }

    pub(super) fn from_error(error: &Error) -> Self {
        Self::new(error.code() as u32, error_description(error))
    }

    /// Returns the status of a call whose connection to the member broke.
    #[must_use]
    pub fn connection_broken() -> Self {
        Self::from_error(&Error::CONNECTION_BROKEN)
    }

    fn unimplemented(text: impl Into<String>) -> Self {
        Self::new(12, text)
    }

    fn unmarshal_error() -> Self {
        let text =
            "grpc: error unmarshalling request: proto: cannot parse invalid wire-format data";
        Self::new(13, text)
    }
}

impl GrpcMethod {
    /// Looks up a method by its full name, such as `etcdserverpb.KV/Put`.
    fn from_name(context: &JobContext, name: &str) -> Result<Self, Status> {
        let (service, method) = name.split_once('/').unwrap_or((name, ""));
        let is_available = |method: &&Method| {
            let since = method.response.since;
            method.name == name && since.is_none_or(|since| since <= context.release.name())
        };
        if let Some(known) = METHODS.iter().find(is_available) {
            return Ok(Self::Etcd(known.rpc));
        }
        let is_health = service == grpc_health::SERVICE;
        if is_health && let Some(method) = HealthMethod::from_name(context, method) {
            return Ok(Self::Health(method));
        }
        let is_in_service = |known: &str| {
            known
                .split_once('/')
                .is_some_and(|known| known.0 == service)
        };
        let is_known = is_health || METHODS.iter().any(|known| is_in_service(known.name));
        Err(Status::unimplemented(match is_known {
            true => format!("unknown method {method} for service {service}"),
            false => format!("unknown service {service}"),
        }))
    }
}

impl GrpcCall {
    /// Starts a call to the method with this full name, such as `etcdserverpb.KV/Put`.
    ///
    /// # Errors
    /// Returns `Unimplemented` if the member's release has no such service or method.
    pub fn begin(context: &JobContext, name: &str) -> Result<Self, Status> {
        let method = GrpcMethod::from_name(context, name)?;
        Ok(Self {
            method,
            state: CallState::AwaitingRequest,
            range_chunk_bytes: etcd::Flags::default().request_bytes_max,
        })
    }

    /// Whether the method's responses are a stream.
    pub(super) fn is_stream(&self) -> bool {
        match self.method {
            GrpcMethod::Etcd(rpc) => rpc.method().streams[1],
            GrpcMethod::Health(method) => method == HealthMethod::Watch,
        }
    }

    /// Whether the call has finished.
    pub fn is_over(&self) -> bool {
        self.state == CallState::Finished
    }

    /// Whether the call is waiting for the result of a single request, or of a lock or election
    /// call. This is `false` for watch and keep-alive streams.
    pub fn awaits_response(&self) -> bool {
        matches!(
            self.state,
            CallState::Call(_) | CallState::Health(..) | CallState::Service(_)
        )
    }

    /// Handles a protobuf message from the client and returns any response parts that it produces.
    pub fn handle_message(&mut self, context: &mut JobContext, wire: &[u8]) -> Vec<ResponsePart> {
        let result = match self.method {
            _ if self.is_over() => Ok(()),
            GrpcMethod::Etcd(Rpc::Watch) => self.handle_watch_request(context, wire),
            GrpcMethod::Etcd(Rpc::LeaseKeepAlive) => self.handle_keep_alive(context, wire),
            // The remaining methods take a single request, so further messages are ignored.
            _ if self.state != CallState::AwaitingRequest => Ok(()),
            GrpcMethod::Health(method) => {
                let call = context.call(Request::Vitals, Micros::MAX);
                self.state = CallState::Health(call, method.respond(wire));
                Ok(())
            }
            GrpcMethod::Etcd(rpc) => self.start_request(context, rpc, wire),
        };
        result.map_or_else(|status| self.finish(status), |()| Vec::new())
    }

    /// Handles the client closing its sending side of the call.
    pub fn half_close(&mut self, context: &mut JobContext) -> Vec<ResponsePart> {
        match &mut self.state {
            CallState::Renewals { half_closed, .. } => {
                *half_closed = true;
                self.finish_renewals_if_done(context)
            }
            CallState::AwaitingRequest if self.method == GrpcMethod::Etcd(Rpc::LeaseKeepAlive) => {
                self.finish(Status::default())
            }
            // A watch stream stays open after the client has finished sending.
            CallState::AwaitingRequest if self.method != GrpcMethod::Etcd(Rpc::Watch) => {
                self.finish(Status::new(2, "EOF"))
            }
            _ => Vec::new(),
        }
    }

    /// Handles a client disconnect. Returns `true` if the member still has to clean up a pending
    /// lock or campaign.
    pub fn cancel(&mut self, context: &mut JobContext) -> bool {
        match &mut self.state {
            CallState::Service(service) => service.cancel(context),
            _ => false,
        }
    }

    /// Handles an event and returns any response parts that it produces.
    pub fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<ResponsePart> {
        if is_connection_failure(&event) {
            return self.finish(Status::connection_broken());
        }
        if let CallState::Service(service) = &mut self.state {
            let progress = service.step(context, &event);
            return self.handle_lock_or_election_output(context, progress);
        }
        match (&mut self.state, event) {
            (CallState::Call(expected_id), Event::Response { call, result, .. })
                if *expected_id == call =>
            {
                match result {
                    Ok(reply) => self.handle_response(reply),
                    Err(error) => self.finish(Status::from_error(&error)),
                }
            }
            (CallState::Health(expected_id, response), Event::Response { call, result, .. })
                if *expected_id == call =>
            {
                let reached = result.map_err(|error| Status::from_error(&error));
                match reached.and_then(|_| response.clone()) {
                    Ok(message) => self.send_health_response(message),
                    Err(status) => self.finish(status),
                }
            }
            (CallState::Watch(expected_id), Event::Message { stream, message })
                if *expected_id == stream =>
            {
                encode_stream_response(&message).into_iter().collect()
            }
            (
                CallState::Renewals {
                    stream: expected_id,
                    unanswered,
                    ..
                },
                Event::Message { stream, message },
            ) if *expected_id == stream => {
                *unanswered = unanswered.saturating_sub(1);
                let mut parts: Vec<ResponsePart> =
                    encode_stream_response(&message).into_iter().collect();
                parts.extend(self.finish_renewals_if_done(context));
                parts
            }
            (
                CallState::Watch(expected_id)
                | CallState::Renewals {
                    stream: expected_id,
                    ..
                },
                Event::Closed { stream, error },
            ) if *expected_id == stream => {
                context.mark_stream_closed(stream);
                self.finish(Status::from_error(&error))
            }
            _ => Vec::new(),
        }
    }

    fn finish(&mut self, status: Status) -> Vec<ResponsePart> {
        self.state = CallState::Finished;
        vec![ResponsePart::End(status)]
    }

    fn handle_watch_request(
        &mut self,
        context: &mut JobContext,
        wire: &[u8],
    ) -> Result<(), Status> {
        let decoded = WatchRequest::decode(wire).map_err(|_| Status::unmarshal_error())?;
        let request = match decoded.request_union {
            Some(RequestUnion::CreateRequest(create)) => StreamRequest::WatchCreate(create),
            Some(RequestUnion::CancelRequest(cancel)) => StreamRequest::WatchCancel(cancel),
            Some(RequestUnion::ProgressRequest(_)) => StreamRequest::WatchProgress,
            // An empty watch request is ignored.
            None => return Ok(()),
        };
        match &self.state {
            CallState::Watch(stream) => context.send_on_stream(*stream, request),
            _ => self.state = CallState::Watch(context.open_stream(request)),
        }
        Ok(())
    }

    fn handle_keep_alive(&mut self, context: &mut JobContext, wire: &[u8]) -> Result<(), Status> {
        let decoded = LeaseKeepAliveRequest::decode(wire).map_err(|_| Status::unmarshal_error())?;
        let request = StreamRequest::LeaseKeepAlive(decoded);
        if let CallState::Renewals {
            stream, unanswered, ..
        } = &mut self.state
        {
            *unanswered += 1;
            context.send_on_stream(*stream, request);
        } else {
            self.state = CallState::Renewals {
                stream: context.open_stream(request),
                unanswered: 1,
                half_closed: false,
            };
        }
        Ok(())
    }

    /// Ends a keep-alive stream if the client has finished sending and every renewal has been
    /// answered.
    fn finish_renewals_if_done(&mut self, context: &mut JobContext) -> Vec<ResponsePart> {
        match self.state {
            CallState::Renewals {
                stream,
                unanswered: 0,
                half_closed: true,
            } => {
                context.close_stream(stream);
                self.finish(Status::default())
            }
            _ => Vec::new(),
        }
    }

    fn start_request(
        &mut self,
        context: &mut JobContext,
        rpc: Rpc,
        wire: &[u8],
    ) -> Result<(), Status> {
        let request = match rpc {
            Rpc::RangeStream => Some(Request::Range(decode_range_stream_request(wire)?)),
            rpc => Request::decode(rpc, wire),
        };
        self.state = match request {
            Some(request) => CallState::Call(context.call(request, Micros::MAX)),
            None => {
                let recipe = Recipe::decode(rpc, wire).ok_or_else(Status::unmarshal_error)?;
                let service = RecipeCall::begin(context, recipe);
                if let Some(why) = service.rejection_reason() {
                    return Err(Status::new(2, why));
                }
                CallState::Service(Box::new(service))
            }
        };
        Ok(())
    }

    fn send_health_response(&mut self, message: &[u8]) -> Vec<ResponsePart> {
        let mut parts = vec![ResponsePart::Message(message.to_vec())];
        match self.is_stream() {
            true => self.state = CallState::HeldOpen,
            false => parts.extend(self.finish(Status::default())),
        }
        parts
    }

    fn handle_response(&mut self, reply: Response) -> Vec<ResponsePart> {
        let mut parts = match (self.method, reply) {
            (GrpcMethod::Etcd(Rpc::RangeStream), Response::Range(range)) => {
                chunks::split_range(range, self.range_chunk_bytes)
                    .into_iter()
                    .map(ResponsePart::Message)
                    .collect()
            }
            (_, Response::Snapshot(snapshot)) => chunks::split_snapshot(&snapshot)
                .map(ResponsePart::Message)
                .collect(),
            (_, reply) => vec![ResponsePart::Message(reply.encode())],
        };
        parts.extend(self.finish(Status::default()));
        parts
    }

    /// Converts the output of a lock or election call to response parts.
    fn handle_lock_or_election_output(
        &mut self,
        context: &JobContext,
        progress: RecipeOutput,
    ) -> Vec<ResponsePart> {
        match progress {
            RecipeOutput::Messages(messages) => {
                messages.into_iter().map(ResponsePart::Message).collect()
            }
            RecipeOutput::Response(wire) => {
                let mut parts = vec![ResponsePart::Message(wire)];
                parts.extend(self.finish(Status::default()));
                parts
            }
            RecipeOutput::End => self.finish(Status::default()),
            RecipeOutput::Failed(concurrency::Error::Refused(error)) => {
                let code = recipe::status_code(Quirks::for_release(context.release), &error);
                self.finish(Status::new(code, error_description(&error)))
            }
            RecipeOutput::Failed(concurrency::Error::Said(why)) => self.finish(Status::new(2, why)),
        }
    }
}

/// Whether the event means that the member's process has ended or has closed its connections. That
/// ends the call itself, even if it reaches only the in-process client of a lock or an election.
fn is_connection_failure(event: &Event) -> bool {
    let (Event::Response {
        result: Err(error), ..
    }
    | Event::Closed { error, .. }) = event
    else {
        return false;
    };
    let failures = [
        Error::CONNECTION_BROKEN,
        Error::CONNECTION_REFUSED,
        Error::MEMBER_CLOSING,
    ];
    failures.contains(error)
}

fn encode_stream_response(response: &StreamResponse) -> Option<ResponsePart> {
    Some(ResponsePart::Message(match response {
        StreamResponse::Watch(reply) => reply.encode_to_vec(),
        StreamResponse::LeaseKeepAlive(reply) => reply.encode_to_vec(),
    }))
}

/// Decodes a `RangeStream` request. Custom sort orders and revision filters are rejected as
/// unimplemented.
fn decode_range_stream_request(wire: &[u8]) -> Result<RangeRequest, Status> {
    let decoded = RangeRequest::decode(wire).map_err(|_| Status::unmarshal_error())?;
    let is_default_order = decoded.sort_order == SortOrder::None as i32
        || (decoded.sort_order == SortOrder::Ascend as i32
            && decoded.sort_target == SortTarget::Key as i32);
    let bounds = [
        decoded.min_mod_revision,
        decoded.max_mod_revision,
        decoded.min_create_revision,
        decoded.max_create_revision,
    ];
    let why = if !is_default_order {
        "RangeStream does not support custom sort orders"
    } else if bounds != [0; 4] {
        "RangeStream does not support revision filters"
    } else {
        return Ok(decoded);
    };
    Err(Status::unimplemented(why))
}
