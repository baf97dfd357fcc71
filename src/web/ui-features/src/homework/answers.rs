//! A student's answers to one lesson, in browser storage. A lesson is homework in a browser for as
//! long as it has such a record. Each edition of a lesson has its own.
//!
//! The record is the version, `1`, followed by one `STEP:CHOICE:LOCKED` word for each step that has
//! an answer or is locked. Both numbers start at 0. Discarded answers leave the record `discarded`.
//!
//! Further keys, with a suffix, hold the attempt's ID, the hints shown, and the session that got furthest.

use crate::homework::version::LessonVersion;
use lesson::FIRST_EDITION;
use session::{Session, homework::Homework, play::LessonSource};
use ui_base::platform::storage::Key;
use units::StateHash;

const VERSION: &str = "1";

const ATTEMPT_ID: &str = ".attempt";
/// Holds a `STEP.HINT` word for each hint that was shown.
const HINTS: &str = ".hints";
const FURTHEST_STEPS: &str = ".steps";
const FURTHEST_SCRIPT: &str = ".session";
/// Set if the teacher's link asks not to mark right answers. It outlasts discarded answers.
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
    name: String,
    by_step: Vec<Answer>,
}

fn record_name(lesson: &LessonVersion) -> String {
    match &lesson.source {
        LessonSource::Course(name) if lesson.edition != FIRST_EDITION => {
            format!("{name}.{}", lesson.edition)
        }
        LessonSource::Course(name) => name.clone(),
        LessonSource::Own(text) => {
            format!("{:016x}", StateHash::new().bytes(text.as_bytes()).finish())
        }
    }
}

impl Answers {
    /// Returns the answers to a lesson, or `None` if the lesson is not homework.
    pub fn load(lesson: &LessonVersion) -> Option<Self> {
        let name = record_name(lesson);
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

    /// Makes a lesson homework. Earlier answers are kept.
    pub(crate) fn begin(lesson: &LessonVersion) {
        if Self::load(lesson).is_none() {
            Key::Homework(&record_name(lesson)).set(VERSION);
        }
        Self::load(lesson).as_ref().map(Self::attempt_id);
    }

    pub(crate) fn hide_right_answers(lesson: &LessonVersion, is_hidden: bool) {
        let key = record_name(lesson) + HIDES_ANSWERS;
        if is_hidden {
            Key::Homework(&key).set("1");
        } else {
            Key::Homework(&key).remove();
        }
    }

    pub(crate) fn hides_right_answers(&self) -> bool {
        Key::Homework(&(self.name.clone() + HIDES_ANSWERS))
            .get()
            .is_some()
    }

    /// Returns the attempt's random ID. An attempt from a version without IDs gets one now.
    pub(super) fn attempt_id(&self) -> u64 {
        let key = self.name.clone() + ATTEMPT_ID;
        Key::Homework(&key).text().parse().unwrap_or_else(|_| {
            let id = StateHash::new()
                .u64(js_sys::Math::random().to_bits())
                .finish();
            Key::Homework(&key).set(&id.to_string());
            id
        })
    }

    /// Reading the same hint again does not count.
    pub(crate) fn record_hint(&self, step: usize, hint: usize) {
        let (key, word) = (self.name.clone() + HINTS, format!("{step}.{hint}"));
        let shown = Key::Homework(&key).text();
        if !shown.split(' ').any(|other| other == word) {
            Key::Homework(&key).set(&format!("{shown} {word}"));
        }
    }

    pub(super) fn hint_count(&self) -> usize {
        let shown = Key::Homework(&(self.name.clone() + HINTS)).text();
        shown.split_whitespace().count()
    }

    pub(crate) fn most_steps_done(&self) -> usize {
        Key::Homework(&(self.name.clone() + FURTHEST_STEPS))
            .text()
            .parse()
            .unwrap_or(0)
    }

    /// Going back to reread a step rewinds the session, which must not cost the student any credit.
    pub(crate) fn keep_if_furthest(&self, session: &Session, steps_done: usize) {
        if steps_done > self.most_steps_done()
            && let Some(homework) = Homework::new(session, "", Vec::new())
        {
            let is_saved =
                Key::Homework(&(self.name.clone() + FURTHEST_SCRIPT)).set(&homework.script);
            if is_saved {
                Key::Homework(&(self.name.clone() + FURTHEST_STEPS)).set(&steps_done.to_string());
            }
        }
    }

    pub(super) fn furthest_script(&self) -> String {
        Key::Homework(&(self.name.clone() + FURTHEST_SCRIPT)).text()
    }

    /// Deletes the answers, so that the lesson is no longer homework.
    pub(crate) fn discard(lesson: &LessonVersion) {
        Key::Homework(&record_name(lesson)).set("discarded");
        for suffix in [ATTEMPT_ID, HINTS, FURTHEST_STEPS, FURTHEST_SCRIPT] {
            Key::Homework(&(record_name(lesson) + suffix)).set("");
        }
    }

    /// Returns whether a lesson was ever homework in this browser.
    pub(crate) fn was_assigned(lesson: &LessonVersion) -> bool {
        !Key::Homework(&record_name(lesson)).text().is_empty()
    }

    fn entry(&mut self, step: usize) -> &mut Answer {
        self.by_step
            .resize(self.by_step.len().max(step + 1), Answer::default());
        &mut self.by_step[step]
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
