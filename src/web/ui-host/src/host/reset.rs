//! Resets the playground. The cluster that is left stays open, so that the user can return to it.

use super::{Host, Session, saved::read_state, session_switch::InactiveSession};

/// The panel state that marks a cluster that was left here. Its value is the session's key.
const LEFT_KEY: &str = "reset";

fn key_if_left(parked: &InactiveSession) -> Option<String> {
    Some(read_state(&parked.terminal.drafts, LEFT_KEY)).filter(|key| !key.is_empty())
}

impl Host {
    /// Switches to a new, empty cluster.
    pub fn reset_cluster(&self, config: sim::Config) {
        let session = Session::with_ready_cluster(config);
        if self.mark_as_left_if_used() {
            self.switch_session(|_| false, || Some(session));
        } else {
            self.replace_session(session);
        }
    }

    /// Returns the key, number of members and revision of each cluster that was left, latest first.
    pub fn earlier_clusters(&self) -> Vec<(String, usize, u64)> {
        let describe = |parked: &InactiveSession| {
            let (key, cluster) = (key_if_left(parked)?, parked.session.cluster());
            Some((key, cluster.voters, cluster.revision))
        };
        let parked = self.inner.sessions.parked.borrow();
        parked.iter().rev().filter_map(describe).collect()
    }

    /// Switches to one of the [`Self::earlier_clusters`].
    pub fn return_to_cluster(&self, key: &str) {
        self.mark_as_left_if_used();
        self.resume_session(key);
    }

    fn mark_as_left_if_used(&self) -> bool {
        let is_used = self.input_count() > 0
            || self.is_foreign_session()
            || !self.edited_programs().is_empty();
        if is_used {
            self.set_panel_state(LEFT_KEY, self.session_key());
        }
        is_used
    }
}
