//! Plays a demonstration in the active session. The session holds the steps so far, and its panel state the whole
//! recording and the step's number, so a reload goes on from there.

use std::rc::Rc;

use super::{Host, PlaybackClock, Session, Speed, links};
use session::{
    Position, Refusal,
    play::{Demonstration, StepText, Transition},
    script::Style,
    view::Traffic,
};
use ui_base::{
    command::{LayoutCommand, PictureTab},
    platform::browser,
};
use units::Micros;

/// The panel state with the recording's script.
const SCRIPT_KEY: &str = "recording";
const STEP_KEY: &str = "recording-step";
/// The panel state with the name of the branch that the latest step has left.
const DETOUR_KEY: &str = "recording-detour";

/// The wall-clock time that a long wait takes, and that the idle time within a long command does.
const WAIT_DURATION: Micros = Micros::from_ms(1_500);
/// An election restarts the leases' countdowns, which a phone shows only with the next step.
const COUNTDOWN_PAUSE: Micros = Micros::from_ms(1_200);
const MESSAGE_SPEED: Speed = Speed(20);
/// The wall-clock time after which a step no longer slows down for messages, and that after which it just ends.
const MAX_SLOW_MOTION: Micros = Micros::from_secs(4);
const MAX_DURATION: Micros = Micros::from_secs(7);

#[derive(Debug)]
pub(super) struct OpenDemonstration {
    pub(super) recording: Rc<Demonstration>,
    /// Where the player has left the session. If it is elsewhere, the viewer has taken over.
    position: Position,
    animation: Option<Animation>,
}

#[derive(Debug)]
struct Animation {
    transition: Transition,
    started_at: Micros,
    /// The wall-clock time so far.
    elapsed: Micros,
    /// The wall-clock time for which nothing moves at first.
    pause: Micros,
}

/// What the player shows.
#[derive(Clone, Debug, PartialEq)]
pub struct DemonstrationStatus {
    pub step: usize,
    pub last_step: usize,
    pub text: StepText,
    pub asks: bool,
    pub is_playing: bool,
    /// Whether the viewer has entered a command, or moved in time.
    pub is_away: bool,
}

impl Animation {
    fn speed(&self, session: &Session) -> Speed {
        let (action, end) = (
            self.transition.action_time,
            self.transition.end().stamp.time,
        );
        let length = match session.traffic() {
            _ if session.now() < action => action.since(self.started_at),
            Traffic::Clients | Traffic::Members if self.elapsed < MAX_SLOW_MOTION => {
                return MESSAGE_SPEED;
            }
            _ => end.since(action),
        };
        Speed(length.0 / WAIT_DURATION.as_ms()).max(Speed::REAL_TIME)
    }

    /// Plays for the wall-clock time `wall`, or until the frame's `deadline`. Returns the speed, or `None` at the end.
    fn advance(&mut self, session: &mut Session, mut wall: Micros, deadline: f64) -> Option<Speed> {
        self.elapsed = self.elapsed + wall;
        if self.elapsed < self.pause {
            return Some(Speed::REAL_TIME);
        }
        loop {
            let (speed, now) = (self.speed(session), session.now());
            let next_stop = match session.next_event_time() {
                next if now < self.transition.action_time => next
                    .into_iter()
                    .fold(self.transition.action_time, Micros::min),
                next => next.unwrap_or(now + wall),
            };
            let span = speed
                .to_virtual_time(wall)
                .min(next_stop.since(now))
                .max(Micros(1));
            if self.transition.advance(session, span) {
                return None;
            }
            wall = wall.since(Micros((span.0 * 1_000).div_ceil(speed.0)));
            if wall == Micros::ZERO || browser::wall_ms() >= deadline {
                return Some(speed);
            }
        }
    }
}

impl Host {
    /// Whether the active session plays a demonstration, even if that is still loading.
    pub fn has_demonstration(&self) -> bool {
        !self.panel_state(STEP_KEY).is_empty()
    }

    pub fn demonstration(&self) -> Option<Rc<Demonstration>> {
        let typed = self.inner.typed.borrow();
        Some(typed.demonstration.as_ref()?.recording.clone())
    }

    /// Returns `None` unless a demonstration has loaded.
    pub fn demonstration_status(&self) -> Option<DemonstrationStatus> {
        let typed = self.inner.typed.borrow();
        let OpenDemonstration {
            recording,
            position,
            animation,
        } = typed.demonstration.as_ref()?;
        let step = self.demonstration_step().min(recording.last_step());
        let is_playing = animation.is_some() && self.inner.clock.borrow().stage_speed.is_some();
        let is_at =
            |session: &Session| session.position() == *position && session.is_on_first_branch();
        Some(DemonstrationStatus {
            step,
            last_step: recording.last_step(),
            text: recording.text(step, !is_playing),
            asks: recording.asks(step),
            is_playing,
            is_away: !self.read(is_at) || animation.is_some() && !is_playing,
        })
    }

    /// Returns the session that *What if…* changes. In a demonstration, it has later steps too.
    pub fn session_to_compare(&self) -> Session {
        let step = self.demonstration_status().filter(|status| !status.is_away);
        match self.demonstration().zip(step) {
            Some((recording, status)) => recording.up_to_open_question(status.step),
            None => self.read(Session::clone),
        }
    }

    fn demonstration_step(&self) -> usize {
        self.panel_state(STEP_KEY).parse().unwrap_or(0)
    }

    /// Plays a session in a new one, from its start or else its end. Leaving the player returns to the active session.
    pub fn open_demonstration(&self, recorded: &Session, is_at_end: bool) {
        let recording = Demonstration::new(recorded);
        let step = if is_at_end { recording.last_step() } else { 0 };
        self.start_over(recording.open(step));
        self.attach_demonstration(recording, step);
    }

    /// Plays the active session from its start, as a share link does.
    pub(super) fn play_as_demonstration(&self) {
        let recording = self.read(Demonstration::new);
        self.inner.session.replace(recording.open(0));
        self.attach_demonstration(recording, 0);
    }

    fn attach_demonstration(&self, recording: Demonstration, step: usize) {
        let script = recording
            .recorded()
            .to_script()
            .map(|script| script.to_text(Style::Short));
        self.set_panel_state(SCRIPT_KEY, script.unwrap_or_default());
        self.enter_step(Rc::new(recording), step, None);
    }

    /// Replays the recording of a restored session. If that fails, the session stays as it is, without a player.
    pub async fn load_demonstration(&self) {
        let (session_id, script) = (self.session_id(), self.panel_state(SCRIPT_KEY));
        let recorded = links::replay_in_background(self, &script).await;
        if self.session_id() != session_id || !self.has_demonstration() {
            return;
        }
        let Some(recording) = recorded.map(|recorded| Rc::new(Demonstration::new(&recorded)))
        else {
            return self.forget_demonstration();
        };
        let (step, is_on_detour) = (
            self.demonstration_step(),
            self.read(|live| recording.is_on_detour(live)),
        );
        self.inner.typed.borrow_mut().demonstration = Some(OpenDemonstration {
            recording,
            position: Position::default(),
            animation: None,
        });
        match is_on_detour {
            true => self.notify_changed(),
            false => self.show_demonstration_step(step),
        }
    }

    /// Plays the next step, or returns to the current one if the viewer is away. A step that is still playing ends at once.
    pub fn next_demonstration_step(&self) {
        let Some(status) = self.demonstration_status() else {
            return;
        };
        let step = status.step + usize::from(!status.is_away);
        if status.is_away || step > status.last_step || self.inner.prefers_reduced_motion {
            return self.show_demonstration_step(step);
        }
        self.change_step(step, &|recording, live| {
            if status.is_playing {
                recording.show(live, status.step)?;
            }
            recording.begin(live, step).map(Some)
        });
    }

    /// Goes to the end of a step at once.
    pub fn show_demonstration_step(&self, step: usize) {
        let step = step.min(
            self.demonstration()
                .map_or(0, |recording| recording.last_step()),
        );
        self.change_step(step, &|recording, live| {
            recording.show(live, step).map(|()| None)
        });
    }

    fn change_step(&self, step: usize, change: &StepChange<'_>) {
        let Some(recording) = self.demonstration() else {
            return;
        };
        let was_on_detour = self.read(|live| recording.is_on_detour(live));
        self.discard_queued_commands();
        self.clear_local_lines();
        self.begin_navigation();
        let result = change(&recording, &mut self.inner.session.borrow_mut());
        match result {
            Ok(transition) => {
                let detour = self.read(|live| {
                    live.branch_names()
                        .last()
                        .filter(|_| was_on_detour)
                        .map(str::to_owned)
                });
                self.set_panel_state(DETOUR_KEY, detour.unwrap_or_default());
                self.enter_step(recording, step, transition);
            }
            Err(error) => self.report_rejected_action(error),
        }
    }

    fn enter_step(
        &self,
        recording: Rc<Demonstration>,
        step: usize,
        transition: Option<Transition>,
    ) {
        let layout = self.ui().layout();
        // A phone shows only one of the two.
        if layout.alone.is_none() && matches!(layout.tab, PictureTab::Store | PictureTab::Cluster) {
            let tab = match recording.is_about_members(step) {
                true => PictureTab::Cluster,
                false => PictureTab::Store,
            };
            self.dispatch(LayoutCommand::SelectTab(tab));
        }
        let speed = transition.as_ref().map(|_| Speed::REAL_TIME);
        let returns_to_store =
            step > 0 && recording.is_about_members(step - 1) && !recording.is_about_members(step);
        let has_leases =
            returns_to_store && self.read(|session| !session.leases().leases.is_empty());
        let open = OpenDemonstration {
            recording,
            position: self.read(Session::position),
            animation: transition.map(|transition| Animation {
                transition,
                started_at: self.now(),
                elapsed: Micros::ZERO,
                pause: if has_leases {
                    COUNTDOWN_PAUSE
                } else {
                    Micros::ZERO
                },
            }),
        };
        self.inner.typed.borrow_mut().demonstration = Some(open);
        self.set_panel_state(STEP_KEY, step.to_string());
        self.mark_as_scene("");
        self.set_clock(|clock| {
            *clock = PlaybackClock::for_session(false, false).with_speed_settings_of(clock);
            clock.stage_speed = speed;
        });
        self.notify_changed();
    }

    /// Plays the current step for the wall-clock duration `wall`. Returns `false` if none is playing.
    pub(super) fn advance_demonstration(&self, wall: Micros, deadline: f64) -> bool {
        let mut typed = self.inner.typed.borrow_mut();
        let Some(OpenDemonstration {
            position,
            animation: Some(animation),
            ..
        }) = &mut typed.demonstration
        else {
            return false;
        };
        let mut session = self.inner.session.borrow_mut();
        if session.position() != *position {
            // The viewer's command runs on the ordinary clock.
            self.inner.clock.borrow_mut().stage_speed = None;
            return false;
        }
        let speed = animation.advance(&mut session, wall, deadline);
        let is_overdue = animation.elapsed > MAX_DURATION;
        *position = session.position();
        drop((typed, session));
        match speed {
            None => self.end_animation(),
            Some(_) if is_overdue => self.show_demonstration_step(self.demonstration_step()),
            Some(_) => self.inner.clock.borrow_mut().stage_speed = speed,
        }
        true
    }

    fn end_animation(&self) {
        if let Some(open) = &mut self.inner.typed.borrow_mut().demonstration {
            open.animation = None;
        }
        self.mark_as_scene("");
        self.notify_changed();
    }

    /// Returns the name of the branch with the viewer's commands, if the demonstration has just left it.
    pub fn left_detour(&self) -> Option<String> {
        let is_back = self
            .demonstration_status()
            .is_some_and(|status| !status.is_away);
        is_back
            .then(|| self.panel_state(DETOUR_KEY))
            .filter(|name| !name.is_empty())
    }

    /// Whether leaving the player gives nothing away.
    pub fn can_leave_demonstration(&self) -> bool {
        let status = self.demonstration_status();
        self.has_previous_session() || status.is_some_and(|status| status.step == status.last_step)
    }

    /// Closes the player. A preview returns to the session that it was opened from. Otherwise, the session
    /// becomes the whole recording.
    pub fn leave_demonstration(&self) {
        self.discard_queued_commands();
        self.begin_navigation();
        if self.return_to_previous_session() {
            return;
        }
        let reveal =
            |recording: Rc<Demonstration>| recording.reveal(&mut self.inner.session.borrow_mut());
        match self.demonstration().map(reveal) {
            Some(Err(error)) => self.report_rejected_action(error),
            _ => self.forget_demonstration(),
        }
    }

    fn forget_demonstration(&self) {
        self.inner.typed.borrow_mut().demonstration = None;
        for key in [SCRIPT_KEY, STEP_KEY, DETOUR_KEY, super::reset::SCENE_KEY] {
            self.set_panel_state(key, String::new());
        }
        self.accept_inputs_as_given();
        self.set_clock(PlaybackClock::wait_for_reader);
        self.notify_changed();
    }
}

/// Takes the live session to a step, or to the start of the way there.
type StepChange<'a> =
    dyn Fn(&Demonstration, &mut Session) -> Result<Option<Transition>, Refusal> + 'a;
