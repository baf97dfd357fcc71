//! Recommends the commands that shrink a database, and predicts its size after each. The
//! predictions model what etcd and bbolt do, using only the sizes of the entries in the file.

mod commands;
mod compact;
mod defragment;

pub use commands::{
    ClusterInfo, Remedy, SizeForecast, Step, cleanup_commands, has_nospace_alarm,
    kubeadm_connection_hint, summarize_remedy,
};
pub(crate) use commands::{has_corrupt_alarm, is_near_default_quota};
pub use compact::{CompactionEstimator, PageCounts};
pub use defragment::DefragEstimator;

/// The total size of a database and the size in use, in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DatabaseSize {
    /// The total size, which `etcdctl endpoint status` reports as the DB size.
    pub bytes: u64,
    pub in_use_bytes: u64,
}
