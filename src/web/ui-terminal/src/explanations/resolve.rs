//! Computes the explanation that a path names.

use std::rc::Rc;

use explanation::{Explanation, Subject, explain, main_subject, subjects};
use session::Session;
use ui_base::command::ExplanationPath;
use what_if::Crashes;

pub(super) struct Resolved {
    /// The entry's subjects, and the index of the one at which the path starts.
    pub subjects: Vec<Subject>,
    pub chosen: usize,
    /// The subject at which the path ends.
    pub subject: Subject,
    pub explanation: Rc<Explanation>,
}

/// A path from a URL may name a request or a row that does not exist. It is followed as far as possible.
pub(super) fn resolve(session: &Session, path: &ExplanationPath) -> Option<Resolved> {
    let subjects = subjects(session, path.entry);
    let chosen = path
        .request
        .filter(|index| *index < subjects.len())
        .unwrap_or_else(|| main_subject(&subjects));
    let mut subject = *subjects.get(chosen)?;
    let mut explanation = explain(session, &subject);
    for row in &path.causes {
        let Some(cause) = explanation.rows.get(*row).and_then(|row| row.cause) else {
            break;
        };
        (explanation, subject) = (explain(session, &cause), cause);
    }
    Some(Resolved {
        subjects,
        chosen,
        subject,
        explanation: Rc::new(explanation),
    })
}

/// Whether the explanation of an entry has a crash column.
pub(crate) fn has_crash_column(session: &Session, entry: u64) -> bool {
    resolve(session, &ExplanationPath::of_entry(entry))
        .is_some_and(|found| Crashes::applies_to(&found.subject, &found.explanation))
}
