//! What the playground shows besides its console, and the pure reducer that changes it.

use crate::targets::{InspectorTab, PanelId};

/// A change to the [`Layout`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LayoutCommand {
    /// Shows only the panel or tab that a value of the URL parameter `view` names.
    ShowView(String),
    ToggleMaximized(PanelId),
    Unmaximize,
    /// Opens the details on this tab.
    SelectTab(InspectorTab),
    CloseDetails,
    ShowSide(SidePanel),
    ShowMessages(bool),
    /// Shows the decisions of one member, or of all.
    ShowDecisions(Option<usize>),
}

/// One of the two pictures, of which a phone has room for one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PhonePicture {
    #[default]
    Store,
    Cluster,
}

impl PhonePicture {
    pub const ALL: [Self; 2] = [Self::Store, Self::Cluster];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Store => "store",
            Self::Cluster => "cluster",
        }
    }
}

/// What stands beside the cluster while nothing is selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SidePanel {
    Logs,
    Heap,
    Closed,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The open tab of the details, which take the store's place.
    pub tab: Option<InspectorTab>,
    /// The user's choice. Without one, the logs are shown with the messages, and while presenting.
    pub side: Option<SidePanel>,
    /// Whether the cluster shows every message and timer, and the logs every entry.
    pub shows_messages: bool,
    /// The panel that covers all others.
    pub maximized: Option<PanelId>,
    /// The member whose decisions are listed, or `None` for all.
    pub decisions_member: Option<usize>,
    pub(crate) suggested_picture: PhonePicture,
    pub(crate) chosen_picture: Option<PhonePicture>,
    /// Whether a phone shows the output and a picture in place of the open Go editor.
    pub(crate) shows_result: bool,
}

impl Layout {
    /// Returns the picture that a phone shows.
    pub fn picture(self) -> PhonePicture {
        self.chosen_picture.unwrap_or(self.suggested_picture)
    }

    #[must_use]
    pub fn reduce(mut self, command: &LayoutCommand) -> Self {
        match *command {
            LayoutCommand::ShowView(ref view) => {
                let tab = InspectorTab::from_view(view);
                self.maximized = PanelId::from_view(view);
                self.tab = tab.or(self.tab);
                if matches!(self.maximized, Some(PanelId::Cluster | PanelId::Log)) {
                    (self.side, self.shows_messages) = (None, true);
                }
            }
            LayoutCommand::ToggleMaximized(panel) => {
                self.maximized = (self.maximized != Some(panel)).then_some(panel);
            }
            LayoutCommand::Unmaximize => self.maximized = None,
            LayoutCommand::SelectTab(tab) => {
                self.tab = Some(tab);
                self.maximized.take_if(|panel| *panel != PanelId::Details);
            }
            LayoutCommand::CloseDetails => {
                self.tab = None;
                self.maximized.take_if(|panel| *panel == PanelId::Details);
            }
            LayoutCommand::ShowSide(side) => {
                self.side = Some(side);
                self.maximized.take_if(|panel| *panel != PanelId::Cluster);
                if side != SidePanel::Closed {
                    (self.tab, self.chosen_picture) = (None, Some(PhonePicture::Cluster));
                }
            }
            LayoutCommand::ShowMessages(is_shown) => self.shows_messages = is_shown,
            LayoutCommand::ShowDecisions(member) => {
                self.decisions_member = member;
                return self.reduce(&LayoutCommand::SelectTab(InspectorTab::Decisions));
            }
        }
        self
    }
}
