//! Builds the view model that shows one command's requests in each supported notation, such as
//! etcdctl and Go. The command is the selected one, or else the most recent.

use super::shells;
use crate::{
    Session,
    analysis::{
        MemberLog, entries::to_request, leader_index, newest_state, write_outcome::write_outcome,
    },
    requests::exchange::{Exchange, MAX_SHOWN_REQUESTS},
    scene::Scene,
    view::{FieldRow, LineKind, RequestDetail, RequestKey, Requests, TraceTarget, WriteOutcome},
};
use etcd::{
    api::Request,
    record::{Act, InternalRequest},
    store::in_range,
};
use forms::ClientRequest;
use sim::Owner;
use units::{Index, Micros, Release, Term};

impl Session {
    /// Returns the requests sent by the command that `selection` belongs to, each in every
    /// supported notation, such as etcdctl and Go. If nothing is selected, uses the most recent
    /// command.
    pub fn requests(&self, selection: &TraceTarget) -> Requests {
        let scene = &self.scene;
        let mut run = scene.exchanges.keys().last().map(|key| key.0);
        let mut entry = None;
        let watch_event = selected_watch_event(scene, selection);
        if let Some((watched, _)) = watch_event {
            run = Some(watched);
        } else if *selection != TraceTarget::Nothing {
            let trace = self.request_trace(selection);
            let line = match (trace.command, selection) {
                (Some(asked), _) => Some((asked.shell, asked.line)),
                (None, TraceTarget::Line { shell, line }) => Some((shell.clone(), *line)),
                (None, _) => None,
            };
            run = line.and_then(|(shell, line)| scene.run_started_by(&shell, line));
            entry = trace.entry.map(|entry| entry.0);
            run = run.or_else(|| run_that_proposed(scene, trace.entry?));
        }
        let command = run.and_then(|run| scene.command_of_run(run));
        let mut requests = Requests {
            command: command.map_or_else(String::new, |typed| typed.text.clone()),
            calls: Vec::new(),
        };
        if let Some(run) = run {
            let exchanges = scene.exchanges.iter_from(&(run, 0));
            let own = exchanges.take_while(|(key, _)| key.0 == run);
            let own = own.filter_map(|(key, exchange)| {
                let request_key = match watch_event {
                    Some((_, event)) if watches_revision(scene, exchange, event) => {
                        RequestKey::Event(key.0, key.1, event)
                    }
                    Some(_) => return None,
                    None => RequestKey::Call(key.0, key.1),
                };
                Some(RequestDetail {
                    fate: unanswered_write_outcome(scene, *key),
                    stored: stored_pair_rows(scene, *key, &exchange.request),
                    ..request_detail(request_key, exchange, scene.release())
                })
            });
            requests.calls = own.take(MAX_SHOWN_REQUESTS).collect();
        }
        if requests.calls.is_empty() {
            // If the command is no longer known, reconstruct the request from its log entry.
            let asked =
                entry.and_then(|index| Some((index, to_request(logged_operation(scene, index)?)?)));
            requests.calls.extend(asked.map(|(index, asked)| {
                let (asked, endpoint) = (ClientRequest::Call(asked), scene.default_endpoint());
                let exchange = Exchange {
                    sender: shell::Sender::default(),
                    sent_at: Micros::ZERO,
                    last_sent_at: Micros::ZERO,
                    endpoints: vec![endpoint],
                    tls: None,
                    request: asked,
                    parent_stream: None,
                    source_line: 0,
                    revision_at_send: 0,
                    attempts: 0,
                    failed_at: None,
                    response: None,
                    responded_at: None,
                };
                request_detail(RequestKey::Entry(index), &exchange, scene.release())
            }));
        }
        requests
    }
}

/// Returns the run number of the command whose request became the given log entry. This also works
/// for real programs connected to the simulator, which have no line in a terminal.
fn run_that_proposed(scene: &Scene, (index, term): (Index, Term)) -> Option<u64> {
    let mut exchanges = scene.exchanges.keys().copied();
    let exchanges = exchanges.find(|(run, number)| {
        let trail = scene.world().request_trail_of_call(Owner(*run), *number);
        trail.is_some_and(|trail| trail.entry == Some((term, index)))
    });
    exchanges.map(|(run, _)| run)
}

/// If `selection` is a line printed by a watch, returns the watch's run number and the event's
/// revision.
fn selected_watch_event(scene: &Scene, selection: &TraceTarget) -> Option<(u64, u64)> {
    let TraceTarget::Line { shell, line } = selection else {
        return None;
    };
    let event = shells::transcript_line(scene, shell, *line)?;
    let revision = event.did.as_ref()?.revision;
    let revision = revision.filter(|_| event.kind != LineKind::Command)?;
    let mut typed = scene.command_records.iter().rev();
    let watch = typed.find(|typed| typed.shell == *shell && typed.line <= *line)?;
    let exchanges = scene.exchanges.iter_from(&(watch.run, 0));
    let mut own = exchanges.take_while(|(key, _)| key.0 == watch.run);
    let found = own.any(|(_, exchange)| watches_revision(scene, exchange, revision));
    found.then_some((watch.run, revision))
}

/// Returns whether the request is a watch whose range includes a key that changed at `revision`.
fn watches_revision(scene: &Scene, exchange: &Exchange, revision: u64) -> bool {
    let (ClientRequest::Watch(watch), Some(state)) = (&exchange.request, newest_state(scene))
    else {
        return false;
    };
    let mut changes = state.store.changes_in_revision_range(revision..=revision);
    changes.any(|change| in_range(&watch.key, &watch.range_end, change.key()))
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
