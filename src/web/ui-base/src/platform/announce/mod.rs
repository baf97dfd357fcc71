//! Screen reader announcements. This module alone decides what is announced, how urgently, and how
//! verbosely.
//!
//! Two ARIA live regions carry the announcements. Messages are appended one after another, so none
//! is lost or repeated. To use these regions, a panel renders an [`Announcement`] or calls
//! [`announce_message`]. In addition, each terminal transcript is a live region of its own, whose
//! `aria-live` value comes from [`transcript_aria_live`]. The mere passing of time is never
//! announced.

mod announcement;
mod region;

pub use announcement::Announcement;
use region::LiveRegion;

use yew::prelude::*;

use crate::platform::browser;

/// The user's setting for how much screen readers announce.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Verbosity {
    /// Announces simulation events as well as responses to the user's actions.
    #[default]
    All,
    /// Announces only errors and responses to the user's actions.
    ResponsesOnly,
    Nothing,
}

impl Verbosity {
    /// Returns the setting's name, as used in browser storage and on the root element.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::ResponsesOnly => "own",
            Self::Nothing => "nothing",
        }
    }

    /// Parses a setting's name. An unknown name yields `All`.
    pub fn from_name(name: &str) -> Self {
        let known = [Self::ResponsesOnly, Self::Nothing];
        known
            .into_iter()
            .find(|verbosity| verbosity.as_str() == name)
            .unwrap_or_default()
    }

    /// Whether this setting announces messages of the given kind.
    const fn allows(self, kind: AnnouncementKind) -> bool {
        match self {
            Self::All => true,
            Self::ResponsesOnly => !matches!(kind, AnnouncementKind::Event),
            Self::Nothing => false,
        }
    }
}

/// The reason for an announcement, which determines its urgency and whether the verbosity setting
/// filters it out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AnnouncementKind {
    /// A response to the user's action.
    #[default]
    Response,
    /// An event that occurred without user action.
    Event,
    /// A user action failed. This is announced immediately.
    Error,
}

/// The attribute on the root element that holds the verbosity setting.
pub const VERBOSITY_ATTRIBUTE: &str = "data-telling";

/// Renders the two live regions. Messages are added to them directly, outside Yew's rendering.
pub fn render_aria_live_regions() -> Html {
    html! {
        <>
            <LiveRegion of={AnnouncementKind::Response} />
            <LiveRegion of={AnnouncementKind::Error} />
        </>
    }
}

/// Renders visible text that screen readers also read aloud whenever it changes.
pub fn render_text_and_read_aloud(text: impl Into<AttrValue>) -> Html {
    let text = text.into();
    html! { <>{ &text }<Announcement {text} /></> }
}

/// Renders a visible error that screen readers read aloud immediately when it appears or changes.
pub fn render_error_and_read_aloud(text: impl Into<AttrValue>) -> Html {
    let text = text.into();
    html! { <>{ &text }<Announcement first={true} cause={AnnouncementKind::Error} {text} /></> }
}

/// Returns the `aria-live` value for a terminal's transcript. It is `off` if announcements are
/// disabled, or if the transcript has just been shown and so holds nothing new.
pub fn transcript_aria_live(just_shown: bool) -> &'static str {
    let setting = browser::root_attribute(VERBOSITY_ATTRIBUTE).unwrap_or_default();
    if just_shown || Verbosity::from_name(&setting) == Verbosity::Nothing {
        "off"
    } else {
        "polite"
    }
}

/// Sends a message to screen readers with the urgency of its kind, unless the verbosity setting
/// excludes that kind.
pub fn announce_message(kind: AnnouncementKind, message: &str) {
    let setting = browser::root_attribute(VERBOSITY_ATTRIBUTE).unwrap_or_default();
    if !message.is_empty() && Verbosity::from_name(&setting).allows(kind) {
        region::append_message(kind, message);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_verbosity_level_announces_fewer_kinds_than_the_previous() {
        let kinds = [
            AnnouncementKind::Error,
            AnnouncementKind::Response,
            AnnouncementKind::Event,
        ];
        for (verbosity, expected) in [
            (Verbosity::All, 3),
            (Verbosity::ResponsesOnly, 2),
            (Verbosity::Nothing, 0),
        ] {
            assert_eq!(
                kinds.iter().filter(|kind| verbosity.allows(**kind)).count(),
                expected
            );
            assert_eq!(Verbosity::from_name(verbosity.as_str()), verbosity);
        }
    }
}
