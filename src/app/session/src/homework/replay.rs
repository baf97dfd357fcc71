//! Checks homework by replaying its sessions.

use bytes::Bytes;

use super::{Grade, Homework, limits::is_within_time_limit};
use crate::{
    Session,
    play::{CUSTOM_LESSON_FILE, LessonSource},
    script::{Playback, ScriptError},
    stored,
};
use lesson::{
    Lesson, lesson_file_name, parse,
    stored::{GRADING_KEYS_FILE, current_name, grading_key},
};
use units::sentences;

sentences! {
    /// The reason why a student's session cannot be graded.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ReplayError;

    InvalidScript(line: usize)
        "the session cannot be replayed beyond its line {line}",
        "会话从第 {line} 行起无法重放";
    TooLong
        "the session lasts more than 12 simulated hours",
        "会话的模拟时间超过 12 小时";
    Diverged
        "replaying the session gives a different result than the student saved",
        "重放会话的结果与学生保存的不同";
    WrongLesson
        "the session does not belong to this lesson",
        "会话不属于这一课";
}

impl std::error::Error for ReplayError {}

impl Homework {
    /// Returns the name of the published file that grading needs, unless the sessions contain the lesson.
    pub fn lesson_file(&self) -> Option<String> {
        let name = self.lesson.as_deref()?;
        Some(match self.edition {
            Some(_) => GRADING_KEYS_FILE.to_owned(),
            None => lesson_file_name(name),
        })
    }

    /// Returns the result that another release recorded, or else replays the sessions to find it.
    ///
    /// `built_in_text` is the text of [`Self::lesson_file`], if there is one.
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
        let (sessions, are_whole): (Vec<_>, Vec<_>) = sessions.collect::<Result<_, _>>()?;
        let lesson = self
            .lesson_of(&sessions, built_in_text)
            .ok_or(ReplayError::WrongLesson)?;
        let grade = Grade::of(&sessions, &lesson).ok_or(ReplayError::WrongLesson)?;
        match &self.recorded {
            Some(recorded) if recorded.grade != grade => Err(ReplayError::Diverged),
            Some(_) => Ok(grade),
            None => Ok(stored::homework::complete_grade(
                grade,
                &sessions[0],
                &lesson,
                are_whole[0],
            )),
        }
    }

    /// Returns the variant of the lesson that the student worked through, or `None` if one of the replayed
    /// sessions belongs to something else. `built_in_text` is as for [`Self::grade`].
    pub fn lesson_of(&self, sessions: &[Session], built_in_text: &str) -> Option<Lesson> {
        let source = sessions.first()?.lesson()?;
        let belongs = |session: &Session| session.lesson().as_ref() == Some(&source);
        sessions.iter().all(belongs).then_some(())?;
        match (source, &self.lesson) {
            (LessonSource::Own(text), None) => parse(CUSTOM_LESSON_FILE, &text).ok(),
            (LessonSource::Course(name), Some(named)) if name == current_name(named) => {
                if let Some(edition) = self.edition {
                    return grading_key(built_in_text, named, edition);
                }
                let lesson = parse(lesson::base_lesson_name(&name), built_in_text).ok()?;
                Some(match lesson.name == name {
                    true => lesson,
                    false => lesson.with_rule_disabled(),
                })
            }
            _ => None,
        }
    }
}

/// Also returns whether every input still applies.
fn replay(script: &str, database: Option<&Bytes>) -> Result<(Session, bool), ReplayError> {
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
        false => {
            let is_whole = playback.skipped_inputs().is_empty();
            Ok((playback.into_session(), is_whole))
        }
    }
}
