//! Tests for the data that members lose and recover after crashes, freezes and partitions.

use super::*;
use sim::{Delay, Payload};
use units::Release;

fn assert_members_agree(world: &World) {
    let hashes: Vec<u64> = world.nodes().map(|node| node.state().hash()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]), "{hashes:x?}");
}

#[test]
fn member_killed_before_its_backend_commit_recovers_from_its_wal() {
    let mut world = booted_world(Config::tutorial());
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    world.advance_to(world.now() + Micros::from_ms(20));
    let node = world.node(1).expect("the member or key exists");
    assert_eq!(
        node.state().consistent_index(),
        Index(9),
        "it has applied the put"
    );
    assert_eq!(
        node.disk().synced_index(),
        Index(9),
        "its log has it on disk"
    );
    assert_eq!(
        node.disk().backend().consistent_index(),
        Index(8),
        "its backend has not"
    );
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world.advance_to(world.now() + Micros::from_secs(1));
    assert_eq!(
        world
            .node(1)
            .expect("the member or key exists")
            .state()
            .consistent_index(),
        Index(8)
    );
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    world.advance_to(world.now() + Micros::from_secs(3));
    assert_members_agree(&world);
    let state = world.node(1).expect("the member or key exists").state();
    assert!(state.store.get(b"a").is_some(), "the put is back");
}

#[test]
fn whole_cluster_recovers_from_disk_after_all_members_are_killed() {
    let mut world = booted_world(Config::tutorial());
    for number in 0..20 {
        call_endpoint(
            &mut world,
            "127.0.0.1:22379",
            put_request(&format!("k{number}"), "v"),
        )
        .expect("put");
    }
    for member in 0..3 {
        world
            .fault(&Fault::Process(member, ProcessFault::Kill))
            .expect("the member is running");
    }
    world.advance_to(world.now() + Micros::from_secs(1));
    for member in 0..3 {
        world
            .fault(&Fault::Process(member, ProcessFault::Restart))
            .expect("the member is down");
    }
    world.advance_to(world.now() + Micros::from_secs(4));
    call_endpoint(&mut world, "127.0.0.1:22379", put_request("after", "v")).expect("put");
    world.advance_to(world.now() + Micros::from_secs(1));
    assert_members_agree(&world);
    assert_eq!(
        world
            .node(0)
            .expect("the member or key exists")
            .state()
            .store
            .alive(),
        21
    );
}

#[test]
fn member_behind_the_compacted_log_catches_up_by_snapshot() {
    let mut config = Config::tutorial();
    config.flags.snapshot_count = 50;
    config.flags.catch_up_entries = 10;
    let mut world = booted_world(config);
    let lagging = (leader_index(&world).expect("a leader") + 1) % 3;
    world
        .fault(&Fault::Process(lagging, ProcessFault::Kill))
        .expect("the member is running");
    let endpoint = world.config().members[(lagging + 1) % 3].client_url.clone();
    for number in 0..200 {
        call_endpoint(&mut world, &endpoint, put_request("k", &number.to_string())).expect("put");
    }
    world
        .fault(&Fault::Process(lagging, ProcessFault::Restart))
        .expect("the member is down");
    world.advance_to(world.now() + Micros::from_secs(5));
    assert_members_agree(&world);
    let first = |world: &World, member: usize| {
        let server = world
            .node(member)
            .and_then(|node| node.server())
            .expect("the member is running");
        server.raft().log().first_index()
    };
    assert!(
        first(&world, lagging) > Index(100),
        "its log begins after the snapshot"
    );
    for member in 0..3 {
        world
            .fault(&Fault::Process(member, ProcessFault::Restart))
            .expect("the member restarts");
    }
    world.advance_to(world.now() + Micros::from_secs(5));
    call_endpoint(&mut world, &endpoint, put_request("k", "last")).expect("put");
    world.advance_to(world.now() + Micros::from_secs(1));
    assert_members_agree(&world);
}

#[test]
fn a_frozen_leader_is_replaced_and_steps_down_when_it_wakes() {
    let mut world = booted_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    world
        .fault(&Fault::Process(old, ProcessFault::Freeze))
        .expect("the member is running");
    world.advance_to(world.now() + Micros::from_secs(4));
    let new = leader_index(&world).expect("a new leader");
    assert_ne!(old, new);
    let endpoint = world.config().members[new].client_url.clone();
    call_endpoint(&mut world, &endpoint, put_request("a", "1")).expect("put");
    world
        .fault(&Fault::Process(old, ProcessFault::Thaw))
        .expect("the member is frozen");
    world.advance_to(world.now() + Micros::from_secs(2));
    assert_eq!(leader_index(&world), Some(new));
    assert_members_agree(&world);
}

#[test]
fn isolated_leader_is_replaced_and_its_write_is_overwritten() {
    let mut world = booted_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let endpoint = world.config().members[old].client_url.clone();
    world
        .fault(&Fault::Isolate(old))
        .expect("the member can be isolated");
    let lost = call_endpoint(&mut world, &endpoint, put_request("a", "lost"));
    assert_eq!(lost, Err(api::Error::DeadlineExceeded));
    let new = leader_index(&world).expect("a new leader");
    assert_ne!(old, new);
    let other = world.config().members[new].client_url.clone();
    call_endpoint(&mut world, &other, put_request("a", "kept")).expect("put");
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    world.advance_to(world.now() + Micros::from_secs(3));
    assert_members_agree(&world);
    let surviving = world
        .node(old)
        .expect("the member or key exists")
        .state()
        .store
        .get(b"a")
        .expect("the member or key exists");
    assert_eq!(surviving.value, "kept");
}

#[test]
fn release_3_7_compacts_its_raft_log_without_a_snapshot() {
    let first_index = |release: Release| {
        let mut config = Config::tutorial();
        config.flags.release = release;
        config.flags.catch_up_entries = 10;
        let mut world = booted_world(config);
        let endpoint = world.config().members[0].client_url.clone();
        for number in 0..150 {
            call_endpoint(&mut world, &endpoint, put_request("k", &number.to_string()))
                .expect("put");
        }
        let node = leader_index(&world).and_then(|member_index| world.node(member_index));
        let server = node
            .and_then(|node| node.server())
            .expect("the member is running");
        server.raft().log().first_index()
    };
    assert_eq!(first_index(Release::V3_5), Index(1));
    assert!(first_index(Release::V3_7) > Index(90));
}

/// Sends 20 puts while one follower has a slow disk, and returns the largest number of `MsgAppResp`
/// messages seen in one packet.
fn max_append_responses_per_packet(release: Release) -> usize {
    let mut config = Config::tutorial();
    config.flags.release = release;
    let mut world = booted_world(config);
    let delay = Delay {
        base: Micros::from_ms(300),
        spread: Micros::ZERO,
    };
    let slow = Fault::Machine(1, MachineFault::SlowDisk(delay));
    world.fault(&slow).expect("the disk is not slow yet");
    for number in 0..20 {
        let endpoints = vec!["127.0.0.1:2379".to_owned()];
        world.call(
            (Owner(number), 1),
            endpoints,
            put_request("a", "1"),
            RESPONSE_TIMEOUT,
        );
        world.advance_to(world.now() + Micros::from_ms(20));
    }
    let end = world.now() + Micros::from_secs(2);
    let mut max_count = 0;
    while world.now() < end {
        world.step();
        for packet in world.packets_in_flight() {
            if let Payload::Raft(messages) = &packet.payload {
                let responses = messages
                    .iter()
                    .filter(|(message, _)| message.is_append_response());
                max_count = max_count.max(responses.count());
            }
        }
    }
    max_count
}

#[test]
fn follower_sends_only_the_last_of_several_append_responses() {
    // One response is for the write that just finished, and one for the next write if it needs no
    // fsync.
    assert_eq!(max_append_responses_per_packet(Release::V3_7), 2);
    assert_eq!(max_append_responses_per_packet(Release::V3_5), 2);
}
