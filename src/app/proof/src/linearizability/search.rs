//! Checks histories in which some response does not carry its revision, using Wing and Gong's
//! search with Lowe's memoization of visited states. Operations that share no key are searched
//! separately, unless a revision in some response or comparison ties them together.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::{
    history::{Explanation, History, Inconsistency, LinearizabilityResult, OpId, Record},
    model::{Model, outcome_matches, range_contains},
    op::{Compare, CompareTarget, Op, Outcome, Pair},
    order::is_read_only,
};
use units::{Arrange, StateHash};

/// One operation that the search must place in the order.
#[derive(Clone, Debug)]
struct SearchItem<'a> {
    id: usize,
    op: Op,
    /// The request's sequence number. It is 0 for serializable reads, which may be placed anywhere
    /// before their response.
    sent: u64,
    /// The response's sequence number, outcome and revision. `None` means that the operation may
    /// never have taken effect.
    response: Option<(u64, &'a Outcome, i64)>,
}

/// Checks the history for linearizability in at most `budget` steps. Also returns the number of
/// steps used.
pub(super) fn check(history: &History, budget: u64) -> (LinearizabilityResult, u64) {
    let items = build_search_items(history);
    let exact = history.records.iter().any(depends_on_revision);
    let groups = if exact {
        vec![items]
    } else {
        partition_by_key(items)
    };
    let mut steps_left = budget;
    let mut result = LinearizabilityResult::Linearizable;
    for group in groups {
        let mut search = Search::new(group, exact);
        match search.run(&mut steps_left) {
            Some(true) => {}
            Some(false) => {
                return (
                    LinearizabilityResult::Violation(search.explain_violation(history)),
                    budget - steps_left,
                );
            }
            None => result = LinearizabilityResult::Unknown,
        }
    }
    (result, budget - steps_left)
}

fn build_search_items(history: &History) -> Vec<SearchItem<'_>> {
    let mut items = Vec::new();
    for (id, record) in history.records.iter().enumerate() {
        let Some((answered, _, response)) = &record.answered else {
            if !record.rejected && !is_read_only(&record.op) {
                items.push(SearchItem {
                    id,
                    op: record.op.clone(),
                    sent: record.asked.0,
                    response: None,
                });
            }
            continue;
        };
        let stale = record.op.is_serializable();
        items.push(SearchItem {
            id,
            op: record.op.clone(),
            sent: if stale { 0 } else { record.asked.0 },
            response: Some((*answered, &response.outcome, response.revision)),
        });
        if let Outcome::Granted(lease) = response.outcome {
            items.push(SearchItem {
                id,
                op: Op::Revoke { lease },
                sent: record.asked.0,
                response: None,
            });
        }
    }
    items.arrange_by_key(|item| item.sent);
    items
}

/// Returns whether an operation compares or reports a revision, which ties its keys to all other
/// keys.
fn depends_on_revision(record: &Record) -> bool {
    let has_revision = |pair: &Pair| pair.modified > 0 || pair.created > 0;
    fn any_pair_matches(outcome: &Outcome, has_revision: &impl Fn(&Pair) -> bool) -> bool {
        match outcome {
            Outcome::Pairs(pairs) => pairs.iter().any(has_revision),
            Outcome::Txn(_, outcomes) => outcomes
                .iter()
                .any(|outcome| any_pair_matches(outcome, has_revision)),
            Outcome::Done | Outcome::Deleted(_) | Outcome::Granted(_) => false,
        }
    }
    let response = record.answered.as_ref().map(|(_, _, response)| response);
    let compares = match &record.op {
        Op::Txn(txn) => txn.compares.iter().any(|compare| {
            matches!(
                compare.expect,
                CompareTarget::Created(_) | CompareTarget::Modified(_)
            )
        }),
        _ => false,
    };
    compares
        || response.is_some_and(|response| {
            response.revision > 0 || any_pair_matches(&response.outcome, &has_revision)
        })
}

/// Partitions the items into groups that share no key.
fn partition_by_key(items: Vec<SearchItem<'_>>) -> Vec<Vec<SearchItem<'_>>> {
    let mut keys = BTreeSet::new();
    for item in &items {
        for_each_key_range(&item.op, &mut |key, _| {
            keys.insert(key.clone());
        });
    }
    let keys: Vec<Bytes> = keys.into_iter().collect();
    let mut parent: Vec<usize> = (0..=keys.len()).collect();
    let mut item_sets = Vec::with_capacity(items.len());
    for item in &items {
        // All operations that involve a lease, and those without a key, go into one group.
        let mut item_set = None;
        for_each_key_range(&item.op, &mut |first, end| {
            for (index, key) in keys.iter().enumerate() {
                if range_contains(first, end, key) {
                    let root = find_root(&mut parent, index);
                    match item_set {
                        None => item_set = Some(root),
                        Some(other) => {
                            let other = find_root(&mut parent, other);
                            parent[root] = other;
                        }
                    }
                }
            }
        });
        let bound = has_lease(&item.op) || item_set.is_none();
        let mut index = item_set.unwrap_or(keys.len());
        if bound {
            let (root, common) = (
                find_root(&mut parent, index),
                find_root(&mut parent, keys.len()),
            );
            parent[root] = common;
            index = common;
        }
        item_sets.push(index);
    }
    let mut groups: BTreeMap<usize, Vec<SearchItem<'_>>> = BTreeMap::new();
    for (item, item_set) in items.into_iter().zip(item_sets) {
        let root = find_root(&mut parent, item_set);
        groups.entry(root).or_default().push(item);
    }
    groups.into_values().collect()
}

fn find_root(parent: &mut [usize], index: usize) -> usize {
    let mut root = index;
    while parent[root] != root {
        root = parent[root];
    }
    parent[index] = root;
    root
}

/// Calls `callback` with the start and end of every key range that the operation refers to.
fn for_each_key_range(op: &Op, callback: &mut impl FnMut(&Bytes, &Bytes)) {
    match op {
        Op::Put { key, .. } => callback(key, &Bytes::new()),
        Op::Delete { key, end } | Op::Range { key, end, .. } => callback(key, end),
        Op::Txn(txn) => {
            for Compare { key, end, .. } in &txn.compares {
                callback(key, end);
            }
            for op in txn.success.iter().chain(&txn.failure) {
                for_each_key_range(op, callback);
            }
        }
        Op::Revoke { .. } | Op::Look => {}
    }
}

fn has_lease(op: &Op) -> bool {
    match op {
        Op::Put { lease, .. } => lease.is_some_and(|lease| lease != 0),
        Op::Txn(txn) => txn.success.iter().chain(&txn.failure).any(has_lease),
        Op::Revoke { .. } => true,
        Op::Delete { .. } | Op::Range { .. } | Op::Look => false,
    }
}

/// A point that the search can backtrack to.
struct ChoicePoint {
    before: Model,
    /// The items not yet tried at this point. The next one to try is last.
    untried: Vec<usize>,
    /// The number of items that were placed before this point.
    placed_count: usize,
}

struct Search<'a> {
    ops: Vec<SearchItem<'a>>,
    exact: bool,
    model: Model,
    /// The items not yet placed, in request order.
    unplaced: BTreeSet<usize>,
    /// The items that have a response and are not yet placed, in response order.
    unplaced_responses: BTreeSet<(u64, usize)>,
    placed: Vec<usize>,
    placed_hash: u64,
    visited: BTreeSet<(u64, u64)>,
    choice_points: Vec<ChoicePoint>,
    /// The furthest that the search got before it had to backtrack: the number of completed
    /// operations still missing from the order, and which of them could have come next.
    deepest_failure: (usize, Vec<usize>),
}

impl<'a> Search<'a> {
    fn new(items: Vec<SearchItem<'a>>, exact: bool) -> Self {
        let answered = items.iter().enumerate();
        let answered = answered.filter_map(|(index, item)| Some((item.response?.0, index)));
        Self {
            exact,
            model: Model::new(),
            unplaced: (0..items.len()).collect(),
            unplaced_responses: answered.collect(),
            placed: Vec::new(),
            placed_hash: 0,
            visited: BTreeSet::new(),
            choice_points: Vec::new(),
            deepest_failure: (usize::MAX, Vec::new()),
            ops: items,
        }
    }

    /// Returns whether a valid order exists, or `None` if the step budget runs out.
    fn run(&mut self, budget: &mut u64) -> Option<bool> {
        loop {
            *budget = budget.checked_sub(1)?;
            self.place_matching_reads(budget);
            if self.unplaced_responses.is_empty() {
                return Some(true);
            }
            let state = self.model.search_state_hash(self.exact);
            let untried = if self.visited.insert((self.placed_hash, state)) {
                self.candidates(budget)
            } else {
                Vec::new()
            };
            self.choice_points.push(ChoicePoint {
                before: self.model.clone(),
                untried,
                placed_count: self.placed.len(),
            });
            if !self.try_next_candidate() {
                return Some(false);
            }
        }
    }

    /// Backtracks to the latest point with an untried item and places it. Returns `false` if there
    /// is none.
    fn try_next_candidate(&mut self) -> bool {
        while let Some(mut choice_point) = self.choice_points.pop() {
            while self.placed.len() > choice_point.placed_count {
                self.undo_last_item();
            }
            self.model = choice_point.before.clone();
            let Some(next) = choice_point.untried.pop() else {
                continue;
            };
            self.choice_points.push(choice_point);
            if let Some(model) = self.try_apply(next) {
                self.model = model;
            }
            self.append_item(next);
            return true;
        }
        false
    }

    fn append_item(&mut self, index: usize) {
        self.unplaced.remove(&index);
        if let Some((at, ..)) = self.ops[index].response {
            self.unplaced_responses.remove(&(at, index));
        }
        self.placed.push(index);
        self.placed_hash = self.placed_hash.wrapping_add(item_hash(index));
    }

    fn undo_last_item(&mut self) {
        let Some(index) = self.placed.pop() else {
            return;
        };
        self.unplaced.insert(index);
        if let Some((at, ..)) = self.ops[index].response {
            self.unplaced_responses.insert((at, index));
        }
        self.placed_hash = self.placed_hash.wrapping_sub(item_hash(index));
    }

    /// Returns the items that may come next: those sent before the earliest response that is not
    /// yet placed.
    fn eligible_items(&self) -> impl Iterator<Item = usize> + '_ {
        let first = self
            .unplaced_responses
            .first()
            .map_or(u64::MAX, |(at, _)| *at);
        let open = self.unplaced.iter().copied();
        open.take_while(move |index| self.ops[*index].sent < first)
    }

    /// Appends to the order every read that may come next and matches the current state. This needs
    /// no backtracking, because reads don't change the state.
    fn place_matching_reads(&mut self, budget: &mut u64) {
        loop {
            let mut steps = 0;
            let fits = self.eligible_items().find(|index| {
                let item = &self.ops[*index];
                is_read_only(&item.op) && item.response.is_some() && {
                    steps += 1;
                    self.try_apply(*index).is_some()
                }
            });
            *budget = budget.saturating_sub(steps);
            let Some(index) = fits else { return };
            self.append_item(index);
        }
    }

    /// Returns the operations that can be applied next, as a stack whose last element is tried
    /// first. Completed operations are tried before those without a response.
    fn candidates(&mut self, budget: &mut u64) -> Vec<usize> {
        let (mut answered, mut uncertain): (Vec<usize>, Vec<usize>) = (Vec::new(), Vec::new());
        let mut steps = 0;
        for index in self.eligible_items() {
            let item = &self.ops[index];
            let same_op = |other: &usize| self.ops[*other].op == item.op;
            if item.response.is_none() && uncertain.iter().any(same_op) {
                continue;
            }
            steps += 1;
            if self.try_apply(index).is_some() {
                let list = if item.response.is_some() {
                    &mut answered
                } else {
                    &mut uncertain
                };
                list.push(index);
            }
        }
        *budget = budget.saturating_sub(steps);
        if answered.is_empty() && self.unplaced_responses.len() < self.deepest_failure.0 {
            let open = self.eligible_items();
            let open = open.filter(|index| self.ops[*index].response.is_some());
            self.deepest_failure = (self.unplaced_responses.len(), open.collect());
        }
        answered.arrange_by_key(|index| self.ops[*index].response.map(|answered| answered.0));
        answered.extend(uncertain);
        answered.reverse();
        answered
    }

    /// Returns the model after applying the operation at `index`. Returns `None` if the result
    /// contradicts the recorded response, or if the operation got no response and changes nothing.
    fn try_apply(&self, index: usize) -> Option<Model> {
        let item = &self.ops[index];
        let mut model = self.model.clone();
        let applied = model.apply(&item.op);
        let is_valid = match item.response {
            None => !applied.changed.is_empty(),
            Some((_, reported, revision)) => {
                let fits = applied
                    .outcome
                    .is_some_and(|actual| outcome_matches(reported, &actual));
                fits && (revision == 0 || revision == model.revision)
            }
        };
        is_valid.then_some(model)
    }

    fn explain_violation(&self, history: &History) -> Explanation {
        let stuck = self.deepest_failure.1.iter();
        let ids = stuck.map(|stuck| OpId(self.ops[*stuck].id)).collect();
        history.explain_violation(ids, Inconsistency::NoneIsNext)
    }
}

fn item_hash(index: usize) -> u64 {
    StateHash::new().len(index).finish()
}
