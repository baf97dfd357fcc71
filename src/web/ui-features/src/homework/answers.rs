//! A student's attempt at one assignment, in browser storage. It holds all that is handed in, so the work
//! counts whether or not its sessions are open.
//!
//! The record's name identifies the lesson and the assignment. The record is the version, `1`,
//! followed by one `STEP:CHOICE:LOCKED` word for each step that has an answer or is locked. Both numbers
//! start at 0. Discarded answers leave the record `discarded`. Further keys, with a suffix, hold the rest.
//!
//! A session is homework only if it is bound to the current attempt. Any other session of the same lesson is
//! practice.

use super::{
    parts::earns_nothing,
    stored::{self, VERSION},
};
use session::{homework::AssignmentId, play::LessonSource};
use ui_base::platform::storage::Key;
use ui_host::host::{Host, SessionOrigin};
use units::StateHash;

const DISCARDED: &str = "discarded";

/// Precedes the assignment's ID in a record's name and in a homework link. No lesson's name contains it.
pub(super) const ID_SEPARATOR: char = '_';

/// The panel state that binds a session. It holds the record's name and the attempt's ID.
const BINDING: &str = "homework";

const ATTEMPT_ID: &str = ".attempt";
/// Holds a `STEP.HINT` word for each hint that was shown.
const HINTS: &str = ".hints";
/// Set if a link without an ID asked not to mark right answers. It outlasts discarded answers.
const HIDES_ANSWERS: &str = ".unmarked";

/// More steps than a lesson file can have. It bounds the memory for a damaged record.
const MAX_STEPS: usize = 10_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Answer {
    choice: Option<usize>,
    /// Whether the student may have seen the result, so that the choice can no longer change.
    is_locked: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    pub(super) name: String,
    by_step: Vec<Answer>,
}

fn record_name(lesson: &LessonSource, assignment: Option<AssignmentId>) -> String {
    let name = match lesson {
        LessonSource::Course(name) => name.clone(),
        LessonSource::Own(text) => {
            format!("{:016x}", StateHash::new().bytes(text.as_bytes()).finish())
        }
    };
    super::with_assignment_id(&name, assignment)
}

/// Returns whether the item `Key::Homework(name)` with this text holds no answer, hint or finished step.
pub fn is_blank_record(name: &str, text: &str) -> bool {
    matches!(text, "" | VERSION | DISCARDED)
        || name.ends_with(ATTEMPT_ID)
        || name.ends_with(stored::ADOPTED)
        || earns_nothing(name, text)
}

impl Answers {
    /// Returns `None` if the student has not begun the assignment.
    pub(crate) fn load(lesson: &LessonSource, assignment: Option<AssignmentId>) -> Option<Self> {
        if let (LessonSource::Course(name), None) = (lesson, assignment) {
            stored::adopt_latest_edition(name);
        }
        Self::load_record(record_name(lesson, assignment))
    }

    /// Returns the attempt that the active session belongs to, or `None` if it is not homework.
    pub fn of_session(host: &Host) -> Option<Self> {
        let binding = host.panel_state(BINDING);
        let (name, attempt) = binding.split_once(' ')?;
        Self::load_record(name.to_owned()).filter(|answers| answers.text(ATTEMPT_ID) == attempt)
    }

    pub(super) fn load_record(name: String) -> Option<Self> {
        let text = Key::Homework(&name).text();
        let mut words = text.split(' ');
        words.next().filter(|version| *version == VERSION)?;
        let mut answers = Self {
            name,
            by_step: Vec::new(),
        };
        for word in words {
            let mut fields = word.split(':').map(|field| field.parse::<usize>().ok());
            let [step, choice, locked] = std::array::from_fn(|_| fields.next().flatten());
            if let Some(step) = step.filter(|step| *step < MAX_STEPS) {
                *answers.entry(step) = Answer {
                    choice,
                    is_locked: locked == Some(1),
                };
            }
        }
        Some(answers)
    }

    /// Returns the student's attempt at an assignment, after starting one if there is none.
    pub(crate) fn begin(lesson: &LessonSource, assignment: Option<AssignmentId>) -> Self {
        Self::load(lesson, assignment).unwrap_or_else(|| {
            let answers = Self {
                name: record_name(lesson, assignment),
                by_step: Vec::new(),
            };
            answers.delete_details();
            Key::Homework(&answers.name).set(VERSION);
            answers.attempt_id();
            answers.begin_parts();
            answers
        })
    }

    /// Makes the active session part of this attempt.
    pub(crate) fn bind_session(&self, host: &Host) {
        host.set_panel_state(BINDING, format!("{} {}", self.name, self.attempt_id()));
        host.set_origin(SessionOrigin::Homework);
    }

    pub(super) fn text(&self, suffix: &str) -> String {
        Key::Homework(&(self.name.clone() + suffix)).text()
    }

    pub(super) fn set(&self, suffix: &str, text: &str) -> bool {
        Key::Homework(&(self.name.clone() + suffix)).set(text)
    }

    pub(crate) fn assignment(&self) -> Option<AssignmentId> {
        AssignmentId::parse(self.name.rsplit_once(ID_SEPARATOR)?.1)
    }

    /// Lasts even if the link is opened again without asking for it.
    pub(crate) fn hide_right_answers(&self) {
        self.set(HIDES_ANSWERS, "1");
    }

    pub(crate) fn hides_right_answers(&self) -> bool {
        self.assignment().is_some_and(AssignmentId::hides_answers)
            || !self.text(HIDES_ANSWERS).is_empty()
    }

    /// Returns the attempt's random ID. An attempt from a version without IDs gets one now.
    pub(crate) fn attempt_id(&self) -> u64 {
        self.text(ATTEMPT_ID).parse().unwrap_or_else(|_| {
            let id = super::random_seed();
            self.set(ATTEMPT_ID, &id.to_string());
            id
        })
    }

    /// Reading the same hint again does not count.
    pub(crate) fn record_hint(&self, step: usize, hint: usize) {
        let (shown, word) = (self.text(HINTS), format!("{step}.{hint}"));
        if !shown.split(' ').any(|other| other == word) {
            self.set(HINTS, &format!("{shown} {word}"));
        }
    }

    pub(super) fn hint_count(&self) -> usize {
        self.text(HINTS).split_whitespace().count()
    }

    /// Deletes the attempt, so that its sessions are no longer homework.
    pub(super) fn discard(&self) {
        Key::Homework(&self.name).set(DISCARDED);
        self.delete_details();
    }

    fn delete_details(&self) {
        let own = [ATTEMPT_ID, HINTS].into_iter().chain(stored::SUFFIXES);
        for suffix in self
            .part_suffixes()
            .into_iter()
            .chain(own.map(str::to_owned))
        {
            Key::Homework(&(self.name.clone() + &suffix)).remove();
        }
    }

    /// Returns whether a custom lesson was ever homework in this browser.
    pub(crate) fn was_assigned(lesson: &LessonSource) -> bool {
        !Key::Homework(&record_name(lesson, None))
            .suffixes()
            .is_empty()
    }

    fn entry(&mut self, step: usize) -> &mut Answer {
        self.by_step
            .resize(self.by_step.len().max(step + 1), Answer::default());
        &mut self.by_step[step]
    }

    /// Moves each answer to the step that `new_step` returns. Of several answers there, the first stays.
    pub(super) fn move_answers(&mut self, new_step: impl Fn(usize) -> usize) {
        for (step, answer) in std::mem::take(&mut self.by_step)
            .into_iter()
            .enumerate()
            .rev()
        {
            *self.entry(new_step(step)) = answer;
        }
        self.save();
    }

    fn save(&self) {
        let mut text = VERSION.to_owned();
        for (step, answer) in self
            .by_step
            .iter()
            .enumerate()
            .filter(|(_, answer)| **answer != Answer::default())
        {
            let choice = answer
                .choice
                .map(|choice| choice.to_string())
                .unwrap_or_default();
            text += &format!(" {step}:{choice}:{}", u8::from(answer.is_locked));
        }
        Key::Homework(&self.name).set_persistently(&text);
    }

    pub(crate) fn choice(&self, step: usize) -> Option<usize> {
        self.by_step.get(step)?.choice
    }

    pub(crate) fn is_locked(&self, step: usize) -> bool {
        self.by_step
            .get(step)
            .is_some_and(|answer| answer.is_locked)
    }

    /// Records an answer, unless the step is locked.
    pub fn choose(&mut self, step: usize, choice: usize) {
        if !self.is_locked(step) {
            self.entry(step).choice = Some(choice);
            self.save();
        }
    }

    pub(crate) fn lock(&mut self, step: usize) {
        if !self.is_locked(step) {
            self.entry(step).is_locked = true;
            self.save();
        }
    }

    /// Returns the step and choice of each answer.
    pub(super) fn to_pairs(&self) -> Vec<(usize, usize)> {
        (0..self.by_step.len())
            .filter_map(|step| Some((step, self.choice(step)?)))
            .collect()
    }
}
