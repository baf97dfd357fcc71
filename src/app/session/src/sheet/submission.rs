//! The text format of a submitted lab sheet. It is written to be human-readable, and the parser
//! tolerates the small changes that people and editors make when saving it.
//!
//! ```text
//! etcdscope sheet 2
//! release 0.2.0
//! sheet leader
//! name Ada Lovelace
//! student-id 2027001                      optional
//! predicted leaderless-ms 100
//! measured leaderless-ms 1432 1210 …      one number for each run
//! hash 0123456789abcdef
//! attempt etcdscope 2 …                   for a challenge: the student's session as a script
//! | 31.200s $ etcdctl member list
//! explanation They wait for a whole election timeout.
//! | Then they vote.                       a continuation line of the explanation
//! checksum 0123456789abcdef
//! ```

use std::fmt;

use super::{Attempt, Measure, Outcome, Sheet};
use crate::{
    provenance::{RELEASE, checksum_of, is_valid_release},
    stored::sheet as stored,
};
use units::sentences;

/// The words on the first line of a submission, before the version number.
const HEADER: [&str; 2] = ["etcdscope", "sheet"];

/// A completed lab sheet that a student submits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    pub sheet: Sheet,
    /// The student's name.
    pub name: String,
    /// The ID that the student's school uses. Empty if the student gave none.
    pub student_id: String,
    /// The release that measured the outcome. `None` in the first format, which has no student ID or checksum either.
    pub release: Option<String>,
    /// The student's predictions, one for each quantity that must be predicted.
    pub predicted: Vec<u64>,
    pub outcome: Outcome,
    /// The script of the student's attempt at a challenge. Empty for other lab sheets.
    pub attempt: String,
    pub explanation: String,
    /// Whether the text was changed after the app saved it.
    pub is_edited: bool,
}

/// An error in the text of a submitted lab sheet, with its line number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The 1-based line number.
    pub line: usize,
    pub wrong: SubmissionErrorKind,
}

sentences! { Mistake:
    Self { line, wrong } => [line, wrong] "{line}: {wrong}";
}

sentences! {
    /// The reason why a submitted lab sheet is invalid.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SubmissionErrorKind;

    NoSheet
        "not a valid lab sheet: the first line must start with \"etcdscope sheet\"",
        "不是有效的实验单：第一行应以 etcdscope sheet 开头";
    Version(version: String)
        "unsupported lab sheet version {version}: it was saved by a newer version of etcdscope",
        "不支持实验单版本 {version}：它由更新版本的 etcdscope 保存";
    Keyword(word: String)
        "unknown keyword {word}: if this line is part of your explanation, start it with |",
        "未知的关键字 {word}：如果这一行是解释的续行，请以 | 开头";
    Twice(keyword: &'static str)
        "duplicate \"{keyword}\" line: remove one",
        "{keyword} 行重复：请删除其中一行";
    Missing(keyword: &'static str)
        "missing \"{keyword}\" line: save the lab sheet again",
        "缺少 {keyword} 行：请重新保存实验单";
    Sheet(name: String) [name, others = sheet_names_except_last(), last = Sheet::ALL[Sheet::ALL.len() - 1].name()]
        "unknown lab sheet {name}: use {others} or {last}, or a challenge such as replace-any",
        "未知的实验单 {name}：请使用 {others}、{last} 之一，或 replace-any 这样的挑战";
    Name [most = Submission::NAME_MAX]
        "the name must be 1 to {most} characters long",
        "名字长度应为 1 到 {most} 个字符";
    /// The submission names a quantity that this lab sheet doesn't measure. Holds that name and the
    /// list of valid names.
    Measure(name: String, known: String)
        "unknown measurement {name}: this lab sheet measures {known}",
        "未知的测量项 {name}：这份实验单的测量项为 {known}";
    /// A line has the wrong amount of numbers, or an invalid one. Holds the expected count and the
    /// maximum value.
    Numbers(count: usize, most: u64) [count, most, one = *count == 1]
        "expected {one|{count} whole numbers|a whole number} from 0 to {most}",
        "应为 {count} 个 0 到 {most} 之间的整数";
    Hash
        "the hash must be 16 hexadecimal digits: save the lab sheet again",
        "哈希应为 16 位十六进制数：请重新保存实验单";
    TooLong [most = Submission::TEXT_MAX]
        "the explanation must be at most {most} characters long",
        "解释不能超过 {most} 个字符";
}

impl std::error::Error for Mistake {}

/// Returns the names of all experiment lab sheets except the last, for listing in an error message.
fn sheet_names_except_last() -> Vec<String> {
    let others = Sheet::ALL.iter().take(Sheet::ALL.len() - 1);
    others.map(|sheet| sheet.name()).collect()
}

impl Measure {
    /// Returns the highest value that the parser accepts for this quantity. Durations are limited
    /// to ten minutes.
    pub fn max_value(&self) -> u64 {
        self.most.unwrap_or(600_000)
    }
}

impl Submission {
    /// The maximum length of a student's name in characters.
    pub const NAME_MAX: usize = 100;

    /// The maximum length of an explanation in characters.
    pub const TEXT_MAX: usize = 4_000;

    /// The maximum size of a submission in bytes, about twice the size of the longest valid lab
    /// sheet.
    pub const BYTES_MAX: usize = 40_000 + 2 * Attempt::BYTES_MAX;

    /// Parses a submitted lab sheet. Extra whitespace, the case of keywords and a colon after a
    /// keyword are ignored.
    ///
    /// # Errors
    /// Returns an error for the first invalid line. A missing line is reported at the end of the
    /// text.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let at = |line| move |wrong| Mistake { line, wrong };
        if text.len() > Self::BYTES_MAX {
            return Err(at(1)(SubmissionErrorKind::TooLong));
        }
        // Remove control characters, because parts of the text may be printed to a terminal.
        let allowed_controls = ['\n', '\t'];
        let text = text.replace(
            |ch: char| ch.is_control() && !allowed_controls.contains(&ch),
            " ",
        );
        let all = (1..).zip(text.lines());
        let mut lines = all.filter(|(_, line)| !line.trim().is_empty());
        let (first, line) = lines.next().unwrap_or((1, ""));
        let mut parser = SubmissionParser {
            names_release: parse_header(line).map_err(at(first))?,
            ..SubmissionParser::default()
        };
        for (number, line) in lines {
            parser.parse_line(line).map_err(at(number))?;
        }
        parser.finish().map_err(at(text.lines().count() + 1))
    }

    /// Returns the release that measured the outcome, unless this release can check it by running it again.
    pub fn other_release(&self) -> Option<&str> {
        Some(stored::measuring_release(self.release.as_deref()))
            .filter(|release| *release != RELEASE)
    }
}

/// Returns whether the sheet must name its release.
fn parse_header(line: &str) -> Result<bool, SubmissionErrorKind> {
    let words: Vec<String> = line.split_whitespace().map(str::to_lowercase).collect();
    match words.as_slice() {
        [a, b, version] if [a, b] == HEADER => stored::names_release(version)
            .ok_or_else(|| SubmissionErrorKind::Version(version.clone())),
        _ => Err(SubmissionErrorKind::NoSheet),
    }
}

/// The fields of a submission that have been parsed so far.
#[derive(Default)]
struct SubmissionParser {
    names_release: bool,
    release: Option<String>,
    student_id: Option<String>,
    checksum: Option<String>,
    sheet: Option<Sheet>,
    name: Option<String>,
    predicted: Vec<Option<u64>>,
    measured: Vec<Option<Vec<u64>>>,
    hash: Option<u64>,
    attempt: Option<String>,
    explanation: Option<String>,
}

impl SubmissionParser {
    fn parse_line(&mut self, line: &str) -> Result<(), SubmissionErrorKind> {
        let line = line.trim();
        if let Some(more) = line.strip_prefix('|') {
            // The explanation follows the attempt, so it is the field to continue if both are
            // present.
            let text = self.explanation.as_mut().or(self.attempt.as_mut());
            let text = text.ok_or(SubmissionErrorKind::Missing("explanation"))?;
            text.push('\n');
            text.push_str(more.strip_prefix(' ').unwrap_or(more));
            return Ok(());
        }
        let is_separator = |ch: char| ch.is_whitespace() || matches!(ch, ':' | '：');
        let (keyword, rest) = line.split_once(is_separator).unwrap_or((line, ""));
        let rest = rest.trim();
        match keyword.to_lowercase().as_str() {
            "sheet" => {
                let sheet = Sheet::from_name(rest)
                    .ok_or_else(|| SubmissionErrorKind::Sheet(rest.to_owned()))?;
                set_once(&mut self.sheet, "sheet", sheet)?;
                self.predicted = sheet.predicted_measures().map(|_| None).collect();
                self.measured = sheet.measures().iter().map(|_| None).collect();
                Ok(())
            }
            "name" => set_once(&mut self.name, "name", parse_name(rest)?),
            "student-id" if self.names_release => {
                set_once(&mut self.student_id, "student-id", parse_name(rest)?)
            }
            "release" if self.names_release && is_valid_release(rest) => {
                set_once(&mut self.release, "release", rest.to_owned())
            }
            "checksum" if self.names_release => {
                set_once(&mut self.checksum, "checksum", rest.to_owned())
            }
            "predicted" => {
                let (index, numbers) = self.parse_measure_values(rest, 1)?;
                let slot = self.predicted.get_mut(index);
                slot.map_or(Ok(()), |slot| set_once(slot, "predicted", numbers[0]))
            }
            "measured" => {
                let (index, numbers) =
                    self.parse_measure_values(rest, self.sheet.map_or(0, Sheet::run_count))?;
                set_once(&mut self.measured[index], "measured", numbers)
            }
            "hash" => {
                let digits = Some(rest).filter(|text| text.len() == 16 && !text.starts_with('+'));
                let hash = digits.and_then(|digit| u64::from_str_radix(digit, 16).ok());
                set_once(
                    &mut self.hash,
                    "hash",
                    hash.ok_or(SubmissionErrorKind::Hash)?,
                )
            }
            "attempt" if self.is_challenge_sheet() => {
                set_once(&mut self.attempt, "attempt", rest.to_owned())
            }
            "explanation" => set_once(&mut self.explanation, "explanation", rest.to_owned()),
            _ => Err(SubmissionErrorKind::Keyword(
                keyword.chars().take(40).collect(),
            )),
        }
    }

    fn is_challenge_sheet(&self) -> bool {
        matches!(self.sheet, Some(Sheet::Task(..)))
    }

    /// Parses a quantity's name followed by exactly `count` values. Returns the quantity's index
    /// and the values.
    fn parse_measure_values(
        &self,
        rest: &str,
        count: usize,
    ) -> Result<(usize, Vec<u64>), SubmissionErrorKind> {
        let measures = self
            .sheet
            .ok_or(SubmissionErrorKind::Missing("sheet"))?
            .measures();
        let mut words = rest.split_whitespace();
        let name = words.next().unwrap_or_default();
        let index = measures
            .iter()
            .position(|measure| measure.name.eq_ignore_ascii_case(name));
        let index = index.ok_or_else(|| {
            let known: Vec<&str> = measures.iter().map(|measure| measure.name).collect();
            SubmissionErrorKind::Measure(name.chars().take(40).collect(), known.join(", "))
        })?;
        let max = measures[index].max_value();
        let number = |text: &str| text.parse().ok().filter(|number| *number <= max);
        let numbers: Option<Vec<u64>> = words.map(number).collect();
        let numbers = numbers.filter(|numbers| numbers.len() == count);
        Ok((
            index,
            numbers.ok_or(SubmissionErrorKind::Numbers(count, max))?,
        ))
    }

    fn finish(self) -> Result<Submission, SubmissionErrorKind> {
        let explanation = self.explanation.unwrap_or_default();
        if explanation.chars().count() > Submission::TEXT_MAX {
            return Err(SubmissionErrorKind::TooLong);
        }
        let sheet = self.sheet.ok_or(SubmissionErrorKind::Missing("sheet"))?;
        let name = self.name.ok_or(SubmissionErrorKind::Missing("name"))?;
        let attempt = match self.attempt {
            None if matches!(sheet, Sheet::Task(..)) => {
                return Err(SubmissionErrorKind::Missing("attempt"));
            }
            attempt => attempt.unwrap_or_default(),
        };
        let predicted: Option<Vec<u64>> = self.predicted.into_iter().collect();
        let measured: Option<Vec<Vec<u64>>> = self.measured.into_iter().collect();
        let mut submission = Submission {
            sheet,
            name,
            student_id: self.student_id.unwrap_or_default(),
            release: self.release,
            predicted: predicted.ok_or(SubmissionErrorKind::Missing("predicted"))?,
            outcome: Outcome {
                measured: measured.ok_or(SubmissionErrorKind::Missing("measured"))?,
                hash: self.hash.ok_or(SubmissionErrorKind::Missing("hash"))?,
            },
            attempt,
            explanation,
            is_edited: false,
        };
        if self.names_release {
            if submission.release.is_none() {
                return Err(SubmissionErrorKind::Missing("release"));
            }
            let checksum = self
                .checksum
                .ok_or(SubmissionErrorKind::Missing("checksum"))?;
            submission.is_edited = checksum != checksum_of(&Body(&submission).to_string());
        }
        Ok(submission)
    }
}

fn parse_name(text: &str) -> Result<String, SubmissionErrorKind> {
    let fits = (1..=Submission::NAME_MAX).contains(&text.chars().count());
    fits.then(|| text.to_owned())
        .ok_or(SubmissionErrorKind::Name)
}

fn set_once<T>(
    slot: &mut Option<T>,
    keyword: &'static str,
    value: T,
) -> Result<(), SubmissionErrorKind> {
    match slot.replace(value) {
        None => Ok(()),
        Some(_) => Err(SubmissionErrorKind::Twice(keyword)),
    }
}

/// Normalizes line endings to `\n`, replaces other control characters with spaces, and trims the
/// text and the end of each line.
fn sanitize_text(text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    let line = |text: &str| text.replace(char::is_control, " ").trim_end().to_owned();
    text.trim()
        .split('\n')
        .map(line)
        .collect::<Vec<_>>()
        .join("\n")
}

impl fmt::Display for Submission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let body = Body(self).to_string();
        match self.release {
            Some(_) => writeln!(f, "{body}checksum {}", checksum_of(&body)),
            None => f.write_str(&body),
        }
    }
}

/// The text above the checksum line.
struct Body<'a>(&'a Submission);

impl fmt::Display for Body<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self(submission), [project, sheet]) = (self, HEADER);
        let single_line = |text| sanitize_text(text).replace('\n', " ");
        let release = submission.release.as_deref();
        writeln!(f, "{project} {sheet} {}", stored::version(release))?;
        if let Some(release) = release {
            writeln!(f, "release {release}")?;
        }
        let (sheet, id) = (submission.sheet, single_line(&submission.student_id));
        writeln!(f, "sheet {}", sheet.name())?;
        writeln!(f, "name {}", single_line(&submission.name))?;
        if !id.is_empty() {
            writeln!(f, "student-id {id}")?;
        }
        for (measure, value) in sheet.predicted_measures().zip(&submission.predicted) {
            writeln!(f, "predicted {} {value}", measure.name)?;
        }
        for (measure, values) in sheet.measures().iter().zip(&submission.outcome.measured) {
            write!(f, "measured {}", measure.name)?;
            for value in values {
                write!(f, " {value}")?;
            }
            writeln!(f)?;
        }
        writeln!(f, "hash {:016x}", submission.outcome.hash)?;
        if !submission.attempt.is_empty() {
            let lines: Vec<_> = submission
                .attempt
                .trim_end()
                .lines()
                .map(str::trim_end)
                .collect();
            writeln!(f, "attempt {}", lines.join("\n| "))?;
        }
        let explanation = sanitize_text(&submission.explanation).replace('\n', "\n| ");
        writeln!(f, "explanation {explanation}")
    }
}
