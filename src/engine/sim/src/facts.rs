//! Records everything that members, the network and clients do, for explanations.
//!
//! Recording is off unless [`World::record_facts`] turns it on, which is meant for a copy that replays
//! part of a session. It never affects the simulation, and is part of no hash.

use super::{Decision, DecisionId, DroppedLogEntry, Owner, Packet, World};
use etcd::{
    CallKey, StreamKey,
    api::{Error, Request, Response, StreamRequest, StreamResponse},
};
use units::{Index, LeaseId, Term};

/// Something that happened. Members are identified by their indexes.
#[derive(Clone, Debug)]
pub enum Fact {
    Sent(Box<Packet>),
    /// The receiver's process read the packet.
    Delivered(Box<Packet>),
    /// What else happened to the packet with this ID.
    Packet(u64, PacketFact),
    /// `packet` is the ID of the packet that caused the decision, if any.
    Decided {
        id: DecisionId,
        member: usize,
        packet: Option<u64>,
        decision: Decision,
    },
    Committed(Box<Commit>),
    /// A member gave a client's call the ID by which Raft entries name it.
    Named {
        member: usize,
        owner: Owner,
        call: u32,
        request: u64,
    },
    /// A leader proposed to revoke an expired lease.
    Revoking {
        member: usize,
        request: u64,
        lease: LeaseId,
    },
    /// A member added entries to its log. They are not on disk yet.
    Logged {
        member: usize,
        entries: Vec<raft::Entry>,
    },
    /// A member's log is on disk up to `index`.
    Synced {
        member: usize,
        index: Index,
    },
    Applied {
        member: usize,
        request: u64,
        index: Index,
        revision: Option<u64>,
    },
    Dropped(DroppedLogEntry),
    /// A step of the call or stream `number`. `member` is the one that it was last sent to.
    Client {
        owner: Owner,
        number: u32,
        member: Option<usize>,
        what: ClientFact,
    },
}

/// A leader's commit, with what the leader knew at that moment. It may crash in the same step.
#[derive(Clone, Debug)]
pub struct Commit {
    pub leader: usize,
    pub term: Term,
    /// The commit index before and after.
    pub from: Index,
    pub to: Index,
    /// The term of the entry at `to`.
    pub entry_term: Term,
    /// Each voter, with the last index that it had confirmed.
    pub confirmed: Vec<(usize, Index)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PacketFact {
    Lost,
    Stalled,
    /// The packet's link was healed. Its messages continue in the packet with this ID, which may be itself.
    Resumed(u64),
}

#[derive(Clone, Debug, PartialEq)]
pub enum ClientFact {
    Sent(Box<ClientMessage>),
    /// No endpoint accepted a connection.
    Unreachable,
    /// The member read a message that the client had sent.
    Received,
    /// The member sent a reply.
    Replied(Box<Reply>),
    /// A reply reached the client's library, which may still retry.
    Heard(Box<Reply>),
    /// The connection broke, because the member's process ended or stopped responding.
    Broke,
    /// The call has returned to its program.
    Returned(Box<Result<Response, Error>>),
}

#[derive(Clone, Debug, PartialEq)]
pub enum ClientMessage {
    Call(Request),
    Stream(StreamRequest),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Call(Response),
    Stream(StreamResponse),
    /// A call failed, or a stream was closed.
    Error(Error),
}

impl Reply {
    pub(super) fn of_result(result: &Result<Response, Error>) -> Box<Self> {
        Box::new(result.clone().map_or_else(Self::Error, Self::Call))
    }
}

impl World {
    /// Starts to record facts. Call [`Self::take_facts`] after each step.
    pub fn record_facts(&mut self) {
        self.facts = Some(Vec::new());
    }

    pub fn stop_recording_facts(&mut self) {
        self.facts = None;
    }

    /// Removes and returns the facts so far, in the order in which they happened.
    pub fn take_facts(&mut self) -> Vec<Fact> {
        self.facts.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Calls `fact` only while recording, so that ordinary running copies nothing.
    pub(super) fn note(&mut self, fact: impl FnOnce() -> Fact) {
        if let Some(facts) = &mut self.facts {
            facts.push(fact());
        }
    }

    pub(super) fn note_sent(&mut self, packet: &Packet) {
        self.note(|| Fact::Sent(Box::new(packet.clone())));
    }

    pub(super) fn note_packet(&mut self, id: u64, what: PacketFact) {
        self.note(|| Fact::Packet(id, what));
    }

    /// Notes a commit if `member` leads. A follower only learns of one.
    pub(super) fn note_commit(&mut self, member: usize, from: Index, to: Index) {
        let raft = self.nodes[member].server().map(etcd::Server::raft);
        let Some(raft) =
            raft.filter(|raft| self.facts.is_some() && raft.role() == raft::Role::Leader)
        else {
            return;
        };
        let voters = raft.configuration().voters().into_iter();
        let commit = Commit {
            leader: member,
            term: raft.term(),
            from,
            to,
            entry_term: raft.log().term(to).unwrap_or_default(),
            confirmed: voters
                .filter_map(|id| Some((self.member_index(id)?, raft.progress(id)?.matched)))
                .collect(),
        };
        self.note(|| Fact::Committed(Box::new(commit)));
    }

    /// `what` gets the call's request, unless a member has taken that.
    pub(super) fn note_call(
        &mut self,
        key: CallKey,
        what: impl FnOnce(Option<&Request>) -> Option<ClientFact>,
    ) {
        if let Some(facts) = &mut self.facts
            && let Some(call) = self.calls.get(&key)
            && let Some(what) = what(call.request.as_ref())
        {
            let (owner, number, member) = (call.owner, call.number, call.last_member);
            facts.push(Fact::Client {
                owner,
                number,
                member,
                what,
            });
        }
    }

    pub(super) fn note_stream(&mut self, key: StreamKey, what: impl FnOnce() -> ClientFact) {
        if let Some(facts) = &mut self.facts
            && let Some(stream) = self.streams.get(&key)
        {
            let (owner, number, member) = (stream.owner, stream.number, stream.last_member);
            facts.push(Fact::Client {
                owner,
                number,
                member,
                what: what(),
            });
        }
    }
}
