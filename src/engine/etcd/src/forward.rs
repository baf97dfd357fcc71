//! Forwards renewals, TTL queries and learner promotions to the leader, which etcd does over HTTP
//! (`v3_server.go`, `LeaseRenew`).
//!
//! An HTTP request blocks until it gets a response, even if another leader is elected meanwhile. Across
//! a cut link, it fails at the dial timeout if it needs a new connection, and otherwise only at the
//! request timeout.

use super::{
    CallKey, Output, PeerMessage, Server, StreamKey,
    api::{Error, Response},
    lease_service::PeerRequest,
    waiter::Requester,
};
use units::{LeaseId, Micros, NodeId, Set};

/// The interval at which an unanswered request is sent again. It stands in for TCP's retransmissions.
const RESEND_INTERVAL: Micros = Micros::from_ms(500);

/// The age at which a renewal holds up the later ones on its stream. etcd handles them strictly in
/// turn, which matters only once one of them is slow.
const SLOW_RENEWAL: Micros = Micros::from_ms(400);

/// The time after which the leader closes an idle connection (`ConnReadTimeout`).
const IDLE_CONNECTION_TIMEOUT: Micros = Micros::from_secs(5);

/// The number of idle connections that a member remembers.
const IDLE_CONNECTIONS_MAX: usize = 16;

/// A pending request that waits for the leader's response, or for an expired lease to be revoked.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ForwardedRequest {
    pub(super) requester: Requester,
    request: PeerRequest,
    started_at: Micros,
    last_sent_at: Option<Micros>,
    attempt: Option<Attempt>,
    /// When to look for a leader again. Without one, etcd looks once per election timeout
    /// (`waitLeader`).
    sleeps_until: Micros,
}

/// An HTTP request in progress.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Attempt {
    to: NodeId,
    /// The time at which a new connection times out, or `None` if an idle one was reused.
    dial_deadline: Option<Micros>,
    /// Whether a cut link has stopped the request.
    is_blocked: bool,
}

/// The connections that a member can reuse: the peer of each, and the time of its last use.
pub(super) type IdleConnections = Vec<(NodeId, Micros)>;

impl Server {
    /// Returns the ID of the request that is being forwarded to the leader for this call, if there
    /// is one.
    pub fn forwarded_id_for_call(&self, call: CallKey) -> Option<u64> {
        self.forwarded_id_for_requester(Requester::Call(call))
    }

    /// Returns the ID of the newest renewal that is being forwarded to the leader for this
    /// keep-alive stream, if there is one.
    pub fn forwarded_id_for_stream(&self, stream: StreamKey) -> Option<u64> {
        self.forwarded_id_for_requester(Requester::Stream(stream))
    }

    fn forwarded_id_for_requester(&self, requester: Requester) -> Option<u64> {
        let pending = self.forwarded.iter();
        pending
            .filter(|(_, forwarded)| forwarded.requester == requester)
            .last()
            .map(|pair| *pair.0)
    }

    /// Queues a request, and forwards it unless it must wait.
    pub(super) fn queue_for_leader(
        &mut self,
        requester: Requester,
        request: PeerRequest,
        out: &mut Vec<Output>,
    ) {
        let must_wait = self.has_slow_renewal(requester);
        let number = self.ids.next_request_id();
        let forwarded = ForwardedRequest {
            requester,
            request,
            started_at: self.now,
            last_sent_at: None,
            attempt: None,
            sleeps_until: self.now,
        };
        self.forwarded.insert(number, forwarded);
        if !must_wait {
            self.send_forwarded_request(number, out);
        }
    }

    /// Whether the requester is a keep-alive stream on which new renewals must wait.
    pub(super) fn has_slow_renewal(&self, requester: Requester) -> bool {
        if !matches!(requester, Requester::Stream(_)) {
            return false;
        }
        let mut pending = self.forwarded.values();
        let oldest = pending.find(|forwarded| forwarded.requester == requester);
        oldest.is_some_and(|oldest| self.now.since(oldest.started_at) >= SLOW_RENEWAL)
    }

    /// Repeats a request's attempt, or starts one if another member is the leader.
    fn send_forwarded_request(&mut self, number: u64, out: &mut Vec<Output>) {
        let (from, leader, now) = (self.identity.id, self.raft.leader(), self.now);
        let Some(forwarded) = self.forwarded.get_mut(&number) else {
            return;
        };
        let to = forwarded.attempt.map_or(leader, |attempt| attempt.to);
        if to == NodeId::NONE {
            forwarded.sleeps_until = now + self.flags.election;
        }
        if to == NodeId::NONE || to == from {
            return;
        }
        if forwarded.attempt.is_none() {
            let idle = self.idle_connections.iter().rposition(|idle| idle.0 == to);
            let reused = idle.map(|index| self.idle_connections.remove(index));
            forwarded.attempt = Some(Attempt {
                to,
                dial_deadline: reused
                    .is_none()
                    .then(|| now + self.flags.peer_dial_timeout()),
                is_blocked: false,
            });
        }
        forwarded.last_sent_at = Some(now);
        let question = forwarded.request.clone();
        out.push(Output::Lease(PeerMessage::Ask {
            from,
            to,
            number,
            question,
        }));
    }

    /// Records that a cut link has stopped the forwarded request with this ID.
    pub fn report_request_blocked(&mut self, number: u64) {
        let forwarded = self.forwarded.get_mut(&number);
        if let Some(attempt) = forwarded.and_then(|forwarded| forwarded.attempt.as_mut()) {
            attempt.is_blocked = true;
        }
    }

    /// Forgets the connections that `peer` has closed as idle. Call this when a message from it arrives,
    /// because the close would not cross a cut link either.
    pub(super) fn close_idle_connections(&mut self, peer: NodeId) {
        let now = self.now;
        self.idle_connections
            .retain(|(to, used_at)| *to != peer || now.since(*used_at) < IDLE_CONNECTION_TIMEOUT);
    }

    /// Ends the attempts at a peer that refuses connections.
    pub(super) fn fail_attempts_to(&mut self, peer: NodeId) {
        self.idle_connections.retain(|(to, _)| *to != peer);
        let is_affected = |forwarded: &ForwardedRequest| {
            forwarded.attempt.is_some_and(|attempt| attempt.to == peer)
        };
        let affected = self.forwarded.iter().filter(|(_, each)| is_affected(each));
        for number in affected.map(|(number, _)| *number).collect::<Vec<_>>() {
            self.end_attempt(number);
        }
    }

    /// Lets a request start a new attempt at the next tick.
    fn end_attempt(&mut self, number: u64) {
        if let Some(forwarded) = self.forwarded.get_mut(&number) {
            (forwarded.attempt, forwarded.last_sent_at) = (None, None);
        }
    }

    /// Handles a peer's response. `answer` is `None` if that peer is not the leader.
    pub(super) fn handle_forwarded_response(
        &mut self,
        peer: NodeId,
        number: u64,
        answer: Option<Result<Response, Error>>,
        out: &mut Vec<Output>,
    ) {
        let Some(forwarded) = self.forwarded.get(&number) else {
            return;
        };
        let ends_attempt = forwarded.attempt.is_some_and(|attempt| attempt.to == peer);
        let is_promotion = matches!(forwarded.request, PeerRequest::Promote(_));
        let requester = forwarded.requester;
        if ends_attempt && self.idle_connections.len() < IDLE_CONNECTIONS_MAX {
            self.idle_connections.push((peer, self.now));
        }
        match answer {
            Some(answer) if self.is_final_response(number, &answer) => {
                self.forwarded.remove(&number);
                self.reply_to_requester(requester, Some(answer), out);
            }
            None if ends_attempt || is_promotion => self.end_attempt(number),
            Some(_) | None => {}
        }
    }

    /// Whether the leader's response to a forwarded request should be passed on to the client.
    ///
    /// Every response is, except a failed learner promotion whose error is not `LearnerNotReady`,
    /// `NotLearner` or `MemberNotFound`. In some releases, `MemberNotFound` for a removed member
    /// isn't passed on either. In those cases etcd keeps retrying until the request times out
    /// (`PromoteMember`).
    fn is_final_response(&self, number: u64, answer: &Result<Response, Error>) -> bool {
        let question = self
            .forwarded
            .get(&number)
            .map(|forwarded| &forwarded.request);
        let (Some(PeerRequest::Promote(id)), Err(error)) = (question, answer) else {
            return true;
        };
        match error {
            Error::LearnerNotReady | Error::NotLearner => true,
            Error::MemberNotFound => {
                self.quirks().promotes_for_members || !self.state.removed.contains(id)
            }
            _ => false,
        }
    }

    /// Resends unanswered forwarded requests, and fails those that have reached the request
    /// timeout. Runs on every tick.
    pub(super) fn retry_or_time_out_forwarded_requests(&mut self, out: &mut Vec<Output>) {
        let mut busy_streams = Set::new();
        for number in self.forwarded.keys().copied().collect::<Vec<_>>() {
            let now = self.now;
            let Some(forwarded) = self.forwarded.get_mut(&number) else {
                continue;
            };
            let is_slow = now.since(forwarded.started_at) >= SLOW_RENEWAL;
            let stream = match forwarded.requester {
                Requester::Stream(stream) => Some(stream),
                Requester::Call(_) | Requester::Member(..) => None,
            };
            if forwarded.attempt.is_none() && stream.is_some_and(|key| busy_streams.contains(&key))
            {
                // The timeout starts when the request gets its turn.
                forwarded.started_at = now;
                continue;
            }
            let forwarded = forwarded.clone();
            self.retry_or_time_out(number, forwarded, out);
            if let Some(stream) = stream.filter(|_| is_slow && self.forwarded.contains_key(&number))
            {
                busy_streams.insert(stream);
            }
        }
    }

    fn retry_or_time_out(
        &mut self,
        number: u64,
        forwarded: ForwardedRequest,
        out: &mut Vec<Output>,
    ) {
        let now = self.now;
        let is_awake = now >= forwarded.sleeps_until;
        let has_dial_failed = forwarded.attempt.is_some_and(|attempt| {
            attempt.is_blocked && attempt.dial_deadline.is_some_and(|at| now >= at)
        });
        // A promotion is not resent, because it would fail if the first one succeeded.
        let is_resent = !matches!(forwarded.request, PeerRequest::Promote(_));
        let is_due = forwarded
            .last_sent_at
            .is_none_or(|sent| is_resent && now.since(sent) >= RESEND_INTERVAL);
        if is_awake
            && forwarded.attempt.is_none()
            && let Some(answer) = self.try_serve_from_primary_lessor(&forwarded.request)
        {
            self.forwarded.remove(&number);
            self.reply_to_requester(forwarded.requester, Some(answer), out);
        } else if now.since(forwarded.started_at) >= self.flags.request_timeout() {
            self.time_out_forwarded_request(number, forwarded, out);
        } else if has_dial_failed {
            self.end_attempt(number);
        } else if is_awake && is_due {
            self.send_forwarded_request(number, out);
        }
    }

    /// Fails a forwarded request that timed out. A renewal is queued again instead if its client relies
    /// on the member to retry.
    fn time_out_forwarded_request(
        &mut self,
        number: u64,
        forwarded: ForwardedRequest,
        out: &mut Vec<Output>,
    ) {
        self.forwarded.remove(&number);
        if let Requester::Stream(stream) = forwarded.requester
            && !self.streams_ending_on_error.contains(&stream)
        {
            let again = ForwardedRequest {
                started_at: self.now,
                last_sent_at: None,
                attempt: None,
                ..forwarded
            };
            self.forwarded.insert(self.ids.next_request_id(), again);
            return;
        }
        let error = match self.leader().is_none() && forwarded.attempt.is_none() {
            true => Error::NoLeader,
            false => Error::Timeout,
        };
        self.reply_to_requester(forwarded.requester, Some(Err(error)), out);
    }

    /// Responds to the renewals that were waiting for this lease to be revoked.
    pub(super) fn on_lease_revoked(&mut self, id: LeaseId, out: &mut Vec<Output>) {
        self.revoking.remove(&id);
        let is_waiting_renewal =
            |f: &ForwardedRequest| f.request == PeerRequest::Renew(id) && f.last_sent_at.is_none();
        let numbers: Vec<u64> = self
            .forwarded
            .iter()
            .filter(|(_, f)| is_waiting_renewal(f))
            .map(|(number, _)| *number)
            .collect();
        for number in numbers {
            // A member that is not the primary can't respond, so the request stays queued.
            let question = self
                .forwarded
                .get(&number)
                .map(|forwarded| forwarded.request.clone());
            if let Some(answer) =
                question.and_then(|question| self.try_serve_from_primary_lessor(&question))
                && let Some(forwarded) = self.forwarded.remove(&number)
            {
                self.reply_to_requester(forwarded.requester, Some(answer), out);
            }
        }
    }
}
