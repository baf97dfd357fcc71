//! Reads and writes the text of a homework submission. `src/app/session/README.md` describes its lines.

use std::fmt;

use super::{AssignmentId, Grade, Homework, RecordedGrade, limits::MAX_SESSIONS};
use crate::{
    provenance::{checksum_of, is_valid_release},
    sheet::Submission,
    stored::homework::{self as stored, VERSION},
};
use units::sentences;

pub(crate) const HEADER: &str = "etcdscope homework";
pub(crate) const CUSTOM_LESSON: &str = "custom";

/// Stands for the line at the same place in the first session. Each session of a custom lesson contains its
/// text, which the file would otherwise repeat for every task.
const SAME_LINE: &str = "same";
const MIN_SAME_LINE_BYTES: usize = 200;

sentences! {
    /// The reason why a text cannot be read as homework.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum HomeworkError;

    NotHomework
        "not homework: the first line must start with \"etcdscope homework\"",
        "不是作业：第一行应以 etcdscope homework 开头";
    UnsupportedVersion
        "this homework was saved by a newer version of etcdscope",
        "这份作业由更新版本的 etcdscope 保存";
    TooLarge
        "the homework is larger than 1 MB",
        "作业超过 1 MB";
    InvalidLine(line: usize)
        "line {line} is not valid: the file was changed after it was saved",
        "第 {line} 行无效：文件在保存后被修改过";
    Missing(keyword: &'static str)
        "the \"{keyword}\" line is missing: the file was cut off or changed",
        "缺少 {keyword} 行：文件不完整或被修改过";
}

impl std::error::Error for HomeworkError {}

/// Returns whether a text starts like a homework submission of any version.
pub fn is_homework(text: &str) -> bool {
    text.trim_start().starts_with(HEADER)
}

/// The lines that have been read so far.
#[derive(Default)]
struct Parser<'a> {
    homework: Homework,
    lesson: Option<&'a str>,
    release: Option<&'a str>,
    grade: Grade,
    sessions: Vec<Vec<&'a str>>,
    checksum: Option<&'a str>,
}

pub(crate) fn set_once<T>(slot: &mut Option<T>, value: T) -> Option<()> {
    slot.replace(value).is_none().then_some(())
}

impl<'a> Parser<'a> {
    /// Returns `None` if the line is not valid.
    fn parse_line(&mut self, line: &'a str) -> Option<()> {
        let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
        let homework = &mut self.homework;
        match keyword {
            "|" => self.sessions.last_mut()?.push(rest),
            "name" if is_valid_name(rest) && homework.student.is_empty() => {
                rest.clone_into(&mut homework.student);
            }
            "lesson" if is_valid_lesson_name(rest) => set_once(&mut self.lesson, rest)?,
            "answer" => homework.answers.push(parse_answer(rest)?),
            "checksum" => set_once(&mut self.checksum, rest)?,
            "release" if is_valid_release(rest) => set_once(&mut self.release, rest)?,
            "student-id" if is_valid_name(rest) => rest.clone_into(&mut homework.student_id),
            "assignment" => homework.assignment = Some(AssignmentId::parse(rest)?),
            "attempt" => homework.attempt_id = Some(u64::from_str_radix(rest, 16).ok()?),
            "hints" => homework.hints = Some(rest.parse().ok()?),
            "handed-in" => homework.handed_in = Some(rest.parse().ok()?),
            "session" if self.sessions.len() < MAX_SESSIONS => self.sessions.push(Vec::new()),
            SAME_LINE => {
                let line = *self.sessions.first()?.get(self.sessions.last()?.len())?;
                self.sessions.last_mut()?.push(line);
            }
            _ => self.grade.parse_line(keyword, rest)?,
        }
        Some(())
    }

    fn finish(self) -> Result<Homework, HomeworkError> {
        let mut homework = self.homework;
        if homework.student.is_empty() {
            return Err(HomeworkError::Missing("name"));
        }
        let lesson = self.lesson.ok_or(HomeworkError::Missing("lesson"))?;
        let checksum = self.checksum.ok_or(HomeworkError::Missing("checksum"))?;
        homework.lesson = (lesson != CUSTOM_LESSON).then(|| lesson.to_owned());
        homework.scripts =
            Vec::from_iter(self.sessions.iter().map(|lines| lines.join("\n") + "\n"));
        if homework.scripts.is_empty() {
            return Err(HomeworkError::Missing("session"));
        }
        let release = self.release.ok_or(HomeworkError::Missing("release"))?;
        homework.recorded = Some(RecordedGrade {
            release: release.to_owned(),
            grade: self.grade,
        });
        homework.is_edited = checksum != checksum_of(&homework.body());
        Ok(homework)
    }
}

impl Homework {
    /// Parses a submission. Line endings, blank lines and indentation don't matter.
    ///
    /// # Errors
    /// Fails if the text is incomplete or has an invalid line. A wrong checksum is not an error, but
    /// sets [`Homework::is_edited`].
    pub fn parse(text: &str) -> Result<Self, HomeworkError> {
        if text.len() > 2 * Self::MAX_BYTES {
            return Err(HomeworkError::TooLarge);
        }
        let lines = (1..).zip(text.lines().map(str::trim));
        let mut lines = lines.filter(|(_, line)| !line.is_empty());
        let header = lines.next().and_then(|(_, line)| line.strip_prefix(HEADER));
        let version = header.ok_or(HomeworkError::NotHomework)?;
        if let Some(homework) = stored::parse_earlier(version.trim(), &mut lines)? {
            return Ok(homework);
        }
        let mut parser = Parser::default();
        for (number, line) in lines {
            parser
                .parse_line(line)
                .ok_or(HomeworkError::InvalidLine(number))?;
        }
        parser.finish()
    }

    /// Returns the text above the checksum line.
    fn body(&self) -> String {
        let lesson = self.lesson.as_deref().unwrap_or(CUSTOM_LESSON);
        let facts = [
            (
                "release",
                self.recorded
                    .as_ref()
                    .map(|recorded| recorded.release.clone()),
            ),
            ("name", Some(self.student.clone())),
            (
                "student-id",
                Some(self.student_id.clone()).filter(|id| !id.is_empty()),
            ),
            ("lesson", Some(lesson.to_owned())),
            ("edition", self.edition.map(|edition| edition.to_string())),
            ("assignment", self.assignment.map(|id| id.to_string())),
            ("attempt", self.attempt_id.map(|id| format!("{id:016x}"))),
            ("hints", self.hints.map(|count| count.to_string())),
            ("handed-in", self.handed_in.map(|time| time.to_string())),
        ];
        let mut text = format!("{HEADER} {VERSION}\n");
        for (keyword, value) in facts {
            text.extend(value.map(|value| format!("{keyword} {value}\n")));
        }
        text.extend(
            self.recorded
                .as_ref()
                .map(|recorded| recorded.grade.to_string()),
        );
        for (step, choice) in &self.answers {
            text += &format!("answer {} {}\n", step + 1, choice + 1);
        }
        text + &sessions_text(&self.scripts)
    }
}

pub(super) fn sessions_text(scripts: &[String]) -> String {
    let mut text = String::new();
    for (index, script) in scripts.iter().enumerate() {
        let mut first_lines = scripts[0].lines().filter(|_| index > 0);
        text += "session\n";
        for line in script.lines() {
            match first_lines.next() == Some(line) && line.len() >= MIN_SAME_LINE_BYTES {
                true => text.extend([SAME_LINE, "\n"]),
                false => text.extend([format!("| {line}").trim_end(), "\n"]),
            }
        }
    }
    text
}

/// Homework of an earlier format has no result, so its text only serves to compare it.
impl fmt::Display for Homework {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let body = self.body();
        writeln!(f, "{body}checksum {}", checksum_of(&body))
    }
}

pub(crate) fn is_valid_name(name: &str) -> bool {
    (1..=Submission::NAME_MAX).contains(&name.chars().count()) && !name.contains(char::is_control)
}

/// The name becomes part of a URL and of a file path.
pub(crate) fn is_valid_lesson_name(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=64).contains(&name.len()) && name.bytes().all(is_allowed)
}

pub(crate) fn parse_answer(text: &str) -> Option<(usize, usize)> {
    let index = |number: &str| number.trim().parse::<usize>().ok()?.checked_sub(1);
    let (step, choice) = text.split_once(' ')?;
    Some((index(step)?, index(choice)?))
}
