//! A lesson's story with its rule left out, up to what is lost then: a lesson of its own.

use super::{Expect, Lesson, course};

/// What the name of such a lesson ends with.
pub const WITHOUT: &str = "-without";

/// The name of the lesson that has the rule.
pub fn with_rule(name: &str) -> &str {
    name.strip_suffix(WITHOUT).unwrap_or(name)
}

/// Whether a lesson of that name is in the course, with its rule or without.
pub fn is_in_course(name: &str) -> bool {
    course::has(with_rule(name))
}

impl Lesson {
    /// Whether its rule is left out.
    pub fn is_without(&self) -> bool {
        self.name.ends_with(WITHOUT)
    }

    /// The name of the same lesson without its rule; none where nothing is lost then.
    pub fn name_without(&self) -> Option<String> {
        let loses = self.steps.iter().any(|step| !step.damage.is_empty());
        (loses && !self.is_without()).then(|| format!("{}{WITHOUT}", self.name))
    }

    /// The same lesson without its rule: its last step is where something is lost. Where that is
    /// read, is what counts; the question was answered before.
    #[must_use]
    pub fn without(&self) -> Self {
        let mut lesson = self.clone();
        let Some(name) = self.name_without() else {
            return lesson;
        };
        lesson.name = name;
        let figure = lesson.figure.as_ref();
        if let Some(switch) = figure.and_then(|figure| figure.switch.as_ref()) {
            lesson.world.push_str(&format!(" {switch}=false"));
        }
        let last = self.steps.iter().rposition(|step| !step.damage.is_empty());
        lesson.steps.truncate(last.map_or(0, |last| last + 1));
        for step in &mut lesson.steps {
            step.question = None;
            for line in &mut step.lines {
                line.text = line.without.take().unwrap_or_else(|| line.text.clone());
            }
            let read = (!step.damage.is_empty()).then(|| Expect::Printed(step.damage.clone()));
            if !step.lost.is_empty() {
                step.expects.clear();
            }
            step.expects.extend(read);
            if !step.damage.is_empty() {
                step.then = std::mem::take(&mut step.lost);
            }
        }
        (lesson.another_way, lesson.wrong_way) = (Vec::new(), Vec::new());
        lesson
    }
}
