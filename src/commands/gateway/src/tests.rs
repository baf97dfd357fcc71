//! Tests the message descriptors against etcd's protobuf types, and tests request routing and
//! response formats.

use prost::Message as Prost;

use super::*;
use etcd::api;
use etcd::api::schema::{self, Field, FieldKind};

/// Builds sample JSON for a message in the gateway's output format. It sets every field, but only
/// one per oneof, and limits the nesting depth.
fn sample_json(descriptor: &Message, depth: u32) -> String {
    let choice = descriptor
        .fields
        .iter()
        .rfind(|field| field.choice.is_some());
    let chosen = |field: &&Field| {
        field.choice.is_none() || choice.is_some_and(|chosen| chosen.tag == field.tag)
    };
    let deep = |field: &&Field| depth < 3 || !matches!(field.kind, FieldKind::Message(_));
    let fields = descriptor
        .fields
        .iter()
        .filter(chosen)
        .filter(deep)
        .map(|field| {
            let value = match field.kind {
                FieldKind::Bool => "true".to_owned(),
                FieldKind::Int => "\"-7\"".to_owned(),
                FieldKind::Uint => format!("\"{}\"", u64::MAX - u64::from(field.tag)),
                FieldKind::Small => "9".to_owned(),
                FieldKind::Text => "\"x\"".to_owned(),
                FieldKind::Bytes => "\"eQ==\"".to_owned(),
                FieldKind::Names(names) => {
                    format!("\"{}\"", names.values.last().expect("the enum has a value"))
                }
                FieldKind::Message(inner) => sample_json(inner, depth + 1),
            };
            let value = if field.many {
                format!("[{value}]")
            } else {
                value
            };
            format!("\"{}\":{value}", field.name)
        });
    format!("{{{}}}", fields.collect::<Vec<_>>().join(","))
}

/// Converts JSON to protobuf, and asserts that the `jsonpb` and `protojson` parsers produce the
/// same bytes.
fn encode_with_both_parsers(descriptor: &Message, json: &str) -> Vec<u8> {
    let wire = jsonpb::parse_message(descriptor, json.as_bytes()).expect("the sample is valid");
    assert_eq!(
        protojson::parse_message(descriptor, json.as_bytes()).as_ref(),
        Ok(&wire)
    );
    wire
}

/// No request field may be lost or changed when it passes through etcd's protobuf types.
#[test]
fn requests_round_trip_between_json_and_protobuf() {
    let mut seen = 0;
    for method in METHODS {
        let json = sample_json(method.request, 0);
        let wire = encode_with_both_parsers(method.request, &json);
        let Some(request) = Request::decode(method.rpc, &wire) else {
            continue;
        };
        assert_eq!(request.rpc(), method.rpc);
        assert_eq!(message_json(method.request, &request.encode()), json);
        seen += 1;
    }
    assert!(seen > 35, "{seen} calls");
}

/// No response field may be lost or changed. The chosen responses cover every field type.
#[test]
fn responses_round_trip_between_json_and_protobuf() {
    fn assert_round_trips<M: Prost + Default>(descriptor: &'static Message) {
        let json = sample_json(descriptor, 0);
        let message = M::decode(&encode_with_both_parsers(descriptor, &json)[..])
            .expect("the message decodes");
        assert_eq!(message_json(descriptor, &message.encode_to_vec()), json);
    }
    assert_round_trips::<api::TxnResponse>(&schema::TXN_RESPONSE);
    assert_round_trips::<api::WatchResponse>(&schema::WATCH_RESPONSE);
    assert_round_trips::<api::LeaseTimeToLiveResponse>(&schema::LEASE_TIME_TO_LIVE_RESPONSE);
    assert_round_trips::<api::StatusResponse>(&schema::STATUS_RESPONSE);
    assert_round_trips::<api::AlarmResponse>(&schema::ALARM_RESPONSE);
    assert_round_trips::<api::HashKvResponse>(&schema::HASH_KV_RESPONSE);
    assert_round_trips::<api::AuthRoleGetResponse>(&schema::AUTH_ROLE_GET_RESPONSE);
    assert_round_trips::<api::AuthNamesResponse>(&schema::AUTH_USER_LIST_RESPONSE);
}

#[test]
fn json_omits_zero_values_but_keeps_empty_messages() {
    let header = api::ResponseHeader::default();
    let answer = api::PutResponse {
        header: Some(header),
        prev_kv: None,
    };
    let json = message_json(&schema::PUT_RESPONSE, &answer.encode_to_vec());
    assert_eq!(json, r#"{"header":{}}"#);
    let alarm = api::AlarmMember {
        member_id: 0,
        alarm: 7,
    };
    let answer = api::AlarmResponse {
        header: None,
        alarms: vec![alarm, api::AlarmMember::default()],
    };
    let json = message_json(&schema::ALARM_RESPONSE, &answer.encode_to_vec());
    assert_eq!(json, r#"{"alarms":[{"alarm":7},{}]}"#);
}

fn status_of_reply_from_routing(release: Release, method: &str, target: &str) -> u16 {
    match route_request(release, method, target, b"{}") {
        RoutedRequest::Answer(reply) => reply.status,
        _ => 0,
    }
}

#[test]
fn routes_paths_like_etcd_3_5() {
    let table = [
        ("POST", "/v3/kv/range", 0),
        ("POST", "/v3beta/kv/range", 0),
        ("POST", "/v3/%6bv/range?x", 0),
        ("POST", "/v3/kv/range:", 0),
        ("POST", "/v3/kv/range:x", 404),
        ("POST", "/v3/kv/range/", 404),
        ("GET", "/v3/kv/range", 405),
        ("OPTIONS", "/anything", 200),
        ("POST", "//v3/kv/range", 301),
        ("GET", "/v3", 301),
        ("GET", "/%zz", 400),
        ("GET", "/health?exclude=NOSPACE", 0),
        ("POST", "/health", 405),
        ("GET", "/", 404),
    ];
    for (method, target, expected) in table {
        let found = status_of_reply_from_routing(Release::V3_5, method, target);
        assert_eq!(found, expected, "{method} {target}");
    }
}

#[test]
fn routes_paths_like_etcd_3_7() {
    let table = [
        ("POST", "/v3/kv/range", 0),
        ("POST", "/v3beta/kv/range", 0),
        ("POST", "/v3/%6bv/range?x", 0),
        ("POST", "/v3/kv/range:", 404),
        ("GET", "/v3/kv/range", 501),
        ("POST", "/v3/maintenance/hashkv", 0),
        ("POST", "//v3/kv/range", 307),
        ("POST", "/v3/kv/./range", 307),
        ("POST", "/v3/kv/%2e/range", 404),
        ("GET", "/v3", 307),
        ("GET", "/livez", 0),
        ("GET", "/readyz?verbose", 0),
        ("GET", "/readyz/non_learner", 0),
        ("GET", "/livez/non_learner", 404),
        ("GET", "/livez/", 404),
        ("GET", "/livezz", 404),
        ("HEAD", "/livez", 405),
    ];
    for (method, target, expected) in table {
        let found = status_of_reply_from_routing(Release::V3_7, method, target);
        assert_eq!(found, expected, "{method} {target}");
    }
}

#[test]
fn json_string_escaping_depends_on_the_release() {
    let name = api::AuthNamesResponse {
        names: vec!["<&>\u{8}\u{1}\"\\é\u{2028}".to_owned()],
        ..Default::default()
    };
    let written = |release| {
        let wire = name.encode_to_vec();
        write::response_json(
            Quirks::for_release(release),
            &schema::AUTH_USER_LIST_RESPONSE,
            &wire,
        )
    };
    let old = r#"{"users":["\u003c\u0026\u003e\u0008\u0001\"\\é\u2028"]}"#;
    assert_eq!(written(Release::V3_5), old);
    let new = written(Release::V3_7);
    assert_eq!(new, "{\"users\":[\"<&>\\b\\u0001\\\"\\\\é\u{2028}\"]}");
    let nested = r#"{"users":["\u003c\u0026\u003e\b\u0001\"\\é\u2028"]}"#;
    assert_eq!(write::escape_html_in_json(&new), nested);
}

#[test]
fn error_format_depends_on_the_release() {
    let status_and_body = |release, error| {
        let reply = Reply::from_error(Quirks::for_release(release), &error);
        (
            reply.status,
            String::from_utf8_lossy(&reply.body).into_owned(),
        )
    };
    let (status, body) = status_and_body(Release::V3_5, api::Error::DeadlineExceeded);
    let why = "context deadline exceeded";
    let old = format!(r#"{{"error":"{why}","code":2,"message":"{why}"}}"#);
    assert_eq!((status, body), (500, old));
    let (status, body) = status_and_body(Release::V3_7, api::Error::DeadlineExceeded);
    let new = format!(r#"{{"code":4,"message":"{why}"}}"#);
    assert_eq!((status, body), (504, new));
    let denied = Reply::from_error(
        Quirks::for_release(Release::V3_7),
        &api::Error::InvalidAuthToken,
    );
    let head = denied.format_head("POST", "now");
    let challenge = "\r\nWww-Authenticate: etcdserver: invalid auth token\r\n";
    assert!(head.contains(challenge), "{head}");
}

#[test]
fn wal_fsync_durations_are_a_prometheus_histogram() {
    let mut log_syncs = api::Durations::default();
    for ms in [1, 2, 3, 400, 9_000] {
        log_syncs.observe(units::Micros::from_ms(ms));
    }
    let metrics = api::Metrics {
        log_syncs,
        ..api::Metrics::default()
    };
    let reply = metrics::metrics_reply(&ctl::context::JobContext::default(), &metrics);
    let text = String::from_utf8(reply.body).expect("the body is UTF-8");
    for (end, value) in [
        ("bucket{le=\"0.001\"}", "1"),
        ("bucket{le=\"0.004\"}", "3"),
        ("bucket{le=\"0.256\"}", "3"),
        ("bucket{le=\"8.192\"}", "4"),
        ("bucket{le=\"+Inf\"}", "5"),
        ("sum", "9.406"),
        ("count", "5"),
    ] {
        let line = format!("\netcd_disk_wal_fsync_duration_seconds_{end} {value}\n");
        assert!(text.contains(&line), "{line}{text}");
    }
}

#[test]
fn metric_values_use_go_float_formatting() {
    let table = [
        (0, "0"),
        (999_999, "999999"),
        (1_000_000, "1e+06"),
        (2_147_483_648, "2.147483648e+09"),
    ];
    for (value, expected) in table {
        assert_eq!(metrics::format_go_float(value), expected);
    }
}
