//! What a program outside asks at a member's port, whichever way: gRPC or HTTP. It must not know
//! how either travels.

use super::{
    Exchange, Said, ask, date,
    grpc::{Down, GrpcCall, Status},
};
use ctl::{context::JobContext, job::Event};

/// Such a question under way.
#[derive(Clone, Debug, PartialEq)]
pub enum Carried {
    Grpc(GrpcCall),
    Http(HttpCall),
}

/// An HTTP request under way.
#[derive(Clone, Debug, PartialEq)]
pub struct HttpCall {
    verb: String,
    target: String,
    /// None until its body is there.
    exchange: Option<Exchange>,
    is_over: bool,
}

impl Carried {
    /// A call by its name, as in `etcdserverpb.KV/Put`, or a request, as in `GET /metrics`.
    ///
    /// # Errors
    /// Nobody serves that.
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

    /// Whether nothing more is to come.
    pub fn is_over(&self) -> bool {
        match self {
            Self::Grpc(call) => call.is_over(),
            Self::Http(call) => call.is_over,
        }
    }

    /// Whether its program waits for an answer, and not for news.
    pub fn is_awaited(&self) -> bool {
        match self {
            Self::Grpc(call) => call.is_awaited(),
            Self::Http(call) => !call.is_over,
        }
    }

    /// Takes a message, or the body of a request.
    pub fn message(&mut self, context: &mut JobContext, bytes: &[u8]) -> Vec<Down> {
        match self {
            Self::Grpc(call) => call.message(context, bytes),
            Self::Http(call) => {
                if call.exchange.is_none() {
                    let asked = ask(context.release, &call.verb, &call.target, bytes);
                    call.exchange = Some(Exchange::begin(context, asked));
                }
                Vec::new()
            }
        }
    }

    /// The program has said all it will say.
    pub fn half_close(&mut self, context: &mut JobContext) -> Vec<Down> {
        match self {
            Self::Grpc(call) => call.half_close(context),
            Self::Http(_) => self.message(context, &[]),
        }
    }

    /// The program leaves; whether the member has something left to undo.
    pub fn cancel(&mut self, context: &mut JobContext) -> bool {
        match self {
            Self::Grpc(call) => call.cancel(context),
            Self::Http(call) => {
                let exchange = call.exchange.as_mut();
                exchange.is_some_and(|exchange| exchange.cancel(context))
            }
        }
    }

    /// Takes an event.
    pub fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<Down> {
        match self {
            Self::Grpc(call) => call.step(context, event),
            Self::Http(call) => call.step(context, event),
        }
    }
}

impl HttpCall {
    fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<Down> {
        let Some(exchange) = &mut self.exchange else {
            return Vec::new();
        };
        let mut down = Vec::new();
        for said in exchange.step(context, event) {
            match said {
                Said::Reply(reply) => {
                    down.push(Down::Head(reply.head(&self.verb, &date(context.now))));
                    down.push(Down::Message(reply.body));
                }
                Said::More(more) => down.push(Down::Message(more)),
                Said::End => down.push(Down::End(Status::default())),
                // Its connection has told it already.
                Said::Refused | Said::Broken => down.push(Down::End(Status::gone())),
            }
        }
        self.is_over = matches!(down.last(), Some(Down::End(_)));
        down
    }
}
