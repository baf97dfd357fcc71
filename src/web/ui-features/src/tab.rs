//! The tabs in the header, and the session that each of them shows.

use std::sync::Arc;

use crate::presentation;
use article::ArticleChecker;
use lesson::{Lesson, TOUR, parse};
use session::play::{CUSTOM_LESSON_FILE, LessonSource};
use ui_base::platform::route::{Route, Screen};
use ui_host::host::{
    Drafts, Host, PlaybackClock, Session, SessionOrigin, initial_session, read_state,
};

/// The key under which the selected tab is saved with the session.
const TAB_STATE_KEY: &str = "learn";
/// Its value while the tour's first screen shows the user's own commands.
const FIRST_SCREEN: &str = "first-screen";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Tour,
    Playground,
    Lessons,
    Puzzles,
}

impl Tab {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Tour => "tour",
            Self::Playground => "playground",
            Self::Lessons => "lessons",
            Self::Puzzles => "puzzles",
        }
    }

    /// Returns the tab of the active session. If the user has not selected one, this is the tour until a
    /// command comes through the API, and then the playground.
    pub(crate) fn of_session(host: &Host) -> Self {
        let is_staged = host.read(custom_tour_style_lesson).is_some();
        let is_in_url = |tab: Self| Self::of(&Route::current().screen()) == Some(tab);
        match host.panel_state(TAB_STATE_KEY).as_str() {
            _ if !is_staged && host.read(is_lesson_session) => Self::Lessons,
            "lessons" => Self::Lessons,
            "puzzles" => Self::Puzzles,
            "playground" => Self::Playground,
            FIRST_SCREEN => Self::Tour,
            "tour" if host.has_started_stages() => Self::Tour,
            _ if is_staged => Self::Tour,
            "" if is_in_url(Self::Playground) => Self::Playground,
            "" if is_in_url(Self::Lessons) => Self::Lessons,
            "" if host.starts_in_playground() => Self::Playground,
            "" if presentation::is_on() && can_start_tour(host) => Self::Lessons,
            _ if can_start_tour(host) => Self::Tour,
            _ => Self::Playground,
        }
    }

    pub(crate) const fn of(screen: &Screen) -> Option<Self> {
        match screen {
            Screen::Start => None,
            Screen::Tour { .. } => Some(Self::Tour),
            Screen::Playground => Some(Self::Playground),
            Screen::Puzzle(_) => Some(Self::Puzzles),
            _ => Some(Self::Lessons),
        }
    }

    /// Returns the screen that the tab's link opens in another browser tab.
    pub const fn screen(self) -> Screen {
        match self {
            Self::Tour => Screen::Tour { stage: 0 },
            Self::Playground => Screen::Playground,
            Self::Lessons => Screen::Catalog,
            Self::Puzzles => Screen::Puzzle(String::new()),
        }
    }

    /// Switches to the tab's session, and shows that session's screen.
    pub fn select(self, host: &Host) {
        let is_staged = host.read(custom_tour_style_lesson).is_some();
        if let Some(player) = host.staged_player().filter(|_| self != Self::Tour) {
            host.close_staged_player();
            if !is_staged {
                separate_from_tour(host, player.is_at_end());
            }
        }
        match self {
            Self::Tour if !is_staged => {
                switch_to_tour(host);
                // Without its player, the tour would show its first stage for a moment.
                if host.has_started_stages() && host.staged_player().is_none() {
                    host.open_player(built_in_tour());
                }
            }
            Self::Playground if !is_staged => leave_lesson(host),
            _ => {}
        }
        host.report_playground(self == Self::Playground && !is_staged);
        self.remember(host);
        host.set_page(None);
    }

    /// Makes this the tab in which the active session opens.
    pub(crate) fn remember(self, host: &Host) {
        host.set_panel_state(TAB_STATE_KEY, self.as_str().to_owned());
    }
}

pub fn stay_on_first_screen(host: &Host) {
    host.set_panel_state(TAB_STATE_KEY, FIRST_SCREEN.to_owned());
}

pub fn has_typed_on_first_screen(host: &Host) -> bool {
    host.panel_state(TAB_STATE_KEY) == FIRST_SCREEN && host.input_count() > 0
}

/// Makes a playground session show its cluster, if the user left it at a page such as *My work*.
pub(crate) fn leave_list_of_lessons(host: &Host) {
    let is_playground = !host.read(is_lesson_session) && !host.has_started_stages();
    if is_playground
        && host.origin() != SessionOrigin::Sheet
        && Tab::of_session(host) == Tab::Lessons
    {
        host.set_panel_state(TAB_STATE_KEY, Tab::Playground.as_str().to_owned());
    }
}

/// Detaches the tour's player before another session becomes active.
pub(crate) fn stop_tour(host: &Host) {
    if host.staged_player().is_some() {
        Tab::Playground.select(host);
    }
}

/// Whether these are the drafts of a session on which the tour runs.
pub(crate) fn is_on_tour(drafts: &Drafts) -> bool {
    !read_state(drafts, ui_host::host::STAGE_KEY).is_empty()
        && read_state(drafts, TAB_STATE_KEY) != Tab::Playground.as_str()
}

/// The tour runs on the user's cluster if that is untouched, and otherwise on a cluster of its own.
fn switch_to_tour(host: &Host) {
    // Up to release 2926b7da, the playground went on in the tour's session.
    if host.has_started_stages() && host.panel_state(TAB_STATE_KEY) == Tab::Playground.as_str() {
        separate_from_tour(host, true);
    }
    let is_tour = |_: &Session, origin| origin == SessionOrigin::Tour;
    if host.origin() == SessionOrigin::Tour || host.switch_session_by_origin(is_tour, || None) {
        return;
    }
    leave_lesson(host);
    if !host.has_started_stages() && !can_start_tour(host) {
        host.switch_session(
            |_| false,
            || Some(Session::with_ready_cluster(initial_session::tour_config())),
        );
        host.set_origin(SessionOrigin::Tour);
        host.open_player(built_in_tour());
    }
}

/// Stops the tour's clock. If the tour ran on the user's cluster, it keeps that cluster, and the user
/// gets a copy or a new one. If they shared it, the tour's lease would expire meanwhile, and its
/// rewinds would undo the user's work.
fn separate_from_tour(host: &Host, copies: bool) {
    host.set_clock(PlaybackClock::wait_for_reader);
    if host.origin() == SessionOrigin::Own {
        let own = if copies {
            host.read(Session::clone)
        } else {
            initial_session::new_session()
        };
        host.set_origin(SessionOrigin::Tour);
        host.switch_session(|_| false, || Some(own));
    }
}

pub fn built_in_tour() -> Arc<Lesson> {
    Arc::new(parse("tour", TOUR).expect("a test validates the tour"))
}

/// Opens the tour at a stage by playing the earlier ones.
pub(crate) fn open_tour_at(host: &Host, stage: usize) {
    switch_to_tour(host);
    Tab::Tour.select(host);
    let lesson = built_in_tour();
    let earlier_stages = stage.min(lesson.stages().count() - 1);
    host.open_player(lesson);
    host.with_player(|player, session| {
        player.restart(session)?;
        (0..earlier_stages).try_for_each(|_| {
            player.press(session)?;
            player.skip(session)
        })
    });
}

/// Whether a session belongs to a lesson, a challenge or an article, rather than to the user.
pub fn is_lesson_session(session: &Session) -> bool {
    session.is_guided() || ArticleChecker::article_text_of(session).is_some()
}

/// Returns from the session of a lesson, a lab sheet or the tour to the user's own. Starts a new session if
/// the user has none, as when a link opened the lesson.
pub(crate) fn leave_lesson(host: &Host) {
    let is_own = |session: &Session, origin| {
        !is_lesson_session(session) && !matches!(origin, SessionOrigin::Tour | SessionOrigin::Sheet)
    };
    if !host.read(|session| is_own(session, host.origin())) {
        host.switch_session_by_origin(is_own, || Some(initial_session::new_session()));
    }
}

/// Whether the session is still the untouched default cluster, which the tour requires.
fn can_start_tour(host: &Host) -> bool {
    host.input_count() == 0
        && host.read(|session| session.world().config().clone() == initial_session::tour_config())
}

/// Returns the user-written lesson that this session belongs to, but only if the lesson is divided
/// into stages, the step-by-step sections that the built-in tour uses.
pub fn custom_tour_style_lesson(session: &Session) -> Option<Lesson> {
    let Some(LessonSource::Own(text)) = session.lesson() else {
        return None;
    };
    parse(CUSTOM_LESSON_FILE, &text)
        .ok()
        .filter(|lesson| lesson.stages().next().is_some())
}
