//! The whole state, and the function that applies a command to it.

use playground_logic::Subject;

use crate::{
    command::{LayoutCommand, UiCommand},
    edges::EdgePositions,
    layout::Layout,
    playground::PlaygroundLayout,
    selection::Selection,
    targets::Mode,
};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UiState {
    mode: Mode,
    selection: Selection,
    workbench: Layout,
    playground: PlaygroundLayout,
    edges: EdgePositions,
}

impl UiState {
    pub fn mode(&self) -> Mode {
        self.mode
    }

    pub fn selection(&self) -> &Selection {
        &self.selection
    }

    pub fn workbench(&self) -> Layout {
        self.workbench
    }

    pub fn playground(&self) -> PlaygroundLayout {
        self.playground
    }

    pub fn edges(&self) -> &EdgePositions {
        &self.edges
    }

    /// Returns the subject whose details the playground shows. A command or a log entry has none.
    pub fn details(&self) -> Option<&Subject> {
        self.selection
            .current()
            .filter(|subject| !subject.is_request())
    }

    /// Returns the playground's `data-layout`: space-separated keywords, by which its style sheets
    /// place the panels.
    pub fn playground_layout_name(&self) -> String {
        let keywords = [
            Some("playground"),
            Some(self.playground.picture().as_str()),
            self.playground.is_editor_open.then_some("editor"),
            self.details().map(|_| "details"),
        ];
        keywords.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// Applies a command, and returns whether the state has changed. Commands that belong to a panel
    /// change nothing.
    pub fn apply(&mut self, command: &UiCommand) -> bool {
        let before = self.clone();
        match command {
            UiCommand::SetMode(mode) => self.mode = *mode,
            // A selection means nothing in another session.
            UiCommand::SwitchSession { is_editor_open } => {
                self.selection = Selection::default();
                self.playground.is_editor_open = *is_editor_open;
                self.playground.chosen_picture = None;
            }
            UiCommand::Select(subject) => self.selection.select(subject.clone()),
            UiCommand::SelectPrevious => self.selection.go(-1),
            UiCommand::SelectNext => self.selection.go(1),
            UiCommand::SelectMember(member) => self.selection.member = *member,
            UiCommand::ShowEditor(is_open) => self.playground.is_editor_open = *is_open,
            UiCommand::SuggestPicture(picture) => self.playground.suggested_picture = *picture,
            UiCommand::ChoosePicture(picture) => self.playground.chosen_picture = *picture,
            UiCommand::MoveEdge(splitter, shape, size) => {
                self.edges.set(splitter.css_property(*shape), *size);
            }
            UiCommand::SetEdges(edges) => self.edges = edges.clone(),
            UiCommand::Layout(command) if self.mode == Mode::Workbench => {
                self.workbench = self.workbench.reduce(command);
                if *command == LayoutCommand::Reset {
                    self.edges = EdgePositions::default();
                }
            }
            _ => {}
        }
        *self != before
    }
}
