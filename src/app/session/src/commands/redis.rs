//! Translates Redis commands into equivalent etcdctl commands.
//!
//! Arguments are kept as typed, including quotes. This module must not read the store: it gets the
//! state of a key from a callback.

use std::num::NonZeroU64;

use ::shell::grammar::simple_command_words;
use forms::quoting::shell_quote;
use units::golang::quote;

/// The current value and lease of a key, which some Redis commands need for their translation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct KeyState {
    /// The key's value. `None` if the key does not exist.
    pub(crate) value: Option<String>,
    /// The ID of the key's lease, if it has one.
    pub(crate) lease: Option<String>,
}

/// Attaches a key to the lease that the shell has granted last.
const LEASE_FLAG: &str = " --lease=$LEASE";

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
    let line = match (name, rest) {
        ("set", []) => "put foo bar".to_owned(),
        ("set", [key, value, options @ ..]) => translate_set(key, value, options, lookup)?,
        ("publish", [key, value]) => format_put(key, value, ""),
        ("getset", [key, value]) => translate_set(key, value, &["get"], lookup)?,
        ("setnx", [key, value]) => translate_set(key, value, &["nx"], lookup)?,
        ("setex", [key, time, value]) => translate_set(key, value, &["ex", time], lookup)?,
        ("psetex", [key, time, value]) => translate_set(key, value, &["px", time], lookup)?,
        ("expire", [key, time]) => {
            let seconds: NonZeroU64 = time.parse().ok()?;
            format!("lease grant {seconds} && etcdctl put {key} --ignore-value --lease=$LEASE")
        }
        ("persist", [key]) => format!("put {key} --ignore-value"),
        ("ttl" | "pttl", [key]) => match lookup(literal(key)?) {
            KeyState {
                lease: Some(text), ..
            } => format!("lease timetolive {text}"),
            KeyState { value: Some(_), .. } => format!("get {key} -w fields"),
            // The key does not exist, which `get` shows by printing nothing.
            KeyState { .. } => format!("get {key}"),
        },
        ("get", [key]) => format!("get {key}"),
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

/// Translates `SET` with its options. Returns `None` if one of them has no equivalent.
fn translate_set(
    key: &str,
    value: &str,
    options: &[&str],
    lookup: &dyn Fn(&str) -> KeyState,
) -> Option<String> {
    let (mut grant, mut flags, mut operator) = (String::new(), String::new(), None);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match option.to_ascii_lowercase().as_str() {
            unit @ ("ex" | "px") if grant.is_empty() => {
                let time: NonZeroU64 = options.next()?.parse().ok()?;
                let seconds = time.get().div_ceil(if unit == "px" { 1_000 } else { 1 });
                grant = format!("lease grant {seconds} && etcdctl ");
                flags += LEASE_FLAG;
            }
            "nx" if operator.is_none() => operator = Some('='),
            "xx" if operator.is_none() => operator = Some('>'),
            "get" => flags += " --prev-kv",
            "keepttl" => flags += keep_lease_flag(&lookup(literal(key)?)),
            _ => return None,
        }
    }
    let Some(operator) = operator else {
        return Some(grant + &format_put(key, value, &flags));
    };
    // Redis returns the old value even if it writes nothing, which would need a second branch.
    if flags.contains("--prev-kv") && operator == '=' {
        return None;
    }
    let (key, value) = (txn_word(key)?, txn_word(value)?);
    let put = format_put(&key, &value, &flags);
    Some(grant + &format_txn(Some(format!("create({key}) {operator} \"0\"")), &[put]))
}

/// Translates a Redis command on several keys, a channel, a hash or a set. etcd has no hashes or
/// sets, so their members become keys under a prefix.
fn translate_multi_key(name: &str, rest: &[&str]) -> Option<String> {
    let for_each_key = |verb: &str, flags: &str| {
        let lines: Vec<String> = rest
            .iter()
            .map(|key| format!("{verb} {key}{flags}"))
            .collect();
        (!lines.is_empty()).then(|| lines.join(" && etcdctl "))
    };
    match (name, rest) {
        ("keys", []) | ("scan", [] | [_]) => Some(LIST_ALL_KEYS.to_owned()),
        ("keys", [pattern]) => Some(format!("get {} --keys-only", translate_pattern(pattern)?)),
        ("mget", _) => for_each_key("get", ""),
        ("exists", _) => for_each_key("get", " --keys-only"),
        ("del" | "unlink", _) => for_each_key("del", ""),
        ("mset", pairs) => format_puts("", pairs),
        ("hset" | "hmset", [parent, pairs @ ..]) => {
            format_puts(&format!("{}/", literal(parent)?), pairs)
        }
        ("hget", [parent, field]) => Some(format!("get {parent}/{field}")),
        ("hdel" | "srem", [parent, field]) => Some(format!("del {parent}/{field}")),
        ("hgetall", [parent]) => Some(format!("get {parent}/ --prefix")),
        ("hkeys" | "smembers", [parent]) => Some(format!("get {parent}/ --prefix --keys-only")),
        ("sadd", [parent, member]) => Some(format!("put {parent}/{member} \"\"")),
        ("subscribe", [channel]) => Some(format!("watch {channel}")),
        ("psubscribe", [pattern]) => Some(format!("watch {}", translate_pattern(pattern)?)),
        ("monitor", []) => Some("watch \"\" --prefix".to_owned()),
        _ => None,
    }
}

/// Returns the etcdctl arguments for the keys that match a pattern. etcd can match only a prefix.
fn translate_pattern(pattern: &str) -> Option<String> {
    let pattern = literal(pattern)?;
    let prefix = pattern.trim_end_matches('*');
    if prefix.contains(['*', '?', '[', '\\']) {
        return None;
    }
    let key = match prefix {
        "" => "\"\"".to_owned(),
        prefix => shell_quote(prefix.as_bytes()).ok()?,
    };
    Some(if prefix == pattern {
        key
    } else {
        key + " --prefix"
    })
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

/// Returns the text of a typed argument, or `None` if it has an expansion or mixed quotes.
fn literal(arg: &str) -> Option<&str> {
    let inside = |quote: char| arg.strip_prefix(quote)?.strip_suffix(quote);
    match inside('\'') {
        Some(text) => Some(text).filter(|text| !text.contains('\'')),
        None => Some(inside('"').unwrap_or(arg))
            .filter(|text| !text.contains(['\'', '"', '\\', '$', '`'])),
    }
}

/// Formats a put of quoted arguments. If one starts with a dash, they must follow the flags and `--`.
fn format_put(key: &str, value: &str, flags: &str) -> String {
    let has_dash = |arg: &str| arg.trim_start_matches(['"', '\'']).starts_with('-');
    match has_dash(key) || has_dash(value) {
        true => format!("put{flags} -- {key} {value}"),
        false => format!("put {key} {value}{flags}"),
    }
}

/// Quotes a typed argument for a line of a transaction.
fn txn_word(arg: &str) -> Option<String> {
    let text = literal(arg).filter(|text| !text.contains(LEASE_FLAG))?;
    Some(quote(text.as_bytes()))
}

/// Returns a one-line `txn` command that runs `requests` if `compare` holds. Only `--lease=$LEASE` is expanded.
fn format_txn(compare: Option<String>, requests: &[String]) -> String {
    let input = [compare.as_slice(), requests].map(|lines| {
        lines
            .iter()
            .flat_map(|line| [line, "\n"])
            .collect::<String>()
    });
    let input = input
        .join("\n")
        .replace('\\', "\\\\")
        .replace('\'', "\\'")
        .replace('\n', "\\n");
    let input = input.replace(LEASE_FLAG, " --lease='$LEASE$'");
    format!("txn <<< $'{input}\\n'")
}

/// Returns a command that writes all `pairs` of names and values in one revision, as Redis does.
fn format_puts(prefix: &str, pairs: &[&str]) -> Option<String> {
    let (pairs @ [_, ..], []) = pairs.as_chunks::<2>() else {
        return None;
    };
    let mut puts: Vec<(String, String)> = Vec::new();
    for [name, value] in pairs {
        let key = txn_word(&format!("'{prefix}{}'", literal(name)?))?;
        // etcd rejects a transaction that writes a key twice. In Redis, the last value wins.
        puts.retain(|(earlier, _)| *earlier != key);
        puts.push((key, txn_word(value)?));
    }
    let puts: Vec<String> = puts
        .iter()
        .map(|(key, value)| format_put(key, value, ""))
        .collect();
    Some(format_txn(None, &puts))
}

/// Returns the flag with which a put keeps the key's expiry. etcd rejects it for a key that does not exist.
const fn keep_lease_flag(key: &KeyState) -> &'static str {
    if key.lease.is_some() {
        " --ignore-lease"
    } else {
        ""
    }
}

/// Returns a compare-and-swap `txn` command that adds `delta` to a counter, unless another client
/// has changed it. The key keeps its expiry. Returns `None` if the value is not an integer or would overflow.
fn format_increment_txn(
    key: &str,
    delta: i64,
    lookup: &dyn Fn(&str) -> KeyState,
) -> Option<String> {
    let state = lookup(literal(key)?);
    let Some(value) = &state.value else {
        return translate_set(key, &delta.to_string(), &["nx"], lookup);
    };
    let (key, sum) = (
        txn_word(key)?,
        value.parse::<i64>().ok()?.checked_add(delta)?,
    );
    let put = format_put(&key, &format!("\"{sum}\""), keep_lease_flag(&state));
    Some(format_txn(
        Some(format!("value({key}) = \"{value}\"")),
        &[put],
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
            ("keys foo", "get foo --keys-only"),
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
                "txn <<< $'value(\"visits\") = \"41\"\\n\\nput \"visits\" \"42\"\\n\\n'",
            ),
            ("subscribe news", "watch news"),
            ("publish news hello", "put news hello"),
            (
                "hset user name ann age 7",
                r#"txn <<< $'\nput "user/name" "ann"\nput "user/age" "7"\n\n'"#,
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
            "keys user:*:name",
            "scan 0 match user:*",
            "psubscribe a*b",
            "expire a 10 nx",
            "mset a 1 b",
            "set a 1 exat 1700000000",
        ] {
            assert_eq!(redis_to_etcdctl(line, &lookup), None, "{line}");
        }
    }
}
