//! Tests that the programs in the Go lessons print the same output in the simulator as they did
//! with real Go and real etcd under the same faults. `tests/data/lesson-programs` holds the recordings
//! and the recorder.

use std::{fs, path::PathBuf};

use etcdscope::cli::lesson::load;
use goprogram::LESSON_PROGRAMS;
use proof::validator;
use session::{Input, Session, view::LineKind};

/// The shape of the prefix that Go's `log` package writes, with `0` for any digit.
const LOG_TIMESTAMP: &str = "0000/00/00 00:00:00";

/// The names of the Go lessons. The lesson `go-NAME`, or `core-go` for `connect`, runs `NAME.go` and `NAME-fixed.go`.
const GO_LESSON_NAMES: [&str; 6] = ["register", "watch", "connect", "restore", "retry", "paging"];

fn program_files_of(name: &str) -> [String; 2] {
    [format!("{name}.go"), format!("{name}-fixed.go")]
}

fn recording_path(program: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("tests/data/lesson-programs")
        .join(program)
        .with_extension("golden")
}

fn mask_timestamp(line: &str) -> String {
    let shape = |prefix: &str| prefix.replace(|c: char| c.is_ascii_digit(), "0");
    match line.split_at_checked(LOG_TIMESTAMP.len()) {
        Some((prefix, rest)) if shape(prefix) == LOG_TIMESTAMP => format!("DATE TIME{rest}"),
        _ => line.to_owned(),
    }
}

/// Returns the stdout and stderr lines of all runs of a Go program in the session.
///
/// Each lesson runs its programs in a separate shell, so an output line belongs to the command
/// above it.
fn program_output(session: &Session, program: &str) -> Vec<String> {
    let command = format!("go run {program}");
    let mut output = Vec::new();
    for shell in session.shells() {
        let mut is_program = false;
        for line in session.shell_lines_from(&shell.name, 0) {
            match line.kind {
                LineKind::Command => is_program = line.text.contains(&command),
                // `go run` prints this line, not the program, when a lesson stops the program.
                LineKind::Err if line.text.starts_with("signal: ") => {}
                LineKind::Out | LineKind::Err if is_program => {
                    output.push(mask_timestamp(&line.text));
                }
                _ => {}
            }
        }
    }
    output
}

/// Runs the scenario that `connect.go` was recorded in. Its lesson, `core-go`, leaves the member down.
fn play_connect_scenario() -> Session {
    let mut session = super::ready_session();
    for (name, source) in LESSON_PROGRAMS {
        let (path, bytes) = ((*name).to_owned(), source.as_bytes().into());
        session
            .apply_input(Input::File { path, bytes })
            .expect("the file fits");
    }
    for line in [
        "go run connect.go red",
        "sim kill infra1; (sleep 20; sim restart infra1) & go run connect.go blue",
        "sim kill infra1; go run connect-fixed.go green",
    ] {
        super::run(&mut session, line);
    }
    session
}

fn play_lesson(name: &str) -> Session {
    let path = format!(
        "{}/src/app/lesson/src/course/go-{name}.story",
        env!("CARGO_MANIFEST_DIR")
    );
    let lesson = load(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    validator::check_main_solution(&lesson).unwrap_or_else(|error| panic!("{path}: {error}"))
}

#[test]
fn lesson_programs_print_what_they_printed_against_real_etcd() {
    for name in GO_LESSON_NAMES {
        let session = match name {
            "connect" => play_connect_scenario(),
            _ => play_lesson(name),
        };
        for program in program_files_of(name) {
            let recording = fs::read_to_string(recording_path(&program))
                .unwrap_or_else(|error| panic!("no recording of {program}: {error}"));
            let expected: Vec<&str> = recording.lines().collect();
            assert!(!expected.is_empty(), "the recording of {program} is empty");
            assert_eq!(program_output(&session, &program), expected, "{program}");
        }
    }
}

#[test]
fn every_lesson_program_has_a_recording_that_is_compared() {
    let compared: Vec<String> = GO_LESSON_NAMES
        .into_iter()
        .flat_map(program_files_of)
        .collect();
    let listed: Vec<&str> = LESSON_PROGRAMS.iter().map(|(name, _)| *name).collect();
    assert_eq!(listed, compared);
    for program in listed {
        assert!(recording_path(program).is_file(), "record {program}");
    }
}
