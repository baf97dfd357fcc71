//! Reads and writes the text of a homework submission.
//!
//! ```text
//! etcdscope homework 1
//! name Ada Lovelace
//! lesson partition            or `lesson custom`
//! answer 3 2                  in step 3, the second choice of the lesson file
//! | etcdscope 5 seed=1 …      the session, as a script
//! checksum 0123456789abcdef
//! ```

use std::fmt;

use super::Homework;
use crate::sheet::Submission;
use units::{StateHash, sentences};

const HEADER: &str = "etcdscope homework";
const VERSION: &str = "1";
const CUSTOM_LESSON: &str = "custom";

sentences! {
    /// The reason why a text cannot be read as homework.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum HomeworkError;

    NotHomework
        "not homework: the first line must be \"etcdscope homework 1\"",
        "不是作业：第一行应为 etcdscope homework 1";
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
        let version = lines.next().and_then(|(_, line)| line.strip_prefix(HEADER));
        if version.ok_or(HomeworkError::NotHomework)?.trim() != VERSION {
            return Err(HomeworkError::UnsupportedVersion);
        }
        let (mut student, mut lesson, mut checksum) = (None, None, None);
        let (mut answers, mut script) = (Vec::new(), String::new());
        for (number, line) in lines {
            let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
            let is_valid = match keyword {
                "|" => {
                    script.extend([rest, "\n"]);
                    true
                }
                "name" => is_valid_name(rest) && student.replace(rest).is_none(),
                "lesson" => is_valid_lesson_name(rest) && lesson.replace(rest).is_none(),
                "answer" => parse_answer(rest)
                    .map(|answer| answers.push(answer))
                    .is_some(),
                "checksum" => checksum.replace(rest).is_none(),
                _ => false,
            };
            if !is_valid {
                return Err(HomeworkError::InvalidLine(number));
            }
        }
        let student = student.ok_or(HomeworkError::Missing("name"))?;
        let lesson = lesson.ok_or(HomeworkError::Missing("lesson"))?;
        let checksum = checksum.ok_or(HomeworkError::Missing("checksum"))?;
        let mut homework = Self {
            lesson: (lesson != CUSTOM_LESSON).then(|| lesson.to_owned()),
            student: student.to_owned(),
            answers,
            script,
            is_edited: false,
        };
        homework.is_edited = checksum != checksum_of(&homework.body());
        Ok(homework)
    }

    /// Returns the text above the checksum line.
    fn body(&self) -> String {
        let lesson = self.lesson.as_deref().unwrap_or(CUSTOM_LESSON);
        let mut text = format!(
            "{HEADER} {VERSION}\nname {}\nlesson {lesson}\n",
            self.student
        );
        for (step, choice) in &self.answers {
            text += &format!("answer {} {}\n", step + 1, choice + 1);
        }
        for line in self.script.lines() {
            text.extend([format!("| {line}").trim_end(), "\n"]);
        }
        text
    }
}

impl fmt::Display for Homework {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let body = self.body();
        writeln!(f, "{body}checksum {}", checksum_of(&body))
    }
}

fn checksum_of(body: &str) -> String {
    format!("{:016x}", StateHash::new().bytes(body.as_bytes()).finish())
}

fn is_valid_name(name: &str) -> bool {
    (1..=Submission::NAME_MAX).contains(&name.chars().count()) && !name.contains(char::is_control)
}

/// The name becomes part of a URL and of a file path.
fn is_valid_lesson_name(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=64).contains(&name.len()) && name.bytes().all(is_allowed)
}

fn parse_answer(text: &str) -> Option<(usize, usize)> {
    let index = |number: &str| number.trim().parse::<usize>().ok()?.checked_sub(1);
    let (step, choice) = text.split_once(' ')?;
    Some((index(step)?, index(choice)?))
}
