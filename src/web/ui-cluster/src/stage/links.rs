//! Adds a lane for each direction to the links between members. A lane shows its faults and opens
//! the link menu when clicked.

use yew::prelude::*;

use super::layer::Backdrop;
use crate::{
    diagram::{
        link::{linked_pairs, render_wire},
        link_faults::{degraded_link_directions, describe_degradation},
        overlay::{Overlay, StageAction},
    },
    i18n::ClusterStrings as _,
};
use session::view::Link;
use ui_base::drawing::geometry::{
    labels::place_lane_labels,
    links::{message_path_between, svg_line_path},
    svg_number,
};
use ui_host::faults::is_degraded;

/// Renders the label beside a degraded link that describes its faults, such as delay or loss.
fn render_fault_label(link: &Link, backdrop: &Backdrop) -> Option<Html> {
    let faulty = degraded_link_directions(&backdrop.view);
    let index = faulty.iter().position(|pair| *pair == (link.from, link.to));
    let (at, side) = *place_lane_labels(&backdrop.layout, &faulty).get(index?)?;
    let anchor = side.text_anchor();
    Some(html! {
        <text class="link-label" x={svg_number(at.x)} y={svg_number(at.y)} text-anchor={anchor}>
            { describe_degradation(link, backdrop.strings) }
        </text>
    })
}

/// Renders one direction of a link as a clickable line.
fn render_link(link: &Link, backdrop: &Backdrop) -> Html {
    let lane = message_path_between(&backdrop.layout, link.from, link.to);
    let (middle, path) = (lane.point_at(0.5), svg_line_path(lane.start, lane.end));
    let menu = Overlay::Link(link.from, link.to);
    let name = |index: usize| backdrop.view.member_name(index);
    let onclick = backdrop
        .on_action
        .0
        .reform(move |_: MouseEvent| StageAction::Open(menu));
    let degraded = is_degraded(link);
    html! {
        <g class="link" role="button" tabindex="-1" aria-haspopup="menu"
            aria-expanded={(backdrop.open == menu).to_string()}
            aria-label={(backdrop.strings.stage().link)(name(link.from), name(link.to))}
            data-link={format!("{}-{}", link.from, link.to)} {onclick}>
            <path class="lane-hit" d={path.clone()} />
            <path class="lane" data-cut={link.cut_since.is_some().to_string()}
                data-faulty={degraded.to_string()} d={path} />
            <circle class="knob" cx={svg_number(middle.x)} cy={svg_number(middle.y)} r="7" />
            if degraded {
                { render_fault_label(link, backdrop) }
            }
        </g>
    }
}

pub fn render_links(backdrop: &Backdrop) -> Html {
    let (view, layout) = (&backdrop.view, &*backdrop.layout);
    let pairs: Vec<_> = linked_pairs(view, layout).collect();
    let is_drawn = |link: &&Link| pairs.contains(&(link.from.min(link.to), link.from.max(link.to)));
    html! {
        <g class="links">
            <g>{ for pairs.iter().map(|pair| render_wire(view, layout, *pair)) }</g>
            { for view.links.iter().filter(is_drawn).map(|link| render_link(link, backdrop)) }
        </g>
    }
}
