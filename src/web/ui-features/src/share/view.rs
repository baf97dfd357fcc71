//! What a share link opens, so that the recipient sees what the sender sees.

use crate::{screens::lecture, share_url};
use ui_base::platform::route::{Mode, Param, Route, Screen};

/// What the *Share* button shares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SharedView {
    /// The session, with the Workbench's shells and clock. A link that names no mode opens so.
    Workbench,
    /// The session, on this screen of the Learn view.
    Learn(Screen),
    /// A screen that does not show the user's session, such as the catalog or a stage of the tour.
    Page(Screen),
}

impl SharedView {
    pub(super) const fn is_page(&self) -> bool {
        matches!(self, Self::Page(_))
    }

    /// Returns the route that presents the lecture, if this is one of its slides or a saved lecture's plan.
    pub(super) fn lecture(&self) -> Option<Route> {
        let route = Route::current().without_fragment();
        match self {
            Self::Page(Screen::Slide) => Some(route),
            Self::Page(Screen::Plan(value)) if lecture::is_saved(value) => Some(
                route
                    .settings()
                    .without_presentation()
                    .with(Param::Lecture, value),
            ),
            _ => None,
        }
    }

    /// Returns the link, without the session. Returns `None` if the app has no public URL.
    pub(super) fn url(&self) -> Option<String> {
        let route = Route::current();
        let explanation = route.explanation();
        let route = match self {
            Self::Workbench if explanation.is_none() => return share_url::public_base_url(),
            Self::Workbench => route.settings().without_presentation(),
            // The URL may say more than the screen, but an iframe's does not follow the screen.
            Self::Page(screen) if route.screen() == *screen && !route.has_session() => {
                route.without_presentation()
            }
            Self::Learn(screen) | Self::Page(screen) => route
                .without_presentation()
                .with_screen(Mode::Learn, screen),
        };
        share_url::public_url(&route.with_explanation(explanation.as_ref()))
    }
}
