//! What helps a full database, in what order, and what it leaves: as etcd and bbolt do it, told
//! from the sizes of what stands in the file.

mod compact;
mod defragment;
mod lines;

pub use compact::{Compacted, Pages};
pub use defragment::Defragmented;
pub use lines::{Members, Remedy, Sizes, Step, connection, is_full, lines, remedy};

/// A database, in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    /// As `endpoint status` says.
    pub bytes: u64,
    pub in_use_bytes: u64,
}
