//! Draws the leader's replication progress for a member: `Match`, `Next` and the progress state.

use yew::prelude::*;

use raft::ProgressState;
use session::view::Progress;
use ui_base::drawing::{
    geometry::{
        log_grid::{ColumnLayout, FULL_ROW_HEIGHT, NAME_X},
        svg_number,
        text::sans_width,
    },
    glossary::FieldTerm,
};

/// The font size of the progress labels. It must match `style/log.css`.
const FONT_SIZE: f64 = 11.0;

/// Returns etcd's name for a progress state, and the glossary term that explains it.
fn progress_state_name_and_glossary_term(state: ProgressState) -> (&'static str, FieldTerm) {
    match state {
        ProgressState::Probe => ("StateProbe", FieldTerm::Probe),
        ProgressState::Replicate => ("StateReplicate", FieldTerm::Replicate),
        ProgressState::Snapshot => ("StateSnapshot", FieldTerm::SendsSnapshot),
    }
}

/// Renders the progress state and the `Match` and `Next` markers below a member's row. `width` is
/// the canvas width.
pub fn render_progress_markers(progress: Progress, columns: ColumnLayout, width: f64) -> Html {
    let baseline = FULL_ROW_HEIGHT - 2.0;
    let (state, term) = progress_state_name_and_glossary_term(progress.state);
    let matched = columns.left_edge(progress.matched.0.max(columns.first)) + columns.width / 2.0;
    let next = columns.left_edge(progress.next.0.max(columns.first)) + columns.width / 2.0;
    let match_label = format!("Match {}", progress.matched);
    let spare_width =
        matched - 8.0 - NAME_X - sans_width(state, FONT_SIZE) - sans_width(&match_label, FONT_SIZE);
    let next_label = format!("Next {}", progress.next);
    let fits = next + 7.0 + sans_width(&next_label, FONT_SIZE) <= width;
    // A `Match` outside the visible columns has no cell to point at.
    let is_match_visible =
        progress.matched.0 >= columns.first && progress.matched.0 <= columns.last;
    html! {
        <g class="log-progress">
            <text class="progress-state" x={svg_number(NAME_X)} y={svg_number(baseline)} data-state={state}
                data-explains={term.name()} role="button" tabindex="-1">{ state }</text>
            if is_match_visible {
                <path class="match" d="M0-4l4.5 8h-9z"
                    transform={format!("translate({} {})", svg_number(matched), svg_number(baseline - 4.0))} />
                // In the first columns the label would overlap the state name, so draw only the
                // marker.
                if spare_width > 0.0 {
                    <text x={svg_number(matched - 8.0)} y={svg_number(baseline)} text-anchor="end"
                        data-explains={FieldTerm::Match.name()} role="button" tabindex="-1">
                        { match_label }
                    </text>
                }
            }
            if progress.next.0 >= columns.first && progress.next.0 <= columns.last + 1 {
                <path class="next" d="M-4-4.5l8 4.5-8 4.5z"
                    transform={format!("translate({} {})", svg_number(next), svg_number(baseline - 4.0))} />
                // Likewise, omit the label if it would run past the right edge.
                if fits {
                    <text x={svg_number(next + 7.0)} y={svg_number(baseline)}
                        data-explains={FieldTerm::Next.name()} role="button" tabindex="-1">
                        { next_label }
                    </text>
                }
            }
        </g>
    }
}
