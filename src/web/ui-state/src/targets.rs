//! The parts of the app that a command can name.

/// The two views of a session.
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

/// Identifies a Workbench panel that can be shown on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PanelId {
    /// The diagram of the cluster's members, with their logs if there is space.
    Cluster,
    /// The replicated Raft log.
    Log,
    Terminal,
    Inspector,
    Lesson,
    Timeline,
}

impl PanelId {
    /// All panels, in page order.
    pub const ALL: [Self; 6] = [
        Self::Cluster,
        Self::Log,
        Self::Terminal,
        Self::Inspector,
        Self::Lesson,
        Self::Timeline,
    ];

    /// Returns the name of the panel as used in HTML attributes and CSS.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Log => "log",
            Self::Terminal => "terminal",
            Self::Inspector => "inspector",
            // External links, pages and tests depend on this name, including in `data-*` attributes
            // and test IDs. The Redis comparison is called `sides` for the same reason.
            Self::Lesson => "story",
            Self::Timeline => "time",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Splitter {
    /// The splitter to the right of the lesson panel.
    Lesson,
    /// The splitter between the cluster and the column with the terminal and the inspector.
    Side,
    /// The splitter between the terminal and the inspector.
    Split,
    /// The splitter above the time axis.
    Axis,
    /// The splitter between the playground's console and its pictures.
    Console,
    /// The same splitter while the Go editor is open, which has its own width.
    Editor,
    /// The splitter between the playground's store and its cluster.
    Store,
}

impl Splitter {
    pub const ALL: [Self; 7] = [
        Self::Lesson,
        Self::Side,
        Self::Split,
        Self::Axis,
        Self::Console,
        Self::Editor,
        Self::Store,
    ];

    pub fn css_name(self) -> &'static str {
        match self {
            Self::Lesson => "story",
            Self::Side => "side",
            Self::Split => "split",
            Self::Axis => "axis",
            Self::Console => "console",
            Self::Editor => "editor",
            Self::Store => "store",
        }
    }

    /// Whether it belongs to the playground, whose panels can't be collapsed.
    pub fn is_in_playground(self) -> bool {
        matches!(self, Self::Console | Self::Editor | Self::Store)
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
    /// The Go editor and debugger.
    Program,
    /// The comparison of etcd with Redis. Only available if the simulation includes Redis.
    Redis,
}

impl InspectorTab {
    /// The order assigns the digit keys. Redis must stay first, because [`Self::available`] skips it.
    pub const ALL: [Self; 9] = [
        Self::Redis,
        Self::Revisions,
        Self::Leases,
        Self::Watchers,
        Self::Storage,
        Self::Decisions,
        Self::Request,
        Self::Checks,
        Self::Program,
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
            Self::Program => "tab-program",
            // Published URLs use this name.
            Self::Redis => "tab-sides",
        }
    }
}
