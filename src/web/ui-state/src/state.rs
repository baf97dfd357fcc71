//! The whole state, and the changes that commands make to it.

use playground_logic::Subject;

use crate::{
    edges::EdgePositions,
    explanation::ExplanationPath,
    layout::{Layout, LayoutCommand, PictureTab},
    targets::Splitter,
};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UiState {
    selection: Option<Subject>,
    layout: Layout,
    edges: EdgePositions,
    explanation: Option<ExplanationPath>,
    /// What was open when the user changed a command, and is open again after the comparison.
    before_edit: Option<ExplanationPath>,
    /// Whether explanations show the names of messages, disk syncs and times.
    shows_protocol: bool,
}

impl UiState {
    pub fn selection(&self) -> Option<&Subject> {
        self.selection.as_ref()
    }

    pub fn layout(&self) -> Layout {
        self.layout
    }

    pub fn edges(&self) -> &EdgePositions {
        &self.edges
    }

    pub fn explanation(&self) -> Option<&ExplanationPath> {
        self.explanation.as_ref()
    }

    pub fn shows_protocol(&self) -> bool {
        self.shows_protocol
    }

    /// Drops the choices that mean nothing in another session.
    pub fn leave_session(&mut self) {
        self.selection = None;
        (self.layout.tab, self.layout.alone) = (PictureTab::Store, None);
        self.explanation = None;
    }

    pub fn explain(&mut self, path: Option<ExplanationPath>) {
        let is_edit = path.as_ref().is_some_and(ExplanationPath::is_edit);
        if path.is_some() != self.explanation.is_some() {
            self.layout.is_sheet_raised = None;
        }
        let earlier = std::mem::replace(&mut self.explanation, path);
        if !earlier.as_ref().is_some_and(ExplanationPath::is_edit) {
            self.before_edit = earlier;
        }
        self.before_edit.take_if(|_| !is_edit);
    }

    /// Returns what *Back* opens.
    pub fn previous_explanation(&self) -> Option<ExplanationPath> {
        self.explanation
            .clone()?
            .parent()
            .or_else(|| self.before_edit.clone())
    }

    pub fn toggle_protocol(&mut self) {
        self.shows_protocol = !self.shows_protocol;
    }

    /// Selecting something puts away what would hide it in a small window.
    pub fn select(&mut self, subject: Option<Subject>) {
        if subject.is_some() {
            self.explain(None);
            self.layout.shows_result = true;
        } else if self.selection.is_some() {
            self.layout.is_sheet_raised = None;
        }
        self.selection = subject;
    }

    pub fn show_program_result(&mut self, is_shown: bool) {
        self.layout.shows_result = is_shown;
    }

    pub fn move_edge(&mut self, splitter: Splitter, size: Option<u32>) {
        self.edges.set(splitter.css_property(), size);
    }

    pub fn set_edges(&mut self, edges: EdgePositions) {
        self.edges = edges;
    }

    /// A tab that the user asks for must not stay hidden behind an explanation.
    pub fn change_layout(&mut self, command: &LayoutCommand) {
        self.layout = self.layout.reduce(command);
        if matches!(command, LayoutCommand::SelectTab(_)) {
            self.explain(None);
        }
    }
}
