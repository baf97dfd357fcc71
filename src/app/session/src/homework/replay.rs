//! Checks homework by replaying its sessions.

use bytes::Bytes;

use super::{Grade, Homework, limits::is_within_time_limit};
use crate::{
    Session,
    play::{self, CUSTOM_LESSON_FILE, LessonSource},
    script::{Playback, ScriptError},
};
use lesson::{Lesson, current_edition, earlier_edition_text, parse};
use units::sentences;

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
    /// Returns the result that another release recorded, or else replays the sessions to find it.
    ///
    /// `built_in_text` is the current text of the built-in lesson that the homework names, if it
    /// names one. Homework for an earlier edition is graded with that edition's text instead.
    /// `database` is the snapshot that the lesson starts from, if it has one.
    ///
    /// # Errors
    /// Fails if a session or the recorded result cannot be reproduced, or belongs to something else.
    pub fn grade(
        &self,
        built_in_text: &str,
        database: Option<&Bytes>,
    ) -> Result<Grade, ReplayError> {
        if let Some(recorded) = self.grade_of_other_release() {
            return Ok(recorded.grade.clone());
        }
        let sessions = self.scripts.iter().map(|script| replay(script, database));
        let sessions = sessions.collect::<Result<Vec<_>, _>>()?;
        let text = match &self.lesson {
            Some(name) if self.edition != current_edition(name) => {
                earlier_edition_text(name, self.edition).ok_or(ReplayError::WrongLesson)?
            }
            _ => built_in_text,
        };
        let lesson = self
            .lesson_of(&sessions, text)
            .ok_or(ReplayError::WrongLesson)?;
        let grade = Grade::of(&sessions, &lesson).ok_or(ReplayError::WrongLesson)?;
        match &self.recorded {
            Some(recorded) if recorded.grade != grade => Err(ReplayError::Diverged),
            None if lesson.puzzle().is_none() => {
                with_steps_at_playhead(grade, &sessions[0], &lesson)
            }
            _ => Ok(grade),
        }
    }

    /// Returns the variant of the lesson that the student worked through, or `None` if one of the replayed
    /// sessions belongs to something else. `built_in_text` is the text of the homework's edition.
    pub fn lesson_of(&self, sessions: &[Session], built_in_text: &str) -> Option<Lesson> {
        let source = sessions.first()?.lesson()?;
        let belongs = |session: &Session| {
            session.lesson().as_ref() == Some(&source) && session.lesson_edition() == self.edition
        };
        sessions.iter().all(belongs).then_some(())?;
        match (source, &self.lesson) {
            (LessonSource::Own(text), None) => parse(CUSTOM_LESSON_FILE, &text).ok(),
            (LessonSource::Course(name), Some(named)) if name == *named => {
                let lesson = parse(lesson::base_lesson_name(&name), built_in_text).ok()?;
                let lesson = lesson.with_edition(self.edition);
                Some(match lesson.name == name {
                    true => lesson,
                    false => lesson.with_rule_disabled(),
                })
            }
            _ => None,
        }
    }
}

fn replay(script: &str, database: Option<&Bytes>) -> Result<Session, ReplayError> {
    let invalid = |error: ScriptError| ReplayError::InvalidScript(error.line);
    let mut playback = Playback::new(script).map_err(invalid)?;
    if !is_within_time_limit(playback.script()) {
        return Err(ReplayError::TooLong);
    }
    if let Some(file) = database {
        playback.supply_file(file);
    }
    while !playback.play_next_events(u64::MAX).map_err(invalid)? {}
    match playback.has_hash_mismatch() {
        true => Err(ReplayError::Diverged),
        false => Ok(playback.into_session()),
    }
}

/// In formats 1 to 3, the steps were done in order and in one session, so its playhead tells which are done.
fn with_steps_at_playhead(
    grade: Grade,
    session: &Session,
    lesson: &Lesson,
) -> Result<Grade, ReplayError> {
    let steps_done = play::progress_with_own_numbers(session, lesson);
    let mut steps = lesson.steps.iter().zip(&steps_done);
    match steps.any(|(step, is_done)| !is_done && play::is_uncheckable(session, step)) {
        true => Err(ReplayError::TooLong),
        false => Ok(Grade {
            steps_done,
            ..grade
        }),
    }
}
