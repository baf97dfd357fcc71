//! Where a session came from. The origin is saved with the session's UI state.

use super::{Drafts, saved};

const STATE_KEY: &str = "origin";

/// The source of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionOrigin {
    /// The user's own cluster, or a lesson that they opened.
    Own,
    /// A separate cluster for the tour, which needs an empty store.
    Tour,
    /// A lesson that a homework link opened. Practice never resumes it.
    Homework,
    /// A shared link or a script.
    Link,
    /// The dialog for a new cluster with custom settings.
    CustomSettings,
    /// The counterexample search.
    Counterexample,
    /// A copy of a real etcd database.
    DatabaseCopy,
    /// The cluster beside a lab sheet.
    Sheet,
}

/// The names under which the origins are stored.
const NAMES: [(SessionOrigin, &str); 7] = [
    (SessionOrigin::Tour, "tour"),
    (SessionOrigin::Homework, "homework"),
    (SessionOrigin::Link, "link"),
    (SessionOrigin::CustomSettings, "settings"),
    (SessionOrigin::Counterexample, "counterexample"),
    (SessionOrigin::DatabaseCopy, "database"),
    (SessionOrigin::Sheet, "sheet"),
];

impl SessionOrigin {
    /// Whether no tab leads to the session, so that a notice has to name it and offer the way back.
    pub const fn is_foreign(self) -> bool {
        !matches!(self, Self::Own | Self::Tour | Self::Homework | Self::Sheet)
    }

    pub fn load(drafts: &Drafts) -> Self {
        let stored = saved::read_state(drafts, STATE_KEY);
        let found = NAMES.iter().find(|(_, name)| *name == stored);
        found.map_or(Self::Own, |(origin, _)| *origin)
    }

    pub fn store(self, drafts: &Drafts) {
        let name = NAMES.iter().find(|(origin, _)| *origin == self);
        saved::write_state(
            drafts,
            STATE_KEY,
            name.map_or("", |(_, name)| name).to_owned(),
        );
    }
}
