//! The versions of a lab sheet. Version 1 has no release, student ID or checksum.

use crate::provenance::FIRST_RELEASE;

/// Returns whether a sheet of this version names its release, or `None` if the version is unknown.
pub(crate) fn names_release(version: &str) -> Option<bool> {
    match version.parse() {
        Ok(1) => Some(false),
        Ok(2) => Some(true),
        _ => None,
    }
}

/// Returns the version of a sheet that names this release.
pub(crate) const fn version(release: Option<&str>) -> u32 {
    if release.is_some() { 2 } else { 1 }
}

/// Returns the release that measured a sheet. Its numbers follow from that release's simulator.
pub(crate) fn measuring_release(named: Option<&str>) -> &str {
    named.unwrap_or(FIRST_RELEASE)
}
