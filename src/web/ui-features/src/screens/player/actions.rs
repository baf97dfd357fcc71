//! The user's actions in a lesson, and the controller that carries them out.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::functional::UseForceUpdateHandle;

use super::{Focus, HINTS_REQUESTED, LessonState, sessions};
use crate::{
    homework::{Answers, HAND_IN_DIALOG_ID},
    presentation::Direction,
    screens::{editor, library, navigation},
};
use lesson::{Lesson, Pace};
use session::{Seek, play::Player};
use ui_base::{
    go,
    platform::{browser, route::Screen},
    prefs,
};
use ui_host::host::{Host, OpenStatus, Session};
use units::Micros;

/// An action that the user can take in a lesson.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum LessonAction {
    /// Goes to another screen.
    Open(Screen),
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
    /// Lets this time pass at once, as a `sleep` command.
    SkipSeconds(u64),
    /// Moves the session to this simulated time.
    SeekTo(Micros),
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
    /// Opens the current lesson's first step in a new session.
    RestartLesson,
    /// Shows the dialog that saves the homework.
    HandIn,
    /// Runs the current step's command with this index.
    RunCommand(usize),
    /// The same, unless it has run. A button can be pressed again before it has been redrawn.
    RunNextCommand(usize),
    /// Answers the current step's question with the choice at this index.
    ChooseAnswer(usize),
    /// Reveals the current step's next hint or, after the last hint, its commands.
    ShowHint,
    /// Runs the current step's commands automatically, one after another.
    RunAllCommands,
    /// Shows the editor with the text of the open lesson.
    EditOpenLesson,
}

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

/// Carries out user actions on the lesson screen's state and the session. It is cheap to clone into
/// callbacks.
#[derive(Clone)]
pub(super) struct LessonController {
    pub(super) host: Host,
    pub(super) state: Rc<RefCell<LessonState>>,
    pub(super) redraw: UseForceUpdateHandle,
}

impl LessonController {
    pub(super) fn dispatch(&self, action: LessonAction) {
        match action {
            LessonAction::RunNextCommand(line) if self.has_run(line) => {}
            _ if !self.prepare_for(&action) => {}
            LessonAction::Open(screen) => navigation::open(&self.host, screen),
            LessonAction::ReturnToScript => self.return_to_script(),
            LessonAction::StopOwnCommands => {
                _ = self.host.with_player(Player::stop_own_commands);
            }
            LessonAction::UndoMove => _ = self.host.with_player(Player::undo_move),
            LessonAction::RunOwnCommand(line) => self.host.run_line(&line),
            LessonAction::SkipSeconds(seconds) => {
                // A lesson's clock runs only during a command.
                self.host.run_line(&format!("sleep {seconds}"));
                self.dispatch(LessonAction::SkipAhead);
            }
            LessonAction::GoToStep(step) => self.go_to_step(step),
            LessonAction::RestartStep => {
                let shown = self.state.borrow().progress.latest().current_step;
                self.restart_at_step(shown);
            }
            LessonAction::Continue => self.run_clock_until_step_done(),
            LessonAction::SkipAhead => self
                .host
                .set_clock(|clock| clock.set_lesson_pace(Pace::Fast)),
            LessonAction::ShowGo(yes) => prefs::save_lessons_show_go_code(yes),
            LessonAction::StepBack => self.step_back(),
            LessonAction::SkipOrEndImprovisation if self.is_waiting_at_normal_pace() => {
                self.dispatch(LessonAction::SkipAhead);
            }
            LessonAction::EndImprovisation | LessonAction::SkipOrEndImprovisation => {
                self.end_improvisation();
            }
            LessonAction::RestoreImprovisation => {
                _ = self.host.with_player(Player::restore_improvisation);
            }
            LessonAction::NextPart => self.leave_part(Direction::Forward),
            LessonAction::RestartLesson => self.restart_lesson(),
            LessonAction::HandIn => browser::toggle_popover(HAND_IN_DIALOG_ID),
            LessonAction::RunCommand(line) | LessonAction::RunNextCommand(line) => {
                self.run_step_command(line, action);
            }
            LessonAction::ToggleRule(name) => self.switch_rule_variant(name),
            LessonAction::RetryStep => self.retry_current_step(),
            LessonAction::SeekTo(at) => self.host.seek(Seek::To(at)),
            LessonAction::ChooseAnswer(choice) => self.record_answer(choice),
            LessonAction::ShowHint => self.show_next_hint(),
            LessonAction::RunAllCommands => self.start_autoplay(),
            LessonAction::EditOpenLesson => {
                if let Some(text) = editor::editable_text(&self.host) {
                    editor::open_with(&self.host, &text, false);
                }
            }
        }
        self.save_results();
        self.redraw.force_update();
    }

    /// Returns the open lesson and the index of its current step.
    pub(super) fn current_lesson_and_step(&self) -> Option<(Rc<Lesson>, usize)> {
        let source = self.host.read(Session::lesson)?;
        let lesson = library::cached(&source)?;
        let step_index = self.state.borrow().progress.latest().current_step;
        (step_index < lesson.steps.len()).then_some((lesson, step_index))
    }

    /// Runs one of the current step's commands in its shell. If the Go compiler
    /// has to be fetched first, dispatches `retry` afterward.
    fn run_step_command(&self, command_index: usize, retry: LessonAction) {
        let Some((lesson, step)) = self.current_lesson_and_step() else {
            return;
        };
        let Some(line) = lesson.steps[step].lines.get(command_index) else {
            return;
        };
        let host = &self.host;
        if go::needs_loading_for(&line.text) {
            let controller = self.clone();
            return spawn_local(async move {
                go::load_runner().await;
                if go::needs_loading() {
                    return controller.host.set_open_status(OpenStatus::DownloadFailed);
                }
                controller.dispatch(retry);
            });
        }
        match host.run_lesson_command(command_index, line) {
            Some(_) => {}
            // The session has no branch left.
            None if host.read(Session::is_in_past) => self.restart_at_step(step),
            None => self.state.borrow_mut().autoplay = None,
        }
    }

    fn run_clock_until_step_done(&self) {
        if self.host.with_player(Player::resume).is_none() {
            self.dispatch(LessonAction::RestartStep);
        }
    }

    /// While a step's commands are being run automatically, starts the next one once the previous
    /// one has finished and a short pause has passed.
    pub(super) fn advance_autoplay(&self) {
        let host = &self.host;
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
            self.run_step_command(line, LessonAction::RunNextCommand(line));
        }
    }

    fn has_run(&self, command_index: usize) -> bool {
        let runs = self.host.lesson_progress().unwrap_or_default().command_runs;
        runs.get(command_index).is_some_and(Option::is_some)
    }

    pub(super) fn hints(&self) -> usize {
        HINTS_REQUESTED.with(|hints| hints.get(&self.host))
    }

    pub(super) fn set_hints(&self, count: usize) {
        HINTS_REQUESTED.with(|hints| hints.update(&self.host, |hints| *hints = count));
    }

    fn show_next_hint(&self) {
        let shown = self.current_lesson_and_step();
        if let Some((_, step)) =
            shown.filter(|(lesson, step)| self.hints() < lesson.steps[*step].hints.len())
        {
            if let Some(answers) = Answers::of_session(&self.host) {
                answers.record_hint(step, self.hints());
            }
            self.state.borrow_mut().pending_focus = Some(Focus::NewestHint);
        }
        self.set_hints(self.hints() + 1);
    }

    fn record_answer(&self, choice: usize) {
        match (
            self.current_lesson_and_step(),
            Answers::of_session(&self.host),
        ) {
            (Some((_, step)), Some(mut answers)) => answers.choose(step, choice),
            (Some((_, step)), None) => sessions::set_guess(&self.host, step, choice),
            (None, _) => {}
        }
    }
}
