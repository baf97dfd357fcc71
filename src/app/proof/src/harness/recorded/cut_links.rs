//! The links that a case has cut, and what that means for the directives that wait. Every player
//! uses these rules, so that a case waits for the same state on real and simulated members.

use std::collections::BTreeSet;

use units::Micros;

/// The time that `@node-start` gives a member with a cut link. Such a member may never become
/// healthy, so there is no condition to wait for.
pub const START_WAIT_DURING_CUT: Micros = Micros::from_secs(1);

/// The time that `@await-rejoin` lets the stalled messages take effect. One of them may start an
/// election.
pub const STALLED_MESSAGE_WAIT: Micros = Micros::from_secs(1);

/// The directions in which packets are dropped, as the indexes of the sender and the receiver.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CutLinks(BTreeSet<(usize, usize)>);

impl CutLinks {
    /// Cuts or heals one direction.
    pub fn set(&mut self, from: usize, to: usize, is_cut: bool) {
        if is_cut {
            self.0.insert((from, to));
        } else {
            self.0.remove(&(from, to));
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the sender and receiver of each cut direction.
    pub fn iter(&self) -> impl Iterator<Item = (usize, usize)> {
        self.0.iter().copied()
    }

    /// Returns whether a link to or from the member is cut.
    pub fn affects(&self, member: usize) -> bool {
        self.iter().any(|(from, to)| from == member || to == member)
    }

    /// Returns the `running` members that must agree before `leader` counts as the leader,
    /// including itself. These are the ones that it can exchange packets with.
    ///
    /// Returns `None` if cuts leave it without a quorum of the cluster's `size`, because an
    /// isolated leader still claims to lead until it steps down.
    pub fn supporters(&self, leader: usize, running: &[usize], size: usize) -> Option<Vec<usize>> {
        let is_connected = |member: &usize| {
            !self.0.contains(&(leader, *member)) && !self.0.contains(&(*member, leader))
        };
        let connected: Vec<usize> = running.iter().copied().filter(is_connected).collect();
        (self.is_empty() || connected.len() > size / 2).then_some(connected)
    }
}

impl FromIterator<(usize, usize)> for CutLinks {
    fn from_iter<I: IntoIterator<Item = (usize, usize)>>(directions: I) -> Self {
        Self(directions.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::CutLinks;

    #[test]
    fn leader_needs_a_quorum_that_it_reaches_in_both_directions() {
        let cuts = CutLinks::from_iter([(0, 1), (2, 0)]);
        assert_eq!(cuts.supporters(0, &[0, 1, 2], 3), None);
        assert_eq!(cuts.supporters(1, &[0, 1, 2], 3), Some(vec![1, 2]));
        assert_eq!(cuts.supporters(1, &[0, 1], 3), None);
    }

    /// A member that was started with `--force-new-cluster` leads without the others.
    #[test]
    fn without_cuts_the_running_members_decide() {
        assert_eq!(CutLinks::default().supporters(0, &[0], 3), Some(vec![0]));
    }
}
