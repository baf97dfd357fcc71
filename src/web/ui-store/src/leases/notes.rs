//! The notes below the lease heap, which describe the last expiry, the next one, and
//! leader changes.

use ::bytes::Bytes;

use crate::i18n::StoreStrings as _;
use session::view::{Expired, LastRenewal, Leases, Power, RenewalHistory};
use ui_base::{
    drawing::{
        formatting::{escape_bytes, format_seconds},
        geometry::text::elide_middle,
        lookup::find_lease,
    },
    i18n::Strings,
};
use units::LeaseId;

/// The maximum number of keys that a note lists by name.
const MAX_LISTED_KEYS: usize = 3;
/// The maximum number of characters shown of a key in a note.
const MAX_KEY_CHARS: usize = 32;

/// Describes when the next lease will expire, and which keys will be deleted with it.
fn describe_next_expiry(
    view: &Leases,
    leader: &str,
    letter: &dyn Fn(LeaseId) -> String,
    words: &Strings,
) -> Option<String> {
    let strings = words.leases();
    let root = view.next_expiry()?;
    let lease = find_lease(view, root.lease)?;
    let expiry = (strings.next_expiry)(&format_seconds(root.expires), &letter(root.lease), leader);
    if lease.keys.is_empty() {
        return Some(format!("{expiry} {}", strings.revoke_without_keys));
    }
    let keys = format_key_list(&lease.keys, lease.keys_count, words);
    Some(format!("{expiry} {}", (strings.revoke_deletes_keys)(&keys)))
}

/// Lists the first few keys, followed by how many of the `count` keys are not listed.
fn format_key_list(all: &[Bytes], count: usize, strings: &Strings) -> String {
    let keys = all.iter().take(MAX_LISTED_KEYS);
    let keys: Vec<String> = keys
        .map(|key| elide_middle(&escape_bytes(key), MAX_KEY_CHARS))
        .collect();
    let more = count - keys.len().min(count);
    let mut keys = keys.join(strings.leases().comma);
    if more > 0 {
        keys.push_str(&format!(" {}", (strings.leases().more_keys)(more)));
    }
    keys
}

/// Describes the most recently expired lease: which keys were deleted, and when it was
/// last renewed.
fn describe_last_expiry(view: &Leases, strings: &Strings) -> Option<String> {
    let ended = view.ended.as_ref()?;
    let keys = format_key_list(&ended.keys, ended.keys.len(), strings);
    let text = (strings.leases().last_expired)(&format_seconds(ended.at), &keys, ended.revision);
    let cause = match &ended.renewals {
        RenewalHistory::Unknown => String::new(),
        RenewalHistory::Never => strings.leases().never_renewed.to_owned(),
        RenewalHistory::Last(last) => describe_last_renewal(last, strings),
    };
    Some([text, cause].join(strings.voice.sentence_separator))
}

/// Describes the last attempt to renew a lease: which client sent it to which member, whether it
/// was answered, and whether that member is down or frozen.
fn describe_last_renewal(last: &LastRenewal, strings: &Strings) -> String {
    let lease_strings = strings.leases();
    let client = match last.by.as_str() {
        "" => lease_strings.unknown_client,
        program => program,
    };
    let member = last.member.as_ref();
    let name = member.map_or(lease_strings.unknown_member, |(name, _)| name);
    let format_attempt = if last.answered {
        lease_strings.renewed
    } else {
        lease_strings.renewal_unanswered
    };
    let member_state = match member {
        Some((name, Power::Frozen)) => (lease_strings.frozen)(name),
        Some((name, Power::Down)) => (lease_strings.down)(name),
        Some((_, Power::Up)) | None => String::new(),
    };
    [
        format_attempt(client, name, &format_seconds(last.at)),
        member_state,
    ]
    .join(strings.voice.sentence_separator)
}

/// Returns the screen reader announcement for leases that have expired.
pub fn describe_expired_leases(expired: &Expired, strings: &Strings) -> String {
    let count = (expired.count > 1).then(|| (strings.voice.several_leases)(expired.count));
    let last = expired.last.as_ref().map(|ended| {
        let keys = format_key_list(&ended.keys, ended.keys.len(), strings);
        (strings.leases().last_expired)(&format_seconds(ended.at), &keys, ended.revision)
    });
    let sentences: Vec<String> = count.into_iter().chain(last).collect();
    if sentences.is_empty() {
        return strings.voice.lease_expired_without_keys.to_owned();
    }
    sentences.join(strings.voice.sentence_separator)
}

/// Returns the notes on the leases of `member`. `letter` returns a lease's label in the pictures.
pub fn describe(
    view: &Leases,
    member: &str,
    letter: &dyn Fn(LeaseId) -> String,
    words: &Strings,
) -> Vec<String> {
    let strings = words.leases();
    let mut notes = Vec::from_iter(describe_last_expiry(view, words));
    if view.primary && view.count > 0 {
        notes.extend(describe_next_expiry(view, member, letter, words));
        let promoted = view.promoted_at;
        notes.extend(promoted.map(|at| (strings.promoted)(member, &format_seconds(at))));
        notes.push(strings.followers.to_owned());
    }
    notes
}
