//! The simple format: what people read. It must not know the other formats.

use etcd::api::{self, response_op::Response};
use units::LeaseId;

use super::Health;
use crate::manner::Manner;

/// A pair as two lines; with `--hex` as `\x6b`.
fn pair(out: &mut Vec<u8>, kv: &api::KeyValue, hex: bool, values_only: bool) {
    let mut line = |bytes: &[u8]| {
        if hex {
            for byte in bytes {
                out.extend_from_slice(format!("\\x{byte:02x}").as_bytes());
            }
        } else {
            out.extend_from_slice(bytes);
        }
        out.push(b'\n');
    };
    if !values_only {
        line(&kv.key);
    }
    line(&kv.value);
}

pub(crate) fn put(answer: &api::PutResponse, hex: bool) -> Vec<u8> {
    let mut out = b"OK\n".to_vec();
    if let Some(kv) = &answer.prev_kv {
        pair(&mut out, kv, hex, false);
    }
    out
}

pub(crate) fn get(answer: &api::RangeResponse, hex: bool, values_only: bool) -> Vec<u8> {
    let mut out = Vec::new();
    for kv in &answer.kvs {
        pair(&mut out, kv, hex, values_only);
    }
    out
}

pub(crate) fn del(answer: &api::DeleteRangeResponse, hex: bool) -> Vec<u8> {
    let mut out = format!("{}\n", answer.deleted).into_bytes();
    for kv in &answer.prev_kvs {
        pair(&mut out, kv, hex, false);
    }
    out
}

/// A line for the branch taken, then for each operation an empty line and what its own command
/// prints.
pub(crate) fn txn(answer: &api::TxnResponse, hex: bool) -> Vec<u8> {
    let head: &[u8] = if answer.succeeded {
        b"SUCCESS\n"
    } else {
        b"FAILURE\n"
    };
    let mut out = head.to_vec();
    for op in &answer.responses {
        out.push(b'\n');
        match &op.response {
            Some(Response::Range(answer)) => out.extend(get(answer, hex, false)),
            Some(Response::Put(answer)) => out.extend(put(answer, hex)),
            Some(Response::DeleteRange(answer)) => out.extend(del(answer, hex)),
            // Nothing that can be typed makes one.
            Some(Response::Txn(_)) | None => {}
        }
    }
    out
}

pub(crate) fn watch(answer: &api::WatchResponse, hex: bool) -> Vec<u8> {
    let mut out = Vec::new();
    for event in &answer.events {
        out.extend_from_slice(event_name(event).as_bytes());
        out.push(b'\n');
        if let Some(kv) = &event.prev_kv {
            pair(&mut out, kv, hex, false);
        }
        pair(&mut out, &event.kv.clone().unwrap_or_default(), hex, false);
    }
    out
}

/// `PUT` or `DELETE`.
pub(crate) fn event_name(event: &api::Event) -> &'static str {
    match event.r#type() {
        api::EventType::Put => "PUT",
        api::EventType::Delete => "DELETE",
    }
}

pub(crate) fn grant(answer: &api::LeaseGrantResponse) -> Vec<u8> {
    format!(
        "lease {} granted with TTL({}s)\n",
        LeaseId(answer.id),
        answer.ttl
    )
    .into_bytes()
}

pub(crate) fn revoke(lease: i64) -> Vec<u8> {
    format!("lease {} revoked\n", LeaseId(lease)).into_bytes()
}

pub(crate) fn keep_alive(answer: &api::LeaseKeepAliveResponse) -> Vec<u8> {
    format!(
        "lease {} keepalived with TTL({})\n",
        LeaseId(answer.id),
        answer.ttl
    )
    .into_bytes()
}

pub(crate) fn time_to_live(answer: &api::LeaseTimeToLiveResponse, keys: bool) -> Vec<u8> {
    let (lease, granted, left) = (LeaseId(answer.id), answer.granted_ttl, answer.ttl);
    if granted == 0 && left == -1 {
        return format!("lease {lease} already expired\n").into_bytes();
    }
    let text = format!("lease {lease} granted with TTL({granted}s), remaining({left}s)");
    let mut out = text.into_bytes();
    if keys {
        out.extend_from_slice(b", attached keys([");
        out.extend_from_slice(&answer.keys.join(&b' '));
        out.extend_from_slice(b"])");
    }
    out.push(b'\n');
    out
}

pub(crate) fn alarms(manner: &Manner, answer: &api::AlarmResponse) -> String {
    let line = |member: &api::AlarmMember| member.to_text(manner.trims_messages) + "\n";
    answer.alarms.iter().map(line).collect()
}

pub(crate) fn leases(answer: &api::LeaseLeasesResponse) -> Vec<u8> {
    let mut out = format!("found {} leases\n", answer.leases.len());
    for lease in &answer.leases {
        out.push_str(&format!("{}\n", LeaseId(lease.id)));
    }
    out.into_bytes()
}

/// Ids are padded to sixteen digits with blanks.
pub(crate) fn member(id: u64, what: &str, header: Option<api::ResponseHeader>) -> Vec<u8> {
    let cluster = header.unwrap_or_default().cluster_id;
    format!("Member {id:16x} {what} cluster {cluster:16x}\n").into_bytes()
}

pub(crate) fn move_leader(from: u64, to: u64) -> Vec<u8> {
    format!("Leadership transferred from {from:x} to {to:x}\n").into_bytes()
}

/// The rows of a table, joined by commas.
pub(crate) fn rows(rows: &[Vec<String>]) -> Vec<u8> {
    rows.iter()
        .flat_map(|row| (row.join(", ") + "\n").into_bytes())
        .collect()
}

pub(crate) fn healthy(rows: &[Health]) -> Vec<u8> {
    let line = |row: &Health| {
        let Health { endpoint, took, .. } = row;
        format!("{endpoint} is healthy: successfully committed proposal: took = {took}\n")
    };
    let healthy = rows.iter().filter(|row| row.error.is_empty());
    healthy.flat_map(|row| line(row).into_bytes()).collect()
}

pub(crate) fn unhealthy(rows: &[Health]) -> String {
    let line = |row: &Health| {
        let Health {
            endpoint, error, ..
        } = row;
        format!("{endpoint} is unhealthy: failed to commit proposal: {error}\n")
    };
    rows.iter()
        .filter(|row| !row.error.is_empty())
        .map(line)
        .collect()
}
