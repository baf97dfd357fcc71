//! The thread that owns the session when there is no web app. It advances virtual time with the
//! wall clock, applies the requests of real clients that connect over TCP, and sends back the
//! responses.

use std::{
    sync::mpsc::{Receiver, RecvTimeoutError},
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

use ports::{
    MemberPortStatus, PortEvent, PortRequest, PortState, RECORDING_CUT, combined_output,
    is_reset_command, member_statuses_if_changed, ready_session, recording_answer,
    substitute_leader_name,
};
use session::{
    Action, ExternalAction, Session, Ticket,
    commands::{ClockCommand, parse_clock_command},
    script::INPUTS_MAX,
};
use tokio::sync::watch;
use tracing::warn;
use units::Micros;

use crate::pending::{PendingRequests, SessionRequest};

/// The name of the shell in which commands from the control API run.
const CONTROL_SHELL: &str = "control";

/// The longest that the engine sleeps before it advances virtual time again.
const MAX_SLEEP: Duration = Duration::from_millis(50);

/// The virtual time that passes between updates to clients while `sim run` skips ahead.
const SKIP_STEP: Micros = Micros::from_ms(100);

/// How much history the session keeps before it is discarded.
struct HistoryBudget {
    inputs: usize,
    message_bytes: usize,
}

/// The budget while the session can still be saved as a recording.
const RECORDING_BUDGET: HistoryBudget = HistoryBudget {
    inputs: INPUTS_MAX,
    message_bytes: 128 << 20,
};

/// The budget once the recording has been cut. The history is then of no use to anyone.
const SCRAP_BUDGET: HistoryBudget = HistoryBudget {
    inputs: 5_000,
    message_bytes: 8 << 20,
};

pub(crate) struct Engine {
    session: Session,
    /// The wall-clock instant at which the session was created.
    created_at: Instant,
    /// The virtual time that passed without the wall clock: during startup and in `sim run`.
    skipped_time: Micros,
    /// What the session may still add to its history.
    budget: HistoryBudget,
    is_recording_cut: bool,
    pending: PendingRequests,
    /// The members' status as the session last reported it.
    statuses: Vec<MemberPortStatus>,
    /// What is added to each member's epoch, so that a reset doesn't look like a restart.
    epoch_offsets: Vec<u32>,
    /// The commands that are still running, each with the ID of the request that awaits its output.
    running_commands: Vec<(Ticket, u64)>,
}

/// Creates a session whose cluster is ready for clients and whose clocks start from the real time.
fn new_session(mut config: sim::Config) -> Session {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    config.unix = Micros::from_secs(now.unwrap_or_default().as_secs());
    let mut session = ready_session(config);
    // Virtual time follows the wall clock here, so the session is not expected to rewind.
    session.prefer_memory_over_seek_speed();
    session
}

impl Engine {
    pub(crate) fn new(config: sim::Config) -> Self {
        let session = new_session(config);
        let statuses = member_statuses_if_changed(&session, 0, &[]).unwrap_or_default();
        Self {
            created_at: Instant::now(),
            skipped_time: session.now(),
            session,
            budget: RECORDING_BUDGET,
            is_recording_cut: false,
            pending: PendingRequests::new(statuses.clone()),
            statuses,
            epoch_offsets: Vec::new(),
            running_commands: Vec::new(),
        }
    }

    /// Replaces the cluster with a new one, and ends all calls and commands.
    ///
    /// Connections to healthy members stay open, so that a client can go on without noticing. All
    /// others are closed, because a frozen member's connection may hold requests for the old cluster.
    fn reset(&mut self) {
        self.session = new_session(self.session.world().config().clone());
        (self.created_at, self.skipped_time) = (Instant::now(), self.session.now());
        (self.budget, self.is_recording_cut) = (RECORDING_BUDGET, false);
        self.pending.end_calls();
        for (_, id) in std::mem::take(&mut self.running_commands) {
            let text = "the command was ended by `sim reset`\n".to_owned();
            self.pending.dispatch(PortEvent::Answer(id, text, 1));
        }
        let offset = |(old, new): (&MemberPortStatus, &sim::Node)| {
            let epoch = old
                .epoch
                .wrapping_add((old.port != PortState::Answers).into());
            epoch.wrapping_sub(new.epoch())
        };
        let old = self.pending.current_port_statuses().clone();
        self.epoch_offsets = old
            .iter()
            .zip(self.session.world().nodes())
            .map(offset)
            .collect();
        self.statuses.clear();
        self.publish_updates();
    }

    /// Subscribes to the status of the members' ports.
    pub(crate) fn subscribe_to_port_statuses(&self) -> watch::Receiver<Vec<MemberPortStatus>> {
        self.pending.subscribe_to_port_statuses()
    }

    /// Runs the event loop until all request senders have been dropped.
    pub(crate) fn run(mut self, requests: &Receiver<SessionRequest>) {
        loop {
            match requests.recv_timeout(self.sleep_duration()) {
                Ok(request) => {
                    self.advance_to_wall_clock();
                    self.handle_request(request);
                    while let Ok(queued) = requests.try_recv() {
                        self.handle_request(queued);
                    }
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
            self.advance_to_wall_clock();
            self.publish_updates();
        }
    }

    /// Returns the virtual time that corresponds to the current wall-clock time.
    fn target_time(&self) -> Micros {
        let elapsed = u64::try_from(self.created_at.elapsed().as_micros()).unwrap_or(u64::MAX);
        Micros(elapsed) + self.skipped_time
    }

    /// Returns the time until the next simulation event is due, capped at `MAX_SLEEP`.
    fn sleep_duration(&self) -> Duration {
        let next = self.session.next_event_time().map_or(MAX_SLEEP, |at| {
            Duration::from_micros(at.since(self.target_time()).0)
        });
        next.min(MAX_SLEEP)
    }

    fn advance_to_wall_clock(&mut self) {
        let span = self.target_time().since(self.session.now());
        self.apply(Action::Advance(span));
    }

    /// Applies an action to the session. A rejected action has no effect, so the error is ignored.
    /// For example, the session rejects an event for a call that already ended because its member
    /// went down.
    fn apply(&mut self, action: Action) {
        let _done = self.session.apply(action);
    }

    fn handle_request(&mut self, request: SessionRequest) {
        match self.pending.register(request) {
            Some(PortRequest::Does(call, event)) => {
                let message_bytes = match &event {
                    ExternalAction::Call(call) => {
                        call.message.as_ref().map_or(0, |message| message.len())
                    }
                    ExternalAction::Message(message) => message.len(),
                    _ => 0,
                };
                self.apply(Action::Outside { call, does: event });
                self.spend_history_budget(message_bytes);
            }
            Some(PortRequest::Line(id, command)) => {
                self.run_command(id, &command);
                self.spend_history_budget(command.len());
            }
            Some(PortRequest::Visit(id)) => {
                self.pending.dispatch(recording_answer(&self.session, id));
            }
            // Only the web app needs these notifications.
            Some(PortRequest::Beat | PortRequest::Connected(_)) | None => {}
        }
    }

    /// Accounts for one input, and frees the session's history when that has grown too large.
    fn spend_history_budget(&mut self, message_bytes: usize) {
        let inputs = self.budget.inputs.checked_sub(1);
        let message_bytes = self.budget.message_bytes.checked_sub(message_bytes);
        if let Some((inputs, message_bytes)) = inputs.zip(message_bytes) {
            self.budget = HistoryBudget {
                inputs,
                message_bytes,
            };
            return;
        }
        if !std::mem::replace(&mut self.is_recording_cut, true) {
            warn!("{RECORDING_CUT}");
        }
        self.session.discard_history();
        self.budget = SCRAP_BUDGET;
    }

    fn run_command(&mut self, id: u64, command: &str) {
        let (text, exit_code) = match parse_clock_command(command) {
            _ if is_reset_command(command) => {
                self.reset();
                (String::new(), 0)
            }
            Some(ClockCommand::Run(span)) => {
                self.skip_ahead(span);
                (String::new(), 0)
            }
            Some(_) => {
                let message =
                    "etcdscope-serve runs in real time. To skip ahead, use `sim run 10m`.\n";
                (message.to_owned(), 1)
            }
            None => {
                let command = substitute_leader_name(&self.session, command);
                match self.session.exec(CONTROL_SHELL, &command, None) {
                    Ok(ticket) => return self.running_commands.push((ticket, id)),
                    Err(error) => (format!("{error}\n"), 1),
                }
            }
        };
        self.pending
            .dispatch(PortEvent::Answer(id, text, exit_code));
    }

    /// Advances virtual time without waiting for the wall clock. Connected clients receive
    /// responses along the way, but their new requests are only processed afterward.
    fn skip_ahead(&mut self, duration: Micros) {
        let until = self.session.now() + duration;
        while self.session.now() < until {
            let remaining = until.since(self.session.now());
            self.apply(Action::Advance(remaining.min(SKIP_STEP)));
            self.publish_updates();
        }
        self.skipped_time = self.skipped_time + duration;
    }

    /// Delivers new call responses, member status changes and the output of finished commands.
    fn publish_updates(&mut self) {
        // The status comes first, so that a crashed member sends nothing more.
        if let Some(mut statuses) = member_statuses_if_changed(&self.session, 0, &self.statuses) {
            self.statuses.clone_from(&statuses);
            for (status, offset) in statuses.iter_mut().zip(&self.epoch_offsets) {
                status.epoch = status.epoch.wrapping_add(*offset);
            }
            self.pending.dispatch(PortEvent::Members(statuses));
        }
        for (call, response) in self.session.take_external_responses() {
            self.pending.dispatch(PortEvent::Down(call, response));
        }
        for (ticket, id) in std::mem::take(&mut self.running_commands) {
            let report = self.session.exec_poll(&ticket);
            match report.exit {
                Some(code) => {
                    self.pending
                        .dispatch(PortEvent::Answer(id, combined_output(&report), code));
                }
                None => self.running_commands.push((ticket, id)),
            }
        }
    }
}
