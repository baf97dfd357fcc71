//! Evaluates conditions on how a change or an election came about.

mod commits;
mod elections;
mod guards;
mod leases;

use super::{
    expectations::{Discarded, combine, matches_wildcard},
    task::task_start,
};
use crate::{
    Input, Session,
    analysis::newest_state,
    requests::exchange::{Exchange, Exchanges, MAX_EARLIER_EXCHANGES},
};
use etcd::{State, store::KeyVersion};
use lesson::{Guard, HistoryCondition};
use sim::{Fault, Owner, ProcessFault};
use units::Micros;

pub(super) fn evaluate(session: &Session, condition: &HistoryCondition) -> Result<bool, Discarded> {
    History::new(session).map_or(Ok(false), |history| history.evaluate(condition))
}

/// What has happened since a task's setup.
struct History<'a> {
    session: &'a Session,
    state: &'a State,
    /// The store's revision after the setup.
    since: u64,
    /// The time and the number of inputs after the setup.
    start: (Micros, usize),
}

impl<'a> History<'a> {
    fn new(session: &'a Session) -> Option<Self> {
        let task = task_start(session);
        let start = task.map(|task| (task.position.stamp.time, task.position.inputs));
        Some(Self {
            session,
            state: newest_state(&session.scene)?,
            since: task.map_or(0, |task| task.revision),
            start: start.unwrap_or_default(),
        })
    }

    fn evaluate(&self, condition: &HistoryCondition) -> Result<bool, Discarded> {
        if self.since > 1 && self.state.store.revision() <= 1 {
            return Err(Discarded::Data);
        }
        let latest = |key| self.revisions(key).next();
        let last_write = |key| latest(key).map_or(Ok(None), |revision| self.request(revision));
        Ok(match condition {
            HistoryCondition::Changed(pattern) if pattern.contains('*') => {
                let store = &self.state.store;
                let mut changes = store.changes_in_revision_range(self.since + 1..=u64::MAX);
                changes
                    .any(|change| matches_wildcard(&String::from_utf8_lossy(change.key()), pattern))
            }
            HistoryCondition::Changed(key) => latest(key).is_some(),
            HistoryCondition::Erased(key) => self.has_client_change(key, &|revision| {
                Ok(self.version_at(key, revision).is_none())
            })?,
            HistoryCondition::Preempted(key) => match self.revisions(key).last() {
                Some(first) => self.request(first)?.is_some(),
                None => false,
            },
            HistoryCondition::Split(keys) => self.revisions_of_any(keys).any(|revision| {
                let exists = |key: &String| self.version_at(key, revision).is_some();
                keys.iter().any(|key| exists(key) != exists(&keys[0]))
            }),
            HistoryCondition::Unbalanced(keys) => self
                .revisions_of_any(keys)
                .any(|revision| self.sum_at(keys, revision) != self.sum_at(keys, self.since)),
            HistoryCondition::LongLease(key, seconds) => self
                .ttl_at(key, u64::MAX)?
                .is_some_and(|ttl| ttl > *seconds),
            HistoryCondition::UnderLease(key, lock, seconds) => match latest(key) {
                Some(revision) if self.version_at(lock, revision - 1).is_some() => self
                    .ttl_at(lock, revision - 1)?
                    .is_some_and(|ttl| ttl <= *seconds),
                _ => false,
            },
            HistoryCondition::Altered(key) => self.revisions(key).any(|revision| {
                let value = |revision| Some(self.version_at(key, revision)?.value);
                value(revision).is_some() && value(revision) != value(revision - 1)
            }),
            HistoryCondition::Unguarded(Guard { key, by, fields }) => self
                .has_client_change(key, &|revision| {
                    Ok(!self.is_guarded(revision, key, by, fields)?)
                })?,
            HistoryCondition::Unlocked(key, lock) => self.has_client_change(key, &|revision| {
                let held = self.version_at(lock, revision - 1);
                Ok(held.is_none_or(|held| held.revision.main <= self.since))
            })?,
            HistoryCondition::Together(keys) => keys
                .iter()
                .all(|key| latest(key).is_some() && latest(key) == latest(&keys[0])),
            HistoryCondition::Apart(keys) => keys
                .iter()
                .any(|key| self.revisions(key).ne(self.revisions(&keys[0]))),
            HistoryCondition::Ordered(first, second) => {
                latest(first).is_some() && latest(first) <= latest(second)
            }
            HistoryCondition::Guarded(Guard { key, by, fields }) => latest(key)
                .map_or(Ok(false), |revision| {
                    self.is_guarded(revision, key, by, fields)
                })?,
            HistoryCondition::Blind(key) => combine(
                true,
                self.revisions(key)
                    .map(|revision| self.is_blind(revision, key)),
            )?,
            HistoryCondition::Endpoints(key, count) => {
                last_write(key)?.is_some_and(|write| self.count_known_members(write) >= *count)
            }
            HistoryCondition::FromGo(key) => {
                last_write(key)?.is_some_and(|write| write.source_line > 0)
            }
            HistoryCondition::KeptAlive(key) => self.is_kept_alive(key)?,
            HistoryCondition::Unacknowledged(key) => {
                latest(key).map_or(Ok(false), |revision| self.is_unacknowledged(revision))?
            }
            HistoryCondition::Committed(key) => self.has_committed_put(key, &|_, _| true)?,
            HistoryCondition::Acknowledged(key, value) => {
                self.has_committed_put(key, &|exchange, trail| {
                    trail.answered.is_some()
                        && value.as_ref().is_none_or(|value| {
                            exchange.puts().iter().any(|put| {
                                matches_wildcard(&String::from_utf8_lossy(&put.key), key)
                                    && put.value == value.as_bytes()
                            })
                        })
                })?
            }
            HistoryCondition::Forgotten(key) => self.has_committed_put(key, &|_, put| {
                self.is_missing_on_later_leader(put) == Some(true)
            })?,
            HistoryCondition::Trespassed(key, lock) => self.revisions(key).any(|revision| {
                let value = |key| Some(self.version_at(key, revision)?.value);
                value(lock).is_some() && value(lock) != value(key)
            }),
            HistoryCondition::Calm(seconds) => self.is_calm(*seconds),
            HistoryCondition::Unrivaled(member) => self.won_with_newest_log(member)?,
        })
    }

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

    fn revisions_of_any(&'a self, keys: &'a [String]) -> impl Iterator<Item = u64> {
        keys.iter().flat_map(|key| self.revisions(key))
    }

    /// Returns `None` if the key did not exist at `revision`.
    fn version_at(&self, key: &str, revision: u64) -> Option<KeyVersion> {
        let store = &self.state.store;
        let change = store
            .changes_newest_first(key.as_bytes(), revision)
            .next()?;
        (!change.is_tombstone()).then(|| change.to_key_version())
    }

    /// Returns `None` if one of the keys held no number at `revision`.
    fn sum_at(&self, keys: &[String], revision: u64) -> Option<i128> {
        let number = |key: &String| {
            let value = self.version_at(key, revision)?.value;
            let number: i64 = str::from_utf8(&value).ok()?.parse().ok()?;
            Some(i128::from(number))
        };
        keys.iter().map(number).sum()
    }

    /// Returns whether a client changed `key` in a revision that satisfies `is_wanted`.
    fn has_client_change(
        &self,
        key: &str,
        is_wanted: &dyn Fn(u64) -> Result<bool, Discarded>,
    ) -> Result<bool, Discarded> {
        let is_match = |revision| Ok(is_wanted(revision)? && self.request(revision)?.is_some());
        combine(true, self.revisions(key).map(is_match))
    }

    /// Returns whether a request since the setup may no longer be stored.
    fn may_lack_requests(&self) -> bool {
        let lost_at = self.session.scene.newest_lost_at;
        lost_at > Micros::ZERO && lost_at >= self.start.0
    }

    /// Returns the stored requests, the recent ones first.
    fn exchanges(&self) -> impl Iterator<Item = &'a Exchanges> + use<'a> {
        let scene = &self.session.scene;
        [&scene.exchanges, &scene.earlier_exchanges].into_iter()
    }

    /// Returns the client request that made a revision, or `None` if no client did, as in a lease expiry.
    fn request(&self, revision: u64) -> Result<Option<&Exchange>, Discarded> {
        let Some(origin) = self.state.origin(revision) else {
            return Ok(None);
        };
        let trail = self.session.world().trail(origin.request);
        let key = trail.map(|trail| (trail.owner.0, trail.call));
        match self.exchanges().find_map(|exchanges| exchanges.get(&key?)) {
            Some(exchange) => Ok(Some(exchange)),
            // Reads, too, displace the simulator's record of a request.
            None if trail.is_none()
                && self
                    .session
                    .world()
                    .trails()
                    .nth(MAX_EARLIER_EXCHANGES)
                    .is_some() =>
            {
                Err(Discarded::Requests)
            }
            None if self.may_lack_requests()
                && trail.is_none_or(|trail| trail.owner != Owner::UNTRACED) =>
            {
                Err(Discarded::Requests)
            }
            None => Ok(None),
        }
    }

    /// A command counts as a disturbance too, since it may be a fault. An election timeout does not.
    fn is_calm(&self, seconds: u64) -> bool {
        let session = self.session;
        let branch = &session.branches[session.current_branch];
        let mut inputs = (self.start.1..session.position().inputs)
            .rev()
            .filter_map(|index| branch.input_at(index));
        inputs
            .find(|entry| {
                !matches!(
                    entry.input,
                    Input::Fault(Fault::Process(_, ProcessFault::TimeoutNow))
                )
            })
            .is_none_or(|entry| session.now().since(entry.stamp.time).as_secs() >= seconds)
    }

    fn count_known_members(&self, request: &Exchange) -> usize {
        let is_known = |address: &str| {
            request.endpoints.iter().any(|endpoint| {
                endpoint.replace("localhost", "127.0.0.1") == address.trim_start_matches("http://")
            })
        };
        let members = self.session.cluster().members;
        members
            .iter()
            .filter(|member| is_known(&member.client))
            .count()
    }
}
