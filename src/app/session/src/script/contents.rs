//! A script in memory: what the parser returns and the writer takes.

use std::sync::Arc;

use bytes::Bytes;

use super::{BranchPosition, Fork, Playhead, RecordedHash, ScriptError, ScriptTime, read};
use crate::{Borrowed, Input, time};
use sim::Config;
use units::Micros;

/// A recorded session, with everything that is needed to replay it.
#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    pub config: Config,
    /// Each branch except the first forks from an earlier one.
    pub branches: Vec<ScriptBranch>,
    /// The position of the playhead. `None` means the end of the last branch.
    pub playhead: Option<Playhead>,
    /// Text that only the web app interprets, and that earlier releases wrote: a question for the user who opens
    /// a link, or UI state.
    pub selection: String,
    /// The state hash at the playhead, if the script contains one.
    pub hash: Option<RecordedHash>,
}

/// One branch of a script: a sequence of inputs and an end time.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptBranch {
    pub name: String,
    /// The point at which this branch forks from its parent. `None` for the first branch.
    pub fork: Option<Fork>,
    /// The inputs after the fork.
    pub inputs: Vec<ScriptInput>,
    /// The time at which the branch ends.
    pub end: ScriptTime,
    /// A checksum for each command that started after the fork, or nothing.
    pub result_checksums: String,
    pub typed_ids: Vec<super::TypedId>,
    /// All of the branch's captions, including those before the fork.
    pub captions: Vec<(BranchPosition, Arc<str>)>,
    /// The heading of the comparison that was kept as this branch.
    pub comparison: Option<Arc<str>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ScriptInput {
    pub place: ScriptTime,
    pub input: Input,
}

impl Script {
    /// Creates a script with one branch.
    pub fn new(config: Config, inputs: Vec<(ScriptTime, Input)>, end: ScriptTime) -> Self {
        let inputs = inputs
            .into_iter()
            .map(|(place, input)| ScriptInput { place, input });
        Self {
            config,
            branches: vec![ScriptBranch {
                name: time::MAIN_BRANCH.to_owned(),
                fork: None,
                inputs: inputs.collect(),
                end,
                result_checksums: String::new(),
                typed_ids: Vec::new(),
                captions: Vec::new(),
                comparison: None,
            }],
            playhead: None,
            selection: String::new(),
            hash: None,
        }
    }

    /// Parses the text of a script.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed.
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        let (parsed, error) = read::parse_script(text);
        error.map_or(Ok(parsed.script), Err)
    }

    /// Returns the inputs of all branches.
    pub fn inputs(&self) -> impl DoubleEndedIterator<Item = &Input> {
        let recorded = self.branches.iter().flat_map(|branch| &branch.inputs);
        recorded.map(|recorded| &recorded.input)
    }

    pub(super) fn inputs_mut(&mut self) -> impl Iterator<Item = &mut Input> {
        let recorded = self
            .branches
            .iter_mut()
            .flat_map(|branch| &mut branch.inputs);
        recorded.map(|recorded| &mut recorded.input)
    }

    /// Returns the files that the script references by size and digest instead of containing them.
    pub fn borrowed_files(&self) -> impl Iterator<Item = &Borrowed> {
        self.inputs().filter_map(|input| match input {
            Input::Borrow(file) => Some(file),
            _ => None,
        })
    }

    /// Attaches `file` as the contents of every input that references a file with the same size and
    /// SHA-256 and has no contents yet. Returns whether there was such an input.
    pub fn supply_file(&mut self, file: &Bytes) -> bool {
        let mut is_accepted = false;
        for input in self.inputs_mut() {
            if let Input::Borrow(borrowed @ Borrowed { content: None, .. }) = input {
                is_accepted |= borrowed.attach_content(file).is_ok();
            }
        }
        is_accepted
    }

    /// Returns the script with the contents of referenced files embedded in it. References whose
    /// contents the user has not supplied are left as they are.
    #[must_use]
    pub fn with_files_inlined(mut self) -> Self {
        for input in self.inputs_mut() {
            if let Input::Borrow(Borrowed {
                path,
                content: Some(bytes),
                ..
            }) = input
            {
                let (path, bytes) = (path.clone(), bytes.clone());
                *input = Input::File { path, bytes };
            }
        }
        self
    }

    /// Returns the number of commands and injected faults on all branches.
    pub fn command_count(&self) -> usize {
        self.inputs().filter(|input| input.is_command()).count()
    }

    /// Returns the virtual time at the playhead.
    pub fn playhead_time(&self) -> Micros {
        let last = self.branches.len().saturating_sub(1);
        let branch = self.playhead.map_or(last, |playhead| playhead.branch);
        let end = self
            .branches
            .get(branch)
            .map_or(Micros::ZERO, |branch| branch.end.time);
        let position = self.playhead.and_then(|playhead| playhead.at);
        position.map_or(end, |position| position.place.time)
    }
}
