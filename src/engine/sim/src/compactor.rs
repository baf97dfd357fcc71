//! Starts each member's compactor, and schedules its rounds.

use super::{
    World,
    event_queue::{Event, Happened, Process},
};
use etcd::AutoCompaction;
use units::Micros;

impl World {
    /// Sets the automatic compaction of a member that is down or has just started, and of its later
    /// processes. With `None`, it has the cluster's setting.
    pub fn set_auto_compaction(&mut self, member: usize, setting: Option<AutoCompaction>) {
        if self.nodes[member].auto_compaction != setting {
            self.node_mut(member).auto_compaction = setting;
            self.start_compactor(self.nodes[member].process(member));
        }
    }

    pub(super) fn start_compactor(&mut self, process: Process) {
        let own = self.nodes[process.member].auto_compaction;
        let setting = own.unwrap_or(self.config.auto_compaction);
        if let Some(server) = &mut self.node_mut(process.member).server {
            server.start_compactor(setting);
            self.schedule_compactor(process);
        }
    }

    /// Runs the round that was scheduled for `at`, unless the compactor has been replaced since.
    pub(super) fn run_compactor(&mut self, process: Process, at: Micros) -> Happened {
        if self.nodes[process.member].compactor_wakes_at != at {
            return Happened::Nothing;
        }
        let happened = self.drive_server(process, etcd::Server::run_compactor);
        self.schedule_compactor(process);
        happened
    }

    fn schedule_compactor(&mut self, process: Process) {
        let server = self.nodes[process.member].server();
        if let Some(delay) = server.and_then(etcd::Server::compactor_delay) {
            // On a fast clock, a short delay can round down to nothing.
            let at = self.time_after_local_delay(process.member, delay);
            let at = at.max(self.now + Micros(1));
            self.node_mut(process.member).compactor_wakes_at = at;
            self.event_queue.schedule(at, Event::Compactor(process, at));
        }
    }
}
