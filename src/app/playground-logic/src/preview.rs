//! Finds out what a command will do, by running it on a copy of the session.
//!
//! Every fact comes from the copy's request, response or store. If the command does not end within
//! the budget, or another client writes meanwhile, there is no preview.

use bytes::Bytes;

use crate::facts::store_of;
use etcd::{
    api::{Error, KeyValue, RangeRequest, Request, Response},
    store::Store,
};
use forms::ClientRequest;
use session::{Input, Session, Status, view::ShellState};
use units::{Arrange as _, LeaseId, Micros};

const COMMAND_BYTES_MAX: usize = 8_000;
/// Enough events for etcdctl's five-second timeout in a cluster of seven.
const EVENTS_MAX: usize = 3_000;
/// How long after a fault the quorum is checked. An election normally ends within this time.
pub const SETTLE_SECS: u64 = 5;

pub use session::model::Comparison;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Holds each returned key with its `mod_revision`, in key order.
    Read(Vec<(Bytes, u64)>),
    Count(u64),
    Put {
        key: Bytes,
        is_new: bool,
        lease: Option<LeaseId>,
        /// The lease that the key had, and no longer has.
        detached: Option<LeaseId>,
    },
    Delete,
    Transaction {
        comparisons: Vec<Comparison>,
        succeeded: bool,
    },
    /// Holds the oldest revision that stays readable.
    Compact(u64),
    Grant {
        lease: LeaseId,
        ttl: u64,
    },
    Revoke(LeaseId),
    Fault {
        connected: usize,
        voters: usize,
        has_quorum: bool,
    },
    /// Holds the request's error.
    Error(Error),
}

#[derive(Debug)]
pub struct Preview {
    pub effect: Effect,
    /// The revision that the command creates.
    pub revision: Option<u64>,
    /// The keys that the command deletes, in key order.
    pub deleted: Vec<Bytes>,
    pub written: Vec<Bytes>,
    /// The copy of the session, after the command.
    pub after: Session,
}

/// Runs events until `is_done`. Returns `None` if that takes too many.
fn run_until(copy: &mut Session, mut is_done: impl FnMut(&mut Session) -> bool) -> Option<()> {
    for _ in 0..EVENTS_MAX {
        if is_done(copy) {
            return Some(());
        }
        let wait = copy.next_event_time()?.since(copy.now());
        copy.advance(wait.max(Micros(1)));
    }
    None
}

fn newest_store(session: &Session) -> Option<&Store> {
    store_of(session, session.best_informed_member())
}

impl Preview {
    /// Previews one etcdctl request or fault as it would run if it were typed into `shell`.
    pub fn new(session: &Session, shell: &str, line: &str) -> Option<Self> {
        let line = line.trim_start();
        if line.len() > COMMAND_BYTES_MAX || session.is_in_past() || session.has_work_in_progress()
        {
            return None;
        }
        let (preparation, shell) = match session.shell_state(shell) {
            None => (
                Some(Input::OpenShell {
                    name: shell.to_owned(),
                }),
                shell.to_owned(),
            ),
            Some(ShellState::Idle) => (None, shell.to_owned()),
            Some(ShellState::Holding) => {
                let (action, name) = session.shell_copy(shell);
                (Some(action), name)
            }
            Some(ShellState::Running | ShellState::Reading) => return None,
        };
        let (mut copy, shell) = (session.without_other_branches(), shell.as_str());
        preparation
            .map(|action| copy.apply_input(action))
            .transpose()
            .ok()?;
        let words = copy.words_of_plain_command(shell, line)?;
        let is_fault = session.parse_faults(line).is_some();
        if !is_fault && !is_previewed_command(session, &words) {
            return None;
        }
        let (ticket, mut report) = (copy.exec(shell, line, None).ok()?, None);
        run_until(&mut copy, |copy| {
            report.insert(copy.exec_poll(&ticket)).status != Status::Running
        })?;
        let report = report.filter(|report| report.status == Status::Done)?;
        if report.exit != Some(0) {
            // A command that sends no request is probably still being typed.
            let error = copy.last_call(&ticket)?.1?.err()?.clone();
            return Some(Self::without_changes(Effect::Error(error), copy));
        }
        if is_fault {
            return Self::of_fault(copy);
        }
        let (ClientRequest::Call(request), Some(Ok(response))) = copy.last_call(&ticket)? else {
            return None;
        };
        let (effect, is_write) = effect_of(request, response, session, &copy)?;
        let (store, revision) = (
            newest_store(&copy)?,
            newest_store(session)?.revision() + u64::from(is_write),
        );
        if store.revision() != revision {
            return None;
        }
        let (mut deleted, mut written) = (Vec::new(), Vec::new());
        for change in store
            .changes_in_revision_range(revision..=revision)
            .filter(|_| is_write)
        {
            let keys = if change.is_tombstone() {
                &mut deleted
            } else {
                &mut written
            };
            keys.push(change.key().clone());
        }
        deleted.arrange();
        Some(Self {
            effect,
            revision: is_write.then_some(revision),
            deleted,
            written,
            after: copy,
        })
    }

    const fn without_changes(effect: Effect, after: Session) -> Self {
        Self {
            effect,
            revision: None,
            deleted: Vec::new(),
            written: Vec::new(),
            after,
        }
    }

    fn of_fault(mut copy: Session) -> Option<Self> {
        let end = copy.now() + Micros::from_secs(SETTLE_SECS);
        run_until(&mut copy, |copy| {
            copy.next_event_time().is_none_or(|next| next > end)
        })?;
        let health = copy.health();
        let effect = Effect::Fault {
            connected: health.reachable_voter_count(),
            voters: health.voters.len(),
            has_quorum: health.quorum,
        };
        Some(Self::without_changes(effect, copy))
    }
}

/// Other subcommands can start a program, a workload or a stream.
fn is_previewed_command(session: &Session, words: &[Vec<u8>]) -> bool {
    let (program, arguments) = ctl::resolve_program(session.world().config().flags.release, words);
    let is_etcdctl = arguments.len() < words.len()
        || words
            .first()
            .is_some_and(|name| ctl::is_bare_command(&String::from_utf8_lossy(name)));
    is_etcdctl
        && ctl::tree::find(program, arguments).is_ok_and(|(command, _)| {
            [
                "put",
                "get",
                "del",
                "txn",
                "compaction",
                "lease grant",
                "lease revoke",
            ]
            .contains(&command.path)
        })
}

/// Returns a request's effect, and whether it created a revision.
fn effect_of(
    request: &Request,
    response: &Response,
    before: &Session,
    after: &Session,
) -> Option<(Effect, bool)> {
    let pair = |session, key: &Bytes| newest_store(session)?.pairs(key, b"").next();
    let lease_of = |pair: &KeyValue| (pair.lease != 0).then_some(LeaseId(pair.lease));
    Some(match (request, response) {
        (Request::Range(request), Response::Range(range)) if request.count_only => {
            (Effect::Count(range.count.cast_unsigned()), false)
        }
        (Request::Range(request), Response::Range(range)) => {
            // The session keeps only the first keys of a response. The member that sent it may be behind.
            let revision = if request.revision > 0 {
                request.revision
            } else {
                range.header?.revision
            };
            let range = newest_store(after)?
                .range(&RangeRequest {
                    revision,
                    ..request.clone()
                })
                .ok()?;
            let mut versions: Vec<_> = range
                .kvs
                .iter()
                .map(|pair| (pair.key.clone(), pair.mod_revision.cast_unsigned()))
                .collect();
            versions.arrange();
            (Effect::Read(versions), false)
        }
        (Request::Put(put), _) => {
            let (old, lease) = (pair(before, &put.key), lease_of(&pair(after, &put.key)?));
            let detached = old
                .as_ref()
                .and_then(lease_of)
                .filter(|old| Some(*old) != lease);
            (
                Effect::Put {
                    key: put.key.clone(),
                    is_new: old.is_none(),
                    lease,
                    detached,
                },
                true,
            )
        }
        (_, Response::DeleteRange(delete)) => (Effect::Delete, delete.deleted > 0),
        (_, Response::Txn(response)) => {
            let comparisons = after.last_comparisons()?;
            (
                Effect::Transaction {
                    comparisons,
                    succeeded: response.succeeded,
                },
                session::model::has_written(response),
            )
        }
        (Request::Compact(compact), _) => (
            Effect::Compact(u64::try_from(compact.revision).ok()?),
            false,
        ),
        (_, Response::LeaseGrant(grant)) => (
            Effect::Grant {
                lease: LeaseId(grant.id),
                ttl: grant.ttl.cast_unsigned(),
            },
            false,
        ),
        (Request::LeaseRevoke(revoke), _) => {
            let lease = LeaseId(revoke.id);
            (
                Effect::Revoke(lease),
                crate::facts::keys_of_lease(before, lease).count > 0,
            )
        }
        _ => return None,
    })
}
