//! Connects external clients (real programs that reach the app through `etcdscope-serve`) to the
//! active session: applies their requests and collects the responses.
//!
//! Incoming requests also advance virtual time, because a background tab gets no animation frames.
//! Client connections are closed when the user switches sessions or branches, or rewinds.

use std::cell::{Cell, RefCell};

use server_protocol::{
    CONTROL_SHELL, ControlQueue, HistoryBudget, MemberPortStatus, PortEvent, PortRequest,
    is_reset_command, member_statuses_if_changed, ready_session, recording_answer,
};
use wasm_bindgen_futures::spawn_local;

use super::{Host, Input, Session, frame_loop::ms_to_micros};
use crate::i18n::external_clients::SizeWarning;
use gateway::grpc::{ResponsePart, Status};
use session::{
    ExternalAction,
    commands::{ClockCommand, parse_clock_command},
};
use ui_base::platform::browser;
use units::{LeaseId, Micros};

/// The state of the app's connection to `etcdscope-serve`, which forwards requests from real etcd
/// clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ServerStatus {
    /// The app was not loaded from a server that accepts external clients.
    #[default]
    None,
    /// The server that the app was loaded from has stopped.
    Stopped,
    /// The server forwards client requests to another browser tab.
    ConnectedElsewhere,
    /// The server forwards client requests to this browser tab.
    ConnectedHere,
}

/// The information shown in the notices about real programs connected through `etcdscope-serve`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExternalClientStatus {
    pub server_status: ServerStatus,
    /// The effect of the pause on clients. `None` unless clients are connected and the simulation
    /// is paused at the present.
    pub pause_impact: Option<PauseImpact>,
    /// Whether a rewind closed the clients' connections.
    pub disconnected_by_rewind: bool,
    /// The size limit that the session is about to exceed, until the user dismisses the warning.
    pub size_warning: SizeWarning,
}

/// The effect of a paused simulation on real programs connected through `etcdscope-serve`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PauseImpact {
    /// The number of calls that are waiting for a response.
    pub pending_calls: usize,
    /// The lease that a client will first consider expired, and the seconds until then.
    pub next_lease_timeout: Option<(LeaseId, u64)>,
}

/// The active session's ID, its current branch, and whether it is rewound.
type ActiveTimeline = (u32, String, bool);

#[derive(Default)]
pub(super) struct ExternalClients {
    server_status: Cell<ServerStatus>,
    client_count: Cell<usize>,
    active_timeline: RefCell<ActiveTimeline>,
    /// The number of times that a change of session, branch or rewind state has closed the client
    /// connections.
    connection_epoch: Cell<u32>,
    disconnected_by_rewind: Cell<bool>,
    /// The ID of the session that the size warning is about, the warning, and whether it was
    /// dismissed.
    size_warning: Cell<(u32, SizeWarning, bool)>,
    /// The member states that were last reported to the server.
    reported_members: RefCell<Vec<MemberPortStatus>>,
    commands: RefCell<ControlQueue>,
    /// The ID of the session that clients last used, and what they may still add to its history.
    history_budget: Cell<Option<(u32, HistoryBudget)>>,
    /// The unsent answers to commands that advance time.
    finished_waits: RefCell<Vec<PortEvent>>,
    /// The wall-clock time at which the simulation was paused, or `None` while it is running.
    paused_since_ms: Cell<Option<f64>>,
    countdown_second: Cell<u64>,
}

impl Host {
    /// Records a change in the connection to `etcdscope-serve`, and ends all calls from real
    /// clients.
    pub fn set_server_status(&self, status: ServerStatus) {
        let state = &self.inner.external_clients;
        // A stopped server is polled repeatedly, so the same status is reported many times.
        if state.server_status.replace(status) == status {
            return;
        }
        state.reported_members.borrow_mut().clear();
        state.commands.take();
        self.set_external_client_count(0);
        self.end_external_calls();
        self.notify_changed();
    }

    pub(super) fn server_status(&self) -> ServerStatus {
        self.inner.external_clients.server_status.get()
    }

    /// Returns whether the app may need to show a notice about `etcdscope-serve` and its clients.
    /// In most deployments this is always `false`.
    pub fn may_have_external_client_notice(&self) -> bool {
        self.server_status() != ServerStatus::None
    }

    /// Returns the information for the notices about real programs connected through
    /// `etcdscope-serve`.
    pub fn external_client_status(&self) -> ExternalClientStatus {
        let state = &self.inner.external_clients;
        let paused_since = state.paused_since_ms.get();
        let paused_since = paused_since
            .filter(|_| state.client_count.get() > 0 && !self.read(Session::is_in_past));
        ExternalClientStatus {
            server_status: state.server_status.get(),
            pause_impact: paused_since.map(|since_ms| PauseImpact {
                pending_calls: self.read(Session::pending_external_call_count),
                next_lease_timeout: self.next_client_lease_timeout(browser::wall_ms() - since_ms),
            }),
            disconnected_by_rewind: state.disconnected_by_rewind.get(),
            size_warning: match state.size_warning.get() {
                (session_id, warning, false) if session_id == self.session_id() => warning,
                _ => SizeWarning::Nothing,
            },
        }
    }

    /// Returns the kept-alive lease that a client will first consider expired, and the seconds
    /// until then. Clients get no keep-alive responses while the simulation is paused.
    fn next_client_lease_timeout(&self, paused_ms: f64) -> Option<(LeaseId, u64)> {
        let paused_for = Micros(ms_to_micros(paused_ms));
        let (now, leases) = (self.now(), self.read(Session::leases).leases);
        let kept_alive = leases.iter().filter(|lease| lease.kept_alive);
        let left = kept_alive.filter_map(|lease| Some((lease.expires?.since(now), lease.id)));
        let (left, lease) = left.min()?;
        Some((lease, left.since(paused_for).as_secs()))
    }

    /// Catches up with the wall clock, applies `requests`, and returns the new responses and
    /// events. If there are no requests, only animation frames advance time.
    pub fn handle_external_requests(&self, requests: Vec<PortRequest>) -> Vec<PortEvent> {
        if !requests.is_empty() {
            self.advance_without_frame();
        }
        let mut events = self.disconnect_if_timeline_changed();
        for request in requests {
            self.spend_history_budget(&request);
            match request {
                PortRequest::Beat => {}
                PortRequest::Connected(count) => self.set_external_client_count(count),
                PortRequest::Does(call, operation) => {
                    events.extend(self.apply_external_call(call, operation));
                }
                PortRequest::Line(request_id, line) => {
                    events.extend(self.run_external_command(request_id, &line));
                }
                PortRequest::Abandon(request_id) => {
                    self.with_control_queue(|queue, session| queue.abandon(session, request_id));
                }
                PortRequest::Visit(request_id) => {
                    events.push(self.read(|session| recording_answer(session, request_id)));
                }
            }
        }
        events.extend(self.take_external_events());
        self.update_pause_countdown();
        events
    }

    /// Ends the session's recording, and tells the user, if `request` would make it too large.
    fn spend_history_budget(&self, request: &PortRequest) {
        let stored = &self.inner.external_clients.history_budget;
        let budget = stored.get().filter(|(id, _)| *id == self.session_id());
        let mut budget = budget.map_or(HistoryBudget::BROWSER, |(_, budget)| budget);
        budget.spend(&mut self.inner.session.borrow_mut(), request);
        stored.set(Some((self.session_id(), budget)));
        if self.read(Session::has_recording_ended) {
            self.raise_size_warning(SizeWarning::RecordingFull);
        }
    }

    /// Calls `update` with the control API's commands, and redraws if it changed the session.
    fn with_control_queue<T>(
        &self,
        update: impl FnOnce(&mut ControlQueue, &mut Session) -> T,
    ) -> T {
        let version = self.read(Session::version);
        let queue = &self.inner.external_clients.commands;
        let result = update(
            &mut queue.borrow_mut(),
            &mut self.inner.session.borrow_mut(),
        );
        if self.read(Session::version) != version {
            self.notify_changed();
            self.request_frame();
        }
        result
    }

    fn set_external_client_count(&self, count: usize) {
        if self.inner.external_clients.client_count.replace(count) != count {
            self.set_clock(|clock| clock.has_external_clients = count > 0);
        }
    }

    fn apply_external_call(&self, call: u64, operation: ExternalAction) -> Option<PortEvent> {
        let is_new_call = matches!(operation, ExternalAction::Call(_));
        let input = Input::External {
            call,
            action: operation,
        };
        let result = self.inner.session.borrow_mut().apply_input(input);
        self.request_frame();
        let is_rejected = result.is_err() && is_new_call;
        is_rejected.then(|| PortEvent::Down(call, ResponsePart::End(Status::connection_broken())))
    }

    fn run_external_command(&self, request_id: u64, line: &str) -> Vec<PortEvent> {
        let success = PortEvent::Answer(request_id, String::new(), 0);
        if is_reset_command(line) {
            let config = self.read(|session| session.world().config().clone());
            self.replace_session(ready_session(config));
            let mut answers = self.disconnect_if_timeline_changed();
            answers.push(success);
            return answers;
        }
        match parse_clock_command(line) {
            Some(ClockCommand::Run(span)) => {
                let host = self.clone();
                spawn_local(async move {
                    let answer = match host.advance_async(span).await {
                        Ok(()) => success,
                        Err(refusal) => PortEvent::Answer(request_id, format!("{refusal}\n"), 1),
                    };
                    let waits = &host.inner.external_clients.finished_waits;
                    waits.borrow_mut().push(answer);
                });
                Vec::new()
            }
            Some(command) => {
                self.run_clock_command(CONTROL_SHELL, command);
                vec![success]
            }
            None => self.with_control_queue(|queue, session| {
                queue.push(request_id, line.to_owned());
                queue.poll(session)
            }),
        }
    }

    /// Collects the pending messages for the server: call responses, member changes and the output
    /// of finished commands.
    fn take_external_events(&self) -> Vec<PortEvent> {
        let state = &self.inner.external_clients;
        let answers = self.with_control_queue(ControlQueue::poll);
        let responses = self.inner.session.borrow_mut().take_external_responses();
        let responses = responses
            .into_iter()
            .map(|(call, down)| PortEvent::Down(call, down));
        let mut events: Vec<PortEvent> = responses.collect();
        let mut reported = state.reported_members.borrow_mut();
        if let Some(members) = self.read(|session| {
            member_statuses_if_changed(session, state.connection_epoch.get(), &reported)
        }) {
            reported.clone_from(&members);
            events.push(PortEvent::Members(members));
        }
        events.extend(state.finished_waits.take());
        events.extend(answers);
        events
    }

    /// Closes client connections if the session, the branch or the rewind state has changed.
    /// Returns the answers to the control commands that this ends.
    fn disconnect_if_timeline_changed(&self) -> Vec<PortEvent> {
        let state = &self.inner.external_clients;
        let current = self.read(|session| {
            let branch = session.branch_name().to_owned();
            (self.session_id(), branch, session.is_in_past())
        });
        let previous = state.active_timeline.replace(current.clone());
        if previous == current {
            return Vec::new();
        }
        state.connection_epoch.set(state.connection_epoch.get() + 1);
        let was_rewound = current.2 && state.client_count.get() > 0;
        state
            .disconnected_by_rewind
            .set(was_rewound || (state.disconnected_by_rewind.get() && previous.0 == current.0));
        self.end_external_calls();
        self.notify_changed();
        let reason = "the command was ended because the app shows another cluster or moment";
        state.commands.borrow_mut().fail_all(reason)
    }

    /// Discards the pending responses to real clients and, unless the session is rewound, ends
    /// their calls.
    fn end_external_calls(&self) {
        let mut session = self.inner.session.borrow_mut();
        drop(session.take_external_responses());
        if !session.is_in_past() {
            for call in session.active_external_calls() {
                let action = ExternalAction::Gone;
                // The call may have ended already, which is harmless.
                let _ended = session.apply_input(Input::External { call, action });
            }
        }
    }

    /// Tracks how long the simulation has been paused, and redraws once per second to update the
    /// lease countdown.
    fn update_pause_countdown(&self) {
        let state = &self.inner.external_clients;
        let now_ms = browser::wall_ms();
        if self.clock().is_advancing() {
            return state.paused_since_ms.set(None);
        }
        let since_ms = state.paused_since_ms.get().unwrap_or(now_ms);
        state.paused_since_ms.set(Some(since_ms));
        let second = ms_to_micros(now_ms - since_ms) / 1_000_000 + 1;
        if state.countdown_second.replace(second) != second {
            self.notify_changed();
        }
    }

    /// Records that the active session is about to exceed a size limit, unless the same or a more
    /// severe warning was already raised.
    pub fn raise_size_warning(&self, warning: SizeWarning) {
        let known = &self.inner.external_clients.size_warning;
        let (session_id, previous, _) = known.get();
        if session_id != self.session_id() || warning > previous {
            known.set((self.session_id(), warning, false));
            self.notify_changed();
        }
    }

    /// Dismisses the rewind notice and the size warning.
    pub fn dismiss_external_client_notice(&self) {
        let state = &self.inner.external_clients;
        state.disconnected_by_rewind.set(false);
        let (session_id, warning, _) = state.size_warning.get();
        state.size_warning.set((session_id, warning, true));
        self.notify_changed();
    }
}
