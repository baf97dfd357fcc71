//! Applying committed entries, the only place where the applied state changes (`server.go`,
//! `apply.go`). It must be a function of state and entry alone, so that members stay equal; only
//! expiries depend on the member's own clock, and what a transaction reads on who waits for it.

use super::{
    Decision, Origin, Output, Server, State, TraceEvent,
    api::{Error, KeyValue, Response},
    auth::AuthInfo,
    lease::Lessor,
    record::{Act, InternalRequest},
    store::Transaction,
    txn,
    waiter::Asker,
};
use raft::{Entry, EntryKind, Role};
use units::{Index, LeaseId, Micros, NodeId};

/// Entries after which newer releases look at the log's beginning (`memorySnapshotCount`).
const LOG_FORGOTTEN_EVERY: u64 = 100;

impl Server {
    /// Applies the next batch.
    pub(super) fn apply_next(&mut self, out: &mut Vec<Output>) {
        let Some(entries) = self.applying.pop_front() else {
            return;
        };
        for entry in &entries {
            self.apply_entry(entry, out);
        }
        self.raft_step(raft::Input::Applied(self.state.applied));
        self.finish_round(out);
        self.serve_early(out);
        self.snapshot_if_due(out);
    }

    pub(super) fn apply_entry(&mut self, entry: &Entry, out: &mut Vec<Output>) {
        if entry.index <= self.state.applied {
            return;
        }
        let before = self.state.store.revision();
        let request = InternalRequest::from_bytes(&entry.data);
        let act = request.as_ref().and_then(|request| request.act.as_ref());
        let (touches, commits) = act.map_or((false, false), |act| (act.touches(), act.commits()));
        let (id, answer) = match request.filter(|_| entry.kind == EntryKind::Normal) {
            Some(request) => {
                let id = request.header.as_ref().map_or(0, |header| header.id);
                (id, self.apply_request(request, entry.index, out))
            }
            None if entry.kind == EntryKind::Normal => {
                self.apply_empty(entry, out);
                (0, None)
            }
            None => self.apply_conf_change(entry, out),
        };
        self.state.applied = entry.index;
        self.state.term = entry.term;
        let after = self.state.store.revision();
        let refused = matches!(answer, Some(Err(_)));
        if after > before || touches && !refused || entry.kind != EntryKind::Normal {
            self.written += 1;
        }
        if commits && !refused {
            self.written = 0;
            out.push(Output::Commit);
        }
        let mut events = 0;
        if after > before {
            self.state.origins.push(Origin {
                index: entry.index,
                term: entry.term,
                request: id,
            });
            events = self.notify(after, out);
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
        let is_full = answer == Some(Err(Error::NoSpace)) && self.applier.alarm.is_none();
        if is_full && self.state.alarms_of(api::AlarmType::Nospace).is_empty() {
            return self.raise_full(id);
        }
        self.answer_waiter(id, answer, out);
    }

    fn answer_waiter(
        &mut self,
        id: u64,
        answer: Option<Result<Response, Error>>,
        out: &mut Vec<Output>,
    ) {
        if answer.is_none() && self.waits_for_nothing(id) {
            return;
        }
        let Some(waiter) = self.waiters.remove(&id) else {
            return;
        };
        match (waiter.asker, answer) {
            (Asker::Call(call), Some(answer)) => self.answer_call(call, answer, out),
            (Asker::Lessor(lease), _) => {
                self.revoking.remove(&lease);
            }
            (Asker::NoSpace(call), _) => out.push(Output::Answer(call, Err(Error::NoSpace))),
            (Asker::Change(asker), Some(answer)) => self.tell_lease(asker, Some(answer), out),
            (
                Asker::Call(_) | Asker::Change(_) | Asker::Publish | Asker::Version | Asker::Full,
                _,
            ) => {}
        }
    }

    /// Whether a client waits for the answer to an entry that has none: 3.5.1 forgets to tell of a
    /// downgrade, and so the client hears that its time ran out.
    fn waits_for_nothing(&self, id: u64) -> bool {
        let waiter = self.waiters.get(&id);
        waiter.is_some_and(|waiter| matches!(waiter.asker, Asker::Call(_)))
    }

    /// A leader that has applied its own empty entry has applied everything before it: only now
    /// may it watch over leases, and if the cluster has no version yet, see to it that it gets one.
    fn apply_empty(&mut self, entry: &Entry, out: &mut Vec<Output>) {
        if self.raft.role() != Role::Leader || entry.term != self.raft.term() {
            return;
        }
        if !self.flags.paper {
            self.take_office(out);
        }
        if self.state.cluster_version.is_none() {
            out.push(Output::AskVersions(Micros(0)));
        }
        self.follow_version(out);
    }

    /// From now on this leader watches over leases.
    pub(super) fn take_office(&mut self, out: &mut Vec<Output>) {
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
        at: Index,
        out: &mut Vec<Output>,
    ) -> Option<Result<Response, Error>> {
        let mut act = request.act?;
        let header = request.header.unwrap_or_default();
        if let Act::Txn(txn) = &mut act
            && !self.waiters.contains_key(&header.id)
            && !self.manner().checks_all_ranges
        {
            txn::drop_ranges(txn);
        }
        let who = AuthInfo {
            name: header.username,
            revision: header.auth_revision,
        };
        let rights = || match self.applier.bare {
            true => Ok(()),
            false => {
                let State { auth, lessor, .. } = &self.state;
                auth.may_apply(&who, &act, lessor, self.manner())
            }
        };
        let admitted = self.applier.admit(&act, self.manner());
        if let Err(error) = admitted.and_then(|()| rights()) {
            return Some(Err(error));
        }
        let fits = self.fits(&act);
        let answer = self.apply_act(act, at, out)?;
        Some(answer.and_then(|answer| fits.then_some(answer).ok_or(Error::NoSpace)))
    }

    fn apply_act(
        &mut self,
        act: Act,
        at: Index,
        out: &mut Vec<Output>,
    ) -> Option<Result<Response, Error>> {
        match act {
            Act::Put(put) => Some(self.apply_put(&put)),
            Act::DeleteRange(delete) => Some(Ok(self.apply_delete(&delete))),
            Act::Txn(txn) => Some(self.apply_txn(&txn)),
            Act::Compaction(compaction) => Some(self.apply_compaction(&compaction)),
            Act::LeaseGrant(grant) => Some(self.apply_grant(&grant)),
            Act::LeaseRevoke(revoke) => Some(self.apply_revoke(LeaseId(revoke.id), out)),
            Act::Alarm(ask) => Some(Ok(self.apply_alarm(ask))),
            Act::Login(login) => Some(self.apply_login(login, at)),
            Act::Auth(request) => Some(self.apply_auth(request)),
            Act::ClusterVersion(version) => {
                self.agree_on(version.version);
                None
            }
            Act::MemberAttributes(set) => {
                self.state.apply_attributes(set);
                None
            }
            Act::Downgrade(set) => {
                self.state.downgrade = Some(set.version);
                self.follow_version(out);
                let answers = self.manner().answers_downgrades;
                answers.then(|| Ok(self.downgrade_answer()))
            }
        }
    }

    fn apply_put(&mut self, put: &api::PutRequest) -> Result<Response, Error> {
        let State { store, lessor, .. } = &mut self.state;
        // The other way round than in a transaction.
        txn::check_lease(put, lessor)?;
        txn::check_key(put, store)?;
        let previous = put_in(&mut store.begin(), lessor, put);
        Ok(Response::Put(api::PutResponse {
            header: Some(self.header_now()),
            prev_kv: previous.filter(|_| put.prev_kv),
        }))
    }

    fn apply_delete(&mut self, delete: &api::DeleteRangeRequest) -> Response {
        let State { store, lessor, .. } = &mut self.state;
        let mut response = delete_in(&mut store.begin(), lessor, delete);
        response.header = Some(self.header_now());
        Response::DeleteRange(response)
    }

    pub(super) fn apply_txn(&mut self, txn: &api::TxnRequest) -> Result<Response, Error> {
        let in_order = self.manner().checks_txns_in_order;
        let mut response = self.state.txn(txn, in_order)?;
        response.header = Some(self.header_now());
        Ok(Response::Txn(response))
    }

    fn apply_compaction(&mut self, ask: &api::CompactionRequest) -> Result<Response, Error> {
        let before = self.state.store.clone();
        self.state.store.compact(ask.revision)?;
        self.remember_hash(&before);
        let header = Some(self.header_now());
        Ok(Response::Compact(api::CompactionResponse { header }))
    }

    fn apply_grant(&mut self, grant: &api::LeaseGrantRequest) -> Result<Response, Error> {
        let ttl = self
            .state
            .lessor
            .grant(LeaseId(grant.id), grant.ttl, self.now)?;
        Ok(Response::LeaseGrant(api::LeaseGrantResponse {
            header: Some(self.header_now()),
            id: grant.id,
            ttl,
            ..api::LeaseGrantResponse::default()
        }))
    }

    /// Ends a lease and deletes all its keys in one revision.
    fn apply_revoke(&mut self, id: LeaseId, out: &mut Vec<Output>) -> Result<Response, Error> {
        let keys = self.state.lessor.revoke(id).ok_or(Error::LeaseNotFound)?;
        let mut transaction = self.state.store.begin();
        for key in keys {
            transaction.delete_range(&key, &[]);
        }
        self.lease_gone(id, out);
        let header = Some(self.header_now());
        Ok(Response::LeaseRevoke(api::LeaseRevokeResponse { header }))
    }

    /// With a snapshot the log before it is forgotten, but for a tail that slow followers may still
    /// want; newer releases forget it sooner (`snapshotIfNeededAndCompactRaftLog`).
    fn snapshot_if_due(&mut self, out: &mut Vec<Output>) {
        let applied = self.state.applied;
        let count = applied.0 - self.snapshot_index.0;
        let forced = std::mem::take(&mut self.snapshot_forced);
        let to_disk = forced || count > self.flags.snapshot_every();
        let early = self.flags.manner().forgets_log_early;
        if !(to_disk || early && applied.0 > self.forgot_at.0 + LOG_FORGOTTEN_EVERY) {
            return;
        }
        self.forgot_at = applied;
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

    /// The leader that `self` knows, if any.
    pub fn leader(&self) -> Option<NodeId> {
        Some(self.raft.leader()).filter(|leader| *leader != NodeId::NONE)
    }
}

/// Writes one key, hangs it on its lease, and gives the pair that was there before.
pub(super) fn put_in(
    change: &mut Transaction<'_>,
    lessor: &mut Lessor,
    put: &api::PutRequest,
) -> Option<KeyValue> {
    let (mut value, mut lease) = (put.value.clone(), LeaseId(put.lease));
    if put.ignore_value || put.ignore_lease {
        let there = change.store().get(&put.key).unwrap_or_default();
        if put.ignore_value {
            value = there.value;
        }
        if put.ignore_lease {
            lease = LeaseId(there.lease);
        }
    }
    let previous = change.put(put.key.clone(), value, lease);
    lessor.detach(&put.key);
    if lease != LeaseId::NONE {
        let attached = lessor.attach(lease, &put.key);
        debug_assert!(attached.is_ok(), "a lease that a put names was looked up");
    }
    previous
}

/// Deletes keys and takes them off their leases. The header is left to the caller.
pub(super) fn delete_in(
    change: &mut Transaction<'_>,
    lessor: &mut Lessor,
    delete: &api::DeleteRangeRequest,
) -> api::DeleteRangeResponse {
    let deleted = change.delete_range(&delete.key, &delete.range_end);
    for pair in &deleted {
        lessor.detach(&pair.key);
    }
    api::DeleteRangeResponse {
        header: None,
        deleted: deleted.len() as i64,
        prev_kvs: if delete.prev_kv { deleted } else { Vec::new() },
    }
}
