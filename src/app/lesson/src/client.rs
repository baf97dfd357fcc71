//! Conditions on the Go processes of a puzzle, which are named `A`, `B` and so on.

use super::LessonErrorKind;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientCondition {
    /// The process's latest report with this name has this value.
    Reported(Report),
    /// Both reports hold, and the first was made after the second.
    ReportedAfter(Report, Report),
    Finished(String),
    /// The process is running, and has no request to send, as when it waits for watch events.
    Listening(String),
}

/// A call of `report(name, value)`. The value may start or end with `*`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub client: String,
    pub name: String,
    pub value: String,
}

impl ClientCondition {
    /// Returns `None` if `keyword` does not start a client condition.
    pub(super) fn parse(
        keyword: &str,
        arguments: &[&str],
    ) -> Option<Result<Self, LessonErrorKind>> {
        let only = (arguments.len() == 1).then(|| arguments[0].to_owned());
        let (condition, usage) = match keyword {
            "finished" => (only.map(Self::Finished), "finished A"),
            "listening" => (only.map(Self::Listening), "listening A"),
            "reported" => (
                parse_reports(arguments),
                "reported A NAME = VALUE, reported A NAME = VALUE after B NAME = VALUE",
            ),
            _ => return None,
        };
        Some(condition.ok_or(LessonErrorKind::Form(usage)))
    }
}

fn parse_reports(arguments: &[&str]) -> Option<ClientCondition> {
    let report = |words: &[&str]| match *words {
        [client, name, "=", value] => Some(Report {
            client: client.to_owned(),
            name: name.to_owned(),
            value: value.to_owned(),
        }),
        _ => None,
    };
    Some(match arguments.split_at_checked(4)? {
        (later, ["after", earlier @ ..]) => {
            ClientCondition::ReportedAfter(report(later)?, report(earlier)?)
        }
        _ => ClientCondition::Reported(report(arguments)?),
    })
}
