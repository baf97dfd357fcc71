//! Tests for adding members to and removing members from a running cluster.

use etcd::api::{self, Error, Request, Response};
use sim::{
    Config, Delay, Exit, Fault, FaultError, LinkFault, MembershipState, Power, ProcessFault, World,
};
use units::{Micros, NodeId};

use super::{
    call_endpoint, get_request, leader_index,
    membership::{
        FIRST_ENDPOINT, add_request, added_member_id, advance_secs, member_id, promote_request,
        remove_request, settled_world,
    },
    put_request,
};

fn start_member(world: &mut World, name: &str) -> Result<(), FaultError> {
    world.fault(&Fault::Start {
        name: name.to_owned(),
        peer: String::new(),
        client: String::new(),
    })
}

/// Adds the member `infra<number>` to the cluster, starts it, and advances six seconds so that etcd
/// considers it healthy. Returns its member ID.
fn add_and_start_member(world: &mut World, number: u32, is_learner: bool) -> u64 {
    let new = added_member_id(call_endpoint(
        world,
        FIRST_ENDPOINT,
        add_request(number, is_learner),
    ));
    start_member(world, &format!("infra{number}"))
        .expect("the member was added and can be started");
    advance_secs(world, 6);
    new
}

fn assert_running_members_agree(world: &World) {
    let live = world.nodes().filter(|node| node.power() == Power::Up);
    let hashes: Vec<_> = live
        .map(|node| (node.state().hash(), node.identity().name.clone()))
        .collect();
    for (hash, name) in &hashes {
        assert_eq!(*hash, hashes[0].0, "{name} differs: {hashes:?}");
    }
}

#[test]
fn cluster_grows_from_three_to_five_members_and_shrinks_to_one() {
    let mut world = settled_world(Config::tutorial());
    call_endpoint(&mut world, FIRST_ENDPOINT, put_request("a", "1")).expect("put");
    let ids = [
        add_and_start_member(&mut world, 4, false),
        add_and_start_member(&mut world, 5, false),
    ];
    assert_running_members_agree(&world);
    assert_eq!(world.nodes().len(), 5);
    assert_eq!(member_id(&world, 3), ids[0]);
    let newest = world.node(4).expect("the member exists");
    assert_eq!(
        (newest.member().name.as_str(), newest.membership()),
        ("infra5", MembershipState::Member)
    );
    let response = call_endpoint(&mut world, "127.0.0.1:52379", put_request("b", "1"));
    response.expect("the new member takes requests");
    // With five members, the quorum is three.
    for member_index in [1, 2] {
        world
            .fault(&Fault::Process(member_index, ProcessFault::Kill))
            .expect("the member is running");
    }
    advance_secs(&mut world, 3);
    call_endpoint(&mut world, "127.0.0.1:42379", put_request("b", "2")).expect("a quorum");
    for member_index in [1, 2] {
        world
            .fault(&Fault::Process(member_index, ProcessFault::Restart))
            .expect("the member is down");
    }
    advance_secs(&mut world, 6);
    for member_index in [4, 3, 2, 1] {
        let removed_id = member_id(&world, member_index);
        call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(removed_id)).expect("removed");
        advance_secs(&mut world, 2);
        let node = world
            .node(member_index)
            .expect("the removed member's machine still exists");
        assert_eq!(
            node.membership(),
            MembershipState::Removed,
            "{member_index}"
        );
        assert_eq!(
            (node.power(), node.exit()),
            (Power::Down, Some(Exit::Removed))
        );
        call_endpoint(&mut world, FIRST_ENDPOINT, put_request("c", "1"))
            .expect("the cluster still accepts writes");
    }
    let state = world.node(0).expect("the member exists").state();
    assert_eq!(state.configuration().voters().len(), 1);
    assert_eq!(leader_index(&world), Some(0));
}

#[test]
fn a_single_member_grows_to_three() {
    let mut world = settled_world(Config::single());
    add_and_start_member(&mut world, 2, false);
    add_and_start_member(&mut world, 3, false);
    assert_running_members_agree(&world);
    world
        .fault(&Fault::Process(0, ProcessFault::Kill))
        .expect("the member is running");
    advance_secs(&mut world, 4);
    call_endpoint(&mut world, "127.0.0.1:22379", put_request("a", "1")).expect("two of three");
}

#[test]
fn a_new_member_catches_up_by_snapshot() {
    let mut config = Config::tutorial();
    (config.flags.snapshot_count, config.flags.catch_up_entries) = (10, 5);
    let mut world = settled_world(config);
    for number in 0..40 {
        call_endpoint(
            &mut world,
            FIRST_ENDPOINT,
            put_request("a", &number.to_string()),
        )
        .expect("put");
    }
    let first = world
        .node(0)
        .and_then(|node| node.server())
        .expect("the member is running");
    assert!(
        first.raft().log().first_index().0 > 30,
        "the log's beginning is gone"
    );
    let learner = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, promote_request(learner)),
        Err(Error::LearnerNotReady)
    );
    start_member(&mut world, "infra4").expect("the member was added and can be started");
    advance_secs(&mut world, 2);
    assert_running_members_agree(&world);
    let node = world.node(3).expect("the member exists");
    assert!(node.state().configuration().is_learner(NodeId(learner)));
    assert!(
        node.disk().first_index().0 > 30,
        "it got a snapshot, not the log"
    );
    call_endpoint(&mut world, FIRST_ENDPOINT, promote_request(learner))
        .expect("the learner has caught up");
    advance_secs(&mut world, 1);
    let state = world.node(3).expect("the member exists").state();
    assert!(state.configuration().is_voter(NodeId(learner)));
    assert_eq!(
        state
            .members
            .get(&NodeId(learner))
            .expect("the member is listed")
            .name,
        "infra4"
    );
    // After a restart, the member recovers this state from its own disk.
    world
        .fault(&Fault::Process(3, ProcessFault::Restart))
        .expect("the member is running");
    advance_secs(&mut world, 3);
    assert_running_members_agree(&world);
    call_endpoint(&mut world, "127.0.0.1:42379", get_request("a"))
        .expect("the promoted member serves reads");
}

#[test]
fn learner_serves_status_and_serializable_reads_but_rejects_other_requests() {
    let mut world = settled_world(Config::tutorial());
    let learner = add_and_start_member(&mut world, 4, true);
    call_endpoint(&mut world, FIRST_ENDPOINT, put_request("a", "1")).expect("put");
    advance_secs(&mut world, 1);
    let learner_endpoint = "127.0.0.1:42379";
    let local = Request::Range(api::RangeRequest {
        key: "a".into(),
        serializable: true,
        ..api::RangeRequest::default()
    });
    let Ok(Response::Range(range)) = call_endpoint(&mut world, learner_endpoint, local) else {
        panic!("a serializable read is served");
    };
    assert_eq!(range.kvs[0].value, "1");
    let status = Request::Status(api::StatusRequest {});
    let Ok(Response::Status(status)) = call_endpoint(&mut world, learner_endpoint, status) else {
        panic!("its status is told");
    };
    assert!(status.is_learner && status.leader != learner);
    for request in [put_request("a", "2"), get_request("a")] {
        let before = world.now();
        let response = call_endpoint(&mut world, learner_endpoint, request);
        assert!(matches!(response, Err(Error::NotSupportedForLearner(_))));
        // clientv3 retries a read 100 times, because it treats this error as transient.
        assert!(world.now().since(before) < Micros::from_secs(4));
    }
    // If the endpoints include a voter, the voter serves the read.
    let response = super::call_any_endpoint(
        &mut world,
        &[learner_endpoint, FIRST_ENDPOINT],
        get_request("a"),
    );
    response.expect("the client tries the next endpoint");
    assert!(
        call_endpoint(
            &mut world,
            FIRST_ENDPOINT,
            Request::MoveLeader(api::MoveLeaderRequest { target_id: learner })
        )
        .is_err()
    );
}

#[test]
fn member_removed_while_isolated_exits_when_it_reconnects() {
    let mut world = settled_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let isolated = (old + 1) % 3;
    world
        .fault(&Fault::Isolate(isolated))
        .expect("the member exists");
    advance_secs(&mut world, 1);
    let endpoint = world.config().members[old].client_url.clone();
    let removed_id = member_id(&world, isolated);
    call_endpoint(&mut world, &endpoint, remove_request(removed_id))
        .expect("an unreachable member can be removed");
    advance_secs(&mut world, 5);
    assert_eq!(
        world.node(isolated).expect("the member exists").power(),
        Power::Up,
        "it does not know"
    );
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    advance_secs(&mut world, 3);
    let node = world.node(isolated).expect("the member exists");
    assert_eq!(
        (node.power(), node.exit()),
        (Power::Down, Some(Exit::Removed))
    );
    assert_eq!(leader_index(&world), Some(old), "it disturbed nobody");
    world
        .fault(&Fault::Process(isolated, ProcessFault::Restart))
        .expect("the member is down");
    advance_secs(&mut world, 1);
    assert_eq!(
        world.node(isolated).expect("the member exists").power(),
        Power::Down,
        "gone for good"
    );
}

#[test]
fn a_leader_can_remove_itself() {
    let mut world = settled_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let endpoint = world.config().members[old].client_url.clone();
    let removed_id = member_id(&world, old);
    call_endpoint(&mut world, &endpoint, remove_request(removed_id)).expect("removed");
    advance_secs(&mut world, 5);
    assert_eq!(
        world.node(old).expect("the member exists").exit(),
        Some(Exit::Removed)
    );
    let new = leader_index(&world).expect("the remaining members elect a leader");
    let endpoint = world.config().members[new].client_url.clone();
    call_endpoint(&mut world, &endpoint, put_request("a", "1")).expect("two of two");
}

#[test]
fn new_member_can_reuse_the_machine_of_a_removed_member() {
    let mut world = settled_world(Config::tutorial());
    assert_eq!(leader_index(&world), Some(0));
    let old = member_id(&world, 2);
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(old)).expect("removed");
    advance_secs(&mut world, 2);
    let new = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(3, false),
    ));
    assert_ne!(old, new);
    assert_eq!((world.nodes().len(), member_id(&world, 2)), (3, new));
    let wipe = Fault::Machine(2, sim::MachineFault::WipeDisk);
    world.fault(&wipe).expect("the old data is there");
    // The machine already has a name, so `sim start infra3` is a restart.
    world
        .fault(&Fault::Process(2, ProcessFault::Restart))
        .expect("the member was added and can be started");
    advance_secs(&mut world, 3);
    assert_running_members_agree(&world);
    call_endpoint(&mut world, "127.0.0.1:32379", put_request("a", "1")).expect("the same address");
}

/// Adds a learner, removes it and adds another, before infra3 receives these changes.
#[test]
fn lagging_member_does_not_bring_back_a_removed_member() {
    let mut world = settled_world(Config::tutorial());
    let what = LinkFault::Delay(Delay {
        base: Micros::from_ms(600),
        spread: Micros::ZERO,
    });
    world
        .fault(&Fault::Link {
            from: 0,
            to: 2,
            what,
        })
        .expect("the link exists");
    // The pause makes infra3 apply the changes one at a time.
    let mut change = |request| {
        world.advance_to(world.now() + Micros::from_ms(100));
        call_endpoint(&mut world, FIRST_ENDPOINT, request)
    };
    let removed = added_member_id(change(add_request(4, true)));
    change(remove_request(removed)).expect("removed");
    let new = added_member_id(change(add_request(5, true)));
    advance_secs(&mut world, 3);
    assert_running_members_agree(&world);
    assert_eq!(member_id(&world, 3), new);
    assert_eq!(world.nodes().len(), 4);
}

#[test]
fn only_added_members_can_be_started() {
    let mut world = settled_world(Config::tutorial());
    assert_eq!(
        start_member(&mut world, "infra4"),
        Err(FaultError::NobodyWaits)
    );
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    assert_eq!(
        world.fault(&Fault::Process(3, ProcessFault::Restart)),
        Err(FaultError::NeverStarted(3))
    );
    assert_eq!(
        world.fault(&Fault::Process(3, ProcessFault::Kill)),
        Err(FaultError::Down(3))
    );
    assert_eq!(
        start_member(&mut world, "infra1"),
        Err(FaultError::NameTaken(0))
    );
    start_member(&mut world, "fourth").expect("exactly one added member has not started");
    let node = world.node(3).expect("the member exists");
    assert_eq!(
        node.member().client_url,
        "http://127.0.0.1:42379",
        "the next of the series"
    );
    assert_eq!(
        start_member(&mut world, "fifth"),
        Err(FaultError::NobodyWaits)
    );
    advance_secs(&mut world, 2);
    let state = world.node(0).expect("the member exists").state();
    assert!(state.members.values().any(|member| member.name == "fourth"));
}

#[test]
fn cloned_world_stays_identical_while_a_member_joins() {
    let mut world = settled_world(Config::with_member_count(5));
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(6, true),
    ));
    let mut copy = world.clone();
    for world in [&mut world, &mut copy] {
        start_member(world, "infra6").expect("the member was added and can be started");
        call_endpoint(world, FIRST_ENDPOINT, put_request("a", "1")).expect("put");
        advance_secs(world, 3);
    }
    assert_eq!(world.hash(), copy.hash());
    assert_eq!(world.nodes().len(), 6);
    // An added member's address is part of the hash.
    let mut other = settled_world(Config::with_member_count(5));
    added_member_id(call_endpoint(
        &mut other,
        FIRST_ENDPOINT,
        add_request(7, true),
    ));
    assert_ne!(other.hash(), copy.hash());
}

#[test]
fn clusters_of_one_to_seven_members_survive_losing_a_minority() {
    for count in [1, 3, 5, 7] {
        let mut world = settled_world(Config::with_member_count(count));
        assert_eq!(world.nodes().len(), count);
        for member_index in 0..count / 2 {
            world
                .fault(&Fault::Process(
                    count - 1 - member_index,
                    ProcessFault::Kill,
                ))
                .expect("the member is running");
        }
        advance_secs(&mut world, 4);
        call_endpoint(&mut world, FIRST_ENDPOINT, put_request("a", "1"))
            .unwrap_or_else(|error| panic!("{count}: {error}"));
        advance_secs(&mut world, 1);
        assert_running_members_agree(&world);
    }
}
