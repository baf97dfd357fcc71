//! The way of one request through the cluster, over virtual time. Plain values; see [`super`].

use bytes::Bytes;

use units::{Index, Micros};

/// Whose way it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKey {
    /// A command's: the number of its run, and its own number there.
    Call(u64, u32),
    /// The same of a watch, and the revision of the event to be shown.
    Event(u64, u32, u64),
    /// One that only the log tells of: its entry.
    Entry(Index),
}

/// Who does something: a member's place; none is the client.
pub type Actor = Option<usize>;

/// A request's way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waterfall {
    pub about: About,
    /// When its client sent it, or a member took it in.
    pub begins: Micros,
    /// When it was over, or up to when the way is known.
    pub ends: Micros,
    pub outcome: WayEnd,
    /// The members' names, in their order.
    pub members: Vec<String>,
    /// Where its client may ask, in the order in which it tries.
    pub endpoints: Vec<Endpoint>,
    /// Messages and work, in the order of their beginnings.
    pub parts: Vec<Part>,
    /// Its entry, and where and when a quorum had it.
    pub entry: Option<Index>,
    pub commit: Option<(usize, Micros)>,
    /// The parts that it waited for, one after another, by their places.
    pub critical: Vec<usize>,
    /// What its watcher waits for now.
    pub awaited: Option<Awaited>,
}

/// What a way is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum About {
    /// A request and its answer.
    #[default]
    Request,
    /// The newest renewal on a stream.
    Renewal,
    /// The making of a watcher.
    Watcher,
    /// An event on a watch, of this revision: the newest, unless another is followed.
    Event(u64),
    /// The entry that revokes a lease which ran out.
    Expiry,
    /// An entry whose client isn't known.
    Entry,
}

/// How it ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WayEnd {
    #[default]
    UnderWay,
    Answered,
    /// Its client has the event.
    Heard,
    /// Its client's time was up.
    TimedOut,
    /// Its client left.
    Left,
    /// The member that took it in has applied it.
    Applied,
}

/// An endpoint that a client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    pub address: String,
    /// Place of the member there.
    pub member: Option<usize>,
    /// Whether the client asked there.
    pub asked: bool,
    /// Whether nobody answered there when the way began.
    pub silent: bool,
}

/// What a watcher waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Awaited {
    /// Place of the member that serves it.
    pub member: usize,
    pub key: Bytes,
    pub keys: WatchedKeys,
    /// The first revision that it hasn't been sent.
    pub next: u64,
}

/// Which keys a watcher watches, from its first one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WatchedKeys {
    /// That one alone.
    One,
    /// All that begin with it.
    Prefix,
    /// All from there on.
    On,
    /// Those before this one.
    Before(Bytes),
}

/// A message, or work of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub what: PartKind,
    pub from: Actor,
    pub to: Actor,
    pub begins: Micros,
    /// When it arrives, is done, or was lost.
    pub ends: Micros,
    pub lost: bool,
}

/// The kinds of part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    /// The client's request.
    Call,
    /// A member takes in a write that another client waits for.
    Take,
    /// The leader finds that a lease has run out, and proposes its revocation.
    Expire,
    /// A follower passes it on to the leader (`MsgProp`).
    Forward,
    /// The leader sends its entry (`MsgApp`).
    Append,
    /// A member writes its entry to the log on disk.
    Sync,
    /// A member has it on disk (`MsgAppResp`).
    Acknowledge,
    /// The leader says that it is committed.
    Commit,
    /// A member carries it out.
    Apply,
    /// A follower asks the leader up to where it must read (`MsgReadIndex`).
    AskIndex,
    /// The leader makes sure that it still leads (`MsgHeartbeat`).
    Beat,
    /// A member confirms it (`MsgHeartbeatResp`).
    Confirm,
    /// The leader says up to where (`MsgReadIndexResp`).
    TellIndex,
    /// A follower asks the leader over HTTP, at this path.
    AskLeader(&'static str),
    /// The leader's answer to that.
    TellLeader,
    /// The leader gives a lease its whole time again, in memory alone.
    Renew,
    /// The answer.
    Answer,
    /// The answer that a watcher was made.
    Created,
    /// Events on their way to their watcher.
    Events,
    /// A member says that it cannot serve now.
    Refusal,
    /// The client notices that its connection is broken.
    Break,
    /// The client waits before it tries again.
    Pause,
    /// The same because none of its endpoints answers.
    Unreached,
    /// A member reads what a watcher missed from its history.
    History,
    /// A member knows no leader, and waits for one.
    Leaderless,
    /// The leader waits for the other members.
    Others,
    /// Whoever has it waits for something else.
    Wait,
}

impl Waterfall {
    /// How long a part took.
    pub fn took(&self, place: usize) -> Micros {
        let part = self.parts.get(place);
        part.map_or(Micros::ZERO, |part| part.ends.since(part.begins))
    }

    /// The part that it waited for longest.
    pub fn longest(&self) -> Option<usize> {
        let places = self.critical.iter().copied();
        places.max_by_key(|place| self.took(*place))
    }
}
