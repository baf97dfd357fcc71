//! The user's actions in the lesson panel, and the controller that carries them out.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::{Callback, functional::UseForceUpdateHandle};

use super::{
    HEADING_SELECTOR, LessonState, LessonVersion,
    cache::{fetch_lesson, precompile_in_background},
    challenge::ChallengeAction,
    files::{is_ascii_armored, is_session_script, looks_like_lesson},
    homework,
    panel::PanelView,
    question_key,
    saved_progress::SavedProgress,
};
use crate::{
    homework::HAND_IN_DIALOG_ID, persistence::database_copy, presentation::Direction, tab,
};
use ::article::ArticleChecker;
use lesson::{Lesson, LessonSummary, Pace, parse};
use session::{
    Seek,
    play::{LessonSource, Player},
};
use ui_base::{
    command::{InspectorTab, LayoutCommand, PanelId},
    go,
    platform::{browser, file_upload},
    prefs,
};
use ui_host::{
    PanelProps,
    follow::TraceTarget,
    host::{OpenStatus, PlaybackClock, Session, links},
    snapshot_viewer,
};
use ui_terminal::program;
use units::{Micros, NoText, Release, decode_text_file, normalize_text, strip_ansi_escapes};

/// An action that the user can take in the lesson panel.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum LessonAction {
    /// Switches the panel to another view, such as the catalog.
    SetView(PanelView),
    /// Searches the catalog for this query.
    Search(String),
    /// Shows the explanation of the error with this name.
    ExplainError(String),
    /// Performs an action on a challenge.
    Challenge(ChallengeAction),
    /// Starts or resumes the lesson with this name.
    OpenLesson(String),
    /// Opens the named lesson at the start of the step with this index, playing the steps that lead
    /// to it.
    OpenLessonAtStep(String, usize),
    /// Switches to the named variant of the current lesson. The variants differ in whether one Raft
    /// safety rule is enabled.
    ToggleRule(String),
    /// Rewinds to the start of the current step, so that the user can do it again on a new branch.
    RetryStep,
    /// Undoes the user's commands that keep the lesson from working.
    ReturnToScript,
    StopOwnCommands,
    /// Undoes the last command in a task.
    UndoMove,
    /// Runs a command as if the user had typed it.
    RunOwnCommand(String),
    /// Moves the session to this simulated time.
    SeekTo(Micros),
    /// Shows the index of lessons on the Raft paper's figures.
    ShowFigures,
    /// Leaves the lesson and returns to the user's own session.
    Leave,
    /// Shows the step with this index. Earlier unfinished steps are first played automatically if
    /// the lesson is about the Raft paper, or if the user has typed nothing yet.
    SelectStep(usize),
    /// Shows the step with this index, with the cluster in the state that the step starts from.
    GoToStep(usize),
    /// Opens the current step in a new session, without the user's commands.
    RestartStep,
    /// Runs the simulation clock until the current step is done.
    Continue,
    /// Fast-forwards through the rest of the time that the step is waiting for.
    SkipAhead,
    /// Shows commands as their Go equivalents if `true`, or as etcdctl commands if `false`.
    ShowGo(bool),
    /// Goes back by one command or step, in presentation mode.
    StepBack,
    /// Undoes all of the presenter's own commands.
    EndImprovisation,
    /// The same, except that the first press during a wait skips it, as it does in the script.
    SkipOrEndImprovisation,
    RestoreImprovisation,
    /// Goes on to the next part of the lecture.
    NextPart,
    /// Replaces the lecture whose plan is shown.
    ChangePlan(String),
    /// Replaces the editor's draft with this example.
    StartDraft(&'static str),
    /// Opens the current lesson's first step in a new session.
    RestartLesson,
    /// Shows the dialog that saves the homework.
    HandIn,
    /// Runs the current step's command with this index.
    RunCommand(usize),
    /// Answers the current step's question with the choice at this index.
    ChooseAnswer(usize),
    /// Reveals the current step's next hint or, after the last hint, its commands.
    ShowHint,
    /// Opens the current step's program in the Go editor.
    OpenProgram,
    /// Resumes the simulation clock.
    Play,
    /// Runs the current step's commands automatically, one after another.
    RunAllCommands,
    /// Opens a file that the user chose or dropped, such as a lesson, exported lesson progress or a
    /// database.
    OpenFile(JsValue),
    /// Opens text that was pasted or dropped.
    OpenText(String),
    /// Shows the editor for a user-written lesson.
    EditCustomLesson,
    /// Shows the editor with the text of the open lesson.
    EditOpenLesson,
    /// Shows the editor with a lesson that repeats the session's commands.
    DraftFromSession,
    RestorePreviousDraft,
    /// Replaces the draft of the user-written lesson with this text.
    UpdateCustomLesson(String),
    /// Validates this text as a lesson, and opens the lesson if it passes.
    ValidateCustomLesson(String),
    /// Opens the user-written lesson even though it failed validation.
    OpenWithoutValidation,
}

/// The size limit of a text file other than a session script.
const MAX_TEXT_FILE_BYTES: usize = 16 << 20;

/// The number of bytes from which the kind of a large file is decided.
const SNIFFED_BYTES: usize = 4_096;

/// The real time to pause between automatically run commands, so that the user can see each result.
/// The simulation clock is stopped meanwhile.
const AUTOPLAY_PAUSE_MS: i32 = 1_500;

/// The phase of a step whose commands are being run automatically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AutoplayPhase {
    /// The next command can be run.
    Ready,
    /// A command is running.
    Running,
    /// A command has finished, and the user has a moment to look at its result.
    Pausing,
}

/// Brings the lesson panel into view if it is hidden. Phones show the cluster by default.
pub(super) fn reveal_lesson_panel() {
    LayoutCommand::ShowPanel(PanelId::Lesson).send();
}

/// Carries out user actions on the lesson panel's state and the session. It is cheap to clone into
/// callbacks.
#[derive(Clone)]
pub(super) struct LessonController {
    pub(super) pane: PanelProps,
    pub(super) state: Rc<RefCell<LessonState>>,
    pub(super) redraw: UseForceUpdateHandle,
    /// The callback that switches to the Workbench, or `None` if the Workbench is already shown.
    pub(super) on_workbench: Option<Callback<()>>,
}

impl LessonController {
    pub(super) fn dispatch(&self, action: LessonAction) {
        match action {
            _ if !self.prepare_for(&action) => {}
            LessonAction::ReturnToScript => self.return_to_script(),
            LessonAction::StopOwnCommands => {
                _ = self.pane.host.with_player(Player::stop_own_commands);
            }
            LessonAction::UndoMove => _ = self.pane.host.with_player(Player::undo_move),
            LessonAction::RunOwnCommand(line) => self.pane.host.run_line(&line),
            LessonAction::SetView(at) => {
                let mut state = self.state.borrow_mut();
                LayoutCommand::ExpandLesson.send();
                (state.view, state.pending_focus) = (at, Some(HEADING_SELECTOR));
            }
            LessonAction::GoToStep(step) => self.go_to_step(step),
            LessonAction::RestartStep => {
                let shown = self.state.borrow().progress.latest().current_step;
                self.restart_at_step(shown);
            }
            LessonAction::Continue => self.run_clock_until_step_done(),
            LessonAction::SkipAhead => self
                .pane
                .host
                .set_clock(|clock| clock.set_lesson_pace(Pace::Fast)),
            LessonAction::ShowGo(yes) => {
                prefs::save_lessons_show_go_code(yes);
                self.state.borrow_mut().shows_go = yes;
            }
            LessonAction::StepBack => self.step_back(),
            LessonAction::SkipOrEndImprovisation if self.is_waiting_at_normal_pace() => {
                self.dispatch(LessonAction::SkipAhead);
            }
            LessonAction::EndImprovisation | LessonAction::SkipOrEndImprovisation => {
                self.end_improvisation();
            }
            LessonAction::RestoreImprovisation => {
                _ = self.pane.host.with_player(Player::restore_improvisation);
            }
            LessonAction::NextPart => self.leave_part(Direction::Forward),
            LessonAction::ChangePlan(text) => self.state.borrow_mut().view = PanelView::Plan(text),
            LessonAction::StartDraft(text) => self.show_editor_with(text, false),
            LessonAction::RestartLesson => self.restart_lesson(),
            LessonAction::HandIn => browser::toggle_popover(HAND_IN_DIALOG_ID),
            LessonAction::SelectStep(step) if self.enters_or_leaves_task(step) => {
                self.go_to_step(step);
            }
            LessonAction::SelectStep(step) if self.should_play_earlier_steps(step) => {
                self.restart_at_step(step);
            }
            LessonAction::SelectStep(step) => {
                if let Some((lesson, _)) = self.current_lesson_and_step() {
                    self.show_step(&lesson, step);
                }
            }
            LessonAction::RunCommand(line) => self.run_step_command(line),
            LessonAction::Search(text) => self.search_catalog(text),
            LessonAction::ExplainError(name) => self.show_error_explanation(name),
            LessonAction::Challenge(action) => self.handle_challenge_action(action),
            LessonAction::Play => self.pane.host.set_clock(PlaybackClock::play),
            LessonAction::OpenLesson(name) => self.open_lesson(name, None),
            LessonAction::OpenLessonAtStep(name, step) => {
                LayoutCommand::ExpandLesson.send();
                self.open_lesson(name, Some(step));
            }
            LessonAction::ToggleRule(name) => self.switch_rule_variant(name),
            LessonAction::RetryStep => self.retry_current_step(),
            LessonAction::SeekTo(at) => self.pane.host.seek(Seek::To(at)),
            LessonAction::ShowFigures => self.show_raft_paper_lesson_index(),
            LessonAction::Leave => {
                self.reset_session_ui_state();
                tab::leave_lesson(&self.pane.host);
                self.pane.follow.select.emit(TraceTarget::Nothing);
                if self.on_workbench.is_some() {
                    tab::Tab::Lessons.select(&self.pane.host);
                }
            }
            LessonAction::ChooseAnswer(choice) => self.record_answer(choice),
            LessonAction::ShowHint => self.show_next_hint(),
            LessonAction::OpenProgram => self.open_step_program(),
            LessonAction::RunAllCommands => self.start_autoplay(),
            LessonAction::OpenFile(file) => self.open_file(file),
            LessonAction::OpenText(text) => {
                let error = self.open_text("", &text).err();
                self.state.borrow_mut().error = error;
            }
            LessonAction::EditCustomLesson => self.open_editor(),
            LessonAction::EditOpenLesson => self.edit_open_lesson(),
            LessonAction::DraftFromSession => self.draft_from_session(),
            LessonAction::RestorePreviousDraft => self.restore_previous_draft(),
            LessonAction::UpdateCustomLesson(text) => self.update_draft(&text),
            LessonAction::ValidateCustomLesson(text) => self.show_editor_with(&text, true),
            LessonAction::OpenWithoutValidation => self.open_draft_unvalidated(),
        }
        self.redraw.force_update();
    }

    pub(super) fn find_summary(&self, name: &str) -> Option<LessonSummary> {
        self.state
            .borrow()
            .lesson_summaries
            .iter()
            .find(|head| head.name == name)
            .cloned()
    }

    /// Calls `action` once the Workbench's panels are rendered, switching to the Workbench first if
    /// needed.
    fn run_in_workbench(&self, action: impl FnOnce() + 'static) {
        let Some(on_workbench) = &self.on_workbench else {
            return action();
        };
        on_workbench.emit(());
        spawn_local(async move {
            browser::sleep_ms(0).await;
            action();
        });
    }

    /// Handles an action that comes from outside the panel, and brings the panel into view.
    pub(super) fn dispatch_and_show_panel(&self, action: LessonAction) {
        LayoutCommand::ExpandLesson.send();
        self.dispatch(action);
        reveal_lesson_panel();
    }

    /// Opens a lesson that another panel links to, and brings the lesson panel into view.
    pub(super) fn open_and_reveal_lesson(&self, name: String) {
        LayoutCommand::ExpandLesson.send();
        self.dispatch(LessonAction::OpenLesson(name));
        reveal_lesson_panel();
    }

    /// Fetches a built-in lesson in the background, then redraws the panel.
    pub(super) fn load_lesson_in_background(&self, version: LessonVersion) {
        let controller = self.clone();
        spawn_local(async move {
            // Redraw either way: the panel shows the lesson or the error.
            controller.load_lesson(&version).await;
            controller.redraw.force_update();
        });
    }

    /// Returns a lesson, and fetches it first if it is built in and not cached. If that fails, sets
    /// the panel's error message.
    pub(super) async fn load_lesson(&self, version: &LessonVersion) -> Option<Rc<Lesson>> {
        let cached = self.state.borrow_mut().lesson_cache.get(version);
        let (None, LessonSource::Course(name)) = (&cached, &version.source) else {
            return cached;
        };
        let lesson = fetch_lesson(name, version.edition).await;
        let mut state = self.state.borrow_mut();
        let missing = self.pane.words.lesson.load_failed;
        // A restored lesson loads in the background, and must not hide an error about the URL.
        let other_error = state.error.take().filter(|error| error != missing);
        state.error = lesson.is_none().then(|| missing.to_owned()).or(other_error);
        state.lesson_cache.insert(lesson?);
        let lesson = state.lesson_cache.get(version)?;
        spawn_local(precompile_in_background(lesson.clone()));
        Some(lesson)
    }

    /// Switches to a session that satisfies `is_target`, calling `new` to create one if none is
    /// open. The current session is set aside.
    pub(super) fn switch_session(
        &self,
        is_target: impl Fn(&Session) -> bool,
        new: impl FnOnce() -> Option<Session>,
    ) {
        self.reset_session_ui_state();
        let host = &self.pane.host;
        if !host.read(&is_target) && host.switch_session(is_target, new) {
            self.pane.follow.select.emit(TraceTarget::Nothing);
        }
    }

    /// Resets the UI state that belongs to the current session, such as hints and the
    /// challenge result.
    pub(super) fn reset_session_ui_state(&self) {
        let mut state = self.state.borrow_mut();
        (state.hints_requested, state.view) = (0, PanelView::Session);
        (state.pending_focus, state.error) = (Some(HEADING_SELECTOR), None);
        (state.search_query, state.search_results) = Default::default();
        (state.challenge_result, state.link_copied, state.gave_up) = (None, None, false);
    }

    /// Returns the open lesson and the index of its current step.
    pub(super) fn current_lesson_and_step(&self) -> Option<(Rc<Lesson>, usize)> {
        let version = self.pane.host.read(LessonVersion::of)?;
        let mut state = self.state.borrow_mut();
        let lesson = state.lesson_cache.get(&version)?;
        let step_index = state.progress.latest().current_step;
        (step_index < lesson.steps.len()).then_some((lesson, step_index))
    }

    /// Runs one of the current step's commands in its shell, and selects that shell.
    fn run_step_command(&self, command_index: usize) {
        let Some((lesson, step)) = self.current_lesson_and_step() else {
            return;
        };
        let Some(line) = lesson.steps[step].lines.get(command_index) else {
            return;
        };
        let host = &self.pane.host;
        if go::needs_loading_for(&line.text) {
            let controller = self.clone();
            return spawn_local(async move {
                go::load_runner().await;
                if go::needs_loading() {
                    return controller
                        .pane
                        .host
                        .set_open_status(OpenStatus::DownloadFailed);
                }
                controller.dispatch(LessonAction::RunCommand(command_index));
            });
        }
        match host.run_lesson_command(command_index, line) {
            Some(shell) => {
                self.state.borrow_mut().pending_shell = Some((shell, line.shell.is_some()));
            }
            // The session has no branch left.
            None if host.read(Session::is_in_past) => self.restart_at_step(step),
            None => self.state.borrow_mut().autoplay = None,
        }
    }

    fn run_clock_until_step_done(&self) {
        if self.pane.host.with_player(Player::resume).is_none() {
            self.dispatch(LessonAction::RestartStep);
        }
    }

    /// While a step's commands are being run automatically, starts the next one once the previous
    /// one has finished and a short pause has passed.
    pub(super) fn advance_autoplay(&self) {
        let host = &self.pane.host;
        let (next, autoplay) = {
            let mut state = self.state.borrow_mut();
            let Some((step, autoplay)) = state.autoplay else {
                return;
            };
            let progress = state.progress.latest();
            let next = progress.command_runs.iter().position(Option::is_none);
            if progress.current_step != step
                || next.is_none()
                || progress.standing.needs_return()
                || host.read(Session::is_in_past)
            {
                state.autoplay = None;
            }
            (next, autoplay)
        };
        if host.read(Session::is_any_shell_busy) || autoplay == AutoplayPhase::Pausing {
            return;
        }
        let set_phase = |to: AutoplayPhase| {
            let autoplay = &mut self.state.borrow_mut().autoplay;
            *autoplay = autoplay.map(|(step, _)| (step, to));
        };
        if autoplay == AutoplayPhase::Running {
            set_phase(AutoplayPhase::Pausing);
            let controller = self.clone();
            spawn_local(async move {
                browser::sleep_ms(AUTOPLAY_PAUSE_MS).await;
                let autoplay = &mut controller.state.borrow_mut().autoplay;
                *autoplay = autoplay.map(|(step, _)| (step, AutoplayPhase::Ready));
                controller.redraw.force_update();
            });
        } else if let Some(line) = next {
            set_phase(AutoplayPhase::Running);
            self.run_step_command(line);
        }
    }

    fn show_next_hint(&self) {
        let shown = self.current_lesson_and_step();
        let mut state = self.state.borrow_mut();
        if shown
            .is_some_and(|(lesson, step)| state.hints_requested < lesson.steps[step].hints.len())
        {
            state.pending_focus = Some(super::task::NEWEST_HINT_SELECTOR);
        }
        state.hints_requested += 1;
    }

    fn record_answer(&self, choice: usize) {
        if let Some((lesson, step_index)) = self.current_lesson_and_step() {
            let version = self.pane.host.read(LessonVersion::of);
            if let Some(mut answers) = version.as_ref().and_then(homework::load_answers) {
                return answers.choose(step_index, choice);
            }
            let mut state = self.state.borrow_mut();
            *state.guesses.entry(&question_key(&lesson, step_index)) = Some(choice);
        }
    }

    fn open_step_program(&self) {
        let shown = self.current_lesson_and_step();
        let program = shown.and_then(|(lesson, at)| lesson.steps[at].program.clone());
        if let Some(program) = program {
            program::select_program(&self.pane.host, &program);
            LayoutCommand::SelectTab(InspectorTab::Program).send();
        }
    }

    /// Opens a file that the user chose. Text is opened according to its content, and anything else
    /// is treated as a database.
    fn open_file(&self, file: JsValue) {
        let controller = self.clone();
        spawn_local(async move {
            let start = file_upload::read_start(&file, SNIFFED_BYTES)
                .await
                .unwrap_or_default();
            let start = String::from_utf8_lossy(&start);
            let is_script = is_session_script(start.trim_start_matches('\u{feff}'));
            let limit = if is_script {
                session::script::MAX_FILE_BYTES
            } else {
                MAX_TEXT_FILE_BYTES
            };
            let Some((name, bytes)) = file_upload::read_file(&file, limit).await else {
                // Every database and archive has a zero byte near its start, except by chance a gzip file.
                if start.is_empty() || start.contains(['\0', '\x1f']) || is_ascii_armored(&start) {
                    return controller.open_binary_file(file).await;
                }
                controller.state.borrow_mut().error =
                    Some((controller.pane.words.lesson.too_large)(limit >> 20));
                return controller.redraw.force_update();
            };
            let error = match decode_text_file(&bytes) {
                Ok(text) if is_ascii_armored(&text) && !is_session_script(&text) => {
                    return controller.open_binary_file(file).await;
                }
                Ok(text) => controller.open_text(&name, &text).err(),
                Err(NoText::Binary) => return controller.open_binary_file(file).await,
                Err(reason) => Some(controller.pane.words.language.localize(&reason)),
            };
            snapshot_viewer::close_snapshot_viewer();
            controller.state.borrow_mut().error = error;
            controller.redraw.force_update();
        });
    }

    /// Supplies a binary file to a saved or shared session that needs that file in order to open.
    /// If no session needs it, opens the file in the database viewer.
    async fn open_binary_file(&self, file: JsValue) {
        if !database_copy::read_and_supply_file(self.pane.host.clone(), file.clone()).await {
            snapshot_viewer::open_snapshot_viewer(&self.pane.host, &file);
        }
    }

    /// Opens an article in a session of its own, where its commands are checked against the
    /// simulated etcd.
    fn open_article(&self, text: &str) -> Result<(), String> {
        let strings = &self.pane.words.article;
        let session = ArticleChecker::open_session(text, Release::default());
        let session = session.map_err(|_| strings.too_long.to_owned())?;
        let shows_article = |session: &Session| {
            ArticleChecker::article_text_of(session).is_some_and(|bytes| bytes == text.as_bytes())
        };
        self.switch_session(shows_article, || Some(session));
        Ok(())
    }

    /// Opens text according to its content: a session script, a Go program, exported lesson
    /// progress, a lesson, or else an article. `name` is the file name, if any.
    fn open_text(&self, name: &str, text: &str) -> Result<(), String> {
        let text = &*normalize_text(&strip_ansi_escapes(text));
        if text.trim().is_empty() {
            return Err(self.pane.words.lesson.empty.to_owned());
        }
        if is_session_script(text) {
            let (host, script) = (self.pane.host.clone(), text.to_owned());
            spawn_local(async move {
                // `links::open_link` reports errors in a notice.
                drop(links::open_link(&host, &script).await);
            });
            return Ok(());
        }
        if let Some(program) = paste::extract_go_program(text) {
            let name = if name.ends_with(".go") {
                name
            } else {
                program::DEFAULT_FILE_NAME
            };
            program::import_program(&self.pane.host, name, &program);
            self.pane.host.notify_changed();
            self.run_in_workbench(move || program::reveal_editor_for_import(&program));
            return Ok(());
        }
        if let Some(done) = SavedProgress::parse(text) {
            Rc::make_mut(&mut self.state.borrow_mut().saved_progress).merge(&done);
            super::puzzle::import_progress(text);
            return Ok(());
        }
        if !looks_like_lesson(name, text) && parse(name, text).is_err() {
            return self.open_article(text);
        }
        self.show_editor_with(text, true);
        Ok(())
    }
}
