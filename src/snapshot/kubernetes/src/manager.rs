//! Reads the latest `managedFields` manager of a stored object without decoding the rest. It needs
//! no field table, so it also works for unknown kinds.

use serde::Deserialize;
use units::wire::{Held, bytes, fields, number};

use crate::object::STORED;

/// Returns the manager that changed an object last. Times have a resolution of one second; of
/// managers with the same time, the last in the list is returned.
pub fn last_manager(value: &[u8]) -> Option<String> {
    let manager = match value.strip_prefix(STORED) {
        Some(envelope) => in_protobuf(envelope),
        None if value.starts_with(b"{") => in_json(value),
        None => None,
    };
    manager.filter(|manager| !manager.is_empty())
}

fn in_protobuf(envelope: &[u8]) -> Option<String> {
    const MANAGED_FIELDS: u32 = 17;
    let metadata = bytes(bytes(envelope, 2)?, 1)?;
    let entries = fields(metadata)?
        .into_iter()
        .filter_map(|field| match field {
            (MANAGED_FIELDS, Held::Bytes(entry)) => Some(entry),
            _ => None,
        });
    let latest = entries.max_by_key(|entry| number(bytes(entry, 4)?, 1))?;
    String::from_utf8(bytes(latest, 1)?.to_vec()).ok()
}

fn in_json(value: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    struct Object {
        metadata: Metadata,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Metadata {
        managed_fields: Vec<Entry>,
    }
    #[derive(Deserialize)]
    struct Entry {
        manager: Option<String>,
        /// RFC 3339 in UTC, which sorts as text.
        time: Option<String>,
    }
    let object: Object = serde_json::from_slice(value).ok()?;
    let entries = object.metadata.managed_fields.into_iter();
    entries
        .max_by(|one, other| one.time.cmp(&other.time))?
        .manager
}
