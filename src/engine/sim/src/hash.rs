//! Hashes the state that determines the simulation's future. The cost grows with the number of
//! members and pending events, not with the length of the history.

use super::{Clock, Delay, MembershipState, Node, Power, World};
use raft::Rules;
use units::{Micros, StateHash};

impl World {
    /// Returns a platform-independent hash of the simulation state. Simulations that will behave
    /// identically have equal hashes.
    pub fn hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.now.0)
            .u64(self.event_count)
            .u64(self.rng.state())
            .u64(self.last_key);
        for (at, sequence) in self.event_queue.sorted_schedule() {
            hash.u64(at.0).u64(sequence);
        }
        for (from, to, link) in self.network.links() {
            hash.len(from)
                .len(to)
                .flag(link.cut_since.is_some())
                .u64(link.lost);
            hash.u64(u64::from(link.loss_ppm));
            hash.u64(link.delay.base.0).u64(link.delay.spread.0);
            if link.duplicate_ppm + link.reorder_ppm > 0 {
                hash.u64(u64::from(link.duplicate_ppm))
                    .u64(u64::from(link.reorder_ppm));
            }
        }
        for packet in self.network.held() {
            hash.u64(packet.id).u64(packet.arrives.0);
            hash.u64(packet.held.unwrap_or_default().0);
        }
        for node in &self.nodes {
            node.hash_into(&mut hash);
        }
        for (key, call) in &self.calls {
            hash.u64(key.0)
                .u64(call.owner.0)
                .u64(u64::from(call.number));
            hash.u64(call.started_at.0).u64(u64::from(call.attempt));
        }
        for (key, stream) in &self.streams {
            hash.u64(key.0).u64(stream.owner.0);
        }
        for ((owner, number), client) in &self.clients {
            for process in &client.frozen_connections {
                hash.u64(owner.0).u64((*number).into()).len(process.member);
            }
        }
        for (owner, waiting) in &self.cut_off {
            hash.u64(owner.0).len(waiting.len());
        }
        for ((owner, timer), number) in &self.timers {
            hash.u64(owner.0).u64(u64::from(*timer)).u64(*number);
        }
        let mut rules = self.rules;
        for (index, (_, rule)) in Rules::ALL.iter().enumerate() {
            if !*rule(&mut rules) {
                hash.len(index);
            }
        }
        if self.config.auto_compaction != etcd::AutoCompaction::Off {
            self.config.auto_compaction.hash_into(&mut hash);
        }
        if self.config.cuts_stall {
            self.stalled.hash_into(hash.flag(true));
        }
        if let Some(plan) = &self.planned_crash {
            plan.hash_into(&mut hash);
        }
        self.hash_shutdowns_into(&mut hash);
        self.hash_elections_into(&mut hash);
        if let Some(redis) = &self.redis {
            redis.hash_into(&mut hash);
        }
        hash.len(self.trails.len()).len(self.notices.len());
        hash.finish()
    }
}

impl Node {
    fn hash_into(&self, hash: &mut StateHash) {
        let power = match self.power {
            Power::Up => 0,
            Power::Down => 1,
            Power::Frozen => 2,
        };
        if self.joined || self.membership != MembershipState::Member {
            hash.u64(self.identity.id.0).u64(self.membership as u64);
        }
        if let Some(setting) = self.auto_compaction {
            setting.hash_into(hash);
        }
        if self.has_stale_data() {
            hash.flag(true);
        }
        hash.u64(power)
            .u64(u64::from(self.epoch))
            .len(self.unbatched_entries)
            .len(self.stash.len());
        let hard_state = self.disk.hard_state();
        hash.u64(hard_state.term.0)
            .u64(hard_state.vote.0)
            .u64(hard_state.commit.0);
        hash.u64(self.disk.synced_index().0)
            .u64(self.disk.backend().hash());
        if let Some(server) = &self.server {
            server.hash_into(hash);
        }
        self.hash_machine_faults_into(hash);
    }

    /// Adds the member's clock and disk faults to `hash`. A healthy machine adds nothing.
    fn hash_machine_faults_into(&self, hash: &mut StateHash) {
        let (clock, disk) = (&self.clock, &self.disk);
        if *clock != Clock::default() {
            hash.i64(clock.wall_clock_skew(Micros::ZERO))
                .i64(i64::from(clock.ppm()))
                .u64(clock.monotonic_reading(Micros::from_secs(1 << 40)).0);
        }
        let slow = disk.extra_delay();
        if disk.is_full() || disk.is_torn() || disk.is_wiped() || slow != Delay::default() {
            hash.flag(disk.is_full())
                .flag(disk.is_torn())
                .flag(disk.is_wiped())
                .u64(slow.base.0)
                .u64(slow.spread.0);
        }
        if disk.is_damaged() {
            hash.flag(true);
        }
        if let Some((until, state)) = &self.committing {
            hash.u64(until.0).u64(state.hash());
        }
    }
}
