//! What a command's handler leaves to a component, because it needs the DOM or that component's state.
//!
//! Each variant of [`Effect`] belongs to one [`Owner`], and at most one component is that owner at any
//! time. An effect whose owner is not on the screen is dropped.

use playground_logic::Command;
use ui_base::command::{EdgePositions, PictureTab};

/// The components that perform effects. Each calls [`crate::host::use_effect_owner`], except the guide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// The root component.
    App,
    Playground,
    Console,
    Prompt,
    /// The store diagram of the user's session.
    Store,
    /// The playground's cluster diagram.
    Cluster,
    GoEditor,
    /// The explanation that the user has opened.
    Explanation,
    /// The tour, a lesson's step, a slide or a puzzle. See [`crate::host::GuideControls`].
    Guide,
}

impl Owner {
    pub(crate) const COUNT: usize = Self::Guide as usize + 1;
}

#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    App(AppEffect),
    Playground(PlaygroundEffect),
    /// Has the console show one shell alone, or all of them.
    FilterConsole(Option<String>),
    /// Has the console show only the job with this run ID.
    FilterConsoleToJob(u64),
    SearchConsole,
    Prompt(PromptEffect),
    Store(StoreEffect),
    Cluster(ClusterEffect),
    MarkCompileErrors,
    /// Reveals the next row (`true`), or hides the last one.
    RevealRow(bool),
    Guide(GuideAction),
}

impl Effect {
    pub const fn owner(&self) -> Owner {
        match self {
            Self::App(_) => Owner::App,
            Self::Playground(_) => Owner::Playground,
            Self::FilterConsole(_) | Self::FilterConsoleToJob(_) | Self::SearchConsole => {
                Owner::Console
            }
            Self::Prompt(_) => Owner::Prompt,
            Self::Store(_) => Owner::Store,
            Self::Cluster(_) => Owner::Cluster,
            Self::MarkCompileErrors => Owner::GoEditor,
            Self::RevealRow(_) => Owner::Explanation,
            Self::Guide(_) => Owner::Guide,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum AppEffect {
    FocusPrompt,
    /// Resizes the panels, and stores their sizes in the browser.
    SaveEdges(EdgePositions),
    /// Switches to the playground, and opens this source code in its Go editor.
    OpenInPlayground(String),
}

#[derive(Clone, Debug, PartialEq)]
pub enum PlaygroundEffect {
    FocusTab(PictureTab),
    OpenEditor,
    OpenLessons,
    ToggleShortcutsDialog,
}

#[derive(Clone, Debug, PartialEq)]
pub enum PromptEffect {
    Fill(String),
    Propose(Command),
    RunOrPropose(Command),
}

#[derive(Clone, Debug, PartialEq)]
pub enum StoreEffect {
    Preview(String),
    LeaveFuture,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterEffect {
    OpenPartitionDialog,
    /// Closes the open menu, which may have suspended the clock, and then runs `sim heal`.
    Heal,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuideAction {
    Continue,
    NextSlide,
    PreviousSlide,
    Stay,
}
