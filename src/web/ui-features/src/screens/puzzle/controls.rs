//! The buttons for the moves that the cluster picture does not offer: a client's steps, and waiting.

use yew::prelude::*;

use super::{level::LevelScreen, state::PuzzleAction};
use crate::i18n::FeatureStrings as _;
use lesson::puzzle::Move;
use ui_base::drawing::icon::{Glyph, icon};
use ui_cluster::i18n::ClusterStrings as _;

impl LevelScreen<'_> {
    /// An impossible move's button stays focusable, so that the keyboard keeps its place.
    pub(super) fn render_move_button(&self, offered: &Move) -> Html {
        let (is_enabled, is_wait) = (
            self.can_move && self.game.is_possible(offered),
            *offered == Move::Wait,
        );
        html! {
            <button type="button" class={classes!("button", is_wait.then_some("button--large"))} data-move={offered.to_string()}
                aria-disabled={(!is_enabled).to_string()} onclick={is_enabled.then(|| self.on_click(PuzzleAction::Play(offered.to_string())))}>
                if is_wait { { icon(Glyph::FastForward) } }{ self.words.moves().describe_move(offered) }
            </button>
        }
    }

    /// Renders the sentences that say what a wait does and, before the first move, how to make the others.
    pub(super) fn render_move_rules(&self) -> Option<Html> {
        let (strings, moves) = (self.words.puzzle(), self.game.offered_moves());
        let is_first_move = self.game.turns().is_empty();
        let has_targets =
            |count| is_first_move && moves.iter().any(|offered| offered.members().len() == count);
        let order = self.game.timer_order();
        let order: Vec<_> = order
            .iter()
            .map(|member| format!("infra{}", member + 1))
            .collect();
        let rules: Vec<_> = [
            has_targets(1).then(|| strings.member_rule.to_owned()),
            has_targets(2).then(|| strings.link_rule.to_owned()),
            moves
                .contains(&Move::Wait)
                .then(|| (strings.wait_rule)(&order.join(" → "))),
        ]
        .into_iter()
        .flatten()
        .collect();
        (!rules.is_empty()).then(|| html! { <p class="text-caption">{ rules.join(self.words.voice.sentence_separator) }</p> })
    }
}
