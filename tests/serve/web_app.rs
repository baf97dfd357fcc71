//! Tests access control for the web app that `etcdscope-serve` hosts, and the server's behavior
//! when no web app is open.

use std::process::Command;

use super::TestServer;

/// A directory with a minimal stand-in for the web app's files.
const WEB_APP_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/serve/page");

const WEBSOCKET_HEADERS: &str = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
                      Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";

/// The index of the first member's port in `TestServer::ports`, which lists the members, the
/// control port and the web app.
const MEMBER_PORT_INDEX: usize = 0;
const WEB_APP_PORT_INDEX: usize = 4;

fn start_with_web_app() -> (TestServer, String) {
    let server =
        TestServer::start_with_flags(&["--app-port=0", &format!("--app-dir={WEB_APP_DIR}")]);
    let key = server
        .startup_output
        .split_once("key=")
        .expect("the server prints the key")
        .1;
    let key = key
        .split(['&', '\n'])
        .next()
        .expect("split yields at least one item")
        .to_owned();
    (server, key)
}

fn get_status_line(server: &TestServer, headers: &str, path: &str) -> String {
    let response =
        server.request_with_headers(headers, WEB_APP_PORT_INDEX, &format!("GET {path}"), "");
    response.expect("the server responds").0
}

#[test]
fn web_app_is_served_only_to_clients_with_the_secret_key() {
    let (server, key) = start_with_web_app();
    let host = "Host: 127.0.0.1";
    assert!(get_status_line(&server, host, "/").contains("403"));
    assert!(get_status_line(&server, host, "/?key=0").contains("403"));
    let opened = server.request_with_headers(
        host,
        WEB_APP_PORT_INDEX,
        &format!("GET /?a=b&key={key}"),
        "",
    );
    let (response, head) = opened.expect("the server responds");
    assert!(response.contains("303"), "{response}");
    let fields = head.to_lowercase();
    assert!(fields.contains("location: /?a=b\r\n"), "{head}");
    assert!(fields.contains("httponly"), "{head}");
    let cookie = format!("etcdscope-{}={key}", server.ports[WEB_APP_PORT_INDEX]);
    let authenticated_headers = format!("{host}\r\nCookie: a=b; {cookie}");
    let page = server.request_with_headers(&authenticated_headers, WEB_APP_PORT_INDEX, "GET /", "");
    let (response, page) = page.expect("the server responds");
    assert!(response.contains("200"), "{response}");
    assert!(page.contains("data-ports=\"/ports\""), "{page}");
    // A foreign host name that resolves to this machine (DNS rebinding) is rejected even with the
    // cookie.
    let foreign_host_headers = format!("Host: a.example\r\nCookie: {cookie}");
    assert!(get_status_line(&server, &foreign_host_headers, "/").contains("403"));
    assert!(get_status_line(&server, &authenticated_headers, "/../Cargo.toml").contains("404"));
}

#[test]
fn websocket_requires_same_origin_and_the_key_cookie() {
    let (server, key) = start_with_web_app();
    let port = server.ports[WEB_APP_PORT_INDEX];
    let authenticated_headers =
        format!("{WEBSOCKET_HEADERS}\r\nHost: 127.0.0.1\r\nCookie: etcdscope-{port}={key}");
    let upgrade_status = |origin: &str, headers: &str| {
        let head = format!("{headers}\r\nOrigin: {origin}");
        // An accepted WebSocket stays open, so read only the status line.
        server.request_status_line(&head, WEB_APP_PORT_INDEX, "GET /ports")
    };
    let own_origin = format!("http://127.0.0.1:{port}");
    for origin in ["http://a.example", "http://127.0.0.1:1", "null"] {
        assert!(
            upgrade_status(origin, &authenticated_headers).contains("403"),
            "{origin}"
        );
    }
    assert!(
        upgrade_status(
            &own_origin,
            &format!("{WEBSOCKET_HEADERS}\r\nHost: 127.0.0.1")
        )
        .contains("403")
    );
    assert!(upgrade_status(&own_origin, &authenticated_headers).contains("101"));
}

#[test]
fn cluster_is_unavailable_until_the_web_app_is_open() {
    let (server, key) = start_with_web_app();
    let member = std::net::TcpStream::connect(("127.0.0.1", server.ports[MEMBER_PORT_INDEX]));
    assert!(member.is_err());
    let (response, text) = server.control("POST", "", "sim kill infra1");
    assert!(
        response.contains("422") && text.contains("no page is open"),
        "{text}"
    );
    let visit = server.control("GET", "/recording", "");
    assert!(visit.0.contains("503"), "{}", visit.0);
    assert!(
        !text.contains(&key) && !visit.1.contains(&key),
        "the control API reveals the key"
    );
}

#[test]
fn public_url_flag_is_rejected_in_headless_mode() {
    let output = Command::new(env!("CARGO_BIN_EXE_etcdscope-serve"))
        .args(["--headless", "--public-url=https://a.example"])
        .output()
        .expect("the server binary starts");
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(
        !output.status.success() && stderr.contains("--public-url"),
        "{stderr}"
    );
}
