//! Converts a session into a script.

use std::sync::Arc;

use super::{
    BranchPosition, Fork, Playhead, RecordedHash, Script, ScriptBranch, ScriptInput, ScriptTime,
    Style, TIME_MAX,
};
use crate::{JournalEntry, Position, Session, Stamp, time};
use units::List;

/// A script, with what only its session knows about it.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub(super) script: Script,
    /// For each of [`Script::inputs`], whether it was typed at a hidden prompt.
    pub(super) is_hidden: Vec<bool>,
    /// The record of the current branch alone, if the recording has ended and has other branches.
    pub(crate) current_branch: Option<Arc<Self>>,
}

impl Session {
    /// Returns the session in the form that scripts and links are written from, with its real
    /// passwords. Once the recording has ended, this is the session's beginning. Returns `None` only
    /// if time was advanced far past [`Self::check_clock`]'s refusal.
    pub fn to_script(&self) -> Option<Script> {
        self.record().map(|record| record.script)
    }

    pub(super) fn record(&self) -> Option<Record> {
        if let Some(ended) = &self.ended_recording {
            return Some(Record::clone(ended));
        }
        let own_entries = self.branches.iter().flat_map(|branch| {
            let shared = branch.parent.map_or(0, |fork| fork.at.inputs);
            branch.entries.iter().skip(shared)
        });
        Some(Record {
            script: self.script_of_all_branches()?,
            is_hidden: own_entries.map(|entry| entry.is_hidden).collect(),
            current_branch: None,
        })
    }

    fn script_of_all_branches(&self) -> Option<Script> {
        let branches = self.branches.iter().map(|branch| {
            let saved = self.to_script_branch(branch, branch.parent)?;
            Some(ScriptBranch {
                result_checksums: branch.result_checksums(),
                typed_ids: branch.typed_ids(saved.inputs.iter().map(|saved| &saved.input)),
                ..saved
            })
        });
        let branches: Vec<ScriptBranch> = branches.collect::<Option<_>>()?;
        if branches.iter().any(|branch| branch.end.time > TIME_MAX) {
            return None;
        }
        let branch = self.current_branch;
        let entries = &self.branches[branch].entries;
        let at = self
            .is_in_past()
            .then(|| to_branch_position(entries, self.position()));
        Some(Script {
            playhead: (at.is_some() || branch + 1 < branches.len())
                .then_some(Playhead { branch, at }),
            hash: Some(RecordedHash {
                state: self.hash(),
                release: crate::provenance::RELEASE.to_owned(),
            }),
            ..self.script_with_branches(branches)
        })
    }

    /// Returns [`Self::to_script`] as text for people to read.
    pub fn script(&self) -> String {
        let text = self
            .to_script()
            .map(|script| script.to_text(Style::Readable));
        text.unwrap_or_default()
    }

    /// Returns the whole current branch as a single-branch script, or `None` if its earliest inputs
    /// have been discarded.
    pub fn branch_script(&self) -> Option<String> {
        let branch = ScriptBranch {
            name: time::MAIN_BRANCH.to_owned(),
            ..self.to_script_branch(&self.branches[self.current_branch], None)?
        };
        Some(
            self.script_with_branches(vec![branch])
                .to_text(Style::Short),
        )
    }

    fn script_with_branches(&self, branches: Vec<ScriptBranch>) -> Script {
        Script {
            config: self.world().config().clone(),
            branches,
            playhead: None,
            selection: String::new(),
            hash: None,
        }
    }

    /// Converts the part of a branch that follows `parent`. Returns `None` if inputs have been discarded.
    fn to_script_branch(
        &self,
        branch: &time::Branch,
        parent: Option<time::Fork>,
    ) -> Option<ScriptBranch> {
        if branch.discarded_inputs > 0 {
            return None;
        }
        let start = parent.map(|parent| parent.at).unwrap_or_default();
        let mut encoder = ScriptTimeEncoder(start.stamp);
        let inputs = branch
            .entries
            .iter()
            .skip(start.inputs)
            .map(|entry| ScriptInput {
                place: encoder.encode(entry.stamp, entry.settled),
                input: entry.input.clone(),
            });
        let inputs = inputs.collect();
        let tip = branch.tip.as_ref().unwrap_or(&self.scene);
        Some(ScriptBranch {
            name: branch.name.clone(),
            fork: parent.map(|parent| Fork {
                branch: parent.branch,
                at: to_branch_position(&branch.entries, parent.at),
            }),
            inputs,
            end: encoder.encode(tip.stamp(), tip.has_no_due_events()),
            result_checksums: String::new(),
            typed_ids: Vec::new(),
            captions: (branch.captions.iter())
                .map(|caption| {
                    (
                        to_branch_position(&branch.entries, caption.at),
                        caption.text.clone(),
                    )
                })
                .collect(),
            comparison: branch.comparison.clone().filter(|_| parent.is_some()),
        })
    }
}

/// Returns the time and event count at the last of the first `inputs` inputs, or zero if `inputs`
/// is 0.
pub(super) fn last_input_stamp(entries: &List<JournalEntry>, inputs: usize) -> Stamp {
    let last = inputs.checked_sub(1).and_then(|left| entries.get(left));
    last.map_or_else(Stamp::default, |entry| entry.stamp)
}

fn to_branch_position(entries: &List<JournalEntry>, at: Position) -> BranchPosition {
    let last = last_input_stamp(entries, at.inputs);
    BranchPosition {
        inputs: at.inputs,
        place: ScriptTime {
            time: at.stamp.time,
            events: Some(at.stamp.events.saturating_sub(last.events)),
        },
    }
}

/// Converts consecutive stamps into script times, adding an event count only if the time alone is
/// ambiguous. Holds the previous stamp.
struct ScriptTimeEncoder(Stamp);

impl ScriptTimeEncoder {
    fn encode(&mut self, stamp: Stamp, settled: bool) -> ScriptTime {
        let last = std::mem::replace(&mut self.0, stamp);
        let time_suffices = if stamp.time == last.time {
            stamp.events == last.events
        } else {
            settled
        };
        let events = (!time_suffices).then(|| stamp.events.saturating_sub(last.events));
        let time = stamp.time;
        ScriptTime { time, events }
    }
}
