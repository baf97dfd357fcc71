//! Compares the consoles of the original and of a replay.

use explanation::{Span, subjects};
use session::{
    Input, Rebase, Session, SkippedInput,
    model::{Event, FaultEffect},
};
use units::{Map, MemberIndex, Micros, Names};

use crate::{
    Change, Command, Effect, Item, KeyDifferences, Note, Outcome, Task as _, Timings, Title,
    effects::main_effects,
    items::{Key, Keyed, read_items},
    keys::compare_keys,
};

/// A smaller difference in time can be due to the lessor's polling or to message delays.
pub(crate) const TIME_DIFFERENCE_MIN: Micros = Micros::from_secs(1);

/// The most lines of one output that are shown, and the number of equal ones before the first difference.
const LINES_MAX: usize = 9;
const CONTEXT_LINES: usize = 2;

/// How many elections with another winner are checked for chance, and with how many replays each.
const CHECKED_ELECTIONS_MAX: usize = 3;
const CHECK_REPLAYS_MAX: u64 = 30;

#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The one or two main effects, the more serious first.
    pub effects: Vec<Effect>,
    pub rows: Vec<Row>,
    pub keys: KeyDifferences,
    /// The replay's names, with which the effects and notes are drawn.
    pub names: Names,
}

impl Comparison {
    pub fn differences(&self) -> impl Iterator<Item = &Difference> {
        differences_in(&self.rows)
    }

    /// Returns the command that the heading says has begun to fail, and the replay's entry that explains why.
    pub fn failure(&self) -> Option<(&Command, u64)> {
        let command = self.effects.iter().find_map(|effect| match effect {
            Effect::Fails(command) | Effect::Ends(command, true) => Some(command),
            _ => None,
        })?;
        let mut replayed = self
            .differences()
            .filter_map(|difference| difference.new.as_ref());
        let item = replayed.find(|item| item.command.as_ref() == Some(command))?;
        Some((command, item.explainable?))
    }
}

pub(crate) fn differences_in(rows: &[Row]) -> impl Iterator<Item = &Difference> {
    rows.iter().filter_map(|row| match row {
        Row::Changed(difference) => Some(difference.as_ref()),
        Row::Unchanged(_) => None,
    })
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
    /// Returns how much later, or earlier, it happens.
    pub const fn moved(&self) -> Option<(Span, bool)> {
        match self.note {
            Some(Note::Moved(span, is_later)) => Some((span, is_later)),
            Some(Note::OtherLetter(.., moved)) => moved,
            _ => None,
        }
    }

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
        let is_never_granted =
            matches!(old.key, Some(Key::Expiry(id)) if self.rebase.pairing().is_never_created(id));
        let is_input = matches!(old.key, Some(Key::Source(_)));
        let skipped = self
            .rebase
            .skipped()
            .iter()
            .find(|skipped| Some(skipped.index) == old.input && skipped.input.is_command());
        let note = skipped
            .map(|skipped| Note::Skipped(skipped.reason.clone()))
            .or(self.is_edited(old.input).then_some(Note::Edited));
        let note = note
            .filter(|_| is_input)
            .or(old.item.cause.clone().map(Note::CausedBy))
            .or(is_never_granted.then_some(Note::NeverGranted));
        self.push(Difference::of_one(Some(old.item), None, note));
    }

    fn add_new(&mut self, new: Keyed) {
        let note = (new.key.is_none() && new.item.event().is_none())
            .then_some(Note::Edited)
            .or(new.item.cause.clone().map(Note::CausedBy));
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
    fn can_win(&mut self, member: MemberIndex, election: &Item) -> bool {
        self.checked_elections += 1;
        if matches!(self.change, Change::Timings(_))
            || self.checked_elections > CHECKED_ELECTIONS_MAX
        {
            return matches!(self.change, Change::Timings(_));
        }
        let session = self.rebase.session();
        let subject = election
            .entry
            .and_then(|entry| subjects(session, entry).pop());
        let (Some(Ok(mut timings)), wanted) = (
            subject.map(|subject| Timings::new(session, &subject)),
            Outcome::Winner(member),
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
        let moved = self.moved(new, (old.item.time, new.item.time));
        let original_key = |key: &[u8]| {
            self.rebase
                .pairing()
                .with_original_ids(&String::from_utf8_lossy(key))
        };
        match (old.item.event(), new.item.event()) {
            (Some(Event::Elected(old_winner, ..)), Some(Event::Elected(winner, ..))) => {
                let is_chance = old_winner != winner && self.can_win(*old_winner, &new.item);
                (
                    old_winner != winner,
                    is_chance.then_some(Note::Chance).or(moved),
                )
            }
            (
                Some(Event::LeaseExpired(old_lease, old_keys)),
                Some(Event::LeaseExpired(lease, keys)),
            ) => {
                let old_keys = old_keys.0.iter().map(|key| String::from_utf8_lossy(key));
                let has_other_keys = !old_keys.eq(keys.0.iter().map(|key| original_key(key)));
                // Each branch names its leases in the order of their grants.
                let (old_letter, letter) = (
                    self.original.lease_letter(*old_lease),
                    self.rebase.session().lease_letter(*lease),
                );
                let note = match moved {
                    _ if old_letter == letter => moved,
                    Some(Note::Moved(span, is_later)) => Some(Note::OtherLetter(
                        old_letter,
                        letter,
                        Some((span, is_later)),
                    )),
                    _ => has_other_keys.then_some(Note::OtherLetter(old_letter, letter, None)),
                };
                (has_other_keys, note)
            }
            (Some(Event::QuorumLost(old, ..)), Some(Event::QuorumLost(new, ..)))
            | (Some(Event::Deposed(old, ..)), Some(Event::Deposed(new, ..))) => (old != new, None),
            (Some(old), Some(new)) => {
                let write = |event: &Event| event.write().map(|write| write.kind.clone());
                (
                    std::mem::discriminant(old) != std::mem::discriminant(new)
                        || write(old) != write(new),
                    None,
                )
            }
            _ if old.item.title != new.item.title => {
                (true, self.is_edited(old.input).then_some(Note::Edited))
            }
            _ => (false, compare_faults(&old.item, &new.item)),
        }
    }

    fn add_pair(&mut self, old: Keyed, new: Keyed) {
        let pairing = self.rebase.pairing();
        let (has_other_title, note) = match (&old.item.title, &new.item.title) {
            (Title::Command(old_text), Title::Command(text))
                if self.is_edited(old.input) && old_text != text =>
            {
                (true, Some(Note::Edited))
            }
            (Title::Command(_), Title::Command(_)) => {
                let times = old.item.acquired_at.zip(new.item.acquired_at);
                (
                    false,
                    compare_faults(&old.item, &new.item).or_else(|| self.moved(&new, times?)),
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

/// Says how the faults that a command or a click injects have changed in what they do.
fn compare_faults(old: &Item, new: &Item) -> Option<Note> {
    let mut pairs = old.faults.iter().zip(&new.faults);
    // What a repair brings back has events of its own.
    let direct = |effect: &FaultEffect| FaultEffect {
        restores: None,
        ..*effect
    };
    let Some(((old_fault, old), (fault, new))) =
        pairs.find(|(old, new)| old.0 != new.0 || direct(&old.1) != direct(&new.1))
    else {
        return (old.faults.len() != new.faults.len()).then_some(Note::OtherFaults);
    };
    Some(
        match (new.stopped - old.stopped, old.stopped - new.stopped) {
            _ if old.is_needless != new.is_needless => Note::Repairs(old.is_needless),
            _ if old_fault != fault => Note::OtherFaults,
            (hit, _) if !hit.is_empty() => Note::NowStops(hit),
            (_, spared) if !spared.is_empty() => Note::NoLongerStops(spared),
            _ if old.stops_leader != new.stops_leader => Note::HitsLeader(new.stops_leader),
            _ => Note::UnseatsLeader(new.causes_election),
        },
    )
}

pub(crate) fn compare(original: &Session, rebase: &Rebase, change: &Change) -> Comparison {
    let pairing = rebase.pairing();
    let old = read_items(original, pairing.first_entry(), None);
    let new = read_items(rebase.session(), pairing.first_entry(), Some(pairing));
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
    let pairs: Vec<(Option<Keyed>, Keyed)> = new
        .into_iter()
        .map(|new| (new.key.and_then(|key| old[*indexes.get(&key)?].take()), new))
        .collect();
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
    let effects = main_effects(
        (original, rebase),
        &comparer.rows,
        key_effect,
        keys.count > 0,
    );
    let (session, mut names) = (rebase.session(), rebase.session().names());
    let leases = effects.iter().filter_map(|effect| match effect {
        Effect::OtherLease(_, lease, _)
        | Effect::Expires(lease)
        | Effect::DoesNotExpire(lease)
        | Effect::ExpiryMoves(lease, ..) => Some(*lease),
        _ => None,
    });
    names
        .leases
        .extend(leases.map(|lease| (lease, session.lease_letter(lease))));
    Comparison {
        effects,
        rows: comparer.rows,
        keys,
        names,
    }
}
