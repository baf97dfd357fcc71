//! Replays a history revision by revision. Where no response shows which write created a revision,
//! it tries the operations with an unknown outcome and backtracks on failure.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::{
    history::{Explanation, Inconsistency, LinearizabilityResult},
    model::{Model, outcome_matches},
    op::{Op, Pair},
    order::{RevisionOrder, is_read_only},
};
use units::Arrange;

/// A backtracking point: a revision that no response accounts for, with the candidates that may
/// have created it.
#[derive(Clone, Debug)]
struct ChoicePoint {
    before: Model,
    /// The candidates not yet tried. The next one to try is last.
    untried: Vec<usize>,
    chosen: Option<usize>,
}

/// A backtracking search that replays a history in revision order.
pub(super) struct Replay<'a, 'h> {
    order: &'a RevisionOrder<'h>,
    /// For each operation with an unknown outcome, the revisions at which the operation's key-value
    /// pair is known to have been written. The list is empty if another operation could have
    /// written the same pair.
    write_revisions: Vec<&'a [i64]>,
    steps: u64,
    model: Model,
    used: Vec<bool>,
    used_hash: u64,
    choices: Vec<ChoicePoint>,
    /// The states already explored, as (revision, hash of the keys, hash of the operations used).
    visited: BTreeSet<(i64, u64, u64)>,
    /// The highest revision at which the search failed, and the reason.
    deepest_failure: (i64, Option<Explanation>),
}

type StepResult = Result<(), Explanation>;

impl<'a, 'h> Replay<'a, 'h> {
    pub(super) fn new(order: &'a RevisionOrder<'h>) -> Self {
        Self {
            order,
            write_revisions: write_revisions(order),
            steps: 0,
            model: Model::new(),
            used: vec![false; order.uncertain.len()],
            used_hash: 0,
            choices: Vec::new(),
            visited: BTreeSet::new(),
            deepest_failure: (0, None),
        }
    }

    /// Replays the history to its last revision in at most `budget` steps. Returns the result and
    /// the number of steps used.
    pub(super) fn run(mut self, budget: u64) -> (LinearizabilityResult, u64) {
        let verdict = self.search(budget);
        (verdict, self.steps)
    }

    fn search(&mut self, budget: u64) -> LinearizabilityResult {
        let last = self.order.slots.len();
        let mut result = self.check_reads();
        while self.steps <= budget {
            result = match result {
                Ok(()) if self.current_revision() + 1 >= last => {
                    return LinearizabilityResult::Linearizable;
                }
                Ok(()) => self.advance_revision(),
                Err(explanation) => {
                    if self.deepest_failure.0 <= self.model.revision {
                        self.deepest_failure = (self.model.revision, Some(explanation));
                    }
                    match self.try_next_candidate() {
                        Some(result) => result,
                        None => return self.take_violation_result(),
                    }
                }
            };
        }
        LinearizabilityResult::Unknown
    }

    fn take_violation_result(&mut self) -> LinearizabilityResult {
        let deepest = self.deepest_failure.1.take();
        let nothing = || {
            self.order
                .explain_violation(&[], Inconsistency::NothingFits)
        };
        LinearizabilityResult::Violation(deepest.unwrap_or_else(nothing))
    }

    fn current_revision(&self) -> usize {
        usize::try_from(self.model.revision).expect("the revision is not negative")
    }

    /// Applies the write that created the next revision, or the first candidate if that write is
    /// unknown, and checks the result.
    fn advance_revision(&mut self) -> StepResult {
        let order = self.order;
        if let Some(id) = order.slots[self.current_revision() + 1].write {
            let record = &order.history.records[id];
            let next = self.model.revision + 1;
            self.steps += 1;
            let applied = self.model.apply(&record.op);
            let reported = record
                .answered
                .as_ref()
                .map(|(_, _, response)| &response.outcome);
            let both = reported.zip(applied.outcome.as_ref());
            if self.model.revision != next
                || !both.is_some_and(|(reported, actual)| outcome_matches(reported, actual))
            {
                self.model.revision = next;
                let why = applied
                    .outcome
                    .map_or(Inconsistency::Unfit, Inconsistency::UnfitFor);
                return Err(order.explain_violation(&[id], why));
            }
            if !order.observed.matches_known_writes(&self.model) {
                return Err(order.explain_violation(&[id], Inconsistency::Unseen));
            }
            return self.check_reads();
        }
        let here = (self.model.revision, self.model.hash(), self.used_hash);
        let untried = if self.visited.insert(here) {
            self.candidates_for_next_revision()
        } else {
            Vec::new()
        };
        if untried.is_empty() {
            return Err(self.explain_missing_writer());
        }
        self.choices.push(ChoicePoint {
            before: self.model.clone(),
            untried,
            chosen: None,
        });
        self.try_next_candidate()
            .expect("an untried choice remains")
    }

    /// Backtracks to the latest choice point with an untried candidate and applies it. Returns
    /// `None` if no candidates remain.
    fn try_next_candidate(&mut self) -> Option<StepResult> {
        loop {
            let choice = self.choices.last_mut()?;
            if let Some(before) = choice.chosen.take() {
                self.used[before] = false;
                let class = self.order.uncertain[before].equivalence_class;
                self.used_hash = self.used_hash.wrapping_sub(class);
            }
            let Some(next) = choice.untried.pop() else {
                self.choices.pop();
                continue;
            };
            choice.chosen = Some(next);
            self.model = choice.before.clone();
            let uncertain = &self.order.uncertain[next];
            self.used[next] = true;
            self.used_hash = self.used_hash.wrapping_add(uncertain.equivalence_class);
            self.steps += 1;
            self.model.apply(&uncertain.op);
            return Some(self.check_reads());
        }
    }

    /// Returns the operations with an unknown outcome that can have created the next revision, with
    /// the most likely one last.
    fn candidates_for_next_revision(&mut self) -> Vec<usize> {
        let order = self.order;
        let next = self.model.revision + 1;
        let limit = order.slots[self.current_revision() + 1].earliest_response;
        let mut classes = BTreeSet::new();
        let mut found = Vec::new();
        for (index, uncertain) in order.uncertain.iter().enumerate() {
            if uncertain.sent >= limit {
                break;
            }
            let revisions = self.write_revisions[index];
            let is_candidate = !self.used[index]
                && uncertain.only_revision.is_none_or(|only| only == next)
                && (revisions.is_empty() || revisions.contains(&next))
                && may_write(&uncertain.op, order.observed.pairs_written_at(next))
                && classes.insert((uncertain.equivalence_class, uncertain.only_revision));
            if !is_candidate {
                continue;
            }
            self.steps += 1;
            let mut model = self.model.clone();
            let applied = model.apply(&uncertain.op);
            if model.revision != next {
                continue;
            }
            if let Some(priority) =
                order
                    .observed
                    .write_priority(&self.model, &model, &applied.changed)
            {
                found.push((priority, index));
            }
        }
        found.arrange_by(|one, other| other.cmp(one));
        found.into_iter().map(|(_, index)| index).collect()
    }

    /// Checks that every read and lease revocation at the current revision is consistent with the
    /// model.
    fn check_reads(&mut self) -> StepResult {
        let order = self.order;
        let Some(slot) = order.slots.get(self.current_revision()) else {
            return Ok(());
        };
        for &id in &slot.reads {
            let record = &order.history.records[id];
            self.steps += 1;
            let reported = record
                .answered
                .as_ref()
                .map(|(_, _, response)| &response.outcome);
            let applied = if is_read_only(&record.op) {
                self.model.apply(&record.op)
            } else {
                self.model.clone().apply(&record.op)
            };
            let both = reported.zip(applied.outcome.as_ref());
            if !applied.changed.is_empty()
                || !both.is_some_and(|(reported, actual)| outcome_matches(reported, actual))
            {
                let why = applied
                    .outcome
                    .map_or(Inconsistency::IsRefused, Inconsistency::Is);
                return Err(order.explain_violation(&[id], why));
            }
        }
        let chosen = self.choices.last().and_then(|choice| choice.chosen);
        let chosen = chosen.map(|slot| order.uncertain[slot].id);
        for &id in slot.maybe_writes.iter().filter(|id| chosen != Some(**id)) {
            let op = &order.history.records[id].op;
            if !self.model.clone().apply(op).changed.is_empty() {
                return Err(order.explain_violation(&[id], Inconsistency::Leaves));
            }
        }
        Ok(())
    }

    /// Builds the explanation for the case where no operation can have created the next revision.
    fn explain_missing_writer(&self) -> Explanation {
        let next = self.model.revision + 1;
        let slot = &self.order.slots[self.current_revision() + 1];
        let reported = slot.reads.first().or(slot.maybe_writes.first()).copied();
        let reported = reported.or_else(|| {
            let mut later = self.order.slots[self.current_revision() + 1..].iter();
            later.find_map(|slot| slot.write.or(slot.reads.first().copied()))
        });
        let ids: Vec<usize> = reported.into_iter().collect();
        self.order
            .explain_violation(&ids, Inconsistency::NobodyMade(next))
    }
}

/// Returns whether `op` can have produced the pairs known to have been written at a revision.
fn may_write(op: &Op, written: &[Pair]) -> bool {
    let (
        Op::Put {
            key,
            value: Some(value),
            ..
        },
        [first, rest @ ..],
    ) = (op, written)
    else {
        return true;
    };
    rest.is_empty() && first.key == *key && first.value == *value
}

/// Returns one list per operation with an unknown outcome: the revisions at which that operation's
/// key-value pair is known to have been written. A list is empty if another operation could have
/// written the same pair.
fn write_revisions<'a>(order: &'a RevisionOrder<'_>) -> Vec<&'a [i64]> {
    let mut writers = BTreeMap::new();
    for record in &order.history.records {
        count_writers(&record.op, &mut writers);
    }
    let writer_count = |key: &Bytes, value: Option<&Bytes>| {
        let key_value = (key.clone(), value.cloned());
        writers.get(&key_value).copied().unwrap_or(0)
    };
    let revisions = order.uncertain.iter().map(|uncertain| match &uncertain.op {
        Op::Put {
            key,
            value: Some(value),
            ..
        } if writer_count(key, Some(value)) == 1 && writer_count(key, None) == 0 => {
            order.observed.write_revisions(key, value)
        }
        _ => &[],
    });
    revisions.collect()
}

/// Counts the puts of each (key, value) pair. A put that keeps the current value is counted under
/// `None`, because it may write any value.
fn count_writers(op: &Op, writers: &mut BTreeMap<(Bytes, Option<Bytes>), u32>) {
    match op {
        Op::Put { key, value, .. } => {
            *writers.entry((key.clone(), value.clone())).or_insert(0) += 1;
        }
        Op::Txn(txn) => {
            for op in txn.success.iter().chain(&txn.failure) {
                count_writers(op, writers);
            }
        }
        Op::Delete { .. } | Op::Range { .. } | Op::Revoke { .. } | Op::Look => {}
    }
}
