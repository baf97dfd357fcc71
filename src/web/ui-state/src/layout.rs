//! The state of the Workbench's layout, and the pure reducer that changes it.

use crate::{
    command::LayoutCommand,
    panels::{PanelLayout, WindowShape},
    targets::{InspectorTab, PanelId},
};

/// The Workbench provides this as a Yew context. The Learn view has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    pub panels: PanelLayout,
    pub shape: WindowShape,
    /// `None` stands for the first tab.
    pub tab: Option<InspectorTab>,
    /// The member whose decisions are listed, or `None` for all.
    pub decisions_member: Option<usize>,
}

impl Layout {
    pub fn shows(self, panel: PanelId) -> bool {
        self.panels.visible_panels(self.shape).contains(&panel)
    }

    pub fn maximized_panel(self) -> Option<PanelId> {
        self.panels.selected.filter(|_| self.panels.is_maximized)
    }

    #[must_use]
    pub fn reduce(mut self, command: &LayoutCommand) -> Self {
        let panels = self.panels;
        match *command {
            LayoutCommand::Open { panels, shape } => {
                self = Self {
                    panels,
                    shape,
                    ..Self::default()
                }
            }
            LayoutCommand::ShowPanel(panel) | LayoutCommand::RevealPanel(panel)
                if self.shows(panel) => {}
            LayoutCommand::ShowPanel(panel) | LayoutCommand::TapPanel(panel) => {
                self.panels = panels.after_tap(panel, self.shape);
            }
            LayoutCommand::RevealPanel(panel) => self.panels = panels.with_panel_shown(panel),
            LayoutCommand::ShowView(ref view) => {
                let panel = PanelId::ALL
                    .into_iter()
                    .find(|panel| panel.as_str() == view);
                self.panels = PanelLayout {
                    selected: panel.or(Some(PanelId::Inspector)),
                    is_maximized: true,
                    ..PanelLayout::default()
                };
                self.tab = InspectorTab::from_view(view).or(self.tab);
            }
            LayoutCommand::TogglePanel(panel) => self.panels = panels.toggle(panel, self.shape),
            LayoutCommand::ToggleCollapsed(splitter) => {
                self.panels = panels.toggle_collapsed(splitter, self.shape);
            }
            LayoutCommand::OpenLessons => self.panels.is_lesson_open = true,
            LayoutCommand::Unmaximize => {
                if let Some(panel) = self.maximized_panel() {
                    self.panels = panels.after_tap(panel, self.shape);
                }
            }
            LayoutCommand::Reset => {
                self.panels = PanelLayout {
                    is_lesson_open: panels.is_lesson_open,
                    ..PanelLayout::default()
                }
            }
            LayoutCommand::Resize(shape) => self.shape = shape,
            LayoutCommand::SelectTab(tab) => {
                self.tab = Some(tab);
                return self.reduce(&LayoutCommand::RevealPanel(PanelId::Inspector));
            }
            LayoutCommand::PreselectTab(tab) => self.tab = tab,
            LayoutCommand::ShowDecisions(member) => {
                self.decisions_member = member;
                return self.reduce(&LayoutCommand::SelectTab(InspectorTab::Decisions));
            }
        }
        self
    }
}
