//! Web pages and other local users cannot use the server, and it overwrites no file of the user's.

use std::fs;

use super::TestServer;

const PUT: &str = r#"{"key":"YQ==","value":"MQ=="}"#;

const FOREIGN_HEADERS: [&str; 8] = [
    "Host: localhost\r\nOrigin: http://a.example",
    "Host: localhost\r\nOrigin: http://localhost.a.example",
    "Host: localhost\r\nOrigin: null",
    "Host: localhost\r\nOrigin: http://a.example\r\nContent-Type: application/grpc",
    "Host: localhost\r\nOrigin: http://a.example\r\nUpgrade: websocket\r\nSec-WebSocket-Key: YQ==",
    "Host: a.example:2379",
    "Host: 127.0.0.1.a.example",
    "Host: localhost\r\nHost: a.example",
];

fn status(server: &TestServer, headers: &str, port: usize, request: &str, body: &str) -> String {
    let response = server.request_with_headers(headers, port, request, body);
    response.expect("the server responds").0
}

#[test]
fn members_reject_a_foreign_origin_or_host() {
    let server = TestServer::start_headless();
    for headers in FOREIGN_HEADERS {
        for (request, body) in [("POST /v3/kv/put", PUT), ("GET /metrics", "")] {
            let status = status(&server, headers, 0, request, body);
            assert!(status.contains("403"), "{headers}: {request}: {status}");
        }
    }
    let read = server.post_to_gateway(0, "kv/range", PUT);
    assert!(read.contains(r#""revision":"1""#), "{read}");
    for headers in [
        "Host: 127.0.0.1:2379",
        "Host: localhost:2379\r\nOrigin: http://localhost:5173",
    ] {
        let status = status(&server, headers, 0, "POST /v3/kv/put", PUT);
        assert!(status.contains("200"), "{headers}: {status}");
    }
}

#[test]
fn control_port_needs_the_key_and_rejects_web_pages() {
    let server = TestServer::start_headless();
    let (key, wrong_key) = (server.control_path(), format!("/{}", "0".repeat(32)));
    let local_page = "Host: localhost\r\nOrigin: http://localhost:5173";
    let with_key = FOREIGN_HEADERS.into_iter().chain([local_page]);
    let without_key = ["", &wrong_key].map(|key| ("Host: localhost", key));
    for (headers, key) in with_key.map(|headers| (headers, key)).chain(without_key) {
        for request in [format!("POST {key}/"), format!("GET {key}/recording")] {
            let status = status(&server, headers, 3, &request, "sim kill infra1");
            assert!(status.contains("403"), "{headers}: {request}: {status}");
        }
    }
    let (status, recording) = server.control("GET", "/recording", "");
    assert!(status.contains("200") && !recording.contains("kill"));
}

#[test]
fn record_flag_refuses_a_file_that_is_not_a_recording() {
    let directory = env!("CARGO_TARGET_TMPDIR");
    let file = format!("{directory}/backup-{}.db", std::process::id());
    fs::write(&file, "a backup").expect("the directory is writable");
    let mut server = TestServer::start_with_flags(&["--headless", "--record", &file]);
    assert_eq!(server.startup_output, "");
    assert_eq!(server.child.wait().expect("it exits").code(), Some(1));
    assert_eq!(fs::read(&file).expect("the file is kept"), b"a backup");
}
