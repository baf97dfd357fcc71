//! Fault injection: the faults and repairs that a user can apply to a running cluster.

#![warn(clippy::wildcard_enum_match_arm)]

#[cfg(doc)]
use super::{DRIFT_RANGE, SKEW_MAX};
use super::{
    Delay, Exit, PacketAction, World,
    event_queue::Event,
    node::{MembershipState, Power},
};
use etcd::{Input, Server};
use raft::{Role, Rules};
use units::Micros;

/// A fault to inject into the cluster, or a repair. Members are identified by their index in the
/// configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A fault that affects the process of the member at this index.
    Process(usize, ProcessFault),
    /// A fault that affects the clocks or disk of the member at this index.
    Machine(usize, MachineFault),
    /// A fault that affects one direction of the link between two members.
    Link {
        /// The index of the sending member.
        from: usize,
        /// The index of the receiving member.
        to: usize,
        what: LinkFault,
    },
    /// Starts the process of a newly added member, with an empty disk.
    Start {
        /// The value of `--name`.
        name: String,
        /// The value of `--initial-advertise-peer-urls`. If empty, the URL is derived from the name
        /// (`infra1`, `infra2`, …) or taken from the only member that is waiting to start.
        peer: String,
        /// The value of `--advertise-client-urls`. If empty, a free URL of the tutorial's members
        /// (`infra1`, `infra2`, …) is used.
        client: String,
    },
    /// Cuts all links to and from the member at this index.
    Isolate(usize),
    /// Cuts the links between these groups of members and reconnects the links within each group.
    /// Unlisted members form one more group.
    Partition(Vec<Vec<usize>>),
    /// Heals every link, reconnects every client job, and repairs every machine as
    /// [`MachineFault::Heal`] does.
    HealAll,
    /// Drops, delays or otherwise manipulates one packet in flight.
    Message {
        /// The ID of the packet.
        id: u64,
        /// The action to apply to the packet.
        act: PacketAction,
    },
    /// Disables or re-enables one Raft safety rule on all members, to show what would happen if
    /// etcd lacked that rule.
    Rule {
        /// The index of the rule in [`Rules::ALL`].
        rule: usize,
        /// Whether the members should follow the rule.
        on: bool,
    },
}

/// A fault that affects a member's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessFault {
    /// Sends SIGKILL. Writes that already reached the operating system survive.
    Kill,
    /// Sends SIGINT: the member disconnects its clients, transfers leadership and exits. SIGKILL
    /// follows after 10 s.
    Stop,
    /// Shuts the process down gracefully and starts it again. A process that is down is just
    /// started.
    StopAndStart,
    /// Cuts the machine's power, which ends the process and loses all unsynced writes.
    LoseTail,
    /// Starts the process, killing it first if it is running.
    Restart,
    /// Restarts the process with `--force-new-cluster`, so that it continues without the other
    /// members.
    ForceNewCluster,
    /// Freezes the process with SIGSTOP.
    Freeze,
    /// Resumes a frozen process with SIGCONT.
    Thaw,
    /// Expires the member's election timer (`MsgHup`), so that it campaigns, starting with a
    /// pre-vote if pre-vote is enabled.
    TimeoutNow,
}

/// A fault or repair that affects a member's clocks or disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineFault {
    /// Sets the wall clock's offset from true time, in microseconds: positive is ahead, negative is
    /// behind and zero is correct. The offset is limited to [`SKEW_MAX`] either way. See
    /// [`super::Clock`] for what skew affects.
    Skew(i64),
    /// Sets the clock drift in parts per million, within [`DRIFT_RANGE`]: positive is fast,
    /// negative is slow and zero is correct.
    Drift(i32),
    /// Adds this delay to each WAL sync and each backend commit. Its base and spread are each
    /// limited to [`DELAY_MAX`]. Zero removes the delay.
    SlowDisk(Delay),
    /// `true` fills the disk, and `false` frees it. While the disk is full, the process exits as soon
    /// as one of its files must grow, and it cannot start again.
    FullDisk(bool),
    /// Leaves the last WAL record of a member that is down half written. The next start truncates
    /// the record.
    TearRecord,
    /// Corrupts bytes in the middle of the WAL of a member that is down. The member can then no
    /// longer start from that WAL.
    DamageLog,
    /// Erases all data of a member that is down. The member keeps its name and ID.
    WipeDisk,
    /// Removes clock skew and drift, and makes the disk fast and not full. Lost data is not
    /// restored.
    Heal,
}

/// A fault or repair that affects one direction of a link between members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    /// Cuts the link, so that all packets are lost, or [stalled](super::Config::cuts_stall).
    Cut,
    /// Removes all faults from the link and releases the packets held on it.
    Heal,
    /// Sets the packet loss rate, in parts per million.
    Loss(u32),
    /// Adds this delay to the normal link latency. Its base and spread are each limited to
    /// [`DELAY_MAX`]. Zero removes the delay.
    Delay(Delay),
    /// Sets the rate at which packets are delivered twice, in parts per million. Real TCP never
    /// duplicates data, so packets that etcd can't handle twice are exempt
    /// ([`super::Packet::is_safe_to_duplicate`]).
    Duplication(u32),
    /// Sets the rate at which packets are delayed so that later ones can overtake them, in parts
    /// per million. TCP never does this.
    Reordering(u32),
}

/// The longest delay that a fault can inject.
pub const DELAY_MAX: Micros = Micros::from_secs(3_600);

/// The reason why a fault was rejected. A `usize` field is a member index unless stated otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultError {
    /// There is no member at this index.
    NoSuchMember(usize),
    /// The member is down.
    Down(usize),
    /// The member was added to the cluster, but its process has never been started.
    NeverStarted(usize),
    /// No added member is waiting to be started, or none is waiting at the given peer URL.
    NobodyWaits,
    /// Several added members are waiting to be started, and the fault does not identify one of
    /// them.
    SeveralWait,
    /// The member at this index already has the requested name.
    NameTaken(usize),
    /// The member is already shutting down.
    Stopping(usize),
    /// The member's process is frozen.
    Frozen(usize),
    /// The member's process is not frozen.
    NotFrozen(usize),
    /// The member's process is still running, so its files cannot be modified.
    Running(usize),
    /// The member's WAL has no record that could be torn.
    NoRecord(usize),
    /// The member's last WAL record is already torn.
    Torn(usize),
    /// The member's disk is already wiped.
    Wiped(usize),
    /// The member is already the leader.
    Leads(usize),
    /// The member is not a voter, so it never campaigns.
    NoVoter(usize),
    /// The member's clock or disk is already in the requested state.
    Unchanged(usize),
    /// Both ends of the link are the same member.
    SameMember(usize),
    /// No packet with this ID is in flight.
    NoSuchMessage(u64),
    /// The packet with this ID is already held.
    Held(u64),
    /// The packet with this ID is not held.
    NotHeld(u64),
    /// The packet cannot be delivered because its link is cut.
    CutLink {
        /// The index of the sending member.
        from: usize,
        /// The index of the receiving member.
        to: usize,
    },
    /// There is no Raft rule at this index.
    NoSuchRule(usize),
    /// The Raft rule is already enabled or disabled as requested.
    Rule {
        /// The index of the rule in [`Rules::ALL`].
        rule: usize,
        /// Whether the rule is enabled.
        on: bool,
    },
}

impl World {
    /// Injects a fault at the current simulated time.
    ///
    /// # Errors
    /// Returns the reason why the fault does not apply. The simulation is unchanged in that case.
    pub fn fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        match fault {
            Fault::Process(member, what) => self.apply_process_fault(*member, *what)?,
            Fault::Machine(member, what) => self.apply_machine_fault(*member, *what)?,
            Fault::Link { from, to, what } => {
                self.check_link_endpoints(*from, *to)?;
                self.apply_link_fault((*from, *to), *what);
            }
            Fault::Start { name, peer, client } => self.start_added_member(name, peer, client)?,
            Fault::Isolate(member) => {
                self.power_state(*member)?;
                let others = (0..self.nodes.len()).filter(|other| other != member);
                others.for_each(|other| self.cut_both_directions(*member, other));
            }
            Fault::HealAll => {
                for (from, to) in self.directed_member_pairs() {
                    self.heal_link(from, to);
                }
                (0..self.nodes.len()).for_each(|member| self.heal_machine(member));
                self.reconnect_all_jobs();
            }
            Fault::Partition(groups) => self.partition(groups)?,
            Fault::Message { id, act } => self.apply_packet_action(*id, *act)?,
            Fault::Rule { rule, on } => self.set_raft_safety_rule(*rule, *on)?,
        }
        Ok(())
    }

    /// Enables or disables a Raft rule on all members.
    fn set_raft_safety_rule(&mut self, rule: usize, on: bool) -> Result<(), FaultError> {
        let Some((_, flag)) = Rules::ALL.get(rule) else {
            return Err(FaultError::NoSuchRule(rule));
        };
        let unchanged = std::mem::replace(flag(&mut self.rules), on) == on;
        if unchanged {
            return Err(FaultError::Rule { rule, on });
        }
        let rules = self.rules;
        for member in 0..self.nodes.len() {
            if let Some(server) = &mut self.node_mut(member).server {
                server.set_rules(rules);
            }
        }
        Ok(())
    }

    fn apply_process_fault(
        &mut self,
        member: usize,
        fault: ProcessFault,
    ) -> Result<(), FaultError> {
        let power = self.power_state(member)?;
        match fault {
            ProcessFault::Kill => {
                reject_if_down(member)(power)?;
                self.end_process(member, Exit::Killed);
            }
            ProcessFault::Stop => {
                reject_if_down(member)(power)?;
                self.begin_shutdown(member, false)?;
            }
            ProcessFault::StopAndStart if power == Power::Down => self.start_process(member)?,
            ProcessFault::StopAndStart => self.begin_shutdown(member, true)?,
            ProcessFault::LoseTail => {
                reject_if_down(member)(power)?;
                self.end_process(member, Exit::PowerLost);
            }
            ProcessFault::Restart => {
                if power != Power::Down {
                    self.end_process(member, Exit::Killed);
                }
                self.start_process(member)?;
            }
            ProcessFault::ForceNewCluster => self.force_new_cluster(member)?,
            ProcessFault::Freeze => match reject_if_down(member)(power)? {
                Power::Frozen => return Err(FaultError::Frozen(member)),
                Power::Up | Power::Down => {
                    let now = self.now;
                    let node = self.node_mut(member);
                    (node.power, node.frozen_at) = (Power::Frozen, now);
                    let process = node.process(member);
                    self.arm_keepalives_on_freeze(process);
                }
            },
            ProcessFault::Thaw => {
                if power != Power::Frozen {
                    return Err(FaultError::NotFrozen(member));
                }
                self.thaw(member);
            }
            ProcessFault::TimeoutNow => self.expire_election_timer(member)?,
        }
        Ok(())
    }

    pub(super) fn start_process(&mut self, member: usize) -> Result<(), FaultError> {
        self.start_redis(member);
        let node = &self.nodes[member];
        if node.membership != MembershipState::Waiting {
            self.boot_member(member);
        } else if node.member.client_url.is_empty() {
            return Err(FaultError::NeverStarted(member));
        } else {
            // A member was started on this machine before, so its name and client URL can be
            // reused.
            self.start_waiting_member(member);
        }
        Ok(())
    }

    /// Expires a member's election timer, so that it campaigns.
    fn expire_election_timer(&mut self, member: usize) -> Result<(), FaultError> {
        if self.power_state(member).and_then(reject_if_down(member))? == Power::Frozen {
            return Err(FaultError::Frozen(member));
        }
        let node = &self.nodes[member];
        let process = node.process(member);
        if let Some(raft) = node.server().map(Server::raft) {
            if raft.role() == Role::Leader {
                return Err(FaultError::Leads(member));
            }
            if !raft.configuration().is_voter(raft.id()) {
                return Err(FaultError::NoVoter(member));
            }
        }
        self.step_server(process, Input::TimeOut);
        Ok(())
    }

    fn apply_link_fault(&mut self, (from, to): (usize, usize), fault: LinkFault) {
        match fault {
            LinkFault::Cut => self.set_link_cut(from, to, true),
            LinkFault::Heal => self.heal_link(from, to),
            LinkFault::Loss(ppm) => self.set_link_loss(from, to, ppm),
            LinkFault::Delay(delay) => self.network.set_delay(from, to, clamp_delay(delay)),
            LinkFault::Duplication(ppm) => self.network.set_duplication(from, to, ppm),
            LinkFault::Reordering(ppm) => self.network.set_reordering(from, to, ppm),
        }
    }

    pub(super) fn power_state(&self, member: usize) -> Result<Power, FaultError> {
        self.nodes
            .get(member)
            .map(|node| node.power)
            .ok_or(FaultError::NoSuchMember(member))
    }

    fn check_link_endpoints(&self, from: usize, to: usize) -> Result<(), FaultError> {
        self.power_state(from)?;
        self.power_state(to)?;
        if from == to {
            Err(FaultError::SameMember(from))
        } else {
            Ok(())
        }
    }

    fn heal_link(&mut self, from: usize, to: usize) {
        self.set_link_loss(from, to, 0);
        self.network.set_delay(from, to, Delay::default());
        self.network.set_duplication(from, to, 0);
        self.network.set_reordering(from, to, 0);
        self.set_link_cut(from, to, false);
        self.release_held_packets(from, to);
    }

    fn cut_both_directions(&mut self, one: usize, other: usize) {
        self.set_link_cut(one, other, true);
        self.set_link_cut(other, one, true);
    }

    fn directed_member_pairs(&self) -> Vec<(usize, usize)> {
        let members = self.nodes.len();
        (0..members)
            .flat_map(|from| (0..members).map(move |to| (from, to)))
            .filter(|(from, to)| from != to)
            .collect()
    }

    fn partition(&mut self, groups: &[Vec<usize>]) -> Result<(), FaultError> {
        for member in groups.iter().flatten() {
            self.power_state(*member)?;
        }
        let group = |member: usize| groups.iter().position(|group| group.contains(&member));
        let cut = |from, to| group(from) != group(to);
        for (from, to) in self.directed_member_pairs() {
            self.set_link_cut(from, to, cut(from, to));
        }
        Ok(())
    }

    fn thaw(&mut self, member: usize) {
        let now = self.now;
        let node = self.node_mut(member);
        node.power = Power::Up;
        let missed_tick = std::mem::take(&mut node.missed_tick);
        let stash = std::mem::take(&mut node.stash);
        let process = node.process(member);
        for event in stash {
            self.event_queue.schedule(now, event);
        }
        if missed_tick {
            self.event_queue.schedule(now, Event::LateTick(process));
        }
    }
}

pub(super) fn clamp_delay(delay: Delay) -> Delay {
    Delay {
        base: delay.base.min(DELAY_MAX),
        spread: delay.spread.min(DELAY_MAX),
    }
}

fn reject_if_down(member: usize) -> impl Fn(Power) -> Result<Power, FaultError> {
    move |power| match power {
        Power::Down => Err(FaultError::Down(member)),
        Power::Up | Power::Frozen => Ok(power),
    }
}
