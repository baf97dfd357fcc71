//! Evaluates conditions on how a change or an election came about.

use super::{expectations::matches_wildcard, task::task_start};
use crate::{
    Action, Session,
    analysis::{MemberLog, leader_index, newest_state},
    requests::exchange::Exchange,
};
use etcd::{
    State,
    api::{
        Compare, CompareResult, CompareTarget, Request, RequestOp, Response, compare::TargetUnion,
        request_op,
    },
    store::in_range,
};
use forms::{ClientRequest, ClientResponse};
use lesson::{Field, HistoryCondition};
use raft::Decision;
use sim::{Fault, Owner, ProcessFault, Trail};

pub(super) fn holds(session: &Session, condition: &HistoryCondition) -> bool {
    let Some(state) = newest_state(&session.scene) else {
        return false;
    };
    let history = History {
        session,
        state,
        since: task_start(session).map_or(0, |start| start.revision),
    };
    let latest = |key| history.revisions(key).next();
    let last_write = |key| history.request(latest(key)?);
    match condition {
        HistoryCondition::Changed(key) => latest(key).is_some(),
        HistoryCondition::Together(keys) => keys
            .iter()
            .all(|key| latest(key).is_some() && latest(key) == latest(&keys[0])),
        HistoryCondition::Apart(keys) => keys
            .iter()
            .any(|key| history.revisions(key).ne(history.revisions(&keys[0]))),
        HistoryCondition::Ordered(first, second) => {
            latest(first).is_some() && latest(first) <= latest(second)
        }
        HistoryCondition::Guarded { key, by, fields } => {
            latest(key).is_some_and(|revision| history.is_guarded(revision, key, by, fields))
        }
        HistoryCondition::Blind(key) => history
            .revisions(key)
            .any(|revision| history.is_blind(revision, key)),
        HistoryCondition::Endpoints(key, count) => {
            last_write(key).is_some_and(|write| count_known_members(session, write) >= *count)
        }
        HistoryCondition::FromGo(key) => last_write(key).is_some_and(|write| write.source_line > 0),
        HistoryCondition::Unacknowledged(key) => {
            last_write(key).is_some_and(|write| matches!(write.response, Some(Err(_))))
        }
        HistoryCondition::Committed(key) => committed_puts(session, key).next().is_some(),
        HistoryCondition::Acknowledged(key) => {
            committed_puts(session, key).any(|put| put.answered.is_some())
        }
        HistoryCondition::Forgotten(key) => committed_puts(session, key)
            .any(|put| is_missing_on_later_leader(session, put) == Some(true)),
        HistoryCondition::Trespassed(key, lock) => history.revisions(key).any(|revision| {
            let value = |key: &str| {
                let version = state
                    .store
                    .changes_newest_first(key.as_bytes(), revision)
                    .next()?
                    .to_key_version();
                (!version.is_tombstone()).then_some(version.value)
            };
            value(lock).is_some() && value(lock) != value(key)
        }),
        HistoryCondition::Calm(seconds) => is_calm(session, *seconds),
        HistoryCondition::Unrivaled(member) => won_with_newest_log(session, member),
    }
}

/// The store's changes after the revision `since`.
struct History<'a> {
    session: &'a Session,
    state: &'a State,
    since: u64,
}

impl<'a> History<'a> {
    /// Returns the revisions that changed `key`, newest first.
    fn revisions(&'a self, key: &'a str) -> impl Iterator<Item = u64> {
        let changes = self
            .state
            .store
            .changes_newest_first(key.as_bytes(), u64::MAX);
        changes
            .map(|change| change.revision().main)
            .take_while(|revision| *revision > self.since)
    }

    /// Returns the client request that made a revision, if it is among those that the session retains.
    fn request(&self, revision: u64) -> Option<&Exchange> {
        let trail = self
            .session
            .world()
            .trail(self.state.origin(revision)?.request)?;
        Some(
            self.session
                .scene
                .exchanges
                .get(&(trail.owner.0, trail.call))?,
        )
    }

    /// Returns the key's version just before `revision`, which is 0 if it did not exist.
    fn version_before(&self, revision: u64, key: &str) -> u64 {
        let mut changes = self
            .state
            .store
            .changes_newest_first(key.as_bytes(), revision - 1);
        changes
            .next()
            .map_or(0, |change| change.to_key_version().version)
    }

    fn is_blind(&self, revision: u64, key: &str) -> bool {
        // A put changes the create revision only of a missing key.
        let fields = match self.version_before(revision, key) {
            0 => [Field::Mod, Field::Version, Field::Create],
            _ => [Field::Mod, Field::Version, Field::Value],
        };
        self.request(revision).is_some() && !self.is_guarded(revision, key, key, &fields)
    }

    fn is_guarded(&self, revision: u64, key: &str, by: &str, fields: &[Field]) -> bool {
        let Some(Exchange {
            request: ClientRequest::Call(Request::Txn(txn)),
            response: Some(Ok(ClientResponse::Response(Response::Txn(response)))),
            ..
        }) = self.request(revision)
        else {
            return false;
        };
        let next_version = self.version_before(revision, by) + 1;
        let would_flip = |compare: &Compare| {
            let is_relevant = in_range(&compare.key, &compare.range_end, by.as_bytes())
                && compared_field(compare).is_some_and(|field| fields.contains(&field));
            is_relevant
                && result_after_change(compare, revision, next_version) == Some(!response.succeeded)
        };
        let (changes_branch, other_branch) = match response.succeeded {
            true => (txn.compare.iter().any(would_flip), &txn.failure),
            false => (txn.compare.iter().all(would_flip), &txn.success),
        };
        changes_branch && !writes(other_branch, key.as_bytes())
    }
}

fn committed_puts<'a>(session: &'a Session, pattern: &'a str) -> impl Iterator<Item = &'a Trail> {
    session
        .scene
        .exchanges
        .iter()
        .filter_map(move |((run, call), exchange)| {
            let ClientRequest::Call(Request::Put(put)) = &exchange.request else {
                return None;
            };
            let trail = session.world().request_trail_of_call(Owner(*run), *call)?;
            (trail.entry.is_some() && matches_wildcard(&String::from_utf8_lossy(&put.key), pattern))
                .then_some(trail)
        })
}

fn is_missing_on_later_leader(session: &Session, put: &Trail) -> Option<bool> {
    let (term, index) = put.entry?;
    let log = MemberLog::new(session.world().node(leader_index(&session.scene)?)?);
    // A deposed leader that has not noticed yet may well lack the entry.
    let elections = &session.branches[session.current_branch].chronicle.elections;
    let election = elections.iter().find(|election| {
        election
            .leader_term_and_index
            .is_some_and(|(term, _)| term == log.term())
    })?;
    Some(
        election.at.stamp.time > put.applied?
            && index >= log.first_index()
            && log.term_at(index) != Some(term),
    )
}

/// A command counts as a disturbance too, since it may be a fault. An election timeout does not.
fn is_calm(session: &Session, seconds: u64) -> bool {
    let branch = &session.branches[session.current_branch];
    let mut inputs = (0..session.position().inputs)
        .rev()
        .filter_map(|index| branch.input_at(index));
    inputs
        .find(|entry| {
            !matches!(
                entry.action,
                Action::Fault(Fault::Process(_, ProcessFault::TimeoutNow))
            )
        })
        .is_none_or(|entry| session.now().since(entry.stamp.time).as_secs() >= seconds)
}

fn count_known_members(session: &Session, request: &Exchange) -> usize {
    let is_known = |address: &str| {
        request.endpoints.iter().any(|endpoint| {
            endpoint.replace("localhost", "127.0.0.1") == address.trim_start_matches("http://")
        })
    };
    session
        .cluster()
        .members
        .iter()
        .filter(|member| is_known(&member.client))
        .count()
}

fn compared_field(compare: &Compare) -> Option<Field> {
    Some(match CompareTarget::try_from(compare.target).ok()? {
        CompareTarget::Value => Field::Value,
        CompareTarget::Version => Field::Version,
        CompareTarget::Create => Field::Create,
        CompareTarget::Mod => Field::Mod,
        CompareTarget::Lease => Field::Lease,
    })
}

/// Returns the comparison's result if another client had changed the field just before, giving the
/// key this revision and version. Returns `None` if that depends on what the client wrote.
fn result_after_change(compare: &Compare, revision: u64, version: u64) -> Option<bool> {
    let order = match compare.target_union {
        Some(TargetUnion::ModRevision(operand) | TargetUnion::CreateRevision(operand)) => {
            Some(revision.cast_signed().cmp(&operand))
        }
        Some(TargetUnion::Version(operand)) => Some(version.cast_signed().cmp(&operand)),
        _ => None,
    };
    Some(match CompareResult::try_from(compare.result).ok()? {
        CompareResult::Equal => false,
        CompareResult::NotEqual => true,
        CompareResult::Less => order?.is_lt(),
        CompareResult::Greater => order?.is_gt(),
    })
}

fn writes(operations: &[RequestOp], key: &[u8]) -> bool {
    operations.iter().any(|operation| match &operation.request {
        Some(request_op::Request::Put(put)) => put.key == key,
        Some(request_op::Request::DeleteRange(range)) => {
            in_range(&range.key, &range.range_end, key)
        }
        Some(request_op::Request::Txn(txn)) => {
            writes(&txn.success, key) || writes(&txn.failure, key)
        }
        _ => false,
    })
}

fn won_with_newest_log(session: &Session, name: &str) -> bool {
    let cluster = session.cluster();
    let Some(leader) = cluster
        .leader
        .map(|index| &cluster.members[index])
        .filter(|leader| leader.name == name)
    else {
        return false;
    };
    let mut voters_were_behind = session
        .world()
        .decisions()
        .filter_map(|record| match record.decision {
            sim::Decision::Raft(Decision::VoteGranted {
                term,
                pre: false,
                candidate,
                own,
                ..
            }) if term == leader.term => Some(own < candidate),
            _ => None,
        })
        .peekable();
    voters_were_behind.peek().is_some() && voters_were_behind.all(|was_behind| was_behind)
}
