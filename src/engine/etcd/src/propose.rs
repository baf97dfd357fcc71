//! Clients' calls: taken once the member is ready, answered here or sent through Raft: admitted,
//! numbered, proposed, given up when too late (`v3_server.go`, `processInternalRaftRequestOnce`).

use super::{
    CallKey, Decision, Output, Server, TraceEvent,
    api::{AuthRequest, Error, Request},
    auth::token,
    check::{check_delete, check_put, check_txn},
    lease_service::PeerRequest,
    record::{Act, Attributes, InternalRequest, MemberAttributesSet, RequestHeader},
    txn,
    waiter::{Asker, Caller, Early, LeaseAsker, ReadWaiter, Waiter},
};
use raft::{EntryKind, Proposal};
use units::{Micros, NodeId};

/// Committed entries not applied yet that make a member refuse more
/// (`maxGapBetweenApplyAndCommit`).
const APPLY_GAP_MAX: u64 = 5_000;

impl Server {
    /// Takes a call once this process is ready, and the caller's login applied here.
    pub(super) fn take_call(&mut self, caller: Caller, request: Request, out: &mut Vec<Output>) {
        let own = matches!(
            request,
            Request::Vitals | Request::Metrics | Request::Health(_)
        );
        let wants = wants_token(&request) || self.manner().guards_all_calls && !own;
        if !self.serves() || (wants && self.is_early(&caller.token)) {
            self.early.push(Early::Call(caller, request));
            return;
        }
        self.dispatch(caller, request, out);
    }

    /// Takes up what waited for logins, now that more is applied.
    pub(super) fn serve_early(&mut self, out: &mut Vec<Output>) {
        for early in std::mem::take(&mut self.early) {
            match early {
                Early::Call(caller, request) => self.take_call(caller, request, out),
                Early::Stream(stream, request, token) => {
                    self.take_stream(stream, request, token, out);
                }
            }
        }
    }

    /// Whether a token's login is still to be applied here (`isValidSimpleToken`).
    pub(super) fn is_early(&self, token: &str) -> bool {
        !token.is_empty() && token::index(token).is_some_and(|index| index > self.state.applied)
    }

    /// Whether this process has told the cluster of itself.
    pub(super) fn has_published(&self) -> bool {
        let publishes = |waiter: &Waiter| waiter.asker == Asker::Publish;
        !self.waiters.values().any(publishes)
    }

    /// Whether this process takes connections: once it has told the cluster of itself
    /// (`ReadyNotify`).
    pub fn serves(&self) -> bool {
        self.manner().serves_unpublished || self.has_published()
    }

    /// Looks at what a call asks for: it is answered here, or goes through the log.
    fn dispatch(&mut self, caller: Caller, request: Request, out: &mut Vec<Output>) {
        let call = caller.call;
        if self.is_learner() && !is_for_learners(&request) {
            let error = Error::NotSupportedForLearner;
            out.push(Output::Trace(TraceEvent::Server(Decision::LearnerRefuses)));
            return out.push(Output::Answer(call, Err(error)));
        }
        if self.refuse_for_space(&caller, &request, out) {
            return;
        }
        if let Err(error) = self.check_call(&caller, &request) {
            return out.push(Output::Answer(call, Err(error)));
        }
        match request {
            Request::Range(range) | Request::Health(range) => self.range(caller, range, out),
            Request::Put(put) => {
                let admitted = check_put(&put);
                self.admit(&caller, admitted, Act::Put(put), out);
            }
            Request::DeleteRange(delete) => {
                let admitted = check_delete(&delete);
                self.admit(&caller, admitted, Act::DeleteRange(delete), out);
            }
            Request::Txn(txn) => self.txn(caller, txn, out),
            Request::Compact(compaction) => {
                self.admit(&caller, Ok(()), Act::Compaction(compaction), out);
            }
            Request::LeaseGrant(mut grant) => {
                if grant.id == 0 {
                    grant.id = self.ids.next_lease().0;
                }
                self.admit(&caller, Ok(()), Act::LeaseGrant(grant), out);
            }
            Request::LeaseRevoke(revoke) => {
                self.admit(&caller, Ok(()), Act::LeaseRevoke(revoke), out);
            }
            Request::LeaseTimeToLive(ask) => self.time_to_live(call, ask, out),
            Request::LeaseKeepAlive(ask) => self.renew(call, ask.id, out),
            Request::LeaseLeases(_) => self.leases(call, out),
            Request::MemberList(list) => self.member_list(call, list, out),
            Request::MemberAdd(ask) => self.member_add(&caller, &ask, out),
            Request::MemberRemove(ask) => self.member_remove(&caller, ask.id, out),
            Request::MemberUpdate(ask) => self.member_update(&caller, ask, out),
            Request::MemberPromote(ask) => {
                let question = PeerRequest::Promote(NodeId(ask.id));
                self.ask_lease(LeaseAsker::Call(call), question, out);
            }
            Request::MoveLeader(ask) => self.move_leader(call, NodeId(ask.target_id), out),
            Request::Status(_) | Request::Vitals => self.status(call, false, out),
            Request::Metrics => self.status(call, true, out),
            Request::Alarm(ask) => self.admit(&caller, Ok(()), Act::Alarm(ask), out),
            Request::Snapshot(_) => self.snapshot(call, out),
            Request::Auth(ask) => self.auth(&caller, ask, out),
            Request::Defragment(_) => self.defragment(call, out),
            Request::Hash(_) => self.hash_all(call, out),
            Request::HashKv(ask) => self.hash_kv(call, ask.revision, out),
            Request::Downgrade(ask) => self.downgrade(caller, ask, out),
        }
    }

    /// One that only reads is a read; any other goes through the log.
    fn txn(&mut self, caller: Caller, request: api::TxnRequest, out: &mut Vec<Output>) {
        let checked = check_txn(&request, self.manner());
        if checked.is_ok() && request.reads_only() {
            let serializable = txn::is_serializable(&request);
            return self.read_or_wait(serializable, ReadWaiter::Txn(caller, request), out);
        }
        self.admit(&caller, checked, Act::Txn(request), out);
    }

    pub(super) fn admit(
        &mut self,
        caller: &Caller,
        checked: Result<(), Error>,
        act: Act,
        out: &mut Vec<Output>,
    ) {
        let call = caller.call;
        let log = self.raft.log();
        let gap = log.committed().0.saturating_sub(self.state.applied.0);
        let admitted = checked.and_then(|()| {
            if gap > APPLY_GAP_MAX {
                return Err(Error::TooManyRequests);
            }
            self.propose(Asker::Call(call), &caller.token, act)
        });
        if let Some(decision) = self.decision(&admitted) {
            out.push(Output::Trace(TraceEvent::Server(decision)));
        }
        match admitted {
            Ok(request) => out.push(Output::Trace(TraceEvent::Named { call, request })),
            Err(error) => self.answer_call(call, Err(error), out),
        }
    }

    /// What was decided about a request that is or isn't admitted.
    fn decision(&self, admitted: &Result<u64, Error>) -> Option<Decision> {
        match admitted {
            Err(Error::TooManyRequests) => Some(Decision::TooManyRequests {
                committed: self.raft.log().committed(),
                applied: self.state.applied,
                max: APPLY_GAP_MAX,
            }),
            Err(Error::RequestTooLarge) => Some(Decision::RequestTooLarge {
                max: self.flags.request_bytes_max as u64,
            }),
            Ok(request) if self.is_blocked(*request) => Some(Decision::WaitsForLeader {
                patience: self.flags.request_timeout(),
            }),
            Ok(_) | Err(_) => None,
        }
    }

    /// Numbers a request and proposes it, now or as soon as there is a leader. `token` is that of
    /// a client's login; what a member asks for itself has none.
    pub(super) fn propose(&mut self, asker: Asker, token: &str, act: Act) -> Result<u64, Error> {
        let id = self.ids.next_request();
        let who = self.speaker(asker, token)?;
        let header = Some(RequestHeader {
            id,
            username: who.name,
            auth_revision: who.revision,
        });
        let act = Some(act);
        let data = InternalRequest { header, act }.to_bytes();
        if data.len() > self.flags.request_bytes_max {
            return Err(Error::RequestTooLarge);
        }
        self.waiters.insert(
            id,
            Waiter {
                asker,
                since: self.now,
            },
        );
        let kind = EntryKind::Normal;
        self.propose_or_block(id, Proposal { kind, data })?;
        Ok(id)
    }

    /// etcd's `Propose` blocks while no leader is known, and fails if Raft drops a proposal then.
    /// What this member asks for itself is proposed again.
    ///
    /// # Errors
    /// [`Error::ProposalDropped`]; nobody waits then.
    pub(super) fn propose_or_block(&mut self, id: u64, proposal: Proposal) -> Result<(), Error> {
        let known = self.raft.leader() != NodeId::NONE;
        let taken = known
            && self
                .raft
                .step(raft::Input::Propose(vec![proposal.clone()]))
                .is_ok();
        if taken {
            return Ok(());
        }
        let asker = self.waiters.get(&id).map(|waiter| waiter.asker);
        if known && asker.is_some_and(Asker::is_outside) {
            self.waiters.remove(&id);
            return Err(Error::ProposalDropped);
        }
        self.blocked.push_back((id, proposal));
        Ok(())
    }

    pub(super) fn propose_blocked(&mut self, out: &mut Vec<Output>) {
        if self.blocked.is_empty() || self.raft.leader() == NodeId::NONE {
            return;
        }
        for (id, proposal) in std::mem::take(&mut self.blocked) {
            let asker = self.waiters.get(&id).map(|waiter| waiter.asker);
            let refused = self.propose_or_block(id, proposal).err();
            if let (Some(error), Some(asker)) = (refused, asker) {
                self.refuse(asker, error, out);
            }
        }
    }

    pub(super) fn is_early_call(&self, call: CallKey) -> bool {
        let is = |early: &Early| matches!(early, Early::Call(caller, _) if caller.call == call);
        self.early.iter().any(is)
    }

    /// A client that leaves takes with it what was not looked at yet.
    pub(super) fn forget_early(&mut self, call: CallKey) {
        self.early.retain(|early| match early {
            Early::Call(caller, _) => caller.call != call,
            Early::Stream(..) => true,
        });
    }

    /// Whether a client's call waits for a leader before it is proposed, or was not looked at yet.
    pub fn holds_back(&self, call: CallKey) -> bool {
        if self.is_early_call(call) {
            return true;
        }
        self.blocked.iter().any(|(id, _)| self.is_for(*id, call))
    }

    fn is_for(&self, request: u64, call: CallKey) -> bool {
        let asker = self.waiters.get(&request).map(|waiter| waiter.asker);
        let (one, change) = (Asker::Call(call), Asker::Change(LeaseAsker::Call(call)));
        asker.is_some_and(|asker| asker == one || asker == change)
    }

    /// What waits for a leader on behalf of a client that left is never proposed, and nobody waits
    /// for a change of members any more.
    pub(super) fn let_go(&mut self, call: CallKey) {
        self.forget_early(call);
        self.transfers.retain(|(key, _)| *key != call);
        let change = Asker::Change(LeaseAsker::Call(call));
        let changes = self
            .waiters
            .iter()
            .filter(|(_, waiter)| waiter.asker == change);
        let blocked = self.blocked.iter().map(|(id, _)| *id);
        let blocked = blocked.filter(|id| self.is_for(*id, call));
        let gone: Vec<u64> = changes.map(|(id, _)| *id).chain(blocked).collect();
        self.blocked.retain(|(id, _)| !gone.contains(id));
        for id in gone {
            self.waiters.remove(&id);
        }
    }

    /// Tells whoever asked from outside that nothing comes of it.
    fn refuse(&mut self, asker: Asker, error: Error, out: &mut Vec<Output>) {
        match asker {
            Asker::Call(call) => self.answer_call(call, Err(error), out),
            Asker::NoSpace(call) => out.push(Output::Answer(call, Err(Error::NoSpace))),
            Asker::Change(asker) => self.tell_lease(asker, Some(Err(error)), out),
            Asker::Publish | Asker::Lessor(_) | Asker::Version | Asker::Full => {}
        }
    }

    /// Gives up on what has waited for longer than the server waits.
    pub(super) fn expire_waiters(&mut self, out: &mut Vec<Output>) {
        let limit = self.flags.request_timeout();
        let now = self.now;
        // Ids ascend with time, so the oldest come first. Who asked for a change of members waits
        // for as long as it likes (`configure`).
        let old = self
            .waiters
            .iter()
            .take_while(|(_, waiter)| now.since(waiter.since) >= limit);
        let late =
            old.filter(|(_, waiter)| !matches!(waiter.asker, Asker::Change(LeaseAsker::Call(_))));
        let late: Vec<(u64, Waiter)> = late.map(|(id, waiter)| (*id, waiter.clone())).collect();
        for (id, waiter) in late {
            self.waiters.remove(&id);
            let blocked = self.is_blocked(id);
            if waiter.asker.is_outside() {
                out.push(Output::Trace(TraceEvent::Server(Decision::GivesUp {
                    waited: now.since(waiter.since),
                    patience: limit,
                    blocked,
                })));
            }
            self.blocked.retain(|(blocked, _)| *blocked != id);
            match waiter.asker {
                Asker::Call(_) | Asker::NoSpace(_) | Asker::Change(_) => {
                    // What never was proposed fails with the context's own words.
                    let error = if blocked {
                        Error::DeadlineExceeded
                    } else {
                        self.timeout_error(waiter.since)
                    };
                    self.refuse(waiter.asker, error, out);
                }
                Asker::Publish => self.publish(),
                Asker::Lessor(lease) => {
                    self.revoking.remove(&lease);
                }
                Asker::Version => self.decide_version(out),
                Asker::Full => {}
            }
        }
    }

    /// Says why a proposal timed out (`parseProposeCtxErr`): only a member that itself became
    /// leader meanwhile blames the one before.
    fn timeout_error(&self, since: Micros) -> Error {
        let patience = 2 * self.flags.election.0;
        let blames =
            |elected: Micros| since < elected && since > Micros(elected.0.saturating_sub(patience));
        if self.leads_since.is_some_and(blames) {
            return Error::TimeoutDueToLeaderFail;
        }
        let alone = self.raft.role() == raft::Role::Leader && !self.hears_quorum();
        if alone {
            Error::TimeoutDueToConnectionLost
        } else {
            Error::Timeout
        }
    }

    fn hears_quorum(&self) -> bool {
        let voters = self.raft.configuration().voters();
        let heard = voters
            .iter()
            .filter(|id| {
                **id == self.identity.id
                    || self
                        .raft
                        .progress(**id)
                        .is_some_and(|progress| progress.recent_active)
            })
            .count();
        heard > voters.len() / 2
    }

    /// Whether the cluster knows this member's name and client URLs without being told.
    pub(super) fn is_known(&self) -> bool {
        let known = self.state.members.get(&self.identity.id);
        let known = known.filter(|_| self.flags.paper);
        known.is_some_and(|member| {
            (&member.name, &member.client_urls) == (&self.identity.name, &self.identity.client_urls)
        })
    }

    /// Tells the cluster this member's name and client URLs, at every start.
    pub(super) fn publish(&mut self) {
        let attributes = Attributes {
            name: self.identity.name.clone(),
            client_urls: self.identity.client_urls.clone(),
        };
        let set = MemberAttributesSet {
            member_id: self.identity.id.0,
            attributes: Some(attributes),
        };
        let submitted = self.propose(Asker::Publish, "", Act::MemberAttributes(set));
        debug_assert!(submitted.is_ok(), "a member's attributes are small");
    }
}

/// What a learner answers (`isRPCSupportedForLearner`).
const fn is_for_learners(request: &Request) -> bool {
    match request {
        Request::Status(_)
        | Request::Vitals
        | Request::Metrics
        | Request::Snapshot(_)
        | Request::Health(_) => true,
        Request::Range(range) => range.serializable,
        _ => false,
    }
}

/// Whether etcd looks at the token of such a request.
const fn wants_token(request: &Request) -> bool {
    !matches!(
        request,
        Request::LeaseTimeToLive(_)
            | Request::LeaseKeepAlive(_)
            | Request::LeaseLeases(_)
            | Request::MemberList(_)
            | Request::MoveLeader(_)
            | Request::Status(_)
            | Request::Auth(AuthRequest::Authenticate(_))
    )
}
