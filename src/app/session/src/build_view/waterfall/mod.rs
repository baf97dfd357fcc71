//! Watches one request go through the cluster, event by event. It looks at what is there and
//! changes nothing.

mod aim;
mod client;
mod critical;
mod peers;

pub(crate) use aim::Aim;

use super::Entries;
use crate::{
    scene::Scene,
    view::{About, Actor, Part, PartKind, Waterfall, WayEnd},
};
use etcd::{Server, record::request_of};
use raft::{Entry, ReadContext, Role};
use sim::{Node, Trip, World};
use units::{Micros, NodeId};

/// Parts of one way that are told.
const PARTS_MAX: usize = 200;

/// What is known of one request so far.
pub(crate) struct Observer {
    aim: Aim,
    /// The member that has it, or had it last.
    member: Option<usize>,
    request: Option<u64>,
    read: Option<ReadContext>,
    /// When its member began with that: what was said before belongs to an earlier try.
    tried: Micros,
    /// The number under which its member asks the leader over HTTP.
    question: Option<u64>,
    /// What its client and its member had under way so far.
    trips: Vec<Trip>,
    /// Packets from this number on are new.
    next_packet: u64,
    /// Those that are parts: number and place.
    packets: Vec<(u64, usize)>,
    /// What each member has of the entry.
    holds: Vec<Holds>,
    /// When each member last knew no leader, and when it last was the leader itself.
    led: Vec<[Option<Micros>; 2]>,
    begun: bool,
    way: Waterfall,
}

/// What a member has of the entry: the places of its parts.
#[derive(Clone, Copy, Default)]
struct Holds {
    sync: Option<usize>,
    synced: bool,
    apply: Option<usize>,
    applied: bool,
}

impl Observer {
    /// The scene stands before the way begins.
    pub(crate) fn new(scene: &Scene, aim: Aim) -> Self {
        let world = scene.world();
        let names = world.nodes().map(|node| node.identity().name.clone());
        let packets = world.packets();
        Self {
            aim,
            member: None,
            request: aim.request,
            read: None,
            tried: Micros::ZERO,
            question: None,
            trips: client::trips(world, &aim),
            next_packet: packets.last().map_or(0, |packet| packet.id + 1),
            packets: Vec::new(),
            holds: vec![Holds::default(); world.nodes().len()],
            led: vec![[None; 2]; world.nodes().len()],
            begun: false,
            way: Waterfall {
                about: aim.about,
                begins: aim.from,
                members: names.collect(),
                ..Waterfall::default()
            },
        }
    }

    /// Looks at the scene after an event; says whether the way is over.
    pub(crate) fn look(&mut self, scene: &Scene) -> bool {
        let world = scene.world();
        let now = world.now();
        if now < self.aim.from {
            return false;
        }
        self.way.ends = now;
        self.begin(scene);
        if self.aim.client.is_some() && !self.see_client(scene) {
            return self.begun;
        }
        self.find_entry(world);
        self.see_packets(world);
        for (place, node) in world.nodes().enumerate().take(self.holds.len()) {
            self.see_leader(place, node, now);
            self.see_member(place, node, now);
        }
        let mine = self.member.and_then(|member| self.holds.get(member));
        let applied = self.aim.client.is_none() && mine.is_some_and(|holds| holds.applied);
        if applied {
            self.way.outcome = WayEnd::Applied;
        }
        applied
    }

    /// A way that doesn't begin with its client begins where a member takes the request in.
    fn begin(&mut self, scene: &Scene) {
        let request = self.aim.request.filter(|_| !self.begun);
        let Some(trail) = request.and_then(|request| scene.world().trail(request)) else {
            return;
        };
        self.begun = true;
        let what = match trail.owner {
            sim::Owner::UNTRACED => PartKind::Expire,
            _ => PartKind::Take,
        };
        self.work(what, Some(trail.member), trail.named);
        if self.aim.client.is_none() {
            self.member = Some(trail.member);
        }
    }

    /// A client that tries again gets another request or read at its member.
    fn try_anew(&mut self, request: Option<u64>, read: Option<ReadContext>, now: Micros) {
        let another = request.is_some_and(|request| self.request != Some(request));
        if another {
            (self.way.entry, self.way.commit) = (None, None);
            self.holds.fill(Holds::default());
        }
        if another || read.is_some_and(|context| self.read != Some(context)) {
            self.tried = now;
        }
        self.request = request.or(self.request);
        self.read = read.or(self.read);
    }

    /// The way, with the parts that it waited for.
    pub(crate) fn finish(mut self) -> Option<Waterfall> {
        if !self.begun {
            return None;
        }
        critical::trace(&mut self.way, self.member, &self.led);
        Some(self.way)
    }

    /// Its place; none where there are too many.
    fn add(&mut self, part: Part) -> Option<usize> {
        let place = self.way.parts.len();
        (place < PARTS_MAX).then(|| {
            self.way.parts.push(part);
            place
        })
    }

    /// Work that has just begun, and takes no time unless it goes on.
    fn work(&mut self, what: PartKind, who: Actor, now: Micros) -> Option<usize> {
        self.add(Part {
            what,
            from: who,
            to: who,
            begins: now,
            ends: now,
            lost: false,
        })
    }

    /// Looks for the request's entry among those that are not committed.
    fn find_entry(&mut self, world: &World) {
        let (None, Some(request)) = (self.way.entry, self.request) else {
            return;
        };
        let its = |entry: &Entry| request_of(entry.kind, &entry.data) == request;
        let found = world.nodes().find_map(|node| {
            let mut tail = Entries::of(node).tail();
            tail.find(|entry| its(entry)).map(|entry| entry.index)
        });
        let applied = || world.trail(request)?.entry.map(|entry| entry.1);
        self.way.entry = found.or_else(applied);
    }

    fn see_leader(&mut self, place: usize, node: &Node, now: Micros) {
        if let Some(raft) = node.server().map(Server::raft) {
            let [alone, leads] = &mut self.led[place];
            if raft.leader() == NodeId::NONE {
                *alone = Some(now);
            } else if raft.role() == Role::Leader {
                *leads = Some(now);
            }
        }
    }

    /// What a member does with the entry on its own.
    fn see_member(&mut self, place: usize, node: &Node, now: Micros) {
        let Some(index) = self.way.entry else { return };
        let mut holds = self.holds[place];
        if holds.sync.is_none() && node.disk().written_index() >= index {
            holds.sync = self.work(PartKind::Sync, Some(place), now);
        }
        let raft = node.server().map(Server::raft);
        if holds.apply.is_none() && raft.is_some_and(|raft| raft.log().committed() >= index) {
            holds.apply = self.work(PartKind::Apply, Some(place), now);
            if self.way.commit.is_none() && raft.is_some_and(|raft| raft.role() == Role::Leader) {
                self.way.commit = Some((place, now));
            }
        }
        let done = (
            node.disk().synced_index() >= index,
            node.state().consistent_index() >= index,
        );
        self.go_on(holds.sync, (&mut holds.synced, done.0), now);
        self.go_on(holds.apply, (&mut holds.applied, done.1), now);
        self.holds[place] = holds;
    }

    /// Work goes on until it is done.
    fn go_on(&mut self, part: Option<usize>, (was, is): (&mut bool, bool), now: Micros) {
        if let Some(part) = part.filter(|_| !*was) {
            self.way.parts[part].ends = now;
            *was = is;
        }
    }

    /// The revision of the event that is followed.
    const fn event(&self) -> Option<u64> {
        match self.aim.about {
            About::Event(revision) => Some(revision),
            _ => None,
        }
    }
}
