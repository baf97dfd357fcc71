//! Checks that short shell scripts print the same output in the simulator as they did with Debian's
//! bash, coreutils, gawk and jq.

use std::path::PathBuf;

use libtest_mimic::Trial;
use session::Session;
use sim::Config;

use crate::{
    assert_same_output, common::bash::run_script, file_stem, find_test_files, read, trial_from_fn,
};

/// Returns one test for each script in `tests/data/shell`.
pub(crate) fn trials() -> Vec<Trial> {
    let test = |path: PathBuf| {
        trial_from_fn(format!("shell::{}", file_stem(&path)), move || {
            let output = run_script(
                &mut Session::with_ready_cluster(Config::default_node()),
                &read(&path),
            );
            assert_same_output(&output, &read(&path.with_extension("out")));
        })
    };
    find_test_files("data/shell", "sh")
        .into_iter()
        .map(test)
        .collect()
}
