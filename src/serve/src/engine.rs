//! The thread that owns the session when there is no web app. It advances virtual time with the
//! wall clock, applies the requests of real clients that connect over TCP, and sends back the
//! responses.

use std::{
    sync::mpsc::{Receiver, RecvTimeoutError},
    time::{Duration, Instant},
};

use ports::{
    MemberPortStatus, PortEvent, PortRequest, combined_output, member_statuses_if_changed,
    substitute_leader_name,
};
use session::{
    Action, Session, Ticket,
    commands::{ClockCommand, parse_clock_command},
};
use tokio::sync::watch;
use units::Micros;

use crate::pending::{PendingRequests, SessionRequest};

/// The name of the shell in which commands from the control API run.
const CONTROL_SHELL: &str = "control";

/// The longest that the engine sleeps before it advances virtual time again.
const MAX_SLEEP: Duration = Duration::from_millis(50);

/// The virtual time that passes between updates to clients while `sim run` skips ahead.
const SKIP_STEP: Micros = Micros::from_ms(100);

pub(crate) struct Engine {
    session: Session,
    /// The wall-clock instant that corresponds to virtual time 0, not counting skipped time.
    time_origin: Instant,
    /// The total virtual time skipped by `sim run`.
    skipped_time: Micros,
    pending: PendingRequests,
    /// The commands that are still running, each with the ID of the request that awaits its output.
    running_commands: Vec<(Ticket, u64)>,
}

impl Engine {
    pub(crate) fn new(mut session: Session) -> Self {
        // Virtual time follows the wall clock here, so the session is not expected to rewind.
        session.prefer_memory_over_seek_speed();
        let pending =
            PendingRequests::new(member_statuses_if_changed(&session, 0, &[]).unwrap_or_default());
        let elapsed = Duration::from_micros(session.now().0);
        Self {
            session,
            time_origin: Instant::now()
                .checked_sub(elapsed)
                .unwrap_or_else(Instant::now),
            skipped_time: Micros::ZERO,
            pending,
            running_commands: Vec::new(),
        }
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
        let elapsed = u64::try_from(self.time_origin.elapsed().as_micros()).unwrap_or(u64::MAX);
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
                self.apply(Action::Outside { call, does: event });
            }
            Some(PortRequest::Line(id, command)) => self.run_command(id, &command),
            Some(PortRequest::Visit(id)) => {
                let script = self.session.script();
                self.pending.dispatch(PortEvent::Answer(id, script, 0));
            }
            // Only the web app needs these notifications.
            Some(PortRequest::Beat | PortRequest::Connected(_)) | None => {}
        }
    }

    fn run_command(&mut self, id: u64, command: &str) {
        let (text, exit_code) = match parse_clock_command(command) {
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
        for (call, response) in self.session.take_external_responses() {
            self.pending.dispatch(PortEvent::Down(call, response));
        }
        let members =
            member_statuses_if_changed(&self.session, 0, &self.pending.current_port_statuses());
        if let Some(members) = members {
            self.pending.dispatch(PortEvent::Members(members));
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
