//! The settings and callouts that a lesson step adds to the store diagram. A callout is a label
//! that points at a key's row.

use bytes::Bytes;
use yew::prelude::*;

use super::{StoreDiagram, layout::MARGIN};
use lesson::{Highlight, Target, Text};
use session::view::KeyVersion;
use ui_base::drawing::{
    geometry::{Point, Rect, labels::Placer, text::sans_width},
    svg::{self, centered_rect},
};

const FONT_SIZE: f64 = 14.0;
const LABEL_HEIGHT: f64 = 20.0;
/// The distances from a row to the middle of its callout, the preferred one first.
const DROPS: [f64; 5] = [20.0, 18.0, 16.0, 14.0, 12.0];

/// The settings with which a lesson step presents the store diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonPresentation {
    /// The labels to draw. The first label's key is also the default key in the `etcdctl get --rev`
    /// command that is shown while reading at a past revision.
    pub callouts: Vec<Callout>,
    /// Whether to show the handle that the user drags to read at an earlier revision. It is hidden
    /// until the lesson introduces it.
    pub has_handle: bool,
    /// The past revision that the diagram reads at when the lesson step begins. The user can still
    /// pick another.
    pub read_revision: Option<u64>,
    /// Identifies the lesson step. When the step changes, the revision being read and the selection
    /// are reset.
    pub step: usize,
    /// The targets to frame.
    pub highlighted: Vec<Target>,
    /// Only keys with this prefix are shown.
    pub filter: String,
    /// Whether deleted keys, expired leases and stopped watches are left out, because the diagram is small.
    pub omits_ended: bool,
    pub compared: Option<super::ComparedStore>,
}

impl LessonPresentation {
    /// Builds the callout labels and the initial revision to read at from a lesson step's
    /// highlights. `text` translates a label.
    pub fn from_highlights(highlights: &[Highlight], text: &dyn Fn(&Text) -> String) -> Self {
        let callout = |highlight: &Highlight| {
            let (key, anchor) = CalloutAnchor::from_target(&highlight.target)?;
            Some(Callout {
                key: key.to_owned().into(),
                anchor,
                text: text(&highlight.label),
            })
        };
        let read = |highlight: &Highlight| match highlight.target {
            Target::Read(revision) => Some(revision),
            _ => None,
        };
        Self {
            callouts: highlights.iter().filter_map(callout).collect(),
            read_revision: highlights.iter().find_map(read),
            ..Self::default()
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Callout {
    pub key: Bytes,
    pub anchor: CalloutAnchor,
    pub text: String,
}

/// The part of a key's row that a lesson's callout label points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CalloutAnchor {
    Name,
    NewestValue,
    OldestValue,
    Deletion,
}

impl CalloutAnchor {
    /// Returns the key that a lesson target refers to and which part of the key's row it means.
    /// Returns `None` if the target is not part of a key's row.
    pub(super) fn from_target(target: &Target) -> Option<(&str, Self)> {
        match target {
            Target::Key(key) => Some((key, Self::Name)),
            Target::Value(key) => Some((key, Self::NewestValue)),
            Target::OldValue(key) => Some((key, Self::OldestValue)),
            Target::Deletion(key) => Some((key, Self::Deletion)),
            _ => None,
        }
    }
}

impl StoreDiagram<'_> {
    /// Renders the lesson's callout labels. A label is skipped if its target isn't drawn, or if it
    /// doesn't fit in the space below its key's row.
    pub(super) fn render_callouts(&self, callouts: &[Callout]) -> Html {
        let layout = self.layout;
        let leases = layout.leases.iter().zip(&self.view.leases);
        let keyless = leases
            .filter(|(_, lease)| lease.key_count == 0)
            .map(|(y, _)| y);
        let name_height = if layout.has_names_above { 16.0 } else { 0.0 };
        let band = |y: &f64| {
            centered_rect(
                0.0,
                layout.size.w,
                y - name_height / 2.0,
                layout.lane_height + name_height,
            )
        };
        let mut placer = Placer {
            bounds: Rect::new(Point::default(), layout.size),
            labels: layout
                .rows
                .iter()
                .chain(&layout.watches)
                .chain(keyless)
                .map(band)
                .collect(),
            ..Placer::default()
        };
        let drawn = callouts
            .iter()
            .filter(|callout| !callout.text.is_empty())
            .filter_map(|callout| self.render_callout(callout, &mut placer));
        svg::group("store-callouts", drawn.collect())
    }

    fn render_callout(&self, callout: &Callout, placer: &mut Placer) -> Option<Html> {
        let (layout, rows) = (self.layout, &self.view.rows);
        let index = rows.iter().position(|row| row.key == callout.key)?;
        let values = &rows[index].values;
        let x = match callout.anchor {
            CalloutAnchor::Name if layout.is_narrow => return None,
            CalloutAnchor::Name => MARGIN + 8.0,
            CalloutAnchor::NewestValue => layout.revision_x(values.last()?.mod_revision),
            CalloutAnchor::OldestValue => layout.revision_x(values.first()?.mod_revision),
            CalloutAnchor::Deletion => {
                layout.revision_x(values.iter().rev().find_map(KeyVersion::deletion)?.main)
            }
        };
        let top = layout.rows[index] + layout.lane_height / 2.0 + 3.0;
        let (left, width) = (x + 18.0, sans_width(&callout.text, FONT_SIZE));
        let area = placer
            .place(DROPS.map(|drop| centered_rect(left, left + width, top + drop, LABEL_HEIGHT)))?;
        let at = Point::new(left, area.center().y);
        let [start, corner, end] = [
            Point::new(x, top),
            Point::new(x, at.y),
            at.translated(-6.0, 0.0),
        ]
        .map(Point::to_svg_coords);
        Some(svg::group(
            "store-callout",
            vec![
                svg::path("store-arrow", format!("M{start}Q{corner} {end}")),
                svg::text("", at, FONT_SIZE, callout.text.clone()),
            ],
        ))
    }
}
