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
use crate::session::{
    homework::{Homework, is_homework},
    sheet::{Attempt, Experiment, Submission, median},
    task::Task,
};
use gradebook::{Entry, GradeBook};
use lesson::{FILES, base_lesson_name};

/// The snapshot that the control plane starts from in challenges.
const DATABASE: &[u8] = include_bytes!("../app/lesson/src/course/shop.db.gz");

/// Verify the lab sheets and homework that students submitted
///
/// Runs each student's experiment or session again, and prints one line with the results. The exit
/// code is 1 if a file is invalid or its results cannot be reproduced.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Verify every .sheet and .homework file in a directory
  etcdscope sheet submissions

  # Save the grade book, with one row per student
  etcdscope sheet --grades homework > grades.csv")]
pub(super) struct Args {
    /// Submitted files, or directories that contain `.sheet` and `.homework` files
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
    let mut all_valid = true;
    let (mut earlier, mut entries) = (Vec::new(), Vec::new());
    for path in args.paths.iter().flat_map(|path| files(path)) {
        match verify(&path, &mut earlier) {
            Ok(Verified { line, entry }) => {
                if !args.grades {
                    outln!("{line}");
                } else if entry.is_none() {
                    errln!("{path}: not counted: {line}");
                }
                all_valid &= entry.is_some();
                entries.extend(entry);
            }
            Err(error) => {
                errln!("{error:#}");
                all_valid = false;
            }
        }
    }
    if args.grades {
        outln!(
            "{}",
            GradeBook::new(entries).to_csv(false).trim_end_matches('\n')
        );
    }
    exit_code(all_valid)
}

/// Returns a directory's submissions in sorted order, or else the path itself.
fn files(path: &str) -> Vec<String> {
    let Ok(entries) = fs::read_dir(path) else {
        return vec![path.to_owned()];
    };
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let sheets = paths.filter(|path| {
        path.extension()
            .is_some_and(|extension| extension == "sheet" || extension == "homework")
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
fn verify(path: &str, earlier: &mut Vec<Homework>) -> Result<Verified> {
    let size = fs::metadata(Path::new(path)).with_context(|| path.to_owned())?;
    if size.is_dir() {
        bail!("{path}: the directory has no .sheet or .homework files");
    }
    if size.len() > 4 * Homework::MAX_BYTES as u64 {
        bail!("{path}: the file is too large to be a lab sheet or homework: the limit is 4 MB");
    }
    let text = text::read_file(path).with_context(|| path.to_owned())?;
    if is_homework(&text) {
        return verify_homework(&text, earlier).with_context(|| path.to_owned());
    }
    let handed = Submission::parse(&text).map_err(|error| anyhow!("{path}:{error}"))?;
    let experiment = Experiment::new(handed.sheet, &handed.name);
    let database = experiment.task().and_then(Task::database_file_name);
    let database = database.map(|_| unpacked()).transpose();
    let attempt = Attempt {
        script: handed.attempt.clone(),
        database: database.with_context(|| path.to_owned())?,
    };
    let found = experiment.with_attempt(attempt).run_all();
    let matches = found == handed.outcome;
    let mut line = format!(
        "{:7} {:9} {}:",
        if matches { "matches" } else { "DIFFERS" },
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
    Ok(Verified {
        line,
        entry: matches.then(|| Entry::of_sheet(&handed)),
    })
}

fn verify_homework(text: &str, earlier: &mut Vec<Homework>) -> Result<Verified> {
    let homework = Homework::parse(text)?;
    let name = homework.lesson.as_deref().unwrap_or("custom");
    let file = format!("{}.story", base_lesson_name(name));
    let built_in = FILES.iter().find(|(candidate, _)| *candidate == file);
    let (grade, _, tasks) =
        homework.grade_with_tasks(built_in.map_or("", |(_, text)| text), Some(&unpacked()?))?;
    let lesson = homework
        .lesson_model(&grade.lesson_text)
        .context("invalid lesson")?;
    let (correct, questions) = homework.score_for_model(&lesson);
    let done = grade.steps_done.iter().filter(|done| **done).count();
    let mut line = format!(
        "{:7} {name:9} {}: steps {done}/{} answers {correct}/{questions}",
        if homework.is_edited {
            "EDITED"
        } else {
            "matches"
        },
        homework.student,
        lesson.steps.len(),
    );
    let others = homework.other_names(&*earlier).join(", ");
    if !others.is_empty() {
        line += &format!(" (same attempt as {others})");
    }
    let entry = (!homework.is_edited)
        .then(|| Entry::of_homework(&homework, &lesson, &grade.steps_done, &tasks));
    earlier.push(homework);
    Ok(Verified { line, entry })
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
