//! Where the user is: the page that covers the session's own screen, if any. This
//! module only holds the page and writes the screen to the URL. `ui_features::screens` changes it.

use std::cell::{Cell, RefCell};

use super::Host;
use ui_base::platform::route::{
    Param, Route, Screen,
    history::{self, Entry},
};

#[derive(Default)]
pub(super) struct Navigation {
    page: RefCell<Option<Screen>>,
    /// The message about a screen or file that failed to open.
    error: RefCell<Option<String>>,
    /// The screen that the URL names, until it has been opened.
    request: RefCell<Option<Screen>>,
    is_request_waiting: Cell<bool>,
    opening_id: Cell<u32>,
    page_id: Cell<u32>,
    /// The screen of the current history entry, and the session's ID. `None` before the first report.
    shown: RefCell<Option<(Screen, u32)>>,
}

impl Host {
    /// Returns the screen that the URL names. Where it names none, the options decide.
    pub fn screen_in_url(&self) -> Screen {
        let route = Route::current();
        let is_tour = route.get(Param::Mode).as_deref() == Some("learn");
        match route.screen() {
            Screen::Start if self.starts_in_playground() && !is_tour && !route.has_session() => {
                Screen::Playground
            }
            screen => screen,
        }
    }

    /// Returns the screen that is shown instead of the session's own, such as the lesson editor.
    pub fn page(&self) -> Option<Screen> {
        self.inner.navigation.page.borrow().clone()
    }

    /// Returns a number that changes with every call of [`Self::set_page`].
    pub fn page_id(&self) -> u32 {
        self.inner.navigation.page_id.get()
    }

    /// Shows a page or, with `None`, the session's own screen. A screen that is still being fetched will
    /// not open.
    pub fn set_page(&self, page: Option<Screen>) {
        let navigation = &self.inner.navigation;
        navigation.page.replace(page);
        navigation.page_id.update(|id| id.wrapping_add(1));
        navigation.request.take();
        navigation.error.take();
        self.begin_opening();
        self.notify_navigated();
    }

    pub fn screen_error(&self) -> Option<String> {
        self.inner.navigation.error.borrow().clone()
    }

    pub fn set_screen_error(&self, error: Option<String>) {
        if self.inner.navigation.error.replace(error.clone()) != error {
            self.notify_navigated();
        }
    }

    /// Supersedes the screen that is being fetched, if any. Returns the ID of the new attempt.
    pub fn begin_opening(&self) -> u32 {
        let navigation = &self.inner.navigation;
        navigation.is_request_waiting.set(false);
        navigation.opening_id.update(|id| id.wrapping_add(1));
        navigation.opening_id.get()
    }

    pub fn is_current_opening(&self, id: u32) -> bool {
        self.inner.navigation.opening_id.get() == id
    }

    /// Returns the screen that the URL names, if it has yet to open.
    pub fn screen_request(&self) -> Option<Screen> {
        self.inner.navigation.request.borrow().clone()
    }

    /// Whether the URL has changed, and nothing has begun to open its screen.
    pub fn is_screen_request_waiting(&self) -> bool {
        self.inner.navigation.is_request_waiting.get()
    }

    /// Asks for the screen that the URL names. It opens once the saved sessions are restored.
    pub fn request_url(&self) {
        let navigation = &self.inner.navigation;
        self.begin_opening();
        navigation.shown.take();
        navigation.request.replace(Some(self.screen_in_url()));
        navigation.is_request_waiting.set(true);
        self.notify_navigated();
    }

    /// Records what is on the screen. Another page gets a new history entry.
    pub fn report_screen(&self, screen: &Screen) {
        let shown = Some((screen.clone(), self.session_id()));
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
                .is_some_and(|(_, session)| *session != self.session_id());
        let is_new_page =
            !is_link_page && previous.is_some_and(|(previous, _)| !previous.is_same_page(screen));
        let requested = self.screen_in_url();
        let has_content = route.fragment().is_some() && !route.has(Param::Homework);
        let keeps_url = !is_new_page && (requested == *screen || has_content);
        let route = match screen {
            _ if keeps_url => route,
            Screen::Playground => route.with_playground(self.chosen_options()),
            _ => route.with_screen(screen),
        };
        let route = match self
            .scene()
            .filter(|_| *screen == Screen::Playground && !route.has_session())
        {
            Some(scene) => route.with(Param::Scene, scene.name()),
            None => route.without(Param::Scene),
        };
        let entry = Entry {
            options: self.chosen_options(),
            session_key: self.session_key(),
        };
        history::write(&route, Some(&entry), is_new_page);
    }
}
