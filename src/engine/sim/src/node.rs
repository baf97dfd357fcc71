//! One member as the world holds it: a process that may be dead or stopped, and its disks.

use std::{collections::VecDeque, sync::Arc};

use super::{
    Clock, Config, Delay, Exit, MemberConfig,
    agenda::{Event, Process},
    disk::Disk,
    paper,
};
use etcd::{Server, State, tls};
use raft::{Configuration, Entries, Entry, EntryKind, Rules};
use units::{Arrange, Index, Micros, Term};

/// Whether a member's process runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Power {
    /// Running.
    #[default]
    Up,
    /// Killed: only its disks are left.
    Down,
    /// Stopped with SIGSTOP: everything is kept, nothing moves.
    Frozen,
}

/// What a stopped process may find waiting; what comes beyond is lost, as in a full socket.
const STASH_MAX: usize = 4_096;

/// What a machine is to the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// A member that has started.
    #[default]
    Member,
    /// It was added, and no process has been started for it.
    Waiting,
    /// It was removed for good. What is left of it stays.
    Removed,
}

/// The size limits that one member is started with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// `--quota-backend-bytes`, as in [`etcd::Flags::quota_bytes`].
    pub quota_bytes: u64,
    /// `--max-request-bytes`.
    pub request_bytes: usize,
}

impl Limits {
    pub const fn of(flags: &etcd::Flags) -> Self {
        Self {
            quota_bytes: flags.quota_bytes,
            request_bytes: flags.request_bytes_max,
        }
    }
}

/// One member.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) member: Arc<MemberConfig>,
    pub(super) standing: Standing,
    /// It was added to a cluster that ran (`--initial-cluster-state existing`).
    pub(super) joined: bool,
    pub(super) identity: Arc<etcd::Identity>,
    /// Set while the data directory of a removed member is still on this machine: how a process
    /// that is started on that directory exits.
    pub(super) stale_data: Option<Exit>,
    /// Replaces the limits in the world's flags for this member.
    pub(super) limits: Option<Limits>,
    /// How it listens, where that isn't plainly.
    pub(super) tls: Option<Arc<tls::Listener>>,
    pub(super) power: Power,
    /// When its process was last stopped.
    pub(super) frozen: Micros,
    /// Starts of the process so far.
    pub(super) epoch: u32,
    pub(super) server: Option<Server>,
    pub(super) disk: Disk,
    /// Entries that wrote to the backend since its last batch.
    pub(super) dirty: usize,
    pub(super) commit_planned: bool,
    pub(super) lease_loop_planned: bool,
    /// The state of a snapshot that replaced everything and is not synced yet. Its file is on disk
    /// since before Raft was told of it (`snapshot_handler`).
    pub(super) installing: Option<Arc<State>>,
    /// The backend's batch that a slow disk is taking, and when it has it.
    pub(super) committing: Option<(Micros, Arc<State>)>,
    pub(super) clock: Clock,
    /// It was removed before its process began, so it never gets ready for clients: first it would
    /// have to publish itself through a leader (`ReadyNotify`).
    pub(super) barred: bool,
    /// Why its process does not run, if it doesn't.
    pub(super) exit: Option<Exit>,
    /// Why its process ends with the event that it is handling.
    pub(super) exiting: Option<Exit>,
    pub(super) started: Micros,
    /// What its steady clock read then.
    pub(super) booted: Micros,
    pub(super) applies_until: Micros,
    /// When the last write that it has to sync will be.
    pub(super) syncs_until: Micros,
    pub(super) missed_tick: bool,
    pub(super) stash: VecDeque<Event>,
    /// How often its log was synced.
    pub(super) syncs: u64,
    pub(super) touched: u64,
}

impl Node {
    /// A member with freshly formatted disks and no process yet.
    pub(super) fn format(config: &Config, place: usize, boot: &Boot) -> Self {
        let member = &config.members[place];
        let identity = Arc::new(etcd::Identity {
            id: boot.ids[place],
            cluster: boot.cluster,
            name: member.name.clone(),
            client_urls: vec![member.client_url.clone()],
        });
        let disk = boot.disk(place);
        let tls = config.kubeadm.then(|| Arc::new(tls::Listener::kubeadm()));
        Self {
            tls,
            ..Self::of(identity, Arc::new(member.clone()), disk)
        }
    }

    /// A member that was added to a running cluster: its disks are empty, and it waits for a
    /// process. Without a name it goes by its peer address.
    pub(super) fn added(identity: etcd::Identity, member: MemberConfig, boot: &Boot) -> Self {
        Self {
            standing: Standing::Waiting,
            joined: true,
            ..Self::of(Arc::new(identity), Arc::new(member), boot.empty_disk())
        }
    }

    /// A member with the data of a data directory on its disks.
    pub(super) fn restored(
        identity: etcd::Identity,
        member: MemberConfig,
        boot: etcd::backend::Boot,
    ) -> Self {
        Self {
            joined: true,
            ..Self::of(Arc::new(identity), Arc::new(member), Disk::restored(boot))
        }
    }

    fn of(identity: Arc<etcd::Identity>, member: Arc<MemberConfig>, disk: Disk) -> Self {
        Self {
            member,
            standing: Standing::Member,
            joined: false,
            identity,
            stale_data: None,
            limits: None,
            tls: None,
            power: Power::Down,
            frozen: Micros::ZERO,
            epoch: 0,
            server: None,
            disk,
            dirty: 0,
            commit_planned: false,
            lease_loop_planned: false,
            installing: None,
            committing: None,
            clock: Clock::default(),
            barred: false,
            exit: None,
            exiting: None,
            started: Micros::ZERO,
            booted: Micros::ZERO,
            applies_until: Micros::ZERO,
            syncs_until: Micros::ZERO,
            missed_tick: false,
            stash: VecDeque::new(),
            syncs: 0,
            touched: 0,
        }
    }

    /// Whether a removed member's data directory keeps this member from starting.
    pub const fn has_stale_data(&self) -> bool {
        self.stale_data.is_some()
    }

    /// How a new member exits if it is started on this node's data directory, which holds the ID
    /// of a removed member. Returns `None` if the directory is empty.
    pub(super) fn exit_of_successor(&self) -> Option<Exit> {
        if self.disk.is_damaged() {
            Some(Exit::LogDamaged)
        } else if self.disk.is_wiped() {
            None
        } else if self.member.client_url.is_empty() || self.stale_data.is_some() {
            // It never ran, so the directory is as it found it.
            self.stale_data
        } else {
            Some(Exit::Removed)
        }
    }

    /// Formats the disks once more; they stay as slow as they are.
    pub(super) fn reformat(&mut self, place: usize, boot: &Boot) {
        let slow = self.disk.slow();
        self.disk = match self.joined {
            true => boot.empty_disk(),
            false => boot.disk(place),
        };
        self.disk.set_slow(slow);
    }

    /// Starts a process from the disks.
    pub(super) fn boot(&mut self, config: &Config, rules: Rules, now: Micros, seed: u64) {
        let limits = self.limits.unwrap_or_else(|| Limits::of(&config.flags));
        let flags = etcd::Flags {
            rules,
            quota_bytes: limits.quota_bytes,
            request_bytes_max: limits.request_bytes,
            ..config.flags
        };
        self.epoch += 1;
        self.power = Power::Up;
        self.dirty = 0;
        self.commit_planned = false;
        self.lease_loop_planned = false;
        self.installing = None;
        self.committing = None;
        let waits = !config.flags.manner().serves_unpublished;
        self.barred = self.standing == Standing::Removed && waits;
        self.exit = None;
        self.exiting = None;
        self.started = now;
        self.booted = self.clock.steady(now);
        self.disk.repair();
        self.applies_until = now;
        self.syncs_until = now;
        self.missed_tick = false;
        self.stash.clear();
        self.server = Some(Server::start(etcd::Start {
            identity: Arc::clone(&self.identity),
            flags,
            now: self.booted,
            unix: self.clock.wall(config.unix, now),
            seed,
            recovered: self.disk.recover(),
            state: State::clone(self.disk.backend()),
        }));
    }

    /// Ends the process.
    pub(super) fn end(&mut self, exit: Exit) {
        if exit == Exit::Stopped && !self.disk.is_full() {
            // It closes its backend, which commits (`backend.go`, `Close`).
            self.commit_backend();
        }
        self.power = Power::Down;
        self.exit = Some(exit);
        self.server = None;
        let installing = self.installing.take();
        let installs = match exit {
            Exit::PowerLost => {
                self.disk.power_lost();
                false
            }
            Exit::Removed | Exit::Stopped => self.disk.closed(),
            _ => self.disk.killed(),
        };
        self.committing = None;
        if let Some(state) = installing.filter(|_| installs) {
            self.keep(state);
        }
        self.stash.clear();
    }

    /// Keeps what a stopped process will find when it goes on.
    pub(super) fn stash(&mut self, event: Event) {
        if self.stash.len() < STASH_MAX {
            self.stash.push_back(event);
        }
    }

    /// The backend's batch as it stands; none if the state came with a snapshot that is not synced
    /// yet.
    pub(super) fn batch(&mut self) -> Option<Arc<State>> {
        let server = self.server.as_mut().filter(|_| self.installing.is_none())?;
        Some(server.commit())
    }

    /// Commits the backend's batch.
    pub(super) fn commit_backend(&mut self) {
        if let Some(batch) = self.batch() {
            self.keep(batch);
            self.dirty = 0;
        }
    }

    /// The backend's file holds this state from now on. An older batch that a slow disk is still
    /// taking never comes after it: where a snapshot took the file's place, it goes to a file that
    /// is gone (`openSnapshotBackend`).
    pub(super) fn keep(&mut self, state: Arc<State>) {
        self.committing = None;
        self.disk.commit_backend(state);
    }

    pub(super) const fn process(&self, member: usize) -> Process {
        Process {
            member,
            epoch: self.epoch,
        }
    }

    /// Whether its process takes clients now.
    pub(super) fn serves(&self) -> bool {
        self.power == Power::Up && !self.barred
    }

    /// Whether its process is this one, running or stopped.
    pub(super) fn is(&self, process: Process) -> bool {
        self.epoch == process.epoch && self.power != Power::Down
    }

    /// Its name and addresses. A member that no process was started for goes by its peer address
    /// and has no client URL.
    pub fn member(&self) -> &MemberConfig {
        &self.member
    }

    /// Whether it is a member that has started once.
    pub fn is_member(&self) -> bool {
        self.standing == Standing::Member
    }

    /// What it is to the cluster.
    pub const fn standing(&self) -> Standing {
        self.standing
    }

    /// Who it is.
    pub fn identity(&self) -> &etcd::Identity {
        &self.identity
    }

    /// Whether its process runs.
    pub const fn power(&self) -> Power {
        self.power
    }

    /// How often its write-ahead log was synced since the cluster began.
    pub const fn syncs(&self) -> u64 {
        self.syncs
    }

    /// How often it was started.
    pub const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Why its process does not run, if it doesn't.
    pub const fn exit(&self) -> Option<Exit> {
        self.exit
    }

    /// Its machine's clocks. All times that its process holds (expiries of leases) are readings of
    /// the steady one.
    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Whether its clocks or disks are not as they should be and can be healed.
    pub fn is_amiss(&self, now: Micros) -> bool {
        let clock = self.clock.offset(now) != 0 || self.clock.ppm() != 0;
        clock || self.disk.is_full() || self.disk.slow() != Delay::default()
    }

    /// Its process; `None` while it is down.
    pub const fn server(&self) -> Option<&Server> {
        self.server.as_ref()
    }

    /// Grows whenever it may have changed; equal numbers are an equal member.
    pub const fn touched(&self) -> u64 {
        self.touched
    }

    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The state it has, or while it is down, the one its backend holds.
    pub fn state(&self) -> &State {
        self.server
            .as_ref()
            .map_or_else(|| self.disk.backend().as_ref(), Server::state)
    }
}

/// What the members of a new cluster start from.
pub(super) struct Boot {
    pub(super) ids: Vec<units::NodeId>,
    pub(super) cluster: u64,
    /// One configuration change for each member, in term 1; none in the paper's.
    entries: Entries,
    /// One for all: what they apply alike they then keep once.
    state: Arc<State>,
    /// What a member begins with that is added later.
    joins: Arc<State>,
    /// The logs that the paper's members begin with.
    logs: Option<Vec<Vec<Term>>>,
}

impl Boot {
    pub(super) fn of(config: &Config) -> Self {
        let ids = config.member_ids();
        let mut order: Vec<usize> = (0..ids.len()).collect();
        order.arrange_by_key(|place| ids[*place]);
        let mut configuration = Configuration::default();
        let mut entries = Entries::after(Index(0));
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
            let state = Arc::new(paper::founded(config, &ids, new(configuration)));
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
            joins,
            logs: paper.then(|| config.logs.clone()),
        }
    }

    /// What the member at a place begins with.
    fn disk(&self, place: usize) -> Disk {
        let state = Arc::clone(&self.state);
        let Some(logs) = &self.logs else {
            return Disk::format(self.entries.clone(), state);
        };
        let newest = logs.iter().flatten().max().copied().unwrap_or_default();
        let own = logs.get(place).map_or(&[][..], Vec::as_slice);
        Disk::written(paper::log(own), state, newest)
    }

    /// What a member begins with that was added to a running cluster.
    fn empty_disk(&self) -> Disk {
        Disk::format(Entries::after(Index(0)), Arc::clone(&self.joins))
    }
}
