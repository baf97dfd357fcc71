//! A screen's state that belongs to the active session.

use std::cell::RefCell;

use ui_host::host::Host;

/// A value that outlives its screen, so that a look at the catalog loses nothing. It returns to its default
/// when another session becomes active.
#[derive(Default)]
pub(super) struct SessionLocal<T>(RefCell<(u32, T)>);

impl<T: Clone + Default> SessionLocal<T> {
    pub(super) fn get(&self, host: &Host) -> T {
        match &*self.0.borrow() {
            (session, value) if *session == host.session_id() => value.clone(),
            _ => T::default(),
        }
    }

    pub(super) fn update(&self, host: &Host, change: impl FnOnce(&mut T)) {
        let mut value = self.get(host);
        change(&mut value);
        self.0.replace((host.session_id(), value));
    }
}
