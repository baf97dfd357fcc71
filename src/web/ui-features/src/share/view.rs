//! Decides what a share link opens, so that the recipient sees what the sender sees.

use crate::share_url;
use ui_base::platform::route::{Mode, Route, Screen};
use ui_host::host::Host;

/// What the *Share* button shares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SharedView {
    /// The session, in the Workbench. A link that names no view opens there.
    Workbench,
    /// The session, on this screen of the Learn view.
    Learn(Screen),
    /// A page that does not show the user's session, such as the catalog or a stage of the tour.
    Page,
}

impl SharedView {
    /// Returns what there is to share on a screen of the Learn view.
    pub fn of_screen(host: &Host, screen: &Screen) -> Self {
        match screen {
            Screen::Playground => Self::Learn(Screen::Playground),
            // The tour's first screen shows the commands that the user has typed there.
            Screen::Start if host.input_count() > 0 && !host.has_started_stages() => {
                Self::Learn(Screen::Playground)
            }
            // Such a session opens its own lesson or challenge.
            Screen::Lesson { .. } | Screen::Custom | Screen::Challenge(_) => {
                Self::Learn(Screen::Start)
            }
            _ => Self::Page,
        }
    }

    /// Returns the link, without the session. Returns `None` if the app has no public URL.
    pub(super) fn url(&self) -> Option<String> {
        let route = Route::current();
        match self {
            Self::Workbench => share_url::public_base_url(),
            Self::Learn(screen) => share_url::public_url(
                &route
                    .without_presentation()
                    .with_screen(Mode::Learn, screen),
            ),
            // A slide exists only in its lecture.
            Self::Page if route.screen() == Screen::Slide => share_url::public_url(&route),
            Self::Page if route.has_session() => {
                share_url::public_url(&route.without_presentation().without_fragment())
            }
            Self::Page => share_url::public_url(&route.without_presentation()),
        }
    }
}
