//! One revision of one key: a put with its version, or a tombstone.

use yew::prelude::*;

use super::lane::LaneRow;
use crate::{
    figures,
    geometry::{Point, lanes::DOT, number, text},
    i18n::Words,
};
use session::view;
use units::{LeaseId, Revision};

/// Whether a revision is a tombstone.
pub fn tombstone(dot: &view::Dot) -> bool {
    dot.version == 0
}

/// The accessible name.
pub fn name(dot: &view::Dot, key: &[u8], words: &'static Words) -> String {
    let (words, key, revision) = (&words.revisions, figures::key(key), dot.revision);
    let revision = revision.to_string();
    let revision = revision.trim_start_matches('r');
    if tombstone(dot) {
        (words.tombstone)(&key, revision)
    } else {
        (words.put)(&key, revision, dot.version)
    }
}

/// What more there is to say.
fn more(dot: &view::Dot, words: &'static Words) -> String {
    let words = &words.revisions;
    let compacted = dot.compacted.then_some(words.compacted);
    let leased = (dot.lease != LeaseId::NONE).then_some(words.leased);
    let more: Vec<_> = [compacted, leased].into_iter().flatten().collect();
    more.join(", ")
}

/// The shape. Where its column is narrow, half the width is the `room` for it.
fn shape(dot: &view::Dot, room: Option<f64>) -> Html {
    if let Some(half) = room {
        let r = number((half - 0.5).clamp(1.5, 6.0));
        let class = if tombstone(dot) { "tombstone" } else { "put" };
        return html! { <circle {class} {r} /> };
    }
    if tombstone(dot) {
        return html! {
            <>
                <rect class="tombstone" x="-9" y="-9" width="18" height="18" rx="2" />
                <path class="cross" d="M-4-4 4 4M4-4-4 4" />
            </>
        };
    }
    // A long version makes the dot a pill.
    let half = (text::sans(&version(dot), 11.0) / 2.0 + 3.0).max(DOT);
    html! {
        <rect class="put" x={number(-half)} y={number(-DOT)} width={number(2.0 * half)}
            height={number(2.0 * DOT)} rx={number(DOT)} />
    }
}

/// The version as it is drawn.
fn version(dot: &view::Dot) -> String {
    format!("v{}", dot.version)
}

/// One revision of a lane, if it is in sight.
pub fn dot(row: &LaneRow<'_>, dot: &view::Dot) -> Option<Html> {
    let window = &row.lanes.window;
    let x = window.columns.x(window.place(dot.revision.main)?);
    let small = window.small() || row.tall < 2.0 * DOT;
    let room = small.then_some((window.columns.width / 2.0).min(row.tall / 2.0));
    Some(html! {
        <g key={dot.revision.to_string()} role="gridcell"
            aria-colindex={dot.revision.main.to_string()}>
            { button(row, dot, x, room) }
            // Over the dot and not in it: the name of a button holds the words in it.
            if !small && !tombstone(dot) {
                <text class="dot-version" x={number(x)} y="4" text-anchor="middle"
                    aria-hidden="true">{ version(dot) }</text>
            }
        </g>
    })
}

/// What is pressed.
fn button(row: &LaneRow<'_>, dot: &view::Dot, x: f64, room: Option<f64>) -> Html {
    let (lanes, key, revision) = (row.lanes, &row.lane.key, dot.revision);
    let Revision { main, sub } = revision;
    let aria_label = name(dot, key, lanes.words);
    let transform = format!("translate({})", Point::new(x, 0.0).words());
    if main > lanes.view.current {
        return html! {
            <g class="dot" role="img" data-later="true" aria-label={aria_label} {transform}>
                { shape(dot, room) }
            </g>
        };
    }
    let onclick = {
        let key = key.clone();
        let choose = &lanes.on_choose;
        choose.reform(move |_: MouseEvent| (key.clone(), revision))
    };
    let more = more(dot, lanes.words);
    let followed = (lanes.followed == Some(main)).to_string();
    html! {
        <g class="dot" role="button"
            tabindex={if row.tab_stop == Some(revision) { "0" } else { "-1" }}
            aria-label={aria_label} aria-pressed={followed.clone()}
            data-testid={format!("rev-{main}-{sub}")}
            data-lane={row.nth.to_string()} data-main={main.to_string()}
            data-sub={sub.to_string()} data-followed={followed}
            data-compacted={dot.compacted.to_string()} {transform} {onclick}>
            if !more.is_empty() {
                <title>{ more }</title>
            }
            <circle class="dot-hit" r={number(room.unwrap_or(14.0))} />
            { shape(dot, room) }
            if dot.lease != LeaseId::NONE && room.is_none() {
                <g class="dot-lease" transform="translate(9 -9)">
                    <circle r="4.5" /><path d="M0-2.4V0l1.6 1.2" />
                </g>
            }
        </g>
    }
}
