//! The timeline's Commits row, with a tick for each log entry. The tick is taller if the entry
//! created a revision. Entries too close to tell apart are merged into a bar.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::{i18n::ClusterStrings as _, log::labels::entry_kind_label};
use session::view::CommitMark;
use ui_base::drawing::geometry::{
    Point, labels::RowPlacer, svg_number, text::sans_width, time::Lane,
};
use units::Micros;

/// The base-2 logarithm of the number of entries at which a bar reaches its full height.
const FULL_BAR_LOG2_ENTRIES: f64 = 7.0;
/// The distance from a tick to its label.
const LABEL_OFFSET: f64 = 4.5;

/// Returns the accessible name of a commit mark: the index, kind and revision of one entry, or the
/// count of several.
fn commit_label(diagram: &TimelineDiagram<'_>, commit: &CommitMark) -> String {
    let index = commit.index.to_string();
    if commit.count > 1 {
        return (diagram.strings.timeline().commits_up_to)(commit.count, &index);
    }
    let kind_name = entry_kind_label(commit.kind, diagram.strings.log());
    match commit.revision {
        Some(revision) => format!("{index}, {kind_name}, rev {revision}"),
        None => format!("{index}, {kind_name}"),
    }
}

/// Renders a tick for a single entry, or a bar for several.
fn render_commit_glyph(commit: &CommitMark, label: Option<String>) -> Html {
    let (top, width) = match (commit.count, commit.revision) {
        (0 | 1, Some(_)) => (-7.0, 2.0),
        (0 | 1, None) => (2.0, 1.5),
        (count, _) => (
            8.0 - 15.0 * (f64::from(count).log2() / FULL_BAR_LOG2_ENTRIES).clamp(0.6, 1.0),
            4.0,
        ),
    };
    html! {
        <>
            <rect class="tick" data-made={commit.revision.is_some().to_string()}
                x={svg_number(-width / 2.0)} y={svg_number(top)} width={svg_number(width)}
                height={svg_number(8.0 - top)} />
            if let Some(label) = label {
                <text x={svg_number(LABEL_OFFSET)} y="4">{ label }</text>
            }
        </>
    }
}

/// Renders a cross for each lost write, at the time when the last member dropped its entry.
/// Clicking it seeks to just before that.
fn render_lost_write_marks<'a>(
    diagram: &'a TimelineDiagram<'a>,
    y: f64,
) -> impl Iterator<Item = Html> + 'a {
    diagram.view.dropped.iter().map(move |entry| {
        let (index, term) = (entry.index, entry.term);
        render_mark(Mark {
            kind: "dropped",
            position: Point::new(diagram.time_to_x(entry.at), y),
            time: Micros(entry.at.0.saturating_sub(1)),
            name: (diagram.strings.write_outcome.dropped)(&entry.asked, index.0, term.0),
            target: MarkTarget::Entry(index, term),
            followed: diagram.trace.entry == Some((index, term)),
            tab_stop: false,
            glyph: html! { <path d="M-4-4L4 4M4-4L-4 4" /> },
        })
    })
}

/// Renders the timeline's Commits row, if it is visible.
pub fn render_commits_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Commits) else {
        return html! {};
    };
    let commits = &diagram.view.commits;
    let xs: Vec<f64> = commits
        .iter()
        .map(|commit| diagram.time_to_x(commit.time))
        .collect();
    let mut row = RowPlacer::new(0.0, diagram.time_to_x(diagram.view.end).min(diagram.width));
    let lost = diagram
        .view
        .dropped
        .iter()
        .map(|entry| diagram.time_to_x(entry.at));
    for x in xs.iter().copied().chain(lost) {
        row.reserve(x - 1.0, x + 1.0);
    }
    let marks = commits.iter().enumerate().map(|(index, commit)| {
        let label = commit.revision.map(|revision| format!("rev {revision}"));
        let label = label.filter(|label| {
            row.place(sans_width(label, 11.0), [xs[index] + LABEL_OFFSET])
                .is_some()
        });
        render_mark(Mark {
            kind: "commit",
            position: Point::new(xs[index], y),
            time: commit.time,
            name: commit_label(diagram, commit),
            target: MarkTarget::Entry(commit.index, commit.term),
            followed: diagram.is_entry_highlighted(
                (commit.index, commit.term),
                commit.count,
                commit.revision,
            ),
            tab_stop: index + 1 == commits.len(),
            glyph: render_commit_glyph(commit, label),
        })
    });
    render_row_of_marks(
        diagram.strings.timeline().commits,
        marks.chain(render_lost_write_marks(diagram, y)),
    )
}
