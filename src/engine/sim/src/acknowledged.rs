//! What clients of a Redis were told is written: the last word on each key. Pictures hold it
//! against what the servers have; it decides nothing.

use bytes::Bytes;

use super::{World, redis_processes::RedisProcess};
use redis::{Address, Entry, Process, Reply, Server, Touched, touched};
use units::{Map, Micros};

/// Keys remembered; the one written longest ago goes first.
const KEYS_MAX: usize = 100;

/// The last word on a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acknowledged {
    /// When the client was told.
    pub at: Micros,
    /// How long it waited for that.
    pub took: Micros,
    /// What stood at the key then; none if nothing did.
    pub entry: Option<Entry>,
}

/// One server as a picture sees it.
#[derive(Clone, Copy, Debug)]
pub struct Seat<'a> {
    /// The place of its machine's member.
    pub machine: usize,
    pub address: &'a Address,
    /// None without power.
    pub server: Option<&'a Server>,
    /// How often its files were synced since the cluster began.
    pub syncs: u64,
}

/// All keys that clients wrote.
#[derive(Clone, Debug, Default)]
pub(super) struct LastWords(Map<Bytes, Acknowledged>);

impl LastWords {
    /// A server answers a command that a client sent so long ago.
    pub(super) fn note(
        &mut self,
        server: &Server,
        words: &[Bytes],
        reply: &Reply,
        (at, took): (Micros, Micros),
    ) {
        if matches!(reply, Reply::Error(_)) {
            return;
        }
        let entry = |key: &Bytes| server.data().entry(key).cloned();
        match touched(words) {
            Touched::Nothing => {}
            Touched::All => {
                let keys: Vec<Bytes> = self.0.keys().cloned().collect();
                for key in keys {
                    let entry = None;
                    self.0.insert(key, Acknowledged { at, took, entry });
                }
            }
            Touched::Keys(keys) => {
                for key in keys {
                    let entry = entry(key);
                    self.0.insert(key.clone(), Acknowledged { at, took, entry });
                }
            }
        }
        while self.0.len() > KEYS_MAX {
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
    /// Whether a Redis runs beside the members.
    pub const fn has_redis(&self) -> bool {
        self.redis.is_some()
    }

    /// The last word that clients heard on each key of the Redis, in the keys' order.
    pub fn acknowledged(&self) -> impl Iterator<Item = (&Bytes, &Acknowledged)> {
        self.redis
            .iter()
            .flat_map(|redis| redis.last_words().0.iter())
    }

    /// The Redis servers, by machine; sentinels are none.
    pub fn redis_servers(&self) -> impl Iterator<Item = Seat<'_>> {
        let all = self.redis.iter().flat_map(|redis| redis.servers());
        all.map(|process: &RedisProcess| Seat {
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
