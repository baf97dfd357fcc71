//! Parses the lines of a task, and the `feedback` lines of tasks and questions.

use super::LessonParser;
use crate::{
    Attempt, Check, Expect, HistoryCondition, LessonErrorKind, LessonLine, Step, Task, Text,
};

/// The list that a step's next `$` line belongs to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum CommandList {
    Setup,
    #[default]
    Solution,
    Attempt,
    Opening,
    Attack,
    Job,
}

/// The kind of line that the next `feedback` line belongs to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum FeedbackOwner {
    #[default]
    Choice,
    Rule,
    Mistake,
    Patch,
    Job,
}

impl LessonParser {
    /// Returns `false` for a line that is not specific to tasks.
    pub(super) fn parse_task_line(
        &mut self,
        keyword: &str,
        rest: &str,
    ) -> Result<bool, LessonErrorKind> {
        let (at, is_in_task) = (self.at, self.current_task().is_ok());
        match (keyword, rest) {
            ("task", "") if !is_in_task => {
                let index = self.lesson.steps.len().saturating_sub(1);
                let (step, _) = self.current_step()?;
                step.task = Some(Task {
                    step: index,
                    ..Task::default()
                });
                step.after = step.after.or(Some(0));
            }
            ("setup", "") => self.commands = self.current_task().map(|_| CommandList::Setup)?,
            ("solution", "") => {
                self.commands = self.current_task().map(|_| CommandList::Solution)?;
            }
            ("another" | "wrong", "way") if is_in_task => {
                self.commands = CommandList::Attempt;
                self.current_task()?.attempts.push(Attempt {
                    should_pass: keyword == "another",
                    lines: Vec::new(),
                });
            }
            ("keep" | "when", _) => {
                let condition = Expect::parse(rest)?;
                let is_keepable = can_be_kept(&condition);
                let check = Check {
                    condition,
                    feedback: Text::default(),
                    at,
                };
                let task = self.current_task()?;
                let (owner, checks) = match keyword {
                    "when" => (FeedbackOwner::Mistake, &mut task.mistakes),
                    _ if is_keepable => (FeedbackOwner::Rule, &mut task.rules),
                    _ => {
                        return Err(LessonErrorKind::Form(
                            "keep there KEY, keep not EVENT (such as: keep not stopped infra1)",
                        ));
                    }
                };
                checks.push(check);
                self.feedback_owner = owner;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    pub(super) fn current_task(&mut self) -> Result<&mut Task, LessonErrorKind> {
        self.current_step()?
            .0
            .task
            .as_mut()
            .ok_or(LessonErrorKind::NoTask)
    }

    pub(super) fn step_commands(&mut self) -> Result<&mut Vec<LessonLine>, LessonErrorKind> {
        Ok(match self.commands {
            CommandList::Solution => &mut self.current_step()?.0.lines,
            CommandList::Setup => &mut self.current_task()?.setup,
            CommandList::Opening => &mut self.current_puzzle()?.opening,
            CommandList::Attack => &mut self.current_patch()?.attack,
            CommandList::Job => &mut self.current_job()?.lines,
            CommandList::Attempt => {
                &mut self
                    .current_task()?
                    .attempts
                    .last_mut()
                    .ok_or(LessonErrorKind::NoWay)?
                    .lines
            }
        })
    }

    /// Returns the checklist item of the last `expect` line.
    pub(super) fn current_goal(&mut self) -> Result<&mut Text, LessonErrorKind> {
        let count = self.current_step()?.0.expects.len();
        let goals = &mut self.current_task()?.goals;
        goals.resize(count, Text::default());
        goals
            .last_mut()
            .ok_or(LessonErrorKind::MustFollow("expect"))
    }

    pub(super) fn current_feedback(&mut self) -> Result<&mut Text, LessonErrorKind> {
        let feedback = match self.feedback_owner {
            FeedbackOwner::Choice => self
                .current_choice()
                .ok()
                .map(|choice| &mut choice.feedback),
            FeedbackOwner::Patch => Some(&mut self.current_patch()?.feedback),
            FeedbackOwner::Job => Some(&mut self.current_job()?.check.feedback),
            FeedbackOwner::Rule => self
                .current_task()?
                .rules
                .last_mut()
                .map(|check| &mut check.feedback),
            FeedbackOwner::Mistake => self
                .current_task()?
                .mistakes
                .last_mut()
                .map(|check| &mut check.feedback),
        };
        feedback.ok_or(LessonErrorKind::MustFollow("choice, keep, when"))
    }
}

/// Returns whether the history shows if the condition has held throughout. It does not for passing
/// states such as a member's role.
fn can_be_kept(condition: &Expect) -> bool {
    match condition {
        Expect::There { .. } => true,
        Expect::Not(event) => match &**event {
            Expect::History(history) => matches!(
                history,
                HistoryCondition::Changed(_)
                    | HistoryCondition::Altered(_)
                    | HistoryCondition::Apart(_)
                    | HistoryCondition::Blind(_)
                    | HistoryCondition::Erased(_)
                    | HistoryCondition::Preempted(_)
                    | HistoryCondition::Split(_)
                    | HistoryCondition::Unbalanced(_)
                    | HistoryCondition::Unguarded(_)
                    | HistoryCondition::Unlocked(..)
            ),
            Expect::There { .. }
            | Expect::State(_)
            | Expect::Client(_)
            | Expect::Members(_)
            | Expect::Joined(_)
            | Expect::Reached(..)
            | Expect::Printed(_) => false,
            _ => true,
        },
        Expect::All(parts) => parts.iter().all(can_be_kept),
        _ => false,
    }
}

fn reads_output(condition: &Expect) -> bool {
    match condition {
        Expect::Printed(_) => true,
        Expect::Not(inner) => reads_output(inner),
        Expect::Any(parts) | Expect::All(parts) => parts.iter().any(reads_output),
        _ => false,
    }
}

/// Returns the first problem that the last of `steps` has as a task, or as a step after one.
pub(super) fn find_task_error(steps: &[Step]) -> Option<LessonErrorKind> {
    let (step, earlier) = steps.split_last()?;
    let Some(task) = &step.task else {
        return earlier
            .last()?
            .task
            .is_some()
            .then_some(LessonErrorKind::StepAfterTask);
    };
    if step.question.is_some() || !step.stages.is_empty() || step.after != Some(0) {
        Some(LessonErrorKind::MixedTask)
    } else if step.expects.iter().any(reads_output) {
        Some(LessonErrorKind::TaskReadsOutput)
    } else if task
        .rules
        .iter()
        .chain(&task.mistakes)
        .any(|check| check.feedback.en.is_empty())
    {
        Some(LessonErrorKind::NoFeedback)
    } else {
        task.attempts
            .iter()
            .any(|attempt| attempt.lines.is_empty())
            .then_some(LessonErrorKind::NoWay)
    }
}
