//! Tests for transactions through the `World` API: validation, branch selection, and atomicity in a
//! single revision.

use etcd::api::{
    self, Compare, CompareResult, CompareTarget, Error, Request, RequestOp, Response, TxnRequest,
    TxnResponse, compare::TargetUnion, request_op, response_op,
};
use sim::{Config, Fault, Notice, Owner, ProcessFault, World};
use units::{Micros, Release};

use super::{booted_world, call_endpoint};

const ENDPOINT: &str = "127.0.0.1:2379";

fn wrap_op(request: request_op::Request) -> RequestOp {
    RequestOp {
        request: Some(request),
    }
}

fn put_op(key: &str, value: &str) -> RequestOp {
    put_with_lease_op(key, value, 0)
}

fn put_with_lease_op(key: &str, value: &str, lease: i64) -> RequestOp {
    wrap_op(request_op::Request::Put(api::PutRequest {
        key: key.to_owned().into(),
        value: value.to_owned().into(),
        lease,
        ..api::PutRequest::default()
    }))
}

fn range_op(key: &str, end: &str, revision: i64) -> RequestOp {
    wrap_op(request_op::Request::Range(api::RangeRequest {
        key: key.to_owned().into(),
        range_end: end.to_owned().into(),
        revision,
        ..api::RangeRequest::default()
    }))
}

fn get_op(key: &str) -> RequestOp {
    range_op(key, "", 0)
}

fn delete_op(key: &str, end: &str) -> RequestOp {
    wrap_op(request_op::Request::DeleteRange(api::DeleteRangeRequest {
        key: key.to_owned().into(),
        range_end: end.to_owned().into(),
        prev_kv: false,
    }))
}

fn nested_txn_op(
    compare: Vec<Compare>,
    success: Vec<RequestOp>,
    failure: Vec<RequestOp>,
) -> RequestOp {
    wrap_op(request_op::Request::Txn(TxnRequest {
        compare,
        success,
        failure,
    }))
}

fn comparison(key: &str, end: &str, result: CompareResult, operand: TargetUnion) -> Compare {
    let target = match operand {
        TargetUnion::Version(_) => CompareTarget::Version,
        TargetUnion::CreateRevision(_) => CompareTarget::Create,
        TargetUnion::ModRevision(_) => CompareTarget::Mod,
        TargetUnion::Value(_) => CompareTarget::Value,
        TargetUnion::Lease(_) => CompareTarget::Lease,
    };
    Compare {
        result: result.into(),
        target: target.into(),
        key: key.to_owned().into(),
        target_union: Some(operand),
        range_end: end.to_owned().into(),
    }
}

fn unconditional_txn(success: Vec<RequestOp>) -> TxnRequest {
    TxnRequest {
        success,
        ..TxnRequest::default()
    }
}

fn run_txn(world: &mut World, txn: TxnRequest) -> Result<TxnResponse, Error> {
    call_endpoint(world, ENDPOINT, Request::Txn(txn)).map(|response| match response {
        Response::Txn(response) => response,
        other => panic!("not a transaction's answer: {other:?}"),
    })
}

fn store_revision(world: &World) -> u64 {
    world
        .node(0)
        .expect("the member exists")
        .state()
        .store
        .revision()
}

#[test]
fn invalid_txn_is_rejected_before_it_is_proposed() {
    let mut world = booted_world(Config::default_node());
    let index = |world: &World| {
        world
            .node(0)
            .expect("the member exists")
            .state()
            .consistent_index()
    };
    let before = index(&world);
    let many = |count: usize| (0..count).map(|n| put_op(&format!("k{n}"), "")).collect();
    let either = nested_txn_op(Vec::new(), vec![put_op("a", "1")], vec![put_op("a", "2")]);
    let cases = [
        (unconditional_txn(many(129)), Error::TooManyOps),
        (
            unconditional_txn(
                many(127)
                    .into_iter()
                    .chain([nested_txn_op(Vec::new(), many(1), Vec::new())])
                    .collect(),
            ),
            Error::TooManyOps,
        ),
        (
            TxnRequest {
                compare: vec![comparison(
                    "",
                    "",
                    CompareResult::Equal,
                    TargetUnion::Version(0),
                )],
                ..TxnRequest::default()
            },
            Error::EmptyKey,
        ),
        (unconditional_txn(vec![get_op("")]), Error::EmptyKey),
        (unconditional_txn(vec![delete_op("", "z")]), Error::EmptyKey),
        (
            unconditional_txn(vec![nested_txn_op(
                Vec::new(),
                Vec::new(),
                vec![put_op("", "1")],
            )]),
            Error::EmptyKey,
        ),
        (
            unconditional_txn(vec![RequestOp::default()]),
            Error::KeyNotFound,
        ),
        (
            unconditional_txn(vec![put_op("a", "1"), put_op("a", "2")]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![put_op("b", "1"), delete_op("a", "c")]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![delete_op("a", ""), put_op("a", "1")]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![either.clone(), put_op("a", "3")]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![either.clone(), either.clone()]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![either.clone(), delete_op("a", "b")]),
            Error::DuplicateKey,
        ),
        (
            unconditional_txn(vec![
                nested_txn_op(Vec::new(), vec![delete_op("a", "c")], Vec::new()),
                put_op("b", "1"),
            ]),
            Error::DuplicateKey,
        ),
    ];
    for (request, expected) in cases {
        assert_eq!(
            run_txn(&mut world, request.clone()),
            Err(expected),
            "{request:?}"
        );
    }
    assert_eq!(index(&world), before, "nothing went into the log");
}

#[test]
fn valid_txn_edge_cases_are_accepted() {
    let mut world = booted_world(Config::default_node());
    let either = nested_txn_op(Vec::new(), vec![put_op("a", "1")], vec![put_op("a", "2")]);
    let valid_requests = [
        unconditional_txn((0..128).map(|n| put_op(&format!("k{n}"), "")).collect()),
        unconditional_txn(vec![either]),
        unconditional_txn(vec![delete_op("a", ""), delete_op("a", "z")]),
        // As in etcd, the duplicate key check does not treat the open-ended range end `\0` as an
        // interval.
        unconditional_txn(vec![delete_op("a", "\0"), put_op("b", "1")]),
        TxnRequest {
            success: vec![put_op("a", "1")],
            failure: vec![put_op("a", "2")],
            ..TxnRequest::default()
        },
    ];
    for request in valid_requests {
        run_txn(&mut world, request.clone()).unwrap_or_else(|error| panic!("{error}: {request:?}"));
    }
}

#[test]
fn comparison_must_hold_for_every_key_in_its_range() {
    let mut world = booted_world(Config::default_node());
    run_txn(
        &mut world,
        unconditional_txn(vec![put_op("a1", "x"), put_op("a2", "y")]),
    )
    .expect("two keys");
    let value = |text: &'static str| TargetUnion::Value(text.into());
    use CompareResult::{Equal, Greater, Less, NotEqual};
    let cases = [
        (comparison("a", "b", Equal, TargetUnion::Version(1)), true),
        (comparison("a", "b", Equal, value("x")), false),
        (comparison("a", "b", Less, value("z")), true),
        (comparison("a1", "\0", Greater, value("w")), true),
        (
            comparison("b", "c", Equal, TargetUnion::ModRevision(0)),
            true,
        ),
        (comparison("b", "c", NotEqual, value("x")), false),
        (comparison("a2", "", NotEqual, TargetUnion::Lease(0)), false),
        (
            comparison("a2", "", Equal, TargetUnion::CreateRevision(2)),
            true,
        ),
        // If the operand's type does not match the target, the target is compared with zero.
        (
            Compare {
                target_union: Some(value("x")),
                ..comparison("a2", "", Greater, TargetUnion::Version(9))
            },
            true,
        ),
    ];
    for (condition, expected) in cases {
        let request = TxnRequest {
            compare: vec![condition.clone()],
            ..TxnRequest::default()
        };
        let response = run_txn(&mut world, request).expect("the read-only transaction succeeds");
        assert_eq!(response.succeeded, expected, "{condition:?}");
    }
}

#[test]
fn nested_txn_comparisons_are_evaluated_before_any_write_of_the_outer_txn() {
    let mut world = booted_world(Config::default_node());
    let missing = |key| comparison(key, "", CompareResult::Equal, TargetUnion::Version(0));
    let request = unconditional_txn(vec![
        put_op("a", "1"),
        nested_txn_op(
            vec![missing("a")],
            vec![get_op("a"), put_op("b", "2")],
            vec![put_op("c", "3")],
        ),
        range_op("a", "z", 0),
    ]);
    let response = run_txn(&mut world, request).expect("the transaction succeeds");
    assert_eq!(response.header.map(|header| header.revision), Some(2));
    let [_, inner, last] = response.responses.as_slice() else {
        panic!("{response:?}");
    };
    let Some(response_op::Response::Txn(inner)) = &inner.response else {
        panic!("{inner:?}");
    };
    assert!(inner.succeeded, "a was missing when the transaction began");
    let Some(response_op::Response::Range(seen)) = &inner.responses[0].response else {
        panic!("{inner:?}");
    };
    assert_eq!(seen.kvs[0].value, "1", "what was written before is seen");
    let Some(response_op::Response::Range(all)) = &last.response else {
        panic!("{last:?}");
    };
    let keys: Vec<_> = all.kvs.iter().map(|pair| pair.key.clone()).collect();
    assert_eq!(keys, ["a", "b"]);
    assert!(
        all.kvs.iter().all(|pair| pair.mod_revision == 2),
        "one revision"
    );
}

#[test]
fn failed_txn_changes_nothing() {
    let mut config = Config::default_node();
    config.flags.release = Release::V3_5;
    let mut world = booted_world(config);
    run_txn(&mut world, unconditional_txn(vec![put_op("a", "1")])).expect("put");
    run_txn(&mut world, unconditional_txn(vec![put_op("a", "2")])).expect("put");
    let compact = api::CompactionRequest {
        revision: 3,
        physical: false,
    };
    call_endpoint(&mut world, ENDPOINT, Request::Compact(compact)).expect("compacted");
    let before = store_revision(&world);
    let cases = [
        (
            vec![put_op("b", "1"), put_with_lease_op("c", "1", 77)],
            Error::LeaseNotFound,
        ),
        (
            vec![put_op("b", "1"), range_op("a", "", 4)],
            Error::FutureRevision,
        ),
        (
            vec![put_op("b", "1"), range_op("a", "", 2)],
            Error::Compacted,
        ),
        // In etcd 3.5, a put's error takes precedence over a range's, whatever their order.
        (
            vec![range_op("a", "", 2), put_with_lease_op("c", "1", 77)],
            Error::LeaseNotFound,
        ),
        (
            vec![wrap_op(request_op::Request::Put(api::PutRequest {
                key: "b".into(),
                ignore_value: true,
                ..api::PutRequest::default()
            }))],
            Error::KeyNotFound,
        ),
    ];
    for (success, expected) in cases {
        let request = unconditional_txn(success.clone());
        assert_eq!(run_txn(&mut world, request), Err(expected), "{success:?}");
        assert_eq!(store_revision(&world), before);
    }
    // The branch that is not taken is not checked for these errors.
    let mut request = unconditional_txn(vec![get_op("a")]);
    request.failure = vec![put_with_lease_op("c", "1", 77)];
    run_txn(&mut world, request).expect("the read-only transaction succeeds");
    assert_eq!(store_revision(&world), before);
}

#[test]
fn read_only_txn_is_served_as_a_read_without_a_log_entry() {
    let mut world = booted_world(Config::tutorial());
    let at = |world: &World| {
        world
            .node(0)
            .expect("the member exists")
            .state()
            .consistent_index()
    };
    run_txn(&mut world, unconditional_txn(vec![put_op("a", "1")])).expect("put");
    let before = at(&world);
    run_txn(&mut world, unconditional_txn(vec![get_op("a")])).expect("read");
    assert_eq!(at(&world), before, "no entry");
    world
        .fault(&Fault::Process(1, ProcessFault::Kill))
        .expect("the member is running");
    world
        .fault(&Fault::Process(2, ProcessFault::Kill))
        .expect("the member is running");
    world.advance_to(world.now() + Micros::from_secs(3));
    let linearizable = run_txn(&mut world, unconditional_txn(vec![get_op("a")]));
    assert_eq!(linearizable, Err(Error::DeadlineExceeded));
    let range = request_op::Request::Range(api::RangeRequest {
        key: "a".into(),
        serializable: true,
        ..api::RangeRequest::default()
    });
    run_txn(&mut world, unconditional_txn(vec![wrap_op(range)])).expect("needs no quorum");
    // An empty transaction has no linearizable read, so it needs no quorum.
    run_txn(&mut world, unconditional_txn(Vec::new())).expect("needs no quorum");
}

#[test]
fn txn_puts_and_deletes_update_lease_attachments() {
    let mut world = booted_world(Config::default_node());
    let grant = |world: &mut World, id| {
        let grant = api::LeaseGrantRequest { ttl: 60, id };
        call_endpoint(world, ENDPOINT, Request::LeaseGrant(grant)).expect("granted");
    };
    grant(&mut world, 7);
    grant(&mut world, 8);
    let write = unconditional_txn(vec![
        put_with_lease_op("a", "1", 7),
        put_with_lease_op("b", "1", 7),
        put_with_lease_op("c", "1", 7),
    ]);
    run_txn(&mut world, write).expect("put");
    let reassign = unconditional_txn(vec![
        delete_op("a", ""),
        put_with_lease_op("b", "2", 8),
        get_op("c"),
    ]);
    run_txn(&mut world, reassign).expect("put");
    run_txn(&mut world, unconditional_txn(vec![put_op("a", "3")])).expect("put");
    let revoke = api::LeaseRevokeRequest { id: 7 };
    call_endpoint(&mut world, ENDPOINT, Request::LeaseRevoke(revoke)).expect("revoked");
    let state = world.node(0).expect("the member exists").state();
    let remaining: Vec<_> = state
        .store
        .pairs(b"\0", b"\0")
        .map(|pair| (pair.key, pair.lease))
        .collect();
    assert_eq!(
        remaining,
        [("a".into(), 0), ("b".into(), 8)],
        "only c went with lease 7"
    );
}

#[test]
fn watcher_receives_all_txn_events_in_one_response() {
    let mut world = booted_world(Config::tutorial());
    let watch = api::WatchCreateRequest {
        key: "\0".into(),
        range_end: "\0".into(),
        ..api::WatchCreateRequest::default()
    };
    let endpoints = vec!["127.0.0.1:32379".to_owned()];
    world.open_stream(
        (Owner(1), 1),
        endpoints,
        api::StreamRequest::WatchCreate(watch),
    );
    world.advance_to(world.now() + Micros::from_secs(1));
    world.take_notices();
    run_txn(
        &mut world,
        unconditional_txn(vec![
            put_op("z", "1"),
            delete_op("nothing", ""),
            put_op("a", "2"),
        ]),
    )
    .expect("the transaction succeeds");
    world.advance_to(world.now() + Micros::from_secs(1));
    let batches: Vec<_> = world
        .take_notices()
        .into_iter()
        .filter_map(|notice| match notice {
            Notice::Message {
                message: api::StreamResponse::Watch(response),
                ..
            } => Some(response.events),
            _ => None,
        })
        .collect();
    let [events] = batches.as_slice() else {
        panic!("not one answer: {batches:?}");
    };
    let keys: Vec<_> = events
        .iter()
        .filter_map(|event| event.kv.as_ref())
        .collect();
    let keys: Vec<_> = keys.into_iter().map(|pair| pair.key.clone()).collect();
    assert_eq!(keys, ["z", "a"], "in the order of the changes");
}
