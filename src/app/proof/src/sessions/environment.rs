//! `ETCDCTL_` variables, set for a few lines.

use super::{kv, text::SessionText};

const VARIABLES: [(&str, &str); 15] = [
    ("WRITE_OUT", "json"),
    ("WRITE_OUT", "fields"),
    ("WRITE_OUT", "yaml"),
    ("HEX", "true"),
    ("HEX", "perhaps"),
    ("ENDPOINTS", "127.0.0.1:2379"),
    ("ENDPOINTS", "http://localhost:2379"),
    ("COMMAND_TIMEOUT", "9s"),
    ("COMMAND_TIMEOUT", "soon"),
    ("DIAL_TIMEOUT", "3s"),
    ("LIMIT", "1"),
    ("PREFIX", "true"),
    ("API", "4"),
    ("INSECURE_SKIP_TLS_VERIFY", "true"),
    ("WATCH_KEY", "a"),
];

/// A variable, what is asked under it, and its end.
pub(super) fn step(tale: &mut SessionText) {
    let (name, value) = tale.dice.one(&VARIABLES);
    if tale.faults || tale.known.guarded && name == "API" {
        return;
    }
    tale.direct(&format!("env ETCDCTL_{name}={value}"));
    for _ in 0..=tale.dice.below(2) {
        match tale.dice.below(4) {
            0 if name != "WATCH_KEY" => {
                tale.any(&["get %k -w json", "get %k --hex", "version", "member list"]);
            }
            0 => tale.any(&["watch b", "watch a z"]),
            1 => tale.any(&["lease list", "endpoint health", "get --prefix ''"]),
            _ => kv::plain(tale),
        }
    }
    let usual = if name == "API" { "3" } else { "" };
    tale.direct(&format!("env ETCDCTL_{name}={usual}"));
}
