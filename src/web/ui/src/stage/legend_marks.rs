//! The part of the legend for log and revisions: every mark of theirs, with its name.

use yew::prelude::*;

use super::legend::{entry, term_entry};
use crate::{
    geometry::Point,
    i18n::Words,
    svg::{self, band},
    terms::FieldTerm,
};

/// An entry of the log.
fn cell(term: &'static str, state: &'static str, followed: bool) -> Html {
    let round = if term == "odd" { "5" } else { "1.5" };
    html! {
        <g class="entry" data-term={term} data-state={state} data-followed={followed.to_string()}>
            <rect x="-8" y="-7" width="16" height="14" rx={round} />
            if state == "conflict" {
                <path class="strike" d="M-7 6L7-6" />
            }
        </g>
    }
}

/// The log's marks.
fn log(words: &'static Words) -> Html {
    let words = &words.log;
    html! {
        <section>
            <h3>{ words.legend }</h3>
            <ul>
                { entry(cell("even", "committed", false), words.even_term) }
                { entry(cell("odd", "committed", false), words.odd_term) }
                { entry(cell("even", "appended", false), words.is_appended) }
                { entry(cell("even", "missing", false), words.is_missing) }
                { entry(cell("even", "conflict", false), words.is_conflict) }
                { entry(cell("even", "committed", true), words.followed) }
                { term_entry(html! { <><path class="commit" d="M4 8V-7" />
                    <path class="commit-flag" d="M4-8h-7l7 7z" /></> },
                    FieldTerm::Committed, words.commit) }
                { term_entry(html! { <path class="applied" d="M-8 0H8" /> },
                    FieldTerm::Applied, words.applied) }
                { term_entry(html! { <path class="match" d="M0-4l4.5 8h-9z" /> },
                    FieldTerm::Match, "Match") }
                { term_entry(html! { <path class="next" d="M-4-4.5l8 4.5-8 4.5z" /> },
                    FieldTerm::Next, "Next") }
                { entry(html! { <g class="fold"><rect x="-8" y="-6" width="16" height="12"
                    rx="3" /></g> }, words.folded) }
            </ul>
        </section>
    }
}

/// The marks of the store picture.
fn revisions(words: &'static Words) -> Html {
    let (store, words) = (&words.store, &words.revisions);
    let (origin, area) = (Point::new(0.0, 0.0), band(-9.0, 9.0, 0.0, 12.0));
    let value = |class| {
        let parts = vec![
            svg::rect("store-span", area, 3.0),
            svg::circle("store-dot", origin.moved(-4.0, 0.0), 2.5),
        ];
        svg::group(class, parts)
    };
    let tombstone = vec![
        svg::circle("", origin, 7.0),
        svg::cross("store-cross", origin, 2.6),
    ];
    let hatching = svg::path("store-hatching", "M-7 0l7-7M-7 7L7-7M0 7l7-7".to_owned());
    let lease = vec![
        svg::rect("store-track", area, 3.0),
        svg::rect("store-fill", band(-9.0, 3.0, 0.0, 12.0), 3.0),
    ];
    html! {
        <section>
            <h3>{ words.legend }</h3>
            <ul>
                { entry(value("tint-blue store-value current"), words.is_current) }
                { entry(value("tint-blue store-value old"), words.is_earlier) }
                { term_entry(svg::group("store-tombstone", tombstone), FieldTerm::Tombstone, words.is_tombstone) }
                { term_entry(hatching, FieldTerm::Compaction, words.compacted) }
                { term_entry(svg::group("", lease), FieldTerm::Lease, store.leases) }
            </ul>
        </section>
    }
}

pub fn legend_marks(words: &'static Words) -> Html {
    html! { <>{ log(words) }{ revisions(words) }</> }
}
