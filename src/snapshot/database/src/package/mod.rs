//! What somebody drops or names: a database, an archive or a folder around it, or something else,
//! which is told for what it is. It must not know what stands in a database.
//!
//! [`kind`] tells a file, [`Unpack`] takes an archive apart, [`folder`] chooses among paths.
//! Whoever has the files keeps what [`Unpack`] hands out and reads it as if it had never been
//! packed. A member's last writes may be in its log alone: once its database was read whole, the
//! files of [`Folder::logs_behind`] go through a [`Tail`](crate::Tail) to
//! [`Reading::add_log`](crate::Reading::add_log).

mod folder;
mod gzip;
mod input;
mod kind;
mod tar;
#[cfg(test)]
mod tests;
mod unpack;
mod zip;

pub use folder::{Folder, folder};
pub use kind::{Archive, FILE_LIMIT, Kind, NoDatabase, kind};
pub use unpack::{Part, Unpack};
