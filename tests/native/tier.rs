//! Lets a test do more work in the full tier than in the default one (`docs/testing.md`).

use std::env;

/// Returns `full` if `TEST_TIER=full`, and otherwise `default`.
pub(crate) fn by_tier<T>(default: T, full: T) -> T {
    let is_full = env::var("TEST_TIER").is_ok_and(|tier| tier == "full");
    if is_full { full } else { default }
}
