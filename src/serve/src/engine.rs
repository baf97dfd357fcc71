//! The thread that owns the session when there is no web app. It advances virtual time with the
//! wall clock, applies the requests of real clients that connect over TCP, and sends back the
//! responses.

use std::{
    sync::mpsc::{Receiver, RecvTimeoutError},
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

use server_protocol::{
    ControlQueue, HistoryBudget, MemberPortStatus, PortEvent, PortRequest, PortState,
    RECORDING_CUT, is_reset_command, member_statuses_if_changed, ready_session, recording_answer,
};
use session::{
    Input, Session,
    commands::{ClockCommand, parse_clock_command},
};
use tokio::sync::watch;
use tracing::warn;
use units::Micros;

use crate::pending::{PendingRequests, SessionRequest};

/// The longest that the engine sleeps before it advances virtual time again.
const MAX_SLEEP: Duration = Duration::from_millis(50);

/// The virtual time that passes between updates to clients while `sim run` skips ahead.
const SKIP_STEP: Micros = Micros::from_ms(100);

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
    commands: ControlQueue,
}

/// Creates a session whose cluster is ready for clients and whose clocks start from the real time.
fn new_session(mut config: sim::Config) -> Session {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    config.unix = Micros::from_secs(now.unwrap_or_default().as_secs());
    let mut session = ready_session(config);
    // Virtual time follows the wall clock here, so the session is not expected to rewind.
    session.prefer_memory_over_seek_speed();
    session.keep_running_past_limits();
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
            budget: HistoryBudget::HEADLESS,
            is_recording_cut: false,
            pending: PendingRequests::new(statuses.clone()),
            statuses,
            epoch_offsets: Vec::new(),
            commands: ControlQueue::default(),
        }
    }

    /// Replaces the cluster with a new one, and ends all calls and commands.
    ///
    /// Connections to healthy members stay open, so that a client can go on without noticing. All
    /// others are closed, because a frozen member's connection may hold requests for the old cluster.
    fn reset(&mut self) {
        self.session = new_session(self.session.world().config().clone());
        (self.created_at, self.skipped_time) = (Instant::now(), self.session.now());
        (self.budget, self.is_recording_cut) = (HistoryBudget::HEADLESS, false);
        self.pending.end_calls();
        self.pending.dispatch_batch(
            self.commands
                .fail_all("the command was ended by `sim reset`"),
        );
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
        self.session.advance(span);
    }

    /// Applies an input to the session. A rejected input has no effect, so the error is ignored.
    /// For example, the session rejects an event for a call that already ended because its member
    /// went down.
    fn apply(&mut self, input: Input) {
        let _done = self.session.apply_input(input);
    }

    fn handle_request(&mut self, request: SessionRequest) {
        let Some(request) = self.pending.register(request) else {
            return;
        };
        self.budget.spend(&mut self.session, &request);
        if self.session.has_recording_ended()
            && !std::mem::replace(&mut self.is_recording_cut, true)
        {
            warn!("{RECORDING_CUT}");
        }
        match request {
            PortRequest::Does(call, action) => self.apply(Input::External { call, action }),
            PortRequest::Line(id, command) => self.run_command(id, &command),
            PortRequest::Abandon(id) => self.commands.abandon(&mut self.session, id),
            PortRequest::Visit(id) => self.pending.dispatch(recording_answer(&self.session, id)),
            // Only the web app needs these notifications.
            PortRequest::Beat | PortRequest::Connected(_) => {}
        }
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
                self.commands.push(id, command.to_owned());
                return self.publish_updates();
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
            self.session.advance(remaining.min(SKIP_STEP));
            self.publish_updates();
        }
        self.skipped_time = self.skipped_time + duration;
    }

    /// Delivers new call responses, member status changes and the output of finished commands.
    fn publish_updates(&mut self) {
        let answers = self.commands.poll(&mut self.session);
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
        self.pending.dispatch_batch(answers);
    }
}
