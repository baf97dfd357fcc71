//! Tracks the requests that are waiting for the session, and routes each response to its requester.

use std::collections::HashMap;

use gateway::grpc::{ResponsePart, Status};
use server_protocol::{MemberPortStatus, PortEvent, PortRequest, PortState};
use session::{ExternalAction, ExternalCall};
use tokio::sync::{oneshot, watch};

use crate::call::ResponseSender;

/// The channel on which a request receives its output text and exit code.
pub(crate) type ReplySender = oneshot::Sender<(String, i32)>;

/// A request to the session, with the channel for its response if it has one.
pub(crate) enum SessionRequest {
    /// Starts the call with this ID. Its responses go to the sender.
    StartCall(u64, ExternalCall, ResponseSender),
    /// Reports a further client event on the call with this ID: a message, the end of the stream,
    /// or a disconnect.
    CallEvent(u64, ExternalAction),
    /// Runs a command line.
    RunCommand(String, ReplySender),
    /// Reports that the receiver of one `RunCommand` reply has been closed.
    AbandonCommand,
    /// Requests the session's recording as a script.
    GetRecording(ReplySender),
}

/// The calls and requests that await a response from the session, and the last reported member
/// status.
pub(crate) struct PendingRequests {
    calls: HashMap<u64, ResponseSender>,
    replies: HashMap<u64, ReplySender>,
    last_reply_id: u64,
    members: watch::Sender<Vec<MemberPortStatus>>,
}

impl PendingRequests {
    pub(crate) fn new(members: Vec<MemberPortStatus>) -> Self {
        Self {
            calls: HashMap::new(),
            replies: HashMap::new(),
            last_reply_id: 0,
            members: watch::Sender::new(members),
        }
    }

    /// Subscribes to the status of the members' ports.
    pub(crate) fn subscribe_to_port_statuses(&self) -> watch::Receiver<Vec<MemberPortStatus>> {
        self.members.subscribe()
    }

    /// Returns the member status that the session last reported.
    pub(crate) fn current_port_statuses(&self) -> watch::Ref<'_, Vec<MemberPortStatus>> {
        self.members.borrow()
    }

    /// Stores the request's response channel and returns the message to send to the session.
    /// Returns `None` for a disconnect from a call or command that has already ended.
    pub(crate) fn register(&mut self, request: SessionRequest) -> Option<PortRequest> {
        Some(match request {
            SessionRequest::StartCall(call_id, outside_call, sender) => {
                self.calls.insert(call_id, sender);
                PortRequest::Does(call_id, ExternalAction::Call(outside_call))
            }
            SessionRequest::CallEvent(call_id, ExternalAction::Gone) => {
                self.calls.remove(&call_id)?;
                PortRequest::Does(call_id, ExternalAction::Gone)
            }
            SessionRequest::CallEvent(call_id, event) => PortRequest::Does(call_id, event),
            SessionRequest::RunCommand(command, reply) => {
                PortRequest::Line(self.register_reply(reply), command)
            }
            SessionRequest::AbandonCommand => {
                let closed = self.replies.iter().filter(|(_, reply)| reply.is_closed());
                let id = closed.map(|(id, _)| *id).min()?;
                self.replies.remove(&id);
                PortRequest::Abandon(id)
            }
            SessionRequest::GetRecording(reply) => PortRequest::Visit(self.register_reply(reply)),
        })
    }

    fn register_reply(&mut self, reply: ReplySender) -> u64 {
        self.last_reply_id += 1;
        self.replies.insert(self.last_reply_id, reply);
        self.last_reply_id
    }

    /// Whether a command or a request for the recording is waiting for its reply.
    pub(crate) fn has_pending_replies(&self) -> bool {
        !self.replies.is_empty()
    }

    /// Routes events that happened together. A change of the members' status comes first, so that a
    /// crashed member sends nothing more, and a command's reply follows its effects.
    pub(crate) fn dispatch_batch(&mut self, mut events: Vec<PortEvent>) {
        events.sort_by_key(|event| !matches!(event, PortEvent::Members(_)));
        events.into_iter().for_each(|event| self.dispatch(event));
    }

    /// Routes an event from the session to its receiver. Send errors are ignored, because the
    /// connection's own task handles a client that has disconnected.
    pub(crate) fn dispatch(&mut self, event: PortEvent) {
        match event {
            PortEvent::Down(call_id, response) => {
                let is_end = matches!(response, ResponsePart::End(_));
                if let Some(sender) = self.calls.get(&call_id) {
                    sender.send(response);
                }
                if is_end {
                    self.calls.remove(&call_id);
                }
            }
            PortEvent::Members(mut members) => {
                // A new cluster may have fewer members. The ports of the others stay closed.
                let mut former = self
                    .members
                    .borrow()
                    .get(members.len()..)
                    .unwrap_or_default()
                    .to_vec();
                former.iter_mut().for_each(close_port);
                members.extend(former);
                self.members.send_replace(members);
            }
            PortEvent::Answer(id, text, exit_code) => {
                if let Some(reply) = self.replies.remove(&id) {
                    let _sent = reply.send((text, exit_code));
                }
            }
        }
    }

    /// Drops all pending requests and marks every port as closed. Called when the session is gone.
    pub(crate) fn close_all(&mut self) {
        self.calls.clear();
        self.replies.clear();
        self.members
            .send_modify(|members| members.iter_mut().for_each(close_port));
    }

    /// Ends every open call as if its connection had been lost.
    pub(crate) fn end_calls(&mut self) {
        for (_, sender) in self.calls.drain() {
            sender.send(ResponsePart::End(Status::connection_broken()));
        }
    }
}

const fn close_port(member: &mut MemberPortStatus) {
    (member.port, member.is_stopping) = (PortState::Closed, false);
}
