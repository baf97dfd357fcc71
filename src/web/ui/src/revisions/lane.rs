//! One key over time: its generations as bars, its revisions as dots; or a group of keys, counted.

use yew::prelude::*;

use super::{dot::dot, lanes::Lanes, window::Span};
use crate::{
    figures,
    geometry::{lanes, number, text::shorten_key},
};
use session::view::Lane;
use units::Revision;

/// One lane.
pub struct LaneRow<'a> {
    /// All of them.
    pub lanes: &'a Lanes,
    /// The key's history in the view.
    pub lane: &'a Lane,
    /// Its place among the lanes.
    pub nth: usize,
    /// Height of a lane.
    pub tall: f64,
    /// The revision that Tab comes to, which the card shows.
    pub tab_stop: Option<Revision>,
}

/// Half the height of a generation's bar.
const BAR: f64 = 10.5;
/// Width of a step of the tree.
const STEP: f64 = 10.0;

fn generation(row: &LaneRow<'_>, span: Span) -> Html {
    let columns = &row.lanes.window.columns;
    let start = columns.left(span.start)
        + if span.begins {
            columns.width / 8.0
        } else {
            0.0
        };
    let end = columns.left(span.stop) - if span.open { 0.0 } else { columns.width / 2.0 };
    let (first, last) = (span.begins.to_string(), (!span.open).to_string());
    let half = BAR.min(row.tall / 2.0 - 2.0);
    html! {
        <rect class="generation" data-begins={first} data-ends={last} x={number(start)}
            y={number(-half)} width={number((end - start).max(2.0))} height={number(2.0 * half)}
            rx={if span.begins { number(half) } else { "0".to_owned() }} />
    }
}

/// What is proposed for this key and not applied here yet: there is one column for it.
fn proposed(row: &LaneRow<'_>) -> Option<Html> {
    let (view, window) = (&row.lanes.view, &row.lanes.window);
    if window.last > view.current || window.after || window.small() {
        return None;
    }
    let (key, index) = view.proposed.first()?;
    let x = window.columns.x(window.columns.count);
    let name = row.lanes.words.revisions.proposed;
    (*key == row.lane.key).then(|| {
        html! {
            <g role="gridcell">
                <g class="dot proposed" role="img" transform={format!("translate({} 0)", number(x))}
                    aria-label={name(&figures::key(key), index.0)}>
                    <circle r={number(lanes::DOT)} />
                </g>
            </g>
        }
    })
}

/// Counted changes: the taller, the more.
fn counts(row: &LaneRow<'_>) -> Html {
    let all = row.lane.counts.iter().enumerate();
    let path: String = all
        .filter(|(_, count)| **count > 0)
        .map(|(mark, count)| {
            let half = (2.0 + f64::from(count.ilog2() + 1) * 1.5).min(row.tall / 2.0 - 2.0);
            let x = row.lanes.window.columns.x(mark);
            format!("M{} {}V{}", number(x), number(-half), number(half))
        })
        .collect();
    let narrow = row.lanes.window.columns.width < 8.0;
    html! { <path class="counts" data-narrow={narrow.to_string()} d={path} /> }
}

/// The key, or the prefix of a group with how many keys it has.
fn label(row: &LaneRow<'_>) -> Html {
    let lane = row.lane;
    let whole = figures::key(&lane.key);
    let said = figures::key(&lane.key[..lane.said]).len();
    let rest = whole.get(said..).unwrap_or(&whole);
    let x = 12.0 + lane.depth as f64 * STEP;
    // A character of 11.5 px mono is 7.1 px wide.
    let room = ((row.lanes.window.columns.keys - x - 4.0) / 7.1).max(3.0) as usize;
    let x = number(x);
    if lane.group > 0 {
        let count = lane.group.to_string();
        let sign = if lane.open { "▾" } else { "▸" };
        let text = shorten_key(rest, room.saturating_sub(count.len() + 3));
        let fold = {
            let key = lane.key.clone();
            row.lanes.on_fold.reform(move |_: MouseEvent| key.clone())
        };
        return html! {
            <g class="lane-name" role="button" tabindex="0" onclick={fold}
                aria-expanded={lane.open.to_string()} data-name={row.nth.to_string()}
                aria-label={(row.lanes.words.keys.group)(&whole, lane.group)}>
                <rect y="-12" width={number(row.lanes.window.columns.keys)} height="24" />
                <text class="lane-key" {x} y="4"><title>{ whole }</title>
                    { format!("{sign} {text} {count}") }</text>
            </g>
        };
    }
    let open = {
        let (key, newest) = (lane.key.clone(), lane.newest);
        let choose = row.lanes.on_choose.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(at) = newest {
                choose.emit((key.clone(), at));
            }
        })
    };
    // Where no dot is in sight the name is the way to the key.
    let stop = if lane.dots.is_empty() { "0" } else { "-1" };
    html! {
        <g class="lane-name" role="button" tabindex={stop} onclick={open}
            aria-label={(row.lanes.words.keys.newest_of)(&whole)} data-gone={lane.gone.to_string()}
            data-name={row.nth.to_string()}>
            <rect y="-12" width={number(row.lanes.window.columns.keys)} height="24" />
            <text class="lane-key" {x} y="4"><title>{ whole.clone() }</title>
                { shorten_key(rest, room) }</text>
        </g>
    }
}

/// One key.
pub fn lane(row: &LaneRow<'_>) -> Html {
    let (lane, window) = (row.lane, &row.lanes.window);
    let spans = lane.generations.iter();
    let spans = spans.filter_map(|(first, end)| window.span(*first, *end));
    let y = (row.nth as f64 + 0.5) * row.tall;
    html! {
        <g key={format!("{:?}{}", lane.key, lane.group > 0)} class="lane" role="row"
            aria-label={figures::key(&lane.key)} data-chosen={row.tab_stop.is_some().to_string()}
            transform={format!("translate(0 {})", number(y))}>
            <g role="rowheader" aria-colindex="1" aria-label={figures::key(&lane.key)}>
                { label(row) }
            </g>
            { for spans.map(|span| generation(row, span)) }
            if !lane.counts.is_empty() {
                { counts(row) }
            }
            { proposed(row) }
            { for lane.dots.iter().filter_map(|shown| dot(row, shown)) }
        </g>
    }
}
