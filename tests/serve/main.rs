//! Integration tests that start `etcdscope-serve` on free local ports and connect to it as a client
//! would.

use std::{
    io::{BufRead, BufReader, ErrorKind, Read, Write},
    net::TcpStream,
    process::{Child, Command, Stdio},
    time::Duration,
};

use bytes::Bytes;
use etcd::api::{PutRequest, PutResponse};
use http_body_util::{BodyExt, Full};
use hyper::{Request, client::conn::http2};
use hyper_util::rt::{TokioExecutor, TokioIo};
use prost::Message;

mod access;
mod control;
mod differential;
mod guide;
mod web_app;

const SERVER_BINARY: &str = env!("CARGO_BIN_EXE_etcdscope-serve");

/// A running `etcdscope-serve` process, which is killed on drop. Its ports are listed in order: the
/// three members, the control port and, if it is served, the web app.
struct TestServer {
    child: Child,
    startup_output: String,
    ports: Vec<u16>,
}

impl TestServer {
    fn start_headless() -> Self {
        Self::start_with_flags(&["--headless"])
    }

    fn start_with_flags(flags: &[&str]) -> Self {
        Self::start_command(&mut Command::new(SERVER_BINARY), flags)
    }

    fn start_command(command: &mut Command, flags: &[&str]) -> Self {
        let mut child = command
            .args(["--ports=0,0,0", "--control-port=0"])
            .args(flags)
            .stdout(Stdio::piped())
            .spawn()
            .expect("the server binary starts");
        let out = BufReader::new(child.stdout.take().expect("stdout is piped"));
        let lines = out.lines().map_while(Result::ok);
        let lines: Vec<String> = lines.take_while(|line| line != "ready").collect();
        let port = |line: &String| line.rsplit(':').next()?.split('/').next()?.parse().ok();
        let ports = lines.iter().filter_map(port).collect();
        let startup_output = lines.join("\n");
        Self {
            child,
            startup_output,
            ports,
        }
    }

    /// Returns the path of the control URL, which is the access key.
    fn control_path(&self) -> &str {
        let mut lines = self.startup_output.lines();
        let url = lines.find_map(|line| line.strip_prefix("control http://"));
        let path = url.and_then(|url| url.get(url.find('/')?..));
        path.expect("the server prints the control URL")
    }

    /// Sends a request with the access key to the control port. `path` follows the key.
    fn control(&self, method: &str, path: &str, body: &str) -> (String, String) {
        let request = format!("{method} {}{path}", self.control_path());
        let response = self.request(3, &request, body);
        response.expect("the control port responds")
    }

    /// Sends an HTTP request to the port at index `port_index`. Returns the status line and the
    /// rest of the response.
    fn request(
        &self,
        port_index: usize,
        request: &str,
        body: &str,
    ) -> std::io::Result<(String, String)> {
        self.request_with_headers("Host: localhost", port_index, request, body)
    }

    /// Sends an HTTP request with the given header lines. Returns the status line and the rest of
    /// the response.
    fn request_with_headers(
        &self,
        headers: &str,
        port_index: usize,
        request: &str,
        body: &str,
    ) -> std::io::Result<(String, String)> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.ports[port_index]))?;
        stream.set_read_timeout(Some(Duration::from_secs(20)))?;
        let head = format!(
            "{headers}\r\nConnection: close\r\nContent-Length: {}",
            body.len()
        );
        write!(stream, "{request} HTTP/1.1\r\n{head}\r\n\r\n{body}")?;
        let mut text = String::new();
        stream.read_to_string(&mut text)?;
        let (status, rest) = text.split_once("\r\n").unwrap_or_default();
        Ok((status.to_owned(), rest.to_owned()))
    }

    /// Sends an HTTP request and returns only the status line, without waiting for the connection
    /// to close.
    fn request_status_line(&self, headers: &str, port_index: usize, request: &str) -> String {
        let stream = TcpStream::connect(("127.0.0.1", self.ports[port_index]))
            .expect("the connection is accepted");
        let mut stream = BufReader::new(stream);
        let head = format!("{request} HTTP/1.1\r\n{headers}\r\n\r\n");
        stream
            .get_mut()
            .write_all(head.as_bytes())
            .expect("the request is written");
        let mut line = String::new();
        stream.read_line(&mut line).expect("the server responds");
        line
    }

    /// Sends a command to the control port and asserts that it succeeds.
    fn run_command(&self, command: &str) {
        let (status, rest) = self.control("POST", "", command);
        assert!(status.ends_with("200 OK"), "{command}: {status} {rest}");
    }

    fn post_to_gateway(&self, port_index: usize, path: &str, body: &str) -> String {
        let response = self.request(port_index, &format!("POST /v3/{path}"), body);
        response.expect("the member responds").1
    }
}

impl Drop for TestServer {
    fn drop(&mut self) {
        // The server has no state worth saving, so it needs no graceful shutdown.
        let _killed = self.child.kill().and_then(|()| self.child.wait());
    }
}

#[test]
fn killed_member_refuses_connections_until_restarted() {
    let server = TestServer::start_headless();
    server.post_to_gateway(1, "kv/put", r#"{"key":"YQ==","value":"MQ=="}"#);
    server.run_command("sim kill infra3");
    let refused = TcpStream::connect(("127.0.0.1", server.ports[2])).map_err(|error| error.kind());
    assert_eq!(refused.err(), Some(ErrorKind::ConnectionRefused));
    server.run_command("sim restart infra3");
    let read = server.post_to_gateway(2, "kv/range", r#"{"key":"YQ=="}"#);
    assert!(read.contains(r#""value":"MQ==""#), "{read}");
}

#[test]
fn frozen_member_accepts_connections_but_responds_only_after_thaw() {
    let server = TestServer::start_headless();
    server.run_command("sim freeze infra3");
    let mut stream =
        TcpStream::connect(("127.0.0.1", server.ports[2])).expect("the connection is accepted");
    stream
        .write_all(b"GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the request is buffered");
    stream
        .set_read_timeout(Some(Duration::from_millis(300)))
        .expect("the timeout is not zero");
    let mut first = [0];
    assert!(stream.read_exact(&mut first).is_err(), "it said something");
    server.run_command("sim thaw infra3");
    stream
        .set_read_timeout(Some(Duration::from_secs(20)))
        .expect("the timeout is not zero");
    stream
        .read_exact(&mut first)
        .expect("the member responds to the pending request");
    assert_eq!(first, *b"H");
}

#[test]
fn automatic_compaction_survives_a_reset() {
    let server = TestServer::start_with_flags(&["--headless", "--auto-compaction-retention=1m"]);
    server.run_command("sim reset");
    for _ in 0..2 {
        server.post_to_gateway(0, "kv/put", r#"{"key":"YQ==","value":"Yg=="}"#);
    }
    let read = || server.post_to_gateway(0, "kv/range", r#"{"key":"YQ==","revision":2}"#);
    assert!(read().contains("Yg=="));
    server.run_command("sim run 130s");
    assert!(read().contains("required revision has been compacted"));
}

#[test]
fn fast_forwarding_time_expires_leases() {
    let server = TestServer::start_headless();
    server.post_to_gateway(0, "lease/grant", r#"{"TTL":60,"ID":7}"#);
    let put = r#"{"key":"YQ==","value":"MQ==","lease":7}"#;
    assert!(
        server
            .post_to_gateway(0, "kv/put", put)
            .contains("revision")
    );
    server.run_command("sim run 2m");
    let read = server.post_to_gateway(0, "kv/range", r#"{"key":"YQ=="}"#);
    assert!(!read.contains("kvs"), "{read}");
}

/// Calls `KV.Put` over gRPC. Returns the trailers (or the headers of a trailers-only response) and
/// the body.
async fn grpc_put(
    sender: &mut http2::SendRequest<Full<Bytes>>,
    put: &PutRequest,
) -> (hyper::HeaderMap, Bytes) {
    let message = put.encode_to_vec();
    let length = u32::try_from(message.len())
        .expect("the message length fits in u32")
        .to_be_bytes();
    let frame = [&[0], &length[..], &message].concat();
    let request = Request::post("http://a/etcdserverpb.KV/Put")
        .header("content-type", "application/grpc")
        .header("te", "trailers")
        .body(Full::<Bytes>::from(frame))
        .expect("the request is valid");
    let response = sender
        .send_request(request)
        .await
        .expect("the server responds");
    let headers = response.headers().clone();
    let body = response
        .into_body()
        .collect()
        .await
        .expect("the response body is complete");
    (body.trailers().cloned().unwrap_or(headers), body.to_bytes())
}

#[tokio::test]
async fn grpc_put_is_served_and_saved_in_the_recording() {
    let server = TestServer::start_headless();
    let stream = tokio::net::TcpStream::connect(("127.0.0.1", server.ports[1])).await;
    let stream = TokioIo::new(stream.expect("the connection is accepted"));
    let (mut sender, connection) = http2::handshake(TokioExecutor::new(), stream)
        .await
        .expect("the HTTP/2 handshake succeeds");
    tokio::spawn(connection);
    let put = |size: usize| PutRequest {
        key: "from outside".into(),
        value: vec![b'v'; size].into(),
        ..PutRequest::default()
    };
    let large = grpc_put(&mut sender, &put(3 << 20)).await;
    assert_eq!(
        large.0.get("grpc-status").map(|code| code.as_bytes()),
        Some(&b"8"[..])
    );
    let (trailers, response) = grpc_put(&mut sender, &put(1)).await;
    assert_eq!(
        trailers.get("grpc-status").map(|code| code.as_bytes()),
        Some(&b"0"[..])
    );
    let response = PutResponse::decode(&response[5..]).expect("the body is a PutResponse");
    assert_eq!(response.header.map(|header| header.revision), Some(2));

    let (_, recording) = server.control("GET", "/recording", "");
    let script = recording
        .split_once("\r\n\r\n")
        .expect("the response has headers and a body")
        .1;
    let replayed = session::Session::from_script(script).expect("the recording replays");
    assert_eq!(replayed.cluster().revision, 2);
}

#[test]
fn connection_over_the_limit_is_closed_and_others_keep_working() {
    let server = TestServer::start_headless();
    let connect =
        || TcpStream::connect(("127.0.0.1", server.ports[0])).expect("the connection is accepted");
    let mut connections: Vec<TcpStream> = (0..301).map(|_| connect()).collect();
    let mut last = connections.pop().expect("the list is not empty");
    let is_closed = last.read(&mut [0]).map_or(true, |bytes| bytes == 0);
    assert!(is_closed, "it is served");
    let mut first = connections.swap_remove(0);
    first
        .write_all(b"GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the first connection is still open");
    first.read_exact(&mut [0; 8]).expect("the server responds");
}

#[test]
fn oversized_http_body_is_rejected_by_its_header() {
    let server = TestServer::start_headless();
    let headers = "Host: localhost\r\nContent-Length: 1000000000";
    let status = server.request_status_line(headers, 0, "POST /v3/kv/put");
    assert!(status.contains("413"), "{status}");
}

#[test]
fn listener_survives_running_out_of_file_descriptors() {
    let mut shell = Command::new("sh");
    shell.args(["-c", r#"ulimit -n 40 && exec "$@""#, "sh", SERVER_BINARY]);
    let mut server = TestServer::start_command(shell.stderr(Stdio::piped()), &["--headless"]);
    let connect = |_| TcpStream::connect(("127.0.0.1", server.ports[0]));
    let connections: Vec<_> = (0..50).map(connect).collect();
    let mut log = BufReader::new(server.child.stderr.take().expect("stderr is piped")).lines();
    let warning = log.next().and_then(Result::ok).unwrap_or_default();
    assert!(warning.contains("cannot accept a connection"), "{warning}");
    drop(connections);
    let (status, _) = server
        .request(0, "GET /version", "")
        .expect("the member responds");
    assert!(status.contains("200"), "{status}");
}

#[test]
fn port_in_use_error_names_the_port_and_the_ports_flag() {
    let server = TestServer::start_headless();
    let port = server.ports[0];
    let second = Command::new(SERVER_BINARY)
        .args([
            "--headless",
            &format!("--ports={port},0,0"),
            "--control-port=0",
        ])
        .output()
        .expect("the server binary starts");
    let stderr = String::from_utf8_lossy(&second.stderr).into_owned();
    assert!(!second.status.success());
    assert!(
        stderr.contains(&port.to_string()) && stderr.contains("--ports"),
        "{stderr}"
    );
}

#[test]
fn settings_are_in_the_recording_and_in_its_file() {
    let directory = env!("CARGO_TARGET_TMPDIR");
    let file = format!("{directory}/serve-record-{}.txt", std::process::id());
    let flags = ["--headless", "--settings", "release=3.5", "--record", &file];
    let mut server = TestServer::start_with_flags(&flags);
    let (_, script) = server.control("GET", "/recording", "");
    assert!(script.contains("release=3.5"), "{script}");
    let signal = Command::new("kill")
        .arg(server.child.id().to_string())
        .status();
    assert!(signal.expect("kill can be started").success());
    assert_eq!(
        server.child.wait().expect("the server exits").code(),
        Some(0)
    );
    let script = std::fs::read_to_string(&file).expect("the session was saved");
    assert!(script.contains("release=3.5"), "{script}");
}

#[test]
fn server_prints_version_help_completions_and_usage_errors() {
    for (arguments, expected, code) in [
        (
            "--version",
            concat!("etcdscope-serve ", env!("CARGO_PKG_VERSION")),
            0,
        ),
        ("--help", "Serve a simulated cluster", 0),
        ("-h", "Examples:", 0),
        ("--completions=bash", "--control-port", 0),
        ("--hedless", "a similar argument exists: '--headless'", 2),
        ("--headless --heartbeat-interval 500", "at least 5 times", 2),
        (
            "--headless --watch-progress-notify-interval 5",
            "missing unit",
            2,
        ),
        (
            "--headless --auto-compaction-mode daily",
            "unknown auto-compaction-mode",
            2,
        ),
        ("--app-dir nosuch", "not found in nosuch", 2),
        ("--headless --ports 1,2", "one port per member", 2),
    ] {
        let mut server = Command::new(SERVER_BINARY);
        let output = server
            .args(arguments.split(' '))
            .output()
            .expect("the server binary starts");
        let text = String::from_utf8([output.stdout, output.stderr].concat())
            .expect("the output is UTF-8");
        assert!(text.contains(expected), "{arguments}: {text}");
        assert_eq!(output.status.code(), Some(code), "{arguments}");
    }
}
