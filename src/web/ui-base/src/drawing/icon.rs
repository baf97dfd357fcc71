//! Inline SVG icons, 16 by 16, drawn in the current text color.

use yew::prelude::*;

/// The available icons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyph {
    Play,
    Pause,
    Step,
    Plus,
    Minus,
    /// A horizontal double-headed arrow, for fitting everything into view.
    Fit,
    /// Two arrows that point outward.
    Expand,
    /// Two arrows that point inward.
    Shrink,
    Cross,
    /// An eye. It marks a shell that is running a watch, among other uses.
    Eye,
    /// A filled hexagon, which marks the leader.
    Hexagon,
    /// A stopwatch, for a point in time or a lease expiry.
    Clock,
    /// A branch that splits off from another.
    Fork,
    /// A book, for lessons.
    Book,
    /// A pen, for editing or renaming.
    Pen,
    /// An arrow that leaves a box, for sharing a link.
    Share,
    Menu,
    /// A check mark, for a commit or a completed item.
    Check,
    /// A diamond, for an election.
    Diamond,
    /// A left-pointing triangle with a bar, for stepping back.
    StepBack,
    /// A magnifying glass.
    Find,
    /// Two overlapping pages, for copying.
    Copy,
    /// A page with lines of text.
    Script,
    /// A rectangle divided into left and right halves.
    Split,
    Down,
    Left,
    Right,
    /// Two right-pointing triangles, for skipping ahead.
    FastForward,
    Prompt,
    /// A circular arrow.
    Replay,
    /// A projection screen.
    Screen,
    Undo,
    /// A light bulb.
    Hint,
    /// An exclamation mark in a circle.
    Alert,
}

impl Glyph {
    /// Returns the SVG path data, and whether the path is filled rather than stroked.
    fn svg_path(self) -> (&'static str, bool) {
        match self {
            Self::Play => ("M4.5 2.8v10.4L13 8z", true),
            Self::Pause => ("M4 3h2.8v10H4zM9.2 3H12v10H9.2z", true),
            Self::Step => ("M3.5 3v10L10 8zM11 3h2v10h-2z", true),
            Self::Plus => ("M8 3v10M3 8h10", false),
            Self::Share => ("M8 10V1.8M4.8 5L8 1.8 11.2 5M5 7.5H3v6.5h10V7.5h-2", false),
            Self::Replay => ("M3 2.5v3.5h3.5M3.3 6A5.2 5.2 0 1 1 3 9.5", false),
            Self::Minus => ("M3 8h10", false),
            Self::Fit => ("M1.5 8h13M4.5 5l-3 3 3 3M11.5 5l3 3-3 3", false),
            Self::Expand => (
                "M9.5 2.5h4v4M13.5 2.5l-4 4M6.5 13.5h-4v-4M2.5 13.5l4-4",
                false,
            ),
            Self::Shrink => (
                "M13.5 6.5h-4v-4M9.5 6.5l4-4M2.5 9.5h4v4M6.5 9.5l-4 4",
                false,
            ),
            Self::Cross => ("M4 4l8 8M12 4l-8 8", false),
            Self::Eye => (
                "M1.5 8S4 3.6 8 3.6 14.5 8 14.5 8 12 12.4 8 12.4 1.5 8 1.5 8z\
                 M8 6.2a1.8 1.8 0 1 0 0 3.6 1.8 1.8 0 0 0 0-3.6z",
                false,
            ),
            Self::Copy => ("M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3", false),
            Self::Hexagon => ("M8 1.2l6 3.4v6.8l-6 3.4-6-3.4V4.6z", true),
            Self::Clock => (
                "M8 2.6a5.9 5.9 0 1 0 0 11.8A5.9 5.9 0 0 0 8 2.6zM8 5v3.6l2.2 1.4M6.5 1h3",
                false,
            ),
            Self::Fork => (
                "M4 4.5v7M4 8.5h4.5a3 3 0 0 0 3-3v-1\
                 M4 1.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM4 11.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 \
                 0 0 0-3zM11.5 1.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3z",
                false,
            ),
            Self::Book => (
                "M3 3.5A1.5 1.5 0 0 1 4.5 2H13v12H4.5A1.5 1.5 0 0 1 3 12.5zM3 12a1.5 1.5 0 0 1 \
                 1.5-1.5H13M6 5h4",
                false,
            ),
            Self::Pen => ("M3 13l.7-3L11 2.7l2.3 2.3L6 12.3zM9.5 4.2l2.3 2.3", false),
            Self::Menu => ("M2.5 4.5h11M2.5 8h11M2.5 11.5h11", false),
            Self::Check => ("M3 8.5l3.2 3.2L13 4.8", false),
            Self::Diamond => ("M8 2l6 6-6 6-6-6z", false),
            Self::Find => (
                "M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM10.3 10.3L14 14",
                false,
            ),
            Self::Script => ("M3.5 1.5h9v13h-9zM6 5h4M6 8h4M6 11h2", false),
            Self::Screen => (
                "M1 2.5h14M2.5 2.5v8h11v-8M8 10.5v1.5M5.5 14.5L8 12l2.5 2.5",
                false,
            ),
            Self::Undo => (
                "M5.4 2.8L2.4 5.8l3 3M2.4 5.8h7.4a3.6 3.6 0 0 1 0 7.2H6.6",
                false,
            ),
            Self::Hint => ("M6.4 14.2h3.2M6.2 11.6V9.8a4.1 4.1 0 1 1 3.6 0v1.8z", false),
            Self::Alert => (
                "M2 8a6 6 0 1 0 12 0A6 6 0 0 0 2 8M8 4.9v3.5M8 11h.01",
                false,
            ),
            Self::Split => ("M2 3h12v10H2zM8 3v10", false),
            Self::StepBack => ("M12.5 3v10L6 8zM3 3h2v10H3z", true),
            Self::Down => ("M3 6l5 5 5-5", false),
            Self::Left => ("M10 3L5 8l5 5", false),
            Self::Right => ("M6 3l5 5-5 5", false),
            Self::Prompt => ("M2.5 3.5L7 8l-4.5 4.5M8.5 12.5h5", false),
            Self::FastForward => ("M2.5 3.5v9L8 8zM8.5 3.5v9L14 8z", true),
        }
    }
}

/// Renders an icon. It is hidden from screen readers, so the surrounding button must provide the
/// accessible name.
pub fn icon(glyph: Glyph) -> Html {
    let (path, filled) = glyph.svg_path();
    html! {
        <svg class="icon" viewBox="0 0 16 16" aria-hidden="true" data-filled={filled.to_string()}>
            <path d={path} />
        </svg>
    }
}

/// Renders the app's logo, a clock face.
pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 20 20" aria-hidden="true">
            <circle cx="10" cy="10" r="8.6" />
            <path d="M10 10V4.6M10 10l4 2.6" />
            <circle class="dot" cx="10" cy="10" r="2" />
        </svg>
    }
}
