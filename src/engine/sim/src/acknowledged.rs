//! Tracks the last write to each Redis key that was acknowledged to a client. Diagrams compare this
//! with the data on the servers. It does not affect the simulation.

use bytes::Bytes;

use super::{World, redis_processes::RedisProcess};
use redis::{Address, Entry, Process, Reply, Server, WrittenKeys, written_keys};
use units::{Map, Micros};

/// The maximum number of keys to track. The least recently written key is evicted first.
pub const TRACKED_REDIS_KEYS: usize = 100;

/// The last acknowledged write to a Redis key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acknowledged {
    /// The time at which the write was acknowledged.
    pub at: Micros,
    /// The time that the client waited for the acknowledgment.
    pub took: Micros,
    /// The key's entry after the write, or `None` if the key did not exist then.
    pub entry: Option<Entry>,
}

/// A read-only view of one Redis server, for diagrams.
#[derive(Clone, Copy, Debug)]
pub struct RedisServerView<'a> {
    /// The index of the etcd member that runs on the same machine.
    pub machine: usize,
    pub address: &'a Address,
    /// The server's state, or `None` if the server is down.
    pub server: Option<&'a Server>,
    /// The number of times that the server has synced its files since the simulation started.
    pub syncs: u64,
}

/// The last acknowledged write to each recently written Redis key.
#[derive(Clone, Debug, Default)]
pub(super) struct AcknowledgedWrites(Map<Bytes, Acknowledged>);

impl AcknowledgedWrites {
    /// Records the keys written by a command that `server` has just replied to. `at` is the time of
    /// the reply and `took` is the command's latency. Error replies are ignored.
    pub(super) fn record(
        &mut self,
        server: &Server,
        args: &[Bytes],
        reply: &Reply,
        (at, took): (Micros, Micros),
    ) {
        if matches!(reply, Reply::Error(_)) {
            return;
        }
        let entry = |key: &Bytes| server.data().entry(key).cloned();
        match written_keys(args) {
            WrittenKeys::Nothing => {}
            WrittenKeys::All => {
                let keys: Vec<Bytes> = self.0.keys().cloned().collect();
                for key in keys {
                    let entry = None;
                    self.0.insert(key, Acknowledged { at, took, entry });
                }
            }
            WrittenKeys::Keys(keys) => {
                for key in keys {
                    let entry = entry(key);
                    self.0.insert(key.clone(), Acknowledged { at, took, entry });
                }
            }
        }
        while self.0.len() > TRACKED_REDIS_KEYS {
            let oldest = self
                .0
                .iter()
                .min_by_key(|(_, acknowledged)| acknowledged.at);
            let Some(oldest) = oldest.map(|(key, _)| key.clone()) else {
                return;
            };
            self.0.remove(&oldest);
        }
    }
}

impl World {
    /// Whether Redis runs alongside the etcd members.
    pub const fn has_redis(&self) -> bool {
        self.redis.is_some()
    }

    /// Returns the last acknowledged write to each tracked Redis key, sorted by key.
    pub fn acknowledged(&self) -> impl Iterator<Item = (&Bytes, &Acknowledged)> {
        self.redis
            .iter()
            .flat_map(|redis| redis.acknowledged_writes().0.iter())
    }

    /// Returns the Redis servers in machine order, excluding sentinels.
    pub fn redis_servers(&self) -> impl Iterator<Item = RedisServerView<'_>> {
        let all = self.redis.iter().flat_map(|redis| redis.servers());
        all.map(|process: &RedisProcess| RedisServerView {
            machine: process.machine,
            address: &process.address,
            server: match &process.process {
                Some(Process::Server(server)) => Some(server.as_ref()),
                _ => None,
            },
            syncs: process.syncs,
        })
    }
}
