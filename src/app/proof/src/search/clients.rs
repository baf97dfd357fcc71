//! The fuzzer's clients. Each command runs in a shell as it would in the terminal, and its
//! responses are recorded and checked. This module must not depend on which faults were injected.

use std::collections::{BTreeMap, VecDeque};

use super::{
    action::ClientRequest,
    history::{ClientHistory, PendingCall},
    plan::DEFAULT_TIMEOUT,
};
use crate::{
    checkers::{CheckResult, WatchChecker},
    linearizability,
};
use ctl::job::{Effect, Event, Launch};
use etcd::{
    api::{Request, StreamRequest, StreamResponse},
    store::Store,
};
use session::notice_to_event;
use shell::{Job, grammar};
use sim::{Notice, Owner, World};
use units::{Files, Micros};

/// The maximum number of shells that the fuzzer's clients use. It is below the web app's limit, so
/// that any counterexample can be opened there.
const MAX_SHELLS: usize = 48;

/// The maximum number of concurrent commands that run until interrupted, such as watches and
/// keep-alives.
const MAX_LONG_RUNNING_COMMANDS: usize = 20;

#[derive(Debug, Default)]
struct Shell {
    current_owner: Option<Owner>,
    queued: VecDeque<(String, bool)>,
}

/// A client command that is currently running.
#[derive(Debug)]
struct RunningCommand {
    shell: usize,
    /// The etcdctl job and its unread input, or `None` if the command is sent directly as a single
    /// API request.
    program: Option<(Box<Job>, VecDeque<Event>)>,
    started_at: Micros,
    is_long_running: bool,
    must_succeed: bool,
    calls: Vec<(u32, PendingCall)>,
}

/// All clients of one simulation, with their running commands and their history.
#[derive(Debug, Default)]
pub(super) struct Clients {
    last_owner: u64,
    /// The number of command lines so far. As in a session, it is part of each command's seed.
    submitted_lines: u64,
    shells: Vec<Shell>,
    running: BTreeMap<Owner, RunningCommand>,
    watches: BTreeMap<(Owner, u32), WatchChecker>,
    client_history: ClientHistory,
    files: Files,
    /// Whether a client has requested a leadership transfer since the flag was last taken.
    transfer_requested: bool,
}

impl Clients {
    /// Sends a request from a free shell through the given members. Returns the shell's index and
    /// the equivalent command line. Returns `None` if a limit on shells or long-running commands is
    /// reached, or the request refers to something that does not exist.
    pub(super) fn send_request(
        &mut self,
        world: &mut World,
        client_request: &ClientRequest,
        members: &[usize],
        timeout: Micros,
        must_succeed: bool,
    ) -> Option<(usize, String)> {
        let shell = self.find_or_open_idle_shell()?;
        let is_long_running = matches!(
            client_request,
            ClientRequest::Watch { .. }
                | ClientRequest::WatchAhead { .. }
                | ClientRequest::KeepAlive { .. }
        );
        if is_long_running
            && self
                .running
                .values()
                .filter(|command| command.is_long_running)
                .count()
                >= MAX_LONG_RUNNING_COMMANDS
        {
            return None;
        }
        let args = client_request.etcdctl_args(&self.client_history.known, world)?;
        let endpoints = member_endpoints(world, members)?;
        let line = format_command_line(&endpoints, members, timeout, is_long_running, &args);
        self.submitted_lines += 1;
        match client_request.to_api_request(&self.client_history.known) {
            Some(request) => {
                let owner = self.register_command((shell, world.now()), None, must_succeed);
                let seed = session::command_seed(world, self.submitted_lines);
                let endpoints = ctl::shuffle_endpoints(endpoints, seed);
                self.send_call(world, (owner, 1), endpoints, request, timeout);
            }
            None => self.launch_etcdctl(world, shell, &line, must_succeed),
        }
        if let Some(running) = self.running.get_mut(&Owner(self.last_owner)) {
            running.is_long_running = is_long_running;
        }
        Some((shell, line))
    }

    /// Queues a command line in a shell. It starts as soon as that shell is idle.
    pub(super) fn queue_command_line(
        &mut self,
        world: &mut World,
        shell: usize,
        text: &str,
        must_succeed: bool,
    ) {
        while self.shells.len() <= shell {
            self.shells.push(Shell::default());
        }
        self.submitted_lines += 1;
        self.shells[shell]
            .queued
            .push_back((text.to_owned(), must_succeed));
        self.start_queued_commands(world, shell);
    }

    fn start_queued_commands(&mut self, world: &mut World, shell: usize) {
        while self.shells[shell].current_owner.is_none() {
            let Some((text, must_succeed)) = self.shells[shell].queued.pop_front() else {
                return;
            };
            self.launch_etcdctl(world, shell, &text, must_succeed);
        }
    }

    fn find_or_open_idle_shell(&mut self) -> Option<usize> {
        let free = |shell: &Shell| shell.current_owner.is_none() && shell.queued.is_empty();
        if let Some(shell) = self.shells.iter().position(free) {
            return Some(shell);
        }
        if self.shells.len() == MAX_SHELLS {
            return None;
        }
        self.shells.push(Shell::default());
        Some(self.shells.len() - 1)
    }

    fn register_command(
        &mut self,
        (shell, started_at): (usize, Micros),
        program: Option<(Box<Job>, VecDeque<Event>)>,
        must_succeed: bool,
    ) -> Owner {
        self.last_owner += 1;
        let owner = Owner(self.last_owner);
        self.shells[shell].current_owner = Some(owner);
        let running = RunningCommand {
            shell,
            program,
            started_at,
            is_long_running: false,
            must_succeed,
            calls: Vec::new(),
        };
        self.running.insert(owner, running);
        owner
    }

    /// Starts etcdctl with the arguments and here-document in `text`.
    fn launch_etcdctl(&mut self, world: &mut World, shell: usize, text: &str, must_succeed: bool) {
        let (line, stdin) = split_here_document(text);
        let first = world.config().members.first();
        let endpoint = first.map_or_else(String::new, |config| {
            sim::normalized_host_port(&config.client_url)
        });
        let launch = Launch {
            words: grammar::split_simple_command(line, |_| None).unwrap_or_default(),
            environment: Vec::new(),
            default_endpoint: endpoint,
            single_endpoint: None,
            release: world.config().flags.release,
            terminal: false,
            piped: false,
            unix: world.config().unix + world.now(),
            began: world.config().unix,
            input_size: None,
            chance: session::command_seed(world, self.submitted_lines),
            shell: false,
        };
        let (job, effects) = shell::start_job(launch, &mut self.files);
        let owner = self.register_command(
            (shell, world.now()),
            Some((Box::new(job), stdin)),
            must_succeed,
        );
        self.apply_effects(world, owner, effects);
    }

    fn send_call(
        &mut self,
        world: &mut World,
        (owner, number): (Owner, u32),
        endpoints: Vec<String>,
        request: Request,
        timeout: Micros,
    ) {
        let Some(running) = self.running.get_mut(&owner) else {
            return;
        };
        self.transfer_requested |= matches!(request, Request::MoveLeader(_));
        let must_succeed = running.must_succeed;
        let open_call =
            self.client_history
                .record_request(owner.0, request.clone(), must_succeed, world.now());
        running.calls.push((number, open_call));
        let caller = self.caller(world, owner);
        world.start_call_as((owner, number), endpoints, request, timeout, caller);
    }

    fn caller(&self, world: &World, owner: Owner) -> sim::Caller {
        let running = self.running.get(&owner);
        sim::Caller {
            is_starting: running.is_some_and(|running| running.started_at == world.now()),
            ..sim::Caller::default()
        }
    }

    /// Takes the responses, stream messages and other notifications that the simulation has for
    /// clients, checks them, and passes each to the command that is waiting for it.
    ///
    /// # Errors
    /// Returns a violation if a response or watch event breaks an invariant.
    pub(super) fn process_notices(&mut self, world: &mut World) -> CheckResult {
        for notice in world.take_notices() {
            let owner = notice.owner();
            let Some(running) = self.running.get_mut(&owner) else {
                continue;
            };
            if let Notice::Response { call, result, .. } = &notice
                && let Some(at) = running.calls.iter().position(|(known, _)| known == call)
            {
                let (_, open_call) = running.calls.swap_remove(at);
                self.client_history
                    .record_response(&open_call, result, world.now())?;
            }
            self.check_watch_notice(owner, &notice)?;
            self.deliver_notice(world, owner, notice);
        }
        Ok(())
    }

    fn check_watch_notice(&mut self, owner: Owner, notice: &Notice) -> CheckResult {
        match notice {
            Notice::Message {
                stream,
                message: StreamResponse::Watch(response),
                ..
            } => {
                if let Some(checker) = self.watches.get_mut(&(owner, *stream)) {
                    checker.check_response(response.clone())?;
                    self.client_history.record_watch_events(&response.events);
                    if response.canceled {
                        checker.end();
                    }
                    if let Some(revision) = checker.last_revision() {
                        self.client_history.record_watch_revision(revision);
                    }
                }
            }
            Notice::Closed { stream, .. } => {
                if let Some(checker) = self.watches.get_mut(&(owner, *stream)) {
                    checker.end();
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Passes a notification from the simulation to the command that is waiting for it. If that
    /// command is a single API request rather than an etcdctl job, this finishes the command.
    fn deliver_notice(&mut self, world: &mut World, owner: Owner, notice: Notice) {
        let Some(running) = self.running.get_mut(&owner) else {
            return;
        };
        match &mut running.program {
            None => self.finish_command(world, owner),
            Some((job, _)) => {
                let effects = job.step(notice_to_event(notice), &mut self.files);
                self.apply_effects(world, owner, effects);
            }
        }
    }

    fn apply_effects(&mut self, world: &mut World, owner: Owner, effects: Vec<Effect>) {
        let mut effects = VecDeque::from(effects);
        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Call {
                    call,
                    endpoints,
                    request,
                    timeout,
                    ..
                } => self.send_call(world, (owner, call), endpoints, request, timeout),
                Effect::Open {
                    stream,
                    endpoints,
                    request,
                    client,
                    lone,
                    ..
                } => {
                    self.track_watch((owner, stream), &request);
                    let caller = sim::Caller {
                        lone,
                        client,
                        ..self.caller(world, owner)
                    };
                    world.open_stream_as((owner, stream), endpoints, request, caller);
                }
                Effect::Send { stream, request } => world.send_on_stream(owner, stream, request),
                Effect::Close { stream } => world.close_job_stream(owner, stream),
                Effect::Timer { timer, after } => world.schedule_timer(owner, timer, after),
                Effect::Redis {
                    number,
                    address,
                    words: args,
                } => world.send_redis_command((owner, number), &address, args),
                Effect::Read => effects.extend(self.feed_stdin(owner)),
                Effect::Command { .. }
                | Effect::Print { .. }
                | Effect::Asked { .. }
                | Effect::Note(_)
                | Effect::NotFound { .. }
                | Effect::Begins(_) => {}
                Effect::Exit { .. } => return self.finish_command(world, owner),
            }
        }
    }

    /// Passes all remaining standard input to a command, and returns the resulting effects.
    fn feed_stdin(&mut self, owner: Owner) -> Vec<Effect> {
        let mut effects = Vec::new();
        if let Some(running) = self.running.get_mut(&owner)
            && let Some((job, stdin)) = &mut running.program
        {
            for event in stdin.drain(..) {
                effects.extend(job.step(event, &mut self.files));
            }
        }
        effects
    }

    fn track_watch(&mut self, key: (Owner, u32), request: &StreamRequest) {
        if let StreamRequest::WatchCreate(create) = request
            && create.start_revision > 0
        {
            let (first, end) = (create.key.clone(), create.range_end.clone());
            let checker = WatchChecker::new(first, end, create.start_revision);
            self.watches.insert(key, checker);
        }
    }

    fn finish_command(&mut self, world: &mut World, owner: Owner) {
        world.remove_job(owner);
        let Some(running) = self.running.remove(&owner) else {
            return;
        };
        for ((_, _), checker) in self.watches.range_mut((owner, 0)..=(owner, u32::MAX)) {
            checker.end();
        }
        self.shells[running.shell].current_owner = None;
        self.start_queued_commands(world, running.shell);
    }

    /// Returns whether a client has requested a leadership transfer since the previous call.
    pub(super) const fn take_transfer_requested(&mut self) -> bool {
        std::mem::replace(&mut self.transfer_requested, false)
    }

    /// Allows every running command to fail, because the cluster has changed since the command
    /// started.
    pub(super) fn allow_running_commands_to_fail(&mut self) {
        for running in self.running.values_mut() {
            running.must_succeed = false;
            for (_, open_call) in &mut running.calls {
                open_call.must_complete = false;
            }
        }
    }

    /// Returns whether a command that must succeed is still running, ignoring watches and
    /// keep-alives.
    pub(super) fn has_pending_required_command(&self) -> bool {
        self.running
            .values()
            .any(|command| command.must_succeed && !command.is_long_running)
    }

    /// Returns the number of acknowledged writes.
    pub(super) fn acknowledged_write_count(&self) -> usize {
        self.client_history.acknowledged_write_count()
    }

    /// Returns the history of requests and responses for the linearizability check.
    pub(super) fn history(&self) -> &linearizability::History {
        &self.client_history.history
    }

    /// Checks all responses and watch events against `store`, once the cluster is quiet.
    ///
    /// # Errors
    /// Returns the first invariant violation.
    pub(super) fn check_against_store(&self, world: &World, store: &Store) -> CheckResult {
        self.client_history.check_against_store(store)?;
        for ((owner, _), checker) in &self.watches {
            let mut checker = checker.clone();
            // A watch that knows only removed members receives no more events.
            let is_running = |target| {
                world
                    .node(target)
                    .is_some_and(|node| node.server().is_some())
            };
            if !world
                .streams_of(*owner)
                .any(|target| target.member.is_some_and(is_running))
            {
                checker.end();
            }
            checker.check_against_store(store)?;
        }
        Ok(())
    }
}

fn member_endpoints(world: &World, members: &[usize]) -> Option<Vec<String>> {
    let address = |member_index: &usize| {
        Some(sim::normalized_host_port(
            &world.node(*member_index)?.member().client_url,
        ))
    };
    members.iter().map(address).collect()
}

/// Builds the full etcdctl command line, omitting flags that match etcdctl's defaults.
fn format_command_line(
    endpoints: &[String],
    members: &[usize],
    timeout: Micros,
    is_long_running: bool,
    args: &str,
) -> String {
    let mut line = "etcdctl".to_owned();
    if members != [0] {
        line += &format!(" --endpoints={}", endpoints.join(","));
    }
    if timeout != DEFAULT_TIMEOUT && !is_long_running {
        line += &format!(" --command-timeout={}ms", timeout.as_ms());
    }
    line.push(' ');
    line + args
}

/// Splits `text` into the command line and its here-document, which is returned as input events.
fn split_here_document(text: &str) -> (&str, VecDeque<Event>) {
    let Some((line, rest)) = text.split_once(" <<EOF\n") else {
        return (text, VecDeque::new());
    };
    let rest = rest.strip_suffix("EOF").unwrap_or(rest);
    let lines = rest.split_terminator('\n');
    let mut events: VecDeque<Event> = lines.map(|line| Event::Line(line.into())).collect();
    events.push_back(Event::EndOfInput { rest: Vec::new() });
    (line, events)
}
