//! Draws network cuts as solid walls across the links, captioned with the number of lost messages.

use yew::prelude::*;

use super::{
    cuts::{Cut, compute_cuts},
    link_faults::{connected_groups, format_groups},
    overlay::StageAction,
    scene::Backdrop,
};
use session::view::Cluster;
use ui_base::drawing::{
    formatting::format_seconds,
    geometry::{
        stage::{self, Arrangement},
        svg_number, text,
    },
};
use units::Micros;

/// Returns the `sim heal` commands that undo a cut.
fn commands_to_heal_cut(cut: &Cut, view: &Cluster) -> Vec<String> {
    let name = |index: usize| view.member_name(index);
    let separator = if cut.one_way.is_some() { " > " } else { " " };
    let pairs = cut.pairs.iter();
    pairs
        .map(|(a, b)| format!("sim heal {}{separator}{}", name(*a), name(*b)))
        .collect()
}

/// Returns the caption of a cut. It is the time of the cut if no message has been lost. Otherwise
/// it is the number of lost messages, followed by the time if there is space.
fn caption_for_network_cut(lost: u64, since: Micros, backdrop: &Backdrop) -> String {
    let (strings, layout) = (&backdrop.strings.stage, &backdrop.layout);
    let since = format_seconds(since);
    match (lost, layout.is_narrow || layout.label_lines == 1) {
        (0, _) => (strings.cut_since)(&since),
        (lost, true) => (strings.lost)(lost),
        (lost, false) => (strings.lost_since)(lost, &since),
    }
}

/// Renders one caption for all network cuts in a corner of the diagram. Only the circular layout
/// needs this, because there the cuts are too close together for individual captions.
fn render_cuts_summary(cuts: &[Cut], backdrop: &Backdrop) -> Html {
    let layout = &backdrop.layout;
    let since = cuts.iter().map(|cut| cut.since).min();
    let Some(since) = since.filter(|_| layout.arrangement == Arrangement::Ellipse) else {
        return Html::default();
    };
    let lost = cuts.iter().map(|cut| cut.lost).sum();
    html! {
        <text class="wall-note" x={svg_number(layout.size.w - 8.0)} y="13" text-anchor="end"
            aria-hidden="true">
            { caption_for_network_cut(lost, since, backdrop) }
        </text>
    }
}

fn render_wall(cut: &Cut, backdrop: &Backdrop) -> Html {
    let caption = caption_for_network_cut(cut.lost, cut.since, backdrop);
    let half = text::sans_width(&caption, 12.0) / 2.0 + 6.0;
    let at = stage::barrier_caption_position(&backdrop.layout, &cut.wall);
    let size = backdrop.layout.size;
    let x =
        at.x.clamp(half.min(size.w / 2.0), (size.w - half).max(size.w / 2.0));
    let y = at.y.min(size.h - 5.0);
    let name = |index: usize| backdrop.view.member_name(index);
    let label = match cut.one_way {
        Some((from, to)) => (backdrop.strings.stage.one_way)(name(from), name(to)),
        None => (backdrop.strings.stage.partition)(&format_groups(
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
            <title>{ backdrop.strings.stage.click_heals }</title>
            <path class="wall-hit" d={cut.wall.svg_path()} />
            <path d={cut.wall.svg_path()} />
            if backdrop.layout.arrangement != Arrangement::Ellipse {
                <text x={svg_number(x)} y={svg_number(y)} text-anchor="middle">{ caption }</text>
            }
        </g>
    }
}

pub fn render_walls(backdrop: &Backdrop) -> Html {
    let cuts = compute_cuts(&backdrop.view, &backdrop.layout);
    html! {
        <g class="walls">
            { for cuts.iter().map(|cut| render_wall(cut, backdrop)) }
            { render_cuts_summary(&cuts, backdrop) }
        </g>
    }
}
