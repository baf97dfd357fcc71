//! Lets a test do more work in the slower tiers than in the default one (`docs/testing.md`).

use std::env;

fn tier() -> String {
    env::var("TEST_TIER").unwrap_or_default()
}

/// Returns `full` if `TEST_TIER` is `full` or `matrices`, and otherwise `default`.
pub(crate) fn by_tier<T>(default: T, full: T) -> T {
    match tier().as_str() {
        "full" | "matrices" => full,
        _ => default,
    }
}

/// Returns `complete` if `TEST_TIER=matrices`, and otherwise `sample`.
pub(crate) fn by_matrices<T>(sample: T, complete: T) -> T {
    if tier() == "matrices" {
        complete
    } else {
        sample
    }
}

/// Returns every fifth item in the default tier, and all of them in the others.
pub(crate) fn sample<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    items.into_iter().step_by(by_tier(5, 1))
}
