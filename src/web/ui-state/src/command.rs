//! The commands with which buttons, shortcuts and lessons change what the app shows.

use playground_logic::Subject;
use session::view::Landmark;

use crate::{
    edges::EdgePositions, explanation::ExplanationPath, layout::LayoutCommand, targets::Splitter,
};

/// Send one with `Host::dispatch`.
#[derive(Clone, Debug, PartialEq)]
pub enum UiCommand {
    /// Reports that another session has become active.
    SwitchSession,
    /// Selects a subject in every panel, or clears the selection.
    Select(Option<Subject>),
    /// Opens an explanation, or closes it.
    Explain(Option<ExplanationPath>),
    /// Returns to the explanation that led to the open one, or else closes it.
    LeaveExplanation,
    /// Shows or hides the names of messages, disk syncs and times in explanations.
    ToggleProtocol,
    /// While presenting, reveals the open explanation's next row (`true`), or hides its last one.
    RevealRow(bool),
    /// Opens or closes the playground's Go editor.
    ShowEditor(bool),
    /// Has a small window put the open Go editor away to show the console, or return to the code.
    ShowProgramResult(bool),
    /// Sets a panel's size in thousandths of its container. `None` restores the default.
    MoveEdge(Splitter, Option<u32>),
    /// Replaces the sizes of all panels.
    SetEdges(EdgePositions),
    Layout(LayoutCommand),
    /// Selects and focuses the picture's tab with this index, or opens the Go editor.
    SelectTabAt(usize),
    /// Makes the prompt type into this shell, which a console with named shells then shows alone. `None` shows every
    /// shell again.
    ShowShell(Option<String>),
    /// Has the console show only the job with this run ID. A job that reads input also gets the prompt.
    ShowJob(u64),
    /// Opens the console's search field.
    SearchConsole,
    /// Reveals the terminal if it is hidden, and focuses its prompt.
    FocusPrompt,
    /// Replaces the text at the active shell's prompt, without running it.
    FillPrompt(String),
    /// Puts an action's command at the prompt of a shell that can run it. Other text there moves to the history.
    ProposeCommand(playground_logic::Command),
    /// Runs the command if it is still at the prompt, and otherwise proposes it again.
    RunProposedCommand(playground_logic::Command),
    /// Has the store diagram preview this text, which is at the active shell's prompt.
    PreviewDraft(String),
    /// Ends the store diagram's look into the future.
    LeaveFuture,
    /// Opens this source code in the Go editor.
    OpenGoProgram(String),
    /// Marks the compile errors in the Go editor.
    ShowCompileErrors,
    ShowShortcuts,
    OpenLessons,
    TogglePlayback,
    StepForward,
    StepBack,
    JumpToNext(Landmark),
    JumpToPrevious(Landmark),
    /// Changes the speed by this many stops of its slider.
    ChangeSpeed(isize),
    Fork,
    CutLinks,
    Heal,
    /// Keeps the tour's first screen, which a command would otherwise replace with the playground.
    StayInTour,
    /// Does what the main button of the tour or lesson does.
    Continue,
    /// A clicker's forward key. Unlike `Continue`, it never leaves the lesson.
    NextSlide,
    PreviousSlide,
}

impl From<LayoutCommand> for UiCommand {
    fn from(command: LayoutCommand) -> Self {
        Self::Layout(command)
    }
}

/// The single-key shortcuts, spelled as in `aria-keyshortcuts`. Digits select the picture's tabs.
static SHORTCUTS: &[(&str, UiCommand)] = &[
    ("`", UiCommand::FocusPrompt),
    ("?", UiCommand::ShowShortcuts),
    ("Space", UiCommand::TogglePlayback),
    (".", UiCommand::StepForward),
    (",", UiCommand::StepBack),
    ("[", UiCommand::ChangeSpeed(-1)),
    ("]", UiCommand::ChangeSpeed(1)),
    ("C", UiCommand::JumpToNext(Landmark::Commit)),
    ("E", UiCommand::JumpToNext(Landmark::Election)),
    ("L", UiCommand::JumpToNext(Landmark::Expiry)),
    ("Shift+C", UiCommand::JumpToPrevious(Landmark::Commit)),
    ("Shift+E", UiCommand::JumpToPrevious(Landmark::Election)),
    ("Shift+L", UiCommand::JumpToPrevious(Landmark::Expiry)),
    ("Shift+F", UiCommand::Fork),
    ("X", UiCommand::CutLinks),
    ("H", UiCommand::Heal),
    ("S", UiCommand::OpenLessons),
];

impl UiCommand {
    /// Returns the command of a key that was pressed outside a text field.
    pub fn from_key(key: &str, shift: bool) -> Option<Self> {
        if let Ok(number @ 1..=9) = key.parse::<usize>() {
            return Some(Self::SelectTabAt(number - 1));
        }
        let name = if key == " " { "Space" } else { key };
        // Punctuation needs Shift on some keyboard layouts.
        let prefix = if shift && name.starts_with(char::is_alphabetic) {
            "Shift+"
        } else {
            ""
        };
        let name = format!("{prefix}{name}");
        let found = SHORTCUTS
            .iter()
            .find(|(shortcut, _)| shortcut.eq_ignore_ascii_case(&name));
        found.map(|(_, command)| command.clone())
    }

    /// Returns every single-key shortcut, spelled as in `aria-keyshortcuts`.
    pub fn shortcuts() -> impl Iterator<Item = &'static str> {
        SHORTCUTS.iter().map(|(shortcut, _)| *shortcut)
    }

    /// Returns the value of `aria-keyshortcuts` for this command's button.
    pub fn shortcut(&self) -> Option<&'static str> {
        let found = SHORTCUTS.iter().find(|(_, command)| command == self);
        found.map(|(shortcut, _)| *shortcut)
    }
}
