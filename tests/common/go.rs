//! Runs a Go program in a simulated cluster and formats its output as the recordings have it.

use std::{collections::VecDeque, fs, path::PathBuf};

use etcdscope::{
    session::{Action, Report, Session},
    sim::Config,
    units::{Micros, Release},
};

pub(crate) fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/goprograms")
}

pub(crate) fn read(name: &str) -> String {
    fs::read_to_string(folder().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// A visit that has just started a program.
pub(crate) fn started(
    text: &str,
    release: Release,
) -> (Session, impl FnMut(&mut Session) -> Report + use<>) {
    let mut config = Config::tutorial();
    config.flags.release = release;
    let mut session = Session::ready(config);
    let (path, bytes) = ("main.go".to_owned(), text.as_bytes().to_vec().into());
    let file = session.apply(Action::File { path, bytes });
    file.expect("there is room for a file");
    let ticket = session.exec("shell 1", "go run main.go", None);
    let ticket = ticket.expect("the shell is idle");
    (session, move |session| session.exec_poll(&ticket))
}

pub(crate) fn advance(session: &mut Session, ms: u64) {
    let step = session.apply(Action::Advance(Micros::from_ms(ms)));
    step.expect("time is never refused");
}

/// The faults that a program's comments want, to members or to itself: how long after its start,
/// and the line that does it.
fn faults(text: &str) -> VecDeque<(Micros, String)> {
    let lines = text.lines().filter_map(|line| line.strip_prefix("//at "));
    let faults = lines.map(|line| {
        let (time, fault) = line.split_once("s ").expect("a time, then a fault");
        let (seconds, tenths) = time.split_once('.').unwrap_or((time, "0"));
        let number = |digits: &str| digits.parse::<u64>().expect("digits");
        let after = Micros::from_ms(number(seconds) * 1_000 + number(tenths) * 100);
        let (word, whom) = fault.rsplit_once(' ').expect("a word, then whom");
        let whom = if whom.ends_with(".go") {
            "main.go"
        } else {
            whom
        };
        (after, format!("{word} {whom}"))
    });
    faults.collect()
}

/// What a program leaves, in the goldens' form.
pub(crate) fn run(text: &str, release: Release) -> String {
    let (mut session, mut poll) = started(text, release);
    let (began, mut faults) = (session.now(), faults(text));
    loop {
        while let Some((_, fault)) =
            faults.pop_front_if(|(after, _)| session.now() >= began + *after)
        {
            let told = session.exec("shell 2", &fault, None);
            told.expect("nothing else is typed there");
        }
        let report = poll(&mut session);
        if let Some(code) = report.exit {
            return shown(&report, code);
        }
        assert!(session.now() < Micros::from_secs(120), "it does not end");
        advance(&mut session, 10);
    }
}

fn shown(report: &Report, code: i32) -> String {
    let mut text = String::from_utf8_lossy(&report.stdout).into_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push_str("\n~\n");
    }
    for line in String::from_utf8_lossy(&report.stderr).lines() {
        let line = masked(line);
        text.push_str(&format!("! {line}\n"));
        // Of a panic's goroutines, only that they follow.
        if line.starts_with("goroutine ") {
            break;
        }
    }
    if code != 0 {
        text.push_str(&format!("= {code}\n"));
    }
    text
}

/// Without the time that `log` puts before a line.
fn masked(line: &str) -> String {
    let is_time = |(place, letter): (usize, char)| match place {
        4 | 7 => letter == '/',
        10 => letter == ' ',
        13 | 16 => letter == ':',
        _ => letter.is_ascii_digit(),
    };
    match line.get(..19) {
        Some(time) if time.char_indices().all(is_time) => format!("DATE TIME{}", &line[19..]),
        _ => line.to_owned(),
    }
}
