//! The writes, faults and elections of a session, for the time bar and for exported figures.

use session::{
    play,
    view::{RecordKind, Span},
};
use ui_base::i18n::Strings;
use ui_features::i18n::FeatureStrings as _;
use ui_host::host::Host;
use units::Micros;

/// Only the latest events are marked.
const MAX_MARKS: usize = 40;
/// Commits within one such fraction of the session share a mark.
const TIME_COLUMNS: u32 = 200_000;
/// A write's mark is this long after its commit, so that the client has its response.
const RESPONSE_TIME: Micros = Micros::from_ms(20);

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
    /// The time of the commit and its revision, for a write other than the end of a lease.
    write: Option<(Micros, u64)>,
}

/// Returns the latest marks, with one for each revision.
pub(crate) fn find_marks(host: &Host, strings: &Strings) -> Vec<Mark> {
    keep_latest(find_all_marks(host, strings))
}

/// Returns the latest marks, with one for all the writes of a command, so that a loop does not push
/// earlier work out.
pub(crate) fn find_command_marks(host: &Host, strings: &Strings) -> Vec<Mark> {
    let commands = host.read(play::command_times);
    let mut marks: Vec<Mark> = Vec::new();
    // The number of commands before the last mark, and its first revision.
    let mut group = None;
    for mut mark in find_all_marks(host, strings) {
        let write = mark
            .write
            .map(|(time, revision)| (commands.partition_point(|start| *start <= time), revision));
        match (group, write) {
            (Some((command, first)), Some((same, last))) if command == same => {
                marks.pop();
                mark.label = format!("revisions {first}–{last}");
            }
            _ => group = write,
        }
        marks.push(mark);
    }
    keep_latest(marks)
}

fn keep_latest(mut marks: Vec<Mark>) -> Vec<Mark> {
    marks.split_off(marks.len().saturating_sub(MAX_MARKS))
}

fn find_all_marks(host: &Host, strings: &Strings) -> Vec<Mark> {
    let end = host.playhead_and_branch_end().1;
    let timeline = host.read(|session| {
        session.timeline(Span {
            from: Micros::ZERO,
            to: end,
            columns: TIME_COLUMNS,
        })
    });
    let mut marks: Vec<Mark> = Vec::new();
    let mut add = |time, kind, label, write| {
        marks.insert(
            marks.partition_point(|mark| mark.time <= time),
            Mark {
                time,
                kind,
                label,
                write,
            },
        );
    };
    for (index, commit) in timeline.commits.iter().enumerate() {
        let until_next = timeline
            .commits
            .get(index + 1)
            .map_or(RESPONSE_TIME, |next| {
                next.time.since(commit.time + Micros(1))
            });
        if let Some(revision) = commit.revision {
            let kind = match commit.kind {
                RecordKind::LeaseRevoke => Kind::LeaseEnd,
                _ => Kind::Write,
            };
            add(
                commit.time + RESPONSE_TIME.min(until_next),
                kind,
                format!("revision {revision}"),
                (kind == Kind::Write).then_some((commit.time, revision)),
            );
        }
    }
    for fault in &timeline.faults {
        add(
            fault.from,
            Kind::Fault,
            strings.language.localize(&fault.what),
            None,
        );
    }
    for term in &timeline.terms {
        add(
            term.from,
            Kind::Election,
            (strings.player().elected)(&term.leader),
            None,
        );
    }
    marks
}
