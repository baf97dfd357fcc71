//! What an editor shows besides its text, and what it reports.

use yew::AttrValue;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditorKind {
    Go,
    Lesson,
    File,
    /// A file, with Vim's keys.
    Vi,
}

/// Text after the end of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineNote {
    pub class: &'static str,
    /// The value of `data-kind`, which selects the color.
    pub kind: &'static str,
    pub text: String,
    /// What [`EditorEvent::NoteClicked`] reports, if the note can be clicked.
    pub action: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LineMark {
    /// Counted from 1.
    pub line: u32,
    /// The value of `data-at`: `now`, `calls`, `other` or `wrong`.
    pub at: Option<&'static str>,
    /// Whether a lesson points at the line.
    pub is_spot: bool,
    pub notes: Vec<LineNote>,
}

/// Lines and columns count from 1, and columns count bytes. Column 0 stands for the whole line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnostic {
    pub line: u32,
    pub column: u32,
    pub message: String,
}

/// A place to scroll to, whenever this value changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reveal {
    pub line: u32,
    /// As in [`Diagnostic`]. Column 0 is the end of the line.
    pub column: u32,
    /// Whether the caret moves there too.
    pub takes_focus: bool,
    /// Changing it reveals the same place again.
    pub count: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditorEvent {
    Changed(AttrValue),
    /// The user has pressed Ctrl+Enter.
    Run,
    BreakpointsChanged(Vec<u32>),
    NoteClicked(u32),
    /// Whether Vim is now in insert mode.
    ModeChanged(bool),
    Close,
}

/// A request to write a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SaveRequest {
    pub text: String,
    pub closes: bool,
}
