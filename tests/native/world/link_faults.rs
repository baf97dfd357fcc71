//! Tests for link faults that TCP would never produce: duplicated and reordered messages.

use super::*;
use sim::{Delay, Packet};

fn inject_on_every_link(world: &mut World, fault: impl Fn(usize, usize) -> Fault) {
    for from in 0..3 {
        for to in (0..3).filter(|to| *to != from) {
            world
                .fault(&fault(from, to))
                .expect("the link joins two different members");
        }
    }
}

fn assert_members_agree(world: &World) {
    let hashes: Vec<u64> = world.nodes().map(|node| node.state().hash()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]), "{hashes:x?}");
}

/// Sends ten puts through each of the three members, and returns the packets seen in flight while
/// sending. Then lets the cluster settle.
fn run_puts_and_capture_packets(world: &mut World) -> Vec<Packet> {
    let mut seen: Vec<Packet> = Vec::new();
    let end = world.now() + Micros::from_secs(2);
    for number in 0..30 {
        let endpoint = world.config().members[number % 3].client_url.clone();
        let owner = Owner(1_000 + number as u64);
        world.call(
            (owner, 1),
            vec![endpoint],
            put_request(&number.to_string(), "v"),
            RESPONSE_TIMEOUT,
        );
        for _ in 0..30 {
            world.step();
            for packet in world.packets_in_flight() {
                if seen.last().is_none_or(|last| last.id < packet.id) {
                    seen.push(packet.clone());
                }
            }
        }
    }
    world.advance_to(end + Micros::from_secs(3));
    seen
}

#[test]
fn duplicated_messages_apply_each_put_once() {
    let mut world = booted_world(Config::tutorial());
    let before = world
        .node(0)
        .expect("the member exists")
        .state()
        .store
        .revision();
    inject_on_every_link(&mut world, |from, to| Fault::Link {
        from,
        to,
        what: LinkFault::Duplication(1_000_000),
    });
    let seen = run_puts_and_capture_packets(&mut world);
    let (repeatable, unrepeatable): (Vec<_>, Vec<_>) = seen
        .iter()
        .partition(|packet| packet.is_safe_to_duplicate());
    assert!(!repeatable.is_empty() && !unrepeatable.is_empty());
    assert_members_agree(&world);
    let after = world
        .node(0)
        .expect("the member exists")
        .state()
        .store
        .revision();
    assert_eq!(after - before, 30, "each put made one revision");
    let mut baseline = booted_world(Config::tutorial());
    let baseline_count = run_puts_and_capture_packets(&mut baseline).len();
    assert!(
        seen.len() > baseline_count * 3 / 2,
        "{} of {baseline_count}",
        seen.len()
    );
}

#[test]
fn reordered_messages_leave_members_consistent() {
    let mut world = booted_world(Config::tutorial());
    inject_on_every_link(&mut world, |from, to| Fault::Link {
        from,
        to,
        what: LinkFault::Reordering(500_000),
    });
    let seen = run_puts_and_capture_packets(&mut world);
    let overtaken = |one: &Packet, other: &Packet| {
        (one.from, one.to) == (other.from, other.to)
            && one.id < other.id
            && one.arrives > other.arrives
    };
    let any_reordered = seen
        .iter()
        .any(|one| seen.iter().any(|other| overtaken(one, other)));
    assert!(any_reordered, "something was overtaken");
    assert_members_agree(&world);
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    let healthy = |world: &World| {
        let mut links = world.links();
        links.all(|(_, _, link)| link.reorder_ppm + link.duplicate_ppm == 0)
    };
    assert!(healthy(&world));
}

#[test]
fn in_flight_packet_is_lost_when_its_receiver_restarts() {
    let mut config = Config::tutorial();
    config.delays.peer_link = Delay {
        base: Micros::from_ms(300),
        spread: Micros::ZERO,
    };
    let mut world = booted_world(config);
    world.advance_to(Micros::from_secs(12));
    let to = (leader_index(&world).expect("a leader") + 1) % 3;
    let in_flight = world.packets_in_flight().into_iter();
    let (id, arrives) = in_flight
        .filter(|packet| packet.to == to)
        .map(|in_flight| (in_flight.id, in_flight.arrives))
        .max()
        .expect("a leader sends heartbeats");
    for what in [ProcessFault::Kill, ProcessFault::Restart] {
        world
            .fault(&Fault::Process(to, what))
            .expect("the member can be killed and restarted");
    }
    world.advance_to(arrives);
    let packet = world.packets().into_iter().find(|packet| packet.id == id);
    assert_eq!(packet.and_then(|packet| packet.lost), Some(arrives));
}
