//! Redis' words as lines of etcdctl, with the arguments that stood behind them.
//!
//! Arguments stay as they were typed, quotes included. It must not know whether a key is there:
//! what depends on that is asked for.

use ::shell::grammar::words;

/// What is known of a key now.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Known {
    /// Its value, where that is text.
    pub(crate) value: Option<String>,
    /// The id of its lease.
    pub(crate) lease: Option<String>,
}

/// What lists every key.
const ALL_KEYS: &str = "get \"\" --prefix --keys-only";

/// The line of etcdctl that does what a line of Redis asks; none for any other line, and for what
/// etcd has no line for.
pub(crate) fn to_etcd(typed: &str, known: &dyn Fn(&str) -> Known) -> Option<String> {
    let words = words(typed)?;
    let mut words = words.as_slice();
    while let Some((&("etcdctl" | "redis-cli"), rest)) = words.split_first() {
        words = rest;
    }
    let (first, rest) = words.split_first()?;
    let name = first.to_ascii_lowercase();
    let found = of_key(&name, rest, known)
        .or_else(|| of_many(&name, rest))
        .or_else(|| of_server(&name, rest))?;
    // What etcdctl knows under the same name needs no other line.
    let same = found.split(' ').next() == Some(first);
    (!same).then(|| format!("etcdctl {found}"))
}

/// Whether etcd has a line for what this one asks of Redis.
pub fn is_redis(line: &str) -> bool {
    to_etcd(line, &|_| Known::default()).is_some()
}

/// One key and its value, its time to live, its count.
fn of_key(name: &str, rest: &[&str], known: &dyn Fn(&str) -> Known) -> Option<String> {
    // `SET key value EX 10`, in small letters or not.
    let option = rest.get(2).map(|text| text.to_ascii_lowercase());
    let is = |name: &str| option.as_deref() == Some(name);
    let line = match (name, rest) {
        ("set", []) => "put foo bar".to_owned(),
        ("set" | "publish", [key, value]) => format!("put {key} {value}"),
        ("getset", [key, value]) => format!("put {key} {value} --prev-kv"),
        ("set", [key, value, _, time]) if is("ex") => leased(key, value, time),
        ("set", [key, value, _, time]) if is("px") => {
            let seconds = time.parse::<u64>().ok()?.div_ceil(1_000);
            leased(key, value, &seconds.to_string())
        }
        ("set", [key, value, _]) if is("nx") => if_absent(key, value),
        ("setnx", [key, value]) => if_absent(key, value),
        ("setex", [key, time, value]) => leased(key, value, time),
        ("expire", [key, time, ..]) => {
            format!("lease grant {time} && etcdctl put {key} --ignore-value --lease=$LEASE")
        }
        ("persist", [key]) => format!("put {key} --ignore-value"),
        ("ttl" | "pttl", [key]) => match known(key) {
            Known {
                lease: Some(text), ..
            } => format!("lease timetolive {text}"),
            Known { value: Some(_), .. } => format!("get {key} -w fields"),
            // It is gone, and says so by printing nothing.
            Known { .. } => format!("get {key}"),
        },
        ("get", [key]) => format!("get {key}"),
        ("exists", [key, ..]) => format!("get {key} --keys-only"),
        ("incr", [key]) => counted(key, 1, known)?,
        ("decr", [key]) => counted(key, -1, known)?,
        ("incrby", [key, by]) => counted(key, by.parse().ok()?, known)?,
        ("decrby", [key, by]) => counted(key, by.parse::<i64>().ok()?.checked_neg()?, known)?,
        _ => return None,
    };
    Some(line)
}

/// Several keys, or a type that etcd hasn't: a prefix holds its members.
fn of_many(name: &str, rest: &[&str]) -> Option<String> {
    let each = |lines: Vec<String>| (!lines.is_empty()).then(|| lines.join(" && etcdctl "));
    let pairs = |rest: &[&str], of: &str| {
        let lines = rest.chunks_exact(2);
        each(
            lines
                .map(|lines| format!("put {of}{} {}", lines[0], lines[1]))
                .collect(),
        )
    };
    match (name, rest) {
        ("keys" | "scan", []) | ("scan", _) => Some(ALL_KEYS.to_owned()),
        ("keys", [pattern]) => {
            let prefix = pattern.trim_matches(['"', '\'']);
            let prefix = prefix.split(['*', '?', '[']).next().unwrap_or_default();
            let prefix = if prefix.is_empty() { "\"\"" } else { prefix };
            Some(format!("get {prefix} --prefix --keys-only"))
        }
        ("mget", keys) => each(keys.iter().map(|key| format!("get {key}")).collect()),
        ("mset", rest) => pairs(rest, ""),
        ("del" | "unlink", keys) => each(keys.iter().map(|key| format!("del {key}")).collect()),
        ("hset" | "hmset", [of, rest @ ..]) => pairs(rest, &format!("{of}/")),
        ("hget", [of, field]) => Some(format!("get {of}/{field}")),
        ("hdel" | "srem", [of, field]) => Some(format!("del {of}/{field}")),
        ("hgetall", [of]) => Some(format!("get {of}/ --prefix")),
        ("hkeys" | "smembers", [of]) => Some(format!("get {of}/ --prefix --keys-only")),
        ("sadd", [of, member]) => Some(format!("put {of}/{member} \"\"")),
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

/// The server itself.
fn of_server(name: &str, rest: &[&str]) -> Option<String> {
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

fn leased(key: &str, value: &str, seconds: &str) -> String {
    format!("lease grant {seconds} && etcdctl put {key} {value} --lease=$LEASE")
}

/// A transaction on one line: a comparison, then what is done if it holds.
fn txn(compare: &str, key: &str, value: &str) -> String {
    format!("txn <<< $'{compare}\\n\\nput {key} {value}\\n\\n'")
}

fn if_absent(key: &str, value: &str) -> String {
    txn(&format!("create(\"{key}\") = \"0\""), key, value)
}

/// A count as etcd does it: written only if nobody has counted meanwhile.
fn counted(key: &str, by: i64, known: &dyn Fn(&str) -> Known) -> Option<String> {
    let Some(value) = known(key).value else {
        return Some(if_absent(key, &by.to_string()));
    };
    let sum = value.parse::<i64>().ok()?.checked_add(by)?;
    Some(txn(
        &format!("value(\"{key}\") = \"{value}\""),
        key,
        &sum.to_string(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_visitors_own_arguments_stay() {
        let known = |key: &str| match key {
            "visits" => Known {
                value: Some("41".to_owned()),
                lease: None,
            },
            "session" => Known {
                value: None,
                lease: Some("326978bac638650a".to_owned()),
            },
            _ => Known::default(),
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
            let found = to_etcd(redis, &known);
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
            assert_eq!(to_etcd(line, &known), None, "{line}");
        }
    }
}
