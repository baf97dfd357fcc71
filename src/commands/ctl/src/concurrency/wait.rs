//! Waits until no older key is left under a prefix (`clientv3/concurrency/key.go`). It finds the
//! newest of the older keys, watches that key until it is deleted, and repeats.

use bytes::Bytes;

use crate::client::cancel_reason;
use crate::context::JobContext;
use crate::job::Event;
use etcd::api;

use super::{StepResult, call_without_deadline, oldest_or_newest_key_request, response_to};

/// A state machine that waits for all older keys of a lock or election to be deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OlderKeysWait {
    prefix: Bytes,
    /// The wait ends once every key under the prefix that was created at or before this revision
    /// has been deleted.
    max_create_revision: i64,
    state: WaitState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum WaitState {
    Fetching(u32),
    Watching(u32),
}

/// Requests the newest key under `prefix` that was created at or before `max_create_revision`.
fn fetch_newest_older_key(
    context: &mut JobContext,
    prefix: &Bytes,
    max_create_revision: i64,
) -> WaitState {
    let range = oldest_or_newest_key_request(prefix, api::SortOrder::Descend, max_create_revision);
    WaitState::Fetching(call_without_deadline(context, api::Request::Range(range)))
}

impl OlderKeysWait {
    /// Starts waiting for the deletion of all keys under `prefix` that were created at or before
    /// `max_create_revision`.
    pub(crate) fn begin(
        context: &mut JobContext,
        prefix: &Bytes,
        max_create_revision: i64,
    ) -> Self {
        Self {
            prefix: prefix.clone(),
            max_create_revision,
            state: fetch_newest_older_key(context, prefix, max_create_revision),
        }
    }

    /// Whether an older key was found and is being watched for deletion.
    pub(crate) const fn is_watching(&self) -> bool {
        matches!(self.state, WaitState::Watching(_))
    }

    pub(crate) fn step(&mut self, context: &mut JobContext, event: &Event) -> StepResult<()> {
        match (self.state, event) {
            (WaitState::Fetching(call), _) => {
                let Some(api::Response::Range(found)) = response_to(event, call)? else {
                    return Ok(None);
                };
                let Some(kv) = found.kvs.first() else {
                    return Ok(Some(()));
                };
                let request = api::WatchCreateRequest {
                    key: kv.key.clone(),
                    start_revision: found.header.unwrap_or_default().revision,
                    ..api::WatchCreateRequest::default()
                };
                self.state = WaitState::Watching(context.open_internal_watch(request));
            }
            (
                WaitState::Watching(watch),
                Event::Message {
                    stream,
                    message: api::StreamResponse::Watch(answer),
                },
            ) if watch == *stream => {
                if answer.canceled {
                    context.close_stream(watch);
                    return Err(cancel_reason(answer).as_str().into());
                }
                let deleted = |event: &api::Event| event.r#type() == api::EventType::Delete;
                if answer.events.iter().any(deleted) {
                    context.close_stream(watch);
                    self.state =
                        fetch_newest_older_key(context, &self.prefix, self.max_create_revision);
                }
            }
            (WaitState::Watching(watch), Event::Closed { stream, error }) if watch == *stream => {
                context.mark_stream_closed(watch);
                return Err(error.clone().into());
            }
            (WaitState::Watching(_), _) => {}
        }
        Ok(None)
    }

    pub(crate) fn stop(&self, context: &mut JobContext) {
        if let WaitState::Watching(watch) = self.state {
            context.close_stream(watch);
        }
    }
}
