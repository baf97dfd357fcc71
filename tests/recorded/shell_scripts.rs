//! Short scripts print what Debian's bash, coreutils, gawk and jq printed.

use std::path::PathBuf;

use etcdscope::{session::Session, sim::Config};
use libtest_mimic::Trial;

use crate::{assert_same, common::bash::run, files, read, stem, trial};

/// One test for each script in `tests/shell`.
pub(crate) fn trials() -> Vec<Trial> {
    let test = |path: PathBuf| {
        trial(format!("shell::{}", stem(&path)), move || {
            let output = run(&mut Session::ready(Config::default_node()), &read(&path));
            assert_same(&output, &read(&path.with_extension("out")));
        })
    };
    files("shell", "sh").into_iter().map(test).collect()
}
