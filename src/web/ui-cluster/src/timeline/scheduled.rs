//! The timeline's scheduled events after the playhead: lease expiries and election timeouts.

use yew::prelude::*;

use super::{diagram::TimelineDiagram, leases::lease_row_offset};
use crate::i18n::ClusterStrings as _;
use session::view::{Scheduled, ScheduledKind};
use ui_base::drawing::{
    formatting::format_seconds,
    geometry::{labels::RowPlacer, svg_number, text, time::Lane},
};
use units::{LeaseId, Micros};

const FONT_SIZE: f64 = 11.5;
const MARK_RADIUS: f64 = 5.0;
/// The distance from the middle of a mark to its label.
const LABEL_OFFSET: f64 = 10.0;

/// The shape, position and label of a scheduled event.
struct ScheduledMark {
    x: f64,
    y: f64,
    kind: &'static str,
    path: &'static str,
    text: String,
    is_expiry: bool,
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
        is_expiry: true,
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
                is_expiry: false,
                lease_start_x: 0.0,
            })
        }
    }
}

/// Renders the lines of leases that expire beyond the right edge. The first one gets a label if
/// there is space. If there is little, the label has only the time.
fn render_offscreen_lease_expiries(diagram: &TimelineDiagram<'_>, row: &mut RowPlacer) -> Html {
    let is_offscreen = |event: &&Scheduled| event.time > diagram.lens.end() && !diagram.view.past;
    let events = diagram.view.scheduled.iter().filter(is_offscreen);
    let events = events
        .filter_map(|event| Some((event.time, scheduled_mark(diagram, event)?)))
        .filter(|(_, event)| event.is_expiry);
    let line = |(index, (time, event)): (usize, (Micros, ScheduledMark))| {
        let short = (diagram.strings.timeline().expires_at)("", &format_seconds(time));
        let texts = [event.text.as_str(), short.trim_start()].into_iter();
        let label = texts.filter(|_| index == 0).find_map(|text| {
            let text = format!("{text} →");
            let width = text::sans_width(&text, FONT_SIZE);
            Some((row.place(width, [diagram.width - 6.0 - width])?, text))
        });
        let to = label.as_ref().map_or(diagram.width, |(x, _)| x - 6.0);
        let path = format!(
            "M{} {}H{}",
            svg_number(event.lease_start_x),
            svg_number(event.y),
            svg_number(to)
        );
        html! {
            <g class="plan" data-kind="expiry">
                <path class="lease-line" d={path} />
                if let Some((x, text)) = label {
                    <text x={svg_number(x)} y={svg_number(event.y + 4.0)}>{ text }</text>
                }
            </g>
        }
    };
    html! { <>{ for events.enumerate().map(line) }</> }
}

/// Renders one event. Its label begins at `label_x`, if there is room for it.
fn render_scheduled_mark(event: ScheduledMark, label_x: Option<f64>) -> Html {
    let offset = label_x.map(|x| x - event.x);
    // End the lease's line at the label instead of striking through it.
    let line_end = offset.filter(|x| *x < 0.0).map_or(-6.0, |x| x - 4.0);
    let line_start = event.lease_start_x - event.x;
    html! {
        <g class="plan" data-kind={event.kind}
            transform={format!("translate({} {})", svg_number(event.x), svg_number(event.y))}>
            <title>{ event.text.clone() }</title>
            <path d={event.path} />
            if event.is_expiry && line_start < line_end {
                <path class="lease-line" d={format!("M{} 0H{}", svg_number(line_start), svg_number(line_end))} />
            }
            if let Some(x) = offset {
                <text x={svg_number(x)} y="4">{ event.text }</text>
            }
        </g>
    }
}

/// Renders the scheduled events. Their labels lie after the playhead, and earlier events get theirs first.
pub fn render_scheduled_events(diagram: &TimelineDiagram<'_>) -> Html {
    let shown = diagram.view.scheduled.iter();
    let shown =
        shown.filter(|event| diagram.lens.contains(event.time) && event.time >= diagram.view.at);
    let events: Vec<_> = shown
        .filter_map(|event| scheduled_mark(diagram, event))
        .collect();
    let mut terms = RowPlacer::new(diagram.time_to_x(diagram.view.at), diagram.width);
    let mut leases = terms.clone();
    for event in &events {
        let row = if event.is_expiry {
            &mut leases
        } else {
            &mut terms
        };
        row.reserve(event.x - MARK_RADIUS, event.x + MARK_RADIUS);
    }
    let mark = |event: ScheduledMark| {
        let width = text::sans_width(&event.text, FONT_SIZE);
        let [before, after] = [event.x - LABEL_OFFSET - width, event.x + LABEL_OFFSET];
        let label_x = match event.is_expiry {
            _ if diagram.view.past => None,
            true => leases.place(width, [before, after]),
            false => terms.place(width, [after, before]),
        };
        render_scheduled_mark(event, label_x)
    };
    let marks: Vec<Html> = events.into_iter().map(mark).collect();
    html! {
        <g class="plans">
            { for marks }
            { render_offscreen_lease_expiries(diagram, &mut leases) }
        </g>
    }
}
