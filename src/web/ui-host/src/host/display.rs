//! Lets a host only display sessions that its owner computes, as a puzzle does. Commands from the
//! panels go to the owner, and the clock runs only to animate the way from one session to the next.

use std::{cell::RefCell, collections::VecDeque};

use yew::Callback;

use super::{Host, PlaybackClock, Session, Speed};
use session::view::Traffic;
use ui_base::platform::browser;
use units::Micros;

const MESSAGE_SPEED: Speed = Speed(30);
/// The wall-clock time after which the animation skips to the next session.
const MAX_ANIMATION: Micros = Micros::from_ms(1_200);

#[derive(Default)]
pub(super) struct Display {
    on_command: RefCell<Option<Callback<String>>>,
    upcoming: RefCell<VecDeque<Session>>,
    /// The wall-clock time since the current session was shown.
    elapsed: RefCell<Micros>,
}

impl Host {
    /// Creates a host that only displays sessions, on the same page as this one.
    #[must_use]
    pub fn for_display(&self, session: Session) -> Self {
        let host = Self::with_owners(session, self.inner.owners.clone());
        host.inner.startup_progress.set(super::STARTUP_COMPLETE);
        host.send_commands_to(Callback::noop());
        host.set_clock(PlaybackClock::wait_for_reader);
        host
    }

    pub fn send_commands_to(&self, owner: Callback<String>) {
        self.inner.display.on_command.replace(Some(owner));
    }

    pub fn is_display_only(&self) -> bool {
        self.inner.display.on_command.borrow().is_some()
    }

    /// Hands the commands to the owner. Returns `false` if the host runs commands itself.
    pub(super) fn forward_commands(&self, lines: &[String]) -> bool {
        let owner = self.inner.display.on_command.borrow().clone();
        owner
            .inspect(|owner| lines.iter().for_each(|line| owner.emit(line.clone())))
            .is_some()
    }

    /// Shows the sessions one after another, with the time between them animated.
    pub fn display(&self, sessions: &[Session]) {
        let skipped = if self.inner.prefers_reduced_motion {
            sessions.len().saturating_sub(1)
        } else {
            0
        };
        self.inner
            .display
            .upcoming
            .replace(sessions[skipped..].iter().cloned().collect());
        self.clear_local_lines();
        self.display_next();
    }

    fn display_next(&self) {
        let display = &self.inner.display;
        let next = display.upcoming.borrow_mut().pop_front();
        if let Some(session) = next {
            self.inner.session.replace(session);
            self.inner.session_id.update(|id| id + 1);
        }
        display.elapsed.take();
        let has_more = !display.upcoming.borrow().is_empty();
        self.set_clock(|clock| clock.stage_speed = has_more.then_some(MESSAGE_SPEED));
    }

    /// Animates for the wall-clock duration `wall`: slowly while messages are in flight, and fast otherwise.
    pub(super) fn advance_display(&self, mut wall: Micros, deadline: f64) {
        let display = &self.inner.display;
        let end = display
            .upcoming
            .borrow()
            .front()
            .map_or(Micros::ZERO, Session::now);
        let elapsed = display.elapsed.replace_with(|elapsed| *elapsed + wall);
        while self.now() < end && wall > Micros::ZERO && browser::wall_ms() < deadline {
            let left = end.since(self.now());
            let speed = match self.read(Session::traffic) {
                Traffic::Quiet => Speed(3_000 + left.0 / 300),
                _ => MESSAGE_SPEED,
            };
            let to_event = self
                .read(Session::next_event_time)
                .map_or(left, |at| at.since(self.now()));
            let span = speed
                .to_virtual_time(wall)
                .max(Micros(1))
                .min(to_event)
                .min(left);
            self.advance(span);
            self.inner.clock.borrow_mut().stage_speed = Some(speed);
            wall = wall.since(Micros((span.0 * 1_000).div_ceil(speed.0)));
        }
        if self.now() >= end || elapsed > MAX_ANIMATION {
            self.display_next();
        }
    }
}
