//! Tracks a put's progress through the cluster, for lesson steps that pause at each point along the
//! way, such as forwarding, disk sync and commit.

use crate::{
    Session,
    view::{RequestKey, SpanKind, WaterfallOutcome},
};
use lesson::Hop;

impl Session {
    /// Returns whether the latest put of this key and value has reached `hop`.
    pub(super) fn put_has_reached(&self, hop: Hop, key: &str, value: &str) -> bool {
        let puts = self
            .scene
            .exchanges
            .iter()
            .filter(|(_, exchange)| exchange.is_put_of(key, value));
        let request = puts.last().map(|(id, _)| RequestKey::Call(id.0, id.1));
        let Some(waterfall) = request.and_then(|request| self.waterfall(request)) else {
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
