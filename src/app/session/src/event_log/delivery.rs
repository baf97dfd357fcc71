//! What the log needs to know about a response in order to group and explain the output that follows.

use bytes::Bytes;

use super::{
    origin::REQUESTS_MAX,
    output::{PrintedLine, Role},
};
use crate::{
    analysis::{comparisons::comparisons_of, newest_state},
    model::{Comparison, EntryRequest},
    replace_control_chars,
    scene::{Scene, TimelineEvent},
    view::RequestKey,
};
use etcd::api::{KeyValue, Request, Response, StreamResponse, TxnResponse, response_op};
use forms::ClientRequest;
use sim::Notice;

#[derive(Clone, Debug, Default)]
pub(crate) struct Delivery {
    /// The run ID of the command that received the response.
    pub(crate) run: u64,
    pub(super) role: Role,
    /// The keys and values of the response, in the order in which etcdctl prints them.
    pairs: Vec<(Bytes, Bytes)>,
    pub(super) failed_comparisons: Vec<Comparison>,
}

impl Delivery {
    fn add_pairs<'a>(&mut self, pairs: impl IntoIterator<Item = &'a KeyValue>) {
        self.pairs.extend(
            pairs
                .into_iter()
                .map(|pair| (pair.key.clone(), pair.value.clone())),
        );
    }

    fn add_txn(&mut self, txn: &TxnResponse) {
        for operation in &txn.responses {
            match &operation.response {
                Some(response_op::Response::Range(range)) => self.add_pairs(&range.kvs),
                Some(response_op::Response::DeleteRange(delete)) => {
                    self.add_pairs(&delete.prev_kvs);
                }
                Some(response_op::Response::Txn(nested)) => self.add_txn(nested),
                Some(response_op::Response::Put(_)) | None => {}
            }
        }
    }

    /// Marks the lines that belong with the line before: a value, and the key of a watch event. The
    /// output may have passed through a pipe, so the keys are searched for.
    pub(super) fn attach_values(&self, lines: &mut [PrintedLine]) {
        let line_count = |text: &[u8]| text.split(|byte| *byte == b'\n').count();
        let (mut pairs, mut index) = (self.pairs.iter().peekable(), 0);
        while let Some((key, value)) = pairs.peek().filter(|_| index < lines.len()) {
            let first_line = key.split(|byte| *byte == b'\n').next().unwrap_or_default();
            let text = &lines[index].line.text;
            if *text != replace_control_chars(&String::from_utf8_lossy(first_line))
                && !is_hex_of(text, key)
            {
                index += 1;
                continue;
            }
            let end = lines.len().min(index + line_count(key) + line_count(value));
            let is_event = self.role == Role::WatchEvent;
            for printed in &mut lines[index + usize::from(!is_event)..end] {
                printed.is_attached = true;
            }
            index = end;
            pairs.next();
        }
    }
}

/// Whether `text` has the form in which `--hex` prints `key`.
fn is_hex_of(text: &str, key: &[u8]) -> bool {
    text.starts_with("\\x") && text.len() == 4 * key.len()
}

impl Scene {
    /// Reports a response to the log, before its command handles it.
    pub(crate) fn observe_response(&mut self, notice: &Notice) {
        let run = notice.owner().0;
        self.observe_answered_requests(run, notice);
        let mut delivery = Delivery {
            run,
            ..Delivery::default()
        };
        match notice {
            Notice::Response {
                result: Err(_),
                owner,
                call,
                ..
            } => return self.observe_failed_call(*owner, *call),
            Notice::Response {
                result: Ok(Response::Range(range)),
                ..
            } => delivery.add_pairs(&range.kvs),
            Notice::Response {
                result: Ok(Response::DeleteRange(delete)),
                ..
            } => delivery.add_pairs(&delete.prev_kvs),
            Notice::Response {
                result: Ok(Response::Txn(txn)),
                call,
                ..
            } => {
                delivery.add_txn(txn);
                delivery.failed_comparisons = self
                    .failed_comparisons_of(run, *call, txn)
                    .unwrap_or_default();
            }
            Notice::Message {
                message: StreamResponse::LeaseKeepAlive(renewal),
                ..
            } if renewal.ttl > 0 => {
                delivery.role = Role::Renewal;
            }
            Notice::Message {
                message: StreamResponse::Watch(watch),
                ..
            } if !watch.canceled => {
                delivery.role = Role::WatchEvent;
                delivery.add_pairs(
                    watch
                        .events
                        .iter()
                        .flat_map(|event| event.prev_kv.iter().chain(&event.kv)),
                );
            }
            _ => return,
        }
        self.timeline_events
            .push(TimelineEvent::Delivered(delivery));
    }

    fn observe_answered_requests(&mut self, run: u64, notice: &Notice) {
        let now = self.world.now();
        let of_call = |number, since, ends_stream| EntryRequest {
            ends_stream,
            ..self.entry_request((run, number), since)
        };
        let requests = match notice {
            Notice::Response { call, took, .. } => vec![of_call(*call, now.since(*took), false)],
            Notice::Closed { stream, .. } => vec![of_call(*stream, now, true)],
            Notice::Message {
                stream,
                message: StreamResponse::LeaseKeepAlive(renewal),
                ..
            } => {
                let exchange = self.exchanges.get(&(run, *stream));
                let since = exchange.map_or(now, |exchange| exchange.last_sent_at);
                vec![of_call(*stream, since, renewal.ttl <= 0)]
            }
            Notice::Message {
                stream,
                message: StreamResponse::Watch(watch),
                ..
            } if watch.canceled => {
                vec![of_call(*stream, now, true)]
            }
            Notice::Message {
                stream,
                message: StreamResponse::Watch(watch),
                ..
            } => {
                let of_event = |pair: &KeyValue| {
                    let revision = pair.mod_revision.unsigned_abs();
                    let origin = newest_state(self).and_then(|state| state.origin(revision));
                    let trail = origin.and_then(|origin| self.world.trail(origin.request));
                    let since = trail.map_or(now, |trail| trail.named);
                    EntryRequest {
                        key: RequestKey::Event(run, *stream, revision),
                        ..of_call(*stream, since, false)
                    }
                };
                let pairs = watch.events.iter().filter_map(|event| event.kv.as_ref());
                pairs.take(REQUESTS_MAX).map(of_event).collect()
            }
            Notice::Timer { .. } | Notice::Redis { .. } => return,
        };
        let events = requests
            .into_iter()
            .map(|request| TimelineEvent::Request(run, request));
        self.timeline_events.extend(events);
    }

    /// Returns the false comparisons of a transaction that the user typed. Locks make their own.
    fn failed_comparisons_of(
        &self,
        run: u64,
        call: u32,
        response: &TxnResponse,
    ) -> Option<Vec<Comparison>> {
        let exchange = self.exchanges.get(&(run, call))?;
        let ClientRequest::Call(Request::Txn(request)) = &exchange.request else {
            return None;
        };
        let all = (!response.succeeded && exchange.sender.sends_typed_request)
            .then(|| comparisons_of(self, request, response))??;
        Some(
            all.into_iter()
                .filter(|comparison| !comparison.holds)
                .collect(),
        )
    }
}
