//! Tests for `--force-new-cluster` and for members with a damaged WAL.

use super::*;
use sim::{Exit, FaultError, Node, Power};

fn inject_faults(world: &mut World, faults: &[Fault]) {
    for fault in faults {
        world
            .fault(fault)
            .unwrap_or_else(|error| panic!("{fault:?}: {error:?}"));
    }
}

fn node(world: &World, member: usize) -> &Node {
    world.node(member).expect("the member exists")
}

fn advance_secs(world: &mut World, seconds: u64) {
    let to = world.now() + Micros::from_secs(seconds);
    world.advance_to(to);
}

const KILL: ProcessFault = ProcessFault::Kill;

/// Matches etcd 3.5.1 and 3.7.4: the survivor drops the entries that it did not know to be
/// committed, and the other members are removed and exit when they restart.
#[test]
fn force_new_cluster_drops_uncommitted_entries_and_removes_other_members() {
    let mut world = booted_world(Config::tutorial());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    advance_secs(&mut world, 1);
    inject_faults(
        &mut world,
        &[Fault::Process(1, KILL), Fault::Process(2, KILL)],
    );
    let without_quorum = call_endpoint(&mut world, "127.0.0.1:2379", put_request("b", "2"));
    assert!(without_quorum.is_err(), "two of three are down");
    let last = node(&world, 0).disk().synced_index();
    let commit = node(&world, 0).disk().backend().consistent_index();
    assert!(last > commit, "the entry is on its disk");
    inject_faults(
        &mut world,
        &[Fault::Process(0, ProcessFault::ForceNewCluster)],
    );
    advance_secs(&mut world, 3);
    assert_eq!(leader_index(&world), Some(0));
    let state = node(&world, 0).state();
    assert_eq!((state.members.len(), state.removed.len()), (1, 2));
    assert!(state.store.get(b"a").is_some() && state.store.get(b"b").is_none());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("c", "3"))
        .expect("a single member is its own quorum");
    inject_faults(&mut world, &[Fault::Process(1, ProcessFault::Restart)]);
    advance_secs(&mut world, 3);
    assert_eq!(node(&world, 1).exit(), Some(Exit::Removed));
}

/// Restarting one member with `--force-new-cluster` shuts down the other two, even though they
/// still form a quorum, because they learn that they were removed.
#[test]
fn force_new_cluster_in_a_healthy_cluster_makes_the_other_members_exit() {
    let mut world = booted_world(Config::tutorial());
    inject_faults(
        &mut world,
        &[Fault::Process(2, ProcessFault::ForceNewCluster)],
    );
    advance_secs(&mut world, 10);
    assert_eq!(leader_index(&world), Some(2));
    for other in [0, 1] {
        assert_eq!(node(&world, other).exit(), Some(Exit::Removed), "{other}");
    }
}

/// `--force-new-cluster` fails if the backend has applied entries that are missing from the WAL.
/// Those entries cannot be committed again, so etcd 3.7.4 refuses to start.
#[test]
fn force_new_cluster_fails_when_the_wal_lacks_applied_entries() {
    let mut world = booted_world(Config::tutorial());
    inject_faults(
        &mut world,
        &[Fault::Process(1, KILL), Fault::Process(2, KILL)],
    );
    inject_faults(&mut world, &[Fault::Process(1, ProcessFault::Restart)]);
    advance_secs(&mut world, 3);
    let mut refused = false;
    for number in 0..20 {
        let value = number.to_string();
        call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", &value))
            .expect("two of three run");
        let to = world.now() + Micros::from_ms(7 * number);
        world.advance_to(to);
        let mut truncated = world.clone();
        let tear = Fault::Machine(0, MachineFault::TearRecord);
        inject_faults(&mut truncated, &[Fault::Process(0, KILL), tear]);
        inject_faults(
            &mut truncated,
            &[Fault::Process(0, ProcessFault::ForceNewCluster)],
        );
        match node(&truncated, 0).exit() {
            None => {
                advance_secs(&mut truncated, 3);
                assert_eq!(leader_index(&truncated), Some(0));
            }
            Some(Exit::LogShort { commit, last }) => refused |= commit > last,
            Some(exit) => panic!("{exit}"),
        }
    }
    assert!(refused, "never once");
}

#[test]
fn a_member_with_a_damaged_log_does_not_start_until_it_is_wiped() {
    let mut world = booted_world(Config::tutorial());
    let damage = Fault::Machine(1, MachineFault::DamageLog);
    assert_eq!(world.fault(&damage), Err(FaultError::Running(1)));
    inject_faults(&mut world, &[Fault::Process(1, KILL)]);
    let undamaged_hash = world.hash();
    inject_faults(&mut world, std::slice::from_ref(&damage));
    assert_ne!(world.hash(), undamaged_hash);
    assert_eq!(world.fault(&damage), Err(FaultError::Unchanged(1)));
    for start in [ProcessFault::Restart, ProcessFault::ForceNewCluster] {
        inject_faults(&mut world, &[Fault::Process(1, start)]);
        let exit = node(&world, 1).exit().expect("the member failed to start");
        assert_eq!(exit.to_string(), "walpb: crc mismatch");
        assert_eq!(node(&world, 1).power(), Power::Down);
    }
    inject_faults(&mut world, &[Fault::Machine(1, MachineFault::WipeDisk)]);
    assert_eq!(world.fault(&damage), Err(FaultError::Wiped(1)));
    inject_faults(
        &mut world,
        &[Fault::Isolate(1), Fault::Process(1, ProcessFault::Restart)],
    );
    assert_eq!(node(&world, 1).power(), Power::Up);
}
