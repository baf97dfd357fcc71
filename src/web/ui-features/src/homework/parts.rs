//! The sessions of a student's attempt. A lesson's guided steps are one *part*, and each task is another. The
//! attempt keeps the script of each part's best session, so going back or trying again costs no points.
//!
//! A part is named by the index of its first step. The key `.parts` has a `PART:STEPS` word for each part,
//! with the number of its steps that are done, and `.part.PART` has its script.

use super::Answers;
use lesson::Lesson;
use session::{
    Session,
    homework::{is_within_size_limit, script_to_hand_in},
};

pub(super) const PARTS: &str = ".parts";
const PART_SCRIPT: &str = ".part.";

/// The value of [`PARTS`] until the student does something.
const NO_PARTS: &str = "0:0";

/// The session can't be handed in, because it is too long.
pub(crate) struct OverLimit;

/// Returns the part that a step belongs to.
pub(crate) fn part_of(lesson: &Lesson, step: usize) -> usize {
    if step < lesson.guided_steps().len() {
        0
    } else {
        step
    }
}

fn script_suffix(part: usize) -> String {
    format!("{PART_SCRIPT}{part}")
}

/// Whether an item is a part's script, or a list of parts in which no step is done. Opening a part writes both.
pub(super) fn earns_nothing(name: &str, text: &str) -> bool {
    name.contains(PART_SCRIPT)
        || (name.ends_with(PARTS) && text.split(' ').all(|word| word.ends_with(":0")))
}

impl Answers {
    /// Returns each part that has been begun and the number of its steps that are done, in order.
    fn parts(&self) -> Vec<(usize, usize)> {
        let parse = |word: &str| {
            let (part, done) = word.split_once(':')?;
            part.parse().ok().zip(done.parse().ok())
        };
        self.text(PARTS).split(' ').filter_map(parse).collect()
    }

    pub(super) fn begin_parts(&self) {
        self.set(PARTS, NO_PARTS);
    }

    pub(super) fn part_suffixes(&self) -> Vec<String> {
        let scripts = self
            .parts()
            .into_iter()
            .map(|(part, _)| script_suffix(part));
        scripts.chain([PARTS.to_owned()]).collect()
    }

    pub(super) fn count_done(&self, part: usize) -> usize {
        let found = self.parts().into_iter().find(|(other, _)| *other == part);
        found.map_or(0, |(_, done)| done)
    }

    pub(super) fn set_count_done(&self, part: usize, done: usize) {
        let mut parts = self.parts();
        parts.retain(|(other, _)| *other != part);
        parts.insert(
            parts.partition_point(|(other, _)| *other < part),
            (part, done),
        );
        let words = parts.iter().map(|(part, done)| format!("{part}:{done}"));
        self.set(PARTS, &Vec::from_iter(words).join(" "));
    }

    /// Returns whether each step is done in the sessions that are kept.
    pub(crate) fn steps_done(&self, lesson: &Lesson) -> Vec<bool> {
        let mut done = vec![false; lesson.steps.len()];
        for (part, count) in self.parts() {
            done.iter_mut()
                .skip(part)
                .take(count)
                .for_each(|is_done| *is_done = true);
        }
        done
    }

    /// Keeps a part's session, in which `done` of its steps are done, unless one with more is kept.
    pub(crate) fn keep(
        &self,
        part: usize,
        done: usize,
        session: &Session,
    ) -> Result<(), OverLimit> {
        let script = script_to_hand_in(session).ok_or(OverLimit)?;
        let mut scripts = self.scripts_except(Some(part));
        scripts.push(script.clone());
        if !is_within_size_limit(&scripts) {
            return Err(OverLimit);
        }
        if done >= self.count_done(part) {
            self.set(&script_suffix(part), &script);
            self.set_count_done(part, done);
        }
        Ok(())
    }

    pub(crate) fn script(&self, part: usize) -> Option<String> {
        Some(self.text(&script_suffix(part))).filter(|script| !script.is_empty())
    }

    /// Returns the scripts to hand in.
    pub(super) fn scripts(&self) -> Vec<String> {
        self.scripts_except(None)
    }

    fn scripts_except(&self, left_out: Option<usize>) -> Vec<String> {
        let parts = self
            .parts()
            .into_iter()
            .filter(|(part, _)| Some(*part) != left_out);
        let scripts = parts.filter_map(|(part, _)| self.script(part));
        self.single_script().into_iter().chain(scripts).collect()
    }
}
