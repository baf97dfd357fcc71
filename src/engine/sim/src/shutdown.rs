//! Graceful shutdown: a member disconnects its clients, transfers leadership if it is the leader,
//! and then exits (the Close method in `embed/etcd.go` and the Stop method in
//! `etcdserver/server.go`).

use super::{
    Exit, FaultError, Notice, Owner, Power, World,
    event_queue::{Event, Process},
};
use etcd::{Server, api::Error};
use raft::Role;
use units::{Micros, NodeId, StateHash};

/// The time after which a process that has not finished shutting down is killed. The value comes
/// from `stopProc` in goreman, the process manager that runs etcd's local example cluster.
const SHUTDOWN_TIMEOUT: Micros = Micros::from_secs(10);

/// A graceful shutdown in progress.
#[derive(Clone, Debug)]
pub(super) struct Shutdown {
    process: Process,
    phase: ShutdownPhase,
    /// The earliest time at which the process stops serving its clients.
    serves_until: Micros,
    /// Whether to start the process again after it exits.
    restart: bool,
    /// The job timers to fire when the process has exited.
    waiting_timers: Vec<(Owner, u32)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ShutdownPhase {
    /// The process has not handled the signal yet.
    Signaled,
    /// The process is finishing its open calls and streams, and accepts no new clients.
    Draining,
    /// All calls and streams have finished.
    Drained,
    /// Clients are disconnected, and the process waits for the given member to become leader, until
    /// the given deadline.
    TransferringLeadership(NodeId, Micros),
}

impl World {
    /// Starts a graceful shutdown of a member. If `restart` is set, the member is started again
    /// afterward.
    pub(super) fn begin_shutdown(
        &mut self,
        member: usize,
        restart: bool,
    ) -> Result<(), FaultError> {
        if self.is_stopping(member) {
            return Err(FaultError::Stopping(member));
        }
        let process = self.nodes[member].process(member);
        self.shutdowns.push(Shutdown {
            process,
            phase: ShutdownPhase::Signaled,
            serves_until: self.now,
            restart,
            waiting_timers: Vec::new(),
        });
        self.event_queue
            .schedule(self.now + SHUTDOWN_TIMEOUT, Event::StopLate(process));
        if self.nodes[member].power == Power::Frozen {
            // A frozen process handles the signal only when it resumes.
            self.event_queue.schedule(self.now, Event::Stop(process));
        } else {
            self.advance_shutdown(process);
        }
        Ok(())
    }

    /// Whether the member's graceful shutdown has begun and its process has not exited yet.
    pub fn is_stopping(&self, member: usize) -> bool {
        self.shutdowns
            .iter()
            .any(|shutdown| shutdown.process.member == member)
    }

    /// Fires a job's `timer` when the member's current shutdown finishes. Does nothing if the
    /// member is not shutting down.
    pub fn await_stop(&mut self, member: usize, timer: (Owner, u32)) {
        let mut stops = self.shutdowns.iter_mut();
        if let Some(shutdown) = stops.find(|shutdown| shutdown.process.member == member) {
            shutdown.waiting_timers.push(timer);
        }
    }

    /// Performs the next step of a process's graceful shutdown.
    pub(super) fn advance_shutdown(&mut self, process: Process) {
        let Some(shutdown) = self
            .shutdowns
            .iter_mut()
            .find(|shutdown| shutdown.process == process)
        else {
            return;
        };
        let member = process.member;
        match shutdown.phase {
            ShutdownPhase::Signaled => {
                let ready = self.nodes[member].server().is_some_and(Server::is_serving);
                if !ready {
                    // etcd installs its signal handlers only once it is ready, so it exits
                    // immediately (`etcdmain/etcd.go`).
                    return self.complete_shutdown(process);
                }
                if !self.config.flags.quirks().answers_before_it_ends {
                    return self.disconnect_and_transfer_leadership(process);
                }
                shutdown.phase = ShutdownPhase::Draining;
                shutdown.serves_until = self.now + self.external_calls.min_drain_time(member);
                let at = self.time_after_local_delay(member, self.config.flags.request_timeout());
                self.event_queue.schedule(at, Event::Stop(process));
                self.finish_draining_if_idle();
            }
            ShutdownPhase::Draining | ShutdownPhase::Drained => {
                self.disconnect_and_transfer_leadership(process);
            }
            ShutdownPhase::TransferringLeadership(to, until) => {
                let leader = self.nodes[member]
                    .server()
                    .map(|server| server.raft().leader());
                if leader == Some(to) || self.now >= until {
                    return self.complete_shutdown(process);
                }
                let at = self.time_after_local_delay(member, self.config.flags.heartbeat);
                self.event_queue.schedule(at, Event::Stop(process));
            }
        }
    }

    /// Continues the shutdown of each process that was waiting for its calls and streams to finish
    /// and now has none. The next step is scheduled as a separate event, so that the other members
    /// first get the messages about the commit that completed the last call.
    pub(super) fn finish_draining_if_idle(&mut self) {
        for shutdown in &mut self.shutdowns {
            let at = Some(shutdown.process);
            if shutdown.phase == ShutdownPhase::Draining
                && self.nodes[shutdown.process.member].power == Power::Up
                && self.now >= shutdown.serves_until
                && !self.external_calls.has_call_at(shutdown.process)
                && !self.calls.values().any(|value| value.at == at)
                && !self.streams.values().any(|value| value.at == at)
            {
                shutdown.phase = ShutdownPhase::Drained;
                self.event_queue
                    .schedule(self.now, Event::Stop(shutdown.process));
            }
        }
    }

    /// Disconnects all clients, then starts a leadership transfer if the member is the leader and
    /// has a connected voter. Otherwise completes the shutdown.
    fn disconnect_and_transfer_leadership(&mut self, process: Process) {
        self.fail_calls_to_process(process, &Error::MEMBER_CLOSING);
        self.break_streams(process, &Error::MEMBER_CLOSING);
        let member = process.member;
        let Some(to) = self.leadership_transferee(member) else {
            return self.complete_shutdown(process);
        };
        let until = self.time_after_local_delay(member, self.config.flags.request_timeout());
        if let Some(shutdown) = self
            .shutdowns
            .iter_mut()
            .find(|shutdown| shutdown.process == process)
        {
            shutdown.phase = ShutdownPhase::TransferringLeadership(to, until);
        }
        self.step_server(process, etcd::Input::Transfer(to));
        let at = self.time_after_local_delay(member, self.config.flags.heartbeat);
        self.event_queue.schedule(at, Event::Stop(process));
    }

    /// Returns the voter that this leader has been connected to the longest, with ties broken by
    /// lowest ID (`longestConnected`). Returns `None` if the member is not the leader or has no
    /// connected voter.
    fn leadership_transferee(&self, member: usize) -> Option<NodeId> {
        let raft = self.nodes[member].server()?.raft();
        if raft.role() != Role::Leader {
            return None;
        }
        let connected = self.peer_connections(member).into_iter();
        let voters = connected.filter(|(id, _)| raft.configuration().is_voter(*id));
        let longest = voters.min_by_key(|(id, since)| (*since, *id));
        longest.map(|(id, _)| id)
    }

    /// Ends a process that has finished shutting down, and restarts it if that was requested.
    fn complete_shutdown(&mut self, process: Process) {
        let restart = self
            .shutdowns
            .iter()
            .any(|shutdown| shutdown.process == process && shutdown.restart);
        self.end_and_maybe_restart(process.member, Exit::Stopped, restart)
            .ok();
    }

    /// Kills a process that is still shutting down after `SHUTDOWN_TIMEOUT`.
    pub(super) fn kill_after_shutdown_timeout(&mut self, process: Process) {
        if let Some(shutdown) = self
            .shutdowns
            .iter()
            .find(|shutdown| shutdown.process == process)
        {
            let restart = shutdown.restart;
            self.end_and_maybe_restart(process.member, Exit::Killed, restart)
                .ok();
        }
    }

    fn end_and_maybe_restart(
        &mut self,
        member: usize,
        exit: Exit,
        restart: bool,
    ) -> Result<(), FaultError> {
        self.end_process(member, exit);
        if restart {
            self.start_process(member)
        } else {
            Ok(())
        }
    }

    /// Whether the process is shutting down and has already disconnected its clients, so that it
    /// receives no more requests.
    pub(super) fn has_disconnected_clients(&self, process: Process) -> bool {
        let is_transferring = |shutdown: &Shutdown| {
            shutdown.process == process
                && matches!(shutdown.phase, ShutdownPhase::TransferringLeadership(..))
        };
        self.shutdowns.iter().any(is_transferring)
    }

    /// Whether the member is shutting down, and accepts no new connections but still serves its
    /// existing ones.
    pub fn is_draining(&self, member: usize) -> bool {
        let process = self.nodes.get(member).map(|node| node.process(member));
        self.rejects_new_clients(member)
            && process.is_some_and(|process| !self.has_disconnected_clients(process))
    }

    /// Whether the member is shutting down and no longer accepts new clients.
    pub fn rejects_new_clients(&self, member: usize) -> bool {
        let is_closing = |shutdown: &Shutdown| {
            shutdown.process.member == member && shutdown.phase != ShutdownPhase::Signaled
        };
        self.shutdowns.iter().any(is_closing)
    }

    /// Removes the shutdown record of a process that has exited and fires the timers of the jobs
    /// waiting for it.
    pub(super) fn notify_shutdown_waiters(&mut self, process: Process) {
        let Some(index) = self
            .shutdowns
            .iter()
            .position(|shutdown| shutdown.process == process)
        else {
            return;
        };
        let waiting = self.shutdowns.remove(index).waiting_timers.into_iter();
        let to_notice = |(owner, timer)| Notice::Timer { owner, timer };
        self.notices.extend(waiting.map(to_notice));
    }

    pub(super) fn hash_shutdowns_into(&self, hash: &mut StateHash) {
        for shutdown in &self.shutdowns {
            hash.len(shutdown.process.member).flag(shutdown.restart);
            hash.flag(shutdown.phase == ShutdownPhase::Signaled)
                .flag(shutdown.phase == ShutdownPhase::Draining)
                .flag(shutdown.phase == ShutdownPhase::Drained)
                .len(shutdown.waiting_timers.len());
        }
    }
}
