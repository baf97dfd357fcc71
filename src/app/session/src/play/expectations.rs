//! Checks whether a lesson's expectations are met at the current playhead.

use crate::{
    Session,
    analysis::{self, newest_state},
    requests::exchange::MAX_FAILED_COMPARISONS,
    scene::Scene,
    terminal::transcript::Transcript,
    view::{LineKind, Span},
};
use etcd::{State, store::KeyVersion};
use lesson::{Expect, Question, Text};
use sim::{Node, Owner, Power, Trail};
use units::{Micros, NodeId, Term};

impl Session {
    /// Returns whether `member`, or any member if it is `None`, has been the leader in a term
    /// greater than `after`.
    fn has_been_leader(&self, member: Option<&str>, after: u64) -> bool {
        let now = self.position();
        let mut elections = self.branches[self.current_branch]
            .chronicle
            .elections
            .iter();
        elections.any(|election| {
            let later = election
                .leader_term_and_index
                .is_some_and(|(term, _)| term > Term(after));
            later && election.at <= now && member.is_none_or(|member| *election.name == *member)
        })
    }

    /// Returns whether a member discarded the uncommitted log entry of a request that matches the
    /// pattern `request`.
    fn was_entry_discarded(&self, request: &str) -> bool {
        let all = Span {
            from: Micros::ZERO,
            to: self.now(),
            columns: 1,
        };
        let dropped = analysis::entries_dropped_during(&self.scene, all);
        dropped
            .iter()
            .any(|entry| matches_wildcard(&entry.asked, request))
    }

    /// Returns whether a fault or repair has happened whose description matches the pattern.
    fn has_matching_fault(&self, pattern: &str) -> bool {
        let now = self.position();
        let mut faults = self.branches[self.current_branch].chronicle.faults.iter();
        faults.any(|fault| fault.at <= now && matches_wildcard(&fault.what.to_string(), pattern))
    }
}

pub fn are_met(session: &Session, expects: &[Expect]) -> bool {
    expects.iter().all(|expect| has_happened(session, expect))
}

/// The records that a condition depends on, but that the session no longer has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Discarded {
    Requests,
    Votes,
    RedisKeys,
    /// The store that the task began with.
    Data,
}

impl Discarded {
    /// Returns what a task says instead of a result.
    pub(super) fn feedback(self) -> Text {
        let (en, zh) = match self {
            Self::Requests => (
                "its earlier requests are no longer stored",
                "较早的请求已不再保留",
            ),
            Self::Votes => (
                "only the last 256 votes and other decisions are kept",
                "只会保留最近 256 次投票等决策",
            ),
            Self::Data => ("the cluster’s data was replaced", "集群的数据已被替换"),
            Self::RedisKeys => (
                "only 100 Redis keys are tracked",
                "只会跟踪 100 个 Redis key",
            ),
        };
        Text {
            en: format!("This attempt can’t be checked, because {en}. Undo, or start over."),
            zh: format!("这次尝试无法判定，因为{zh}。请撤销或重来。"),
        }
    }
}

/// Returns whether the expectation `expect` is known to be met at the current playhead.
pub fn has_happened(session: &Session, expect: &Expect) -> bool {
    evaluate(session, expect) == Ok(true)
}

/// Returns `decisive` if any of the parts has that result. Otherwise, one unknown part makes the whole
/// unknown.
pub(super) fn combine(
    decisive: bool,
    parts: impl Iterator<Item = Result<bool, Discarded>>,
) -> Result<bool, Discarded> {
    let mut result = Ok(!decisive);
    for part in parts {
        if part == Ok(decisive) {
            return part;
        }
        result = result.and(part);
    }
    result
}

/// Returns whether `expect` is met at the current playhead. Fails if the session has discarded the evidence.
pub(crate) fn evaluate(session: &Session, expect: &Expect) -> Result<bool, Discarded> {
    let history = SceneHistory {
        scene: &session.scene,
    };
    Ok(match expect {
        Expect::Put {
            key,
            value,
            after,
            leased,
            watched,
        } => history.has_matching_change(key, *after, |state, key_version| {
            !key_version.is_tombstone()
                && value
                    .as_ref()
                    .is_none_or(|value| key_version.value == value.as_bytes())
                && (!leased || key_version.lease.0 != 0)
                && (!watched || history.was_sent_to_watchers(state, key_version, 1))
        }),
        Expect::There { key, value } => {
            let pair = history
                .latest_state()
                .and_then(|state| state.store.get(key.as_bytes()));
            pair.is_some_and(|pair| {
                let value = value.as_ref().map(String::as_bytes);
                value.is_none_or(|value| pair.value == value)
            })
        }
        Expect::Deleted {
            key,
            after,
            watched,
        } => history.has_matching_change(key, *after, |state, key_version| {
            key_version.is_tombstone()
                && (!watched || history.was_sent_to_watchers(state, key_version, 1))
        }),
        Expect::Expired { keys, watched } => history.did_keys_expire_together(keys, *watched),
        Expect::Stopped(member) => history
            .member(member)
            .is_some_and(|node| node.power() == Power::Down || node.epoch() > 1),
        Expect::Started(member) => history.member(member).is_some_and(|node| node.epoch() > 1),
        Expect::Removed(member) => history.initial_member_id(member).is_some_and(|id| {
            let state = history.latest_state();
            state.is_some_and(|state| state.removed.contains(&id))
        }),
        Expect::Joined(member) => history.latest_state().is_some_and(|state| {
            let initial_ids = history.initial_member_ids();
            let matches_name = |name: &String| member.as_ref().is_none_or(|member| member == name);
            let mut known = state.members.iter();
            known.any(|(id, known)| {
                !known.name.is_empty() && matches_name(&known.name) && !initial_ids.contains(id)
            })
        }),
        Expect::Led { member, after } => session.has_been_leader(member.as_deref(), *after),
        Expect::Members(count) => history
            .latest_state()
            .is_some_and(|state| state.members.len() as u64 >= *count),
        Expect::Happened(pattern) => session.has_matching_fault(pattern),
        Expect::Logged(request) => analysis::was_matching_request_logged(&session.scene, |text| {
            matches_wildcard(text, request)
        }),
        Expect::Lost(request) => session.was_entry_discarded(request),
        Expect::Compacted(revision) => history.latest_state().is_some_and(|state| {
            u64::try_from(state.store.compacted()).is_ok_and(|number| number >= *revision)
        }),
        Expect::Unmet(pattern) => {
            let keys = &session.scene.failed_comparisons;
            match keys.iter().any(|key| matches_wildcard(key, pattern)) {
                false if keys.len() >= MAX_FAILED_COMPARISONS => return Err(Discarded::Requests),
                is_found => is_found,
            }
        }
        Expect::Any(alternatives) => combine(
            true,
            alternatives.iter().map(|part| evaluate(session, part)),
        )?,
        Expect::State(condition) => super::state::evaluate(session, condition)?,
        Expect::History(condition) => super::history::evaluate(session, condition)?,
        Expect::Client(condition) => super::puzzle::client_condition_holds(session, condition),
        Expect::All(parts) => combine(false, parts.iter().map(|part| evaluate(session, part)))?,
        Expect::Not(negated) => !evaluate(session, negated)?,
        Expect::Reached(hop, key, value) => session.write_has_reached(*hop, key, value)?,
        Expect::Printed(lines) => was_printed(&session.scene, Micros::ZERO, lines),
    })
}

/// Returns the index of the correct answer to a quiz question. This is the first choice whose
/// `holds` condition is met, or else the first choice that has no condition. Returns `None` if
/// there is neither.
pub fn correct_choice(session: &Session, question: &Question) -> Option<usize> {
    let choices = question.choices.iter();
    let is_correct = |choice: &lesson::Choice| {
        choice
            .holds
            .as_ref()
            .is_some_and(|expect| has_happened(session, expect))
    };
    let fallback = || {
        question
            .choices
            .iter()
            .position(|choice| choice.holds.is_none())
    };
    choices.clone().position(is_correct).or_else(fallback)
}

/// A read-only view of a `Scene` for querying what has happened in it.
#[derive(Clone, Copy)]
struct SceneHistory<'a> {
    scene: &'a Scene,
}

impl<'a> SceneHistory<'a> {
    /// Returns the state of the member that has applied the most entries.
    fn latest_state(self) -> Option<&'a State> {
        newest_state(self.scene)
    }

    fn member(self, name: &str) -> Option<&'a Node> {
        let names = self.scene.member_names();
        let member_index = names.iter().position(|text| text == name)?;
        self.scene.world().node(member_index)
    }

    /// Returns the IDs of the members that the cluster started with.
    fn initial_member_ids(self) -> Vec<NodeId> {
        self.scene.world().config().member_ids()
    }

    /// Returns the ID of the initial member called `name`.
    fn initial_member_id(self, name: &str) -> Option<NodeId> {
        let config = self.scene.world().config();
        let member_index = config
            .members
            .iter()
            .position(|member| member.name == name)?;
        config.member_ids().get(member_index).copied()
    }

    /// Returns whether any change to `key` after revision `after` satisfies the predicate.
    fn has_matching_change(
        self,
        key: &str,
        after: u64,
        predicate: impl Fn(&State, &KeyVersion) -> bool,
    ) -> bool {
        let Some(state) = self.latest_state() else {
            return false;
        };
        let changes = state.store.changes_newest_first(key.as_bytes(), u64::MAX);
        changes
            .take_while(|change| change.revision().main > after)
            .any(|change| predicate(state, &change.to_key_version()))
    }

    fn request_record_for_change(
        self,
        state: &State,
        key_version: &KeyVersion,
    ) -> Option<&'a Trail> {
        let origin = state.origin(key_version.revision.main)?;
        self.scene.world().trail(origin.request)
    }

    /// Returns whether watchers were sent at least `events` events when this change was made.
    fn was_sent_to_watchers(self, state: &State, key_version: &KeyVersion, events: u32) -> bool {
        let trace = self.request_record_for_change(state, key_version);
        trace.is_some_and(|trace| trace.events >= events)
    }

    /// Returns whether one lease expiry deleted all of `keys`. If `watched` is set, watchers must
    /// also have been sent the events.
    fn did_keys_expire_together(self, keys: &[String], watched: bool) -> bool {
        let Some((first, others)) = keys.split_first() else {
            return false;
        };
        let events = if watched { keys.len() } else { 0 };
        let events = u32::try_from(events).unwrap_or(u32::MAX);
        self.has_matching_change(first, 0, |state, key_version| {
            let main = key_version.revision.main;
            let is_deleted = |key: &String| {
                let dots = state.store.key_versions(key.as_bytes(), main..=main);
                dots.iter().any(KeyVersion::is_tombstone)
            };
            let by_lessor = |trace: &Trail| trace.owner == Owner::UNTRACED;
            key_version.is_tombstone()
                && self
                    .request_record_for_change(state, key_version)
                    .is_some_and(by_lessor)
                && others.iter().all(is_deleted)
                && self.was_sent_to_watchers(state, key_version, events)
        })
    }
}

/// Returns whether a shell printed consecutive lines that match the patterns, with the last line at
/// or after `since`.
pub(super) fn was_printed(scene: &Scene, since: Micros, patterns: &[impl AsRef<str>]) -> bool {
    first_printed_at(scene, since, patterns).is_some()
}

/// Returns the earliest time, at or after `since`, when a shell finished printing consecutive lines
/// that match the patterns.
pub(super) fn first_printed_at(
    scene: &Scene,
    since: Micros,
    patterns: &[impl AsRef<str>],
) -> Option<Micros> {
    let is_output = |kind| matches!(kind, LineKind::Out | LineKind::Err);
    let find_in = |(_, transcript): (&str, &Transcript)| {
        let lines = transcript.lines_from(0).filter(|line| is_output(line.kind));
        let lines: Vec<_> = lines.collect();
        let found = lines.windows(patterns.len().max(1)).find(|lines| {
            let mut pairs = lines.iter().zip(patterns);
            lines.last().is_some_and(|line| line.time >= since)
                && pairs.all(|(line, text)| matches_wildcard(&line.text, text.as_ref()))
        });
        found.and_then(<[_]>::last).map(|line| line.time)
    };
    scene.transcripts().filter_map(find_in).min()
}

/// Returns whether `line` matches a pattern in which a leading or trailing `*` matches any text.
pub(super) fn matches_wildcard(line: &str, pattern: &str) -> bool {
    let without_leading_star = pattern.strip_prefix('*');
    let middle = without_leading_star.unwrap_or(pattern);
    let without_trailing_star = middle.strip_suffix('*');
    let middle = without_trailing_star.unwrap_or(middle);
    match (
        without_leading_star.is_some(),
        without_trailing_star.is_some(),
    ) {
        (true, true) => line.contains(middle),
        (true, false) => line.ends_with(middle),
        (false, true) => line.starts_with(middle),
        (false, false) => line == middle,
    }
}
