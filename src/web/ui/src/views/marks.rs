//! The writes, faults and elections of a session, for the time bar and for exported figures.

use session::model::MarkKind;
use ui_base::i18n::Strings;
use ui_features::i18n::FeatureStrings as _;
use ui_host::host::Host;
use units::Micros;

/// Only the latest events are marked.
const MAX_MARKS: usize = 40;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Write,
    /// The deletion of a lease's keys.
    LeaseEnd,
    Fault,
    Election,
}

impl Kind {
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::LeaseEnd => "lease",
            Self::Fault => "fault",
            Self::Election => "election",
        }
    }
}

#[derive(PartialEq, Eq)]
pub(crate) struct Mark {
    pub(crate) time: Micros,
    pub(crate) kind: Kind,
    pub(crate) label: String,
}

/// Returns the latest marks, with one for each revision.
pub(crate) fn find_marks(host: &Host, strings: &Strings) -> Vec<Mark> {
    labeled_marks(host, strings, false)
}

/// Returns the latest marks, with one for all the writes of a command.
pub(crate) fn find_command_marks(host: &Host, strings: &Strings) -> Vec<Mark> {
    labeled_marks(host, strings, true)
}

fn labeled_marks(host: &Host, strings: &Strings, groups_writes: bool) -> Vec<Mark> {
    let marks = host.read(|session| session.marks(MAX_MARKS, groups_writes));
    let label = |mark: session::model::Mark| {
        let (kind, label) = match mark.kind {
            MarkKind::Writes(first, last) if first < last => {
                (Kind::Write, format!("revisions {first}–{last}"))
            }
            MarkKind::Writes(revision, _) => (Kind::Write, format!("revision {revision}")),
            MarkKind::LeaseEnd(revision) => (Kind::LeaseEnd, format!("revision {revision}")),
            MarkKind::Fault(fault) => (Kind::Fault, strings.language.localize(&*fault)),
            MarkKind::Election(leader) => (Kind::Election, (strings.player().elected)(&leader)),
        };
        Some(Mark {
            time: mark.time,
            kind,
            label,
        })
    };
    marks.into_iter().filter_map(label).collect()
}
