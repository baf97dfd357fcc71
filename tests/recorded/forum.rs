//! Scripts from public forum threads and tutorials print what they printed with bash and real etcd.

use std::path::Path;

use etcdscope::{
    paste::Part,
    proof::recorded::{Action, Case},
    units::Release,
};
use libtest_mimic::Trial;

use crate::{conformance::Recording, files, read, root, stem, trial};

/// One test for each script and release, and one for each pasted text.
pub(crate) fn trials() -> Vec<Trial> {
    let differences = read(&root().join("tests/threads/differences.txt"));
    let mut trials = Vec::new();
    for release in Release::ALL {
        for path in files("threads", "sh") {
            let Some(recording) = Recording::load(&path, release) else {
                continue;
            };
            let prefix = format!("{}: ", stem(&path));
            let is_known_to_differ = differences.lines().any(|line| line.starts_with(&prefix));
            let name = format!("forum::{}::{}", release.name(), stem(&path));
            trials.push(Trial::test(name, move || {
                match (recording.outcome(), is_known_to_differ) {
                    (Err(difference), false) => Err(difference.into()),
                    (Ok(()), true) => Err("this case now matches: update differences.txt".into()),
                    (Ok(()), false) | (Err(_), true) => Ok(()),
                }
            }));
        }
    }
    for path in files("threads", "pasted") {
        let name = format!("forum::pasted::{}", stem(&path));
        trials.push(trial(name, move || check_pasted_text(&path)));
    }
    trials
}

/// Pasting a page's text runs exactly the recorded commands, not the prompts and output around them.
fn check_pasted_text(path: &Path) {
    let case = Case::parse(&read(&path.with_extension("sh"))).expect("the case parses");
    let recorded = case.steps.into_iter().filter_map(|step| match step.action {
        Action::Run { text, .. } | Action::Start { text, .. } => Some(text),
        Action::Direct(_) => None,
    });
    let pieces = paste::read(&read(path)).into_iter();
    let extracted = pieces.filter_map(|piece| match piece.part {
        Part::Command(command) => Some(command.line),
        Part::Output | Part::Aside => None,
    });
    assert_eq!(extracted.collect::<Vec<_>>(), recorded.collect::<Vec<_>>());
}
