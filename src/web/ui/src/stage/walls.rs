//! Cuts as solid walls across the links, with what was lost at them.

use yew::prelude::*;

use super::{
    cuts::{Cut, cuts},
    in_force::{groups, named},
    open::Act,
    scene::Backdrop,
};
use crate::{
    figures::moment,
    geometry::{
        number,
        stage::{self, Shape},
        text,
    },
};
use session::view::Cluster;
use units::Micros;

/// The lines that heal what a wall stands for.
fn heal(cut: &Cut, view: &Cluster) -> Vec<String> {
    let name = |place: usize| view.name(place);
    let way = if cut.one_way.is_some() { " > " } else { " " };
    let pairs = cut.pairs.iter();
    pairs
        .map(|(a, b)| format!("sim heal {}{way}{}", name(*a), name(*b)))
        .collect()
}

/// What is said of so many lost messages.
fn caption(lost: u64, since: Micros, backdrop: &Backdrop) -> String {
    let (words, layout) = (&backdrop.words.stage, &backdrop.layout);
    let since = moment(since);
    match (lost, layout.narrow || layout.lines == 1) {
        (0, _) => (words.cut_since)(&since),
        (lost, true) => (words.lost)(lost),
        (lost, false) => (words.lost_since)(lost, &since),
    }
}

/// Where members stand around an ellipse many walls stand close to each other: one sentence in the
/// corner, where no member has its label, speaks of all. A room is told by the status.
fn note(cuts: &[Cut], backdrop: &Backdrop) -> Html {
    let layout = &backdrop.layout;
    let since = cuts.iter().map(|cut| cut.since).min();
    let Some(since) = since.filter(|_| layout.shape == Shape::Around && !layout.room) else {
        return Html::default();
    };
    let lost = cuts.iter().map(|cut| cut.lost).sum();
    html! {
        <text class="wall-note" x={number(layout.size.w - 8.0)} y="13" text-anchor="end"
            aria-hidden="true">
            { caption(lost, since, backdrop) }
        </text>
    }
}

fn wall(cut: &Cut, backdrop: &Backdrop) -> Html {
    let caption = caption(cut.lost, cut.since, backdrop);
    let half = text::sans(&caption, 12.0) / 2.0 + 6.0;
    let at = stage::caption(&backdrop.layout, &cut.wall);
    let size = backdrop.layout.size;
    let x =
        at.x.clamp(half.min(size.w / 2.0), (size.w - half).max(size.w / 2.0));
    let y = at.y.min(size.h - 5.0);
    let name = |place: usize| backdrop.view.name(place);
    let label = match cut.one_way {
        Some((from, to)) => (backdrop.words.stage.one_way)(name(from), name(to)),
        None => {
            (backdrop.words.stage.partition)(&named(&backdrop.view, &groups(&backdrop.view, &[])))
        }
    };
    let lines = heal(cut, &backdrop.view);
    let onclick = backdrop
        .on_act
        .0
        .reform(move |_: MouseEvent| Act::Lines(lines.clone()));
    html! {
        <g class="wall" role="button" tabindex="-1"
            aria-label={format!("{label}. {caption}")} {onclick}>
            <title>{ backdrop.words.stage.click_heals }</title>
            <path class="wall-hit" d={cut.wall.path()} />
            <path d={cut.wall.path()} />
            if backdrop.layout.shape != Shape::Around && !backdrop.layout.room {
                <text x={number(x)} y={number(y)} text-anchor="middle">{ caption }</text>
            }
        </g>
    }
}

pub fn walls(backdrop: &Backdrop) -> Html {
    let cuts = cuts(&backdrop.view, &backdrop.layout);
    html! {
        <g class="walls">
            { for cuts.iter().map(|cut| wall(cut, backdrop)) }
            { note(&cuts, backdrop) }
        </g>
    }
}
