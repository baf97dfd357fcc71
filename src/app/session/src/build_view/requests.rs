//! Builds the view model that shows a request in each supported notation, such as etcdctl and Go.

use crate::{
    Session,
    analysis::{MemberLog, entries::to_request, leader_index, write_outcome::write_outcome},
    requests::exchange::{Exchange, MAX_SHOWN_REQUESTS},
    scene::Scene,
    view::{FieldRow, RequestDetail, RequestKey, WriteOutcome},
};
use etcd::{
    api::Request,
    record::{Act, InternalRequest},
};
use forms::ClientRequest;
use sim::Owner;
use units::{Index, Micros, Release};

impl Session {
    /// Returns the first requests of the latest command that sent any.
    pub fn latest_requests(&self) -> Vec<RequestKey> {
        let exchanges = &self.scene.exchanges;
        let Some(&(run, _)) = exchanges.keys().last() else {
            return Vec::new();
        };
        let own = exchanges.iter_from(&(run, 0)).take(MAX_SHOWN_REQUESTS);
        own.map(|(key, _)| RequestKey::Call(key.0, key.1)).collect()
    }

    /// Returns `None` if the request is no longer stored.
    pub fn request_detail(&self, key: RequestKey) -> Option<RequestDetail> {
        let scene = &self.scene;
        let call = match key {
            RequestKey::Call(run, number) | RequestKey::Event(run, number, _) => (run, number),
            RequestKey::Entry(index) => {
                let exchange = reconstruct_exchange(scene, index)?;
                return Some(request_detail(key, &exchange, scene.release()));
            }
        };
        let exchange = scene.exchanges.get(&call)?;
        Some(RequestDetail {
            fate: unanswered_write_outcome(scene, call),
            stored: stored_pair_rows(scene, call, &exchange.request),
            ..request_detail(key, exchange, scene.release())
        })
    }
}

/// Returns the request that a client would send for the log entry at `index`.
fn reconstruct_exchange(scene: &Scene, index: Index) -> Option<Exchange> {
    Some(Exchange {
        sender: shell::Sender::default(),
        sent_at: Micros::ZERO,
        last_sent_at: Micros::ZERO,
        endpoints: vec![scene.default_endpoint()],
        tls: None,
        request: ClientRequest::Call(to_request(logged_operation(scene, index)?)?),
        parent_stream: None,
        source_line: 0,
        revision_at_send: 0,
        attempts: 0,
        failed_at: None,
        response: None,
        responded_at: None,
    })
}

/// Returns the outcome of a write that never got a definite response, or `None` for any other call.
fn unanswered_write_outcome(scene: &Scene, (run, number): (u64, u32)) -> Option<WriteOutcome> {
    let trail = scene.world().request_trail_of_call(Owner(run), number)?;
    trail
        .answered
        .is_none()
        .then(|| write_outcome(scene, trail))
}

/// Returns the display rows of the key-value pair that a put stored, if some member still has that
/// revision.
fn stored_pair_rows(
    scene: &Scene,
    (run, number): (u64, u32),
    request: &ClientRequest,
) -> Vec<FieldRow> {
    let ClientRequest::Call(Request::Put(put)) = request else {
        return Vec::new();
    };
    let trail = scene.world().request_trail_of_call(Owner(run), number);
    let revision = trail.and_then(|trail| trail.revision).map(u64::cast_signed);
    let pair = revision.and_then(|revision| {
        let mut nodes = scene.world().nodes();
        nodes.find_map(|node| node.state().store.get_at(&put.key, revision).ok()?)
    });
    pair.as_ref().map_or_else(Vec::new, forms::key_value_rows)
}

fn request_detail(key: RequestKey, exchange: &Exchange, release: Release) -> RequestDetail {
    let (rows, refused) = match &exchange.response {
        None => (Vec::new(), None),
        Some(Ok(answer)) => (forms::response_rows(&exchange.request, answer), None),
        Some(Err(error)) => (Vec::new(), Some(error.to_string())),
    };
    let forms =
        forms::render_request_in_all_syntaxes(&exchange.request, exchange.endpoint(), release);
    RequestDetail {
        pieces: forms::split_rendered_request_by_field(&exchange.request, &forms),
        op: forms::describe_op_fields(&exchange.request),
        forms,
        rows,
        refused,
        key,
        fate: None,
        stored: Vec::new(),
    }
}

/// Decodes the operation in the log entry at `index`, preferring the leader's copy.
fn logged_operation(scene: &Scene, index: Index) -> Option<Act> {
    let world = scene.world();
    let leading = leader_index(scene).and_then(|place| world.node(place));
    let mut nodes = leading.into_iter().chain(world.nodes());
    let entry = nodes.find_map(|node| MemberLog::new(node).get(index))?;
    InternalRequest::from_bytes(&entry.data)?.act
}
