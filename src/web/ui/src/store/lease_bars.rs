//! Draws the future side of the store picture: leases as bars that drain, tied to their keys.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{
    Picture, labels,
    layout::{LeaseScale, latest_expiry},
};
use crate::{
    browser,
    geometry::{Point, number, text::sans},
    i18n::store::Store as Words,
    svg::{self, band},
};
use session::view::{Ending, LeaseBar, StoreRow};
use units::Micros;

/// From this lane height on, a bar has room for its label above it.
const LABEL_ABOVE_FROM: f64 = 34.0;

impl Picture<'_> {
    pub(super) fn lease_area(&self, scale: LeaseScale, height: f64) -> Html {
        let area = band(self.layout.now_x, self.layout.size.w, height / 2.0, height);
        let lines = [0.0, 0.5, 1.0].map(|share| {
            svg::vertical("store-grid", scale.left + share * scale.width, 0.0, height)
        });
        svg::group(
            "store-future",
            [svg::rect("store-future-ground", area, 0.0)]
                .into_iter()
                .chain(lines)
                .collect(),
        )
    }

    pub(super) fn lease_bars(&self, scale: LeaseScale) -> Html {
        let bars = self.view.leases.iter().zip(&self.layout.leases);
        let mut parts: Vec<Html> = bars.map(|(lease, y)| self.bar(lease, scale, *y)).collect();
        parts.extend(self.expired_bar(scale));
        svg::group("store-leases", parts)
    }

    fn bar_height(&self) -> f64 {
        (self.layout.lane_height * 0.5).clamp(18.0, 30.0)
    }

    /// Curves from the end of each matching lane to the start of a bar.
    fn ties(
        &self,
        class: &'static str,
        to: Point,
        is_tied: &dyn Fn(&StoreRow) -> bool,
    ) -> Vec<Html> {
        let rows = self.view.rows.iter().zip(&self.layout.rows);
        let tie = |(_, y): (&StoreRow, &f64)| {
            let from = Point::new(self.layout.now_x, *y);
            let bend = from.x.midpoint(to.x);
            let [a, b] = [from.y, to.y].map(|y| Point::new(bend, y).words());
            [
                svg::path(class, format!("M{}C{a} {b} {}", from.words(), to.words())),
                svg::circle("store-knot", from, 3.0),
            ]
        };
        rows.filter(|(row, _)| is_tied(row)).flat_map(tie).collect()
    }

    fn bar(&self, lease: &LeaseBar, scale: LeaseScale, y: f64) -> Html {
        let (height, start) = (self.bar_height(), Point::new(scale.left, y));
        let area = |time: Micros| band(scale.left, scale.left + scale.length(time), y, height);
        let left = time_left(lease, self.now);
        let mut parts = self.ties("store-tie", start, &|row| row.lease == Some(lease.id));
        parts.extend([
            html! { <title>{ (self.words.lease_title)(&lease.letter, &lease.id.to_string()) }</title> },
            svg::rect("store-track", area(lease.ttl), 5.0),
            svg::rect("store-fill", area(left), 5.0),
        ]);
        if left > scale.span {
            let tip = Point::new(scale.left + scale.width + 3.0, y - 6.0);
            parts.push(svg::path(
                "store-overflow",
                format!("M{}l6 6l-6 6", tip.words()),
            ));
        }
        let is_above = self.layout.lane_height >= LABEL_ABOVE_FROM && !self.layout.is_narrow;
        let at = if is_above {
            start.moved(0.0, -height / 2.0 - 11.0)
        } else {
            start.moved(7.0, 0.0)
        };
        let class = if is_above {
            "store-left"
        } else {
            "store-left inside"
        };
        parts.push(svg::text(
            class,
            at,
            13.0,
            label(lease, self.now, self.words, is_above),
        ));
        svg::group("store-lease", parts)
    }

    /// An empty outline for the lease that just expired, until the next change.
    fn expired_bar(&self, scale: LeaseScale) -> Option<Html> {
        let (revision, letter) = latest_expiry(self.view)?;
        let ended = |row: &StoreRow| {
            let last = row.values.last();
            last.is_some_and(|value| value.end == Some((revision, Ending::Expired)))
        };
        let first = self.view.rows.iter().position(ended)?;
        let adjacent = self.view.rows[first..]
            .iter()
            .take_while(|row| ended(row))
            .count();
        let y = self.layout.rows[first].midpoint(self.layout.rows[first + adjacent - 1]);
        let label = (self.words.lease_expired)(letter);
        let label = if sans(&label, 13.0) < scale.width + 4.0 {
            label
        } else {
            format!("{letter} · 0")
        };
        let start = Point::new(scale.left, y);
        let mut parts = self.ties("store-tie ended", start, &ended);
        parts.extend([
            svg::rect(
                "store-track ended",
                band(scale.left, scale.left + scale.width, y, self.bar_height()),
                5.0,
            ),
            svg::text("store-ended", start.moved(8.0, 0.0), 13.0, label),
        ]);
        Some(svg::group("store-expired", parts))
    }
}

/// Without a leader nobody counts down, and the next leader restores the full TTL.
fn time_left(lease: &LeaseBar, now: Micros) -> Micros {
    lease.expires.map_or(lease.ttl, |at| at.since(now))
}

fn label(lease: &LeaseBar, now: Micros, words: &Words, is_long: bool) -> String {
    let name = if is_long {
        (words.lease)(&lease.letter)
    } else {
        lease.letter.clone()
    };
    match lease.expires {
        Some(at) => format!("{name} · {}", labels::duration(at.since(now), words.units)),
        None => format!("{name} · {}", words.no_leader),
    }
}

/// Updates the drawn bars for a frame, without rendering the picture again.
pub(super) fn drain(
    drawing: &Element,
    leases: &[LeaseBar],
    scale: LeaseScale,
    now: Micros,
    words: &Words,
) -> Option<()> {
    let groups = drawing.query_selector_all(".store-lease").ok()?;
    for (index, lease) in (0..).zip(leases) {
        let group: Element = groups.get(index)?.dyn_into().ok()?;
        let fill = group.query_selector(".store-fill").ok()??;
        browser::put_attribute(&fill, "width", &number(scale.length(time_left(lease, now))));
        let text = group.query_selector(".store-left").ok()??;
        let label = label(lease, now, words, !text.class_list().contains("inside"));
        // Yew keeps a handle on this text node, so it is changed rather than replaced.
        let node = text.first_child()?;
        if node.node_value().as_ref() != Some(&label) {
            node.set_node_value(Some(&label));
        }
    }
    Some(())
}
