//! Scenarios about the protocols and about etcd's flags. Each has a cluster of its own.

use std::{io::Write as _, path::Path, time::Duration};

use etcd::api::{
    AuthRoleRequest, AuthUserAddRequest, AuthUserRoleRequest, AuthenticateRequest,
    AuthenticateResponse, CompactionRequest, LockRequest, PutResponse, RangeResponse,
    RangeStreamResponse, RequestOp, SnapshotResponse, StatusResponse, TxnRequest,
    WatchCreateRequest, WatchResponse, request_op,
};
use futures_util::{
    SinkExt, StreamExt,
    future::{LocalBoxFuture, join_all},
};
use hyper::Method;
use prost::Message;
use tokio::{
    net::TcpStream,
    time::{Instant, timeout},
};

use super::{
    Outcome,
    cluster::{Cluster, Signal, poll_until},
    grpc::{Connection, frame, method},
    http,
    requests::{get, get_prefix, grant, put, watch, watch_of},
};

type Observed = Result<String, String>;

/// A scenario's name, the flags of its cluster, and its client program.
pub(super) struct Scenario(
    &'static str,
    &'static [&'static str],
    for<'a> fn(&'a Setup) -> LocalBoxFuture<'a, Observed>,
);

#[rustfmt::skip]
pub(super) const SCENARIOS: &[Scenario] = &[
    Scenario("a read behind another read, without a quorum", &[], |s| Box::pin(queued_read(s))),
    Scenario("an error before any message", &[], |s| Box::pin(trailers_only(s))),
    Scenario("gzip", &[], |s| Box::pin(compression(s))),
    Scenario("an oversized message header", &[], |s| Box::pin(oversized_header(s))),
    Scenario("gRPC health", &[], |s| Box::pin(health(s))),
    Scenario("a lock with grpc-timeout", &[], |s| Box::pin(lock_timeout(s))),
    Scenario("pings on an idle connection", &[], |s| Box::pin(pings(s, false))),
    Scenario("pings beside a watch", &[], |s| Box::pin(pings(s, true))),
    Scenario("pings beside a watch, with a minimum of 0", &["--grpc-keepalive-min-time=0s"], |s| Box::pin(pings(s, true))),
    Scenario("pings beside a watch, with a minimum of 1 ns", &["--grpc-keepalive-min-time=1ns"], |s| Box::pin(pings(s, true))),
    Scenario("pings between requests", &[], |s| Box::pin(pings_between_requests(s))),
    Scenario("puts canceled at a frozen member", &[], |s| Box::pin(canceled_while_frozen(s))),
    Scenario("puts during a graceful stop", &[], |s| Box::pin(puts_during_stop(s))),
    Scenario("a stalled watcher", &[], |s| Box::pin(stalled_watcher(s, false))),
    Scenario("a stalled watcher and a compaction", &[], |s| Box::pin(stalled_watcher(s, true))),
    Scenario("a watch over WebSocket", &[], |s| Box::pin(websocket_watch(s))),
    Scenario("keep-alives over WebSocket", &[], |s| Box::pin(websocket_keep_alive(s))),
    Scenario("the version in a snapshot", &[], |s| Box::pin(snapshot_version(s))),
    Scenario("metrics", &[], |s| Box::pin(metrics(s))),
    Scenario("auth tokens", &["--auth-token-ttl=2"], |s| Box::pin(auth_tokens(s))),
    Scenario("a limit on operations", &["--max-txn-ops=4"], |s| Box::pin(txn_limit(s))),
    Scenario("a low request limit", &["--max-request-bytes=10240"], |s| Box::pin(request_sizes(s))),
    Scenario("a high request limit", &["--max-request-bytes=4000000"], |s| Box::pin(request_sizes(s))),
    Scenario("RangeStream chunks", &["--max-request-bytes=10240"], |s| Box::pin(range_chunks(s))),
    Scenario("watch fragments", &["--max-request-bytes=110000"], |s| Box::pin(watch_fragments(s))),
    Scenario("a quota", &["--quota-backend-bytes=1000000"], |s| Box::pin(quota(s))),
    Scenario("progress notifications", &["--watch-progress-notify-interval=300ms"], |s| Box::pin(progress(s))),
];

/// A cluster, and a connection to one of its followers.
struct Setup {
    cluster: Cluster,
    index: usize,
    port: u16,
    member: Connection,
}

impl Scenario {
    pub(super) async fn run(&self, etcd: Option<&Path>) -> Outcome {
        let Self(name, flags, client) = self;
        let cluster = Cluster::start(etcd, flags).await;
        let [_, index, _] = cluster.leader_and_followers().await;
        let port = cluster.ports[index];
        let member = Connection::open(port).await.expect("the member is running");
        let setup = Setup {
            cluster,
            index,
            port,
            member,
        };
        let observed = timeout(Duration::from_secs(50), client(&setup)).await;
        let observed = observed.unwrap_or_else(|_| Err("still waiting".to_owned()));
        ((*name).to_owned(), observed.unwrap_or_else(|error| error))
    }
}

impl Setup {
    async fn put(&self, key: &str, value_bytes: usize) -> Result<i64, String> {
        let response: PutResponse = self
            .member
            .unary(method::PUT, &put(key, value_bytes))
            .await?;
        Ok(response.header.map_or(0, |header| header.revision))
    }

    async fn count(&self, prefix: &str) -> Result<i64, String> {
        let response: RangeResponse = self
            .member
            .unary(method::RANGE, &get_prefix(prefix))
            .await?;
        Ok(response.count)
    }
}

fn status<T>(result: Result<T, String>) -> String {
    result.map_or_else(|error| error, |_| "OK".to_owned())
}

/// The first read gives up after a second, but the member's read index request goes on.
async fn queued_read(setup: &Setup) -> Observed {
    const REQUEST_TIMEOUT_SECONDS: u64 = 7;
    let Setup {
        cluster,
        index,
        port,
        member,
    } = setup;
    for other in (0..3).filter(|other| other != index) {
        cluster.signal(other, Signal::Kill).await;
    }
    poll_until(async || {
        cluster
            .status(*index)
            .await
            .filter(|status| status.leader == 0)
    })
    .await;
    let start = Instant::now();
    http::post(
        *port,
        "/v3/kv/range",
        &[("Grpc-Timeout", "1S")],
        r#"{"key":"YQ=="}"#,
    )
    .await?;
    let second = status(member.unary::<()>(method::RANGE, &get("a")).await);
    let timeouts = (start.elapsed().as_secs() + 1) / REQUEST_TIMEOUT_SECONDS;
    Ok(format!("{second} after {timeouts} request timeouts"))
}

async fn trailers_only(setup: &Setup) -> Observed {
    let mut call = setup.member.call(method::PUT, &put("", 1)).await?;
    let status = status(call.receive::<()>().await);
    Ok(format!("{status}, after headers: {}", call.has_headers()))
}

async fn compression(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for (encoding, value_bytes) in [("gzip", 1), ("gzip", 3 << 20), ("lz4", 1), ("identity", 1)] {
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        let written = encoder.write_all(&put("a", value_bytes).encode_to_vec());
        let message = written.and_then(|()| encoder.finish());
        let member = setup.member.with("grpc-encoding", encoding);
        let mut call = member.start(method::PUT).await?;
        call.send_bytes(frame(1, &message.expect("a vector is writable")), true);
        observed.push(status(call.receive::<()>().await));
    }
    Ok(observed.join(", "))
}

async fn oversized_header(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for method in [method::PUT, method::WATCH] {
        let mut call = setup.member.start(method).await?;
        call.send_bytes(vec![0, 0x40, 0, 0, 0], false);
        observed.push(status(call.receive::<()>().await));
    }
    Ok(observed.join(", "))
}

async fn health(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for method in ["Check", "Watch"] {
        for service in ["", "other"] {
            // prost encodes a string and an integer as messages with that single field.
            let (method, service) = (
                format!("grpc.health.v1.Health/{method}"),
                service.to_owned(),
            );
            observed.push(format!(
                "{:?}",
                setup.member.unary::<i32>(&method, &service).await
            ));
        }
    }
    let list = setup
        .member
        .unary::<Vec<u8>>("grpc.health.v1.Health/List", &())
        .await;
    Ok(format!("{}, {list:?}", observed.join(", ")))
}

async fn lock_timeout(setup: &Setup) -> Observed {
    let request = async || {
        let (name, lease) = ("lock".into(), grant(&setup.member).await?);
        Ok::<_, String>(LockRequest { name, lease })
    };
    setup
        .member
        .unary::<()>(method::LOCK, &request().await?)
        .await?;
    let impatient = setup.member.with("grpc-timeout", "1500m");
    let status = status(impatient.unary::<()>(method::LOCK, &request().await?).await);
    poll_until(async || (setup.count("lock").await == Ok(1)).then_some(())).await;
    Ok(format!("{status}, and the waiter's key is deleted"))
}

async fn ping(member: &Connection) -> Result<(), String> {
    match member.pings.lock().await.ping(h2::Ping::opaque()).await {
        Ok(_) => Ok(()),
        Err(_) => Err(member.closed().await),
    }
}

async fn pings(setup: &Setup, with_watch: bool) -> Observed {
    let mut watches = Vec::new();
    if with_watch {
        watches.push(watch(&setup.member, watch_of("a")).await?);
    }
    for _ in 0..3 {
        ping(&setup.member).await?;
    }
    for _ in 0..5 {
        let answered = ping(&setup.member).await;
        answered.map_err(|error| format!("three pings answered, then {error}"))?;
    }
    Ok("all pings answered".to_owned())
}

async fn pings_between_requests(setup: &Setup) -> Observed {
    for _ in 0..10 {
        setup.put("a", 1).await?;
        ping(&setup.member).await?;
    }
    Ok("all pings answered".to_owned())
}

async fn canceled_while_frozen(setup: &Setup) -> Observed {
    let mut watcher = watch(&setup.member, watch_of("after")).await?;
    setup.cluster.signal(setup.index, Signal::Freeze).await;
    let put_and_give_up = async |index| {
        let request = put(&format!("canceled{index}"), 1);
        let response = setup.member.unary::<()>(method::PUT, &request);
        timeout(Duration::from_millis(300), response).await.is_err()
    };
    assert!(
        join_all((0..100).map(put_and_give_up))
            .await
            .iter()
            .all(|gave_up| *gave_up)
    );
    // This round trip lets the connection's task write the cancellations.
    setup.cluster.status((setup.index + 1) % 3).await;
    setup.cluster.signal(setup.index, Signal::Thaw).await;
    setup.put("after", 1).await?;
    watcher.receive::<()>().await?;
    let some = setup.count("canceled").await? > 0;
    Ok(format!(
        "the connection's watch survives, some puts took effect: {some}"
    ))
}

async fn puts_during_stop(setup: &Setup) -> Observed {
    let put_until_error = async |_| loop {
        if let Err(error) = setup.put("a", 1).await {
            break error;
        }
    };
    setup.put("a", 1).await?;
    let stop = setup.cluster.signal(setup.index, Signal::Stop);
    let (mut errors, ()) = tokio::join!(join_all((0..8).map(put_until_error)), stop);
    errors.sort();
    errors.dedup();
    Ok(errors.join(", "))
}

async fn stalled_watcher(setup: &Setup, compacts: bool) -> Observed {
    const PUTS: usize = 600;
    let mut watcher = watch(&setup.member, watch_of("bulk")).await?;
    let mut revision = 0;
    for _ in 0..PUTS / 20 {
        for result in join_all((0..20).map(|_| setup.put("bulk", 10_000))).await {
            revision = revision.max(result?);
        }
    }
    if compacts {
        let physical = true;
        let compaction = CompactionRequest { revision, physical };
        setup
            .member
            .unary::<()>(method::COMPACT, &compaction)
            .await?;
    }
    let mut next = 2;
    while next <= revision {
        let response: WatchResponse = watcher.receive().await?;
        if response.canceled && response.compact_revision == revision {
            return Ok("canceled as compacted".to_owned());
        }
        for event in response.events {
            assert_eq!(event.kv.map(|kv| kv.mod_revision), Some(next));
            next += 1;
        }
    }
    Ok("received every event in order".to_owned())
}

/// Sends each request over one WebSocket, and summarizes the message that follows it.
async fn websocket(setup: &Setup, path: &str, requests: &[&str]) -> Observed {
    let stream = TcpStream::connect(("127.0.0.1", setup.port)).await;
    let url = format!("ws://localhost/v3/{path}");
    let handshake = tokio_tungstenite::client_async(url, stream.expect("the member is running"));
    let (mut socket, _) = handshake.await.map_err(|error| error.to_string())?;
    let mut observed = Vec::new();
    for request in requests {
        socket
            .send((*request).into())
            .await
            .map_err(|error| error.to_string())?;
        let message = socket.next().await.ok_or("closed")?;
        let message = message.map_err(|error| error.to_string())?;
        assert!(message.is_text() && !message.to_string().ends_with('\n'));
        observed.push(http::summarize(&message.to_string()));
    }
    Ok(observed.join(", "))
}

async fn websocket_watch(setup: &Setup) -> Observed {
    let requests = [
        r#"{"create_request":{"key":"YQ=="}}"#,
        r#"{"create_request":{"key":"Yg=="}}"#,
        r#"{"cancel_request":{"watch_id":1}}"#,
    ];
    websocket(setup, "watch", &requests).await
}

async fn websocket_keep_alive(setup: &Setup) -> Observed {
    let request = format!(r#"{{"ID":"{}"}}"#, grant(&setup.member).await?);
    websocket(
        setup,
        "lease/keepalive",
        &[&request, &request, r#"{"ID":1}"#],
    )
    .await
}

async fn snapshot_version(setup: &Setup) -> Observed {
    // A new cluster takes a few seconds to agree on its storage version.
    poll_until(async || {
        let status = setup.cluster.status(setup.index).await;
        status.filter(|status| status.storage_version == "3.7.0")
    })
    .await;
    let chunk: SnapshotResponse = setup.member.unary(method::SNAPSHOT, &()).await?;
    Ok(chunk.version)
}

async fn metrics(setup: &Setup) -> Observed {
    const SERIES: &[&str] = &[
        "etcd_cluster_version{",
        "etcd_debugging_mvcc_compact_revision ",
        "etcd_debugging_mvcc_current_revision ",
        "etcd_debugging_mvcc_keys_total ",
        "etcd_debugging_mvcc_slow_watcher_total ",
        "etcd_debugging_mvcc_watch_stream_total ",
        "etcd_debugging_mvcc_watcher_total ",
        "etcd_server_leader_changes_seen_total ",
        "etcd_server_proposals_failed_total ",
        "etcd_server_proposals_pending ",
        "etcd_server_quota_backend_bytes ",
        "etcd_server_version{",
        r#"grpc_server_handled_total{grpc_code="InvalidArgument",grpc_method="Put""#,
        r#"grpc_server_handled_total{grpc_code="OK",grpc_method="Put""#,
        r#"grpc_server_handled_total{grpc_code="OK",grpc_method="Txn""#,
        r#"grpc_server_started_total{grpc_method="Put""#,
        r#"grpc_server_started_total{grpc_method="Watch""#,
    ];
    snapshot_version(setup).await?;
    let _watcher = watch(&setup.member, watch_of("a")).await?;
    setup.put("a", 1).await?;
    setup.put("", 1).await.expect_err("the key is empty");
    http::post(setup.port, "/v3/kv/put", &[], r#"{"key":"Yg=="}"#)
        .await?
        .line()
        .await?;
    let mut response = http::send(Method::GET, setup.port, "/metrics", &[], "").await?;
    let mut lines = Vec::new();
    while let Ok(line) = response.line().await {
        if SERIES.iter().any(|series| line.starts_with(series)) {
            lines.push(line.trim_end().to_owned());
        }
    }
    lines.sort();
    Ok(lines.join("; "))
}

async fn auth_tokens(setup: &Setup) -> Observed {
    let (member, root) = (&setup.member, || "root".to_owned());
    let user = AuthUserAddRequest {
        name: root(),
        password: root(),
        ..AuthUserAddRequest::default()
    };
    member
        .unary::<()>("etcdserverpb.Auth/UserAdd", &user)
        .await?;
    member
        .unary::<()>(
            "etcdserverpb.Auth/RoleAdd",
            &AuthRoleRequest { role: root() },
        )
        .await?;
    let grant = AuthUserRoleRequest {
        user: root(),
        role: root(),
    };
    member
        .unary::<()>("etcdserverpb.Auth/UserGrantRole", &grant)
        .await?;
    member
        .unary::<()>("etcdserverpb.Auth/AuthEnable", &())
        .await?;
    let login = AuthenticateRequest {
        name: root(),
        password: root(),
    };
    let AuthenticateResponse { token, .. } = member
        .unary("etcdserverpb.Auth/Authenticate", &login)
        .await?;

    let read =
        async |member: &Connection| status(member.unary::<()>(method::RANGE, &get("a")).await);
    let mut observed = vec![read(&member.with("token", &token)).await];
    let headers = [("Grpc-Metadata-Token", token.as_str())];
    let response = http::post(setup.port, "/v3/kv/range", &headers, r#"{"key":"YQ=="}"#).await?;
    observed.extend([response.status.to_string(), read(member).await]);
    observed.push(read(&member.with("token", "")).await);
    // Each use renews a token, so its expiry cannot be polled.
    tokio::time::sleep(Duration::from_secs(4)).await;
    observed.push(read(&member.with("token", &token)).await);
    Ok(observed.join(", "))
}

async fn txn_limit(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for count in [4, 5] {
        let request = Some(request_op::Request::Range(get("a")));
        let txn = TxnRequest {
            success: vec![RequestOp { request }; count],
            ..TxnRequest::default()
        };
        observed.push(status(setup.member.unary::<()>(method::TXN, &txn).await));
    }
    Ok(observed.join(", "))
}

async fn request_sizes(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for value_bytes in [10_000, 11_000, 3_000_000, 4_100_000, 5_000_000] {
        observed.push(status(setup.put("a", value_bytes).await));
    }
    Ok(observed.join(", "))
}

async fn range_chunks(setup: &Setup) -> Observed {
    for index in 0..50 {
        setup.put(&format!("k{index:02}"), 3 * 1024).await?;
    }
    let mut call = setup
        .member
        .call(method::RANGE_STREAM, &get_prefix("k"))
        .await?;
    let mut sizes = Vec::new();
    while let Ok(RangeStreamResponse { range_response }) = call.receive().await {
        sizes.push(range_response.map_or(0, |chunk| chunk.kvs.len()));
    }
    Ok(format!("{sizes:?}"))
}

async fn watch_fragments(setup: &Setup) -> Observed {
    for _ in 0..15 {
        setup.put("a", 100_000).await?;
    }
    let create = WatchCreateRequest {
        start_revision: 1,
        fragment: true,
        ..watch_of("a")
    };
    let mut watcher = watch(&setup.member, create).await?;
    let mut sizes = Vec::new();
    while sizes.iter().sum::<usize>() < 15 {
        sizes.push(watcher.receive::<WatchResponse>().await?.events.len());
    }
    Ok(format!("{sizes:?}"))
}

async fn quota(setup: &Setup) -> Observed {
    let StatusResponse { db_size_quota, .. } = setup.member.unary(method::STATUS, &()).await?;
    Ok(format!(
        "{db_size_quota}, {}",
        status(setup.put("a", 1_200_000).await)
    ))
}

async fn progress(setup: &Setup) -> Observed {
    let mut observed = Vec::new();
    for start_revision in [0, 100] {
        let create = WatchCreateRequest {
            start_revision,
            progress_notify: true,
            ..watch_of("a")
        };
        let mut watcher = watch(&setup.member, create).await?;
        let notified = timeout(Duration::from_secs(3), watcher.receive::<()>()).await;
        observed.push(format!(
            "from revision {start_revision}: {}",
            notified.is_ok()
        ));
    }
    Ok(observed.join(", "))
}
