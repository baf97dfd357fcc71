//! Above the rows: who led when each run of entries was written, their indexes, and the revisions
//! they made.

use yew::prelude::*;

use crate::{
    geometry::{
        number,
        strips::{Columns, NAME_X, Rows},
        text,
    },
    i18n::Words,
    terms::FieldTerm,
};
use session::view::{Log, TermBand};
use units::{Index, Term};

/// The label of a band: as much as fits, the term first.
fn label(band: &TermBand, room: f64) -> String {
    let term = band.term.to_string();
    let whole = match &band.leader {
        Some(leader) => format!("{term} · {leader}"),
        None => term.clone(),
    };
    if text::sans(&whole, 11.5) <= room {
        whole
    } else {
        term
    }
}

/// The indexes; over the fold, why those are folded that nobody caused.
fn indexes(view: &Log, columns: Columns, rows: Rows, words: &'static Words) -> Html {
    let y = number(rows.indexes());
    let index = |index: u64| {
        html! {
            <text key={index} class="axis-index" x={number(columns.x(index) + columns.width / 2.0)}
                y={y.clone()} text-anchor="middle">{ Index(index).to_string() }</text>
        }
    };
    html! {
        <>
            <text class="axis-name" x={number(NAME_X)} y={y.clone()}>{ words.log.index }</text>
            if columns.fold > 0.0 && columns.first == view.start.0 + 1 {
                <text class="axis-name" x={number(columns.left - 6.0)} y={y.clone()}
                    text-anchor="end">{ words.log.start_up }</text>
            }
            { for (columns.first..=columns.last).map(index) }
        </>
    }
}

fn band(band: &TermBand, columns: Columns, width: f64) -> Html {
    let (first, last) = (
        band.first.0.max(columns.first),
        band.last.0.min(columns.last),
    );
    if first > last {
        return html! {};
    }
    let (start, end) = (columns.x(first) + 1.0, columns.end(last) - 1.0);
    let parity = if band.term.0 % 2 == 1 { "odd" } else { "even" };
    // The last band's label may run on over the free space behind it.
    let room = if last == columns.last {
        width - start
    } else {
        end - start
    };
    html! {
        <g class="band" data-term={parity}>
            <text x={number(start)} y="11">{ label(band, room) }</text>
            <path d={format!("M{} 16.5H{}", number(start), number(end))} />
        </g>
    }
}

/// The axis in a drawing of `width`, with the entry that is followed.
pub fn axis(
    view: &Log,
    columns: Columns,
    rows: Rows,
    width: f64,
    followed: Option<(Index, Term)>,
    words: &'static Words,
) -> Html {
    let entries = view.rows.iter().flat_map(|row| &row.entries);
    let entries = entries
        .filter_map(|entry| Some((entry.index.0, entry.revision?, entry.term)))
        .filter(|(index, ..)| columns.first <= *index && *index <= columns.last);
    // The same few entries stand in every row; each is told once, in order.
    let mut made: Vec<(u64, u64, Term)> = Vec::new();
    for entry in entries {
        if let Err(place) = made.binary_search(&entry) {
            made.insert(place, entry);
        }
    }
    let y = number(rows.revisions());
    let revisions = made.iter().map(|(index, revision, term)| {
        let followed = followed == Some((Index(*index), *term));
        html! {
            <text key={*index} class="axis-revision" data-followed={followed.to_string()}
                x={number(columns.x(*index) + columns.width / 2.0)} y={y.clone()}
                text-anchor="middle">{ format!("r{revision}") }</text>
        }
    });
    html! {
        <g class="axis">
            if rows.bands {
                { for view.terms.iter().map(|term| band(term, columns, width)) }
            }
            { indexes(view, columns, rows, words) }
            if rows.revisions {
                <text class="axis-name" x={number(NAME_X)} y={y.clone()}
                    data-explains={FieldTerm::Revision.name()}>
                    { words.log.revision }
                </text>
                { for revisions }
            }
        </g>
    }
}
