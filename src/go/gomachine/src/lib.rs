//! A virtual machine that runs compiled Go programs under virtual time.
//!
//! A `Machine` executes the bytecode defined in [`code`], with all goroutines sharing one heap. It
//! does no I/O itself. It emits requests ([`HostRequest`]) to print, sleep or call etcd, and the
//! host feeds the responses back. The whole machine is a cloneable value, so any earlier state can
//! be saved and resumed.
//!
//! This crate must not depend on the compiler.

mod capacity;
mod channel;
pub mod code;
mod composite;
mod fragment;
mod goroutine;
mod inspect;
mod math;
mod memory;
mod native;
mod rand_source;
mod range_loop;
mod raw_pointer;
mod reflect;
mod run;
mod strings;
pub mod value;

use std::{collections::VecDeque, sync::Arc};

use code::Code;
use fragment::{NO_FRAGMENT, RunningFragment};
use goroutine::Goroutine;
use memory::Memory;
use units::Map;
use value::Value;

pub use capacity::Layout;
pub use inspect::{Breakpoint, DebugSnapshot, GoroutineSnapshot, VariableSnapshot};
pub use native::{HostRequest, NATIVES};

/// Follows the line number in the warning about a capacity that real Go might not report.
pub const CAPACITY_WARNING: &str =
    "predicting the exact capacity of this slice is not yet supported by etcdscope";

/// The reason why a goroutine stopped executing instructions.
#[derive(Clone, Debug, PartialEq)]
enum StopReason {
    /// The goroutine is blocked or has yielded.
    Blocked,
    /// The goroutine has finished.
    Finished,
    /// The program exits with this code.
    Exit(i32),
    /// The goroutine panics with this value. A nil value stands for `runtime.Goexit`.
    Panic(Value),
    RuntimeError(String),
    /// A fatal error with this message, which the program can't recover from.
    Fatal(String),
    /// Execution reached the requested breakpoint.
    Breakpoint,
}

/// The number of instructions that one call to `run_batch` may execute. Once they are used up, the
/// machine returns to its caller at the next goroutine switch.
const INSTRUCTIONS_PER_BATCH: u64 = 200_000;
/// The number of calls to `run_batch` that may use up their whole instruction budget without any
/// goroutine blocking. At this limit, the program is terminated as a probable infinite loop.
const MAX_BATCHES_WITHOUT_BLOCKING: u64 = 500;
/// The virtual time that one line of user code takes, in nanoseconds.
const NANOS_PER_LINE: i64 = 1_000;
/// The wait reason of the main goroutine after it has called `runtime.Goexit`.
const MAIN_EXITED_WAIT_REASON: &str = "exited";
/// The maximum number of goroutines that may exist at the same time.
const MAX_GOROUTINES: usize = 100_000;

/// The result of running a program until it exits, all of its goroutines block, or its instruction
/// budget is spent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExecutionBatch {
    /// The program's requests to the host, such as printing or calling etcd. Each comes with the
    /// number of source lines that this batch had executed when the request was made.
    pub wishes: Vec<(u32, HostRequest)>,
    pub lines: u32,
    /// Whether the batch ended only because its instruction budget was spent, so the program can
    /// continue without new input.
    pub goes_on: bool,
}

/// A running Go program. Clones share unchanged state, so a session can cheaply keep one for each
/// point in its history.
#[derive(Clone, Debug, PartialEq)]
pub struct Machine {
    code: Arc<Code>,
    memory: Memory,
    /// The heap slot of each package-level variable.
    globals: Arc<Vec<u32>>,
    /// The goroutine that is executing. It is taken out of `goroutines` while it runs.
    current: Goroutine,
    goroutines: Map<u32, Arc<Goroutine>>,
    /// The IDs of the runnable goroutines. They run after the one in `run_next`.
    run_queue: VecDeque<u32>,
    run_next: Option<u32>,
    last_goroutine_id: u32,
    /// Maps the ID of each unanswered host request to the waiting goroutine, as (goroutine ID, wait
    /// generation). The generation is a per-goroutine counter that identifies one particular wait.
    pending_requests: Map<u32, (u32, u32)>,
    last_request_id: u32,
    /// The messages that the host delivered on each stream while no goroutine was receiving from
    /// that stream, keyed by stream ID.
    stream_buffers: Map<u32, VecDeque<Vec<Value>>>,
    /// The goroutines that are blocked until woken by key, grouped by that key. Each entry is
    /// (goroutine ID, wait generation), where the generation is a per-goroutine counter that
    /// identifies one particular wait.
    parked: Map<Value, VecDeque<(u32, u32)>>,
    batch: ExecutionBatch,
    /// The current virtual time, in nanoseconds since the Unix epoch.
    pub clock: i64,
    /// The state of the program's pseudorandom number generator.
    rng_state: u64,
    /// The command-line arguments, starting with the program name.
    args: Vec<String>,
    /// The environment variables, each as `NAME=VALUE`.
    pub environment: Vec<String>,
    exit_code: Option<i32>,
    /// Whether the program was warned that real Go may give a slice another capacity.
    has_capacity_warning: bool,
    /// The number of calls to `run_batch` that have used up their instruction budget since a
    /// goroutine last blocked.
    batches_without_blocking: u64,
    /// The point at which execution pauses for inspection, if any.
    breakpoint: Option<Breakpoint>,
    /// The source lines at which `breakpoint` may pause. Empty stands for all.
    breakpoint_lines: Vec<u32>,
    /// The number of the fragment whose goroutines run.
    fragment: u32,
    fragments: Map<u32, RunningFragment>,
    /// The fragment that has opened each stream.
    stream_owners: Map<u32, u32>,
    /// The sleeping goroutines whose timers were lost when their fragment ended.
    orphaned_sleepers: Vec<u32>,
}

impl Machine {
    /// Creates a machine that is ready to run the program from its start. `clock` is in nanoseconds
    /// since the Unix epoch.
    pub fn new(code: Arc<Code>, args: Vec<String>, clock: i64, seed: u64) -> Self {
        let start = code.start;
        let mut machine = Self::without_code(seed);
        (machine.args, machine.clock) = (args, clock);
        machine.load(code);
        machine.spawn(&value::Closure::new(start, Vec::new()), Vec::new());
        machine
    }

    /// Creates a machine for [`Self::load_fragment`].
    pub fn without_code(seed: u64) -> Self {
        Self {
            code: Arc::default(),
            memory: Memory::default(),
            globals: Arc::default(),
            current: Goroutine::default(),
            goroutines: Map::new(),
            run_queue: VecDeque::new(),
            run_next: None,
            last_goroutine_id: 0,
            pending_requests: Map::new(),
            last_request_id: 0,
            stream_buffers: Map::new(),
            parked: Map::new(),
            batch: ExecutionBatch::default(),
            clock: 0,
            rng_state: seed,
            args: Vec::new(),
            environment: Vec::new(),
            exit_code: None,
            has_capacity_warning: false,
            batches_without_blocking: 0,
            breakpoint: None,
            breakpoint_lines: Vec::new(),
            fragment: NO_FRAGMENT,
            fragments: Map::new(),
            stream_owners: Map::new(),
            orphaned_sleepers: Vec::new(),
        }
    }

    /// Replaces the code, and allocates the package-level variables that are new in it.
    fn load(&mut self, code: Arc<Code>) {
        let globals = Arc::make_mut(&mut self.globals);
        for zero in &code.globals[globals.len()..] {
            globals.push(
                self.memory
                    .alloc_value(code.constants[*zero as usize].clone())
                    .slot,
            );
        }
        self.code = code;
    }

    /// Returns the exit code, or `None` if the program is still running.
    pub const fn exit_code(&self) -> Option<i32> {
        self.exit_code
    }

    /// Creates a goroutine that calls `closure`, and schedules it to run next.
    fn spawn(&mut self, closure: &value::Closure, arguments: Vec<Value>) {
        self.last_goroutine_id += 1;
        let count = arguments.len();
        let goroutine = Goroutine {
            id: self.last_goroutine_id,
            spawn_line: self.current_user_line(),
            fragment: self.fragment,
            is_started_by_user: self
                .current
                .frames
                .last()
                .is_none_or(|frame| self.frame_function(frame).source != 0),
            stack: arguments,
            ..Goroutine::default()
        };
        let parent = std::mem::replace(&mut self.current, goroutine);
        let entered = self.enter_closure(closure, count);
        debug_assert_eq!(
            entered,
            Ok(()),
            "the first function of a goroutine has room"
        );
        let goroutine = std::mem::replace(&mut self.current, parent);
        self.goroutines
            .insert(self.last_goroutine_id, Arc::new(goroutine));
        self.schedule_next(self.last_goroutine_id);
    }

    /// Makes a goroutine the next one to run. The goroutine it displaces moves to the back of the
    /// run queue.
    fn schedule_next(&mut self, goroutine_id: u32) {
        if let Some(displaced) = self.run_next.replace(goroutine_id) {
            self.run_queue.push_back(displaced);
        }
    }

    /// Unblocks a goroutine and schedules it to run next.
    fn wake(&mut self, goroutine_id: u32) {
        if let Some(goroutine) = self.goroutines.get_mut(&goroutine_id) {
            Arc::make_mut(goroutine).wait_reason = None;
            self.schedule_next(goroutine_id);
        }
    }

    /// Adds a request for the host to the current batch.
    fn emit_request(&mut self, request: HostRequest) {
        self.batch.wishes.push((self.batch.lines, request));
    }

    /// Runs the program until it exits, all goroutines are blocked, or the instruction budget of
    /// the batch is spent.
    pub fn run_batch(&mut self) -> ExecutionBatch {
        let mut budget = INSTRUCTIONS_PER_BATCH;
        self.begin_fragment_batch();
        while self.exit_code.is_none() {
            if budget == 0 && (self.run_next.is_some() || !self.run_queue.is_empty()) {
                self.yield_to_host();
                break;
            }
            let Some(next) = self.run_next.take().or_else(|| self.run_queue.pop_front()) else {
                self.on_idle();
                break;
            };
            if self.hand_over(next) {
                continue;
            }
            let Some(goroutine) = self.goroutines.remove(&next) else {
                continue;
            };
            self.current = Arc::unwrap_or_clone(goroutine);
            self.current.fragment = self.fragment;
            let stop = self.run_current_goroutine(&mut budget);
            let mut goroutine = std::mem::take(&mut self.current);
            match stop {
                None => {
                    // The goroutine was preempted, so it goes to the back of the run queue.
                    goroutine.wait_reason = None;
                    self.run_queue.push_back(next);
                    self.goroutines.insert(next, Arc::new(goroutine));
                }
                Some(StopReason::Breakpoint) => {
                    self.breakpoint = None;
                    self.goroutines.insert(next, Arc::new(goroutine));
                    break;
                }
                Some(StopReason::Blocked) => {
                    self.batches_without_blocking = 0;
                    self.goroutines.insert(next, Arc::new(goroutine));
                }
                Some(StopReason::Exit(code)) => self.exit_code = Some(code),
                Some(StopReason::Fatal(message)) => self.exit_with_fatal_error(&message),
                Some(_) => self.on_goroutine_finished(next),
            }
        }
        self.end_fragment_batch();
        std::mem::take(&mut self.batch)
    }

    /// Marks the current `ExecutionBatch` as unfinished, so that the host calls `run_batch` again.
    /// If the program has run too long without blocking, terminates the program with a fatal error
    /// instead.
    fn yield_to_host(&mut self) {
        self.batches_without_blocking += 1;
        if self.batches_without_blocking < MAX_BATCHES_WITHOUT_BLOCKING {
            self.batch.goes_on = true;
            return;
        }
        let steps = MAX_BATCHES_WITHOUT_BLOCKING * INSTRUCTIONS_PER_BATCH / 1_000_000;
        self.exit_with_fatal_error(&format!(
            "program ran {steps} million steps without blocking (possible infinite loop)"
        ));
    }

    /// Prints `fatal error: …` to standard error and exits with code 2, as the Go runtime does.
    fn exit_with_fatal_error(&mut self, message: &str) {
        let text = format!("fatal error: {message}\n");
        self.emit_request(HostRequest::Print(true, text.into_bytes()));
        self.exit_code = Some(2);
    }

    /// Handles the case where no goroutine is runnable. Unless a response from the host is
    /// outstanding, ends the program with Go's deadlock error.
    fn detect_deadlock(&mut self) {
        if !self.pending_requests.is_empty() {
            return;
        }
        let goroutines = self.goroutines.iter();
        let mut goroutines =
            goroutines.filter(|(_, goroutine)| goroutine.fragment == self.fragment);
        let first = goroutines.find_map(|(number, goroutine)| {
            Some((self.reported_id(*number), goroutine.wait_reason?))
        });
        let (number, wait_reason) = first.unwrap_or((1, "select (no cases)"));
        if wait_reason == MAIN_EXITED_WAIT_REASON {
            return self
                .exit_with_fatal_error("no goroutines (main called runtime.Goexit) - deadlock!");
        }
        self.exit_with_fatal_error(&format!(
            "all goroutines are asleep - deadlock!\n\ngoroutine {number} [{wait_reason}]:"
        ));
    }
}
