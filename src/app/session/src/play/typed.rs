//! Finds a lesson's commands in the session's journal, so that the app can step back through them.

use crate::{Input, Position, Session};
use lesson::{Lesson, LessonLine};

impl Session {
    /// Returns the lines submitted up to the playhead, each with the position just before it.
    pub(super) fn submitted_lines(&self) -> Vec<(Position, &str)> {
        let branch = &self.branches[self.current_branch];
        let submitted = |inputs| {
            let entry = branch.input_at(inputs)?;
            let Input::Submit { line, .. } = &entry.input else {
                return None;
            };
            let stamp = entry.stamp;
            Some((Position { stamp, inputs }, line.as_str()))
        };
        (branch.discarded_inputs..self.position().inputs)
            .filter_map(submitted)
            .collect()
    }
}

/// Returns the position just before each of a step's commands, for as many as have been run in
/// order. Steps often repeat a command, so the commands of earlier steps are matched first.
pub fn step_command_positions(session: &Session, lesson: &Lesson, step: usize) -> Vec<Position> {
    let submitted = session.submitted_lines();
    let mut unmatched = &submitted[..];
    let mut find_next = |line: &LessonLine| {
        let index = unmatched
            .iter()
            .position(|(_, text)| line.matches_typed(text))?;
        let position = unmatched[index].0;
        unmatched = &unmatched[index + 1..];
        Some(position)
    };
    for earlier in lesson.prerequisite_steps(step) {
        for line in &lesson.steps[earlier].lines {
            // The user may have completed that step with other commands.
            let _position = find_next(line);
        }
    }
    let lines = lesson
        .steps
        .get(step)
        .into_iter()
        .flat_map(|step| &step.lines);
    lines.map_while(find_next).collect()
}
