//! The types that describe which menu or dialog is open over the cluster diagram, and the actions
//! that the user can trigger there.

use yew::prelude::*;

use ui_base::{drawing::geometry::Point, i18n::Strings};

/// The menu, dialog or gesture that is active over the cluster diagram. Only one can be active at a
/// time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Overlay {
    #[default]
    Nothing,
    /// The menu of the member with this index.
    Member(usize),
    /// The clock and disk menu of the member with this index.
    Machine(usize),
    /// The menu of the message with this ID. The clock is paused while it is open.
    Message(u64),
    /// The short menu of the link between two members, which cuts or heals it.
    Link(usize, usize),
    /// The menu with every fault of a directed link, given by the sender's and the receiver's index.
    LinkFaults(usize, usize),
    /// The partition dialog, with a bitmask of the selected members.
    PartitionDialog(u32),
    /// The line that the user is dragging to cut links, given by its start and end.
    CutLine(Point, Point),
}

impl Overlay {
    /// Returns the start and end of the line being dragged, if any.
    pub fn cut_line(self) -> Option<(Point, Point)> {
        match self {
            Self::CutLine(start, end) => Some((start, end)),
            _ => None,
        }
    }

    /// Returns the Yew key that identifies the menu. The anchor alone is not enough, because a
    /// member and a link each have several menus.
    #[must_use]
    pub fn element_key(self) -> String {
        let prefix = match self {
            Self::Machine(_) => "machine".to_owned(),
            Self::LinkFaults(from, _) => from.to_string(),
            _ => String::new(),
        };
        prefix + &self.anchor_selector()
    }

    /// Returns a CSS selector for the element that the menu is anchored to, or an empty string if
    /// no menu is open.
    #[must_use]
    pub fn anchor_selector(self) -> String {
        match self {
            Self::Nothing | Self::CutLine(..) => String::new(),
            Self::Member(index) | Self::Machine(index) => format!("[data-member=\"{index}\"]"),
            Self::Message(id) => format!("[data-testid=\"msg-{id}\"] .message-hit"),
            Self::Link(a, b) | Self::LinkFaults(a, b) => {
                format!("[data-link=\"{}-{}\"] circle", a.min(b), a.max(b))
            }
            Self::PartitionDialog(_) => "[data-act=messages]".to_owned(),
        }
    }
}

/// An action that a click or key press in the cluster diagram triggers.
#[derive(Clone, Debug, PartialEq)]
pub enum StageAction {
    /// Closes the open menu and enters these commands in a shell.
    RunCommands(Vec<String>),
    /// Replaces the current overlay with this one.
    Open(Overlay),
    /// Closes the open menu and opens a shell connected to the member with this index.
    OpenShell(usize),
    /// Closes the open menu or cancels the gesture.
    Close,
}

/// The inputs shared by all menus of the cluster diagram, such as the UI strings and the action
/// callback.
pub struct MenuContext<'a> {
    pub open: Overlay,
    pub strings: &'static Strings,
    pub stage: &'a NodeRef,
    /// Receives the action of a clicked menu item.
    pub on_action: &'a Callback<StageAction>,
    /// Whether the user is solving a timed troubleshooting challenge. Menus then hide their advice
    /// on how to fix a member.
    pub in_challenge: bool,
}
