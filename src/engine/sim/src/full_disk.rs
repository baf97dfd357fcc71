//! Decides which writes fail on a full disk. etcd preallocates its WAL and reuses the free pages of
//! its database, so a member keeps working until one of its files must grow.

use super::{Packet, Payload, World};
use etcd::api::{Error, Request};

/// The WAL space that a member has allocated in advance: at least its next segment, `0.tmp`
/// (`wal/file_pipeline.go`).
const PREALLOCATED_WAL_BYTES: usize = 64_000_000;

impl World {
    /// Whether this WAL write fails. Otherwise it uses up preallocated space if the disk is full.
    pub(super) fn lacks_space_for_wal_write(&mut self, member: usize, write: &raft::Write) -> bool {
        if !self.nodes[member].disk.is_full() {
            return false;
        }
        let bytes = write.entries.iter().map(|entry| entry.data.len()).sum();
        self.node_mut(member).disk.count_write_while_full(bytes) > PREALLOCATED_WAL_BYTES
    }

    /// Whether committing the member's backend fails, because the database needs more pages.
    pub(super) fn lacks_space_for_commit(&self, member: usize) -> bool {
        let node = &self.nodes[member];
        if !node.disk.is_full() {
            return false;
        }
        let committed = node.server.clone().map(|mut server| server.commit());
        committed.is_some_and(|state| state.file_bytes() > node.disk.backend().file_bytes())
    }

    /// Whether the packet has a snapshot that its receiver cannot save. The receiver keeps running, and
    /// the sender tries again (`snapshotHandler`).
    pub(super) fn lacks_space_for_snapshot(&self, packet: &Packet) -> bool {
        self.nodes[packet.to].disk.is_full()
            && matches!(&packet.payload, Payload::Raft(messages)
                if messages.iter().any(|(_, snapshot)| snapshot.is_some()))
    }

    /// Returns the error of a request that needs a new file on a full disk.
    pub(super) fn full_disk_error(&self, member: usize, request: &Request) -> Option<Error> {
        (self.nodes[member].disk.is_full() && matches!(request, Request::Defragment(_))).then_some(
            Error::Unmapped("write member/snap/db.tmp: no space left on device"),
        )
    }
}
