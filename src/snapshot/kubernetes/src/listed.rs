//! Objects as `kubectl get` lists them (`pkg/printers/internalversion`). It must not know where
//! they come from, nor what a line asks for.

use programs::calendar::{DAY, days, read};
use serde_json::Value;

/// Columns of a kind of object: their names, how many of them are always shown, and their values.
type Columns = (&'static str, usize, fn(&Value, u64) -> Vec<String>);

/// Each resource's; others have a name and an age.
const TABLE: [(&str, Columns); 9] = [
    (
        "pods",
        (
            "READY STATUS RESTARTS AGE IP NODE NOMINATED_NODE READINESS_GATES",
            4,
            pod,
        ),
    ),
    (
        "nodes",
        ("STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP", 4, node),
    ),
    (
        "deployments",
        (
            "READY UP-TO-DATE AVAILABLE AGE CONTAINERS IMAGES SELECTOR",
            4,
            deployment,
        ),
    ),
    (
        "replicasets",
        (
            "DESIRED CURRENT READY AGE CONTAINERS IMAGES SELECTOR",
            4,
            replica_set,
        ),
    ),
    (
        "services",
        (
            "TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE SELECTOR",
            5,
            service,
        ),
    ),
    ("namespaces", ("STATUS AGE", 2, namespace)),
    ("configmaps", ("DATA AGE", 2, config_map)),
    ("secrets", ("TYPE DATA AGE", 3, secret)),
    ("", ("AGE", 1, other)),
];

fn columns(resource: &str) -> Columns {
    let mut rows = TABLE.iter();
    let own = rows.find(|(name, _)| *name == resource || name.is_empty());
    own.map_or(("AGE", 1, other), |(_, columns)| *columns)
}

/// The names of a resource's columns behind `NAME`; `wide` for all of them.
pub fn headings(resource: &str, wide: bool) -> Vec<String> {
    let (names, usual, _) = columns(resource);
    let names = names.split(' ').map(|name| name.replace('_', " "));
    names.take(if wide { usize::MAX } else { usual }).collect()
}

/// An object's cells in these columns; `now` in seconds of Unix time.
pub fn cells(resource: &str, object: &Value, now: u64, wide: bool) -> Vec<String> {
    let (_, usual, values) = columns(resource);
    let mut cells = values(object, now);
    cells.truncate(if wide { usize::MAX } else { usual });
    cells
}

/// A time since then, as short as people say it (`duration.HumanDuration`).
pub fn age(seconds: u64) -> String {
    let (minutes, hours) = (seconds / 60, seconds / 3_600);
    let (days, years) = (hours / 24, hours / 24 / 365);
    let both = |first: u64, one: char, rest: u64, other: char| match rest {
        0 => format!("{first}{one}"),
        _ => format!("{first}{one}{rest}{other}"),
    };
    match (seconds, minutes, hours) {
        (..120, ..) => format!("{seconds}s"),
        (_, ..10, _) => both(minutes, 'm', seconds % 60, 's'),
        (_, ..180, _) => format!("{minutes}m"),
        (.., ..8) => both(hours, 'h', minutes % 60, 'm'),
        (.., ..48) => format!("{hours}h"),
        (.., ..192) => both(days, 'd', hours % 24, 'h'),
        (.., ..17_520) => format!("{days}d"),
        (.., ..70_080) => both(years, 'y', days % 365, 'd'),
        _ => format!("{years}y"),
    }
}

fn text(object: &Value, path: &str) -> String {
    match object.pointer(path) {
        Some(Value::String(text)) if !text.is_empty() => text.clone(),
        Some(Value::Number(number)) => number.to_string(),
        _ => "<none>".to_owned(),
    }
}

fn count(object: &Value, path: &str) -> u64 {
    let number = object.pointer(path).and_then(Value::as_u64);
    number.unwrap_or(0)
}

fn list<'a>(object: &'a Value, path: &str) -> &'a [Value] {
    let found = object.pointer(path).and_then(Value::as_array);
    found.map_or(&[], Vec::as_slice)
}

fn since(object: &Value, now: u64) -> String {
    let created = object.pointer("/metadata/creationTimestamp");
    let created = created.and_then(Value::as_str);
    let created = created.and_then(|text| read(text, "%Y-%m-%dT%H:%M:%SZ"));
    let Some(created) = created else {
        return "<unknown>".to_owned();
    };
    let day = days(created.year, created.month, created.day) * DAY;
    let seconds = day + created.hour * 3_600 + created.minute * 60 + created.second;
    let passed = now.checked_sub(seconds.cast_unsigned());
    passed.map_or_else(|| "<invalid>".to_owned(), age)
}

/// `a=b,c=d`
fn pairs(object: &Value, path: &str) -> String {
    let map = object.pointer(path).and_then(Value::as_object);
    let pairs = map.into_iter().flatten();
    let pairs = pairs.map(|(name, value)| format!("{name}={}", value.as_str().unwrap_or_default()));
    joined(pairs.collect())
}

fn joined(texts: Vec<String>) -> String {
    match texts.join(",") {
        text if text.is_empty() => "<none>".to_owned(),
        text => text,
    }
}

fn containers(object: &Value) -> [String; 2] {
    let containers = list(object, "/spec/template/spec/containers");
    ["/name", "/image"].map(|path| joined(containers.iter().map(|one| text(one, path)).collect()))
}

fn is_true(conditions: &[Value], kind: &str) -> bool {
    let mut named = conditions.iter().filter(|one| one["type"] == kind);
    named.any(|one| one["status"] == "True")
}

fn pod(pod: &Value, now: u64) -> Vec<String> {
    let states = list(pod, "/status/containerStatuses");
    let ready = states.iter().filter(|one| one["ready"] == true).count();
    let wanted = list(pod, "/spec/containers").len();
    let waits = states
        .iter()
        .find_map(|one| one.pointer("/state/waiting/reason")?.as_str());
    let leaves = pod.pointer("/metadata/deletionTimestamp").is_some();
    let status = match waits {
        _ if leaves => "Terminating".to_owned(),
        Some(reason) => reason.to_owned(),
        None => text(pod, "/status/phase"),
    };
    let restarts: u64 = states.iter().map(|one| count(one, "/restartCount")).sum();
    vec![
        format!("{ready}/{wanted}"),
        status,
        restarts.to_string(),
        since(pod, now),
        text(pod, "/status/podIP"),
        text(pod, "/spec/nodeName"),
        text(pod, "/status/nominatedNodeName"),
        "<none>".to_owned(),
    ]
}

fn node(node: &Value, now: u64) -> Vec<String> {
    let ready = is_true(list(node, "/status/conditions"), "Ready");
    let mut status = if ready { "Ready" } else { "NotReady" }.to_owned();
    if node.pointer("/spec/unschedulable") == Some(&Value::Bool(true)) {
        status += ",SchedulingDisabled";
    }
    let labels = node.pointer("/metadata/labels").and_then(Value::as_object);
    let labels = labels.into_iter().flatten();
    let roles = labels.filter_map(|(name, _)| name.strip_prefix("node-role.kubernetes.io/"));
    let address = |kind: &str| {
        let mut all = list(node, "/status/addresses").iter();
        let own = all.find(|one| one["type"] == kind);
        own.map_or_else(|| "<none>".to_owned(), |one| text(one, "/address"))
    };
    vec![
        status,
        joined(roles.map(str::to_owned).collect()),
        since(node, now),
        text(node, "/status/nodeInfo/kubeletVersion"),
        address("InternalIP"),
        address("ExternalIP"),
    ]
}

fn deployment(deployment: &Value, now: u64) -> Vec<String> {
    let ready = count(deployment, "/status/readyReplicas");
    let [names, images] = containers(deployment);
    vec![
        format!("{ready}/{}", count(deployment, "/spec/replicas")),
        count(deployment, "/status/updatedReplicas").to_string(),
        count(deployment, "/status/availableReplicas").to_string(),
        since(deployment, now),
        names,
        images,
        pairs(deployment, "/spec/selector/matchLabels"),
    ]
}

fn replica_set(set: &Value, now: u64) -> Vec<String> {
    let [names, images] = containers(set);
    vec![
        count(set, "/spec/replicas").to_string(),
        count(set, "/status/replicas").to_string(),
        count(set, "/status/readyReplicas").to_string(),
        since(set, now),
        names,
        images,
        pairs(set, "/spec/selector/matchLabels"),
    ]
}

fn service(service: &Value, now: u64) -> Vec<String> {
    let ports = list(service, "/spec/ports").iter().map(|port| {
        let outside = match count(port, "/nodePort") {
            0 => String::new(),
            number => format!(":{number}"),
        };
        format!(
            "{}{outside}/{}",
            count(port, "/port"),
            text(port, "/protocol")
        )
    });
    vec![
        text(service, "/spec/type"),
        text(service, "/spec/clusterIP"),
        "<none>".to_owned(),
        joined(ports.collect()),
        since(service, now),
        pairs(service, "/spec/selector"),
    ]
}

fn namespace(namespace: &Value, now: u64) -> Vec<String> {
    vec![text(namespace, "/status/phase"), since(namespace, now)]
}

fn entries(object: &Value) -> String {
    let maps = ["/data", "/binaryData"].map(|path| object.pointer(path));
    let maps = maps.into_iter().flatten().filter_map(Value::as_object);
    maps.map(serde_json::Map::len).sum::<usize>().to_string()
}

fn config_map(map: &Value, now: u64) -> Vec<String> {
    vec![entries(map), since(map, now)]
}

fn secret(secret: &Value, now: u64) -> Vec<String> {
    vec![text(secret, "/type"), entries(secret), since(secret, now)]
}

fn other(object: &Value, now: u64) -> Vec<String> {
    vec![since(object, now)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ages_are_short() {
        for (seconds, expected) in [
            (0, "0s"),
            (119, "119s"),
            (120, "2m"),
            (599, "9m59s"),
            (601, "10m"),
            (10_799, "179m"),
            (10_800, "3h"),
            (12_000, "3h20m"),
            (28_800, "8h"),
            (172_800, "2d"),
            (180_000, "2d2h"),
            (691_200, "8d"),
            (63_072_000, "2y"),
            (63_158_400, "2y1d"),
            (252_288_000, "8y"),
        ] {
            assert_eq!(age(seconds), expected);
        }
    }
}
