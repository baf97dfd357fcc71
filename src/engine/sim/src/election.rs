//! Elections that a job waits for: a member campaigns until it leads.

use super::{Fault, Happened, Owner, ProcessFault, World, agenda::Process};
use raft::Role;
use units::{Micros, StateHash};

/// How long a campaign gets before the next one.
const CAMPAIGN: Micros = Micros::from_ms(100);

/// How long it is tried: some members can't win.
const PATIENCE: Micros = Micros::from_secs(1);

/// A member that is to lead.
#[derive(Clone, Debug)]
pub(super) struct Election {
    process: Process,
    /// When it campaigns again.
    next: Micros,
    until: Micros,
    /// The timer of the job that waits.
    timer: (Owner, u32),
}

impl World {
    /// Lets a job's timer ring once a member leads that has just begun to campaign. It campaigns
    /// again where it isn't elected; after a second the timer rings all the same.
    pub fn await_lead(&mut self, member: usize, timer: (Owner, u32)) {
        let election = Election {
            process: self.nodes[member].process(member),
            next: self.now + CAMPAIGN,
            until: self.now + PATIENCE,
            timer,
        };
        self.timer(timer.0, timer.1, PATIENCE);
        self.elections.push(election);
    }

    /// Looks after the elections that somebody waits for; each member's ticks bring the time.
    pub(super) fn follow_elections(&mut self, happened: Happened) -> Happened {
        let now = self.now;
        self.elections.retain(|election| now < election.until);
        let Some(place) = self.elections.iter().position(|election| {
            let node = &self.nodes[election.process.member];
            let leads = |server: &etcd::Server| server.raft().role() == Role::Leader;
            now >= election.next || !node.is(election.process) || node.server().is_some_and(leads)
        }) else {
            return happened;
        };
        let election = &mut self.elections[place];
        election.next = now + CAMPAIGN;
        let (process, (owner, timer)) = (election.process, election.timer);
        let again = Fault::Process(process.member, ProcessFault::TimeoutNow);
        // A member that leads, or is gone, is refused.
        if !self.nodes[process.member].is(process) || self.fault(&again).is_err() {
            self.elections.remove(place);
            self.timer(owner, timer, Micros::ZERO);
        }
        Happened::Something
    }

    pub(super) fn fold_elections(&self, hash: &mut StateHash) {
        for election in &self.elections {
            hash.len(election.process.member).u64(election.next.0);
        }
    }
}
