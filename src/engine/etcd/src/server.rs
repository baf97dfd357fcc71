//! The server state machine, which handles one input at a time and then each resulting Raft `Ready`
//! (`server/etcdserver/server.go`, `raft.go`).

use std::{collections::VecDeque, sync::Arc};

use super::{
    Flags, PeerMessage, Quirks, RequestIds, State, TraceEvent,
    alarm::Applier,
    auth::Tokens,
    compactor::Compactor,
    forward::{ForwardedRequest, IdleConnections},
    read::ReadLoop,
    ready_loop::WriteJob,
    waiter::{Caller, DeferredRequest, Waiter},
    watch::Hub,
};
use raft::{Entry, Raft, Recovered};
use units::{Index, LeaseId, Map, Micros, NodeId, Release, Rng, Set, StateHash};

/// Identifies a client call. It is unique across the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallKey(pub u64);

/// Identifies a client stream. It is unique across the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StreamKey(pub u64);

/// The IDs, name and client URLs of a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    pub id: NodeId,
    /// The cluster ID.
    pub cluster: u64,
    pub name: String,
    /// The URLs on which the member serves clients.
    pub client_urls: Vec<String>,
}

/// The settings and persisted state needed to start a server process.
#[derive(Clone, Debug)]
pub struct Start {
    /// The member's IDs, name and client URLs.
    pub identity: Arc<Identity>,
    pub flags: Flags,
    /// The simulated time at startup.
    pub now: Micros,
    /// The wall clock at startup, as time since the Unix epoch.
    pub unix: Micros,
    /// The seed for Raft's randomized timeouts, and for password salts and tokens.
    pub seed: u64,
    /// The Raft state recovered from the write-ahead log.
    pub recovered: Recovered,
    /// The applied state recovered from the backend.
    pub state: State,
}

/// An event for the server to handle.
#[derive(Clone, Debug)]
pub enum Input {
    Tick,
    /// Advance Raft by this many ticks in one step (`advanceTicks`).
    SkipTicks(u32),
    /// Raft messages from a peer. A snapshot message comes with the sender's applied state.
    Peer(Vec<(raft::Message, Option<Arc<State>>)>),
    /// A forwarded lease or promotion request from another member, or the response to one.
    Lease(PeerMessage),
    /// A message to this peer could not be delivered.
    Unreachable(NodeId),
    /// A report on the snapshot sent to the given peer: `true` if it arrived, `false` if it was
    /// lost.
    SnapshotSent(NodeId, bool),
    /// A client call with its auth token, which is empty if the client is not logged in.
    Call(CallKey, api::Request, String),
    /// The client has stopped waiting for this call.
    CallGone(CallKey),
    /// A client message on a stream, with its auth token, which is empty if the client is not
    /// logged in.
    Stream(StreamKey, api::StreamRequest, String),
    /// A notice that the client opened this stream without requiring a leader, so its watches
    /// continue while the member has no leader.
    Lone(StreamKey),
    /// A notice that this stream ends if a lease renewal on it fails. On other streams, the member
    /// retries the renewal in place of the client.
    EndsOnError(StreamKey),
    /// The client has stopped reading this stream (`true`), or has caught up again (`false`).
    StreamBlocked(StreamKey, bool),
    /// The client closed this stream or disconnected.
    StreamGone(StreamKey),
    /// A sync of the write-ahead log has completed.
    Synced,
    /// Apply the next batch of committed entries, whose simulated apply time has passed.
    ApplyNext,
    /// Check for expired leases. Sent every 500 ms.
    LeaseLoop,
    /// Send past events to unsynced watchers. Sent 100 ms after the server requests it.
    WatchLoop,
    /// The progress notification interval of this watch stream has passed.
    Progress(StreamKey),
    /// The leader's query for the versions of all members has finished.
    Versions,
    /// Transfer leadership to this member.
    Transfer(NodeId),
    /// The connected peers, each with the time at which that peer connected. This input precedes a
    /// membership change, so that the server can check that enough voters are healthy.
    Connections(Vec<(NodeId, Micros)>),
    /// The election timer expired (`MsgHup`).
    TimeOut,
}

/// An effect that the server asks its caller to carry out.
#[derive(Clone, Debug)]
pub enum Output {
    /// Send a Raft message. A snapshot message comes with this member's applied state.
    Peer(raft::Message, Option<Arc<State>>),
    /// Send a forwarded lease or promotion request, or the response to one.
    Lease(PeerMessage),
    /// Write to the write-ahead log. If the write must be synced, send [`Input::Synced`] when that
    /// is done.
    Write(raft::Write),
    /// Wait for the time it takes to apply this many entries, then send [`Input::ApplyNext`].
    Apply(usize),
    /// Commit the backend's batch immediately.
    Commit,
    /// Commit the backend's batch and save a snapshot at this index and term.
    Snapshot(raft::Snapshot),
    /// A snapshot from the leader has replaced the applied state.
    Installed,
    /// Send the result of a call to its client.
    Answer(CallKey, Result<api::Response, api::Error>),
    /// Send a message to the client on this stream.
    Message(StreamKey, api::StreamResponse),
    /// Close a stream with this error.
    Close(StreamKey, api::Error),
    /// Send [`Input::Progress`] for this stream after the progress notification interval.
    Progress(StreamKey),
    /// There are unsynced watchers. Send [`Input::WatchLoop`] in 100 ms.
    WatchLoop,
    /// After this delay, query all members for their versions and then send [`Input::Versions`].
    AskVersions(Micros),
    /// A member was added. Its process may not exist yet.
    Added(NodeId),
    /// A member was removed. If it is this member, its process stops after
    /// [`STOP_AFTER`](super::STOP_AFTER).
    Removed(NodeId),
    /// Record an event in the trace.
    Trace(TraceEvent),
}

/// The etcd server process of one member, as a state machine that does no I/O.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) identity: Arc<Identity>,
    pub(super) flags: Flags,
    pub(super) now: Micros,
    pub(super) raft: Raft,
    pub(super) state: State,
    pub(super) applier: Applier,
    pub(super) hub: Hub,
    pub(super) ids: RequestIds,
    pub(super) waiters: Map<u64, Waiter>,
    pub(super) blocked: VecDeque<(u64, raft::Proposal)>,
    /// The proposals that other members forwarded while this member had no leader.
    pub(super) blocked_from_peers: VecDeque<raft::Message>,
    pub(super) reads: ReadLoop,
    pub(super) forwarded: Map<u64, ForwardedRequest>,
    pub(super) idle_connections: IdleConnections,
    pub(super) applying: VecDeque<Vec<Entry>>,
    /// The number of applied entries that wrote to the backend since the count was last taken or a
    /// commit was forced.
    pub(super) backend_writes: usize,
    pub(super) installing: Option<Arc<State>>,
    pub(super) after_sync: VecDeque<raft::Message>,
    /// Committed entries that can't be applied until their write to the local log is synced.
    pub(super) apply_after_sync: Option<Vec<Entry>>,
    /// The writes in progress, oldest first. Used only with asynchronous storage.
    pub(super) writing: VecDeque<WriteJob>,
    pub(super) snapshot_index: Index,
    /// Whether to take a snapshot after the current batch, regardless of the snapshot count.
    pub(super) snapshot_forced: bool,
    /// The applied index at which the Raft log was last compacted.
    pub(super) last_log_compaction: Index,
    pub(super) leader_seen: NodeId,
    pub(super) leader_since: Micros,
    /// The time at which this member last became the leader.
    pub(super) became_leader_at: Option<Micros>,
    pub(super) leaderless_since: Option<Micros>,
    pub(super) promoted_at: Option<Micros>,
    pub(super) revoking: Set<LeaseId>,
    pub(super) watch_loop_scheduled: bool,
    /// The watch streams that stay open when there is no leader.
    pub(super) leader_optional_streams: Set<StreamKey>,
    /// The keep-alive streams that end when a renewal fails.
    pub(super) streams_ending_on_error: Set<StreamKey>,
    /// The watch streams that have a progress notification timer running.
    pub(super) progress_streams: Set<StreamKey>,
    /// The wall clock minus the simulated time.
    unix_offset: Micros,
    /// The pending `MoveLeader` calls, each with its target member.
    pub(super) transfers: Vec<(CallKey, NodeId)>,
    pub(super) connections: Vec<(NodeId, Micros)>,
    /// The random number generator for password salts and auth tokens.
    pub(super) rng: Rng,
    pub(super) tokens: Tokens,
    /// The client requests that are on hold until this member starts serving, or until it has
    /// applied the login entry that issued the request's auth token.
    pub(super) deferred: Vec<DeferredRequest>,
    /// The logins in progress, each with the auth revision at which its password was checked.
    pub(super) logins: Map<CallKey, (api::AuthenticateRequest, u64)>,
    /// The start times of the WAL syncs in progress, oldest first.
    pub(super) sync_start_times: VecDeque<Micros>,
    /// The durations of completed WAL syncs, for `/metrics`.
    pub(super) log_syncs: api::Durations,
    pub(super) counters: api::Counters,
    /// The KV hashes recorded by recent compactions, oldest first.
    pub(super) hashes: VecDeque<api::HashKvResponse>,
    /// `None` if automatic compaction is off.
    pub(super) compactor: Option<Box<Compactor>>,
}

impl Server {
    /// Returns the version-specific behavior of this server's release.
    pub(super) const fn quirks(&self) -> &'static Quirks {
        self.flags.quirks()
    }

    /// Switches the running server to the behavior of another etcd release.
    pub fn set_release(&mut self, release: Release) {
        self.flags.release = release;
        self.state.store.release = release;
    }

    /// Starts a server process. It publishes its name and client URLs as soon as there is a leader.
    #[must_use]
    pub fn start(start: Start) -> Self {
        let Start {
            identity,
            flags,
            now,
            unix,
            seed,
            recovered,
            mut state,
        } = start;
        let ids = RequestIds::new(identity.id, unix);
        let snapshot_index = recovered.log.first_index().prev();
        // Lease expiry times exist only in the primary's memory and do not survive a restart.
        state.lessor.demote();
        state.store.release = flags.release;
        let tokens = Tokens::new(state.auth.enabled, flags.auth_token_ttl);
        let raft = Raft::new(identity.id, flags.raft(), seed, recovered);
        let mut server = Self {
            identity,
            flags,
            now,
            raft,
            applier: Applier::from_state(&state),
            state,
            hub: Hub::with_fragment_bytes(flags.max_message_bytes()),
            ids,
            waiters: Map::new(),
            blocked: VecDeque::new(),
            blocked_from_peers: VecDeque::new(),
            reads: ReadLoop::default(),
            forwarded: Map::new(),
            idle_connections: Vec::new(),
            applying: VecDeque::new(),
            backend_writes: 0,
            installing: None,
            after_sync: VecDeque::new(),
            apply_after_sync: None,
            writing: VecDeque::new(),
            snapshot_index,
            snapshot_forced: false,
            last_log_compaction: snapshot_index,
            leader_seen: NodeId::NONE,
            leader_since: now,
            became_leader_at: None,
            leaderless_since: Some(now),
            promoted_at: None,
            revoking: Set::new(),
            watch_loop_scheduled: false,
            leader_optional_streams: Set::new(),
            streams_ending_on_error: Set::new(),
            progress_streams: Set::new(),
            unix_offset: Micros(unix.0 - now.0),
            transfers: Vec::new(),
            connections: Vec::new(),
            rng: Rng::new(!seed),
            tokens,
            deferred: Vec::new(),
            logins: Map::new(),
            sync_start_times: VecDeque::new(),
            log_syncs: api::Durations::default(),
            counters: api::Counters::default(),
            hashes: VecDeque::new(),
            compactor: None,
        };
        if !server.can_skip_publish() {
            server.publish_attributes();
        }
        server
    }

    /// Replaces the set of enabled Raft safety rules on the running server.
    pub fn set_rules(&mut self, rules: raft::Rules) {
        self.flags.rules = rules;
        self.raft.set_rules(rules);
    }

    /// Replaces the generator of election timeouts.
    pub fn reseed(&mut self, seed: u64) {
        self.raft.reseed(seed);
    }

    /// Handles one input at time `now` and appends the resulting effects to `out`.
    pub fn step(&mut self, now: Micros, input: Input, out: &mut Vec<Output>) {
        self.now = now;
        match input {
            Input::Tick => self.tick(out),
            Input::SkipTicks(ticks) => (0..ticks).for_each(|_| self.raft_step(raft::Input::Tick)),
            Input::Peer(messages) => {
                for (message, state) in messages {
                    self.receive_raft_message(message, state);
                }
            }
            Input::Lease(message) => self.handle_peer_message(message, out),
            Input::Unreachable(peer) => {
                self.fail_attempts_to(peer);
                self.raft_step(raft::Input::Unreachable(peer));
            }
            Input::SnapshotSent(peer, arrived) => {
                self.raft_step(raft::Input::SnapshotSent(peer, arrived));
            }
            Input::Call(call, request, token) => {
                self.receive_call(Caller { call, token }, request, out);
            }
            Input::CallGone(call) => self.cancel_call(call),
            Input::Stream(stream, request, token) => {
                self.receive_stream_request(stream, request, token, out);
            }
            Input::Lone(stream) => {
                self.leader_optional_streams.insert(stream);
            }
            Input::EndsOnError(stream) => {
                self.streams_ending_on_error.insert(stream);
            }
            Input::StreamBlocked(stream, is_blocked) => {
                self.set_stream_blocked(stream, is_blocked, out);
            }
            Input::StreamGone(stream) => self.remove_stream(stream),
            Input::Synced => {
                let started_at = self.sync_start_times.pop_front().unwrap_or(now);
                self.log_syncs.observe(now.since(started_at));
                self.on_wal_synced(out);
            }
            Input::ApplyNext => self.apply_next_batch(out),
            Input::LeaseLoop => self.revoke_expired_leases(out),
            Input::WatchLoop => self.sync_watchers(out),
            Input::Progress(stream) => self.send_progress_notifications(stream, out),
            Input::Versions => self.propose_cluster_version(out),
            Input::Transfer(to) => self.raft_step(raft::Input::Transfer(to)),
            Input::Connections(connections) => self.connections = connections,
            Input::TimeOut => self.raft_step(raft::Input::Campaign),
        }
        self.drain_ready(out);
    }

    pub(super) fn raft_step(&mut self, input: raft::Input) {
        // Raft rejects only proposals, and those go through `propose`.
        let _refused = self.raft.step(input);
    }

    fn receive_raft_message(&mut self, message: raft::Message, state: Option<Arc<State>>) {
        if state.is_some() {
            self.installing = state;
        }
        self.close_idle_connections(message.from);
        if self.must_wait_for_leader(&message) {
            return self.block_peer_proposal(message);
        }
        self.raft_step(raft::Input::Message(message));
    }

    fn tick(&mut self, out: &mut Vec<Output>) {
        self.raft_step(raft::Input::Tick);
        self.time_out_waiting_proposals(out);
        self.retry_or_expire_read_round(out);
        self.retry_or_time_out_forwarded_requests(out);
        self.close_watches_if_leaderless(out);
        self.answer_completed_transfers(out);
    }

    /// Reacts to a change of leader by updating the lessor's role and failing reads that have no
    /// read index yet.
    pub(super) fn handle_leader_change(&mut self, out: &mut Vec<Output>) {
        let leader = self.raft.leader();
        self.update_lessor_role();
        let needs_promotion = self.flags.paper && !self.state.lessor.primary();
        if needs_promotion && self.raft.role() == raft::Role::Leader {
            // In Raft paper mode, a new leader appends no empty entry, which would normally trigger
            // this.
            self.promote_lessor(out);
        }
        if leader == self.leader_seen {
            return;
        }
        self.leader_seen = leader;
        self.leaderless_since = (leader == NodeId::NONE).then_some(self.now);
        if leader != NodeId::NONE {
            self.leader_since = self.now;
            self.counters.leader_changes += 1;
            if leader == self.identity.id {
                self.became_leader_at = Some(self.now);
            }
            self.fail_read_round(&api::Error::LeaderChanged, out);
        }
    }

    /// Builds a response header with this revision.
    pub(super) fn response_header_at_revision(&self, revision: u64) -> api::ResponseHeader {
        api::ResponseHeader {
            cluster_id: self.identity.cluster,
            member_id: self.identity.id.0,
            revision: revision.cast_signed(),
            // Use the term of the last applied entry. Raft's own term may be higher on an isolated
            // member (`setTerm`).
            raft_term: self.state.term.0,
        }
    }

    /// Builds a response header with the store's current revision.
    pub(super) fn current_header(&self) -> api::ResponseHeader {
        self.response_header_at_revision(self.state.store.revision())
    }

    /// Returns the wall clock as time since the Unix epoch.
    pub(super) fn unix_offset(&self) -> Micros {
        self.unix_offset + self.now
    }

    /// Returns the member's IDs, name and client URLs.
    pub fn identity(&self) -> &Identity {
        &self.identity
    }

    /// Returns the member's Raft state machine.
    pub const fn raft(&self) -> &Raft {
        &self.raft
    }

    /// Returns the member's applied state.
    pub const fn state(&self) -> &State {
        &self.state
    }

    /// Commits the backend's batch and returns a copy of the committed state.
    pub fn commit(&mut self) -> Arc<State> {
        self.state.commit();
        Arc::new(self.state.clone())
    }

    /// Frees the memory of compacted revisions, which are otherwise kept for diagrams.
    pub fn free_compacted_history(&mut self) {
        self.state.free_compacted_history();
    }

    /// Returns the number of entries that wrote to the backend since the last call, and resets it.
    ///
    /// An entry that writes nothing, such as a rejected transaction, does not start a batch, so it
    /// is applied again after a crash (`batchTx.pending`).
    pub const fn take_backend_write_count(&mut self) -> usize {
        std::mem::replace(&mut self.backend_writes, 0)
    }

    /// Returns the member's watchers.
    pub const fn hub(&self) -> &Hub {
        &self.hub
    }

    /// Returns the time at which the lessor became the primary, or `None` if it is not the primary.
    pub fn promoted_at(&self) -> Option<Micros> {
        self.promoted_at.filter(|_| self.state.lessor.primary())
    }

    /// Whether this member has a pending proposal to revoke this expired lease.
    pub fn is_revoking(&self, lease: LeaseId) -> bool {
        self.revoking.contains(&lease)
    }

    /// Whether this request is waiting for a leader before it can be proposed.
    pub fn is_blocked(&self, request: u64) -> bool {
        self.blocked.iter().any(|(id, _)| *id == request)
    }

    /// Adds the state that determines this server's future behavior to `hash`.
    pub fn hash_into(&self, hash: &mut StateHash) {
        self.raft.hash_into(hash);
        hash.u64(self.state.hash());
        self.state.lessor.hash_into(hash);
        self.state.pages.hash_into(hash);
        self.hub.hash_into(hash);
        hash.u64(self.ids.state())
            .len(self.waiters.len())
            .len(self.blocked.len());
        hash.len(self.forwarded.len())
            .len(self.applying.len())
            .len(self.after_sync.len())
            .len(self.apply_after_sync.as_ref().map_or(0, Vec::len));
        if !self.blocked_from_peers.is_empty() {
            hash.len(self.blocked_from_peers.len());
        }
        self.hash_write_queue_into(hash);
        self.reads.hash_into(hash);
        self.hash_unreplicated_auth_state(hash);
        for known in self.compaction_hashes() {
            hash.u64(known.hash.into()).i64(known.hash_revision);
        }
        if let Some(alarm) = self.applier.alarm {
            hash.u64(alarm as u64)
                .flag(self.applier.skips_auth_and_quota);
        }
        if let Some(compactor) = &self.compactor {
            compactor.hash_into(hash);
        }
        for (call, to) in &self.transfers {
            hash.u64(call.0).u64(to.0);
        }
        hash.u64(self.snapshot_index.0)
            .u64(self.leader_seen.0)
            .u64(self.leader_since.0);
    }
}
