//! What the shells were doing when an input arrived. A replay with an edit keeps that order of commands.
//! Commands are identified by the index of the input that began them.

use crate::{Input, scene::Scene, terminal::shell::Shell, view::ShellState};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Activity {
    /// The command that the input feeds or stops.
    pub(crate) recipient: Option<usize>,
    /// The command that each shell was running or reading. Later ones of that shell were queued.
    pub(crate) foreground: Box<[usize]>,
    /// The commands that still had `&` jobs.
    pub(crate) background: Box<[usize]>,
}

impl Shell {
    /// Returns the index of the input that began the command which is running, or else partly typed.
    pub(crate) fn foreground_input(&self) -> Option<usize> {
        let running = self
            .running
            .as_ref()
            .map(|running| running.record.submission.input);
        running.or(self.gathering.as_ref().map(|_| self.gathering_since.input))
    }
}

impl Scene {
    pub(crate) fn activity(&self, input: Option<&Input>) -> Activity {
        let target = input
            .and_then(Input::target_shell)
            .and_then(|name| self.shell(name));
        let recipient = target.filter(|shell| match input {
            Some(Input::Submit { .. }) => shell.state() == ShellState::Reading,
            Some(Input::Run { .. } | Input::Endpoint { .. }) => false,
            _ => true,
        });
        let jobs = self.shells().flat_map(|shell| &shell.background);
        Activity {
            recipient: recipient.and_then(Shell::foreground_input),
            foreground: self.shells().filter_map(Shell::foreground_input).collect(),
            background: jobs.map(|job| job.record.submission.input).collect(),
        }
    }
}
