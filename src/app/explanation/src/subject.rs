//! Finds what can be explained about a console entry.

use etcd::api::Rpc;
use session::{
    Position, Session,
    model::{ConsoleEntry, ConsoleQuery, EntryContent, EntryRequest, Event, JobKind},
};
use sim::DecisionId;
use units::MemberIndex;

/// The number of console entries that [`latest_outcome`] looks at.
const RECENT_ENTRIES: usize = 50;

/// Something that can be explained.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Request(EntryRequest),
    /// The round of votes that a decision of this candidate started.
    Election {
        candidate: MemberIndex,
        round: DecisionId,
    },
    StepDown(DecisionId),
    /// A leader's decision not to commit an entry of an older term.
    OldEntry(DecisionId),
    /// Whether a majority is running and connected.
    Quorum(Position),
}

impl Subject {
    pub const fn rpc(&self) -> Option<Rpc> {
        match self {
            Self::Request(request) => request.rpc,
            _ => None,
        }
    }

    fn of_event(session: &Session, entry: &ConsoleEntry) -> Option<Self> {
        let decision = session.decision_of_entry(entry.id);
        Some(match *entry.content.event()? {
            Event::Elected(candidate, ..) => Self::Election {
                candidate,
                round: decision?,
            },
            Event::Refused(_, candidacy, _) | Event::TooFewVotes(candidacy, ..) => Self::Election {
                candidate: candidacy.member,
                round: decision?,
            },
            Event::QuorumLost(..) | Event::Deposed(..) => Self::StepDown(decision?),
            Event::OldEntryWaits(..) => Self::OldEntry(decision?),
            Event::MajorityLost | Event::MajorityRegained => Self::Quorum(entry.at),
            _ => return None,
        })
    }
}

/// Returns whether [`subjects`] finds anything. It needs no replay.
pub const fn is_explainable(entry: &ConsoleEntry) -> bool {
    !entry.is_later && (entry.has_requests || matches!(entry.content, EntryContent::Event(..)))
}

/// Returns the watch event that gave a client its lock, if that is in an earlier entry than the read which follows it.
fn end_of_wait(
    session: &Session,
    entry: &ConsoleEntry,
    own: &[EntryRequest],
) -> Option<EntryRequest> {
    let EntryContent::Output(output) = &entry.content else {
        return None;
    };
    let has = |rpc| own.iter().any(|request| request.rpc == Some(rpc));
    if !matches!(
        output.client,
        Some(JobKind::Lock { .. } | JobKind::Election { .. })
    ) || !has(Rpc::Range)
        || has(Rpc::Watch)
        || has(Rpc::Txn)
    {
        return None;
    }
    let mut query = ConsoleQuery::latest(usize::MAX);
    query.run = Some(output.run);
    let earlier = session
        .console(&query)
        .entries
        .into_iter()
        .filter(|other| other.id < entry.id);
    earlier
        .flat_map(|other| session.requests_of_entry(other.id))
        .rfind(|request| request.rpc == Some(Rpc::Watch))
}

/// Returns what can be explained about a console entry, oldest first.
pub fn subjects(session: &Session, entry_id: u64) -> Vec<Subject> {
    let Some(entry) = session
        .console_entry_with_id(entry_id)
        .filter(|entry| !entry.is_later)
    else {
        return Vec::new();
    };
    let own = session.requests_of_entry(entry_id);
    let requests = end_of_wait(session, &entry, &own)
        .into_iter()
        .chain(own)
        .map(Subject::Request);
    requests.chain(Subject::of_event(session, &entry)).collect()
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
            !event.claim.may_repeat()
                && !matches!(event.claim, Event::MajorityLost | Event::MajorityRegained)
        }
        _ => false,
    };
    let entry = entries
        .iter()
        .filter(is_outcome)
        .rfind(|entry| is_explainable(entry))?;
    let all = subjects(session, entry.id);
    all.get(main_subject(&all)).copied()
}

/// Returns the name of a gRPC method without its service, such as `Put`.
pub fn rpc_name(rpc: Rpc) -> &'static str {
    rpc.method()
        .name
        .rsplit(['/', '.'])
        .next()
        .unwrap_or_default()
}
