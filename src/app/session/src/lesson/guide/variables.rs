//! The variables of a stage's caption and commands. They keep a lesson true whichever member wins an
//! election, and whatever the reader has done.

use raft::Role;

use crate::{FIRST_SHELL, Session, view::Power};
use units::{LeaseId, Micros};

/// Each variable that has a value now, with that value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variables(Vec<(&'static str, String)>);

impl Variables {
    pub fn of(session: &Session) -> Self {
        let cluster = session.cluster();
        let members = || cluster.members.iter();
        let is_isolated = |member: &usize| {
            let mut links = cluster
                .links
                .iter()
                .filter(|link| link.from == *member)
                .peekable();
            links.peek().is_some() && links.all(|link| link.cut_since.is_some())
        };
        let candidate = members().position(|member| member.role == Role::Candidate);
        let named = [
            ("$LEADER", cluster.leader),
            ("$CANDIDATE", candidate.or(cluster.leader)),
            (
                "$DOWN",
                members().position(|member| member.power == Power::Down),
            ),
            ("$ISOLATED", (0..cluster.members.len()).find(is_isolated)),
        ];
        let name = |(variable, member): (_, Option<usize>)| {
            Some((variable, cluster.name(member?).to_owned()))
        };
        let mut values: Vec<_> = named.into_iter().filter_map(name).collect();
        if let Some(lease) = lesson_lease(session) {
            values.push(("$LEASE", lease.to_string()));
            values.push(("$LETTER", session.lease_letter(lease)));
        }
        Self(values)
    }

    /// Replaces the variables that have a value.
    pub fn fill(&self, text: &str) -> String {
        let replace = |text: String, (name, value): &(&str, String)| text.replace(name, value);
        self.0.iter().fold(text.to_owned(), replace)
    }

    /// Keeps the earlier value of each variable that has none now.
    pub(super) fn update(&mut self, session: &Session) {
        let earlier = std::mem::replace(self, Self::of(session));
        self.0.extend(earlier.0);
    }
}

/// The living lease that one of the lesson's own shells was granted, or else the one granted last.
/// The reader types into the first shell, and may grant other leases there.
pub(super) fn lesson_lease(session: &Session) -> Option<LeaseId> {
    let shells = session
        .shells()
        .into_iter()
        .filter(|shell| shell.name != FIRST_SHELL);
    let granted = shells.filter_map(|shell| shell.lease).next_back();
    let mut leases = session.leases().leases.into_iter().map(|lease| lease.id);
    let own = leases.find(|id| granted == Some(id.to_string()));
    own.or_else(|| session.last_lease(Micros::ZERO))
}
