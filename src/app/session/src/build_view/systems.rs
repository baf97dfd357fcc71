//! Builds the side-by-side comparison of etcd and Redis: which writes were acknowledged to clients,
//! and which servers have them.

use std::collections::BTreeSet;

use bytes::Bytes;

use crate::{
    Session,
    analysis::{newest_state, raft},
    scene::Scene,
    view::{AcknowledgedWrite, ReplicaValue, ServerRole, System, SystemMachine, Systems},
};
use raft::Role;
use redis::{Entry, Server};
use sim::{Acknowledged, Node, Power, RedisServerView, Trail};
use units::Arrange;

/// The maximum number of keys shown for each system.
const KEYS_MAX: usize = 12;

/// The maximum number of recent etcd requests searched for acknowledged writes.
const TRAILS_MAX: usize = 1_000;

/// The maximum number of elements shown of a Redis value.
const PARTS_MAX: usize = 12;

impl Session {
    /// Returns the acknowledged writes to etcd and Redis and the servers that have them, or `None`
    /// if the simulation has no Redis.
    pub fn etcd_redis_comparison(&self) -> Option<Systems> {
        let scene = &self.scene;
        scene.world().has_redis().then(|| Systems {
            etcd: etcd_system_view(scene),
            redis: redis_system_view(scene),
        })
    }
}

fn etcd_system_view(scene: &Scene) -> System {
    let world = scene.world();
    let machine = |node: &Node| {
        let role = raft(node).map_or(Role::Follower, raft::Raft::role);
        SystemMachine {
            name: node.identity().name.clone(),
            duty: match (node.power(), role) {
                (Power::Down, _) => ServerRole::Down,
                (_, Role::Leader) => ServerRole::Leads,
                (_, Role::Candidate) => ServerRole::Stands,
                (_, Role::Follower | Role::PreCandidate) => ServerRole::Follows,
            },
            syncs: node.syncs(),
        }
    };
    let mut seen_keys = BTreeSet::new();
    let mut promises = Vec::new();
    for trail in world.trails().take(TRAILS_MAX) {
        for promise in acknowledged_writes(scene, trail) {
            if promises.len() < KEYS_MAX && seen_keys.insert(promise.key.clone()) {
                promises.push(promise);
            }
        }
    }
    System {
        machines: world.nodes().map(machine).collect(),
        promises,
    }
}

/// Returns the keys that an acknowledged request wrote, each with its state on every member.
fn acknowledged_writes(scene: &Scene, trail: &Trail) -> Vec<AcknowledgedWrite> {
    let world = scene.world();
    let (Some(took), Some(revision)) = (trail.answered, trail.revision) else {
        return Vec::new();
    };
    let stores = || world.nodes().map(|node| &node.state().store);
    let changes =
        newest_state(scene).map(|state| state.store.changes_in_revision_range(revision..=revision));
    let promise = |key: Bytes, value: Option<Bytes>| AcknowledgedWrite {
        value,
        at: trail.named + took,
        took,
        held: stores()
            .map(|store| {
                Some(ReplicaValue {
                    value: store.get(&key).map(|value| value.value),
                    has: store.revision() >= revision,
                })
            })
            .collect(),
        key,
    };
    let changes = changes.into_iter().flatten().take(KEYS_MAX);
    changes
        .map(|change| {
            let value = change.event().kv.map(|kv| kv.value);
            promise(
                change.key().clone(),
                value.filter(|_| !change.is_tombstone()),
            )
        })
        .collect()
}

fn redis_system_view(scene: &Scene) -> System {
    let world = scene.world();
    let seats: Vec<RedisServerView<'_>> = world.redis_servers().collect();
    let mut told: Vec<(&Bytes, &Acknowledged)> = world.acknowledged().collect();
    told.arrange_by_key(|(_, acknowledged)| std::cmp::Reverse(acknowledged.at));
    System {
        machines: seats.iter().map(redis_machine).collect(),
        promises: told
            .iter()
            .take(KEYS_MAX)
            .map(|(key, told)| redis_write_view(world, key, told))
            .collect(),
    }
}

impl Session {
    /// Returns the last write of `key` that Redis acknowledged, if the simulation still tracks it.
    pub(crate) fn acknowledged_redis_write(&self, key: &str) -> Option<AcknowledgedWrite> {
        let mut writes = self.world().acknowledged();
        let (key, told) = writes.find(|(written, _)| *written == key.as_bytes())?;
        Some(redis_write_view(self.world(), key, told))
    }
}

fn redis_write_view(world: &sim::World, key: &Bytes, told: &Acknowledged) -> AcknowledgedWrite {
    let unix_ms = world.config().unix.plus(world.now()).as_ms();
    let entry = filter_unexpired_entry(told.entry.as_ref(), unix_ms);
    let holding = |server: &Server| {
        let stored = filter_unexpired_entry(server.data().entry(key), unix_ms);
        ReplicaValue {
            value: stored.map(format_redis_value),
            has: stored.map(|entry| &entry.value) == entry.map(|entry| &entry.value),
        }
    };
    AcknowledgedWrite {
        key: key.clone(),
        value: entry.map(format_redis_value),
        at: told.at,
        took: told.took,
        held: world
            .redis_servers()
            .map(|seat| seat.server.map(holding))
            .collect(),
    }
}

fn redis_machine(seat: &RedisServerView<'_>) -> SystemMachine {
    SystemMachine {
        name: format!(":{}", seat.address.port),
        duty: match seat.server.map(Server::following) {
            None => ServerRole::Down,
            Some(None) => ServerRole::Leads,
            Some(Some(_)) => ServerRole::Follows,
        },
        syncs: seat.syncs,
    }
}

/// Returns the Redis entry unless it has expired by `unix_ms`.
fn filter_unexpired_entry(entry: Option<&Entry>, unix_ms: u64) -> Option<&Entry> {
    entry.filter(|entry| entry.until.is_none_or(|until| until >= unix_ms))
}

/// Formats a Redis value as its first few elements, separated by spaces.
fn format_redis_value(entry: &Entry) -> Bytes {
    let parts = entry.value.contents();
    let shown = &parts[..parts.len().min(PARTS_MAX)];
    Bytes::from(shown.join(&b' '))
}
