//! A mark on a row of the timeline: a labeled point in time that the user can seek to.

use yew::prelude::*;

use ui_base::drawing::{
    formatting::format_seconds,
    geometry::{Point, svg_number, time::LANE_HEIGHT},
};
use units::{Index, LeaseId, Micros, Term};

/// The item that the other panels highlight when a timeline mark is clicked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkTarget {
    /// The mark has no counterpart in other panels.
    None,
    /// A Raft log entry.
    Entry(Index, Term),
    Lease(LeaseId),
}

pub struct Mark {
    /// The mark's `data-kind` attribute value, which the style sheet uses.
    pub kind: &'static str,
    /// The mark's position in the diagram.
    pub position: Point,
    pub time: Micros,
    pub name: String,
    pub target: MarkTarget,
    pub followed: bool,
    /// Whether the mark is in the Tab order.
    pub tab_stop: bool,
    /// The mark's SVG shape, drawn relative to its position.
    pub glyph: Html,
}

/// Renders a mark as a focusable SVG group with a tooltip.
pub fn render_mark(mark: Mark) -> Html {
    let (entry, lease) = match mark.target {
        MarkTarget::None => (None, None),
        MarkTarget::Entry(index, term) => (Some((index.0.to_string(), term.0.to_string())), None),
        MarkTarget::Lease(lease) => (None, Some(lease.0.to_string())),
    };
    let (index, entry_term) = entry.unzip();
    let name = format!("{}, {} s", mark.name, format_seconds(mark.time));
    let tabindex = if mark.tab_stop { "0" } else { "-1" };
    html! {
        <g key={format!("{}{}", mark.kind, mark.time.0)} class="mark" data-kind={mark.kind}
            role="button" {tabindex} data-followed={mark.followed.to_string()}
            data-at={mark.time.0.to_string()} data-index={index} data-of={entry_term} data-lease={lease}
            transform={format!("translate({})", mark.position.to_svg_coords())}>
            <title>{ name }</title>
            <rect class="reach" x="-6" y={svg_number(-LANE_HEIGHT / 2.0)} width="12" height={svg_number(LANE_HEIGHT)} />
            { mark.glyph }
        </g>
    }
}
