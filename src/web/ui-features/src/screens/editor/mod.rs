//! The editor for user-written lessons. While the author types, a web worker runs the checks of
//! `etcdscope lesson` and collects what each step prints, for the preview.

mod draft;
mod preview;
mod reference;
mod stored;
mod view;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    frame::{Context, Frame},
    library::fetch_lesson_resources,
    navigation::{self, words},
    player,
};
use crate::i18n::FeatureStrings as _;
pub(super) use draft::editable_text;
use lesson::{Lesson, parse};
use session::play;
use ui_base::{
    drawing::memo::AlwaysEqual,
    i18n::Language,
    platform::{
        browser,
        route::Screen,
        work::{Worker, WorkerMessage, WorkerRequest},
    },
};
use ui_host::host::Host;
use units::Say as _;
use view::Editor;

/// The pause in typing after which the draft is checked.
const CHECK_DELAY_MS: i32 = 600;

/// The result of checking the draft. Messages are in English and Chinese.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Validation {
    /// The text has changed since the last check.
    #[default]
    Outdated,
    InProgress,
    Passed,
    /// The check failed at this line number.
    Failed(usize, [String; 2]),
}

/// What the editor shows.
#[derive(Clone, Debug, Default, PartialEq)]
struct EditorView {
    text: AttrValue,
    validation: Validation,
    /// The weak checks of a draft that has passed, one per line, in English and Chinese.
    warnings: [String; 2],
    /// The last version of the draft that parsed.
    lesson: Option<Rc<Lesson>>,
    /// The terminal's text for each step, from the last check.
    transcripts: Rc<Vec<String>>,
    /// The number of checks that the author has requested. Only those scroll to the error.
    requested_checks: u32,
}

#[derive(Default)]
struct EditorState {
    view: EditorView,
    /// Increases with every edit and check, so that the result for an older text is ignored.
    version: u64,
    worker: Option<Worker>,
    error: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
enum EditorAction {
    /// Starts another draft from this example.
    StartDraft(&'static str),
    Edit(String),
    /// Checks the draft, and opens the lesson if it passes.
    CheckAndOpen,
    /// Opens the lesson even though it failed the check. It still has to parse.
    OpenUnchecked,
}

/// What the editor does when it opens, besides showing the stored draft.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Arrival {
    #[default]
    Edit,
    CheckAndOpen,
    /// Says that the session has no commands to make a lesson from.
    NothingToDraft,
}

thread_local! {
    static ARRIVAL: Cell<Arrival> = Cell::default();
}

/// Makes sure that there is a draft: the session's commands, the stored text, or else a short template.
pub(super) fn prepare(host: &Host, from_session: bool) -> Screen {
    stored::migrate_from_session(host);
    if from_session {
        match host.read(|session| {
            session
                .without_passwords()
                .draft_lesson(words().language == Language::Zh)
        }) {
            Some(text) => draft::import(&text),
            None => ARRIVAL.set(Arrival::NothingToDraft),
        }
    }
    if draft::load().is_none() {
        draft::show(
            editable_text(host)
                .as_deref()
                .unwrap_or(words().lesson().template),
        );
    }
    Screen::Editor {
        from_session: false,
    }
}

/// Opens the editor with `text`. If `opens_lesson` is set, a valid lesson opens from there.
pub(super) fn open_with(host: &Host, text: &str, opens_lesson: bool) {
    stored::migrate_from_session(host);
    draft::import(text);
    ARRIVAL.set(if opens_lesson {
        Arrival::CheckAndOpen
    } else {
        Arrival::Edit
    });
    navigation::open(
        host,
        Screen::Editor {
            from_session: false,
        },
    );
}

pub(super) fn open_template(host: &Host) {
    draft::show(words().lesson().template);
    navigation::open(
        host,
        Screen::Editor {
            from_session: false,
        },
    );
}

#[component]
pub(super) fn EditorScreen(context: &Context) -> Html {
    let controller = Controller {
        host: context.host.0.clone(),
        state: use_mut_ref(|| {
            let mut state = EditorState::default();
            state.view.text = draft::load().unwrap_or_default().into();
            state
        }),
        redraw: use_force_update(),
    };
    let opened = controller.clone();
    use_effect_with(context.page_id, move |_| {
        let arrival = ARRIVAL.take();
        opened.show_draft(
            &draft::load().unwrap_or_default(),
            arrival == Arrival::CheckAndOpen,
        );
        if arrival == Arrival::NothingToDraft {
            opened.state.borrow_mut().error = Some(words().editor().nothing_to_draft.to_owned());
        }
        move || _ = opened.cancel_check()
    });
    let (view, error) = {
        let state = controller.state.borrow();
        (state.view.clone(), state.error.clone())
    };
    let context = Context {
        error: error.or_else(|| context.error.clone()),
        ..context.clone()
    };
    let dispatch = AlwaysEqual(Callback::from(move |action| controller.dispatch(action)));
    let work_link = navigation::render_link(
        &context.host.0,
        Screen::MyWork,
        "manual-link",
        context.words.editor().saved.into(),
    );
    let frame = Frame {
        title: context.words.lesson().edit_own,
        ..Frame::default()
    };
    frame.render(
        &context,
        html! { <Editor words={context.words} {view} {work_link} {dispatch} /> },
    )
}

#[derive(Clone)]
struct Controller {
    host: Host,
    state: Rc<RefCell<EditorState>>,
    redraw: UseForceUpdateHandle,
}

impl Controller {
    fn dispatch(&self, action: EditorAction) {
        let text = self.state.borrow().view.text.clone();
        match action {
            EditorAction::StartDraft(text) => self.show_draft(text, false),
            EditorAction::Edit(edited) => self.update_draft(&text, &edited),
            EditorAction::CheckAndOpen => self.show_draft(&text, true),
            EditorAction::OpenUnchecked => {
                if let Ok(lesson) = parse("lesson", &text) {
                    self.open_custom_lesson(&lesson, &text);
                }
            }
        }
        self.redraw.force_update();
    }

    /// Makes `text` the draft and checks it. If `opens_lesson` is set, a valid lesson opens.
    fn show_draft(&self, text: &str, opens_lesson: bool) {
        draft::show(text);
        {
            let EditorState { view, error, .. } = &mut *self.state.borrow_mut();
            *error = None;
            view.requested_checks += 1;
            if view.text != text {
                (view.lesson, view.transcripts) = Default::default();
            }
        }
        self.set_text(text);
        self.check_draft(opens_lesson);
        self.redraw.force_update();
    }

    /// Returns the new version.
    fn cancel_check(&self) -> u64 {
        let editor = &mut *self.state.borrow_mut();
        (editor.version, editor.worker) = (editor.version + 1, None);
        editor.version
    }

    fn is_editing_version(&self, version: u64) -> bool {
        self.state.borrow().version == version
    }

    /// Opens a user-written lesson in a new session, or shows why that failed.
    fn open_custom_lesson(&self, lesson: &Lesson, text: &str) {
        if lesson.puzzle().is_some() {
            return super::puzzle::open_custom(&self.host, text);
        }
        match play::open_custom_at_step(lesson, text, 0) {
            Ok(session) => player::open_custom_lesson(&self.host, session),
            Err(error) => self.state.borrow_mut().error = Some(error.to_string()),
        }
    }

    /// Shows the text, and cancels the check of the previous text. Returns the new version.
    fn set_text(&self, text: &str) -> u64 {
        self.cancel_check();
        let editor = &mut *self.state.borrow_mut();
        (editor.view.text, editor.view.validation) = (text.to_owned().into(), Validation::Outdated);
        if let Ok(lesson) = parse("lesson", text) {
            editor.view.lesson = Some(Rc::new(lesson));
        }
        editor.version
    }

    /// Saves the edited text, and checks it once the author pauses.
    fn update_draft(&self, old: &str, text: &str) {
        draft::edit(old, text);
        let (version, controller) = (self.set_text(text), self.clone());
        spawn_local(async move {
            browser::sleep_ms(CHECK_DELAY_MS).await;
            if controller.is_editing_version(version) {
                controller.check_draft(false);
                controller.redraw.force_update();
            }
        });
    }

    fn check_draft(&self, opens_lesson: bool) {
        let editor = &mut *self.state.borrow_mut();
        let (text, version) = (editor.view.text.to_string(), editor.version);
        let mut lesson = match parse("lesson", &text) {
            Ok(lesson) => lesson,
            Err(error) => {
                editor.view.validation = Validation::Failed(
                    error.line,
                    [error.wrong.to_string(), error.wrong.chinese()],
                );
                return;
            }
        };
        editor.view.validation = Validation::InProgress;
        let controller = self.clone();
        spawn_local(async move {
            // If a download fails, validation reports what is missing.
            let _is_loaded = fetch_lesson_resources(&mut lesson).await;
            if !controller.is_editing_version(version) {
                return;
            }
            let database = lesson.database.as_ref().map(|file| file.bytes.clone());
            let request = WorkerRequest::PreviewLesson(text.clone(), database.unwrap_or_default());
            let receiver = controller.clone();
            let on_result = Callback::from(move |message| {
                if receiver.is_editing_version(version) {
                    if receiver.record_check(message) && opens_lesson {
                        receiver.open_custom_lesson(&lesson, &text);
                    }
                    receiver.redraw.force_update();
                }
            });
            let worker = Worker::start(&request, on_result.clone());
            if worker.is_none() {
                on_result.emit(WorkerMessage::Failed(String::new()));
            }
            controller.state.borrow_mut().worker = worker;
        });
    }

    /// Stores the worker's result. Returns whether the lesson may open, which it also may if the
    /// worker could not run.
    fn record_check(&self, message: WorkerMessage) -> bool {
        let view = &mut self.state.borrow_mut().view;
        let WorkerMessage::LessonPreview(line, messages, transcripts) = message else {
            view.validation = Validation::Outdated;
            return true;
        };
        view.transcripts = Rc::new(transcripts);
        view.warnings.clone_from(&messages);
        view.validation = match line {
            0 => Validation::Passed,
            _ => Validation::Failed(line as usize, messages),
        };
        line == 0
    }
}
