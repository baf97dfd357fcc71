//! What a visit is: pure, and all that time travel rewinds.
//!
//! A [`Session`] is moved by [`Action`]s and by nothing else; the pictures of [`view`] are read
//! from it. It must not know a wall clock, a browser or a file. Invariants: 1. The same journal
//! gives the same scene, whoever replays it. 2. How virtual time was cut into slices leaves no
//! trace. 3. What the page itself remembers (drafts, sizes, clock settings) never comes here.
//!
//! ```
//! use session::{Action, Session};
//! use sim::Config;
//! use units::Micros;
//!
//! let mut session = Session::ready(Config::tutorial());
//! let ticket = session.exec("api", "put hello world", None)?;
//! session.apply(Action::Advance(Micros::from_ms(100)))?;
//! assert_eq!(session.exec_poll(&ticket).stdout, b"OK\n");
//! # Ok::<(), session::Refusal>(())
//! ```

mod action;
mod background;
mod boot;
mod borrowed;
mod build_view;
pub mod commands;
mod digest;
mod ends;
pub mod errors;
mod exchange;
mod exec;
mod hints;
mod input;
mod journal;
mod kinds;
mod kubelet;
pub mod lesson;
pub mod link;
mod outside;
mod play;
mod precheck;
mod printed;
mod program_fault;
mod renewal;
mod scene;
pub mod script;
pub mod sheet;
mod shell;
mod state;
pub mod task;
mod time;
mod transcript;
mod turn;
pub mod view;

pub use action::{Action, Command, Refusal};
pub use borrowed::{AnotherFile, Borrowed};
pub use digest::PaneData;
pub use exec::{Report, Status, Ticket};
pub use journal::{Entry, Journal, Stamp};
pub use outside::{Outside, OutsideCall};
pub use play::PLAY_BYTES_MAX;
pub use shell::{FIRST_SHELL, SCRIPT_SHELL, event_of};
pub use state::State;
pub use time::{Position, Seek};
pub use transcript::visible;

use scene::Scene;
use time::Branch;
use units::{Files, Map, Micros, WORKING};
use view::ShellKind;

/// Virtual time after which a cluster that has not come together is shown as it is.
const BOOT_LIMIT: Micros = Micros::from_secs(30);

/// Events that one [`Action::Step`] looks through before it gives up.
const STEP_EVENTS_MAX: u32 = 100_000;

/// A visit: a world, its shells, and the inputs that led here.
#[derive(Clone, Debug)]
pub struct Session {
    /// The moment at the playhead; at the end of the branch looked at, unless that has a tip.
    scene: Scene,
    branches: Vec<Branch>,
    /// The place of the branch looked at.
    looked: usize,
    /// How often the playhead was moved or another branch chosen.
    moves: u64,
    /// Reports of runs that someone holds a ticket for.
    reports: Map<u64, exec::Filed>,
}

impl Session {
    /// A new cluster at time 0, with one shell at its first member.
    #[must_use]
    pub fn new(config: sim::Config) -> Self {
        let scene = Scene::new(config);
        let branches = vec![Branch::new(time::MAIN, &scene)];
        Self {
            scene,
            branches,
            looked: 0,
            moves: 0,
            reports: Map::new(),
        }
    }

    /// A new cluster, advanced until its members agree on a leader, a version and each other.
    #[must_use]
    pub fn ready(config: sim::Config) -> Self {
        let mut session = Self::new(config);
        session.settle();
        session
    }

    /// Lets time pass until the members agree, if they will.
    fn settle(&mut self) {
        if !self.world().config().flags.campaigns {
            // Nobody will lead before somebody is told to.
            return self.advance(Micros::from_secs(1));
        }
        while !self.scene.at_rest() && self.now() < BOOT_LIMIT && self.next().is_some() {
            self.live_step();
        }
        // A whole second, so that the first thing a visitor reads is not a boot's odd moment.
        let second = Micros::from_secs(1).0;
        let to = Micros(self.now().0.div_ceil(second) * second);
        self.advance(to.since(self.now()));
    }

    /// Plays a journal on a new cluster: the same scene, hash included.
    #[must_use]
    pub fn replay(config: sim::Config, journal: &Journal) -> Self {
        let mut session = Self::new(config);
        for entry in &journal.entries {
            session.live_to(entry.stamp);
            // What was refused was never written down, and the same scene refuses the same.
            let _done = session.apply_recorded(entry.action.clone(), entry.legacy);
        }
        session.live_to(journal.end);
        session
    }

    /// The same moment of a replay.
    fn live_to(&mut self, stamp: Stamp) {
        while self.scene.world().events() < stamp.events && self.next().is_some() {
            self.live_step();
        }
        self.scene.world.pass_to(stamp.time);
    }

    /// Changes the visit.
    ///
    /// # Errors
    /// Says what to do instead; nothing changed then.
    pub fn apply(&mut self, action: Action) -> Result<(), Refusal> {
        self.apply_recorded(action, false)
    }

    /// Whether the latest input up to the playhead was recorded in script format 4 or earlier.
    /// While that is so, the session behaves as it did then, bugs included.
    pub const fn is_legacy_input(&self) -> bool {
        self.scene.legacy_input
    }

    /// Like [`Self::apply`], for an action that may come from script format 4 or earlier.
    fn apply_recorded(&mut self, action: Action, legacy: bool) -> Result<(), Refusal> {
        match action {
            Action::Advance(span) => self.advance(span),
            Action::Step => self.step()?,
            Action::Submit { .. }
            | Action::Run { .. }
            | Action::Interrupt { .. }
            | Action::Signal { .. }
            | Action::Input { .. }
            | Action::EndOfInput { .. }
            | Action::OpenShell { .. }
            | Action::OpenGoShell { .. }
            | Action::CloseShell { .. }
            | Action::Endpoint { .. }
            | Action::File { .. }
            | Action::Borrow(_)
            | Action::Outside { .. }
            | Action::Fault(_) => {
                self.refuse_past()?;
                let stamp = self.scene.stamp();
                let settled = self.scene.settled();
                let runs = self.scene.runs;
                self.scene.input(&action, legacy)?;
                let entry = Entry {
                    stamp,
                    settled,
                    runs,
                    action,
                    legacy,
                };
                let branch = &mut self.branches[self.looked];
                branch.entries.push_back(entry);
                branch.observe(&mut self.scene);
            }
            Action::Seek(_)
            | Action::Fork { .. }
            | Action::Switch { .. }
            | Action::RenameBranch { .. } => self.travel(&action)?,
        }
        self.file_reports();
        Ok(())
    }

    /// The earliest event of the end, written down.
    fn live_step(&mut self) -> sim::Happened {
        let happened = self.scene.step();
        if happened == sim::Happened::Something {
            // Before a scene is kept, which would hold on to the reports.
            self.file_reports();
            self.branches[self.looked].observe(&mut self.scene);
        }
        happened
    }

    /// Lets time pass: history first, then what is new.
    fn advance(&mut self, span: Micros) {
        let to = self.now() + span;
        if self.past() {
            self.go(time::Target::Time(to));
            if self.past() {
                return;
            }
        }
        while self.next().is_some_and(|at| at <= to) {
            self.live_step();
        }
        self.scene.world.pass_to(to);
    }

    /// To the next event that isn't a bare tick.
    fn step(&mut self) -> Result<(), Refusal> {
        if self.past() {
            self.forward();
            return Ok(());
        }
        for _ in 0..STEP_EVENTS_MAX {
            if self.scene.world().next().is_none() {
                return Err(Refusal::NothingPlanned);
            }
            if self.live_step() == sim::Happened::Something {
                return Ok(());
            }
        }
        Ok(())
    }

    /// Keeps the reports that someone waits for.
    fn file_reports(&mut self) {
        for (run, report) in self.scene.take_ended() {
            if let Some(filed) = self.reports.get_mut(&run) {
                filed.report = Some(report);
            }
        }
    }

    /// Changes whenever something visible has changed; time alone is nothing visible.
    pub fn version(&self) -> u64 {
        (self.moves << 40) + self.scene.world().events() + self.scene.inputs as u64
    }

    /// Virtual time now.
    pub fn now(&self) -> Micros {
        self.scene.world().now()
    }

    /// When the earliest event is due.
    pub fn next(&self) -> Option<Micros> {
        self.scene.world().next()
    }

    /// The world, to read.
    pub fn world(&self) -> &sim::World {
        self.scene.world()
    }

    /// The visit's own files, to read.
    pub fn files(&self) -> &Files {
        &self.scene.files
    }

    /// A path as it is meant in a shell, from the root on.
    pub fn path_in(&self, shell: &str, path: &str) -> String {
        let shell = self.scene.shell(shell);
        let folder = shell.and_then(|shell| shell.value("PWD"));
        match path.strip_prefix("~/") {
            Some(rest) => format!("{WORKING}/{rest}"),
            None if path.starts_with('/') => path.to_owned(),
            None => format!("{}/{path}", folder.unwrap_or(WORKING).trim_end_matches('/')),
        }
    }

    /// 64 bits over World and shells; written as 16 hex digits wherever people read it.
    pub fn hash(&self) -> u64 {
        self.scene.hash()
    }

    /// The inputs of the branch looked at, and where it ends.
    pub fn journal(&self) -> Journal {
        Journal {
            end: self.tip().stamp(),
            entries: self.branches[self.looked].entries.clone(),
        }
    }

    /// Whether some command runs that will end by itself, or waits for its turn.
    pub fn busy(&self) -> bool {
        self.scene.shells().any(shell::Shell::busy)
    }

    /// Whether a command runs, or a node's etcd is not yet as its manifest says.
    pub fn is_under_way(&self) -> bool {
        self.busy() || self.scene.awaits_node()
    }

    /// Whether a Redis runs beside the members.
    pub const fn has_redis(&self) -> bool {
        self.scene.world.has_redis()
    }

    /// Whether the last request is an answered `put`.
    pub fn has_put(&self) -> bool {
        let last = self.scene.exchanges.values().last();
        last.is_some_and(|exchange| exchange.answered_put())
    }

    /// The faults that a line such as `sim kill infra1` asks for; none for any other line.
    pub fn faults_of(&self, line: &str) -> Option<Vec<sim::Fault>> {
        match commands::parse(line, &self.scene.member_names()) {
            Ok(Some(commands::Word::Faults(faults))) => Some(faults),
            Ok(_) | Err(_) => None,
        }
    }

    /// A name for the next shell: the first `shell N` that is free.
    pub fn free_shell_name(&self) -> String {
        self.free_shell("shell ")
    }

    /// A name that no Go shell has yet.
    pub fn free_go_shell_name(&self) -> String {
        self.free_shell("Go ")
    }

    fn free_shell(&self, kind: &str) -> String {
        (1_u32..)
            .map(|number| format!("{kind}{number}"))
            .find(|name| self.scene.shell(name).is_none())
            .expect("shells are few, numbers are many")
    }
}

impl Scene {
    /// Takes one input. `legacy` is whether it was recorded in script format 4 or earlier.
    fn input(&mut self, action: &Action, legacy: bool) -> Result<(), Refusal> {
        let before = std::mem::replace(&mut self.legacy_input, legacy);
        self.dispatch(action)
            .inspect_err(|_| self.legacy_input = before)
    }

    fn dispatch(&mut self, action: &Action) -> Result<(), Refusal> {
        match action {
            Action::Submit { shell, line } => self.take_text(self.known(shell)?, line),
            Action::Run { shell, command } => self.enqueue_command(self.known(shell)?, command),
            Action::Interrupt { shell } => self.interrupt(self.known(shell)?),
            Action::Signal { shell, signal } => self.signal(self.known(shell)?, *signal)?,
            Action::Input { shell, text } => self.type_in(self.known(shell)?, text)?,
            Action::EndOfInput { shell } => self.end_input(self.known(shell)?)?,
            Action::OpenShell { name } => self.open_shell(name, ShellKind::Etcdctl)?,
            Action::OpenGoShell { name } => self.open_shell(name, ShellKind::Go)?,
            Action::CloseShell { name } => self.close_shell(self.known(name)?),
            Action::Endpoint { shell, endpoint } => {
                let place = self.known(shell)?;
                if endpoint.trim().is_empty() {
                    return Err(Refusal::EmptyEndpoint);
                }
                endpoint
                    .trim()
                    .clone_into(&mut self.shell_mut(place).endpoint);
            }
            Action::File { path, bytes } => self.write_file(path, bytes)?,
            Action::Borrow(borrowed) => match &borrowed.content {
                Some(bytes) => self.write_file(&borrowed.path, bytes)?,
                None => return Err(Refusal::Absent(Box::new(borrowed.clone()))),
            },
            Action::Outside { call, does } => self.outside(*call, does)?,
            Action::Fault(fault) => {
                self.faults(std::slice::from_ref(fault))?;
            }
            // Time is no input; the session moves it, and looks where it likes.
            Action::Advance(_)
            | Action::Step
            | Action::Seek(_)
            | Action::Fork { .. }
            | Action::Switch { .. }
            | Action::RenameBranch { .. } => {}
        }
        self.inputs += 1;
        Ok(())
    }
}
