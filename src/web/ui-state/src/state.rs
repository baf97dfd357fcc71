//! The whole state, and the changes that commands make to it.

use playground_logic::Subject;

use crate::{
    edges::EdgePositions,
    explanation::ExplanationPath,
    layout::{Layout, LayoutCommand, PhonePicture, SidePanel},
    selection::Selection,
    targets::{InspectorTab, Mode, Splitter},
};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UiState {
    mode: Mode,
    selection: Selection,
    layout: Layout,
    edges: EdgePositions,
    explanation: Option<ExplanationPath>,
    /// What was open when the user changed a command, and is open again after the comparison.
    before_edit: Option<ExplanationPath>,
    /// Whether explanations show the names of messages, disk syncs and times.
    shows_protocol: bool,
}

impl UiState {
    pub fn mode(&self) -> Mode {
        self.mode
    }

    pub fn selection(&self) -> &Selection {
        &self.selection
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

    /// Returns the subject whose details the playground shows. A command or a log entry has none.
    pub fn details(&self) -> Option<&Subject> {
        self.selection
            .current()
            .filter(|subject| !subject.is_request())
    }

    /// Whether the user has asked for what stands beside the cluster, so that a phone shows it too.
    fn has_chosen_side(&self) -> bool {
        let is_chosen = self
            .layout
            .side
            .is_some_and(|side| side != SidePanel::Closed);
        self.layout.tab.is_none() && (is_chosen || self.details().is_some())
    }

    /// Returns the playground's `data-layout`: space-separated keywords, by which its style sheets
    /// place the panels.
    pub fn playground_layout_name(&self, is_editor_open: bool) -> String {
        let keywords = [
            Some("playground"),
            Some(self.layout.picture().as_str()),
            is_editor_open.then_some("editor"),
            (is_editor_open && self.layout.shows_result).then_some("result"),
            self.layout.tab.map(|_| "tab"),
            (self.layout.tab == Some(InspectorTab::Timeline)).then_some("timeline"),
            self.has_chosen_side().then_some("details"),
            self.explanation().map(|_| "why"),
        ];
        keywords.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    pub fn set_mode(&mut self, mode: Mode) {
        self.mode = mode;
    }

    /// Drops the choices that mean nothing in another session.
    pub fn leave_session(&mut self) {
        self.selection = Selection::default();
        (
            self.layout.chosen_picture,
            self.layout.tab,
            self.layout.maximized,
        ) = (None, None, None);
        self.explanation = None;
    }

    pub fn explain(&mut self, path: Option<ExplanationPath>) {
        let is_edit = path.as_ref().is_some_and(ExplanationPath::is_edit);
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

    /// Selecting something closes the explanation, which would hide it.
    pub fn select(&mut self, subject: Option<Subject>) {
        self.explanation.take_if(|_| subject.is_some());
        self.selection.select(subject);
    }

    pub fn move_in_selection_history(&mut self, steps: isize) {
        self.selection.go(steps);
    }

    pub fn select_member(&mut self, member: Option<usize>) {
        self.selection.member = member;
    }

    pub fn show_program_result(&mut self, is_shown: bool) {
        self.layout.shows_result = is_shown;
    }

    pub fn suggest_picture(&mut self, picture: PhonePicture) {
        self.layout.suggested_picture = picture;
    }

    pub fn choose_picture(&mut self, picture: Option<PhonePicture>) {
        self.layout.tab.take_if(|_| picture.is_some());
        self.layout.chosen_picture = picture;
    }

    pub fn move_edge(&mut self, splitter: Splitter, size: Option<u32>) {
        self.edges.set(splitter.css_property(), size);
    }

    pub fn set_edges(&mut self, edges: EdgePositions) {
        self.edges = edges;
    }

    /// What the user asks for must not stay hidden behind an explanation or a selection.
    pub fn change_layout(&mut self, command: &LayoutCommand) {
        self.layout = self.layout.reduce(command);
        match command {
            LayoutCommand::ShowSide(SidePanel::Logs | SidePanel::Heap) => {
                if self.details().is_some() {
                    self.selection.select(None);
                }
                self.explanation = None;
            }
            LayoutCommand::SelectTab(_) => self.explanation = None,
            _ => {}
        }
    }
}
