//! What is under way between clients and members, for who looks on: it decides nothing.

use super::{World, agenda::Event};
use etcd::{
    CallKey, StreamKey,
    api::{self, Code, Error, Response, StreamResponse, WatchResponse},
};
use units::Micros;

/// Something that a client or its member has under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trip {
    pub what: TripKind,
    /// When it is over.
    pub ends: Micros,
}

/// The kinds of trip.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TripKind {
    /// A request to the member.
    Request,
    /// Its answer.
    Answer,
    /// The answer that a lease was renewed.
    Renewed,
    /// The answer that a watcher was made.
    Created,
    /// Events of these first and last revisions.
    Events(u64, u64),
    /// The member says that it cannot serve now.
    Refusal,
    /// The client notices that its connection is broken.
    Break,
    /// The client waits before it tries again.
    Pause,
    /// The same where none of its endpoints answers.
    Unreached,
}

impl World {
    /// What a call has under way.
    pub fn call_trips(&self, key: CallKey) -> Vec<Trip> {
        let Some(known) = self.calls.get(&key) else {
            return Vec::new();
        };
        let is_its = |call: &CallKey, attempt: &u32| *call == key && *attempt == known.attempt;
        self.trips(|event| match event {
            Event::CallArrives { call, attempt, .. } if is_its(call, attempt) => {
                Some(TripKind::Request)
            }
            Event::AnswerArrives {
                call,
                attempt,
                result,
            } if is_its(call, attempt) => Some(match result.as_ref() {
                Ok(Response::LeaseKeepAlive(answer)) if answer.ttl > 0 => TripKind::Renewed,
                Ok(_) => TripKind::Answer,
                Err(error) => refusal(error),
            }),
            Event::CallRetry { call, attempt } if is_its(call, attempt) => {
                Some(pause(known.refused, TripKind::Pause))
            }
            _ => None,
        })
    }

    /// What a stream has under way.
    pub fn stream_trips(&self, key: StreamKey) -> Vec<Trip> {
        let Some(known) = self.streams.get(&key) else {
            return Vec::new();
        };
        let is_its = |stream: &StreamKey, of: &u32| *stream == key && *of == known.connection;
        self.trips(|event| match event {
            Event::StreamUp { stream, .. } if *stream == key => Some(TripKind::Request),
            Event::StreamDown {
                stream,
                connection,
                response,
            } if is_its(stream, connection) => Some(message(response)),
            Event::StreamClosed {
                stream,
                connection,
                error,
            } if is_its(stream, connection) => Some(refusal(error)),
            Event::StreamRetry { stream, connection } if is_its(stream, connection) => {
                Some(pause(known.refused, TripKind::Break))
            }
            _ => None,
        })
    }

    fn trips(&self, kind: impl Fn(&Event) -> Option<TripKind>) -> Vec<Trip> {
        let planned = self.agenda.events();
        let trips = planned.filter_map(|(ends, event)| {
            let what = kind(event)?;
            Some(Trip { what, ends })
        });
        trips.collect()
    }
}

const fn pause(refused: u32, otherwise: TripKind) -> TripKind {
    if refused > 0 {
        TripKind::Unreached
    } else {
        otherwise
    }
}

fn message(response: &StreamResponse) -> TripKind {
    match response {
        StreamResponse::LeaseKeepAlive(answer) if answer.ttl > 0 => TripKind::Renewed,
        StreamResponse::Watch(WatchResponse { created: true, .. }) => TripKind::Created,
        StreamResponse::Watch(answer) => {
            let revision = |event: &api::Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
            let ends = [answer.events.first(), answer.events.last()];
            match ends.map(|event| event.map(|event| revision(event).cast_unsigned())) {
                [Some(first), Some(last)] => TripKind::Events(first, last),
                _ => TripKind::Answer,
            }
        }
        StreamResponse::LeaseKeepAlive(_) => TripKind::Answer,
    }
}

fn refusal(error: &Error) -> TripKind {
    if *error == Error::REFUSED {
        TripKind::Unreached
    } else if [Error::BROKEN, Error::CLOSING].contains(error) {
        TripKind::Break
    } else if error.code() == Code::Unavailable {
        TripKind::Refusal
    } else {
        TripKind::Answer
    }
}
