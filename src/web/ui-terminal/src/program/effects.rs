//! Annotates each line of a running program with what its calls caused.

use super::variables::summarize;
use crate::i18n::{TerminalStrings as _, program::Program};
use etcd::api::Response;
use session::{
    Session,
    view::{CallStatus, EntryAction, GoCall, GoRun},
};
use ui_base::i18n::Strings;

/// A line in a longer loop shows only its latest call.
const MAX_CALLS_PER_LINE: usize = 3;

/// The number of entries at the end of each log that are searched for a call's entry.
const MAX_ENTRIES_SEARCHED: u64 = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LineAnnotation {
    pub(super) line: u32,
    /// The value of the `data-kind` attribute, which selects the annotation's color.
    pub(super) kind: &'static str,
    pub(super) text: String,
    /// The number of the call, unless the annotation is about something else.
    pub(super) call: Option<u32>,
}

/// Says what a read has found.
fn describe_response(session: &Session, call: (u64, u32), strings: &Program) -> String {
    match session.recent_call(call) {
        Some((_, Some(Ok(Response::Range(range))))) => match &range.kvs[..] {
            [pair] if range.count == 1 => (strings.call_found)(&summarize(&format!(
                "{:?}",
                String::from_utf8_lossy(&pair.value)
            ))),
            _ => (strings.call_counted)(range.count),
        },
        _ => strings.call_answered.to_owned(),
    }
}

/// Returns annotations for the source lines that have called etcd, and one for the line at which
/// the program is frozen. If a `shell` name is given, call annotations start with that name, to
/// tell runs of the same program apart.
pub(super) fn annotate_lines(
    session: &Session,
    run: &GoRun,
    shell: Option<&str>,
    strings: &Strings,
) -> Vec<LineAnnotation> {
    let logs = session.log_tails(MAX_ENTRIES_SEARCHED);
    let granted = |call: &GoCall| {
        let mut entries = logs.iter().flat_map(|log| &log.entries);
        match &entries
            .find(|entry| call.entry == Some((entry.index, entry.term)))?
            .action
        {
            EntryAction::Grant { letter, id, .. } => Some((letter, *id)),
            _ => None,
        }
    };
    let (strings, leases) = (strings.program(), session.leases().leases);
    let describe = |call: &GoCall| match (&call.end, granted(call), call.revision) {
        (CallStatus::Waits, ..) if run.runs => ("waiting", strings.call_waits.to_owned()),
        (CallStatus::Waits, ..) => ("waiting", strings.call_unanswered.to_owned()),
        (CallStatus::Refused(error), _, Some(revision)) if call.entry.is_some() => {
            ("failed", (strings.call_failed_but_wrote)(error, revision))
        }
        (CallStatus::Refused(error), ..) => ("failed", error.clone()),
        (_, Some((letter, id)), _) => {
            let exists = leases.iter().any(|lease| lease.id == id);
            ("lease", (strings.call_granted)(letter, exists))
        }
        (_, _, Some(revision)) if call.entry.is_some() => ("wrote", (strings.call_wrote)(revision)),
        (_, _, Some(revision)) => ("read", (strings.call_read)(revision)),
        (CallStatus::Answered, ..) => (
            "read",
            describe_response(session, (run.run, call.number), strings),
        ),
    };
    let frozen_at = run
        .routines
        .first()
        .and_then(|routine| routine.places.first());
    let frozen = frozen_at
        .filter(|_| run.frozen)
        .map(|(_, line)| LineAnnotation {
            line: *line,
            kind: "failed",
            text: strings.frozen_here.to_owned(),
            call: None,
        });
    let mut annotations = Vec::from_iter(frozen);
    let mut by_line = std::collections::BTreeMap::<u32, Vec<&GoCall>>::new();
    for call in &run.calls {
        by_line.entry(call.line).or_default().push(call);
    }
    for calls in by_line.values() {
        let count = if calls.len() > MAX_CALLS_PER_LINE {
            1
        } else {
            calls.len()
        };
        for call in &calls[calls.len() - count..] {
            let (kind, text) = describe(call);
            let text = shell.map_or_else(|| text.clone(), |shell| format!("{shell}: {text}"));
            annotations.push(LineAnnotation {
                line: call.line,
                kind,
                text,
                call: Some(call.number),
            });
        }
    }
    annotations
}
