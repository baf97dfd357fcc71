//! `etcdscope lesson`: validates lesson files, or prints their terminal output.

use std::{fs, io::ErrorKind, path::Path, process::ExitCode};

use flate2::read::MultiGzDecoder;

use super::{
    output::{errln, outln},
    text,
};
use lesson::{Lesson, LessonError, parse};
use proof::validator;
use session::MAX_SNAPSHOT_BYTES;

/// Validate lesson files
///
/// Checks that each step is incomplete before its commands run, and complete afterward. If a lesson
/// has an `another way` section, that solution must pass. If it has a `wrong way` section, that
/// solution must fail. Errors are reported with their line numbers.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Validate a lesson
  etcdscope lesson my-lesson.story
  # See what a lesson's commands print
  etcdscope lesson --show my-lesson.story")]
pub(super) struct Args {
    /// Lesson files (`.story`)
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
    /// Run each lesson's commands and print their output. Stop at the first step whose `expect`
    /// lines are not met
    #[arg(long)]
    show: bool,
    /// Search a client or cluster puzzle for a win below par, and for a win against its fix. Each
    /// search tries up to this many moves
    #[arg(long, value_name = "MOVES", conflicts_with = "show")]
    search: Option<u64>,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let process = |lesson: &Lesson| match args.search {
        Some(budget) => {
            split_result(validator::search_puzzle(lesson, budget).map(|depths| depths.to_string()))
        }
        None if args.show && lesson.puzzle().is_some() => {
            split_result(validator::narrate_solution(lesson).map(|text| format!("\n{text}")))
        }
        None if args.show => transcript(lesson),
        None => validate(lesson),
    };
    let mut code = ExitCode::SUCCESS;
    for file in &args.files {
        let warn = |lesson: &Lesson| {
            for warning in validator::find_ineffective_settings(lesson) {
                errln!("{file}: {warning}");
            }
        };
        match load(file).inspect(warn).map(|lesson| process(&lesson)) {
            Ok((text, None)) => {
                outln!("{file}: {text}");
                continue;
            }
            Ok((text, Some(error))) => errln!("{text}{file}:{error}"),
            Err(error) => errln!("{error}"),
        }
        code = ExitCode::FAILURE;
    }
    code
}

fn split_result(result: Result<String, LessonError>) -> (String, Option<LessonError>) {
    result.map_or_else(|error| (String::new(), Some(error)), |text| (text, None))
}

/// Loads a lesson, together with its Go programs and the snapshot that its members start from. An error
/// message starts with the file's name.
pub fn load(file: &str) -> Result<Lesson, String> {
    let text = text::read_file(file).map_err(|error| format!("{file}: {error:#}"))?;
    let mut lesson = parse(file, &text).map_err(|mistake| format!("{file}:{mistake}"))?;
    let programs = goprogram::built_in_programs();
    lesson.supply_programs(programs.map(|(name, text)| ((*name).to_owned(), (*text).to_owned())));
    if let Some(database) = &mut lesson.database {
        let beside = Path::new(file).with_file_name(&database.file);
        database.bytes = match unpacked(&beside) {
            // Validation reports the missing file with its line number.
            Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
            bytes => bytes.map_err(|error| format!("{}: {error}", beside.display()))?,
        };
    }
    Ok(lesson)
}

/// Reads a file, or decompresses `FILE.gz` if only that exists.
fn unpacked(file: &Path) -> std::io::Result<Vec<u8>> {
    let packed = file.with_added_extension("gz");
    if file.exists() || !packed.exists() {
        return text::read_bytes(file, MAX_SNAPSHOT_BYTES);
    }
    text::read_limited(
        MultiGzDecoder::new(fs::File::open(packed)?),
        MAX_SNAPSHOT_BYTES,
    )
}

fn validate(lesson: &Lesson) -> (String, Option<LessonError>) {
    match validator::validate(lesson) {
        Ok(proven) => (proven.to_string(), None),
        Err(mistake) => (String::new(), Some(mistake)),
    }
}

/// Returns what every shell prints in each step, up to the first error. The first step includes the
/// prelude.
fn transcript(lesson: &Lesson) -> (String, Option<LessonError>) {
    let mut text = String::new();
    let result = validator::observe_main_solution(lesson, |index, before, after| {
        let title = &lesson.steps[index].title.en;
        text.push_str(&format!("\n# Step {}: {title}\n", index + 1));
        for shell in after.shells() {
            let shown = before.shell_lines_from(&shell.name, 0).pop();
            let first = shown.filter(|_| index > 0).map_or(0, |line| line.id + 1);
            let lines = after.shell_lines_from(&shell.name, first);
            if !lines.is_empty() {
                text.push_str(&format!("== {}\n", shell.name));
            }
            for line in lines {
                let time = line.time.as_ms();
                text.push_str(&format!("{time:>8} {:?} {}\n", line.kind, line.text));
            }
        }
    });
    (text, result.err())
}
