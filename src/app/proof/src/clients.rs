//! A visit's clients before the judge: whether one order of all operations explains what they were
//! told.

use std::collections::BTreeMap;

use super::linear::{Answer, Explanation, History, Misfit, Op, OpId, Verdict};
use session::view::{Operation, Operations};
use units::{Arrange, Micros};

/// Steps in which an order is looked for: a moment, while a page waits.
const BUDGET: u64 = 50_000;

/// What the judge makes of the clients' answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Explained {
    /// One order explains all answers: places in the operations, the first one first.
    By(Vec<usize>),
    /// None does, already for these.
    Never(Vec<usize>, Misfit),
    /// It can't be told: something is forgotten, or was written by somebody else.
    Unknown,
}

/// Looks for an order of operations on a store that was empty when they began.
pub fn explain(operations: &Operations) -> Explained {
    let (history, places) = history(&operations.all);
    let place = |id: &OpId| places[id.0];
    match judge(operations, &history) {
        Verdict::Linearizable => Explained::By(history.order().iter().map(place).collect()),
        Verdict::Violation(explanation) => {
            Explained::Never(explanation.ops.iter().map(place).collect(), explanation.why)
        }
        Verdict::Unknown => Explained::Unknown,
    }
}

/// When clients had been told what fits no order, and why it doesn't.
pub(crate) fn misfit(operations: &Operations) -> Option<(Micros, Explanation)> {
    let (history, places) = history(&operations.all);
    let Verdict::Violation(explanation) = judge(operations, &history) else {
        return None;
    };
    let answered = |id: &OpId| operations.all[places[id.0]].answered;
    let last = explanation.ops.iter().filter_map(answered).max()?;
    Some((last, explanation))
}

fn judge(operations: &Operations, history: &History) -> Verdict {
    if !operations.whole {
        return Verdict::Unknown;
    }
    match history.verdict(BUDGET) {
        // What no client did here did somebody else: a snapshot that was restored, a program.
        Verdict::Violation(explanation) if matches!(explanation.why, Misfit::NobodyMade(_)) => {
            Verdict::Unknown
        }
        verdict => verdict,
    }
}

/// Calls and answers in their order, and for each operation its place in `all`.
fn history(all: &[Operation]) -> (History, Vec<usize>) {
    let mut moments: Vec<(Micros, bool, usize)> = Vec::new();
    for (place, operation) in all.iter().enumerate() {
        moments.push((operation.asked, true, place));
        moments.extend(operation.answered.map(|at| (at, false, place)));
    }
    // Where time stands still a shell asks in the moment of its last answer, and after it.
    moments.arrange();
    let mut history = History::default();
    let (mut ids, mut places) = (BTreeMap::new(), Vec::new());
    for (at, asks, place) in moments {
        let operation = &all[place];
        if asks {
            // Of an answer that is kept in part only its revision is known.
            let op =
                Op::of(&operation.request).map(|op| if operation.entire { op } else { Op::Look });
            if let Some(op) = op {
                ids.insert(place, history.invoke(client(all, place), op, at));
                places.push(place);
            }
            continue;
        }
        let Some(id) = ids.get(&place).copied() else {
            continue;
        };
        match (&operation.answer, history.op(id)) {
            (Some(Ok(response)), Some(op)) => {
                let answer = Answer::of(op, response);
                history.complete(id, answer, at);
            }
            (Some(Err(error)), _) if !error.code().leaves_open() => history.refuse(id),
            _ => {}
        }
    }
    (history, places)
}

/// A shell is a client; its number is the place of its first operation.
fn client(all: &[Operation], place: usize) -> u64 {
    let first = all
        .iter()
        .position(|operation| operation.shell == all[place].shell);
    first.unwrap_or(place) as u64
}
