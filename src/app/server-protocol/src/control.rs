//! Runs the commands of the control API one after another.
//!
//! Commands wait here rather than in a shell's queue, so that each can be canceled by itself, and none
//! becomes the standard input of the one before it. A command that runs until it is interrupted, such
//! as a watch, keeps its shell. Later commands go on in another one, with the same variables.

use std::collections::VecDeque;

use ctl::job::Signal;
use session::{Input, Session, Status, Ticket};
use units::Micros;

use crate::{PortEvent, combined_output, substitute_leader_name};

/// The name of the shell in which commands from the control API run first.
pub const CONTROL_SHELL: &str = "control";

/// How long an interrupted command may clean up, such as by releasing a lock, before it is killed.
const GRACE_PERIOD: Micros = Micros::from_secs(1);

#[derive(Debug)]
struct RunningCommand {
    request_id: u64,
    shell: String,
    ticket: Ticket,
    is_stdin_closed: bool,
    /// Whether later commands go ahead without waiting for this one.
    is_holding: bool,
    /// When to kill the command, once its client has gone.
    kill_at: Option<Micros>,
}

/// The control commands that have not finished yet.
#[derive(Debug, Default)]
pub struct ControlQueue {
    running: Vec<RunningCommand>,
    /// The request ID and text of each command that has not started.
    waiting: VecDeque<(u64, String)>,
    /// The shell of the latest command, which has the current variables.
    last_shell: Option<String>,
}

impl ControlQueue {
    /// Queues a command. [`Self::poll`] starts it.
    pub fn push(&mut self, request_id: u64, line: String) {
        self.waiting.push_back((request_id, line));
    }

    /// Cancels the command of a client that has disconnected.
    pub fn abandon(&mut self, session: &mut Session, request_id: u64) {
        self.waiting.retain(|(id, _)| *id != request_id);
        if let Some(running) = self
            .running
            .iter_mut()
            .find(|running| running.request_id == request_id)
        {
            // The client's next command may depend on the cleanup.
            (running.kill_at, running.is_holding) = (Some(session.now() + GRACE_PERIOD), false);
            send_signal(session, &running.shell, Signal::Interrupt);
        }
    }

    /// Fails all commands with `reason`, because their session is no longer the current one.
    pub fn fail_all(&mut self, reason: &str) -> Vec<PortEvent> {
        let Self {
            running, waiting, ..
        } = std::mem::take(self);
        let running = running.into_iter().map(|running| running.request_id);
        let ids = running.chain(waiting.into_iter().map(|(id, _)| id));
        ids.map(|id| PortEvent::Answer(id, format!("{reason}\n"), 1))
            .collect()
    }

    /// Starts the commands whose turn has come, and returns the answers of those that have finished.
    pub fn poll(&mut self, session: &mut Session) -> Vec<PortEvent> {
        let mut answers = Vec::new();
        loop {
            self.running.retain_mut(|running| {
                running
                    .poll(session)
                    .map(|answer| answers.push(answer))
                    .is_none()
            });
            if !self.running.iter().all(|running| running.is_holding) {
                return answers;
            }
            let Some((request_id, line)) = self.waiting.pop_front() else {
                return answers;
            };
            let (shell, line) = (
                self.free_shell(session),
                substitute_leader_name(session, &line),
            );
            match session.exec(&shell, &line, None) {
                Ok(ticket) => {
                    self.last_shell = Some(shell.clone());
                    self.running.push(RunningCommand {
                        request_id,
                        shell,
                        ticket,
                        is_stdin_closed: false,
                        is_holding: false,
                        kill_at: None,
                    });
                }
                Err(error) => answers.push(PortEvent::Answer(request_id, format!("{error}\n"), 1)),
            }
        }
    }

    /// Returns the latest command's shell if that is free, or else a new one with its variables.
    fn free_shell(&self, session: &mut Session) -> String {
        let is_free = |name: &str| self.running.iter().all(|running| running.shell != name);
        let last = self.last_shell.as_deref().unwrap_or(CONTROL_SHELL);
        if is_free(last) {
            // A session that was restored or forked may still run a command that has no client.
            send_signal(session, last, Signal::Kill);
            return last.to_owned();
        }
        let mut names =
            (2..=self.running.len() + 2).map(|number| format!("{CONTROL_SHELL} {number}"));
        let shell = names.find(|name| is_free(name)).unwrap_or_default();
        // The shell may exist, with older variables. If it cannot be opened, the command reports that.
        let _closed = session.apply_input(Input::CloseShell {
            name: shell.clone(),
        });
        let assignments = session
            .variables(last)
            .into_iter()
            .map(|(name, value, is_exported)| {
                let export = if is_exported { "export " } else { "" };
                format!("{export}{name}='{}'", value.replace('\'', r"'\''"))
            });
        let _copied = session.exec(&shell, &assignments.collect::<Vec<_>>().join("; "), None);
        shell
    }
}

impl RunningCommand {
    /// Returns the command's answer once it has exited.
    fn poll(&mut self, session: &mut Session) -> Option<PortEvent> {
        if self.kill_at.is_some_and(|at| at <= session.now()) {
            send_signal(session, &self.shell, Signal::Kill);
        }
        let mut report = session.exec_poll(&self.ticket);
        if report.status == Status::Reading && !self.is_stdin_closed {
            let shell = self.shell.clone();
            self.is_stdin_closed = session.apply_input(Input::EndOfInput { shell }).is_ok();
            report = session.exec_poll(&self.ticket);
        }
        self.is_holding |= report.status == Status::Holding && self.kill_at.is_none();
        let exit_code = report.exit?;
        Some(PortEvent::Answer(
            self.request_id,
            combined_output(&report),
            exit_code,
        ))
    }
}

fn send_signal(session: &mut Session, shell: &str, signal: Signal) {
    let shell = shell.to_owned();
    // The session rejects the signal if no command is running, which is the goal anyway.
    let _result = session.apply_input(Input::Signal { shell, signal });
}
