//! Builds the waterfall diagram of one request by observing the simulation after each event. It
//! never modifies the simulation.

mod client;
mod critical_path;
mod peers;
mod target;

pub(crate) use target::TraceTarget;

use self::critical_path::Leadership;
use super::MemberLog;
use crate::{
    scene::Scene,
    view::{Actor, SpanKind, Waterfall, WaterfallOutcome, WaterfallSpan, WaterfallSubject},
};
use etcd::{Server, record::request_id_of};
use raft::{Entry, ReadContext, Role};
use sim::{ClientActivity, Node, World};
use units::{Micros, NodeId};

/// The maximum number of parts (bars) recorded while observing a request.
const PARTS_MAX: usize = 200;

/// Collects the parts of one request's waterfall diagram as the simulation runs.
pub(crate) struct WaterfallBuilder {
    target: TraceTarget,
    /// The index of the member that is handling the request, or handled it last.
    member: Option<usize>,
    request: Option<u64>,
    read_context: Option<ReadContext>,
    /// The time at which the current attempt started on its member. Earlier messages belong to a
    /// previous attempt.
    attempt_start: Micros,
    /// The ID of the HTTP request that the member sent to the leader for this request.
    http_request_id: Option<u64>,
    /// The transfers between the client and its member that have been seen so far.
    seen_trips: Vec<ClientActivity>,
    /// The lowest packet ID that has not been examined yet.
    next_packet_id: u64,
    /// The packet ID and part index of each packet that appears in the waterfall.
    packet_parts: Vec<(u64, usize)>,
    /// Each member's progress in syncing and applying the request's log entry.
    entry_progress: Vec<EntryProgress>,
    /// For each member, the times at which its role changed.
    roles: Vec<Vec<(Micros, Leadership)>>,
    has_started: bool,
    waterfall: Waterfall,
}

/// A member's progress with the traced entry: the indexes of its sync and apply parts, and whether
/// each has finished.
#[derive(Clone, Copy, Default)]
struct EntryProgress {
    sync_part: Option<usize>,
    synced: bool,
    apply_part: Option<usize>,
    applied: bool,
}

impl WaterfallBuilder {
    /// Creates a builder for `target`. `scene` must be the state before the request starts.
    pub(crate) fn new(scene: &Scene, target: TraceTarget) -> Self {
        let world = scene.world();
        let names = world.nodes().map(|node| node.identity().name.clone());
        let packets = world.packets();
        Self {
            target,
            member: None,
            request: target.request,
            read_context: None,
            attempt_start: Micros::ZERO,
            http_request_id: None,
            seen_trips: client::transfers_already_in_flight(world, &target),
            next_packet_id: packets.last().map_or(0, |packet| packet.id + 1),
            packet_parts: Vec::new(),
            entry_progress: vec![EntryProgress::default(); world.nodes().len()],
            roles: vec![Vec::new(); world.nodes().len()],
            has_started: false,
            waterfall: Waterfall {
                about: target.about,
                begins: target.start_time,
                members: names.collect(),
                ..Waterfall::default()
            },
        }
    }

    /// Records the request's progress after a simulation event. Returns `true` once the request has
    /// finished.
    pub(crate) fn observe(&mut self, scene: &Scene) -> bool {
        let world = scene.world();
        let now = world.now();
        if now < self.target.start_time {
            return false;
        }
        self.waterfall.ends = now;
        self.start_if_member_received_request(scene);
        if self.target.client.is_some() && !self.observe_client(scene) {
            return self.has_started;
        }
        self.record_request_entry_index(world);
        self.observe_packets(world);
        for (member_index, node) in world.nodes().enumerate().take(self.entry_progress.len()) {
            self.observe_leadership(member_index, node, now);
            self.observe_entry_progress(member_index, node, now);
        }
        let own_progress = self
            .member
            .and_then(|member| self.entry_progress.get(member));
        let applied =
            self.target.client.is_none() && own_progress.is_some_and(|progress| progress.applied);
        if applied {
            self.waterfall.outcome = WaterfallOutcome::Applied;
        }
        applied
    }

    /// Starts the waterfall once a member has received the traced request. This applies to
    /// waterfalls that begin at a member, not with a client's call.
    fn start_if_member_received_request(&mut self, scene: &Scene) {
        let request = self.target.request.filter(|_| !self.has_started);
        let Some(trail) = request.and_then(|request| scene.world().trail(request)) else {
            return;
        };
        self.has_started = true;
        let kind = match trail.owner {
            sim::Owner::UNTRACED => SpanKind::Expire,
            _ => SpanKind::Take,
        };
        self.add_local_part(kind, Some(trail.member), trail.named);
        if self.target.client.is_none() {
            self.member = Some(trail.member);
        }
    }

    /// Records the request ID and read context of the current attempt. A new value means that the
    /// client retried, so a new attempt starts.
    fn track_retry(&mut self, request: Option<u64>, read: Option<ReadContext>, now: Micros) {
        let is_new_request = request.is_some_and(|request| self.request != Some(request));
        if is_new_request {
            (self.waterfall.entry, self.waterfall.commit) = (None, None);
            self.entry_progress.fill(EntryProgress::default());
        }
        if is_new_request || read.is_some_and(|context| self.read_context != Some(context)) {
            self.attempt_start = now;
        }
        self.request = request.or(self.request);
        self.read_context = read.or(self.read_context);
    }

    /// Returns the waterfall with its critical path, or `None` if the request never started.
    pub(crate) fn finish(mut self) -> Option<Waterfall> {
        if !self.has_started {
            return None;
        }
        critical_path::compute_critical_path(&mut self.waterfall, self.member, &self.roles);
        Some(self.waterfall)
    }

    /// Adds a part and returns its index, or `None` if the limit has been reached.
    fn add_part(&mut self, part: WaterfallSpan) -> Option<usize> {
        let index = self.waterfall.parts.len();
        (index < PARTS_MAX).then(|| {
            self.waterfall.parts.push(part);
            index
        })
    }

    /// Adds a part for local work that starts at `now`. It has zero duration unless it is extended
    /// later.
    fn add_local_part(&mut self, kind: SpanKind, actor: Actor, now: Micros) -> Option<usize> {
        self.add_part(WaterfallSpan {
            what: kind,
            from: actor,
            to: actor,
            begins: now,
            ends: now,
            lost: false,
        })
    }

    /// Records the log index of the request's entry. Searches the uncommitted entries first, and
    /// then the simulator's record of the request.
    fn record_request_entry_index(&mut self, world: &World) {
        let (None, Some(request)) = (self.waterfall.entry, self.request) else {
            return;
        };
        let is_target = |entry: &Entry| request_id_of(entry.kind, &entry.data) == request;
        let found = world.nodes().find_map(|node| {
            let mut tail = MemberLog::new(node).uncommitted();
            tail.find(|entry| is_target(entry)).map(|entry| entry.index)
        });
        let applied = || world.trail(request)?.entry.map(|entry| entry.1);
        self.waterfall.entry = found.or_else(applied);
    }

    fn observe_leadership(&mut self, member_index: usize, node: &Node, now: Micros) {
        let role = match node.server().map(Server::raft) {
            Some(raft) if raft.leader() == NodeId::NONE => Leadership::Leaderless,
            Some(raft) if raft.role() == Role::Leader => Leadership::Leads,
            _ => Leadership::Other,
        };
        let changes = &mut self.roles[member_index];
        if changes.last().is_none_or(|(_, last)| *last != role) {
            changes.push((now, role));
        }
    }

    /// Records a member's progress in syncing, committing and applying the entry.
    fn observe_entry_progress(&mut self, member_index: usize, node: &Node, now: Micros) {
        let Some(index) = self.waterfall.entry else {
            return;
        };
        let mut progress = self.entry_progress[member_index];
        if progress.sync_part.is_none() && node.disk().written_index() >= index {
            progress.sync_part = self.add_local_part(SpanKind::Sync, Some(member_index), now);
        }
        let raft = node.server().map(Server::raft);
        if progress.apply_part.is_none() && raft.is_some_and(|raft| raft.log().committed() >= index)
        {
            progress.apply_part = self.add_local_part(SpanKind::Apply, Some(member_index), now);
            if self.waterfall.commit.is_none()
                && raft.is_some_and(|raft| raft.role() == Role::Leader)
            {
                self.waterfall.commit = Some((member_index, now));
            }
        }
        let done = (
            node.disk().synced_index() >= index,
            node.state().consistent_index() >= index,
        );
        self.extend_part(progress.sync_part, (&mut progress.synced, done.0), now);
        self.extend_part(progress.apply_part, (&mut progress.applied, done.1), now);
        self.entry_progress[member_index] = progress;
    }

    /// Extends an unfinished part to `now`, and records whether it has finished.
    fn extend_part(
        &mut self,
        part: Option<usize>,
        (was_done, is_done): (&mut bool, bool),
        now: Micros,
    ) {
        if let Some(part) = part.filter(|_| !*was_done) {
            self.waterfall.parts[part].ends = now;
            *was_done = is_done;
        }
    }

    /// Returns the revision of the traced watch event, or `None` if the target is not a watch
    /// event.
    const fn traced_revision(&self) -> Option<u64> {
        match self.target.about {
            WaterfallSubject::Event(revision) => Some(revision),
            _ => None,
        }
    }
}
