//! gRPC at a member: what a call asks, and the messages and the status that come back, all as
//! protobuf. It must not know how frames travel, nor who sends them.

use prost::Message as _;
use serde::{Deserialize, Serialize};

use super::{
    pieces,
    recipe::{Came, Recipe, Service},
    reply::description,
};
use ctl::{concurrency, context::JobContext, job::Event};
use etcd::api::{
    Error, LeaseKeepAliveRequest, METHODS, RangeRequest, Request, Response, Rpc, SortOrder,
    SortTarget, StreamRequest, StreamResponse, WatchRequest, schema::Method,
    watch_request::RequestUnion,
};
use units::{Micros, Release};

/// Something that comes down a call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Down {
    /// The head of an HTTP answer, blank line included.
    Head(String),
    /// A message of gRPC's, or more of an HTTP answer's body.
    Message(Vec<u8>),
    /// Nothing more.
    End(Status),
}

/// How a call ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// gRPC's code; 0 if all went well.
    pub code: u32,
    pub text: String,
}

/// A call under way.
#[derive(Clone, Debug, PartialEq)]
pub struct GrpcCall {
    asks: Asks,
    waits: Waits,
}

/// What is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Asks {
    Etcd(Rpc),
    /// gRPC's own question whether somebody serves; it may stay to hear when that changes.
    Health {
        stays: bool,
    },
}

#[derive(Clone, Debug, PartialEq)]
enum Waits {
    /// For what is asked.
    Message,
    Call(u32),
    Service(Box<Service>),
    Watch(u32),
    /// Renewals without an answer, and whether no more will come.
    Renewals {
        stream: u32,
        unanswered: usize,
        ended: bool,
    },
    /// There is nothing more to say, but the client stays.
    Client,
    Over,
}

/// The words of gRPC's health service.
const HEALTH: &str = "grpc.health.v1.Health";

/// Its answer that all is well.
const SERVING: [u8; 2] = [8, 1];

impl Status {
    fn new(code: u32, text: impl Into<String>) -> Self {
        let text = text.into();
        Self { code, text }
    }

    fn of(error: &Error) -> Self {
        Self::new(error.code() as u32, description(error))
    }

    /// The member is gone.
    #[must_use]
    pub fn gone() -> Self {
        Self::of(&Error::BROKEN)
    }

    fn unimplemented(text: impl Into<String>) -> Self {
        Self::new(12, text)
    }

    fn unreadable() -> Self {
        let text =
            "grpc: error unmarshalling request: proto: cannot parse invalid wire-format data";
        Self::new(13, text)
    }
}

impl Asks {
    /// Reads a method's name, as in `etcdserverpb.KV/Put`.
    fn named(release: Release, name: &str) -> Result<Self, Status> {
        let (service, method) = name.split_once('/').unwrap_or((name, ""));
        let is_there = |method: &&Method| {
            let since = method.response.since;
            method.name == name && since.is_none_or(|since| since <= release.name())
        };
        match METHODS.iter().find(is_there) {
            Some(known) => return Ok(Self::Etcd(known.rpc)),
            _ if name == format!("{HEALTH}/Check") => return Ok(Self::Health { stays: false }),
            _ if name == format!("{HEALTH}/Watch") => return Ok(Self::Health { stays: true }),
            _ => {}
        }
        let stands = |known: &str| {
            known
                .split_once('/')
                .is_some_and(|known| known.0 == service)
        };
        let is_known = service == HEALTH || METHODS.iter().any(|known| stands(known.name));
        Err(Status::unimplemented(match is_known {
            true => format!("unknown method {method} for service {service}"),
            false => format!("unknown service {service}"),
        }))
    }
}

impl GrpcCall {
    /// A call of this name.
    ///
    /// # Errors
    /// Nobody serves that.
    pub fn begin(context: &JobContext, name: &str) -> Result<Self, Status> {
        let asks = Asks::named(context.release, name)?;
        let waits = Waits::Message;
        Ok(Self { asks, waits })
    }

    /// Whether nothing more is to come.
    pub fn is_over(&self) -> bool {
        self.waits == Waits::Over
    }

    /// Whether its client waits for an answer, and not for news.
    pub fn is_awaited(&self) -> bool {
        matches!(self.waits, Waits::Call(_) | Waits::Service(_))
    }

    /// Takes a message of the client's.
    pub fn message(&mut self, context: &mut JobContext, wire: &[u8]) -> Vec<Down> {
        let taken = match self.asks {
            _ if self.is_over() => Ok(()),
            Asks::Etcd(Rpc::Watch) => self.watch(context, wire),
            Asks::Etcd(Rpc::LeaseKeepAlive) => self.renew(context, wire),
            // One question is all that these take.
            _ if self.waits != Waits::Message => Ok(()),
            Asks::Health { .. } => {
                self.waits = Waits::Call(context.call(Request::Vitals, Micros::MAX));
                Ok(())
            }
            Asks::Etcd(rpc) => self.ask(context, rpc, wire),
        };
        taken.map_or_else(|status| self.end(status), |()| Vec::new())
    }

    /// The client has said all it will say.
    pub fn half_close(&mut self, context: &mut JobContext) -> Vec<Down> {
        match &mut self.waits {
            Waits::Renewals { ended, .. } => {
                *ended = true;
                self.end_renewals(context)
            }
            Waits::Message if self.asks == Asks::Etcd(Rpc::LeaseKeepAlive) => {
                self.end(Status::default())
            }
            // A stream of watchers stays for its client.
            Waits::Message if self.asks != Asks::Etcd(Rpc::Watch) => {
                self.end(Status::new(2, "EOF"))
            }
            _ => Vec::new(),
        }
    }

    /// The client leaves; whether the member has something left to undo.
    pub fn cancel(&mut self, context: &mut JobContext) -> bool {
        match &mut self.waits {
            Waits::Service(service) => service.cancel(context),
            _ => false,
        }
    }

    /// Takes an event.
    pub fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<Down> {
        if let Waits::Service(service) = &mut self.waits {
            let came = service.step(context, &event);
            return self.came(came);
        }
        match (&mut self.waits, event) {
            (Waits::Call(number), Event::Response { call, result, .. }) if *number == call => {
                match result {
                    Ok(answer) => self.answer(answer),
                    Err(error) => self.end(Status::of(&error)),
                }
            }
            (Waits::Watch(number), Event::Message { stream, message }) if *number == stream => {
                message_of(&message).into_iter().collect()
            }
            (
                Waits::Renewals {
                    stream: number,
                    unanswered,
                    ..
                },
                Event::Message { stream, message },
            ) if *number == stream => {
                *unanswered = unanswered.saturating_sub(1);
                let mut down: Vec<Down> = message_of(&message).into_iter().collect();
                down.extend(self.end_renewals(context));
                down
            }
            (
                Waits::Watch(number) | Waits::Renewals { stream: number, .. },
                Event::Closed { stream, error },
            ) if *number == stream => {
                context.closed(stream);
                self.end(Status::of(&error))
            }
            _ => Vec::new(),
        }
    }

    fn end(&mut self, status: Status) -> Vec<Down> {
        self.waits = Waits::Over;
        vec![Down::End(status)]
    }

    fn watch(&mut self, context: &mut JobContext, wire: &[u8]) -> Result<(), Status> {
        let asked = WatchRequest::decode(wire).map_err(|_| Status::unreadable())?;
        let request = match asked.request_union {
            Some(RequestUnion::CreateRequest(create)) => StreamRequest::WatchCreate(create),
            Some(RequestUnion::CancelRequest(cancel)) => StreamRequest::WatchCancel(cancel),
            Some(RequestUnion::ProgressRequest(_)) => StreamRequest::WatchProgress,
            // It says nothing.
            None => return Ok(()),
        };
        match &self.waits {
            Waits::Watch(stream) => context.send(*stream, request),
            _ => self.waits = Waits::Watch(context.open(request)),
        }
        Ok(())
    }

    fn renew(&mut self, context: &mut JobContext, wire: &[u8]) -> Result<(), Status> {
        let asked = LeaseKeepAliveRequest::decode(wire).map_err(|_| Status::unreadable())?;
        let request = StreamRequest::LeaseKeepAlive(asked);
        if let Waits::Renewals {
            stream, unanswered, ..
        } = &mut self.waits
        {
            *unanswered += 1;
            context.send(*stream, request);
        } else {
            self.waits = Waits::Renewals {
                stream: context.open(request),
                unanswered: 1,
                ended: false,
            };
        }
        Ok(())
    }

    /// Renewals end once all were answered.
    fn end_renewals(&mut self, context: &mut JobContext) -> Vec<Down> {
        match self.waits {
            Waits::Renewals {
                stream,
                unanswered: 0,
                ended: true,
            } => {
                context.close(stream);
                self.end(Status::default())
            }
            _ => Vec::new(),
        }
    }

    fn ask(&mut self, context: &mut JobContext, rpc: Rpc, wire: &[u8]) -> Result<(), Status> {
        let request = match rpc {
            Rpc::RangeStream => Some(Request::Range(streamed(wire)?)),
            rpc => Request::decode(rpc, wire),
        };
        self.waits = match request {
            Some(request) => Waits::Call(context.call(request, Micros::MAX)),
            None => {
                let recipe = Recipe::decode(rpc, wire).ok_or_else(Status::unreadable)?;
                let service = Service::begin(context, recipe);
                if let Some(why) = service.refused() {
                    return Err(Status::new(2, why));
                }
                Waits::Service(Box::new(service))
            }
        };
        Ok(())
    }

    fn answer(&mut self, answer: Response) -> Vec<Down> {
        let mut down = match (self.asks, answer) {
            (Asks::Health { stays }, _) => {
                let serving = Down::Message(SERVING.to_vec());
                if stays {
                    self.waits = Waits::Client;
                    return vec![serving];
                }
                vec![serving]
            }
            (Asks::Etcd(Rpc::RangeStream), Response::Range(range)) => pieces::of_range(range)
                .into_iter()
                .map(Down::Message)
                .collect(),
            (_, Response::Snapshot(file)) => {
                pieces::of_snapshot(&file).map(Down::Message).collect()
            }
            (_, answer) => vec![Down::Message(answer.encode())],
        };
        down.extend(self.end(Status::default()));
        down
    }

    /// What a lock or an election says.
    fn came(&mut self, came: Came) -> Vec<Down> {
        match came {
            Came::News(news) => news.into_iter().map(Down::Message).collect(),
            Came::Answer(wire) => {
                let mut down = vec![Down::Message(wire)];
                down.extend(self.end(Status::default()));
                down
            }
            Came::End => self.end(Status::default()),
            // The member's own client keeps no code.
            Came::Failed(concurrency::Error::Refused(error)) => {
                self.end(Status::new(2, description(&error)))
            }
            Came::Failed(concurrency::Error::Said(why)) => self.end(Status::new(2, why)),
        }
    }
}

fn message_of(response: &StreamResponse) -> Option<Down> {
    Some(Down::Message(match response {
        StreamResponse::Watch(answer) => answer.encode_to_vec(),
        StreamResponse::LeaseKeepAlive(answer) => answer.encode_to_vec(),
    }))
}

/// A range whose answer comes in pieces; that can't be sorted.
fn streamed(wire: &[u8]) -> Result<RangeRequest, Status> {
    let asked = RangeRequest::decode(wire).map_err(|_| Status::unreadable())?;
    let is_usual = asked.sort_order == SortOrder::None as i32
        || (asked.sort_order == SortOrder::Ascend as i32
            && asked.sort_target == SortTarget::Key as i32);
    let bounds = [
        asked.min_mod_revision,
        asked.max_mod_revision,
        asked.min_create_revision,
        asked.max_create_revision,
    ];
    let why = if !is_usual {
        "RangeStream does not support custom sort orders"
    } else if bounds != [0; 4] {
        "RangeStream does not support revision filters"
    } else {
        return Ok(asked);
    };
    Err(Status::unimplemented(why))
}
