//! Says which screen is shown, and keeps the URL in step with it. The answer comes from the host alone, so
//! the URL never waits for a render.

use yew::prelude::*;

use super::{challenge, lecture::shared_lecture};
use crate::{
    homework::{Answers, AssignButton, Assignment, with_assignment_id},
    share::SharedView,
    tab::{self, Tab},
};
use article::ArticleChecker;
use session::play::LessonSource;
use ui_base::{
    i18n::Strings,
    platform::route::{PlaygroundOptions, Screen},
};
use ui_host::host::{Host, Session};

/// Returns the screen that is shown or, while a URL is being opened, the one that it names.
pub fn current(host: &Host) -> Screen {
    let requested = host
        .screen_request()
        .filter(|screen| *screen != Screen::Start);
    requested
        .or_else(|| host.page())
        .unwrap_or_else(|| session_screen(host))
}

/// Returns the tab that the current screen belongs to.
pub fn current_tab(host: &Host) -> Tab {
    match current(host) {
        Screen::Custom if host.read(tab::custom_tour_style_lesson).is_some() => Tab::Tour,
        screen => Tab::of(&screen).unwrap_or(Tab::Tour),
    }
}

/// Returns the tab that the header highlights. A challenge and *My work* stay under the tab that they were opened in.
pub fn highlighted_tab(host: &Host) -> Tab {
    match current(host) {
        Screen::Challenge(_) if challenge::is_from_puzzles(host) => Tab::Puzzles,
        Screen::MyWork if Tab::of_session(host) == Tab::Playground => Tab::Playground,
        _ => current_tab(host),
    }
}

/// Returns what the *Share* button shares. Homework has none, because its session is the solution.
pub fn shared_view(host: &Host) -> Option<SharedView> {
    let is_homework = || Answers::of_session(host).is_some();
    Some(match current(host) {
        Screen::Homework(_) => return None,
        Screen::Custom | Screen::Playground if is_homework() => return None,
        Screen::Playground => SharedView::Playground(PlaygroundOptions {
            shows_messages: host.ui().layout().shows_messages,
            has_one_endpoint: host.has_named_shells(),
            has_steady_clock: host.has_steady_clock(),
        }),
        Screen::Start if tab::has_typed_on_first_screen(host) => {
            SharedView::Playground(PlaygroundOptions::default())
        }
        // Such a session opens its own lesson or challenge.
        Screen::Lesson { .. } | Screen::Custom | Screen::Challenge(_) => SharedView::Activity,
        screen => shared_lecture(&screen).unwrap_or(SharedView::Page(screen)),
    })
}

/// Renders the teacher's button if the screen is a lesson or a puzzle, and not homework already.
pub fn render_assign_button(host: &Host, words: &'static Strings) -> Html {
    html! { if let Some(assignment) = assignment(host) { <AssignButton {words} {assignment} /> } }
}

fn assignment(host: &Host) -> Option<Assignment> {
    match &current(host) {
        Screen::Puzzle(name) => super::puzzle::open_assignment(name),
        Screen::Lesson { .. } | Screen::Custom => {
            let source = host.read(Session::lesson)?;
            let lesson = super::library::cached(&source).filter(|lesson| !lesson.has_stages())?;
            Some(Assignment::Lesson(source, lesson))
        }
        _ => None,
    }
}

/// Returns the screen that the active session has while no page covers it.
fn session_screen(host: &Host) -> Screen {
    match Tab::of_session(host) {
        Tab::Tour if host.read(Session::is_guided) => Screen::Custom,
        Tab::Tour => match host.staged_player().map_or(0, |player| player.index()) {
            0 => Screen::Start,
            stage => Screen::Tour { stage },
        },
        Tab::Lessons => activity_screen(host).unwrap_or(Screen::Catalog),
        tab => tab.screen(),
    }
}

/// Returns the screen of the lesson, article or challenge that the active session belongs to. A lesson
/// with stages plays in the Tour tab instead.
pub(super) fn activity_screen(host: &Host) -> Option<Screen> {
    let Some(source) = host.read(Session::lesson) else {
        return match host.read(ArticleChecker::article_text_of) {
            Some(_) => Some(Screen::Custom),
            None => host
                .read(Session::task)
                .map(|task| Screen::Challenge(task.to_string())),
        };
    };
    match &source {
        LessonSource::Own(_) => {
            let is_staged =
                || super::library::cached(&source).is_some_and(|lesson| lesson.has_stages());
            (!is_staged()).then_some(Screen::Custom)
        }
        LessonSource::Course(name) => Some(match Answers::of_session(host) {
            Some(answers) => Screen::Homework(with_assignment_id(name, answers.assignment())),
            None => Screen::lesson(name, host.player_step()),
        }),
    }
}

/// Writes the current screen to the URL. While a screen is loading or has failed to load, the URL stays, so
/// that a reload tries again.
pub fn update_url(host: &Host) {
    let screen = match current(host) {
        _ if host.screen_request().is_some() || host.screen_error().is_some() => return,
        screen => screen,
    };
    let lacks_player = match screen {
        Screen::Lesson { step, .. } => step.is_none(),
        Screen::Start => host.has_started_stages() && host.staged_player().is_none(),
        _ => false,
    };
    if !lacks_player {
        host.report_screen(&screen);
    }
}
