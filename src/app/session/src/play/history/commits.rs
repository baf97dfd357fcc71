//! Finds the puts that were committed, and those that a later leader lacks.

use super::{Discarded, History};
use crate::{
    analysis::{MemberLog, leader_index},
    play::expectations::matches_wildcard,
    requests::exchange::Exchange,
};
use sim::{Owner, Trail};

impl History<'_> {
    /// Returns whether a put of a key that matches `pattern` was committed, and satisfies `is_wanted`.
    pub(super) fn has_committed_put(
        &self,
        pattern: &str,
        is_wanted: &dyn Fn(&Exchange, &Trail) -> bool,
    ) -> Result<bool, Discarded> {
        let is_found = self.exchanges().flat_map(|exchanges| exchanges.iter()).any(
            |((run, call), exchange)| {
                let trail = self
                    .session
                    .world()
                    .request_trail_of_call(Owner(*run), *call);
                trail.is_some_and(|trail| {
                    self.is_committed_put(exchange, trail, pattern) && is_wanted(exchange, trail)
                })
            },
        );
        match is_found {
            false if self.may_lack_requests() => Err(Discarded::Requests),
            _ => Ok(is_found),
        }
    }

    /// Returns whether the client that made this revision got an error, or stopped waiting for the response.
    pub(super) fn is_unacknowledged(&self, revision: u64) -> Result<bool, Discarded> {
        let world = self.session.world();
        let has_given_up = || {
            let origin = self.state.origin(revision);
            let trail = origin.and_then(|origin| world.trail(origin.request));
            trail.is_some_and(|trail| !world.is_call_pending(trail.owner, trail.call))
        };
        let request = self.request(revision)?;
        Ok(request.is_some_and(|write| {
            write
                .response
                .as_ref()
                .map_or_else(has_given_up, Result::is_err)
        }))
    }

    fn is_committed_put(&self, exchange: &Exchange, trail: &Trail, pattern: &str) -> bool {
        let is_match = |key: &[u8]| matches_wildcard(&String::from_utf8_lossy(key), pattern);
        let has_put = exchange.puts().iter().any(|put| is_match(&put.key));
        let Some(revision) = trail
            .revision
            .filter(|_| has_put && exchange.sent_at >= self.start.0)
        else {
            return false;
        };
        // Without a response, only a member that has the revision knows which branch of a transaction ran.
        let mut states = self.session.world().nodes().map(sim::Node::state);
        let witness = states.find(|state| {
            state.store.compacted() < revision.cast_signed()
                && state
                    .origin(revision)
                    .is_some_and(|origin| origin.request == trail.request)
        });
        witness.is_none_or(|state| {
            let mut changes = state.store.changes_in_revision_range(revision..=revision);
            changes.any(|change| !change.is_tombstone() && is_match(change.key()))
        })
    }

    pub(super) fn is_missing_on_later_leader(&self, put: &Trail) -> Option<bool> {
        let session = self.session;
        let (term, index) = put.entry?;
        let leader = session.world().node(leader_index(&session.scene)?)?;
        let (log, state) = (MemberLog::new(leader), leader.state());
        // A deposed leader that has not noticed yet may well lack the entry.
        let elections = &session.branches[session.current_branch].chronicle.elections;
        let election = elections.iter().find(|election| {
            election
                .leader_term_and_index
                .is_some_and(|(term, _)| term == log.term())
        })?;
        let is_missing = match put.revision {
            // `--force-new-cluster` replaces entries with others of the same term, so ask the store.
            Some(revision) if state.consistent_index() >= index => match state.origin(revision) {
                Some(origin) => origin.request != put.request,
                None => revision > state.store.revision(),
            },
            _ => index >= log.first_index() && log.term_at(index) != Some(term),
        };
        Some(election.at.stamp.time > put.applied? && is_missing)
    }
}
