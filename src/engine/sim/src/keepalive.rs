//! Models gRPC keepalive, by which clients abandon a frozen member. A client pings after a period
//! of inactivity and closes the connection if the ping is not answered (`http2_client.go`,
//! `keepalive`).

use super::{
    Caller, Owner, World,
    client_conn::ClientKey,
    event_queue::{Event, Process},
    node::Power,
};
use etcd::{CallKey, StreamKey, api::Error};
use units::{Micros, Pings};

/// The stream, call or client connection that a keepalive timeout would break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeepaliveTarget {
    Stream(StreamKey),
    Call(CallKey),
    /// A client's long-lived connection, with all calls and streams on it.
    Client(ClientKey),
}

impl World {
    /// Schedules a keepalive timeout for each client that is waiting on the newly frozen `process`.
    /// The client's idle time counts from its last traffic, or from the last ping that was answered
    /// since.
    pub(super) fn arm_keepalives_on_freeze(&mut self, process: Process) {
        self.mark_connections_frozen(process);
        let now = self.now;
        let has_own_connection =
            |owner: Owner, caller: &Caller| caller.persistent_client_key(owner).is_none();
        let streams = self.streams.iter();
        let streams = streams.filter(|(_, stream)| {
            stream.is_grpc_stream_to(process) && has_own_connection(stream.owner, &stream.caller)
        });
        let streams = streams.map(|(key, stream)| {
            (
                KeepaliveTarget::Stream(*key),
                stream.last_response_arrival,
                stream.caller.pings(),
            )
        });
        let calls = self.calls.iter();
        let calls = calls.filter(|(_, call)| call.at == Some(process) && !call.caller.plain);
        let calls = calls.filter(|(_, call)| has_own_connection(call.owner, &call.caller));
        let calls = calls.map(|(key, call)| {
            (
                KeepaliveTarget::Call(*key),
                call.started_at,
                call.caller.pings(),
            )
        });
        let mut waiting: Vec<(KeepaliveTarget, Micros, Pings)> = streams.chain(calls).collect();
        waiting.retain(|(.., pings)| pings.after != Micros::MAX);
        for (waiting, last_activity, Pings { after, patience }) in waiting {
            let since_last_ping = now.since(last_activity).0 % after.0;
            let at = Micros(now.0 - since_last_ping) + after + patience;
            let frozen = now;
            self.event_queue.schedule(
                at,
                Event::Silence {
                    process,
                    frozen,
                    waiting,
                },
            );
        }
    }

    /// Breaks the connection whose keepalive timed out, provided that the process has stayed frozen
    /// since time `frozen`.
    pub(super) fn on_keepalive_timeout(
        &mut self,
        process: Process,
        frozen: Micros,
        waiting: KeepaliveTarget,
    ) {
        let node = &self.nodes[process.member];
        if !node.has_live_process(process)
            || node.power != Power::Frozen
            || node.frozen_at != frozen
        {
            return;
        }
        match waiting {
            KeepaliveTarget::Client(client) => self.drop_frozen_connection(client, process),
            KeepaliveTarget::Stream(stream) => self.disconnect_stream_from_frozen(stream, process),
            KeepaliveTarget::Call(call) => {
                if self
                    .calls
                    .get(&call)
                    .is_some_and(|call| call.at == Some(process))
                {
                    self.break_call(call, Error::CONNECTION_BROKEN);
                }
            }
        }
    }
    /// Disconnects a stream from a frozen process. The process learns of the disconnect, and of any
    /// later reconnect, only when it resumes.
    pub(super) fn disconnect_stream_from_frozen(&mut self, stream: StreamKey, process: Process) {
        self.break_stream(stream, process, &Error::CONNECTION_BROKEN);
        let gone = Event::StreamGone {
            stream,
            to: process,
        };
        self.event_queue.schedule(self.now, gone);
    }
}
