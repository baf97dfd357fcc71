//! One simulated member: its process, which may be down or frozen, and its disk and clocks.

use std::{collections::VecDeque, sync::Arc};

use super::{
    Clock, Config, Delay, Exit, MemberConfig,
    disk::Disk,
    event_queue::{Event, Process},
    paper,
};
use etcd::{Server, State, tls};
use raft::{Configuration, Entries, Entry, EntryKind, Rules};
use units::{Arrange, Index, Micros, Term};

/// The run state of a member's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Power {
    /// The process is running.
    #[default]
    Up,
    /// The process is not running. Only its disk remains.
    Down,
    /// The process is frozen by SIGSTOP. It keeps its memory but handles no events.
    Frozen,
}

/// The maximum number of events queued for a frozen process. Further events are dropped, as with a
/// full socket buffer.
const STASH_MAX: usize = 4_096;

/// A node's membership status in the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MembershipState {
    /// The node is a member and has been started at least once.
    #[default]
    Member,
    /// The member was added, but its process has not been started yet.
    Waiting,
    /// The member was permanently removed. Its node and data remain in the simulation.
    Removed,
}

/// The size limits that one member is started with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The value of `--quota-backend-bytes`, as in [`etcd::Flags::quota_bytes`].
    pub quota_bytes: u64,
    /// The value of `--max-request-bytes`.
    pub request_bytes: usize,
}

impl Limits {
    pub const fn from_flags(flags: &etcd::Flags) -> Self {
        Self {
            quota_bytes: flags.quota_bytes,
            request_bytes: flags.request_bytes_max,
        }
    }
}

/// One simulated member: its etcd process, disk and clocks.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) member: Arc<MemberConfig>,
    pub(super) membership: MembershipState,
    /// Whether the member joined a running cluster (`--initial-cluster-state existing`) or was
    /// restored from a snapshot.
    pub(super) joined: bool,
    pub(super) identity: Arc<etcd::Identity>,
    /// If a removed member's data directory is still on this machine, the reason with which a newly
    /// started process will exit. `None` if there is no such directory.
    pub(super) stale_data: Option<Exit>,
    /// Size limits that override the cluster-wide flags for this member.
    pub(super) limits: Option<Limits>,
    /// The automatic compaction that overrides the cluster's setting for this member.
    pub(super) auto_compaction: Option<etcd::AutoCompaction>,
    pub(super) compactor_wakes_at: Micros,
    /// The member's TLS configuration, or `None` if it listens without TLS.
    pub(super) tls: Option<Arc<tls::Listener>>,
    pub(super) power: Power,
    /// The time at which the process was last frozen.
    pub(super) frozen_at: Micros,
    /// The number of times the process has been started.
    pub(super) epoch: u32,
    pub(super) server: Option<Server>,
    pub(super) disk: Disk,
    /// The number of entries that wrote to the backend since its last batch.
    pub(super) unbatched_entries: usize,
    pub(super) commit_scheduled: bool,
    pub(super) lease_loop_scheduled: bool,
    /// The state from a leader's snapshot that has been installed but is not synced to the WAL yet.
    /// etcd writes the snapshot file before it notifies Raft (`snapshot_handler`).
    pub(super) installing: Option<Arc<State>>,
    /// The backend batch that a slow disk is still committing, and the time at which it finishes.
    pub(super) committing: Option<(Micros, Arc<State>)>,
    pub(super) clock: Clock,
    /// Whether the member was removed before this process started. Such a process never serves
    /// clients, because it must first get its name and client URLs committed by the cluster (etcd's
    /// `ReadyNotify`).
    pub(super) never_ready: bool,
    /// The reason why the process is not running. `None` if it is running or has never been
    /// started.
    pub(super) exit: Option<Exit>,
    /// The exit reason, set when the process must exit while it handles the current event.
    pub(super) exiting: Option<Exit>,
    pub(super) started_at: Micros,
    /// The reading of the member's monotonic clock when the process started.
    pub(super) started_at_monotonic: Micros,
    pub(super) applies_until: Micros,
    /// The time at which the last pending WAL sync completes.
    pub(super) syncs_until: Micros,
    pub(super) missed_tick: bool,
    pub(super) stash: VecDeque<Event>,
    /// The number of completed WAL syncs.
    pub(super) syncs: u64,
    pub(super) change_stamp: u64,
}

impl Node {
    /// Creates an initial member of a new cluster, with a freshly formatted disk and no process
    /// yet.
    pub(super) fn new_founding_member(
        config: &Config,
        index: usize,
        boot: &ClusterBootstrap,
    ) -> Self {
        let member = &config.members[index];
        let identity = Arc::new(etcd::Identity {
            id: boot.ids[index],
            cluster: boot.cluster,
            name: member.name.clone(),
            client_urls: vec![member.client_url.clone()],
        });
        let disk = boot.founding_member_disk(index);
        let tls = config.kubeadm.then(|| Arc::new(tls::Listener::kubeadm()));
        Self {
            tls,
            ..Self::with_disk(identity, Arc::new(member.clone()), disk)
        }
    }

    /// Creates a member that was added to a running cluster. It has an empty disk and waits to be
    /// started. Until it has a name, it is named after its peer address.
    pub(super) fn new_added_member(
        identity: etcd::Identity,
        member: MemberConfig,
        boot: &ClusterBootstrap,
    ) -> Self {
        Self {
            membership: MembershipState::Waiting,
            joined: true,
            ..Self::with_disk(Arc::new(identity), Arc::new(member), boot.empty_disk())
        }
    }

    /// Creates a member whose disk holds a restored data directory.
    pub(super) fn new_restored_member(
        identity: etcd::Identity,
        member: MemberConfig,
        boot: etcd::backend::Boot,
    ) -> Self {
        Self {
            joined: true,
            ..Self::with_disk(
                Arc::new(identity),
                Arc::new(member),
                Disk::from_restored_data(boot),
            )
        }
    }

    fn with_disk(identity: Arc<etcd::Identity>, member: Arc<MemberConfig>, disk: Disk) -> Self {
        Self {
            member,
            membership: MembershipState::Member,
            joined: false,
            identity,
            stale_data: None,
            limits: None,
            auto_compaction: None,
            compactor_wakes_at: Micros::ZERO,
            tls: None,
            power: Power::Down,
            frozen_at: Micros::ZERO,
            epoch: 0,
            server: None,
            disk,
            unbatched_entries: 0,
            commit_scheduled: false,
            lease_loop_scheduled: false,
            installing: None,
            committing: None,
            clock: Clock::default(),
            never_ready: false,
            exit: None,
            exiting: None,
            started_at: Micros::ZERO,
            started_at_monotonic: Micros::ZERO,
            applies_until: Micros::ZERO,
            syncs_until: Micros::ZERO,
            missed_tick: false,
            stash: VecDeque::new(),
            syncs: 0,
            change_stamp: 0,
        }
    }

    /// Whether a removed member's data directory keeps this member from starting.
    pub const fn has_stale_data(&self) -> bool {
        self.stale_data.is_some()
    }

    /// Returns the reason with which a new member would exit if it started from this node's data
    /// directory, which belongs to a removed member. Returns `None` if the directory is empty.
    pub(super) fn exit_reason_if_data_dir_is_reused(&self) -> Option<Exit> {
        if self.disk.is_damaged() {
            Some(Exit::LogDamaged)
        } else if self.disk.is_wiped() {
            None
        } else if self.member.client_url.is_empty() || self.stale_data.is_some() {
            // The member never ran, so it left the directory unchanged.
            self.stale_data
        } else {
            Some(Exit::Removed)
        }
    }

    /// Resets the disk to its initial contents. A slow disk stays slow.
    pub(super) fn reformat(&mut self, index: usize, boot: &ClusterBootstrap) {
        let slow = self.disk.extra_delay();
        self.disk = match self.joined {
            true => boot.empty_disk(),
            false => boot.founding_member_disk(index),
        };
        self.disk.set_extra_delay(slow);
    }

    /// Starts a new process from the data on disk.
    pub(super) fn boot(&mut self, config: &Config, rules: Rules, now: Micros, seed: u64) {
        let limits = self
            .limits
            .unwrap_or_else(|| Limits::from_flags(&config.flags));
        let flags = etcd::Flags {
            rules,
            quota_bytes: limits.quota_bytes,
            request_bytes_max: limits.request_bytes,
            ..config.flags
        };
        self.epoch += 1;
        self.power = Power::Up;
        self.unbatched_entries = 0;
        self.commit_scheduled = false;
        self.lease_loop_scheduled = false;
        self.installing = None;
        self.committing = None;
        self.never_ready = self.membership == MembershipState::Removed;
        self.exit = None;
        self.exiting = None;
        self.started_at = now;
        self.started_at_monotonic = self.clock.monotonic_reading(now);
        self.disk.remove_torn_wal_record();
        self.applies_until = now;
        self.syncs_until = now;
        self.missed_tick = false;
        self.stash.clear();
        self.server = Some(Server::start(etcd::Start {
            identity: Arc::clone(&self.identity),
            flags,
            now: self.started_at_monotonic,
            unix: self.clock.wall_reading(config.unix, now),
            seed,
            recovered: self.disk.recover(),
            state: State::clone(self.disk.backend()),
        }));
    }

    /// Ends the process, leaving on disk the writes that survive this kind of exit.
    pub(super) fn end_process(&mut self, exit: Exit) {
        if exit == Exit::Stopped && !self.disk.is_full() {
            // A graceful shutdown closes the backend, which commits its batch (`backend.go`,
            // `Close`).
            self.commit_backend();
        }
        self.power = Power::Down;
        self.exit = Some(exit);
        self.server = None;
        let installing = self.installing.take();
        let snapshot_persisted = match exit {
            Exit::PowerLost => {
                self.disk.on_power_loss();
                false
            }
            Exit::Removed | Exit::Stopped => self.disk.on_clean_shutdown(),
            _ => self.disk.on_process_killed(),
        };
        self.committing = None;
        if let Some(state) = installing.filter(|_| snapshot_persisted) {
            self.store_backend_state(state);
        }
        self.stash.clear();
    }

    /// Queues an event for a frozen process to handle when it resumes. The event is dropped if the
    /// queue is full.
    pub(super) fn stash(&mut self, event: Event) {
        if self.stash.len() < STASH_MAX {
            self.stash.push_back(event);
        }
    }

    /// Returns the current state as a backend batch to commit. Returns `None` if the process is
    /// down or the state came from a snapshot that is not synced yet.
    pub(super) fn seal_backend_batch(&mut self) -> Option<Arc<State>> {
        let server = self.server.as_mut().filter(|_| self.installing.is_none())?;
        Some(server.commit())
    }

    /// Commits the backend's current batch to disk.
    pub(super) fn commit_backend(&mut self) {
        if let Some(batch) = self.seal_backend_batch() {
            self.store_backend_state(batch);
            self.unbatched_entries = 0;
        }
    }

    /// Stores `state` in the backend file and abandons any older batch that a slow disk is still
    /// committing, so that the older batch can't overwrite newer state. In etcd, a snapshot
    /// replaces the backend file, and the older batch is written to the deleted file
    /// (`openSnapshotBackend`).
    pub(super) fn store_backend_state(&mut self, state: Arc<State>) {
        self.committing = None;
        self.disk.commit_backend(state);
    }

    pub(super) const fn process(&self, member: usize) -> Process {
        Process {
            member,
            epoch: self.epoch,
        }
    }

    /// Whether the member's process is running and can accept clients.
    pub(super) fn accepts_clients(&self) -> bool {
        self.power == Power::Up && !self.never_ready
    }

    /// Whether `process` is this member's current process and is still running or frozen.
    pub(super) fn has_live_process(&self, process: Process) -> bool {
        self.epoch == process.epoch && self.power != Power::Down
    }

    /// Returns the member's name and URLs. A member that has never been started is named after its
    /// peer address and has no client URL.
    pub fn member(&self) -> &MemberConfig {
        &self.member
    }

    /// Returns when the last of the disk syncs that the process has started ends.
    pub const fn syncs_until(&self) -> Micros {
        self.syncs_until
    }

    /// Whether the node is a cluster member that has been started at least once and not removed.
    pub fn is_member(&self) -> bool {
        self.membership == MembershipState::Member
    }

    /// Returns the node's membership status in the cluster.
    pub const fn membership(&self) -> MembershipState {
        self.membership
    }

    /// Returns the member's ID, cluster ID, name and client URLs.
    pub fn identity(&self) -> &etcd::Identity {
        &self.identity
    }

    /// Returns whether the member's process is up, down or frozen.
    pub const fn power(&self) -> Power {
        self.power
    }

    /// Returns the number of WAL syncs that the member has completed, across restarts.
    pub const fn syncs(&self) -> u64 {
        self.syncs
    }

    /// Returns when the member's process was last started.
    pub const fn started_at(&self) -> Micros {
        self.started_at
    }

    /// Returns the number of times the member's process has been started.
    pub const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Returns the reason why the process is not running, or `None` if it is running or has never
    /// been started.
    pub const fn exit(&self) -> Option<Exit> {
        self.exit
    }

    /// Returns the machine's clocks. All times stored in the process, such as lease expiries, are
    /// readings of the monotonic clock.
    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Whether the machine has a repairable fault: clock skew or drift, or a full or slow disk.
    pub fn has_machine_fault(&self, now: Micros) -> bool {
        let clock = self.clock.wall_clock_skew(now) != 0 || self.clock.ppm() != 0;
        clock || self.disk.is_full() || self.disk.extra_delay() != Delay::default()
    }

    /// Returns the member's etcd server, or `None` while the member is down.
    pub const fn server(&self) -> Option<&Server> {
        self.server.as_ref()
    }

    /// Returns a counter that increases whenever the node may have changed. An unchanged value
    /// means that the node is unchanged.
    pub const fn change_stamp(&self) -> u64 {
        self.change_stamp
    }

    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// Returns the server's current state, or the state in the backend file while the member is
    /// down.
    pub fn state(&self) -> &State {
        self.server
            .as_ref()
            .map_or_else(|| self.disk.backend().as_ref(), Server::state)
    }
}

/// The initial IDs, log and state of the members of a new cluster.
pub(super) struct ClusterBootstrap {
    pub(super) ids: Vec<units::NodeId>,
    pub(super) cluster: u64,
    /// The bootstrap log: one configuration change per member, in term 1. Clusters that follow the
    /// Raft paper use `logs` instead.
    entries: Entries,
    /// The initial state. All members share it, so that data they apply identically is stored only
    /// once.
    state: Arc<State>,
    /// The initial state of a member that is added later.
    added_member_state: Arc<State>,
    /// The terms of each member's initial log entries, if the cluster follows the Raft paper.
    logs: Option<Vec<Vec<Term>>>,
}

impl ClusterBootstrap {
    pub(super) fn from_config(config: &Config) -> Self {
        let ids = config.member_ids();
        let mut order: Vec<usize> = (0..ids.len()).collect();
        order.arrange_by_key(|place| ids[*place]);
        let mut configuration = Configuration::default();
        let mut entries = Entries::starting_after(Index(0));
        for (index, place) in (1..).zip(order) {
            configuration.add_voter(ids[place]);
            let member = &config.members[place];
            let change = etcd::record::ConfChange {
                id: 0,
                r#type: 0,
                node_id: ids[place].0,
                context: Some(etcd::api::Member {
                    id: ids[place].0,
                    name: member.name.clone(),
                    peer_urls: vec![member.peer_url.clone()],
                    ..etcd::api::Member::default()
                }),
                is_promote: false,
            };
            entries.push(Entry {
                term: Term(1),
                index: Index(index),
                kind: EntryKind::ConfChange,
                data: change.to_bytes(),
            });
        }
        let new = |configuration| State::new(configuration, config.flags.minimum_ttl());
        let paper = config.flags.paper;
        let (state, joins) = if paper {
            let state = Arc::new(paper::initial_state(config, &ids, new(configuration)));
            (Arc::clone(&state), state)
        } else {
            (
                new(configuration).into(),
                new(Configuration::default()).into(),
            )
        };
        Self {
            cluster: etcd::cluster_id(&ids),
            ids,
            entries,
            state,
            added_member_state: joins,
            logs: paper.then(|| config.logs.clone()),
        }
    }

    /// Returns the initial disk of the founding member at `index`.
    fn founding_member_disk(&self, index: usize) -> Disk {
        let state = Arc::clone(&self.state);
        let Some(logs) = &self.logs else {
            return Disk::format(self.entries.clone(), state);
        };
        let highest_term = logs.iter().flatten().max().copied().unwrap_or_default();
        let terms = logs.get(index).map_or(&[][..], Vec::as_slice);
        Disk::with_uncommitted_log(paper::log_from_terms(terms), state, highest_term)
    }

    /// Returns the initial disk of a member that is added to a running cluster.
    fn empty_disk(&self) -> Disk {
        Disk::format(
            Entries::starting_after(Index(0)),
            Arc::clone(&self.added_member_state),
        )
    }
}
