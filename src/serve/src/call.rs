//! A client's call while the session serves it, independent of the protocol that carries it.

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use bytes::Bytes;
use gateway::grpc::ResponsePart;
use hyper::HeaderMap;
use session::{ExternalAction, ExternalCall};
use tokio::{
    sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel},
    time::Instant,
};

use crate::{
    grpc_metrics::CountedCall, member_connection::Connection, pending::SessionRequest,
    session_handle::SessionHandle,
};

/// The number of unsent responses at which a stream counts as blocked (`chanBufLen` in etcd's
/// `watchable_store.go`). It resumes at half of that.
const MAX_BACKLOG: usize = 128;

/// Stands for an auth token that is present but empty. etcd rejects such a token as invalid, whereas
/// the session takes an empty token for none.
const EMPTY_TOKEN: &str = "(empty)";

/// The request headers that affect a call.
#[derive(Clone, Debug)]
pub(crate) struct Metadata {
    pub(crate) token: Option<String>,
    requires_leader: bool,
    /// The product name in the `User-Agent` header.
    agent: String,
    pub(crate) deadline: Option<Instant>,
}

impl Metadata {
    /// Reads the headers. `prefix` is what precedes the names of gRPC metadata in this protocol.
    /// Fails with the value of an invalid `grpc-timeout` header.
    pub(crate) fn parse(headers: &HeaderMap, prefix: &str) -> Result<Self, String> {
        let header = |name: &str| headers.get(name)?.to_str().ok();
        let metadata = |name: &str| header(&[prefix, name].concat());
        let token = metadata("token").or_else(|| header("authorization"));
        let timeout = header("grpc-timeout").map(|text| parse_timeout(text).ok_or(text));
        let agent = header("user-agent").and_then(|agent| agent.split(['/', ' ']).next());
        Ok(Self {
            token: token
                .or_else(|| metadata("authorization"))
                .map(str::to_owned),
            requires_leader: metadata("hasleader") == Some("true"),
            agent: agent.unwrap_or_default().to_owned(),
            deadline: timeout
                .transpose()?
                .and_then(|timeout| Instant::now().checked_add(timeout)),
        })
    }
}

/// Parses gRPC's notation for a timeout: a number and a one-letter unit, such as `1500m`.
fn parse_timeout(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let unit = match unit {
        "H" => Duration::from_secs(3_600),
        "M" => Duration::from_secs(60),
        "S" => Duration::from_secs(1),
        "m" => Duration::from_millis(1),
        "u" => Duration::from_micros(1),
        "n" => Duration::from_nanos(1),
        _ => return None,
    };
    unit.checked_mul(number.parse().ok()?)
}

/// Completes at the deadline, or never if there is none.
pub(crate) async fn reach(deadline: Option<Instant>) {
    match deadline {
        Some(deadline) => tokio::time::sleep_until(deadline).await,
        None => std::future::pending().await,
    }
}

/// A call that the session is serving. Dropping it cancels the call.
pub(crate) struct Call {
    responses: UnboundedReceiver<ResponsePart>,
    backlog: Arc<Backlog>,
    counted: CountedCall,
    has_ended: bool,
}

impl Call {
    /// Starts a call. `method` is a gRPC method, or an HTTP method and target.
    pub(crate) fn start(
        connection: &Arc<Connection>,
        method: String,
        metadata: &Metadata,
        message: Option<Bytes>,
    ) -> Self {
        let session = &connection.member.session;
        let id = session.next_call_id();
        let (parts, responses) = unbounded_channel();
        let backlog = Arc::new(Backlog {
            session: session.clone(),
            call_id: id,
            state: Mutex::default(),
        });
        let counted = connection.member.call_counts.start(&method);
        let program = connection.program_name(&metadata.agent);
        let is_unidentified = program.is_none();
        let call = ExternalCall {
            endpoint: connection.endpoint.clone(),
            method,
            program: program.unwrap_or_default(),
            token: match metadata.token.as_deref() {
                Some("") => EMPTY_TOKEN.to_owned(),
                token => token.unwrap_or_default().to_owned(),
            },
            wants_leader: metadata.requires_leader,
            message,
        };
        let sender = ResponseSender {
            parts,
            backlog: Arc::clone(&backlog),
        };
        // If the session has ended, this drops the sender, and `next` returns `None`.
        session.send(SessionRequest::StartCall(id, call, sender));
        if is_unidentified {
            tokio::spawn(Arc::clone(connection).identify(id, metadata.agent.clone()));
        }
        Self {
            responses,
            backlog,
            counted,
            has_ended: false,
        }
    }

    pub(crate) fn send(&self, action: ExternalAction) {
        self.backlog
            .session
            .send_call_event(self.backlog.call_id, action);
    }

    /// Returns the next part of the response, or `None` if there are no more. This function is
    /// cancel safe.
    pub(crate) async fn next(&mut self) -> Option<ResponsePart> {
        let part = self.responses.recv().await?;
        self.has_ended = matches!(part, ResponsePart::End(_));
        self.backlog.update(|length| length - 1);
        self.counted.observe(&part);
        Some(part)
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        if !self.has_ended {
            self.send(ExternalAction::Gone);
        }
    }
}

/// The session's end of a call's response queue.
pub(crate) struct ResponseSender {
    parts: UnboundedSender<ResponsePart>,
    backlog: Arc<Backlog>,
}

impl ResponseSender {
    pub(crate) fn send(&self, part: ResponsePart) {
        self.backlog.update(|length| length + 1);
        // A client that has disconnected needs no response.
        let _sent = self.parts.send(part);
    }
}

/// Counts a call's unsent responses, and tells the session to pause while there are too many. This
/// is what bounds the queue.
struct Backlog {
    session: SessionHandle,
    call_id: u64,
    /// The number of responses, and whether the session was told to pause.
    state: Mutex<(usize, bool)>,
}

impl Backlog {
    fn update(&self, change: impl FnOnce(usize) -> usize) {
        // The session is notified under the lock, so that it sees the changes in order.
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let (length, is_blocked) = &mut *state;
        *length = change(*length);
        let action = match *is_blocked {
            false if *length >= MAX_BACKLOG => ExternalAction::Block,
            true if *length <= MAX_BACKLOG / 2 => ExternalAction::Resume,
            _ => return,
        };
        *is_blocked = !*is_blocked;
        self.session.send_call_event(self.call_id, action);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeout_needs_a_number_and_a_unit() {
        assert_eq!(parse_timeout("1500m"), Some(Duration::from_millis(1_500)));
        assert_eq!(
            parse_timeout("99999999H"),
            Some(Duration::from_secs(99_999_999 * 3_600))
        );
        for invalid in ["", "S", "1", "1s", "-1S", "1é"] {
            assert_eq!(parse_timeout(invalid), None, "{invalid}");
        }
    }
}
