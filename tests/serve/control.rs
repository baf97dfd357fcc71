//! Tests for what a test suite relies on: `sim reset`, `sim stop`, `--fast` and long recordings.

use std::{io::Write as _, net::TcpStream};

use etcd::api::{PutResponse, RangeResponse};

use super::{
    TestServer,
    differential::{
        grpc::{CONNECTION_LOST, Connection, method},
        requests::{get, put, watch, watch_of},
    },
};

impl TestServer {
    async fn connect(&self, member: usize) -> Connection {
        let connection = Connection::open(self.ports[member]).await;
        connection.expect("the member accepts connections")
    }

    /// Returns the status line and the rest of the response to `GET /recording`.
    fn recording(&self) -> (String, String) {
        self.control("GET", "/recording", "")
    }
}

async fn put_revision(member: &Connection, value_bytes: usize) -> Result<i64, String> {
    let response: PutResponse = member.unary(method::PUT, &put("a", value_bytes)).await?;
    Ok(response.header.map_or(0, |header| header.revision))
}

#[tokio::test]
async fn reset_gives_an_empty_healthy_cluster_and_keeps_healthy_connections() {
    let server = TestServer::start_with_flags(&["--headless", "--fast"]);
    server.run_command("sim kill infra1");
    server.run_command("sim restart infra1");
    server.run_command("sim run 5s");
    let member = server.connect(0).await;
    let mut watcher = watch(&member, watch_of("b"))
        .await
        .expect("the watch is created");
    assert_eq!(put_revision(&member, 1).await, Ok(2));
    server.run_command("sim kill infra2");
    server.run_command("sim freeze infra3");

    server.run_command("sim reset");
    assert_eq!(
        watcher.receive::<()>().await,
        Err(CONNECTION_LOST.to_owned())
    );
    for member in [&member, &server.connect(1).await, &server.connect(2).await] {
        let read = member
            .unary::<RangeResponse>(method::RANGE, &get("a"))
            .await;
        assert_eq!(read.map(|read| read.count), Ok(0));
    }
    assert_eq!(put_revision(&member, 1).await, Ok(2));
    assert!(!server.recording().1.contains("sim kill"));
}

#[tokio::test]
async fn stop_command_returns_once_another_member_leads() {
    let server = TestServer::start_headless();
    let follower = server.connect(1).await;
    assert_eq!(put_revision(&server.connect(0).await, 1).await, Ok(2));
    let (_, status) = server.control("POST", "/", "sim stop leader && echo stopped");
    assert!(status.contains("stopped"), "{status}");
    assert!(
        Connection::open(server.ports[0]).await.is_err(),
        "infra1 was not the leader"
    );
    let (_, metrics) = server
        .request(1, "GET /metrics", "")
        .expect("the member responds");
    assert!(
        metrics.contains("\netcd_server_leader_changes_seen_total 2\n"),
        "{metrics}"
    );
    assert_eq!(put_revision(&follower, 1).await, Ok(3));
}

#[test]
fn fast_and_etcd_flags_become_cluster_settings() {
    let flags = [
        "--headless",
        "--fast",
        "--heartbeat-interval=10",
        "--election-timeout",
        "100",
        "--pre-vote=false",
        "--snapshot-count=7",
        "--auth-token-ttl=2",
    ];
    let (_, recording) = TestServer::start_with_flags(&flags).recording();
    for setting in [
        "link=0+0 client-link=0+0 sync=0+0 apply=0",
        "heartbeat=10ms election=100ms snapshot-count=7 pre-vote=false",
        "auth-token-ttl=2s",
    ] {
        assert!(recording.contains(setting), "{setting}: {recording}");
    }
}

#[tokio::test]
async fn full_recording_keeps_its_beginning_and_the_cluster_goes_on() {
    let server = TestServer::start_with_flags(&["--headless", "--fast"]);
    let member = server.connect(0).await;
    // The session records these requests, although the member rejects them.
    for _ in 0..70 {
        assert!(put_revision(&member, 2_000_000).await.is_err());
    }
    let (status, script) = server.recording();
    assert!(status.contains("200"), "{status}");
    assert!(script.contains("\nend ") && script.ends_with("the rest of the session.\n"));
    assert!(script.contains("outside 1 call") && script.len() <= 128 << 20);
    assert_eq!(put_revision(&member, 1).await, Ok(2));
    server.run_command("sim reset");
    assert!(!server.recording().1.contains("was full"));
}

#[test]
fn command_ends_when_its_client_disconnects() {
    let server = TestServer::start_with_flags(&["--headless", "--fast"]);
    let command = "etcdctl lock gate";
    let mut client = TcpStream::connect(("127.0.0.1", server.ports[3])).expect("the port is open");
    let head = format!("Host: localhost\r\nContent-Length: {}", command.len());
    let path = server.control_path();
    write!(client, "POST {path} HTTP/1.1\r\n{head}\r\n\r\n{command}")
        .expect("the request is written");
    assert!((0..10_000).any(|_| server.recording().1.contains(command)));
    drop(client);
    server.run_command("etcdctl put gate open");
}
