//! The choice among a puzzle's patches, shown as diffs, and the editor for the learner's own fix.

use similar::{Algorithm, DiffTag, capture_diff_slices};
use yew::prelude::*;

use super::{level::LevelScreen, state::PuzzleAction, trial::Fix};
use crate::i18n::FeatureStrings as _;
use lesson::puzzle::Patch;
use ui_base::components::Button;
use ui_terminal::program::snippet::{self, render_lines};

/// Returns the lines of a unified diff: `-` with an index in `old`, or `+` or nothing with one in `new`.
pub(super) fn changed_lines(old: &str, new: &str) -> Vec<(&'static str, usize)> {
    let [old, new] = [old, new].map(|text| text.lines().collect::<Vec<_>>());
    let mut lines = Vec::new();
    for (tag, removed, added) in capture_diff_slices(Algorithm::Myers, &old, &new)
        .iter()
        .map(similar::DiffOp::as_tag_tuple)
    {
        lines.extend(
            removed
                .filter(|_| tag != DiffTag::Equal)
                .map(|index| ("-", index)),
        );
        lines.extend(added.map(|index| (if tag == DiffTag::Equal { "" } else { "+" }, index)));
    }
    lines
}

impl LevelScreen<'_> {
    pub(super) fn render_patches(&self) -> Html {
        let original = &self.game.puzzle().code.text;
        let old = render_lines(original);
        let card = |(index, patch): (usize, &Patch)| {
            let (new, diff) = (
                render_lines(&patch.code.text),
                changed_lines(original, &patch.code.text),
            );
            let is_changed = |(sign, _): &(&str, usize)| !sign.is_empty();
            // One line of context on each side.
            let first = diff
                .iter()
                .position(is_changed)
                .unwrap_or(0)
                .saturating_sub(1);
            let end = diff
                .iter()
                .rposition(is_changed)
                .map_or(0, |last| diff.len().min(last + 2));
            let line = |&(sign, index): &(&'static str, usize)| {
                html! {
                    <div data-change={sign}><span>{ sign }</span><code>{ (if sign == "-" { &old } else { &new })[index].clone() }</code></div>
                }
            };
            html! {
                <div class="panel puzzle-patch" role="group" aria-label={(self.words.labels.text)(&patch.title).to_owned()}>
                    <div>
                        <h2>{ self.prose(&patch.title) }</h2>
                        <Button onclick={self.on_click(PuzzleAction::Apply(Fix::Patch(index)))}>{ self.words.puzzle().apply }</Button>
                    </div>
                    <div class="puzzle-code">{ for diff[first..end].iter().map(line) }</div>
                </div>
            }
        };
        self.game
            .puzzle()
            .patches
            .iter()
            .enumerate()
            .map(card)
            .chain([self.render_helpers()])
            .collect()
    }

    pub(super) fn render_editor(&self, compiler_output: &str) -> Html {
        let (on_change, run) = (
            self.act.reform(PuzzleAction::SetCode),
            self.act.reform(|()| PuzzleAction::Apply(Fix::Own)),
        );
        html! {
            <div class="panel puzzle-editor">
                { snippet::render_editor(self.words, self.state.own_code(), snippet::parse_compile_errors(compiler_output), &on_change, run) }
                { self.render_helpers() }
            </div>
        }
    }
}
