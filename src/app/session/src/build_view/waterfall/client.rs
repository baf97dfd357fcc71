//! What a client and the member it asks say to each other, over a call or a stream.

use super::{Aim, Observer};
use crate::{
    scene::Scene,
    view::{Endpoint, Part, PartKind, WayEnd},
};
use etcd::{ReadStage, api::Error};
use sim::{Owner, Power, Trip, TripKind, World};
use units::Micros;

/// What the client has under way at first: it belongs to something earlier.
pub(super) fn trips(world: &World, aim: &Aim) -> Vec<Trip> {
    let stream = aim.client.and_then(|(owner, number)| {
        let mut streams = world.streams_of(owner);
        streams.find(|stream| stream.number == number)
    });
    stream.map_or_else(Vec::new, |stream| world.stream_trips(stream.key))
}

impl Observer {
    /// Looks at the client's side; says whether it still waits.
    pub(super) fn see_client(&mut self, scene: &Scene) -> bool {
        let Some((owner, number)) = self.aim.client else {
            return false;
        };
        let world = scene.world();
        let exchange = scene.exchanges.get(&(owner.0, number));
        let under_way = self.at_member(world, (owner, number));
        let trips = under_way.as_ref().map_or(&[][..], |under_way| &under_way.1);
        let came = match self.event() {
            Some(_) => self.event_came(trips, world.now()),
            None => exchange
                .is_some_and(|exchange| exchange.answered.is_some_and(|at| at >= self.aim.from)),
        };
        if came && self.begun {
            let answer = exchange.and_then(|exchange| exchange.answer.as_ref());
            let late = matches!(answer, Some(Err(Error::DeadlineExceeded)));
            self.way.outcome = match self.event() {
                Some(_) => WayEnd::Heard,
                None if late => WayEnd::TimedOut,
                None => WayEnd::Answered,
            };
            return false;
        }
        let Some((member, trips)) = under_way else {
            if self.begun {
                self.way.outcome = WayEnd::Left;
            }
            return false;
        };
        if self.way.endpoints.is_empty() {
            let known = exchange.map(|exchange| exchange.endpoints.as_slice());
            self.way.endpoints = endpoints(world, known.unwrap_or_default());
        }
        self.begun |= self.aim.request.is_none();
        self.ask(member);
        for trip in trips {
            self.see_trip(trip, world.now());
        }
        true
    }

    /// Which member has the call or stream, what it does for it, and what is under way.
    fn at_member(
        &mut self,
        world: &World,
        (owner, number): (Owner, u32),
    ) -> Option<(Option<usize>, Vec<Trip>)> {
        let server = |member: Option<usize>| world.node(member?)?.server();
        if let Some(call) = world.calls_of(owner).find(|place| place.number == number) {
            let server = server(call.member);
            let read = match server.and_then(|server| server.read_stage(call.key)) {
                Some(ReadStage::Asked(context)) => Some(context),
                _ => None,
            };
            let question = server.and_then(|server| server.asked_for_call(call.key));
            self.question = question.or(self.question);
            let trail = world.trail_of(owner, number);
            self.try_anew(trail.map(|trail| trail.request), read, world.now());
            return Some((call.member, world.call_trips(call.key)));
        }
        let stream = world
            .streams_of(owner)
            .find(|place| place.number == number)?;
        let question = server(stream.member).and_then(|server| server.asked_for_stream(stream.key));
        self.question = question.or(self.question);
        Some((stream.member, world.stream_trips(stream.key)))
    }

    /// Whether the event that is followed has arrived. One whose connection broke is lost.
    fn event_came(&mut self, trips: &[Trip], now: Micros) -> bool {
        let mut parts = self.way.parts.iter_mut();
        let Some(part) = parts.find(|part| part.what == PartKind::Events && !part.lost) else {
            return false;
        };
        let is_it =
            |trip: &Trip| matches!(trip.what, TripKind::Events(..)) && trip.ends == part.ends;
        let flies = trips.iter().any(is_it);
        part.lost = !flies && now < part.ends;
        !flies && !part.lost
    }

    /// Notes which member the client asks now.
    fn ask(&mut self, member: Option<usize>) {
        self.member = member.or(self.member);
        if member.is_some() {
            let mut endpoints = self.way.endpoints.iter_mut();
            if let Some(endpoint) = endpoints.find(|endpoint| endpoint.member == member) {
                endpoint.asked = true;
            }
        }
    }

    fn see_trip(&mut self, trip: Trip, now: Micros) {
        if self.trips.contains(&trip) {
            return;
        }
        self.trips.push(trip);
        let (up, down, own) = ((None, self.member), (self.member, None), (None, None));
        let (what, (from, to)) = match trip.what {
            TripKind::Request => (PartKind::Call, up),
            TripKind::Answer => (PartKind::Answer, down),
            TripKind::Renewed => {
                if self.question.is_none() {
                    self.work(PartKind::Renew, self.member, now);
                }
                (PartKind::Answer, down)
            }
            TripKind::Created => (PartKind::Created, down),
            TripKind::Events(first, last) => {
                // Others than the one that is followed have ways of their own.
                if !self
                    .event()
                    .is_some_and(|number| (first..=last).contains(&number))
                {
                    return;
                }
                (PartKind::Events, down)
            }
            TripKind::Refusal => (PartKind::Refusal, down),
            TripKind::Break => (PartKind::Break, down),
            TripKind::Pause => (PartKind::Pause, own),
            TripKind::Unreached => (PartKind::Unreached, own),
        };
        self.add(Part {
            what,
            from,
            to,
            begins: now,
            ends: trip.ends,
            lost: false,
        });
    }
}

/// Where a client may ask, and who is there now.
fn endpoints(world: &World, known: &[String]) -> Vec<Endpoint> {
    let endpoint = |address: &String| {
        let member = world.member_at(address);
        let node = member.and_then(|member| world.node(member));
        Endpoint {
            address: address.clone(),
            member,
            asked: false,
            silent: node.is_none_or(|node| node.power() != Power::Up),
        }
    };
    known.iter().map(endpoint).collect()
}
