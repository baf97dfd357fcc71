//! The legend section that names the marks in the store diagram.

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

/// Renders the legend section for the store diagram.
pub(super) fn render_store_section(strings: &'static Strings) -> Html {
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
