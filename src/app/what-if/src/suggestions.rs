//! Suggests the obvious changes to a command, so that a phone needs no typing.

use std::ops::Range;

use session::model::{ParsedCommand, Program};
use units::sentences;

/// The number of other members that are suggested as the target of a fault.
const MEMBERS_MAX: usize = 2;

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SuggestionLabel;

    WithoutLease "Without the lease", "不带租约";
    Without(flag: String) "Without `{flag}`", "去掉 `{flag}`";
    Ttl(seconds: u64) "A TTL of {seconds} s", "TTL 改成 {seconds} 秒";
    Serializable "As a serializable read", "改成串行化读";
    Instead(text: String) "`{text}` instead", "改成 `{text}`";
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub label: SuggestionLabel,
    /// The changed command.
    pub text: String,
}

/// `members` has the names of the cluster's members. A line with several commands gets no suggestions.
pub fn suggestions(command: &str, members: &[String]) -> Vec<Suggestion> {
    let parsed = ParsedCommand::new(command);
    let Some(invocation) = parsed.simple() else {
        return Vec::new();
    };
    let replace = |label, range: Range<usize>, new: &str| Suggestion {
        label,
        text: format!("{}{new}{}", &command[..range.start], &command[range.end..]),
    };
    let mut found = Vec::new();
    for flag in &invocation.flags {
        let label = match flag.name {
            "lease" => SuggestionLabel::WithoutLease,
            "consistency" | "rev" | "prefix" | "ignore-lease" => {
                SuggestionLabel::Without(format!("--{}", flag.name))
            }
            _ => continue,
        };
        let start = command[..flag.range.start]
            .trim_end_matches([' ', '\t'])
            .len();
        found.push(replace(label, start..flag.range.end, ""));
    }
    match (
        invocation.program,
        invocation.verb.as_deref(),
        &invocation.operands[..],
    ) {
        (Program::Etcdctl, Some("lease grant"), [operand])
            if let Ok(ttl @ 1..100_000) = command[operand.clone()].parse::<u64>() =>
        {
            let others = [ttl / 2, ttl * 3].into_iter().filter(|other| *other >= 2);
            found.extend(others.map(|other| {
                replace(
                    SuggestionLabel::Ttl(other),
                    operand.clone(),
                    &other.to_string(),
                )
            }));
        }
        (Program::Etcdctl, Some("get"), _) if !invocation.has_flag("consistency") => {
            let end = invocation.flags_end;
            found.push(replace(
                SuggestionLabel::Serializable,
                end..end,
                " --consistency=s",
            ));
        }
        (Program::Sim, Some(verb @ ("kill" | "stop" | "isolate" | "freeze")), [operand]) => {
            let member = &command[operand.clone()];
            let other_verb = match verb {
                "kill" => "isolate",
                _ => "kill",
            };
            let others = members
                .iter()
                .filter(|other| *other != member)
                .take(MEMBERS_MAX);
            for text in others
                .map(|other| format!("{verb} {other}"))
                .chain([format!("{other_verb} {member}")])
            {
                found.push(Suggestion {
                    text: format!("sim {text}"),
                    label: SuggestionLabel::Instead(text),
                });
            }
        }
        _ => {}
    }
    found
}
