//! Tests for the explanations of console entries. `tests/truth` checks those of random sessions.

mod examples;

use explanation::{Answer, Explanation, Lane, Step, explain, subjects};
use units::{MemberIndex, MemberSet, Term};

use super::{typing::*, *};

const INFRA1: MemberIndex = MemberIndex(0);
const INFRA2: MemberIndex = MemberIndex(1);
const INFRA3: MemberIndex = MemberIndex(2);

/// Returns the members with these numbers in their names.
fn members<const N: usize>(numbers: [usize; N]) -> MemberSet {
    numbers.into_iter().map(|number| number - 1).collect()
}

fn heading(explanation: &Explanation) -> String {
    explanation.names.name(&explanation.answer).to_string()
}

/// Formats an explanation with one line for each row, and its arrows in brackets.
fn render(explanation: &Explanation) -> String {
    let lane = |lane| match lane {
        Lane::Member(member) => (member + 1).to_string(),
        Lane::Client(_) => "client".to_owned(),
    };
    let mut lines = vec![heading(explanation)];
    lines.extend(explanation.advice.map(|advice| advice.to_string()));
    for row in &explanation.rows {
        let mut line = format!("- {}", explanation.names.name(&row.step));
        for arrow in &row.arrows {
            line += &format!(
                " [{}>{} {:?}]",
                lane(arrow.from),
                lane(arrow.to),
                arrow.fate
            );
        }
        lines.push(line);
    }
    lines.join("\n")
}
