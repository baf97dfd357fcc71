//! A visit at its members' ports: what programs outside ask of it, and what they are told. The
//! visit may be in the program that listens, or in a page, where both go through a socket.
//!
//! It must not know who listens, nor what a call says.

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use gateway::grpc::Down;
use session::{Outside, Report, Session};
use sim::{Node, Power, address};

/// Something for the visit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ask {
    /// The wall's time goes on, also where nobody looks.
    Beat,
    /// So many programs are connected.
    Connected(usize),
    /// A program does something with its call of this number.
    Does(u64, Outside),
    /// Runs a line; what it prints comes under this number.
    Line(u64, String),
    /// Wants all that happened, under this number.
    Visit(u64),
}

/// What the visit says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tell {
    /// Something came down a call.
    Down(u64, Down),
    /// How the members are now.
    Members(Vec<Standing>),
    /// A text that was asked for, and an exit code.
    Answer(u64, String, i32),
}

/// A member as whoever connects to it finds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standing {
    /// Where it listens.
    pub address: String,
    pub port: Port,
    /// Starts of its process so far: a connection ends with its process.
    pub epoch: u32,
    /// Which of the page's visits it is in, counted: a connection ends with that, too.
    pub visit: u32,
}

/// How a port is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Port {
    Answers,
    /// It takes connections and says nothing.
    Silent,
    /// It refuses.
    Closed,
}

fn port(session: &Session, node: &Node) -> Port {
    match node.power() {
        // Nobody is at home in the past.
        _ if session.past() => Port::Closed,
        Power::Down => Port::Closed,
        // Until it is ready for clients, its port is as that of one that is stopped.
        Power::Up if node.server().is_some_and(etcd::Server::serves) => Port::Answers,
        Power::Up | Power::Frozen => Port::Silent,
    }
}

/// How the members of a visit are, if otherwise than known.
#[must_use]
pub fn news(session: &Session, visit: u32, known: &[Standing]) -> Option<Vec<Standing>> {
    let nodes = || session.world().nodes();
    let is_known = |(node, known): (&Node, &Standing)| {
        (port(session, node), node.epoch(), visit) == (known.port, known.epoch, known.visit)
    };
    if nodes().count() == known.len() && nodes().zip(known).all(is_known) {
        return None;
    }
    let standing = |node: &Node| Standing {
        address: address(&node.member().client_url),
        port: port(session, node),
        epoch: node.epoch(),
        visit,
    };
    Some(nodes().map(standing).collect())
}

/// A line in which `leader` is whoever leads now: `sim kill leader`.
#[must_use]
pub fn named(session: &Session, line: &str) -> String {
    let world = session.world();
    let leader = world.leader().and_then(|place| world.node(place));
    match leader {
        Some(leader) if line.starts_with("sim ") => {
            let words = line.split(' ');
            let named = words.map(|word| match word {
                "leader" => leader.member().name.as_str(),
                word => word,
            });
            named.collect::<Vec<&str>>().join(" ")
        }
        _ => line.to_owned(),
    }
}

/// What a command printed, as it came.
#[must_use]
pub fn printed(report: &Report) -> String {
    let pieces = report.in_order();
    let bytes: Vec<u8> = pieces.iter().flat_map(|piece| piece.1).copied().collect();
    String::from_utf8_lossy(&bytes).into_owned()
}

/// An [`Ask`] or a [`Tell`] as a socket carries it.
#[must_use]
pub fn written(said: &impl Serialize) -> Vec<u8> {
    postcard::to_allocvec(said).unwrap_or_default()
}

/// The same, read; nothing if it is none.
#[must_use]
pub fn read<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::OutsideCall;

    #[test]
    fn what_is_said_comes_through_a_socket_as_it_was() {
        let call = OutsideCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            message: Some(vec![0, 255, 10].into()),
            ..OutsideCall::default()
        };
        let ask = Ask::Does(7, Outside::Call(call));
        assert_eq!(read(&written(&ask)), Some(ask));
        let tell = Tell::Down(7, Down::Message(vec![1, 2, 3]));
        assert_eq!(read(&written(&tell)), Some(tell));
        assert_eq!(read::<Ask>(&[255; 3]), None);
    }
}
