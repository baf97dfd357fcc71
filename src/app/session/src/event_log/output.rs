//! The part of a command's output that one log entry holds. Repeats are collapsed as they arrive, so
//! that reading the ends of a long output is cheap.

use std::sync::Arc;

use super::Delivery;
use crate::{
    Position,
    model::{Comparison, JobKind},
    scene::CommandRecord,
    terminal::transcript::{Joint, Written},
    view::{CommandSummary, Line},
};
use units::{LeaseId, List};

/// The number of equal lines in one write from which they collapse. A read can print three equal lines
/// that mean different things: a value, the next key and its value.
const REPEATS_MIN: usize = 4;

/// The estimated memory of a line without its text.
const LINE_BYTES: usize = 128;

/// The command that printed some output.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    pub(crate) command: Arc<CommandRecord>,
    /// What kind of long-running client the command is, and its leases. The kind has no lease label yet.
    pub(crate) client: Option<Arc<(JobKind, Vec<LeaseId>)>>,
}

/// What made a command print.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Role {
    Renewal,
    WatchEvent,
    #[default]
    Other,
}

#[derive(Clone, Debug)]
pub(crate) struct PrintedLine {
    pub(crate) line: Arc<Line>,
    pub(crate) joint: Joint,
    /// How often the line was printed in a row.
    pub(crate) times: u32,
    /// Whether the line belongs with the one before it, as a value does with its key.
    pub(crate) is_attached: bool,
}

/// Appends `next` to `lines`, as part of the last line if it continues that.
pub(crate) fn push_line(lines: &mut Vec<PrintedLine>, next: PrintedLine) {
    match (
        lines.last_mut().filter(|last| last.line.id == next.line.id),
        next.joint,
    ) {
        (Some(last), Joint::Append) => Arc::make_mut(&mut last.line).text.push_str(&next.line.text),
        (Some(last), Joint::Replace) => (last.line, last.joint) = (next.line, Joint::Replace),
        _ => lines.push(next),
    }
}

/// What one command did at one position, while it is being collected.
#[derive(Debug)]
pub(crate) struct PendingOutput {
    pub(crate) source: Source,
    /// The command line, if the command starts here.
    pub(crate) typed: Option<Arc<Line>>,
    pub(crate) delivery: Delivery,
    pub(crate) end: Option<CommandSummary>,
    lines: Vec<PrintedLine>,
    is_open: bool,
}

impl PendingOutput {
    pub(crate) fn new(source: Source, delivery: Delivery) -> Self {
        Self {
            source,
            typed: None,
            delivery,
            end: None,
            lines: Vec::new(),
            is_open: false,
        }
    }

    pub(crate) fn add(&mut self, written: Written) {
        for (index, line) in written.lines.into_iter().enumerate() {
            let joint = if index == 0 {
                written.joint
            } else {
                Joint::NewLine
            };
            push_line(
                &mut self.lines,
                PrintedLine {
                    line,
                    joint,
                    times: 1,
                    is_attached: false,
                },
            );
        }
        self.is_open = written.is_open;
    }

    pub(super) fn role(&self) -> Role {
        match self.end {
            Some(_) => Role::Other,
            None => self.delivery.role,
        }
    }

    /// A command that ends well and silently, as `sleep` does, needs no second entry.
    pub(super) fn is_worth_an_entry(&self) -> bool {
        let is_notable = |end: CommandSummary| end.exit != Some(0) || end.revision.is_some();
        self.typed.is_some() || !self.lines.is_empty() || self.end.is_some_and(is_notable)
    }

    fn take_lines(&mut self) -> Vec<PrintedLine> {
        let mut lines = std::mem::take(&mut self.lines);
        self.delivery.attach_values(&mut lines);
        let mut collapsed = Vec::with_capacity(lines.len());
        for equal in lines.chunk_by(is_same_line) {
            match equal.len() {
                times @ REPEATS_MIN.. => collapsed.push(PrintedLine {
                    times: u32::try_from(times).unwrap_or(u32::MAX),
                    ..equal[0].clone()
                }),
                _ => collapsed.extend_from_slice(equal),
            }
        }
        collapsed
    }
}

fn is_same_line(first: &PrintedLine, second: &PrintedLine) -> bool {
    (first.joint, second.joint) == (Joint::NewLine, Joint::NewLine)
        && (first.line.kind, &first.line.text, first.times)
            == (second.line.kind, &second.line.text, second.times)
}

/// The lines that a command printed at one position.
#[derive(Clone, Debug)]
pub(crate) struct Chunk {
    pub(crate) at: Position,
    /// Equal chunks in a row share this.
    pub(crate) lines: Arc<[PrintedLine]>,
    /// The index of the first of the equal chunks in a row that end with this one.
    pub(crate) first_equal: usize,
    /// The number of lines that the entry has up to and including this chunk.
    pub(crate) lines_so_far: u64,
    bytes_so_far: usize,
    is_open: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Output {
    pub(crate) source: Source,
    /// What kind of client the command was when it last printed as one. `source` has only its first moment.
    pub(crate) last_client: Option<Arc<(JobKind, Vec<LeaseId>)>>,
    /// The command line, or `None` if an earlier entry has it.
    pub(crate) typed: Option<Arc<Line>>,
    pub(crate) chunks: List<Chunk>,
    pub(crate) end: Option<(Position, CommandSummary)>,
    /// The comparisons that made a transaction take its else branch.
    pub(crate) failed_comparisons: Option<(Position, Arc<[Comparison]>)>,
    /// The role of all chunks. An entry with a command line has [`Role::Other`].
    pub(super) role: Role,
}

impl Output {
    pub(super) fn new(at: Position, mut pending: PendingOutput) -> Self {
        let mut output = Self {
            source: pending.source.clone(),
            last_client: None,
            role: pending
                .typed
                .as_ref()
                .map_or(pending.role(), |_| Role::Other),
            typed: pending.typed.take(),
            chunks: List::new(),
            end: None,
            failed_comparisons: None,
        };
        output.extend(at, pending);
        output
    }

    pub(super) fn bytes(&self) -> usize {
        let typed = self
            .typed
            .as_ref()
            .map_or(0, |line| LINE_BYTES + line.text.len());
        typed + self.chunks.last().map_or(0, |chunk| chunk.bytes_so_far)
    }

    /// Whether `pending`, which is from the same command, can join this entry. What an `&` job prints
    /// after its command line has ended cannot.
    pub(super) fn accepts(&self, pending: &PendingOutput) -> bool {
        self.end.is_none() && (self.typed.is_some() || self.role == pending.role())
    }

    pub(super) fn extend(&mut self, at: Position, mut pending: PendingOutput) {
        self.last_client = pending.source.client.take().or(self.last_client.take());
        self.end = pending.end.map(|summary| (at, summary));
        if self.failed_comparisons.is_none() && !pending.delivery.failed_comparisons.is_empty() {
            self.failed_comparisons =
                Some((at, pending.delivery.failed_comparisons.as_slice().into()));
        }
        let lines = pending.take_lines();
        if lines.is_empty() {
            return;
        }
        let last = self.chunks.last();
        let count = |printed: &PrintedLine| {
            u64::from(printed.times) * u64::from(printed.joint == Joint::NewLine)
        };
        let lines_so_far =
            last.map_or(0, |last| last.lines_so_far) + lines.iter().map(count).sum::<u64>();
        let mut bytes_so_far =
            self.chunks.last().map_or(0, |last| last.bytes_so_far) + size_of::<Chunk>();
        let equal = last.filter(|last| {
            !last.is_open
                && !pending.is_open
                && last.lines.len() == lines.len()
                && last
                    .lines
                    .iter()
                    .zip(&lines)
                    .all(|(old, new)| is_same_line(old, new))
        });
        let (lines, first_equal) = match equal {
            Some(last) => (Arc::clone(&last.lines), last.first_equal),
            None => {
                bytes_so_far += lines
                    .iter()
                    .map(|printed| LINE_BYTES + printed.line.text.len())
                    .sum::<usize>();
                (lines.into(), self.chunks.len())
            }
        };
        let is_open = pending.is_open;
        self.chunks.push_back(Chunk {
            at,
            lines,
            first_equal,
            lines_so_far,
            bytes_so_far,
            is_open,
        });
    }

    /// Whether the entry has only the confirmations that `lease keep-alive` prints.
    pub(crate) fn has_only_renewals(&self) -> bool {
        self.role == Role::Renewal
            && matches!(
                self.source.client.as_deref(),
                Some((JobKind::Renewing { .. }, _))
            )
    }

    /// Returns the number of chunks that were printed at or before `here`.
    pub(crate) fn count_up_to(&self, here: Position) -> usize {
        self.chunks.partition_point(|chunk| chunk.at <= here)
    }

    pub(super) fn truncate(&mut self, here: Position) {
        self.chunks.truncate(self.count_up_to(here));
        self.end.take_if(|(at, _)| *at > here);
        self.failed_comparisons.take_if(|(at, _)| *at > here);
    }
}
