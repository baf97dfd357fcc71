//! Decides where each panel goes, from what is open and from the window's size.
//!
//! A panel's content is no input, so it can move nothing. The places cover the frame without overlapping, and each
//! has at least [`Place::minimum`]. In a narrow window, a screen with a guide is a column of [`Row`]s instead, which
//! scrolls as a whole. `ui_base::components::frame` draws the result.

mod arranger;
mod geometry;
mod guided;
mod lesson;
mod playground;
mod puzzle;
mod tour;

pub use geometry::{Area, Rect, Size};
pub use guided::{Activity, Guided};
pub use lesson::{ConsoleSize, GuideKind, Lesson};
pub use playground::Contents;
pub use puzzle::Board;
pub use tour::Tour;

use crate::{layout::PictureTab, targets::Splitter};

/// A screen, with what it has open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    Playground(Contents),
    Guided(Guided),
}

pub fn arrange(screen: Screen, window: Size) -> Frame {
    match screen {
        Screen::Playground(contents) => playground::arrange(contents, window),
        Screen::Guided(guided) => guided::arrange(guided, window),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Toolbar,
    Editor,
    Inspector,
    Console,
    Tabs,
    /// The picture of the selected tab.
    Picture,
    Cluster,
    TimeBar,
    /// A demonstration's caption and buttons, in place of the toolbar and the time bar.
    Player,
    /// *Why?* or *What if…*.
    Explanation,
    /// The gap between two places, which the user can drag.
    Seam(Splitter),
    /// The text and the buttons that lead through the tour, a lesson, a challenge or a puzzle.
    Guide,
    /// The console of a screen with a guide. It has no toolbar.
    Transcript,
    /// The pictures that a lesson's step names.
    Pictures,
    Store,
    /// The cluster picture of a screen with a guide. It has no fault buttons.
    Members,
    Logs,
    /// The store that a puzzle asks for.
    Goal,
    Moves,
    /// A puzzle's code, with its patches or its editor.
    Program,
}

impl Place {
    /// Returns the least size in which the panel is usable. As a tab, the cluster has the picture's.
    pub const fn minimum(self) -> Size {
        match self {
            Self::Toolbar => Size::new(300, 32),
            Self::Editor => Size::new(300, 180),
            Self::Inspector => Size::new(240, 150),
            Self::Console => Size::new(300, 112),
            Self::Tabs => Size::new(240, 32),
            Self::Picture => Size::new(240, 120),
            Self::Cluster => Size::new(440, 170),
            Self::TimeBar => Size::new(320, 44),
            Self::Player => Size::new(320, 56),
            Self::Explanation => Size::new(240, 200),
            Self::Seam(_) => Size::new(GAP, GAP),
            Self::Guide | Self::Transcript => Size::new(240, 72),
            Self::Pictures | Self::Store | Self::Logs | Self::Goal | Self::Program => {
                Size::new(240, 120)
            }
            Self::Members | Self::Moves => Size::new(200, 96),
        }
    }

    /// Returns the value of `data-place`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Toolbar => "toolbar",
            Self::Editor => "editor",
            Self::Inspector => "inspector",
            Self::Console => "console",
            Self::Tabs => "tabs",
            Self::Picture => "picture",
            Self::Cluster => "cluster",
            Self::TimeBar => "time",
            Self::Player => "player",
            Self::Explanation => "explanation",
            Self::Seam(Splitter::Console | Splitter::Editor) => "column-seam",
            Self::Seam(Splitter::Store) => "row-seam",
            Self::Guide => "guide",
            Self::Transcript => "transcript",
            Self::Pictures => "pictures",
            Self::Store => "store",
            Self::Members => "members",
            Self::Logs => "logs",
            Self::Goal => "goal",
            Self::Moves => "moves",
            Self::Program => "program",
        }
    }
}

/// The width of the gap between two panels.
pub const GAP: i32 = 8;

/// A panel that lies over the lower part of a narrow window, and can be pulled up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sheet {
    pub place: Place,
    pub is_raised: bool,
}

/// A place in a frame that scrolls. The guide is the first, but its buttons stay at the frame's bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub place: Place,
    /// A row of text has none, and is as high as its text.
    pub least_height: Option<i32>,
    /// Its share of the room that is left.
    pub growth: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// The places that are in view. The others are covered, or not open.
    pub places: Vec<(Place, Area)>,
    /// What a frame that scrolls has instead of `places`.
    pub rows: Vec<Row>,
    /// The room on each side. Without it, the panels reach the window's edges.
    pub margin: i32,
    /// The height below which the page scrolls, as it does when it is zoomed to 400%.
    pub least_height: i32,
    /// The selected tab. It is the cluster's only if `has_cluster_tab`.
    pub tab: PictureTab,
    /// Whether the cluster has no room of its own, and shares the upper picture's.
    pub has_cluster_tab: bool,
    pub sheet: Option<Sheet>,
    /// Whether the frame fills the room above an on-screen keyboard.
    pub is_above_keyboard: bool,
}

impl Frame {
    /// The most room that the header and the bottom margin take.
    const OUTER_HEIGHT: i32 = 58;

    /// Returns the frame's size in a window.
    pub fn size(&self, window: Size) -> Size {
        Size::new(
            window.width - 2 * self.margin,
            self.least_height.max(window.height - Self::OUTER_HEIGHT),
        )
    }

    pub fn shows(&self, place: Place) -> bool {
        self.area(place).is_some() || self.rows.iter().any(|row| row.place == place)
    }

    pub fn area(&self, place: Place) -> Option<&Area> {
        let found = self.places.iter().find(|(own, _)| *own == place);
        found.map(|(_, area)| area)
    }
}
