//! Adds the waterfall parts for the traffic between a client and its member, on a call or a stream.

use super::{TraceTarget, WaterfallBuilder};
use crate::{
    scene::Scene,
    view::{Endpoint, SpanKind, WaterfallOutcome, WaterfallSpan},
};
use etcd::{ReadStage, api::Error};
use sim::{ClientActivity, ClientActivityKind, Owner, Power, World};
use units::Micros;

/// Returns the transfers already in flight on the target's stream. They belong to earlier requests
/// and are ignored.
pub(super) fn transfers_already_in_flight(
    world: &World,
    target: &TraceTarget,
) -> Vec<ClientActivity> {
    let stream = target.client.and_then(|(owner, number)| {
        let mut streams = world.streams_of(owner);
        streams.find(|stream| stream.number == number)
    });
    stream.map_or_else(Vec::new, |stream| world.stream_activities(stream.key))
}

impl WaterfallBuilder {
    /// Records the client's side of the request. Returns whether the client is still waiting.
    pub(super) fn observe_client(&mut self, scene: &Scene) -> bool {
        let Some((owner, number)) = self.target.client else {
            return false;
        };
        let world = scene.world();
        let exchange = scene.exchanges.get(&(owner.0, number));
        let connection = self.observe_connection(world, (owner, number));
        let trips = connection
            .as_ref()
            .map_or(&[][..], |connection| &connection.1);
        let has_arrived = match self.traced_revision() {
            Some(_) => self.has_event_arrived(trips, world.now()),
            None => exchange.is_some_and(|exchange| {
                exchange
                    .responded_at
                    .is_some_and(|at| at >= self.target.start_time)
            }),
        };
        if has_arrived && self.has_started {
            let answer = exchange.and_then(|exchange| exchange.response.as_ref());
            let timed_out = matches!(answer, Some(Err(Error::DeadlineExceeded)));
            self.waterfall.outcome = match self.traced_revision() {
                Some(_) => WaterfallOutcome::Heard,
                None if timed_out => WaterfallOutcome::TimedOut,
                None => WaterfallOutcome::Answered,
            };
            return false;
        }
        let Some((member, trips)) = connection else {
            if self.has_started {
                self.waterfall.outcome = WaterfallOutcome::Left;
            }
            return false;
        };
        if self.waterfall.endpoints.is_empty() {
            let known = exchange.map(|exchange| exchange.endpoints.as_slice());
            self.waterfall.endpoints = endpoint_views(world, known.unwrap_or_default());
        }
        self.has_started |= self.target.request.is_none();
        self.record_contacted_member(member);
        for trip in trips {
            self.record_client_transfer(trip, world.now());
        }
        true
    }

    /// Updates the tracked request IDs, and returns the member that handles the call or stream and
    /// the transfers in flight. Returns `None` if the call or stream doesn't exist.
    fn observe_connection(
        &mut self,
        world: &World,
        (owner, number): (Owner, u32),
    ) -> Option<(Option<usize>, Vec<ClientActivity>)> {
        let server = |member: Option<usize>| world.node(member?)?.server();
        if let Some(call) = world
            .pending_calls_of(owner)
            .find(|place| place.number == number)
        {
            let server = server(call.member);
            let read = match server.and_then(|server| server.linearizable_read_progress(call.key)) {
                Some(ReadStage::Asked(context)) => Some(context),
                _ => None,
            };
            let http_request_id = server.and_then(|server| server.forwarded_id_for_call(call.key));
            self.http_request_id = http_request_id.or(self.http_request_id);
            let trail = world.request_trail_of_call(owner, number);
            self.track_retry(trail.map(|trail| trail.request), read, world.now());
            return Some((call.member, world.call_activities(call.key)));
        }
        let stream = world
            .streams_of(owner)
            .find(|place| place.number == number)?;
        let http_request_id =
            server(stream.member).and_then(|server| server.forwarded_id_for_stream(stream.key));
        self.http_request_id = http_request_id.or(self.http_request_id);
        Some((stream.member, world.stream_activities(stream.key)))
    }

    /// Returns whether the traced watch event has reached the client. Marks the event as lost if
    /// its connection broke.
    fn has_event_arrived(&mut self, trips: &[ClientActivity], now: Micros) -> bool {
        let mut parts = self.waterfall.parts.iter_mut();
        let Some(part) = parts.find(|part| part.what == SpanKind::Events && !part.lost) else {
            return false;
        };
        let is_traced_event = |trip: &ClientActivity| {
            matches!(trip.what, ClientActivityKind::Events(..)) && trip.ends == part.ends
        };
        let in_flight = trips.iter().any(is_traced_event);
        part.lost = !in_flight && now < part.ends;
        !in_flight && !part.lost
    }

    /// Records which member the client is currently using.
    fn record_contacted_member(&mut self, member: Option<usize>) {
        self.member = member.or(self.member);
        if member.is_some() {
            let mut endpoints = self.waterfall.endpoints.iter_mut();
            if let Some(endpoint) = endpoints.find(|endpoint| endpoint.member == member) {
                endpoint.asked = true;
            }
        }
    }

    fn record_client_transfer(&mut self, trip: ClientActivity, now: Micros) {
        if self.seen_trips.contains(&trip) {
            return;
        }
        self.seen_trips.push(trip);
        let (to_member, to_client, local) =
            ((None, self.member), (self.member, None), (None, None));
        let (kind, (from, to)) = match trip.what {
            ClientActivityKind::Request => (SpanKind::Call, to_member),
            ClientActivityKind::Answer => (SpanKind::Answer, to_client),
            ClientActivityKind::Renewed => {
                if self.http_request_id.is_none() {
                    self.add_local_part(SpanKind::Renew, self.member, now);
                }
                (SpanKind::Answer, to_client)
            }
            ClientActivityKind::Created => (SpanKind::Created, to_client),
            ClientActivityKind::Events(first, last) => {
                // Other watch events have their own waterfalls.
                if !self
                    .traced_revision()
                    .is_some_and(|number| (first..=last).contains(&number))
                {
                    return;
                }
                (SpanKind::Events, to_client)
            }
            ClientActivityKind::Refusal => (SpanKind::Refusal, to_client),
            ClientActivityKind::Break => (SpanKind::Break, to_client),
            ClientActivityKind::Pause => (SpanKind::Pause, local),
            ClientActivityKind::Unreached => (SpanKind::Unreached, local),
        };
        self.add_part(WaterfallSpan {
            what: kind,
            from,
            to,
            begins: now,
            ends: trip.ends,
            lost: false,
        });
    }
}

/// Describes each of the client's endpoints, with the member behind it and whether that member is
/// running.
fn endpoint_views(world: &World, addresses: &[String]) -> Vec<Endpoint> {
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
    addresses.iter().map(endpoint).collect()
}
