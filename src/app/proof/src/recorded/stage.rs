//! The stage that cases are played on: a session, with one shell for what is waited for and one
//! for each background command. It must not know cases, nor what the commands mean.

use std::collections::BTreeMap;

use super::{
    case::Shape,
    directive::{NodeAction, STOPPING},
    flags::set_flag,
    player::{Line, Outcome, Output, PATIENCE, Player, ROOT, SETTLING},
};
use crate::script::config;
use ctl::job::Signal;
use etcd::backend::LOG_NAME;
use raft::Role;
use session::{Action, Command, Refusal, Report, SCRIPT_SHELL, Session, Status, Ticket};
use sim::{Config, Fault, ProcessFault, World};
use units::{Micros, NodeId, Release};

/// The shell of the commands that are waited for.
const FRONT: &str = "case";

/// The shell of whoever types between the steps.
const PERSON: &str = "typed";

/// etcdctl's own default, which no server flag changes.
const ENDPOINT: Option<&str> = Some("127.0.0.1:2379");

/// How long a watch may take to be registered.
const REGISTRATION: Micros = Micros::from_secs(3);

/// How long members may take to become healthy or to agree on a leader.
const HEALING: Micros = Micros::from_secs(40);

/// How long a program takes until it does anything. What the last one set off elsewhere, such as a
/// write on its way to the other members, is over by then.
const LAUNCH: Micros = Micros::from_ms(15);

/// A session and its background commands.
pub struct CaseRun {
    session: Session,
    background: BTreeMap<String, Background>,
    /// Whether a watch is waited for until it is registered. Not where every moment is prescribed.
    patient: bool,
    /// The shell that [`Self::type_line`] uses.
    typing_shell: &'static str,
    /// Whether the latest command was killed because it ran longer than [`PATIENCE`].
    timed_out: bool,
}

/// A background command: the right to its report, and the report once it ended.
struct Background {
    ticket: Ticket,
    ended: Option<Report>,
}

impl CaseRun {
    /// A cluster of this shape, booted and led by its first member.
    ///
    /// # Errors
    /// A server flag that is not known here.
    pub fn new(shape: &Shape) -> Result<Self, String> {
        if let Some(words) = &shape.world {
            let mut config = config(words)?;
            if config.flags.release == Release::Unnamed {
                config.flags.release = shape.release;
            }
            let session = Session::new(config);
            return Ok(Self {
                session,
                background: BTreeMap::new(),
                patient: false,
                typing_shell: PERSON,
                timed_out: false,
            });
        }
        let mut config = if shape.members == 1 {
            Config::default_node()
        } else {
            Config::nodes(shape.members)
        };
        config.flags.release = shape.release;
        if shape.tls {
            config.kubeadm = true;
            config.members[0].client_url = "https://127.0.0.1:2379".to_owned();
        }
        for flag in &shape.flags {
            set_flag(&mut config, flag)?;
        }
        let session = Session::ready(config);
        let mut stage = Self {
            session,
            background: BTreeMap::new(),
            patient: true,
            typing_shell: PERSON,
            timed_out: false,
        };
        stage.write_data(shape.members);
        if shape.tls {
            stage.write_certificates();
        }
        stage.move_leader(1)?;
        Ok(stage)
    }

    /// What a case finds in its working folder: the members' data and their logs, of which here
    /// only the names are there.
    fn write_data(&mut self, members: usize) {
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

    /// The certificates that the recorder makes, by the names that it gives them.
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

    /// Whether the latest command was killed because it ran longer than [`PATIENCE`].
    pub const fn has_timed_out(&self) -> bool {
        self.timed_out
    }

    /// The session, to look at.
    pub const fn session(&self) -> &Session {
        &self.session
    }

    fn world(&self) -> &World {
        self.session.world()
    }

    /// Moves time to the next event and no further than `to`.
    fn pass(&mut self, to: Micros) {
        let next = self.session.next().map_or(to, |at| at.min(to));
        let span = next.since(self.session.now());
        self.act(Action::Advance(span));
        let names: Vec<String> = self.background.keys().cloned().collect();
        for name in names {
            self.look_at(&name);
        }
    }

    /// Keeps the report of a background command that ended.
    fn look_at(&mut self, name: &str) {
        let Some(background) = self.background.get_mut(name) else {
            return;
        };
        if background.ended.is_some() {
            return;
        }
        let report = self.session.exec_poll(&background.ticket);
        if report.exit.is_some() {
            background.ended = Some(report);
            // Its shell has nothing left to tell, and there are only so many.
            self.act(Action::CloseShell {
                name: name.to_owned(),
            });
        }
    }

    /// Acts of this player make sense when they are made; one that does not has no effect.
    fn act(&mut self, action: Action) {
        self.session.apply(action).ok();
    }

    /// Lets time pass until `done` or until `patience` ends; whether it was done.
    fn until(&mut self, patience: Micros, mut done: impl FnMut(&mut Self) -> bool) -> bool {
        let end = self.session.now() + patience;
        loop {
            if done(self) {
                return true;
            }
            if self.session.now() >= end {
                return false;
            }
            self.pass(end);
        }
    }

    fn submit(
        &mut self,
        shell: &str,
        line: &Line,
        stdin: Option<Vec<u8>>,
    ) -> Result<Ticket, Refusal> {
        let world = |word: &Vec<u8>| word == b"sim" || word == b"goreman";
        if line.words.first().is_some_and(|word| !world(word)) {
            let command = Command {
                text: line.text.clone(),
                words: line.words.clone(),
                environment: line.environment.clone(),
                stdin,
            };
            self.session.exec_command(shell, command, ENDPOINT)
        } else {
            self.session.exec(shell, &line.text, ENDPOINT)
        }
    }

    /// Types a line into a shell with all that shells have here.
    ///
    /// # Errors
    /// The line is not whole.
    pub(super) fn type_line(&mut self, text: &str) -> Result<Outcome, Refusal> {
        let ticket = self.session.exec(self.typing_shell, text, ENDPOINT)?;
        Ok(self.await_end(self.typing_shell, &ticket))
    }

    /// Whether the line typed last left the shell, as `exit` does.
    pub(super) fn has_quit(&self) -> bool {
        self.session.has_quit(self.typing_shell)
    }

    /// Whether it could not be read.
    pub(super) fn has_refused(&self) -> bool {
        self.session.refused(self.typing_shell).is_some()
    }

    /// What programs see that are started there, by name.
    pub(super) fn environment(&self) -> BTreeMap<String, String> {
        self.session
            .environment(self.typing_shell)
            .into_iter()
            .collect()
    }

    /// Lets time pass until a command has ended, [`PATIENCE`] at most; nothing is typed for it.
    fn await_end(&mut self, shell: &str, ticket: &Ticket) -> Outcome {
        let mut report = Report::default();
        let done = self.until(PATIENCE, |stage| {
            report = stage.session.exec_poll(ticket);
            if report.status == Status::Reading {
                let shell = shell.to_owned();
                stage.act(Action::EndOfInput { shell });
            }
            report.exit.is_some()
        });
        self.timed_out = !done;
        if !done {
            report.stderr.extend_from_slice(b"[step timed out]\n");
            let (shell, signal) = (shell.to_owned(), Signal::Kill);
            self.act(Action::Signal { shell, signal });
        }
        let exit = report.exit.unwrap_or(124);
        let output = printed(report);
        Outcome { output, exit }
    }

    /// Watchers that the members serve, all told.
    fn watchers(&self) -> usize {
        let servers = self.world().nodes().filter_map(|node| node.server());
        servers.map(|server| server.hub().len()).sum()
    }

    /// The live member that all live members take for their leader.
    fn leader(&self) -> Option<NodeId> {
        let mut servers = self.world().nodes().filter_map(|node| node.server());
        let leader = servers.next()?.raft().leader();
        let agrees = servers.all(|server| server.raft().leader() == leader);
        let leads = self
            .world()
            .nodes()
            .filter_map(|node| node.server())
            .any(|server| server.raft().id() == leader && server.raft().role() == Role::Leader);
        (agrees && leads).then_some(leader)
    }

    /// Whether a member knows a leader and has applied all that is committed.
    fn healthy(&self, member: usize) -> bool {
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

fn printed(report: Report) -> Output {
    let order = report.in_order().into_iter();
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
        if self.patient {
            self.advance(LAUNCH);
        }
        let ticket = match self.submit(FRONT, line, Some(line.stdin.clone())) {
            Ok(ticket) => ticket,
            Err(refusal) => {
                let stderr = format!("{refusal}\n").into_bytes();
                return Outcome {
                    output: Output {
                        stderr,
                        ..Output::default()
                    },
                    exit: 1,
                };
            }
        };
        let mut outcome = self.await_end(FRONT, &ticket);
        if line.words.is_empty() {
            self.advance(SETTLING);
            let late = printed(self.session.take_loose(FRONT));
            outcome.output.stdout.extend(late.stdout);
            outcome.output.stderr.extend(late.stderr);
            outcome.output.order.extend(late.order);
        }
        outcome
    }

    fn start(&mut self, name: &str, line: &Line) {
        if self.patient {
            self.advance(LAUNCH);
        }
        let before = self.watchers();
        let Ok(ticket) = self.submit(name, line, None) else {
            return;
        };
        self.background.insert(
            name.to_owned(),
            Background {
                ticket,
                ended: None,
            },
        );
        if !line.stdin.is_empty() {
            let text = String::from_utf8_lossy(&line.stdin).into_owned();
            self.act(Action::Input {
                shell: name.to_owned(),
                text,
            });
        }
        self.look_at(name);
        let watches = line.words.iter().take(4).any(|word| word == b"watch")
            || (line.words.is_empty() && line.text.contains("watch"));
        if self.patient && watches {
            self.until(REGISTRATION, |stage| {
                stage.watchers() > before || stage.finished(name).is_some()
            });
        }
    }

    fn output(&self, name: &str) -> Output {
        let ended = self
            .background
            .get(name)
            .and_then(|background| background.ended.clone());
        let report = ended
            .or_else(|| self.session.output(name))
            .unwrap_or_default();
        printed(report)
    }

    fn finished(&self, name: &str) -> Option<i32> {
        self.background.get(name)?.ended.as_ref()?.exit
    }

    fn send_line(&mut self, name: &str, line: &str) {
        let before = self.watchers();
        let (shell, text) = (name.to_owned(), format!("{line}\n"));
        self.act(Action::Input { shell, text });
        self.look_at(name);
        if line.starts_with("watch") {
            self.until(REGISTRATION, |stage| {
                stage.watchers() > before || stage.finished(name).is_some()
            });
        }
    }

    fn end_input(&mut self, name: &str) {
        self.act(Action::EndOfInput {
            shell: name.to_owned(),
        });
        self.look_at(name);
    }

    fn signal(&mut self, name: &str, signal: Signal) {
        self.act(Action::Signal {
            shell: name.to_owned(),
            signal,
        });
        self.look_at(name);
    }

    fn write_file(&mut self, name: &str, bytes: Vec<u8>) {
        let (path, bytes) = (name.to_owned(), bytes.into());
        self.act(Action::File { path, bytes });
    }

    fn read_file(&self, name: &str) -> Option<Vec<u8>> {
        let file = self.session.files().read(name.as_bytes());
        file.ok().map(|bytes| bytes.to_vec())
    }

    fn advance(&mut self, span: Micros) {
        let to = self.session.now() + span;
        while self.session.now() < to {
            self.pass(to);
        }
    }

    fn node(&mut self, member: usize, action: NodeAction) {
        let place = member - 1;
        // A signal comes from a program, too.
        self.advance(LAUNCH);
        let process = |what| Action::Fault(Fault::Process(place, what));
        match action {
            NodeAction::Kill => self.act(process(ProcessFault::Kill)),
            NodeAction::Stop => {
                self.act(process(ProcessFault::Stop));
                self.until(STOPPING, |stage| !stage.world().is_stopping(place));
            }
            NodeAction::Pause => self.act(process(ProcessFault::Freeze)),
            NodeAction::Resume => self.act(process(ProcessFault::Thaw)),
            NodeAction::Start => {
                self.act(process(ProcessFault::Restart));
                self.until(HEALING, |stage| stage.healthy(member));
            }
            NodeAction::Alone => {
                self.act(process(ProcessFault::ForceNewCluster));
                self.until(HEALING, |stage| stage.healthy(member));
            }
        }
    }

    /// As the recorder did it: by a command, if another member leads.
    fn move_leader(&mut self, member: usize) -> Result<(), String> {
        self.await_leader()?;
        let no_member = || format!("there is no member {member}");
        let wanted = *self.member_ids().get(member - 1).ok_or_else(no_member)?;
        if self.leader().map(|leader| leader.0) == Some(wanted) {
            return Ok(());
        }
        let members = &self.world().config().members;
        let endpoints: Vec<&str> = members
            .iter()
            .map(|member| member.client_url.as_str())
            .collect();
        let endpoints = format!("--endpoints={}", endpoints.join(","));
        let id = format!("{wanted:x}");
        let moves = |stage: &mut Self, words: &[&str]| {
            stage.run(&Line {
                text: words.join(" "),
                words: words.iter().map(|word| word.as_bytes().to_vec()).collect(),
                ..Line::default()
            })
        };
        let words = ["etcdctl", &endpoints, "move-leader", &id, ROOT];
        let mut outcome = moves(self, &words[..4]);
        if outcome.exit != 0 {
            outcome = moves(self, &words);
        }
        let moved = outcome.exit == 0
            && self.until(HEALING, |stage| stage.leader() == Some(NodeId(wanted)));
        moved
            .then_some(())
            .ok_or_else(|| String::from_utf8_lossy(&outcome.output.stderr).into_owned())
    }

    fn await_leader(&mut self) -> Result<(), String> {
        let agreed = self.until(HEALING, |stage| stage.leader().is_some());
        agreed
            .then_some(())
            .ok_or_else(|| "the live members do not agree on a leader".to_owned())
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
