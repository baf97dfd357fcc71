//! The session state: the simulated cluster together with the shells. This is the value that time
//! travel rewinds.
//!
//! After each simulation event, the resulting responses and timer notifications are delivered to
//! the running commands. The commands' effects are applied to the simulation before the next event
//! runs. The result therefore does not depend on how time was divided into steps.

use std::{collections::VecDeque, sync::Arc};

use crate::{
    Report, Stamp,
    event_log::{Delivery, FaultEffect, Observation, Observer, Source},
    inputs::external::{ExternalClient, ExternalJob},
    kubelet::Kubelet,
    model::{EntryRequest, ParsedCommand},
    requests::{
        exchange::{Exchanges, StartedProgram, request_number},
        outcomes::Outcomes,
        renewal::Renewal,
        watch_log::WatchRecord,
    },
    terminal::{
        shell::{self, FIRST_SHELL, RunningCommand, Shell, Submission},
        transcript::{Transcript, Written},
    },
    view::{CommandOutcome, CommandSummary, FaultEvent, Line, LineKind, OutputRole, Waiting},
};
use ctl::job::{Effect, Event, Output, YIELD_INTERVAL};
use etcd::tls::NODE;
use gateway::grpc::ResponsePart;
use sim::{Caller, Config, Happened, Notice, Owner, World, normalized_host_port};
use units::{Files, LeaseId, List, Map, Micros, NodeId, StateHash};

/// The session state: the simulated cluster, the shells and the files. Cloning is cheap, because a
/// clone shares its data with the original.
#[derive(Clone, Debug)]
pub(super) struct Scene {
    pub(super) world: World,
    pub(super) shells: Vec<Arc<Shell>>,
    /// The session's virtual filesystem.
    pub(super) files: Files,
    /// The most recently assigned run ID. A run is one execution of a command line.
    pub(super) runs: u64,
    /// The reports of finished runs that have not been collected yet, with their run IDs.
    pub(super) finished_reports: Vec<(u64, Report)>,
    /// The command lines that started programs, oldest first.
    pub(super) command_records: List<Arc<CommandRecord>>,
    /// The number of user inputs applied so far.
    pub(super) inputs: usize,
    /// The index of the latest input that planned a leader's crash.
    pub(super) crash_input: Option<usize>,
    /// The member that the shells ask first if they use all members.
    pub(super) current_member: usize,
    /// The number of time slices that programs have spent on pure computation. It is used to
    /// estimate the cost of a replay.
    pub(super) cpu_slices: u64,
    /// The number of requests and timers that programs have started. It is not hashed.
    pub(super) program_requests: u64,
    /// What has happened since the branch's chronicle was last updated, in order.
    pub(super) timeline_events: Vec<TimelineEvent>,
    pub(super) observer: Observer,
    /// The name of the latest copy of a shell, in which the user continues.
    pub(super) prompt_shell: Option<Arc<str>>,
    /// The position at which a lesson's or a challenge's setup ended. It is part of no state hash.
    pub(super) setup_end: Option<crate::Position>,
    /// The recent client requests and their responses.
    pub(super) exchanges: Exchanges,
    /// The most recently started programs.
    pub(super) started_programs: List<Arc<StartedProgram>>,
    /// The send time of the newest request that has been evicted from `exchanges`.
    pub(super) newest_evicted_at: Micros,
    /// In a lesson, the requests other than reads that were evicted from `exchanges`. Conditions need them.
    pub(super) earlier_exchanges: Exchanges,
    /// The send time of the newest request, other than a read, that is in neither map.
    pub(super) newest_lost_at: Micros,
    /// The keys that failed transactions have compared. Unlike `exchanges`, these are never evicted.
    pub(super) failed_comparisons: units::Set<String>,
    /// The condition that each timed-out command was waiting for, by run ID.
    pub(super) timed_out: Map<u64, Waiting>,
    /// The run ID and start parameters of the most recently started Go program.
    pub(super) last_go_program: Option<(u64, Arc<goprogram::ProgramSpec>)>,
    /// The names and transcripts of closed shells, oldest first.
    pub(super) closed_transcripts: Vec<(String, Transcript)>,
    /// The kubelet that runs the etcd member, if the session simulates a Kubernetes control plane
    /// node.
    pub(super) kubelet: Option<Arc<Kubelet>>,
    /// The frozen programs by run ID, each with the notices to deliver when it resumes.
    pub(super) frozen: Map<u64, Vec<Notice>>,
    /// Events for Go programs that were just killed or thawed, each with the program's run ID. They
    /// are delivered once the effects of the current command line have been applied.
    pub(super) deferred_events: Vec<(u64, Event)>,
    /// The ongoing calls from real programs connected to the simulator, keyed by each call's owner
    /// ID.
    pub(super) external_calls: Map<u64, Arc<ExternalJob>>,
    /// The time at which each real program connected to the simulator started its latest call.
    pub(super) external_call_times: Map<ExternalClient, Micros>,
    /// Responses waiting to be sent to real programs connected to the simulator, with their call
    /// numbers.
    pub(super) external_responses: Vec<(u64, ResponsePart)>,
    /// The latest keep-alive request for each lease.
    pub(super) renewals: Map<LeaseId, Renewal>,
    /// How recent requests ended.
    pub(super) outcomes: Arc<Outcomes>,
    /// The open watches, and the ones that ended most recently.
    pub(super) watch_log: Vec<WatchRecord>,
}

/// An event for the branch's chronicle.
#[derive(Clone, Debug)]
pub(super) enum TimelineEvent {
    /// A command line started a program.
    Command(Arc<CommandRecord>),
    /// A fault was injected or repaired, by the input with this index if any.
    Fault(FaultEvent, FaultEffect, Option<usize>),
    /// The command with this run ID sent a request, or received a response to it.
    Request(u64, EntryRequest),
    /// The command with this run ID was given the ID of a new lease or member.
    CreatedId(u64, u64),
    /// The command with this run ID ended, and its result has this checksum.
    Result(u64, u8),
    /// A shell echoed this command line, whether or not it starts a program.
    Typed(Arc<CommandRecord>, Arc<Line>),
    /// A command received a response, which explains its next output.
    Delivered(Delivery),
    Output(Source, Written),
    Ended(Source, CommandSummary),
    Observed(Observation),
}

/// A command line. It is used to trace revisions and output back to their command.
#[derive(Clone, Debug)]
pub(super) struct CommandRecord {
    pub(super) run: u64,
    /// The name of the shell that ran the command.
    pub(super) shell: String,
    /// The ID of the command's line in the shell's transcript.
    pub(super) line: u64,
    /// The text of the command line, truncated to `COMMAND_RECORD_CHARS_MAX` characters.
    pub(super) text: String,
    /// What the parser understood of the first [`COMMAND_RECORD_PARSED_BYTES_MAX`] bytes.
    pub(super) parsed: Arc<ParsedCommand>,
    pub(super) submission: Submission,
    /// Whether the line was typed into a Go shell.
    pub(super) is_go: bool,
}

/// The maximum number of command records retained. It equals the number of request traces that the
/// simulation retains.
pub(super) const COMMAND_RECORDS_MAX: usize = 10_000;

/// The maximum number of closed shells whose transcripts are retained. Lessons need them, because
/// commands from a closed shell still count toward progress.
pub(super) const CLOSED_TRANSCRIPTS_MAX: usize = 16;

/// The maximum number of characters of a command line that a command record stores.
pub(super) const COMMAND_RECORD_CHARS_MAX: usize = 200;

/// The maximum number of bytes of a command line that are parsed for its record.
pub(super) const COMMAND_RECORD_PARSED_BYTES_MAX: usize = 1_000;

impl Scene {
    pub(super) fn new(settings: Config) -> Self {
        let world = World::new(settings);
        let mut scene = Self {
            world,
            shells: Vec::new(),
            files: Files::default(),
            runs: 0,
            finished_reports: Vec::new(),
            command_records: List::new(),
            inputs: 0,
            crash_input: None,
            current_member: 0,
            cpu_slices: 0,
            program_requests: 0,
            timeline_events: Vec::new(),
            observer: Observer::default(),
            prompt_shell: None,
            setup_end: None,
            exchanges: Map::new(),
            started_programs: List::new(),
            newest_evicted_at: Micros::ZERO,
            earlier_exchanges: Map::new(),
            newest_lost_at: Micros::ZERO,
            failed_comparisons: units::Set::new(),
            timed_out: Map::new(),
            last_go_program: None,
            closed_transcripts: Vec::new(),
            kubelet: None,
            frozen: Map::new(),
            deferred_events: Vec::new(),
            external_calls: Map::new(),
            external_call_times: Map::new(),
            renewals: Map::new(),
            outcomes: Arc::default(),
            watch_log: Vec::new(),
            external_responses: Vec::new(),
        };
        let first = scene.new_shell(FIRST_SHELL);
        scene.shells.push(Arc::new(first));
        scene.init_kubelet();
        scene
    }

    /// Returns whether all members are running, know the cluster version, agree on the leader, and
    /// have applied the same complete log.
    pub(super) fn is_cluster_converged(&self) -> bool {
        let members = self.world.nodes().filter(|node| node.is_member());
        let mut servers = members.map(|node| node.server());
        let Some(Some(first)) = servers.next() else {
            return false;
        };
        let index = first.raft().log().last_index();
        let leader = first.raft().leader();
        let same = |server: &etcd::Server| {
            let state = server.state();
            state.cluster_version.is_some()
                && state.consistent_index() == index
                && server.raft().leader() == leader
        };
        leader != NodeId::NONE && same(first) && servers.all(|server| server.is_some_and(same))
    }

    /// Creates an empty shell that uses the default endpoint.
    pub(super) fn new_shell(&self, name: &str) -> Shell {
        let mut shell = Shell::new(name.to_owned(), self.default_endpoint());
        if self.world.config().kubeadm {
            shell.memory.set("HOSTNAME", NODE.to_owned());
        }
        shell
    }

    pub(super) fn default_endpoint(&self) -> String {
        if self.world.config().kubeadm {
            return "127.0.0.1:2379".to_owned();
        }
        let members = &self.world.config().members;
        // Use an IP address instead of a host name, as etcdctl's own default does.
        let first = members.first();
        first.map_or_else(String::new, |member| {
            normalized_host_port(&member.client_url)
        })
    }

    pub(super) fn world(&self) -> &World {
        &self.world
    }

    pub(super) fn shells(&self) -> impl Iterator<Item = &Shell> {
        self.shells.iter().map(AsRef::as_ref)
    }

    /// Returns the name and transcript of every shell, including closed shells.
    pub(super) fn transcripts(&self) -> impl Iterator<Item = (&str, &Transcript)> {
        let open = self
            .shells()
            .map(|shell| (shell.name.as_str(), &shell.transcript));
        let closed = self
            .closed_transcripts
            .iter()
            .map(|(name, transcript)| (name.as_str(), transcript));
        closed.chain(open)
    }

    pub(super) fn shell_index(&self, name: &str) -> Option<usize> {
        self.shells.iter().position(|shell| shell.name == name)
    }

    pub(super) fn shell(&self, name: &str) -> Option<&Shell> {
        self.shells().find(|shell| shell.name == name)
    }

    pub(super) fn shell_mut(&mut self, shell_index: usize) -> &mut Shell {
        Arc::make_mut(&mut self.shells[shell_index])
    }

    pub(super) fn stamp(&self) -> Stamp {
        Stamp {
            time: self.world.now(),
            events: self.world.event_count(),
        }
    }

    /// Returns whether every event that is due at or before the current time has been processed.
    pub(super) fn has_no_due_events(&self) -> bool {
        self.world
            .next_event_at()
            .is_none_or(|at| at > self.world.now())
    }

    /// Processes the next simulation event and delivers the resulting notices to their jobs.
    pub(super) fn step(&mut self) -> Happened {
        let waits = self.wait_reasons_if_timeout_is_next();
        let (happened, reported) = (self.world.step(), self.timeline_events.len());
        self.observe_cluster(happened);
        let watch_log = std::mem::take(&mut self.watch_log);
        self.watch_log = self.updated_watch_log(watch_log);
        for failure in self.world.member_failures().to_vec() {
            self.record_member_failure(failure);
            self.leave_member_after_failure(failure);
        }
        for notice in self.world.take_notices() {
            if self.handle_kubelet_timer(&notice) || self.buffer_notice_if_frozen(&notice) {
                continue;
            }
            let run = notice.owner().0;
            self.record_attempts(&notice);
            self.observe_response(&notice);
            let news = crate::event_log::StreamNews::of(&notice);
            if let Some(shell_index) = self.shell_index_of_run(run) {
                let event = crate::notice_to_event(notice);
                self.record_response(run, &event);
                self.deliver_to_foreground(shell_index, event);
            } else if let Some((shell_index, job_index)) = self.find_background_job(run) {
                let event = crate::notice_to_event(notice);
                self.record_response(run, &event);
                self.notify_background_job(shell_index, job_index, event);
            } else {
                let event = crate::notice_to_event(notice);
                self.record_response(run, &event);
                self.deliver_to_external_call(run, event);
                continue;
            }
            self.observe_client(run, news);
        }
        self.end_leaderless_external_streams();
        self.announce_exits();
        self.crash_leader_if_due();
        self.record_timed_out_waits(waits);
        if happened == Happened::Something || self.timeline_events.len() > reported {
            self.observe_outcome();
        }
        happened
    }

    pub(super) fn shell_index_of_run(&self, run: u64) -> Option<usize> {
        let runs = |shell: &Arc<Shell>| {
            shell
                .running
                .as_ref()
                .is_some_and(|running| running.run == run)
        };
        self.shells.iter().position(runs)
    }

    /// Returns the shell whose foreground command has this run ID.
    pub(super) fn shell_of_run(&self, run: u64) -> Option<&Shell> {
        self.shell_index_of_run(run)
            .map(|shell_index| self.shells[shell_index].as_ref())
    }

    /// Delivers an event to a shell's foreground command. If the command finishes, starts the next
    /// queued one.
    pub(super) fn deliver_to_foreground(&mut self, shell_index: usize, event: Event) {
        let shell = Arc::make_mut(&mut self.shells[shell_index]);
        shell.track_leases(&event);
        let Some(running) = &mut shell.running else {
            return;
        };
        running.track_failure(&event);
        let watch_events = shell::watch_event_revisions_and_line_counts(&event);
        crate::terminal::script_context::update_script(&mut running.program, &self.world);
        let effects = running.program.step(event, &mut self.files);
        let first_line = self.shells[shell_index].transcript.next_id();
        self.drive_command(shell_index, effects);
        if !watch_events.is_empty() {
            self.annotate_watch_events(shell_index, first_line, &watch_events);
        }
        self.start_queued_commands(shell_index);
    }

    /// Records for the timeline that a fault was injected or repaired.
    pub(super) fn add_fault_to_timeline(&mut self, fault: FaultEvent, effect: FaultEffect) {
        self.observe_fault(fault, effect);
        self.forget_stale_read();
    }

    /// Removes and returns the timeline events recorded since the previous call.
    pub(super) fn take_timeline_events(&mut self) -> Vec<TimelineEvent> {
        std::mem::take(&mut self.timeline_events)
    }

    /// Returns whether a shell command or an external client is keeping the lease alive.
    pub(super) fn is_lease_kept_alive(&self, lease: LeaseId) -> bool {
        let renews_lease = |running: &RunningCommand| running.renewed_leases.contains(&lease);
        self.shells().any(|shell| {
            shell
                .running
                .iter()
                .chain(&shell.background)
                .any(renews_lease)
        }) || self.is_renewed_externally(lease)
    }

    /// Applies a command line's effects until the command blocks or exits, then delivers any
    /// deferred events.
    pub(super) fn drive_command(&mut self, shell_index: usize, effects: Vec<Effect>) {
        let exit = self.apply_effects(shell_index, effects);
        self.deliver_pipe_writes(shell_index);
        if exit.is_some() {
            self.release_closed_pipes(shell_index);
        }
        match exit {
            Some(code) => self.finish_command(shell_index, code),
            None if self.is_command_detached(shell_index) => self.finish_command(shell_index, 0),
            None => self.forward_kill_signals(shell_index),
        }
        self.deliver_deferred_events();
    }

    /// Applies a command line's effects, including its simulator commands, until it blocks or
    /// exits. Returns the exit code if it exited.
    pub(super) fn apply_effects(
        &mut self,
        shell_index: usize,
        effects: Vec<Effect>,
    ) -> Option<i32> {
        let (mut effects, mut exit) = (VecDeque::from(effects), None);
        loop {
            self.print_shell_notices(shell_index);
            while let Some(effect) = effects.pop_front() {
                match effect {
                    Effect::Exit { code } => exit = Some(code),
                    effect => self.apply_effect(shell_index, effect),
                }
            }
            let running = self.shells[shell_index].running.as_ref();
            let sim_command = running.and_then(|running| running.program.pending_sim_command());
            let Some((sim_command, errors_shown)) = sim_command else {
                self.report_stopped_deletion(shell_index, exit);
                self.collect_pipe_writes(shell_index);
                return exit;
            };
            let input = running.map(|running| running.record.submission.input);
            effects.extend(self.attribute_faults(input, |scene| {
                scene.serve_sim_request(shell_index, &sim_command, errors_shown)
            }));
        }
    }

    /// Sends the request of an `Effect::Call`, or opens the stream of an `Effect::Open`. Other
    /// effects are ignored. `is_starting` tells whether the request's program has only just been started.
    pub(super) fn send_client_request(
        &mut self,
        owner: Owner,
        request_effect: Effect,
        is_starting: bool,
    ) {
        match request_effect {
            Effect::Call {
                call,
                endpoints,
                request,
                timeout,
                token,
                plain,
                tls,
                client,
            } => {
                let caller = Caller {
                    token,
                    plain,
                    lone: plain,
                    tls,
                    client,
                    is_starting,
                };
                let key = (owner, call);
                self.world
                    .start_call_as(key, endpoints, request, timeout, caller);
            }
            Effect::Open {
                stream,
                endpoints,
                request,
                token,
                plain,
                tls,
                client,
                lone,
            } => {
                let caller = Caller {
                    token,
                    plain,
                    lone,
                    tls,
                    client,
                    is_starting,
                };
                let key = (owner, stream);
                self.world.open_stream_as(key, endpoints, request, caller);
            }
            _ => {}
        }
    }

    pub(super) fn apply_effect(&mut self, shell_index: usize, mut effect: Effect) {
        self.map_go_endpoints(shell_index, &mut effect);
        self.report_unknown_endpoints(shell_index, &effect);
        self.route_to_current_member(shell_index, &mut effect);
        self.program_requests += u64::from(matches!(
            effect,
            Effect::Call { .. } | Effect::Send { .. } | Effect::Timer { .. } | Effect::Redis { .. }
        ));
        if let Some(running) = &self.shells[shell_index].running {
            let (run, number) = (running.run, request_number(&effect));
            let sender = number.and_then(|number| running.program.sender_of(number));
            self.record_request(run, &effect, sender.unwrap_or_default());
            let request = number.map(|number| {
                TimelineEvent::Request(run, self.entry_request((run, number), self.world.now()))
            });
            self.timeline_events.extend(request);
        }
        let Some(running) = &mut Arc::make_mut(&mut self.shells[shell_index]).running else {
            return;
        };
        let owner = Owner(running.run);
        match effect {
            request_effect @ (Effect::Call { .. } | Effect::Open { .. }) => {
                let is_starting = request_number(&request_effect)
                    .is_some_and(|number| running.program.is_sender_starting(number));
                if let Effect::Open { stream, .. } = request_effect {
                    let sender = running.program.sender_of(stream).unwrap_or_default();
                    running.stream_verbs.insert(sender.verb);
                }
                self.send_client_request(owner, request_effect, is_starting);
            }
            Effect::Send { stream, request } => self.world.send_on_stream(owner, stream, request),
            Effect::Close { stream } => {
                self.world.close_job_stream(owner, stream);
                self.world.cancel_call(owner, stream);
            }
            Effect::Timer { timer, after } => {
                self.cpu_slices += u64::from(after <= YIELD_INTERVAL);
                self.world.schedule_timer(owner, timer, after);
            }
            Effect::Asked { number, line } => self.record_source_line(owner, number, line),
            Effect::Redis {
                number,
                address,
                words: args,
            } => self
                .world
                .send_redis_command((owner, number), &address, args),
            Effect::Print {
                to,
                text,
                mut roles,
            } => {
                if running.prints_go_help {
                    roles = OutputRole::Help.covering(text.len());
                }
                if roles
                    .iter()
                    .any(|(_, role)| *role == OutputRole::UsageError)
                {
                    running.failure = Some(CommandOutcome::Rejected);
                }
                let kind = match to {
                    Output::Out => LineKind::Out,
                    Output::Err => LineKind::Err,
                };
                self.write_transcript(shell_index, |transcript, now| {
                    transcript.print(now, kind, &text, &roles);
                });
                if let Some(running) = &mut self.shell_mut(shell_index).running {
                    running.output.append(kind, text);
                }
            }
            Effect::Note(note) => {
                self.write_transcript(shell_index, |transcript, now| {
                    transcript.push_note(now, note);
                });
            }
            Effect::NotFound { name, print } => {
                self.report_missing_program(shell_index, &name, print);
            }
            Effect::Begins(args) => {
                running.failure = None;
                self.record_program_start(shell_index, args);
            }
            // The shell interpreter handles these itself: it supplies input and starts subcommands.
            Effect::Read | Effect::Command { .. } => {}
            Effect::Exit { .. } => unreachable!("the caller ends a program"),
        }
    }

    pub(super) fn hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.world.hash()).u64(self.runs);
        if self.current_member > 0 {
            hash.len(self.current_member);
        }
        self.files.hash_into(&mut hash);
        if let Some(kubelet) = &self.kubelet {
            kubelet.hash_into(&mut hash);
        }
        self.hash_frozen_programs_into(&mut hash);
        self.hash_external_calls_into(&mut hash);
        for shell in &self.shells {
            shell.hash_into(&mut hash);
        }
        hash.finish()
    }
}
