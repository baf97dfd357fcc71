//! View models for the status bar and the cluster diagram. See [`super`].

use raft::Role;
use sim::{Delay, Exit, MembershipState, Power};
use units::{Index, Micros, NodeId, Term};

/// The state of the cluster as shown in the status bar and the cluster diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cluster {
    /// The virtual time that this view shows.
    pub now: Micros,
    /// The index in `members` of the running leader with the highest term, or `None` if there is no
    /// leader.
    pub leader: Option<usize>,
    /// The highest term of any running member, or of any member if none is running.
    pub term: Term,
    /// The highest store revision of any running member, or of any member if none is running.
    pub revision: u64,
    /// The number of voting members that are running and not frozen.
    pub voters_up: usize,
    pub voters: usize,
    /// The members, in configuration order.
    pub members: Vec<Member>,
    /// The network links, one for each ordered pair of members.
    pub links: Vec<Link>,
    /// The messages in flight between members, plus those lost in the last 600 ms of virtual time.
    pub messages: Vec<Message>,
    /// The clients of the cluster (simulated shells, and real programs connected from outside),
    /// each with the member that it is connected to.
    pub clients: Vec<Client>,
    /// The names of the disabled Raft rules, as listed in [`raft::Rules::ALL`]. If any rule is
    /// disabled, the cluster does not behave like real etcd.
    pub rules_off: Vec<&'static str>,
}

impl Cluster {
    /// Returns the name of the member at an index, or an empty string if there is no such member.
    pub fn member_name(&self, index: usize) -> &str {
        let member = self.members.get(index);
        member.map_or("", |member| member.name.as_str())
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Member {
    /// The member's name, such as `infra1`.
    pub name: String,
    pub id: NodeId,
    /// The member's client address, without the URL scheme.
    pub client: String,
    /// The member's peer address, without the URL scheme.
    pub peer: String,
    /// Whether the member's process is up, down or frozen.
    pub power: Power,
    /// The member's Raft role. A member that is down is reported as a follower.
    pub role: Role,
    /// Whether the member is a non-voting learner.
    pub learner: bool,
    /// Whether the member is active, has been added but not started yet, or has been removed.
    pub standing: MembershipState,
    pub term: Term,
    /// The member index of the leader according to this member, or `None` if it knows no leader.
    pub leader: Option<usize>,
    /// The index of the last entry in the member's log.
    pub last_index: Index,
    pub commit: Index,
    pub applied: Index,
    /// The current revision of the member's store.
    pub revision: u64,
    /// The number of the leader's log entries that this member lacks.
    pub behind: u64,
    /// Raft's `electionElapsed` counter: the ticks since the member last heard from a leader. It
    /// also advances on the leader.
    pub election_elapsed: u32,
    /// The randomized election timeout in ticks. It is 0 if the member is down or elections only
    /// start manually.
    pub election_timeout: u32,
    /// The time of the next heartbeat if this member is a running leader, and `None` otherwise.
    pub heartbeat_at: Option<Micros>,
    /// The indexes of the members that have voted for this member in its current campaign.
    pub votes: Vec<usize>,
    /// The index of the member that this member voted for in its current term. `None` once no
    /// member is a candidate in that term.
    pub vote: Option<usize>,
    /// The duration of one Raft tick on this member.
    pub tick: Micros,
    /// The time of the member's next Raft tick.
    pub tick_at: Micros,
    /// Whether the member is currently syncing its WAL to disk.
    pub syncing: bool,
    /// The lengths of the member's storage queues, or `None` if it is down or does not use
    /// asynchronous storage.
    pub queues: Option<Queues>,
    /// The offset of the member's wall clock from true time, in microseconds. Positive means ahead.
    pub clock_offset: i64,
    /// The drift of the member's clocks in parts per million. Positive means that they run fast.
    pub drift_ppm: i32,
    /// The faults of the member's disk.
    pub disk: DiskState,
    /// The reason why the member's process exited, or `None` if it has not exited.
    pub exit: Option<Exit>,
}

/// The lengths of a member's append and apply queues when it uses asynchronous storage writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Queues {
    /// The number of log writes in progress (`MsgStorageAppend`).
    pub append: usize,
    /// The number of entries waiting to be applied (`MsgStorageApply`).
    pub apply: usize,
}

/// The faults that currently affect a member's disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DiskState {
    /// The extra latency of each sync.
    pub slow: Delay,
    /// Whether the disk is full, so that all writes fail.
    pub full: bool,
    /// Whether the last WAL record is only half written.
    pub torn: bool,
    /// Whether a record in the middle of the WAL is corrupt.
    pub damaged: bool,
    /// Whether all data on the disk has been erased.
    pub wiped: bool,
}

/// One direction of the network link between two members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The sender's member index.
    pub from: usize,
    /// The receiver's member index.
    pub to: usize,
    /// The time at which the link was cut, or `None` if it is not cut.
    pub cut_since: Option<Micros>,
    /// The number of messages lost since the link was cut.
    pub lost: u64,
    /// The link's message loss rate, in parts per million.
    pub loss_ppm: u32,
    /// The link's extra latency.
    pub delay: Delay,
    /// The rate at which the link duplicates messages, in parts per million.
    pub duplicate_ppm: u32,
    /// The rate at which the link reorders messages, in parts per million.
    pub reorder_ppm: u32,
}

/// The type of a message between members, which determines how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// `MsgApp`: the leader replicates log entries to a follower.
    Append,
    /// `MsgAppResp`: a follower accepts or rejects replicated entries.
    AppendResponse,
    /// `MsgHeartbeat`: the leader's periodic heartbeat.
    Heartbeat,
    /// `MsgHeartbeatResp`: a follower's response to a heartbeat.
    HeartbeatResponse,
    /// `MsgVote`: a candidate requests a vote.
    Vote,
    /// `MsgVoteResp`: a member grants or rejects a vote.
    VoteResponse,
    /// `MsgPreVote`: a pre-candidate asks whether it would get a vote.
    PreVote,
    /// `MsgPreVoteResp`: a member grants or rejects a pre-vote.
    PreVoteResponse,
    /// `MsgSnap`: the leader sends a snapshot to a follower.
    Snapshot,
    /// `MsgProp`: a follower forwards a proposal to the leader.
    Proposal,
    /// `MsgReadIndex`: a follower forwards a read index request to the leader.
    ReadIndex,
    /// `MsgReadIndexResp`: the leader returns the read index.
    ReadIndexResponse,
    /// `MsgTransferLeader`: a request to transfer leadership.
    TransferLeader,
    /// `MsgTimeoutNow`: the leader tells the transfer target to start an election immediately.
    TimeoutNow,
    /// A request forwarded to the leader over HTTP (a lease renewal, a TTL query or a learner
    /// promotion), or the response to it.
    Lease,
}

/// One of the messages in a batch that is sent between two members.
#[derive(Clone, Debug, PartialEq)]
pub struct MessagePart {
    /// The message type's name in etcd, such as `MsgApp`.
    pub name: &'static str,
    /// The message's fields as (name, value) pairs, using etcd's field names.
    pub fields: Vec<(&'static str, String)>,
}

/// A batch of messages sent together from one member to another. A batch usually holds a single
/// message. A larger batch is labeled with the type of its most significant message.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The message's ID, which is unique in the simulation. `sim` commands refer to ID 12 as `m12`.
    pub id: u64,
    /// The type of the most significant message in the batch.
    pub kind: MessageKind,
    /// The message type's name in etcd, such as `MsgApp`.
    pub name: &'static str,
    /// The sender's member index.
    pub from: usize,
    /// The receiver's member index.
    pub to: usize,
    /// The time at which the message was sent.
    pub sent: Micros,
    pub arrives: Micros,
    /// The time at which the message was lost, if it was. A lost message is drawn where it was at
    /// that time.
    pub lost: Option<Micros>,
    /// The time at which the user put the message on hold, if it is held. A held message does not
    /// move.
    pub held: Option<Micros>,
    /// The start of the message's current movement: the time, and the share of the distance already
    /// covered by then, in parts per million.
    pub leg: (Micros, u32),
    /// The first and last index of the log entries in the message, or `None` if it has no entries.
    pub entries: Option<(Index, Index)>,
    /// The first index of each term among the message's entries.
    pub terms: Vec<(Index, Term)>,
    pub term: Term,
    /// Whether the batch has a response that refuses a vote or a pre-vote.
    pub refuses_vote: bool,
    /// The individual messages in the batch, starting with the most significant one, which gives
    /// the batch its label. Never empty.
    pub parts: Vec<MessagePart>,
}

impl Member {
    /// Returns whether the member has been removed from the cluster and its process has exited.
    pub fn is_removed_and_down(&self) -> bool {
        self.standing == MembershipState::Removed && self.power == Power::Down
    }
}

impl Message {
    /// Returns whether the message contains the log entry with this index and term.
    pub fn carries_entry(&self, (index, term): (Index, Term)) -> bool {
        let inside = self
            .entries
            .is_some_and(|(first, last)| first <= index && index <= last);
        let own = self.terms.iter().rfind(|(first, _)| *first <= index);
        inside && own.is_some_and(|pair| pair.1 == term)
    }
}

/// A client in the cluster diagram: either a simulated shell or a real program connected from
/// outside the simulation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Client {
    /// The shell's name, such as `shell 1`, or `None` for a real program connected from outside the
    /// simulation.
    pub shell: Option<String>,
    /// The client's label: its long-running command (such as `watch hello`), or else its name.
    pub title: String,
    /// The index of the member that the client sends its requests to.
    pub member: Option<usize>,
    /// Whether the client has a request in progress or an open stream.
    pub busy: bool,
}
