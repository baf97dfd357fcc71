//! Fails the calls and streams that require a leader at a member that has none, as etcd's gRPC
//! interceptors do (`v3rpc/interceptor.go`).

use super::{Caller, Node, World, event_queue::Process};
use etcd::{Server, StreamKey, api::Error};
use units::NodeId;

impl Caller {
    pub(super) fn requires_leader(&self) -> bool {
        self.client.is_some_and(|client| client.requires_leader)
    }
}

impl World {
    /// Whether the member's process is running and knows no leader.
    pub fn lacks_leader(&self, member: usize) -> bool {
        let server = self.node(member).and_then(Node::server);
        server.is_some_and(|server| server.raft().leader() == NodeId::NONE)
    }

    /// Whether the member has had no leader for so long that it closes the streams that require one.
    pub fn has_lost_leader_for_long(&self, member: usize) -> bool {
        let server = self.node(member).and_then(Node::server);
        server.is_some_and(Server::has_lost_leader_for_long)
    }

    /// Ends the process's open streams that require a leader, if it has had none for too long.
    pub(super) fn end_streams_if_leaderless(&mut self, process: Process) {
        if !self.has_lost_leader_for_long(process.member) {
            return;
        }
        let streams = self.streams.iter();
        let streams = streams
            .filter(|(_, stream)| stream.at == Some(process) && stream.caller.requires_leader());
        for stream in streams.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.end_stream_without_leader(stream, process);
        }
    }

    pub(super) fn end_stream_without_leader(&mut self, stream: StreamKey, process: Process) {
        self.break_stream(stream, process, &Error::NoLeader);
        self.step_server(process, etcd::Input::StreamGone(stream));
    }
}
