//! After everything is repaired: one leader within ten election timeouts, equal logs within twenty.

use super::{
    breach::Breach,
    property::{Property, Verdict, ensure},
};
use raft::{Raft, Role};
use sim::{Power, World};
use units::{Index, Micros};

/// Election timeouts until there must be a leader.
const LEADER_WITHIN: u64 = 10;

/// Election timeouts until all logs must be equal.
const EQUAL_WITHIN: u64 = 20;

/// What is due since everything was repaired.
#[derive(Clone, Debug)]
pub(super) struct Calm {
    leader_at: Micros,
    equal_at: Micros,
    /// What was committed when it was repaired.
    committed: Index,
}

impl Default for Calm {
    fn default() -> Self {
        Self {
            leader_at: Micros::MAX,
            equal_at: Micros::MAX,
            committed: Index(0),
        }
    }
}

impl Calm {
    /// Everything is repaired now; `committed` is the highest index that was committed until now.
    pub(super) fn begin(&mut self, world: &World, committed: Index) {
        let election = world.config().flags.election;
        let after = |times| world.now() + Micros(election.0 * times);
        *self = Self {
            leader_at: after(LEADER_WITHIN),
            equal_at: after(EQUAL_WITHIN),
            committed,
        };
    }

    /// When [`Calm::look`] has to be asked next.
    pub(super) fn next(&self) -> Micros {
        self.leader_at.min(self.equal_at)
    }

    /// Whether what is due by now is so.
    pub(super) fn check(&mut self, world: &World) -> Verdict {
        let now = world.now();
        let nodes = world.nodes().filter(|node| node.power() == Power::Up);
        let rafts: Vec<&Raft> = nodes
            .filter_map(|node| node.server())
            .map(|server| server.raft())
            .collect();
        if now >= self.leader_at {
            self.leader_at = Micros::MAX;
            one_leader(&rafts)?;
        }
        if now >= self.equal_at {
            self.equal_at = Micros::MAX;
            equal_logs(&rafts, self.committed)?;
        }
        Ok(())
    }
}

fn one_leader(rafts: &[&Raft]) -> Verdict {
    let top = rafts
        .iter()
        .max_by_key(|raft| (raft.term(), raft.role() == Role::Leader));
    let leads = top.filter(|raft| raft.role() == Role::Leader);
    let members = leads.map_or_else(Vec::new, |raft| raft.configuration().members());
    let followed = leads.is_some_and(|leader| {
        let mut own = rafts.iter().filter(|raft| members.contains(&raft.id()));
        own.all(|raft| (raft.leader(), raft.term()) == (leader.id(), leader.term()))
    });
    ensure(followed, Property::Liveness, || {
        let each = |raft: &&Raft| format!("{} {:?} {}", raft.id(), raft.role(), raft.term());
        let all: Vec<String> = rafts.iter().map(each).collect();
        Breach::NoLeader(LEADER_WITHIN, all)
    })
}

fn equal_logs(rafts: &[&Raft], committed: Index) -> Verdict {
    let leader = rafts.iter().find(|raft| raft.role() == Role::Leader);
    let Some(leader) = leader else {
        return one_leader(rafts);
    };
    let configuration = leader.configuration();
    let members = configuration.members();
    for raft in rafts.iter().filter(|raft| members.contains(&raft.id())) {
        // While clients go on, the last entries are still on their way.
        let (log, other) = (raft.log(), leader.log());
        let common = log.last_index().min(other.last_index());
        let agrees = common < log.first_index()
            || common < other.first_index()
            || log.term(common) == other.term(common);
        ensure(
            log.committed() >= committed && agrees,
            Property::Convergence,
            || {
                let (id, has) = (raft.id(), log.committed());
                Breach::LogsDiffer(EQUAL_WITHIN, id, has, committed, common)
            },
        )?;
    }
    let left = configuration.voters.outgoing.is_empty() || !configuration.auto_leave;
    ensure(left, Property::Convergence, || Breach::StaysJoint)
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::Config;

    fn judge(world: &World, calm: &mut Calm) -> Option<Property> {
        let verdict = calm.check(world);
        verdict.err().map(|violation| violation.property)
    }

    #[test]
    fn a_cluster_without_a_leader_or_with_a_short_log_is_noticed() {
        let mut world = World::new(Config::tutorial());
        let mut calm = Calm::default();
        assert_eq!(calm.next(), Micros::MAX);
        calm.leader_at = Micros::ZERO;
        assert_eq!(judge(&world, &mut calm), Some(Property::Liveness));

        calm.begin(&world, Index(1));
        assert_eq!(calm.next(), Micros::from_secs(10));
        world.advance_to(Micros::from_secs(20));
        assert_eq!(judge(&world, &mut calm), None);
        assert_eq!(calm.next(), Micros::MAX, "all is well and nothing is due");

        calm.begin(&world, Index(9_999));
        (calm.leader_at, calm.equal_at) = (Micros::MAX, Micros::ZERO);
        assert_eq!(judge(&world, &mut calm), Some(Property::Convergence));
    }
}
