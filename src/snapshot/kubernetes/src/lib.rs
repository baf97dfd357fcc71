//! Decodes the data that Kubernetes stores in etcd.
//!
//! The crate maps keys to `kubectl` names (`ObjectName`), decodes values into the objects that the
//! API server would return (`Stored`), masks secrets, and formats objects as YAML, diffs or
//! `kubectl get` columns. It must not depend on where the bytes come from.

mod apply;
mod columns;
mod crd;
mod created;
mod decode;
mod diff;
mod filter;
mod lease;
mod manager;
mod mask;
mod name;
mod object;
mod secrets;
mod table;
mod unknown;
mod yaml;

pub use apply::{last_writer, strip_server_fields};
pub use columns::{column_headings, format_age, row_cells};
pub use created::created_at;
pub use diff::{Change, Hunk, Line, diff};
pub use filter::{Filter, resolve_resource};
pub use lease::renewed_at;
pub use manager::last_manager;
pub use mask::SecretMasker;
pub use name::{ObjectName, parse_object_key};
pub use object::{Stored, decode_stored_value, protobuf_type};
pub use secrets::{may_hold_secrets, secret_data};
pub use unknown::unknown_fields;
pub use yaml::to_yaml;
