//! Keeps what the viewer of a demonstration has tried, when the live session goes to another step.

use super::{
    super::{BRANCHES_MAX, Branch, Fork, MAIN_BRANCH, Position},
    Demonstration,
};
use crate::{Input, JournalEntry, Refusal, Session};

/// Returns the number of inputs with which two branches begin alike.
fn count_shared_inputs(
    [first, second]: [&Branch; 2],
    is_same: fn(&Input, &Input) -> bool,
) -> usize {
    let mut count = first.discarded_inputs.max(second.discarded_inputs);
    while let (Some(own), Some(other)) = (first.input_at(count), second.input_at(count))
        && own.stamp == other.stamp
        && is_same(&own.input, &other.input)
    {
        count += 1;
    }
    count
}

/// Whether an input is the recorded one, or the part of a paste that a step has played.
fn is_played(input: &Input, recorded: &Input) -> bool {
    match (input, recorded) {
        (Input::Submit { line, .. }, Input::Submit { line: whole, .. }) => {
            let rest = whole.strip_prefix(line);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['\n', '\r']))
                && input.target_shell() == recorded.target_shell()
        }
        _ => input == recorded,
    }
}

/// Returns the last position that two branches have in common. `ends` are their last positions.
fn parting(branches: [&Branch; 2], ends: [Position; 2]) -> Position {
    let inputs = count_shared_inputs(branches, Input::eq);
    let before = |entry: &JournalEntry| Position {
        stamp: entry.stamp,
        inputs,
    };
    let [first, second] =
        [0, 1].map(|side| branches[side].input_at(inputs).map_or(ends[side], before));
    first.min(second)
}

impl Demonstration {
    fn has_own_inputs(&self, branch: &Branch) -> bool {
        let shared = count_shared_inputs([branch, &self.recorded.branches[0]], is_played);
        let mut own = (shared..).map_while(|index| branch.input_at(index));
        own.any(|entry| entry.input.is_undo_step() || matches!(entry.input, Input::File { .. }))
    }

    /// Whether the live session's current branch has commands of the viewer's.
    pub fn is_on_detour(&self, live: &Session) -> bool {
        self.has_own_inputs(&live.branches[live.current_branch])
    }

    /// Makes `shown` the live session, and adds the branches that have the viewer's commands. The one that was
    /// current comes last.
    pub(super) fn replace(&self, live: &mut Session, mut shown: Session) -> Result<(), Refusal> {
        let mut kept = live.branches.clone();
        let mut current = kept.remove(live.current_branch);
        current.tip.get_or_insert_with(|| live.scene.clone());
        kept.push(current);
        for mut branch in kept
            .into_iter()
            .filter(|branch| self.has_own_inputs(branch))
        {
            let end = branch
                .tip
                .as_ref()
                .map(crate::Scene::position)
                .unwrap_or_default();
            let at = parting([&shown.branches[0], &branch], [shown.position(), end]);
            branch.parent = Some(Fork { branch: 0, at });
            if branch.name == MAIN_BRANCH {
                branch.name = live.next_free_branch_name();
            }
            shown.branches.push(branch);
        }
        if shown.branches.len() > BRANCHES_MAX {
            return Err(Refusal::TooManyBranches(BRANCHES_MAX));
        }
        shown.check_branches(&shown.branches)?;
        shown.navigation_count = live.navigation_count + 1;
        shown.reports = std::mem::take(&mut live.reports);
        *live = shown;
        Ok(())
    }
}
