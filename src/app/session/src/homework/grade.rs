//! Checks homework by replaying its session.

use bytes::Bytes;

use super::{Homework, is_within_time_limit, puzzle::replay_puzzle, review::seek};
use crate::{
    Seek, Session,
    play::{self, CUSTOM_LESSON_FILE, LessonSource},
    script::Playback,
};
use lesson::{Lesson, current_edition, earlier_edition_text, parse};
use units::sentences;

/// The result of replaying a student's session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// The text of the lesson that the student worked through.
    pub lesson_text: String,
    /// For each step, whether the session completes it.
    pub steps_done: Vec<bool>,
}

sentences! {
    /// The reason why a student's session cannot be graded.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ReplayError;

    InvalidScript(line: usize)
        "the session cannot be replayed beyond its line {line}",
        "会话从第 {line} 行起无法重放";
    TooLong
        "the session lasts more than 12 simulated hours, or a step depends on a request that is no longer stored",
        "会话的模拟时间超过 12 小时，或者某一步依赖的请求已不再保留";
    Diverged
        "replaying the session gives a different result than the student saved",
        "重放会话的结果与学生保存的不同";
    WrongLesson
        "the session does not belong to this lesson",
        "会话不属于这一课";
}

impl std::error::Error for ReplayError {}

impl Homework {
    /// Replays the session to find the steps that it completes.
    ///
    /// `built_in_text` is the current text of the built-in lesson that the homework names, if it
    /// names one. Homework for an earlier edition is graded with that edition's text instead.
    /// `database` is the snapshot that the lesson starts from, if it has one.
    ///
    /// # Errors
    /// Fails if the session cannot be reproduced, or belongs to something else.
    pub fn grade(
        &self,
        built_in_text: &str,
        database: Option<&Bytes>,
    ) -> Result<Grade, ReplayError> {
        Ok(self.grade_with_goals(built_in_text, database)?.0)
    }

    /// Also returns which goals are met, if the session ends in a task whose rules were kept.
    #[doc(hidden)]
    pub fn grade_with_goals(
        &self,
        built_in_text: &str,
        database: Option<&Bytes>,
    ) -> Result<(Grade, Vec<bool>), ReplayError> {
        let (grade, goals, _) = self.grade_with_tasks(built_in_text, database)?;
        Ok((grade, goals))
    }

    /// Also returns, for each task, whether any branch solves it. [`Grade::steps_done`] instead
    /// assumes that the steps before the session's task are done.
    #[doc(hidden)]
    pub fn grade_with_tasks(
        &self,
        built_in_text: &str,
        database: Option<&Bytes>,
    ) -> Result<(Grade, Vec<bool>, Vec<bool>), ReplayError> {
        let invalid = |error: crate::script::ScriptError| ReplayError::InvalidScript(error.line);
        let mut playback = Playback::new(&self.script).map_err(invalid)?;
        if !is_within_time_limit(playback.script()) {
            return Err(ReplayError::TooLong);
        }
        if let Some(file) = database {
            playback.supply_file(file);
        }
        while !playback.play_next_events(u64::MAX).map_err(invalid)? {}
        if playback.has_hash_mismatch() {
            return Err(ReplayError::Diverged);
        }
        let session = playback.into_session();
        let lesson_text = match (session.lesson(), &self.lesson) {
            (Some(LessonSource::Own(text)), None) => text,
            (Some(LessonSource::Course(name)), Some(named)) if name == *named => {
                let edition = session.lesson_edition();
                let current = (edition == current_edition(&name)).then_some(built_in_text);
                let text = current.or_else(|| earlier_edition_text(&name, edition));
                text.ok_or(ReplayError::WrongLesson)?.to_owned()
            }
            _ => return Err(ReplayError::WrongLesson),
        };
        let lesson = self
            .lesson_model(&lesson_text)
            .ok_or(ReplayError::WrongLesson)?;
        let task = lesson
            .steps
            .iter()
            .find_map(|step| play::task_status(&session, step));
        let goals = task
            .filter(|task| !task.is_broken)
            .unwrap_or_default()
            .goals;
        let grade = Grade {
            steps_done: match lesson.puzzle() {
                Some(_) => vec![
                    replay_puzzle(&session, &lesson)
                        .ok_or(ReplayError::WrongLesson)?
                        .is_won(),
                ],
                None => play::progress_with_own_numbers(&session, &lesson),
            },
            lesson_text,
        };
        let mut steps = lesson.steps.iter().zip(&grade.steps_done);
        if steps.any(|(step, is_done)| !is_done && play::is_uncheckable(&session, step)) {
            return Err(ReplayError::TooLong);
        }
        let tasks_solved = match lesson.puzzle() {
            Some(_) => grade.steps_done.clone(),
            None => solved_tasks(&session, &lesson),
        };
        Ok((grade, goals, tasks_solved))
    }

    /// Parses the text of this homework's lesson, as the variant that the student worked through.
    #[doc(hidden)]
    pub fn lesson_model(&self, text: &str) -> Option<Lesson> {
        let Some(name) = &self.lesson else {
            return parse(CUSTOM_LESSON_FILE, text).ok();
        };
        let lesson = parse(lesson::base_lesson_name(name), text).ok()?;
        let lesson = lesson.with_edition(self.edition());
        Some(if lesson.name == *name {
            lesson
        } else {
            lesson.with_rule_disabled()
        })
    }

    /// Returns how many of the lesson's questions the student answered correctly, and how many
    /// questions there are.
    #[doc(hidden)]
    pub fn score_for_model(&self, lesson: &Lesson) -> (usize, usize) {
        let questions = || lesson.questions().map(|(step, _)| self.answer(step));
        (
            questions().filter(|answer| *answer == Some(0)).count(),
            questions().count(),
        )
    }
}

fn solved_tasks(session: &Session, lesson: &Lesson) -> Vec<bool> {
    let is_solved = |step| {
        let solves =
            |end: &Session| play::task_status(end, step).is_some_and(|status| status.is_solved());
        let mut ends =
            (0..session.branches.len()).filter_map(|branch| seek(session, branch, Seek::Now));
        solves(session) || ends.any(|end| solves(&end))
    };
    let tasks = lesson.steps.iter().filter(|step| step.task.is_some());
    tasks.map(is_solved).collect()
}
