//! The legend sections that name the marks in the Raft log and the store diagram.

use yew::prelude::*;

use super::legend::{render_glossary_entry, render_legend_entry};
use crate::i18n::ClusterStrings as _;
use ui_base::{
    drawing::{
        geometry::Point,
        glossary::FieldTerm,
        svg::{self, centered_rect},
    },
    i18n::Strings,
};

/// Renders a sample Raft log entry. `term` is `"odd"` or `"even"`.
fn render_log_entry_glyph(term: &'static str, state: &'static str, followed: bool) -> Html {
    let corner_radius = if term == "odd" { "5" } else { "1.5" };
    html! {
        <g class="entry" data-term={term} data-state={state} data-followed={followed.to_string()}>
            <rect x="-8" y="-7" width="16" height="14" rx={corner_radius} />
            if state == "conflict" {
                <path class="strike" d="M-7 6L7-6" />
            }
        </g>
    }
}

/// Renders the legend section for the Raft log.
fn render_log_section(strings: &'static Strings) -> Html {
    let strings = strings.log();
    html! {
        <section>
            <h3>{ strings.legend }</h3>
            <ul>
                { render_legend_entry(render_log_entry_glyph("even", "committed", false), strings.even_term) }
                { render_legend_entry(render_log_entry_glyph("odd", "committed", false), strings.odd_term) }
                { render_legend_entry(render_log_entry_glyph("even", "appended", false), strings.is_appended) }
                { render_legend_entry(render_log_entry_glyph("even", "missing", false), strings.is_missing) }
                { render_legend_entry(render_log_entry_glyph("even", "conflict", false), strings.is_conflict) }
                { render_legend_entry(render_log_entry_glyph("even", "committed", true), strings.followed) }
                { render_glossary_entry(html! { <><path class="commit" d="M4 8V-7" />
                    <path class="commit-flag" d="M4-8h-7l7 7z" /></> },
                    FieldTerm::Committed, strings.commit) }
                { render_glossary_entry(html! { <path class="applied" d="M-8 0H8" /> },
                    FieldTerm::Applied, strings.applied) }
                { render_glossary_entry(html! { <path class="match" d="M0-4l4.5 8h-9z" /> },
                    FieldTerm::Match, "Match") }
                { render_glossary_entry(html! { <path class="next" d="M-4-4.5l8 4.5-8 4.5z" /> },
                    FieldTerm::Next, "Next") }
                { render_legend_entry(html! { <g class="fold"><rect x="-8" y="-6" width="16" height="12"
                    rx="3" /></g> }, strings.collapsed) }
            </ul>
        </section>
    }
}

/// Renders the legend section for the store diagram.
fn render_store_section(strings: &'static Strings) -> Html {
    let strings = strings.store_legend();
    let (origin, area) = (Point::new(0.0, 0.0), centered_rect(-9.0, 9.0, 0.0, 12.0));
    let value = |class| {
        let parts = vec![
            svg::rect("store-span", area, 3.0),
            svg::circle("store-dot", origin.translated(-4.0, 0.0), 2.5),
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
        svg::rect("store-fill", centered_rect(-9.0, 3.0, 0.0, 12.0), 3.0),
    ];
    html! {
        <section>
            <h3>{ strings.legend }</h3>
            <ul>
                { render_legend_entry(value("tint-blue store-value current"), strings.is_current) }
                { render_legend_entry(value("tint-blue store-value old"), strings.is_earlier) }
                { render_glossary_entry(svg::group("store-tombstone", tombstone), FieldTerm::Tombstone, strings.is_tombstone) }
                { render_glossary_entry(hatching, FieldTerm::Compaction, strings.compacted) }
                { render_glossary_entry(svg::group("", lease), FieldTerm::Lease, strings.leases) }
            </ul>
        </section>
    }
}

pub fn render_log_and_store_legend(strings: &'static Strings) -> Html {
    html! { <>{ render_log_section(strings) }{ render_store_section(strings) }</> }
}
