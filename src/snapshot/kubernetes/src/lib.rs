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
mod name;
mod object;
mod table;
mod yaml;

pub use apply::{applicable, last_writer};
pub use cover::Cover;
pub use created::created_at;
pub use diff::{Change, Hunk, Line, diff};
pub use filter::{Filter, resource};
pub use lease::renewed_at;
pub use listed::{age, cells, headings};
pub use name::{Named, named};
pub use object::{Stored, stored};
pub use yaml::yaml;
