//! `--force-new-cluster`: a member goes on alone, a cluster of its own, with what its disks hold.

use super::{Disk, Exit, FaultRefusal, Node, Power, Standing, World};
use etcd::record::ConfChange;
use raft::{ChangeKind, Entry, EntryKind};
use units::{Arrange, Index, NodeId};

impl World {
    /// Starts a process so; a living one is killed first. It keeps its id and that of its cluster.
    /// A member without data, or that was removed, starts as it does otherwise: it has no members
    /// to remove.
    pub(super) fn force_new_cluster(&mut self, member: usize) -> Result<(), FaultRefusal> {
        if self.power(member)? != Power::Down {
            self.end(member, Exit::Killed);
        }
        let node = &self.nodes[member];
        let has_members = node.standing == Standing::Member && !node.disk.is_wiped();
        if has_members && self.cannot_start(member).is_none() {
            self.node_mut(member).disk.repair();
            let disk = &self.nodes[member].disk;
            let (commit, last) = (disk.known_commit(), disk.synced_index());
            if commit > last {
                let exit = Exit::LogShort { commit, last };
                self.node_mut(member).exit = Some(exit);
                self.tell_end(member, exit);
                return Ok(());
            }
            let tail = self.tail(member);
            self.node_mut(member).force_new_cluster();
            self.note_lost(member, &tail, None);
        }
        self.start(member)
    }
}

impl Node {
    fn force_new_cluster(&mut self) {
        let own = self.identity.id;
        self.disk.force_new_cluster(own);
    }
}

impl Disk {
    /// The highest index that the log or the database knows to be committed.
    fn known_commit(&self) -> Index {
        let applied = self.backend().consistent_index();
        self.hard_state().commit.max(applied)
    }

    /// Drops what is not known to be committed, and commits the removal of all other members
    /// (`bootstrapWALFromSnapshot`, `CreateConfigChangeEnts`). Of what was answered `OK`, the last
    /// may be among what is dropped: a commit index that grows needs no sync.
    fn force_new_cluster(&mut self, own: NodeId) {
        let applied = self.backend().consistent_index();
        let commit = self.known_commit();
        let mut members = self.backend().configuration().members();
        for index in (applied.0 + 1..=commit.0).map(Index) {
            let entry = self.entry(index);
            let entry = entry.filter(|entry| entry.kind == EntryKind::ConfChange);
            let change = entry.and_then(|entry| ConfChange::from_bytes(&entry.data));
            if let Some(change) = change {
                let id = NodeId(change.node_id);
                members.retain(|member| *member != id);
                match change.kind() {
                    ChangeKind::AddVoter | ChangeKind::AddLearner | ChangeKind::Update => {
                        members.push(id);
                    }
                    ChangeKind::Remove => {}
                }
            }
        }
        members.retain(|member| *member != own);
        members.arrange();
        let term = self.hard_state().term;
        let removals = (commit.0 + 1..).zip(members).map(|(index, id)| Entry {
            term,
            index: Index(index),
            kind: EntryKind::ConfChange,
            data: ConfChange::removal(id).to_bytes(),
        });
        self.rewrite(commit, removals.collect());
    }
}
