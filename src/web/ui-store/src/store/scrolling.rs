//! Keeps the store diagram's most relevant row in view, and counts the rows below the visible ones.

use web_sys::Element;
use yew::prelude::*;

use super::StoreDiagram;
use crate::i18n::store::Store as Words;
use ui_base::drawing::{
    geometry::Size,
    icon::{Glyph, icon},
};

/// Scrolls the diagram's most relevant row into view when that row, the selection or the layout
/// changes. Lower highlights and an active watch are included if there is room. Returns the number
/// of rows below the visible ones, and the scroll handler that keeps it current.
#[hook]
pub(super) fn use_scrolling(
    diagram: &StoreDiagram<'_>,
    body: &NodeRef,
    zoom: f64,
    visible: Size,
) -> (usize, Callback<Event>) {
    let (center, body) = (
        diagram.most_relevant_row_y().map(|y| y * zoom),
        body.clone(),
    );
    let half_height = diagram.layout.pitch * zoom / 2.0 + 4.0;
    let (selected, revision) = (diagram.selected.cloned(), diagram.view.revision);
    let is_selected = selected.is_some();
    let must_reveal = is_selected || !diagram.highlight_areas().is_empty();
    let highlights = diagram
        .highlight_areas()
        .into_iter()
        .map(|area| area.y + area.h);
    let bottoms = highlights.chain(diagram.active_watch_bottom());
    let bottom = bottoms.filter(|_| !is_selected).fold(0.0, f64::max) * zoom;

    let rows_below = use_state_eq(|| 0);
    let count = {
        let (layout, body, rows_below) = (diagram.layout, body.clone(), rows_below.setter());
        let keyless = layout
            .leases
            .iter()
            .zip(&diagram.view.leases)
            .filter(|(_, lease)| lease.key_count == 0);
        let centers: Vec<f64> = layout
            .rows
            .iter()
            .chain(&layout.watches)
            .chain(keyless.map(|(y, _)| y))
            .copied()
            .collect();
        Callback::from(move |()| {
            let top = body
                .cast::<Element>()
                .map_or(0.0, |body| f64::from(body.scroll_top()) / zoom);
            rows_below.set(centers.iter().filter(|y| **y > top + visible.h).count());
        })
    };
    let on_scroll = count.reform(drop);
    use_effect_with(
        (
            center,
            bottom,
            selected.ok_or(revision),
            visible,
            diagram.layout.size,
        ),
        move |_| {
            // Don't scroll under the pointer just because a write arrived.
            if let Some((body, center)) = body.cast::<Element>().zip(center)
                && (must_reveal || !body.matches(":hover").unwrap_or(false))
            {
                let lowest = (center + half_height).max(bottom) as i32 - body.client_height();
                body.set_scroll_top(
                    body.scroll_top()
                        .max(lowest)
                        .min((center - half_height) as i32),
                );
            }
            count.emit(());
        },
    );
    (*rows_below, on_scroll)
}

/// Renders the button that scrolls down by a page.
pub(super) fn render_more_button(rows_below: usize, body: &NodeRef, strings: &Words) -> Html {
    let body = body.clone();
    let onclick = move |_| {
        if let Some(body) = body.cast::<Element>() {
            body.set_scroll_top(body.scroll_top() + body.client_height() * 4 / 5);
        }
    };
    html! { <button type="button" class="button button--quiet button--small store-page" data-act="more-rows" {onclick}>{ (strings.more_rows)(rows_below) }{ icon(Glyph::Down) }</button> }
}
