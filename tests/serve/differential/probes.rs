//! The client programs that run against each fault. Each one calls [`Client::fault`] exactly once.

use std::time::Duration;

use etcd::api::{
    CampaignRequest, DeleteRangeRequest, LeaderRequest, LeaseGrantRequest, LeaseKeepAliveRequest,
    LeaseKeepAliveResponse, LockRequest, RangeRequest, RangeResponse, RequestOp, TxnRequest,
    request_op,
};
use prost::Message;
use tokio::time::Instant;

use super::{
    cluster::poll_until,
    faults::{Client, Probe},
    grpc::{Call, Connection, method},
    http,
    requests::{self, get, get_prefix, grant, put, watch_of},
};

type ProbeResult = Result<String, String>;

/// A response that takes longer than this waited for etcd's request timeout of 7 s.
const SLOW_RESPONSE: Duration = Duration::from_secs(5);

/// The probes, in groups that can share a cluster without affecting each other.
///
/// * etcd waits for its HTTP requests before it starts to drain its gRPC connections.
/// * A member has one read index request in flight at a time. Without a quorum, the second of two
///   linearizable reads waits for two request timeouts, so a group may send only one.
pub(super) const GROUPS: [&[(&str, Probe)]; 3] = [GRPC, GATEWAY, SECOND_GATEWAY_READ];

#[rustfmt::skip]
const GRPC: &[(&str, Probe)] = &[
    ("put", |c| Box::pin(unary(c, method::PUT, put(&c.key, 1)))),
    ("get", |c| Box::pin(unary(c, method::RANGE, get(&c.key)))),
    ("serializable get", |c| Box::pin(unary(c, method::RANGE, RangeRequest { serializable: true, ..get(&c.key) }))),
    ("txn", |c| Box::pin(unary(c, method::TXN, txn(&c.key)))),
    ("lease grant", |c| Box::pin(unary(c, method::GRANT, LeaseGrantRequest { ttl: 60, id: 0 }))),
    ("status", |c| Box::pin(unary(c, method::STATUS, ()))),
    ("snapshot", |c| Box::pin(unary(c, method::SNAPSHOT, ()))),
    ("health check", |c| Box::pin(unary(c, method::HEALTH, ()))),
    ("new lock", |c| Box::pin(new_lock(c))),
    ("new watch", |c| Box::pin(new_watch(c))),
    ("new keep-alive", |c| Box::pin(new_keep_alive(c))),
    ("open watch", |c| Box::pin(open_watch(c))),
    ("open keep-alive", |c| Box::pin(open_keep_alive(c))),
    ("idle watch stream", |c| Box::pin(idle_stream(c, method::WATCH))),
    ("idle keep-alive stream", |c| Box::pin(idle_stream(c, method::KEEP_ALIVE))),
    ("waiting lock", |c| Box::pin(waiting_for_key(c, method::LOCK))),
    ("waiting campaign", |c| Box::pin(waiting_for_key(c, method::CAMPAIGN))),
    ("open observe", |c| Box::pin(open_observe(c))),
];

#[rustfmt::skip]
const GATEWAY: &[(&str, Probe)] = &[
    ("gateway put", |c| Box::pin(gateway_call(c, "/v3/kv/put", None))),
    ("gateway get", |c| Box::pin(gateway_call(c, "/v3/kv/range", None))),
    ("new gateway watch", |c| Box::pin(new_gateway_watch(c))),
    ("open gateway watch", |c| Box::pin(open_gateway_watch(c))),
];

#[rustfmt::skip]
const SECOND_GATEWAY_READ: &[(&str, Probe)] = &[
    ("gateway get with a timeout", |c| Box::pin(gateway_call(c, "/v3/kv/range", Some("3S")))),
];

fn txn(key: &str) -> TxnRequest {
    let request = Some(request_op::Request::Put(put(key, 1)));
    TxnRequest {
        success: vec![RequestOp { request }],
        ..TxnRequest::default()
    }
}

/// Returns the result of a request, and says so if it took until the request timeout.
async fn timed(request: impl Future<Output = ProbeResult>) -> ProbeResult {
    let start = Instant::now();
    let result = request.await.unwrap_or_else(|error| error);
    Ok(match start.elapsed() < SLOW_RESPONSE {
        true => result,
        false => format!("{result} after the request timeout"),
    })
}

/// Waits for the fault. Keeps a stream open across it, because a member that shuts down gracefully
/// closes an idle connection at once, which would race with the probe's request.
async fn fault_on_busy_connection(client: &Client) -> Result<Call, String> {
    let call = requests::watch(&client.member, watch_of(&client.key)).await?;
    client.fault().await;
    Ok(call)
}

async fn first_response(client: &Client, method: &str, request: &impl Message) -> ProbeResult {
    let response = client.member.unary::<()>(method, request);
    timed(async { response.await.map(|()| "OK".to_owned()) }).await
}

async fn unary(client: &Client, method: &str, request: impl Message) -> ProbeResult {
    let _stream = fault_on_busy_connection(client).await?;
    first_response(client, method, &request).await
}

async fn new_lock(client: &Client) -> ProbeResult {
    let (name, lease) = (client.key.clone().into(), grant(&client.member).await?);
    unary(client, method::LOCK, LockRequest { name, lease }).await
}

async fn new_keep_alive(client: &Client) -> ProbeResult {
    let id = grant(&client.member).await?;
    unary(client, method::KEEP_ALIVE, LeaseKeepAliveRequest { id }).await
}

async fn new_watch(client: &Client) -> ProbeResult {
    let _stream = fault_on_busy_connection(client).await?;
    let created = requests::watch(&client.member, watch_of(&client.key));
    timed(async { created.await.map(|_| "created".to_owned()) }).await
}

/// Sends a request to a member that the fault has spared, if the cluster still has a quorum.
async fn write_elsewhere(client: &Client, method: &str, request: &impl Message) {
    if let Some(healthy) = &client.healthy {
        poll_until(async || healthy.unary::<()>(method, request).await.ok()).await;
    }
}

/// Observes each message until the stream ends.
async fn observe_stream(client: &Client, mut call: Call) -> ProbeResult {
    loop {
        call.receive::<()>().await?;
        client.observe("message");
    }
}

async fn open_watch(client: &Client) -> ProbeResult {
    let call = requests::watch(&client.member, watch_of(&client.key)).await?;
    client.fault().await;
    write_elsewhere(client, method::PUT, &put(&client.key, 1)).await;
    observe_stream(client, call).await
}

/// Makes sure that the member has seen every earlier call on the connection.
async fn round_trip(member: &Connection) -> Result<(), String> {
    member.unary(method::RANGE, &get("any")).await
}

async fn idle_stream(client: &Client, method: &str) -> ProbeResult {
    let call = client.member.start(method).await?;
    round_trip(&client.member).await?;
    client.fault().await;
    observe_stream(client, call).await
}

async fn open_keep_alive(client: &Client) -> ProbeResult {
    let id = grant(&client.member).await?;
    let mut call = client.member.start(method::KEEP_ALIVE).await?;
    call.send(&LeaseKeepAliveRequest { id });
    call.receive::<()>().await?;
    client.fault().await;
    call.send(&LeaseKeepAliveRequest { id });
    let renewal: LeaseKeepAliveResponse = call.receive().await?;
    client.observe(format!("TTL {}", renewal.ttl));
    observe_stream(client, call).await
}

/// Waits for a lock or an election that someone else holds, and releases it after the fault. The
/// requests of both services start with the same two fields.
async fn waiting_for_key(client: &Client, method: &str) -> ProbeResult {
    let member = &client.member;
    let request = async || {
        let (name, lease) = (client.key.clone().into(), grant(member).await?);
        Ok::<_, String>(LockRequest { name, lease })
    };
    let holder = request().await?;
    member.unary::<()>(method, &holder).await?;
    let mut waiter = member.call(method, &request().await?).await?;
    poll_until(async || {
        let queue = member.unary(method::RANGE, &get_prefix(&client.key)).await;
        queue.ok().filter(|queue: &RangeResponse| queue.count == 2)
    })
    .await;
    // The waiter reads twice before it starts to watch the holder's key.
    for _ in 0..3 {
        round_trip(member).await?;
    }
    client.fault().await;
    let release = DeleteRangeRequest {
        key: format!("{}/{:x}", client.key, holder.lease).into(),
        ..DeleteRangeRequest::default()
    };
    write_elsewhere(client, method::DELETE, &release).await;
    waiter.receive().await.map(|()| "acquired".to_owned())
}

async fn open_observe(client: &Client) -> ProbeResult {
    let (member, name) = (&client.member, bytes::Bytes::from(client.key.clone()));
    let campaign = CampaignRequest {
        name: name.clone(),
        lease: grant(member).await?,
        value: "candidate".into(),
    };
    let call = member
        .call(method::OBSERVE, &LeaderRequest { name })
        .await?;
    for _ in 0..2 {
        round_trip(member).await?;
    }
    client.fault().await;
    write_elsewhere(client, method::CAMPAIGN, &campaign).await;
    observe_stream(client, call).await
}

async fn post(
    client: &Client,
    path: &str,
    timeout: Option<&str>,
    body: &str,
) -> Result<http::Response, String> {
    let leader = client
        .requires_leader
        .then_some(("Grpc-Metadata-hasleader", "true"));
    let timeout = timeout.map(|timeout| ("Grpc-Timeout", timeout));
    let headers: Vec<_> = leader.into_iter().chain(timeout).collect();
    http::post(client.port, path, &headers, body).await
}

async fn first_line(response: impl Future<Output = Result<http::Response, String>>) -> ProbeResult {
    let mut response = response.await?;
    let line = http::summarize(&response.line().await?);
    Ok(format!("{} {line}", response.status))
}

async fn gateway_call(client: &Client, path: &str, timeout: Option<&str>) -> ProbeResult {
    client.fault().await;
    let body = format!(r#"{{"key":"{}"}}"#, client.key);
    timed(first_line(post(client, path, timeout, &body))).await
}

fn watch_json(client: &Client) -> String {
    format!(r#"{{"create_request":{{"key":"{}"}}}}"#, client.key)
}

async fn new_gateway_watch(client: &Client) -> ProbeResult {
    client.fault().await;
    timed(first_line(post(
        client,
        "/v3/watch",
        None,
        &watch_json(client),
    )))
    .await
}

async fn open_gateway_watch(client: &Client) -> ProbeResult {
    let mut response = post(client, "/v3/watch", None, &watch_json(client)).await?;
    response.line().await?;
    client.fault().await;
    loop {
        client.observe(http::summarize(&response.line().await?));
    }
}
