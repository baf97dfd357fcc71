//! Tests that the hint for a Redis command has the effect that the command has in Redis.

use super::*;

/// Types a Redis command, runs the command that its hint suggests, and returns the output.
fn follow_hint(session: &mut Session, redis: &str) -> String {
    let (_, hint) = run_and_get_hint(session, redis);
    let line = hint.and_then(|hint| hint.line).expect(redis);
    let (output, _) = run_and_get_hint(session, &line);
    assert!(!output.contains("Error"), "{line}: {output}");
    output
}

#[test]
fn writes_have_the_value_and_the_expiry_that_redis_gives() {
    let mut session = ready_session();
    for (redis, key, value, expires) in [
        ("set foo bar", "foo", "bar", false),
        ("SET foo 'two words' EX 600", "foo", "two words", true),
        ("setnx foo other", "foo", "two words", true),
        ("SET foo kept KEEPTTL", "foo", "kept", true),
        ("SET foo plain XX", "foo", "plain", false),
        ("SET absent 1 XX", "absent", "", false),
        (
            r#"SET lock '{"id": "a b"}' NX PX 600000"#,
            "lock",
            r#"{"id": "a b"}"#,
            true,
        ),
        ("SET lock thief EX 600 NX", "lock", r#"{"id": "a b"}"#, true),
        ("setnx \"new\" 1", "new", "1", false),
        ("expire new 600", "new", "1", true),
        ("incrby new 41", "new", "42", true),
        ("decrby new 43", "new", "-1", true),
        ("incrby new 43", "new", "42", true),
        ("SET dash -- NX EX 600", "dash", "--", true),
        ("SET dash -h EX 600 GET", "dash", "-h", true),
        ("persist new", "new", "42", false),
        ("decr new", "new", "41", false),
        ("incr fresh", "fresh", "1", false),
        ("setex tea 600 hot", "tea", "hot", true),
        ("mset a 1 b 0 b 2 c 3", "b", "2", false),
        ("DEL a c", "b", "2", false),
        ("hset user name ann", "user/name", "ann", false),
        ("publish news hello", "news", "hello", false),
    ] {
        follow_hint(&mut session, redis);
        let found = stdout_of(&mut session, &format!("get {key} --print-value-only"));
        let has_lease =
            stdout_of(&mut session, &format!("get {key} -w json")).contains("\"lease\"");
        assert_eq!((found.trim_end(), has_lease), (value, expires), "{redis}");
    }
    for redis in [
        "keys u*",
        "ttl tea",
        "exists foo",
        "hgetall user",
        "ping",
        "info",
        "dbsize",
    ] {
        assert_ne!(follow_hint(&mut session, redis), "", "{redis}");
    }
}
