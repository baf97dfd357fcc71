//! Holds the session's lesson [`Player`], and saves its place. `lesson_clock` lets its time pass.

use std::{
    cell::{Cell, RefCell},
    sync::Arc,
};

use super::{Host, PlaybackClock, Session, Speed};
use lesson::{Lesson, LessonLine};
use session::{
    Refusal,
    play::{Player, Progress},
};
use units::Micros;

/// The keys under which the player's place is saved with the session, with and without stages.
pub const STAGE_KEY: &str = "guide";
const STEP_KEY: &str = "presented-step";

fn place_key(lesson: &Lesson) -> &'static str {
    if lesson.has_stages() {
        STAGE_KEY
    } else {
        STEP_KEY
    }
}

#[derive(Default)]
pub(super) struct PlayerState {
    /// The player, with the ID of the session that it belongs to.
    open: RefCell<Option<(u32, Player)>>,
    version: Cell<u32>,
    /// The remaining wall-clock time for which the animation pauses after a commit.
    pub(super) commit_pause: RefCell<Micros>,
}

impl Host {
    fn player(&self) -> Option<Player> {
        let open = self.inner.player.open.borrow();
        let (session, player) = open.as_ref()?;
        (*session == self.session_id()).then(|| player.clone())
    }

    /// Returns the player if its lesson has stages, as the tour does.
    pub fn staged_player(&self) -> Option<Player> {
        self.player().filter(|player| player.lesson().has_stages())
    }

    /// Calls `act` on the player if its lesson has no stages. Notifies nobody.
    pub(super) fn with_step_player<T>(
        &self,
        act: impl FnOnce(&mut Player, &mut Session) -> T,
    ) -> Option<T> {
        let mut open = self.inner.player.open.borrow_mut();
        let (session, player) = open.as_mut()?;
        (*session == self.session_id() && !player.lesson().has_stages())
            .then(|| act(player, &mut self.inner.session.borrow_mut()))
    }

    pub(super) fn store_player(&self, player: Player) {
        self.set_panel_state(place_key(player.lesson()), player.encode());
        self.inner
            .player
            .open
            .replace(Some((self.session_id(), player)));
        self.inner
            .player
            .version
            .update(|version| version.wrapping_add(1));
    }

    /// Returns a number that changes whenever the player is operated.
    pub fn player_version(&self) -> u32 {
        self.inner.player.version.get()
    }

    pub fn lesson_progress(&self) -> Option<Progress> {
        self.with_step_player(|player, session| player.progress(session))
    }

    /// Returns the index of the shown step, or `None` unless a player without stages is open.
    pub fn player_step(&self) -> Option<usize> {
        self.with_step_player(|player, _| player.step())
    }

    pub fn player_lesson(&self) -> Option<Arc<Lesson>> {
        self.with_step_player(|player, _| player.lesson().clone())
    }

    /// Lets a player with stages take the reader's latest commands into account. Notifies nobody.
    pub(super) fn review_stage(&self) {
        if let Some((session, player)) = &mut *self.inner.player.open.borrow_mut()
            && *session == self.session_id()
            && player.lesson().has_stages()
            && !player.is_playing()
        {
            self.read(|session| player.review(session));
        }
    }

    /// Returns whether a lesson with stages was ever started in the active session.
    pub fn has_started_stages(&self) -> bool {
        !self.panel_state(STAGE_KEY).is_empty()
    }

    /// Opens the player at its saved place, or else at the beginning.
    pub fn open_player(&self, lesson: Arc<Lesson>) {
        let (place, has_stages) = (self.panel_state(place_key(&lesson)), lesson.has_stages());
        let saved = Player::decode(lesson.clone(), &place, &mut self.inner.session.borrow_mut());
        self.store_player(
            saved.unwrap_or_else(|| self.read(|session| Player::new(lesson, session))),
        );
        if has_stages {
            self.with_player(|_, _| Ok(()));
        }
    }

    /// Opens the player on a lesson's steps, ignoring any stages, unless it is open already.
    pub fn ensure_step_player(&self, lesson: &Lesson) {
        if self.with_step_player(|_, _| ()).is_none() {
            self.close_staged_player();
            let mut lesson = lesson.clone();
            lesson.steps.iter_mut().for_each(|step| step.stages.clear());
            self.open_player(Arc::new(lesson));
        }
    }

    /// Closes the player of a lesson with stages, keeping its place, and lets the clock run.
    pub fn close_staged_player(&self) {
        if self.staged_player().is_some() {
            self.with_player(Player::skip);
            self.inner.player.open.take();
            self.set_clock(PlaybackClock::play);
        }
    }

    /// Operates the player, saves its place, and runs or stops the clock to match. Returns `None` if
    /// no player is open, or after reporting an error.
    pub fn with_player<T>(
        &self,
        act: impl FnOnce(&mut Player, &mut Session) -> Result<T, Refusal>,
    ) -> Option<T> {
        self.drop_interrupted_playback();
        let mut player = self.player()?;
        let before = self.read(Place::of);
        let result = act(&mut player, &mut self.inner.session.borrow_mut());
        self.follow_player(player, &before);
        result
            .map_err(|error| self.report_rejected_action(error))
            .ok()
    }

    fn follow_player(&self, mut player: Player, before: &Place) {
        if player.lesson().has_stages() {
            let is_instant = self.inner.prefers_reduced_motion;
            let skipped = is_instant.then(|| player.skip(&mut self.inner.session.borrow_mut()));
            if let Some(Err(error)) = skipped {
                self.report_rejected_action(error);
            }
            let should_run = player.is_playing() || (player.stage().flows && !is_instant);
            self.store_player(player);
            self.inner.player.commit_pause.take();
            return self.set_clock(|clock| {
                clock.wait_for_reader();
                clock.stage_speed = should_run.then_some(Speed::SLOW);
            });
        }
        let (after, lesson) = (self.read(Place::of), player.lesson());
        let has_moved = after != *before;
        let (pace, flows, is_playing) = (
            lesson.steps[player.step()].pace,
            lesson.flows,
            player.is_playing(),
        );
        self.store_player(player);
        if has_moved {
            self.begin_navigation();
        }
        self.set_clock(|clock| match after.past_inputs {
            Some(_) if before.past_inputs.is_none() => clock.pause_for_rewind(),
            Some(_) => clock.pause(),
            None if has_moved || (clock.playing && !flows) => {
                clock.wait_for_reader();
            }
            None => {}
        });
        if is_playing {
            self.run_lesson_clock();
            self.set_clock(|clock| clock.set_lesson_pace(pace));
        }
    }

    /// Runs the step's command `line`, which has this index. Returns the name of its shell, or `None`
    /// if it did not start.
    pub fn run_lesson_command(&self, index: usize, line: &LessonLine) -> Option<String> {
        let runs_program = line.text.contains(".go");
        if runs_program && self.read(Session::is_in_past) {
            self.fork();
        }
        if runs_program {
            self.save_mentioned_programs(&line.text);
        }
        self.round_up_to_millisecond();
        let shell = self.with_player(|player, session| player.run_command(session, index))??;
        if self.is_command_running(&shell) {
            self.slow_down_for_command(&shell);
        }
        Some(shell)
    }
}

/// The part of a session's state that changes when the player rewinds or forks it.
#[derive(PartialEq)]
struct Place {
    branch: String,
    /// The number of inputs before the playhead, if that is in the past.
    past_inputs: Option<usize>,
}

impl Place {
    fn of(session: &Session) -> Self {
        Self {
            branch: session.branch_name().to_owned(),
            past_inputs: session.is_in_past().then(|| session.position().inputs),
        }
    }
}
