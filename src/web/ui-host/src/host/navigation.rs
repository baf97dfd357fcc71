//! Keeps the URL, the page title and the browser's history in step with what the app shows.
//!
//! Views report their [`Screen`] after each render. In the other direction, a URL becomes a
//! [`ScreenRequest`], and reports are ignored until a view has carried it out.

use std::cell::RefCell;

use super::Host;
use ui_base::platform::{
    browser,
    route::{
        Mode, Param, Route, Screen,
        history::{self, Entry},
    },
};

/// A screen that has yet to be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScreenRequest {
    pub screen: Screen,
    pub phase: RequestPhase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestPhase {
    /// The saved sessions are still being restored.
    Waiting,
    /// The screen is to be opened anew.
    Open,
    /// The history entry's session is active again, so nothing may be run or restarted.
    Resume,
    /// The lesson panel is fetching the screen's content.
    Loading,
}

#[derive(Default)]
pub(super) struct Navigation {
    request: RefCell<Option<ScreenRequest>>,
    /// The screen of the current history entry, and the session's ID. `None` before the first report.
    shown: RefCell<Option<(Mode, Screen, u32)>>,
}

impl Host {
    pub fn screen_request(&self) -> Option<ScreenRequest> {
        self.inner.navigation.request.borrow().clone()
    }

    pub fn request_screen(&self, screen: Screen, phase: RequestPhase) {
        if phase == RequestPhase::Waiting {
            self.inner.navigation.shown.take();
        }
        self.inner
            .navigation
            .request
            .replace(Some(ScreenRequest { screen, phase }));
        self.notify_changed();
    }

    pub fn finish_screen_request(&self) {
        self.inner.navigation.request.take();
        self.notify_changed();
    }

    /// Records what is on the screen. Another page gets a new history entry, except in an iframe.
    pub fn report_screen(&self, mode: Mode, screen: &Screen, title: &str) {
        browser::set_title(title);
        if self.screen_request().is_some() || browser::is_in_iframe() {
            return;
        }
        let shown = Some((mode, screen.clone(), self.session_id()));
        let previous = self.inner.navigation.shown.replace(shown.clone());
        if previous == shown {
            return;
        }
        let route = Route::current();
        // A share link is replayed after its entry was first shown.
        let is_link_page = route.has_session()
            && self.is_newly_opened_session_active()
            && previous
                .as_ref()
                .is_some_and(|(_, _, session)| *session != self.session_id());
        let is_new_page = !is_link_page
            && previous.is_some_and(|(previous_mode, previous, _)| {
                previous_mode != mode || !previous.is_same_page(screen)
            });
        let requested = route.screen();
        let is_workbench_catalog =
            (mode, screen, &requested) == (Mode::Workbench, &Screen::Start, &Screen::Catalog);
        // The table of submissions removes its own parameter and fragment.
        let has_content = route.has(Param::Submissions)
            || (route.fragment().is_some() && !route.has(Param::Homework));
        let keeps_url =
            !is_new_page && (requested == *screen || is_workbench_catalog || has_content);
        let route = if keeps_url {
            route
        } else {
            route.with_screen(mode, screen)
        };
        let entry = Entry {
            mode,
            session_key: self.session_key(),
        };
        history::write(&route, Some(&entry), is_new_page);
    }
}
