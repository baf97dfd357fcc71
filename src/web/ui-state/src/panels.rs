//! Decides which of the Workbench's panels are visible, from the window's shape and the user's
//! choices.
//!
//! A panel that doesn't fit is always one tap away in the panel switcher.

use crate::targets::{PanelId, Splitter};

/// The size class of the browser window. Breakpoints are in `em`, so zooming in or a larger default
/// font selects a smaller class.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WindowShape {
    /// A large window with room for all panels.
    #[default]
    Wide,
    /// A wide but low window.
    Low,
    /// A tablet-sized window. The lessons take the inspector's place.
    Half,
    /// A low and narrow window, such as an iframe in an article: two panels side by side.
    Pair,
    /// Like `Pair`, but too low to show the cluster and the log together.
    Strip,
    /// A narrow, tall window: one column.
    Tower,
    /// Like `Tower`, but with room for only one picture above the terminal.
    Short,
    /// A phone with its keyboard open: a single panel.
    Slot,
}

impl WindowShape {
    /// All window shapes.
    pub const ALL: [Self; 8] = [
        Self::Wide,
        Self::Low,
        Self::Half,
        Self::Pair,
        Self::Strip,
        Self::Tower,
        Self::Short,
        Self::Slot,
    ];

    /// Returns the name of the shape as used in HTML attributes and CSS.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Wide => "wide",
            Self::Low => "low",
            Self::Half => "half",
            Self::Pair => "pair",
            Self::Strip => "strip",
            Self::Tower => "tower",
            Self::Short => "short",
            Self::Slot => "slot",
        }
    }

    /// Whether the inspector and the terminal fit above each other, beside the cluster.
    #[must_use]
    pub fn is_spacious(self) -> bool {
        matches!(self, Self::Wide | Self::Low | Self::Half)
    }

    /// Returns the panels that a window of this shape has room for, given that `selected` must be
    /// one of them.
    fn panels_shown_with(self, selected: Option<PanelId>) -> &'static [PanelId] {
        use PanelId::{Cluster, Inspector, Lesson, Log, Terminal, Timeline};
        match (self, selected) {
            (Self::Wide | Self::Low, _) => &[Cluster, Log, Terminal, Inspector, Lesson, Timeline],
            (Self::Half, Some(Lesson)) => &[Cluster, Log, Terminal, Lesson, Timeline],
            (Self::Half, _) => &[Cluster, Log, Terminal, Inspector, Timeline],
            (_, Some(Timeline)) => &[Timeline],
            (Self::Pair | Self::Strip, Some(Inspector)) => &[Terminal, Inspector],
            // A lesson step needs the terminal next to it.
            (Self::Pair | Self::Strip | Self::Tower | Self::Short, Some(Lesson)) => {
                &[Terminal, Lesson]
            }
            (Self::Strip | Self::Short, Some(Log)) => &[Log, Terminal],
            (Self::Strip, _) => &[Cluster, Terminal],
            (Self::Pair, _) => &[Cluster, Log, Terminal],
            (_, Some(Inspector)) => &[Inspector],
            (_, Some(Lesson)) => &[Lesson],
            (Self::Tower, _) => &[Cluster, Log, Terminal, Timeline],
            (Self::Short, _) => &[Cluster, Terminal],
            (Self::Slot, Some(Cluster)) => &[Cluster],
            (Self::Slot, Some(Log)) => &[Log],
            (Self::Slot, _) => &[Terminal],
        }
    }
}

/// The user's layout choices: which panels are selected, maximized or collapsed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PanelLayout {
    /// The panel that the user asked for last, if any.
    pub selected: Option<PanelId>,
    /// Whether the selected panel covers all others.
    pub is_maximized: bool,
    /// Whether the side column, with the terminal and the inspector, is collapsed.
    pub is_side_collapsed: bool,
    pub is_inspector_collapsed: bool,
    /// A spacious window starts without the log, the lessons and the timeline.
    pub is_log_open: bool,
    pub is_lesson_open: bool,
    pub is_timeline_open: bool,
}

impl PanelLayout {
    /// Returns the panels that are visible in a window of this shape.
    #[must_use]
    pub fn visible_panels(self, shape: WindowShape) -> Vec<PanelId> {
        if let (true, Some(maximized)) = (self.is_maximized, self.selected) {
            // A maximized cluster includes its log. The log can also be maximized alone.
            return match maximized {
                PanelId::Cluster => vec![PanelId::Cluster, PanelId::Log],
                other => vec![other],
            };
        }
        let fitting = shape.panels_shown_with(self.selected).iter().copied();
        fitting
            .filter(|panel| self.is_open(*panel, shape))
            .collect()
    }

    /// Returns the value of `data-shown`, by which the style sheet shows and places the panels.
    #[must_use]
    pub fn shown_names(self, shape: WindowShape) -> String {
        let shown = self.visible_panels(shape);
        let names = shown.iter().map(|panel| panel.as_str());
        names.collect::<Vec<_>>().join(" ")
    }

    fn is_open(self, panel: PanelId, shape: WindowShape) -> bool {
        match panel {
            PanelId::Cluster => true,
            PanelId::Terminal => !self.is_side_collapsed,
            PanelId::Inspector => !self.is_side_collapsed && !self.is_inspector_collapsed,
            PanelId::Log => self.is_log_open || !shape.is_spacious(),
            PanelId::Lesson => self.is_lesson_open || !shape.is_spacious(),
            PanelId::Timeline => self.is_timeline_open || !shape.is_spacious(),
        }
    }

    /// Returns the layout with the log, the lessons or the timeline closed if that is visible, and shown otherwise.
    #[must_use]
    pub fn toggle(self, panel: PanelId, shape: WindowShape) -> Self {
        if !self.visible_panels(shape).contains(&panel) {
            return self.with_panel_shown(panel);
        }
        Self {
            selected: self.selected.filter(|selected| *selected != panel),
            is_maximized: false,
            is_log_open: self.is_log_open && panel != PanelId::Log,
            is_lesson_open: self.is_lesson_open && panel != PanelId::Lesson,
            is_timeline_open: self.is_timeline_open && panel != PanelId::Timeline,
            ..self
        }
    }

    /// Returns the layout after a tap on a panel's button in the switcher.
    ///
    /// A hidden panel is shown, replacing any maximized one. A visible panel is maximized. If the
    /// panel is already maximized or the only one visible, the default layout returns.
    #[must_use]
    pub fn after_tap(self, panel: PanelId, shape: WindowShape) -> Self {
        let shown = self.visible_panels(shape);
        if (self.is_maximized && self.selected == Some(panel)) || shown == [panel] {
            return Self {
                selected: None,
                is_maximized: false,
                ..self
            };
        }
        let revealed = self.with_panel_shown(panel);
        Self {
            is_maximized: self.is_maximized || shown.contains(&panel),
            ..revealed
        }
    }

    /// Returns the layout with this panel selected and visible.
    #[must_use]
    pub fn with_panel_shown(self, panel: PanelId) -> Self {
        let side = matches!(panel, PanelId::Terminal | PanelId::Inspector);
        Self {
            selected: Some(panel),
            is_maximized: false,
            is_side_collapsed: self.is_side_collapsed && !side,
            is_inspector_collapsed: self.is_inspector_collapsed && panel != PanelId::Inspector,
            is_log_open: self.is_log_open || panel == PanelId::Log,
            is_lesson_open: self.is_lesson_open || panel == PanelId::Lesson,
            is_timeline_open: self.is_timeline_open || panel == PanelId::Timeline,
        }
    }

    /// Returns the layout with the panel behind this divider collapsed, or expanded again.
    #[must_use]
    pub fn toggle_collapsed(self, seam: Splitter, shape: WindowShape) -> Self {
        let mut next = Self {
            is_maximized: false,
            ..self
        };
        match seam {
            Splitter::Lesson => return self.toggle(PanelId::Lesson, shape),
            Splitter::Console | Splitter::Editor | Splitter::Store => {}
            Splitter::Side => next.is_side_collapsed = !self.is_side_collapsed,
            Splitter::Split => next.is_inspector_collapsed = !self.is_inspector_collapsed,
            Splitter::Axis => return self.toggle(PanelId::Timeline, shape),
        }
        next
    }

    /// Encodes the persistent layout flags as space-separated keywords, for browser storage.
    #[must_use]
    pub fn to_storage_string(self) -> String {
        let flag = |is_set: bool, token: &'static str| if is_set { token } else { "" };
        [
            flag(self.is_side_collapsed, "side "),
            flag(self.is_inspector_collapsed, "inspector "),
            flag(self.is_log_open, "log "),
            flag(self.is_timeline_open, "timeline "),
        ]
        .concat()
    }

    /// Lists the panels that will be visible at the next startup, one line per window shape.
    /// `src/web/ui/src/first.js` reads this to lay out the page before the app has loaded.
    #[must_use]
    pub fn format_startup_panels_per_window_shape(self) -> String {
        let next = Self::from_storage_string(&self.to_storage_string());
        let line = |shape: WindowShape| format!("{}={}\n", shape.as_str(), next.shown_names(shape));
        WindowShape::ALL.into_iter().map(line).collect()
    }

    /// Decodes layout flags from the space-separated keywords in browser storage.
    #[must_use]
    pub fn from_storage_string(stored: &str) -> Self {
        let has = |flag: &str| stored.split(' ').any(|part| part == flag);
        Self {
            is_side_collapsed: has("side"),
            is_inspector_collapsed: has("inspector"),
            is_log_open: has("log"),
            is_timeline_open: has("timeline"),
            ..Self::default()
        }
    }
}
