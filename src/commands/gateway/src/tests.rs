//! What the tables say against what etcd's messages are, and what paths lead to.

use prost::Message as Prost;

use super::*;
use etcd::api;
use etcd::api::schema::{self, Field, FieldKind};

/// A message with something in every field that goes together, as the gateway writes it.
fn sample(table: &Message, depth: u32) -> String {
    let choice = table.fields.iter().rfind(|field| field.choice.is_some());
    let chosen = |field: &&Field| {
        field.choice.is_none() || choice.is_some_and(|chosen| chosen.tag == field.tag)
    };
    let deep = |field: &&Field| depth < 3 || !matches!(field.kind, FieldKind::Message(_));
    let fields = table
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
                FieldKind::Names(names) => format!("\"{}\"", names.values.last().expect("a name")),
                FieldKind::Message(inner) => sample(inner, depth + 1),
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

/// Both readers are of one mind about what is right.
fn wire_of(table: &Message, json: &str) -> Vec<u8> {
    let wire = read::message(table, json.as_bytes()).expect("a sample can be read");
    assert_eq!(
        protojson::message(table, json.as_bytes()).as_ref(),
        Ok(&wire)
    );
    wire
}

/// Goal: no field of a request is lost or misread on its way through etcd's own message.
#[test]
fn requests_are_what_their_tables_say() {
    let mut seen = 0;
    for method in METHODS {
        let json = sample(method.request, 0);
        let wire = wire_of(method.request, &json);
        let Some(request) = Request::decode(method.rpc, &wire) else {
            continue;
        };
        assert_eq!(request.rpc(), method.rpc);
        assert_eq!(message_json(method.request, &request.encode()), json);
        seen += 1;
    }
    assert!(seen > 35, "{seen} calls");
}

/// Goal: the same of answers, of every kind of field.
#[test]
fn answers_are_what_their_tables_say() {
    fn holds<M: Prost + Default>(table: &'static Message) {
        let json = sample(table, 0);
        let message = M::decode(&wire_of(table, &json)[..]).expect("it is the message");
        assert_eq!(message_json(table, &message.encode_to_vec()), json);
    }
    holds::<api::TxnResponse>(&schema::TXN_RESPONSE);
    holds::<api::WatchResponse>(&schema::WATCH_RESPONSE);
    holds::<api::LeaseTimeToLiveResponse>(&schema::LEASE_TIME_TO_LIVE_RESPONSE);
    holds::<api::StatusResponse>(&schema::STATUS_RESPONSE);
    holds::<api::AlarmResponse>(&schema::ALARM_RESPONSE);
    holds::<api::HashKvResponse>(&schema::HASH_KV_RESPONSE);
    holds::<api::AuthRoleGetResponse>(&schema::AUTH_ROLE_GET_RESPONSE);
    holds::<api::AuthNamesResponse>(&schema::AUTH_USER_LIST_RESPONSE);
}

#[test]
fn what_is_zero_is_left_out_but_for_what_is_there() {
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

fn status(release: Release, method: &str, target: &str) -> u16 {
    match ask(release, method, target, b"{}") {
        Ask::Answer(reply) => reply.status,
        _ => 0,
    }
}

#[test]
fn paths_lead_where_they_do() {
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
    for (method, target, wanted) in table {
        let found = status(Release::V3_5, method, target);
        assert_eq!(found, wanted, "{method} {target}");
    }
}

#[test]
fn paths_of_3_7_lead_elsewhere() {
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
    for (method, target, wanted) in table {
        let found = status(Release::V3_7, method, target);
        assert_eq!(found, wanted, "{method} {target}");
    }
}

#[test]
fn texts_are_escaped_as_each_writer_does() {
    let name = api::AuthNamesResponse {
        names: vec!["<&>\u{8}\u{1}\"\\é\u{2028}".to_owned()],
        ..Default::default()
    };
    let written = |release| {
        let wire = name.encode_to_vec();
        write::answer(Manner::of(release), &schema::AUTH_USER_LIST_RESPONSE, &wire)
    };
    let old = r#"{"users":["\u003c\u0026\u003e\u0008\u0001\"\\é\u2028"]}"#;
    assert_eq!(written(Release::V3_5), old);
    let new = written(Release::V3_7);
    assert_eq!(new, "{\"users\":[\"<&>\\b\\u0001\\\"\\\\é\u{2028}\"]}");
    let nested = r#"{"users":["\u003c\u0026\u003e\b\u0001\"\\é\u2028"]}"#;
    assert_eq!(write::nested(&new), nested);
}

#[test]
fn errors_are_told_in_the_shape_of_the_release() {
    let told = |release, error| {
        let reply = Reply::error(Manner::of(release), &error);
        (
            reply.status,
            String::from_utf8_lossy(&reply.body).into_owned(),
        )
    };
    let (status, body) = told(Release::V3_5, api::Error::DeadlineExceeded);
    let why = "context deadline exceeded";
    let old = format!(r#"{{"error":"{why}","code":2,"message":"{why}"}}"#);
    assert_eq!((status, body), (500, old));
    let (status, body) = told(Release::V3_7, api::Error::DeadlineExceeded);
    let new = format!(r#"{{"code":4,"message":"{why}"}}"#);
    assert_eq!((status, body), (504, new));
    let denied = Reply::error(Manner::of(Release::V3_7), &api::Error::InvalidAuthToken);
    let head = denied.head("POST", "now");
    let asks = "\r\nWww-Authenticate: etcdserver: invalid auth token\r\n";
    assert!(head.contains(asks), "{head}");
}

#[test]
fn syncs_are_told_as_prometheus_tells_them() {
    let mut log_syncs = api::Durations::default();
    for ms in [1, 2, 3, 400, 9_000] {
        log_syncs.add(units::Micros::from_ms(ms));
    }
    let metrics = api::Metrics {
        status: api::StatusResponse::default(),
        log_syncs,
    };
    let reply = health::metrics(Manner::of(Release::V3_7), &metrics);
    let text = String::from_utf8(reply.body).expect("it is text");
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
fn metrics_are_written_as_go_writes_floats() {
    let table = [
        (0, "0"),
        (999_999, "999999"),
        (1_000_000, "1e+06"),
        (2_147_483_648, "2.147483648e+09"),
    ];
    for (value, wanted) in table {
        assert_eq!(health::scientific(value), wanted);
    }
}
