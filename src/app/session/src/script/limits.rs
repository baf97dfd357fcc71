//! Keeps a session within what a script can hold, so that it can always be saved and opened again.
//!
//! A session refuses the input that would cross a limit. One that real clients or a command line
//! depend on must keep running instead. Its recording then ends, and its script is the beginning.

use std::sync::Arc;

use super::{INPUTS_MAX, MAX_FILE_BYTES, Record, TIME_MAX, token::max_quoted_len};
use crate::{
    Command, ExternalAction, Input, Refusal, Session,
    time::{Branch, COMMITS_MAX},
};
use units::Micros;

/// The most bytes that the inputs may take. The rest is for the other lines and the app's own state.
const INPUT_BYTES_MAX: usize = MAX_FILE_BYTES - (8 << 20);

/// The most bytes of a line besides its texts: the time, the keyword and any numbers.
const LINE_OVERHEAD: usize = 100;

/// The clock stops this long before [`TIME_MAX`], because it is only checked between steps.
const TIME_MARGIN: Micros = Micros::from_secs(86_400);

/// Returns an upper bound for the bytes that an input takes in a script.
pub(crate) fn max_written_len(input: &Input) -> usize {
    let len = |text: &str| max_quoted_len(text.as_bytes());
    let texts = match input {
        Input::Submit { line: text, .. }
        | Input::Stdin { text, .. }
        | Input::Endpoint { endpoint: text, .. }
        | Input::OpenShell { name: text }
        | Input::OpenGoShell { name: text }
        | Input::CloseShell { name: text } => len(text),
        Input::CopyShell { name, original } => len(name) + len(original),
        Input::File { path, bytes } => len(path) + max_quoted_len(bytes),
        Input::Borrow(file) => len(&file.path) + LINE_OVERHEAD,
        Input::Run { command, .. } => {
            let Command {
                text,
                words,
                environment,
                stdin,
            } = command;
            let words = words.iter().chain(stdin).map(|word| max_quoted_len(word));
            let variables = environment.iter();
            let variables = variables.map(|(name, value)| len(name) + len(value));
            len(text) + words.chain(variables).sum::<usize>()
        }
        Input::External { action, .. } => match action {
            ExternalAction::Call(call) => {
                let texts = [&call.endpoint, &call.method, &call.program, &call.token];
                let texts: usize = texts.into_iter().map(|text| len(text)).sum();
                texts + call.message.as_deref().map_or(0, max_quoted_len)
            }
            ExternalAction::Message(message) => max_quoted_len(message),
            ExternalAction::Identify { endpoint, program } => len(endpoint) + len(program),
            ExternalAction::End
            | ExternalAction::Gone
            | ExternalAction::Timeout
            | ExternalAction::Block
            | ExternalAction::Resume => 0,
        },
        Input::Interrupt { .. }
        | Input::Signal { .. }
        | Input::EndOfInput { .. }
        | Input::Fault(_)
        | Input::CrashLeader { .. }
        | Input::Reseed(_) => 0,
    };
    LINE_OVERHEAD + input.target_shell().map_or(0, len) + texts
}

/// Checks that a script could hold these branches, and also `added`.
pub(crate) fn check_size(branches: &[Branch], added: Option<&Input>) -> Result<(), Refusal> {
    let (mut inputs, mut bytes) = added.map_or((0, 0), |input| (1, max_written_len(input)));
    for branch in branches {
        let shared = branch.parent.map_or(0, |fork| fork.at.inputs);
        let all = branch.discarded_inputs + branch.entries.len();
        inputs += all - shared;
        bytes += branch.script_bytes_before(all) - branch.script_bytes_before(shared);
    }
    if inputs > INPUTS_MAX {
        return Err(Refusal::TooManyInputs);
    }
    if bytes > INPUT_BYTES_MAX {
        return Err(Refusal::ScriptTooLarge);
    }
    Ok(())
}

impl Session {
    /// Makes a limit end the recording, instead of refusing inputs. Old history is discarded from
    /// then on.
    pub const fn keep_running_past_limits(&mut self) {
        self.runs_past_limits = true;
    }

    /// Returns whether the recording has ended, so that the script has only the session's beginning.
    pub const fn has_recording_ended(&self) -> bool {
        self.ended_recording.is_some()
    }

    /// Checks that the clock may run. [`Self::advance`] does not, so that a replay or a look ahead
    /// always ends. Whatever runs the user's clock must call this between its steps.
    ///
    /// # Errors
    /// Fails if the playhead is at the end of a branch that has reached a limit.
    pub fn check_clock(&self) -> Result<(), Refusal> {
        let commits = self.branches[self.current_branch].chronicle.commits.len();
        if self.runs_past_limits || self.is_in_past() {
            Ok(())
        } else if commits >= COMMITS_MAX {
            Err(Refusal::TooManyCommits)
        } else if self.now() + TIME_MARGIN >= TIME_MAX {
            Err(Refusal::OutOfTime)
        } else {
            Ok(())
        }
    }

    /// Checks that the session has room for a new input, or else ends the recording if it may.
    pub(crate) fn make_room_for(&mut self, input: &Input) -> Result<(), Refusal> {
        if self.has_recording_ended() || self.is_in_past() {
            return Ok(());
        }
        self.check_clock()?;
        let result = check_size(&self.branches, Some(input));
        if result.is_err() && self.runs_past_limits {
            self.end_recording();
            return Ok(());
        }
        result
    }

    /// Keeps what has been recorded so far as the session's script, whatever happens later.
    pub(crate) fn end_recording(&mut self) {
        self.runs_past_limits = true;
        if !self.has_recording_ended() {
            let alone = (self.branches.len() > 1).then(|| self.without_other_branches());
            let current_branch = alone.and_then(|alone| alone.record()).map(Arc::new);
            let record = self.record().map(|record| Record {
                current_branch,
                ..record
            });
            self.ended_recording = record.map(Arc::new);
        }
    }

    /// Bounds the memory of a session that runs past the limits.
    pub(crate) fn discard_history_past_limits(&mut self) {
        if self.runs_past_limits && self.branches[self.current_branch].is_past_limits() {
            self.end_recording();
            self.branches[self.current_branch].discard_oldest_history();
        }
    }
}
