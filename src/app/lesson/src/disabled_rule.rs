//! Derives a variant of a lesson in which the Raft safety rule that the lesson teaches is disabled.
//! The variant is a separate lesson, and ends at the step that shows what goes wrong.

use super::{Expect, Lesson, course};

/// The suffix in the name of a lesson variant whose Raft rule is disabled.
pub const DISABLED_RULE_SUFFIX: &str = "-without";

/// Returns the name of the original lesson, by removing the `-without` suffix if there is one.
pub fn base_lesson_name(name: &str) -> &str {
    name.strip_suffix(DISABLED_RULE_SUFFIX).unwrap_or(name)
}

/// Returns whether `name`, ignoring any `-without` suffix, is a built-in lesson.
pub fn is_in_course(name: &str) -> bool {
    course::contains_lesson(base_lesson_name(name))
}

/// Returns the name of a built-in lesson's file, which its variant with a disabled rule shares.
pub fn lesson_file_name(name: &str) -> String {
    format!("{}.story", base_lesson_name(name))
}

impl Lesson {
    /// Returns whether this is the variant of a lesson with its Raft rule disabled.
    pub fn is_rule_disabled(&self) -> bool {
        self.name.ends_with(DISABLED_RULE_SUFFIX)
    }

    /// Returns the name of this lesson's variant in which a Raft safety rule is disabled. Returns
    /// `None` if no step shows the effect of disabling the rule, or if this is already that
    /// variant.
    pub fn disabled_rule_variant_name(&self) -> Option<String> {
        let has_damage = self.steps.iter().any(|step| !step.damage.is_empty());
        (has_damage && !self.is_rule_disabled())
            .then(|| format!("{}{DISABLED_RULE_SUFFIX}", self.name))
    }

    /// Returns the variant of this lesson in which its Raft safety rule is disabled, or an
    /// unchanged copy if there is no such variant. The variant ends at the last step that shows
    /// something going wrong, and expects that faulty output. It has no questions, because the
    /// reader has already answered them.
    #[must_use]
    pub fn with_rule_disabled(&self) -> Self {
        let mut lesson = self.clone();
        let Some(name) = self.disabled_rule_variant_name() else {
            return lesson;
        };
        lesson.name = name;
        let figure = lesson.figure.as_ref();
        if let Some(setting) = figure.and_then(|figure| figure.switch.as_ref()) {
            lesson.world.push_str(&format!(" {setting}=false"));
        }
        let last = self.steps.iter().rposition(|step| !step.damage.is_empty());
        lesson.steps.truncate(last.map_or(0, |last| last + 1));
        for step in &mut lesson.steps {
            step.question = None;
            step.conditions.clear();
            for line in &mut step.lines {
                line.text = line.without.take().unwrap_or_else(|| line.text.clone());
            }
            let damage_printed =
                (!step.damage.is_empty()).then(|| Expect::Printed(step.damage.clone()));
            if !step.lost.is_empty() {
                step.expects.clear();
            }
            step.expects.extend(damage_printed);
            if !step.damage.is_empty() {
                step.then = std::mem::take(&mut step.lost);
            }
        }
        (lesson.another_way, lesson.wrong_way) = (Vec::new(), Vec::new());
        lesson
    }
}
