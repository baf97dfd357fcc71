//! Tests for faults on individual messages (drop, delay, hold, deliver and duplicate) and for slow
//! links.

use super::*;
use sim::{Delay, FaultError, Packet, PacketAction};

/// Returns a cluster whose first put has just been proposed, and the ID of the `MsgApp` packet that
/// is in flight to member 1.
fn world_with_append_in_flight() -> (World, u64) {
    let mut world = booted_world(Config::tutorial());
    let endpoints = vec!["127.0.0.1:2379".to_owned()];
    world.call(
        (Owner(1), 1),
        endpoints,
        put_request("a", "1"),
        RESPONSE_TIMEOUT,
    );
    loop {
        world.step();
        let found = world
            .packets_in_flight()
            .into_iter()
            .find(|packet| is_append_to_member_1(packet))
            .cloned();
        if let Some(append) = found {
            return (world, append.id);
        }
    }
}

fn is_append_to_member_1(packet: &Packet) -> bool {
    let sim::Payload::Raft(messages) = &packet.payload else {
        return false;
    };
    let mut messages = messages.iter();
    packet.to == 1 && messages.any(|(message, _)| message.name() == "MsgApp")
}

fn inject_message_fault(world: &mut World, id: u64, act: PacketAction) -> Result<(), FaultError> {
    world.fault(&Fault::Message { id, act })
}

fn find_packet_in_flight(world: &World, id: u64) -> Option<Packet> {
    world
        .packets_in_flight()
        .into_iter()
        .find(|packet| packet.id == id)
        .cloned()
}

fn last_log_index(world: &World, member: usize) -> Index {
    let server = world.node(member).and_then(|node| node.server());
    server
        .expect("the member is running")
        .raft()
        .log()
        .last_index()
}

fn advance_secs(world: &mut World, seconds: u64) {
    world.advance_to(world.now() + Micros::from_secs(seconds));
}

#[test]
fn a_dropped_append_is_sent_again_and_the_put_succeeds() {
    let (mut world, id) = world_with_append_in_flight();
    let leader_last_index = last_log_index(&world, 0);
    inject_message_fault(&mut world, id, PacketAction::Drop).expect("the packet is in flight");
    assert!(find_packet_in_flight(&world, id).is_none());
    let lost = world.packets().into_iter().find(|packet| packet.id == id);
    assert_eq!(
        lost.and_then(|lost| lost.lost),
        Some(world.now()),
        "it is drawn where it was"
    );
    let again = inject_message_fault(&mut world, id, PacketAction::Drop);
    assert_eq!(again, Err(FaultError::NoSuchMessage(id)));
    advance_secs(&mut world, 2);
    assert_eq!(last_log_index(&world, 1), leader_last_index);
}

#[test]
fn delayed_message_arrives_later_and_continues_from_its_current_position() {
    let (mut world, id) = world_with_append_in_flight();
    let before = find_packet_in_flight(&world, id).expect("the packet is in flight");
    world.advance_clock_to(Micros((before.sent.0 + before.arrives.0) / 2));
    let progress = before.distance_covered_ppm(world.now());
    inject_message_fault(&mut world, id, PacketAction::Delay(Micros::from_ms(200)))
        .expect("the packet is in flight");
    let after = find_packet_in_flight(&world, id).expect("the packet is still in flight");
    assert_eq!(after.arrives, before.arrives + Micros::from_ms(200));
    assert_eq!(after.distance_covered_ppm(world.now()), progress);
    assert_eq!(after.distance_covered_ppm(after.arrives), 1_000_000);
    let leader_last_index = last_log_index(&world, 0);
    world.advance_to(before.arrives);
    assert!(
        last_log_index(&world, 1) < leader_last_index,
        "it would have been there"
    );
    world.advance_to(after.arrives);
    assert_eq!(last_log_index(&world, 1), leader_last_index);
}

#[test]
fn held_message_does_not_move_until_released() {
    let (mut world, id) = world_with_append_in_flight();
    let remaining = find_packet_in_flight(&world, id)
        .expect("the packet is in flight")
        .arrives
        .since(world.now());
    inject_message_fault(&mut world, id, PacketAction::Hold).expect("the packet is in flight");
    let hash = world.hash();
    assert_eq!(
        inject_message_fault(&mut world, id, PacketAction::Hold),
        Err(FaultError::Held(id))
    );
    let later = PacketAction::Delay(Micros::from_ms(1));
    assert_eq!(
        inject_message_fault(&mut world, id, later),
        Err(FaultError::Held(id))
    );
    assert_eq!(world.hash(), hash, "what is refused changes nothing");
    let held = find_packet_in_flight(&world, id).expect("the held packet is still in flight");
    let progress = held.distance_covered_ppm(world.now());
    advance_secs(&mut world, 1);
    assert_eq!(
        find_packet_in_flight(&world, id).map(|packet| packet.distance_covered_ppm(world.now())),
        Some(progress)
    );
    inject_message_fault(&mut world, id, PacketAction::Release).expect("the packet is held");
    let released = find_packet_in_flight(&world, id).expect("the released packet is in flight");
    assert_eq!(released.arrives, world.now() + remaining);
    assert_eq!(released.distance_covered_ppm(world.now()), progress);
    assert_eq!(
        inject_message_fault(&mut world, id, PacketAction::Release),
        Err(FaultError::NotHeld(id))
    );
}

#[test]
fn message_can_be_delivered_immediately_unless_its_link_is_cut() {
    let (mut world, id) = world_with_append_in_flight();
    let leader_last_index = last_log_index(&world, 0);
    inject_message_fault(&mut world, id, PacketAction::Deliver).expect("the packet is in flight");
    while find_packet_in_flight(&world, id).is_some() {
        world.step();
    }
    assert_eq!(last_log_index(&world, 1), leader_last_index);
    let (mut world, id) = world_with_append_in_flight();
    world
        .fault(&Fault::Link {
            from: 0,
            to: 1,
            what: LinkFault::Cut,
        })
        .expect("the link joins two different members");
    let result = inject_message_fault(&mut world, id, PacketAction::Deliver);
    assert_eq!(result, Err(FaultError::CutLink { from: 0, to: 1 }));
}

#[test]
fn duplicated_message_gets_a_new_id_and_is_harmless() {
    let (mut world, id) = world_with_append_in_flight();
    inject_message_fault(&mut world, id, PacketAction::Duplicate).expect("the packet is in flight");
    let newest = world
        .packets_in_flight()
        .last()
        .map(|packet| packet.id)
        .expect("the packet and its duplicate are in flight");
    assert!(newest > id);
    let copy = find_packet_in_flight(&world, newest).expect("the packet is in flight");
    assert_eq!((copy.from, copy.to, copy.sent), (0, 1, world.now()));
    advance_secs(&mut world, 1);
    let hashes: Vec<u64> = world.nodes().map(|node| node.state().hash()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]));
}

#[test]
fn heal_clears_link_delay_and_releases_held_messages() {
    let (mut world, id) = world_with_append_in_flight();
    let healthy = |world: &World| {
        world
            .links()
            .all(|(_, _, link)| link.delay == Delay::default())
    };
    let delay = Delay {
        base: Micros::from_ms(200),
        spread: Micros::from_ms(50),
    };
    let before = world.hash();
    world
        .fault(&Fault::Link {
            from: 0,
            to: 1,
            what: LinkFault::Delay(delay),
        })
        .expect("the link joins two different members");
    assert_ne!(world.hash(), before, "the hash knows of it");
    assert!(!healthy(&world));
    inject_message_fault(&mut world, id, PacketAction::Hold).expect("the packet is in flight");
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    assert!(healthy(&world));
    assert!(find_packet_in_flight(&world, id).is_some_and(|packet| packet.held.is_none()));
    let self_link = Fault::Link {
        from: 1,
        to: 1,
        what: LinkFault::Delay(delay),
    };
    assert_eq!(world.fault(&self_link), Err(FaultError::SameMember(1)));
}

#[test]
fn slow_link_delays_new_messages_and_preserves_their_order() {
    let mut world = booted_world(Config::tutorial());
    let delay = Delay {
        base: Micros::from_ms(200),
        spread: Micros::from_ms(50),
    };
    world
        .fault(&Fault::Link {
            from: 0,
            to: 1,
            what: LinkFault::Delay(delay),
        })
        .expect("the link joins two different members");
    let changed = world.now();
    world.advance_to(changed + Micros::from_ms(600));
    let packets = world.packets_in_flight();
    let slow: Vec<_> = packets
        .iter()
        .filter(|packet| (packet.from, packet.to) == (0, 1) && packet.sent > changed)
        .collect();
    assert!(slow.len() > 1, "two heartbeats are on their way at once");
    for pair in slow.windows(2) {
        assert!(pair[0].arrives <= pair[1].arrives);
    }
    let min_latency = Micros::from_ms(204);
    assert!(
        slow.iter()
            .all(|packet| packet.arrives.since(packet.sent) >= min_latency)
    );
}
