//! What the user has chosen to see, and the pure reducer that changes it.
//! [`crate::frame`] decides where it goes.

/// A change to the [`Layout`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LayoutCommand {
    /// Shows only the place that a value of the URL parameter `view` names.
    ShowView(String),
    /// Reverses `ShowView`.
    ShowAll,
    SelectTab(PictureTab),
    ShowMessages(bool),
    /// Pulls a narrow window's sheet up, or pushes it down.
    RaiseSheet(bool),
    /// Reports what an on-screen keyboard types into.
    ReportTyping(Option<Typing>),
    /// On a screen with a guide, expands the console over the pictures, or restores its size.
    EnlargeConsole(bool),
    /// Reports whether the console shows a file's editor or the preview of a paste.
    ReportForm(bool),
}

/// A tab of the upper picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PictureTab {
    #[default]
    Store,
    /// Only where the cluster has no room of its own.
    Cluster,
    Logs,
    Heap,
    /// A member's WAL, in-memory state and database file.
    Storage,
    Timeline,
    /// The invariant checks, and the switches for Raft's safety rules.
    Rules,
    /// Only if the simulation includes Redis.
    Redis,
}

impl PictureTab {
    pub const ALL: [Self; 8] = [
        Self::Store,
        Self::Cluster,
        Self::Logs,
        Self::Heap,
        Self::Storage,
        Self::Timeline,
        Self::Rules,
        Self::Redis,
    ];

    pub fn available(has_cluster: bool, has_redis: bool) -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(move |tab| match tab {
            Self::Cluster => has_cluster,
            Self::Redis => has_redis,
            _ => true,
        })
    }

    /// Returns the DOM ID of the tab's button, under which a session saves the tab too.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Store => "tab-store",
            Self::Cluster => "tab-cluster",
            Self::Logs => "tab-log",
            Self::Heap => "tab-heap",
            Self::Storage => "tab-storage",
            Self::Timeline => "tab-time",
            Self::Rules => "tab-checks",
            Self::Redis => "tab-sides",
        }
    }

    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|tab| tab.id() == id)
    }
}

/// The part of the playground that is shown without the rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alone {
    /// The tabs and their picture.
    Picture,
    /// The same, above the cluster if there is room. The Raft logs then stand in for the cluster's tab.
    Pictures,
    Console,
    Editor,
}

/// Leads each value of the URL parameter `view` to the place that has its job.
const VIEWS: [(&str, Alone, PictureTab); 15] = [
    ("cluster", Alone::Pictures, PictureTab::Cluster),
    ("log", Alone::Picture, PictureTab::Logs),
    ("terminal", Alone::Console, PictureTab::Store),
    ("program", Alone::Editor, PictureTab::Store),
    ("store", Alone::Picture, PictureTab::Store),
    ("revisions", Alone::Picture, PictureTab::Store),
    // The inspector has the details of a lease, a watch and a member, and *Why?* those of a request.
    ("leases", Alone::Picture, PictureTab::Store),
    ("watchers", Alone::Picture, PictureTab::Store),
    ("decisions", Alone::Picture, PictureTab::Cluster),
    ("request", Alone::Console, PictureTab::Store),
    ("storage", Alone::Picture, PictureTab::Storage),
    ("time", Alone::Picture, PictureTab::Timeline),
    ("checks", Alone::Picture, PictureTab::Rules),
    ("redis", Alone::Picture, PictureTab::Redis),
    ("sides", Alone::Picture, PictureTab::Redis),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typing {
    Command,
    Code,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    pub tab: PictureTab,
    pub alone: Option<Alone>,
    /// Whether the cluster shows every message and timer.
    pub shows_messages: bool,
    /// Whether a small window shows the console in place of the open Go editor.
    pub shows_result: bool,
    /// `None` until the user has moved the sheet that is open.
    pub is_sheet_raised: Option<bool>,
    pub typing: Option<Typing>,
    pub is_console_enlarged: bool,
    pub has_form: bool,
}

impl Layout {
    /// Whether the console beside a guide needs the pictures' room.
    pub const fn enlarges_console(self) -> bool {
        self.is_console_enlarged || self.has_form
    }

    #[must_use]
    pub fn reduce(mut self, command: &LayoutCommand) -> Self {
        match *command {
            LayoutCommand::ShowView(ref view) => {
                let found = VIEWS.iter().find(|(name, ..)| name == view);
                self.alone = found.map(|(_, alone, _)| *alone);
                self.tab = found.map_or(self.tab, |(.., tab)| *tab);
            }
            LayoutCommand::ShowAll => self.alone = None,
            LayoutCommand::SelectTab(tab) => {
                self.tab = tab;
                self.alone
                    .take_if(|alone| matches!(alone, Alone::Console | Alone::Editor));
            }
            LayoutCommand::ShowMessages(is_shown) => self.shows_messages = is_shown,
            LayoutCommand::RaiseSheet(is_raised) => self.is_sheet_raised = Some(is_raised),
            LayoutCommand::ReportTyping(typing) => self.typing = typing,
            LayoutCommand::EnlargeConsole(is_enlarged) => self.is_console_enlarged = is_enlarged,
            LayoutCommand::ReportForm(has_form) => self.has_form = has_form,
        }
        self
    }
}
