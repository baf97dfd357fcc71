//! Checks a comparison against the two sessions that it compares.

use std::collections::BTreeMap;

use etcd::{State, api::Request};
use explanation::Span;
use session::{
    Session,
    model::{ConsoleQuery, EntryContent, Event, OutputRow},
};
use sim::facts::{ClientFact, ClientMessage, Fact};
use units::{LeaseId, MemberSet, Micros};
use what_if::{Command, Comparison, Difference, Effect, Item, Note, Replay, Row};

use crate::{Check, record::Record, sessions::entries};

/// What a command printed, and its exit status once it has ended.
#[derive(Default)]
struct Run {
    lines: Vec<String>,
    exit: Option<i32>,
}

/// One of the two sessions.
struct Side<'a> {
    session: &'a Session,
    record: &'a Record,
    runs: BTreeMap<u64, Run>,
}

impl<'a> Side<'a> {
    fn new(session: &'a Session, record: &'a Record) -> Self {
        let mut runs = BTreeMap::<u64, Run>::new();
        for entry in session
            .console(&ConsoleQuery {
                is_exact: true,
                ..ConsoleQuery::latest(usize::MAX)
            })
            .entries
        {
            if let EntryContent::Output(output) = entry.content {
                let run = runs.entry(output.run).or_default();
                run.exit = output.command.did.and_then(|did| did.exit).or(run.exit);
                run.lines
                    .extend(output.rows.iter().filter_map(|row| match row {
                        OutputRow::Line(line) => Some(line.text.clone()),
                        _ => None,
                    }));
            }
        }
        Self {
            session,
            record,
            runs,
        }
    }

    fn state(&self) -> &State {
        let nodes = self.session.world().nodes();
        nodes
            .max_by_key(|node| (node.is_member(), node.state().consistent_index()))
            .expect("there is a node")
            .state()
    }

    /// Returns the keys and values, apart from those of locks, whose names have lease IDs.
    fn pairs(&self) -> Vec<(Vec<u8>, Vec<u8>)> {
        let store = &self.state().store;
        let keys = store.keys(b"").filter(|key| !key.starts_with(b"m/"));
        keys.filter_map(|key| Some((key.to_vec(), store.get(key)?.value.to_vec())))
            .collect()
    }

    /// Returns the members whose processes an input ended at once, and whether one of them led.
    fn stops_of(&self, input: usize) -> Option<(MemberSet, bool)> {
        let tick = self
            .record
            .ticks
            .iter()
            .position(|tick| tick.at.inputs > input)
            .filter(|tick| *tick > 0)?;
        let before = self.record.before(tick);
        // A line that was typed ahead runs later, and may share its step with others.
        let entry = entries(self.session)
            .into_iter()
            .find(|entry| self.session.input_of_entry(entry.id) == Some(input));
        entry.filter(|entry| entry.at == self.record.ticks[tick].at)?;
        // A leader that is shut down first hands over, so its process ends later.
        let is_shutdown = |entry: &session::model::ConsoleEntry| {
            self.session.input_of_entry(entry.id) == Some(input)
                && matches!(&entry.content, EntryContent::Fault(fault) if matches!(**fault, session::view::FaultEvent::Stopped(_)))
        };
        if entries(self.session).iter().any(is_shutdown) {
            return None;
        }
        let stopped: MemberSet = before
            .members()
            .filter(|member| self.record.stops(tick, *member))
            .collect();
        let running = before.members().filter(|member| {
            before.power(*member) == sim::Power::Up && before.led_term(*member).is_some()
        });
        let leader = running
            .max_by_key(|member| before.led_term(*member))
            .filter(|leader| before.has_majority(*leader));
        Some((
            stopped,
            leader.is_some_and(|leader| stopped.contains(leader)),
        ))
    }

    /// Returns the input that ended the previous leader's process, if the election of an item followed that with no
    /// other fault in between.
    fn killer_before(&self, election: &Item) -> Option<usize> {
        let earlier = entries(self.session)
            .into_iter()
            .rev()
            .filter(|entry| Some(entry.id) < election.entry);
        let mut since_leader =
            earlier.take_while(|entry| !matches!(entry.content.event(), Some(Event::Elected(..))));
        let fault = since_leader.find(|entry| matches!(entry.content, EntryContent::Fault(_)))?;
        self.session
            .input_of_entry(fault.id)
            .filter(|input| self.stops_of(*input).is_some_and(|stops| stops.1))
    }

    /// Returns whether each unapplied put or delete of a key can no longer be lost.
    fn open_writes(&self, key: &[u8]) -> Vec<bool> {
        let calls = self.record.facts().filter_map(|(_, fact)| match fact {
            Fact::Client {
                owner,
                number,
                what: ClientFact::Sent(message),
                ..
            } => match message.as_ref() {
                ClientMessage::Call(Request::Put(put)) if put.key == key => Some((*owner, *number)),
                ClientMessage::Call(Request::DeleteRange(delete)) if delete.key == key => {
                    Some((*owner, *number))
                }
                _ => None,
            },
            _ => None,
        });
        let trails = calls
            .filter_map(|(owner, number)| self.session.world().request_trail_of_call(owner, number))
            .filter(|trail| trail.applied.is_none());
        let is_safe = |request| {
            self.record
                .entries
                .get(&request)
                .into_iter()
                .flatten()
                .any(|entry| self.record.is_safe(self.record.ticks.len() - 1, *entry))
        };
        trails.map(|trail| is_safe(trail.request)).collect()
    }

    /// Returns the run, the call and the lease of each grant that a client has heard of.
    fn grants(&self) -> impl Iterator<Item = (u64, u32, LeaseId)> {
        self.record.facts().filter_map(|(_, fact)| match fact {
            Fact::Client {
                owner,
                number,
                what: ClientFact::Returned(result),
                ..
            } if let Ok(etcd::api::Response::LeaseGrant(lease)) = result.as_ref() => {
                Some((owner.0, *number, LeaseId(lease.id)))
            }
            _ => None,
        })
    }

    fn expiry_of(&self, lease: LeaseId) -> Option<Micros> {
        let expiry = entries(self.session).into_iter().find(|entry| matches!(entry.content.event(), Some(Event::LeaseExpired(own, _)) if *own == lease));
        expiry.map(|entry| entry.at.stamp.time)
    }
}

fn has_moved(old: Option<Micros>, new: Option<Micros>, span: Span, is_later: bool) -> bool {
    old.zip(new).is_some_and(|(old, new)| {
        if is_later {
            old + span.0 == new
        } else {
            new + span.0 == old
        }
    })
}

struct Sides<'a> {
    old: Side<'a>,
    new: Side<'a>,
    replay: &'a Replay,
    comparison: &'a Comparison,
}

impl Sides<'_> {
    fn runs(&self, command: &Command) -> Result<(&Run, &Run), String> {
        let new = self
            .replay
            .pairing()
            .new_run(command.run)
            .and_then(|run| self.new.runs.get(&run));
        self.old
            .runs
            .get(&command.run)
            .zip(new)
            .ok_or_else(|| "the command did not run on both sides".to_owned())
    }

    /// Whether a difference is between these winners of elections, and passes `test`.
    fn has_election(
        &self,
        winners: [Option<units::MemberIndex>; 2],
        test: &dyn Fn(&Difference) -> bool,
    ) -> bool {
        let winner = |item: &Option<Item>| match item.as_ref()?.event()? {
            Event::Elected(member, ..) => Some(*member),
            _ => None,
        };
        self.comparison.differences().any(|difference| {
            [winner(&difference.old), winner(&difference.new)] == winners && test(difference)
        })
    }

    fn check_effect(&self, effect: &Effect) -> Check {
        let (old, new) = (&self.old.state().store, &self.new.state().store);
        let is_settled =
            |key: &[u8]| self.new.record.is_damaged || !self.new.open_writes(key).contains(&true);
        let prints = |run: &Run, line: &explanation::Quoted| {
            run.lines.iter().any(|own| own.as_bytes() == line.0)
        };
        let original = |lease: LeaseId| {
            self.replay
                .pairing()
                .original_id(lease.0.cast_unsigned())
                .map_or(lease, |id| LeaseId(id.cast_signed()))
        };
        let differing = || {
            let (old, new) = (self.old.pairs(), self.new.pairs());
            let keys = old
                .iter()
                .filter(|pair| !new.contains(pair))
                .chain(new.iter().filter(|pair| !old.contains(pair)));
            std::collections::BTreeSet::from_iter(keys.map(|pair| pair.0.clone()))
        };
        let has_same_exits = || {
            self.old.runs.iter().all(|(run, old)| {
                self.replay
                    .pairing()
                    .new_run(*run)
                    .and_then(|run| self.new.runs.get(&run))
                    .is_none_or(|new| new.exit == old.exit)
            })
        };
        match effect {
            Effect::KeysAreLost(count, key) => require!(
                old.get(&key.0).is_some(),
                new.get(&key.0).is_none(),
                is_settled(&key.0),
                *count <= differing().len()
            ),
            Effect::KeyIsMissing(key) => require!(
                old.get(&key.0).is_some(),
                new.get(&key.0).is_none(),
                is_settled(&key.0)
            ),
            Effect::OtherLease(key, lease, _) => require!(
                new.history(&key.0)
                    .iter()
                    .rfind(|version| !version.is_tombstone())
                    .is_some_and(|version| version.lease == *lease),
                old.history(&key.0)
                    .iter()
                    .rfind(|version| !version.is_tombstone())
                    .is_some_and(|version| version.lease != original(*lease)
                        || self
                            .replay
                            .pairing()
                            .counterpart_of_id(lease.0.cast_unsigned())
                            != Some(lease.0.cast_unsigned())),
            ),
            Effect::Fails(command) => require!(matches!(
                self.runs(command)?,
                (
                    Run { exit: Some(0), .. },
                    Run {
                        exit: Some(1..),
                        ..
                    }
                )
            )),
            Effect::Ends(command, has_failed) => require!(
                matches!(self.runs(command)?, (Run { exit: None, .. }, Run { exit: Some(code), .. }) if (*code != 0) == *has_failed)
            ),
            Effect::CannotRun(command) => require!(self.runs(command).is_err()),
            Effect::KeepsRunning(command, had_failed) => require!(matches!(
                self.runs(command)?,
                (Run { exit: Some(code), .. }, Run { exit: None, .. }) if (*code != 0) == *had_failed
            )),
            Effect::StillWaits(command) => require!(
                self.runs(command)?.1.lines.is_empty(),
                !self.runs(command)?.0.lines.is_empty()
            ),
            Effect::Succeeds(command) => require!(
                self.runs(command)?.0.exit != Some(0),
                self.runs(command)?.1.exit == Some(0)
            ),
            Effect::OtherExit(command, code) => require!(
                self.runs(command)?.0.exit != Some(*code),
                self.runs(command)?.1.exit == Some(*code)
            ),
            Effect::GetsTurn(command) | Effect::TurnMoves(command, ..) => {
                require!(!self.runs(command)?.1.lines.is_empty());
            }
            Effect::Prints(command, lines) => require!(
                lines.old != lines.new,
                prints(self.runs(command)?.0, &lines.old),
                prints(self.runs(command)?.1, &lines.new)
            ),
            Effect::AlsoPrints(command, line) => require!(prints(self.runs(command)?.1, line)),
            Effect::NoLongerPrints(command, line) => require!(prints(self.runs(command)?.0, line)),
            Effect::KeyExists(key, value) => require!(
                old.get(&key.0).is_none(),
                new.get(&key.0).is_some_and(|pair| pair.value == value.0),
                is_settled(&key.0)
            ),
            Effect::LeasedKeyExists(key) => require!(
                old.get(&key.0).is_none(),
                new.get(&key.0).is_some_and(|pair| pair.lease != 0)
            ),
            Effect::KeysDiffer(count, key) => require!(
                old.get(&key.0) != new.get(&key.0),
                *count >= differing().len()
            ),
            Effect::WriteIsPending(key, _, is_safe) => {
                require!(self.new.record.is_damaged || *is_safe || is_settled(&key.0));
            }
            Effect::ValueDiffers(key, values) => require!(
                values.old != values.new,
                old.get(&key.0)
                    .is_some_and(|pair| pair.value == values.old.0),
                new.get(&key.0)
                    .is_some_and(|pair| pair.value == values.new.0),
                is_settled(&key.0),
            ),
            Effect::LeaseDiffers(key, has_lease) => require!(
                old.get(&key.0)
                    .zip(new.get(&key.0))
                    .is_some_and(
                        |(old, new)| (old.lease == 0, new.lease != 0) == (*has_lease, *has_lease)
                    )
            ),
            Effect::Expires(lease) => require!(self.new.expiry_of(*lease).is_some()),
            Effect::DoesNotExpire(lease) => require!(
                self.new.state().lessor.get(*lease).is_some(),
                self.old.expiry_of(original(*lease)).is_some()
            ),
            Effect::ExpiryMoves(lease, span, is_later) => require!(has_moved(
                self.old.expiry_of(original(*lease)),
                self.new.expiry_of(*lease),
                *span,
                *is_later
            )),
            Effect::LacksQuorum => require!(
                !self.new.record.last().members().any(|member| self
                    .new
                    .record
                    .last()
                    .has_majority(member))
            ),
            Effect::NoLeader => require!(self.new.session.world().leader().is_none()),
            Effect::OtherWinner(new, old, _) => require!(
                old != new,
                self.has_election([Some(*old), Some(*new)], &|_| true)
            ),
            Effect::Elected(member, _) => {
                require!(self.has_election([None, Some(*member)], &|_| true));
            }
            Effect::NotElected(member) => {
                require!(self.has_election([Some(*member), None], &|_| true));
            }
            Effect::ElectionMoves(member, span, is_later) => {
                let time = |item: &Option<Item>| item.as_ref().map(|item| item.time);
                require!(self.has_election([Some(*member); 2], &|found| has_moved(
                    time(&found.old),
                    time(&found.new),
                    *span,
                    *is_later
                )));
            }
            Effect::SameKeys => require!(differing().is_empty()),
            Effect::OnlyHistoryDiffers | Effect::SameResults => {
                require!(differing().is_empty(), has_same_exits());
            }
        }
        Ok(())
    }

    fn check_difference(&self, Difference { old, new, note, .. }: &Difference) -> Check {
        for (item, side) in [(old, &self.old), (new, &self.new)] {
            let entry = item
                .as_ref()
                .and_then(|item| side.session.console_entry_with_id(item.entry?));
            require!(entry.is_none_or(|entry| {
                item.as_ref().is_some_and(|item| {
                    item.time == entry.at.stamp.time && item.event() == entry.content.event()
                })
            }));
        }
        let stops = |item: &Option<Item>, side: &Side<'_>| {
            side.stops_of(side.session.input_of_entry(item.as_ref()?.entry?)?)
        };
        let time = |item: &Option<Item>| {
            item.as_ref()
                .map(|item| item.acquired_at.unwrap_or(item.time))
        };
        if let (Some(old), Some(new), Some(Event::Elected(..))) =
            (old, new, new.as_ref().and_then(Item::event))
        {
            let killers = self.old.killer_before(old).zip(self.new.killer_before(new));
            require!(killers.is_none_or(|(old, new)| self.replay.pairing().original_input(new) == Some(old)));
        }
        match note {
            Some(Note::Skipped(_)) => require!(new.is_none()),
            Some(Note::Moved(span, is_later)) => {
                require!(has_moved(time(old), time(new), *span, *is_later));
            }
            Some(Note::Chance) => {
                require!(old.as_ref().and_then(Item::event) != new.as_ref().and_then(Item::event));
            }
            Some(Note::NowStops(members)) => {
                require!(stops(old, &self.old).is_none_or(|stops| (stops.0 & *members).is_empty()));
            }
            Some(Note::NoLongerStops(members)) => {
                require!(stops(new, &self.new).is_none_or(|stops| (stops.0 & *members).is_empty()));
            }
            Some(Note::HitsLeader(does_now) | Note::UnseatsLeader(does_now)) => require!(
                stops(
                    if *does_now { old } else { new },
                    if *does_now { &self.old } else { &self.new }
                )
                .is_none_or(|stops| !stops.1)
            ),
            Some(Note::Repairs(_) | Note::OtherFaults) => require!(old.is_some(), new.is_some()),
            Some(Note::CausedBy(fault)) => {
                let (item, side) = old
                    .iter()
                    .zip([&self.old])
                    .chain(new.iter().zip([&self.new]))
                    .next()
                    .ok_or("the row is empty")?;
                let is_cause = |entry: &session::model::ConsoleEntry| {
                    Some(entry.id) < item.entry
                        && matches!(&entry.content, EntryContent::Fault(own) if own == fault)
                };
                require!(
                    old.is_none() || new.is_none(),
                    entries(side.session).iter().any(is_cause)
                );
            }
            Some(Note::OtherLetter(old_letter, letter, moved)) => {
                let letter_of =
                    |item: &Option<Item>, side: &Side<'_>| match item.as_ref()?.event()? {
                        Event::LeaseExpired(lease, _) => Some(side.session.lease_letter(*lease)),
                        _ => None,
                    };
                require!(
                    letter_of(old, &self.old).as_ref() == Some(old_letter),
                    letter_of(new, &self.new).as_ref() == Some(letter),
                    moved.is_none_or(|(span, is_later)| has_moved(
                        time(old),
                        time(new),
                        span,
                        is_later
                    )),
                );
            }
            Some(Note::NeverGranted) => {
                let Some(Event::LeaseExpired(lease, _)) = old.as_ref().and_then(Item::event) else {
                    return Err("no lease expired".to_owned());
                };
                let (run, call, _) = self
                    .old
                    .grants()
                    .find(|grant| grant.2 == *lease)
                    .ok_or("the original did not grant it")?;
                let run = self.replay.pairing().new_run(run);
                require!(
                    new.is_none(),
                    !self
                        .new
                        .grants()
                        .any(|grant| (Some(grant.0), grant.1) == (run, call))
                );
            }
            Some(Note::Edited) | None => {}
        }
        Ok(())
    }

    /// An unchanged input must end the same processes, and an unchanged command must have the same status.
    fn check_unchanged(&self, item: &Item) -> Check {
        let entry = item
            .entry
            .and_then(|id| self.new.session.console_entry_with_id(id))
            .ok_or("it has no entry")?;
        let Some(input) = self
            .new
            .session
            .input_of_entry(entry.id)
            .filter(|_| item.event().is_none())
        else {
            return Ok(());
        };
        let original = self
            .replay
            .pairing()
            .original_input(input)
            .ok_or("the original has no such input")?;
        // A planned crash has a row of its own, and can come in the step in which the write is sent.
        let crashed = match self.replay.change().claim {
            what_if::Change::Crash(leader, _) => MemberSet::of(leader.0),
            _ => MemberSet::EMPTY,
        };
        if let Some((old, new)) = self.old.stops_of(original).zip(self.new.stops_of(input))
            && old != new
            && (!old.0.is_empty() || crashed.is_empty() || new.0 != crashed)
        {
            return Err(format!("it stopped {old:?}, and now stops {new:?}"));
        }
        if let EntryContent::Output(output) = entry.content {
            require!(
                self.replay
                    .pairing()
                    .original_run(output.run)
                    .is_some_and(|run| self.old.runs[&run].exit == self.new.runs[&output.run].exit)
            );
        }
        Ok(())
    }
}

pub(crate) fn check(
    (original, record): (&Session, &Record),
    (replay, replayed): (&Replay, &Record),
    comparison: &Comparison,
) -> Check {
    let mut caught_up = original.clone();
    caught_up.advance(replay.session().now().since(original.now()));
    let sides = Sides {
        old: Side::new(&caught_up, record),
        new: Side::new(replay.session(), replayed),
        replay,
        comparison,
    };
    for effect in &comparison.effects {
        sides
            .check_effect(effect)
            .map_err(|error| format!("{error}: {effect:?}"))?;
    }
    for row in &comparison.rows {
        match row {
            Row::Changed(difference) => sides
                .check_difference(difference)
                .map_err(|error| format!("{error}: {difference:.300?}"))?,
            Row::Unchanged(items) => items.iter().try_for_each(|item| {
                sides
                    .check_unchanged(item)
                    .map_err(|error| format!("{error}: {:?}", item.title))
            })?,
        }
    }
    // Only lost data may come before a command that has begun to fail.
    let has_begun_to_fail = |(run, old): (&u64, &Run)| {
        old.exit == Some(0)
            && replay
                .pairing()
                .new_run(*run)
                .and_then(|run| sides.new.runs.get(&run)?.exit)
                .is_some_and(|exit| exit != 0)
    };
    let is_serious = matches!(
        comparison.effects[0],
        Effect::KeysAreLost(..)
            | Effect::OtherLease(..)
            | Effect::Fails(_)
            | Effect::Ends(..)
            | Effect::CannotRun(_)
            | Effect::KeepsRunning(_, false)
            | Effect::StillWaits(_)
    );
    require!(is_serious || !sides.old.runs.iter().any(has_begun_to_fail));
    Ok(())
}
