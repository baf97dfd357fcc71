//! The timeline's scheduled events after the playhead: lease expiries and election timeouts.

use yew::prelude::*;

use super::{diagram::TimelineDiagram, leases::lease_row_offset};
use crate::i18n::ClusterStrings as _;
use session::view::{Scheduled, ScheduledKind};
use ui_base::drawing::{
    formatting::format_seconds,
    geometry::{svg_number, text, time::Lane},
};
use units::{LeaseId, Micros};

/// The shape, position and label of a scheduled event.
struct ScheduledMark {
    x: f64,
    y: f64,
    kind: &'static str,
    path: &'static str,
    text: String,
    prefers_label_before: bool,
    /// The x where the lease's line starts. The line is drawn again on top of the dimming overlay.
    lease_start_x: f64,
}

/// Builds the mark for a scheduled lease expiry.
fn expiry_mark(
    diagram: &TimelineDiagram<'_>,
    lease: LeaseId,
    time: Micros,
    y: f64,
) -> ScheduledMark {
    let granted = diagram.view.leases.iter().rfind(|span| span.lease == lease);
    let from = granted.map_or(diagram.view.at, |span| span.from);
    let name = (diagram.strings.labels.lease)(&(diagram.lease_letter)(lease));
    ScheduledMark {
        x: diagram.time_to_x(time),
        y: y + lease_row_offset(diagram, lease),
        kind: "expiry",
        path: "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0M-2-2l4 4M2-2l-4 4",
        text: (diagram.strings.timeline().expires_at)(&name, &format_seconds(time)),
        prefers_label_before: true,
        lease_start_x: diagram.time_to_x(from) + 4.0,
    }
}

/// Builds the mark for a scheduled event. Returns `None` if the timeline row for that kind of event
/// is hidden.
fn scheduled_mark(diagram: &TimelineDiagram<'_>, event: &Scheduled) -> Option<ScheduledMark> {
    match event.what {
        ScheduledKind::Expiry(lease) => Some(expiry_mark(
            diagram,
            lease,
            event.time,
            diagram.lane_center_y(Lane::Leases)?,
        )),
        ScheduledKind::Timeout(place) => {
            let text = (diagram.strings.timeline().times_out)(
                diagram.member_name(place),
                &format_seconds(event.time),
            );
            Some(ScheduledMark {
                x: diagram.time_to_x(event.time),
                y: diagram.lane_center_y(Lane::Terms)?,
                kind: "timeout",
                path: "M0-6.5L6.5 0 0 6.5-6.5 0z",
                text,
                prefers_label_before: false,
                lease_start_x: 0.0,
            })
        }
    }
}

/// Returns the x offset and text anchor of a scheduled event's label, using only the space from
/// `free` to `width`. Returns `None` if it does not fit.
fn place_label(event: &ScheduledMark, free: f64, width: f64) -> Option<(f64, &'static str)> {
    let label_width = text::sans_width(&event.text, 11.5);
    if event.prefers_label_before && event.x - 9.0 - label_width >= free {
        Some((-8.0, "end"))
    } else if event.x - 7.0 >= free && event.x + 11.0 + label_width <= width {
        Some((11.0, "start"))
    } else {
        None
    }
}

/// Renders the lines of leases that expire beyond the right edge. The first one gets a label if
/// there is space. If there is little, the label has only the time.
fn render_offscreen_lease_expiries(diagram: &TimelineDiagram<'_>, free: f64) -> Html {
    let is_offscreen = |event: &&Scheduled| event.time > diagram.lens.end() && !diagram.view.past;
    let events = diagram.view.scheduled.iter().filter(is_offscreen);
    let events = events
        .filter_map(|event| Some((event.time, scheduled_mark(diagram, event)?)))
        .filter(|(_, event)| event.prefers_label_before);
    let label_start = |label: &str| diagram.width - text::sans_width(label, 11.5) - 26.0;
    let line = |(index, (time, event)): (usize, (Micros, ScheduledMark))| {
        let short = (diagram.strings.timeline().expires_at)("", &format_seconds(time));
        let label = [event.text.as_str(), short.trim_start()]
            .into_iter()
            .find(|label| index == 0 && label_start(label) >= free);
        let from = event.lease_start_x;
        let to = label.map_or(diagram.width, |label| label_start(label) - 6.0);
        let path = format!(
            "M{} {}H{}",
            svg_number(from),
            svg_number(event.y),
            svg_number(to)
        );
        html! {
            <g class="plan" data-kind="expiry">
                <path class="lease-line" d={path} />
                if let Some(label) = label {
                    <text x={svg_number(diagram.width - 6.0)} y={svg_number(event.y + 4.0)}
                        text-anchor="end">
                        { label.to_owned() }{ " →" }
                    </text>
                }
            </g>
        }
    };
    html! { <>{ for events.enumerate().map(line) }</> }
}

/// Renders the scheduled events, earliest first. A label is omitted if it would overlap the
/// previous event or the past.
pub fn render_scheduled_events(diagram: &TimelineDiagram<'_>) -> Html {
    let now = diagram.time_to_x(diagram.view.at);
    let (mut free_lease, mut free_term) = (now + 4.0, now + 4.0);
    let shown = diagram.view.scheduled.iter();
    let shown =
        shown.filter(|event| diagram.lens.contains(event.time) && event.time >= diagram.view.at);
    let marks = shown.filter_map(|event| scheduled_mark(diagram, event)).map(|event| {
        let free = if event.prefers_label_before {
            &mut free_lease
        } else {
            &mut free_term
        };
        let position = place_label(&event, *free, diagram.width).filter(|_| !diagram.view.past);
        *free = match position {
            Some((x, "start")) => event.x + x + text::sans_width(&event.text, 11.5) + 6.0,
            Some(_) | None => free.max(event.x + 9.0),
        };
        // End the lease's line at the label instead of striking through it.
        let line_end = match position {
            Some((x, "end")) => x - text::sans_width(&event.text, 11.5) - 4.0,
            Some(_) | None => -6.0,
        };
        let line = format!("M{} 0H{}", svg_number(event.lease_start_x - event.x), svg_number(line_end));
        html! {
            <g class="plan" data-kind={event.kind}
                transform={format!("translate({} {})", svg_number(event.x), svg_number(event.y))}>
                <title>{ event.text.clone() }</title>
                <path d={event.path} />
                if event.prefers_label_before && event.lease_start_x - event.x < line_end {
                    <path class="lease-line" d={line} />
                }
                if let Some((x, anchor)) = position {
                    <text x={svg_number(x)} y="4" text-anchor={anchor}>{ event.text }</text>
                }
            </g>
        }
    });
    let marks: Vec<Html> = marks.collect();
    html! {
        <g class="plans">
            { for marks }
            { render_offscreen_lease_expiries(diagram, free_lease) }
        </g>
    }
}
