//! Runs the commands of the control API one after another, in one shell.
//!
//! Commands wait here rather than in the shell's queue, so that each can be canceled by itself, and
//! none becomes the standard input of the one before it.

use std::collections::VecDeque;

use ctl::job::Signal;
use session::{Action, Session, Status, Ticket};
use units::Micros;

use crate::{PortEvent, combined_output, substitute_leader_name};

/// The name of the shell in which commands from the control API run.
pub const CONTROL_SHELL: &str = "control";

/// How long an interrupted command may clean up, such as by releasing a lock, before it is killed.
const GRACE_PERIOD: Micros = Micros::from_secs(1);

#[derive(Debug)]
struct RunningCommand {
    request_id: u64,
    ticket: Ticket,
    is_stdin_closed: bool,
    /// When to kill the command, once its client has gone.
    kill_at: Option<Micros>,
}

/// The control commands that have not finished yet.
#[derive(Debug, Default)]
pub struct ControlQueue {
    running: Option<RunningCommand>,
    /// The request ID and text of each command that has not started.
    waiting: VecDeque<(u64, String)>,
}

impl ControlQueue {
    /// Queues a command. [`Self::poll`] starts it.
    pub fn push(&mut self, request_id: u64, line: String) {
        self.waiting.push_back((request_id, line));
    }

    /// Cancels the command of a client that has disconnected.
    pub fn abandon(&mut self, session: &mut Session, request_id: u64) {
        self.waiting.retain(|(id, _)| *id != request_id);
        if let Some(running) = &mut self.running
            && running.request_id == request_id
        {
            running.kill_at = Some(session.now() + GRACE_PERIOD);
            send_signal(session, Signal::Interrupt);
        }
    }

    /// Fails all commands with `reason`, because their session is no longer the current one.
    pub fn fail_all(&mut self, reason: &str) -> Vec<PortEvent> {
        let running = self.running.take().map(|running| running.request_id);
        let ids = running
            .into_iter()
            .chain(self.waiting.drain(..).map(|(id, _)| id));
        ids.map(|id| PortEvent::Answer(id, format!("{reason}\n"), 1))
            .collect()
    }

    /// Starts the commands whose turn has come, and returns the answers of those that have finished.
    pub fn poll(&mut self, session: &mut Session) -> Vec<PortEvent> {
        let mut answers = Vec::new();
        loop {
            if let Some(running) = &mut self.running {
                let Some(answer) = running.poll(session) else {
                    return answers;
                };
                answers.push(answer);
                self.running = None;
            }
            let Some((request_id, line)) = self.waiting.pop_front() else {
                return answers;
            };
            // A session that was restored or forked may still run a command that has no client.
            send_signal(session, Signal::Kill);
            let line = substitute_leader_name(session, &line);
            match session.exec(CONTROL_SHELL, &line, None) {
                Ok(ticket) => {
                    self.running = Some(RunningCommand {
                        request_id,
                        ticket,
                        is_stdin_closed: false,
                        kill_at: None,
                    });
                }
                Err(error) => answers.push(PortEvent::Answer(request_id, format!("{error}\n"), 1)),
            }
        }
    }
}

impl RunningCommand {
    /// Returns the command's answer once it has exited.
    fn poll(&mut self, session: &mut Session) -> Option<PortEvent> {
        if self.kill_at.is_some_and(|at| at <= session.now()) {
            send_signal(session, Signal::Kill);
        }
        let mut report = session.exec_poll(&self.ticket);
        if report.status == Status::Reading && !self.is_stdin_closed {
            let shell = CONTROL_SHELL.to_owned();
            self.is_stdin_closed = session.apply(Action::EndOfInput { shell }).is_ok();
            report = session.exec_poll(&self.ticket);
        }
        let exit_code = report.exit?;
        Some(PortEvent::Answer(
            self.request_id,
            combined_output(&report),
            exit_code,
        ))
    }
}

fn send_signal(session: &mut Session, signal: Signal) {
    let shell = CONTROL_SHELL.to_owned();
    // The session rejects the signal if no command is running, which is the goal anyway.
    let _result = session.apply(Action::Signal { shell, signal });
}
