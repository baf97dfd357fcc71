//! Exports a session as a shell script, a Go program, an HTML page or an etcd snapshot.
//!
//! The script and the program recreate the session's keys, versions and revisions on a real etcd.
//! Their writes are taken from the committed Raft log, so it doesn't matter how a request reached
//! the cluster. This crate must not access the host's file system or clock.

mod bash;
mod confinement;
mod dry_run;
mod exported_session;
mod leases;
mod page;
mod program;
mod script;

pub use page::{Page, PageLanguage};
pub use program::export_go_program;
pub use script::script;

use bytes::Bytes;

use etcd::backend;
use session::{
    Session,
    view::{ExportError, FaultEvent},
};

/// The localizable comments in exported scripts and Go programs.
#[derive(Clone, Copy, Debug)]
pub struct Strings {
    /// The header comment of the script, which explains its purpose and requirements.
    pub script: &'static str,
    /// The header comment of the Go program, which explains its purpose and requirements.
    pub program: &'static str,
    /// The error with which the script and the program refuse a cluster that is in use. It must not
    /// contain quotation marks.
    pub not_empty: &'static str,
    /// The comment on the script's helper function that waits for a lease to expire.
    pub expired: &'static str,
    /// The comment written next to a lease revocation that replaces an expiry from the original
    /// session.
    pub ran_out: &'static str,
    /// The comment on a command that is skipped because it wrote nothing or works only in the
    /// simulator.
    pub left_out: &'static str,
    /// The comment on a command that is replaced by the writes that it made.
    pub requests: &'static str,
    pub happening: fn(&FaultEvent) -> String,
}

impl Strings {
    /// The English comments.
    pub const ENGLISH: Self = Self {
        script: "Replays an etcdscope session on a real etcd, recreating its keys, versions and \
                 revisions.\nRequires etcdctl and an empty etcd at 127.0.0.1:2379.",
        program: "Replays an etcdscope session on a real etcd, recreating its keys, versions and \
                  revisions.\nRequires an empty etcd at 127.0.0.1:2379.",
        not_empty: "Nothing was changed: the replay needs an empty etcd at 127.0.0.1:2379.",
        expired: "Waits until a lease has expired.",
        ran_out: "the lease expired",
        left_out: "skipped because it wrote nothing or only applies to the simulated cluster:",
        requests: "this command is replaced by the writes it made, which follow below:",
        happening: |happening| happening.to_string(),
    };
}

/// Returns the database in the format of `etcdctl snapshot save`, taken from the member that has
/// applied the most entries. Former members may still hold the data from before a restore.
pub fn export_snapshot(session: &Session) -> Bytes {
    let nodes = session.world().nodes();
    let node = nodes.max_by_key(|node| (node.is_member(), node.state().consistent_index()));
    node.map(|node| backend::snapshot(node.state()))
        .unwrap_or_default()
}

/// Formats `text` as a comment by putting `prefix` before each line.
fn format_comment(prefix: &str, text: &str) -> String {
    let lines = text
        .lines()
        .map(|line| format!("{prefix} {line}").trim_end().to_owned() + "\n");
    lines.collect()
}

/// The maximum number of writes in an exported script or program. Larger sessions should be
/// exported as a snapshot.
const MAX_EXPORTED_WRITES: usize = 20_000;

/// Returns `ExportError::TooLong` if `writes` exceeds the export limit.
const fn check_write_limit(writes: usize) -> Result<(), ExportError> {
    if writes > MAX_EXPORTED_WRITES {
        return Err(ExportError::TooLong);
    }
    Ok(())
}
