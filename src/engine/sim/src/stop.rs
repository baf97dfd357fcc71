//! A process that is asked to end: its clients go first, then its lead, then itself
//! (`embed/etcd.go`, `Close`; `etcdserver/server.go`, `Stop`).

use super::{
    Exit, FaultRefusal, Notice, Owner, Power, World,
    agenda::{Event, Process},
};
use etcd::{Server, api::Error};
use raft::Role;
use units::{Micros, NodeId, StateHash};

/// After this whoever asked it to end kills it (goreman, `stopProc`).
const PATIENCE: Micros = Micros::from_secs(10);

/// A process that was asked to end and runs still.
#[derive(Clone, Debug)]
pub(super) struct Stop {
    process: Process,
    phase: Phase,
    /// Whether it is started again then.
    again: bool,
    /// Timers of jobs that ring when it has ended.
    waiting: Vec<(Owner, u32)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// It hasn't looked at the signal.
    Asked,
    /// It answers what is under way and lets nobody else in.
    Answers,
    /// Nothing is under way any more.
    Answered,
    /// Its clients are cut off, and it waits for this member to lead, until then at most.
    HandsOver(NodeId, Micros),
}

impl World {
    /// Asks a process to end, and starts it again then if that is wanted.
    pub(super) fn ask_to_end(&mut self, member: usize, again: bool) -> Result<(), FaultRefusal> {
        if self.is_stopping(member) {
            return Err(FaultRefusal::Stopping(member));
        }
        if self.config.flags.manner().dies_when_asked {
            return self.ended(member, Exit::Killed, again);
        }
        let process = self.nodes[member].process(member);
        self.stops.push(Stop {
            process,
            phase: Phase::Asked,
            again,
            waiting: Vec::new(),
        });
        self.agenda
            .plan(self.now + PATIENCE, Event::StopLate(process));
        if self.nodes[member].power == Power::Frozen {
            // The signal waits for it.
            self.agenda.plan(self.now, Event::Stop(process));
        } else {
            self.stop(process);
        }
        Ok(())
    }

    /// Whether a member's process was asked to end and runs still.
    pub fn is_stopping(&self, member: usize) -> bool {
        self.stops.iter().any(|stop| stop.process.member == member)
    }

    /// Lets a job's timer ring when a process that was asked to end has ended.
    pub fn await_stop(&mut self, member: usize, timer: (Owner, u32)) {
        let mut stops = self.stops.iter_mut();
        if let Some(stop) = stops.find(|stop| stop.process.member == member) {
            stop.waiting.push(timer);
        }
    }

    /// A process that was asked to end does what is next.
    pub(super) fn stop(&mut self, process: Process) {
        let Some(stop) = self.stops.iter_mut().find(|stop| stop.process == process) else {
            return;
        };
        let member = process.member;
        match stop.phase {
            Phase::Asked => {
                let ready = self.nodes[member].server().is_some_and(Server::serves);
                if !ready {
                    // Signals are handled only after readiness (`etcdmain/etcd.go`).
                    return self.stopped(process);
                }
                if !self.config.flags.manner().answers_before_it_ends {
                    return self.part(process);
                }
                stop.phase = Phase::Answers;
                let at = self.after(member, self.config.flags.request_timeout());
                self.agenda.plan(at, Event::Stop(process));
                self.part_if_idle();
            }
            Phase::Answers | Phase::Answered => self.part(process),
            Phase::HandsOver(to, until) => {
                let leader = self.nodes[member]
                    .server()
                    .map(|server| server.raft().leader());
                if leader == Some(to) || self.now >= until {
                    return self.stopped(process);
                }
                let at = self.after(member, self.config.flags.heartbeat);
                self.agenda.plan(at, Event::Stop(process));
            }
        }
    }

    /// Processes that only wait for their clients go on once these are gone: as an event of its
    /// own, for a commit may just have answered the last one, and be all that others hear of it.
    pub(super) fn part_if_idle(&mut self) {
        for stop in &mut self.stops {
            let at = Some(stop.process);
            if stop.phase == Phase::Answers
                && self.nodes[stop.process.member].power == Power::Up
                && !self.calls.values().any(|value| value.at == at)
                && !self.streams.values().any(|value| value.at == at)
            {
                stop.phase = Phase::Answered;
                self.agenda.plan(self.now, Event::Stop(stop.process));
            }
        }
    }

    /// Cuts off all clients; a leader hands over then.
    fn part(&mut self, process: Process) {
        self.break_calls(process, &Error::CLOSING);
        self.break_streams(process, &Error::CLOSING);
        let member = process.member;
        let Some(to) = self.heir(member) else {
            return self.stopped(process);
        };
        let until = self.after(member, self.config.flags.request_timeout());
        if let Some(stop) = self.stops.iter_mut().find(|stop| stop.process == process) {
            stop.phase = Phase::HandsOver(to, until);
        }
        self.drive(process, etcd::Input::Transfer(to));
        let at = self.after(member, self.config.flags.heartbeat);
        self.agenda.plan(at, Event::Stop(process));
    }

    /// Whom a leader hands over to: the voter that it is connected to for longest, of several the
    /// one with the lowest id (`longestConnected`).
    fn heir(&self, member: usize) -> Option<NodeId> {
        let raft = self.nodes[member].server()?.raft();
        if raft.role() != Role::Leader {
            return None;
        }
        let connected = self.connections(member).into_iter();
        let voters = connected.filter(|(id, _)| raft.configuration().is_voter(*id));
        let longest = voters.min_by_key(|(id, since)| (*since, *id));
        longest.map(|(id, _)| id)
    }

    /// It has done all that it does before its end.
    fn stopped(&mut self, process: Process) {
        let again = self
            .stops
            .iter()
            .any(|stop| stop.process == process && stop.again);
        self.ended(process.member, Exit::Stopped, again).ok();
    }

    /// Patience with a process that was asked to end is over.
    pub(super) fn stop_late(&mut self, process: Process) {
        if let Some(stop) = self.stops.iter().find(|stop| stop.process == process) {
            let again = stop.again;
            self.ended(process.member, Exit::Killed, again).ok();
        }
    }

    fn ended(&mut self, member: usize, exit: Exit, again: bool) -> Result<(), FaultRefusal> {
        self.end(member, exit);
        if again { self.start(member) } else { Ok(()) }
    }

    /// Whether a process has cut off its clients: it hears and tells them nothing any more.
    pub(super) fn has_parted(&self, process: Process) -> bool {
        let parted =
            |stop: &Stop| stop.process == process && matches!(stop.phase, Phase::HandsOver(..));
        self.stops.iter().any(parted)
    }

    /// Whether a member lets no client in that it doesn't have already.
    pub(super) fn lets_nobody_in(&self, member: usize) -> bool {
        let shut = |stop: &Stop| stop.process.member == member && stop.phase != Phase::Asked;
        self.stops.iter().any(shut)
    }

    /// A process has ended: whoever waits for that hears of it.
    pub(super) fn forget_stop(&mut self, process: Process) {
        let Some(place) = self.stops.iter().position(|stop| stop.process == process) else {
            return;
        };
        let waiting = self.stops.remove(place).waiting.into_iter();
        let ring = |(owner, timer)| Notice::Timer { owner, timer };
        self.notices.extend(waiting.map(ring));
    }

    pub(super) fn fold_stops(&self, hash: &mut StateHash) {
        for stop in &self.stops {
            hash.len(stop.process.member).flag(stop.again);
            hash.flag(stop.phase == Phase::Asked)
                .flag(stop.phase == Phase::Answers)
                .flag(stop.phase == Phase::Answered)
                .len(stop.waiting.len());
        }
    }
}
