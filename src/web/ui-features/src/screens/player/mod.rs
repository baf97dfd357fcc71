//! The screen of a lesson.
//!
//! `session::play::Player` decides which step is shown and whether it is done. This module holds only
//! UI state, such as the number of hints requested.

mod actions;
mod clicker;
mod commands;
mod detour;
mod explanation;
mod figure;
mod homework;
mod opening;
mod progress;
mod question;
mod sessions;
mod step;
mod steps;
mod task;
mod view;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    editor,
    frame::{self, Context},
    library,
    saved_progress::SavedProgress,
    session_local::SessionLocal,
};
use crate::homework::Answers;
use actions::{AutoplayPhase, LessonController};
pub(super) use clicker::play_to_end_of_step;
pub use detour::detour_note;
pub(super) use homework::prepare_homework;
use lesson::{Lesson, LessonSummary};
pub(super) use opening::{
    open_custom_lesson, prepare_active_lesson, prepare_lesson, prepare_linked_lesson, show_step,
};
use progress::ProgressTracker;
use session::{
    PaneData,
    play::{LessonSource, Progress},
};
use ui_base::{
    drawing::memo::AlwaysEqual,
    platform::{browser, route::Screen},
    prefs,
};
use ui_host::host::{Host, Session};
use ui_terminal::program;
use units::Micros;
use view::LessonView;

// This also survives a switch to the other view.
thread_local! {
    /// The number of hints requested in the current step.
    static HINTS_REQUESTED: SessionLocal<usize> = SessionLocal::default();
}

#[derive(Clone, Copy)]
enum Focus {
    Heading,
    NewestHint,
}

/// The session's ID, its number of inputs, its time in units of [`KEEP_INTERVAL`], and its progress.
type KeptSession = (u32, usize, u64, Rc<Progress>);

/// How often a homework session in which only time passes is kept, and checked against the time limit.
const KEEP_INTERVAL: Micros = Micros::from_secs(600);

#[derive(Default)]
struct LessonState {
    progress: ProgressTracker,
    saved_progress: SavedProgress,
    /// The index of the step whose commands are being run automatically, and the phase of that run.
    autoplay: Option<(usize, AutoplayPhase)>,
    /// What homework's session was like when it was last kept.
    kept: Option<KeptSession>,
    pending_focus: Option<Focus>,
    /// The finished step whose explanation was last scrolled into view.
    revealed_step: Option<usize>,
    /// The step that was last rendered, whether any of its commands had run, whether it was finished, and whether
    /// a note stood above its buttons.
    rendered_step: Option<(usize, bool, bool, bool)>,
}

/// The active session's lesson, if it has one.
pub(super) struct ActiveLesson {
    controller: LessonController,
    open: Option<(LessonSource, Rc<Lesson>, Rc<Progress>)>,
}

/// Follows the active session's lesson. The console stays usable while a page covers the lesson, so progress,
/// homework locks and *Run all* must go on there too.
#[hook]
pub(super) fn use_active_lesson(host: &Host) -> ActiveLesson {
    let controller = LessonController {
        host: host.clone(),
        state: use_mut_ref(|| LessonState {
            saved_progress: SavedProgress::load(),
            ..LessonState::default()
        }),
        redraw: use_force_update(),
    };
    let open = controller.open_lesson();
    use_player(host, open.is_some());
    use_saved_results(&controller);
    let shown = open
        .as_ref()
        .and_then(|(_, lesson, progress)| lesson.steps.get(progress.current_step));
    let step = open.as_ref().map(|(.., progress)| progress.current_step);
    use_step_program(host, step, shown.and_then(|step| step.program.clone()));
    let rendered = controller.clone();
    use_effect(move || {
        update_focus_after_render(&rendered);
        rendered.advance_autoplay();
    });
    ActiveLesson { controller, open }
}

pub(super) fn render(context: &Context, ActiveLesson { controller, open }: ActiveLesson) -> Html {
    let host = &controller.host;
    let Some((source, lesson, progress)) = open else {
        return frame::render_loading(context);
    };
    let (state, answers, step) = (
        controller.state.borrow(),
        Answers::of_session(host),
        progress.current_step,
    );
    let dispatcher = controller.clone();
    let props = view::Props {
        context: context.clone(),
        shows_go: prefs::lessons_show_go_code(),
        heads: library::summaries(),
        is_course_complete: state.saved_progress.is_course_complete(),
        guess: guess(host, step),
        steps_done: match &answers {
            Some(answers) => answers.steps_done(&lesson),
            None => own_steps_done(context, &source, &progress),
        },
        needs_time: task::needs_time(host, &progress),
        seconds_past_expiry: task::seconds_past_expiry(host, &progress),
        lesson,
        seen: progress,
        last_completed_step: state.progress.last_completed_step,
        hints: controller.hints(),
        shows: state.autoplay.is_some(),
        is_editable: editor::editable_text(host).is_some(),
        homework: answers,
        source,
        time: host.time_state(),
        act: AlwaysEqual(Callback::from(move |action| dispatcher.dispatch(action))),
    };
    html! { <LessonView ..props /> }
}

impl LessonController {
    /// Returns the session's lesson and the progress in it, or `None` until its player is open.
    fn open_lesson(&self) -> Option<(LessonSource, Rc<Lesson>, Rc<Progress>)> {
        let source = self
            .host
            .player_step()
            .and(self.host.read(Session::lesson))?;
        let (lesson, tracker) = (
            library::cached(&source)?,
            &mut self.state.borrow_mut().progress,
        );
        let progress = tracker.refresh(&self.host, lesson.steps.len());
        Some((source, tracker.renumbered().unwrap_or(lesson), progress))
    }

    fn keep_homework(
        &self,
        answers: &Answers,
        source: &LessonSource,
        lesson: &Lesson,
        progress: &Rc<Progress>,
    ) {
        if homework::is_untouched(answers, progress) {
            return;
        }
        let host = &self.host;
        let (session_id, period) = (host.session_id(), host.now().0 / KEEP_INTERVAL.0);
        let now = Some((session_id, host.input_count(), period, progress.clone()));
        let has_changed = std::mem::replace(&mut self.state.borrow_mut().kept, now.clone()) != now;
        if has_changed && !homework::keep_session(host, answers, lesson, progress) {
            let (host, source, step) = (host.clone(), source.clone(), progress.current_step);
            // The host is notifying its subscribers, so the session can't be switched yet.
            spawn_local(async move {
                let lesson = library::load(&source).await;
                if let Some(lesson) = lesson.filter(|_| host.session_id() == session_id) {
                    homework::refuse_last_command(&host, &lesson, &source, step);
                }
            });
        }
    }

    /// Stores the completed steps. For homework, also keeps the session, and locks the answers whose results can
    /// be seen.
    fn save_results(&self) {
        let Some((source, lesson, progress)) = self.open_lesson() else {
            return;
        };
        if let Some(mut answers) = Answers::of_session(&self.host) {
            self.keep_homework(&answers, &source, &lesson, &progress);
            homework::lock_revealed_answers(&mut answers, &lesson, &progress);
        }
        let Some(summary) = summary_of(&source) else {
            return;
        };
        let (mut state, shown) = (self.state.borrow_mut(), progress.current_step);
        // A step that only asks leaves no trace in the session, so its answer completes it.
        let is_answered = lesson.steps[shown].only_asks() && guess(&self.host, shown).is_some();
        let completed =
            (state.progress.unsaved_step.take()).filter(|step| !lesson.steps[*step].only_asks());
        let saved = &mut state.saved_progress;
        let step = completed
            .or_else(|| (is_answered && !saved.steps_done(&summary)[shown]).then_some(shown));
        if step.is_some() || saved.last_opened() != Some(&summary.name) {
            // Another browser tab may have saved progress meanwhile.
            *saved = SavedProgress::load();
            saved.record_opening(&summary);
            if let Some(step) = step {
                saved.record_step(&summary, step);
            }
        }
    }
}

fn summary_of(source: &LessonSource) -> Option<LessonSummary> {
    match source {
        LessonSource::Course(name) => library::summary(name),
        LessonSource::Own(_) => None,
    }
}

/// Returns the choice that the user has picked for a step's question.
fn guess(host: &Host, step: usize) -> Option<usize> {
    match Answers::of_session(host) {
        Some(answers) => answers.choice(step),
        None => sessions::guess(host, step),
    }
}

/// Returns whether each step is done in the session, leaving out those that a jump has played for the user. A
/// presentation and a shared link show how far their session is instead.
fn own_steps_done(context: &Context, source: &LessonSource, progress: &Progress) -> Vec<bool> {
    let mut done = progress.steps_done.clone();
    let is_own = !context.is_presenting && !context.host.0.is_foreign_session();
    if let Some(summary) = summary_of(source).filter(|_| is_own) {
        let saved = SavedProgress::load().steps_done(&summary);
        let earlier = done.iter_mut().zip(saved).take(progress.current_step);
        earlier.for_each(|(is_done, is_saved)| *is_done &= is_saved);
    }
    done
}

/// Opens the step's program in the editor.
#[hook]
fn use_step_program(host: &Host, step: Option<usize>, name: Option<String>) {
    let host = host.clone();
    use_effect_with((host.session_id(), step, name), move |(.., name)| {
        if let Some(name) = name {
            program::select_program(&host, name);
            host.notify_changed();
        }
    });
}

/// Fetches the lesson and opens its player if the session came from elsewhere, such as a share link.
#[hook]
fn use_player(host: &Host, is_open: bool) {
    let host = host.clone();
    // After a failure, the catalog shows the error until the user tries again.
    let has_failed = host.page().is_some() && host.screen_error().is_some();
    let is_missing = !is_open
        && !has_failed
        && host.screen_request().is_none()
        && host.read(Session::lesson).is_some();
    use_effect_with(
        (host.session_id(), host.page_id(), is_missing),
        move |&(session_id, page_id, is_missing)| {
            if is_missing {
                spawn_local(async move {
                    let result = prepare_active_lesson(&host).await;
                    let is_shown = (host.session_id(), host.page_id(), host.page())
                        == (session_id, page_id, None);
                    match result {
                        Err(message) if is_shown => {
                            // An error about the URL matters more.
                            let message = host.screen_error().unwrap_or(message);
                            host.set_page(Some(Screen::Catalog));
                            host.set_screen_error(Some(message));
                        }
                        _ => host.notify_changed(),
                    }
                });
            }
        },
    );
}

/// Saves the results when the session changes. That is before the render that shows them, so a reload cannot
/// lose them.
#[hook]
fn use_saved_results(controller: &LessonController) {
    let controller = controller.clone();
    use_effect_with((), move |()| {
        controller.save_results();
        controller.redraw.force_update();
        let host = controller.host.clone();
        let id = host.subscribe(
            PaneData::Whole,
            Callback::from(move |_| controller.save_results()),
        );
        move || host.unsubscribe(id)
    });
}

/// On a phone, a long step scrolls. It opens at its text, and moves on to its picture when it is played.
fn scroll_page(controller: &LessonController) {
    let mut state = controller.state.borrow_mut();
    let progress = state.progress.latest();
    let now @ (step, has_run, is_finished, has_note) = (
        progress.current_step,
        progress.has_run_any_command(),
        progress.is_finished(),
        progress
            .task
            .as_ref()
            .is_some_and(|task| task.feedback.is_some()),
    );
    let before = state.rendered_step.replace(now);
    if before != Some(now) {
        let is_same_step = before.is_some_and(|(before, ..)| before == step);
        browser::scroll_page_to_edge(is_same_step && (has_run || is_finished || has_note));
    }
}

/// Applies the pending focus and scrolling, which need the rendered DOM.
fn update_focus_after_render(controller: &LessonController) {
    scroll_page(controller);
    let (focus, has_just_finished) = {
        let mut state = controller.state.borrow_mut();
        let progress = state.progress.latest();
        let finished_step = progress.is_finished().then_some(progress.current_step);
        let has_just_finished = finished_step.is_some() && state.revealed_step != finished_step;
        state.revealed_step = finished_step;
        (state.pending_focus.take(), has_just_finished)
    };
    match focus {
        Some(Focus::Heading) => frame::focus_heading(),
        Some(Focus::NewestHint) => browser::scroll_to_and_focus(task::NEWEST_HINT_SELECTOR),
        None if has_just_finished => scroll_to_explanation(),
        None => {}
    }
}

/// Brings a finished step's explanation into view. The result of a question refers to the step's text, so
/// that text takes priority over the end of a long explanation.
fn scroll_to_explanation() {
    browser::scroll_into_view(&format!("#{}", explanation::EXPLANATION_ID));
    if browser::element_exists(".quiz-result") {
        for selector in [".guide__body > p", ".choice-feedback", ".quiz-result"] {
            browser::scroll_within_panel(selector);
        }
    }
}
