//! Checks that scripts from public forum threads and tutorials print the same output as they did
//! with bash and real etcd.

use std::path::Path;

use libtest_mimic::Trial;
use paste::PieceKind;
use proof::harness::recorded::{Action, Case};
use units::Release;

use crate::{
    conformance::Recording, file_stem, find_test_files, read, repository_root, trial_from_fn,
};

/// Returns one test for each forum script and etcd release, and one for each `.pasted` file.
pub(crate) fn trials() -> Vec<Trial> {
    let differences = read(&repository_root().join("tests/data/forum-transcripts/differences.txt"));
    let mut trials = Vec::new();
    for release in Release::ALL {
        for path in find_test_files("data/forum-transcripts", "sh") {
            let Some(recording) = Recording::load(&path, release) else {
                continue;
            };
            let prefix = format!("{}: ", file_stem(&path));
            let is_known_to_differ = differences.lines().any(|line| line.starts_with(&prefix));
            let name = format!("forum::{}::{}", release.name(), file_stem(&path));
            trials.push(Trial::test(name, move || {
                match (recording.outcome(), is_known_to_differ) {
                    (Err(difference), false) => Err(difference.into()),
                    (Ok(()), true) => Err("this case now matches: update differences.txt".into()),
                    (Ok(()), false) | (Err(_), true) => Ok(()),
                }
            }));
        }
    }
    for path in find_test_files("data/forum-transcripts", "pasted") {
        let name = format!("forum::pasted::{}", file_stem(&path));
        trials.push(trial_from_fn(name, move || check_pasted_text(&path)));
    }
    trials
}

/// Asserts that pasting a web page's text extracts exactly the recorded commands, without the
/// prompts and output around them.
fn check_pasted_text(path: &Path) {
    let case = Case::parse(&read(&path.with_extension("sh"))).expect("the case parses");
    let recorded = case.steps.into_iter().filter_map(|step| match step.action {
        Action::Run { text, .. } | Action::Start { text, .. } => Some(text),
        Action::Direct(_) => None,
    });
    let pieces = paste::parse_paste(&read(path)).into_iter();
    let extracted = pieces.filter_map(|piece| match piece.part {
        PieceKind::Command(command) => Some(command.line),
        PieceKind::Output | PieceKind::Aside => None,
    });
    assert_eq!(extracted.collect::<Vec<_>>(), recorded.collect::<Vec<_>>());
}
