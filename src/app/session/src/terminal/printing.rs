//! Writes to a shell's transcript, and reports each write to the event log with the command that
//! made it.

use std::sync::Arc;

use super::transcript::Transcript;
use crate::{
    event_log::Source,
    scene::{Scene, TimelineEvent},
};
use units::Micros;

impl Scene {
    /// Calls `write` with a shell's transcript and the current time. What it adds counts as output of
    /// the shell's running command, or else of its latest one.
    pub(crate) fn write_transcript(
        &mut self,
        shell_index: usize,
        write: impl FnOnce(&mut Transcript, Micros),
    ) {
        let now = self.world.now();
        let transcript = &mut self.shell_mut(shell_index).transcript;
        let ((), written) = transcript.capture(|transcript| write(transcript, now));
        if let Some(source) = self.output_source(shell_index)
            && !written.lines.is_empty()
        {
            self.timeline_events
                .push(TimelineEvent::Output(source, written));
        }
    }

    /// Tags the watch events that a shell has just printed with their revisions, in its transcript and in the
    /// output that is queued for the event log. See [`Transcript::annotate_watch_events`].
    pub(crate) fn annotate_watch_events(
        &mut self,
        shell_index: usize,
        from: u64,
        events: &[(u64, u64)],
    ) {
        self.shell_mut(shell_index)
            .transcript
            .annotate_watch_events(from, events);
        let shell = &self.shells[shell_index];
        let queued = self
            .timeline_events
            .iter_mut()
            .rev()
            .flat_map(|event| match event {
                TimelineEvent::Output(source, written) if source.command.shell == shell.name => {
                    written.lines.iter_mut().rev()
                }
                _ => [].iter_mut().rev(),
            });
        for line in queued.take_while(|line| line.id >= from) {
            if let Some(tagged) = shell
                .transcript
                .line(line.id)
                .filter(|tagged| tagged.did.is_some())
            {
                Arc::make_mut(line).did.clone_from(&tagged.did);
            }
        }
    }

    fn output_source(&self, shell_index: usize) -> Option<Source> {
        let shell = &self.shells[shell_index];
        Some(match &shell.running {
            Some(running) => Source {
                command: Arc::clone(&running.record),
                client: self.client_kind(running).map(Arc::new),
            },
            None => Source {
                command: shell.last_command.clone()?,
                client: None,
            },
        })
    }
}
