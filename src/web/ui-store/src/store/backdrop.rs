//! Draws the background of the store diagram: grid lines, compacted history, the connectors between
//! changes of the same revision, and the placeholder for an empty store.

use yew::prelude::*;

use super::{
    StoreDiagram,
    layout::{COMPACTED_WIDTH, MEDIUM_PITCH, RowSize},
};
use session::{model::Row, view::Ending};
use ui_base::drawing::{
    geometry::{Point, svg_number, text::sans_width},
    svg::{self, centered_rect},
};

/// Returns how `revision` deleted the row's key, or `None` if it did not delete the key.
fn deletion_kind_at(row: &Row, revision: u64) -> Option<Ending> {
    let mut ends = row.values.iter().filter_map(|value| value.end);
    let (_, ending) = ends.find(|(end, _)| *end == revision)?;
    (ending != Ending::Overwritten).then_some(ending)
}

impl StoreDiagram<'_> {
    pub(super) fn render_backdrop(&self) -> Html {
        let (layout, height) = (self.layout, self.layout.size.h);
        let line =
            |class, revision| svg::vertical_line(class, layout.revision_x(revision), 0.0, height);
        let numbered = self.numbered_revisions().into_iter();
        let mut parts: Vec<Html> = numbered
            .map(|revision| line("store-grid", revision))
            .collect();
        if layout.shows_compaction {
            parts.push(self.render_compacted_band());
        }
        svg::group("store-backdrop", parts)
    }

    fn render_compacted_band(&self) -> Html {
        let (left, height) = (self.layout.history_left, self.layout.size.h);
        let (right, width) = (left + COMPACTED_WIDTH, svg_number(COMPACTED_WIDTH));
        let stroke = |count: u32| {
            let start = Point::new(left, f64::from(count) * 8.0);
            format!("M{}l{width} -{width}", start.to_svg_coords())
        };
        let hatching = (0..(height / 8.0) as u32 + 4).map(stroke).collect();
        // Rows may scroll, so the label stays near the top.
        let (center, label) = (
            Point::new(
                left.midpoint(right),
                (height / 2.0).min(2.0 * self.layout.pitch),
            ),
            self.strings.compacted,
        );
        html! {
            <g>
                { svg::path("store-hatching", hatching) }
                { svg::rect("store-paper", centered_rect(left + 4.0, right - 4.0, center.y, sans_width(label, 12.0) + 12.0), 4.0) }
                { svg::vertical_line("store-horizon", right, 0.0, height) }
                <g transform={format!("rotate(-90 {})", center.to_svg_coords())}>
                    { svg::text("store-note middle", center, 12.0, label) }
                </g>
            </g>
        }
    }

    /// Renders connectors for each revision that changed several keys: a thin line through all of
    /// its changes, and a rounded outline around each run of deletions in two or more adjacent
    /// rows.
    pub(super) fn render_multi_key_revisions(&self) -> Html {
        let (layout, rows) = (self.layout, &self.view.rows);
        let mut changed = vec![Vec::new(); self.view.columns.len()];
        for (index, row) in rows.iter().enumerate() {
            for change in row.changes() {
                if let Ok(column) = self.view.columns.binary_search(&change.main) {
                    changed[column].push(index);
                }
            }
        }
        let joined = |(revision, changed): (u64, Vec<usize>)| {
            let [top, .., bottom] = changed[..] else {
                return None;
            };
            let (x, radius) = (layout.revision_x(revision), self.deletion_radius() + 3.0);
            let ending = |index: usize| deletion_kind_at(&rows[index], revision);
            let is_adjacent = |current: &usize, next: &usize| {
                current + 1 == *next && ending(*current).is_some() && ending(*next).is_some()
            };
            let capsules = changed.chunk_by(is_adjacent).filter_map(|run| {
                let [top, .., bottom] = *run else {
                    return None;
                };
                let (top, bottom) = (layout.rows[top], layout.rows[bottom]);
                let area = centered_rect(
                    x - radius,
                    x + radius,
                    top.midpoint(bottom),
                    bottom - top + 2.0 * radius,
                );
                Some(svg::rect("store-capsule", area, radius))
            });
            let expiry = (ending(top) == Some(Ending::Expired)).then_some("expiry");
            Some(html! {
                <g key={revision} class={classes!("store-together", expiry, self.css_class_if_newest(revision))}>
                    { svg::vertical_line("store-joint", x, layout.rows[top], layout.rows[bottom]) }
                    { for capsules }
                </g>
            })
        };
        let revisions = self.view.columns.iter().copied().zip(changed);
        svg::group("store-shared", revisions.filter_map(joined).collect())
    }

    /// Renders a placeholder row that says that the store is empty or that no key matches the
    /// filter.
    pub(super) fn render_placeholder(&self) -> Html {
        let (layout, middle) = (self.layout, self.layout.size.h / 2.0);
        // It stands where the first key will appear.
        let y = match layout.row_size {
            RowSize::Compact | RowSize::Medium => middle.min(MEDIUM_PITCH * 0.75),
            RowSize::Large => middle,
        };
        let label = if self.is_filtered {
            self.strings.no_match
        } else {
            self.strings.no_keys
        };
        let font = if layout.size.w < 640.0 { 15.0 } else { 20.0 };
        let right = layout.size.w - layout.margin;
        let dot = layout
            .revision_x(self.view.window.1 + 1)
            .min(right - sans_width(label, font) - 28.0);
        let dot = Point::new(dot.max(layout.margin + 16.0), y);
        svg::group(
            "store-placeholder",
            vec![
                svg::rect(
                    "store-span",
                    centered_rect(dot.x - 16.0, right, y, font * 3.4),
                    12.0,
                ),
                svg::circle("store-dot", dot, 5.0),
                svg::text("store-invitation", dot.translated(16.0, 0.0), font, label),
            ],
        )
    }
}
