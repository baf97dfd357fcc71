//! The versions of the file of exported work.

use serde_json::{Value, json};

/// The version that the app writes.
pub(super) const VERSION: u64 = 2;

/// Returns the file in today's version, or `None` if its version is unknown.
pub(super) fn upgrade(mut file: Value) -> Option<Value> {
    match file["etcdscope-work"].as_u64()? {
        1 => (file["records"], file["sessions"]) = (json!({}), json!([])),
        VERSION => {}
        _ => return None,
    }
    file["etcdscope-work"] = VERSION.into();
    Some(file)
}
