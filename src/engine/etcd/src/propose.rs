//! Dispatches client calls once the member is ready. A call is either served locally or goes
//! through Raft, where it is checked, given a request ID, proposed and possibly timed out
//! (`v3_server.go`, `processInternalRaftRequestOnce`).

use super::{
    CallKey, Decision, Output, Server, TraceEvent,
    api::{AuthRequest, Error, Request},
    auth::token,
    check::{check_delete, check_put, check_txn},
    lease_service::PeerRequest,
    record::{Act, Attributes, InternalRequest, MemberAttributesSet, RequestHeader},
    txn,
    waiter::{Caller, DeferredRequest, Proposer, ReadWaiter, Requester, Waiter},
};
use raft::{EntryKind, Proposal};
use units::{Micros, NodeId};

/// The number of committed but unapplied entries above which a member rejects new proposals
/// (`maxGapBetweenApplyAndCommit`).
const MAX_APPLY_COMMIT_GAP: u64 = 5_000;

/// The number of forwarded proposals that can wait for a leader (`maxPendingProposals`).
const MAX_BLOCKED_PEER_PROPOSALS: usize = 4_096;

impl Server {
    /// Dispatches a client call, or defers it until this member is ready and has applied the
    /// caller's login.
    pub(super) fn receive_call(&mut self, caller: Caller, request: Request, out: &mut Vec<Output>) {
        let needs_token =
            uses_auth_token(&request) || self.quirks().guards_all_calls && !request.is_monitoring();
        if !self.is_serving() || (needs_token && self.is_login_for_token_unapplied(&caller.token)) {
            self.deferred.push(DeferredRequest::Call(caller, request));
            return;
        }
        self.dispatch(caller, request, out);
    }

    /// Retries the deferred calls and stream messages after more entries were applied.
    pub(super) fn retry_deferred_requests(&mut self, out: &mut Vec<Output>) {
        for early in std::mem::take(&mut self.deferred) {
            match early {
                DeferredRequest::Call(caller, request) => self.receive_call(caller, request, out),
                DeferredRequest::Stream(stream, request, token) => {
                    self.receive_stream_request(stream, request, token, out);
                }
            }
        }
    }

    /// Whether the token comes from a login entry that this member has not applied yet
    /// (`isValidSimpleToken`).
    pub(super) fn is_login_for_token_unapplied(&self, token: &str) -> bool {
        !token.is_empty()
            && token::parse_login_index(token).is_some_and(|index| index > self.state.applied)
    }

    /// Whether this process serves clients, which it does once it has published its attributes
    /// (`ReadyNotify`).
    pub fn is_serving(&self) -> bool {
        let publishes = |waiter: &Waiter| waiter.proposer == Proposer::Publish;
        !self.waiters.values().any(publishes)
    }

    /// Checks a call and routes it to its handler, which either responds locally or proposes it
    /// through Raft.
    fn dispatch(&mut self, caller: Caller, request: Request, out: &mut Vec<Output>) {
        let call = caller.call;
        if self.is_learner() && !is_supported_for_learner(&request) {
            let error = Error::NotSupportedForLearner(self.quirks().learner_refusal_code);
            out.push(Output::Trace(TraceEvent::Server(Decision::LearnerRefuses)));
            return out.push(Output::Answer(call, Err(error)));
        }
        if self.reject_if_over_quota(&caller, &request, out) {
            return;
        }
        if let Err(error) = self.authorize_call(&caller, &request) {
            return out.push(Output::Answer(call, Err(error)));
        }
        match request {
            Request::Range(range) | Request::Health(range) => self.handle_range(caller, range, out),
            Request::Put(put) => {
                let admitted = check_put(&put);
                self.propose_for_client(&caller, admitted, Act::Put(put), out);
            }
            Request::DeleteRange(delete) => {
                let admitted = check_delete(&delete);
                self.propose_for_client(&caller, admitted, Act::DeleteRange(delete), out);
            }
            Request::Txn(txn) => self.handle_txn(caller, txn, out),
            Request::Compact(compaction) => {
                self.propose_for_client(&caller, Ok(()), Act::Compaction(compaction), out);
            }
            Request::LeaseGrant(mut grant) => {
                if grant.id == 0 {
                    grant.id = self.ids.next_lease_id().0;
                }
                self.propose_for_client(&caller, Ok(()), Act::LeaseGrant(grant), out);
            }
            Request::LeaseRevoke(revoke) => {
                self.propose_for_client(&caller, Ok(()), Act::LeaseRevoke(revoke), out);
            }
            Request::LeaseTimeToLive(args) => self.handle_time_to_live(call, args, out),
            Request::LeaseKeepAlive(args) => self.handle_keep_alive_call(call, args.id, out),
            Request::LeaseLeases(_) => self.handle_lease_list(call, out),
            Request::MemberList(list) => self.handle_member_list(call, list, out),
            Request::MemberAdd(args) => self.handle_member_add(&caller, &args, out),
            Request::MemberRemove(args) => self.handle_member_remove(&caller, args.id, out),
            Request::MemberUpdate(args) => self.handle_member_update(&caller, args, out),
            Request::MemberPromote(args) => {
                let question = PeerRequest::Promote(NodeId(args.id));
                self.serve_or_forward(Requester::Call(call), question, out);
            }
            Request::MoveLeader(args) => self.handle_move_leader(call, NodeId(args.target_id), out),
            Request::Status(_) | Request::Vitals => self.handle_status(call, false, out),
            Request::Metrics => self.handle_status(call, true, out),
            Request::Alarm(args) => self.propose_for_client(&caller, Ok(()), Act::Alarm(args), out),
            Request::Snapshot(_) => self.handle_snapshot(call, out),
            Request::Auth(args) => self.handle_auth_request(&caller, args, out),
            Request::Defragment(_) => self.handle_defragment(call, out),
            Request::Hash(_) => self.handle_hash(call, out),
            Request::HashKv(args) => self.handle_hash_kv(call, args.revision, out),
            Request::Downgrade(args) => self.handle_downgrade(caller, args, out),
        }
    }

    /// Serves a read-only transaction as a read, and proposes any other through Raft.
    fn handle_txn(&mut self, caller: Caller, request: api::TxnRequest, out: &mut Vec<Output>) {
        let checked = check_txn(&request, &self.flags);
        if checked.is_ok() && request.is_read_only() {
            let serializable = txn::is_serializable(&request);
            return self.serve_read_or_wait_for_read_index(
                serializable,
                ReadWaiter::Txn(caller, request),
                out,
            );
        }
        self.propose_for_client(&caller, checked, Act::Txn(request), out);
    }

    pub(super) fn propose_for_client(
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
            if gap > MAX_APPLY_COMMIT_GAP {
                return Err(Error::TooManyRequests);
            }
            self.propose(Proposer::Call(call), &caller.token, act)
        });
        if let Some(decision) = self.reason_for_rejection_or_wait(&admitted) {
            out.push(Output::Trace(TraceEvent::Server(decision)));
        }
        match admitted {
            Ok(request) => out.push(Output::Trace(TraceEvent::Named { call, request })),
            Err(error) => self.respond_to_call(call, Err(error), out),
        }
    }

    /// Returns a record for the trace that explains why a request was rejected by a size or backlog
    /// limit, or is waiting for a leader. Returns `None` for any other outcome.
    fn reason_for_rejection_or_wait(&self, admitted: &Result<u64, Error>) -> Option<Decision> {
        match admitted {
            Err(Error::TooManyRequests) => Some(Decision::TooManyRequests {
                committed: self.raft.log().committed(),
                applied: self.state.applied,
                max: MAX_APPLY_COMMIT_GAP,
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

    /// Assigns an ID to a request and proposes it, immediately or as soon as there is a leader.
    /// Returns the ID. `token` is the client's auth token, and is empty for the member's own
    /// requests.
    pub(super) fn propose(&mut self, asker: Proposer, token: &str, act: Act) -> Result<u64, Error> {
        let id = self.ids.next_request_id();
        let auth_info = self.proposer_auth_info(asker, token)?;
        let header = Some(RequestHeader {
            id,
            username: auth_info.name,
            auth_revision: auth_info.revision,
        });
        let act = Some(act);
        let data = InternalRequest { header, act }.to_bytes();
        if data.len() > self.flags.request_bytes_max {
            return Err(Error::RequestTooLarge);
        }
        self.waiters.insert(
            id,
            Waiter {
                proposer: asker,
                started_at: self.now,
            },
        );
        let kind = EntryKind::Normal;
        self.propose_or_block(id, Proposal { kind, data })?;
        Ok(id)
    }

    /// Proposes an entry. While no leader is known, the proposal is queued instead, which models
    /// etcd's blocking `Propose`. If Raft drops one of the member's own internal proposals, that
    /// proposal is queued for a retry.
    ///
    /// # Errors
    /// Returns [`Error::ProposalDropped`], and removes the waiter, if Raft drops a request from a
    /// client, another member or the compactor.
    pub(super) fn propose_or_block(&mut self, id: u64, proposal: Proposal) -> Result<(), Error> {
        let has_leader = self.raft.leader() != NodeId::NONE;
        let accepted = has_leader
            && self
                .raft
                .step(raft::Input::Propose(vec![proposal.clone()]))
                .is_ok();
        if accepted {
            return Ok(());
        }
        let asker = self.waiters.get(&id).map(|waiter| waiter.proposer);
        let gives_up = |asker: Proposer| asker.is_external() || asker == Proposer::Compactor;
        if has_leader && asker.is_some_and(gives_up) {
            self.waiters.remove(&id);
            self.counters.failed_proposals += 1;
            return Err(Error::ProposalDropped);
        }
        self.blocked.push_back((id, proposal));
        Ok(())
    }

    /// Whether `message` is a forwarded proposal that must wait until this member has a leader
    /// (`rafthttp/peer.go`, `propc`).
    pub(super) fn must_wait_for_leader(&self, message: &raft::Message) -> bool {
        matches!(message.body, raft::Body::Propose(_))
            && (self.raft.leader() == NodeId::NONE || !self.blocked_from_peers.is_empty())
            && !self.flags.paper
    }

    pub(super) fn block_peer_proposal(&mut self, message: raft::Message) {
        if self.blocked_from_peers.len() < MAX_BLOCKED_PEER_PROPOSALS {
            self.blocked_from_peers.push_back(message);
        }
    }

    /// Returns the proposals that other members forwarded, and that wait until this one has a leader.
    pub fn blocked_peer_proposals(&self) -> impl Iterator<Item = &raft::Message> {
        self.blocked_from_peers.iter()
    }

    pub(super) fn retry_blocked_proposals(&mut self, out: &mut Vec<Output>) {
        if self.raft.leader() == NodeId::NONE {
            return;
        }
        while let Some(message) = self.blocked_from_peers.pop_front() {
            self.raft_step(raft::Input::Message(message));
        }
        for (id, proposal) in std::mem::take(&mut self.blocked) {
            let asker = self.waiters.get(&id).map(|waiter| waiter.proposer);
            let failure = self.propose_or_block(id, proposal).err();
            if let (Some(error), Some(asker)) = (failure, asker) {
                self.fail_request(asker, error, out);
            }
        }
    }

    pub(super) fn is_call_deferred(&self, call: CallKey) -> bool {
        let is_this_call = |early: &DeferredRequest| matches!(early, DeferredRequest::Call(caller, _) if caller.call == call);
        self.deferred.iter().any(is_this_call)
    }

    /// Discards a deferred call whose client has gone away.
    pub(super) fn drop_deferred_call(&mut self, call: CallKey) {
        self.deferred.retain(|early| match early {
            DeferredRequest::Call(caller, _) => caller.call != call,
            DeferredRequest::Stream(..) => true,
        });
    }

    /// Whether a call has not been proposed yet, because it is deferred or is waiting for a leader.
    pub fn is_call_queued(&self, call: CallKey) -> bool {
        if self.is_call_deferred(call) {
            return true;
        }
        self.blocked
            .iter()
            .any(|(id, _)| self.request_belongs_to_call(*id, call))
    }

    fn request_belongs_to_call(&self, request: u64, call: CallKey) -> bool {
        let asker = self.waiters.get(&request).map(|waiter| waiter.proposer);
        let (direct, change) = (
            Proposer::Call(call),
            Proposer::ConfChange(Requester::Call(call)),
        );
        asker.is_some_and(|asker| asker == direct || asker == change)
    }

    /// Cancels a call whose client has gone away. If the call is deferred or waiting for a leader,
    /// it is never proposed. Any wait for a membership change or leadership transfer is dropped.
    pub(super) fn cancel_call(&mut self, call: CallKey) {
        self.drop_deferred_call(call);
        self.transfers.retain(|(key, _)| *key != call);
        let change = Proposer::ConfChange(Requester::Call(call));
        let changes = self
            .waiters
            .iter()
            .filter(|(_, waiter)| waiter.proposer == change);
        let blocked = self.blocked.iter().map(|(id, _)| *id);
        let blocked = blocked.filter(|id| self.request_belongs_to_call(*id, call));
        let canceled: Vec<u64> = changes.map(|(id, _)| *id).chain(blocked).collect();
        self.blocked.retain(|(id, _)| !canceled.contains(id));
        for id in canceled {
            self.waiters.remove(&id);
        }
    }

    /// Sends an error to the client, member or compactor that made a request. Does nothing for this
    /// member's other requests.
    fn fail_request(&mut self, asker: Proposer, error: Error, out: &mut Vec<Output>) {
        match asker {
            Proposer::Call(call) => self.respond_to_call(call, Err(error), out),
            Proposer::NoSpace(call) => out.push(Output::Answer(call, Err(Error::NoSpace))),
            Proposer::ConfChange(asker) => self.reply_to_requester(asker, Some(Err(error)), out),
            Proposer::Compactor => self.finish_auto_compaction(false),
            Proposer::Publish
            | Proposer::Lessor(_)
            | Proposer::ClusterVersion
            | Proposer::NoSpaceAlarm => {}
        }
    }

    /// Times out the proposals that have waited for the request timeout. Requests from clients or
    /// other members fail, except that a client's membership change never times out here. This
    /// member's own proposals of its attributes or the cluster version are made again.
    pub(super) fn time_out_waiting_proposals(&mut self, out: &mut Vec<Output>) {
        let timeout = self.flags.request_timeout();
        let now = self.now;
        // IDs increase over time, so the oldest waiters come first. A client's membership change
        // has no server-side timeout (`EtcdServer.configure`).
        let old = self
            .waiters
            .iter()
            .take_while(|(_, waiter)| now.since(waiter.started_at) >= timeout);
        let expired = old.filter(|(_, waiter)| {
            !matches!(waiter.proposer, Proposer::ConfChange(Requester::Call(_)))
        });
        let expired: Vec<(u64, Waiter)> =
            expired.map(|(id, waiter)| (*id, waiter.clone())).collect();
        for (id, waiter) in expired {
            self.waiters.remove(&id);
            let blocked = self.is_blocked(id);
            if waiter.proposer.is_external() {
                out.push(Output::Trace(TraceEvent::Server(Decision::GivesUp {
                    waited: now.since(waiter.started_at),
                    patience: timeout,
                    blocked,
                })));
            }
            self.blocked.retain(|(blocked, _)| *blocked != id);
            match waiter.proposer {
                Proposer::Call(_)
                | Proposer::NoSpace(_)
                | Proposer::ConfChange(_)
                | Proposer::Compactor => {
                    // A request that was never proposed fails with Go's plain context error.
                    let error = if blocked {
                        Error::DeadlineExceeded
                    } else {
                        self.timeout_error(waiter.started_at)
                    };
                    self.counters.failed_proposals += 1;
                    self.fail_request(waiter.proposer, error, out);
                }
                Proposer::Publish => self.publish_attributes(),
                Proposer::Lessor(lease) => {
                    self.revoking.remove(&lease);
                }
                Proposer::ClusterVersion => self.propose_cluster_version(out),
                Proposer::NoSpaceAlarm => {}
            }
        }
    }

    /// Chooses the error for a proposal that timed out (`parseProposeCtxErr`). The failure of the
    /// previous leader is reported only if this member became the leader while the proposal was
    /// waiting.
    fn timeout_error(&self, since: Micros) -> Error {
        let window = 2 * self.flags.election.0;
        let spans_election =
            |elected: Micros| since < elected && since > Micros(elected.0.saturating_sub(window));
        if self.became_leader_at.is_some_and(spans_election) {
            return Error::TimeoutDueToLeaderFail;
        }
        let lost_quorum = self.raft.role() == raft::Role::Leader && !self.has_active_quorum();
        if lost_quorum {
            Error::TimeoutDueToConnectionLost
        } else {
            Error::Timeout
        }
    }

    fn has_active_quorum(&self) -> bool {
        let voters = self.raft.configuration().voters();
        let active = voters
            .iter()
            .filter(|id| {
                **id == self.identity.id
                    || self
                        .raft
                        .progress(**id)
                        .is_some_and(|progress| progress.recent_active)
            })
            .count();
        active > voters.len() / 2
    }

    /// Whether this member can skip proposing its name and client URLs at startup. That is the case
    /// if the simulation follows the Raft paper rather than etcd, and the member list already has
    /// those values.
    pub(super) fn can_skip_publish(&self) -> bool {
        let known = self.state.members.get(&self.identity.id);
        let known = known.filter(|_| self.flags.paper);
        known.is_some_and(|member| {
            (&member.name, &member.client_urls) == (&self.identity.name, &self.identity.client_urls)
        })
    }

    /// Proposes this member's name and client URLs to the cluster, as etcd does at every start.
    pub(super) fn publish_attributes(&mut self) {
        let attributes = Attributes {
            name: self.identity.name.clone(),
            client_urls: self.identity.client_urls.clone(),
        };
        let set = MemberAttributesSet {
            member_id: self.identity.id.0,
            attributes: Some(attributes),
        };
        let submitted = self.propose(Proposer::Publish, "", Act::MemberAttributes(set));
        debug_assert!(submitted.is_ok(), "a member's attributes are small");
    }
}

/// Whether a learner serves this request (`isRPCSupportedForLearner`).
const fn is_supported_for_learner(request: &Request) -> bool {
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

/// Whether etcd 3.5 checks the auth token for this kind of request.
const fn uses_auth_token(request: &Request) -> bool {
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
