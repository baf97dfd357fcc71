//! Explains each metadata field of a key in one sentence, based on the key's history. Does not use
//! the browser.

use crate::i18n::StoreStrings as _;
use session::view::{HistoryRow, KeyDetail};
use ui_base::{drawing::formatting::format_countdown, i18n::Strings};
use units::LeaseId;

/// Locates the key's generation (its lifetime from creation to deletion) that began at revision
/// `create_revision`. Returns its 1-based number (`None` if the key's history is incomplete) and
/// the tombstone that ended the previous generation, if known.
fn find_generation(
    detail: &KeyDetail,
    create_revision: u64,
) -> (Option<usize>, Option<&HistoryRow>) {
    let before = |row: &&HistoryRow| row.tombstone && row.revision.main <= create_revision;
    let mut tombstones = detail.history.iter().filter(before);
    let number = detail.complete.then(|| tombstones.clone().count() + 1);
    (number, tombstones.next_back())
}

/// Returns a sentence that explains the key's `create_revision`.
pub(super) fn explain_create_revision(detail: &KeyDetail, strings: &Strings) -> String {
    let (number, tombstone) = find_generation(detail, detail.create);
    let tombstone = tombstone.map(|tombstone| format!("rev {}", tombstone.revision.main));
    (strings.keys().explain_create_revision)(&format!("rev {}", detail.create), tombstone, number)
}

/// Returns a sentence that explains the key's `mod_revision`.
pub(super) fn explain_mod_revision(detail: &KeyDetail, strings: &Strings) -> String {
    let entry = detail.index.map(|index| index.to_string());
    (strings.keys().explain_mod_revision)(&format!("rev {}", detail.modified), entry, detail.at.sub)
}

/// Returns a sentence that explains the key's `version`.
pub(super) fn explain_version(detail: &KeyDetail, strings: &Strings) -> String {
    (strings.keys().explain_version)(detail.version, &format!("rev {}", detail.create))
}

/// Returns a sentence that explains why the key is or is not attached to a lease.
pub(super) fn explain_lease(detail: &KeyDetail, strings: &Strings) -> String {
    let at = detail.at.to_string();
    if detail.lease != LeaseId::NONE {
        let time_left = detail.lease_left.map(format_countdown);
        let time_left = time_left.map(|text| (text, detail.lessor.as_str()));
        return (strings.keys().explain_lease)(&at, time_left);
    }
    let before = detail.history.iter().rev();
    let before = before
        .clone()
        .find(|row| row.revision < detail.at && row.create == detail.create);
    let lease = before.filter(|row| row.lease != LeaseId::NONE);
    (strings.keys().explain_no_lease)(&at, lease.map(|lease| lease.lease.to_string()))
}
