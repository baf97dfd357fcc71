//! The branches that the user has kept from *What if…*.

use super::{Fork, Position};
use crate::Session;

/// A branch of [`Session::with_only_comparisons`].
#[derive(Clone, Debug)]
pub struct Timeline {
    /// It has only this branch, and its playhead is at the end.
    pub session: Session,
    pub comparison: Option<KeptComparison>,
}

#[derive(Clone, Debug)]
pub struct KeptComparison {
    /// What was changed.
    pub name: String,
    /// The comparison's heading, in the language in which it was kept.
    pub result: String,
    pub forked_at: Position,
}

impl Session {
    /// Records that the current branch is a kept comparison, whose heading was `result`.
    pub fn mark_as_comparison(&mut self, result: &str) {
        self.branches[self.current_branch].comparison = Some(result.into());
    }

    /// Returns a copy with the branch that the current one was compared with, or else the current one, followed by
    /// the comparisons that were made from it. Branches that the user only rewound are left out.
    #[must_use]
    pub fn with_only_comparisons(&self) -> Self {
        let original_of = |index: usize| {
            let branch = &self.branches[index];
            branch.parent.filter(|_| branch.comparison.is_some())
        };
        let ancestors = std::iter::successors(Some(self.current_branch), |index| {
            Some(original_of(*index)?.branch)
        });
        let root = ancestors.last().unwrap_or(self.current_branch);
        let (mut copy, mut indexes) = (self.at_end_of_branch(root), vec![root]);
        for (index, branch) in self.branches.iter().enumerate().skip(root + 1) {
            if let Some(fork) = original_of(index)
                && let Some(parent) = indexes.iter().position(|other| *other == fork.branch)
            {
                let mut branch = branch.clone();
                branch.tip.get_or_insert_with(|| self.scene.clone());
                branch.parent = Some(Fork {
                    branch: parent,
                    ..fork
                });
                copy.branches.push(branch);
                indexes.push(index);
            }
        }
        copy
    }

    /// Returns each branch as a session of its own.
    pub fn timelines(&self) -> impl Iterator<Item = Timeline> {
        self.branches.iter().enumerate().map(|(index, branch)| {
            let comparison = branch.parent.zip(branch.comparison.as_deref());
            Timeline {
                session: self.at_end_of_branch(index),
                comparison: comparison.map(|(fork, result)| KeptComparison {
                    name: branch.name.clone(),
                    result: result.to_owned(),
                    forked_at: fork.at,
                }),
            }
        })
    }

    fn at_end_of_branch(&self, index: usize) -> Self {
        let mut copy = self.clone();
        // The branch exists, so this cannot fail.
        drop(copy.switch_branch(&self.branches[index].name));
        copy.without_other_branches()
    }
}
