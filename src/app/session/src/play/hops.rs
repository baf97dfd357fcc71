//! Tracks a put's progress through the cluster, for lesson steps that pause at each point along the
//! way, such as forwarding, disk sync and commit.

use super::expectations::Discarded;
use crate::{Session, analysis::MemberLog, requests::exchange::Exchange};
use etcd::record::request_id_of;
use lesson::Hop;
use sim::{Node, Owner};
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

    fn latest_request(&self, is_wanted: impl Fn(&Exchange) -> bool) -> Option<(Owner, u32)> {
        let wanted = self
            .scene
            .exchanges
            .iter()
            .filter(|(_, exchange)| is_wanted(exchange));
        wanted.last().map(|(id, _)| (Owner(id.0), id.1))
    }

    fn request_has_reached(&self, (owner, call): (Owner, u32), hop: Hop) -> bool {
        let world = self.world();
        let Some(trail) = world.request_trail_of_call(owner, call) else {
            return false;
        };
        let uncommitted_index = |node: &Node| {
            let mut tail = MemberLog::new(node).uncommitted();
            let entry = tail.find(|entry| request_id_of(entry.kind, &entry.data) == trail.request);
            entry.map(|entry| entry.index)
        };
        let applied_index = trail.entry.map(|(_, index)| index);
        let is_synced = |node: &Node| {
            uncommitted_index(node).is_some_and(|index| node.disk().synced_index() >= index)
        };
        let leader = world.leader().and_then(|leader| world.node(leader));
        match hop {
            Hop::Call => true,
            Hop::Forward => {
                applied_index.is_some()
                    || world.nodes().any(|node| uncommitted_index(node).is_some())
            }
            Hop::Sync => applied_index.is_some() || world.nodes().any(is_synced),
            Hop::Commit => applied_index.is_some(),
            Hop::Answer => trail.answered.is_some(),
            Hop::File => applied_index
                .zip(leader)
                .is_some_and(|(index, leader)| leader.disk().backend().consistent_index() >= index),
        }
    }
}
