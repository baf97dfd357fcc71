//! Decides how long a key's lease was granted for, and who kept it alive.

use super::{Discarded, History};
use crate::requests::exchange::{Exchange, Exchanges};
use etcd::api::{Response, StreamResponse};
use forms::ClientResponse;
use units::{LeaseId, Micros};

impl History<'_> {
    /// Returns the TTL of the lease that the key's last put up to `revision` attached it to, even if that
    /// lease has ended.
    pub(super) fn ttl_at(&self, key: &str, revision: u64) -> Result<Option<i64>, Discarded> {
        let store = &self.state.store;
        let mut changes = store.changes_newest_first(key.as_bytes(), revision);
        let put = changes.find(|change| !change.is_tombstone());
        let put = put.map(|put| put.to_key_version());
        let Some(put) = put.filter(|put| put.lease != LeaseId::NONE) else {
            return Ok(None);
        };
        // A client can choose a lease's ID, and so reuse it.
        let grant = |exchange: &Exchange| match &exchange.response {
            Some(Ok(ClientResponse::Response(Response::LeaseGrant(grant))))
                if grant.id == put.lease.0 && exchange.revision_at_send < put.revision.main =>
            {
                Some((exchange.sent_at, grant.ttl))
            }
            _ => None,
        };
        let exchanges = self.exchanges().flat_map(Exchanges::values);
        match exchanges.filter_map(|exchange| grant(exchange)).max() {
            Some((_, ttl)) => Ok(Some(ttl)),
            None => Err(Discarded::Requests),
        }
    }

    /// Returns whether the Go program that wrote the key has kept it, ever since its first put, and for at
    /// least one TTL. It may renew the lease, or move the key to a new one.
    pub(super) fn is_kept_alive(&self, key: &str) -> Result<bool, Discarded> {
        let (Some(pair), Some(ttl)) = (
            self.state.store.get(key.as_bytes()),
            self.ttl_at(key, u64::MAX)?,
        ) else {
            return Ok(false);
        };
        let program_of = |revision| {
            let trail = self
                .session
                .world()
                .trail(self.state.origin(revision)?.request)?;
            Some((trail.owner.0, self.request(revision).ok()??.sender.process))
        };
        let latest = pair.mod_revision.cast_unsigned();
        let program = program_of(latest);
        let own = self
            .revisions(key)
            .filter(|revision| program_of(*revision) == program);
        let Some(first) = own.last() else {
            return Ok(false);
        };
        let lease_at = |revision| self.version_at(key, revision).map(|put| put.lease);
        let mut changes = self
            .revisions(key)
            .take_while(|revision| *revision >= first);
        let is_unbroken = changes.all(|revision| {
            program_of(revision) == program
                && lease_at(revision).is_some_and(|lease| lease != LeaseId::NONE)
        });
        let (Some(first_put), Some(latest_put)) = (self.request(first)?, self.request(latest)?)
        else {
            return Ok(false);
        };
        let is_late = |at: Micros| at.since(first_put.sent_at).as_secs().cast_signed() >= ttl;
        let is_renewal = |exchange: &Exchange| {
            matches!(&exchange.response, Some(Ok(
                ClientResponse::Message(StreamResponse::LeaseKeepAlive(renewal))
                | ClientResponse::Response(Response::LeaseKeepAlive(renewal)),
            )) if renewal.id == pair.lease && renewal.ttl > 0)
        };
        let mut exchanges = self.exchanges().flat_map(|exchanges| exchanges.iter());
        let has_renewed = exchanges.any(|((run, _), exchange)| {
            Some((*run, exchange.sender.process)) == program
                && is_renewal(exchange)
                && is_late(exchange.last_sent_at)
        });
        let has_moved = lease_at(first) != lease_at(latest) && is_late(latest_put.sent_at);
        Ok(is_unbroken && latest_put.source_line > 0 && (has_renewed || has_moved))
    }
}
