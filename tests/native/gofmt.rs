//! Tests that the Go formatter matches `gofmt`. The test programs are already formatted by `gofmt`,
//! and must be restored from any spacing. `tests/data/goprograms/gofmt.txt` has unusually written source
//! with the recorded `gofmt` output.

use std::{
    env, fs,
    io::Write as _,
    path::PathBuf,
    process::{Command, Stdio},
};

use goprogram::{Highlight, SAMPLES, format_source, highlight};

fn programs_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data/goprograms")
}

/// Returns the name and source of every Go test program and every built-in sample.
fn load_programs() -> Vec<(String, String)> {
    let entries = fs::read_dir(programs_dir()).expect("the programs are part of the project");
    let paths = entries.map(|entry| entry.expect("the directory is readable").path());
    let paths = paths.filter(|path| path.extension().is_some_and(|extension| extension == "go"));
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("a program is text");
        (path.to_string_lossy().into_owned(), text)
    };
    let samples = SAMPLES
        .iter()
        .map(|(name, text)| ((*name).to_owned(), (*text).to_owned()));
    let scheduler = programs_dir().join("../../../src/app/session/src/play/puzzle/scheduler.go");
    paths.chain([scheduler]).map(read).chain(samples).collect()
}

/// Returns a sloppy replacement for the whitespace between two tokens: none where it is optional,
/// or too much. `nth` selects the variant.
fn distort_whitespace(whitespace: &str, neighbors: [char; 2], nth: usize) -> String {
    let lines = whitespace.matches('\n').count();
    if lines > 0 {
        let indent = whitespace.len() - lines;
        return "\n".repeat(if lines > 1 { lines + nth % 3 } else { 1 }) + &"   ".repeat(indent);
    }
    let is_optional = neighbors.iter().any(|c| ",;(){}[]".contains(*c));
    match nth % 3 {
        0 if is_optional => String::new(),
        1 => "  ".to_owned(),
        2 => "\t".to_owned(),
        _ => " ".to_owned(),
    }
}

/// Returns the same program with bad spacing. String literals and comments are unchanged.
fn with_bad_spacing(text: &str) -> String {
    let (mut out, mut done, mut nth) = (String::with_capacity(text.len()), 0, 0);
    for (end, color) in highlight(text) {
        let mut rest = &text[done..end];
        done = end;
        while !rest.is_empty() {
            let whitespace = rest.len() - rest.trim_start_matches([' ', '\t', '\n']).len();
            let next = rest[whitespace..].chars().next().unwrap_or(' ');
            if whitespace > 0 {
                nth += 1;
                let last = out.chars().next_back().unwrap_or('\n');
                out += &distort_whitespace(&rest[..whitespace], [last, next], nth);
            }
            rest = &rest[whitespace..];
            let is_verbatim = matches!(color, Highlight::Text | Highlight::Comment);
            let token = rest.find([' ', '\t', '\n']).filter(|_| !is_verbatim);
            let (token, after) = rest.split_at(token.unwrap_or(rest.len()));
            out += token;
            rest = after;
        }
    }
    out
}

/// Formats `text` with the real `gofmt` binary.
fn run_real_gofmt(text: &str) -> String {
    let gofmt = Command::new("gofmt")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn();
    let mut gofmt = gofmt.expect("gofmt is installed");
    let mut input = gofmt.stdin.take().expect("stdin is piped");
    let text = text.to_owned();
    let writer = std::thread::spawn(move || drop(input.write_all(text.as_bytes())));
    let output = gofmt.wait_with_output().expect("gofmt exits");
    writer.join().expect("the writer thread finishes");
    String::from_utf8(output.stdout).expect("gofmt prints UTF-8")
}

/// Formats each Go test program twice, once unchanged and once with its spacing distorted. Both
/// results must equal the original file, which `gofmt` formatted.
///
/// With `GOFMT=ask`, this test checks the real `gofmt` instead of etcdscope's formatter.
#[test]
fn formatter_restores_badly_spaced_programs() {
    let use_real_gofmt = env::var_os("GOFMT").is_some();
    let (mut failures, programs) = (Vec::new(), load_programs());
    assert!(programs.len() > 60, "only {} programs", programs.len());
    for (name, text) in programs {
        for written in [text.clone(), with_bad_spacing(&text)] {
            let out = if use_real_gofmt {
                run_real_gofmt(&written)
            } else {
                format_source(&written).expect("the source parses")
            };
            if out != text {
                let lines = out.lines().zip(text.lines()).zip(1..);
                let differs = lines.into_iter().find(|((out, text), _)| out != text);
                failures.push(format!("{name}: {differs:?}"));
            }
        }
    }
    assert!(
        failures.is_empty(),
        "gofmt -w does it?\n{}",
        failures.join("\n")
    );
}

/// Returns the title, input and `gofmt` output of each case in `gofmt.txt`.
fn load_recorded_cases() -> Vec<[String; 3]> {
    let text = fs::read_to_string(programs_dir().join("gofmt.txt")).expect("the recording exists");
    let parts = format!("\n{text}");
    let parts = parts.split("\n=== ").skip(1).map(|part| {
        let (title, text) = part.split_once('\n').expect("a title has a line");
        let (written, out) = text.split_once("\n--- gofmt\n").unwrap_or((text, ""));
        [title, written, out].map(|part| part.trim_end_matches('\n').to_owned() + "\n")
    });
    parts.collect()
}

/// Compares the formatter with the recorded `gofmt` output for unusually written source.
/// `GOFMT=record` records that output again.
#[test]
fn formatter_matches_recorded_gofmt_output() {
    if env::var("GOFMT").is_ok_and(|how| how == "record") {
        let all = load_recorded_cases().into_iter().map(|[title, text, _]| {
            let out = run_real_gofmt(&text);
            format!("=== {title}{text}--- gofmt\n{out}\n")
        });
        fs::write(programs_dir().join("gofmt.txt"), all.collect::<String>())
            .expect("the recording is writable");
    }
    let (all, mut failures) = (load_recorded_cases(), Vec::new());
    assert!(all.len() >= 10, "only {} texts", all.len());
    for [title, text, expected] in all {
        let out = format_source(&text).expect("the source parses");
        if out != expected {
            failures.push(format!("{title}{out}instead of\n{expected}"));
        }
        assert_eq!(
            format_source(&expected).as_ref(),
            Some(&expected),
            "twice: {title}"
        );
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn invalid_or_too_deeply_nested_source_is_not_formatted() {
    let deep = |open: &str, close: &str| {
        let (open, close) = (open.repeat(5_000), close.repeat(5_000));
        format!("package main\nvar a = {open}1{close}\n")
    };
    for text in [
        "",
        "no program",
        "package main\nfunc main() {",
        "package main\nvar a = 1i\n",
        &deep("(", ")"),
        &deep("-(", ")"),
        &deep("1 + ", ""),
    ] {
        assert_eq!(format_source(text), None, "{text}");
    }
}
