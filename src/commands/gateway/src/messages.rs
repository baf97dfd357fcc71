//! What the bodies of streams say, message by message. It must not know HTTP.

use prost::Message as _;

use etcd::api::schema::{self, Message};
use etcd::api::{LeaseKeepAliveRequest, Request, StreamRequest, WatchRequest, watch_request};

use super::json::{self, Fault};
use super::{manner::Manner, reply::Reply, to_wire};

/// The messages of a body, one after the other. At most the first one's fault is an error; a later
/// one ends them.
fn stream(manner: &Manner, table: &Message, body: &[u8]) -> Result<Vec<Vec<u8>>, Reply> {
    let mut found = Vec::new();
    let mut at = 0;
    loop {
        let why = match json::value(body, at) {
            Ok(range) => {
                at = range.end;
                match to_wire(manner, table, &body[range]) {
                    Ok(wire) => {
                        found.push(wire);
                        continue;
                    }
                    Err(why) => why,
                }
            }
            Err(Fault::Empty) => return Ok(found),
            Err(Fault::Short) => "unexpected EOF".to_owned(),
            Err(Fault::Bad(why)) => why,
        };
        return if found.is_empty() && !manner.passes_over_faults {
            Err(Reply::refused(manner, 2, &why))
        } else {
            Ok(found)
        };
    }
}

/// What a body says to a watch stream.
pub(super) fn watch_requests(manner: &Manner, body: &[u8]) -> Result<Vec<StreamRequest>, Reply> {
    use watch_request::RequestUnion;
    let messages = stream(manner, &schema::WATCH_REQUEST, body)?;
    // A message without a choice says nothing.
    let asked = messages
        .iter()
        .filter_map(|wire| WatchRequest::decode(&wire[..]).ok()?.request_union);
    let requests = asked.map(|asked| match asked {
        RequestUnion::CreateRequest(create) => StreamRequest::WatchCreate(create),
        RequestUnion::CancelRequest(cancel) => StreamRequest::WatchCancel(cancel),
        RequestUnion::ProgressRequest(_) => StreamRequest::WatchProgress,
    });
    Ok(requests.collect())
}

/// The renewals that a body asks for.
pub(super) fn keep_alives(manner: &Manner, body: &[u8]) -> Result<Vec<Request>, Reply> {
    let messages = stream(manner, &schema::LEASE_KEEP_ALIVE_REQUEST, body)?;
    let requests = messages
        .iter()
        .filter_map(|wire| LeaseKeepAliveRequest::decode(&wire[..]).ok());
    Ok(requests.map(Request::LeaseKeepAlive).collect())
}
