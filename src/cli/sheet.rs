//! `etcdscope sheet`: verifies submitted lab sheets and homework by running them again.

use std::{fs, io::Read as _, path::Path, process::ExitCode, sync::OnceLock};

use anyhow::{Context as _, Result, anyhow, bail};
use bytes::Bytes;
use flate2::read::GzDecoder;

use super::{
    exit_code,
    output::{errln, outln},
    text,
};
use gradebook::{AnswerKey, Entry, GradeBook, Status, Verdict};
use lesson::{
    FILES,
    stored::{GRADING_KEYS, GRADING_KEYS_FILE},
};
use session::{
    homework::{Homework, is_homework},
    sheet::{Attempt, Experiment, Submission, median},
    task::Task,
};

/// The snapshot that the control plane starts from in challenges.
const DATABASE: &[u8] = include_bytes!("../app/lesson/src/course/shop.db.gz");

/// Verify the lab sheets and homework that students submitted
///
/// Runs each student's experiment or session again, and prints one line with the results. The exit
/// code is 1 if a file is invalid or its results cannot be reproduced. A result that another release
/// recorded counts, and is marked "not re-checked". If your own lesson hides its answers, also pass its
/// `.story` file.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Verify every .sheet and .homework file in a directory
  etcdscope sheet submissions

  # Save the grade book, with one row per student
  etcdscope sheet --grades homework > grades.csv")]
pub(super) struct Args {
    /// Submitted files, or directories that contain `.sheet`, `.homework` and `.story` files
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<String>,

    /// Print the grade book as CSV instead. Files that don't count are listed on standard error
    #[arg(long)]
    grades: bool,
}

/// The result of checking one file.
struct Verified {
    line: String,
    /// `None` if the file was edited, or its results cannot be reproduced.
    entry: Option<Entry>,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let (lessons, submissions): (Vec<_>, Vec<_>) = (args.paths.iter())
        .flat_map(|path| files(path))
        .partition(|path| Path::new(path).extension() == Some("story".as_ref()));
    let mut all_valid = true;
    let (mut keys, mut earlier, mut counted) = (Vec::new(), Vec::new(), Vec::new());
    for path in lessons {
        match read_answer_key(&path) {
            Ok(key) => keys.extend(key),
            Err(error) => {
                errln!("{error:#}");
                all_valid = false;
            }
        }
    }
    for path in submissions {
        match verify(&path, &keys, &mut earlier) {
            Ok(Verified { line, entry }) => {
                if !args.grades {
                    outln!("{line}");
                } else if entry.is_none() {
                    errln!("{path}: not counted: {line}");
                }
                all_valid &= entry.is_some();
                counted.extend(entry.map(|entry| (path, entry)));
            }
            Err(error) => {
                errln!("{error:#}");
                all_valid = false;
            }
        }
    }
    if args.grades {
        let book = GradeBook::new(counted.iter().map(|(_, entry)| entry.clone()).collect());
        for (path, entry) in &counted {
            if let Some(warning) = entry.warning() {
                errln!("{path}: {warning}");
            }
            if let Some(warning) = book.name_warning(entry) {
                errln!("{path}: {warning}");
            }
        }
        outln!("{}", book.to_csv(false).trim_end_matches('\n'));
    }
    exit_code(all_valid)
}

/// Returns `None` if the lesson has no questions.
fn read_answer_key(path: &str) -> Result<Option<AnswerKey>> {
    let text = text::read_file(path).with_context(|| path.to_owned())?;
    let lesson = lesson::parse(path, &text).map_err(|error| anyhow!("{path}:{error}"))?;
    Ok(AnswerKey::of(&lesson, None))
}

/// Returns a directory's submissions and lessons in sorted order, or else the path itself.
fn files(path: &str) -> Vec<String> {
    let Ok(entries) = fs::read_dir(path) else {
        return vec![path.to_owned()];
    };
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let sheets = paths.filter(|path| {
        path.extension().is_some_and(|extension| {
            ["sheet", "homework", "story"]
                .iter()
                .any(|known| extension == *known)
        })
    });
    let mut names: Vec<String> = sheets
        .map(|sheet| sheet.to_string_lossy().into_owned())
        .collect();
    names.sort();
    if names.is_empty() {
        names.push(path.to_owned());
    }
    names
}

/// Error messages start with the path.
fn verify(path: &str, keys: &[AnswerKey], earlier: &mut Vec<Homework>) -> Result<Verified> {
    let size = fs::metadata(Path::new(path)).with_context(|| path.to_owned())?;
    if size.is_dir() {
        bail!("{path}: the directory has no .sheet or .homework files");
    }
    if size.len() > 4 * Homework::MAX_BYTES as u64 {
        bail!("{path}: the file is too large to be a lab sheet or homework: the limit is 4 MB");
    }
    let text = text::read_file(path).with_context(|| path.to_owned())?;
    if is_homework(&text) {
        return verify_homework(&text, keys, earlier).with_context(|| path.to_owned());
    }
    let handed = Submission::parse(&text).map_err(|error| anyhow!("{path}:{error}"))?;
    verify_sheet(&handed).with_context(|| path.to_owned())
}

/// Returns the first word of a file's line.
fn result_word(is_edited: bool, verdict: &Verdict) -> &'static str {
    match verdict.entry() {
        _ if is_edited => "EDITED",
        None => "DIFFERS",
        Some(entry) if entry.recorded_by.is_some() => "counted",
        Some(_) => "matches",
    }
}

impl Verified {
    fn new(mut line: String, is_edited: bool, verdict: &Verdict) -> Self {
        let entry = verdict.entry().filter(|_| !is_edited).cloned();
        if let Some(release) = entry.as_ref().and_then(|entry| entry.recorded_by.as_ref()) {
            line += &format!(" (not re-checked: recorded by release {release})");
        }
        if let Some(warning) = entry.as_ref().and_then(Entry::warning) {
            line += &format!(" ({warning})");
        }
        Self { line, entry }
    }
}

fn verify_sheet(handed: &Submission) -> Result<Verified> {
    let experiment = Experiment::new(handed.sheet, &handed.name);
    let database = experiment.task().and_then(Task::database_file_name);
    let attempt = Attempt {
        script: handed.attempt.clone(),
        database: database.map(|_| unpacked()).transpose()?,
    };
    let rerun =
        (handed.other_release().is_none()).then(|| experiment.with_attempt(attempt).run_all());
    let verdict = Verdict::of_sheet(handed, rerun);
    let found = match &verdict.status {
        Status::NotReproduced(outcome) => outcome,
        _ => &handed.outcome,
    };
    let mut line = format!(
        "{:7} {:9} {}:",
        result_word(handed.is_edited, &verdict),
        handed.sheet.name(),
        handed.name
    );
    for (place, measure) in handed.sheet.measures().iter().enumerate() {
        let name = measure.name;
        line.push_str(&format!(" {name} {}", median(&found.measured[place])));
        if let Some(predicted) = handed.predicted.get(place) {
            line.push_str(&format!(" (predicted {predicted})"));
        }
    }
    Ok(Verified::new(line, handed.is_edited, &verdict))
}

fn verify_homework(
    text: &str,
    keys: &[AnswerKey],
    earlier: &mut Vec<Homework>,
) -> Result<Verified> {
    let homework = Homework::parse(text)?;
    let name = homework.lesson.as_deref().unwrap_or("custom");
    let file = homework.lesson_file().unwrap_or_default();
    let mut published = FILES.iter().chain(&[(GRADING_KEYS_FILE, GRADING_KEYS)]);
    let built_in = published.find(|(candidate, _)| *candidate == file);
    let grade = homework.grade(built_in.map_or("", |(_, text)| text), Some(&unpacked()?))?;
    let verdict = Verdict::of_homework(&homework, Ok(grade), keys);
    let Entry { steps, answers, .. } = verdict.entry().context(
        "the homework link did not contain the right answers: also pass your lesson's .story file",
    )?;
    let mut line = format!(
        "{:7} {name:9} {}: steps {}/{} answers {}/{}",
        result_word(homework.is_edited, &verdict),
        homework.student,
        steps.done,
        steps.total,
        answers.done,
        answers.total,
    );
    let others = homework.other_names(&*earlier).join(", ");
    if !others.is_empty() {
        line += &format!(" (same attempt as {others})");
    }
    let verified = Verified::new(line, homework.is_edited, &verdict);
    earlier.push(homework);
    Ok(verified)
}

fn unpacked() -> Result<Bytes> {
    static UNPACKED: OnceLock<Bytes> = OnceLock::new();
    if let Some(bytes) = UNPACKED.get() {
        return Ok(bytes.clone());
    }
    let mut bytes = Vec::new();
    GzDecoder::new(DATABASE).read_to_end(&mut bytes)?;
    Ok(UNPACKED.get_or_init(|| bytes.into()).clone())
}
