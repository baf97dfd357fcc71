//! Tests for clock drift and skew: which behavior depends on a member's clock, and which does not.

use super::*;
use raft::Role;
use sim::FaultError;

fn advance_secs(world: &mut World, seconds: u64) {
    world.advance_to(world.now() + Micros::from_secs(seconds));
}

fn grant_lease(world: &mut World, ttl: i64) -> i64 {
    let request = Request::LeaseGrant(api::LeaseGrantRequest { ttl, id: 0 });
    match call_endpoint(world, "127.0.0.1:2379", request) {
        Ok(Response::LeaseGrant(granted)) => granted.id,
        other => panic!("a grant is answered by a grant: {other:?}"),
    }
}

/// Returns how many milliseconds a 10-second lease lasts when the leader's clock drifts by
/// `drift_ppm` parts per million.
fn lease_lifetime_ms(drift_ppm: i32) -> u64 {
    let mut world = booted_world(Config::tutorial());
    if drift_ppm != 0 {
        world
            .fault(&Fault::Machine(0, MachineFault::Drift(drift_ppm)))
            .expect("the clock has no drift yet");
    }
    assert_eq!(world.leader(), Some(0));
    grant_lease(&mut world, 10);
    let granted = world.now();
    while !world
        .node(0)
        .expect("the member exists")
        .state()
        .lessor
        .is_empty()
    {
        world.step();
    }
    world.now().since(granted).as_ms()
}

#[test]
fn leases_expire_by_the_leaders_clock() {
    let normal = lease_lifetime_ms(0);
    assert!((10_000..10_600).contains(&normal), "{normal} ms");
    let fast = lease_lifetime_ms(1_000_000);
    assert!((5_000..5_300).contains(&fast), "{fast} ms");
    let slow = lease_lifetime_ms(-500_000);
    assert!((20_000..21_100).contains(&slow), "{slow} ms");
}

#[test]
fn member_with_the_faster_clock_campaigns_first() {
    for member in [1, 2] {
        let mut world = booted_world(Config::tutorial());
        let ppm = 1_000_000;
        world
            .fault(&Fault::Machine(member, MachineFault::Drift(ppm)))
            .expect("the clock has no drift yet");
        let again = world.fault(&Fault::Machine(member, MachineFault::Drift(ppm)));
        assert_eq!(again, Err(FaultError::Unchanged(member)));
        advance_secs(&mut world, 1);
        world
            .fault(&Fault::Process(0, ProcessFault::Kill))
            .expect("the leader is running");
        let role = |world: &World, member| {
            let server = world.node(member).and_then(|node| node.server());
            server.expect("the member is running").raft().role()
        };
        let killed = world.now();
        while role(&world, 1) == role(&world, 2) {
            world.step();
        }
        assert_eq!(role(&world, member), Role::PreCandidate);
        // The election timeout is 10 to 20 ticks, and each tick takes half as long on the fast
        // clock.
        let waited = world.now().since(killed).as_ms();
        assert!((400..1_000).contains(&waited), "{waited} ms");
    }
}

#[test]
fn leader_with_a_half_speed_clock_stays_leader() {
    let mut world = booted_world(Config::tutorial());
    let slow = Fault::Machine(0, MachineFault::Drift(-500_000));
    world.fault(&slow).expect("the clock has no drift yet");
    let term = |world: &World| {
        let server = world.node(0).and_then(|node| node.server());
        server.map(|server| server.raft().term())
    };
    let before = term(&world);
    advance_secs(&mut world, 20);
    assert_eq!((world.leader(), term(&world)), (Some(0), before));
    call_endpoint(&mut world, "127.0.0.1:22379", put_request("a", "1")).expect("put");
}

#[test]
fn clock_skew_affects_lease_ids_only_after_a_restart() {
    let mut world = booted_world(Config::tutorial());
    let mut skewed = world.clone();
    let skew = 3_600_000_000;
    skewed
        .fault(&Fault::Machine(0, MachineFault::Skew(skew)))
        .expect("the clock has no skew yet");
    let again = skewed.fault(&Fault::Machine(0, MachineFault::Skew(skew)));
    assert_eq!(again, Err(FaultError::Unchanged(0)));
    let right = world.fault(&Fault::Machine(0, MachineFault::Skew(0)));
    assert_eq!(right, Err(FaultError::Unchanged(0)));
    for world in [&mut world, &mut skewed] {
        advance_secs(world, 5);
    }
    assert_eq!(world.event_count(), skewed.event_count());
    let (normal_id, other) = (grant_lease(&mut world, 60), grant_lease(&mut skewed, 60));
    assert_eq!(
        normal_id, other,
        "its process took the date when it started"
    );
    for world in [&mut world, &mut skewed] {
        world
            .fault(&Fault::Process(0, ProcessFault::Restart))
            .expect("the member restarts");
        advance_secs(world, 5);
    }
    let (normal_id, other) = (grant_lease(&mut world, 60), grant_lease(&mut skewed, 60));
    let ms = (other - normal_id) >> 8;
    assert!((3_599_000..=3_601_000).contains(&ms), "{ms} ms later");
}

#[test]
fn heal_clears_clock_and_disk_faults() {
    for heal in [Fault::Machine(1, MachineFault::Heal), Fault::HealAll] {
        let mut world = booted_world(Config::tutorial());
        let untouched = world.hash();
        let delay = sim::Delay {
            base: Micros::from_ms(50),
            spread: Micros::from_ms(20),
        };
        let faults = [
            Fault::Machine(1, MachineFault::Skew(-2_000_000)),
            Fault::Machine(1, MachineFault::Drift(100_000)),
            Fault::Machine(1, MachineFault::SlowDisk(delay)),
            Fault::Machine(1, MachineFault::FullDisk(true)),
        ];
        let mut seen = vec![untouched];
        for fault in faults {
            world.fault(&fault).expect("the fault is not active yet");
            let hash = world.hash();
            assert!(!seen.contains(&hash), "the hash knows of {fault:?}");
            seen.push(hash);
        }
        world.fault(&heal).expect("healing always succeeds");
        let node = world.node(1).expect("the member exists");
        assert!(!node.has_machine_fault(world.now()));
        world.advance_to(world.now() + Micros::from_secs(2));
        let node = world.node(1).expect("the member exists");
        assert_eq!(node.clock().wall_clock_skew(world.now()), 0);
    }
}
