//! The parts of the app that a command can name.

/// How the shells and the clock behave. With `Workbench`, which links, iframes and the server use, the playground
/// has named shells that start on one endpoint, and a clock that does not wait for the user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    Learn,
    #[default]
    Workbench,
}

impl Mode {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Learn => "learn",
            Self::Workbench => "workbench",
        }
    }

    pub fn from_name(name: &str) -> Self {
        if name == "learn" {
            Self::Learn
        } else {
            Self::Workbench
        }
    }
}

/// A panel of the playground that can be shown alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PanelId {
    /// The cluster picture, with the logs beside it.
    Cluster,
    Log,
    Terminal,
    Details,
    Editor,
}

impl PanelId {
    /// Returns the value of `data-maximized`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Log => "log",
            Self::Terminal => "terminal",
            Self::Details => "details",
            Self::Editor => "program",
        }
    }

    /// Returns the panel that a value of the URL parameter `view` needs.
    pub fn from_view(view: &str) -> Option<Self> {
        let mut named = [Self::Cluster, Self::Log, Self::Terminal, Self::Editor].into_iter();
        let tab = InspectorTab::from_view(view).map(|_| Self::Details);
        tab.or_else(|| named.find(|panel| panel.as_str() == view))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Splitter {
    /// The splitter between the playground's console and its pictures.
    Console,
    /// The same splitter while the Go editor is open, which has its own width.
    Editor,
    /// The splitter between the playground's store and its cluster.
    Store,
}

impl Splitter {
    pub const ALL: [Self; 3] = [Self::Console, Self::Editor, Self::Store];

    pub fn css_name(self) -> &'static str {
        match self {
            Self::Console => "console",
            Self::Editor => "editor",
            Self::Store => "store",
        }
    }

    /// Returns the name of the CSS custom property that holds the size of the panel before the splitter.
    pub fn css_property(self) -> String {
        format!("--playground-{}", self.css_name())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InspectorTab {
    /// The store diagram and the history of a key.
    Revisions,
    /// The store diagram with the lease heap, and a table of leases.
    Leases,
    /// Each watcher's progress along the revision axis.
    Watchers,
    /// A member's WAL, in-memory state and database file.
    Storage,
    /// The Raft decisions that members made.
    Decisions,
    /// The invariant checks and the client history.
    Checks,
    /// A request in etcdctl, Go, gRPC and curl form, with its response.
    Request,
    /// The terms, commits, commands, faults and branches along the time axis.
    Timeline,
    /// The comparison of etcd with Redis. Only available if the simulation includes Redis.
    Redis,
}

impl InspectorTab {
    /// The order assigns the digit keys, except that the last one opens the Go editor. Redis must stay first, because [`Self::available`] skips it.
    pub const ALL: [Self; 9] = [
        Self::Redis,
        Self::Revisions,
        Self::Leases,
        Self::Watchers,
        Self::Storage,
        Self::Decisions,
        Self::Request,
        Self::Checks,
        Self::Timeline,
    ];

    /// Returns the tabs of a simulation with or without Redis.
    pub fn available(has_redis: bool) -> &'static [Self] {
        &Self::ALL[usize::from(!has_redis)..]
    }

    /// Returns the tab that a value of the URL parameter `view` names.
    pub fn from_view(view: &str) -> Option<Self> {
        let view = match view {
            "store" => "revisions",
            "redis" => "sides",
            other => other,
        };
        Self::ALL
            .into_iter()
            .find(|tab| tab.id().strip_prefix("tab-") == Some(view))
    }

    /// Returns the DOM ID of the tab's button.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Revisions => "tab-revisions",
            Self::Leases => "tab-leases",
            Self::Watchers => "tab-watchers",
            Self::Storage => "tab-storage",
            Self::Decisions => "tab-decisions",
            Self::Checks => "tab-checks",
            Self::Request => "tab-request",
            Self::Timeline => "tab-time",
            // Published URLs use this name.
            Self::Redis => "tab-sides",
        }
    }
}
