//! Reads a branch's console as a list of commands, faults and events, each with a key by which it is paired
//! with its counterpart. Keys come from inputs and IDs, never from text, and events share one only if they have the
//! same cause.

use std::sync::Arc;

use explanation::is_explainable;
use session::{
    Pairing, Position, Session,
    model::{
        CommandOutput, ConsoleEntry, ConsoleQuery, EntryContent, Event, FaultEffect, JobKind,
        OutputRow, Restored,
    },
    view::{FaultEvent, Line, LineKind, OutputRole},
};
use units::{Map, MemberIndex, MemberSet, Micros};

use crate::Command;

/// The number of entries before the fork that can still get output after it.
const GROWING_ENTRIES: u64 = 32;

#[derive(Clone, Debug, PartialEq)]
pub enum Title {
    Command(String),
    /// A fault or an event.
    Sentence(EntryContent),
}

/// A command with all of its output, a fault or an event.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub title: Title,
    /// The first of its console entries, on its own branch.
    pub entry: Option<u64>,
    pub time: Micros,
    pub lines: Vec<Line>,
    /// The number of lines that are left out before and after `lines`.
    pub omitted: (usize, usize),
    /// `None` unless this is a command that has ended.
    pub exit: Option<i32>,
    /// When it got its lock or won its election.
    pub acquired_at: Option<Micros>,
    /// The last of its console entries that can be explained.
    pub explainable: Option<u64>,
    /// What it has injected, in order.
    pub(crate) faults: Vec<(Arc<FaultEvent>, FaultEffect)>,
    /// For an event, the fault that caused it.
    pub(crate) cause: Option<Arc<FaultEvent>>,
    /// `None` unless it is a command that the original has.
    pub(crate) command: Option<Command>,
}

impl Item {
    pub(crate) const fn new(title: Title, time: Micros) -> Self {
        Self {
            title,
            entry: None,
            time,
            lines: Vec::new(),
            omitted: (0, 0),
            exit: None,
            acquired_at: None,
            explainable: None,
            faults: Vec::new(),
            cause: None,
            command: None,
        }
    }

    pub fn event(&self) -> Option<&Event> {
        match &self.title {
            Title::Sentence(content) => content.event(),
            Title::Command(_) => None,
        }
    }

    fn add_output(&mut self, output: &CommandOutput) {
        let is_first = self.lines.is_empty();
        for row in &output.rows {
            let OutputRow::Line(line) = row else {
                continue;
            };
            // The client's log has timestamps, and the number of renewals depends only on the time.
            let is_log = line.role == OutputRole::ClientLog;
            let is_renewal = line.role == OutputRole::Renewal
                && self.lines.last().is_some_and(|last| last.text == line.text);
            match (&mut self.title, line.kind) {
                (Title::Command(text), LineKind::Input) => text.extend(["\n", &line.text]),
                (_, LineKind::Note) => {}
                _ if is_log || is_renewal => {}
                _ => self.lines.push(Line::clone(line)),
            }
        }
        if is_first
            && self
                .lines
                .first()
                .is_some_and(|line| line.kind == LineKind::Out)
            && matches!(
                output.client,
                Some(JobKind::Lock { .. } | JobKind::Election { .. })
            )
        {
            self.acquired_at = output.last_printed_at;
        }
        self.exit = output
            .command
            .did
            .as_ref()
            .map_or(self.exit, |did| did.exit);
    }
}

/// A command by its run ID, or a clicked fault by its input's index, both in the original.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Source {
    Run(u64),
    Input(usize),
}

/// A fault by its source, and by the number of leaders that this source had unseated before the latest.
pub(crate) type FaultKey = (Source, usize);

/// What two events must share to be paired.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Origin {
    /// The input that sent the write to which it happened.
    Write(usize),
    Fault(FaultKey),
    /// Its cause is unknown, and this injected the latest fault that the original has too.
    After(Option<Source>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Election,
    StepDown,
    QuorumLost,
    QuorumRegained,
    CommittedLate,
    Dropped(MemberIndex),
    Compaction,
    /// Something that no input has injected, such as a member's exit.
    Notice,
}

/// What an item stands for, in terms of the original.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Key {
    Source(Source),
    Expiry(u64),
    /// The kind of an event, its origin, and how many such events precede it.
    Event(Kind, Origin, usize),
}

pub(crate) struct Keyed {
    /// `None` for something that a new input did or caused.
    pub(crate) key: Option<Key>,
    pub(crate) item: Item,
    /// The index of the input on the item's own branch that caused it.
    pub(crate) input: Option<usize>,
    /// The number of inputs before it on its own branch.
    pub(crate) inputs_before: usize,
    pub(crate) is_job: bool,
    pub(crate) is_before_fork: bool,
}

#[derive(Clone)]
struct Cause {
    /// `None` for a fault that the original does not have.
    key: Option<FaultKey>,
    fault: Arc<FaultEvent>,
    at: Position,
    candidates: MemberSet,
}

struct Reader<'a> {
    session: &'a Session,
    /// `None` when reading the original.
    pairing: Option<&'a Pairing>,
    items: Vec<Keyed>,
    /// The index in `items` of each command, by its run ID, and of each input's latest command.
    commands: Map<u64, usize>,
    command_of_input: Map<usize, usize>,
    latest_fault: Option<Cause>,
    latest_shared_fault: Option<Source>,
    /// The fault that has made an election necessary, or possible again, until that election.
    election_cause: Option<Cause>,
    /// The latest fault that put a leader out of action, and the members that have been elected since.
    unseating: Option<(Cause, MemberSet)>,
    occurrences: Map<(Kind, Origin), usize>,
}

impl Reader<'_> {
    fn original_input(&self, input: usize) -> Option<usize> {
        self.pairing
            .map_or(Some(input), |pairing| pairing.original_input(input))
    }

    fn next_key(&mut self, kind: Kind, origin: Origin) -> Key {
        let count = self.occurrences.get_or_insert_default((kind, origin));
        *count += 1;
        Key::Event(kind, origin, *count - 1)
    }

    /// Returns an event's key, and the fault that caused it.
    fn identify(
        &mut self,
        event: &Event,
        at: Position,
        input: Option<usize>,
    ) -> (Option<Key>, Option<Arc<FaultEvent>>) {
        let same_step = self.latest_fault.clone().filter(|fault| fault.at == at);
        let (kind, cause) = match event {
            Event::LeaseExpired(lease, _) => {
                let id = lease.0.cast_unsigned();
                // A lease that only the replay has may get the ID of another one in the original.
                let original = self.pairing.map_or(Some(id), |pairing| {
                    pairing
                        .original_id(id)
                        .or(Some(id).filter(|id| pairing.counterpart_of_id(*id) == Some(*id)))
                });
                return (original.map(Key::Expiry), None);
            }
            Event::Elected(member, ..) => {
                if let Some((_, elected)) = &mut self.unseating {
                    elected.insert(member.0);
                }
                let campaign = self
                    .latest_fault
                    .take_if(|fault| fault.candidates.contains(member.0));
                (Kind::Election, self.election_cause.take().or(campaign))
            }
            Event::QuorumLost(member, ..) | Event::Deposed(member, ..) => {
                let unseating = self
                    .unseating
                    .clone()
                    .filter(|(_, elected)| !elected.contains(member.0));
                (Kind::StepDown, unseating.map(|(cause, _)| cause))
            }
            Event::MajorityLost => (Kind::QuorumLost, same_step),
            Event::MajorityRegained => (Kind::QuorumRegained, same_step),
            Event::CommittedLate(_) => (Kind::CommittedLate, None),
            Event::Discarded(member, ..)
            | Event::LostInCrash(member, _)
            | Event::Erased(member, _) => (Kind::Dropped(*member), None),
            Event::AutoCompacted(_) => (Kind::Compaction, None),
            Event::Refused(..) | Event::TooFewVotes(..) | Event::OldEntryWaits(..) => {
                return (None, None);
            }
        };
        let key = match (input, &cause) {
            (Some(input), _) => self.original_input(input).map(Origin::Write),
            (None, Some(cause)) => cause.key.map(Origin::Fault),
            (None, None) => Some(Origin::After(self.latest_shared_fault)),
        };
        (
            key.map(|key| self.next_key(kind, key)),
            cause.map(|cause| cause.fault),
        )
    }

    fn push(&mut self, key: Option<Key>, title: Title, entry: &ConsoleEntry) -> usize {
        let first_entry = self.pairing.map(Pairing::first_entry);
        self.items.push(Keyed {
            key,
            item: Item {
                entry: Some(entry.id),
                ..Item::new(title, entry.at.stamp.time)
            },
            input: self.session.input_of_entry(entry.id),
            inputs_before: entry.at.inputs,
            is_job: false,
            is_before_fork: Some(entry.id) < first_entry,
        });
        self.items.len() - 1
    }

    fn add_output(&mut self, output: &CommandOutput, entry: &ConsoleEntry) -> usize {
        let index = self.commands.get(&output.run).copied().unwrap_or_else(|| {
            let run = self
                .pairing
                .map_or(Some(output.run), |pairing| pairing.original_run(output.run));
            let index = self.push(
                run.map(|run| Key::Source(Source::Run(run))),
                Title::Command(output.command.text.clone()),
                entry,
            );
            let name = output.parsed.short_name().to_owned();
            self.items[index].item.command = run.map(|run| Command { run, name });
            self.commands.insert(output.run, index);
            self.command_of_input
                .extend(self.items[index].input.map(|input| (input, index)));
            index
        });
        let keyed = &mut self.items[index];
        keyed.item.add_output(output);
        keyed.is_job |= output
            .client
            .as_ref()
            .is_some_and(|kind| !matches!(kind, JobKind::Command(_)));
        index
    }

    /// A typed fault is represented by its command.
    fn add_fault(&mut self, fault: &Arc<FaultEvent>, input: usize, entry: &ConsoleEntry) {
        let index = self
            .command_of_input
            .get(&input)
            .copied()
            .unwrap_or_else(|| {
                let key = self
                    .original_input(input)
                    .map(|input| Key::Source(Source::Input(input)));
                let is_first = self
                    .items
                    .last()
                    .is_none_or(|last| last.input != Some(input));
                let key = if is_first {
                    key
                } else {
                    Some(self.next_key(Kind::Notice, Origin::After(self.latest_shared_fault)))
                };
                self.push(key, Title::Sentence(entry.content.clone()), entry)
            });
        let (keyed, effect) = (
            &mut self.items[index],
            self.session.effect_of_entry(entry.id).unwrap_or_default(),
        );
        let effects = keyed
            .item
            .faults
            .iter()
            .map(|(_, earlier)| earlier)
            .chain([&effect]);
        let unseated = effects.filter(|effect| effect.causes_election).count();
        let cause = Cause {
            key: match keyed.key {
                Some(Key::Source(source)) => Some((source, unseated.saturating_sub(1))),
                _ => None,
            },
            fault: Arc::clone(fault),
            at: entry.at,
            candidates: effect.candidates,
        };
        keyed.item.faults.push((Arc::clone(fault), effect));
        if effect.restores == Some(Restored::Leader) {
            (self.election_cause, self.unseating) = (None, None);
        } else if effect.causes_election || effect.restores.is_some() {
            self.election_cause = Some(cause.clone());
        }
        if effect.causes_election {
            self.unseating = Some((cause.clone(), MemberSet::EMPTY));
        }
        self.latest_shared_fault = cause
            .key
            .map(|(source, _)| source)
            .or(self.latest_shared_fault);
        self.latest_fault = Some(cause);
    }

    fn add(&mut self, entry: &ConsoleEntry) {
        let (input, sentence) = (self.session.input_of_entry(entry.id), || {
            Title::Sentence(entry.content.clone())
        });
        let index = match (&entry.content, input) {
            (EntryContent::Output(output), _) => self.add_output(output, entry),
            (EntryContent::Fault(fault), Some(input)) => {
                return self.add_fault(fault, input, entry);
            }
            (EntryContent::Fault(_), None) => {
                let key = self.next_key(Kind::Notice, Origin::After(self.latest_shared_fault));
                self.push(Some(key), sentence(), entry)
            }
            (EntryContent::Event(event, _), _) if event.claim.may_repeat() => return,
            (EntryContent::Event(event, _), _) => {
                let (key, cause) = self.identify(&event.claim, entry.at, input);
                let index = self.push(key, sentence(), entry);
                self.items[index].item.cause = cause;
                index
            }
        };
        if is_explainable(entry) {
            self.items[index].item.explainable = Some(entry.id);
        }
    }
}

/// Returns the items of a branch from about its fork on, in the order in which they began.
pub(crate) fn read_items(
    session: &Session,
    first_entry: u64,
    pairing: Option<&Pairing>,
) -> Vec<Keyed> {
    let mut query = ConsoleQuery::latest(usize::MAX);
    (query.first_id, query.is_exact) = (first_entry.saturating_sub(GROWING_ENTRIES), true);
    let mut reader = Reader {
        session,
        pairing,
        items: Vec::new(),
        commands: Map::new(),
        command_of_input: Map::new(),
        latest_fault: None,
        latest_shared_fault: None,
        election_cause: None,
        unseating: None,
        occurrences: Map::new(),
    };
    for entry in &session.console(&query).entries {
        reader.add(entry);
    }
    reader.items
}
