//! Tests for `World` through its public API: bootstrap, elections, writes and crashes.

mod clock_faults;
mod cluster_resize;
mod crash_recovery;
mod disk_boundary_crashes;
mod force_new_cluster;
mod lease;
mod link_faults;
mod machine_faults;
mod membership;
mod message_faults;
mod txn;
mod watch;

use etcd::api::{self, Request, Response};
use sim::{Config, Fault, LinkFault, MachineFault, Notice, Owner, ProcessFault, World};
use units::{Index, Micros};

const RESPONSE_TIMEOUT: Micros = Micros::from_secs(30);

fn booted_world(config: Config) -> World {
    let mut world = World::new(config);
    world.advance_to(Micros::from_secs(4));
    world
}

fn leader_index(world: &World) -> Option<usize> {
    world.leader()
}

fn call_endpoint(
    world: &mut World,
    endpoint: &str,
    request: Request,
) -> Result<Response, api::Error> {
    call_any_endpoint(world, &[endpoint], request)
}

fn call_any_endpoint(
    world: &mut World,
    endpoints: &[&str],
    request: Request,
) -> Result<Response, api::Error> {
    let owner = Owner(world.event_count() + 1);
    let endpoints = endpoints
        .iter()
        .map(|endpoint| (*endpoint).to_owned())
        .collect();
    world.call((owner, 1), endpoints, request, Micros::from_secs(5));
    let end = world.now() + RESPONSE_TIMEOUT;
    while world.now() < end {
        world.step();
        for notice in world.take_notices() {
            if let Notice::Response { result, .. } = notice {
                return result;
            }
        }
    }
    panic!("no answer in {RESPONSE_TIMEOUT:?}");
}

fn put_request(key: &str, value: &str) -> Request {
    Request::Put(api::PutRequest {
        key: key.to_owned().into(),
        value: value.to_owned().into(),
        ..api::PutRequest::default()
    })
}

fn get_request(key: &str) -> Request {
    Request::Range(api::RangeRequest {
        key: key.to_owned().into(),
        ..api::RangeRequest::default()
    })
}

fn header_revision(result: &Result<Response, api::Error>) -> i64 {
    let header = result
        .as_ref()
        .expect("the request succeeded")
        .header()
        .expect("the response has a header");
    header.revision
}

#[test]
fn first_put_in_a_three_member_cluster_gets_revision_2_and_log_index_9() {
    let mut world = booted_world(Config::tutorial());
    assert_eq!(
        leader_index(&world),
        Some(0),
        "the page's seed lets infra1 lead"
    );
    let response = call_endpoint(&mut world, "127.0.0.1:22379", put_request("hello", "world"));
    assert_eq!(header_revision(&response), 2);
    world.advance_to(world.now() + Micros::from_secs(1));
    for node in world.nodes() {
        assert_eq!(node.state().consistent_index(), Index(9));
        assert_eq!(
            node.state().origin(2).map(|origin| origin.index),
            Some(Index(9))
        );
        assert_eq!(
            node.state().hash(),
            world.node(0).expect("the member exists").state().hash()
        );
    }
}

#[test]
fn first_put_on_a_single_member_is_at_index_5() {
    for config in [Config::single(), Config::default_node()] {
        let endpoint = config.members[0].client_url.clone();
        let mut world = booted_world(config);
        assert_eq!(
            header_revision(&call_endpoint(&mut world, &endpoint, put_request("a", "1"))),
            2
        );
        let node = world.node(0).expect("the member exists");
        assert_eq!(node.state().consistent_index(), Index(5));
    }
}

#[test]
fn first_member_becomes_leader_of_the_conformance_test_cluster() {
    assert_eq!(
        leader_index(&booted_world(Config::with_numbered_nodes(3))),
        Some(0)
    );
}

#[test]
fn writes_continue_after_the_leader_is_killed() {
    let mut world = booted_world(Config::tutorial());
    let old = leader_index(&world).expect("a leader");
    call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1")).expect("put");
    world
        .fault(&Fault::Process(old, ProcessFault::Kill))
        .expect("the member is running");
    world.advance_to(world.now() + Micros::from_secs(3));
    let new = leader_index(&world).expect("a new leader");
    assert_ne!(old, new);
    call_endpoint(&mut world, "127.0.0.1:22379", put_request("a", "2")).expect("put");
    world
        .fault(&Fault::Process(old, ProcessFault::Restart))
        .expect("the member is down");
    world.advance_to(world.now() + Micros::from_secs(3));
    let response = call_endpoint(&mut world, "127.0.0.1:2379", get_request("a")).expect("get");
    let Response::Range(range) = response else {
        panic!("a get is answered by a range")
    };
    assert_eq!(range.kvs[0].value, "2");
    let hashes: Vec<u64> = world.nodes().map(|node| node.state().hash()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]));
}

#[test]
fn put_without_quorum_fails_with_deadline_exceeded() {
    let mut world = booted_world(Config::tutorial());
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Process(2, ProcessFault::Kill))
        .expect("the member is running");
    let before = world.now();
    let response = call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", "1"));
    assert_eq!(response, Err(api::Error::DeadlineExceeded));
    assert_eq!(world.now().since(before), Micros::from_secs(5));
}

#[test]
fn a_put_that_waits_succeeds_when_the_quorum_returns_in_time() {
    let mut world = booted_world(Config::tutorial());
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Process(2, ProcessFault::Kill))
        .expect("the member is running");
    let owner = Owner(1);
    let endpoints = vec!["127.0.0.1:2379".to_owned()];
    world.call(
        (owner, 1),
        endpoints,
        put_request("a", "1"),
        Micros::from_secs(5),
    );
    world.advance_to(world.now() + Micros::from_secs(2));
    world
        .fault(&Fault::Process(1, ProcessFault::Restart))
        .expect("the member is down");
    world.advance_to(world.now() + Micros::from_secs(3));
    let notices = world.take_notices();
    assert!(
        matches!(notices[..], [Notice::Response { result: Ok(_), .. }]),
        "{notices:?}"
    );
}

#[test]
fn request_with_an_empty_key_is_rejected_without_a_log_entry() {
    let mut world = booted_world(Config::default_node());
    let empty_key = Request::DeleteRange(api::DeleteRangeRequest::default());
    let invalid_requests = [put_request("", "1"), empty_key];
    for request in invalid_requests {
        let response = call_endpoint(&mut world, "localhost:2379", request);
        assert_eq!(response, Err(api::Error::EmptyKey));
    }
    let state = world.node(0).expect("the member exists").state();
    assert_eq!(
        (state.store.revision(), state.consistent_index()),
        (1, Index(4))
    );
}
