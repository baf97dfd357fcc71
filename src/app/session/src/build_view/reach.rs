//! Which members can answer: what panels look at and new shells ask while others are down or cut
//! off.

use super::{Entries, leader};
use crate::{Session, scene::Scene, view::Other};
use raft::Tally;
use sim::{Direction, Node, Power, Standing, World, address};

/// All of a link's messages, in parts per million.
const ALL: u32 = 1_000_000;

/// Between whom messages pass, both ways.
pub(super) struct Ways {
    up: Vec<bool>,
    closed: Vec<(usize, usize)>,
}

impl Ways {
    pub(super) fn of(world: &World) -> Self {
        let is_up = |node: &Node| node.power() == Power::Up && node.standing() == Standing::Member;
        let closed = |(_, _, link): &(usize, usize, Direction)| {
            link.cut_since.is_some() || link.loss_ppm >= ALL
        };
        let links = world.links().filter(closed);
        Self {
            up: world.nodes().map(is_up).collect(),
            closed: links.map(|(from, to, _)| (from, to)).collect(),
        }
    }

    fn is_up(&self, place: usize) -> bool {
        self.up.get(place) == Some(&true)
    }

    pub(super) fn is_open(&self, one: usize, other: usize) -> bool {
        !self.closed.contains(&(one, other)) && !self.closed.contains(&(other, one))
    }

    /// Whether both run and hear each other.
    pub(super) fn joined(&self, one: usize, other: usize) -> bool {
        self.is_up(one) && self.is_up(other) && self.is_open(one, other)
    }
}

/// Whether a member runs and reaches a quorum over links that are open both ways.
pub(crate) fn answers(world: &World, place: usize) -> bool {
    let ways = Ways::of(world);
    let reached = |id| Some(ways.joined(place, world.place_of(id)?));
    // One whose disks are empty knows of no voters, and asks nobody.
    ways.is_up(place)
        && world.node(place).is_some_and(|node| {
            let voters = &node.state().configuration().voters;
            voters.tally(reached) == Tally::Won
        })
}

/// The next member after a place, in a circle, that can answer.
pub(super) fn next(world: &World, place: usize) -> Option<Other> {
    let members = world.nodes().count();
    let mut others = (1..members).map(|count| (place + count) % members);
    let node = world.node(others.find(|count| answers(world, *count))?)?;
    Some(Other {
        member: node.member().name.clone(),
        endpoint: address(&node.member().client_url),
    })
}

/// The member whose data panels show unless another is chosen: the leader, else whoever applied
/// most of those that can answer, else of those that run, else of all.
pub(crate) fn informed(scene: &Scene) -> usize {
    let world = scene.world();
    if let Some(leader) = leader(scene) {
        return leader;
    }
    let rank = |place: usize| {
        let node = world.node(place);
        let runs = node.is_some_and(|node| node.power() == Power::Up);
        let applied = node.map(|node| Entries::of(node).applied());
        // Of equals the first.
        (answers(world, place), runs, applied, usize::MAX - place)
    };
    let places = 0..world.nodes().count();
    places.max_by_key(|place| rank(*place)).unwrap_or(0)
}

/// Whom to ask in place of the member at an endpoint, if that cannot answer and another can.
pub(crate) fn instead_of(world: &World, endpoint: &str) -> Option<Other> {
    let place = world.member_at(endpoint)?;
    if answers(world, place) {
        return None;
    }
    next(world, place)
}

impl Session {
    /// The member whose data panels show unless another is chosen: its place.
    pub fn informed(&self) -> usize {
        informed(&self.scene)
    }

    /// Whether a member runs and reaches a quorum.
    pub fn answers(&self, member: usize) -> bool {
        answers(self.world(), member)
    }

    /// Where a new shell should ask, if the first member cannot answer.
    pub fn elsewhere(&self) -> Option<Other> {
        let world = self.scene.world();
        let first = &world.node(0)?.member().client_url;
        instead_of(world, &sim::address(first))
    }
}
