//! Variables such as `$LEADER` in a stage's caption and commands. They keep a lesson correct
//! whichever member wins an election, and whatever the reader has done.

use raft::Role;

use crate::{Session, view::Power};
use units::{LeaseId, Micros};

/// The names and values of the stage variables, such as `$LEADER`, that currently have a value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variables(Vec<(&'static str, String)>);

impl Variables {
    pub fn from_session(session: &Session) -> Self {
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
            Some((variable, cluster.member_name(member?).to_owned()))
        };
        let mut values: Vec<_> = named.into_iter().filter_map(name).collect();
        if let Some(lease) = lesson_lease(session) {
            values.push(("$LEASE", lease.to_string()));
            values.push(("$LETTER", session.lease_letter(lease)));
        }
        Self(values)
    }

    /// Returns `text` with each variable replaced by its value. Variables without a value are left
    /// as they are.
    pub fn substitute(&self, text: &str) -> String {
        let replace = |text: String, (name, value): &(&str, String)| text.replace(name, value);
        self.0.iter().fold(text.to_owned(), replace)
    }

    /// Recomputes the variables from `session`. A variable that has no current value keeps its
    /// earlier one.
    pub(super) fn update(&mut self, session: &Session) {
        let earlier = std::mem::replace(self, Self::from_session(session));
        self.0.extend(earlier.0);
    }
}

/// Returns the lease that `$LEASE` stands for. It prefers a live lease granted in a shell that the
/// lesson opened, because the reader may grant unrelated leases in their own shells. Otherwise it is
/// the most recently granted lease.
pub(super) fn lesson_lease(session: &Session) -> Option<LeaseId> {
    let shells = session
        .shells()
        .into_iter()
        .filter(|shell| !crate::is_numbered_shell(&shell.name));
    let granted = shells.filter_map(|shell| shell.lease).next_back();
    let mut leases = session.leases().leases.into_iter().map(|lease| lease.id);
    let live_lease = leases.find(|id| granted == Some(id.to_string()));
    live_lease.or_else(|| session.last_lease(Micros::ZERO))
}
