//! Runs scenarios based on etcd-io/raft's interaction tests against our Raft core.

use std::path::PathBuf;

use libtest_mimic::Trial;
use proof::harness::scenarios::scenario::run_scenario;

use crate::{file_stem, find_test_files, read, trial_from_fn};

/// Returns one test for each scenario in `tests/scenarios`.
pub(crate) fn trials() -> Vec<Trial> {
    let test = |path: PathBuf| {
        trial_from_fn(format!("raft::{}", file_stem(&path)), move || {
            let text = read(&path);
            let outcome = run_scenario(&text);
            assert!(outcome.failures.is_empty(), "{:#?}", outcome.failures);
            let expectations = text.lines().filter(|line| line.starts_with("expect"));
            assert_ne!(outcome.met, 0, "the scenario expects nothing");
            assert_eq!(
                outcome.met,
                expectations.count(),
                "an expectation was skipped"
            );
        })
    };
    find_test_files("scenarios", "raft")
        .into_iter()
        .map(test)
        .collect()
}
