//! Checks that the simulated cluster gives the same output as real etcd for every case in
//! `tests/conformance`.

use std::{
    path::Path,
    sync::{Arc, OnceLock},
};

use etcdscope::cli::{faithful, goldens};
use libtest_mimic::Trial;
use proof::harness::recorded::{Case, CaseRun, check};
use units::Release;

use crate::{file_stem, find_test_files, read, repository_root, trial_from_fn};

/// A conformance case with the output recorded from one etcd release.
pub(crate) struct Recording {
    case: String,
    golden: String,
    release: Release,
    /// The result of replaying the case. It is cached because the test of the published totals
    /// needs every result again.
    outcome: OnceLock<Result<(), String>>,
}

impl Recording {
    /// Reads a case and its golden file. Returns `None` if the case does not apply to `release`.
    pub(crate) fn load(path: &Path, release: Release) -> Option<Self> {
        let case = read(path);
        // A case that does not parse is kept, so that its test fails with the parse error.
        let applies = Case::parse(&case).map_or(true, |case| case.applies_to(release));
        applies.then(|| Self {
            case,
            golden: read(&goldens::golden(path, release)),
            release,
            outcome: OnceLock::new(),
        })
    }

    /// Replays the case. The error shows how the output differs from the recording.
    pub(crate) fn outcome(&self) -> &Result<(), String> {
        self.outcome
            .get_or_init(|| check(&self.case, &self.golden, self.release, CaseRun::new))
    }
}

/// Returns one test for each case and etcd release, and one that checks the pass totals published
/// in the README and the web app.
pub(crate) fn trials() -> Vec<Trial> {
    let (mut trials, mut recordings) = (Vec::new(), Vec::new());
    for release in Release::ALL {
        for prefix in ["", "sessions/"] {
            for path in find_test_files(&format!("conformance/{prefix}"), "case") {
                let Some(recording) = Recording::load(&path, release).map(Arc::new) else {
                    continue;
                };
                recordings.push(recording.clone());
                let name = format!(
                    "conformance::{}::{prefix}{}",
                    release.name(),
                    file_stem(&path)
                );
                trials.push(Trial::test(name, move || {
                    Ok(recording.outcome().clone()?)
                }));
            }
        }
    }
    let name = "conformance::published_totals_are_current".to_owned();
    trials.push(trial_from_fn(name, move || {
        check_published_totals(&recordings);
    }));
    trials
}

/// Regenerates the README's totals and the compatibility page from the test results, and asserts
/// that the checked-in files match.
fn check_published_totals(recordings: &[Arc<Recording>]) {
    let passes = |case: &str, golden: &str, release: Release| {
        let recording = recordings.iter().find(|recording| {
            recording.release == release && recording.case == case && recording.golden == golden
        });
        recording.is_some_and(|recording| recording.outcome().is_ok())
    };
    for (path, expected) in
        faithful::written(repository_root(), passes).expect("the inputs can be read")
    {
        assert!(
            read(&path) == expected,
            "{} is out of date. Fix any failing case, then run `cargo run -- compatibility`.",
            path.display()
        );
    }
}
