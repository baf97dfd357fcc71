//! Tasks: steps in which the reader gets a goal and an empty prompt.
//!
//! A task starts on the cluster as the lesson's prelude left it. The step's `expects` are its goals,
//! and the step's `lines` are its solution.

use super::{Expect, LessonLine, SourceLine, Text, puzzle::Puzzle};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The index of the task's step.
    pub step: usize,
    /// The commands that prepare the cluster. The reader does not see them.
    pub setup: Vec<LessonLine>,
    /// The checklist item for each of the step's `expects`. An empty one is not listed.
    pub goals: Vec<Text>,
    /// The `keep` lines: conditions that must hold from the end of the setup onward.
    pub rules: Vec<Check>,
    /// The `when` lines: conditions that identify an unsuccessful attempt.
    pub mistakes: Vec<Check>,
    /// The `another way` and `wrong way` sections, for the validator.
    pub attempts: Vec<Attempt>,
    pub puzzle: Option<Box<Puzzle>>,
}

/// A condition, and the sentence that tells the reader what went wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub condition: Expect,
    pub feedback: Text,
    pub at: SourceLine,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    pub should_pass: bool,
    pub lines: Vec<LessonLine>,
}

/// Returns the text of a lesson that consists of one task of the lesson in `text`. Returns `None` if the
/// step with this index is not a task.
pub fn extract_task(text: &str, step: usize) -> Option<String> {
    let lesson = super::parse("lesson", text).ok()?;
    let title = &lesson
        .steps
        .get(step)
        .filter(|step| step.task.is_some())?
        .title;
    let lines: Vec<&str> = text.split('\n').collect();
    let mut parts = lines.split(|line| line.trim() == "step");
    let mut header = parts.next()?.to_vec();
    // Homework is stored under its exact text, which lacks this blank line.
    header.pop_if(|line| line.is_empty());
    header.retain(|line| {
        !matches!(
            line.split_whitespace().next(),
            Some("title" | "about" | "recap" | "moved")
        )
    });
    let format = header
        .iter()
        .position(|line| line.trim().starts_with("format "));
    let format = format.map_or("", |index| header.remove(index));
    Some(format!(
        "{format}\ntitle en {}\ntitle zh {}\n{}\nstep\n{}",
        title.en,
        title.zh,
        header.join("\n"),
        parts.nth(step)?.join("\n")
    ))
}
