//! Runs a Go program in a simulated cluster and formats its output like the recordings of real Go.

use std::{collections::VecDeque, fs, path::PathBuf};

use session::{Input, Report, Session};
use sim::Config;
use units::{Micros, Release};

pub(crate) fn programs_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data/goprograms")
}

pub(crate) fn read_fixture(name: &str) -> String {
    fs::read_to_string(programs_dir().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Starts a Go program in a new session. Returns the session and a function that polls the
/// program's output.
pub(crate) fn start_program(
    text: &str,
    release: Release,
) -> (Session, impl FnMut(&mut Session) -> Report + use<>) {
    let mut config = Config::tutorial();
    config.flags.release = release;
    let mut session = Session::with_ready_cluster(config);
    let (path, bytes) = ("main.go".to_owned(), text.as_bytes().to_vec().into());
    let file = session.apply_input(Input::File { path, bytes });
    file.expect("the file fits in the session");
    let ticket = session.exec("shell 1", "go run main.go", None);
    let ticket = ticket.expect("the shell is idle");
    (session, move |session| session.exec_poll(&ticket))
}

pub(crate) fn advance_time_ms(session: &mut Session, ms: u64) {
    session.advance(Micros::from_ms(ms));
}

/// Parses the `//at` comments in a program. Returns each fault's delay after the program's start,
/// and the command that injects it.
fn parse_fault_directives(text: &str) -> VecDeque<(Micros, String)> {
    let lines = text.lines().filter_map(|line| line.strip_prefix("//at "));
    let faults = lines.map(|line| {
        let (time, fault) = line
            .split_once("s ")
            .expect("the directive has a time and a fault");
        let (seconds, tenths) = time.split_once('.').unwrap_or((time, "0"));
        let number = |digits: &str| digits.parse::<u64>().expect("the time is numeric");
        let after = Micros::from_ms(number(seconds) * 1_000 + number(tenths) * 100);
        let (command, target) = fault
            .rsplit_once(' ')
            .expect("the fault has a command and a target");
        let target = if target.ends_with(".go") {
            "main.go"
        } else {
            target
        };
        (after, format!("{command} {target}"))
    });
    faults.collect()
}

/// Runs a Go program to completion, injecting its faults, and returns its output in the golden file
/// format.
pub(crate) fn run_program(text: &str, release: Release) -> String {
    let (mut session, mut poll) = start_program(text, release);
    let (started_at, mut faults) = (session.now(), parse_fault_directives(text));
    loop {
        while let Some((_, fault)) =
            faults.pop_front_if(|(after, _)| session.now() >= started_at + *after)
        {
            let ticket = session.exec("shell 2", &fault, None);
            ticket.expect("the second shell is idle");
        }
        let report = poll(&mut session);
        if let Some(code) = report.exit {
            return format_as_golden(&session, &report, code);
        }
        assert!(session.now() < Micros::from_secs(120), "it does not end");
        advance_time_ms(&mut session, 10);
    }
}

fn format_as_golden(session: &Session, report: &Report, code: i32) -> String {
    let mut notices = session.shell_lines_from(session::FIRST_SHELL, 0);
    notices.retain(|line| line.notice.is_some());
    let mut text = String::from_utf8_lossy(&report.stdout).into_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push_str("\n~\n");
    }
    for line in String::from_utf8_lossy(&report.stderr).lines() {
        if notices.iter().any(|notice| notice.text == line)
            || line.ends_with(gomachine::CAPACITY_WARNING)
        {
            continue;
        }
        let line = mask_log_timestamp(line);
        text.push_str(&format!("! {line}\n"));
        // Of a panic's stack trace, keep only the first goroutine header.
        if line.starts_with("goroutine ") {
            break;
        }
    }
    if code != 0 {
        text.push_str(&format!("= {code}\n"));
    }
    text
}

/// Replaces the timestamp that Go's `log` puts at the start of a line with `DATE TIME`.
fn mask_log_timestamp(line: &str) -> String {
    let is_time = |(index, ch): (usize, char)| match index {
        4 | 7 => ch == '/',
        10 => ch == ' ',
        13 | 16 => ch == ':',
        _ => ch.is_ascii_digit(),
    };
    match line.get(..19) {
        Some(time) if time.char_indices().all(is_time) => format!("DATE TIME{}", &line[19..]),
        _ => line.to_owned(),
    }
}
