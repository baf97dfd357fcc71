//! Compares the consoles of the original and of a replay.

use explanation::{Span, Subject};
use session::{Input, Rebase, Session, SkippedInput, play::narration::Event};
use units::{Map, Micros};

use crate::{
    Change, Effect, Item, KeyTable, Note, Outcome, Task as _, Timings, Title,
    effects::main_effects,
    items::{Key, Keyed, Kinds, read_items},
    keys::compare_keys,
};

/// A smaller difference in time can be due to the lessor's polling or to message delays.
const TIME_DIFFERENCE_MIN: Micros = Micros::from_secs(1);

/// The most lines of one output that are shown, and the number of equal ones before the first difference.
const LINES_MAX: usize = 9;
const CONTEXT_LINES: usize = 2;

/// How many elections with another winner are checked for chance, and with how many replays each.
const CHECKED_ELECTIONS_MAX: usize = 3;
const CHECK_REPLAYS_MAX: u64 = 30;

#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The one or two main effects.
    pub effects: Vec<Effect>,
    pub rows: Vec<Row>,
    /// `None` if the stores have the same history.
    pub keys: Option<KeyTable>,
}

impl Comparison {
    /// Returns the replay's entry of the first command that has begun to fail.
    pub fn first_new_failure(&self) -> Option<u64> {
        self.rows.iter().find_map(|row| match row {
            Row::Changed(difference) => {
                let (old, new) = difference.old.as_ref().zip(difference.new.as_ref())?;
                new.explainable
                    .filter(|_| matches!((old.exit, new.exit), (Some(0), Some(1..))))
            }
            Row::Unchanged(_) => None,
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Row {
    Unchanged(Vec<Item>),
    Changed(Box<Difference>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// `None` for something new.
    pub old: Option<Item>,
    /// `None` for something that no longer happens.
    pub new: Option<Item>,
    pub note: Option<Note>,
    pub has_other_title: bool,
    pub has_other_output: bool,
    pub(crate) is_job: bool,
    /// The first lines that differ, in the original and in the replay.
    pub(crate) first_lines: (Option<String>, Option<String>),
}

struct Comparer<'a> {
    original: &'a Session,
    rebase: &'a Rebase,
    change: &'a Change,
    checked_elections: usize,
    rows: Vec<Row>,
}

/// Keeps the part of a long output that follows the line `first_different`.
fn shorten(mut item: Item, first_different: usize) -> Item {
    if item.lines.len() > LINES_MAX {
        let start = first_different
            .saturating_sub(CONTEXT_LINES)
            .min(item.lines.len());
        item.omitted = (start, (item.lines.len() - start).saturating_sub(LINES_MAX));
        item.lines = item.lines.into_iter().skip(start).take(LINES_MAX).collect();
    }
    item
}

impl Difference {
    fn of_one(old: Option<Item>, new: Option<Item>, note: Option<Note>) -> Self {
        let (old, new) = (
            old.map(|item| shorten(item, 0)),
            new.map(|item| shorten(item, 0)),
        );
        Self {
            old,
            new,
            note,
            has_other_title: true,
            has_other_output: true,
            is_job: false,
            first_lines: (None, None),
        }
    }
}

impl Comparer<'_> {
    fn push(&mut self, difference: Difference) {
        self.rows.push(Row::Changed(Box::new(difference)));
    }

    /// Whether an original input is the one that the user has edited.
    fn is_edited(&self, input: Option<usize>) -> bool {
        input.is_some_and(|input| self.rebase.replaces(input))
    }

    fn add_removed(&mut self, old: Keyed) {
        let is_input = matches!(old.key, Some(Key::Run(_) | Key::Fault(_)));
        let skipped = self
            .rebase
            .skipped()
            .iter()
            .find(|skipped| Some(skipped.index) == old.input && skipped.input.is_command());
        let note = skipped
            .map(|skipped| Note::Skipped(skipped.reason.clone()))
            .or(self.is_edited(old.input).then_some(Note::Edited));
        self.push(Difference::of_one(
            Some(old.item),
            None,
            note.filter(|_| is_input),
        ));
    }

    fn add_new(&mut self, new: Keyed) {
        let note = (new.key.is_none() && new.item.event().is_none()).then_some(Note::Edited);
        self.push(Difference::of_one(None, Some(new.item), note));
    }

    /// Returns how a time has moved, unless that is only because an earlier command was waited for.
    fn moved(&self, new: &Keyed, (old_time, new_time): (Micros, Micros)) -> Option<Note> {
        let input = new.inputs_before.checked_sub(1);
        let time_of = |session: &Session, input: Option<usize>| {
            Some(session.position_before_input(input?)?.stamp.time)
        };
        let original_input = input.and_then(|input| self.rebase.pairing().original_input(input));
        let times =
            time_of(self.rebase.session(), input).zip(time_of(self.original, original_input));
        let delay = times.map_or(Micros::ZERO, |(new, old)| new.since(old));
        let distance = |expected: Micros| Micros(new_time.0.abs_diff(expected.0));
        let has_moved = distance(old_time).min(distance(old_time + delay)) >= TIME_DIFFERENCE_MIN;
        has_moved.then(|| Note::Moved(Span(distance(old_time)), new_time > old_time))
    }

    /// Whether the original's winner also wins the replay's election, with some other timings.
    fn can_win(&mut self, member: &str, (winner, at): (&str, Micros)) -> bool {
        self.checked_elections += 1;
        let subject = Subject::Election {
            candidate: winner.to_owned(),
            at,
        };
        if matches!(self.change, Change::Timings(_))
            || self.checked_elections > CHECKED_ELECTIONS_MAX
        {
            return matches!(self.change, Change::Timings(_));
        }
        let (Ok(mut timings), wanted) = (
            Timings::new(self.rebase.session(), &subject),
            Outcome::Winner(member.to_owned()),
        ) else {
            return false;
        };
        while timings.latest_outcome() != Some(&wanted)
            && timings.count() < CHECK_REPLAYS_MAX
            && timings.advance()
        {}
        timings.latest_outcome() == Some(&wanted)
    }

    /// Returns whether two paired events or faults differ, and what to say about that.
    fn compare_sentences(&mut self, old: &Keyed, new: &Keyed) -> (bool, Option<Note>) {
        match (old.item.event(), new.item.event()) {
            (Some(Event::Elected(old_winner, ..)), Some(Event::Elected(winner, ..))) => {
                let is_chance =
                    old_winner != winner && self.can_win(old_winner, (winner, new.item.time));
                let moved = self
                    .moved(new, (old.item.time, new.item.time))
                    .filter(|_| old.key != new.key);
                (
                    old_winner != winner,
                    moved.or(is_chance.then_some(Note::Chance)),
                )
            }
            (Some(Event::LeaseExpired(_, old_keys)), Some(Event::LeaseExpired(_, keys))) => (
                *old_keys != self.rebase.pairing().with_original_ids(keys),
                self.moved(new, (old.item.time, new.item.time)),
            ),
            (Some(Event::EmptyLeaseExpired(_)), Some(Event::EmptyLeaseExpired(_))) => {
                (false, self.moved(new, (old.item.time, new.item.time)))
            }
            (Some(old), Some(new)) => (
                std::mem::discriminant(old) != std::mem::discriminant(new),
                None,
            ),
            _ => {
                let is_different = old.item.title != new.item.title;
                (
                    is_different,
                    (is_different && self.is_edited(old.input)).then_some(Note::Edited),
                )
            }
        }
    }

    fn add_pair(&mut self, old: Keyed, new: Keyed) {
        let pairing = self.rebase.pairing();
        let (has_other_title, note) = match (&old.item.title, &new.item.title) {
            (Title::Command(old_text), Title::Command(text)) => {
                let is_edited = self.is_edited(old.input) && old_text != text;
                let times = old.item.acquired_at.zip(new.item.acquired_at);
                (
                    is_edited,
                    is_edited
                        .then_some(Note::Edited)
                        .or_else(|| self.moved(&new, times?)),
                )
            }
            _ => self.compare_sentences(&old, &new),
        };
        let lines = old.item.lines.iter().zip(&new.item.lines);
        let equal = lines
            .take_while(|(old, new)| {
                old.text == new.text || old.text == pairing.with_original_ids(&new.text)
            })
            .count();
        let text_at = |item: &Item| item.lines.get(equal).map(|line| line.text.clone());
        let first_lines = (text_at(&old.item), text_at(&new.item));
        let has_other_output = first_lines != (None, None) || old.item.exit != new.item.exit;
        if has_other_title || has_other_output || note.is_some() {
            let is_job = old.is_job || new.is_job;
            let (old, new) = (
                Some(shorten(old.item, equal)),
                Some(shorten(new.item, equal)),
            );
            self.push(Difference {
                old,
                new,
                note,
                has_other_title,
                has_other_output,
                is_job,
                first_lines,
            });
        } else if !new.is_before_fork {
            match self.rows.last_mut() {
                Some(Row::Unchanged(items)) => items.push(shorten(new.item, 0)),
                _ => self.rows.push(Row::Unchanged(vec![shorten(new.item, 0)])),
            }
        }
    }

    /// Adds a skipped input that has no console entry of its own.
    fn add_skipped(&mut self, skipped: &SkippedInput) {
        let text = match &skipped.input {
            Input::Interrupt { .. } => "^C",
            Input::EndOfInput { .. } => "^D",
            Input::Submit { line: text, .. } | Input::Stdin { text, .. } => text,
            other => session::script::InputKeyword::for_input(other).word(),
        };
        let item = Item::new(Title::Command(text.to_owned()), skipped.time);
        self.push(Difference::of_one(
            Some(item),
            None,
            Some(Note::Skipped(skipped.reason.clone())),
        ));
    }
}

/// Pairs events that followed different faults, such as one election after a crash that the change has moved.
fn pair_remaining_events(old: &mut [Option<Keyed>], pairs: &mut [(Option<Keyed>, Keyed)]) {
    let kind = |keyed: &Keyed| match keyed.key {
        Some(Key::Event(kind, ..)) => Some(kind),
        _ => None,
    };
    // For each kind, the index before which none is left.
    let mut starts = Map::<usize, usize>::new();
    for (counterpart, new) in pairs.iter_mut().filter(|(old, _)| old.is_none()) {
        let Some(wanted) = kind(new) else {
            continue;
        };
        let start = starts.get(&wanted).copied().unwrap_or(0);
        let index = start
            + old[start..]
                .iter()
                .take_while(|old| old.as_ref().and_then(kind) != Some(wanted))
                .count();
        starts.insert(wanted, index);
        *counterpart = old.get_mut(index).and_then(Option::take);
    }
}

pub(crate) fn compare(original: &Session, rebase: &Rebase, change: &Change) -> Comparison {
    let (pairing, mut kinds) = (rebase.pairing(), Kinds::default());
    let old = read_items(original, pairing.first_entry(), None, &mut kinds);
    let new = read_items(
        rebase.session(),
        pairing.first_entry(),
        Some(pairing),
        &mut kinds,
    );
    let indexes: Map<Key, usize> = old
        .iter()
        .enumerate()
        .filter_map(|(index, old)| Some((old.key?, index)))
        .collect();
    let mut unlisted: Map<usize, &SkippedInput> = rebase
        .skipped()
        .iter()
        .map(|skipped| (skipped.index, skipped))
        .collect();
    for input in old.iter().filter_map(|old| old.input) {
        unlisted.remove(&input);
    }
    let mut old: Vec<Option<Keyed>> = old.into_iter().map(Some).collect();
    let mut pairs: Vec<(Option<Keyed>, Keyed)> = new
        .into_iter()
        .map(|new| (new.key.and_then(|key| old[*indexes.get(&key)?].take()), new))
        .collect();
    pair_remaining_events(&mut old, &mut pairs);
    let mut removed = old.into_iter().flatten().peekable();
    let mut comparer = Comparer {
        original,
        rebase,
        change,
        checked_elections: 0,
        rows: Vec::new(),
    };
    // A job that began before the change prints its differences after it.
    let (jobs, others): (Vec<_>, Vec<_>) = pairs
        .into_iter()
        .partition(|(_, new)| new.is_before_fork && new.is_job);
    for (old, new) in others {
        let time = old.as_ref().map_or(new.item.time, |old| old.item.time);
        let is_earlier = |other: &Keyed| {
            (other.item.time, other.inputs_before)
                <= (
                    time,
                    old.as_ref().map_or(usize::MAX, |old| old.inputs_before),
                )
        };
        while let Some(other) = removed.next_if(is_earlier) {
            comparer.add_removed(other);
        }
        match old {
            Some(old) => comparer.add_pair(old, new),
            None => comparer.add_new(new),
        }
    }
    removed.for_each(|old| comparer.add_removed(old));
    for (old, new) in jobs {
        match old {
            Some(old) => comparer.add_pair(old, new),
            None => comparer.add_new(new),
        }
    }
    for skipped in unlisted.values() {
        comparer.add_skipped(skipped);
    }
    let (key_effect, keys) = compare_keys(original, rebase);
    Comparison {
        effects: main_effects(&comparer.rows, key_effect, keys.is_some()),
        rows: comparer.rows,
        keys,
    }
}
