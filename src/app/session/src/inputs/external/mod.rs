//! Handles external clients, which are real programs that connect to the simulated members. Each of
//! their calls runs as a job that has no shell.
//!
//! Their messages are journaled as inputs, like typed commands, so a session replays without the
//! clients. Responses leave the session through [`Session::take_external_responses`], and are
//! delivered once.

mod abort;

use std::sync::Arc;

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::{Refusal, Session, scene::Scene};
use ctl::{
    context::JobContext,
    job::{Effect, Event},
};
use etcd::api::Error;
use gateway::{Carried, grpc::ResponsePart};
use sim::Owner;
use units::{LeaseId, Micros, StateHash};

/// An action that an external client (a real program connected to the simulator) takes on one of
/// its calls.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExternalAction {
    /// Starts the call.
    Call(ExternalCall),
    /// Sends a message on the call.
    Message(Bytes),
    /// Half-closes the call: the client will send no more messages.
    End,
    /// The client canceled the call, or its connection closed.
    Gone,
    /// The deadline that the client sent with the call has passed.
    Timeout,
    /// The client has stopped reading responses, and the buffers on the way to it are full.
    Block,
    /// The client has caught up after [`ExternalAction::Block`].
    Resume,
    /// Names the program that started the call, if that was not known at the time. The call may
    /// have ended since.
    Identify { endpoint: String, program: String },
}

/// The parameters of a gRPC or HTTP call that a real program makes to a simulated member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExternalCall {
    /// The member's client address.
    pub endpoint: String,
    /// The gRPC method, such as `etcdserverpb.KV/Put`, or the HTTP request, such as `GET /metrics`.
    pub method: String,
    /// The name of the client program, or empty if it is unknown.
    pub program: String,
    /// The auth token, or empty if there is none.
    pub token: String,
    /// Whether the call requires a leader, so that it fails when the member has none.
    pub wants_leader: bool,
    /// The first request message, if it arrived together with the call.
    pub message: Option<Bytes>,
}

/// The state of an ongoing call from a real program to a simulated member.
#[derive(Clone, Debug)]
pub(crate) struct ExternalJob {
    context: JobContext,
    call: Carried,
    /// The client program and the endpoint that it called.
    client: ExternalClient,
    /// Whether the client has canceled or disconnected, in which case responses are dropped.
    disconnected: bool,
    /// For a stream that requires a leader, the index of its member.
    leader_required_at: Option<usize>,
    /// For a canceled request that is still on its way to the member, the timer that ends the job.
    linger_timer: Option<u32>,
}

/// Identifies a real program connected to the simulator, by its name and the endpoint that it
/// calls.
pub(crate) type ExternalClient = (String, String);

/// How long a real program connected to the simulator stays in the cluster diagram after starting
/// its last call.
const CLIENT_DISPLAY_TIME: Micros = Micros::from_secs(30);

/// The first owner ID for calls from real programs. Shell commands use lower IDs, and no session
/// runs enough commands to reach this one.
const FIRST_EXTERNAL_OWNER: u64 = 1 << 40;

impl Session {
    /// Drains the responses that are waiting to be sent to real programs connected to the
    /// simulator. Each comes with the number of its call.
    pub fn take_external_responses(&mut self) -> Vec<(u64, ResponsePart)> {
        std::mem::take(&mut self.scene.external_responses)
    }

    /// Returns the numbers of the ongoing calls from real programs connected to the simulator.
    pub fn active_external_calls(&self) -> Vec<u64> {
        let owners = self.scene.external_calls.keys();
        owners.map(|owner| owner - FIRST_EXTERNAL_OWNER).collect()
    }

    /// Returns the number of calls from real programs that are waiting for a response, excluding
    /// streams that only wait for events.
    pub fn pending_external_call_count(&self) -> usize {
        let calls = self.scene.external_calls.values();
        calls.filter(|job| job.call.awaits_response()).count()
    }
}

impl Scene {
    /// Applies an external client's action to its call with the given number.
    pub(crate) fn apply_external_action(
        &mut self,
        number: u64,
        action: &ExternalAction,
    ) -> Result<(), Refusal> {
        let owner = FIRST_EXTERNAL_OWNER + number;
        match action {
            ExternalAction::Call(call) => return self.start_external_call(number, call),
            ExternalAction::Message(wire) => {
                self.step_external_call(owner, |call, context| call.handle_message(context, wire));
            }
            ExternalAction::End => self.step_external_call(owner, Carried::half_close),
            ExternalAction::Gone => self.abort_external_call(owner, None),
            ExternalAction::Timeout => {
                self.abort_external_call(owner, Some(&Error::DeadlineExceeded));
            }
            ExternalAction::Block => self.world.set_streams_blocked(Owner(owner), true),
            ExternalAction::Resume => self.world.set_streams_blocked(Owner(owner), false),
            ExternalAction::Identify { endpoint, program } => {
                let client = (program.clone(), endpoint.clone());
                self.record_external_client(&client);
                if let Some(job) = self.external_calls.get_mut(&owner) {
                    Arc::make_mut(job).client = client;
                }
            }
        }
        Ok(())
    }

    fn start_external_call(&mut self, number: u64, request: &ExternalCall) -> Result<(), Refusal> {
        let owner = FIRST_EXTERNAL_OWNER + number;
        if number >= FIRST_EXTERNAL_OWNER || self.external_calls.contains_key(&owner) {
            return Err(Refusal::CallExists(number));
        }
        let flags = self.world.config().flags;
        let mut context = JobContext::for_external_client(flags.release, request.endpoint.clone());
        context.token.clone_from(&request.token);
        context.lone = true;
        let client = (request.program.clone(), request.endpoint.clone());
        self.record_external_client(&client);
        let mut call = match Carried::begin(&context, &request.method) {
            Ok(call) => call,
            Err(status) => {
                self.queue_external_responses(owner, vec![ResponsePart::End(status)]);
                return Ok(());
            }
        };
        call.set_max_request_bytes(flags.request_bytes_max);
        let member = self.world.member_at(&request.endpoint);
        let leader_required_at = member.filter(|_| request.wants_leader && call.is_rpc());
        if leader_required_at.is_some_and(|member| self.world.lacks_leader(member)) {
            context.now = self.world.config().unix + self.world.now();
            self.queue_external_responses(owner, call.error_response(&context, &Error::NoLeader));
            return Ok(());
        }
        if let Some(member) = member {
            self.world.open_external_call(Owner(owner), member);
        }
        let message = request.message.as_ref();
        let responses =
            message.map_or_else(Vec::new, |wire| call.handle_message(&mut context, wire));
        let job = ExternalJob {
            leader_required_at: leader_required_at.filter(|_| call.is_stream()),
            context,
            call,
            client,
            disconnected: false,
            linger_timer: None,
        };
        self.update_external_call(owner, Arc::new(job), responses);
        Ok(())
    }

    /// Notes that a client has just made a call, so that the cluster diagram shows it.
    fn record_external_client(&mut self, client: &ExternalClient) {
        if !client.0.is_empty() {
            self.external_call_times
                .insert(client.clone(), self.world.now());
        }
    }

    /// Delivers `event` to the external call with this owner ID, if there is one.
    pub(crate) fn deliver_to_external_call(&mut self, owner: u64, event: Event) {
        let job = self.external_calls.get(&owner);
        match job.and_then(|job| job.linger_timer) {
            None => self.step_external_call(owner, |call, context| call.step(context, event)),
            Some(timer) if event == (Event::Timer { timer }) => self.remove_external_call(owner),
            Some(_) => {}
        }
    }

    /// Advances a call with `step`, which returns the responses. Does nothing if the call has ended.
    fn step_external_call(
        &mut self,
        owner: u64,
        step: impl FnOnce(&mut Carried, &mut JobContext) -> Vec<ResponsePart>,
    ) {
        let Some(mut job) = self.external_calls.remove(&owner) else {
            return;
        };
        let ExternalJob { context, call, .. } = Arc::make_mut(&mut job);
        context.now = self.world.config().unix + self.world.now();
        let responses = step(call, context);
        self.update_external_call(owner, job, responses);
    }

    fn queue_external_responses(&mut self, owner: u64, responses: Vec<ResponsePart>) {
        let number = owner - FIRST_EXTERNAL_OWNER;
        let responses = responses.into_iter().map(|response| (number, response));
        self.external_responses.extend(responses);
    }

    /// Applies an external call's pending effects and queues its responses. Stores the job, or
    /// removes it if the call has ended.
    fn update_external_call(
        &mut self,
        owner: u64,
        mut job: Arc<ExternalJob>,
        responses: Vec<ResponsePart>,
    ) {
        let effects = Arc::make_mut(&mut job).context.take_effects();
        let (disconnected, is_over) = (job.disconnected, job.call.is_over());
        self.external_calls.insert(owner, job);
        for effect in effects {
            self.record_request(owner, &effect, shell::Sender::default());
            self.apply_external_effect(Owner(owner), effect);
        }
        if !disconnected {
            self.queue_external_responses(owner, responses);
        }
        if is_over {
            self.remove_external_call(owner);
        }
    }

    /// Returns the name and endpoint of the real program that made the call with owner ID `run`, or
    /// `None` if no such call is in progress.
    pub(crate) fn external_client_of(&self, run: u64) -> Option<ExternalClient> {
        Some(self.external_calls.get(&run)?.client.clone())
    }

    /// Returns whether the last renewal of `lease` came from a real program whose call is still in
    /// progress.
    pub(crate) fn is_renewed_externally(&self, lease: LeaseId) -> bool {
        let renewal = self.renewals.get(&lease);
        renewal.is_some_and(|renewal| self.external_calls.contains_key(&renewal.run))
    }

    fn apply_external_effect(&mut self, owner: Owner, effect: Effect) {
        match effect {
            request @ (Effect::Call { .. } | Effect::Open { .. }) => {
                self.send_client_request(owner, request, false);
            }
            Effect::Send { stream, request } => self.world.send_on_stream(owner, stream, request),
            Effect::Close { stream } => self.world.close_job_stream(owner, stream),
            Effect::Timer { timer, after } => self.world.schedule_timer(owner, timer, after),
            // An external call has no terminal or files.
            _ => {}
        }
    }

    /// Returns the real programs that are using the simulator or used it recently. Each comes with
    /// whether it has a call in progress.
    pub(crate) fn recent_external_clients(&self) -> Vec<(&ExternalClient, bool)> {
        let has_active_call = |client: &ExternalClient| {
            self.external_calls
                .values()
                .any(|job| job.client == *client)
        };
        let clients = self
            .external_call_times
            .iter()
            .map(|(client, last_call_at)| {
                let is_stale = self.world.now().since(*last_call_at) > CLIENT_DISPLAY_TIME;
                (client, has_active_call(client), is_stale)
            });
        let shown = clients.filter(|(_, has_active_call, is_stale)| *has_active_call || !is_stale);
        shown
            .map(|(client, has_active_call, _)| (client, has_active_call))
            .collect()
    }

    fn remove_external_call(&mut self, owner: u64) {
        self.external_calls.remove(&owner);
        self.world.remove_job(Owner(owner));
    }

    pub(crate) fn hash_external_calls_into(&self, hash: &mut StateHash) {
        for (owner, job) in &self.external_calls {
            hash.u64(*owner).u64(u64::from(job.disconnected));
        }
    }
}
