//! Checks that Go programs print the same output in the simulator as they did when compiled by Go
//! and run against real etcd.

use goprogram::SAMPLES;
use libtest_mimic::Trial;
use units::Release;

use crate::{
    assert_same_output,
    common::go::{programs_dir, read_fixture, run_program},
    file_stem, find_test_files, trial_from_fn,
};

/// Returns one test for each Go program and etcd release, and one for each recorded edit of the
/// tutorial program.
pub(crate) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for release in Release::ALL {
        for path in find_test_files("data/goprograms", "go") {
            let name = file_stem(&path);
            trials.push(trial_from_fn(
                format!("go::{}::{name}", release.name()),
                move || {
                    let file = format!("{name}.go");
                    let output =
                        mask_pointer_addresses(&run_program(&read_fixture(&file), release));
                    assert_same_output(&output, &read_golden("", &file, release));
                },
            ));
        }
        for (name, text) in SAMPLES {
            trials.push(trial_from_fn(
                format!("go::{}::samples/{name}", release.name()),
                move || {
                    let (output, golden) = (
                        run_program(text, release),
                        read_golden("samples/", name, release),
                    );
                    assert_eq!(
                        sorted_lines_without_serializable_reads(&output),
                        sorted_lines_without_serializable_reads(&golden)
                    );
                },
            ));
        }
    }
    let (edits, goldens) = (
        split_sections(&read_fixture("edits.txt")),
        split_sections(&read_fixture("edits.golden")),
    );
    assert!(!edits.is_empty(), "edits.txt has no edits");
    assert_eq!(edits.len(), goldens.len(), "each edit needs a recording");
    for ((title, edit), (golden_title, golden)) in edits.into_iter().zip(goldens) {
        trials.push(trial_from_fn(format!("go::edits::{title}"), move || {
            assert_eq!(title, golden_title);
            assert_eq!(
                sorted_lines(&run_program(&apply_edit_to_tutorial(&edit), Release::V3_5)),
                sorted_lines(&golden)
            );
        }));
    }
    trials
}

/// Reads the output that a Go program printed against the given etcd release. Release 3.7 has its
/// own golden file only where its output differs.
fn read_golden(directory: &str, name: &str, release: Release) -> String {
    let name = name.replace(".go", ".golden");
    let path_for_3_7 = format!("{directory}3.7/{name}");
    let has_own_golden = release == Release::V3_7 && programs_dir().join(&path_for_3_7).exists();
    read_fixture(&if has_own_golden {
        path_for_3_7
    } else {
        format!("{directory}{name}")
    })
}

/// Replaces each pointer address in `text` with `0xADDRESS`. Simulated addresses all start with
/// `0xc0000`.
fn mask_pointer_addresses(text: &str) -> String {
    let mut parts = text.split("0xc0000");
    let first = parts.next().unwrap_or_default().to_owned();
    let mask = |part: &str| format!("0xADDRESS{}", part.get(5..).unwrap_or_default());
    first + &parts.map(mask).collect::<String>()
}

/// Returns the lines of `text` in sorted order, because goroutines that print at the same time can
/// do so in any order.
fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines
}

/// Returns the sorted lines of `text`, omitting the results of serializable reads. Those results
/// vary, because the member that serves the read may not have applied the latest write yet.
fn sorted_lines_without_serializable_reads(text: &str) -> Vec<&str> {
    let mut lines = sorted_lines(text);
    lines.retain(|line| !line.starts_with("serializable:"));
    lines
}

/// Splits a text at its `== TITLE` lines into titles and bodies.
fn split_sections(text: &str) -> Vec<(String, String)> {
    format!("\n{text}")
        .split("\n== ")
        .skip(1)
        .filter_map(|section| section.split_once('\n'))
        .map(|(title, body)| (title.to_owned(), body.to_owned()))
        .collect()
}

/// Returns the tutorial program with an edit from `edits.txt` applied. Each group of `-` lines is
/// replaced by the `+` lines that follow it.
fn apply_edit_to_tutorial(edit: &str) -> String {
    let mut program = SAMPLES[0].1.to_owned();
    let (mut old, mut new) = (Vec::new(), Vec::new());
    for line in edit.lines().chain(["-"]) {
        if line.starts_with('-') && !new.is_empty() {
            program = program.replacen(&old.join("\n"), &new.join("\n"), 1);
            (old, new) = (Vec::new(), Vec::new());
        }
        match line.split_at_checked(1) {
            Some(("-", text)) => old.push(text),
            Some(("+", text)) => new.push(text),
            _ => {}
        }
    }
    program
}
