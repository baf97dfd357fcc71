//! Shorthands for the requests that scenarios send.

use etcd::api::{
    LeaseGrantRequest, LeaseGrantResponse, PutRequest, RangeRequest, WatchCreateRequest,
    WatchRequest, WatchResponse, watch_request::RequestUnion,
};

use super::grpc::{Call, Connection, method};

pub(crate) fn put(key: &str, value_bytes: usize) -> PutRequest {
    PutRequest {
        key: key.to_owned().into(),
        value: vec![b'v'; value_bytes].into(),
        ..PutRequest::default()
    }
}

pub(crate) fn get(key: &str) -> RangeRequest {
    RangeRequest {
        key: key.to_owned().into(),
        ..RangeRequest::default()
    }
}

pub(super) fn get_prefix(prefix: &str) -> RangeRequest {
    RangeRequest {
        range_end: format!("{prefix}~").into(),
        ..get(prefix)
    }
}

pub(crate) fn watch_of(key: &str) -> WatchCreateRequest {
    WatchCreateRequest {
        key: key.to_owned().into(),
        ..WatchCreateRequest::default()
    }
}

/// Opens a watch stream, and waits until the watcher has been created.
pub(crate) async fn watch(member: &Connection, create: WatchCreateRequest) -> Result<Call, String> {
    let mut call = member.start(method::WATCH).await?;
    let request_union = Some(RequestUnion::CreateRequest(create));
    call.send(&WatchRequest { request_union });
    assert!(call.receive::<WatchResponse>().await?.created);
    Ok(call)
}

/// Grants a lease that outlasts the scenario, and returns its ID.
pub(super) async fn grant(member: &Connection) -> Result<i64, String> {
    let request = LeaseGrantRequest { ttl: 600, id: 0 };
    let lease: LeaseGrantResponse = member.unary(method::GRANT, &request).await?;
    Ok(lease.id)
}
