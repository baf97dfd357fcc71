//! Tests for membership changes and leadership transfer: the checks that etcd makes before and
//! while applying a change, and the errors that it returns.

use etcd::api::{self, Error, Request, Response};
use sim::{Config, Exit, Fault, LinkFault, ProcessFault, World};
use units::{Micros, NodeId, Release};

use super::{booted_world, call_endpoint, get_request, leader_index, put_request};

pub(super) const FIRST_ENDPOINT: &str = "127.0.0.1:2379";

pub(super) fn add_request(number: u32, is_learner: bool) -> Request {
    Request::MemberAdd(api::MemberAddRequest {
        peer_urls: vec![Config::tutorial_member(number).peer_url],
        is_learner,
    })
}

pub(super) fn remove_request(id: u64) -> Request {
    Request::MemberRemove(api::MemberIdRequest { id })
}

pub(super) fn promote_request(id: u64) -> Request {
    Request::MemberPromote(api::MemberIdRequest { id })
}

fn update_request(id: u64, url: &str) -> Request {
    Request::MemberUpdate(api::MemberUpdateRequest {
        id,
        peer_urls: vec![url.to_owned()],
    })
}

fn move_leader_request(target_id: u64) -> Request {
    Request::MoveLeader(api::MoveLeaderRequest { target_id })
}

pub(super) fn member_id(world: &World, member_index: usize) -> u64 {
    world
        .node(member_index)
        .expect("the member exists")
        .identity()
        .id
        .0
}

/// Returns the new member's ID from a `MemberAdd` response. Panics on any other result.
pub(super) fn added_member_id(response: Result<Response, Error>) -> u64 {
    match response {
        Ok(Response::MemberAdd(response)) => {
            response
                .member
                .expect("the response names the new member")
                .id
        }
        other => panic!("not added: {other:?}"),
    }
}

/// Returns a booted cluster whose members have been connected long enough to pass etcd's health
/// check for membership changes.
pub(super) fn settled_world(config: Config) -> World {
    let mut world = booted_world(config);
    world.advance_to(Micros::from_secs(8));
    world
}

pub(super) fn advance_secs(world: &mut World, seconds: u64) {
    world.advance_to(world.now() + Micros::from_secs(seconds));
}

#[test]
fn member_add_is_rejected_until_voters_have_been_connected_long_enough() {
    let mut world = booted_world(Config::tutorial());
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, add_request(4, false)),
        Err(Error::Unhealthy)
    );
    advance_secs(&mut world, 4);
    let new = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, false),
    ));
    advance_secs(&mut world, 1);
    for node in world.nodes().take(3) {
        let member = node
            .state()
            .members
            .get(&NodeId(new))
            .expect("every member lists the new member");
        assert_eq!((member.name.as_str(), member.is_learner), ("", false));
        assert_eq!(member.peer_urls, [Config::tutorial_member(4).peer_url]);
    }
    // Healing a link restarts the time for which it must have been connected.
    let mut world = settled_world(Config::tutorial());
    world
        .fault(&Fault::Link {
            from: 1,
            to: 0,
            what: LinkFault::Cut,
        })
        .expect("the link exists");
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, add_request(4, true)),
        Err(Error::Unhealthy)
    );
    advance_secs(&mut world, 6);
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
}

#[test]
fn invalid_membership_changes_return_etcd_errors() {
    let mut world = settled_world(Config::tutorial());
    let (first, missing) = (member_id(&world, 0), 0x1234);
    let learner = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    let taken = Config::tutorial_member(2).peer_url;
    let cases = [
        (add_request(5, true), Error::TooManyLearners),
        (add_request(2, false), Error::PeerUrlExist),
        (
            Request::MemberAdd(api::MemberAddRequest {
                peer_urls: vec!["127.0.0.1:1".to_owned()],
                is_learner: false,
            }),
            Error::BadMemberUrls,
        ),
        (remove_request(missing), Error::MemberNotFound),
        (update_request(missing, "http://a:1"), Error::MemberNotFound),
        (update_request(first, &taken), Error::PeerUrlExist),
        (promote_request(missing), Error::MemberNotFound),
        (promote_request(first), Error::NotLearner),
        (promote_request(learner), Error::LearnerNotReady),
    ];
    for (request, expected) in cases {
        let response = call_endpoint(&mut world, FIRST_ENDPOINT, request.clone());
        assert_eq!(response, Err(expected), "{request:?}");
    }
    call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        update_request(learner, "http://127.0.0.1:52380"),
    )
    .expect("updated");
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(learner)).expect("removed");
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(learner)),
        Err(Error::MemberNotFound)
    );
    let state = world.node(0).expect("the member exists").state();
    assert!(state.removed.contains(&NodeId(learner)));
    assert_eq!(state.members.len(), 3);
    assert_eq!(state.configuration().members().len(), 3);
}

#[test]
fn membership_changes_that_would_lose_quorum_are_rejected() {
    let mut config = Config::tutorial();
    let mut world = settled_world(config.clone());
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, false),
    ));
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(5, false),
    ));
    let response = call_endpoint(&mut world, FIRST_ENDPOINT, add_request(6, false));
    assert_eq!(response, Err(Error::NotEnoughStarted), "three of six run");
    config.flags.release = Release::V3_5;
    let mut world = settled_world(config);
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, false),
    ));
    let response = call_endpoint(&mut world, FIRST_ENDPOINT, add_request(5, false));
    assert_eq!(
        response,
        Err(Error::Unhealthy),
        "one voter is not connected"
    );
    let mut world = settled_world(Config::tutorial());
    world
        .fault(&Fault::Process(2, ProcessFault::Kill))
        .expect("the member is running");
    advance_secs(&mut world, 1);
    let down = member_id(&world, 2);
    let live = member_id(&world, 1);
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(live)),
        Err(Error::Unhealthy)
    );
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(down))
        .expect("a member that is down can always be removed");
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(live))
        .expect("both run, and one is a quorum of one");
    let mut single = settled_world(Config::default_node());
    let own = member_id(&single, 0);
    let response = call_endpoint(&mut single, "localhost:2379", remove_request(own));
    assert_eq!(response, Err(Error::NotEnoughStarted), "the last one stays");
}

#[test]
fn adding_an_unstarted_voter_to_a_single_member_loses_quorum() {
    let mut world = settled_world(Config::single());
    added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(2, false),
    ));
    assert_eq!(
        call_endpoint(&mut world, FIRST_ENDPOINT, put_request("a", "1")),
        Err(Error::DeadlineExceeded)
    );
    let response = call_endpoint(&mut world, FIRST_ENDPOINT, add_request(3, false));
    assert_eq!(response, Err(Error::NotEnoughStarted));
}

#[test]
fn move_leader_must_be_sent_to_the_leader_and_target_a_voter() {
    let mut world = settled_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let new = (old + 1) % 3;
    let learner = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    let endpoint = |world: &World, member_index: usize| {
        world.config().members[member_index].client_url.clone()
    };
    let (from, to) = (endpoint(&world, old), member_id(&world, new));
    let elsewhere = endpoint(&world, new);
    assert_eq!(
        call_endpoint(&mut world, &elsewhere, move_leader_request(to)),
        Err(Error::NotLeader)
    );
    for id in [0x1234, learner] {
        assert_eq!(
            call_endpoint(&mut world, &from, move_leader_request(id)),
            Err(Error::BadTransferee)
        );
    }
    let before = world.now();
    call_endpoint(&mut world, &from, move_leader_request(to)).expect("moved");
    assert!(world.now().since(before) < Micros::from_ms(300));
    assert_eq!(leader_index(&world), Some(new));
    call_endpoint(&mut world, &from, put_request("a", "1")).expect("goes to the new leader");
}

#[test]
fn proposals_are_dropped_during_leadership_transfer() {
    let mut world = settled_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let to = (old + 1) % 3;
    let target = member_id(&world, to);
    let from = world.config().members[old].client_url.clone();
    world.fault(&Fault::Isolate(to)).expect("the member exists");
    let owner = sim::Owner(77);
    let timeout = Micros::from_secs(5);
    world.call(
        (owner, 1),
        vec![from.clone()],
        move_leader_request(target),
        timeout,
    );
    world.advance_to(world.now() + Micros::from_ms(100));
    assert_eq!(
        call_endpoint(&mut world, &from, put_request("a", "1")),
        Err(Error::ProposalDropped)
    );
    // After an election timeout, the leader aborts the transfer and accepts proposals again.
    advance_secs(&mut world, 2);
    call_endpoint(&mut world, &from, put_request("a", "1"))
        .expect("the old leader accepts writes again");
    assert_eq!(leader_index(&world), Some(old));
}

#[test]
fn follower_forwards_member_promote_to_the_leader() {
    let mut world = settled_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    let follower = world.config().members[(old + 1) % 3].client_url.clone();
    let learner = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    let response = call_endpoint(&mut world, &follower, promote_request(learner));
    assert_eq!(response, Err(Error::LearnerNotReady));
    call_endpoint(&mut world, &follower, get_request("a")).expect("a read");
}

/// Returns the reason why a member's process exited, or `None` if it has not exited.
fn exit_reason(world: &World, member_index: usize) -> Option<Exit> {
    world.node(member_index).expect("the member exists").exit()
}

#[test]
fn restarted_removed_member_serves_no_requests_and_exits() {
    let mut world = settled_world(Config::tutorial());
    // Remove the leader, because a leader is certain to apply its own removal.
    let old = leader_index(&world).expect("a leader");
    let removed_id = member_id(&world, old);
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(removed_id)).expect("removed");
    advance_secs(&mut world, 2);
    assert_eq!(exit_reason(&world, old), Some(Exit::Removed));
    for member in [(old + 1) % 3, (old + 2) % 3] {
        let kill = Fault::Process(member, ProcessFault::Kill);
        world.fault(&kill).expect("the member is running");
    }
    let restart = Fault::Process(old, ProcessFault::Restart);
    world.fault(&restart).expect("the member is down");
    assert_eq!(exit_reason(&world, old), None, "nobody is there to tell it");
    let local = Request::Range(api::RangeRequest {
        key: "a".into(),
        serializable: true,
        ..api::RangeRequest::default()
    });
    let endpoint = world.config().members[old].client_url.clone();
    let response = call_endpoint(&mut world, &endpoint, local);
    assert_eq!(response, Err(Error::DeadlineExceeded));
    assert_eq!(
        exit_reason(&world, old),
        Some(Exit::Removed),
        "its log tells it"
    );
}

#[test]
fn learner_removed_while_isolated_exits_when_it_reconnects() {
    let mut world = settled_world(Config::tutorial());
    let learner = added_member_id(call_endpoint(
        &mut world,
        FIRST_ENDPOINT,
        add_request(4, true),
    ));
    let start = Fault::Start {
        name: "infra4".to_owned(),
        peer: String::new(),
        client: String::new(),
    };
    world
        .fault(&start)
        .expect("the member was added and can be started");
    advance_secs(&mut world, 8);
    world.fault(&Fault::Isolate(3)).expect("the member exists");
    call_endpoint(&mut world, FIRST_ENDPOINT, remove_request(learner)).expect("removed");
    advance_secs(&mut world, 8);
    assert_eq!(
        exit_reason(&world, 3),
        None,
        "it campaigns never, and hears nothing"
    );
    world
        .fault(&Fault::HealAll)
        .expect("healing always succeeds");
    advance_secs(&mut world, 1);
    assert_eq!(exit_reason(&world, 3), Some(Exit::Removed));
}
