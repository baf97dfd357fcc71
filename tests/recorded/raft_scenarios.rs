//! The situations of etcd-io/raft's interaction tests, as scenarios for our Raft core.

use std::path::PathBuf;

use etcdscope::proof::scenarios::scenario::tell;
use libtest_mimic::Trial;

use crate::{files, read, stem, trial};

/// One test for each scenario in `tests/scenarios`.
pub(crate) fn trials() -> Vec<Trial> {
    let test = |path: PathBuf| {
        trial(format!("raft::{}", stem(&path)), move || {
            let text = read(&path);
            let outcome = tell(&text);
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
    files("scenarios", "raft").into_iter().map(test).collect()
}
