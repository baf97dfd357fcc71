//! One HTTP request carried out: the calls it makes at its member, and what comes back.
//!
//! It must not know who asked, nor what is done with the answer.

use prost::Message as _;

use ctl::concurrency;
use ctl::context::JobContext;
use ctl::job::Event;
use etcd::api::schema::{self, Message};
use etcd::api::{Error, Request, Response, SnapshotResponse, StreamRequest, StreamResponse};
use units::Micros;

use super::{
    Ask,
    health::{self, Checkup},
    manner::Manner,
    pieces,
    probes::Probe,
    recipe::{Came, Service},
    reply::{Reply, description},
    write::{answer as json, nested},
};

/// Something that came back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Said {
    /// An answer; a stream's goes on.
    Reply(Reply),
    /// More of a stream.
    More(Vec<u8>),
    /// That was all.
    End,
    /// Nobody listens there.
    Refused,
    /// The connection broke.
    Broken,
}

/// A request under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Exchange {
    manner: &'static Manner,
    waits: Waits,
    /// The head of a stream is out.
    told: bool,
}

#[derive(Clone, Debug, PartialEq)]
enum Waits {
    /// Nothing, or nothing any more.
    Nothing,
    /// Whether anybody is there at all; then this is said, or nothing before the client leaves.
    Answer(u32, Option<Reply>),
    Call(u32, &'static Message),
    /// A renewal, and those after it, the next one last.
    Renewal(u32, Vec<Request>),
    Watch(u32),
    Snapshot(u32),
    Version(u32),
    Metrics(u32),
    Health(u32, Checkup),
    Probe(u32, Probe),
    /// The read that proves a quorum.
    Quorum(u32),
    /// The same for a probe, with what went wrong before.
    LastCheck(u32, Probe),
    Recipe(Box<Service>, &'static Message),
}

impl Exchange {
    pub(crate) fn begin(context: &mut JobContext, ask: Ask) -> Self {
        let manner = Manner::of(context.release);
        let call = |context: &mut JobContext, request| context.call(request, Micros::MAX);
        let status = Request::Vitals;
        let waits = match ask {
            Ask::Answer(reply) => Waits::Answer(call(context, status), Some(reply)),
            Ask::Watch(requests) if requests.is_empty() => {
                Waits::Answer(call(context, status), None)
            }
            Ask::Call(request, table) => Waits::Call(call(context, request), table),
            Ask::Snapshot(request) => Waits::Snapshot(call(context, request)),
            Ask::Version => Waits::Version(call(context, status)),
            Ask::Metrics => Waits::Metrics(call(context, Request::Metrics)),
            Ask::Health(checkup) => Waits::Health(call(context, status), checkup),
            Ask::Probe(probe) => Waits::Probe(call(context, status), probe),
            Ask::Watch(requests) => open(context, requests),
            Ask::KeepAlive(mut requests) => {
                requests.reverse();
                let mut exchange = Self::waiting(manner, Waits::Nothing);
                exchange.renew(context, requests);
                return exchange;
            }
            Ask::Recipe(recipe, table) => {
                let service = Service::begin(context, recipe);
                match service.refused() {
                    Some(why) => {
                        let refusal = Reply::refused(manner, 2, why);
                        Waits::Answer(call(context, status), Some(refusal))
                    }
                    None => Waits::Recipe(Box::new(service), table),
                }
            }
        };
        Self::waiting(manner, waits)
    }

    const fn waiting(manner: &'static Manner, waits: Waits) -> Self {
        Self {
            manner,
            waits,
            told: false,
        }
    }

    /// Whether a stream has begun that only its client ends.
    pub(crate) const fn holds(&self) -> bool {
        match &self.waits {
            Waits::Watch(_) => self.told,
            Waits::Recipe(service, _) => service.streams(),
            _ => false,
        }
    }

    /// The client leaves; whether the member has something left to undo, whose end is said.
    pub(crate) fn cancel(&mut self, context: &mut JobContext) -> bool {
        match &mut self.waits {
            Waits::Recipe(service, _) => service.cancel(context),
            _ => false,
        }
    }

    /// Takes an event.
    pub(crate) fn step(&mut self, context: &mut JobContext, event: Event) -> Vec<Said> {
        if let Waits::Recipe(service, table) = &mut self.waits {
            let (came, table) = (service.step(context, &event), *table);
            return self.came(came, table);
        }
        match event {
            Event::Response { call, result, .. } if self.awaits(call) => {
                let broken = result.as_ref().err().and_then(broken);
                broken.map_or_else(|| self.answered(context, result), |said| vec![said])
            }
            Event::Message { stream, message } if self.waits == Waits::Watch(stream) => {
                let StreamResponse::Watch(answer) = message else {
                    return Vec::new();
                };
                vec![self.line(&schema::WATCH_RESPONSE, &answer.encode_to_vec())]
            }
            Event::Closed { stream, error } if self.waits == Waits::Watch(stream) => {
                context.closed(stream);
                broken(&error).map_or_else(|| self.failed(&error), |said| vec![said])
            }
            _ => Vec::new(),
        }
    }

    const fn awaits(&self, number: u32) -> bool {
        match &self.waits {
            Waits::Answer(call, _)
            | Waits::Call(call, _)
            | Waits::Renewal(call, _)
            | Waits::Snapshot(call)
            | Waits::Version(call)
            | Waits::Metrics(call)
            | Waits::Health(call, _)
            | Waits::Probe(call, _)
            | Waits::Quorum(call)
            | Waits::LastCheck(call, _) => *call == number,
            Waits::Nothing | Waits::Watch(_) | Waits::Recipe(..) => false,
        }
    }

    fn answered(&mut self, context: &mut JobContext, result: Result<Response, Error>) -> Vec<Said> {
        let reply = match (std::mem::replace(&mut self.waits, Waits::Nothing), result) {
            (Waits::Answer(_, Some(reply)), _) => reply,
            (Waits::Answer(_, None), _) => return Vec::new(),
            (Waits::Call(_, table), Ok(answer)) => {
                Reply::answer(json(self.manner, table, &answer.encode()))
            }
            (Waits::Renewal(_, rest), Ok(answer)) => {
                let wire = answer.encode();
                let mut said = vec![self.line(&schema::LEASE_KEEP_ALIVE_RESPONSE, &wire)];
                said.extend(self.renew(context, rest));
                return said;
            }
            (Waits::Snapshot(_), Ok(Response::Snapshot(answer))) => {
                return self.pieces(&answer);
            }
            (Waits::Renewal(..) | Waits::Snapshot(_), Err(error)) => return self.failed(&error),
            (Waits::Version(_), Ok(Response::Status(status))) => {
                health::version(self.manner, context.release, &status)
            }
            (Waits::Metrics(_), Ok(Response::Metrics(metrics))) => {
                health::metrics(self.manner, &metrics)
            }
            (Waits::Health(_, checkup), Ok(Response::Status(status))) => {
                let alone = checkup.alone;
                match health::of_status(self.manner, &status, checkup) {
                    Some(reply) => reply,
                    None => {
                        let read = context.call(health::read(alone), Micros::MAX);
                        self.waits = Waits::Quorum(read);
                        return Vec::new();
                    }
                }
            }
            (Waits::Quorum(_), result) => health::of_read(result.err().as_ref()),
            (Waits::Probe(_, mut probe), Ok(Response::Status(status))) => {
                probe.look(&status);
                if probe.reads() {
                    let read = context.call(health::read(false), Micros::MAX);
                    self.waits = Waits::LastCheck(read, probe);
                    return Vec::new();
                }
                probe.reply()
            }
            (Waits::LastCheck(_, mut probe), result) => {
                probe.heard(result.err().as_ref());
                probe.reply()
            }
            (_, Err(error)) => Reply::error(self.manner, &error),
            // A member answers what it was asked.
            (_, Ok(_)) => Reply::refused(self.manner, 13, "unexpected answer"),
        };
        vec![Said::Reply(reply), Said::End]
    }

    /// What a lock or an election says.
    fn came(&mut self, came: Came, table: &'static Message) -> Vec<Said> {
        let reply = match came {
            Came::News(news) => return news.iter().map(|wire| self.line(table, wire)).collect(),
            Came::Answer(wire) => Reply::answer(json(self.manner, table, &wire)),
            Came::End if self.told => return vec![Said::End],
            Came::End => Reply::empty_stream(self.manner),
            Came::Failed(concurrency::Error::Refused(error)) => {
                if let Some(said) = broken(&error) {
                    return vec![said];
                }
                // The member's own client keeps no code.
                Reply::refused(self.manner, 2, &description(&error))
            }
            Came::Failed(concurrency::Error::Said(why)) => Reply::refused(self.manner, 2, &why),
        };
        vec![Said::Reply(reply), Said::End]
    }

    /// The next renewal; after the last one, the end.
    fn renew(&mut self, context: &mut JobContext, mut rest: Vec<Request>) -> Vec<Said> {
        if let Some(request) = rest.pop() {
            self.waits = Waits::Renewal(context.call(request, Micros::MAX), rest);
            return Vec::new();
        }
        if self.told {
            return vec![Said::End];
        }
        let empty = Reply::empty_stream(self.manner);
        let status = Request::Vitals;
        self.waits = Waits::Answer(context.call(status, Micros::MAX), Some(empty));
        Vec::new()
    }

    /// One line of a stream.
    fn line(&mut self, table: &Message, wire: &[u8]) -> Said {
        let answer = json(self.manner, table, wire);
        let line = format!("{{\"result\":{}}}\n", nested(&answer));
        if std::mem::replace(&mut self.told, true) {
            Said::More(line.into_bytes())
        } else {
            Said::Reply(Reply::stream(line))
        }
    }

    /// A stream's end with an error.
    fn failed(&self, error: &Error) -> Vec<Said> {
        let reply = Reply::stream_error(self.manner, error);
        if self.told {
            vec![Said::More(reply.body), Said::End]
        } else {
            vec![Said::Reply(reply), Said::End]
        }
    }

    fn pieces(&mut self, file: &SnapshotResponse) -> Vec<Said> {
        let mut said = Vec::new();
        for piece in pieces::of_snapshot(file) {
            said.push(self.line(&schema::SNAPSHOT_RESPONSE, &piece));
        }
        said.push(Said::End);
        said
    }
}

/// Opens a watch stream and says all there is to say; a client that says nothing waits.
fn open(context: &mut JobContext, requests: Vec<StreamRequest>) -> Waits {
    let mut requests = requests.into_iter();
    let Some(first) = requests.next() else {
        return Waits::Nothing;
    };
    let stream = context.open(first);
    for request in requests {
        context.send(stream, request);
    }
    Waits::Watch(stream)
}

/// What an error says of the connection, if it is about that.
fn broken(error: &Error) -> Option<Said> {
    if *error == Error::REFUSED {
        Some(Said::Refused)
    } else if *error == Error::BROKEN {
        Some(Said::Broken)
    } else {
        None
    }
}
