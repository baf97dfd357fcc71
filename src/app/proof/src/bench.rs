//! Benchmarks for puts through a whole cluster, an idle cluster, and range reads from a store.
//!
//! A put counts once its client has the response. By then two of three members have it on disk, and
//! the member that received it has applied it. This module reads no clock: the caller measures
//! wall-clock time around each call.

use bytes::Bytes;

use crate::checkers::{CheckResult, Checker};
use etcd::{
    api::{PutRequest, RangeRequest, Request},
    store::Store,
};
use sim::{Config, Happened, Notice, Owner, World, normalized_host_port};
use units::{LeaseId, Micros};

const KEY_BYTES: usize = 32;
const VALUE_BYTES: usize = 128;
/// The virtual time that a new cluster is given to elect its leader.
const BOOT_TIME: Micros = Micros::from_secs(5);
/// etcdctl's default request timeout.
const REQUEST_TIMEOUT: Micros = Micros::from_secs(5);

/// A running put benchmark, which keeps a fixed number of puts in flight.
#[derive(Clone, Debug)]
pub struct Bench {
    world: World,
    endpoint: String,
    value: Bytes,
    puts: u64,
    sent: u64,
    answered: u64,
    refused: u64,
    started_at: Micros,
}

impl Bench {
    /// Boots a cluster and sends the first `in_flight` of `puts` puts to its leader.
    #[must_use]
    pub fn new(config: Config, puts: u64, in_flight: u64) -> Self {
        let mut world = World::new(config);
        world.advance_to(BOOT_TIME);
        let leader = world.leader().unwrap_or(0);
        let member = world.config().members.get(leader);
        let endpoint = member.map_or_else(String::new, |member| {
            normalized_host_port(&member.client_url)
        });
        let value = Bytes::from(vec![b'v'; VALUE_BYTES]);
        let started_at = world.now();
        let (sent, answered, refused) = (0, 0, 0);
        let mut bench = Self {
            world,
            endpoint,
            value,
            puts,
            sent,
            answered,
            refused,
            started_at,
        };
        for _ in 0..in_flight.min(puts) {
            bench.send_next_put();
        }
        bench
    }

    /// Processes up to `events` events. Returns `true` once every put has a response or no events
    /// remain.
    pub fn run(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if self.answered == self.puts || self.world.next_event_at().is_none() {
                return true;
            }
            self.world.step();
            for notice in self.world.take_notices() {
                if let Notice::Response { result, .. } = notice {
                    self.answered += 1;
                    self.refused += u64::from(result.is_err());
                    self.send_next_put();
                }
            }
        }
        self.answered == self.puts
    }

    /// Sends the next put, unless all have been sent.
    fn send_next_put(&mut self) {
        if self.sent == self.puts {
            return;
        }
        let key = key_for(self.sent);
        self.sent += 1;
        let put = PutRequest {
            key,
            value: self.value.clone(),
            ..Default::default()
        };
        let endpoints = vec![self.endpoint.clone()];
        self.world.call(
            (Owner::UNTRACED, 0),
            endpoints,
            Request::Put(put),
            REQUEST_TIMEOUT,
        );
    }

    /// Returns the number of puts that have a response so far, including errors.
    pub const fn answered_put_count(&self) -> u64 {
        self.answered
    }

    /// Returns the number of puts that failed with an error.
    pub const fn failed_put_count(&self) -> u64 {
        self.refused
    }

    /// Returns the virtual time since the first put was sent.
    pub fn simulated_time(&self) -> Micros {
        self.world.now().since(self.started_at)
    }
}

/// A benchmark of a cluster that receives no requests, with invariant checking enabled.
#[derive(Clone, Debug)]
pub struct IdleBench {
    world: World,
    checker: Checker,
    started_at: Micros,
}

impl IdleBench {
    /// Boots a cluster and creates its invariant checker.
    #[must_use]
    pub fn new(config: Config) -> Self {
        let mut world = World::new(config);
        world.advance_to(BOOT_TIME);
        let (checker, started_at) = (Checker::default(), world.now());
        Self {
            world,
            checker,
            started_at,
        }
    }

    /// Advances virtual time by `span`, checking the invariants after every event.
    ///
    /// # Errors
    /// Returns the first invariant violation.
    pub fn run(&mut self, span: Micros) -> CheckResult {
        let to = self.world.now() + span;
        while self.world.next_event_at().is_some_and(|at| at <= to) {
            if self.world.step() == Happened::Something {
                self.checker.check(&self.world)?;
            }
        }
        self.world.advance_clock_to(to);
        Ok(())
    }

    /// Returns the virtual time since the cluster finished booting.
    pub const fn simulated_time(&self) -> Micros {
        self.world.now().since(self.started_at)
    }

    /// Returns the number of events processed since the simulation started.
    pub const fn event_count(&self) -> u64 {
        self.world.event_count()
    }
}

/// A benchmark of range reads from a single store.
#[derive(Clone, Debug)]
pub struct RangeBench {
    store: Store,
    keys: u64,
}

impl RangeBench {
    /// Creates a store with `keys` keys, each written at its own revision.
    #[must_use]
    pub fn new(keys: u64) -> Self {
        let mut store = Store::new();
        let value = Bytes::from(vec![b'v'; VALUE_BYTES]);
        for number in 0..keys {
            let key = key_for(number);
            store.begin().put(key, value.clone(), LeaseId::NONE);
        }
        Self { store, keys }
    }

    /// Reads `width` consecutive keys `iterations` times, from a different start key each time.
    /// Returns the total number of key-value pairs read.
    pub fn run_ranges(&self, iterations: u64, width: u64) -> u64 {
        let start_count = self.keys.saturating_sub(width).max(1);
        let mut pairs = 0;
        for iteration in 0..iterations {
            let first = iteration * 7_919 % start_count;
            let request = RangeRequest {
                key: key_for(first),
                range_end: key_for(first + width),
                ..Default::default()
            };
            let response = self.store.range(&request);
            pairs += response.map_or(0, |response| response.kvs.len() as u64);
        }
        pairs
    }
}

/// Returns the key for `number`, zero-padded to `KEY_BYTES`.
fn key_for(number: u64) -> Bytes {
    format!("{number:0KEY_BYTES$}").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_put_is_acknowledged_and_stored() {
        let mut bench = Bench::new(Config::tutorial(), 500, 100);
        while !bench.run(1_000) {}
        assert_eq!(
            (bench.answered_put_count(), bench.failed_put_count()),
            (500, 0)
        );
        let leader = bench
            .world
            .leader()
            .expect("a healthy cluster has a leader");
        let node = bench.world.node(leader).expect("the leader is a member");
        let server = node.server().expect("the leader is running");
        assert_eq!(server.state().store.revision(), 501);
    }

    #[test]
    fn idle_cluster_violates_no_invariant_in_an_hour() {
        let mut idle = IdleBench::new(Config::tutorial());
        assert_eq!(idle.run(Micros::from_secs(3_600)), Ok(()));
        assert_eq!(idle.simulated_time(), Micros::from_secs(3_600));
        assert!(idle.event_count() > 3_600 * 50, "members beat their hearts");
    }
}
