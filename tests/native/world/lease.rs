//! Tests for leases: ID generation, expiry, renewal, and the TTL reset after a leader change.

use super::*;

fn grant_lease(world: &mut World, endpoint: &str, ttl: i64) -> i64 {
    let request = Request::LeaseGrant(api::LeaseGrantRequest { ttl, id: 0 });
    match call_endpoint(world, endpoint, request) {
        Ok(Response::LeaseGrant(granted)) => granted.id,
        other => panic!("a grant is answered by a grant: {other:?}"),
    }
}

fn put_with_lease(world: &mut World, key: &str, lease: i64) {
    let request = Request::Put(api::PutRequest {
        key: key.to_owned().into(),
        lease,
        ..api::PutRequest::default()
    });
    call_endpoint(world, "127.0.0.1:2379", request).expect("put");
}

fn remaining_ttl(world: &mut World, endpoint: &str, id: i64) -> i64 {
    let request = Request::LeaseTimeToLive(api::LeaseTimeToLiveRequest { id, keys: true });
    match call_endpoint(world, endpoint, request) {
        Ok(Response::LeaseTimeToLive(response)) => response.ttl,
        other => panic!("a question is answered: {other:?}"),
    }
}

#[test]
fn lease_id_prefix_comes_from_the_member_that_received_the_grant() {
    let mut world = booted_world(Config::tutorial());
    // The member IDs are 8211f1d0f64f3269, 91bc3c398fb3c146 and fd422379fda50e48. A lease ID starts
    // with their low 16 bits, with the sign bit cleared.
    for (endpoint, prefix) in [
        ("127.0.0.1:2379", 0x3269),
        ("127.0.0.1:22379", 0x4146),
        ("127.0.0.1:32379", 0x0e48),
    ] {
        let id = grant_lease(&mut world, endpoint, 30);
        assert_eq!(id >> 48, prefix, "{id:x} of {endpoint}");
    }
}

#[test]
fn expired_lease_deletes_its_keys_in_one_revision() {
    let mut world = booted_world(Config::tutorial());
    let id = grant_lease(&mut world, "127.0.0.1:22379", 10);
    put_with_lease(&mut world, "a", id);
    put_with_lease(&mut world, "b", id);
    assert_eq!(remaining_ttl(&mut world, "127.0.0.1:32379", id), 9);
    world.advance_to(world.now() + Micros::from_secs(9));
    for node in world.nodes() {
        assert_eq!(
            (node.state().store.revision(), node.state().store.alive()),
            (3, 2)
        );
    }
    world.advance_to(world.now() + Micros::from_secs(2));
    for node in world.nodes() {
        assert_eq!(
            (node.state().store.revision(), node.state().store.alive()),
            (4, 0)
        );
        assert!(node.state().lessor.is_empty());
    }
    assert_eq!(remaining_ttl(&mut world, "127.0.0.1:2379", id), -1);
}

#[test]
fn new_leader_resets_leases_to_their_full_ttl() {
    let mut world = booted_world(Config::tutorial());
    let id = grant_lease(&mut world, "127.0.0.1:22379", 10);
    world.advance_to(world.now() + Micros::from_secs(7));
    assert_eq!(remaining_ttl(&mut world, "127.0.0.1:22379", id), 2);
    world
        .fault(&Fault::Process(
            leader_index(&world).expect("a leader"),
            ProcessFault::Kill,
        ))
        .expect("the member is running");
    world.advance_to(world.now() + Micros::from_secs(3));
    let ttl = remaining_ttl(&mut world, "127.0.0.1:22379", id);
    assert!((8..=10).contains(&ttl), "{ttl} s left after an election");
}

#[test]
fn keep_alive_through_a_follower_renews_without_a_log_entry() {
    let mut world = booted_world(Config::tutorial());
    let id = grant_lease(&mut world, "127.0.0.1:2379", 10);
    world.advance_to(world.now() + Micros::from_secs(5));
    let index = world
        .node(0)
        .expect("the member exists")
        .state()
        .consistent_index();
    let request = Request::LeaseKeepAlive(api::LeaseKeepAliveRequest { id });
    let response = call_endpoint(&mut world, "127.0.0.1:32379", request).expect("renewed");
    assert!(matches!(response, Response::LeaseKeepAlive(renewed) if renewed.ttl == 10));
    assert_eq!(remaining_ttl(&mut world, "127.0.0.1:2379", id), 9);
    assert_eq!(
        world
            .node(0)
            .expect("the member exists")
            .state()
            .consistent_index(),
        index
    );
}

/// Returns whether a 5-second lease that is renewed every second still exists after 20 seconds.
fn renewed_lease_survives(leader_expires_leases: bool) -> bool {
    let mut config = Config::tutorial();
    config.flags.rules.leader_expires_leases = leader_expires_leases;
    let mut world = booted_world(config);
    let id = grant_lease(&mut world, "127.0.0.1:2379", 5);
    for _ in 0..20 {
        let renew = Request::LeaseKeepAlive(api::LeaseKeepAliveRequest { id });
        let _response = call_endpoint(&mut world, "127.0.0.1:22379", renew);
        world.advance_to(world.now() + Micros::from_secs(1));
    }
    remaining_ttl(&mut world, "127.0.0.1:2379", id) > 0
}

#[test]
fn renewed_lease_expires_when_leader_only_expiry_is_disabled() {
    assert!(renewed_lease_survives(true));
    assert!(!renewed_lease_survives(false));
}

#[test]
fn leader_only_expiry_can_be_toggled_at_runtime() {
    let mut world = booted_world(Config::tutorial());
    grant_lease(&mut world, "127.0.0.1:2379", 60);
    let rule = raft::Rules::ALL
        .iter()
        .position(|(name, _)| *name == "leader-expires-leases")
        .expect("the rule exists");
    let primaries = |world: &World| {
        let servers = world.nodes().filter_map(|node| node.server());
        servers
            .filter(|server| server.state().lessor.primary())
            .count()
    };
    assert_eq!(primaries(&world), 1);
    for (on, expected) in [(false, 3), (true, 1)] {
        world
            .fault(&Fault::Rule { rule, on })
            .expect("the rule can be toggled");
        world.advance_to(world.now() + Micros::from_secs(1));
        assert_eq!(primaries(&world), expected);
    }
}
