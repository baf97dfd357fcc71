//! Finds what can be explained about a console entry.

use etcd::api::Rpc;
use session::{
    Position, Session,
    model::{ConsoleEntry, ConsoleQuery, EntryContent, EntryRequest},
    play::narration::Event,
};
use units::Micros;

/// The number of console entries that [`latest_outcome`] looks at.
const RECENT_ENTRIES: usize = 50;

/// Something that can be explained. `at` is when the console reported it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Request {
        request: EntryRequest,
        at: Micros,
    },
    /// The candidate's latest round of votes.
    Election {
        candidate: String,
        at: Micros,
    },
    StepDown {
        leader: String,
        at: Micros,
    },
    /// A leader's decision not to commit an entry of an older term.
    OldEntry {
        leader: String,
        at: Micros,
    },
    /// Whether a majority is running and connected.
    Quorum {
        at: Position,
    },
}

impl Subject {
    pub const fn rpc(&self) -> Option<Rpc> {
        match self {
            Self::Request { request, .. } => request.rpc,
            _ => None,
        }
    }

    fn of_event(entry: &ConsoleEntry) -> Option<Self> {
        let (EntryContent::Event(event, _), at) = (&entry.content, entry.at.stamp.time) else {
            return None;
        };
        Some(match event.as_ref() {
            Event::Elected(member, ..)
            | Event::NotElected(member, ..)
            | Event::Unanswered(member, ..)
            | Event::PreVoteLost(member, ..)
            | Event::PreVoteUnanswered(member, ..)
            | Event::LogBehind(_, member)
            | Event::LogOlder(_, member, _)
            | Event::LeaderAlive(_, member, _)
            | Event::AlreadyVoted(_, member, ..)
            | Event::HasLeader(_, member, ..)
            | Event::OldTerm(_, member, _)
            | Event::PreVoteLogBehind(_, member)
            | Event::PreVoteLogOlder(_, member, _)
            | Event::PreVoteLeaderAlive(_, member, _)
            | Event::PreVoteTermTaken(_, member, _) => Self::Election {
                candidate: member.clone(),
                at,
            },
            Event::QuorumLost(member, ..) | Event::Deposed(member, ..) => Self::StepDown {
                leader: member.clone(),
                at,
            },
            Event::OldEntryWaits(member, _) => Self::OldEntry {
                leader: member.clone(),
                at,
            },
            Event::MajorityLost | Event::MajorityRegained => Self::Quorum { at: entry.at },
            _ => return None,
        })
    }
}

/// Returns whether [`subjects`] finds anything. It needs no replay.
pub fn is_explainable(entry: &ConsoleEntry) -> bool {
    !entry.is_later && (entry.has_requests || Subject::of_event(entry).is_some())
}

/// Returns what can be explained about a console entry, oldest first.
pub fn subjects(session: &Session, entry_id: u64) -> Vec<Subject> {
    let Some(entry) = session
        .console_entry_with_id(entry_id)
        .filter(|entry| !entry.is_later)
    else {
        return Vec::new();
    };
    let requests = session.requests_of_entry(entry_id);
    let at = entry.at.stamp.time;
    match requests.is_empty() {
        true => Vec::from_iter(Subject::of_event(&entry)),
        false => requests
            .into_iter()
            .map(|request| Subject::Request { request, at })
            .collect(),
    }
}

/// Returns the index of the subject that accounts for an entry's result. That is the last one, except that a
/// client with a stream, such as a lock, also renews its lease and reads its key in passing.
pub fn main_subject(subjects: &[Subject]) -> usize {
    let has_stream = subjects
        .iter()
        .any(|subject| matches!(subject.rpc(), Some(Rpc::LeaseKeepAlive | Rpc::Watch)));
    let is_decisive = |subject: &Subject| matches!(subject.rpc(), Some(Rpc::Txn | Rpc::Watch));
    let decisive = subjects
        .iter()
        .rposition(is_decisive)
        .filter(|_| has_stream);
    decisive.unwrap_or(subjects.len().saturating_sub(1))
}

/// Returns the latest failed command or cluster event, not counting lost elections and changes of the quorum.
pub fn latest_outcome(session: &Session) -> Option<Subject> {
    let entries = session
        .console(&ConsoleQuery::latest(RECENT_ENTRIES))
        .entries;
    let is_outcome = |entry: &&ConsoleEntry| match &entry.content {
        EntryContent::Output(output) => output
            .command
            .did
            .as_ref()
            .is_some_and(|did| did.exit.is_some_and(|code| code != 0)),
        EntryContent::Event(event, _) => {
            !event.may_repeat() && !matches!(**event, Event::MajorityLost | Event::MajorityRegained)
        }
        _ => false,
    };
    let entry = entries
        .iter()
        .filter(is_outcome)
        .rfind(|entry| is_explainable(entry))?;
    let all = subjects(session, entry.id);
    all.get(main_subject(&all)).cloned()
}

/// Returns the name of a gRPC method without its service, such as `Put`.
pub fn rpc_name(rpc: Rpc) -> &'static str {
    rpc.method()
        .name
        .rsplit(['/', '.'])
        .next()
        .unwrap_or_default()
}
