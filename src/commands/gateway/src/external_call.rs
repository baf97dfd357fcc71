//! A gRPC or HTTP request to a member's client port from an external client, which is a real
//! program outside the simulation. This module must not depend on how either protocol is
//! transported.

use super::{
    Exchange, ExchangeOutput, Reply, RoutedRequest, format_http_date,
    grpc::{GrpcCall, ResponsePart, Status},
    method_at_target,
    quirks::Quirks,
    route_request,
};
use ctl::{context::JobContext, job::Event};
use etcd::api::{Error, schema::Method};

/// A gRPC call or HTTP request in progress from a real program outside the simulation.
#[derive(Clone, Debug, PartialEq)]
pub enum Carried {
    Grpc(GrpcCall),
    Http(HttpCall),
}

/// An HTTP request in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct HttpCall {
    verb: String,
    target: String,
    /// The state machine that executes the request on the member, or `None` until the request body
    /// arrives.
    exchange: Option<Exchange>,
    is_over: bool,
}

impl Carried {
    /// Starts a call. `method` is either a gRPC method such as `etcdserverpb.KV/Put`, or an HTTP
    /// method and target such as `GET /metrics`.
    ///
    /// # Errors
    /// Returns a gRPC status if the member doesn't serve the gRPC method.
    pub fn begin(context: &JobContext, method: &str) -> Result<Self, Status> {
        let Some((verb, target)) = method.split_once(' ') else {
            return GrpcCall::begin(context, method).map(Self::Grpc);
        };
        Ok(Self::Http(HttpCall {
            verb: verb.to_owned(),
            target: target.to_owned(),
            exchange: None,
            is_over: false,
        }))
    }

    /// Applies the member's `--max-request-bytes`, which sets the chunk size of `RangeStream`.
    pub const fn set_max_request_bytes(&mut self, bytes: usize) {
        if let Self::Grpc(call) = self {
            call.range_chunk_bytes = bytes;
        }
    }

    /// Whether this is a gRPC call or a request that the gateway turns into one, as opposed to a
    /// request such as `GET /health`.
    pub fn is_rpc(&self) -> bool {
        match self {
            Self::Grpc(_) => true,
            Self::Http(call) => call.method().is_some(),
        }
    }

    /// Whether this is an RPC whose responses are a stream.
    pub fn is_stream(&self) -> bool {
        match self {
            Self::Grpc(call) => call.is_stream(),
            Self::Http(call) => call.method().is_some_and(|method| method.streams[1]),
        }
    }

    /// Returns the output that ends the call with `error`. The caller must then cancel the call.
    pub fn error_response(&self, context: &JobContext, error: &Error) -> Vec<ResponsePart> {
        let status = Status::from_error(error);
        let Self::Http(call) = self else {
            return vec![ResponsePart::End(status)];
        };
        let quirks = Quirks::for_release(context.release);
        let reply = match self.is_stream() {
            true => Reply::stream_error(quirks, error),
            false => Reply::grpc_error(quirks, status.code, &status.text),
        };
        let head = match call.exchange.as_ref().is_some_and(Exchange::has_sent_head) {
            true => None,
            false => Some(call.head(context, &reply)),
        };
        let rest = [
            ResponsePart::Message(reply.body),
            ResponsePart::End(Status::default()),
        ];
        head.into_iter().chain(rest).collect()
    }

    /// Returns whether the call has ended.
    pub fn is_over(&self) -> bool {
        match self {
            Self::Grpc(call) => call.is_over(),
            Self::Http(call) => call.is_over,
        }
    }

    /// Returns whether the client is waiting for a response, as opposed to listening on a gRPC
    /// stream. Any unfinished HTTP request counts as waiting.
    pub fn awaits_response(&self) -> bool {
        match self {
            Self::Grpc(call) => call.awaits_response(),
            Self::Http(call) => !call.is_over,
        }
    }

    /// Handles a gRPC message or an HTTP request body from the client, and returns the output to
    /// send back. A watch over WebSocket has one body per message.
    pub fn handle_message(&mut self, context: &mut JobContext, bytes: &[u8]) -> Vec<ResponsePart> {
        match self {
            Self::Grpc(call) => call.handle_message(context, bytes),
            Self::Http(call) => {
                let routed = route_request(context.release, &call.verb, &call.target, bytes);
                match (&mut call.exchange, routed) {
                    (None, routed) => call.exchange = Some(Exchange::begin(context, routed)),
                    (Some(exchange), RoutedRequest::Watch(requests)) => {
                        exchange.send_watch_requests(context, requests);
                    }
                    (Some(_), _) => {}
                }
                Vec::new()
            }
        }
    }

    /// Handles the end of the client's input, and returns the output to send back.
    pub fn half_close(&mut self, context: &mut JobContext) -> Vec<ResponsePart> {
        match self {
            Self::Grpc(call) => call.half_close(context),
            Self::Http(_) => self.handle_message(context, &[]),
        }
    }

    /// Cancels the call because the client has disconnected. Returns whether the member still has
    /// cleanup to finish, such as deleting a lock key.
    pub fn cancel(&mut self, context: &mut JobContext) -> bool {
        match self {
            Self::Grpc(call) => call.cancel(context),
            Self::Http(call) => {
                let exchange = call.exchange.as_mut();
                exchange.is_some_and(|exchange| exchange.cancel(context))
            }
        }
    }

    /// Handles an event from the cluster, and returns the output to send to the client.
    pub fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<ResponsePart> {
        match self {
            Self::Grpc(call) => call.step(context, event),
            Self::Http(call) => call.step(context, event),
        }
    }
}

impl HttpCall {
    fn method(&self) -> Option<&'static Method> {
        method_at_target(&self.target).filter(|_| self.verb == "POST")
    }

    fn head(&self, context: &JobContext, reply: &Reply) -> ResponsePart {
        ResponsePart::Head(reply.format_head(&self.verb, &format_http_date(context.now)))
    }

    fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<ResponsePart> {
        let Some(exchange) = &mut self.exchange else {
            return Vec::new();
        };
        let mut down = Vec::new();
        for output in exchange.step(context, event) {
            match output {
                ExchangeOutput::Reply(reply) => {
                    down.push(self.head(context, &reply));
                    down.push(ResponsePart::Message(reply.body));
                }
                ExchangeOutput::Chunk(more) => down.push(ResponsePart::Message(more)),
                ExchangeOutput::End => down.push(ResponsePart::End(Status::default())),
                // The client has already seen the failure on its own connection.
                ExchangeOutput::ConnectionRefused | ExchangeOutput::ConnectionBroken => {
                    down.push(ResponsePart::End(Status::connection_broken()));
                }
            }
        }
        self.is_over = matches!(down.last(), Some(ResponsePart::End(_)));
        down
    }
}
