//! Draws what lies behind the lanes: grid lines, compacted history, the ties between changes of one
//! revision, and the placeholder of an empty store.

use yew::prelude::*;

use super::{Picture, layout::COMPACTED_WIDTH};
use crate::{
    geometry::{Point, number, text::sans},
    svg::{self, band},
};
use session::view::{Ending, StoreRow};

/// How a revision ended the row's value, if it deleted it.
fn deletion_in(row: &StoreRow, revision: u64) -> Option<Ending> {
    let mut ends = row.values.iter().filter_map(|value| value.end);
    let (_, ending) = ends.find(|(end, _)| *end == revision)?;
    (ending != Ending::Overwritten).then_some(ending)
}

impl Picture<'_> {
    pub(super) fn backdrop(&self) -> Html {
        let (layout, height) = (self.layout, self.layout.size.h);
        let line = |class, revision| svg::vertical(class, layout.x(revision), 0.0, height);
        let numbered = self.numbered_revisions().into_iter();
        let mut parts: Vec<Html> = numbered
            .map(|revision| line("store-grid", revision))
            .collect();
        let (first, last) = self.view.window;
        let followed = self
            .followed_revision()
            .filter(|at| (first..=last).contains(at));
        parts.extend(followed.map(|revision| line("store-followed", revision)));
        if layout.shows_compaction {
            parts.push(self.compacted_band());
        }
        svg::group("store-backdrop", parts)
    }

    fn compacted_band(&self) -> Html {
        let (left, height) = (self.layout.history_left, self.layout.size.h);
        let (right, width) = (left + COMPACTED_WIDTH, number(COMPACTED_WIDTH));
        let stroke = |count: u32| {
            let start = Point::new(left, f64::from(count) * 8.0);
            format!("M{}l{width} -{width}", start.words())
        };
        let hatching = (0..(height / 8.0) as u32 + 4).map(stroke).collect();
        // Rows may scroll, so the label stays near the top.
        let (center, label) = (
            Point::new(
                left.midpoint(right),
                (height / 2.0).min(2.0 * self.layout.pitch),
            ),
            self.words.compacted,
        );
        html! {
            <g>
                { svg::path("store-hatching", hatching) }
                { svg::rect("store-paper", band(left + 4.0, right - 4.0, center.y, sans(label, 12.0) + 12.0), 4.0) }
                { svg::vertical("store-horizon", right, 0.0, height) }
                <g transform={format!("rotate(-90 {})", center.words())}>
                    { svg::text("store-note middle", center, 12.0, label) }
                </g>
            </g>
        }
    }

    /// Joins the changes of each revision that changed several keys: a thin line through all of
    /// them, and a capsule around each run of adjacent deletions.
    pub(super) fn shared_revisions(&self) -> Html {
        let (layout, rows) = (self.layout, &self.view.rows);
        let mut changed = vec![Vec::new(); (self.view.window.1 - self.view.window.0 + 1) as usize];
        for (index, row) in rows.iter().enumerate() {
            for change in row.changes() {
                let column = change.main.checked_sub(self.view.window.0);
                if let Some(column) = column.and_then(|column| changed.get_mut(column as usize)) {
                    column.push(index);
                }
            }
        }
        let joined = |(revision, changed): (u64, Vec<usize>)| {
            let [top, .., bottom] = changed[..] else {
                return None;
            };
            let (x, reach) = (layout.x(revision), self.deletion_radius() + 3.0);
            let ending = |index: usize| deletion_in(&rows[index], revision);
            let is_adjacent = |one: &usize, next: &usize| {
                one + 1 == *next && ending(*one).is_some() && ending(*next).is_some()
            };
            let capsules = changed.chunk_by(is_adjacent).filter_map(|run| {
                let [top, .., bottom] = *run else {
                    return None;
                };
                let (top, bottom) = (layout.rows[top], layout.rows[bottom]);
                let area = band(
                    x - reach,
                    x + reach,
                    top.midpoint(bottom),
                    bottom - top + 2.0 * reach,
                );
                Some(svg::rect("store-capsule", area, reach))
            });
            let expiry = (ending(top) == Some(Ending::Expired)).then_some("expiry");
            Some(html! {
                <g key={revision} class={classes!("store-together", expiry, self.fresh(revision))}>
                    { svg::vertical("store-joint", x, layout.rows[top], layout.rows[bottom]) }
                    { for capsules }
                </g>
            })
        };
        let revisions = (self.view.window.0..).zip(changed);
        svg::group("store-shared", revisions.filter_map(joined).collect())
    }

    /// Stands in for the first lane.
    pub(super) fn placeholder(&self) -> Html {
        let (layout, y) = (self.layout, self.layout.size.h / 2.0);
        let label = if self.is_filtered {
            self.words.no_match
        } else {
            self.words.no_keys
        };
        let font = if layout.size.w < 640.0 { 15.0 } else { 20.0 };
        let right = layout.size.w - layout.margin;
        let dot = layout
            .x(self.view.window.1 + 1)
            .min(right - sans(label, font) - 28.0);
        let dot = Point::new(dot.max(layout.margin + 16.0), y);
        svg::group(
            "store-placeholder",
            vec![
                svg::rect("store-span", band(dot.x - 16.0, right, y, font * 3.4), 12.0),
                svg::circle("store-dot", dot, 5.0),
                svg::text("store-invitation", dot.moved(16.0, 0.0), font, label),
            ],
        )
    }
}
