//! Watching an election (`observe` of `clientv3/concurrency/election.go`): the leader now, each
//! value it proclaims, and whoever leads after it.

use bytes::Bytes;

use crate::client::prefix_end;
use crate::context::JobContext;
use crate::job::Event;
use etcd::api;

use super::{answer, call, first};

/// An observer of one election.
#[derive(Clone, Debug, PartialEq)]
pub struct Observer {
    prefix: Bytes,
    /// What the last look found, whose count and `more` the later answers carry on.
    looked: api::RangeResponse,
    at: At,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum At {
    /// Who leads?
    Look(u32),
    /// Nobody; a watch of all candidates.
    Any(u32),
    /// A watch of the leader's key.
    Leader(u32),
}

/// The watch broke or could not be; there is no more to come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lost;

fn request_leader(context: &mut JobContext, prefix: &Bytes) -> At {
    let range = first(prefix, api::SortOrder::Ascend, 0);
    At::Look(call(context, api::Request::Range(range)))
}

fn watch(context: &mut JobContext, key: &Bytes, range_end: Bytes, start_revision: i64) -> u32 {
    context.open(api::StreamRequest::WatchCreate(api::WatchCreateRequest {
        key: key.clone(),
        range_end,
        start_revision,
        ..api::WatchCreateRequest::default()
    }))
}

impl Observer {
    /// Begins to observe the election `name`.
    pub fn begin(context: &mut JobContext, name: &[u8]) -> Self {
        let prefix = super::prefix(name);
        let at = request_leader(context, &prefix);
        let looked = api::RangeResponse::default();
        Self { prefix, looked, at }
    }

    /// Whether it waits for something to happen.
    pub(crate) const fn watches(&self) -> bool {
        !matches!(self.at, At::Look(_))
    }

    /// What is new: answers with one pair each, the leader's.
    pub fn step(
        &mut self,
        context: &mut JobContext,
        event: &Event,
    ) -> Result<Vec<api::RangeResponse>, Lost> {
        match (self.at, event) {
            (At::Look(call), _) => match answer(event, call) {
                Ok(Some(api::Response::Range(found))) => {
                    found.clone_into(&mut self.looked);
                    return Ok(self.looked(context));
                }
                Ok(_) => {}
                Err(_) => return Err(Lost),
            },
            (
                At::Any(watch) | At::Leader(watch),
                Event::Message {
                    stream,
                    message: api::StreamResponse::Watch(answer),
                },
            ) if watch == *stream => {
                if answer.canceled {
                    context.close(watch);
                    return Err(Lost);
                }
                return Ok(match self.at {
                    At::Leader(_) => self.changed(context, watch, answer),
                    _ => self.appeared(context, watch, answer),
                });
            }
            (At::Any(watch) | At::Leader(watch), Event::Closed { stream, .. })
                if watch == *stream =>
            {
                context.closed(watch);
                return Err(Lost);
            }
            _ => {}
        }
        Ok(Vec::new())
    }

    fn looked(&mut self, context: &mut JobContext) -> Vec<api::RangeResponse> {
        let header = self.looked.header.unwrap_or_default();
        match self.looked.kvs.first().cloned() {
            Some(kv) => vec![self.follow(context, header, kv)],
            None => {
                let end = prefix_end(&self.prefix);
                self.at = At::Any(watch(context, &self.prefix, end, header.revision));
                Vec::new()
            }
        }
    }

    /// The first candidate after a time without one.
    fn appeared(
        &mut self,
        context: &mut JobContext,
        watch: u32,
        answer: &api::WatchResponse,
    ) -> Vec<api::RangeResponse> {
        let put = |event: &&api::Event| event.r#type() == api::EventType::Put;
        let Some(kv) = answer
            .events
            .iter()
            .find(put)
            .and_then(|event| event.kv.clone())
        else {
            return Vec::new();
        };
        context.close(watch);
        let header = api::ResponseHeader {
            revision: kv.mod_revision,
            ..answer.header.unwrap_or_default()
        };
        vec![self.follow(context, header, kv)]
    }

    /// Tells of a leader and watches its key from then on.
    fn follow(
        &mut self,
        context: &mut JobContext,
        header: api::ResponseHeader,
        kv: api::KeyValue,
    ) -> api::RangeResponse {
        self.at = At::Leader(watch(context, &kv.key, Bytes::new(), header.revision + 1));
        api::RangeResponse {
            header: Some(header),
            kvs: vec![kv],
            ..api::RangeResponse::default()
        }
    }

    /// The leader proclaims, or is gone.
    fn changed(
        &mut self,
        context: &mut JobContext,
        watch: u32,
        answer: &api::WatchResponse,
    ) -> Vec<api::RangeResponse> {
        let mut news = Vec::new();
        for event in &answer.events {
            if event.r#type() == api::EventType::Delete {
                context.close(watch);
                self.at = request_leader(context, &self.prefix);
                break;
            }
            news.push(api::RangeResponse {
                header: answer.header,
                kvs: event.kv.iter().cloned().collect(),
                ..if context.manner().observes_anew {
                    api::RangeResponse::default()
                } else {
                    self.looked.clone()
                }
            });
        }
        news
    }
}
