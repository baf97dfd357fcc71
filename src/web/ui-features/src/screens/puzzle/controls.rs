//! The buttons for the moves on members and links: a row for each kind, and a button for each target.

use yew::prelude::*;

use super::{level::LevelScreen, state::PuzzleAction};
use lesson::puzzle::Move;

fn numbers(members: &[usize], separator: &str) -> String {
    members
        .iter()
        .map(|member| (member + 1).to_string())
        .collect::<Vec<_>>()
        .join(separator)
}

impl LevelScreen<'_> {
    /// An impossible move's button stays focusable, so that the keyboard keeps its place.
    pub(super) fn render_move_button(&self, offered: &Move) -> Html {
        let (label, is_enabled) = (
            self.words.puzzle.describe_move(offered),
            self.can_move && self.game.is_possible(offered),
        );
        let short = Some(numbers(&offered.members(), "–")).filter(|short| !short.is_empty());
        let name = short.as_ref().map(|short| {
            format!(
                "{} {short}",
                self.words.puzzle.verbs_of(offered)[usize::from(offered.is_repair())]
            )
        });
        html! {
            <button type="button" class={classes!("button", "puzzle-move", offered.is_repair().then_some("button--primary"))} data-move={offered.to_string()} data-repair={offered.is_repair().to_string()}
                aria-label={name.clone()} title={name} aria-disabled={(!is_enabled).to_string()}
                onclick={is_enabled.then(|| self.on_click(PuzzleAction::Play(offered.to_string())))}>{ short.unwrap_or(label) }</button>
        }
    }

    pub(super) fn render_controls(&self) -> Html {
        let (strings, mut moves) = (&self.words.puzzle, self.game.offered_moves());
        let can_wait = moves.contains(&Move::Wait);
        moves.retain(|offered| !offered.members().is_empty());
        let row = |moves: &[Move]| {
            html! {
                <><b>{ strings.verbs_of(&moves[0])[0] }</b><div>{ for moves.iter().map(|offered| self.render_move_button(offered)) }</div></>
            }
        };
        html! {
            <div class="puzzle-card puzzle-controls">
                { for moves.chunk_by(|one, other| one.kind() == other.kind()).map(row) }
                if can_wait { { self.render_move_button(&Move::Wait) } }
                <small>
                    if can_wait { { (strings.wait_rule)(&numbers(&self.game.timer_order(), " → ")) }{ " " } }
                    { strings.repair_rule }
                </small>
            </div>
        }
    }
}
