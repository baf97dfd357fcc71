//! The board of "Make this history": the goal, the learner's store and the terminal.

use yew::prelude::*;

use super::{
    level::{BoardPanels, LevelScreen},
    state::PuzzleAction,
};
use crate::i18n::FeatureStrings as _;
use ui_base::command::{
    UiCommand,
    frame::{Board, Place},
};
use ui_host::PanelProps;
use ui_store::store::{ComparedRole, ComparedStore, Store, callouts::LessonPresentation};
use ui_terminal::terminal::{Console, Usage};

/// Each command and its arguments. A level lists those that it, or an earlier level, needs.
const COMMANDS: [(&str, &str); 7] = [
    ("put", "KEY VALUE"),
    ("del", "KEY [END | --prefix]"),
    ("txn", ""),
    ("lease grant", "SECONDS"),
    ("sleep", "SECONDS"),
    ("compact", "REVISION"),
    ("watch", "KEY [END] [--rev=N]"),
];

impl LevelScreen<'_> {
    pub(super) fn render_history_board(&self) -> BoardPanels {
        let strings = self.words.puzzle();
        let difference = self
            .game
            .comparison()
            .and_then(|comparison| comparison.first)
            .map(|(revision, difference)| (revision, difference.is_mistake()));
        let keys = self
            .game
            .comparison()
            .map(|comparison| comparison.keys)
            .unwrap_or_default();
        let store = |pane: &PanelProps, title, is_goal| {
            let presentation = LessonPresentation {
                compared: Some(ComparedStore {
                    title,
                    role: if is_goal {
                        ComparedRole::Goal
                    } else {
                        ComparedRole::Attempt
                    },
                    keys: keys.clone(),
                    difference,
                }),
                ..LessonPresentation::default()
            };
            html! { <div class={classes!("panel", "picture", if is_goal { "puzzle-goal" } else { "puzzle-store" })}><Store pane={pane.clone()} {presentation} /></div> }
        };
        let input = html! {
            <div class="puzzle-input">
                <Console pane={self.pane.clone()} usage={Usage::Solving} />
                { self.render_command_list() }
            </div>
        };
        let board = Board::History {
            has_many_rows: keys.len() > 2,
            takes_commands: self.can_move,
        };
        let panels = vec![
            (Place::Goal, store(&self.goal_pane, strings.goal, true)),
            (Place::Store, store(&self.pane, strings.your_store, false)),
            (Place::Transcript, input),
            (Place::Moves, self.render_move_list()),
        ];
        (board, panels)
    }

    fn render_command_list(&self) -> Html {
        let lesson = self.game.lesson();
        let is_known = |command: &str| {
            let levels = self
                .levels
                .iter()
                .take_while(|level| level.name != lesson.name)
                .chain([lesson]);
            levels
                .flat_map(|level| &level.steps[0].lines)
                .any(|line| line.text.starts_with(command))
        };
        let chip = |(command, arguments): (&'static str, &'static str)| {
            let onclick = match command {
                "txn" => self.on_click(PuzzleAction::Play(command.to_owned())),
                _ => self
                    .pane
                    .host
                    .on_click(UiCommand::FillPrompt(format!("{command} "))),
            };
            html! { <button type="button" class="chip" {onclick}><b>{ command }</b>{ " " }{ arguments }if command == "put" && is_known("lease") { { " [--lease=$A]" } }</button> }
        };
        html! {
            <div class="puzzle-commands" role="group" aria-label={self.words.puzzle().commands}>
                { for COMMANDS.into_iter().filter(|(command, _)| is_known(command)).map(chip) }
            </div>
        }
    }
}
