//! What a pane depends on, in one number: it is drawn anew only when that changes.

use super::{
    Session,
    build_view::{Entries, waiting},
};
use raft::Role;
use units::StateHash;

/// A part of the visit that a pane shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaneData {
    /// Logs, roles, terms, progress.
    Log,
    /// Keys and leases besides; their remaining times count in whole seconds.
    Store,
    /// Shells besides the logs that their commands wait for.
    Shells,
    /// What a Go program printed, asked and heard.
    Program,
    /// Members and messages, of which any event may change something.
    Cluster,
    /// All of it.
    Whole,
}

impl Session {
    /// Equal, but for accidents, while nothing that this part shows has changed.
    pub fn digest(&self, part: PaneData) -> u64 {
        let mut hash = StateHash::new();
        if let PaneData::Cluster | PaneData::Whole = part {
            return hash.u64(self.version()).finish();
        }
        hash.u64(self.moves).len(self.looked).flag(self.past());
        self.fold_logs(&mut hash);
        match part {
            PaneData::Log | PaneData::Cluster | PaneData::Whole => {}
            PaneData::Store => {
                hash.u64(self.now().as_secs());
                let last = self.scene.world.decisions().next_back();
                hash.u64(last.map_or(0, |record| record.number));
                for node in self.scene.world.nodes() {
                    node.state().lessor.fold(&mut hash);
                }
                for planned in self.scene.world.planned() {
                    hash.u64(planned.lease_loop.map_or(0, |at| at.0));
                }
            }
            PaneData::Program => {
                hash.len(self.scene.world.calls());
                for shell in self.scene.shells() {
                    shell.fold(&mut hash);
                    let lines = shell.running.iter().chain(&shell.background);
                    for program in lines.filter_map(|line| line.program.go_program()) {
                        program.fold(&mut hash);
                    }
                }
            }
            PaneData::Shells => {
                hash.u64(self.now().as_secs());
                for shell in self.scene.shells() {
                    shell.fold(&mut hash);
                    hash.u64(shell.state() as u64);
                    if let Some(waiting) = waiting(&self.scene, shell) {
                        waiting.fold(&mut hash);
                    }
                }
            }
        }
        hash.finish()
    }

    /// Equal, but for accidents, while nothing that is drawn of the cluster has changed: a disk or
    /// a store may have done something by itself.
    pub fn picture(&self) -> u64 {
        let mut hash = StateHash::new();
        let world = &self.scene.world;
        self.fold_logs(&mut hash);
        let last = world.decisions().next_back();
        hash.u64(last.map_or(0, |record| record.number))
            .len(world.calls());
        for packet in world.packets() {
            hash.u64(packet.id)
                .flag(packet.lost.is_some())
                .flag(packet.held.is_some());
        }
        for shell in self.scene.shells() {
            shell.fold(&mut hash);
        }
        hash.finish()
    }

    fn fold_logs(&self, hash: &mut StateHash) {
        for (place, node) in self.scene.world.nodes().enumerate() {
            let entries = Entries::of(node);
            hash.len(place)
                .u64(node.power() as u64)
                .u64(entries.first().0)
                .u64(entries.last().0)
                .u64(entries.commit().0)
                .u64(entries.applied().0)
                .u64(entries.term().0);
            let Some(raft) = node.server().map(etcd::Server::raft) else {
                continue;
            };
            // Logs that end with the same index and term are the same.
            let last = entries.term_at(entries.last());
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
