//! The ruler: round moments with hairlines through the lanes, and the lanes' seams.

use yew::prelude::*;

use super::{
    picture::Picture,
    playhead::{line, now_room},
};
use crate::geometry::{
    number, text,
    time::{HEAD, LANE, label},
};

/// Least distance of two labels.
const LEAST: f64 = 84.0;

pub fn ruler(picture: &Picture<'_>, height: f64) -> Html {
    let step = picture.lens.step(picture.width, LEAST);
    let ticks = picture.lens.ticks(step);
    let places = ticks.iter().map(|at| (*at, picture.x(*at)));
    let rules: String = places
        .clone()
        .map(|(_, x)| format!("M{} {}V{}", number(x), number(HEAD), number(height)))
        .chain((0..picture.lanes.len()).map(|nth| {
            let y = number(HEAD + nth as f64 * LANE - 0.5);
            format!("M0 {y}H{}", number(picture.width))
        }))
        .collect();
    let now = line(picture.lens, picture.view.end, picture.width);
    let now = picture
        .view
        .past
        .then(|| now_room(picture.view.end, now, picture.width));
    let labels = places.filter_map(|(at, x)| {
        let (x, label) = (x + 4.0, format!("{} s", label(at, step)));
        let end = x + text::sans(&label, 11.0);
        // One that the edge would cut isn't drawn, nor one that meets the branch's now.
        let free = end < picture.width && now.is_none_or(|(from, to)| end < from || to < x);
        free.then(|| html! { <text key={at.0} x={number(x)} y="16">{ label }</text> })
    });
    html! {
        <g class="ruler" aria-hidden="true">
            <path d={rules} />
            { for labels }
        </g>
    }
}
