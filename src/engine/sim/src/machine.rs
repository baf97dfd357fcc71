//! What can be wrong with a member's machine: its clocks and its disks.

#![warn(clippy::wildcard_enum_match_arm)]

use std::sync::Arc;

use super::{Delay, FaultRefusal, MachineFault, Power, World, fault::bounded};
use etcd::State;
use raft::Configuration;

impl World {
    pub(super) fn fault_of_machine(
        &mut self,
        member: usize,
        what: MachineFault,
    ) -> Result<(), FaultRefusal> {
        self.power(member)?;
        let now = self.now;
        let same = |same: bool| match same {
            true => Err(FaultRefusal::Unchanged(member)),
            false => Ok(()),
        };
        match what {
            MachineFault::Skew(by) => {
                same(self.nodes[member].clock.offset(now) == by)?;
                self.node_mut(member).clock.set_offset(now, by);
            }
            MachineFault::Drift(ppm) => {
                same(self.nodes[member].clock.ppm() == ppm)?;
                self.node_mut(member).clock.set_drift(now, ppm);
            }
            MachineFault::SlowDisk(delay) => {
                let delay = bounded(delay);
                same(self.nodes[member].disk.slow() == delay)?;
                self.node_mut(member).disk.set_slow(delay);
            }
            MachineFault::FullDisk(full) => {
                same(self.nodes[member].disk.is_full() == full)?;
                self.node_mut(member).disk.set_full(full);
            }
            MachineFault::TearRecord => {
                self.refuse_running(member)?;
                let disk = &mut self.node_mut(member).disk;
                if disk.is_torn() {
                    return Err(FaultRefusal::Torn(member));
                }
                if !disk.has_last_record() {
                    return Err(FaultRefusal::NoRecord(member));
                }
                disk.tear();
            }
            MachineFault::DamageLog => {
                self.refuse_running(member)?;
                let disk = &self.nodes[member].disk;
                if disk.is_wiped() {
                    return Err(FaultRefusal::Wiped(member));
                }
                same(disk.is_damaged())?;
                self.node_mut(member).disk.damage();
            }
            MachineFault::WipeDisk if self.nodes[member].has_stale_data() => {
                let node = self.node_mut(member);
                (node.stale_data, node.exit) = (None, None);
            }
            MachineFault::WipeDisk => {
                self.refuse_running(member)?;
                if self.nodes[member].disk.is_wiped() {
                    return Err(FaultRefusal::Wiped(member));
                }
                let ttl = self.config.flags.minimum_ttl();
                let nothing = State::new(Configuration::default(), ttl);
                let tail = self.tail(member);
                self.node_mut(member).disk.wipe(Arc::new(nothing));
                self.note_dropped(member, &tail, None);
            }
            MachineFault::Heal => self.heal_machine(member),
        }
        Ok(())
    }

    fn refuse_running(&self, member: usize) -> Result<(), FaultRefusal> {
        match self.power(member)? {
            Power::Down => Ok(()),
            Power::Up | Power::Frozen => Err(FaultRefusal::Running(member)),
        }
    }

    /// A clock that is right and disks that are fast and have room are left as they are.
    pub(super) fn heal_machine(&mut self, member: usize) {
        let now = self.now;
        if !self.nodes[member].is_amiss(now) {
            return;
        }
        let node = self.node_mut(member);
        node.clock.set_drift(now, 0);
        node.clock.set_offset(now, 0);
        node.disk.set_full(false);
        node.disk.set_slow(Delay::default());
    }
}
