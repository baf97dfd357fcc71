//! Which input, command and ID of a new branch stands for which of the original. Everything before the fork
//! stands for itself.

use super::super::Branch;
use crate::{Position, Session};
use units::{List, Map};

#[derive(Clone, Debug)]
pub struct Pairing {
    fork: Position,
    /// The number of commands, and the store's revision, at the fork.
    fork_runs: u64,
    fork_revision: u64,
    first_entry: u64,
    /// The original of each new input since the fork.
    original_inputs: List<Option<usize>>,
    new_inputs: Map<usize, usize>,
    original_runs: Map<u64, u64>,
    new_runs: Map<u64, u64>,
    /// For each original command, the IDs that it created after the fork and that have no counterpart yet.
    unpaired_ids: Map<u64, List<u64>>,
    /// For each such ID, the number of inputs when it was created, and its counterpart.
    new_ids: Map<u64, (usize, Option<u64>)>,
    original_ids: Map<u64, u64>,
    /// The original commands whose counterparts have created an ID.
    creators: units::Set<u64>,
    /// The number of the new branch's IDs that have been paired.
    paired_ids: usize,
}

impl Pairing {
    /// `forked` is at the fork.
    pub(super) fn new(forked: &Session, original: &Branch) -> Self {
        let paired_ids = forked.branches[forked.current_branch]
            .chronicle
            .created_ids
            .len();
        let (mut unpaired_ids, mut new_ids) = (Map::<u64, List<u64>>::new(), Map::new());
        for created in original.chronicle.created_ids.iter().skip(paired_ids) {
            let mut ids = unpaired_ids.get(&created.run).cloned().unwrap_or_default();
            ids.push_back(created.id);
            unpaired_ids.insert(created.run, ids);
            new_ids.insert(created.id, (created.at.inputs, None));
        }
        Self {
            fork: forked.position(),
            fork_runs: forked.scene.runs,
            fork_revision: forked
                .scene
                .most_applied_node()
                .map_or(0, |node| node.state().store.revision()),
            first_entry: forked.next_entry_id(),
            original_inputs: List::new(),
            new_inputs: Map::new(),
            original_runs: Map::new(),
            new_runs: Map::new(),
            unpaired_ids,
            new_ids,
            original_ids: Map::new(),
            creators: units::Set::new(),
            paired_ids,
        }
    }

    pub const fn fork(&self) -> Position {
        self.fork
    }

    pub const fn fork_revision(&self) -> u64 {
        self.fork_revision
    }

    /// Returns the ID of the first console entry after the fork.
    pub const fn first_entry(&self) -> u64 {
        self.first_entry
    }

    pub fn original_input(&self, new: usize) -> Option<usize> {
        match new.checked_sub(self.fork.inputs) {
            Some(index) => *self.original_inputs.get(index)?,
            None => Some(new),
        }
    }

    pub(super) fn new_input(&self, original: usize) -> Option<usize> {
        self.new_inputs
            .get(&original)
            .copied()
            .or((original < self.fork.inputs).then_some(original))
    }

    pub fn original_run(&self, new: u64) -> Option<u64> {
        self.original_runs
            .get(&new)
            .copied()
            .or((new <= self.fork_runs).then_some(new))
    }

    pub fn new_run(&self, original: u64) -> Option<u64> {
        self.new_runs
            .get(&original)
            .copied()
            .or((original <= self.fork_runs).then_some(original))
    }

    /// Returns the lease or member ID that the same command created in the original.
    pub fn original_id(&self, new: u64) -> Option<u64> {
        self.original_ids.get(&new).copied()
    }

    /// Returns the ID that stands for an original one, unless its command has created none this time.
    pub fn counterpart_of_id(&self, original: u64) -> Option<u64> {
        self.new_ids
            .get(&original)
            .map_or(Some(original), |(_, new)| *new)
    }

    /// Whether the command that created an original ID has created no ID at all this time.
    pub fn is_never_created(&self, original: u64) -> bool {
        let mut unpaired = self.unpaired_ids.iter();
        unpaired
            .any(|(run, ids)| !self.creators.contains(run) && ids.iter().any(|id| *id == original))
    }

    /// Returns what has become of an ID that a command created between the fork and the original input
    /// `input`. The inner value is `None` if that command has created none this time.
    pub(super) fn new_id(&self, original: u64, input: usize) -> Option<Option<u64>> {
        let (created, new) = self.new_ids.get(&original)?;
        (*created <= input).then_some(*new)
    }

    pub(super) fn add_input(&mut self, original: Option<usize>) {
        if let Some(original) = original {
            self.new_inputs
                .insert(original, self.fork.inputs + self.original_inputs.len());
        }
        self.original_inputs.push_back(original);
    }

    /// Takes pairs of an original and a new run ID.
    pub(super) fn add_runs(&mut self, pairs: impl Iterator<Item = (u64, u64)>) {
        for (original, new) in pairs {
            self.original_runs.insert(new, original);
            self.new_runs.insert(original, new);
        }
    }

    /// Pairs the commands of an edited input, of which the last `tail` are unchanged.
    pub(super) fn add_edited_runs(&mut self, original: &[u64], new: &[u64], tail: usize) {
        let tail = tail.min(original.len()).min(new.len());
        let ((original, original_tail), (new, new_tail)) = (
            original.split_at(original.len() - tail),
            new.split_at(new.len() - tail),
        );
        let pairs = original
            .iter()
            .zip(new)
            .chain(original_tail.iter().zip(new_tail));
        self.add_runs(pairs.map(|(original, new)| (*original, *new)));
    }

    /// Pairs the IDs that commands have created since the previous call, in the order of their creation.
    pub(super) fn add_created_ids(&mut self, session: &Session) {
        let all = &session.branches[session.current_branch]
            .chronicle
            .created_ids;
        while let Some(created) = all.get(self.paired_ids) {
            self.paired_ids += 1;
            let Some(run) = self.original_run(created.run) else {
                continue;
            };
            self.creators.insert(run);
            let unpaired = self.unpaired_ids.get_mut(&run);
            if let Some(original) = unpaired.and_then(List::pop_front)
                && let Some((_, new)) = self.new_ids.get_mut(&original)
            {
                *new = Some(created.id);
                self.original_ids.insert(created.id, original);
            }
        }
    }

    /// Returns text of the new branch with the original's lease and member IDs.
    pub fn with_original_ids(&self, text: &str) -> String {
        super::ids::replace_ids(text, &mut |id| self.original_id(id))
    }
}
