//! Tests for watches: event order, past revisions, and failover to another member.

use super::*;
use etcd::api::{StreamRequest, StreamResponse, WatchCreateRequest};

const WATCH_OWNER: Owner = Owner(1_000_000);

fn open_watch(world: &mut World, endpoints: &[&str], start_revision: i64) {
    let create = WatchCreateRequest {
        key: "a".into(),
        range_end: "c".into(),
        start_revision,
        ..WatchCreateRequest::default()
    };
    let endpoints = endpoints
        .iter()
        .map(|endpoint| (*endpoint).to_owned())
        .collect();
    world.open_stream(
        (WATCH_OWNER, 1),
        endpoints,
        StreamRequest::WatchCreate(create),
    );
}

/// Advances time by `span`, and returns the value of each watch event received, with `-` for a
/// delete.
fn advance_and_collect_values(world: &mut World, span: Micros) -> Vec<String> {
    world.advance_to(world.now() + span);
    let mut values = Vec::new();
    for notice in world.take_notices() {
        let Notice::Message {
            message: StreamResponse::Watch(response),
            ..
        } = notice
        else {
            continue;
        };
        for event in response.events {
            let pair = event.kv.expect("an event has a key-value pair");
            let value = String::from_utf8_lossy(&pair.value).into_owned();
            values.push(if event.r#type == 1 {
                "-".to_owned()
            } else {
                value
            });
        }
    }
    values
}

/// Sends a put without waiting for its response, because waiting would discard the watch's notices.
fn start_put(world: &mut World, endpoint: &str, key: &str, value: &str) {
    let owner = Owner(world.event_count());
    let request = put_request(key, value);
    world.call(
        (owner, 1),
        vec![endpoint.to_owned()],
        request,
        Micros::from_secs(5),
    );
}

#[test]
fn watch_delivers_past_events_before_new_ones() {
    let mut world = booted_world(Config::tutorial());
    for value in ["1", "2"] {
        call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", value)).expect("put");
    }
    open_watch(&mut world, &["127.0.0.1:32379"], 2);
    assert_eq!(
        advance_and_collect_values(&mut world, Micros::from_ms(300)),
        ["1", "2"]
    );
    start_put(&mut world, "127.0.0.1:22379", "b", "3");
    start_put(&mut world, "127.0.0.1:22379", "c", "not watched");
    assert_eq!(
        advance_and_collect_values(&mut world, Micros::from_ms(300)),
        ["3"]
    );
}

#[test]
fn watch_fails_over_to_another_member_without_missing_events() {
    let mut world = booted_world(Config::tutorial());
    open_watch(&mut world, &["127.0.0.1:22379", "127.0.0.1:32379"], 0);
    assert!(advance_and_collect_values(&mut world, Micros::from_ms(100)).is_empty());
    start_put(&mut world, "127.0.0.1:2379", "a", "1");
    assert_eq!(
        advance_and_collect_values(&mut world, Micros::from_ms(100)),
        ["1"]
    );
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    start_put(&mut world, "127.0.0.1:2379", "a", "2");
    assert_eq!(
        advance_and_collect_values(&mut world, Micros::from_secs(1)),
        ["2"]
    );
    start_put(&mut world, "127.0.0.1:2379", "a", "3");
    assert_eq!(
        advance_and_collect_values(&mut world, Micros::from_secs(1)),
        ["3"]
    );
}

#[test]
fn watch_from_a_compacted_revision_is_canceled_with_the_compact_revision() {
    let mut world = booted_world(Config::tutorial());
    for value in ["1", "2", "3"] {
        call_endpoint(&mut world, "127.0.0.1:2379", put_request("a", value)).expect("put");
    }
    let compact = api::CompactionRequest {
        revision: 3,
        ..api::CompactionRequest::default()
    };
    call_endpoint(&mut world, "127.0.0.1:2379", Request::Compact(compact)).expect("compacted");
    open_watch(&mut world, &["127.0.0.1:2379"], 1);
    world.advance_to(world.now() + Micros::from_secs(1));
    let last = world.take_notices().pop();
    let Some(Notice::Message {
        message: StreamResponse::Watch(response),
        ..
    }) = last
    else {
        panic!("the watcher is told");
    };
    assert!(response.canceled);
    assert_eq!(response.compact_revision, 3);
}

#[test]
fn member_without_a_leader_closes_its_watches_and_rejects_new_ones() {
    let mut world = booted_world(Config::tutorial());
    open_watch(&mut world, &["127.0.0.1:2379"], 0);
    world.advance_to(world.now() + Micros::from_ms(100));
    world.take_notices();
    for member in [1, 2] {
        world
            .fault(&Fault::Process(member, ProcessFault::Kill))
            .expect("the member is running");
    }
    let ended = |world: &mut World| {
        let no_leader = api::Error::NoLeader;
        let is_no_leader =
            |notice: &Notice| matches!(notice, Notice::Closed { error, .. } if *error == no_leader);
        world.take_notices().iter().any(is_no_leader)
    };
    world.advance_to(world.now() + Micros::from_secs(3));
    assert!(
        !ended(&mut world),
        "a leader first needs to notice, then three timeouts pass"
    );
    world.advance_to(world.now() + Micros::from_secs(4));
    assert!(ended(&mut world));
    open_watch(&mut world, &["127.0.0.1:2379"], 0);
    world.advance_to(world.now() + Micros::from_ms(10));
    assert!(ended(&mut world), "at once");
}

#[test]
fn idle_watch_with_progress_notify_is_notified_every_ten_minutes() {
    let mut world = booted_world(Config::tutorial());
    let create = WatchCreateRequest {
        key: "a".into(),
        progress_notify: true,
        ..WatchCreateRequest::default()
    };
    let endpoints = vec!["127.0.0.1:2379".to_owned()];
    world.open_stream(
        (WATCH_OWNER, 1),
        endpoints,
        StreamRequest::WatchCreate(create),
    );
    world.advance_to(world.now() + Micros::from_secs(1));
    assert_eq!(world.take_notices().len(), 1, "created");
    world.advance_to(world.now() + Micros::from_secs(1_250));
    assert_eq!(world.take_notices().len(), 2, "twice in twenty minutes");
}
