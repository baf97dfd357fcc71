//! Removes the end of the current branch, and puts it back.
//!
//! Unlike a fork, an undo leaves no branch behind, so no script or link contains the undone inputs.

use std::sync::Arc;

use super::{Branch, MAIN_BRANCH, Position, ReplayTarget};
use crate::{Input, Refusal, Session, scene::Scene};

/// The session as it was before an undo.
#[derive(Clone, Debug)]
pub(crate) struct Undone {
    scene: Scene,
    branches: Vec<Branch>,
    /// The number of inputs that the undo kept.
    kept_inputs: usize,
}

impl Session {
    /// Makes `at` the end of the current branch. The playhead must be in the present. Files
    /// that the user has saved or added since then are kept, because they may be the only copy.
    pub(crate) fn undo_to(&mut self, at: Position) {
        let undone = self.undone_with_present(at.inputs);
        let branch = &self.branches[self.current_branch];
        let files: Vec<Input> = (at.inputs..)
            .map_while(|index| Some(&branch.input_at(index)?.input))
            .filter(|input| matches!(input, Input::File { .. } | Input::Borrow(_)))
            .cloned()
            .collect();
        self.truncate_to(at);
        for file in files {
            // A file is rejected only if it depended on an undone command, and then goes with it.
            drop(self.apply_input(file));
        }
        self.undone = undone;
        // Each branch that forked after `at` now has its own copy of the undone inputs.
        if self.check_branches(&self.branches) == Err(Refusal::TooManyInputs) {
            self.redo();
        }
    }

    pub(crate) fn undo_last_caption(&mut self) {
        let (undone, mut captions) = (
            self.undone_with_present(self.scene.inputs),
            self.captions().to_vec(),
        );
        captions.pop();
        self.replace_captions(captions);
        self.undone = undone;
    }

    /// Takes the states that a redo restores, and adds the present one.
    fn undone_with_present(&mut self, kept_inputs: usize) -> Vec<Arc<Undone>> {
        let mut undone = std::mem::take(&mut self.undone);
        undone.push(Arc::new(Undone {
            scene: self.scene.clone(),
            branches: self.branches.clone(),
            kept_inputs,
        }));
        undone
    }

    /// Returns a copy that has only the current branch, up to `at`.
    #[must_use]
    pub fn ending_at(&self, at: Position) -> Self {
        let mut copy = self.without_other_branches();
        copy.truncate_to(at);
        copy
    }

    /// Makes `at` the end of the current branch, and keeps nothing that came later.
    pub(super) fn truncate_to(&mut self, at: Position) {
        self.seek_to_target(ReplayTarget::At(at));
        let (current, end) = (self.current_branch, self.position());
        let old = &self.branches[current];
        self.branches[current] = Branch {
            parent: old.parent,
            comparison: old.comparison.clone(),
            ..old.fork(current, old.name.clone(), &self.scene)
        };
        // Every branch holds its whole history, so a fork point can move back.
        for (index, branch) in self.branches.iter_mut().enumerate() {
            if let Some(fork) = &mut branch.parent
                && (index == current || fork.branch == current)
            {
                fork.at = fork.at.min(end);
            }
        }
        self.navigation_count += 1;
    }

    /// Returns to the state before the latest undo. Returns `false` if there is nothing to redo.
    pub(crate) fn redo(&mut self) -> bool {
        let Some(undone) = self.undone.pop().map(Arc::unwrap_or_clone) else {
            return false;
        };
        (self.scene, self.branches) = (undone.scene, undone.branches);
        self.navigation_count += 1;
        true
    }

    /// Returns the inputs that [`Self::redo`] would put back, oldest first.
    pub(crate) fn undone_inputs(&self) -> impl Iterator<Item = &Input> {
        self.undone.last().into_iter().flat_map(|undone| {
            let branch = &undone.branches[self.current_branch];
            (undone.kept_inputs..).map_while(|index| Some(&branch.input_at(index)?.input))
        })
    }

    /// Returns a copy that has only the current branch, with the playhead where it is.
    #[must_use]
    pub fn without_other_branches(&self) -> Self {
        let mut branch = self.branches[self.current_branch].clone();
        branch.comparison = None;
        if branch.parent.take().is_some() {
            MAIN_BRANCH.clone_into(&mut branch.name);
        }
        Self {
            scene: self.scene.clone(),
            branches: vec![branch],
            current_branch: 0,
            navigation_count: self.navigation_count,
            reports: self.reports.clone(),
            undone: Vec::new(),
            runs_past_limits: self.runs_past_limits,
            earlier_release: None,
            ended_recording: (self.ended_recording.as_ref())
                .map(|record| Arc::clone(record.current_branch.as_ref().unwrap_or(record))),
        }
    }
}
