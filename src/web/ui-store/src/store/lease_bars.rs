//! Draws the part of the store diagram to the right of the *now* line: each lease as a bar,
//! connected to its keys. The `motion` module sets each bar's length and label.

use yew::prelude::*;

use super::{
    StoreDiagram,
    layout::{LeaseScale, latest_expiry},
};
use crate::i18n::store::Store as Words;
use playground_logic::Subject;
use session::{
    model::{LeaseModel, Renewal, Row},
    view::Ending,
};
use ui_base::drawing::{
    geometry::{Point, svg_number, text::sans_width},
    svg::{self, centered_rect},
};
use units::Micros;

pub(super) const LABEL_FONT: f64 = 12.5;
const RENEWING_SHAPE: &str = "m3.4 -2a4 4 0 1 0 .6 2.6m-.3 -5.4v3.2h-3.2";
const STALLED_SHAPE: &str = "m0 -4v4.5m0 3v.5";

/// Returns the `data-renewal` of a lease.
pub(super) const fn renewal_name(renewal: Renewal) -> Option<&'static str> {
    match renewal {
        Renewal::Active => Some("active"),
        Renewal::Stalled => Some("stalled"),
        _ => None,
    }
}

/// Renders a circular arrow for a lease that a client renews, or an exclamation mark if it fails to.
pub(super) fn render_renewal_mark(lease: &LeaseModel, at: Point, strings: &Words) -> Option<Html> {
    let (shape, title) = match lease.renewal {
        Renewal::Active => (RENEWING_SHAPE, (strings.labels.renewing)(&lease.letter)),
        Renewal::Stalled => (STALLED_SHAPE, (strings.renewal_stalled)(&lease.letter)),
        _ => return None,
    };
    let path = svg::path("", format!("M{}{shape}", at.to_svg_coords()));
    Some(svg::group(
        "store-renewal",
        vec![
            html! { <title>{ title }</title> },
            svg::circle("", at, 8.0),
            path,
        ],
    ))
}

impl StoreDiagram<'_> {
    pub(super) fn render_lease_area(&self, scale: LeaseScale, height: f64) -> Html {
        let area = centered_rect(self.layout.now_x, self.layout.size.w, height / 2.0, height);
        let line = |time| {
            svg::vertical_line(
                "store-grid",
                scale.left + scale.bar_length(time),
                0.0,
                height,
            )
        };
        let mut parts = vec![svg::rect("store-future-ground", area, 0.0)];
        parts.extend(scale.ticks().into_iter().map(line));
        svg::group("store-future", parts)
    }

    pub(super) fn render_lease_bars(&self, scale: LeaseScale) -> Html {
        let bars = || self.view.leases.iter().zip(&self.layout.leases);
        html! {
            <g class="store-leases">
                <g>{ for bars().map(|(lease, y)| self.render_lease_bar(lease, scale, *y)) }</g>
                { self.render_expired_lease(scale).unwrap_or_default() }
            </g>
        }
    }

    pub(super) fn bar_height(&self) -> f64 {
        let max_height = if self.layout.is_narrow { 20.0 } else { 30.0 };
        (self.layout.lane_height * 0.62).clamp(18.0, max_height)
    }

    /// Returns whether the labels of the lease bars are drawn above the bars. In a narrow
    /// diagram the bars are too short to hold a label, so the gaps above them are used if every bar
    /// has one. Otherwise it would be unclear which bar a label belongs to.
    pub(super) fn has_labels_above(&self) -> bool {
        let (layout, needed) = (self.layout, self.bar_height() + 20.0);
        let expired = self.expired_lease().map(|(y, ..)| y);
        let has_gap = |y: &f64| {
            let is_free = |other: &f64| other >= y || y - other >= needed;
            *y >= needed - 10.0 && layout.leases.iter().chain(&expired).all(is_free)
        };
        layout.has_names_above
            || layout.pitch >= 68.0
            || (layout.is_narrow && layout.leases.iter().all(has_gap))
    }

    /// Renders curves that connect keys to the start of a lease's bar at `to`. `is_tied` selects
    /// the rows of the keys to connect.
    fn render_key_connectors(
        &self,
        class: &'static str,
        to: Point,
        is_tied: &dyn Fn(&Row) -> bool,
    ) -> Html {
        let rows = self.view.rows.iter().zip(&self.layout.rows);
        let tie = |(_, y): (&Row, &f64)| {
            let from = Point::new(self.layout.now_x, *y);
            let bend = from.x.midpoint(to.x);
            let [a, b] = [from.y, to.y].map(|y| Point::new(bend, y).to_svg_coords());
            [
                svg::path(
                    class,
                    format!("M{}C{a} {b} {}", from.to_svg_coords(), to.to_svg_coords()),
                ),
                svg::circle("store-knot", from, 3.5),
            ]
        };
        svg::group(
            "store-ties",
            rows.filter(|(row, _)| is_tied(row)).flat_map(tie).collect(),
        )
    }

    fn render_lease_bar(&self, lease: &LeaseModel, scale: LeaseScale, y: f64) -> Html {
        let (height, start) = (self.bar_height(), Point::new(scale.left, y));
        let area = |time: Micros| {
            centered_rect(scale.left, scale.left + scale.bar_length(time), y, height)
        };
        let label = match self.has_labels_above() {
            true => start.translated(0.0, -height / 2.0 - 10.0),
            false => start,
        };
        let top = label.y.min(y - height / 2.0);
        let mut parts = vec![
            html! { <title>{ (self.strings.lease_title)(&lease.letter, &lease.id.to_string()) }</title> },
            self.render_key_connectors("store-tie", start, &|row| row.lease == Some(lease.id)),
            html! {
                <g class="store-bar" data-testid={(!self.is_previewed_lease(lease.id)).then(|| format!("lease-{}", lease.id))}>
                    // The bar may be a sliver, so the whole scale responds to a press, up to the label.
                    <rect x={svg_number(scale.left)} y={svg_number(top)} width={svg_number(scale.width)}
                        height={svg_number(y + height / 2.0 - top)} fill="none" pointer-events="all" />
                    { svg::rect("store-track", area(lease.ttl), 5.0) }
                    { svg::rect("store-fill", area(Micros::ZERO), 5.0) }
                    { svg::text("store-left", label, LABEL_FONT, lease.letter.clone()) }
                </g>
            },
        ];
        let mark_at = start.translated(if self.layout.is_narrow { -8.0 } else { -11.0 }, 0.0);
        parts.extend(render_renewal_mark(lease, mark_at, self.strings));
        if lease.ttl > scale.span {
            let tip = Point::new(scale.left + scale.width + 3.0, y - 6.0);
            parts.push(svg::path(
                "store-overflow",
                format!("M{}l6 6l-6 6", tip.to_svg_coords()),
            ));
        }
        if lease.key_count == 0 {
            let at = Point::new(self.layout.now_x - 10.0, y);
            parts.push(svg::text(
                "store-note end",
                at,
                12.0,
                self.strings.no_attached_keys,
            ));
        }
        let is_selected = self.selected == Some(&Subject::Lease(lease.id));
        let class = classes!(
            "store-lease",
            is_selected.then_some("selected"),
            self.will_have_ended(lease.id).then_some("doomed"),
            self.is_previewed_lease(lease.id).then_some("previewed")
        );
        html! {
            <g key={lease.id.0} {class} data-lease={lease.id.0.to_string()} data-renewal={renewal_name(lease.renewal)}>
                { for parts }
            </g>
        }
    }

    /// Returns the y coordinate and the letter of the lease that just expired, and a test for the rows
    /// of its keys. Returns `None` if none of those keys has a row.
    fn expired_lease(&self) -> Option<(f64, &str, impl Fn(&Row) -> bool)> {
        let (revision, letter) =
            latest_expiry(self.view).filter(|_| self.activity.has_recent_expiry)?;
        let ended = move |row: &Row| {
            let last = row.values.last();
            last.is_some_and(|value| value.end == Some((revision, Ending::Expired)))
        };
        let first = self.view.rows.iter().position(ended)?;
        let adjacent = self.view.rows[first..]
            .iter()
            .take_while(|row| ended(row))
            .count();
        let y = self.layout.rows[first].midpoint(self.layout.rows[first + adjacent - 1]);
        Some((y, letter, ended))
    }

    /// Renders an empty outline for the lease that just expired. It stays for a few seconds.
    fn render_expired_lease(&self, scale: LeaseScale) -> Option<Html> {
        let (y, letter, ended) = self.expired_lease()?;
        let label = Some((self.strings.lease_expired)(letter))
            .filter(|label| sans_width(label, LABEL_FONT) + 16.0 < scale.width)
            .unwrap_or_else(|| format!("{letter} {}", self.strings.expired));
        let area = centered_rect(
            scale.left,
            scale.left + scale.width + 4.0,
            y,
            self.bar_height() + 4.0,
        );
        let center = Point::new(area.x + area.w / 2.0, y);
        let parts = vec![
            self.render_key_connectors("store-tie ended", Point::new(scale.left, y), &ended),
            svg::rect("store-track ended", area, 5.0),
            svg::text("store-ended middle", center, 12.0, label),
        ];
        Some(svg::group("store-expired", parts))
    }
}
