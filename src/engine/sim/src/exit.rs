//! Process exits: the reasons why a member is not running, and the failures that make etcd exit by
//! itself.

use super::{Node, Packet, Payload, World, event_queue::Event};
use etcd::api::Error;
use raft::Body;
use units::{Index, NodeId, sentences};

/// The reason why a member's process is not running. If etcd exited by itself, `Display` prints
/// etcd's own error message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// The process was killed with SIGKILL.
    Killed,
    /// The process shut down gracefully after SIGINT.
    Stopped,
    /// The member's machine lost power.
    PowerLost,
    /// The disk was full when etcd wrote to the write-ahead log, which is fatal (`raft.go`).
    WalFull,
    /// The disk was full when etcd committed a backend batch, which is fatal (`batch_tx.go`).
    BackendFull,
    /// The member was removed from the cluster, so etcd exited.
    Removed,
    /// A record in the write-ahead log failed its checksum (`wal/decoder.go`).
    LogDamaged,
    /// The member was started with `--force-new-cluster`, but its log ends before its commit index
    /// (`bootstrapWALFromSnapshot`).
    LogShort {
        /// The highest index that the backend or the WAL records as committed.
        commit: Index,
        last: Index,
    },
    /// The member has no data, but its peers already know a member with its ID
    /// (`isMemberBootstrapped`).
    Bootstrapped(NodeId),
    /// Raft panicked because the leader reported a commit index beyond the member's log, which
    /// means that the member lost entries it had acknowledged (`raft/log.go`, `commitTo`).
    LogLost {
        /// The commit index that the leader sent.
        commit: Index,
        last: Index,
    },
}

impl Exit {
    /// Whether etcd exited by itself with an error message, rather than because of a signal or a
    /// power failure.
    pub const fn is_self_initiated(self) -> bool {
        !matches!(self, Self::Killed | Self::Stopped | Self::PowerLost)
    }
}

sentences! { Exit:
    Self::Killed => "signal: killed", "被杀掉";
    Self::Stopped => "signal: interrupt", "正常停止";
    Self::PowerLost => "power failure", "断电";
    // The remaining messages are etcd's own, so they are not translated.
    Self::WalFull =>
        [own = "failed to save Raft hard state and entries: no space left on device"] "{own}";
    Self::BackendFull => [own = "failed to commit tx: no space left on device"] "{own}";
    Self::LogDamaged => [own = "walpb: crc mismatch"] "{own}";
    Self::LogShort { commit, last } => [own = format!(
        "adjusted commit index {} exceeds the last WAL entry index {}",
        commit.0, last.0
    )] "{own}";
    Self::Removed => [own = "the member has been permanently removed from the cluster"] "{own}";
    Self::Bootstrapped(id) => [own = format!("member {id} has already been bootstrapped")] "{own}";
    Self::LogLost { commit, last } => [own = format!(
        "tocommit({}) is out of range [lastIndex({})]. Was the raft log corrupted, truncated, or \
         lost?",
        commit.0, last.0
    )] "{own}";
}

/// The maximum number of exits stored until `take_exits` is called. Further exits are discarded.
const PENDING_EXITS_MAX: usize = 64;

impl World {
    /// Ends a member's process and breaks its client connections. Writes that reached the operating
    /// system survive unless `exit` is a power failure.
    pub(super) fn end_process(&mut self, member: usize, exit: Exit) {
        let (now, process) = (self.now, self.nodes[member].process(member));
        let unread = std::mem::take(&mut self.node_mut(member).stash);
        for event in unread {
            if let Event::Deliver(packet) = event {
                self.lose_packet(*packet, now);
            }
        }
        self.close_stalled_connections(member, exit);
        let tail = self.uncommitted_entries(member);
        self.node_mut(member).end_process(exit);
        self.record_dropped_entries(member, &tail, None);
        self.start_backoff_of_all_clients();
        self.fail_calls_to_process(process, &Error::CONNECTION_BROKEN);
        self.break_streams(process, &Error::CONNECTION_BROKEN);
        self.notify_shutdown_waiters(process);
        if exit == Exit::PowerLost {
            self.power_off_redis(member);
        }
    }

    /// Ends the member's process if it was marked to exit while handling the current event.
    pub(super) fn end_process_if_exiting(&mut self, member: usize) {
        if self.nodes[member].exiting.is_none() {
            return;
        }
        if let Some(exit) = self.node_mut(member).exiting.take() {
            self.end_process(member, exit);
            self.report_exit(member, exit);
        }
    }

    /// Queues an exit for `take_exits` if etcd exited by itself, rather than through an injected
    /// signal or power failure.
    pub(super) fn report_exit(&mut self, member: usize, exit: Exit) {
        if self.exits.len() < PENDING_EXITS_MAX && exit.is_self_initiated() {
            self.exits.push((member, exit));
        }
    }

    /// Returns the member index and exit reason of each process that exited by itself since the
    /// last call.
    pub fn take_exits(&mut self) -> Vec<(usize, Exit)> {
        std::mem::take(&mut self.exits)
    }

    /// Returns the reason why the member's process cannot start from its disk, or `None` if it can
    /// start.
    pub(super) fn startup_failure(&self, member: usize) -> Option<Exit> {
        let disk = &self.nodes[member].disk;
        if disk.is_full() {
            // etcd commits a batch when it opens its backend.
            return Some(Exit::BackendFull);
        }
        if disk.is_damaged() {
            return Some(Exit::LogDamaged);
        }
        let already_bootstrapped = disk.is_wiped()
            && !self.nodes[member].joined
            && self.is_known_to_a_reachable_peer(member);
        already_bootstrapped.then(|| Exit::Bootstrapped(self.nodes[member].identity.id))
    }

    /// Whether a reachable peer already knows this member and its client URLs. A member without
    /// data makes this check before it bootstraps a new cluster, and exits if the answer is yes.
    fn is_known_to_a_reachable_peer(&self, member: usize) -> bool {
        let id = self.nodes[member].identity.id;
        let is_reachable = |other: &usize| {
            *other != member
                && self.nodes[*other].power == super::Power::Up
                && !self.network.is_cut(member, *other)
                && !self.network.is_cut(*other, member)
        };
        let knows_member = |other: usize| {
            let known = self.nodes[other].state().members.get(&id);
            known.is_some_and(|member| !member.client_urls.is_empty())
        };
        (0..self.nodes.len()).filter(is_reachable).any(knows_member)
    }
}

impl Node {
    /// Returns the Raft panic that `packet` would cause, if any. Raft panics on a heartbeat whose
    /// commit index is beyond the log, because the member must have lost entries it had
    /// acknowledged.
    pub(super) fn panic_caused_by(&self, packet: &Packet) -> Option<Exit> {
        let Payload::Raft(messages) = &packet.payload else {
            return None;
        };
        let raft = self.server()?.raft();
        let (term, last) = (raft.term(), raft.log().last_index());
        let beyond = messages.iter().find_map(|(message, _)| match message.body {
            Body::Heartbeat { commit, .. } if message.term >= term && commit > last => Some(commit),
            _ => None,
        });
        beyond.map(|commit| Exit::LogLost { commit, last })
    }
}

/// The state for crash tests: how many crash points have been passed, and the point at which a
/// process should exit. A crash point is a moment at which a crash would leave the disk in a
/// distinct state.
///
/// There is a crash point before and after each WAL write, WAL sync, backend commit, backend commit
/// for a snapshot, and the log compaction that follows a snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct CrashPoints {
    passed: u64,
    scheduled_exit: Option<(u64, Exit)>,
}

impl World {
    /// Counts one crash point. Returns `true`, and marks the member as exiting, if an exit was
    /// scheduled for this point.
    pub(super) fn count_crash_point_and_check_exit(&mut self, member: usize) -> bool {
        let CrashPoints {
            passed: seen,
            scheduled_exit: end_at,
        } = &mut self.crash_points;
        *seen += 1;
        let due = end_at.take_if(|(at, _)| *at == *seen);
        if let Some((_, exit)) = due {
            self.node_mut(member).exiting = Some(exit);
        }
        due.is_some()
    }

    /// Returns the number of crash points that all members have passed so far. There is one before
    /// and after each WAL write, WAL sync, backend commit and log compaction.
    pub const fn crash_points_passed(&self) -> u64 {
        self.crash_points.passed
    }

    /// Makes the process that reaches the given crash point exit there. Crash points are counted
    /// from the start of the simulation. This is for crash tests only: scripts cannot express it.
    pub fn exit_at_crash_point(&mut self, crash_point: u64, exit: Exit) {
        self.crash_points.scheduled_exit = Some((crash_point, exit));
    }
}
