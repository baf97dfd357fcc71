//! YAML as `kubectl get -o yaml` prints it. It must not know what an object means.

mod emitter;
mod order;
mod text;

use serde_json::Value;

/// A value as YAML, which ends with a line's end.
pub fn yaml(value: &Value) -> String {
    emitter::Emitter::default().whole(value)
}
