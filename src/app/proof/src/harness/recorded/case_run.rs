//! The `Player` that runs test cases on a simulated session. It uses one shell for foreground
//! commands and one for each background command. It must not depend on the steps of a case or on
//! what the commands do.

use std::collections::BTreeMap;

use super::{
    case::CaseSetup,
    cut_links::{CutLinks, STALLED_MESSAGE_WAIT, START_WAIT_DURING_CUT},
    directive::{GRACEFUL_STOP_TIMEOUT, NodeAction},
    flags::apply_flags,
    player::{BACKGROUND_OUTPUT_WAIT, Line, Outcome, Output, Player, ROOT_USER_FLAG, STEP_TIMEOUT},
};
use ctl::job::Signal;
use etcd::backend::LOG_NAME;
use raft::Role;
use session::{
    Command, Input, LineBudget, LineLimit, REPL_SHELL, Refusal, Report, SCRIPT_SHELL, Session,
    Status, Ticket,
};
use sim::{Config, Fault, LinkFault, ProcessFault, World};
use units::{Micros, NodeId};

/// The name of the shell that runs foreground commands.
const FOREGROUND_SHELL: &str = "case";

/// The name of the shell that runs commands typed interactively between steps.
const INTERACTIVE_SHELL: &str = REPL_SHELL;

/// etcdctl's default endpoint. No server flag changes it.
const DEFAULT_ENDPOINT: Option<&str> = Some("127.0.0.1:2379");

/// The longest wait for a watch to be registered.
const WATCH_REGISTRATION_TIMEOUT: Micros = Micros::from_secs(3);

/// The longest wait for a member to become healthy, or for the members to agree on a leader.
const RECOVERY_TIMEOUT: Micros = Micros::from_secs(40);

/// The time that a program takes to start. By then the previous command's side effects, such as
/// replicating a write to the other members, have finished.
const PROCESS_START_DELAY: Micros = Micros::from_ms(15);

/// A simulated session that runs a test case, with the case's background commands.
pub struct CaseRun {
    session: Session,
    background: BTreeMap<String, BackgroundCommand>,
    /// Whether starting a command includes the startup delay and the wait for a watch to be
    /// registered. False for `@world` scripts, whose timing is exact.
    waits_for_startup: bool,
    /// The name of the shell in which [`Self::run_typed_line`] runs command lines.
    typing_shell: &'static str,
    /// Whether the latest command was killed because it ran for too long.
    timed_out: bool,
}

/// A command that runs in the background: a handle for polling it and, once it has exited, its
/// output and exit code.
struct BackgroundCommand {
    ticket: Ticket,
    final_report: Option<Report>,
}

impl CaseRun {
    /// Boots a cluster with the given setup and makes the first member its leader. With `@world`,
    /// the simulation starts at time zero instead.
    ///
    /// # Errors
    /// Fails if a server flag or `@world` setting is invalid, or the first member cannot become the
    /// leader.
    pub fn new(setup: &CaseSetup) -> Result<Self, String> {
        if let Some(settings) = &setup.world {
            let release = setup.release.name();
            let config = session::script::parse_config(&format!("release={release} {settings}"))?;
            let mut session = Session::new(config);
            session.keep_running_past_limits();
            return Ok(Self {
                session,
                background: BTreeMap::new(),
                waits_for_startup: false,
                typing_shell: INTERACTIVE_SHELL,
                timed_out: false,
            });
        }
        let mut config = if setup.members == 1 {
            Config::default_node()
        } else {
            Config::with_numbered_nodes(setup.members)
        };
        config.flags.release = setup.release;
        if setup.tls {
            config.kubeadm = true;
            config.members[0].client_url = "https://127.0.0.1:2379".to_owned();
        }
        let mut session = Session::with_ready_cluster(apply_flags(config, &setup.flags)?);
        session.keep_running_past_limits();
        let mut case_run = Self {
            session,
            background: BTreeMap::new(),
            waits_for_startup: true,
            typing_shell: INTERACTIVE_SHELL,
            timed_out: false,
        };
        case_run.write_placeholder_data_files(setup.members);
        if setup.tls {
            case_run.write_certificates();
        }
        case_run.move_leader(1)?;
        Ok(case_run)
    }

    /// Creates the members' data and log files in the working directory. They are empty, because
    /// cases only see their names.
    fn write_placeholder_data_files(&mut self, members: usize) {
        for number in 1..=members {
            let name = match members {
                1 => "default".to_owned(),
                _ => format!("node{number}"),
            };
            for file in [
                format!("{name}.etcd/member/snap/db"),
                format!("{name}.etcd/member/wal/0.tmp"),
                format!("{name}.etcd/member/wal/{LOG_NAME}"),
                format!("etcd{number}.log"),
            ] {
                self.write_file(&file, Vec::new());
            }
        }
    }

    /// Writes the TLS certificates to `pki/`, under the same names that were used when the cases
    /// were recorded on real etcd.
    fn write_certificates(&mut self) {
        for (path, text) in etcd::tls::files() {
            let name = match path.split_once('/') {
                Some(("etcd", name)) => name.to_owned(),
                _ if path.starts_with("ca.") => path.replace("ca.", "other."),
                _ => path.replace("apiserver-kubelet-client", "foreign"),
            };
            self.write_file(&format!("pki/{name}"), text.into_bytes());
        }
    }

    /// Runs typed lines in a non-interactive shell from now on.
    pub const fn use_script_shell(&mut self) {
        self.typing_shell = SCRIPT_SHELL;
    }

    /// Whether the latest command was killed because it ran for too long.
    pub const fn has_timed_out(&self) -> bool {
        self.timed_out
    }

    /// Returns the simulated session.
    pub const fn session(&self) -> &Session {
        &self.session
    }

    fn world(&self) -> &World {
        self.session.world()
    }

    /// Advances time to the next event, but no further than `to`, and polls the background
    /// commands.
    fn advance_to_next_event(&mut self, to: Micros) {
        let next = self.session.next_event_time().map_or(to, |at| at.min(to));
        let span = next.since(self.session.now());
        self.session.advance(span);
        let names: Vec<String> = self.background.keys().cloned().collect();
        for name in names {
            self.poll_background(&name);
        }
    }

    /// Polls a background command. If it has exited, saves its report and closes its shell.
    fn poll_background(&mut self, name: &str) {
        let Some(background) = self.background.get_mut(name) else {
            return;
        };
        if background.final_report.is_some() {
            return;
        }
        let report = self.session.exec_poll(&background.ticket);
        if report.exit.is_some() {
            background.final_report = Some(report);
            // The shell has no more output, and the number of shells is limited.
            self.apply_ignoring_error(Input::CloseShell {
                name: name.to_owned(),
            });
        }
    }

    /// Applies an action and ignores any error. The player's actions are normally valid, and an
    /// invalid one has no effect.
    fn apply_ignoring_error(&mut self, input: Input) {
        self.session.apply_input(input).ok();
    }

    /// Advances time until `done` returns true or `timeout` has elapsed. Returns whether `done`
    /// returned true.
    fn advance_until(&mut self, timeout: Micros, mut done: impl FnMut(&mut Self) -> bool) -> bool {
        let end = self.session.now() + timeout;
        loop {
            if done(self) {
                return true;
            }
            if self.session.now() >= end {
                return false;
            }
            self.advance_to_next_event(end);
        }
    }

    fn submit(
        &mut self,
        shell: &str,
        line: &Line,
        stdin: Option<Vec<u8>>,
    ) -> Result<Ticket, Refusal> {
        let is_simulator_command = |arg: &Vec<u8>| arg == b"sim" || arg == b"goreman";
        if line
            .words
            .first()
            .is_some_and(|arg| !is_simulator_command(arg))
        {
            let command = Command {
                text: line.text.clone(),
                words: line.words.clone(),
                environment: line.environment.clone(),
                stdin,
            };
            self.session.exec_command(shell, command, DEFAULT_ENDPOINT)
        } else {
            self.session.exec(shell, &line.text, DEFAULT_ENDPOINT)
        }
    }

    /// Runs a command line in the interactive or script shell, with full shell syntax, and waits
    /// for it to exit or to use up its [`LineBudget`].
    ///
    /// # Errors
    /// Fails if the text is not one complete command.
    pub(super) fn run_typed_line(&mut self, text: &str) -> Result<Outcome, Refusal> {
        let ticket = self
            .session
            .exec(self.typing_shell, text, DEFAULT_ENDPOINT)?;
        let (shell, mut budget) = (self.typing_shell, LineBudget::new(&self.session, &ticket));
        let limit = loop {
            if self.session.is_reading_input(shell) {
                self.apply_ignoring_error(Input::EndOfInput {
                    shell: shell.to_owned(),
                });
            }
            match budget.check(&self.session, &ticket) {
                Ok(true) => self.advance_to_next_event(budget.next_check(&self.session)),
                done => break done.err(),
            }
        };
        let mut report = self.session.exec_poll(&ticket);
        if let Some(limit) = limit.filter(|limit| *limit != LineLimit::EndlessWait) {
            report
                .stderr
                .extend(format!("etcdscope: the line {limit}\n").bytes());
        }
        Ok(self.kill_unless_done(shell, report))
    }

    /// Returns whether the last typed command exited the shell, as `exit` does.
    pub(super) fn has_quit(&self) -> bool {
        self.session.has_shell_exited(self.typing_shell)
    }

    /// Returns whether the last typed command could not be parsed.
    pub(super) fn has_parse_error(&self) -> bool {
        self.session
            .last_rejected_command(self.typing_shell)
            .is_some()
    }

    /// Returns the environment variables of the shell that runs typed commands.
    pub(super) fn environment(&self) -> BTreeMap<String, String> {
        self.session
            .environment(self.typing_shell)
            .into_iter()
            .collect()
    }

    /// Advances time until a command exits, and kills it after [`STEP_TIMEOUT`]. If the command
    /// reads input, it gets end-of-file.
    fn wait_for_exit(&mut self, shell: &str, ticket: &Ticket) -> Outcome {
        let mut report = Report::default();
        self.advance_until(STEP_TIMEOUT, |case_run| {
            report = case_run.session.exec_poll(ticket);
            if report.status == Status::Reading {
                let shell = shell.to_owned();
                case_run.apply_ignoring_error(Input::EndOfInput { shell });
            }
            report.exit.is_some()
        });
        self.kill_unless_done(shell, report)
    }

    /// Returns the outcome of a command, and kills the command if its report has no exit code.
    fn kill_unless_done(&mut self, shell: &str, mut report: Report) -> Outcome {
        self.timed_out = report.exit.is_none();
        if self.timed_out {
            report.stderr.extend_from_slice(b"[step timed out]\n");
            let (shell, signal) = (shell.to_owned(), Signal::Kill);
            self.apply_ignoring_error(Input::Signal { shell, signal });
        }
        let exit = report.exit.unwrap_or(124);
        let output = output_from_report(report);
        Outcome { output, exit }
    }

    /// Returns the total number of watchers on all running members.
    fn watcher_count(&self) -> usize {
        let servers = self.world().nodes().filter_map(|node| node.server());
        servers.map(|server| server.hub().len()).sum()
    }

    fn cut_links(&self) -> CutLinks {
        let links = self.world().links();
        links
            .filter(|(_, _, link)| link.cut_since.is_some())
            .map(|(from, to, _)| (from, to))
            .collect()
    }

    /// Returns the indexes of the running members.
    fn running_members(&self) -> Vec<usize> {
        let nodes = self.world().nodes().enumerate();
        nodes
            .filter_map(|(index, node)| node.server().map(|_| index))
            .collect()
    }

    /// Returns the running leader that the running members agree on, if there is one. Members that
    /// are cut off from it don't count.
    fn agreed_leader(&self) -> Option<NodeId> {
        let (cuts, running) = (self.cut_links(), self.running_members());
        let size = self.world().nodes().count();
        let raft = |index: usize| Some(self.world().node(index)?.server()?.raft());
        running.iter().find_map(|&index| {
            let leader = raft(index).filter(|raft| raft.role() == Role::Leader)?.id();
            let agrees = |member| raft(member).is_some_and(|raft| raft.leader() == leader);
            let supporters = cuts.supporters(index, &running, size)?;
            supporters.into_iter().all(agrees).then_some(leader)
        })
    }

    /// Returns whether a member (numbered from 1) knows a leader and has applied every committed
    /// entry.
    fn is_healthy(&self, member: usize) -> bool {
        let server = self.world().node(member - 1).and_then(|node| node.server());
        let committed = self.world().nodes().filter_map(|node| node.server());
        let committed = committed
            .map(|server| server.raft().log().committed())
            .max();
        server.is_some_and(|server| {
            server.raft().leader() != NodeId::NONE
                && Some(server.state().consistent_index()) >= committed
        })
    }
}

fn output_from_report(report: Report) -> Output {
    let order = report.output_chunks().into_iter();
    let order = order
        .map(|(stream, text)| (stream, text.to_vec()))
        .collect();
    Output {
        stdout: report.stdout,
        stderr: report.stderr,
        order,
    }
}

impl Player for CaseRun {
    fn run(&mut self, line: &Line) -> Outcome {
        if self.waits_for_startup {
            self.advance(PROCESS_START_DELAY);
        }
        let ticket = match self.submit(FOREGROUND_SHELL, line, Some(line.stdin.clone())) {
            Ok(ticket) => ticket,
            Err(error) => {
                let stderr = format!("{error}\n").into_bytes();
                return Outcome {
                    output: Output {
                        stderr,
                        ..Output::default()
                    },
                    exit: 1,
                };
            }
        };
        let mut outcome = self.wait_for_exit(FOREGROUND_SHELL, &ticket);
        if line.words.is_empty() {
            self.advance(BACKGROUND_OUTPUT_WAIT);
            let late = output_from_report(self.session.take_background_output(FOREGROUND_SHELL));
            outcome.output.stdout.extend(late.stdout);
            outcome.output.stderr.extend(late.stderr);
            outcome.output.order.extend(late.order);
        }
        outcome
    }

    fn start(&mut self, name: &str, line: &Line) {
        if self.waits_for_startup {
            self.advance(PROCESS_START_DELAY);
        }
        let before = self.watcher_count();
        let Ok(ticket) = self.submit(name, line, None) else {
            return;
        };
        self.background.insert(
            name.to_owned(),
            BackgroundCommand {
                ticket,
                final_report: None,
            },
        );
        if !line.stdin.is_empty() {
            let text = String::from_utf8_lossy(&line.stdin).into_owned();
            self.apply_ignoring_error(Input::Stdin {
                shell: name.to_owned(),
                text,
            });
        }
        self.poll_background(name);
        let watches = line.words.iter().take(4).any(|arg| arg == b"watch")
            || (line.words.is_empty() && line.text.contains("watch"));
        if self.waits_for_startup && watches {
            self.advance_until(WATCH_REGISTRATION_TIMEOUT, |case_run| {
                case_run.watcher_count() > before || case_run.finished(name).is_some()
            });
        }
    }

    fn output(&self, name: &str) -> Output {
        let ended = self
            .background
            .get(name)
            .and_then(|background| background.final_report.clone());
        let report = ended
            .or_else(|| self.session.output(name))
            .unwrap_or_default();
        output_from_report(report)
    }

    fn finished(&self, name: &str) -> Option<i32> {
        self.background.get(name)?.final_report.as_ref()?.exit
    }

    fn send_line(&mut self, name: &str, line: &str) {
        let before = self.watcher_count();
        let (shell, text) = (name.to_owned(), format!("{line}\n"));
        self.apply_ignoring_error(Input::Stdin { shell, text });
        self.poll_background(name);
        if line.starts_with("watch") {
            self.advance_until(WATCH_REGISTRATION_TIMEOUT, |case_run| {
                case_run.watcher_count() > before || case_run.finished(name).is_some()
            });
        }
    }

    fn end_input(&mut self, name: &str) {
        self.apply_ignoring_error(Input::EndOfInput {
            shell: name.to_owned(),
        });
        self.poll_background(name);
    }

    fn signal(&mut self, name: &str, signal: Signal) {
        self.apply_ignoring_error(Input::Signal {
            shell: name.to_owned(),
            signal,
        });
        self.poll_background(name);
    }

    fn write_file(&mut self, name: &str, bytes: Vec<u8>) {
        let (path, bytes) = (name.to_owned(), bytes.into());
        self.apply_ignoring_error(Input::File { path, bytes });
    }

    fn read_file(&self, name: &str) -> Option<Vec<u8>> {
        let file = self.session.files().read(name.as_bytes());
        file.ok().map(|bytes| bytes.to_vec())
    }

    fn advance(&mut self, span: Micros) {
        let to = self.session.now() + span;
        while self.session.now() < to {
            self.advance_to_next_event(to);
        }
    }

    fn node(&mut self, member: usize, action: NodeAction) {
        let member_index = member - 1;
        // A signal is sent by a program too, so the startup delay applies.
        self.advance(PROCESS_START_DELAY);
        let process = |what| Input::Fault(Fault::Process(member_index, what));
        match action {
            NodeAction::Kill => self.apply_ignoring_error(process(ProcessFault::Kill)),
            NodeAction::Stop => {
                self.apply_ignoring_error(process(ProcessFault::Stop));
                self.advance_until(GRACEFUL_STOP_TIMEOUT, |case_run| {
                    !case_run.world().is_stopping(member_index)
                });
            }
            NodeAction::Pause => self.apply_ignoring_error(process(ProcessFault::Freeze)),
            NodeAction::Resume => self.apply_ignoring_error(process(ProcessFault::Thaw)),
            NodeAction::Start => {
                self.apply_ignoring_error(process(ProcessFault::Restart));
                if self.cut_links().affects(member_index) {
                    self.advance(START_WAIT_DURING_CUT);
                } else {
                    self.advance_until(RECOVERY_TIMEOUT, |case_run| case_run.is_healthy(member));
                }
            }
            NodeAction::Alone => {
                self.apply_ignoring_error(process(ProcessFault::ForceNewCluster));
                self.advance_until(RECOVERY_TIMEOUT, |case_run| case_run.is_healthy(member));
            }
        }
    }

    /// Transfers leadership with `etcdctl move-leader`, as was done when the cases were recorded on
    /// real etcd. Does nothing if the member is already the leader.
    fn move_leader(&mut self, member: usize) -> Result<(), String> {
        self.await_leader()?;
        let no_member = || format!("there is no member {member}");
        let target = *self.member_ids().get(member - 1).ok_or_else(no_member)?;
        let leader = self.agreed_leader();
        if leader == Some(NodeId(target)) {
            return Ok(());
        }
        // During a partition, a deposed leader may still claim to lead.
        let is_partitioned = !self.cut_links().is_empty();
        let members = self.world().config().members.iter();
        let endpoints: Vec<&str> = members
            .zip(self.member_ids())
            .filter(|(_, id)| !is_partitioned || leader == Some(NodeId(*id)))
            .map(|(member, _)| member.client_url.as_str())
            .collect();
        let endpoints = format!("--endpoints={}", endpoints.join(","));
        let id = format!("{target:x}");
        let run_args = |case_run: &mut Self, args: &[&str]| {
            case_run.run(&Line {
                text: args.join(" "),
                words: args.iter().map(|arg| arg.as_bytes().to_vec()).collect(),
                ..Line::default()
            })
        };
        let args = ["etcdctl", &endpoints, "move-leader", &id, ROOT_USER_FLAG];
        let mut outcome = run_args(self, &args[..4]);
        if outcome.exit != 0 {
            outcome = run_args(self, &args);
        }
        let moved = outcome.exit == 0
            && self.advance_until(RECOVERY_TIMEOUT, |case_run| {
                case_run.agreed_leader() == Some(NodeId(target))
            });
        moved
            .then_some(())
            .ok_or_else(|| String::from_utf8_lossy(&outcome.output.stderr).into_owned())
    }

    fn await_leader(&mut self) -> Result<(), String> {
        let agreed = self.advance_until(RECOVERY_TIMEOUT, |case_run| {
            case_run.agreed_leader().is_some()
        });
        agreed
            .then_some(())
            .ok_or_else(|| "the live members do not agree on a leader".to_owned())
    }

    fn set_links(&mut self, directions: &[(usize, usize)], is_cut: bool) -> Result<(), String> {
        // A firewall is changed by a program too, so the startup delay applies.
        self.advance(PROCESS_START_DELAY);
        let what = if is_cut {
            LinkFault::Cut
        } else {
            LinkFault::Heal
        };
        for (from, to) in directions {
            let (from, to) = (from - 1, to - 1);
            let fault = Input::Fault(Fault::Link { from, to, what });
            self.session
                .apply_input(fault)
                .map_err(|error| error.to_string())?;
        }
        Ok(())
    }

    fn await_rejoin(&mut self) -> Result<(), String> {
        self.advance(STALLED_MESSAGE_WAIT);
        let rejoined = self.advance_until(RECOVERY_TIMEOUT, |case_run| {
            let mut running = case_run.running_members().into_iter();
            case_run.agreed_leader().is_some()
                && running.all(|index| case_run.is_healthy(index + 1))
        });
        rejoined
            .then_some(())
            .ok_or_else(|| "the live members did not catch up with a leader".to_owned())
    }

    fn member_ids(&self) -> Vec<u64> {
        self.world()
            .nodes()
            .map(|node| node.identity().id.0)
            .collect()
    }

    fn cluster_id(&self) -> u64 {
        self.world()
            .nodes()
            .next()
            .map_or(0, |node| node.identity().cluster)
    }
}
