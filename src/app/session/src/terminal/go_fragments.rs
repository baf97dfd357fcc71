//! Coordinates the jobs of Go fragments, which share one machine although they run in different shells.

use crate::scene::Scene;
use ctl::job::Event;
use goprogram::WAKE_FRAGMENTS;

impl Scene {
    /// Whether a shell's command is typed Go that has given the prompt back.
    pub(crate) fn is_command_detached(&self, shell_index: usize) -> bool {
        let running = self.shells[shell_index].running.as_ref();
        running.is_some_and(|running| running.program.is_detached())
    }

    /// Reports the jobs that were killed to the machine, and queues an event for those that have new work.
    pub(crate) fn wake_go_fragments(&mut self) {
        let commands = || {
            self.shells
                .iter()
                .flat_map(|shell| shell.running.iter().chain(&shell.background))
        };
        let has_job = |fragment| {
            commands().any(|running| running.program.go_fragments().any(|own| own == fragment))
        };
        if goprogram::sync_fragments(&mut self.files, has_job) {
            let fragments =
                commands().filter(|running| running.program.go_fragments().next().is_some());
            let wake = Event::Timer {
                timer: WAKE_FRAGMENTS,
            };
            self.deferred_events
                .extend(fragments.map(|running| (running.run, wake.clone())));
        }
    }
}
