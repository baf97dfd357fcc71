//! Reads a branch's console as a list of commands, faults and events, each with a key by which it is paired
//! with its counterpart. Keys come from inputs and IDs, never from text.

use std::mem::{Discriminant, discriminant};

use explanation::is_explainable;
use session::{
    Pairing, Session,
    model::{CommandOutput, ConsoleEntry, ConsoleQuery, EntryContent, JobKind, OutputRow},
    play::narration::Event,
    view::{Line, LineKind, OutputRole},
};
use units::{Map, Micros, Set};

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
}

impl Item {
    pub(crate) const fn new(title: Title, time: Micros) -> Self {
        Self {
            title,
            time,
            lines: Vec::new(),
            omitted: (0, 0),
            exit: None,
            acquired_at: None,
            explainable: None,
        }
    }

    pub(crate) fn event(&self) -> Option<&Event> {
        match &self.title {
            Title::Sentence(EntryContent::Event(event, _)) => Some(event),
            _ => None,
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

/// What an item stands for, in terms of the original.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Key {
    Run(u64),
    Fault(usize),
    Expiry(u64),
    /// The kind of an event, the input that it follows from, and how many such events precede it.
    Event(usize, Option<usize>, usize),
}

pub(crate) struct Keyed {
    /// `None` for something that a new input did.
    pub(crate) key: Option<Key>,
    pub(crate) item: Item,
    /// The index of the input on the item's own branch that caused it.
    pub(crate) input: Option<usize>,
    /// The number of inputs before it on its own branch.
    pub(crate) inputs_before: usize,
    pub(crate) is_job: bool,
    pub(crate) is_before_fork: bool,
}

/// Numbers the kinds of events, in the same way for both branches.
#[derive(Default)]
pub(crate) struct Kinds(Vec<Option<Discriminant<Event>>>);

impl Kinds {
    fn number(&mut self, event: Option<&Event>) -> usize {
        let kind = event.map(discriminant);
        self.0
            .iter()
            .position(|known| *known == kind)
            .unwrap_or_else(|| {
                self.0.push(kind);
                self.0.len() - 1
            })
    }
}

struct Reader<'a> {
    session: &'a Session,
    /// `None` when reading the original.
    pairing: Option<&'a Pairing>,
    kinds: &'a mut Kinds,
    items: Vec<Keyed>,
    /// The index in `items` of each command.
    commands: Map<u64, usize>,
    command_inputs: Set<usize>,
    /// The original input of the latest fault. A new fault has the index `usize::MAX`.
    latest_fault: Option<usize>,
    occurrences: Map<(usize, Option<usize>), usize>,
}

impl Reader<'_> {
    fn original_input(&self, input: usize) -> Option<usize> {
        self.pairing
            .map_or(Some(input), |pairing| pairing.original_input(input))
    }

    fn event_key(&mut self, event: Option<&Event>, input: Option<usize>) -> Option<Key> {
        if let Some(Event::LeaseExpired(letter, _) | Event::EmptyLeaseExpired(letter)) = event {
            let id = self.session.lease_of_letter(letter)?.0.cast_unsigned();
            return Some(Key::Expiry(
                self.pairing
                    .and_then(|pairing| pairing.original_id(id))
                    .unwrap_or(id),
            ));
        }
        let cause = input.map_or(self.latest_fault, |input| self.original_input(input));
        let kind = (self.kinds.number(event), cause);
        let earlier = self.occurrences.get(&kind).copied().unwrap_or(0);
        self.occurrences.insert(kind, earlier + 1);
        Some(Key::Event(kind.0, kind.1, earlier))
    }

    fn add(&mut self, entry: &ConsoleEntry, is_before_fork: bool) {
        let (input, sentence) = (self.session.input_of_entry(entry.id), || {
            Title::Sentence(entry.content.clone())
        });
        let (key, title) = match (&entry.content, input) {
            (EntryContent::Output(output), _) if self.commands.contains_key(&output.run) => {
                (None, None)
            }
            (EntryContent::Output(output), _) => {
                self.commands.insert(output.run, self.items.len());
                if let Some(input) = input {
                    self.command_inputs.insert(input);
                }
                let run = self
                    .pairing
                    .map_or(Some(output.run), |pairing| pairing.original_run(output.run));
                (
                    run.map(Key::Run),
                    Some(Title::Command(output.command.text.clone())),
                )
            }
            (EntryContent::Fault(_), Some(input)) => {
                self.latest_fault = Some(self.original_input(input).unwrap_or(usize::MAX));
                // A typed fault is represented by its command.
                if self.command_inputs.contains(&input) {
                    return;
                }
                (self.original_input(input).map(Key::Fault), Some(sentence()))
            }
            (EntryContent::Event(event, _), _) if event.may_repeat() => return,
            (EntryContent::Event(event, _), _) => {
                (self.event_key(Some(event), input), Some(sentence()))
            }
            _ => (self.event_key(None, None), Some(sentence())),
        };
        if let Some(title) = title {
            let item = Item::new(title, entry.at.stamp.time);
            self.items.push(Keyed {
                key,
                item,
                input,
                inputs_before: entry.at.inputs,
                is_job: false,
                is_before_fork,
            });
        }
        let output = match &entry.content {
            EntryContent::Output(output) => Some(output),
            _ => None,
        };
        let index = output
            .and_then(|output| self.commands.get(&output.run).copied())
            .unwrap_or(self.items.len() - 1);
        let keyed = &mut self.items[index];
        if let Some(output) = output {
            keyed.item.add_output(output);
            keyed.is_job |= output
                .client
                .as_ref()
                .is_some_and(|kind| !matches!(kind, JobKind::Command(_)));
        }
        if is_explainable(entry) {
            keyed.item.explainable = Some(entry.id);
        }
    }
}

/// Returns the items of a branch from about its fork on, in the order in which they began.
pub(crate) fn read_items(
    session: &Session,
    first_entry: u64,
    pairing: Option<&Pairing>,
    kinds: &mut Kinds,
) -> Vec<Keyed> {
    let mut query = ConsoleQuery::latest(usize::MAX);
    (query.first_id, query.is_exact) = (first_entry.saturating_sub(GROWING_ENTRIES), true);
    let mut reader = Reader {
        session,
        pairing,
        kinds,
        items: Vec::new(),
        commands: Map::new(),
        command_inputs: Set::new(),
        latest_fault: None,
        occurrences: Map::new(),
    };
    for entry in &session.console(&query).entries {
        reader.add(entry, entry.id < first_entry);
    }
    reader.items
}
