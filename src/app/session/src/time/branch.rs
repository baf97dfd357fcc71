//! One branch of a session's history: its inputs, keyframes and timeline events. Forking never
//! truncates a branch.

use std::sync::Arc;

use super::{Caption, Chronicle, Position, keyframes::Keyframes};
use crate::{JournalEntry, scene::Scene};
use units::{List, Micros};

/// The maximum number of inputs in a session, across all its branches.
pub(crate) const INPUTS_MAX: usize = 200_000;

/// The maximum number of commits in a branch, which bounds its memory.
pub(crate) const COMMITS_MAX: usize = 500_000;

/// The point at which a branch forked from its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Fork {
    /// The index of the parent branch.
    pub(crate) branch: usize,
    /// The position in the parent branch at which the fork happened.
    pub(crate) at: Position,
}

/// One branch of a session's history. It starts at time 0, so it includes the history that it
/// shares with its parent.
#[derive(Clone, Debug)]
pub(crate) struct Branch {
    pub(crate) name: String,
    pub(crate) parent: Option<Fork>,
    /// The branch's inputs, oldest first, except for those that have been discarded.
    pub(crate) entries: List<JournalEntry>,
    pub(crate) discarded_inputs: usize,
    /// Ordered by position.
    pub(crate) captions: Arc<[Caption]>,
    /// The heading of the comparison that the user has kept as this branch.
    pub(crate) comparison: Option<Arc<str>>,
    pub(super) keyframes: Keyframes,
    /// Whether keyframes are stored rarely, which saves memory and makes seeks slower.
    pub(super) has_sparse_keyframes: bool,
    pub(crate) chronicle: Chronicle,
    /// The state at the end of the branch. `None` while the playhead is at that end, because the
    /// session then holds the state itself.
    pub(crate) tip: Option<Scene>,
}

impl Branch {
    pub(crate) fn new(name: &str, first: &Scene) -> Self {
        Self {
            name: name.to_owned(),
            parent: None,
            entries: List::new(),
            discarded_inputs: 0,
            captions: Arc::default(),
            comparison: None,
            keyframes: Keyframes::new(first),
            has_sparse_keyframes: false,
            chronicle: Chronicle::default(),
            tip: None,
        }
    }

    /// Creates a branch that forks from this one at the position of `scene`. `parent_index` is this
    /// branch's index in the session.
    pub(super) fn fork(&self, parent_index: usize, name: String, scene: &Scene) -> Self {
        let at = scene.position();
        let captions = self.captions.partition_point(|caption| caption.at <= at);
        Self {
            name,
            parent: Some(Fork {
                branch: parent_index,
                at,
            }),
            entries: self.entries.take(at.inputs - self.discarded_inputs),
            discarded_inputs: self.discarded_inputs,
            captions: self.captions[..captions].into(),
            comparison: None,
            keyframes: self.keyframes.truncated_at(at),
            has_sparse_keyframes: self.has_sparse_keyframes,
            chronicle: self.chronicle.truncated_at(at),
            tip: None,
        }
    }

    /// Returns the input with this index, counted from the start of the session. Returns `None` if
    /// it has been discarded or does not exist yet.
    pub(crate) fn input_at(&self, index: usize) -> Option<&JournalEntry> {
        self.entries.get(index.checked_sub(self.discarded_inputs)?)
    }

    /// Returns the earliest time that the playhead can move back to.
    pub(crate) fn oldest_reachable_time(&self) -> Micros {
        self.keyframes.first().at.stamp.time
    }

    /// Returns the most bytes that the first `inputs` inputs take in a script.
    pub(crate) fn script_bytes_before(&self, inputs: usize) -> usize {
        let last = inputs.checked_sub(1).and_then(|index| self.input_at(index));
        last.map_or(0, |entry| entry.script_bytes)
    }

    /// Records new timeline events from the state at the end of the branch, and stores a keyframe if
    /// one is due.
    pub(crate) fn record_events_and_keyframe(&mut self, scene: &mut Scene) {
        self.chronicle.record_new_events(scene);
        if !self.has_sparse_keyframes || self.keyframes.is_sparse_keyframe_due(scene) {
            self.keyframes.store_if_due(scene);
        }
    }

    pub(crate) fn is_past_limits(&self) -> bool {
        self.entries.len() > INPUTS_MAX || self.chronicle.commits.len() > COMMITS_MAX
    }

    pub(crate) fn discard_oldest_history(&mut self) {
        let first = self.keyframes.discard_oldest_quarter();
        self.discard_inputs_and_events_before(first);
    }

    /// Makes `scene`, which is the state at the end of the branch, the start of its history.
    pub(super) fn discard_history_before(&mut self, scene: &Scene) {
        self.keyframes = Keyframes::new(scene);
        self.discard_inputs_and_events_before(scene.position());
    }

    fn discard_inputs_and_events_before(&mut self, first: Position) {
        self.entries = self.entries.skip(first.inputs - self.discarded_inputs);
        self.discarded_inputs = first.inputs;
        let discarded = self.captions.partition_point(|caption| caption.at < first);
        self.captions = self.captions[discarded..].into();
        self.chronicle.discard_before(first);
    }
}
