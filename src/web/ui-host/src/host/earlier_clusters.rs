//! Keeps the clusters that the user leaves in *My work*. A saved cluster never changes, because a
//! lecture may use it as a demonstration.

use super::{Host, Session, saved};
use session::script::Style;
use ui_base::platform::{
    browser,
    storage::saved_work::{SavedWork, WorkKind},
};

/// The panel state that marks a session as listed. Without it, a reload would bring a deleted one back.
const LISTED_KEY: &str = "listed";

/// Returns a script's lines without those that only depend on how long its clock ran.
fn inputs(script: &str) -> impl Iterator<Item = &str> {
    let is_input = |line: &&str| !matches!(line.split(' ').next(), Some("end" | "at" | "hash"));
    script.lines().filter(is_input)
}

/// Adds a session to *My work*, unless it is there. Returns `None` for a session that cannot be saved, or
/// that belongs to an embed.
pub fn list_cluster(session: &Session) -> Option<SavedWork> {
    let script = session
        .to_script()
        .filter(|_| !browser::is_in_iframe())?
        .to_text(Style::Short);
    let listed = WorkKind::Cluster.find(|other| inputs(other).eq(inputs(&script)));
    Some(listed.unwrap_or_else(|| WorkKind::Cluster.add("", &script)))
}

impl Host {
    /// Saves the active session as an earlier cluster, unless the user has added nothing to it.
    pub fn list_as_earlier_cluster(&self) {
        if !self.is_untouched() && !self.read(Session::is_guided) {
            self.read(list_cluster);
        }
        self.set_panel_state(LISTED_KEY, "1".to_owned());
    }

    /// Returns a copy of the user's own playground, even while another session is active. It has no other
    /// branches, because a lecture's link may carry it.
    pub fn playground_session(&self) -> Option<Session> {
        let copy = |session: &Session, origin| {
            (!session.is_guided() && origin != super::SessionOrigin::Tour)
                .then(|| session.without_other_branches())
        };
        let parked = self.inner.sessions.parked.borrow();
        let mut latest_first = parked.iter().rev();
        self.read(|session| copy(session, self.origin()))
            .or_else(|| latest_first.find_map(|other| copy(&other.session, other.origin())))
    }

    /// Lists the earlier clusters and edited programs that releases up to `206b9e22` stored only with a
    /// tab's sessions.
    pub fn list_restored_work(&self) {
        self.map_sessions(|_, session, drafts| {
            if saved::read_state(drafts, LISTED_KEY).is_empty()
                && !saved::read_state(drafts, super::reset::LEFT_KEY).is_empty()
            {
                list_cluster(session);
            }
            super::programs::list_unlisted_programs(drafts);
        });
        for parked in self.inner.sessions.parked.borrow().iter() {
            saved::write_state(&parked.terminal.drafts, LISTED_KEY, "1".to_owned());
            super::programs::mark_programs_as_listed(&parked.terminal.drafts);
        }
        super::programs::mark_programs_as_listed(&self.drafts());
    }
}
