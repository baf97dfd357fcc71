//! What a share link opens, so that the recipient sees what the sender sees.

use std::pin::Pin;

use crate::share_url;
use ui_base::{
    i18n::Strings,
    platform::route::{Param, PlaygroundOptions, Route, Screen},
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
    /// The session, in the playground.
    Playground(PlaygroundOptions),
    /// The session, which opens its own lesson or challenge.
    Activity,
    /// A screen that does not show the user's session, such as the catalog or a stage of the tour.
    Page(Screen),
    Lecture(SharedLecture),
}

impl SharedView {
    pub(super) const fn is_page(&self) -> bool {
        matches!(self, Self::Page(_) | Self::Lecture(_))
    }

    /// Returns the link, without the session. Returns `None` if the app has no public URL.
    pub(super) fn url(&self, is_from_start: bool) -> Option<String> {
        let route = Route::current();
        let explanation = route.explanation();
        let route = match self {
            Self::Playground(options) if is_from_start => {
                let route = route.without_presentation().with_playground(*options);
                return share_url::public_url(&route.with(Param::Demo, "1"));
            }
            // A link that names no mode has all options.
            Self::Playground(PlaygroundOptions::ALL) if explanation.is_none() => {
                return share_url::public_base_url();
            }
            Self::Playground(options) => route.without_presentation().with_playground(*options),
            Self::Activity => route.without_presentation().with_screen(&Screen::Start),
            Self::Lecture(lecture) => lecture.route(),
            // The URL may say more than the screen, but an iframe's does not follow the screen.
            Self::Page(screen) if route.screen() == *screen && !route.has_session() => {
                route.without_presentation()
            }
            Self::Page(screen) => route.without_presentation().with_screen(screen),
        };
        share_url::public_url(&route.with_explanation(explanation.as_ref()))
    }
}
