//! Observes an election (`observe` in `clientv3/concurrency/election.go`): reports the current
//! leader, each value it proclaims, and each later leader.

use bytes::Bytes;

use crate::client::prefix_end;
use crate::context::JobContext;
use crate::job::Event;
use etcd::api;

use super::{call_without_deadline, oldest_or_newest_key_request, response_to};

/// A state machine that reports the leaders of one election and their values.
#[derive(Clone, Debug, PartialEq)]
pub struct Observer {
    prefix: Bytes,
    /// The response to the last range request for the leader's key. Older client releases copy this
    /// response's `count` and `more` fields into later updates.
    leader_lookup: api::RangeResponse,
    state: ObserverState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ObserverState {
    /// Waiting for the RPC with this ID, which fetches the current leader's key.
    FetchingLeader(u32),
    /// There is no leader. The stream with this number watches the election's prefix for a first
    /// candidate.
    WatchingCandidates(u32),
    /// The stream with this number watches the leader's key.
    WatchingLeader(u32),
}

/// The error returned when the observer's lookup or watch fails. No further updates follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lost;

fn request_leader(context: &mut JobContext, prefix: &Bytes) -> ObserverState {
    let range = oldest_or_newest_key_request(prefix, api::SortOrder::Ascend, 0);
    ObserverState::FetchingLeader(call_without_deadline(context, api::Request::Range(range)))
}

fn open_watch(context: &mut JobContext, key: &Bytes, range_end: Bytes, start_revision: i64) -> u32 {
    context.open_internal_watch(api::WatchCreateRequest {
        key: key.clone(),
        range_end,
        start_revision,
        ..api::WatchCreateRequest::default()
    })
}

impl Observer {
    /// Starts observing the election `name`.
    pub fn begin(context: &mut JobContext, name: &[u8]) -> Self {
        let prefix = super::key_prefix(name);
        let state = request_leader(context, &prefix);
        let looked = api::RangeResponse::default();
        Self {
            prefix,
            leader_lookup: looked,
            state,
        }
    }

    /// Whether the observer is waiting on a watch, rather than fetching the leader.
    pub(crate) const fn is_watching(&self) -> bool {
        !matches!(self.state, ObserverState::FetchingLeader(_))
    }

    /// Handles one event and returns any updates. Each update is a range response that holds only
    /// the leader's key and value.
    pub fn step(
        &mut self,
        context: &mut JobContext,
        event: &Event,
    ) -> Result<Vec<api::RangeResponse>, Lost> {
        match (self.state, event) {
            (ObserverState::FetchingLeader(call), _) => match response_to(event, call) {
                Ok(Some(api::Response::Range(found))) => {
                    found.clone_into(&mut self.leader_lookup);
                    return Ok(self.leader_lookup(context));
                }
                Ok(_) => {}
                Err(_) => return Err(Lost),
            },
            (
                ObserverState::WatchingCandidates(watch) | ObserverState::WatchingLeader(watch),
                Event::Message {
                    stream,
                    message: api::StreamResponse::Watch(response),
                },
            ) if watch == *stream => {
                if response.canceled {
                    context.close_stream(watch);
                    return Err(Lost);
                }
                return Ok(match self.state {
                    ObserverState::WatchingLeader(_) => {
                        self.on_leader_events(context, watch, response)
                    }
                    _ => self.on_candidate_events(context, watch, response),
                });
            }
            (
                ObserverState::WatchingCandidates(watch) | ObserverState::WatchingLeader(watch),
                Event::Closed { stream, .. },
            ) if watch == *stream => {
                context.mark_stream_closed(watch);
                return Err(Lost);
            }
            _ => {}
        }
        Ok(Vec::new())
    }

    fn leader_lookup(&mut self, context: &mut JobContext) -> Vec<api::RangeResponse> {
        let header = self.leader_lookup.header.unwrap_or_default();
        match self.leader_lookup.kvs.first().cloned() {
            Some(kv) => vec![self.watch_leader(context, header, kv)],
            None => {
                let end = prefix_end(&self.prefix);
                self.state = ObserverState::WatchingCandidates(open_watch(
                    context,
                    &self.prefix,
                    end,
                    header.revision,
                ));
                Vec::new()
            }
        }
    }

    /// Handles watch events while there is no leader. The first key that is put becomes the leader.
    fn on_candidate_events(
        &mut self,
        context: &mut JobContext,
        watch: u32,
        response: &api::WatchResponse,
    ) -> Vec<api::RangeResponse> {
        let put = |event: &&api::Event| event.r#type() == api::EventType::Put;
        let Some(kv) = response
            .events
            .iter()
            .find(put)
            .and_then(|event| event.kv.clone())
        else {
            return Vec::new();
        };
        context.close_stream(watch);
        let header = api::ResponseHeader {
            revision: kv.mod_revision,
            ..response.header.unwrap_or_default()
        };
        vec![self.watch_leader(context, header, kv)]
    }

    /// Starts watching the leader's key and returns the update that announces this leader.
    fn watch_leader(
        &mut self,
        context: &mut JobContext,
        header: api::ResponseHeader,
        kv: api::KeyValue,
    ) -> api::RangeResponse {
        self.state = ObserverState::WatchingLeader(open_watch(
            context,
            &kv.key,
            Bytes::new(),
            header.revision + 1,
        ));
        api::RangeResponse {
            header: Some(header),
            kvs: vec![kv],
            ..api::RangeResponse::default()
        }
    }

    /// Handles watch events on the leader's key. Each put yields an update, and a delete starts a
    /// lookup of the next leader.
    fn on_leader_events(
        &mut self,
        context: &mut JobContext,
        watch: u32,
        response: &api::WatchResponse,
    ) -> Vec<api::RangeResponse> {
        let mut updates = Vec::new();
        for event in &response.events {
            if event.r#type() == api::EventType::Delete {
                context.close_stream(watch);
                self.state = request_leader(context, &self.prefix);
                break;
            }
            updates.push(api::RangeResponse {
                header: response.header,
                kvs: event.kv.iter().cloned().collect(),
                ..if context.quirks().observer_resets_count {
                    api::RangeResponse::default()
                } else {
                    self.leader_lookup.clone()
                }
            });
        }
        updates
    }
}
