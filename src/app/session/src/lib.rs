//! A user's session: a simulated cluster, the shells connected to it, and the history that time
//! travel rewinds.
//!
//! A [`Session`] changes only through [`Input`]s and the passage of time. The UI reads the view models in [`view`] from
//! it. This crate must not depend on a wall clock, a browser or the real file system.
//!
//! Invariants:
//!
//! 1. Replaying the same journal always produces the same state.
//! 2. The size of the steps in which virtual time advances does not affect the state.
//! 3. UI state, such as drafts, panel sizes and clock settings, is never stored here.
//!
//! ```
//! use session::Session;
//! use sim::Config;
//! use units::Micros;
//!
//! let mut session = Session::with_ready_cluster(Config::tutorial());
//! let ticket = session.exec("api", "put hello world", None)?;
//! session.advance(Micros::from_ms(100));
//! assert_eq!(session.exec_poll(&ticket).stdout, b"OK\n");
//! # Ok::<(), session::Refusal>(())
//! ```

mod analysis;
mod build_view;
pub mod commands;
mod digest;
mod event_log;
mod files;
pub mod homework;
mod inputs;
mod kubelet;
pub mod link;
pub mod model;
pub mod play;
pub mod provenance;
mod requests;
mod scene;
pub mod script;
pub mod sheet;
mod state;
pub mod stored;
pub mod task;
mod terminal;
mod time;
pub mod view;

pub use digest::PaneData;
pub use files::borrowed::{AnotherFile, Borrowed};
pub use files::from_snapshot::MAX_SNAPSHOT_BYTES;
pub use inputs::external::{ExternalAction, ExternalCall};
pub use inputs::input::{Command, Input};
pub use inputs::journal::Stamp;
pub use inputs::refusal::Refusal;
pub use state::State;
pub use terminal::all_members::ALL_MEMBERS;
pub use terminal::command_runner::command_seed;
pub use terminal::exec::{Report, Status, Ticket};
pub use terminal::line_budget::{LineBudget, LineLimit};
pub use terminal::shell::{
    FIRST_SHELL, REPL_SHELL, SCRIPT_SHELL, UNNUMBERED_LINE, is_numbered_shell, notice_to_event,
    shell_number,
};
pub use terminal::transcript::replace_control_chars;
pub use time::{CAPTION_CHARS_MAX, Caption, KeptComparison, Navigation, Position, Seek, Timeline};
pub use time::{
    FactReplay, Pairing, Rebase, RebaseError, SkipReason, SkippedInput, find_generated_ids,
};

use inputs::journal::JournalEntry;
use scene::Scene;
use time::Branch;
use units::{DEFAULT_WORKING_DIR, Files, Map, Micros};

/// The maximum virtual time to wait for a new cluster to start up before showing it anyway.
const BOOT_LIMIT: Micros = Micros::from_secs(30);

/// The maximum number of events that one [`Session::step`] processes while looking for one that
/// isn't a plain tick.
const STEP_EVENTS_MAX: u32 = 100_000;

/// A simulated cluster, its shells, and the history of inputs that led to its state.
#[derive(Clone, Debug)]
pub struct Session {
    /// The state at the moment being viewed. When the user has rewound, the state at the end of the
    /// branch is kept in that branch's `tip` instead.
    scene: Scene,
    branches: Vec<Branch>,
    /// The index in `branches` of the branch being viewed.
    current_branch: usize,
    /// The number of times that the playhead was moved or the branch was switched.
    navigation_count: u64,
    /// The output and exit status of the commands started with `Session::exec`, by run number.
    reports: Map<u64, terminal::exec::ReportSlot>,
    /// What a redo restores, latest last. An input or a change of branch clears it.
    undone: Vec<std::sync::Arc<time::Undone>>,
    /// See [`Self::keep_running_past_limits`].
    runs_past_limits: bool,
    /// The session's beginning, once it has run past a limit.
    ended_recording: Option<std::sync::Arc<script::Record>>,
    /// See [`Self::earlier_release`].
    earlier_release: Option<std::sync::Arc<script::EarlierRelease>>,
}

impl Session {
    /// Creates a session with a new cluster at time 0 and one shell connected to the first member.
    #[must_use]
    pub fn new(config: sim::Config) -> Self {
        let scene = Scene::new(config);
        let branches = vec![Branch::new(time::MAIN_BRANCH, &scene)];
        Self {
            scene,
            branches,
            current_branch: 0,
            navigation_count: 0,
            reports: Map::new(),
            undone: Vec::new(),
            runs_past_limits: false,
            ended_recording: None,
            earlier_release: None,
        }
    }

    /// Creates a session and advances it until the members agree on the leader, the cluster version
    /// and the membership.
    #[must_use]
    pub fn with_ready_cluster(config: sim::Config) -> Self {
        let mut session = Self::new(config);
        session.wait_for_cluster();
        session
    }

    /// Advances time until the cluster has started up or `BOOT_LIMIT` is reached.
    fn wait_for_cluster(&mut self) {
        if !self.world().config().flags.campaigns {
            // Automatic elections are off, so there is no leader until the user starts an election.
            return self.advance(Micros::from_secs(1));
        }
        while !self.scene.is_cluster_converged()
            && self.now() < BOOT_LIMIT
            && self.next_event_time().is_some()
        {
            self.step_and_record();
        }
        // Round up to a whole second, so that the first time the user sees is a round number.
        let second = Micros::from_secs(1).0;
        let to = Micros(self.now().0.div_ceil(second) * second);
        self.advance(to.since(self.now()));
    }

    /// Processes the next simulation event at the end of the branch, and records its effects in the
    /// branch's history.
    fn step_and_record(&mut self) -> sim::Happened {
        let happened = self.scene.step();
        if happened == sim::Happened::Something || !self.scene.timeline_events.is_empty() {
            // Take the reports before a checkpoint is saved, or the checkpoint would retain them.
            self.store_finished_reports();
            self.branches[self.current_branch].record_events_and_keyframe(&mut self.scene);
            self.discard_history_past_limits();
        }
        happened
    }

    /// Advances time by `span`, first through any recorded history and then through new events.
    pub fn advance(&mut self, span: Micros) {
        let to = self.now() + span;
        if self.is_in_past() {
            self.seek_to_target(time::ReplayTarget::Time(to));
        }
        if !self.is_in_past() {
            while self.next_event_time().is_some_and(|at| at <= to) {
                self.step_and_record();
            }
            self.scene.world.advance_clock_to(to);
        }
        self.store_finished_reports();
    }

    /// Advances to the next event that isn't a plain tick.
    ///
    /// # Errors
    /// Fails if no event is scheduled, or if the session has reached a limit.
    pub fn step(&mut self) -> Result<(), Refusal> {
        if self.is_in_past() {
            self.step_forward();
            return Ok(());
        }
        self.check_clock()?;
        for _ in 0..STEP_EVENTS_MAX {
            if self.scene.world().next_event_at().is_none() {
                return Err(Refusal::NothingPlanned);
            }
            if self.step_and_record() == sim::Happened::Something {
                break;
            }
        }
        self.store_finished_reports();
        Ok(())
    }

    /// Stores the output and exit status of finished commands that were started with
    /// `Session::exec`, so that the caller can poll for them. Discards those of other commands.
    fn store_finished_reports(&mut self) {
        for (run, report) in self.scene.take_ended_reports() {
            if let Some(slot) = self.reports.get_mut(&run) {
                slot.report = Some(report);
            }
        }
    }

    /// Returns a number that changes whenever something visible changes. The passage of time alone
    /// does not change it.
    pub fn version(&self) -> u64 {
        (self.navigation_count << 40) + self.scene.world().event_count() + self.scene.inputs as u64
    }

    /// Returns the virtual time at the playhead.
    pub fn now(&self) -> Micros {
        self.scene.world().now()
    }

    /// Returns the time of the next scheduled event, or `None` if there is none.
    pub fn next_event_time(&self) -> Option<Micros> {
        self.scene.world().next_event_at()
    }

    /// Returns the simulation state at the playhead.
    pub fn world(&self) -> &sim::World {
        self.scene.world()
    }

    /// Returns the session's virtual file system.
    pub fn files(&self) -> &Files {
        &self.scene.files
    }

    /// Resolves `path` to an absolute path, using the working directory of `shell` and expanding a
    /// leading `~/`.
    pub fn resolve_path(&self, shell: &str, path: &str) -> String {
        let shell = self.scene.shell(shell);
        let directory = shell.and_then(|shell| shell.variable("PWD"));
        match path.strip_prefix("~/") {
            Some(rest) => format!("{DEFAULT_WORKING_DIR}/{rest}"),
            None if path.starts_with('/') => path.to_owned(),
            None => format!(
                "{}/{path}",
                directory
                    .unwrap_or(DEFAULT_WORKING_DIR)
                    .trim_end_matches('/')
            ),
        }
    }

    /// Returns a 64-bit hash of the simulation and the shells. It is shown to users as 16 hex
    /// digits.
    pub fn hash(&self) -> u64 {
        self.scene.hash()
    }

    /// Returns whether any shell has a queued command, or is running one that will finish on its
    /// own.
    pub fn is_any_shell_busy(&self) -> bool {
        self.scene.shells().any(terminal::shell::Shell::is_busy)
    }

    /// Returns whether a shell is busy, or the simulated kubelet has not yet made etcd match its
    /// static pod manifest.
    pub fn has_work_in_progress(&self) -> bool {
        self.is_any_shell_busy() || self.scene.is_node_converging()
    }

    /// Returns whether the simulation includes Redis as well as etcd.
    pub const fn has_redis(&self) -> bool {
        self.scene.world.has_redis()
    }

    /// Returns the faults that a command such as `sim kill infra1` injects, or `None` for any other
    /// command.
    pub fn parse_faults(&self, line: &str) -> Option<Vec<sim::Fault>> {
        match commands::parse(line, &self.scene.member_names()) {
            Ok(Some(commands::SimCommand::Faults(faults))) => Some(faults),
            Ok(_) | Err(_) => None,
        }
    }

    /// Returns the first unused name of the form `shell N`.
    pub fn free_shell_name(&self) -> String {
        self.unused_shell_name(terminal::shell::DEFAULT_NAME_PREFIX)
    }

    /// Returns the first unused name of the form `Go N`.
    pub fn free_go_shell_name(&self) -> String {
        self.unused_shell_name("Go ")
    }

    fn unused_shell_name(&self, prefix: &str) -> String {
        (1_u32..)
            .map(|number| format!("{prefix}{number}"))
            .find(|name| self.scene.shell(name).is_none())
            .expect("the number of shells is limited, so some name is free")
    }
}
