//! Runs a Go program as a shell job (`go run`), and exports it as a Go module.
//!
//! `GoProgram` connects a program to the simulation. It turns the program's requests into the
//! calls, timers and output that every job has, and feeds the results back. The program's state is
//! behind the `Program` trait, so the web app can load the compiler and virtual machine on demand.

mod files;
mod fragments;
mod home;
mod local;
mod requests;
mod samples;
mod state;
mod unsupported;

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

use prost::Message as _;

use ctl::{
    context::{Failure, JobContext},
    job::{Event, Launch, Signal},
};
use etcd::api::StreamResponse;
use fragments::SharedFragments;
use requests::StdinState;
use units::{Micros, StateHash};

pub use fragments::{
    WAKE_FRAGMENTS, earlier_fragments, is_complete_program, may_have_go_statement, sync_fragments,
};
pub use gocompiler::{
    Fragment, Highlight, MISSING, complete_member, completions, format_source, highlight,
    is_fragment_note, with_generated_main,
};
pub use gomachine::{
    Breakpoint, DebugSnapshot, ExecutionBatch, GoroutineSnapshot, HostRequest, Machine,
    VariableSnapshot,
};
pub use home::export_files;
pub use local::{compile_errors, create_machine, start_in_process};
pub use samples::{LESSON_PROGRAMS, SAMPLES, built_in_programs, translate_sample_to_chinese};
pub use state::{
    Program, ProgramInput, ProgramOutput, ProgramSpec, ProgramStarter, set_program_starter,
};
pub use unsupported::translate_unsupported_error;

/// A Go program running as a shell job. This type maps the job's call, timer and stream IDs to the
/// program's own request IDs.
///
/// Each source line takes one microsecond of simulated time. The VM runs ahead of the simulated
/// clock, executing a batch of lines at once. Each request that the batch makes (to print, sleep or
/// call etcd) is issued when the clock reaches that request's line.
#[derive(Clone, Debug)]
pub struct GoProgram {
    /// The source, arguments and environment that the program was started with.
    spec: Arc<ProgramSpec>,
    /// The VM's state after the most recently executed batch of lines. The state is shared with the
    /// session's saved history.
    state: Arc<dyn Program>,
    batch: Arc<BatchRecord>,
    /// A hash of the program's source and all its inputs so far, which determine its state.
    input_hash: StateHash,
    /// The requests that the VM made while running ahead of the simulated clock, and that are not
    /// due yet. Each comes with the number of lines that its batch had executed at that point.
    scheduled_requests: VecDeque<(u32, HostRequest)>,
    /// The responses, timer expirations and other inputs that wait until the simulated clock
    /// reaches the end of the lines that the VM has already executed.
    input_queue: VecDeque<ProgramInput>,
    /// The ID of the timer that resumes the job when the next scheduled request is due, or when the
    /// simulated clock reaches the end of the lines that the VM has already executed.
    resume_timer: Option<u32>,
    pending_requests: BTreeMap<u32, u32>,
    streams: BTreeMap<u32, u32>,
    /// Whether a message has arrived on any of the program's streams.
    has_received_message: bool,
    /// The etcd calls whose request could not be decoded. Each gets its error through a timer, and
    /// this maps the timer ID to the program's request ID.
    undecodable_calls: BTreeMap<u32, u32>,
    input: StdinState,
    /// The stream ID on which signals are delivered, and the bit mask of the signals that the
    /// program catches.
    catches: (u32, u32),
    /// Whether this is a fragment whose statements are done, and that runs only for its goroutines.
    is_in_background: bool,
    /// Whether another fragment has given this one work since its last batch.
    is_woken: bool,
}

/// A record of the last batch of lines that the VM executed in one go. The debugger uses it to
/// replay the batch and inspect any line.
#[derive(Debug)]
struct BatchRecord {
    /// The program's state before the batch.
    initial_state: Arc<dyn Program>,
    input: Option<ProgramInput>,
    started_at: Micros,
    lines: u32,
    can_continue: bool,
    exit: Option<i32>,
}

/// The gRPC status code `Internal`.
const GRPC_CODE_INTERNAL: i64 = 13;

/// The error that a server returns for a request it can't decode, such as one with a name that is
/// not UTF-8.
const UNMARSHAL_ERROR_MESSAGE: &str =
    "rpc error: code = Internal desc = grpc: error unmarshalling request";

impl PartialEq for GoProgram {
    fn eq(&self, other: &Self) -> bool {
        self.input_hash.finish() == other.input_hash.finish()
            && (&self.pending_requests, &self.streams, &self.input)
                == (&other.pending_requests, &other.streams, &other.input)
    }
}

/// Returns the error for any `go` subcommand other than `run`.
pub fn usage_error() -> Failure {
    Failure {
        code: 2,
        lines: "go: only go run is supported: go run FILE.go [ARG]…\n".to_owned(),
    }
}

/// Returns `bytes` as text.
///
/// # Errors
/// Fails unless they are UTF-8, the only encoding that Go reads.
pub fn require_utf8(bytes: &[u8]) -> Result<&str, &'static str> {
    str::from_utf8(bytes).map_err(|_| "this is not text in UTF-8: save it with the encoding UTF-8")
}

/// Compiles and starts the program or fragment for `go run FILE.go ARGS…`.
pub fn launch_file(context: &mut JobContext, launch: &Launch) -> Result<GoProgram, Failure> {
    let args = launch.words.iter().skip(2);
    let args: Vec<String> = args
        .map(|arg| String::from_utf8_lossy(arg).into_owned())
        .collect();
    let fail = |text: String| Failure {
        code: Failure::ERROR,
        lines: format!("{text}\n"),
    };
    let Some(name) = args.first().cloned() else {
        return Err(fail("go: no go files listed".to_owned()));
    };
    let text = context.files.read(name.as_bytes());
    let text = text.map_err(|error| fail(format!("{name}: {error}")))?;
    if text.len() > MAX_SOURCE_BYTES {
        let size = text.len();
        return Err(fail(format!(
            "{name}: file is too large ({size} bytes; the limit is {MAX_SOURCE_BYTES})"
        )));
    }
    let text = require_utf8(&text).map_err(|error| fail(format!("{name}: {error}")))?;
    // Go ignores a byte order mark at the start of a file.
    let text = text.trim_start_matches('\u{feff}').to_owned();
    let mut spec = ProgramSpec {
        name,
        text,
        words: args,
        ..common_program_spec(launch)
    };
    if !is_complete_program(&spec.text) {
        continue_fragments(&mut spec, context, &launch.default_endpoint, 0);
    }
    start_program(context, launch, spec).map_err(fail)
}

/// Compiles and starts one line of Go typed at the interactive Go prompt.
pub fn launch_go_prompt_line(
    context: &mut JobContext,
    launch: &Launch,
    line: &[u8],
) -> Result<GoProgram, Failure> {
    let mut spec = ProgramSpec {
        text: String::from_utf8_lossy(line).into_owned(),
        words: vec!["go".to_owned()],
        ..common_program_spec(launch)
    };
    let lease = launch.environment.iter().find(|(name, _)| name == "LEASE");
    let lease = lease.and_then(|(_, id)| u64::from_str_radix(id, 16).ok());
    continue_fragments(
        &mut spec,
        context,
        launch.single_default_endpoint(),
        lease.unwrap_or_default().cast_signed(),
    );
    start_program(context, launch, spec).map_err(|error| Failure {
        code: COMPILE_ERROR_EXIT_CODE,
        lines: format!("{error}\n"),
    })
}

/// Makes `spec` the next of the session's fragments. Its predefined client has these `endpoints`.
fn continue_fragments(spec: &mut ProgramSpec, context: &JobContext, endpoints: &str, lease: i64) {
    let fragment = Fragment {
        name: spec.name.clone(),
        text: spec.text.clone(),
        arguments: spec.words.clone(),
        endpoints: endpoints.split(',').map(str::to_owned).collect(),
        lease,
    };
    spec.fragments = Arc::new([earlier_fragments(&context.files), &[fragment]].concat());
}

/// Compiles and starts a program or fragment.
fn start_machine(context: &mut JobContext, spec: &ProgramSpec) -> Result<Arc<dyn Program>, String> {
    let Some(number) = spec.fragment_number() else {
        return state::start_with_registered_starter(spec);
    };
    let mut shared = match SharedFragments::of(&context.files) {
        Some(shared) => SharedFragments {
            machine: shared.machine.start_fragment(spec)?,
            ..shared.clone()
        },
        None => SharedFragments::new(state::start_with_registered_starter(spec)?),
    };
    shared.sources = spec.fragments.clone();
    shared.running.push(number);
    let machine = shared.machine.clone();
    shared.store(&mut context.files);
    Ok(machine)
}

/// The maximum size of a source file. It is far above any handwritten file, and still compiles in a
/// second or two.
const MAX_SOURCE_BYTES: usize = 256 * 1024;

/// The exit code when a line typed at the interactive Go prompt doesn't compile.
const COMPILE_ERROR_EXIT_CODE: i32 = 2;

/// Returns the settings common to all programs: the environment, clock, etcd release and random
/// seed.
fn common_program_spec(launch: &Launch) -> ProgramSpec {
    let environment = launch.environment.iter();
    ProgramSpec {
        environment: environment
            .map(|environment| format!("{}={}", environment.0, environment.1))
            .collect(),
        clock: to_nanoseconds(launch.unix),
        release: launch.release,
        chance: launch.unix.0 ^ 0x9e37_79b9_7f4a_7c15,
        ..ProgramSpec::default()
    }
}

fn start_program(
    context: &mut JobContext,
    launch: &Launch,
    spec: ProgramSpec,
) -> Result<GoProgram, String> {
    let mut input_hash = StateHash::new();
    input_hash.bytes(spec.text.as_bytes());
    for arg in spec.words.iter().chain(&spec.environment) {
        input_hash.bytes(arg.as_bytes());
    }
    context.endpoints = vec![launch.single_default_endpoint().to_owned()];
    let state = start_machine(context, &spec)?;
    let mut program = GoProgram {
        spec: Arc::new(spec),
        batch: Arc::new(BatchRecord {
            initial_state: state.clone(),
            input: None,
            started_at: context.now,
            lines: 0,
            can_continue: true,
            exit: None,
        }),
        state,
        input_hash,
        scheduled_requests: VecDeque::new(),
        input_queue: VecDeque::new(),
        resume_timer: None,
        pending_requests: BTreeMap::new(),
        streams: BTreeMap::new(),
        has_received_message: false,
        undecodable_calls: BTreeMap::new(),
        input: StdinState::default(),
        catches: (0, 0),
        is_in_background: false,
        is_woken: false,
    };
    program.advance(context);
    Ok(program)
}

/// Returns the bit for a signal in the mask of caught signals. SIGKILL can't be caught and has no
/// bit.
const fn signal_bit(signal: Signal) -> u32 {
    match signal {
        Signal::Interrupt => 1,
        Signal::Terminate => 2,
        Signal::Kill => 0,
    }
}

const fn to_nanoseconds(time: Micros) -> i64 {
    time.0.saturating_mul(1_000).cast_signed()
}

impl GoProgram {
    /// Returns whether the program is waiting only for stream messages or signals. For a line typed
    /// at the Go prompt, pending calls and timers are ignored once a stream message has arrived. An
    /// example is the timer for the next lease renewal.
    pub fn is_only_waiting_for_streams_or_signals(&self) -> bool {
        let has_no_requests = self.pending_requests.is_empty()
            || (self.spec.is_shell_line() && self.has_received_message);
        let is_listening = !self.streams.is_empty() || self.catches.1 != 0;
        let is_idle = !self.is_waiting_for_stdin()
            && self.undecodable_calls.is_empty()
            && self.resume_timer.is_none();
        self.is_in_background || (has_no_requests && is_idle && is_listening)
    }

    /// Whether this is a typed line that no longer needs the prompt, although it keeps running.
    pub fn is_detached(&self) -> bool {
        self.is_in_background && self.spec.is_shell_line()
    }

    pub fn is_waiting_for_stdin(&self) -> bool {
        !self.input.pending_reads.is_empty()
    }

    /// Returns whether the program handles this signal. An unhandled signal terminates it.
    pub const fn catches(&self, signal: Signal) -> bool {
        self.catches.1 & signal_bit(signal) != 0
    }

    /// Adds the inputs that determine the program's state to `hash`.
    pub fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(self.input_hash.finish());
    }

    /// Returns the source, arguments and environment that the program was started with.
    pub fn spec(&self) -> &Arc<ProgramSpec> {
        &self.spec
    }

    /// Returns how many lines of the VM's current batch count as executed at Unix time `now`, at
    /// one microsecond per line. Returns `None` if the whole batch does.
    fn lines_executed_at(&self, now: Micros) -> Option<u32> {
        let done = u32::try_from(now.since(self.batch.started_at).0).ok();
        done.filter(|done| *done < self.batch.lines)
    }

    /// Replays the current batch up to a breakpoint, and returns a snapshot of the goroutines
    /// there.
    fn inspect_batch(&self, breakpoint: Breakpoint) -> DebugSnapshot {
        let BatchRecord {
            initial_state: from,
            input: heard,
            started_at: began,
            ..
        } = &*self.batch;
        from.look(to_nanoseconds(*began), heard.as_ref(), breakpoint)
    }

    /// Returns the position and variables of the program's goroutines at Unix time `now`.
    pub fn inspect(&self, now: Micros) -> DebugSnapshot {
        let at = None;
        match self.lines_executed_at(now) {
            Some(lines) => self.inspect_batch(Breakpoint { lines, at }),
            None => self
                .state
                .look(to_nanoseconds(now), None, Breakpoint { lines: 0, at }),
        }
    }

    /// Returns the first Unix time from `from` on at which the lines that the VM has already executed start
    /// one of `source_lines`.
    pub fn next_breakpoint_time(&self, from: Micros, source_lines: &[u32]) -> Option<Micros> {
        let (batch, skipped) = (
            &*self.batch,
            self.lines_executed_at(from)
                .filter(|_| !source_lines.is_empty())?,
        );
        let lines = batch.initial_state.lines_until(
            to_nanoseconds(batch.started_at),
            batch.input.as_ref(),
            skipped,
            source_lines,
        )?;
        Some(batch.started_at + Micros(lines.into()))
    }

    /// Returns the time after `since` at which a goroutine reaches its next source line, for
    /// stepping in the debugger. `at` is (goroutine ID, maximum call depth). If the lines that the
    /// VM has already executed include no such line, returns `Err` with the time at which those
    /// lines end.
    pub fn next_line_time(
        &self,
        now: Micros,
        at: (u32, u32),
        since: Micros,
    ) -> Result<Micros, Micros> {
        let began = self.batch.started_at;
        if let Some(done) = self.lines_executed_at(now) {
            // If the batch started after `since`, its current line already counts as the next one.
            let (lines, at) = (done + u32::from(began <= since), Some(at));
            let look = self.inspect_batch(Breakpoint { lines, at });
            if look.reached {
                return Ok(began + Micros(look.lines.into()));
            }
        }
        Err(began + Micros(self.batch.lines.into()))
    }

    pub fn step(&mut self, context: &mut JobContext, event: Event) {
        let input = match event {
            Event::Response { call, result, .. } => {
                self.pending_requests.remove(&call).map(|ask| {
                    let answer = result.map(|response| response.encode());
                    let answer = answer.map_err(|error| (error.code() as i64, error.to_string()));
                    let is_stream = false;
                    ProgramInput::Answered {
                        ask,
                        answer,
                        is_stream,
                    }
                })
            }
            Event::Timer {
                timer: WAKE_FRAGMENTS,
            } => return self.wake(context),
            Event::Timer { timer } if self.resume_timer == Some(timer) => {
                self.resume_timer = None;
                return self.advance(context);
            }
            Event::Timer { timer } => match self.undecodable_calls.remove(&timer) {
                Some(ask) => Some(ProgramInput::Answered {
                    ask,
                    answer: Err((GRPC_CODE_INTERNAL, UNMARSHAL_ERROR_MESSAGE.to_owned())),
                    is_stream: false,
                }),
                None => self
                    .pending_requests
                    .remove(&timer)
                    .map(ProgramInput::Slept),
            },
            Event::Message { stream, message } => {
                self.has_received_message = true;
                self.streams.get(&stream).map(|ask| ProgramInput::Answered {
                    ask: *ask,
                    answer: Ok(match message {
                        StreamResponse::Watch(answer) => answer.encode_to_vec(),
                        StreamResponse::LeaseKeepAlive(answer) => answer.encode_to_vec(),
                    }),
                    is_stream: true,
                })
            }
            Event::Closed { stream, error } => {
                context.mark_stream_closed(stream);
                self.streams
                    .remove(&stream)
                    .map(|ask| ProgramInput::Answered {
                        ask,
                        answer: Err((error.code() as i64, error.to_string())),
                        is_stream: true,
                    })
            }
            Event::Line(mut line) => {
                line.push(b'\n');
                self.input.lines.push_back(line);
                None
            }
            Event::EndOfInput { rest } => {
                self.input
                    .lines
                    .extend(Some(rest).filter(|rest| !rest.is_empty()));
                self.input.ended = true;
                None
            }
            Event::Signal(signal) => Some(ProgramInput::Answered {
                ask: self.catches.0,
                answer: Ok(vec![signal_bit(signal) as u8]),
                is_stream: true,
            }),
            _ => None,
        };
        self.input_queue.extend(input);
        self.deliver_stdin();
        if self.resume_timer.is_none() && !self.input_queue.is_empty() {
            self.advance(context);
        }
    }

    /// Resumes a fragment that another one has given work. It takes a timer, which a frozen job does not get.
    fn wake(&mut self, context: &mut JobContext) {
        let number = self.spec.fragment_number();
        let was_woken = SharedFragments::update(&mut context.files, |shared| {
            shared
                .woken
                .extract_if(.., |woken| Some(*woken) == number)
                .count()
                > 0
        });
        if was_woken == Some(true) {
            self.is_woken = true;
            self.resume_timer
                .get_or_insert_with(|| context.start_timer(Micros(1)));
        }
    }

    /// Adds an input and its delivery time to the hash that identifies the program's state.
    fn hash_input(&mut self, clock: i64, input: Option<&ProgramInput>) {
        self.input_hash.i64(clock);
        match input {
            None => {}
            Some(ProgramInput::Slept(ask)) => drop(self.input_hash.u64((*ask).into())),
            Some(ProgramInput::Answered { ask, answer, .. }) => {
                let (code, bytes) = match answer {
                    Ok(bytes) => (0, bytes.as_slice()),
                    Err((code, reason)) => (*code, reason.as_bytes()),
                };
                self.input_hash.u64((*ask).into()).i64(code).bytes(bytes);
            }
        }
    }

    /// Issues the program's requests that are due, and keeps running the VM until the program has
    /// to wait or exits.
    fn advance(&mut self, context: &mut JobContext) {
        loop {
            let elapsed = context.now.since(self.batch.started_at).0;
            let due = |(line, _): &(u32, HostRequest)| u64::from(*line) <= elapsed;
            while let Some((_, request)) = self.scheduled_requests.pop_front_if(|ahead| due(ahead))
            {
                self.handle_request(context, request);
            }
            let next = self
                .scheduled_requests
                .front()
                .map_or(self.batch.lines, |(line, _)| *line);
            if let Some(remaining) = u64::from(next)
                .checked_sub(elapsed)
                .filter(|left| *left > 0)
            {
                self.resume_timer = Some(context.start_timer(Micros(remaining)));
                return;
            }
            if let Some(code) = self.batch.exit {
                return exit_job(context, code, self.spec.is_shell_line());
            }
            let input = self.input_queue.pop_front();
            if input.is_none() && !self.batch.can_continue && !self.is_woken {
                return;
            }
            self.run_next_batch(context, input);
        }
    }

    /// Delivers `input` to the program, if there is one, and runs the VM for the next batch of
    /// lines.
    fn run_next_batch(&mut self, context: &mut JobContext, input: Option<ProgramInput>) {
        let (now, fragment) = (context.now, self.spec.fragment_number());
        let clock = to_nanoseconds(now);
        self.hash_input(clock, input.as_ref());
        self.is_woken = false;
        if let (Some(number), Some(shared)) = (fragment, SharedFragments::of(&context.files)) {
            self.state = shared.machine.select_fragment(number, &shared.stopped);
        }
        let copy = self.state.copy();
        let initial_state = std::mem::replace(&mut self.state, copy);
        let state = Arc::get_mut(&mut self.state).expect("the new copy is not shared yet");
        let ProgramOutput { stretch, exit } = state.go_on(clock, input.as_ref());
        if fragment.is_some() {
            SharedFragments::update(&mut context.files, |shared| {
                shared.machine = self.state.clone();
                shared.stopped.clear();
            });
        }
        self.scheduled_requests = stretch.wishes.into();
        self.batch = Arc::new(BatchRecord {
            initial_state,
            input,
            started_at: now,
            // A batch that only computes in library code must still take some time.
            lines: stretch.lines.max(stretch.goes_on.into()),
            can_continue: stretch.goes_on,
            exit,
        });
    }
}

/// Ends the job. As with the real `go run`, a nonzero exit code is printed as `exit status N`, and
/// the job exits with 1. A line typed at the Go prompt (`is_line`) exits with the program's own
/// code.
fn exit_job(context: &mut JobContext, code: i32, is_line: bool) {
    if code == 0 || is_line {
        return context.exit(code);
    }
    context.write_stderr(format!("exit status {code}\n"));
    context.exit(Failure::ERROR);
}
