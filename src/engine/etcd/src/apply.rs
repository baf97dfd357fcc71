//! Applies committed entries (`server.go`, `apply.go`). This is the only place where the applied
//! state changes.
//!
//! The result must depend only on the state and the entry, so that all members stay identical.
//! There are two exceptions: expiry times use the member's own clock, and a transaction's reads may
//! be skipped on members where no client is waiting for it.

use super::{
    Decision, Origin, Output, Server, State, TraceEvent,
    api::{Error, KeyValue, Response},
    auth::AuthInfo,
    lease::Lessor,
    record::{Act, InternalRequest},
    store::Transaction,
    txn,
    waiter::Proposer,
};
use raft::{Entry, EntryKind, Role};
use units::{Index, LeaseId, Micros, NodeId};

/// The number of applied entries after which newer releases compact the in-memory Raft log
/// (`memorySnapshotCount`).
const LOG_COMPACTION_INTERVAL: u64 = 100;

impl Server {
    /// Applies the next queued batch of committed entries, if there is one.
    pub(super) fn apply_next_batch(&mut self, out: &mut Vec<Output>) {
        let Some(entries) = self.applying.pop_front() else {
            return;
        };
        for entry in &entries {
            self.apply_entry(entry, out);
        }
        self.raft_step(raft::Input::Applied(self.state.applied));
        self.finish_read_round(out);
        self.retry_deferred_requests(out);
        self.snapshot_if_due(out);
    }

    pub(super) fn apply_entry(&mut self, entry: &Entry, out: &mut Vec<Output>) {
        if entry.index <= self.state.applied {
            return;
        }
        let before = self.state.store.revision();
        let request = InternalRequest::from_bytes(&entry.data);
        let act = request.as_ref().and_then(|request| request.act.as_ref());
        let (writes_backend, commits) = act.map_or((false, false), |act| {
            (act.writes_backend(), act.forces_commit())
        });
        let (id, result) = match request.filter(|_| entry.kind == EntryKind::Normal) {
            Some(request) => {
                let id = request.header.as_ref().map_or(0, |header| header.id);
                (id, self.apply_request(request, entry.index, out))
            }
            None if entry.kind == EntryKind::Normal => {
                self.apply_empty_entry(entry, out);
                (0, None)
            }
            None => self.apply_conf_change(entry, out),
        };
        self.state.applied = entry.index;
        self.state.term = entry.term;
        let after = self.state.store.revision();
        let failed = matches!(result, Some(Err(_)));
        if after > before || writes_backend && !failed || entry.kind != EntryKind::Normal {
            self.backend_writes += 1;
        }
        if commits && !failed {
            self.backend_writes = 0;
            out.push(Output::Commit);
        }
        let mut events = 0;
        if after > before {
            self.state.origins.push(Origin {
                index: entry.index,
                term: entry.term,
                request: id,
            });
            events = self.notify_watchers(after, out);
        }
        let revision = (after > before).then_some(after);
        let (index, term) = (entry.index, entry.term);
        out.push(Output::Trace(TraceEvent::Applied {
            request: id,
            index,
            term,
            revision,
            events,
        }));
        let is_full = result == Some(Err(Error::NoSpace)) && self.applier.alarm.is_none();
        if is_full && self.state.alarms_of(api::AlarmType::Nospace).is_empty() {
            return self.raise_nospace_alarm(id);
        }
        self.respond_to_waiter(id, result, out);
    }

    fn respond_to_waiter(
        &mut self,
        id: u64,
        result: Option<Result<Response, Error>>,
        out: &mut Vec<Output>,
    ) {
        if result.is_none() && self.is_client_waiting(id) {
            return;
        }
        let Some(waiter) = self.waiters.remove(&id) else {
            return;
        };
        match (waiter.proposer, result) {
            (Proposer::Call(call), Some(result)) => self.respond_to_call(call, result, out),
            (Proposer::Lessor(lease), _) => {
                self.revoking.remove(&lease);
            }
            (Proposer::Compactor, result) => {
                let succeeded = matches!(result, Some(Ok(_) | Err(Error::Compacted)));
                self.finish_auto_compaction(succeeded);
            }
            (Proposer::NoSpace(call), _) => out.push(Output::Answer(call, Err(Error::NoSpace))),
            (Proposer::ConfChange(asker), Some(result)) => {
                self.reply_to_requester(asker, Some(result), out);
            }
            (
                Proposer::Call(_)
                | Proposer::ConfChange(_)
                | Proposer::Publish
                | Proposer::ClusterVersion
                | Proposer::NoSpaceAlarm,
                _,
            ) => {}
        }
    }

    /// Returns whether a client call is waiting for request `id`. If the entry produces no
    /// response, the call is left to time out. This happens in 3.5.1, which never responds to a
    /// downgrade request.
    fn is_client_waiting(&self, id: u64) -> bool {
        let waiter = self.waiters.get(&id);
        waiter.is_some_and(|waiter| matches!(waiter.proposer, Proposer::Call(_)))
    }

    /// Applies the empty entry that a new leader appends. Once the leader has applied this entry,
    /// all earlier entries are applied too. Only then may the leader start expiring leases and, if
    /// the cluster has no version yet, decide the cluster version.
    fn apply_empty_entry(&mut self, entry: &Entry, out: &mut Vec<Output>) {
        if self.raft.role() != Role::Leader || entry.term != self.raft.term() {
            return;
        }
        if !self.flags.paper {
            self.promote_lessor(out);
        }
        if self.state.cluster_version.is_none() {
            out.push(Output::AskVersions(Micros(0)));
        }
        self.request_versions_if_needed(out);
    }

    /// Makes this leader's lessor the primary, which extends all leases and starts expiring them.
    pub(super) fn promote_lessor(&mut self, out: &mut Vec<Output>) {
        self.state.lessor.promote(self.now, self.flags.election);
        if !self.state.lessor.is_empty() {
            out.push(Output::Trace(TraceEvent::Server(
                Decision::LeasesExtended {
                    leases: self.state.lessor.iter().count() as u64,
                    extension: self.flags.election,
                },
            )));
        }
        self.promoted_at = Some(self.now);
    }

    fn apply_request(
        &mut self,
        request: InternalRequest,
        index: Index,
        out: &mut Vec<Output>,
    ) -> Option<Result<Response, Error>> {
        let mut act = request.act?;
        let header = request.header.unwrap_or_default();
        if let Act::Txn(txn) = &mut act
            && !self.waiters.contains_key(&header.id)
            && !self.quirks().checks_all_ranges
        {
            txn::remove_range_reads(txn);
        }
        let auth_info = AuthInfo {
            name: header.username,
            revision: header.auth_revision,
        };
        let check_permissions = || match self.applier.skips_auth_and_quota {
            true => Ok(()),
            false => {
                let State { auth, lessor, .. } = &self.state;
                auth.check_permissions_to_apply(&auth_info, &act, lessor, self.quirks())
            }
        };
        let admitted = self.applier.check_allowed(&act, self.quirks());
        if let Err(error) = admitted.and_then(|()| check_permissions()) {
            return Some(Err(error));
        }
        let fits = self.fits_in_quota(&act);
        let result = self.apply_authorized_operation(act, index, out)?;
        Some(result.and_then(|result| fits.then_some(result).ok_or(Error::NoSpace)))
    }

    fn apply_authorized_operation(
        &mut self,
        act: Act,
        index: Index,
        out: &mut Vec<Output>,
    ) -> Option<Result<Response, Error>> {
        match act {
            Act::Put(put) => Some(self.apply_put(&put)),
            Act::DeleteRange(delete) => Some(Ok(self.apply_delete(&delete))),
            Act::Txn(txn) => Some(self.apply_txn(&txn)),
            Act::Compaction(compaction) => Some(self.apply_compaction(&compaction)),
            Act::LeaseGrant(grant) => Some(self.apply_lease_grant(&grant)),
            Act::LeaseRevoke(revoke) => Some(self.apply_lease_revoke(LeaseId(revoke.id), out)),
            Act::Alarm(request) => Some(Ok(self.apply_alarm(request))),
            Act::Login(login) => Some(self.apply_login(login, index)),
            Act::Auth(request) => Some(self.apply_auth(request)),
            Act::ClusterVersion(version) => {
                self.apply_cluster_version(version.version);
                None
            }
            Act::MemberAttributes(set) => {
                self.state.apply_attributes(set);
                None
            }
            Act::Downgrade(set) => {
                self.state.downgrade = Some(set.version);
                self.request_versions_if_needed(out);
                let answers = self.quirks().answers_downgrades;
                answers.then(|| Ok(self.downgrade_response()))
            }
        }
    }

    fn apply_put(&mut self, put: &api::PutRequest) -> Result<Response, Error> {
        let State { store, lessor, .. } = &mut self.state;
        // These two checks run in the opposite order in a 3.5 transaction.
        txn::check_put_lease(put, lessor)?;
        txn::check_put_key(put, store)?;
        let previous = put_in_txn(&mut store.begin(), lessor, put);
        Ok(Response::Put(api::PutResponse {
            header: Some(self.current_header()),
            prev_kv: previous.filter(|_| put.prev_kv),
        }))
    }

    fn apply_delete(&mut self, delete: &api::DeleteRangeRequest) -> Response {
        let State { store, lessor, .. } = &mut self.state;
        let mut response = delete_in_txn(&mut store.begin(), lessor, delete);
        response.header = Some(self.current_header());
        Response::DeleteRange(response)
    }

    pub(super) fn apply_txn(&mut self, txn: &api::TxnRequest) -> Result<Response, Error> {
        let in_order = self.quirks().checks_txns_in_order;
        let mut response = self.state.execute_txn(txn, in_order)?;
        response.header = Some(self.current_header());
        Ok(Response::Txn(response))
    }

    fn apply_compaction(&mut self, request: &api::CompactionRequest) -> Result<Response, Error> {
        let before = self.state.store.clone();
        self.state.store.compact(request.revision)?;
        self.record_compaction_hash(&before);
        let header = Some(self.current_header());
        Ok(Response::Compact(api::CompactionResponse { header }))
    }

    fn apply_lease_grant(&mut self, grant: &api::LeaseGrantRequest) -> Result<Response, Error> {
        let ttl = self
            .state
            .lessor
            .grant(LeaseId(grant.id), grant.ttl, self.now)?;
        Ok(Response::LeaseGrant(api::LeaseGrantResponse {
            header: Some(self.current_header()),
            id: grant.id,
            ttl,
            ..api::LeaseGrantResponse::default()
        }))
    }

    /// Revokes a lease and deletes all its keys in one revision.
    fn apply_lease_revoke(
        &mut self,
        id: LeaseId,
        out: &mut Vec<Output>,
    ) -> Result<Response, Error> {
        let keys = self.state.lessor.revoke(id).ok_or(Error::LeaseNotFound)?;
        let mut transaction = self.state.store.begin();
        for key in keys {
            transaction.delete_range(&key, &[]);
        }
        self.on_lease_revoked(id, out);
        let header = Some(self.current_header());
        Ok(Response::LeaseRevoke(api::LeaseRevokeResponse { header }))
    }

    /// Takes a snapshot if one is due, and compacts the Raft log except for a tail that slow
    /// followers may still need. Newer releases also compact between snapshots
    /// (`snapshotIfNeededAndCompactRaftLog`).
    fn snapshot_if_due(&mut self, out: &mut Vec<Output>) {
        let applied = self.state.applied;
        let count = applied.0 - self.snapshot_index.0;
        let forced = std::mem::take(&mut self.snapshot_forced);
        let to_disk = forced || count > self.flags.entries_between_snapshots();
        let early = self.flags.quirks().forgets_log_early;
        if !(to_disk || early && applied.0 > self.last_log_compaction.0 + LOG_COMPACTION_INTERVAL) {
            return;
        }
        self.last_log_compaction = applied;
        if to_disk {
            self.snapshot_index = applied;
            out.push(Output::Snapshot(raft::Snapshot {
                index: applied,
                term: self.state.term,
                configuration: self.state.configuration().clone(),
            }));
        }
        let keep_from = applied.0.saturating_sub(self.flags.catch_up_entries);
        self.raft.compact(units::Index(keep_from));
    }

    /// Returns the leader that this member knows, if any.
    pub fn leader(&self) -> Option<NodeId> {
        Some(self.raft.leader()).filter(|leader| *leader != NodeId::NONE)
    }
}

/// Writes one key within a store transaction and attaches it to its lease. Returns the previous
/// key-value pair, if any.
pub(super) fn put_in_txn(
    transaction: &mut Transaction<'_>,
    lessor: &mut Lessor,
    put: &api::PutRequest,
) -> Option<KeyValue> {
    let (mut value, mut lease) = (put.value.clone(), LeaseId(put.lease));
    if put.ignore_value || put.ignore_lease {
        let existing = transaction.store().get(&put.key).unwrap_or_default();
        if put.ignore_value {
            value = existing.value;
        }
        if put.ignore_lease {
            lease = LeaseId(existing.lease);
        }
    }
    let previous = transaction.put(put.key.clone(), value, lease);
    lessor.detach(&put.key);
    if lease != LeaseId::NONE {
        let attached = lessor.attach(lease, &put.key);
        debug_assert!(attached.is_ok(), "a lease that a put names was looked up");
    }
    previous
}

/// Deletes a range of keys within a store transaction and detaches them from their leases. The
/// caller must set the response header.
pub(super) fn delete_in_txn(
    transaction: &mut Transaction<'_>,
    lessor: &mut Lessor,
    delete: &api::DeleteRangeRequest,
) -> api::DeleteRangeResponse {
    let deleted = transaction.delete_range(&delete.key, &delete.range_end);
    for pair in &deleted {
        lessor.detach(&pair.key);
    }
    api::DeleteRangeResponse {
        header: None,
        deleted: deleted.len() as i64,
        prev_kvs: if delete.prev_kv { deleted } else { Vec::new() },
    }
}
