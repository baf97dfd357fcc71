//! What a share link opens, so that the recipient sees what the sender sees.

use std::pin::Pin;

use crate::share_url;
use ui_base::{
    i18n::Strings,
    platform::route::{Mode, Param, Route, Screen},
};
use ui_host::host::Host;

/// A link that is being made. It is `None` if it would be too long.
pub(crate) type PendingLink = Pin<Box<dyn Future<Output = Option<String>>>>;

/// A lecture that is on the screen. The screens supply the functions, because they know its parts.
#[derive(Clone, Debug)]
pub struct SharedLecture {
    /// The URL parameter of the lecture whose plan is shown, or `None` on a slide.
    pub(crate) plan: Option<String>,
    pub(crate) create_link: fn(Host, Route) -> PendingLink,
    /// Lists what the link holds, given the lecture's URL parameter.
    pub(crate) describe: fn(&str, &'static Strings) -> Vec<String>,
}

impl PartialEq for SharedLecture {
    fn eq(&self, other: &Self) -> bool {
        self.plan == other.plan
    }
}

impl Eq for SharedLecture {}

impl SharedLecture {
    /// Returns the route that presents the lecture.
    pub(super) fn route(&self) -> Route {
        let route = Route::current().without_fragment();
        match &self.plan {
            Some(value) => (route.settings().without_presentation()).with(Param::Lecture, value),
            None => route,
        }
    }
}

/// What the *Share* button shares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SharedView {
    /// The session, with the Workbench's shells and clock. A link that names no mode opens so.
    Workbench,
    /// The session, on this screen of the Learn view.
    Learn(Screen),
    /// A screen that does not show the user's session, such as the catalog or a stage of the tour.
    Page(Screen),
    Lecture(SharedLecture),
}

impl SharedView {
    pub(super) const fn is_page(&self) -> bool {
        matches!(self, Self::Page(_) | Self::Lecture(_))
    }

    /// Returns the link, without the session. Returns `None` if the app has no public URL.
    pub(super) fn url(&self) -> Option<String> {
        let route = Route::current();
        let explanation = route.explanation();
        let route = match self {
            Self::Workbench if explanation.is_none() => return share_url::public_base_url(),
            Self::Workbench => route.settings().without_presentation(),
            Self::Lecture(lecture) => lecture.route(),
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
