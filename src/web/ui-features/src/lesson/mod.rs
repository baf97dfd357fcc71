//! Lessons, challenges and the catalog. `LessonPanel` holds their state in both views: in the Learn
//! view it shows one step with its diagrams, and in the Workbench a list of steps.
//!
//! `session::play::Player` decides which step is shown and whether it is done. This module stores only
//! UI state, such as the user's answers and the number of hints requested.

mod actions;
mod cache;
mod catalog;
mod challenge;
mod chip;
mod clicker;
mod commands;
mod course;
mod demos;
mod detour;
mod editor;
mod error;
mod figure;
mod files;
mod homework;
pub mod lecture;
mod lesson_links;
mod links;
mod navigation;
mod panel;
mod pictures;
mod player;
mod progress;
pub mod puzzle;
mod question;
mod saved_progress;
mod screens;
mod search;
mod step;
mod task;

use std::rc::Rc;

use yew::prelude::*;

use crate::{
    article::open_dialog, class::ClassDialog, glossary_popover::GlossaryPopover,
    homework::version::LessonVersion, presentation,
};
use ::article::ArticleChecker;
use actions::{AutoplayPhase, LessonAction, LessonController};
use cache::LessonCache;
pub use detour::detour_note;
use editor::EditorState;
use lesson::{Door, Lesson, LessonSummary, Picture, Track, lesson_summaries};
use panel::{ClockState, Panel, PanelView};
use progress::ProgressTracker;
use saved_progress::SavedProgress;
pub use screens::cancel_openings;
use session::{play::LessonSource, task::TaskResult};
use ui_base::{
    command::{InspectorTab, Layout, LayoutCommand, UiCommand},
    drawing::memo::AlwaysEqual,
    name_map::NameMap,
    platform::{
        browser,
        route::{Param, Route, Screen},
    },
    prefs,
};
use ui_host::{
    PanelProps,
    host::{Session, StableHost},
    visible_shells,
};
use units::Arrange;

/// The element ID of the main button in the tour and in lessons.
pub const MAIN_BUTTON_ID: &str = "tour-button";

/// The CSS selector for the heading that receives focus when the panel's content changes.
const HEADING_SELECTOR: &str = "#player-title, .catalog-top [tabindex], .presentation-menu h1, .lesson [aria-current] h3 button, \
     .lesson .sheet h2, .lesson .error h2, .lesson .task h2, \
     .lesson .figures h3 button";

/// The UI state of the lesson panel.
#[derive(Default)]
struct LessonState {
    lesson_summaries: Rc<Vec<LessonSummary>>,
    lesson_cache: LessonCache,
    saved_progress: Rc<SavedProgress>,
    progress: ProgressTracker,
    view: PanelView,
    /// The number of screens that are being fetched.
    openings: usize,
    /// The lessons on the figures of the Raft paper. Empty until they have been fetched.
    figures: Rc<Vec<Rc<Lesson>>>,
    shows_go: bool,
    /// The answer that the user chose for each question, keyed by [`question_key`].
    guesses: NameMap<Option<usize>>,
    /// The number of hints requested in the current step.
    hints_requested: usize,
    /// The index of the step whose commands are being run automatically, and the phase of that run.
    autoplay: Option<(usize, AutoplayPhase)>,
    /// The text in the catalog's search box.
    search_query: AttrValue,
    search_results: Option<Rc<Vec<search::SearchResult>>>,
    corpus: Option<search::SearchCorpus>,
    is_fetching_corpus: bool,
    editor: EditorState,
    /// The result of the challenge at the time it was submitted.
    challenge_result: Option<Rc<TaskResult>>,
    /// Whether the user has revealed the challenge's solution.
    gave_up: bool,
    /// The session at the time the challenge was submitted, as the payload of a shareable link.
    result_payload: Option<Vec<u8>>,
    /// Whether copying a challenge link succeeded, or `None` if the user hasn't tried.
    link_copied: Option<bool>,
    /// The error message to show after a lesson, challenge or file failed to open.
    error: Option<String>,
    /// The shell to select after the next render, and whether to show it next to the first shell.
    pending_shell: Option<(String, bool)>,
    /// The CSS selector of the element to focus after the next render.
    pending_focus: Option<&'static str>,
    /// The finished step whose explanation was last scrolled into view.
    revealed_step: Option<usize>,
}

impl LessonState {
    fn new() -> Self {
        let mut heads = lesson_summaries();
        heads.arrange_by_key(|head| Track::ALL.iter().position(|track| *track == head.track));
        Self {
            lesson_summaries: Rc::new(heads),
            saved_progress: Rc::new(SavedProgress::load()),
            shows_go: prefs::lessons_show_go_code(),
            ..Self::default()
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    /// The extra inputs needed in the Learn view: a copy of the panel props that does not change on
    /// every simulation event, and a callback that switches to the Workbench view. `None` in the
    /// Workbench view.
    #[prop_or_default]
    pub learn: Option<(PanelProps, Callback<()>)>,
}

#[component]
pub fn LessonPanel(Props { pane, learn }: &Props) -> Html {
    let layout = use_context::<Layout>();
    let redraw = use_force_update();
    let state = use_mut_ref(LessonState::new);
    let controller = LessonController {
        pane: pane.clone(),
        state: state.clone(),
        redraw,
        on_workbench: learn.as_ref().map(|(_, on_workbench)| on_workbench.clone()),
    };
    use_requests_from_outside_panel(&controller);
    {
        let controller = controller.clone();
        use_effect(move || {
            update_focus_after_render(&controller);
            controller.advance_autoplay();
        });
    }
    let version = pane.host.read(LessonVersion::of);
    let lesson = version
        .as_ref()
        .and_then(|version| state.borrow_mut().lesson_cache.get(version));
    let missing = version.clone().filter(|_| lesson.is_none());
    // The Learn view plays a lesson with stages in its Tour tab.
    let lesson = lesson.filter(|lesson| learn.is_none() || !lesson.has_stages());
    // The restored lesson must not take input while the URL is about to replace it.
    let is_lesson_requested = pane.host.screen_request().is_some_and(|request| {
        matches!(request.screen, Screen::Lesson { .. } | Screen::Homework(_))
    });
    let lesson = lesson.filter(|_| !is_lesson_requested);
    let article = pane.host.read(ArticleChecker::article_text_of);
    {
        let controller = controller.clone();
        use_effect_with(missing.clone(), move |missing| {
            if let Some(version) = missing {
                controller.load_lesson_in_background(version.clone());
            }
        });
    }
    if let Some(lesson) = &lesson {
        pane.host.ensure_step_player(lesson);
    }
    let mut state = state.borrow_mut();
    let is_presenting = presentation::is_on();
    let progress = state.progress.refresh(
        &pane.host,
        lesson.as_ref().map_or(0, |lesson| lesson.steps.len()),
    );
    let lesson = lesson.map(|lesson| state.progress.renumbered().unwrap_or(lesson));
    let mut answers = version.as_ref().and_then(homework::load_answers);
    let source = version.map(|version| version.source);
    if let (Some(lesson), Some(answers)) = (&lesson, &mut answers) {
        homework::lock_revealed_answers(answers, lesson, &progress);
        pane.host.read(|session| {
            answers.keep_if_furthest(
                session,
                progress.steps_done.iter().filter(|done| **done).count(),
            );
        });
    }
    let step = lesson
        .as_ref()
        .filter(|_| learn.is_none())
        .and_then(|lesson| lesson.steps.get(progress.current_step));
    use_effect_with(
        step.and_then(|step| {
            step.shown
                .iter()
                .find_map(|picture| inspector_tab(*picture))
        }),
        |tab| {
            if let Some(tab) = tab.filter(|_| Route::current().get(Param::View).is_none()) {
                LayoutCommand::PreselectTab(Some(tab)).send();
            }
        },
    );
    let heads = state.lesson_summaries.clone();
    if let Some(LessonSource::Course(name)) = &source
        && let Some(head) = heads.iter().find(|head| head.name == *name)
    {
        let steps = progress.steps_done.iter().filter(|yes| **yes).count();
        if !state.saved_progress.is_recorded(head, steps) {
            Rc::make_mut(&mut state.saved_progress).record_lesson(head, steps);
        }
    }
    let guess = lesson.as_ref().and_then(|lesson| match &answers {
        Some(answers) => answers.choice(progress.current_step),
        None => *state
            .guesses
            .get(&question_key(lesson, progress.current_step))?,
    });
    let is_loading = (missing.is_some() || is_lesson_requested) && state.error.is_none();
    let whole = pane.host.is_startup_complete();
    // Always render exactly one child here. If the number of children changed, Yew would recreate
    // the others.
    let deferred = if whole {
        render_deferred_parts(&controller, &state.lesson_summaries)
    } else {
        Html::default()
    };
    let url_controller = controller.clone();
    let panel = panel::Props {
        words: pane.words,
        open: layout.is_none_or(|layout| !layout.is_lesson_collapsed),
        look: state.view.clone(),
        is_in_learn: learn.is_some(),
        shows_go: state.shows_go,
        door: Route::current()
            .get(Param::Door)
            .and_then(|word| Door::from_name(&word)),
        sought: state.search_query.clone(),
        found: state.search_results.clone(),
        whole,
        heads,
        figures: state.figures.clone(),
        done: state.saved_progress.clone(),
        lesson,
        task: pane.host.read(Session::task),
        handed: state.challenge_result.clone(),
        gave_up: state.gave_up,
        copied: state.link_copied,
        article,
        host: StableHost(pane.host.clone()),
        comes: is_loading,
        seen: progress,
        last_completed_step: state.progress.last_completed_step,
        guess,
        hints: state.hints_requested,
        shows: state.autoplay.is_some(),
        editor: state.editor.view.clone(),
        is_presenting,
        place: lecture::Place::current(),
        is_editable: editor::editable_text(&pane.host).is_some(),
        homework: answers,
        source,
        trouble: state.error.clone(),
        past: pane.host.read(Session::is_in_past),
        time: ClockState::from_clock(&pane.host.clock()),
        act: AlwaysEqual(Callback::from(move |act: LessonAction| {
            controller.dispatch(act);
        })),
    };
    let (mode, page) = (panel.mode(), panel.screen_and_title());
    use_effect(move || url_controller.sync_with_url(mode, page));
    let panel = match learn {
        Some((stable_pane, _)) => render_panel_with_diagrams(panel, stable_pane),
        None => html! { <Panel ..panel /> },
    };
    html! { <>{ panel }<ClassDialog words={pane.words} host={StableHost(pane.host.clone())} />{ deferred }</> }
}

/// Returns the Workbench inspector tab that corresponds to a lesson diagram, if there
/// is one.
const fn inspector_tab(picture: Picture) -> Option<InspectorTab> {
    Some(match picture {
        Picture::Store => InspectorTab::Revisions,
        Picture::Heap => InspectorTab::Leases,
        Picture::Votes => InspectorTab::Decisions,
        Picture::Request => InspectorTab::Request,
        Picture::Storage | Picture::Pages => InspectorTab::Storage,
        Picture::Program => InspectorTab::Program,
        Picture::Redis => InspectorTab::Redis,
        Picture::Cluster | Picture::Log | Picture::Majorities | Picture::Terminal => return None,
    })
}

/// Renders the Learn view's main area: the lesson panel and, unless it shows a full page such as
/// the catalog, the diagrams.
fn render_panel_with_diagrams(panel: panel::Props, pane: &PanelProps) -> Html {
    let is_presenting = panel.is_presenting;
    let is_page = panel.is_catalog()
        || panel.comes
        || matches!(
            panel.look,
            PanelView::CustomLesson | PanelView::Figures | PanelView::Slide | PanelView::Plan(_)
        );
    let (lesson, progress) = (
        panel
            .lesson
            .clone()
            .filter(|_| panel.look == PanelView::Session),
        panel.seen.clone(),
    );
    html! {
        <main data-page={is_page.to_string()}>
            <Panel ..panel />
            if !is_page { <pictures::Pictures pane={pane.clone()} visit={pane.host.session_id()} {lesson} seen={progress} {is_presenting} /> }
        </main>
    }
}

/// Handles requests from outside the panel: dropped files, error links in other panels, and
/// shared challenge results.
#[hook]
fn use_requests_from_outside_panel(controller: &LessonController) {
    files::use_dropped_files(controller);
    links::use_error_and_lesson_links(controller);
    {
        let controller = controller.clone();
        use_effect_with(controller.pane.host.session_id(), move |_| {
            controller.update_result_for_new_session();
        });
    }
}

/// Renders the article dialog and the glossary popover. They are rendered late, because their code
/// is in the part of the wasm binary that loads after startup.
fn render_deferred_parts(controller: &LessonController, heads: &Rc<Vec<LessonSummary>>) -> Html {
    let owner = controller.clone();
    let learn = AlwaysEqual(Callback::from(move |name: String| {
        owner.open_and_reveal_lesson(name);
    }));
    html! {
        <>
            { render_open_article_dialog(controller) }
            <GlossaryPopover words={controller.pane.words} heads={heads.clone()} {learn} />
        </>
    }
}

/// Renders the dialog in which the user pastes or uploads an article.
fn render_open_article_dialog(controller: &LessonController) -> Html {
    let (text_controller, file_controller) = (controller.clone(), controller.clone());
    let text = AlwaysEqual(Callback::from(move |text| {
        text_controller.dispatch_and_show_panel(LessonAction::OpenText(text));
    }));
    let file = AlwaysEqual(Callback::from(move |value| {
        file_controller.dispatch_and_show_panel(LessonAction::OpenFile(value));
    }));
    html! { <open_dialog::OpenArticleDialog words={controller.pane.words} {text} {file} /> }
}

/// Returns the key under which the answer to a step's question is stored.
fn question_key(lesson: &Lesson, step: usize) -> String {
    format!("{} {} {step}", lesson.name, lesson.edition())
}

/// Applies the pending shell selection, focus and scrolling, which need the rendered DOM.
fn update_focus_after_render(controller: &LessonController) {
    let is_in_learn = controller.on_workbench.is_some();
    let (shell, focus_target, has_just_finished) = {
        let mut state = controller.state.borrow_mut();
        let progress = state.progress.latest();
        let finished_step = if is_in_learn {
            progress.is_finished().then_some(progress.current_step)
        } else {
            state.progress.last_completed_step
        };
        let has_just_finished = finished_step.is_some() && state.revealed_step != finished_step;
        state.revealed_step = finished_step;
        // The shell with the highlighted output stays in front.
        let shows_output =
            is_in_learn && progress.is_finished() && progress.highlighted_output.is_some();
        (
            state.pending_shell.take().filter(|_| !shows_output),
            state
                .pending_focus
                .take_if(|_| controller.pane.host.screen_request().is_none()),
            has_just_finished,
        )
    };
    match shell {
        Some((shell, _)) if is_in_learn => {
            visible_shells::activate_shell(&controller.pane.host, &shell);
        }
        Some((shell, beside)) => select_shell_tab(&shell, beside),
        None => {}
    }
    match focus_target {
        // The main button keeps the focus from step to step, and the new title is announced.
        Some(selector)
            if selector != task::NEWEST_HINT_SELECTOR
                && browser::element_exists(&format!("#{MAIN_BUTTON_ID}:focus")) => {}
        Some(selector) => browser::scroll_to_and_focus(selector),
        None if has_just_finished && is_in_learn => {
            browser::scroll_into_view(&format!("#{}", step::EXPLANATION_ID));
        }
        None if has_just_finished => {
            browser::center_if_out_of_view(step::EXPLANATION_ID, ".lesson-body");
        }
        None => {}
    }
}

/// Selects a shell's tab. If `beside` is set and the window is wide enough, also splits the
/// terminal so that the first shell stays visible.
fn select_shell_tab(shell: &str, beside: bool) {
    UiCommand::SelectShell(shell.to_owned()).send();
    if beside && browser::matches_media("(min-width: 1200px)") {
        UiCommand::SplitTerminal.send();
    }
}
