//! What Kubernetes keeps in etcd: the names behind its keys, and its objects as the API server
//! prints them. It must not know where the bytes come from.

mod apply;
mod cover;
mod created;
mod decode;
mod definition;
mod diff;
mod filter;
mod lease;
mod listed;
mod manager;
mod name;
mod object;
mod secrets;
mod table;
mod unknown;
mod yaml;

pub use apply::{applicable, last_writer};
pub use cover::Cover;
pub use created::created_at;
pub use diff::{Change, Hunk, Line, diff};
pub use filter::{Filter, resource};
pub use lease::renewed_at;
pub use listed::{age, cells, headings};
pub use manager::last_manager;
pub use name::{Named, named};
pub use object::{Stored, protobuf_type, stored};
pub use secrets::{may_hold_secrets, secret_data};
pub use unknown::unknown_fields;
pub use yaml::yaml;
