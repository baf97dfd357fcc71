//! Moves that are typed commands. A command runs on a copy of the session first. What it did there
//! decides whether it is a move, a free look, or not allowed.

use super::{Game, MoveError, Turn};
use crate::{
    FIRST_SHELL, Input, Refusal, Session,
    play::POLL_INTERVAL,
    view::{ShellState, Traffic},
};
use etcd::api::Request;
use forms::ClientRequest;
use lesson::puzzle::Move;
use units::{Micros, StateHash};

const MAX_DURATION: Micros = Micros::from_secs(600);
/// Stops a command that computes or sends requests without end.
const MAX_CPU_SLICES: u64 = 20;
const MAX_REQUESTS: usize = 20;
/// The time for a watch to catch up, which etcd does every 100 ms.
const DELIVERY_TIME: Micros = Micros::from_ms(130);

impl Game {
    /// Runs a command for which [`Self::play`] returned `ChangesNothing`, to show its output.
    pub fn look(session: &Session, text: &str) -> Option<Session> {
        let mut session = submit(session, &with_lease_ids(session, text).ok()?).ok()?;
        run_to_end(&mut session).ok()?;
        Some(session)
    }

    pub(super) fn run_command(&self, text: &str) -> Result<Turn, MoveError> {
        let before = self.session();
        let mut line = with_lease_ids(before, text)?;
        let mut trial = submit(before, &line)?;
        run_to_end(&mut trial)?;
        let programs = trial
            .scene
            .started_programs
            .iter()
            .filter(|program| program.run > before.scene.runs);
        let sleeps = programs
            .filter(|program| program.argv.first().is_some_and(|name| name == b"sleep"))
            .count();
        let has_slept = sleeps > 0 && trial.now() > before.now();
        let state = trial.shell_state(FIRST_SHELL);
        trial.advance(DELIVERY_TIME);
        let requests = requests_after(&trial, before.scene.runs);
        let has_written = trial.commit_index() > before.commit_index() && !requests.is_empty();
        let fault_count = |session: &Session| {
            session.branches[session.current_branch]
                .chronicle
                .faults
                .len()
        };
        if state == Some(ShellState::Reading) {
            return Err(MoveError::NeedsInput);
        } else if fault_count(&trial) > fault_count(before)
            || (has_written && !requests.iter().all(|request| is_allowed(request)))
        {
            return Err(MoveError::NotAllowed);
        } else if !has_slept && has_same_effect_as_idling(before, &trial) {
            return Err(MoveError::ChangesNothing);
        } else if requests.len() + sleeps > 1 {
            return Err(MoveError::SeveralCommands);
        }
        if state == Some(ShellState::Holding) {
            // The picture shows a watch's events, which would push the prompt out of view.
            line += " >/dev/null &";
        }
        let mut frames = vec![submit(before, &line)?];
        let mut session = frames[0].clone();
        run_to_end(&mut session)?;
        if has_written && self.puzzle().repeats_writes {
            session = submit(&session, &line)?;
            frames.push(session.clone());
            run_to_end(&mut session)?;
        }
        settle(&mut session, !has_written);
        frames.push(session);
        Ok(Turn {
            played: Move::Command(with_lease_labels(before, text)),
            frames,
        })
    }
}

const fn is_allowed(request: &ClientRequest) -> bool {
    match request {
        ClientRequest::Call(call) => matches!(
            call,
            Request::Range(_)
                | Request::Put(_)
                | Request::DeleteRange(_)
                | Request::Txn(_)
                | Request::Compact(_)
                | Request::LeaseGrant(_)
                | Request::LeaseRevoke(_)
        ),
        _ => true,
    }
}

fn requests_after(session: &Session, run: u64) -> Vec<&ClientRequest> {
    session
        .scene
        .exchanges
        .iter_from(&(run + 1, 0))
        .map(|(_, exchange)| &exchange.request)
        .collect()
}

fn has_same_effect_as_idling(before: &Session, after: &Session) -> bool {
    let fingerprint = |session: &Session| {
        let mut hash = StateHash::new();
        for state in session.world().nodes().map(sim::Node::state) {
            hash.u64(state.store.revision())
                .i64(state.store.compacted());
            for (id, _) in state.lessor.iter() {
                hash.u64(state.lessor.expiry(id).map_or(0, |at| at.0));
            }
        }
        hash.len(session.world().client_watchers().count()).finish()
    };
    let mut idle = before.clone();
    idle.advance(after.now().since(before.now()));
    fingerprint(&idle) == fingerprint(after)
}

fn submit(session: &Session, line: &str) -> Result<Session, MoveError> {
    session
        .scene
        .check_single_command(FIRST_SHELL, line)
        .map_err(|error| match error {
            Refusal::ManyCommands => MoveError::SeveralCommands,
            _ => MoveError::NeedsInput,
        })?;
    // etcdctl accepts this abbreviation of `compaction`, but the shell knows only the full name.
    let program = if line.starts_with("compact ") {
        "etcdctl "
    } else {
        ""
    };
    let mut session = session.clone();
    session.apply_input(Input::Submit {
        shell: FIRST_SHELL.to_owned(),
        line: format!("{program}{line}"),
    })?;
    Ok(session)
}

pub(super) fn run_to_end(session: &mut Session) -> Result<(), MoveError> {
    let (deadline, slices, run) = (
        session.now() + MAX_DURATION,
        session.scene.cpu_slices,
        session.scene.runs.saturating_sub(1),
    );
    while session.shell_state(FIRST_SHELL) == Some(ShellState::Running) {
        if requests_after(session, run).len() > MAX_REQUESTS {
            return Err(MoveError::SeveralCommands);
        }
        if session.now() > deadline
            || session.scene.cpu_slices > slices + MAX_CPU_SLICES
            || session.next_event_time().is_none()
        {
            return Err(MoveError::TooLong(MAX_DURATION.as_secs()));
        }
        session.step_and_record();
    }
    Ok(())
}

/// Delivers what is in flight. etcd looks for expired leases only twice a second, so this also waits for
/// overdue ones: sleeping for exactly the TTL is enough.
pub(super) fn settle(session: &mut Session, may_have_new_watch: bool) {
    session.advance(if may_have_new_watch {
        DELIVERY_TIME
    } else {
        POLL_INTERVAL
    });
    let deadline = session.now() + Micros::from_secs(1);
    let is_overdue = |session: &Session| {
        session
            .leases()
            .leases
            .iter()
            .any(|lease| lease.expires.is_some_and(|at| at <= session.now()))
    };
    while session.now() < deadline && (session.traffic() != Traffic::Quiet || is_overdue(session)) {
        session.advance(POLL_INTERVAL);
    }
}

/// Replaces `$A` with the ID of lease A.
fn with_lease_ids(session: &Session, text: &str) -> Result<String, MoveError> {
    let mut parts = text.split('$');
    let mut line = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_at(
            part.find(|ch: char| !ch.is_ascii_alphanumeric() && ch != '_')
                .unwrap_or(part.len()),
        );
        if matches!(name.as_bytes(), [b'A'..=b'Z']) {
            let id = session
                .lease_with_letter(name)
                .ok_or_else(|| MoveError::NoLease(name.to_owned()))?;
            line.extend([&id.to_string(), rest]);
        } else {
            line.extend(["$", part]);
        }
    }
    Ok(line)
}

/// Replaces lease IDs with labels, because changing an earlier move changes the IDs.
fn with_lease_labels(session: &Session, text: &str) -> String {
    session
        .leases()
        .leases
        .iter()
        .fold(text.to_owned(), |text, lease| {
            text.replace(
                &lease.id.to_string(),
                &format!("${}", session.lease_letter(lease.id)),
            )
        })
}
