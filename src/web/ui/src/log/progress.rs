//! What the leader believes of a member: Match, Next and how it sends.

use yew::prelude::*;

use crate::{
    geometry::{
        number,
        strips::{Columns, NAME_X, ROW},
        text::sans,
    },
    terms::FieldTerm,
};
use raft::ProgressState;
use session::view::Progress;

/// Size of the words, as in `style/log.css`.
const SIZE: f64 = 11.0;

/// etcd's word.
fn state(state: ProgressState) -> (&'static str, FieldTerm) {
    match state {
        ProgressState::Probe => ("StateProbe", FieldTerm::Probe),
        ProgressState::Replicate => ("StateReplicate", FieldTerm::Replicate),
        ProgressState::Snapshot => ("StateSnapshot", FieldTerm::SendsSnapshot),
    }
}

/// The marks below a row, on a sheet of a width.
pub fn marks(progress: Progress, columns: Columns, width: f64) -> Html {
    let line = ROW - 2.0;
    let (state, term) = state(progress.state);
    let matched = columns.x(progress.matched.0.max(columns.first)) + columns.width / 2.0;
    let next = columns.x(progress.next.0.max(columns.first)) + columns.width / 2.0;
    let words = format!("Match {}", progress.matched);
    let room = matched - 8.0 - NAME_X - sans(state, SIZE) - sans(&words, SIZE);
    let then = format!("Next {}", progress.next);
    let fits = next + 7.0 + sans(&then, SIZE) <= width;
    // A Match before the window has nothing to point at.
    let in_sight = progress.matched.0 >= columns.first && progress.matched.0 <= columns.last;
    html! {
        <g class="progress">
            <text class="progress-state" x={number(NAME_X)} y={number(line)} data-state={state}
                data-explains={term.name()} role="button" tabindex="-1">{ state }</text>
            if in_sight {
                <path class="match" d="M0-4l4.5 8h-9z"
                    transform={format!("translate({} {})", number(matched), number(line - 4.0))} />
                // The first column's stands where the state does: its shape is enough there.
                if room > 0.0 {
                    <text x={number(matched - 8.0)} y={number(line)} text-anchor="end"
                        data-explains={FieldTerm::Match.name()} role="button" tabindex="-1">
                        { words }
                    </text>
                }
            }
            if progress.next.0 >= columns.first && progress.next.0 <= columns.last + 1 {
                <path class="next" d="M-4-4.5l8 4.5-8 4.5z"
                    transform={format!("translate({} {})", number(next), number(line - 4.0))} />
                // The same at the edge.
                if fits {
                    <text x={number(next + 7.0)} y={number(line)}
                        data-explains={FieldTerm::Next.name()} role="button" tabindex="-1">
                        { then }
                    </text>
                }
            }
        </g>
    }
}
