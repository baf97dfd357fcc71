//! Serves lease requests from clients and other members. Only the leader can serve renewals, TTL
//! queries and learner promotions, so the other members queue them in `forward`. The leader
//! proposes revoking expired leases (`server.go`, `revokeExpiredLeases`).

use super::{
    CallKey, Decision, Output, Server, StreamKey, TraceEvent,
    api::{Error, Response, StreamResponse},
    lease::{REVOKE_LIMIT, Renewal},
    record::Act,
    waiter::{Proposer, Requester},
};
use raft::Role;
use units::{LeaseId, Micros, NodeId, Set};

/// A request about a lease or a learner that a member forwards to the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerRequest {
    Renew(LeaseId),
    /// A request for the remaining TTL of a lease.
    TimeToLive(api::LeaseTimeToLiveRequest),
    /// A request to promote the given learner to a voter (etcd's `promoteMemberHTTP`).
    Promote(NodeId),
}

/// A message between members outside Raft: a request forwarded to the leader, or the response to
/// one.
#[derive(Clone, Debug, PartialEq)]
pub enum PeerMessage {
    /// A request forwarded to the leader.
    Ask {
        /// The member that forwards the request.
        from: NodeId,
        /// The member that the sender believes to be the leader.
        to: NodeId,
        /// The ID that the sender assigned to the request.
        number: u64,
        question: PeerRequest,
    },
    /// The response to a forwarded request.
    Tell {
        /// The member that responds.
        from: NodeId,
        /// The member that forwarded the request.
        to: NodeId,
        /// The ID of the request that this message responds to.
        number: u64,
        /// The result, or `None` if the responding member is not the leader with the primary
        /// lessor.
        answer: Option<Result<Response, Error>>,
    },
}

impl PeerMessage {
    /// Returns the IDs of the sender and the receiver.
    pub const fn sender_and_receiver(&self) -> (NodeId, NodeId) {
        match self {
            Self::Ask { from, to, .. } | Self::Tell { from, to, .. } => (*from, *to),
        }
    }
}

impl Server {
    pub(super) fn handle_time_to_live(
        &mut self,
        call: CallKey,
        request: api::LeaseTimeToLiveRequest,
        out: &mut Vec<Output>,
    ) {
        self.serve_or_forward(Requester::Call(call), PeerRequest::TimeToLive(request), out);
    }

    pub(super) fn handle_keep_alive_call(
        &mut self,
        call: CallKey,
        lease: i64,
        out: &mut Vec<Output>,
    ) {
        self.serve_or_forward(
            Requester::Call(call),
            PeerRequest::Renew(LeaseId(lease)),
            out,
        );
    }

    pub(super) fn handle_keep_alive_message(
        &mut self,
        stream: StreamKey,
        lease: i64,
        out: &mut Vec<Output>,
    ) {
        self.serve_or_forward(
            Requester::Stream(stream),
            PeerRequest::Renew(LeaseId(lease)),
            out,
        );
    }

    pub(super) fn handle_lease_list(&mut self, call: CallKey, out: &mut Vec<Output>) {
        let ids = self.state.lessor.ids_by_expiry();
        let response = api::LeaseLeasesResponse {
            header: Some(self.current_header()),
            leases: ids
                .into_iter()
                .map(|id| api::LeaseStatus { id: id.0 })
                .collect(),
        };
        out.push(Output::Answer(call, Ok(Response::LeaseLeases(response))));
    }

    /// Serves a request locally if possible, and otherwise queues it and forwards it to the leader.
    /// A request from another member is never forwarded again.
    pub(super) fn serve_or_forward(
        &mut self,
        requester: Requester,
        question: PeerRequest,
        out: &mut Vec<Output>,
    ) {
        if self.has_slow_renewal(requester) {
            return self.queue_for_leader(requester, question, out);
        }
        if let Some(answer) = self.try_serve_from_primary_lessor(&question) {
            return self.reply_to_requester(requester, Some(answer), out);
        }
        let is_leader = match question {
            PeerRequest::Promote(_) => self.raft.role() == Role::Leader,
            PeerRequest::Renew(_) | PeerRequest::TimeToLive(_) => self.serves_lease_requests(),
        };
        if let PeerRequest::Promote(id) = question
            && is_leader
        {
            // A forwarded request carries no credentials, so it is rejected when auth is enabled.
            let is_unauthenticated = matches!(requester, Requester::Member(..))
                && self.state.auth.enabled
                && !self.quirks().promotes_for_members;
            if is_unauthenticated {
                return self.reply_to_requester(requester, Some(Err(Error::UserEmpty)), out);
            }
            return self.promote_learner(requester, id, out);
        }
        if let Requester::Member(..) = requester
            && !is_leader
        {
            return self.reply_to_requester(requester, None, out);
        }
        self.queue_for_leader(requester, question, out);
    }

    /// Serves a renewal or TTL query from the local lessor. Returns `None` if this member does not
    /// serve lease requests, if the lease to renew has expired and awaits revocation, or if the
    /// request is a promotion.
    pub(super) fn try_serve_from_primary_lessor(
        &mut self,
        question: &PeerRequest,
    ) -> Option<Result<Response, Error>> {
        let now = self.now;
        if !self.serves_lease_requests() {
            return None;
        }
        match question {
            PeerRequest::Renew(id) => {
                let ttl = match self.state.lessor.renew(*id, now) {
                    Renewal::Renewed(ttl) => ttl,
                    Renewal::NotFound => 0,
                    Renewal::Expired | Renewal::NotPrimary => return None,
                };
                let header = Some(self.current_header());
                let response = api::LeaseKeepAliveResponse {
                    header,
                    id: id.0,
                    ttl,
                };
                Some(Ok(Response::LeaseKeepAlive(response)))
            }
            PeerRequest::TimeToLive(request) => Some(Ok(self.time_to_live_response(request))),
            PeerRequest::Promote(_) => None,
        }
    }

    fn time_to_live_response(&self, request: &api::LeaseTimeToLiveRequest) -> Response {
        let id = LeaseId(request.id);
        let mut response = api::LeaseTimeToLiveResponse {
            header: Some(self.current_header()),
            id: request.id,
            ttl: -1,
            ..api::LeaseTimeToLiveResponse::default()
        };
        let lessor = &self.state.lessor;
        if let Some(lease) = lessor.get(id) {
            response.ttl = lessor.remaining_seconds(id, self.now).unwrap_or(-1);
            response.granted_ttl = lease.ttl;
            if request.keys {
                response.keys = lease.keys.iter().cloned().collect();
            }
        }
        Response::LeaseTimeToLive(response)
    }

    pub(super) fn reply_to_requester(
        &mut self,
        requester: Requester,
        answer: Option<Result<Response, Error>>,
        out: &mut Vec<Output>,
    ) {
        match (requester, answer) {
            (Requester::Member(to, number), answer) => {
                let from = self.identity.id;
                out.push(Output::Lease(PeerMessage::Tell {
                    from,
                    to,
                    number,
                    answer,
                }));
            }
            (Requester::Call(call), Some(answer)) => {
                let answer = answer.map(|response| self.with_own_header(response));
                out.push(Output::Answer(call, answer));
            }
            (Requester::Stream(stream), Some(Ok(response))) => {
                if let Response::LeaseKeepAlive(response) = self.with_own_header(response) {
                    out.push(Output::Message(
                        stream,
                        StreamResponse::LeaseKeepAlive(response),
                    ));
                }
            }
            (Requester::Stream(stream), Some(Err(error)))
                if self.streams_ending_on_error.contains(&stream) =>
            {
                self.remove_stream(stream);
                out.push(Output::Close(stream, error));
            }
            // The client reopens a failed keep-alive stream and retries on its own.
            (Requester::Stream(_), Some(Err(_))) | (_, None) => {}
        }
    }

    /// Replaces the leader's response header with the header of this member, which the client is
    /// connected to.
    fn with_own_header(&self, mut response: Response) -> Response {
        let header = Some(self.current_header());
        match &mut response {
            Response::LeaseKeepAlive(keep_alive) => keep_alive.header = header,
            Response::LeaseTimeToLive(time_to_live) => time_to_live.header = header,
            Response::MemberPromote(promoted) => promoted.header = header,
            _ => {}
        }
        response
    }

    pub(super) fn handle_peer_message(&mut self, message: PeerMessage, out: &mut Vec<Output>) {
        match message {
            PeerMessage::Ask {
                from,
                number,
                question,
                ..
            } => {
                self.serve_or_forward(Requester::Member(from, number), question, out);
            }
            PeerMessage::Tell {
                from,
                number,
                answer,
                ..
            } => self.handle_forwarded_response(from, number, answer, out),
        }
    }

    /// Whether this member serves lease requests, which requires the leader's primary lessor.
    ///
    /// If the `leader_expires_leases` rule is off, every lessor is a primary. Renewals still go
    /// only to the leader, so the other members never see them.
    fn serves_lease_requests(&self) -> bool {
        let only_leader_is_primary = self.flags.rules.leader_expires_leases;
        self.state.lessor.primary() && (only_leader_is_primary || self.raft.role() == Role::Leader)
    }

    /// Demotes the lessor if this member is not the leader, so that only the leader expires leases.
    /// With the `leader_expires_leases` safety rule switched off, every member promotes its lessor
    /// to primary instead.
    pub(super) fn update_lessor_role(&mut self) {
        let is_leader = self.raft.role() == Role::Leader;
        let lessor = &mut self.state.lessor;
        match (self.flags.rules.leader_expires_leases, lessor.primary()) {
            (true, true) if !is_leader => {
                lessor.demote();
                self.revoking = Set::new();
            }
            (false, false) => lessor.promote(self.now, Micros::ZERO),
            _ => {}
        }
    }

    /// Proposes a revocation for each expired lease. Does nothing unless the lessor is the primary.
    pub(super) fn revoke_expired_leases(&mut self, out: &mut Vec<Output>) {
        // Retry after the time that a proposal may take (`ExpiredLeasesRetryInterval`).
        let retry_after = self.flags.request_timeout();
        for id in self
            .state
            .lessor
            .poll_expired(self.now, retry_after, REVOKE_LIMIT)
        {
            let revoke = Act::LeaseRevoke(api::LeaseRevokeRequest { id: id.0 });
            let lessor = &self.state.lessor;
            let expiry = lessor.expiry(id).unwrap_or(self.now);
            let decision = Decision::LeaseExpired {
                lease: id,
                ttl: lessor.get(id).map_or(0, |lease| lease.ttl),
                overdue: self.now.since(expiry),
            };
            if let Ok(request) = self.propose(Proposer::Lessor(id), "", revoke) {
                self.revoking.insert(id);
                out.push(Output::Trace(TraceEvent::Server(decision)));
                let lease = id;
                out.push(Output::Trace(TraceEvent::Revokes { request, lease }));
            }
        }
    }
}
