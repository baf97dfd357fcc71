//! Runs single commands for embedders and tests: submit a command, advance time, and poll for the
//! result.
//!
//! The caller advances time in steps of its choice with [`Session::advance`], and polls between
//! them.

use std::sync::Arc;

use ctl::job::Output;
use units::Micros;

use crate::{
    Command, Input, Refusal, Session, commands::CommandError, scene::Scene,
    terminal::shell::RunningCommand,
};

/// How long a watch or keep-alive may take to be established before a caller stops waiting for it.
/// This is longer than an election, and than etcdctl's default timeouts.
const STREAM_SETUP_LIMIT: Micros = Micros::from_secs(10);

/// The execution state of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// The command is running or queued.
    #[default]
    Running,
    /// The command has exited.
    Done,
    /// The command is established and keeps running: its watch is active, or it is keeping a lease
    /// alive.
    Holding,
    /// The command is waiting for standard input.
    Reading,
}

/// The output, status and exit code of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Standard output so far.
    pub stdout: Vec<u8>,
    /// Standard error so far.
    pub stderr: Vec<u8>,
    /// The interleaving of standard output and standard error, as the stream and byte count of each
    /// chunk.
    pub order: Vec<(Output, usize)>,
    /// The exit code, once the command has exited.
    pub exit: Option<i32>,
    pub status: Status,
}

impl Report {
    /// Returns the chunks of standard output and standard error in the order they were printed.
    pub fn output_chunks(&self) -> Vec<(Output, &[u8])> {
        let (mut out, mut err) = (self.stdout.as_slice(), self.stderr.as_slice());
        let mut chunks = Vec::new();
        for (stream, len) in &self.order {
            let rest = match stream {
                Output::Out => &mut out,
                Output::Err => &mut err,
            };
            let (chunk, after) = rest.split_at((*len).min(rest.len()));
            *rest = after;
            chunks.push((*stream, chunk));
        }
        chunks.extend([(Output::Out, out), (Output::Err, err)]);
        chunks.retain(|chunk| !chunk.1.is_empty());
        chunks
    }
}

/// A handle for polling the report of a submitted command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ticket {
    /// The name of the shell that the command runs in.
    pub shell: String,
    run: u64,
}

/// Holds a command's final report until it has been collected with every `Ticket` (polling handle)
/// issued for that command.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReportSlot {
    tickets: usize,
    pub(crate) report: Option<Report>,
}

impl Session {
    /// Submits a command line to a shell, opening the shell if necessary. If `endpoint` is given,
    /// it first becomes the shell's default endpoint.
    ///
    /// # Errors
    /// Fails like [`Session::apply_input`], or if `line` is not exactly one complete command.
    pub fn exec(
        &mut self,
        shell: &str,
        line: &str,
        endpoint: Option<&str>,
    ) -> Result<Ticket, Refusal> {
        self.scene.check_single_command(shell, line)?;
        self.prepare_shell(shell, endpoint)?;
        let (shell, line) = (shell.to_owned(), line.to_owned());
        self.apply_with_ticket(shell.clone(), Input::Submit { shell, line })
    }

    /// Submits a command that is already split into arguments. Otherwise behaves like
    /// `Session::exec`.
    ///
    /// # Errors
    /// Fails like [`Session::apply_input`].
    pub fn exec_command(
        &mut self,
        shell: &str,
        command: Command,
        endpoint: Option<&str>,
    ) -> Result<Ticket, Refusal> {
        self.prepare_shell(shell, endpoint)?;
        let shell = shell.to_owned();
        self.apply_with_ticket(shell.clone(), Input::Run { shell, command })
    }

    fn prepare_shell(&mut self, shell: &str, endpoint: Option<&str>) -> Result<(), Refusal> {
        if self.scene.shell(shell).is_none() {
            let name = shell.to_owned();
            self.apply_input(Input::OpenShell { name })?;
        }
        let current = self.scene.shell(shell).map(|shell| shell.endpoint.clone());
        match endpoint {
            Some(endpoint) if current.as_deref() != Some(endpoint) => {
                let (shell, endpoint) = (shell.to_owned(), endpoint.to_owned());
                self.apply_input(Input::Endpoint { shell, endpoint })
            }
            _ => Ok(()),
        }
    }

    fn apply_with_ticket(&mut self, shell: String, input: Input) -> Result<Ticket, Refusal> {
        // The ticket is for the next run, or for the running command if that command reads the text
        // as input.
        let run = self.scene.run_for_next_input(&shell);
        self.reports.get_or_insert_default(run).tickets += 1;
        match self.apply_input(input) {
            Ok(()) => Ok(Ticket { shell, run }),
            Err(error) => {
                self.release_ticket(run);
                Err(error)
            }
        }
    }

    /// Releases one `Ticket` (polling handle) for the command `run`. Drops the command's report
    /// when no handles remain.
    fn release_ticket(&mut self, run: u64) {
        let Some(slot) = self.reports.get_mut(&run) else {
            return;
        };
        slot.tickets -= 1;
        if slot.tickets == 0 {
            self.reports.remove(&run);
        }
    }

    /// Returns the current report of the ticket's command. Once the command is done, this call
    /// consumes the ticket.
    pub fn exec_poll(&mut self, ticket: &Ticket) -> Report {
        let slot = self.reports.get(&ticket.run);
        if let Some(report) = slot.and_then(|slot| slot.report.clone()) {
            self.release_ticket(ticket.run);
            return report;
        }
        self.scene
            .report(&ticket.shell, ticket.run)
            .unwrap_or_default()
    }

    /// Like [`Self::exec_poll`], but returns `None` while the command is worth waiting for.
    ///
    /// A member that is frozen, or has had no leader since it started, never responds to a watch or
    /// keep-alive. After ten seconds, such a command counts as [`Status::Holding`].
    pub fn exec_result(&mut self, ticket: &Ticket) -> Option<Report> {
        let report = self.exec_poll(ticket);
        if report.status != Status::Running {
            return Some(report);
        }
        let running = self.scene.shell(&ticket.shell)?.running.as_ref()?;
        let started = running.program.stream_command_start_time()?;
        let waited = (self.world().config().unix + self.now()).since(started);
        (running.run == ticket.run && waited >= STREAM_SETUP_LIMIT).then_some(Report {
            status: Status::Holding,
            ..report
        })
    }

    /// Removes and returns the output that background jobs (`&`) printed while the shell had no
    /// foreground command.
    pub fn take_background_output(&mut self, shell: &str) -> Report {
        let shell_index = self.scene.shell_index(shell);
        let output = shell_index.map(|shell_index| {
            std::mem::take(&mut self.scene.shell_mut(shell_index).background_output)
        });
        output.unwrap_or_default().to_report(Status::Done, None)
    }

    /// Returns whether the shell's last finished command exited the shell, as `exit` does.
    pub fn has_shell_exited(&self, shell: &str) -> bool {
        self.scene.shell(shell).is_some_and(|shell| shell.quit)
    }

    /// Returns the transcript line ID and text of the shell's latest command line, if the shell
    /// rejected it without running any of it.
    pub fn last_rejected_command(&self, shell: &str) -> Option<(u64, &str)> {
        let shell = self.scene.shell(shell)?;
        Some((shell.rejected_line?, &shell.last_command_text))
    }

    /// Returns the error for the first missing program that the shell's latest command line tried
    /// to start, even if the error message was redirected.
    pub fn missing_program(&self, shell: &str) -> Option<&CommandError> {
        self.scene.shell(shell)?.missing_program.as_ref()
    }

    /// Returns how many times this shell has discarded its queued commands because an earlier
    /// command exited the shell or was rejected. A caller with its own command queue must clear
    /// that queue when this number grows.
    pub fn cancellations(&self, shell: &str) -> u64 {
        let shell = self.scene.shell(shell);
        shell.map_or(0, |shell| shell.cancellations)
    }

    /// Returns the ID that the next line in the shell's transcript will get.
    pub fn next_line_number(&self, shell: &str) -> u64 {
        self.scene
            .shell(shell)
            .map_or(0, |shell| shell.transcript.next_id())
    }

    /// Returns the last request of the ticket's command, with its result if that has arrived.
    pub fn last_call(
        &self,
        ticket: &Ticket,
    ) -> Option<(
        &forms::ClientRequest,
        Option<Result<&etcd::api::Response, &etcd::api::Error>>,
    )> {
        let exchanges = self.scene.exchanges.iter_from(&(ticket.run, 0));
        let (_, exchange) = exchanges
            .take_while(|(key, _)| key.0 == ticket.run)
            .last()?;
        let response = match &exchange.response {
            Some(Ok(forms::ClientResponse::Response(response))) => Some(Ok(response)),
            Some(Err(error)) => Some(Err(error)),
            _ => None,
        };
        Some((&exchange.request, response))
    }

    /// Returns the transaction that was answered last.
    pub fn last_transaction(&self) -> Option<(&etcd::api::TxnRequest, &etcd::api::TxnResponse)> {
        use etcd::api::{Request, Response};
        use forms::{ClientRequest, ClientResponse};

        let answered = self.scene.exchanges.values().filter_map(|exchange| {
            match (&exchange.request, &exchange.response) {
                (
                    ClientRequest::Call(Request::Txn(request)),
                    Some(Ok(ClientResponse::Response(Response::Txn(response)))),
                ) => Some((exchange.responded_at, (request, response))),
                _ => None,
            }
        });
        Some(answered.max_by_key(|(time, _)| *time)?.1)
    }

    /// Returns the words of `line` if it runs one program, without a pipe, a substitution or a file.
    pub fn words_of_plain_command(&self, shell: &str, line: &str) -> Option<Vec<Vec<u8>>> {
        use shell::grammar::{Op, Redirect, parse_script};

        let memory = &self.scene.shell(shell)?.memory;
        let code = parse_script(line, &memory.state.aliases).ok()?;
        if !code.is_pipeline() || code.programs.iter().any(|name| memory.has_function(name)) {
            return None;
        }
        let (mut words, mut word) = (Vec::new(), Vec::new());
        for op in code.ops {
            match op {
                Op::Text(text, _) => word.extend(text),
                Op::Value(name, _) => word.extend(memory.get(&name).unwrap_or_default().bytes()),
                Op::NextWord => words.push(std::mem::take(&mut word)),
                Op::BeginWords | Op::Set(..) | Op::Redirect(Redirect::Text(_)) => word.clear(),
                Op::Pipeline(_) | Op::Redirect(_) => return None,
                _ => {}
            }
        }
        Some(words)
    }

    /// Returns the report of the shell's running command, or else of its last finished one.
    pub fn output(&self, shell: &str) -> Option<Report> {
        self.scene
            .shell(shell)
            .and_then(|shell| shell.latest_report())
    }
}

impl Scene {
    /// Truncates the buffered output of foreground commands to the size that a keyframe stores.
    pub(crate) fn truncate_output_for_keyframe(&mut self) {
        for shell in &mut self.shells {
            let is_long = |running: &RunningCommand| running.output.exceeds_keyframe_limit();
            if shell.running.as_ref().is_some_and(is_long)
                && let Some(running) = &mut Arc::make_mut(shell).running
            {
                running.output.trim_for_keyframe();
            }
        }
    }

    pub(crate) fn report(&self, shell: &str, run: u64) -> Option<Report> {
        self.shell(shell).and_then(|shell| shell.report_of(run))
    }
}
