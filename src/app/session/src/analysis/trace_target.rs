//! Selects what is explained for a request: a whole call, the latest exchange on a stream, or a log
//! entry from the moment a member received its request.

use crate::{
    analysis::{MemberLog, newest_state},
    requests::exchange::Exchange,
    scene::Scene,
    view::RequestKey,
};
use etcd::{api::StreamResponse, record::request_id_of};
use forms::{ClientRequest, ClientResponse};
use sim::{Owner, Trail};
use units::{Index, Micros};

/// The request, watch event or log entry that an explanation follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TraceTarget {
    /// The revision, if the target is a watch event.
    pub(crate) event: Option<u64>,
    pub(crate) start_time: Micros,
    /// Whether the traced activity has already finished.
    pub(crate) is_finished: bool,
}

impl TraceTarget {
    pub(crate) fn for_request(scene: &Scene, key: RequestKey) -> Option<Self> {
        let (run, number, selected_revision) = match key {
            RequestKey::Call(run, number) => (run, number, None),
            RequestKey::Event(run, number, revision) => (run, number, Some(revision)),
            RequestKey::Entry(index) => return log_entry_target(scene, index),
        };
        let exchange = scene.exchanges.get(&(run, number))?;
        let client = (Owner(run), number);
        let target = |from| Self {
            event: None,
            start_time: from,
            is_finished: exchange
                .responded_at
                .is_some_and(|answered| answered >= from),
        };
        Some(match exchange.request {
            ClientRequest::Call(_) => Self {
                is_finished: !scene.world().is_call_pending(client.0, number),
                ..target(exchange.sent_at)
            },
            ClientRequest::KeepAlive(_) => target(exchange.last_sent_at),
            ClientRequest::Watch(_) => {
                watch_event_target(scene, exchange, client, selected_revision)
                    .unwrap_or_else(|| target(exchange.sent_at))
            }
        })
    }
}

/// Returns the target for a watch event: the selected one, or else one in flight, or else the last
/// one received.
fn watch_event_target(
    scene: &Scene,
    exchange: &Exchange,
    client: (Owner, u32),
    selected_revision: Option<u64>,
) -> Option<TraceTarget> {
    let world = scene.world();
    let mut streams = world.streams_of(client.0);
    let stream = streams.find(|stream| stream.number == client.1);
    let in_flight = stream.and_then(|stream| world.newest_event_in_flight(stream.key));
    let last_received = || {
        let Some(Ok(ClientResponse::Message(StreamResponse::Watch(answer)))) = &exchange.response
        else {
            return None;
        };
        let last = answer.events.last()?.kv.as_ref()?;
        Some(last.mod_revision.cast_unsigned())
    };
    let revision = selected_revision.or(in_flight).or_else(last_received)?;
    let trail = newest_state(scene)?.origin(revision);
    let trail = trail.and_then(|trail| world.trail(trail.request));
    // An event that predates its watcher was read from the history, so its write isn't traced.
    let live = trail
        .filter(|trail| revision > exchange.revision_at_send && trail.named >= exchange.sent_at);
    if revision > exchange.revision_at_send && trail.is_none() {
        return None;
    }
    Some(TraceTarget {
        event: Some(revision),
        start_time: live.map_or(exchange.sent_at, |live| live.named),
        is_finished: in_flight != Some(revision),
    })
}

/// Returns the target for the log entry at `index`. It starts when a member
/// received the request that became this entry.
fn log_entry_target(scene: &Scene, index: Index) -> Option<TraceTarget> {
    let world = scene.world();
    let mut nodes = world.nodes();
    let entry = nodes.find_map(|node| MemberLog::new(node).get(index))?;
    let trail = world.trail(request_id_of(entry.kind, &entry.data))?;
    let applied = |trail: &Trail| {
        let node = world.node(trail.member);
        node.is_some_and(|node| node.state().consistent_index() >= index)
    };
    Some(TraceTarget {
        event: None,
        start_time: trail.named,
        is_finished: applied(trail),
    })
}
