//! Go programs print what they printed when compiled by Go and run against real etcd.

use etcdscope::{goprogram::SAMPLES, units::Release};
use libtest_mimic::Trial;

use crate::{
    assert_same,
    common::go::{folder, read, run},
    files, stem, trial,
};

/// One test for each program and release, and one for each recorded edit of the tutorial program.
pub(crate) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for release in Release::ALL {
        for path in files("goprograms", "go") {
            let name = stem(&path);
            trials.push(trial(
                format!("go::{}::{name}", release.name()),
                move || {
                    let file = format!("{name}.go");
                    let output = without_addresses(&run(&read(&file), release));
                    assert_same(&output, &golden("", &file, release));
                },
            ));
        }
        for (name, text) in SAMPLES {
            trials.push(trial(
                format!("go::{}::samples/{name}", release.name()),
                move || {
                    let (output, golden) = (run(text, release), golden("samples/", name, release));
                    assert_eq!(stable_lines(&output), stable_lines(&golden));
                },
            ));
        }
    }
    let (edits, goldens) = (
        sections(&read("edits.txt")),
        sections(&read("edits.golden")),
    );
    assert!(!edits.is_empty(), "edits.txt has no edits");
    assert_eq!(edits.len(), goldens.len(), "each edit needs a recording");
    for ((title, edit), (golden_title, golden)) in edits.into_iter().zip(goldens) {
        trials.push(trial(format!("go::edits::{title}"), move || {
            assert_eq!(title, golden_title);
            assert_eq!(sorted(&run(&edited(&edit), Release::V3_5)), sorted(&golden));
        }));
    }
    trials
}

/// What a program printed with the client and the members of a release: that of 3.7 is written down
/// where it differs.
fn golden(folder_of: &str, name: &str, release: Release) -> String {
    let name = name.replace(".go", ".golden");
    let newer = format!("{folder_of}3.7/{name}");
    let differs = release == Release::V3_7 && folder().join(&newer).exists();
    read(&if differs {
        newer
    } else {
        format!("{folder_of}{name}")
    })
}

/// A text without the places where values are; ours all begin so.
fn without_addresses(text: &str) -> String {
    let mut parts = text.split("0xc0000");
    let first = parts.next().unwrap_or_default().to_owned();
    let after = |part: &str| format!("0xADDRESS{}", part.get(5..).unwrap_or_default());
    first + &parts.map(after).collect::<String>()
}

/// Lines in an order of their own: goroutines that print at one moment do so in any.
fn sorted(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines
}

/// The sorted lines, without serializable reads: whether one member has a write yet depends on timing.
fn stable_lines(text: &str) -> Vec<&str> {
    let mut lines = sorted(text);
    lines.retain(|line| !line.starts_with("serializable:"));
    lines
}

/// Splits a text at its `== TITLE` lines into titles and bodies.
fn sections(text: &str) -> Vec<(String, String)> {
    format!("\n{text}")
        .split("\n== ")
        .skip(1)
        .filter_map(|section| section.split_once('\n'))
        .map(|(title, body)| (title.to_owned(), body.to_owned()))
        .collect()
}

/// What the tutorial's program is after an edit.
fn edited(lines: &str) -> String {
    let mut program = SAMPLES[0].1.to_owned();
    let (mut old, mut new) = (Vec::new(), Vec::new());
    for line in lines.lines().chain(["-"]) {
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
