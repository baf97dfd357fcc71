//! The timeline's Leases row, with a dot where each lease was granted and a dotted line to its end.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::i18n::ClusterStrings as _;
use session::view::LeaseSpan;
use ui_base::drawing::geometry::{Point, svg_number, time::Lane};
use units::LeaseId;

/// Returns the vertical offset of a lease's line from the middle of the timeline's Leases row.
/// Successive leases cycle through middle, below and above.
pub fn lease_row_offset(diagram: &TimelineDiagram<'_>, lease: LeaseId) -> f64 {
    let index = diagram
        .view
        .leases
        .iter()
        .position(|span| span.lease == lease);
    match index.unwrap_or_default() % 3 {
        0 => 0.0,
        1 => 6.0,
        _ => -6.0,
    }
}

/// Renders a lease's grant dot and line, plus an end marker if the lease has ended.
fn render_lease_glyph(diagram: &TimelineDiagram<'_>, span: &LeaseSpan) -> Html {
    // A live lease's line is continued by its scheduled expiry, which leaves space for a label.
    let end = match span.to {
        Some(to) => diagram.time_to_x(to),
        None if diagram.view.past => diagram.width,
        None => diagram.time_to_x(diagram.view.end),
    };
    let start = diagram.time_to_x(span.from);
    let path = format!(
        "M{} 0H{}",
        svg_number(4.0),
        svg_number((end - start).max(4.0))
    );
    // An expired lease ends in a cross, and a revoked lease in a bar.
    let end_marker = if span.expired {
        "m-3-3l6 6m0-6l-6 6"
    } else {
        "m0-3v6"
    };
    html! {
        <>
            <path class="lease-line" d={path} />
            if span.to.is_some() {
                <path class="lease-end" d={format!("M{} 0{end_marker}", svg_number(end - start))} />
            }
            <circle class="lease-dot" r="3" />
        </>
    }
}

/// Renders the timeline's Leases row, if it is visible.
pub fn render_leases_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Leases) else {
        return html! {};
    };
    let spans = diagram.view.leases.iter();
    let shown = spans.filter(|span| {
        span.from <= diagram.lens.end() && span.to.is_none_or(|to| diagram.lens.start <= to)
    });
    let marks = shown.map(|span| {
        let strings = diagram.strings.timeline();
        let id = (diagram.lease_letter)(span.lease);
        let name = match span.to {
            Some(to) if span.expired => (strings.lease_expired)(&id, to),
            Some(to) => (strings.lease_revoked)(&id, to),
            None => (strings.lease)(&id),
        };
        render_mark(Mark {
            kind: "lease",
            position: Point::new(
                diagram.time_to_x(span.from),
                y + lease_row_offset(diagram, span.lease),
            ),
            time: span.from,
            name,
            target: MarkTarget::Lease(span.lease),
            followed: diagram.is_lease_highlighted(span.lease),
            tab_stop: false,
            glyph: render_lease_glyph(diagram, span),
        })
    });
    render_row_of_marks(diagram.strings.timeline().leases, marks)
}
