//! Reads from the members' states which faults happened, and whom they left without a majority.

use raft::Role;
use sim::Power;
use units::{MemberIndex, MemberSet};

use crate::{CutLink, MemberState, Step, recording::Moment};

/// Returns the steps in which members started or resumed, and those in which they stopped.
pub(crate) fn power_changes(Moment { before, after, .. }: &Moment) -> [Vec<Step>; 2] {
    let changed = |step: fn(MemberSet) -> Step, is_wanted: fn(Power, Power) -> bool| {
        let states = before.iter().zip(after.iter()).enumerate();
        let members =
            states.filter(|(_, (old, new))| (old.power, old.epoch) != (new.power, new.epoch));
        // A frozen process that was replaced has not resumed.
        let members = members.filter(|(_, (old, new))| match old.power {
            Power::Frozen if old.epoch != new.epoch => is_wanted(Power::Up, new.power),
            power => is_wanted(power, new.power),
        });
        let members: MemberSet = members.map(|(member, _)| member).collect();
        (!members.is_empty()).then(|| step(members))
    };
    let starts = [
        changed(Step::Started, |old, _| old == Power::Down),
        changed(Step::Thawed, |old, new| {
            (old, new) == (Power::Frozen, Power::Up)
        }),
    ];
    let stops = [
        changed(Step::Restarted, |old, new| {
            (old, new) == (Power::Up, Power::Up)
        }),
        changed(Step::Stopped, |_, new| new == Power::Down),
        changed(Step::Froze, |_, new| new == Power::Frozen),
    ];
    [
        starts.into_iter().flatten().collect(),
        stops.into_iter().flatten().collect(),
    ]
}

pub(crate) fn link_change(Moment { before, after, .. }: &Moment) -> Option<Step> {
    let cuts = |state: &MemberState| state.outgoing_cuts;
    if before.len() != after.len() || before.iter().map(cuts).eq(after.iter().map(cuts)) {
        return None;
    }
    let is_cut = |from: usize, to: usize| after[from].outgoing_cuts.contains(to);
    let pairs = (0..after.len())
        .flat_map(|from| after[from].outgoing_cuts.iter().map(move |to| (from, to)));
    let links: Vec<CutLink> = pairs
        .filter(|(from, to)| from < to || !is_cut(*to, *from))
        .map(|(from, to)| CutLink {
            from: MemberIndex(from),
            to: MemberIndex(to),
            is_two_way: is_cut(to, from),
        })
        .collect();
    let is_alone = |member: &MemberIndex| {
        let is_own = |link: &CutLink| link.is_two_way && [link.from, link.to].contains(member);
        links.len() > 1 && links.len() == after.len() - 1 && links.iter().all(is_own)
    };
    Some(match (0..after.len()).map(MemberIndex).find(is_alone) {
        Some(member) => Step::CutOff(member),
        None if links.is_empty() => Step::Healed,
        None => Step::LinksCut(links),
    })
}

/// Returns the voters with which `member` can exchange messages, itself included.
pub(crate) fn within_reach(states: &[MemberState], member: usize) -> MemberSet {
    let own = &states[member];
    let is_reached = |other: &usize| {
        states
            .get(*other)
            .is_some_and(|state| state.power == Power::Up && state.is_voter)
            && !own.is_cut_from(*other)
    };
    own.voters.iter().filter(is_reached).collect()
}

pub(crate) fn has_majority(states: &[MemberState], member: usize) -> bool {
    states[member].power == Power::Up
        && within_reach(states, member).len() >= states[member].voters.majority()
}

/// Returns the voters that a running member misses, if it has no majority and reaches no leader that has one.
pub(crate) fn missing_for_majority(states: &[MemberState], member: usize) -> Option<MemberSet> {
    let reached = within_reach(states, member);
    let is_working_leader =
        |other: usize| states[other].role == Some(Role::Leader) && has_majority(states, other);
    let is_stuck = states[member].power == Power::Up
        && !has_majority(states, member)
        && !reached.iter().any(is_working_leader);
    Some(states[member].voters - reached)
        .filter(|missing| is_stuck && !missing.is_empty() && !missing.contains(member))
}
