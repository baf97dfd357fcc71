//! What of a request's life its way shows: a call is followed whole, a stream's newest exchange,
//! and an entry from the member that took it in.

use crate::{
    build_view::{Entries, newest},
    exchange::Exchange,
    scene::Scene,
    view::{About, RequestKey},
};
use etcd::{api::StreamResponse, record::request_of};
use forms::{Answer, Asked};
use sim::{Owner, Trail, TripKind};
use units::{Index, Micros};

/// What is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Aim {
    pub(crate) about: About,
    /// The job that asks, and its own number of the call or stream.
    pub(super) client: Option<(Owner, u32)>,
    /// The request that becomes an entry, where that is known beforehand.
    pub(super) request: Option<u64>,
    pub(crate) from: Micros,
    /// Whether all of it has happened.
    pub(crate) over: bool,
}

impl Aim {
    pub(crate) fn of(scene: &Scene, key: RequestKey) -> Option<Self> {
        let (run, number, followed) = match key {
            RequestKey::Call(run, number) => (run, number, None),
            RequestKey::Event(run, number, revision) => (run, number, Some(revision)),
            RequestKey::Entry(index) => return entry(scene, index),
        };
        let exchange = scene.exchanges.get(&(run, number))?;
        let client = (Owner(run), number);
        let aim = |about, from| Self {
            about,
            client: Some(client),
            request: None,
            from,
            over: exchange.answered.is_some_and(|answered| answered >= from),
        };
        Some(match exchange.asked {
            Asked::Call(_) => Self {
                over: !scene.world().awaits(client.0, number),
                ..aim(About::Request, exchange.at)
            },
            Asked::KeepAlive(_) => aim(About::Renewal, exchange.said),
            Asked::Watch(_) => event(scene, exchange, client, followed)
                .unwrap_or_else(|| aim(About::Watcher, exchange.at)),
        })
    }
}

/// An event of a watch: the one that is followed, else one on its way, else the last that came.
fn event(
    scene: &Scene,
    exchange: &Exchange,
    client: (Owner, u32),
    followed: Option<u64>,
) -> Option<Aim> {
    let world = scene.world();
    let mut streams = world.streams_of(client.0);
    let stream = streams.find(|stream| stream.number == client.1);
    let trips = stream.map(|stream| world.stream_trips(stream.key));
    let trips = trips.unwrap_or_default().into_iter();
    let coming = trips.filter_map(|trip| match trip.what {
        TripKind::Events(_, last) => Some(last),
        _ => None,
    });
    let coming = coming.max();
    let came = || {
        let Some(Ok(Answer::Message(StreamResponse::Watch(answer)))) = &exchange.answer else {
            return None;
        };
        let last = answer.events.last()?.kv.as_ref()?;
        Some(last.mod_revision.cast_unsigned())
    };
    let revision = followed.or(coming).or_else(came)?;
    let trail = newest(scene)?.origin(revision);
    let trail = trail.and_then(|trail| world.trail(trail.request));
    // What was there before its watcher came out of the history.
    let live = trail.filter(|trail| revision > exchange.newest && trail.named >= exchange.at);
    if revision > exchange.newest && trail.is_none() {
        return None;
    }
    Some(Aim {
        about: About::Event(revision),
        client: Some(client),
        request: live.map(|live| live.request),
        from: live.map_or(exchange.at, |live| live.named),
        over: coming != Some(revision),
    })
}

/// The way of an entry begins where a member took it in.
fn entry(scene: &Scene, index: Index) -> Option<Aim> {
    let world = scene.world();
    let mut nodes = world.nodes();
    let entry = nodes.find_map(|node| Entries::of(node).get(index))?;
    let trail = world.trail(request_of(entry.kind, &entry.data))?;
    let by_lessor = trail.owner == Owner::UNTRACED;
    let applied = |trail: &Trail| {
        let node = world.node(trail.member);
        node.is_some_and(|node| node.state().consistent_index() >= index)
    };
    Some(Aim {
        about: if by_lessor {
            About::Expiry
        } else {
            About::Entry
        },
        client: None,
        request: Some(trail.request),
        from: trail.named,
        over: applied(trail),
    })
}
