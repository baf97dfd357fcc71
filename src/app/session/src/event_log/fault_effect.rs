//! What a fault did to the cluster as it was. The same fault can do something else after an edit of the past.

use sim::{Fault, LinkFault, Power, ProcessFault, World};
use units::MemberSet;

use crate::analysis::reachability::can_serve_requests;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultEffect {
    /// The members whose process it ended, froze or began to shut down.
    pub stopped: MemberSet,
    /// Whether one of them was the working leader.
    pub stops_leader: bool,
    /// Whether it stopped a working leader or took its majority.
    pub causes_election: bool,
    /// The members that it made campaign. The others may ignore them.
    pub candidates: MemberSet,
    /// What it brought back, if no leader was working.
    pub restores: Option<Restored>,
    /// Whether it was a repair that found nothing to repair.
    pub is_needless: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restored {
    /// A leader has its majority again, without an election.
    Leader,
    /// A majority can now elect a leader.
    Majority,
}

fn working_leader(world: &World) -> Option<usize> {
    world
        .leader()
        .filter(|leader| can_serve_requests(world, *leader))
}

fn has_majority(world: &World) -> bool {
    (0..world.nodes().len()).any(|member| can_serve_requests(world, member))
}

impl FaultEffect {
    pub(crate) fn of(faults: &[Fault], before: &World, after: &World) -> Self {
        let (mut stopped, mut candidates) = (MemberSet::EMPTY, MemberSet::EMPTY);
        for fault in faults {
            match fault {
                Fault::Process(member, ProcessFault::TimeoutNow) => candidates.insert(*member),
                Fault::Process(member, what)
                    if *what != ProcessFault::Thaw
                        && before
                            .node(*member)
                            .is_some_and(|node| node.power() != Power::Down) =>
                {
                    stopped.insert(*member);
                }
                _ => {}
            }
        }
        let leader = working_leader(before);
        let is_repair = |fault: &Fault| {
            matches!(
                fault,
                Fault::HealAll
                    | Fault::Link {
                        what: LinkFault::Heal,
                        ..
                    }
            )
        };
        let damage = |world: &World| {
            let links = world.links().filter(|(.., link)| !link.is_healthy());
            let machines = world
                .nodes()
                .filter(|node| node.has_machine_fault(world.now()));
            links.count()
                + machines.count()
                + world.disconnected_job_count()
                + world.blocked_messages().count()
        };
        Self {
            stopped,
            stops_leader: leader.is_some_and(|leader| stopped.contains(leader)),
            candidates,
            causes_election: leader.is_some_and(|leader| {
                stopped.contains(leader) || !can_serve_requests(after, leader)
            }),
            restores: match (leader, working_leader(after)) {
                (None, Some(_)) => Some(Restored::Leader),
                _ => (!has_majority(before) && has_majority(after)).then_some(Restored::Majority),
            },
            is_needless: faults.iter().all(is_repair) && damage(before) == damage(after),
        }
    }
}
