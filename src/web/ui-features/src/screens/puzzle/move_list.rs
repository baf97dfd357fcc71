//! The list of moves, with what each caused and the buttons that change it.

use yew::prelude::*;

use super::{
    level::LevelScreen,
    state::{Edit, PuzzleAction},
    trial::Trial,
};
use crate::{i18n::FeatureStrings as _, narration::render_event};
use ui_base::drawing::icon::{Glyph, icon};
use ui_cluster::i18n::ClusterStrings as _;

impl LevelScreen<'_> {
    pub(super) fn render_move_list(&self) -> Html {
        let (strings, state) = (self.words.puzzle(), self.state);
        let count = state.playback.unwrap_or(state.game().turns().len());
        let is_listed =
            |index: &usize| state.is_editable() || !state.game().turns()[*index].is_skipped();
        let title = if self.game.goal().is_some() {
            strings.your_moves
        } else {
            self.words.learn().narration
        };
        html! {
            <div class="panel puzzle-moves" data-testid="puzzle-moves">
                <h2>{ title }</h2>
                <div role="group" aria-label={title} tabindex="0">
                    if count == 0 { <small>{ strings.no_moves }</small> } else { <ol>{ for (0..count).filter(is_listed).map(|index| self.render_turn(index)) }</ol> }
                </div>
            </div>
        }
    }

    fn render_turn(&self, index: usize) -> Html {
        let (strings, state) = (self.words.puzzle(), self.state);
        let turn = &state.game().turns()[index];
        let label = self.words.moves().describe_move(&turn.played);
        let label = playground_logic::transaction::Transaction::parse(&label)
            .map_or(label, |transaction| transaction.on_one_line());
        let mark = match state.edit {
            Some(edit) if edit.index == index => {
                if edit.replaces {
                    "replaced"
                } else {
                    "next"
                }
            }
            Some(edit) if edit.index < index => "later",
            _ if turn.is_skipped() => "skipped",
            _ if state.trial().and_then(Trial::stopped_at) == Some(index) => "stopped",
            _ => "played",
        };
        let edit = |replaces| PuzzleAction::Edit(Edit { index, replaces });
        let edits = [
            (Glyph::Pen, edit(true)),
            (Glyph::Plus, edit(false)),
            (Glyph::Cross, PuzzleAction::Remove(index)),
        ];
        let button = |((glyph, action), name): ((Glyph, PuzzleAction), &'static str)| {
            html! {
                <button type="button" class="icon-button" title={name} aria-label={format!("{name} {}: {label}", index + 1)} onclick={self.on_click(action)}>{ icon(glyph) }</button>
            }
        };
        let events = if matches!(mark, "played" | "stopped") {
            self.game.events(index)
        } else {
            Vec::new()
        };
        html! {
            <li data-mark={mark}>
                <div>
                    <b>{ &label }</b>
                    if mark == "skipped" { <small>{ strings.skipped }</small> }
                    if mark == "stopped" { <small>{ strings.stopped_here }</small> }
                    if state.is_editable() { { for edits.into_iter().zip(strings.edits).map(button) } }
                </div>
                { for events.iter().map(|event| render_event(event, self.words)) }
            </li>
        }
    }
}
