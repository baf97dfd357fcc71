//! Describes what a command did, as candidates for a step's `expect` lines.

use crate::{Session, analysis::newest_state, view::LineKind};

/// The number of key changes that one step expects.
const MAX_KEY_CHANGES: usize = 3;

/// Longer lines of output are matched by their ending.
const MAX_PRINTED_CHARS: usize = 60;

/// Quotes a word of an `expect` line if it needs that. Returns `None` if the syntax cannot express it.
fn quote(text: &str) -> Option<String> {
    let is_plain = |ch: char| ch.is_alphanumeric() || "/-_.:".contains(ch);
    if !text.is_empty() && text.chars().all(is_plain) {
        return Some(text.to_owned());
    }
    let mark = ['"', '\''].into_iter().find(|mark| !text.contains(*mark))?;
    (!text.contains(char::is_control)).then(|| format!("{mark}{text}{mark}"))
}

fn quote_bytes(bytes: &[u8]) -> Option<String> {
    quote(str::from_utf8(bytes).ok()?)
}

/// Returns the faults, elections, key changes and compactions between two states of a session.
pub(super) fn cluster_changes(before: &Session, after: &Session) -> Vec<String> {
    let chronicle = |session: &Session| session.branches[session.current_branch].chronicle.clone();
    let (old, new) = (chronicle(before), chronicle(after));
    let faults = new.faults.iter().skip(old.faults.len());
    let mut changes: Vec<String> = faults
        .filter_map(|fault| Some(format!("happened {}", quote(&fault.what.to_string())?)))
        .collect();
    let last_election = old
        .elections
        .iter()
        .rev()
        .find_map(|change| change.leader_term_and_index);
    changes.push(format!(
        "led * after t{}",
        last_election.map_or(0, |(term, _)| term.0)
    ));
    let (Some(old), Some(new)) = (newest_state(&before.scene), newest_state(&after.scene)) else {
        return changes;
    };
    let revision = old.store.revision();
    if new.store.revision() > revision {
        let written = new
            .store
            .changes_in_revision_range(revision + 1..=new.store.revision());
        changes.extend(written.take(MAX_KEY_CHANGES).filter_map(|change| {
            let version = change.to_key_version();
            let key = quote_bytes(change.key())?;
            let is_first_change = old.store.history(change.key()).is_empty();
            let after = if is_first_change {
                String::new()
            } else {
                format!(" after r{revision}")
            };
            if version.is_tombstone() {
                return Some(format!("deleted {key}{after}"));
            }
            let value =
                quote_bytes(&version.value).filter(|value| value.len() <= MAX_PRINTED_CHARS);
            let value = value.map(|value| format!(" = {value}")).unwrap_or_default();
            let leased = if version.lease.0 == 0 { "" } else { " leased" };
            Some(format!("put {key}{value}{after}{leased}"))
        }));
    }
    if new.store.compacted() > old.store.compacted() {
        changes.push(format!("compacted r{}", new.store.compacted()));
    }
    changes
}

/// Returns `printed` expectations for the end of a command's output, the most specific first.
pub(super) fn printed_lines(output: &[(LineKind, String)]) -> Vec<String> {
    let pattern = |(_, text): &(LineKind, String)| {
        let excess = text.chars().count().saturating_sub(MAX_PRINTED_CHARS);
        let ending: String = text.chars().skip(excess).collect();
        quote(&if excess > 0 {
            format!("*{ending}")
        } else {
            ending
        })
    };
    let is_error = output
        .last()
        .is_some_and(|(kind, _)| *kind == LineKind::Err);
    let counts: &[usize] = if is_error { &[1] } else { &[2, 1] };
    let candidate = |count: &usize| {
        let lines = &output[output.len().checked_sub(*count)?..];
        let patterns: Option<Vec<String>> = lines.iter().map(pattern).collect();
        Some(format!("printed {}", patterns?.join(" ")))
    };
    counts.iter().filter_map(candidate).collect()
}
