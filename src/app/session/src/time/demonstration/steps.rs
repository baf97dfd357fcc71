//! Divides a recorded branch into the steps of a demonstration. It reads only the journal, the captions and the
//! event log, so it replays nothing.

use super::super::{Position, captions::SETTLING_TIME};
use crate::{
    ExternalAction, Input, JournalEntry, Session,
    event_log::{Body, Event, LogEntry},
    play,
};
use units::{Arrange as _, Micros};

/// The time after which a step stops waiting for the cluster. What a fault causes within it belongs to the fault.
pub(super) const MAX_SETTLING_TIME: Micros = Micros::from_secs(10);
/// A fault shows its effects only with the next heartbeat or reconnection attempt.
const FAULT_REACTION_TIME: Micros = Micros::from_secs(1);

/// The first commands of an input that has several.
#[derive(Clone, Copy, Debug)]
pub(super) struct PartOfPaste {
    pub input: usize,
    pub commands: usize,
}

/// What begins a step.
#[derive(Clone, Copy, Debug)]
pub(super) enum Cause {
    Start,
    /// The caption with this index.
    Caption(usize),
    /// The input with this index.
    Input(usize),
    /// The command that follows this part.
    PastedCommand(PartOfPaste),
    /// An event, or output that came by itself.
    Entry,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    pub cause: Cause,
    pub start: Position,
    /// The step lasts at least until this position and this time. Then it waits for the cluster to settle.
    pub last: Position,
    pub not_before: Micros,
    /// The step ends before the next input or caption, and by the time of the next event.
    pub limit: Position,
    pub deadline: Micros,
    /// What the next command at `limit` is, if one begins at that very time.
    pub interrupted_by: Option<Cause>,
    /// Set if the step ends inside a paste.
    pub part: Option<PartOfPaste>,
    /// The index of the latest caption.
    pub caption: Option<usize>,
    /// The index of the log entry that names the step.
    pub entry: Option<usize>,
    /// When the step's first fault or cluster event happened.
    pub disturbed_at: Option<Micros>,
}

/// The start of a step that the user caused, with the index of the first log entry after it.
struct Boundary {
    at: Position,
    first_entry: usize,
    cause: Cause,
}

/// Several faults at one moment are one click. So are the inputs that stop a client, and a command after them.
fn begins_step(entry: &JournalEntry, [previous, next]: [Option<&JournalEntry>; 2]) -> bool {
    let is_simultaneous = |other: &&JournalEntry| other.stamp == entry.stamp;
    match &entry.input {
        Input::Submit { .. } => entry.activity.recipient.is_none(),
        Input::Fault(_) => previous
            .filter(is_simultaneous)
            .is_none_or(|previous| !matches!(previous.input, Input::Fault(_))),
        Input::External { action, .. } => matches!(action, ExternalAction::Call(_)),
        stop if stop.is_stop() => {
            entry.activity.recipient.is_some()
                && !next
                    .filter(is_simultaneous)
                    .is_some_and(|next| next.input.target_shell() == stop.target_shell())
        }
        other => other.is_command(),
    }
}

fn is_comment(entry: &LogEntry) -> bool {
    let Body::Output(output) = &entry.body else {
        return false;
    };
    let text = output.source.command.text.trim_start();
    text.is_empty() || text.starts_with('#')
}

/// Returns the start of each pasted command but the first, as long as no later input has arrived.
fn pasted_commands(session: &Session) -> impl Iterator<Item = Boundary> {
    let (branch, mut earlier) = (&session.branches[0], None::<PartOfPaste>);
    let entries = session.event_log().entries.iter().enumerate();
    entries.filter_map(move |(first_entry, entry)| {
        let Body::Output(output) = &entry.body else {
            return None;
        };
        let (command, input) = (&output.source.command, entry.origin.input?);
        let journal = branch.input_at(input)?;
        let is_complete = command.submission.has_other_commands && output.typed.is_some();
        if !is_complete || command.is_go || input + 1 != entry.at.inputs || is_comment(entry) {
            return None;
        }
        let commands = usize::try_from(command.run.checked_sub(journal.runs)?).ok()?;
        let part = earlier.replace(PartOfPaste { input, commands });
        Some(Boundary {
            at: entry.at,
            first_entry,
            cause: Cause::PastedCommand(part.filter(|part| part.input == input)?),
        })
    })
}

fn find_boundaries(session: &Session) -> Vec<Boundary> {
    let branch = &session.branches[0];
    let boundary = |at, cause| Boundary {
        at,
        first_entry: session.event_log().count_up_to(at),
        cause,
    };
    let captions = session.captions().iter().enumerate();
    let captions = captions.map(|(index, caption)| boundary(caption.at, Cause::Caption(index)));
    let inputs = (branch.discarded_inputs..session.position().inputs).filter_map(|index| {
        let neighbors = [index.wrapping_sub(1), index + 1].map(|index| branch.input_at(index));
        let (own, captions) = (session.position_before_input(index)?, session.captions());
        // A caption may lie between the command and the inputs that prepared its shell.
        let caption = captions[..captions.partition_point(|caption| caption.at <= own)].last();
        let at = play::before_preparations(session, own)
            .max(caption.map(|caption| caption.at).unwrap_or_default());
        begins_step(branch.input_at(index)?, neighbors).then(|| boundary(at, Cause::Input(index)))
    });
    let mut all = Vec::from_iter(captions.chain(inputs).chain(pasted_commands(session)));
    all.arrange_by_key(|boundary| {
        let order = match boundary.cause {
            Cause::Caption(index) => (0, index),
            Cause::Input(index) => (1, index),
            _ => (2, boundary.first_entry),
        };
        (boundary.at, order)
    });
    all
}

impl Step {
    const fn new(cause: Cause, start: Position, limit: Position) -> Self {
        Self {
            cause,
            start,
            last: start,
            not_before: Micros::ZERO,
            limit,
            deadline: Micros(u64::MAX),
            interrupted_by: None,
            part: None,
            caption: None,
            entry: None,
            disturbed_at: None,
        }
    }

    /// Whether the step only lets time pass.
    pub(super) const fn is_remark(&self) -> bool {
        matches!(self.cause, Cause::Start | Cause::Caption(_))
    }

    fn includes(&self, entry: &LogEntry) -> bool {
        let time = entry.at.stamp.time;
        let is_own = matches!(self.cause, Cause::Input(input) if entry.origin.input == Some(input) && self.entry.is_none());
        let is_expiry = matches!(&entry.body, Body::Event { event, .. } if matches!(event.claim, Event::LeaseExpired(..)));
        let is_reaction = (self.disturbed_at).is_some_and(|start| time < start + MAX_SETTLING_TIME);
        !self.is_remark()
            && (is_own || time <= self.last.stamp.time + SETTLING_TIME || is_reaction && !is_expiry)
    }

    fn add(&mut self, index: usize, entry: &LogEntry) {
        self.last = self.last.max(entry.last_position(self.limit));
        if !is_comment(entry) {
            self.entry.get_or_insert(index);
        }
        let time = entry.at.stamp.time;
        match &entry.body {
            Body::Fault(..) => self.not_before = time + FAULT_REACTION_TIME,
            Body::Event { event, .. } if !matches!(event.claim, Event::LeaseExpired(..)) => {}
            Body::Event { .. } | Body::Output(_) => return,
        }
        self.disturbed_at.get_or_insert(time);
    }
}

/// Returns the step that a boundary begins, followed by those of the events before the next boundary.
fn steps_after(session: &Session, boundary: &Boundary, next: Option<&Boundary>) -> Vec<Step> {
    let log = session.event_log();
    let (limit, end) = next.map_or((session.position(), log.entries.len()), |next| {
        (next.at, next.first_entry)
    });
    let mut step = Step::new(boundary.cause, boundary.at, limit);
    if let Cause::Input(input) = boundary.cause {
        let inputs = input + 1;
        step.last = Position {
            inputs,
            ..boundary.at
        };
    }
    let mut steps = Vec::new();
    for index in (boundary.first_entry..end).filter(|index| !log.entries[*index].is_routine()) {
        let entry = &log.entries[index];
        if !step.includes(entry) {
            step.deadline = entry.at.stamp.time.since(SETTLING_TIME);
            steps.push(step);
            step = Step::new(Cause::Entry, entry.at, limit);
        }
        step.add(index, entry);
    }
    steps.push(step);
    steps
}

/// Returns the steps of a session that has one branch, and whose playhead is at the end. The first one is the
/// state before anything has happened.
pub(super) fn find_steps(session: &Session) -> Vec<Step> {
    let boundaries = find_boundaries(session);
    let (mut part, mut next_command) = (None, None::<&Boundary>);
    // Each step depends on what follows it, so the list is built from its end.
    let mut reversed: Vec<Step> = Vec::new();
    for (index, boundary) in boundaries.iter().enumerate().rev() {
        let steps = steps_after(session, boundary, boundaries.get(index + 1));
        for mut step in steps.into_iter().rev() {
            let command = next_command.filter(|next| next.at.stamp.time == step.limit.stamp.time);
            (step.part, step.interrupted_by) = (part, command.map(|next| next.cause));
            let Cause::Caption(caption) = step.cause else {
                reversed.push(step);
                continue;
            };
            let is_free = |next: &&mut Step| !next.is_remark() && next.caption.is_none();
            match reversed.last_mut().filter(is_free) {
                Some(next) if !session.captions()[caption].is_question() => {
                    next.caption = Some(caption);
                }
                _ => {
                    step.caption = Some(caption);
                    reversed.push(step);
                }
            }
        }
        match boundary.cause {
            Cause::PastedCommand(earlier) => (part, next_command) = (Some(earlier), Some(boundary)),
            Cause::Input(_) => (part, next_command) = (None, Some(boundary)),
            _ => {}
        }
    }
    if !reversed.last().is_some_and(Step::is_remark) {
        let first = boundaries
            .first()
            .map_or(session.position(), |first| first.at);
        reversed.push(Step::new(Cause::Start, first, first));
    }
    let mut latest = None;
    let with_caption = |step: Step| {
        latest = step.caption.or(latest);
        Step {
            caption: latest,
            ..step
        }
    };
    reversed.into_iter().rev().map(with_caption).collect()
}
