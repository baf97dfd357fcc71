//! Measures the list of clients at the left of the cluster picture, so that wires can start at its rows
//! without reading the page's layout.

use yew::prelude::*;

use ui_base::drawing::{
    geometry::{Point, Size},
    popover::set_pixel_styles,
};

/// The space between the list and the picture's edge.
const INSET: f64 = 6.0;
/// The height of the line that counts the rows that are out of view.
const COUNT_HEIGHT: f64 = 18.0;
/// The height that a lesson's title takes above the rows, in a picture of at least `TITLED_HEIGHT`.
const TITLE_HEIGHT: f64 = 30.0;
const TITLED_HEIGHT: f64 = 230.0;
/// The height of the list's own title in the playground, in a picture of at least `HEADED_HEIGHT`.
const HEADING_HEIGHT: f64 = 24.0;
const HEADED_HEIGHT: f64 = 180.0;
/// The room for a row that says only "you".
const LONE_WIDTH: f64 = 46.0;
/// From this width on, a row has room for a job's name and its buttons on one line.
const ONE_LINE_WIDTH: f64 = 250.0;

/// What the list has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rows {
    /// The user alone, in a lesson that names no other client.
    Lone,
    Names,
    /// The playground's rows.
    WithButtons,
}

/// All lengths are in the picture's units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct ClientList {
    /// The x coordinate of the rows' right edge.
    pub right: f64,
    top: f64,
    /// The distance between two rows.
    pitch: f64,
    /// The number of rows in view.
    pub visible: usize,
    /// How far the user has scrolled.
    scrolled: f64,
    pub has_two_lines: bool,
    pub rows: Rows,
}

impl ClientList {
    /// The width and the rows' height do not depend on `count`, so a new client moves nothing.
    pub(super) fn new(size: Size, rows: Rows, is_touch: bool, count: usize) -> Self {
        let (right, one_line_width) = match rows {
            Rows::WithButtons => (
                (size.w * 0.32).clamp(176.0, 320.0).min(size.w * 0.48),
                ONE_LINE_WIDTH,
            ),
            Rows::Names => ((size.w * 0.22).clamp(84.0, 200.0), 180.0),
            Rows::Lone => (LONE_WIDTH, 0.0),
        };
        let has_two_lines = right < one_line_width;
        let pitch = if has_two_lines || is_touch {
            36.0
        } else {
            28.0
        };
        let top = match rows {
            Rows::WithButtons if size.h >= HEADED_HEIGHT && !has_two_lines => HEADING_HEIGHT,
            Rows::Lone | Rows::Names if size.h >= TITLED_HEIGHT => TITLE_HEIGHT,
            _ => 2.0,
        };
        let fitting = |height: f64| ((height / pitch) as usize).max(1);
        let visible = match count <= fitting(size.h - top) {
            true => count,
            false => fitting(size.h - top - COUNT_HEIGHT),
        };
        Self {
            right,
            top,
            pitch,
            visible,
            scrolled: 0.0,
            has_two_lines,
            rows,
        }
    }

    pub(super) fn has_heading(&self) -> bool {
        self.rows == Rows::WithButtons && self.top >= HEADING_HEIGHT
    }

    pub(super) fn scrolled_by(self, distance: f64, count: usize) -> Self {
        let scrolled = distance.min((count - self.visible) as f64 * self.pitch);
        Self { scrolled, ..self }
    }

    /// Returns the middle of a row's right edge, unless that is out of view.
    pub(super) fn anchor(&self, row: usize) -> Option<Point> {
        let y = (row as f64 + 0.5) * self.pitch - self.scrolled;
        let is_in_view = (0.0..=self.visible as f64 * self.pitch).contains(&y);
        is_in_view.then(|| Point::new(self.right, self.top + y))
    }
}

/// Gives the list's element its measures. `scale` is the pixels per unit. The Content-Security-Policy
/// forbids a `style` attribute in the markup.
#[hook]
pub(super) fn use_list_style(list: ClientList, scale: f64) -> NodeRef {
    let (node, font) = (use_node_ref(), if list.has_two_lines { 12.0 } else { 12.5 });
    let lengths = [
        ("left", INSET),
        ("--top", list.top),
        ("--width", list.right - INSET),
        ("font-size", font),
        ("--pitch", list.pitch),
        ("--height", list.pitch * list.visible as f64),
    ];
    let pixels = lengths.map(|(name, length)| (name, length * scale));
    use_effect_with((node.clone(), pixels), |(node, pixels)| {
        if let Some(element) = node.cast() {
            set_pixel_styles(&element, pixels);
        }
    });
    node
}
