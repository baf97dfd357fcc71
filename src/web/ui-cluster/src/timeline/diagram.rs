//! Renders the timeline diagram as a pure function of the session data, the visible time range and
//! the width.
//!
//! The parts that move on every frame (the playhead and the dimming overlays) are rendered at the
//! left edge, and `animate::position_moving_parts` positions them.

use yew::prelude::*;

use super::{
    branches::render_branches_row, commands::render_commands_row, commits::render_commits_row,
    faults::render_faults_row, leases::render_leases_row, playhead::render_playhead, ruler,
    scheduled::render_scheduled_events, terms::render_terms_row,
};
use crate::i18n::ClusterStrings as _;
use session::view::{Member, Timeline};
use ui_base::{
    drawing::geometry::{
        svg_number,
        time::{LANE_HEIGHT, Lane, RULER_HEIGHT, TimeWindow},
    },
    i18n::Strings,
};
use ui_host::follow::RequestTrace;
use units::{Index, LeaseId, Micros, Term};

/// The inputs for rendering the timeline diagram.
pub struct TimelineDiagram<'a> {
    /// The past and scheduled events.
    pub view: &'a Timeline,
    pub members: &'a [Member],
    /// The visible time range.
    pub lens: TimeWindow,
    /// The width of the timeline's drawing area, in pixels.
    pub width: f64,
    /// The timeline's visible rows, such as Terms and Commits, from top to bottom.
    pub lanes: &'a [Lane],
    /// The log entry, revision and lease of the selected request, which the timeline highlights.
    pub trace: &'a RequestTrace,
    /// Returns the letter that labels a lease in the pictures.
    pub lease_letter: &'a dyn Fn(units::LeaseId) -> String,
    pub strings: &'static Strings,
}

impl TimelineDiagram<'_> {
    /// Returns the x coordinate of a time, clamped to at most 200 pixels outside the diagram.
    pub fn time_to_x(&self, at: Micros) -> f64 {
        self.lens
            .time_to_x(at, self.width)
            .clamp(-200.0, self.width + 200.0)
    }

    /// Returns the y coordinate of the center of a timeline row, or `None` if the row is hidden.
    pub fn lane_center_y(&self, lane: Lane) -> Option<f64> {
        let index = self.lanes.iter().position(|candidate| *candidate == lane)?;
        Some(RULER_HEIGHT + (index as f64 + 0.5) * LANE_HEIGHT)
    }

    /// Returns the name of the member with the given index, or an empty string if there is none.
    pub fn member_name(&self, index: usize) -> &str {
        self.members
            .get(index)
            .map_or("", |member| member.name.as_str())
    }

    /// Whether to highlight a mark that stands for the `count` log entries ending at `last`. It is
    /// highlighted if the selected request is one of those entries, or if that request created
    /// `revision`.
    pub fn is_entry_highlighted(
        &self,
        last: (Index, Term),
        count: u32,
        revision: Option<u64>,
    ) -> bool {
        let within = |index: Index| index <= last.0 && last.0.0 < index.0 + u64::from(count);
        let entry = self.trace.entry;
        let entry = entry.is_some_and(|entry| entry == last || count > 1 && within(entry.0));
        entry || (revision.is_some() && self.trace.revision == revision)
    }

    pub fn is_lease_highlighted(&self, lease: LeaseId) -> bool {
        self.trace.lease == Some(lease)
    }

    /// Returns the diagram's height in pixels.
    fn height(&self) -> f64 {
        RULER_HEIGHT + self.lanes.len() as f64 * LANE_HEIGHT
    }
}

/// Renders the marks of one timeline row as a labeled SVG group.
pub fn render_row_of_marks(name: &'static str, marks: impl Iterator<Item = Html>) -> Html {
    html! { <g class="lane" role="group" aria-label={name}>{ for marks }</g> }
}

/// Defines the SVG hatch pattern that fills periods without a leader.
fn render_no_leader_hatch_pattern() -> Html {
    html! {
        <defs>
            <pattern id="time-hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)">
                <path class="hatch" d="M0 0V7" />
            </pattern>
        </defs>
    }
}

/// Renders the diagram in layers: past events, the overlays that dim later times, scheduled events,
/// and the playhead. The overlays and the playhead are separate elements, so moving them causes no
/// repaint.
pub fn render_diagram(diagram: &TimelineDiagram<'_>) -> Html {
    let (w, h) = (svg_number(diagram.width), svg_number(diagram.height()));
    let view_box = format!("0 0 {w} {h}");
    html! {
        <>
            <svg class="axis-picture" role="group" aria-label={diagram.strings.timeline().region}
                width={w.clone()} height={h.clone()} viewBox={view_box.clone()}>
                { render_no_leader_hatch_pattern() }
                { ruler::render_ruler(diagram, diagram.height()) }
                { render_terms_row(diagram) }
                { render_faults_row(diagram) }
                { render_commits_row(diagram) }
                { render_commands_row(diagram) }
                { render_leases_row(diagram) }
                { render_branches_row(diagram) }
            </svg>
            <div class="veil-later" />
            <div class="veil-future" />
            <svg class="axis-picture" data-plans="true" aria-hidden="true" width={w} height={h}
                viewBox={view_box}>
                { render_scheduled_events(diagram) }
            </svg>
            { render_playhead(diagram) }
        </>
    }
}
