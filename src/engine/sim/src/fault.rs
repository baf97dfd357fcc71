//! Faults as inputs: what a person may do to a running cluster.

#![warn(clippy::wildcard_enum_match_arm)]

#[cfg(doc)]
use super::{DRIFT_RANGE, SKEW_MAX};
use super::{
    Delay, Exit, Handling, World,
    agenda::Event,
    node::{Power, Standing},
};
use etcd::{Input, Server};
use raft::{Role, Rules};
use units::Micros;

/// One act against the cluster, or its repair. Members are places in the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Something happens to a member's process.
    Process(usize, ProcessFault),
    /// Something happens to a member's clocks or disks.
    Machine(usize, MachineFault),
    /// Something happens to one direction of a link.
    Link {
        /// Sender.
        from: usize,
        /// Receiver.
        to: usize,
        what: LinkFault,
    },
    /// Starts the process of a member that was added to the cluster, with an empty disk.
    Start {
        /// `--name`.
        name: String,
        /// `--initial-advertise-peer-urls`; empty: as the name says, or the only one that waits.
        peer: String,
        /// `--advertise-client-urls`; empty: of the tutorial's series.
        client: String,
    },
    /// Cuts every link of a member, both ways.
    Isolate(usize),
    /// Cuts the links between these groups and heals those inside them. Members not named form
    /// one more group.
    Partition(Vec<Vec<usize>>),
    /// Heals every link, and every machine as [`MachineFault::Heal`] does.
    HealAll,
    /// Does something to one message under way.
    Message {
        /// Its number.
        id: u64,
        /// What is done to it.
        act: Handling,
    },
    /// Lets all members forget a rule at once, or follow it again: what if etcd had no such rule?
    Rule {
        /// Its place in [`Rules::ALL`].
        rule: usize,
        /// Whether they follow it.
        on: bool,
    },
}

/// What can happen to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessFault {
    /// SIGKILL: what it wrote gets to its disk without it.
    Kill,
    /// SIGINT: it takes leave of its clients, hands over its lead and ends; after 10 s SIGKILL.
    Stop,
    /// The same, and a start; a dead process is only started.
    StopAndStart,
    /// The machine loses power: what was not synced is gone too.
    LoseTail,
    /// Starts a dead process; ends a living one first.
    Restart,
    /// The same with `--force-new-cluster`: it goes on without the other members.
    ForceNewCluster,
    /// SIGSTOP.
    Freeze,
    /// SIGCONT.
    Thaw,
    /// Its election timer runs out now (`MsgHup`): it campaigns, by pre-vote if that is on.
    TimeoutNow,
}

/// What can be wrong with a machine, and its repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineFault {
    /// The wall clock is so many microseconds ahead of true time, or behind; zero sets it right. At
    /// most [`SKEW_MAX`] either way. See [`super::Clock`] for what depends on it.
    Skew(i64),
    /// The clocks run faster by so many parts per million, within [`DRIFT_RANGE`], or slower; zero
    /// lets them run right.
    Drift(i32),
    /// Each sync of the log, and each batch of the backend, takes this much longer, at most
    /// [`DELAY_MAX`] each; zero takes it back.
    SlowDisk(Delay),
    /// The disks are full to the last byte, etcd's preallocated space included, or have room again.
    /// The next write ends the process, and it cannot start while they are full.
    FullDisk(bool),
    /// Half of the last record of a dead member's log is missing. A start cuts it off.
    TearRecord,
    /// Bytes in the middle of a dead member's log are others than were written. It does not start
    /// from that any more.
    DamageLog,
    /// A dead member loses all data. It keeps its name and its id.
    WipeDisk,
    /// The clocks are set right, the disks are fast and have room. What they lost stays lost.
    Heal,
}

/// What can be wrong with one direction of a link, and its repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    /// Nothing gets through.
    Cut,
    /// It loses nothing, delays nothing, and what is held up on it goes on.
    Heal,
    /// It loses this many messages of a million.
    Loss(u32),
    /// It takes this much longer than others do, at most [`DELAY_MAX`] each; zero takes it back.
    Delay(Delay),
    /// It delivers this many messages of a million twice: more than TCP ever does. What etcd counts
    /// on its connections for is never repeated ([`super::Packet::may_repeat`]).
    Duplication(u32),
    /// This many messages of a million are overtaken by what is sent after them: more than TCP ever
    /// does.
    Reordering(u32),
}

/// The longest delay that can be asked for.
pub const DELAY_MAX: Micros = Micros::from_secs(3_600);

/// Why a fault does nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultRefusal {
    /// There is no member at this place.
    NoSuchMember(usize),
    /// It is down already.
    Down(usize),
    /// It was added, and its process was never started.
    NeverStarted(usize),
    /// No added member waits for its process at this address, or none at all.
    NobodyWaits,
    /// Several added members wait for their processes.
    SeveralWait,
    /// This member has the name.
    NameTaken(usize),
    /// It was asked to end already.
    Stopping(usize),
    /// It is stopped already.
    Frozen(usize),
    /// It is not stopped.
    NotFrozen(usize),
    /// It runs, and what is on its disks is its own.
    Running(usize),
    /// No record was written that could be torn.
    NoRecord(usize),
    /// Its last record is torn already.
    Torn(usize),
    /// Its disks are empty already.
    Wiped(usize),
    /// It leads already.
    Leads(usize),
    /// It has no vote, so it never campaigns.
    NoVoter(usize),
    /// Its clock or its disks are like that already.
    Unchanged(usize),
    /// A link needs two ends.
    SameMember(usize),
    /// No message of this number is under way.
    NoSuchMessage(u64),
    /// This message is held up already.
    Held(u64),
    /// This message is not held up.
    NotHeld(u64),
    /// Nothing arrives over a cut link.
    CutLink {
        /// Sender.
        from: usize,
        /// Receiver.
        to: usize,
    },
    /// There is no rule at this place.
    NoSuchRule(usize),
    /// This rule is followed, or forgotten, already.
    Rule {
        /// Its place in [`Rules::ALL`].
        rule: usize,
        /// Whether it is followed.
        on: bool,
    },
}

impl World {
    /// Lets a fault happen now.
    ///
    /// # Errors
    /// Says why there is nothing to do; nothing changed then.
    pub fn fault(&mut self, fault: &Fault) -> Result<(), FaultRefusal> {
        match fault {
            Fault::Process(member, what) => self.fault_of_process(*member, *what)?,
            Fault::Machine(member, what) => self.fault_of_machine(*member, *what)?,
            Fault::Link { from, to, what } => {
                self.check_link(*from, *to)?;
                self.fault_of_link((*from, *to), *what);
            }
            Fault::Start { name, peer, client } => self.start_member(name, peer, client)?,
            Fault::Isolate(member) => {
                self.power(*member)?;
                let others = (0..self.nodes.len()).filter(|other| other != member);
                others.for_each(|other| self.cut_both(*member, other));
            }
            Fault::HealAll => {
                for (from, to) in self.pairs() {
                    self.heal(from, to);
                }
                (0..self.nodes.len()).for_each(|member| self.heal_machine(member));
                self.reconnect_all();
            }
            Fault::Partition(groups) => self.partition(groups)?,
            Fault::Message { id, act } => self.handle_message(*id, *act)?,
            Fault::Rule { rule, on } => self.switch(*rule, *on)?,
        }
        Ok(())
    }

    /// All members follow a rule, or forget it, from now on.
    fn switch(&mut self, rule: usize, on: bool) -> Result<(), FaultRefusal> {
        let Some((_, flag)) = Rules::ALL.get(rule) else {
            return Err(FaultRefusal::NoSuchRule(rule));
        };
        let stands = std::mem::replace(flag(&mut self.rules), on) == on;
        if stands {
            return Err(FaultRefusal::Rule { rule, on });
        }
        let rules = self.rules;
        for member in 0..self.nodes.len() {
            if let Some(server) = &mut self.node_mut(member).server {
                server.set_rules(rules);
            }
        }
        Ok(())
    }

    fn fault_of_process(&mut self, member: usize, what: ProcessFault) -> Result<(), FaultRefusal> {
        let power = self.power(member)?;
        match what {
            ProcessFault::Kill => {
                refuse_down(member)(power)?;
                self.end(member, Exit::Killed);
            }
            ProcessFault::Stop => {
                refuse_down(member)(power)?;
                self.ask_to_end(member, false)?;
            }
            ProcessFault::StopAndStart if power == Power::Down => self.start(member)?,
            ProcessFault::StopAndStart => self.ask_to_end(member, true)?,
            ProcessFault::LoseTail => {
                refuse_down(member)(power)?;
                self.end(member, Exit::PowerLost);
            }
            ProcessFault::Restart => {
                if power != Power::Down {
                    self.end(member, Exit::Killed);
                }
                self.start(member)?;
            }
            ProcessFault::ForceNewCluster => self.force_new_cluster(member)?,
            ProcessFault::Freeze => match refuse_down(member)(power)? {
                Power::Frozen => return Err(FaultRefusal::Frozen(member)),
                Power::Up | Power::Down => {
                    let now = self.now;
                    let node = self.node_mut(member);
                    (node.power, node.frozen) = (Power::Frozen, now);
                    let process = node.process(member);
                    self.plan_silence(process);
                }
            },
            ProcessFault::Thaw => {
                if power != Power::Frozen {
                    return Err(FaultRefusal::NotFrozen(member));
                }
                self.thaw(member);
            }
            ProcessFault::TimeoutNow => self.time_out(member)?,
        }
        Ok(())
    }

    pub(super) fn start(&mut self, member: usize) -> Result<(), FaultRefusal> {
        self.start_redis(member);
        let node = &self.nodes[member];
        if node.standing != Standing::Waiting {
            self.boot(member);
        } else if node.member.client_url.is_empty() {
            return Err(FaultRefusal::NeverStarted(member));
        } else {
            // The machine had a name before.
            self.start_waiting(member);
        }
        Ok(())
    }

    /// Lets a member's election timer run out.
    fn time_out(&mut self, member: usize) -> Result<(), FaultRefusal> {
        if self.power(member).and_then(refuse_down(member))? == Power::Frozen {
            return Err(FaultRefusal::Frozen(member));
        }
        let node = &self.nodes[member];
        let process = node.process(member);
        if let Some(raft) = node.server().map(Server::raft) {
            if raft.role() == Role::Leader {
                return Err(FaultRefusal::Leads(member));
            }
            if !raft.configuration().is_voter(raft.id()) {
                return Err(FaultRefusal::NoVoter(member));
            }
        }
        self.drive(process, Input::TimeOut);
        Ok(())
    }

    fn fault_of_link(&mut self, (from, to): (usize, usize), what: LinkFault) {
        match what {
            LinkFault::Cut => self.network.set_cut(from, to, Some(self.now)),
            LinkFault::Heal => self.heal(from, to),
            LinkFault::Loss(ppm) => self.network.set_loss(from, to, ppm),
            LinkFault::Delay(delay) => self.network.set_delay(from, to, bounded(delay)),
            LinkFault::Duplication(ppm) => self.network.set_duplication(from, to, ppm),
            LinkFault::Reordering(ppm) => self.network.set_reordering(from, to, ppm),
        }
    }

    pub(super) fn power(&self, member: usize) -> Result<Power, FaultRefusal> {
        self.nodes
            .get(member)
            .map(|node| node.power)
            .ok_or(FaultRefusal::NoSuchMember(member))
    }

    fn check_link(&self, from: usize, to: usize) -> Result<(), FaultRefusal> {
        self.power(from)?;
        self.power(to)?;
        if from == to {
            Err(FaultRefusal::SameMember(from))
        } else {
            Ok(())
        }
    }

    fn heal(&mut self, from: usize, to: usize) {
        self.network.opens(from, to, self.now);
        self.network.set_cut(from, to, None);
        self.network.set_loss(from, to, 0);
        self.network.set_delay(from, to, Delay::default());
        self.network.set_duplication(from, to, 0);
        self.network.set_reordering(from, to, 0);
        self.release_all(from, to);
    }

    fn cut_both(&mut self, one: usize, other: usize) {
        let since = Some(self.now);
        self.network.set_cut(one, other, since);
        self.network.set_cut(other, one, since);
    }

    fn pairs(&self) -> Vec<(usize, usize)> {
        let members = self.nodes.len();
        (0..members)
            .flat_map(|from| (0..members).map(move |to| (from, to)))
            .filter(|(from, to)| from != to)
            .collect()
    }

    fn partition(&mut self, groups: &[Vec<usize>]) -> Result<(), FaultRefusal> {
        for member in groups.iter().flatten() {
            self.power(*member)?;
        }
        let group = |member: usize| groups.iter().position(|group| group.contains(&member));
        let cut = |from, to| group(from) != group(to);
        for (from, to) in self.pairs() {
            let since = cut(from, to).then_some(self.now);
            if since.is_none() {
                self.network.opens(from, to, self.now);
            }
            self.network.set_cut(from, to, since);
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
            self.agenda.plan(now, event);
        }
        if missed_tick {
            self.agenda.plan(now, Event::LateTick(process));
        }
    }
}

pub(super) fn bounded(delay: Delay) -> Delay {
    Delay {
        base: delay.base.min(DELAY_MAX),
        spread: delay.spread.min(DELAY_MAX),
    }
}

fn refuse_down(member: usize) -> impl Fn(Power) -> Result<Power, FaultRefusal> {
    move |power| match power {
        Power::Down => Err(FaultRefusal::Down(member)),
        Power::Up | Power::Frozen => Ok(power),
    }
}
