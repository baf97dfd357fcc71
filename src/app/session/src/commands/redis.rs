//! Translates Redis commands into equivalent etcdctl commands.
//!
//! Arguments are kept as typed, including quotes. This module must not read the store: it gets the
//! state of a key from a callback.

use ::shell::grammar::simple_command_words;

/// The current value and lease of a key, which some Redis commands need for their translation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct KeyState {
    /// The key's value. `None` if the key does not exist or its value is not UTF-8.
    pub(crate) value: Option<String>,
    /// The ID of the key's lease, if it has one.
    pub(crate) lease: Option<String>,
}

/// The etcdctl arguments that list every key.
const LIST_ALL_KEYS: &str = "get \"\" --prefix --keys-only";

/// Translates a Redis command line into the equivalent etcdctl command line. Returns `None` if the
/// line is not a Redis command, has no etcd equivalent, or uses the same command name in etcdctl.
pub(crate) fn redis_to_etcdctl(line: &str, lookup: &dyn Fn(&str) -> KeyState) -> Option<String> {
    let args = simple_command_words(line)?;
    let mut args = args.as_slice();
    while let Some((&("etcdctl" | "redis-cli"), rest)) = args.split_first() {
        args = rest;
    }
    let (first, rest) = args.split_first()?;
    let name = first.to_ascii_lowercase();
    let translated = translate_single_key(&name, rest, lookup)
        .or_else(|| translate_multi_key(&name, rest))
        .or_else(|| translate_server_command(&name, rest))?;
    // A command that has the same name in etcdctl needs no translation.
    let same = translated.split(' ').next() == Some(first);
    (!same).then(|| format!("etcdctl {translated}"))
}

/// Returns whether `line` is a Redis command that can be translated into a different etcdctl
/// command.
pub fn is_translatable_redis_command(line: &str) -> bool {
    redis_to_etcdctl(line, &|_| KeyState::default()).is_some()
}

/// Translates a Redis command that reads or writes the value, TTL or counter of a single key.
fn translate_single_key(
    name: &str,
    rest: &[&str],
    lookup: &dyn Fn(&str) -> KeyState,
) -> Option<String> {
    // The option in `SET key value EX 10` is case-insensitive.
    let option = rest.get(2).map(|text| text.to_ascii_lowercase());
    let has_option = |name: &str| option.as_deref() == Some(name);
    let line = match (name, rest) {
        ("set", []) => "put foo bar".to_owned(),
        ("set" | "publish", [key, value]) => format!("put {key} {value}"),
        ("getset", [key, value]) => format!("put {key} {value} --prev-kv"),
        ("set", [key, value, _, time]) if has_option("ex") => {
            format_put_with_lease(key, value, time)
        }
        ("set", [key, value, _, time]) if has_option("px") => {
            let seconds = time.parse::<u64>().ok()?.div_ceil(1_000);
            format_put_with_lease(key, value, &seconds.to_string())
        }
        ("set", [key, value, _]) if has_option("nx") => format_put_if_absent(key, value),
        ("setnx", [key, value]) => format_put_if_absent(key, value),
        ("setex", [key, time, value]) => format_put_with_lease(key, value, time),
        ("expire", [key, time, ..]) => {
            format!("lease grant {time} && etcdctl put {key} --ignore-value --lease=$LEASE")
        }
        ("persist", [key]) => format!("put {key} --ignore-value"),
        ("ttl" | "pttl", [key]) => match lookup(key) {
            KeyState {
                lease: Some(text), ..
            } => format!("lease timetolive {text}"),
            KeyState { value: Some(_), .. } => format!("get {key} -w fields"),
            // The key does not exist, which `get` shows by printing nothing.
            KeyState { .. } => format!("get {key}"),
        },
        ("get", [key]) => format!("get {key}"),
        ("exists", [key, ..]) => format!("get {key} --keys-only"),
        ("incr", [key]) => format_increment_txn(key, 1, lookup)?,
        ("decr", [key]) => format_increment_txn(key, -1, lookup)?,
        ("incrby", [key, by]) => format_increment_txn(key, by.parse().ok()?, lookup)?,
        ("decrby", [key, by]) => {
            format_increment_txn(key, by.parse::<i64>().ok()?.checked_neg()?, lookup)?
        }
        _ => return None,
    };
    Some(line)
}

/// Translates a Redis command on several keys, a channel, a hash or a set. etcd has no hashes or
/// sets, so their members become keys under a prefix.
fn translate_multi_key(name: &str, rest: &[&str]) -> Option<String> {
    let join_commands =
        |lines: Vec<String>| (!lines.is_empty()).then(|| lines.join(" && etcdctl "));
    let put_pairs = |rest: &[&str], parent: &str| {
        let lines = rest.as_chunks::<2>().0.iter();
        join_commands(
            lines
                .map(|lines| format!("put {parent}{} {}", lines[0], lines[1]))
                .collect(),
        )
    };
    match (name, rest) {
        ("keys" | "scan", []) | ("scan", _) => Some(LIST_ALL_KEYS.to_owned()),
        ("keys", [pattern]) => {
            let prefix = pattern.trim_matches(['"', '\'']);
            let prefix = prefix.split(['*', '?', '[']).next().unwrap_or_default();
            let prefix = if prefix.is_empty() { "\"\"" } else { prefix };
            Some(format!("get {prefix} --prefix --keys-only"))
        }
        ("mget", keys) => join_commands(keys.iter().map(|key| format!("get {key}")).collect()),
        ("mset", rest) => put_pairs(rest, ""),
        ("del" | "unlink", keys) => {
            join_commands(keys.iter().map(|key| format!("del {key}")).collect())
        }
        ("hset" | "hmset", [parent, rest @ ..]) => put_pairs(rest, &format!("{parent}/")),
        ("hget", [parent, field]) => Some(format!("get {parent}/{field}")),
        ("hdel" | "srem", [parent, field]) => Some(format!("del {parent}/{field}")),
        ("hgetall", [parent]) => Some(format!("get {parent}/ --prefix")),
        ("hkeys" | "smembers", [parent]) => Some(format!("get {parent}/ --prefix --keys-only")),
        ("sadd", [parent, member]) => Some(format!("put {parent}/{member} \"\"")),
        ("subscribe", [channel]) => Some(format!("watch {channel}")),
        ("psubscribe", [pattern]) => {
            let prefix = pattern.trim_matches(['"', '\'']).trim_end_matches('*');
            let prefix = if prefix.is_empty() { "\"\"" } else { prefix };
            Some(format!("watch {prefix} --prefix"))
        }
        ("monitor", []) => Some("watch \"\" --prefix".to_owned()),
        _ => None,
    }
}

/// Translates a Redis server command, such as `PING` or `FLUSHALL`.
fn translate_server_command(name: &str, rest: &[&str]) -> Option<String> {
    let line = match (name, rest) {
        ("ping", _) => "endpoint health",
        ("info", [] | [_]) => "endpoint status --cluster -w table",
        ("dbsize", []) => "get \"\" --prefix --count-only -w fields",
        ("flushall" | "flushdb", _) => "del \"\" --prefix",
        ("save" | "bgsave", []) => "snapshot save backup.db",
        ("multi", []) => "txn -i",
        _ => return None,
    };
    Some(line.to_owned())
}

fn format_put_with_lease(key: &str, value: &str, seconds: &str) -> String {
    format!("lease grant {seconds} && etcdctl put {key} {value} --lease=$LEASE")
}

/// Returns a one-line `txn` command that puts `key` if the comparison `compare` succeeds.
fn format_conditional_put(compare: &str, key: &str, value: &str) -> String {
    format!("txn <<< $'{compare}\\n\\nput {key} {value}\\n\\n'")
}

fn format_put_if_absent(key: &str, value: &str) -> String {
    format_conditional_put(&format!("create(\"{key}\") = \"0\""), key, value)
}

/// Returns a compare-and-swap `txn` command that adds `delta` to a counter, unless another client
/// has changed it. Returns `None` if the value is not an integer or would overflow.
fn format_increment_txn(
    key: &str,
    delta: i64,
    lookup: &dyn Fn(&str) -> KeyState,
) -> Option<String> {
    let Some(value) = lookup(key).value else {
        return Some(format_put_if_absent(key, &delta.to_string()));
    };
    let sum = value.parse::<i64>().ok()?.checked_add(delta)?;
    Some(format_conditional_put(
        &format!("value(\"{key}\") = \"{value}\""),
        key,
        &sum.to_string(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redis_commands_translate_to_etcdctl_with_arguments_preserved() {
        let lookup = |key: &str| match key {
            "visits" => KeyState {
                value: Some("41".to_owned()),
                lease: None,
            },
            "session" => KeyState {
                value: None,
                lease: Some("326978bac638650a".to_owned()),
            },
            _ => KeyState::default(),
        };
        for (redis, etcd) in [
            ("set foo bar", "put foo bar"),
            ("SET foo 'two words'", "put foo 'two words'"),
            ("redis-cli set foo bar", "put foo bar"),
            ("GET foo", "get foo"),
            (
                "set a 1 EX 10",
                "lease grant 10 && etcdctl put a 1 --lease=$LEASE",
            ),
            ("keys *", "get \"\" --prefix --keys-only"),
            ("keys user:*", "get user: --prefix --keys-only"),
            ("exists foo", "get foo --keys-only"),
            (
                "expire foo 30",
                "lease grant 30 && etcdctl put foo --ignore-value --lease=$LEASE",
            ),
            ("ttl session", "lease timetolive 326978bac638650a"),
            ("ttl visits", "get visits -w fields"),
            ("ttl gone", "get gone"),
            ("getset foo bar", "put foo bar --prev-kv"),
            (
                "incr visits",
                "txn <<< $'value(\"visits\") = \"41\"\\n\\nput visits 42\\n\\n'",
            ),
            ("subscribe news", "watch news"),
            ("publish news hello", "put news hello"),
            (
                "hset user name ann age 7",
                "put user/name ann && etcdctl put user/age 7",
            ),
            ("hgetall user", "get user/ --prefix"),
        ] {
            let found = redis_to_etcdctl(redis, &lookup);
            assert_eq!(found, Some(format!("etcdctl {etcd}")), "{redis}");
        }
        for line in [
            "get foo",
            "del a b",
            "etcdctl get foo",
            "zadd s 1 a",
            "",
            "put a 1",
            "set a | b",
        ] {
            assert_eq!(redis_to_etcdctl(line, &lookup), None, "{line}");
        }
    }
}
