//! Locates the golden files of a conformance case.
//!
//! `NAME.golden`, next to the case, holds the output of etcd 3.5. Another release has its own file
//! only if its output differs, in a subdirectory that is named after the release.

use std::{
    fs,
    path::{Path, PathBuf},
};

use proof::harness::recorded::Case;
use units::Release;

/// Whether a case applies to a release. An invalid case does, so that running it reports the error.
pub(super) fn applies_to(case: &Path, release: Release) -> bool {
    let text = fs::read_to_string(case).unwrap_or_default();
    Case::parse(&text).map_or(true, |case| case.applies_to(release))
}

/// Returns the path of the release's own golden file, which may not exist.
pub(super) fn own(case: &Path, release: Release) -> PathBuf {
    let beside = case.with_extension("golden");
    match (release, beside.file_name()) {
        (Release::V3_5, _) | (_, None) => beside,
        (_, Some(name)) => beside.with_file_name(release.name()).join(name),
    }
}

/// Returns the path of the golden file that the release's output must match.
pub fn golden(case: &Path, release: Release) -> PathBuf {
    let own = own(case, release);
    if own.exists() {
        own
    } else {
        case.with_extension("golden")
    }
}
