//! Finds the numbers that the script's revisions, log entries and leases have in a session that also
//! contains the reader's.

use crate::{Session, analysis::newest_state, time::LeaseEvent, view::EntryAction};
use lesson::{Citation, Counter};
use units::{LeaseId, StateHash};

/// The number of entries at the end of the log that are compared.
const MAX_ENTRIES: u64 = 256;
/// Longer values may be random, and are compared by length.
const MAX_COMPARED_VALUE_BYTES: usize = 64;
/// A key that ends in this many hex digits ends in a lease ID, as the keys of locks do.
const MIN_LEASE_ID_DIGITS: usize = 12;

/// A counter's events in order: the number of each, and a hash of what happened.
type Events = Vec<(u64, u64)>;

/// Returns the leases granted up to the playhead, each with the last command that started before it.
pub(super) fn lease_grants(session: &Session) -> Vec<(LeaseId, &str)> {
    let (chronicle, mut grants) = (
        &session.branches[session.current_branch].chronicle,
        Vec::new(),
    );
    for event in chronicle.leases.iter() {
        if event.what == LeaseEvent::Granted && event.at <= session.position() {
            let command = chronicle
                .commands
                .iter()
                .rev()
                .find(|command| command.at <= event.at);
            grants.push((
                event.lease,
                command.map_or("", |command| command.typed.parsed.short_name()),
            ));
        }
    }
    grants
}

fn hash_of(name: &[u8], value: &[u8]) -> u64 {
    let digits = name
        .iter()
        .rev()
        .take_while(|byte| byte.is_ascii_hexdigit())
        .count();
    let mut hash = StateHash::new();
    hash.bytes(if digits < MIN_LEASE_ID_DIGITS {
        name
    } else {
        &name[..name.len() - digits]
    });
    match value.len() {
        ..=MAX_COMPARED_VALUE_BYTES => hash.bytes(value),
        length => hash.len(length),
    };
    hash.finish()
}

/// Returns the events of `counter`. Revisions before `first_revision` are left out.
fn events(session: &Session, counter: Counter, first_revision: u64) -> Events {
    let mut events = Events::new();
    match (counter, newest_state(&session.scene)) {
        (Counter::Revision, None) => {}
        (Counter::Revision, Some(state)) => {
            events.push((first_revision, 0));
            for change in state
                .store
                .changes_in_revision_range(first_revision + 1..=state.store.revision())
            {
                let version = change.to_key_version();
                if version.revision.sub == 0 {
                    events.push((version.revision.main, hash_of(change.key(), &version.value)));
                }
            }
        }
        (Counter::Index, _) => {
            let logs = session.log_tails(MAX_ENTRIES);
            let newest = logs
                .iter()
                .max_by_key(|log| log.entries.last().map(|entry| (entry.term, entry.index)));
            for entry in newest.map_or(&[][..], |log| &log.entries) {
                let hash = match &entry.action {
                    EntryAction::Put { key, value } => hash_of(key, value),
                    EntryAction::Delete { key } => hash_of(key, b""),
                    EntryAction::Grant { ttl, .. } => ttl.0,
                    EntryAction::NewLeader => entry.term.0,
                    _ => 0,
                };
                events.push((entry.index.0, hash));
            }
        }
        (Counter::Lease, _) => {
            for (number, (_, command)) in (1..).zip(lease_grants(session)) {
                events.push((number, hash_of(command.as_bytes(), b"")));
            }
        }
    }
    events
}

/// The correspondence between the script's events and a session's, for one counter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Alignment {
    /// The script's number and the session's, for the script's events up to the first missing one.
    pairs: Vec<(u64, u64)>,
    script_end: u64,
    session_end: u64,
}

impl Alignment {
    fn new(script: &Events, session: &Events) -> Self {
        let mut candidates = session.iter();
        let pair = |(number, hash): &(u64, u64)| {
            Some((*number, candidates.find(|(_, other)| other == hash)?.0))
        };
        let end = |events: &Events| events.last().map_or(0, |(number, _)| *number);
        Self {
            pairs: script.iter().map_while(pair).collect(),
            script_end: end(script),
            session_end: end(session),
        }
    }

    fn last_found(&self) -> u64 {
        self.pairs.last().map_or(0, |(number, _)| *number)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Numbering([Alignment; 3]);

impl Numbering {
    /// Compares `session` with `script`, in which only the script has run. Both began at
    /// `first_revision`.
    pub(super) fn new(script: &Session, session: &Session, first_revision: u64) -> Self {
        Self(
            [Counter::Revision, Counter::Index, Counter::Lease].map(|counter| {
                Alignment::new(
                    &events(script, counter, first_revision),
                    &events(session, counter, first_revision),
                )
            }),
        )
    }

    /// Returns the session's number for the script's. Events that are still to come follow the
    /// session's last one.
    pub(crate) fn convert(&self, counter: Counter, number: u64) -> u64 {
        let alignment = &self.0[counter as usize];
        match alignment.pairs.iter().find(|(script, _)| *script == number) {
            Some((_, found)) => *found,
            None if number < alignment.last_found() => number,
            None => alignment
                .session_end
                .saturating_add(number - alignment.last_found()),
        }
    }

    /// Returns whether a number is right, once the session has caught up with the script.
    pub(crate) fn confirms(&self, citation: Citation) -> bool {
        let alignment = &self.0[citation.counter as usize];
        match citation.number {
            Some(number) => number.min(alignment.script_end) <= alignment.last_found(),
            None => alignment.script_end == alignment.session_end,
        }
    }
}
