//! Makes the marks on cut links into buttons that heal them, and counts the stalled or lost messages.

use yew::prelude::*;

use super::{
    cuts::{Cut, compute_cuts},
    layer::Backdrop,
};
use crate::{
    diagram::{
        link::{linked_pairs, render_cut_mark},
        link_faults::{connected_groups, format_groups},
        overlay::StageAction,
    },
    i18n::ClusterStrings as _,
};
use session::view::Cluster;
use ui_base::drawing::{
    formatting::format_seconds,
    geometry::{Point, Rect, Size, links::message_path_between, text},
    svg,
};

/// Returns the `sim heal` commands that undo a cut.
fn commands_to_heal_cut(cut: &Cut, view: &Cluster) -> Vec<String> {
    let name = |index: usize| view.member_name(index);
    let separator = if cut.one_way.is_some() { " > " } else { " " };
    let pairs = cut.pairs.iter();
    pairs
        .map(|(a, b)| format!("sim heal {}{separator}{}", name(*a), name(*b)))
        .collect()
}

/// Returns the caption of some cuts. It is the number of stalled messages, or else of lost ones,
/// followed by the time of the first cut if there is space. Without such messages, it is only the time.
fn caption_for_cuts(cuts: &[Cut], backdrop: &Backdrop) -> Option<String> {
    let strings = backdrop.strings.stage();
    let since = format_seconds(cuts.iter().map(|cut| cut.since).min()?);
    let is_cut = |(a, b)| {
        let mut pairs = cuts.iter().flat_map(|cut| &cut.pairs);
        pairs.any(|pair| [(a, b), (b, a)].contains(pair))
    };
    let stalled = backdrop.stalled.iter().filter(|(pair, _)| is_cut(*pair));
    let stalled = stalled.map(|(_, count)| count).sum();
    let lost = cuts.iter().map(|cut| cut.lost).sum();
    Some(match (stalled, lost, backdrop.layout.size.w < 620.0) {
        (0, 0, _) => (strings.cut_since)(&since),
        (0, _, true) => (strings.lost)(lost),
        (0, _, false) => (strings.lost_since)(lost, &since),
        (_, _, true) => (strings.stalled)(stalled),
        (_, _, false) => (strings.stalled_since)(stalled, &since),
    })
}

/// Renders one caption for all cuts, at the first place along the canvas's edge that is free.
fn render_cuts_summary(cuts: &[Cut], backdrop: &Backdrop) -> Option<Html> {
    let caption = caption_for_cuts(cuts, backdrop)?;
    let layout = &backdrop.layout;
    let size = Size::new(text::sans_width(&caption, 12.0) + 8.0, 16.0);
    let columns = [
        layout.size.w / 2.0,
        layout.size.w - size.w / 2.0 - 2.0,
        layout.column + size.w / 2.0 + 2.0,
    ];
    let corners = [layout.size.h - 9.0, 9.0]
        .into_iter()
        .flat_map(|y| columns.map(|x| Point::new(x, y)));
    let sides = (2..12)
        .flat_map(|row| [columns[1], columns[2]].map(|x| Point::new(x, f64::from(row) * 10.0)));
    let areas = corners.chain(sides).map(|at| Rect::centered(at, size));
    let at = layout.placer().place(areas)?.center();
    Some(html! { <g aria-hidden="true">{ svg::text("wall-note middle", at, 12.0, caption) }</g> })
}

fn render_wall(cut: &Cut, backdrop: &Backdrop) -> Html {
    let caption = caption_for_cuts(std::slice::from_ref(cut), backdrop).unwrap_or_default();
    let layout = &backdrop.layout;
    let mark = |&(from, to): &(usize, usize)| {
        let at = match cut.one_way {
            Some(_) => message_path_between(layout, from, to).point_at(0.5),
            None => layout.mark(from, to),
        };
        let radius = layout.mark_radius();
        [
            render_cut_mark(at, radius),
            svg::circle("wall-hit", at, 12.0),
        ]
    };
    let name = |index: usize| backdrop.view.member_name(index);
    let label = match cut.one_way {
        Some((from, to)) => (backdrop.strings.stage().one_way)(name(from), name(to)),
        None => (backdrop.strings.stage().partition)(&format_groups(
            &backdrop.view,
            &connected_groups(&backdrop.view, &[]),
        )),
    };
    let commands = commands_to_heal_cut(cut, &backdrop.view);
    let onclick = backdrop
        .on_action
        .0
        .reform(move |_: MouseEvent| StageAction::RunCommands(commands.clone()));
    html! {
        <g class="wall" role="button" tabindex="-1"
            aria-label={format!("{label}. {caption}")} {onclick}>
            <title>{ backdrop.strings.stage().click_heals }</title>
            { for cut.pairs.iter().flat_map(mark) }
        </g>
    }
}

pub fn render_walls(backdrop: &Backdrop) -> Html {
    let cuts = compute_cuts(
        &backdrop.view,
        linked_pairs(&backdrop.view, &backdrop.layout).collect(),
    );
    html! {
        <g class="walls">
            { for cuts.iter().map(|cut| render_wall(cut, backdrop)) }
            { render_cuts_summary(&cuts, backdrop) }
        </g>
    }
}
