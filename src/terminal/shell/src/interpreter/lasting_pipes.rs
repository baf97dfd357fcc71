//! Pipes that outlive their command line, as after `exec > >(tee log)`.
//!
//! Each command line has its own [`Interpreter`]. The one that started the reader stays in the
//! background and holds the pipe open. Later ones queue what they write, and the session carries
//! that over.

use std::collections::BTreeSet;

use super::{
    Interpreter, Memory,
    process::Process,
    shared::{Descriptor, OutputTarget, SavedDescriptor},
};
use ctl::job::Effect;
use units::Files;

/// Identifies a pipe among all command lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PipeAddress {
    pub(super) run: u64,
    pub(super) pipe: u32,
}

/// Output for a pipe that an earlier command line reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PipeWrite {
    pub(super) to: PipeAddress,
    pub(super) bytes: Vec<u8>,
}

impl Memory {
    /// Returns the pipes of the command line `run` that the shell has open for writing.
    pub(super) fn open_pipes_of(&self, run: u64) -> BTreeSet<u32> {
        let pipes = self
            .state
            .saved_streams
            .iter()
            .filter_map(|(_, saved)| match saved {
                SavedDescriptor::Pipe(address) if address.run == run => Some(address.pipe),
                _ => None,
            });
        pipes.collect()
    }
}

impl Interpreter {
    /// Removes and returns what this script wrote to the pipes of earlier command lines.
    pub fn take_pipe_writes(&mut self) -> Vec<PipeWrite> {
        std::mem::take(&mut self.shared.pipe_writes)
    }

    /// Whether a process of this script reads the pipe that `write` is for.
    pub fn reads_pipe_of(&self, write: &PipeWrite) -> bool {
        write.to.run == self.shared.run_id
            && self.shared.pipes_with_readers.contains(&write.to.pipe)
    }

    /// Passes the output of a later command line to its reader, and resumes this script.
    pub fn receive_pipe_write(&mut self, write: &PipeWrite, files: &mut Files) -> Vec<Effect> {
        if let Some(pipe) = self.shared.pipes.get_mut(&write.to.pipe) {
            pipe.write(&write.bytes);
        }
        self.run_until_blocked(files)
    }

    /// Returns a pipe that this script holds open, although neither the shell with this memory nor
    /// any of the `others` can write to it anymore.
    pub fn find_closed_pipe<'a>(
        &self,
        memory: &Memory,
        others: impl Iterator<Item = &'a Self>,
    ) -> Option<u32> {
        self.shared.held_pipes.first()?;
        let mut open = memory.open_pipes_of(self.shared.run_id);
        for streams in others
            .flat_map(|other| &other.processes)
            .flat_map(Process::streams)
        {
            open.extend(
                streams
                    .descriptors()
                    .filter_map(|descriptor| match descriptor {
                        Descriptor::Write(OutputTarget::EarlierPipe(to))
                            if to.run == self.shared.run_id =>
                        {
                            Some(to.pipe)
                        }
                        _ => None,
                    }),
            );
        }
        self.shared.held_pipes.difference(&open).next().copied()
    }

    /// Ends the input of a pipe that [`Self::find_closed_pipe`] returned, and resumes this script.
    pub fn release_pipe(&mut self, pipe: u32, files: &mut Files) -> Vec<Effect> {
        self.shared.held_pipes.remove(&pipe);
        self.run_until_blocked(files)
    }

    /// Whether this script only remains to read the shell's output, so that `wait` must ignore it.
    pub fn only_reads_shell_output(&self) -> bool {
        !self.shared.held_pipes.is_empty()
            && !self.processes.iter().any(|process| process.background)
    }
}
