//! Checks a session's client operations for linearizability: whether a single order of all
//! operations explains every response.

use std::collections::BTreeMap;

use crate::linearizability::{
    Explanation, History, Inconsistency, LinearizabilityResult, Op, OpId, OpResponse,
};
use session::view::{Operation, Operations};
use units::{Arrange, Micros};

/// The step budget for the linearizability search. It is small because the web app waits for the
/// result.
const MAX_SEARCH_STEPS: u64 = 50_000;

/// The result of checking a session's client operations for linearizability.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientLinearizability {
    /// The operations are linearizable. Holds an order that explains every response, as indexes
    /// into the operations, earliest first.
    By(Vec<usize>),
    /// No order exists. Holds the indexes of the conflicting operations, and the reason.
    Never(Vec<usize>, Inconsistency),
    /// The check is inconclusive: older operations were discarded, something other than these
    /// clients wrote to the store, or the step budget ran out.
    Unknown,
}

/// Searches for a linearization of the operations, assuming that the store was empty before the
/// first one.
pub fn check_linearizability(operations: &Operations) -> ClientLinearizability {
    let (history, indexes) = build_history(&operations.all);
    let index_of = |id: &OpId| indexes[id.0];
    match check_history(operations, &history) {
        LinearizabilityResult::Linearizable => ClientLinearizability::By(
            history
                .ops_in_revision_order()
                .iter()
                .map(index_of)
                .collect(),
        ),
        LinearizabilityResult::Violation(explanation) => ClientLinearizability::Never(
            explanation.ops.iter().map(index_of).collect(),
            explanation.why,
        ),
        LinearizabilityResult::Unknown => ClientLinearizability::Unknown,
    }
}

/// Returns the time of the last response involved in a linearizability violation, with its
/// explanation. Returns `None` if no violation is found.
pub(crate) fn find_violation(operations: &Operations) -> Option<(Micros, Explanation)> {
    let (history, indexes) = build_history(&operations.all);
    let LinearizabilityResult::Violation(explanation) = check_history(operations, &history) else {
        return None;
    };
    let response_time = |id: &OpId| operations.all[indexes[id.0]].answered;
    let last = explanation.ops.iter().filter_map(response_time).max()?;
    Some((last, explanation))
}

fn check_history(operations: &Operations, history: &History) -> LinearizabilityResult {
    if !operations.whole {
        return LinearizabilityResult::Unknown;
    }
    match history.check(MAX_SEARCH_STEPS) {
        // A write that none of these clients made came from elsewhere, such as a restored snapshot
        // or a program.
        LinearizabilityResult::Violation(explanation)
            if matches!(explanation.why, Inconsistency::NobodyMade(_)) =>
        {
            LinearizabilityResult::Unknown
        }
        verdict => verdict,
    }
}

/// Builds a history of the requests and responses in time order. Also returns the index in `all` of
/// each operation in the history.
fn build_history(all: &[Operation]) -> (History, Vec<usize>) {
    let mut events: Vec<(Micros, bool, usize)> = Vec::new();
    for (index, operation) in all.iter().enumerate() {
        events.push((operation.asked, true, index));
        events.extend(operation.answered.map(|at| (at, false, index)));
    }
    // At equal times, responses sort first: while time stands still, a shell sends its next request
    // at the same instant as its last response, but after it.
    events.arrange();
    let mut history = History::default();
    let (mut ids, mut indexes) = (BTreeMap::new(), Vec::new());
    for (at, is_request, index) in events {
        let operation = &all[index];
        if is_request {
            // If the response was stored only in part, only its revision can be checked.
            let op = Op::from_request(&operation.request)
                .map(|op| if operation.entire { op } else { Op::Look });
            if let Some(op) = op {
                ids.insert(index, history.record_request(client_id(all, index), op, at));
                indexes.push(index);
            }
            continue;
        }
        let Some(id) = ids.get(&index).copied() else {
            continue;
        };
        match (&operation.answer, history.op(id)) {
            (Some(Ok(response)), Some(op)) => {
                let op_response = OpResponse::from_response(op, response);
                history.record_response(id, op_response, at);
            }
            (Some(Err(error)), _) if !error.code().is_outcome_unknown() => {
                history.record_rejection(id);
            }
            _ => {}
        }
    }
    (history, indexes)
}

/// Returns the client ID for an operation. Each shell is one client, identified by the index of its
/// first operation.
fn client_id(all: &[Operation], index: usize) -> u64 {
    let first = all
        .iter()
        .position(|operation| operation.shell == all[index].shell);
    first.unwrap_or(index) as u64
}
