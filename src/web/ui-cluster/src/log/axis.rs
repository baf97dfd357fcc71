//! The axis above the log rows: the term and leader of each run of entries, their indexes, and the
//! revisions they created.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::view::{Log, TermBand};
use ui_base::{
    drawing::{
        geometry::{
            log_grid::{ColumnLayout, NAME_X, RowLayout},
            svg_number, text,
        },
        glossary::FieldTerm,
    },
    i18n::Strings,
};
use units::{Index, Term};

/// Returns the term and its leader's name, or only the term if both don't fit in `max_width`.
fn term_band_label(band: &TermBand, max_width: f64) -> String {
    let term = band.term.to_string();
    let full_label = match &band.leader {
        Some(leader) => format!("{term} · {leader}"),
        None => term.clone(),
    };
    if text::sans_width(&full_label, 11.5) <= max_width {
        full_label
    } else {
        term
    }
}

/// Renders the index of each visible column, and a label above the collapsed bootstrap entries.
fn render_index_labels(
    view: &Log,
    columns: ColumnLayout,
    rows: RowLayout,
    strings: &'static Strings,
) -> Html {
    let y = svg_number(rows.index_header_baseline());
    let index = |index: u64| {
        html! {
            <text key={index} class="axis-index" x={svg_number(columns.left_edge(index) + columns.width / 2.0)}
                y={y.clone()} text-anchor="middle">{ Index(index).to_string() }</text>
        }
    };
    html! {
        <>
            <text class="axis-name" x={svg_number(NAME_X)} y={y.clone()}>{ strings.log().index }</text>
            if columns.collapsed_width > 0.0 && columns.first == view.start.0 + 1 {
                <text class="axis-name" x={svg_number(columns.left - 6.0)} y={y.clone()}
                    text-anchor="end">{ strings.log().start_up }</text>
            }
            { for (columns.first..=columns.last).map(index) }
        </>
    }
}

fn render_term_band(band: &TermBand, columns: ColumnLayout, width: f64) -> Html {
    let (first, last) = (
        band.first.0.max(columns.first),
        band.last.0.min(columns.last),
    );
    if first > last {
        return html! {};
    }
    let (start, end) = (
        columns.left_edge(first) + 1.0,
        columns.right_edge(last) - 1.0,
    );
    let parity = if band.term.0 % 2 == 1 { "odd" } else { "even" };
    // The last band's label can extend into the free space to its right.
    let max_width = if last == columns.last {
        width - start
    } else {
        end - start
    };
    html! {
        <g class="band" data-term={parity}>
            <text x={svg_number(start)} y="11">{ term_band_label(band, max_width) }</text>
            <path d={format!("M{} 16.5H{}", svg_number(start), svg_number(end))} />
        </g>
    }
}

/// Renders the term bands, indexes and revisions above the log rows. The revision of the `followed`
/// entry is highlighted.
pub fn render_axis(
    view: &Log,
    columns: ColumnLayout,
    rows: RowLayout,
    width: f64,
    followed: Option<(Index, Term)>,
    strings: &'static Strings,
) -> Html {
    let entries = view.rows.iter().flat_map(|row| &row.entries);
    let entries = entries
        .filter_map(|entry| Some((entry.index.0, entry.revision?, entry.term)))
        .filter(|(index, ..)| columns.first <= *index && *index <= columns.last);
    // The same few entries appear in every row, so sort and deduplicate them.
    let mut revision_entries: Vec<(u64, u64, Term)> = Vec::new();
    for entry in entries {
        if let Err(position) = revision_entries.binary_search(&entry) {
            revision_entries.insert(position, entry);
        }
    }
    let y = svg_number(rows.revisions());
    let revisions = revision_entries.iter().map(|(index, revision, term)| {
        let followed = followed == Some((Index(*index), *term));
        html! {
            <text key={*index} class="axis-revision" data-followed={followed.to_string()}
                x={svg_number(columns.left_edge(*index) + columns.width / 2.0)} y={y.clone()}
                text-anchor="middle">{ format!("r{revision}") }</text>
        }
    });
    html! {
        <g class="axis">
            if rows.shows_term_bands {
                { for view.terms.iter().map(|term| render_term_band(term, columns, width)) }
            }
            { render_index_labels(view, columns, rows, strings) }
            <text class="axis-name" x={svg_number(NAME_X)} y={y.clone()}
                data-explains={FieldTerm::Revision.name()}>
                { strings.log().revision }
            </text>
            { for revisions }
        </g>
    }
}
