//! Tests for machine faults, such as power loss and slow, full, torn or wiped disks, and for the
//! etcd process's reaction to them.

use super::*;
use sim::{Delay, Exit, FaultError, Node};

fn node(world: &World, member: usize) -> &Node {
    world.node(member).expect("the member exists")
}

fn advance_secs(world: &mut World, seconds: u64) {
    world.advance_to(world.now() + Micros::from_secs(seconds));
}

fn client_url(world: &World, member: usize) -> String {
    world.config().members[member].client_url.clone()
}

fn assert_members_agree(world: &World) {
    let hashes: Vec<u64> = world.nodes().map(|node| node.state().hash()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]), "{hashes:x?}");
}

fn fixed_delay_ms(ms: u64) -> Delay {
    Delay {
        base: Micros::from_ms(ms),
        spread: Micros::ZERO,
    }
}

/// Returns a cluster with a put in flight. Member 1, a follower, has written the put's entry to its
/// WAL but has not synced it.
fn world_with_unsynced_entry() -> World {
    let mut world = booted_world(Config::tutorial());
    let endpoints = vec!["127.0.0.1:2379".to_owned()];
    world.call(
        (Owner(1), 1),
        endpoints,
        put_request("a", "1"),
        RESPONSE_TIMEOUT,
    );
    let written = |world: &World| {
        let log = node(world, 1)
            .server()
            .expect("the member is running")
            .raft()
            .log();
        log.last_index() > node(world, 1).disk().synced_index()
    };
    while !written(&world) {
        world.step();
    }
    world
}

#[test]
fn unsynced_wal_entry_survives_a_kill_but_not_a_power_loss() {
    let mut killed = world_with_unsynced_entry();
    let mut powered_off = killed.clone();
    let before = node(&killed, 1).disk().synced_index();
    killed
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    assert_eq!(node(&killed, 1).disk().synced_index(), before.next());
    assert_eq!(node(&killed, 1).exit(), Some(Exit::Killed));
    powered_off
        .fault(&Fault::Process(1, ProcessFault::LoseTail))
        .expect("the member is running");
    assert_eq!(node(&powered_off, 1).disk().synced_index(), before);
    assert_eq!(node(&powered_off, 1).exit(), Some(Exit::PowerLost));
    assert_eq!(
        powered_off.fault(&Fault::Process(1, ProcessFault::LoseTail)),
        Err(FaultError::Down(1))
    );
    for world in [&mut killed, &mut powered_off] {
        world
            .fault(&Fault::Process(1, ProcessFault::Restart))
            .expect("the member is down");
        advance_secs(world, 3);
        assert_eq!(node(world, 1).exit(), None);
        assert_members_agree(world);
    }
}

#[test]
fn put_is_delayed_by_two_slow_follower_disks_but_not_by_one() {
    let took = |slow: &[usize]| {
        let mut world = booted_world(Config::tutorial());
        for member in slow {
            let delay = fixed_delay_ms(300);
            let member = *member;
            world
                .fault(&Fault::Machine(member, MachineFault::SlowDisk(delay)))
                .expect("the disk is not slow yet");
        }
        let before = world.now();
        call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
        let took = world.now().since(before);
        advance_secs(&mut world, 2);
        assert_members_agree(&world);
        took
    };
    assert!(took(&[]) < Micros::from_ms(40));
    assert!(took(&[2]) < Micros::from_ms(40));
    assert!(took(&[1, 2]) >= Micros::from_ms(300));
}

#[test]
fn slow_leader_disk_does_not_delay_writes_with_async_storage() {
    let took = |asynchronous: bool| {
        let mut config = Config::tutorial();
        config.flags.async_storage = asynchronous;
        let mut world = booted_world(config);
        let slow = Fault::Machine(0, MachineFault::SlowDisk(fixed_delay_ms(300)));
        world.fault(&slow).expect("the disk is not slow yet");
        let (before, mut queued) = (world.now(), 0);
        for number in 0..5 {
            let key = number.to_string();
            let endpoints = vec!["127.0.0.1:22379".to_owned()];
            let owner = Owner(2_000 + number);
            world.call(
                (owner, 1),
                endpoints,
                put_request(&key, "v"),
                RESPONSE_TIMEOUT,
            );
            world.advance_to(world.now() + Micros::from_ms(10));
            let server = node(&world, 0).server().expect("the member is running");
            queued = queued.max(server.pending_write_count());
        }
        call_endpoint(&mut world, "127.0.0.1:22379", put_request("last", "v")).expect("put");
        let took = world.now().since(before);
        advance_secs(&mut world, 4);
        assert_members_agree(&world);
        (took, queued)
    };
    let (sync_latency, sync_queued) = took(false);
    assert!(
        sync_latency >= Micros::from_ms(300) && sync_queued == 1,
        "{sync_latency:?} {sync_queued}"
    );
    let (async_latency, async_queued) = took(true);
    assert!(async_latency < Micros::from_ms(150), "{async_latency:?}");
    assert!(async_queued > 2, "{async_queued} writes queued");
}

#[test]
fn slow_backend_commit_delays_the_next_apply() {
    let mut world = booted_world(Config::single());
    let delay = fixed_delay_ms(2_000);
    let endpoint = client_url(&world, 0);
    call_endpoint(&mut world, &endpoint, put_request("a", "1")).expect("put");
    world
        .fault(&Fault::Machine(0, MachineFault::SlowDisk(delay)))
        .expect("the disk is not slow yet");
    let committed = node(&world, 0).disk().backend().consistent_index();
    // The slow backend commit starts within 100 ms. Only then is the disk made fast again, so that
    // the next put waits for the backend and not for the WAL sync.
    world.advance_to(world.now() + Micros::from_ms(150));
    let fast = Fault::Machine(0, MachineFault::SlowDisk(fixed_delay_ms(0)));
    world.fault(&fast).expect("the disk is slow");
    let before = world.now();
    call_endpoint(&mut world, &endpoint, put_request("b", "1")).expect("put");
    assert!(world.now().since(before) > Micros::from_secs(1));
    assert!(node(&world, 0).disk().backend().consistent_index() > committed);
}

#[test]
fn full_disk_crashes_the_member_once_its_database_must_grow() {
    let mut world = booted_world(Config::tutorial());
    world
        .fault(&Fault::Machine(1, MachineFault::FullDisk(true)))
        .expect("the disk is not full yet");
    let again = world.fault(&Fault::Machine(1, MachineFault::FullDisk(true)));
    assert_eq!(again, Err(FaultError::Unchanged(1)));
    advance_secs(&mut world, 2);
    assert!(node(&world, 1).server().is_some(), "nothing was written");
    for _ in 0..21 {
        call_endpoint(&mut world, "127.0.0.1:22379", put_request("a", "1")).expect("it fits");
    }
    advance_secs(&mut world, 1);
    assert!(node(&world, 1).server().is_some(), "no file had to grow");
    let large = put_request("large", &"0".repeat(100_000));
    call_endpoint(&mut world, "127.0.0.1:22379", large).expect("the commit comes later");
    advance_secs(&mut world, 1);
    assert_eq!(world.take_exits(), [(1, Exit::BackendFull)]);
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    assert!(node(&world, 1).server().is_none());
    assert_eq!(node(&world, 1).exit(), Some(Exit::BackendFull));
    world
        .fault(&Fault::Machine(1, MachineFault::FullDisk(false)))
        .expect("the disk is full");
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 3);
    assert_members_agree(&world);
}

#[test]
fn member_exits_when_its_backend_cannot_commit() {
    let mut world = booted_world(Config::tutorial());
    let large = put_request("a", &"0".repeat(100_000));
    call_endpoint(&mut world, "127.0.0.1:2379", large).expect("put");
    world.advance_to(world.now() + Micros::from_ms(20));
    let applied = node(&world, 2).state().consistent_index();
    assert!(node(&world, 2).disk().backend().consistent_index() < applied);
    world
        .fault(&Fault::Machine(2, MachineFault::FullDisk(true)))
        .expect("the disk is not full yet");
    world.advance_to(world.now() + Micros::from_ms(150));
    assert_eq!(node(&world, 2).exit(), Some(Exit::BackendFull));
}

/// Returns a cluster in which member 1 (a follower) was killed after it acknowledged a put. That
/// put is the last record on its disk.
fn world_with_follower_killed_after_ack() -> World {
    let mut world = booted_world(Config::tutorial());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    world.advance_to(world.now() + Micros::from_ms(20));
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
}

#[test]
fn a_torn_record_that_was_acknowledged_makes_the_process_panic_until_the_leader_changes() {
    let mut world = world_with_follower_killed_after_ack();
    let before = node(&world, 1).disk().synced_index();
    world
        .fault(&Fault::Machine(1, MachineFault::TearRecord))
        .expect("the member is down");
    let again = world.fault(&Fault::Machine(1, MachineFault::TearRecord));
    assert_eq!(again, Err(FaultError::Torn(1)));
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    assert_eq!(node(&world, 1).disk().synced_index(), before.prev());
    advance_secs(&mut world, 1);
    let (commit, last) = (before, before.prev());
    let lost = Exit::LogLost { commit, last };
    assert_eq!(node(&world, 1).exit(), Some(lost));
    assert_eq!(
        lost.to_string(),
        "tocommit(9) is out of range [lastIndex(8)]. Was the raft log corrupted, truncated, or \
         lost?"
    );
    // The member panics on every start, until there is a leader that never received its
    // acknowledgment.
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 1);
    assert_eq!(node(&world, 1).exit(), Some(lost));
    let old = leader_index(&world).expect("a leader");
    world
        .fault(&Fault::Process(old, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 4);
    let new = leader_index(&world).expect("a leader");
    assert_eq!((old, new), (0, 2), "only that one has the entry");
    world
        .fault(&Fault::Process(old, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 3);
    assert_members_agree(&world);
}

#[test]
fn torn_unacknowledged_record_is_harmless() {
    let mut world = world_with_unsynced_entry();
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Machine(1, MachineFault::TearRecord))
        .expect("the member is down");
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 3);
    assert_eq!(node(&world, 1).exit(), None);
    assert_members_agree(&world);
}

/// On a copy of `world`, kills the member, truncates its last WAL record partway, and restarts it.
/// Returns three flags that say whether the member's first index, last synced index and hard state
/// changed.
fn changes_after_torn_record(world: &World, member: usize) -> (bool, bool, bool) {
    let mut world = world.clone();
    let disk_state = |world: &World| {
        let disk = node(world, member).disk();
        (disk.first_index(), disk.synced_index(), disk.hard_state())
    };
    world
        .fault(&Fault::Process(member, ProcessFault::Kill))
        .expect("the member is running");
    let before = disk_state(&world);
    world
        .fault(&Fault::Machine(member, MachineFault::TearRecord))
        .expect("the WAL has a record");
    assert_eq!(disk_state(&world), before, "nobody has looked yet");
    world
        .fault(&Fault::Process(member, ProcessFault::Restart))
        .expect("the member is down");
    let after = disk_state(&world);
    (
        before.0 != after.0,
        before.1 != after.1,
        before.2 != after.2,
    )
}

#[test]
fn torn_record_loses_exactly_one_entry_hard_state_or_snapshot() {
    let mut config = Config::tutorial();
    config.flags.snapshot_count = 10;
    config.flags.catch_up_entries = 10;
    let mut world = booted_world(config);
    let mut kinds = Vec::new();
    for number in 0..30 {
        let owner = Owner(1_000 + number);
        let endpoints = vec!["127.0.0.1:2379".to_owned()];
        world.call(
            (owner, 1),
            endpoints,
            put_request("k", "v"),
            RESPONSE_TIMEOUT,
        );
        for _ in 0..14 {
            world.step();
            kinds.push(changes_after_torn_record(&world, 1));
        }
    }
    for kind in [
        (false, true, false),
        (false, false, true),
        (true, false, false),
    ] {
        assert!(kinds.contains(&kind), "{kind:?}");
    }
    assert!(
        kinds
            .iter()
            .all(|kind| u8::from(kind.0) + u8::from(kind.1) + u8::from(kind.2) == 1)
    );
}

#[test]
fn wiped_member_fails_to_start_while_its_peers_are_reachable() {
    let mut world = booted_world(Config::tutorial());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    assert_eq!(
        world.fault(&Fault::Machine(1, MachineFault::WipeDisk)),
        Err(FaultError::Running(1))
    );
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Machine(1, MachineFault::WipeDisk))
        .expect("the member is down");
    assert_eq!(
        world.fault(&Fault::Machine(1, MachineFault::WipeDisk)),
        Err(FaultError::Wiped(1))
    );
    assert_eq!(
        world.fault(&Fault::Machine(1, MachineFault::TearRecord)),
        Err(FaultError::NoRecord(1))
    );
    assert!(node(&world, 1).state().store.get(b"a").is_none());
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    let exit = node(&world, 1).exit().expect("the member failed to start");
    assert_eq!(
        exit.to_string(),
        "member 91bc3c398fb3c146 has already been bootstrapped"
    );
    // A wiped member that cannot reach its peers bootstraps from scratch, and rejoins when it can.
    world
        .fault(&Fault::Isolate(1))
        .expect("the member can be isolated");
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    assert!(node(&world, 1).server().is_some());
    assert_eq!(node(&world, 1).disk().synced_index(), Index(3));
}

#[test]
fn wiping_every_disk_bootstraps_an_empty_cluster() {
    let mut world = booted_world(Config::tutorial());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    for member in 0..3 {
        world
            .fault(&Fault::Process(member, ProcessFault::Kill))
            .expect("the member is running");
        world
            .fault(&Fault::Machine(member, MachineFault::WipeDisk))
            .expect("the member is down");
    }
    for member in 0..3 {
        world
            .fault(&Fault::Process(member, ProcessFault::Restart))
            .expect("the member is down");
    }
    advance_secs(&mut world, 4);
    assert_members_agree(&world);
    assert!(node(&world, 0).state().store.get(b"a").is_none());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "2")).expect("put");
}

#[test]
fn forced_election_timeout_raises_the_term_only_without_pre_vote() {
    let mut world = booted_world(Config::tutorial());
    let force_timeout =
        |world: &mut World, member| world.fault(&Fault::Process(member, ProcessFault::TimeoutNow));
    assert_eq!(force_timeout(&mut world, 0), Err(FaultError::Leads(0)));
    let term = node(&world, 0).server().map(|server| server.raft().term());
    world
        .fault(&Fault::Process(1, ProcessFault::TimeoutNow))
        .expect("the member is a follower");
    advance_secs(&mut world, 2);
    let now = node(&world, 0).server().map(|server| server.raft().term());
    assert_eq!(
        (leader_index(&world), now),
        (Some(0), term),
        "a leader is alive"
    );
    world
        .fault(&Fault::Process(2, ProcessFault::Freeze))
        .expect("the member is running");
    assert_eq!(force_timeout(&mut world, 2), Err(FaultError::Frozen(2)));
    world
        .fault(&Fault::Process(2, ProcessFault::Kill))
        .expect("the member is running");
    assert_eq!(force_timeout(&mut world, 2), Err(FaultError::Down(2)));
    let mut config = Config::tutorial();
    config.flags.pre_vote = false;
    let mut world = booted_world(config);
    world
        .fault(&Fault::Process(1, ProcessFault::TimeoutNow))
        .expect("the member is a follower");
    advance_secs(&mut world, 3);
    let now = node(&world, 1).server().map(|server| server.raft().term());
    assert!(now > term, "without a pre-vote it raises the term at once");
}
