//! The protocol between a session and `etcdscope-serve`, which lets real programs connect to the
//! simulated members' ports. A [`PortRequest`] goes to the session and a [`PortEvent`] comes back.
//! The session runs either in the server process or in the web app. In the latter case, the
//! messages travel over a WebSocket.
//!
//! This crate must not depend on the listener, or interpret the contents of a gRPC call.

mod control;
mod history;

pub use control::{CONTROL_SHELL, ControlQueue};
pub use history::HistoryBudget;

use std::convert::Infallible;

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use gateway::grpc::ResponsePart;
use session::{ExternalAction, Report, Session};
use sim::{Exit, Node, Power, normalized_host_port};
use units::Micros;

/// A request from the server to the session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PortRequest {
    /// A heartbeat that lets the session follow wall-clock time even when the web app is not
    /// visible.
    Beat,
    /// The number of real client programs that are connected through `etcdscope-serve`.
    Connected(usize),
    /// An action that a real client program, connected through `etcdscope-serve`, takes on the gRPC
    /// call with this number.
    Does(u64, ExternalAction),
    /// A request to run a command line. Holds a request number, which the `PortEvent::Answer` with
    /// the output repeats, and the line.
    Line(u64, String),
    /// A request for the recording of the session. Holds a request number, which the
    /// `PortEvent::Answer` repeats.
    Visit(u64),
    /// The client of the `Line` request with this number has disconnected.
    Abandon(u64),
}

/// An event or response that the session sends to the server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PortEvent {
    /// Response data for the real client program that made the gRPC call with this number.
    Down(u64, ResponsePart),
    /// The current status of every member's client port.
    Members(Vec<MemberPortStatus>),
    /// The response to a numbered request: the request number, the text and an exit code.
    Answer(u64, String, i32),
}

/// The status of a member's client port, as seen by a real program that connects through
/// `etcdscope-serve`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberPortStatus {
    /// The address on which the member listens for clients.
    pub address: String,
    pub port: PortState,
    /// The number of times the member's process has started. Connections close when it changes.
    pub epoch: u32,
    /// A counter that identifies the web app's current session. Connections close when it changes.
    pub visit: u32,
    /// Whether the member is running, and is in the middle of a graceful shutdown.
    pub is_stopping: bool,
}

/// The way a member's client port responds to connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PortState {
    Answers,
    /// The port accepts connections but sends nothing.
    Silent,
    /// The port refuses connections, and existing ones are cut.
    Closed,
    /// The member is shutting down. The port refuses connections, and existing ones are told to
    /// finish their calls and go away.
    Draining,
    /// The member has shut down gracefully. The port refuses connections, and existing ones close
    /// after their last responses.
    Stopped,
}

fn port_state(session: &Session, member: usize, node: &Node) -> PortState {
    let world = session.world();
    match node.power() {
        // No member is reachable while the playhead is in the past.
        _ if session.is_in_past() => PortState::Closed,
        Power::Down if node.exit() == Some(Exit::Stopped) => PortState::Stopped,
        Power::Down => PortState::Closed,
        Power::Up if world.is_draining(member) => PortState::Draining,
        Power::Up if world.rejects_new_clients(member) => PortState::Stopped,
        // Until the member is ready for clients, its port behaves like that of a frozen process.
        Power::Up if node.server().is_some_and(etcd::Server::is_serving) => PortState::Answers,
        Power::Up | Power::Frozen => PortState::Silent,
    }
}

/// Returns the current status of every member's port, or `None` if nothing differs from `known`.
#[must_use]
pub fn member_statuses_if_changed(
    session: &Session,
    session_number: u32,
    known: &[MemberPortStatus],
) -> Option<Vec<MemberPortStatus>> {
    let world = session.world();
    let status = |member: usize, node: &Node, address: String| MemberPortStatus {
        address,
        port: port_state(session, member, node),
        epoch: node.epoch(),
        visit: session_number,
        is_stopping: node.power() == Power::Up && world.is_stopping(member),
    };
    let is_known = |((member, node), known): ((usize, &Node), &MemberPortStatus)| {
        status(member, node, known.address.clone()) == *known
    };
    if world.nodes().len() == known.len() && world.nodes().enumerate().zip(known).all(is_known) {
        return None;
    }
    let statuses = world.nodes().enumerate().map(|(member, node)| {
        status(
            member,
            node,
            normalized_host_port(&node.member().client_url),
        )
    });
    Some(statuses.collect())
}

/// Whether a line from the control API is `sim reset`, which replaces the cluster with a new one.
#[must_use]
pub fn is_reset_command(line: &str) -> bool {
    line.split_whitespace().eq(["sim", "reset"])
}

/// Creates a session whose cluster is ready for clients.
#[must_use]
pub fn ready_session(settings: sim::Config) -> Session {
    // etcd accepts membership changes only after the members have been connected for this long.
    const WARM_UP_TIME: Micros = Micros::from_secs(5);
    let mut session = Session::with_ready_cluster(settings);
    // Advancing time can't be rejected.
    session.advance(WARM_UP_TIME);
    session
}

/// The warning that a session has outgrown its recording.
pub const RECORDING_CUT: &str = "the recording is full. It keeps the session up to here, and the \
                                 cluster keeps running. `sim reset` starts a new cluster and a new recording";

/// Returns the answer to [`PortRequest::Visit`]: the session's script.
#[must_use]
pub fn recording_answer(session: &Session, request_id: u64) -> PortEvent {
    let mut script = session.script();
    if session.has_recording_ended() {
        script.push_str("# The recording was full here, so it lacks the rest of the session.\n");
    }
    PortEvent::Answer(request_id, script, 0)
}

/// Replaces the argument `leader` in a `sim` command, such as `sim kill leader`, with the current
/// leader's name.
fn substitute_leader_name(session: &Session, line: &str) -> String {
    let world = session.world();
    let leader = world
        .leader()
        .and_then(|member_index| world.node(member_index));
    match leader {
        Some(leader) if line.starts_with("sim ") => {
            let args = line.split(' ');
            let substituted = args.map(|arg| match arg {
                "leader" => leader.member().name.as_str(),
                arg => arg,
            });
            substituted.collect::<Vec<&str>>().join(" ")
        }
        _ => line.to_owned(),
    }
}

/// Returns a command's stdout and stderr, interleaved in the order they were printed.
fn combined_output(report: &Report) -> String {
    let pieces = report.output_chunks();
    let bytes: Vec<u8> = pieces.iter().flat_map(|piece| piece.1).copied().collect();
    String::from_utf8_lossy(&bytes).into_owned()
}

/// The error that [`encode`] returns if a message can't be serialized.
#[derive(Debug, thiserror::Error)]
#[error("cannot encode the message")]
pub struct EncodeError(#[source] postcard::SerializerError<Infallible, Infallible>);

/// Encodes [`PortRequest`] or [`PortEvent`] messages for the socket.
pub fn encode(message: &impl Serialize) -> Result<Vec<u8>, EncodeError> {
    postcard::to_vec(message).map_err(EncodeError)
}

/// Decodes a message from the socket. Returns `None` if the bytes are not a valid `T`.
#[must_use]
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::ExternalCall;

    #[test]
    fn requests_and_events_survive_encoding_round_trip() {
        let call = ExternalCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            message: Some(vec![0, 255, 10].into()),
            ..ExternalCall::default()
        };
        let request = PortRequest::Does(7, ExternalAction::Call(call));
        let bytes = encode(&request).expect("the request is serializable");
        assert_eq!(decode(&bytes), Some(request));
        let event = PortEvent::Down(7, ResponsePart::Message(vec![1, 2, 3]));
        let bytes = encode(&event).expect("the event is serializable");
        assert_eq!(decode(&bytes), Some(event));
        assert_eq!(decode::<PortRequest>(&[255; 3]), None);
    }
}
