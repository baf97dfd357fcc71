//! Lease keep-alive (`clientv3/lease.go`) and the session built on it
//! (`clientv3/concurrency/session.go`). A session owns a lease and is lost when the lease cannot be
//! renewed.

use crate::context::JobContext;
use crate::job::Event;
use etcd::api;
use units::Micros;

use super::{StepResult, call_without_deadline, response_to};

/// The interval at which the client checks whether a renewal is due. It is also the delay before a
/// broken stream is reopened, unless a renewal is already scheduled.
const KEEP_ALIVE_CHECK_INTERVAL: Micros = Micros::from_ms(500);

/// A session's TTL in seconds if the requested TTL is not positive.
const DEFAULT_TTL: i64 = 60;

/// Keeps one lease alive by renewing it after every third of its TTL, until the lease is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LeaseKeepAlive {
    lease: i64,
    /// The number of the keep-alive stream, or `None` while the stream is closed.
    stream: Option<u32>,
    /// The timer for the next renewal, or `None` while a response is awaited.
    renewal_timer: Option<u32>,
    /// The timer that gives the lease up as lost if no renewal succeeds in time.
    expiry_timer: u32,
}

/// The effect of one event on a lease that is being kept alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeepAliveOutcome<'a> {
    Nothing,
    Renewed(&'a api::LeaseKeepAliveResponse),
    /// The lease expired or was revoked, or no keep-alive response arrived in time.
    LeaseLost,
}

const fn keep_alive_request(id: i64) -> api::StreamRequest {
    api::StreamRequest::LeaseKeepAlive(api::LeaseKeepAliveRequest { id })
}

/// Returns the delay until the next lease renewal: a third of `ttl`, rounded up to the next
/// multiple of `KEEP_ALIVE_CHECK_INTERVAL` above it.
fn renewal_delay(ttl: Micros) -> Micros {
    Micros(
        (ttl.0 / 3 / KEEP_ALIVE_CHECK_INTERVAL.0 + 1).saturating_mul(KEEP_ALIVE_CHECK_INTERVAL.0),
    )
}

impl LeaseKeepAlive {
    /// Sends the first renewal immediately. The lease is given up if no response arrives within
    /// `dial_timeout` plus one second.
    pub(crate) fn begin(context: &mut JobContext, lease: i64, dial_timeout: Micros) -> Self {
        let stream = context.open_keep_alive_stream(keep_alive_request(lease));
        Self {
            lease,
            stream: Some(stream),
            renewal_timer: None,
            expiry_timer: context.start_timer(dial_timeout + Micros::from_secs(1)),
        }
    }

    pub(crate) fn step<'a>(
        &mut self,
        context: &mut JobContext,
        event: &'a Event,
    ) -> KeepAliveOutcome<'a> {
        match event {
            Event::Message {
                stream,
                message: api::StreamResponse::LeaseKeepAlive(answer),
            } if self.stream == Some(*stream) => {
                if answer.ttl <= 0 {
                    return KeepAliveOutcome::LeaseLost;
                }
                let ttl = Micros::from_secs(answer.ttl.unsigned_abs());
                self.renewal_timer = Some(context.start_timer(renewal_delay(ttl)));
                self.expiry_timer = context.start_timer(ttl);
                return KeepAliveOutcome::Renewed(answer);
            }
            Event::Closed { stream, .. } if self.stream == Some(*stream) => {
                context.mark_stream_closed(*stream);
                self.stream = None;
                // If a renewal is already scheduled, it reopens the stream when it is due.
                if self.renewal_timer.is_none() {
                    self.renewal_timer = Some(context.start_timer(KEEP_ALIVE_CHECK_INTERVAL));
                }
            }
            Event::Timer { timer } if self.renewal_timer == Some(*timer) => {
                self.renewal_timer = None;
                let request = keep_alive_request(self.lease);
                match self.stream {
                    Some(stream) => context.send_on_stream(stream, request),
                    None => self.stream = Some(context.open_keep_alive_stream(request)),
                }
            }
            Event::Timer { timer } if self.expiry_timer == *timer => {
                return KeepAliveOutcome::LeaseLost;
            }
            _ => {}
        }
        KeepAliveOutcome::Nothing
    }
}

/// A `concurrency` session: a lease that the client is granted and then keeps alive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Session {
    dial_timeout: Micros,
    state: State,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    Granting(u32),
    Active(LeaseKeepAlive),
    Ended,
}

/// A change in the state of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SessionEvent {
    /// The session was granted the lease with this ID.
    Started(i64),
    /// The session's lease was lost.
    Lost,
}

impl Session {
    /// Requests a lease of `ttl` seconds. The first renewal must be answered within `dial_timeout`
    /// plus one second.
    pub(crate) fn begin(context: &mut JobContext, ttl: i64, dial_timeout: Micros) -> Self {
        let ttl = if ttl > 0 { ttl } else { DEFAULT_TTL };
        let request = api::Request::LeaseGrant(api::LeaseGrantRequest { ttl, id: 0 });
        let state = State::Granting(call_without_deadline(context, request));
        Self {
            dial_timeout,
            state,
        }
    }

    pub(crate) fn step(
        &mut self,
        context: &mut JobContext,
        event: &Event,
    ) -> StepResult<SessionEvent> {
        match &mut self.state {
            State::Granting(call) => {
                let Some(api::Response::LeaseGrant(granted)) = response_to(event, *call)? else {
                    return Ok(None);
                };
                self.state = State::Active(LeaseKeepAlive::begin(
                    context,
                    granted.id,
                    self.dial_timeout,
                ));
                Ok(Some(SessionEvent::Started(granted.id)))
            }
            State::Active(keep_alive) => {
                if keep_alive.step(context, event) != KeepAliveOutcome::LeaseLost {
                    return Ok(None);
                }
                self.state = State::Ended;
                Ok(Some(SessionEvent::Lost))
            }
            State::Ended => Ok(None),
        }
    }
}
