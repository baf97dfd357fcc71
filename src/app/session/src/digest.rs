//! Hashes the state that a panel depends on, so that the panel is redrawn only when the hash
//! changes.

use crate::{
    Session,
    analysis::{MemberLog, command_wait_reason},
};
use raft::Role;
use units::StateHash;

/// The part of the session state that a panel displays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaneData {
    /// The members' logs, roles, terms and replication progress.
    Log,
    /// The keys and leases, plus the Raft logs. Remaining lease times are only tracked to the whole
    /// second.
    Store,
    /// The shells, plus the Raft logs, which determine what a running command is waiting for.
    Shells,
    /// The output, requests and responses of Go programs.
    Program,
    /// The members and messages, which any event may change.
    Cluster,
    /// The entire session.
    Whole,
}

impl Session {
    /// Returns a hash of the state that `part` covers. Barring collisions, the hash changes
    /// whenever that state does.
    pub fn panel_state_hash(&self, part: PaneData) -> u64 {
        let mut hash = StateHash::new();
        if let PaneData::Cluster | PaneData::Whole = part {
            return hash.u64(self.version()).finish();
        }
        hash.u64(self.navigation_count)
            .len(self.current_branch)
            .flag(self.is_in_past());
        self.hash_raft_state_into(&mut hash);
        match part {
            PaneData::Log | PaneData::Cluster | PaneData::Whole => {}
            PaneData::Store => {
                hash.u64(self.now().as_secs());
                let last = self.scene.world.decisions().next_back();
                hash.u64(last.map_or(0, |record| record.number));
                for node in self.scene.world.nodes() {
                    node.state().lessor.hash_into(&mut hash);
                }
                for planned in self.scene.world.member_schedules() {
                    hash.u64(planned.lease_loop.map_or(0, |at| at.0));
                }
            }
            PaneData::Program => {
                hash.len(self.scene.world.pending_call_count());
                for shell in self.scene.shells() {
                    shell.hash_into(&mut hash);
                    let lines = shell.running.iter().chain(&shell.background);
                    for program in lines.filter_map(|line| line.program.go_program()) {
                        program.hash_into(&mut hash);
                    }
                }
            }
            PaneData::Shells => {
                hash.u64(self.now().as_secs()).u64(self.console_version());
                for shell in self.scene.shells() {
                    shell.hash_into(&mut hash);
                    hash.u64(shell.state() as u64);
                    if let Some(waiting) = command_wait_reason(&self.scene, shell) {
                        waiting.hash_into(&mut hash);
                    }
                }
            }
        }
        hash.finish()
    }

    /// Returns a hash of the state that the cluster diagram shows. It lets callers skip events with
    /// no visible effect, such as background work in a disk or store.
    pub fn cluster_view_digest(&self) -> u64 {
        let mut hash = StateHash::new();
        let world = &self.scene.world;
        self.hash_raft_state_into(&mut hash);
        let last = world.decisions().next_back();
        hash.u64(last.map_or(0, |record| record.number))
            .len(world.pending_call_count())
            .len(self.stalled_links().iter().map(|link| link.1).sum());
        for packet in world.packets() {
            hash.u64(packet.id)
                .flag(packet.lost.is_some())
                .flag(packet.held.is_some());
        }
        for shell in self.scene.shells() {
            shell.hash_into(&mut hash);
        }
        hash.finish()
    }

    fn hash_raft_state_into(&self, hash: &mut StateHash) {
        for (member_index, node) in self.scene.world.nodes().enumerate() {
            let entries = MemberLog::new(node);
            hash.len(member_index)
                .u64(node.power() as u64)
                .u64(entries.first_index().0)
                .u64(entries.last_index().0)
                .u64(entries.commit_index().0)
                .u64(entries.applied_index().0)
                .u64(entries.term().0);
            let Some(raft) = node.server().map(etcd::Server::raft) else {
                continue;
            };
            // Logs that end with the same index and term are the same.
            let last = entries.term_at(entries.last_index());
            hash.u64(raft.role() as u64)
                .u64(last.map_or(0, |term| term.0));
            if raft.role() != Role::Leader {
                continue;
            }
            for other in self.scene.world.nodes() {
                if let Some(progress) = raft.progress(other.identity().id) {
                    hash.u64(progress.matched.0)
                        .u64(progress.next.0)
                        .u64(progress.state as u64);
                }
            }
        }
        for (_, _, link) in self.scene.world.links() {
            hash.flag(link.cut_since.is_some());
        }
    }
}
