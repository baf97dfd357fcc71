//! The `depends` lines of a step or a stage. They name the facts that its text relies on, so that the
//! player can tell when a reader's own commands have made the text false.

use crate::{LessonErrorKind, expect::split_tokens};

const USAGE: &str = "depends members leader term (one or more), depends keys tea milk, \
    depends values green, or depends output \"OK\"";

/// The facts that must be as they are when only the lesson's commands run. A key, value or line that
/// does not occur in that run has no effect.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dependencies {
    /// The numbers of members, of members that are not up, and of cut links.
    pub members: bool,
    /// Which member leads.
    pub leader: bool,
    pub term: bool,
    /// Keys that must exist. The keys that a step's commands name count without being listed.
    pub keys: Vec<String>,
    /// Values that those keys must keep.
    pub values: Vec<String>,
    /// Whole lines that the step's commands must print.
    pub output: Vec<String>,
}

impl Dependencies {
    /// Adds the facts of one `depends` line. `text` is what follows the keyword.
    pub(crate) fn parse_line(&mut self, text: &str) -> Result<(), LessonErrorKind> {
        let tokens = split_tokens(text)?;
        let (list, items) = match &tokens[..] {
            [] => return Err(LessonErrorKind::Form(USAGE)),
            ["keys", items @ ..] if !items.is_empty() => (&mut self.keys, items),
            ["values", items @ ..] if !items.is_empty() => (&mut self.values, items),
            ["output", items @ ..] if !items.is_empty() => (&mut self.output, items),
            facts => {
                return facts
                    .iter()
                    .try_for_each(|fact| self.add_cluster_fact(fact));
            }
        };
        list.extend(items.iter().map(|item| (*item).to_owned()));
        Ok(())
    }

    fn add_cluster_fact(&mut self, name: &str) -> Result<(), LessonErrorKind> {
        match name {
            "members" => self.members = true,
            "leader" => self.leader = true,
            "term" => self.term = true,
            _ => return Err(LessonErrorKind::Form(USAGE)),
        }
        Ok(())
    }
}
