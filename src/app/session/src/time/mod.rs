//! Time travel: seeking to any moment of a session, forking branches from the past, and recording
//! the events that the timeline shows.
//!
//! A branch is defined by its inputs. States between keyframes are reconstructed by replay. The
//! invariants are:
//!
//! 1. The state at a position has the same hash, no matter how the position was reached.
//! 2. Viewing the past never changes history. Acting in the past requires a new branch.
//! 3. Seeking and forking never truncate a branch. Only an undo does.

mod branch;
mod captions;
mod chronicle;
mod comparisons;
mod demonstration;
mod facts;
mod keyframes;
mod other_release;
mod position;
mod rebase;
mod replay;
mod travel;
mod undo;

pub(super) use branch::{Branch, COMMITS_MAX, Fork, INPUTS_MAX};
pub(super) use captions::CAPTIONS_MAX;
pub use captions::{CAPTION_CHARS_MAX, Caption};
pub(super) use chronicle::{Chronicle, CommandStart, CommitRecord, LeaseEvent, partition_point};
pub use comparisons::{KeptComparison, Timeline};
pub use demonstration::{Demonstration, StepText, Transition};
pub use facts::FactReplay;
pub use position::Position;
pub use rebase::{Pairing, Rebase, RebaseError, SkipReason, SkippedInput, find_generated_ids};
pub(crate) use rebase::{ids_in_inputs, replace_ids_in_input};
pub(super) use replay::{BranchReplay, Replay, ReplayTarget, Stop};
pub(super) use undo::Undone;

use crate::{Refusal, Session, Stamp, scene::Scene, script::check_size, view::Landmark};

use units::Micros;

/// The maximum number of branches in a session.
pub(super) const BRANCHES_MAX: usize = 256;

/// The name of a session's first branch.
pub(super) const MAIN_BRANCH: &str = "main";

/// Where to move the playhead, which marks the moment in the session's history that is being shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seek {
    /// Moves to a virtual time, after all events due by then. A time beyond the end of the branch
    /// selects the end.
    To(Micros),
    /// Moves to an exact position.
    At(Position),
    /// Moves to the previous input or visible event. Idle ticks are skipped.
    Back,
    /// Moves to the next input or visible event. Idle ticks are skipped.
    Forward,
    /// Moves to the nearest landmark (such as a commit or an election) in one direction.
    Landmark {
        /// The kind of landmark to look for.
        which: Landmark,
        /// Whether to search after the playhead instead of before it.
        forward: bool,
    },
    /// Moves to the state before the previous visible change, or to the state after the next one.
    /// Messages in flight do not count as changes.
    Change {
        /// Whether to move past the next change instead of back before the previous one.
        forward: bool,
    },
    /// Moves to the end of the current branch.
    Now,
}

/// A move of the playhead or a change to the branches. Unlike an [`crate::Input`], it is not recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Navigation {
    Seek(Seek),
    /// Creates a branch at the playhead and switches to it. `None` generates a name from the next
    /// unused letter.
    Fork {
        name: Option<String>,
    },
    /// Switches to the end of another branch.
    Switch {
        name: String,
    },
    RenameBranch {
        from: String,
        to: String,
    },
    DeleteBranch {
        name: String,
    },
}

impl Session {
    /// Returns whether the playhead is before the end of the current branch.
    pub fn is_in_past(&self) -> bool {
        self.branches[self.current_branch].tip.is_some()
    }

    /// Stores fewer copies of past states from now on. The history then uses less memory, and a
    /// seek has to replay more events. The states and their hashes are the same.
    pub fn prefer_memory_over_seek_speed(&mut self) {
        for branch in &mut self.branches {
            branch.has_sparse_keyframes = true;
        }
    }

    /// Frees the current branch's history and the members' compacted revisions. The session can then
    /// no longer rewind to before this moment, and its recording ends. Does nothing while the playhead
    /// is in the past.
    pub fn discard_history(&mut self) {
        if !self.is_in_past() {
            self.end_recording();
            self.undone.clear();
            self.scene.world.free_compacted_history();
            self.branches[self.current_branch].discard_history_before(&self.scene);
        }
    }

    /// Returns the session state at the end of the current branch.
    pub(super) fn scene_at_branch_end(&self) -> &Scene {
        self.branches[self.current_branch]
            .tip
            .as_ref()
            .unwrap_or(&self.scene)
    }

    /// Returns the virtual time at the end of the current branch.
    pub fn end_time(&self) -> Micros {
        self.scene_at_branch_end().world.now()
    }

    /// Returns the position of the playhead.
    pub fn position(&self) -> Position {
        self.scene.position()
    }

    /// Returns the name of the current branch.
    pub fn branch_name(&self) -> &str {
        &self.branches[self.current_branch].name
    }

    pub const fn is_on_first_branch(&self) -> bool {
        self.current_branch == 0
    }

    /// Returns the names of all branches, in creation order.
    pub fn branch_names(&self) -> impl ExactSizeIterator<Item = &str> {
        self.branches.iter().map(|branch| branch.name.as_str())
    }

    /// Returns the output of `sim branch`, which has one line per branch.
    pub fn format_branches(&self) -> String {
        let mut text = String::new();
        for (index, branch) in self.branches.iter().enumerate() {
            let mark = if index == self.current_branch {
                '*'
            } else {
                ' '
            };
            let end = branch.tip.as_ref().unwrap_or(&self.scene).world.now();
            text.push_str(&format!("{mark} {}", branch.name));
            if let Some(fork) = branch.parent {
                let parent = &self.branches[fork.branch].name;
                text.push_str(&format!(
                    ", forked from {} at {}",
                    parent,
                    format_seconds(fork.at.stamp.time)
                ));
            }
            text.push_str(&format!(", ends at {}\n", format_seconds(end)));
        }
        text
    }

    /// Moves the playhead, or forks, switches, renames or deletes a branch.
    ///
    /// # Errors
    /// Fails if there is no such moment or branch, or if the name or the number of branches is invalid.
    pub fn navigate(&mut self, navigation: Navigation) -> Result<(), Refusal> {
        match navigation {
            Navigation::Seek(seek) => return self.seek(seek),
            Navigation::Fork { name } => self.fork_branch(name.as_deref())?,
            Navigation::Switch { name } => self.switch_branch(&name)?,
            Navigation::RenameBranch { from, to } => self.rename_branch(&from, &to)?,
            Navigation::DeleteBranch { name } => self.delete_branch(&name)?,
        }
        self.undone.clear();
        self.finish_navigation();
        Ok(())
    }

    fn finish_navigation(&mut self) {
        self.navigation_count += 1;
        self.store_finished_reports();
    }

    fn fork_branch(&mut self, name: Option<&str>) -> Result<(), Refusal> {
        if self.branches.len() >= BRANCHES_MAX {
            return Err(Refusal::TooManyBranches(BRANCHES_MAX));
        }
        let name = match name {
            Some(name) => self.validate_new_branch_name(name)?,
            None => self.next_free_branch_name(),
        };
        let old = &mut self.branches[self.current_branch];
        let new = old.fork(self.current_branch, name, &self.scene);
        old.tip.get_or_insert_with(|| self.scene.clone());
        self.branches.push(new);
        self.current_branch = self.branches.len() - 1;
        Ok(())
    }

    /// Every branch holds its whole history, so the children can fork from their grandparent instead.
    fn delete_branch(&mut self, name: &str) -> Result<(), Refusal> {
        let index = self.branch_index(name)?;
        if index == 0 || index == self.current_branch {
            return Err(Refusal::BranchInUse(name.trim().to_owned()));
        }
        let mut branches = self.branches.clone();
        let grandparent = branches.remove(index).parent;
        for fork in branches
            .iter_mut()
            .filter_map(|branch| branch.parent.as_mut())
        {
            match grandparent.filter(|_| fork.branch == index) {
                Some(grandparent) => {
                    (fork.branch, fork.at) = (grandparent.branch, fork.at.min(grandparent.at));
                }
                None => fork.branch -= usize::from(fork.branch > index),
            }
        }
        self.check_branches(&branches)?;
        self.branches = branches;
        self.current_branch -= usize::from(self.current_branch > index);
        Ok(())
    }

    /// Checks that the session could still be saved with these branches instead of its own.
    fn check_branches(&self, branches: &[Branch]) -> Result<(), Refusal> {
        match self.has_recording_ended() {
            true => Ok(()),
            false => check_size(branches, None),
        }
    }

    /// Discards everything after the playhead if there is only one branch. Returns `false` and does
    /// nothing if there are other branches, because they may fork from the discarded part.
    pub(crate) fn discard_future_if_single_branch(&mut self) -> bool {
        let is_alone = self.branches.len() == 1;
        if is_alone {
            self.discard_future_and_other_branches();
        }
        is_alone
    }

    /// Drops everything after the playhead, and all other branches.
    pub(crate) fn discard_future_and_other_branches(&mut self) {
        let old = &self.branches[self.current_branch];
        let mut branch = old.fork(0, old.name.clone(), &self.scene);
        branch.parent = None;
        (self.branches, self.current_branch) = (vec![branch], 0);
        self.undone.clear();
        self.navigation_count += 1;
    }

    /// Returns the first unused name in the sequence `fork A` to `fork Z`, `fork 27`, `fork 28` and
    /// so on.
    fn next_free_branch_name(&self) -> String {
        let letters = ('A'..='Z').map(|letter| format!("fork {letter}"));
        let mut names = letters.chain((27..).map(|number| format!("fork {number}")));
        names
            .find(|name| self.branch_index(name).is_err())
            .expect("only finitely many branch names are taken")
    }

    fn validate_new_branch_name(&self, name: &str) -> Result<String, Refusal> {
        let name = name.trim();
        if name.is_empty() {
            return Err(Refusal::EmptyName);
        }
        match self.branch_index(name) {
            Ok(_) => Err(Refusal::BranchExists(name.to_owned())),
            Err(_) => Ok(name.to_owned()),
        }
    }

    fn branch_index(&self, name: &str) -> Result<usize, Refusal> {
        let found = self
            .branches
            .iter()
            .position(|branch| branch.name == name.trim());
        found.ok_or_else(|| Refusal::NoSuchBranch(name.trim().to_owned()))
    }

    fn switch_branch(&mut self, name: &str) -> Result<(), Refusal> {
        let index = self.branch_index(name)?;
        if index == self.current_branch {
            self.seek_to_end();
            return Ok(());
        }
        let tip = self.branches[index].tip.take();
        let tip = tip.expect("every branch except the current one stores its tip");
        let shown = std::mem::replace(&mut self.scene, tip);
        self.branches[self.current_branch].tip.get_or_insert(shown);
        self.current_branch = index;
        Ok(())
    }

    fn rename_branch(&mut self, from: &str, to: &str) -> Result<(), Refusal> {
        let index = self.branch_index(from)?;
        if from.trim() != to.trim() {
            self.branches[index].name = self.validate_new_branch_name(to)?;
        }
        Ok(())
    }

    /// Returns an error if the playhead is in the past, where inputs are not allowed.
    pub(super) fn reject_if_in_past(&self) -> Result<(), Refusal> {
        if self.is_in_past() {
            return Err(Refusal::Past(self.end_time().since(self.now())));
        }
        Ok(())
    }
}

/// Formats a time in seconds without trailing zeros, such as `15.6995 s`.
pub(super) fn format_seconds(time: Micros) -> String {
    let text = format!("{}.{:06}", time.as_secs(), time.0 % 1_000_000);
    let text = text.trim_end_matches('0');
    format!("{} s", text.strip_suffix('.').unwrap_or(text))
}

impl Scene {
    /// Returns the position of this state within its branch.
    pub(super) fn position(&self) -> Position {
        Position {
            stamp: Stamp {
                time: self.world.now(),
                events: self.world.event_count(),
            },
            inputs: self.inputs,
        }
    }
}
