//! The console: one transcript of commands, output and events, in the order in which they happened.

use std::sync::Arc;

use bytes::Bytes;
use etcd::api::Rpc;

use super::{Event, JobKind, ParsedCommand};
use units::{Micros, Named};

use crate::{
    Position,
    view::{ClientNote, CommandOutcome, FaultEvent, Line, RequestKey},
};

/// The part of the transcript to return.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleQuery {
    /// The number of entries up to the playhead. In the past, as many later ones are added.
    pub count: usize,
    /// Entries with smaller IDs are left out.
    pub first_id: u64,
    /// Entries with this ID or a larger one are left out.
    pub end_id: u64,
    /// The run ID of the only command to show, if any.
    pub run: Option<u64>,
    /// The name of the only shell to show, if any.
    pub shell: Option<String>,
    /// The IDs of the entries whose output is shown exactly as it was printed.
    pub expanded: Vec<u64>,
    /// Whether every entry is expanded.
    pub is_exact: bool,
    /// Whether only very long output is folded, because a lesson's text may refer to any line.
    pub folds_less: bool,
}

impl ConsoleQuery {
    pub const fn latest(count: usize) -> Self {
        Self {
            count,
            first_id: 0,
            end_id: u64::MAX,
            run: None,
            shell: None,
            expanded: Vec::new(),
            is_exact: false,
            folds_less: false,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Console {
    /// Oldest first.
    pub entries: Vec<ConsoleEntry>,
    /// What happened to the clients between these entries, up to the playhead, oldest first.
    pub client_notes: Vec<ClientNote>,
    /// Whether a larger query would return earlier entries.
    pub has_earlier: bool,
    /// Whether the entries before these were dropped to bound the memory.
    pub has_dropped: bool,
    /// The ID of the first entry after the playhead.
    pub next_id: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ConsoleEntry {
    /// IDs increase along a branch.
    pub id: u64,
    /// The position just after the entry began.
    pub at: Position,
    /// Whether the entry began after the playhead.
    pub is_later: bool,
    /// The revision that the command or the event created. For a loop, it is the last one.
    pub revision: Option<u64>,
    /// Whether a request belongs to the entry by the playhead.
    pub has_requests: bool,
    pub content: EntryContent,
}

#[derive(Clone, Debug, PartialEq)]
pub enum EntryContent {
    Output(Box<CommandOutput>),
    Fault(Arc<FaultEvent>),
    /// An event, and how often it happened.
    Event(Arc<Named<Event>>, usize),
}

impl EntryContent {
    /// Whether this is a refused or failed pre-vote, which changes nothing in the cluster.
    pub fn is_failed_pre_vote(&self) -> bool {
        matches!(
            self.event(),
            Some(Event::Refused(_, candidacy, _) | Event::TooFewVotes(candidacy, ..)) if candidacy.is_pre_vote
        )
    }

    pub fn event(&self) -> Option<&Event> {
        match self {
            Self::Event(event, _) => Some(&event.claim),
            Self::Output(_) | Self::Fault(_) => None,
        }
    }
}

/// A command with its first output, or output that it printed after another entry.
#[derive(Clone, Debug, PartialEq)]
pub struct CommandOutput {
    pub run: u64,
    pub shell: String,
    /// The command line. Its `did` is set if the command ends in this entry, or still runs and this is
    /// its newest entry in the query.
    pub command: Line,
    /// What the parser understood of the command line, without its here-documents.
    pub parsed: Arc<ParsedCommand>,
    pub is_go: bool,
    /// Whether the command was typed in this entry.
    pub is_start: bool,
    /// Whether undoing the command also undoes earlier ones, because they were pasted together.
    pub is_pasted: bool,
    /// The kind of client that the command was when the entry began, if it keeps running.
    pub client: Option<JobKind>,
    pub rows: Vec<OutputRow>,
    /// The number of renewals, if `rows` only repeat what a keep-alive has printed before. It is 0 if
    /// the query asks for this entry's exact output, or for this command alone.
    pub renewals: usize,
    /// The time of the latest output up to the playhead.
    pub last_printed_at: Option<Micros>,
    /// The output after the playhead.
    pub later_rows: Vec<OutputRow>,
    /// The comparisons that made a transaction take its else branch.
    pub failed_comparisons: Vec<Comparison>,
}

impl CommandOutput {
    /// Returns how the command ended, if it ends in this entry.
    pub fn outcome(&self) -> Option<CommandOutcome> {
        self.command.did.as_ref()?.outcome
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum OutputRow {
    Line(Arc<Line>),
    /// The `rows` before this one were printed `times` times in all.
    Repeat {
        rows: usize,
        times: u64,
    },
    /// This many lines are left out.
    Gap(u64),
}

/// One comparison of a transaction, with what the store held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The target as etcdctl names it, such as `mod`.
    pub target: &'static str,
    pub key: Bytes,
    pub operator: &'static str,
    pub expected: Bytes,
    /// `None` for the value of a missing key. Its other fields count as 0.
    pub found: Option<Bytes>,
    pub holds: bool,
}

/// A request that belongs to a console entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryRequest {
    pub key: RequestKey,
    /// When it was sent. For a watch event, when a member received the write. For the end of a stream, when
    /// the client heard of it.
    pub since: Micros,
    /// When it joined its entry. For a watch event or a log entry, that is when it had its outcome.
    pub reported: Micros,
    pub ends_stream: bool,
    /// `None` for a request that etcd made itself, or that is no longer stored.
    pub rpc: Option<Rpc>,
}

impl EntryRequest {
    pub(crate) const fn new(key: RequestKey, since: Micros) -> Self {
        Self {
            key,
            since,
            reported: since,
            ends_stream: false,
            rpc: None,
        }
    }
}
