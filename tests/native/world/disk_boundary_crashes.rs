//! Crashes members at every disk boundary, and checks that no acknowledged write is lost. A
//! boundary is the moment before or after a disk operation, such as a WAL write, an fsync or a
//! backend commit.
//!
//! One workload of 200 operations is stepped through once. For each boundary that a step passes,
//! the simulation is cloned from before that step, and the process is killed or loses power at that
//! boundary, alone or together with all others. Then everything is restarted, and the members' data
//! is compared with the responses that clients received.

use std::collections::BTreeMap;

use super::*;
use raft::Role;
use sim::{Exit, Node};

const OPERATION_COUNT: usize = 200;
const KEY_COUNT: usize = 20;

/// The contents of a store, as a map from key to value.
type Model = BTreeMap<String, String>;

/// Returns the workload's `nth` request: usually a put, sometimes a delete or a lease grant.
fn nth_operation(nth: usize) -> Request {
    let key = nth_key(nth);
    match nth % 9 {
        4 => Request::DeleteRange(api::DeleteRangeRequest {
            key: key.into(),
            ..api::DeleteRangeRequest::default()
        }),
        7 => Request::LeaseGrant(api::LeaseGrantRequest {
            ttl: 3_600,
            id: 1_000 + i64::try_from(nth).expect("the operation number is small"),
        }),
        _ => put_request(&key, &nth.to_string()),
    }
}

fn nth_key(nth: usize) -> String {
    format!("k{}", nth * 7 % KEY_COUNT)
}

fn apply_to_model(model: &mut Model, nth: usize) {
    match nth % 9 {
        4 => drop(model.remove(&nth_key(nth))),
        7 => {}
        _ => drop(model.insert(nth_key(nth), nth.to_string())),
    }
}

/// Returns the workload's keys and their values in a member's store.
fn stored_values(node: &Node) -> Model {
    let store = &node.state().store;
    let keys = (0..KEY_COUNT).map(|count| format!("k{count}"));
    let pair = |key: String| {
        let value = store.get(key.as_bytes())?.value;
        Some((key, String::from_utf8_lossy(&value).into_owned()))
    };
    keys.filter_map(pair).collect()
}

/// A simulation that runs the operations one at a time, with counts of those sent and acknowledged.
#[derive(Clone)]
struct Workload {
    world: World,
    sent_count: usize,
    acknowledged_count: usize,
}

impl Workload {
    fn new(config: Config) -> Self {
        let mut workload = Self {
            world: booted_world(config),
            sent_count: 0,
            acknowledged_count: 0,
        };
        workload.send_next_operation();
        workload
    }

    fn send_next_operation(&mut self) {
        let nth = self.sent_count;
        self.sent_count += 1;
        let endpoint = self.world.config().members[nth % 3].client_url.clone();
        let owner = Owner(1_000 + nth as u64);
        let request = nth_operation(nth);
        self.world
            .call((owner, 1), vec![endpoint], request, RESPONSE_TIMEOUT);
    }

    /// Handles one event, and returns whether an operation received a successful response.
    fn step(&mut self) -> bool {
        self.world.step();
        let mut succeeded = false;
        for notice in self.world.take_notices() {
            if let Notice::Response { result, .. } = notice {
                succeeded |= result.is_ok();
            }
        }
        self.acknowledged_count += usize::from(succeeded);
        succeeded
    }
}

/// Returns whether all members are running, one is the leader, and all have applied the leader's
/// whole log.
fn has_converged(world: &World) -> bool {
    let Some(leader) = world.leader() else {
        return false;
    };
    let log = |node: &Node| {
        let raft = node.server()?.raft();
        Some((raft.log().last_index(), raft.term()))
    };
    let leader_log = world.node(leader).and_then(log);
    let applied = |node: &Node| {
        let raft = node.server().map(|server| server.raft());
        let leads = raft.is_some_and(|raft| {
            raft.role() == Role::Leader && raft.has_committed_in_current_term()
        });
        let follows = raft.is_some_and(|raft| raft.role() == Role::Follower);
        (leads || follows)
            && log(node) == leader_log
            && leader_log.is_some_and(|(last, _)| node.state().consistent_index() == last)
    };
    world.nodes().all(applied)
}

/// Crashes one process at `boundary`, a numbered point just before or after a disk operation, and
/// restarts the cluster. With `crash_all`, the other processes crash too. Returns an error message
/// if the members do not converge on the acknowledged data.
fn crash_and_verify(
    before: &Workload,
    boundary: u64,
    exit: Exit,
    crash_all: bool,
) -> Option<String> {
    let mut workload = before.clone();
    workload.world.exit_at_crash_point(boundary, exit);
    workload.step();
    let down = |world: &World| {
        let down = world
            .nodes()
            .enumerate()
            .filter(|node| node.1.server().is_none());
        down.map(|(member_index, _)| member_index)
            .collect::<Vec<_>>()
    };
    let first = down(&workload.world);
    assert_eq!(first.len(), 1, "boundary {boundary} ends one process");
    if crash_all {
        for other in (0..3).filter(|other| !first.contains(other)) {
            let fault = match exit {
                Exit::PowerLost => Fault::Process(other, ProcessFault::LoseTail),
                _ => Fault::Process(other, ProcessFault::Kill),
            };
            workload.world.fault(&fault).expect("the member is running");
        }
    }
    for member in down(&workload.world) {
        workload
            .world
            .fault(&Fault::Process(member, ProcessFault::Restart))
            .expect("the member is down");
    }
    let end = workload.world.now() + Micros::from_secs(20);
    while !has_converged(&workload.world) {
        workload.step();
        let ends = workload.world.take_exits();
        if workload.world.now() > end || !ends.is_empty() {
            return Some(format!("it never came to rest: {ends:?}"));
        }
    }
    let mut model = Model::new();
    (0..workload.acknowledged_count).for_each(|nth| apply_to_model(&mut model, nth));
    // An unacknowledged operation may or may not have been applied.
    let mut next = model.clone();
    (workload.acknowledged_count..workload.sent_count)
        .for_each(|nth| apply_to_model(&mut next, nth));
    let first = workload.world.node(0).map(stored_values);
    if first.as_ref() != Some(&model) && first.as_ref() != Some(&next) {
        return Some(format!("{first:?} is not {model:?} nor {next:?}"));
    }
    let hashes: Vec<u64> = workload
        .world
        .nodes()
        .map(|node| node.state().hash())
        .collect();
    let same = hashes.iter().all(|hash| *hash == hashes[0]);
    (!same).then(|| format!("members differ: {hashes:x?}"))
}

/// Runs the workload and tries a crash just before and just after each disk operation. Returns the
/// first failure, if any, and the number of crashes tried.
fn crash_at_every_boundary(config: &Config, exit: Exit, crash_all: bool) -> (Option<String>, u64) {
    let mut workload = Workload::new(config.clone());
    let mut crashes = 0;
    while workload.acknowledged_count < OPERATION_COUNT {
        let before = workload.clone();
        let from = before.world.crash_points_passed();
        let succeeded = workload.step();
        for boundary in from + 1..=workload.world.crash_points_passed() {
            crashes += 1;
            if let Some(error) = crash_and_verify(&before, boundary, exit, crash_all) {
                let now = workload.world.now();
                let error = format!("boundary {boundary} at {now:?}: {error}");
                return (Some(error), crashes);
            }
        }
        if succeeded && workload.acknowledged_count < OPERATION_COUNT {
            workload.send_next_operation();
        }
    }
    (None, crashes)
}

/// Returns a three-member configuration that takes a snapshot every 20 entries and retains only 10
/// entries before it.
fn frequent_snapshot_config() -> Config {
    let mut config = Config::tutorial();
    config.flags.snapshot_count = 20;
    config.flags.catch_up_entries = 10;
    config
}

fn assert_no_acknowledged_write_is_lost(exit: Exit, crash_all: bool) {
    let (failure, crashes) = crash_at_every_boundary(&frequent_snapshot_config(), exit, crash_all);
    assert_eq!(failure, None);
    assert!(crashes > 3_000, "{crashes} crashes");
}

#[test]
fn a_process_killed_at_any_boundary_loses_nothing_acknowledged() {
    assert_no_acknowledged_write_is_lost(Exit::Killed, false);
}

#[test]
fn a_machine_without_power_at_any_boundary_loses_nothing_acknowledged() {
    assert_no_acknowledged_write_is_lost(Exit::PowerLost, false);
}

#[test]
fn all_processes_killed_at_any_boundary_lose_nothing_acknowledged() {
    assert_no_acknowledged_write_is_lost(Exit::Killed, true);
}

#[test]
fn all_machines_without_power_at_any_boundary_lose_nothing_acknowledged() {
    assert_no_acknowledged_write_is_lost(Exit::PowerLost, true);
}

/// With asynchronous storage, a crash loses the queued writes, but never an acknowledged one.
#[test]
fn async_storage_loses_no_acknowledged_write() {
    let mut config = frequent_snapshot_config();
    config.flags.async_storage = true;
    config.delays.wal_sync.base = Micros::from_ms(7);
    for (exit, crash_all) in [(Exit::PowerLost, true), (Exit::Killed, false)] {
        let (failure, crashes) = crash_at_every_boundary(&config, exit, crash_all);
        assert_eq!(failure, None);
        assert!(crashes > 3_000, "{crashes} crashes");
    }
}

/// Disables the rule that a write is acknowledged only after fsync, to show that these crash tests
/// detect the resulting data loss. The disks are slow, which leaves time for a crash between the
/// acknowledgment and the fsync.
#[test]
fn acknowledging_before_fsync_loses_acknowledged_writes() {
    let mut config = frequent_snapshot_config();
    config.delays.wal_sync.base = Micros::from_ms(30);
    let (failure, _) = crash_at_every_boundary(&config, Exit::PowerLost, true);
    assert_eq!(failure, None, "slow disks lose nothing");
    config.flags.rules.acknowledge_after_sync = false;
    let (failure, _) = crash_at_every_boundary(&config, Exit::PowerLost, true);
    let failure = failure.expect("a write was acknowledged and is gone");
    // Either no member has the write, or the leader relies on a follower that has lost it.
    let lost = failure.contains("is not") || failure.contains("LogLost");
    assert!(lost, "{failure}");
}
