//! The address that others open this page with.

use super::browser;

/// Without its fragment. Where only this machine has the page, it is that of the published one;
/// none if nobody said where that is.
pub(super) fn shared() -> Option<String> {
    match browser::root("data-published") {
        Some(published) => Some(published).filter(|published| !published.is_empty()),
        None => browser::address(),
    }
}
