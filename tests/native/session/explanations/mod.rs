//! Tests for the explanations of console entries.

mod examples;
mod network;
mod random;

use explanation::{Answer, Explanation, Fate, Lane, Step, explain, subjects};
use units::Say as _;

use super::{typing::*, *};

/// Formats an explanation with one line for each row, and its arrows in brackets.
fn render(explanation: &Explanation) -> String {
    let lane = |lane| match lane {
        Lane::Member(member) => (member + 1).to_string(),
        Lane::Client(_) => "client".to_owned(),
    };
    let mut lines = vec![explanation.answer.to_string()];
    lines.extend(explanation.advice.map(|advice| advice.to_string()));
    for row in &explanation.rows {
        let mut line = format!("- {}", row.step);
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
