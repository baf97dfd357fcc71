//! Tracks a put's progress through the cluster, for lesson steps that pause at each point along the
//! way, such as forwarding, disk sync and commit.

use super::expectations::Discarded;
use crate::{
    Session,
    requests::exchange::Exchange,
    view::{RequestKey, SpanKind, WaterfallOutcome},
};
use lesson::Hop;
use units::Micros;

impl Session {
    /// Returns whether the latest put of this key and value, alone or in a transaction, has reached `hop`.
    pub(super) fn write_has_reached(
        &self,
        hop: Hop,
        key: &str,
        value: &str,
    ) -> Result<bool, Discarded> {
        let request = self.latest_request(|exchange| {
            let mut puts = exchange.puts().into_iter();
            puts.any(|put| put.key == key.as_bytes() && put.value == value.as_bytes())
        });
        match request {
            None if self.scene.newest_evicted_at > Micros::ZERO => Err(Discarded::Requests),
            request => Ok(request.is_some_and(|request| self.request_has_reached(request, hop))),
        }
    }

    fn latest_request(&self, is_wanted: impl Fn(&Exchange) -> bool) -> Option<RequestKey> {
        let wanted = self
            .scene
            .exchanges
            .iter()
            .filter(|(_, exchange)| is_wanted(exchange));
        wanted.last().map(|(id, _)| RequestKey::Call(id.0, id.1))
    }

    fn request_has_reached(&self, request: RequestKey, hop: Hop) -> bool {
        let Some(waterfall) = self.waterfall(request) else {
            return false;
        };
        let has_ended = |kind| {
            waterfall
                .parts
                .iter()
                .any(|part| part.what == kind && part.ends < self.now())
        };
        match hop {
            Hop::Call => has_ended(SpanKind::Call),
            Hop::Forward => has_ended(SpanKind::Forward),
            Hop::Sync => has_ended(SpanKind::Sync),
            Hop::Commit => waterfall.commit.is_some(),
            Hop::Answer => waterfall.outcome == WaterfallOutcome::Answered,
            Hop::File => {
                waterfall
                    .commit
                    .zip(waterfall.entry)
                    .is_some_and(|((leader, _), index)| {
                        let node = self.world().node(leader);
                        node.is_some_and(|node| node.disk().backend().consistent_index() >= index)
                    })
            }
        }
    }
}
