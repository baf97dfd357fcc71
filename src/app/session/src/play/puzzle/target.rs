//! Converts between a history puzzle's goal and its `target` lines, which replace the solution in homework.

use std::sync::Arc;

use super::{
    Game, MoveError, Variant,
    commands::{run_to_end, settle},
    difference::compare,
};
use crate::{
    FIRST_SHELL, Input, Session,
    model::{LeaseModel, StoreModel},
};
use lesson::{
    CannotAssign, parse,
    puzzle::{Chapter, KeyChange, TargetEvent},
    student_copy,
};
use units::{Arrange, LeaseId, golang};

/// Like [`student_copy`], but first gives a history puzzle its `target` lines.
///
/// # Errors
/// Also fails if those would not create the same history.
pub fn puzzle_without_solution(text: &str) -> Result<String, CannotAssign> {
    with_target(text).map_or_else(|| student_copy(text, false), Ok)
}

fn open(text: &str) -> Option<Game> {
    Game::new(Arc::new(parse("lesson", text).ok()?), Variant::Original).ok()
}

fn with_target(text: &str) -> Option<String> {
    parse("lesson", text)
        .ok()?
        .puzzle()
        .filter(|puzzle| puzzle.chapter() == Chapter::History && puzzle.target.is_empty())?;
    let game = open(text)?;
    let mut described = text.to_owned();
    let solved = game.with_lines(&game.step().lines).ok()?;
    for turn in 0..solved.turns.len() {
        for event in describe(solved.session_after(turn), solved.session_after(turn + 1)) {
            described += &format!("\ntarget {event}");
        }
    }
    let stripped = student_copy(&described, false).ok()?;
    let created = open(&stripped)?;
    let (goal, created) = (game.goal()?, created.goal()?);
    let is_same = compare(goal, created).first.is_none() && compare(created, goal).first.is_none();
    is_same.then_some(stripped)
}

/// Returns what a revision did to each key, in order.
fn changes_in(session: &Session, store: &StoreModel, revision: u64) -> Vec<KeyChange> {
    let mut changes = Vec::new();
    for row in &store.rows {
        let change = |value, lease| KeyChange {
            key: row.key.to_vec(),
            value,
            lease,
        };
        for version in &row.values {
            if version.mod_revision == revision {
                let lease = (version.lease != LeaseId::default())
                    .then(|| session.lease_letter(version.lease));
                changes.push((
                    version.sub_revision,
                    change(Some(version.value.to_vec()), lease),
                ));
            } else if let Some(deletion) = version.deletion().filter(|end| end.main == revision) {
                changes.push((deletion.sub, change(None, None)));
            }
        }
    }
    changes.arrange_by_key(|(order, _)| *order);
    changes.into_iter().map(|(_, change)| change).collect()
}

/// Returns the events that one move caused.
fn describe(before: &Session, after: &Session) -> Vec<TargetEvent> {
    let (old, new) = (before.whole_store_model(), after.whole_store_model());
    let lacks = |store: &StoreModel, lease: &LeaseModel| {
        store.leases.iter().all(|other| other.id != lease.id)
    };
    let granted = new.leases.iter().filter(|lease| lacks(&old, lease));
    let mut events: Vec<_> = granted
        .map(|lease| TargetEvent::Lease(lease.ttl.as_secs()))
        .collect();
    let mut ended: Vec<_> = old
        .leases
        .iter()
        .filter(|lease| lacks(&new, lease))
        .collect();
    ended.arrange_by_key(|lease| lease.expires);
    events.extend(ended.iter().map(
        |lease| match lease.expires.is_some_and(|at| at <= after.now()) {
            true => TargetEvent::Expiry(lease.letter.clone()),
            false => TargetEvent::Revocation(lease.letter.clone()),
        },
    ));
    for revision in (old.revision + 1..=new.revision).filter(|_| ended.is_empty()) {
        events.push(TargetEvent::Revision(changes_in(after, &new, revision)));
    }
    events.extend((new.oldest > old.oldest).then_some(TargetEvent::Compaction(new.oldest)));
    events.extend(
        after
            .open_watches()
            .iter()
            .skip(before.open_watches().len())
            .map(|watch| TargetEvent::Watch {
                key: watch.key.to_vec(),
                range_end: watch.range_end.to_vec(),
                start: watch.start,
            }),
    );
    events
}

fn shell_word(bytes: &[u8]) -> String {
    format!(
        "'{}'",
        String::from_utf8_lossy(bytes).replace('\'', r"'\''")
    )
}

/// Returns a command that causes the event.
fn command_for(session: &Session, event: &TargetEvent) -> Result<String, MoveError> {
    let lease = |label: &str| {
        session
            .lease_with_letter(label)
            .ok_or_else(|| MoveError::NoLease(label.to_owned()))
    };
    let request = |change: &KeyChange, quote: fn(&[u8]) -> String| {
        let (key, lease) = (
            quote(&change.key),
            change.lease.as_deref().map(lease).transpose()?,
        );
        let flag = lease.map(|id| format!(" --lease={id}")).unwrap_or_default();
        Ok::<_, MoveError>(change.value.as_ref().map_or_else(
            || format!("del -- {key}"),
            |value| format!("put{flag} -- {key} {}", quote(value)),
        ))
    };
    Ok(match event {
        TargetEvent::Revision(changes) if changes.len() == 1 => {
            format!("etcdctl {}", request(&changes[0], shell_word)?)
        }
        TargetEvent::Revision(changes) => {
            let requests = changes.iter().map(|change| request(change, golang::quote));
            let input = format!(
                "\n{}\n\n",
                requests.collect::<Result<Vec<_>, _>>()?.join("\n")
            );
            format!("etcdctl txn <<<{}", shell_word(input.as_bytes()))
        }
        TargetEvent::Lease(seconds) => format!("etcdctl lease grant {seconds}"),
        TargetEvent::Expiry(label) => {
            let end = lease(label).ok().and_then(|id| {
                session
                    .leases()
                    .leases
                    .iter()
                    .find(|lease| lease.id == id)?
                    .expires
            });
            format!(
                "sleep {}",
                end.map_or(0, |end| end.since(session.now()).0.div_ceil(1_000_000))
            )
        }
        TargetEvent::Revocation(label) => format!("etcdctl lease revoke {}", lease(label)?),
        TargetEvent::Compaction(revision) => format!("etcdctl compaction {revision}"),
        TargetEvent::Watch {
            key,
            range_end,
            start,
        } => {
            let range = match &range_end[..] {
                [] => shell_word(key),
                [0] => "'' --prefix".to_owned(),
                _ => format!("{} {}", shell_word(key), shell_word(range_end)),
            };
            format!("etcdctl watch --rev={start} {range} >/dev/null &")
        }
    })
}

/// Returns the session in which the events have happened.
pub(super) fn create(start: &Session, events: &[TargetEvent]) -> Result<Session, MoveError> {
    if events.len() > 2 * super::MAX_MOVES {
        return Err(MoveError::TooMany(super::MAX_MOVES));
    }
    let mut session = start.clone();
    for event in events {
        let line = command_for(&session, event)?;
        session.apply_input(Input::Submit {
            shell: FIRST_SHELL.to_owned(),
            line,
        })?;
        run_to_end(&mut session)?;
        settle(&mut session, matches!(event, TargetEvent::Watch { .. }));
    }
    Ok(session)
}
