//! The one place that handles a [`UiCommand`].
//!
//! A handler decides from the host's state whether its command applies, changes that state, and
//! returns the [`Effect`]s that it leaves to components. No handler uses the DOM, so native tests reach
//! all of them.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use super::{Host, Input, Seek, Session, Speed, active_shell::select_shell};
use crate::{
    effect::{
        AppEffect, ClusterEffect, Effect, GuideAction, Owner, PlaygroundEffect, PromptEffect,
        StoreEffect,
    },
    faults,
};
use session::view::Landmark;
use ui_base::command::{
    Alone, ExplanationPath, LayoutCommand, PictureTab, Splitter, UiCommand, UiState,
};

/// A handler's effects, or `None` if its command does not apply in the current state.
pub type Outcome = Option<Vec<Effect>>;

/// The digits after those of the tabs open the Go editor.
const FIRST_EDITOR_INDEX: usize = PictureTab::ALL.len() - 1;

/// The outcome of a command that leaves nothing to a component.
const DONE: Outcome = Some(Vec::new());

impl Host {
    /// Handles a command, and has its effects performed.
    pub fn dispatch(&self, command: impl Into<UiCommand>) {
        self.try_dispatch(command.into());
    }

    /// Like [`Self::dispatch`], and returns whether the command applied. If it did not, the key that
    /// sent it can have another meaning.
    pub fn try_dispatch(&self, command: UiCommand) -> bool {
        let Some(effects) = self.handle(command) else {
            return false;
        };
        for effect in effects {
            self.perform(effect);
        }
        true
    }

    /// Returns a click handler that dispatches the command.
    pub fn on_click(&self, command: impl Into<UiCommand>) -> Callback<MouseEvent> {
        let (host, command) = (self.clone(), command.into());
        Callback::from(move |_| host.dispatch(command.clone()))
    }

    /// Runs a command's handler, and returns the effects without performing them.
    pub fn handle(&self, command: UiCommand) -> Outcome {
        match command {
            UiCommand::SwitchSession => self.change_ui(UiState::leave_session),
            UiCommand::Select(subject) => self.change_ui(|ui| ui.select(subject)),
            UiCommand::Explain(path) => self.explain(path),
            UiCommand::LeaveExplanation => self.leave_explanation(),
            UiCommand::ToggleProtocol => self.change_ui(UiState::toggle_protocol),
            UiCommand::RevealRow(is_forward) => self.delegate(Effect::RevealRow(is_forward)),
            UiCommand::ShowEditor(is_open) => self.show_editor(is_open),
            UiCommand::ShowProgramResult(is_shown) => {
                self.change_ui(|ui| ui.show_program_result(is_shown))
            }
            UiCommand::MoveEdge(splitter, size) => self.move_edge(splitter, size),
            UiCommand::SetEdges(edges) => self.change_ui(|ui| ui.set_edges(edges)),
            UiCommand::Layout(command) => self.change_layout(&command),
            UiCommand::SelectTabAt(index) => self.select_tab_at(index),
            UiCommand::ShowShell(shell) => self.show_shell(shell),
            UiCommand::ShowJob(run) => self.delegate(Effect::FilterConsoleToJob(run)),
            UiCommand::SearchConsole => self.delegate(Effect::SearchConsole),
            UiCommand::FocusPrompt => self.focus_prompt(),
            UiCommand::FillPrompt(text) => self.edit_prompt(PromptEffect::Fill(text)),
            UiCommand::ProposeCommand(command) => self.edit_prompt(PromptEffect::Propose(command)),
            UiCommand::RunProposedCommand(command) => {
                self.edit_prompt(PromptEffect::RunOrPropose(command))
            }
            UiCommand::PreviewDraft(text) => {
                self.delegate(Effect::Store(StoreEffect::Preview(text)))
            }
            UiCommand::LeaveFuture => self.leave_future(),
            UiCommand::OpenGoProgram(text) => {
                Some(vec![Effect::App(AppEffect::OpenInPlayground(text))])
            }
            UiCommand::ShowCompileErrors => self.delegate(Effect::MarkCompileErrors),
            UiCommand::ShowShortcuts => {
                self.delegate(Effect::Playground(PlaygroundEffect::ToggleShortcutsDialog))
            }
            UiCommand::OpenLessons => {
                self.delegate(Effect::Playground(PlaygroundEffect::OpenLessons))
            }
            UiCommand::TogglePlayback => self.toggle_playback(),
            UiCommand::StepForward => self.step_forward(),
            UiCommand::StepBack => self.step_back(),
            UiCommand::JumpToNext(landmark) => self.jump_to_next(landmark),
            UiCommand::JumpToPrevious(landmark) => self.jump_to_previous(landmark),
            UiCommand::ChangeSpeed(stops) => self.change_speed(stops),
            UiCommand::Fork => self.fork_here(),
            UiCommand::CutLinks => self.cut_links(),
            UiCommand::Heal => self.heal(),
            UiCommand::StayInTour => self.guide(GuideAction::Stay),
            UiCommand::Continue => self.guide(GuideAction::Continue),
            UiCommand::NextSlide if self.release_fault() => DONE,
            UiCommand::NextSlide => self.guide(GuideAction::NextSlide),
            UiCommand::PreviousSlide => self.guide(GuideAction::PreviousSlide),
        }
    }

    /// Handles a command that changes only the [`UiState`]. It applies if it makes a difference.
    fn change_ui(&self, change: impl FnOnce(&mut UiState)) -> Outcome {
        self.update_ui(change).then(Vec::new)
    }

    /// Handles a command that only a component can carry out. It applies if that is on the screen.
    fn delegate(&self, effect: Effect) -> Outcome {
        self.is_shown(effect.owner()).then(|| vec![effect])
    }

    fn require_playground(&self) -> Option<()> {
        self.is_shown(Owner::Playground).then_some(())
    }

    fn explain(&self, path: Option<ExplanationPath>) -> Outcome {
        let path = path.and_then(|path| self.allowed_path(path));
        self.set_explanation(path).then(Vec::new)
    }

    fn leave_explanation(&self) -> Outcome {
        self.ui().explanation()?;
        let previous = self.ui().previous_explanation();
        self.explain(previous)
    }

    fn show_editor(&self, is_open: bool) -> Outcome {
        let has_returned = self.update_ui(|ui| {
            ui.show_program_result(false);
            if is_open != (ui.layout().alone == Some(Alone::Editor)) {
                ui.change_layout(&LayoutCommand::ShowAll);
            }
        });
        (self.set_editor_open(is_open) || has_returned).then(Vec::new)
    }

    fn move_edge(&self, splitter: Splitter, size: Option<u32>) -> Outcome {
        self.update_ui(|ui| ui.move_edge(splitter, size))
            .then(|| vec![Effect::App(AppEffect::SaveEdges(self.ui().edges().clone()))])
    }

    /// Closing an explanation can restart the clock.
    fn change_layout(&self, command: &LayoutCommand) -> Outcome {
        let was_explaining = self.ui().explanation().is_some();
        let effects = self.change_ui(|ui| ui.change_layout(command))?;
        if was_explaining {
            self.notify_clock_changed();
            self.request_frame();
        }
        Some(effects)
    }

    fn select_tab_at(&self, index: usize) -> Outcome {
        self.require_playground()?;
        let effect = if index >= FIRST_EDITOR_INDEX {
            PlaygroundEffect::OpenEditor
        } else {
            let tab = PictureTab::available(false, self.read(Session::has_redis)).nth(index)?;
            self.change_layout(&LayoutCommand::SelectTab(tab));
            PlaygroundEffect::FocusTab(tab)
        };
        Some(vec![Effect::Playground(effect)])
    }

    /// A lesson's client is opened when the user first chooses it.
    fn show_shell(&self, shell: Option<String>) -> Outcome {
        if let Some(name) = &shell {
            if self.read(|session| session.shell_state(name)).is_none() {
                self.apply(Input::OpenShell { name: name.clone() });
            }
            select_shell(self, name);
        }
        let alone = shell.filter(|_| self.has_named_shells());
        Some(vec![Effect::FilterConsole(alone)])
    }

    fn focus_prompt(&self) -> Outcome {
        self.reveal_console();
        Some(vec![Effect::App(AppEffect::FocusPrompt)])
    }

    fn reveal_console(&self) {
        if self.ui().layout().alone != Some(Alone::Console) {
            self.change_layout(&LayoutCommand::ShowAll);
        }
    }

    fn edit_prompt(&self, effect: PromptEffect) -> Outcome {
        self.reveal_console();
        self.delegate(Effect::Prompt(effect))
    }

    fn leave_future(&self) -> Outcome {
        self.is_looking_ahead()
            .then(|| vec![Effect::Store(StoreEffect::LeaveFuture)])
    }

    fn toggle_playback(&self) -> Outcome {
        self.require_playground()?;
        self.play_or_pause();
        DONE
    }

    fn step_forward(&self) -> Outcome {
        self.require_playground()?;
        if self.read(Session::is_in_past) {
            self.step_through_history(true);
        } else {
            self.step();
        }
        DONE
    }

    fn step_back(&self) -> Outcome {
        self.require_playground()?;
        self.step_through_history(false);
        DONE
    }

    /// Seeks to a recorded event, or in the present fast-forwards to the one that is expected.
    fn jump_to_next(&self, which: Landmark) -> Outcome {
        self.require_playground()?;
        if self.read(Session::is_in_past) {
            let forward = true;
            self.seek(Seek::Landmark { which, forward });
        } else if let Some((goal, timeout)) = self.jump_goal(which, self.next_expiry()) {
            self.fast_forward_to(goal, timeout);
        }
        DONE
    }

    fn jump_to_previous(&self, which: Landmark) -> Outcome {
        self.require_playground()?;
        let forward = false;
        self.seek(Seek::Landmark { which, forward });
        DONE
    }

    fn change_speed(&self, stops: isize) -> Outcome {
        self.set_clock(|clock| {
            let stop = clock.speed.preset_index().saturating_add_signed(stops);
            clock.speed = Speed::from_preset(stop);
        });
        DONE
    }

    fn fork_here(&self) -> Outcome {
        self.fork();
        DONE
    }

    fn cut_links(&self) -> Outcome {
        self.delegate(Effect::Cluster(ClusterEffect::OpenPartitionDialog))
            .filter(|_| self.cluster().members.len() > 1)
    }

    fn heal(&self) -> Outcome {
        self.delegate(Effect::Cluster(ClusterEffect::Heal))
            .filter(|_| faults::can_heal(&self.cluster()))
    }

    fn guide(&self, action: GuideAction) -> Outcome {
        self.guide_callback(action)
            .map(|_| vec![Effect::Guide(action)])
    }
}
