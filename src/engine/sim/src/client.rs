//! Client calls: choosing a member, retrying when it goes away, and deadlines.
//!
//! The behavior follows clientv3. A call goes to the first reachable endpoint. If none is
//! reachable, it waits for the client's next attempt to connect. A read that fails with
//! `Unavailable` is retried, but a write is not, because it may have taken effect (`retry.go`,
//! `retry_interceptor.go`).

use prost::Message as _;

use super::{
    Caller, World,
    event_queue::{Event, Process},
    facts::{ClientFact, ClientMessage, Reply},
    node::Power,
    startup::is_served_locally,
};
use etcd::{
    CallKey,
    api::{self, AuthRequest, Code, Error, Request},
};
use units::{ClientConn, Micros, Release};

/// Identifies the client job, such as a running command, that owns calls, streams and timers. The
/// user of this crate assigns the IDs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owner(pub u64);

impl Owner {
    /// The owner for background load, whose calls are not traced.
    pub const UNTRACED: Self = Self(0);
}

/// A notification from the simulation to a client job.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// A call has completed.
    Response {
        /// The job that made the call.
        owner: Owner,
        /// The job's ID for the call.
        call: u32,
        /// The response or the error.
        result: Result<api::Response, Error>,
        /// The time from the start of the call to its completion.
        took: Micros,
        /// The number of attempts that the client made.
        tries: u32,
    },
    /// A message arrived on a stream.
    Message {
        /// The job that opened the stream.
        owner: Owner,
        /// The job's ID for the stream.
        stream: u32,
        /// The message from the server.
        message: api::StreamResponse,
    },
    /// A stream was closed.
    Closed {
        /// The job that opened the stream.
        owner: Owner,
        /// The job's ID for the stream.
        stream: u32,
        /// The reason why the stream was closed.
        error: Error,
    },
    /// A timer fired.
    Timer {
        /// The job that set the timer.
        owner: Owner,
        /// The job's ID for the timer.
        timer: u32,
    },
    /// A Redis connection received a reply or was closed.
    Redis {
        /// The job that opened the connection.
        owner: Owner,
        /// The job's ID for the connection.
        number: u32,
        /// The reply, or `None` if the connection was closed or refused.
        told: Option<redis::Reply>,
    },
}

impl Notice {
    pub const fn owner(&self) -> Owner {
        match self {
            Self::Response { owner, .. }
            | Self::Message { owner, .. }
            | Self::Closed { owner, .. }
            | Self::Timer { owner, .. }
            | Self::Redis { owner, .. } => *owner,
        }
    }
}

/// A client call in progress.
#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) owner: Owner,
    pub(super) number: u32,
    pub(super) endpoints: Vec<String>,
    /// The request. It becomes `None` when a request that can't be retried is handed to a member.
    pub(super) request: Option<Request>,
    /// Whether clientv3 automatically retries the call after an `Unavailable` error.
    pub(super) retryable: bool,
    pub(super) deadline: Micros,
    pub(super) started_at: Micros,
    /// The number of attempts so far. Responses to earlier attempts are ignored.
    pub(super) attempt: u32,
    /// The number of `Unavailable` errors so far. Each one moves the call to the next endpoint.
    pub(super) unavailable_count: u32,
    /// The number of consecutive refused connections.
    pub(super) refused_count: u32,
    /// The process that is handling the call or is about to receive it.
    pub(super) at: Option<Process>,
    /// The member that the call was last sent to.
    pub(super) last_member: Option<usize>,
    pub(super) caller: Caller,
}

/// The largest request that a client may send (`defaultClientMaxSendMsgSize`).
const MAX_SEND_BYTES: usize = 2 * 1024 * 1024;

impl World {
    /// Starts a call with the default client settings. The result arrives as a
    /// [`Notice::Response`].
    pub fn call(
        &mut self,
        key: (Owner, u32),
        endpoints: Vec<String>,
        request: Request,
        timeout: Micros,
    ) {
        self.start_call_as(key, endpoints, request, timeout, Caller::default());
    }

    /// Starts a call with the credentials and client settings in `caller`. The result arrives as a
    /// [`Notice::Response`].
    pub fn start_call_as(
        &mut self,
        (owner, number): (Owner, u32),
        endpoints: Vec<String>,
        request: Request,
        timeout: Micros,
        caller: Caller,
    ) {
        let key = CallKey(self.allocate_key());
        let startup = is_served_locally(&request).then(|| self.end_of_startup(&caller, &endpoints));
        let since = startup.flatten().unwrap_or(self.now);
        self.register_client(owner, &caller, &endpoints);
        let size = encoded_len(&request);
        let call = Call {
            owner,
            number,
            endpoints,
            retryable: !caller.plain && is_retryable(&request),
            request: Some(request),
            started_at: since,
            deadline: since + timeout,
            attempt: 0,
            unavailable_count: 0,
            refused_count: 0,
            at: None,
            last_member: None,
            caller,
        };
        self.calls.insert(key, call);
        // An external client has applied its own limit already.
        let max_bytes = match self.external_calls.contains(owner) {
            true => self.config.flags.max_message_bytes(),
            false => MAX_SEND_BYTES,
        };
        if size > max_bytes {
            let error = Error::MessageTooLarge(size as u64);
            return self.schedule_response(key, 0, self.now, Err(error));
        }
        self.schedule_deadline(since + timeout);
        if since > self.now {
            let start = Event::CallRetry {
                call: key,
                attempt: 0,
            };
            return self.event_queue.schedule(since, start);
        }
        self.attempt_call(key);
    }

    /// Returns the pending calls that started after the call key `number`, leaving out those whose
    /// request was already handed over for good. Also returns the latest key, to pass as `number`
    /// next time.
    pub fn pending_calls_since(
        &self,
        number: u64,
    ) -> (impl Iterator<Item = (Owner, u32, &Request)>, u64) {
        let calls = (number < self.last_key).then(|| self.calls.iter_from(&CallKey(number + 1)));
        let calls = calls.into_iter().flatten();
        let calls =
            calls.filter_map(|(_, call)| Some((call.owner, call.number, call.request.as_ref()?)));
        (calls, self.last_key)
    }

    fn attempt_call(&mut self, key: CallKey) {
        let Some(call) = self.calls.get(&key) else {
            return;
        };
        let plain = call.caller.plain;
        let to = if plain {
            self.connect_plain_http(call.owner, &call.caller, &call.endpoints)
        } else {
            let client = call.caller.persistent_client_key(call.owner);
            self.pick_reachable_process(
                client,
                &call.caller,
                &call.endpoints,
                call.unavailable_count,
            )
        };
        let client = call.caller.persistent_client_key(call.owner);
        let now = self.now;
        let delay = self.config.delays.client_link.sample(&mut self.rng);
        let Some(call) = self.calls.get_mut(&key) else {
            return;
        };
        call.attempt += 1;
        call.at = to;
        let attempt = call.attempt;
        if let Some(to) = to {
            (call.refused_count, call.last_member) = (0, Some(to.member));
            self.start_keepalive_if_frozen(client, to);
            self.event_queue.schedule(
                now + delay,
                Event::CallArrives {
                    call: key,
                    attempt,
                    to,
                },
            );
        } else if plain {
            self.schedule_response(key, attempt, now + delay, Err(Error::CONNECTION_REFUSED));
        } else {
            let refusals = call.refused_count;
            call.refused_count += 1;
            let at = self.next_connection_attempt(client, refusals);
            self.event_queue
                .schedule(at, Event::CallRetry { call: key, attempt });
        }
        self.note_call(key, |request| match to {
            Some(_) => Some(ClientFact::Sent(Box::new(ClientMessage::Call(
                request?.clone(),
            )))),
            None => Some(ClientFact::Unreachable),
        });
    }

    pub(super) fn on_call_arrived(&mut self, call: CallKey, attempt: u32, to: Process) {
        if !self.is_current_attempt(call, attempt) {
            return;
        }
        self.note_call(call, |_| Some(ClientFact::Received));
        let lacks_leader = self.lacks_leader(to.member);
        let Some(pending) = self.calls.get_mut(&call) else {
            return;
        };
        let is_rpc = !pending.request.as_ref().is_some_and(Request::is_monitoring);
        if lacks_leader && is_rpc && pending.caller.requires_leader() {
            return self.send_response(call, Err(Error::NoLeader));
        }
        let quirks = self.config.flags.quirks();
        let may_retry = quirks.tells_deadlines && !pending.caller.plain;
        let request = if pending.retryable || may_retry {
            pending.request.clone()
        } else {
            pending.request.take()
        };
        let token = pending.caller.token.clone();
        if let Some(request) = request {
            if let Some(error) = self.full_disk_error(to.member, &request) {
                return self.send_response(call, Err(error));
            }
            if let Request::MemberAdd(_) | Request::MemberRemove(_) = request {
                let connections = self.peer_connections(to.member);
                self.step_server(to, etcd::Input::Connections(connections));
            }
            self.step_server(to, etcd::Input::Call(call, request, token));
        }
    }

    fn is_current_attempt(&self, call: CallKey, attempt: u32) -> bool {
        let pending = self.calls.get(&call);
        pending.is_some_and(|pending| pending.attempt == attempt)
    }

    pub(super) fn retry_call(&mut self, call: CallKey, attempt: u32) {
        if self.is_current_attempt(call, attempt) {
            self.attempt_call(call);
        }
    }

    /// Schedules a deadline event if `at` is the earliest deadline. Only that one needs an event,
    /// because most calls finish long before their deadline.
    fn schedule_deadline(&mut self, at: Micros) {
        if at < self.next_deadline {
            self.next_deadline = at;
            self.event_queue.schedule(at, Event::Deadline { at });
        }
    }

    /// Fails every call whose deadline has passed. Returns whether there was such a call.
    pub(super) fn expire_calls(&mut self, at: Micros) -> bool {
        if self.next_deadline != at {
            return false;
        }
        let expired = self.calls.iter().filter(|(_, call)| call.deadline <= at);
        let expired: Vec<CallKey> = expired.map(|(key, _)| *key).collect();
        for call in &expired {
            self.withdraw_queued_call(*call);
            self.complete_call(*call, Err(Error::DeadlineExceeded));
        }
        self.next_deadline = Micros::MAX;
        if let Some(next) = self.calls.values().map(|call| call.deadline).min() {
            self.schedule_deadline(next);
        }
        !expired.is_empty()
    }

    pub(super) fn send_response(&mut self, call: CallKey, result: Result<api::Response, Error>) {
        self.note_call(call, |_| {
            Some(ClientFact::Replied(Reply::of_result(&result)))
        });
        self.schedule_response_now(call, result);
    }

    /// Fails a call because its connection broke. The member sends nothing.
    pub(super) fn break_call(&mut self, call: CallKey, error: Error) {
        self.note_call(call, |_| Some(ClientFact::Broke));
        self.schedule_response_now(call, Err(error));
    }

    fn schedule_response_now(&mut self, call: CallKey, result: Result<api::Response, Error>) {
        let Some(attempt) = self.calls.get(&call).map(|pending| pending.attempt) else {
            return;
        };
        let at = self.now + self.config.delays.client_link.sample(&mut self.rng);
        self.schedule_response(call, attempt, at, result);
    }

    fn schedule_response(
        &mut self,
        call: CallKey,
        attempt: u32,
        at: Micros,
        result: Result<api::Response, Error>,
    ) {
        if let Some(pending) = self.calls.get_mut(&call) {
            pending.at = None;
        }
        let result = Box::new(result);
        self.event_queue.schedule(
            at,
            Event::AnswerArrives {
                call,
                attempt,
                result,
            },
        );
    }

    pub(super) fn on_response_arrived(
        &mut self,
        call: CallKey,
        attempt: u32,
        result: Result<api::Response, Error>,
    ) {
        if self.is_current_attempt(call, attempt) {
            self.note_call(call, |_| Some(ClientFact::Heard(Reply::of_result(&result))));
        }
        let Some(pending) = self
            .calls
            .get_mut(&call)
            .filter(|pending| pending.attempt == attempt)
        else {
            return;
        };
        let unavailable = result
            .as_ref()
            .is_err_and(|error| error.code() == Code::Unavailable);
        // clientv3 3.7 retries any call that a learner rejects, if it has other endpoints.
        let avoids_learner = matches!(result, Err(Error::NotSupportedForLearner(_)))
            && pending.endpoints.len() > 1
            && pending.request.is_some()
            && self.config.flags.release == Release::V3_7;
        pending.unavailable_count += u32::from(unavailable || avoids_learner);
        // If the caller's deadline has not passed, clientv3 treats `DeadlineExceeded` as the
        // timeout of a single attempt and retries.
        let quirks = self.config.flags.quirks();
        let server_timed_out =
            matches!(result, Err(Error::DeadlineExceeded)) && quirks.tells_deadlines;
        let client = pending.caller.client;
        let max_attempts = client.map_or(ClientConn::DEFAULT_MAX_ATTEMPTS, |client| client.tries);
        // clientv3 pauses only after it has tried a majority of its endpoints (`roundRobinQuorumBackoff`).
        let failures = match server_timed_out {
            true => pending.attempt,
            false => pending.unavailable_count,
        };
        let at = match (failures as usize).is_multiple_of(pending.endpoints.len() / 2 + 1) {
            true => self.now + client.map_or(ClientConn::DEFAULT_BACKOFF, |client| client.pause),
            false => self.now,
        };
        if server_timed_out && !pending.caller.plain && pending.attempt < max_attempts {
            self.event_queue
                .schedule(at, Event::CallRetry { call, attempt });
            return;
        }
        let is_retried = avoids_learner || unavailable && pending.retryable;
        if is_retried && pending.unavailable_count < max_attempts {
            self.event_queue
                .schedule(at, Event::CallRetry { call, attempt });
        } else {
            self.complete_call(call, result);
        }
    }

    /// Cancels a call on the member that received it, provided that the call is still queued there,
    /// for example waiting for a leader. In etcd, the client's deadline and cancellation propagate
    /// to the server.
    fn withdraw_queued_call(&mut self, call: CallKey) {
        let Some(to) = self.calls.get(&call).and_then(|pending| pending.at) else {
            return;
        };
        let node = &self.nodes[to.member];
        let is_running = node.has_live_process(to) && node.power == Power::Up;
        let server = node.server.as_ref().filter(|_| is_running);
        if server.is_some_and(|server| server.is_call_queued(call)) {
            self.record_call_withdrawn(call);
            self.step_server(to, etcd::Input::CallGone(call));
        }
    }

    /// Cancels a job's call, as when its client exits. No response follows. Does nothing if the call
    /// has completed.
    pub fn cancel_call(&mut self, owner: Owner, number: u32) {
        let mut calls = self.calls.iter();
        let found = calls.find(|(_, call)| (call.owner, call.number) == (owner, number));
        if let Some(call) = found.map(|(key, _)| *key) {
            self.withdraw_queued_call(call);
            self.calls.remove(&call);
        }
    }

    fn complete_call(&mut self, call: CallKey, result: Result<api::Response, Error>) {
        self.note_call(call, |_| {
            Some(ClientFact::Returned(Box::new(result.clone())))
        });
        let Some(pending) = self.calls.remove(&call) else {
            return;
        };
        let (owner, call, took) = (
            pending.owner,
            pending.number,
            self.now.since(pending.started_at),
        );
        self.record_definite_result((owner, call), &result, took);
        match &result {
            Ok(response) => self.note_acknowledgment(response),
            Err(error) => _ = self.record_member_failure((owner, call), pending.last_member, error),
        }
        self.notices.push(Notice::Response {
            owner,
            call,
            result,
            took,
            tries: pending.attempt,
        });
    }

    /// Fails the calls that are waiting on a process that has gone away. Plain HTTP clients get the
    /// given error, and gRPC clients get a broken connection error.
    pub(super) fn fail_calls_to_process(&mut self, process: Process, http_error: &Error) {
        let waiting = self
            .calls
            .iter()
            .filter(|(_, call)| call.at == Some(process));
        let broken: Vec<_> = waiting
            .map(|(key, call)| (*key, call.caller.plain))
            .collect();
        for (call, is_plain) in broken {
            let error = if is_plain {
                http_error
            } else {
                &Error::CONNECTION_BROKEN
            };
            self.break_call(call, error.clone());
        }
    }

    /// Sends a [`Notice::Timer`] to a job after a delay. Setting the same timer again restarts it.
    pub fn schedule_timer(&mut self, owner: Owner, timer: u32, after: Micros) {
        let number = self.allocate_key();
        self.timers.insert((owner, timer), number);
        self.event_queue.schedule(
            self.now + after,
            Event::Timer {
                owner,
                timer,
                number,
            },
        );
    }

    pub(super) fn fire_timer(&mut self, owner: Owner, timer: u32, number: u64) {
        if self.timers.get(&(owner, timer)) == Some(&number) {
            self.timers.remove(&(owner, timer));
            self.notices.push(Notice::Timer { owner, timer });
        }
    }

    /// Removes the calls, streams, timers and pending notices of a job that has ended.
    pub fn remove_job(&mut self, owner: Owner) {
        let calls = self.calls.iter().filter(|(_, call)| call.owner == owner);
        for call in calls.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.withdraw_queued_call(call);
        }
        self.calls.retain(|_, call| call.owner != owner);
        self.clients.retain(|client, _| client.0 != owner);
        self.cut_off.remove(&owner);
        self.external_calls.remove(owner);
        self.timers
            .retain(|(timer_owner, _), _| *timer_owner != owner);
        let streams = self
            .streams
            .iter()
            .filter(|(_, stream)| stream.owner == owner);
        for key in streams.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.close_stream(key);
        }
        self.close_redis_connections(owner);
        self.notices.retain(|notice| notice.owner() != owner);
    }
}

/// Whether clientv3 automatically retries this request. It does not retry key writes, compaction,
/// defragmentation, downgrades, membership changes, or auth requests other than user and role lookups. Lease
/// renewals are retried by the command itself where appropriate.
const fn is_retryable(request: &Request) -> bool {
    if let Request::Auth(auth_request) = request {
        return matches!(
            auth_request,
            AuthRequest::UserGet(_)
                | AuthRequest::UserList
                | AuthRequest::RoleGet(_)
                | AuthRequest::RoleList
        );
    }
    !matches!(
        request,
        Request::Put(_)
            | Request::DeleteRange(_)
            | Request::Txn(_)
            | Request::Compact(_)
            | Request::MemberAdd(_)
            | Request::MemberRemove(_)
            | Request::MemberUpdate(_)
            | Request::MemberPromote(_)
            | Request::LeaseKeepAlive(_)
            | Request::Defragment(_)
            | Request::Downgrade(_)
    )
}

fn encoded_len(request: &Request) -> usize {
    match request {
        Request::Put(put) => put.encoded_len(),
        Request::Range(range) => range.encoded_len(),
        Request::DeleteRange(delete) => delete.encoded_len(),
        Request::Txn(txn) => txn.encoded_len(),
        _ => 0,
    }
}
