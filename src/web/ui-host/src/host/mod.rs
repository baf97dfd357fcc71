//! The owner of the session. Every panel reads and changes the session through a [`Host`].
//!
//! This module must not implement any etcd behavior. A `Host` is a pointer and a change stamp: it
//! is cheap to clone, and it compares unequal once the session or its clock has changed.

pub mod active_shell;
mod article_runs;
mod back_pressure;
mod bench;
mod breakpoints;
mod captions;
mod clock;
mod demonstration;
mod dispatch;
mod display;
mod document;
mod editing;
mod effect_owners;
mod explanations;
mod external_clients;
mod external_files;
mod frame_loop;
pub mod initial_session;
mod input_queue;
mod jumps;
mod lesson_clock;
pub mod links;
mod local_output;
mod loops;
pub mod motion;
mod navigation;
mod notifications;
mod options;
mod player;
mod presenting;
mod programs;
mod prompt_shell;
mod reset;
mod resting;
mod saved;
mod session_origin;
mod session_switch;
mod sessions;
mod settling;
mod subscriptions;
mod time_state;
mod time_travel;
mod ui;
mod undo;
mod what_if;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use crate::host::motion::{AnimationFrame, Animations};
use session::{Refusal, Report, Ticket, view::Cluster};
use ui_base::platform::browser;
use units::Micros;

pub use back_pressure::EffectProbe;
pub use bench::run_benchmark;
pub use captions::CaptionTarget;
pub use clock::{Goal, GoalRun, LessonRun, PlaybackClock, Speed};
pub use demonstration::DemonstrationStatus;
pub use dispatch::Outcome;
pub use document::{Document, RestoredSession, UnsavedSession};
pub use editing::EditedFile;
pub use effect_owners::{GuideControls, Ownership, use_effect_owner};
pub use external_clients::{ExternalClientStatus, PauseImpact, ServerStatus};
pub use external_files::missing_file;
pub use frame_loop::FRAME_BUDGET_MS;
pub use input_queue::{Drafts, navigation_action};
pub use local_output::LocalLine;
pub use player::STAGE_KEY;
pub use programs::{ARGUMENTS_DRAFT_PREFIX, PROGRAM_DRAFT_PREFIX, list_unlisted_programs};
pub use saved::{ReplayOutcome, RestoreStatus, has_unsent_commands, read_state};
pub use session::{Input, Navigation, Seek, Session};
pub use session_origin::SessionOrigin;
pub use sessions::{OpenStatus, link_id};
pub use subscriptions::{use_host_updates, use_host_value};
pub use time_state::TimeState;
pub use time_travel::DeferredAction;

/// Identifies a state of the session for caching: the session ID, its version and the virtual time.
type SessionVersion = (u32, u64, Micros);

/// The state shared by all clones of a `Host`: the session, the clock that drives it, and the
/// subscribers to its changes.
struct HostState {
    session: RefCell<Session>,
    clock: RefCell<PlaybackClock>,
    typed: RefCell<input_queue::TerminalState>,
    attention: time_state::Attention,
    fork_offer: RefCell<Option<DeferredAction>>,
    sessions: sessions::Sessions,
    navigation: navigation::Navigation,
    playground: options::Playground,
    ui: ui::Ui,
    owners: Rc<effect_owners::Owners>,
    driver: frame_loop::FrameLoop,
    rest: resting::Rest,
    player: player::PlayerState,
    display: display::Display,
    animations: Animations,
    external_clients: external_clients::ExternalClients,
    render_schedule: notifications::Notifier,
    back_pressure: back_pressure::BackPressure,
    /// The cached cluster view model, and the session state that it was built from.
    cluster: RefCell<Option<(SessionVersion, Rc<Cluster>)>>,
    /// The ID of the session being shown.
    session_id: Cell<u32>,
    /// The number of times that the user has jumped or stepped to another point in simulated time.
    seek_count: Cell<u32>,
    /// The number of inputs when an explanation was last opened.
    inputs_when_explained: Cell<usize>,
    /// The virtual time at which a breakpoint last paused the clock.
    last_break: Cell<Option<Micros>>,
    /// The wall-clock time at which running texts, such as countdowns, were last updated.
    last_text_update_ms: Cell<f64>,
    prefers_reduced_motion: bool,
    /// A counter for rendering the app in steps at startup. Each animation frame increases the
    /// counter until it reaches [`STARTUP_COMPLETE`].
    startup_progress: Cell<u8>,
}

/// The startup progress at which the whole app is rendered. Earlier frames render only what the
/// user sees first.
const STARTUP_COMPLETE: u8 = 32;
/// The amount that an animation frame adds to `startup_progress` while no command is running. Less
/// is added during a command, so that its output is rendered before secondary UI.
const STARTUP_PROGRESS_PER_FRAME: u8 = 16;
const STARTUP_PROGRESS_PER_BUSY_FRAME: u8 = 1;
/// The maximum number of events without a visible effect that one step skips.
const MAX_INVISIBLE_STEPS: u32 = 100;

/// A cheaply cloneable handle to the session, with a change stamp that tells Yew when to re-render.
#[derive(Clone)]
pub struct Host {
    inner: Rc<HostState>,
    stamp: u64,
}

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner) && self.stamp == other.stamp
    }
}

impl std::fmt::Debug for Host {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Host")
            .field("stamp", &self.stamp)
            .finish_non_exhaustive()
    }
}

impl Host {
    /// Creates a host that owns `session`.
    #[must_use]
    pub fn new(session: Session) -> Self {
        Self::with_owners(session, Rc::default())
    }

    fn with_owners(session: Session, owners: Rc<effect_owners::Owners>) -> Self {
        let inner = HostState {
            sessions: sessions::Sessions::new(&session),
            session: RefCell::new(session),
            clock: RefCell::default(),
            typed: RefCell::default(),
            attention: time_state::Attention::default(),
            fork_offer: RefCell::default(),
            navigation: navigation::Navigation::default(),
            playground: options::Playground::default(),
            ui: ui::Ui::default(),
            owners,
            driver: frame_loop::FrameLoop::default(),
            rest: resting::Rest::default(),
            player: player::PlayerState::default(),
            display: display::Display::default(),
            animations: Animations::default(),
            external_clients: external_clients::ExternalClients::default(),
            render_schedule: notifications::Notifier::default(),
            back_pressure: back_pressure::BackPressure::default(),
            cluster: RefCell::default(),
            session_id: Cell::new(0),
            seek_count: Cell::new(0),
            inputs_when_explained: Cell::default(),
            last_break: Cell::default(),
            last_text_update_ms: Cell::new(0.0),
            prefers_reduced_motion: browser::matches_media("(prefers-reduced-motion: reduce)"),
            startup_progress: Cell::new(if browser::window().is_none() {
                STARTUP_COMPLETE
            } else {
                0
            }),
        };
        Self {
            inner: Rc::new(inner),
            stamp: 0,
        }
    }

    /// Calls `reader` with the session. The session is borrowed meanwhile, so `reader` must not
    /// change anything through the host.
    pub fn read<R>(&self, reader: impl FnOnce(&Session) -> R) -> R {
        reader(&self.inner.session.borrow())
    }

    /// Returns the view model of the cluster. It is cached, so that all panels share one copy.
    pub fn cluster(&self) -> Rc<Cluster> {
        let version = (self.session_id(), self.read(Session::version), self.now());
        let mut cache = self.inner.cluster.borrow_mut();
        match &*cache {
            Some((cached_version, cluster)) if *cached_version == version => cluster.clone(),
            _ => {
                let cluster = Rc::new(self.read(Session::cluster));
                *cache = Some((version, cluster.clone()));
                cluster
            }
        }
    }

    /// Whether the initial view has been rendered, so that closed or secondary UI can be rendered
    /// too.
    pub fn is_startup_complete(&self) -> bool {
        self.inner.startup_progress.get() >= STARTUP_COMPLETE
    }

    /// Returns the current virtual time.
    pub fn now(&self) -> Micros {
        self.read(Session::now)
    }

    /// Returns a copy of the playback clock's settings.
    pub fn clock(&self) -> PlaybackClock {
        self.inner.clock.borrow().clone()
    }

    /// Changes the playback clock's settings and notifies subscribers.
    pub fn set_clock(&self, change: impl FnOnce(&mut PlaybackClock)) {
        change(&mut self.inner.clock.borrow_mut());
        self.notify_clock_changed();
        self.request_frame();
    }

    /// Applies an input and notifies subscribers. If the user is viewing the past, the input is
    /// postponed and the user is offered a new branch to run it on. Any other error is printed in
    /// the first shell.
    pub fn apply(&self, input: Input) {
        match self.try_apply(input.clone()) {
            Err(Refusal::Past(_)) => self.defer_until_fork(DeferredAction::Input(input)),
            Err(error) => self.report_rejected_action(error),
            Ok(()) => self.play_out(&input),
        }
    }

    /// Prints an action's error in the first shell.
    pub fn report_rejected_action(&self, error: Refusal) {
        let first = self.read(Session::shells).into_iter().next();
        let first = first.map_or_else(String::new, |shell| shell.name);
        self.print_action_error(&first, error);
        self.notify_changed();
    }

    /// Applies an input and notifies subscribers, returning any error to the caller.
    ///
    /// # Errors
    /// Fails if [`Session::apply_input`] rejects the input.
    pub fn try_apply(&self, input: Input) -> Result<(), Refusal> {
        if let Input::Fault(_) | Input::Interrupt { .. } = input {
            self.round_up_to_millisecond();
        }
        let ends_input = matches!(input, Input::EndOfInput { .. });
        let result = self.inner.session.borrow_mut().apply_input(input);
        if ends_input {
            self.run_lesson_clock_for_command();
        }
        self.notify_changed();
        self.request_frame();
        result
    }

    /// Starts a command for the JavaScript API. See [`Session::exec`].
    ///
    /// # Errors
    /// Fails if [`Session::exec`] rejects the command.
    pub fn exec(&self, shell: &str, line: &str, endpoint: Option<&str>) -> Result<Ticket, Refusal> {
        let ticket = self.inner.session.borrow_mut().exec(shell, line, endpoint);
        if self.is_startup_complete() {
            self.notify_changed();
        }
        self.request_frame();
        ticket
    }

    /// Returns a command's report once it has exited, keeps running indefinitely (as a watch does)
    /// or is reading input. Returns `None` until then.
    pub fn exec_result(&self, ticket: &Ticket) -> Option<Report> {
        self.inner.session.borrow_mut().exec_result(ticket)
    }

    /// Returns a command's report so far, whatever its status.
    pub fn exec_poll(&self, ticket: &Ticket) -> Report {
        self.inner.session.borrow_mut().exec_poll(ticket)
    }

    /// Pauses the clock and advances to the next event with a visible effect.
    pub fn step(&self) {
        self.inner.clock.borrow_mut().pause();
        self.inner.seek_count.set(self.navigation_count() + 1);
        let display_hash = self.read(Session::cluster_view_digest);
        let result = self.inner.session.borrow_mut().step();
        result.unwrap_or_else(|error| self.report_rejected_action(error));
        self.request_frame();
        self.step_until_visible_change(&Session::step, display_hash);
    }

    /// Repeats `step` until the displayed state's hash differs from
    /// `display_hash`, the position stops changing, or the step limit is reached.
    fn step_until_visible_change(
        &self,
        step: &dyn Fn(&mut Session) -> Result<(), Refusal>,
        display_hash: u64,
    ) {
        for _ in 0..MAX_INVISIBLE_STEPS {
            let at = self.read(Session::position);
            if self.read(Session::cluster_view_digest) != display_hash {
                break;
            }
            let result = step(&mut self.inner.session.borrow_mut());
            if result.is_err() || self.read(Session::position) == at {
                break;
            }
        }
        self.notify_changed();
    }

    /// Returns the parameters of the animation frame to draw now.
    pub fn animation_frame(&self) -> AnimationFrame {
        let clock = self.inner.clock.borrow();
        let reduced = self.inner.prefers_reduced_motion;
        AnimationFrame {
            now: self.now(),
            playing: self.is_time_advancing(),
            speed: clock.effective_speed(self.has_steady_clock()).0,
            reduced_motion: reduced,
            update_texts: true,
        }
    }

    /// Returns the registry of callbacks that run on each animation frame.
    pub fn animations(&self) -> &Animations {
        &self.inner.animations
    }
}

/// A `Host` that always compares equal, so that session changes don't re-render the component.
#[derive(Clone)]
pub struct StableHost(pub Host);

impl PartialEq for StableHost {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
