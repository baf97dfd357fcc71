//! The part of the [`Observer`] that follows Raft entries as they are committed, applied or dropped.

use super::{Event, Keys, LoggedWrite, Observation, Observer, WriteKind};
use crate::{
    analysis::{MemberLog, newest_state},
    model::EntryRequest,
    scene::{Scene, TimelineEvent},
    time::LeaseEvent,
    view::{RecordKind, RequestKey},
};
use bytes::Bytes;
use etcd::{
    State,
    api::Request,
    record::{Act, InternalRequest},
};
use forms::ClientRequest;
use sim::{Node, Owner, Trail};
use units::{Index, LeaseId, MemberIndex};

/// The number of an expired lease's keys that are named.
const NAMED_KEYS_MAX: usize = 40;

/// The number of dropped log entries that are reported for one moment.
const DROPS_MAX: usize = 8;

impl Scene {
    pub(crate) fn observe_commits(&mut self) {
        let running = self
            .world
            .nodes()
            .filter_map(|node| Some((node.server()?.raft().log().committed(), node)));
        let Some((committed, node)) = running.max_by_key(|(index, _)| *index) else {
            return;
        };
        for index in (self.observer.committed.0.0 + 1..=committed.0).map(Index) {
            if let Some(entry) = MemberLog::new(node).get(index) {
                let (term, kind) = (entry.term, RecordKind::of(entry));
                self.timeline_events
                    .push(TimelineEvent::Observed(Observation::Commit {
                        index,
                        term,
                        kind,
                    }));
            }
        }
        if committed > self.observer.committed.0 {
            let term = MemberLog::new(node).term_at(committed);
            self.observer.committed = (committed, term.unwrap_or_default());
            self.observer.committed_entry = MemberLog::new(node).get(committed).cloned();
        }
    }

    /// Identifies a client's write by its command and key.
    pub(crate) fn logged_write(&self, trail: &Trail) -> Option<LoggedWrite> {
        let exchange = self.exchanges.get(&(trail.owner.0, trail.call))?;
        // The commands of one line reuse call numbers.
        let exchange = Some(exchange).filter(|exchange| exchange.sent_at <= trail.named)?;
        let kind = match &exchange.request {
            ClientRequest::Call(Request::Put(put)) => WriteKind::Put(put.key.clone()),
            ClientRequest::Call(Request::DeleteRange(range)) => {
                WriteKind::Delete(range.key.clone())
            }
            ClientRequest::Call(Request::Txn(_)) => WriteKind::Txn,
            _ => return None,
        };
        let request = trail.request;
        Some(LoggedWrite { request, kind })
    }

    fn request_event(&self, trail: &Trail, event: Event) -> Observation {
        let command = self.command_of_run(trail.owner.0);
        let exchange = self.exchanges.get(&(trail.owner.0, trail.call));
        let sent_at = exchange.map(|exchange| exchange.sent_at);
        Observation::RequestEvent {
            event,
            request: self
                .entry_request((trail.owner.0, trail.call), sent_at.unwrap_or(trail.named)),
            input: command.map(|command| command.submission.input),
        }
    }

    /// Reports a write whose client gives up although it has been applied.
    pub(super) fn observe_failed_call(&mut self, owner: Owner, call: u32) {
        let sent_at = self
            .exchanges
            .get(&(owner.0, call))
            .map(|exchange| exchange.sent_at);
        // An older trail belongs to an earlier command of the same line.
        let is_unanswered = |trail: &&Trail| {
            trail.answered.is_none() && sent_at.is_some_and(|at| trail.named >= at)
        };
        let trail = self
            .world
            .request_trail_of_call(owner, call)
            .filter(is_unanswered);
        if let Some(observation) = trail.and_then(|trail| self.late_commit(trail)) {
            self.record_observation(observation);
        }
    }

    fn late_commit(&self, trail: &Trail) -> Option<Observation> {
        let revision = trail.revision?;
        let first_key = || {
            let change = newest_state(self)?
                .store
                .changes_in_revision_range(revision..=revision)
                .next()?;
            let (key, request) = (Bytes::copy_from_slice(change.key()), trail.request);
            let kind = match change.is_tombstone() {
                true => WriteKind::Delete(key),
                false => WriteKind::Put(key),
            };
            Some(LoggedWrite { request, kind })
        };
        let write = self.logged_write(trail).or_else(first_key)?;
        Some(self.request_event(trail, Event::CommittedLate(write)))
    }

    pub(crate) fn most_applied_node(&self) -> Option<&Node> {
        let members = self.world.nodes().filter(|node| node.is_member());
        members.max_by_key(|node| node.state().consistent_index())
    }

    pub(super) fn observe_applied_entries(&mut self) {
        let Some(node) = self.most_applied_node() else {
            return;
        };
        let (
            state,
            Observer {
                applied, revision, ..
            },
        ) = (node.state(), &self.observer);
        if state.consistent_index() <= *applied {
            return;
        }
        let mut revisions = (revision + 1..=state.store.revision())
            .filter_map(|revision| Some((revision, state.origin(revision)?)))
            .peekable();
        let mut found = Vec::new();
        for index in (applied.0 + 1..=state.consistent_index().0).map(Index) {
            let write = revisions.next_if(|(_, origin)| origin.index <= index);
            let trail = write.and_then(|(_, origin)| self.world.trail(origin.request));
            let entry = MemberLog::new(node).get(index);
            let act = entry.and_then(|entry| {
                self.describe_entry(state, entry, write.map(|(revision, _)| revision))
            });
            if let Some((revision, origin)) = write {
                let ends_lease = matches!(
                    act,
                    Some(Observation::Expiry { .. } | Observation::Lease(_, LeaseEvent::Revoked))
                );
                found.push(Observation::Write {
                    revision,
                    request: origin.request,
                    ends_lease,
                });
            }
            found.extend(act);
            let abandoned =
                trail.filter(|trail| trail.owner != Owner::UNTRACED && !self.is_awaited(trail));
            found.extend(abandoned.and_then(|trail| self.late_commit(trail)));
        }
        drop(revisions);
        (self.observer.applied, self.observer.revision) =
            (state.consistent_index(), state.store.revision());
        // A leader proposes a revoke again if the first takes long, and the second finds no lease.
        let (countdowns, now) = (&mut self.observer.countdowns, self.world.now());
        found.retain(|observation| {
            match observation {
                Observation::Expiry {
                    lease,
                    revision: None,
                    ..
                } if !countdowns.contains(*lease) => return false,
                Observation::Lease(lease, LeaseEvent::Granted) => countdowns.add_grant(*lease, now),
                Observation::Expiry { lease, .. } | Observation::Lease(lease, _) => {
                    countdowns.remove(*lease);
                }
                _ => {}
            }
            true
        });
        let is_reconfigured = found
            .iter()
            .any(|observation| matches!(observation, Observation::Reconfigured));
        self.timeline_events
            .extend(found.into_iter().map(TimelineEvent::Observed));
        if is_reconfigured {
            self.observe_quorum();
        }
    }

    fn is_awaited(&self, trail: &Trail) -> bool {
        let latest = self.world.request_trail_of_call(trail.owner, trail.call);
        trail.answered.is_some()
            || (latest.is_some_and(|latest| latest.request == trail.request)
                && self.world.is_call_pending(trail.owner, trail.call))
    }

    /// Returns what to report about an applied entry.
    fn describe_entry(
        &self,
        state: &State,
        entry: &raft::Entry,
        revision: Option<u64>,
    ) -> Option<Observation> {
        if entry.kind != raft::EntryKind::Normal {
            return Some(Observation::Reconfigured);
        }
        let request = InternalRequest::from_bytes(&entry.data)?;
        let trail = || self.world.trail(request.header.as_ref()?.id);
        let owner = || Some(trail()?.owner);
        let of_entry = || {
            let since = trail().map_or(self.world.now(), |trail| trail.named);
            EntryRequest::new(RequestKey::Entry(entry.index), since)
        };
        Some(match request.act.as_ref()? {
            Act::LeaseRevoke(revoke) if owner() == Some(Owner::UNTRACED) => {
                let changes = revision.into_iter().flat_map(|revision| {
                    state.store.changes_in_revision_range(revision..=revision)
                });
                let keys = changes
                    .take(NAMED_KEYS_MAX)
                    .map(|change| Bytes::copy_from_slice(change.key()));
                let (lease, keys) = (LeaseId(revoke.id), Keys(keys.collect()));
                Observation::Expiry {
                    lease,
                    request: of_entry(),
                    keys,
                    revision,
                }
            }
            Act::LeaseRevoke(revoke) => Observation::Lease(LeaseId(revoke.id), LeaseEvent::Revoked),
            Act::LeaseGrant(grant) => Observation::Lease(LeaseId(grant.id), LeaseEvent::Granted),
            Act::Compaction(compact)
                if owner().is_none()
                    && compact.revision > 1
                    && state.store.compacted() == compact.revision =>
            {
                Observation::RequestEvent {
                    event: Event::AutoCompacted(compact.revision),
                    request: of_entry(),
                    input: None,
                }
            }
            Act::Alarm(_) => Observation::Reconfigured,
            _ => return None,
        })
    }

    /// `loss` makes the event for an entry that no leader has overwritten.
    pub(super) fn observe_dropped_entries(&mut self, loss: fn(MemberIndex, LoggedWrite) -> Event) {
        let now = self.world.now();
        if self.observer.drops.0 != now {
            self.observer.drops = (now, Vec::new());
        }
        let reported = &self.observer.drops.1;
        let dropped = self.world.dropped_entries();
        let new = dropped
            .filter(|entry| entry.at == now && !reported.contains(&(entry.request, entry.member)));
        let new: Vec<_> = new
            .take(DROPS_MAX.saturating_sub(reported.len()))
            .copied()
            .collect();
        for dropped in new {
            self.observer
                .drops
                .1
                .push((dropped.request, dropped.member));
            let member = MemberIndex(dropped.member);
            if let Some(trail) = self.world.trail(dropped.request)
                && let Some(write) = self.logged_write(trail)
            {
                let event = match dropped.by {
                    Some(by) => Event::Discarded(member, write, MemberIndex(by.leader)),
                    None => loss(member, write),
                };
                self.record_observation(self.request_event(trail, event));
            }
        }
    }
}
