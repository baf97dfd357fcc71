//! Collects an explanation's rows, adds the faults and elections between them, and folds repeats.

use std::sync::Arc;

use raft::{Decision, Role};
use sim::Power;
use units::Arrange as _;

use crate::{
    Advice, Answer, Arrow, Explanation, Lane, MemberState, Row, Step, Subject, WAIT_MIN,
    recording::{At, Moment, Recording, Sent},
};

/// The number of rows that a long explanation keeps at each end.
const END_ROWS: usize = 12;

type StepOfMembers = fn(String) -> Step;

/// A row whose step does not have its actors' names yet, so that rows of several members can be folded.
pub(crate) struct Draft {
    at: At,
    step: Box<dyn Fn(String) -> Step>,
    row: Row,
}

impl Draft {
    pub(crate) fn arrows(&mut self, arrows: impl IntoIterator<Item = Arrow>) -> &mut Self {
        self.row.arrows.extend(arrows);
        self
    }

    pub(crate) const fn detail_if(&mut self, is_detail: bool) -> &mut Self {
        self.row.is_detail = is_detail;
        self
    }

    pub(crate) fn caused_by(&mut self, cause: Subject) {
        self.row.cause = Some(cause);
    }

    /// Adds `next` to this row if it is the same step, in the same state of the cluster.
    fn fold(&mut self, next: &Self) -> bool {
        let (own, other) = (&mut self.row, &next.row);
        let is_repeat = own.actors == other.actors;
        let is_simultaneous = own.times == 1
            && other.at.since(own.at) < WAIT_MIN
            && other.actors.iter().all(|actor| !own.actors.contains(actor));
        let is_same = (self.step)(String::new()) == (next.step)(String::new())
            && own.is_detail == other.is_detail;
        let has_same_faults = own
            .members
            .iter()
            .map(faults)
            .eq(other.members.iter().map(faults));
        if !is_same || !has_same_faults || !(is_repeat || is_simultaneous) {
            return false;
        }
        if is_repeat {
            own.times += 1;
            let is_new = |new: &&Arrow| {
                own.arrows
                    .iter()
                    .all(|old| (old.from, old.to) != (new.from, new.to))
            };
            let new: Vec<Arrow> = other.arrows.iter().filter(is_new).copied().collect();
            own.arrows.extend(new);
        } else {
            own.actors.extend(&other.actors);
            own.arrows.extend(&other.arrows);
            (own.at, own.members) = (other.at, Arc::clone(&other.members));
        }
        true
    }
}

const fn faults(state: &MemberState) -> (Power, u64) {
    (state.power, state.cut_links)
}

/// Returns the members as they were while a moment's facts happened. A member stops after them.
fn members_during(moment: &Moment) -> Arc<[MemberState]> {
    let states =
        moment
            .after
            .iter()
            .enumerate()
            .map(|(member, after)| match moment.before.get(member) {
                Some(before)
                    if before.power == Power::Up
                        && (after.power != Power::Up || after.epoch != before.epoch) =>
                {
                    *before
                }
                _ => *after,
            });
    states.collect()
}

pub(crate) struct Builder<'a> {
    pub(crate) recording: &'a Recording,
    drafts: Vec<Draft>,
    /// The moment from which faults are shown, if that is before the first row.
    pub(crate) start: Option<usize>,
}

impl<'a> Builder<'a> {
    pub(crate) const fn new(recording: &'a Recording) -> Self {
        let drafts = Vec::new();
        Self {
            recording,
            drafts,
            start: None,
        }
    }

    fn push(
        &mut self,
        at: At,
        actor: Option<Lane>,
        step: Box<dyn Fn(String) -> Step>,
    ) -> &mut Draft {
        let moment = &self.recording.moments[at.0];
        let row = Row {
            at: moment.time,
            skipped: 0,
            step: step(String::new()),
            actors: actor.into_iter().collect(),
            times: 1,
            arrows: Vec::new(),
            members: match actor {
                Some(Lane::Member(_)) => members_during(moment),
                _ if matches!(step(String::new()), Step::GaveUp(_)) => Arc::clone(&moment.before),
                _ => Arc::clone(&moment.after),
            },
            cause: None,
            is_detail: false,
        };
        self.drafts.push(Draft { at, step, row });
        self.drafts.last_mut().expect("a draft was just added")
    }

    /// Adds a member's step. `step` gets the names of all members that take it together.
    pub(crate) fn member(
        &mut self,
        at: At,
        member: usize,
        step: impl Fn(String) -> Step + 'static,
    ) -> &mut Draft {
        self.push(at, Some(Lane::Member(member)), Box::new(step))
    }

    /// Adds the step in which a member sends a Raft message.
    pub(crate) fn message(
        &mut self,
        sent: Sent<'_>,
        step: impl Fn(String) -> Step + 'static,
    ) -> &mut Draft {
        let arrow = self.recording.arrow(sent.packet, sent.message.name());
        self.member(sent.at, sent.packet.from, step).arrows([arrow])
    }

    /// Adds a client's step, or one that nobody takes.
    pub(crate) fn other(&mut self, at: At, actor: Option<Lane>, step: Step) -> &mut Draft {
        self.push(at, actor, Box::new(move |_| step.clone()))
    }

    pub(crate) fn arrows(&self, sent: &[Sent<'_>]) -> Vec<Arrow> {
        let arrow = |sent: &Sent<'_>| self.recording.arrow(sent.packet, sent.message.name());
        sent.iter().map(arrow).collect()
    }

    pub(crate) fn has_step(&self, at: At, step: &Step) -> bool {
        self.drafts
            .iter()
            .any(|draft| draft.at == at && draft.row.step == *step)
    }

    /// Returns the first and the last place of the rows so far.
    fn range(&self) -> Option<(At, At)> {
        let places = || self.drafts.iter().map(|draft| draft.at);
        places()
            .chain(self.start.map(|moment| (moment, 0)))
            .min()
            .zip(places().max())
    }

    /// Adds a row for each election that was won, and each leader that stepped down, between the rows so far.
    pub(crate) fn add_leader_changes(&mut self) {
        let (Some((first, last)), recording) = (self.range(), self.recording) else {
            return;
        };
        for (at, member, _, decision) in recording
            .decisions()
            .into_iter()
            .filter(|found| (first.0..last.0).contains(&found.0.0))
        {
            let (name, time) = (recording.name(member), recording.time(at));
            let was_leader = recording.moments[at.0]
                .before
                .get(member)
                .is_some_and(|state| state.role == Some(Role::Leader));
            match decision {
                Decision::Elected {
                    term,
                    votes,
                    voters,
                } => {
                    let row = self.member(at, member, move |who| {
                        Step::Elected(who, term.0, votes, voters)
                    });
                    row.caused_by(Subject::Election {
                        candidate: name,
                        at: time,
                    });
                }
                Decision::QuorumLost { .. } | Decision::HigherTerm { .. } if was_leader => {
                    self.member(at, member, Step::SteppedDown)
                        .caused_by(Subject::StepDown {
                            leader: name,
                            at: time,
                        });
                }
                _ => {}
            }
        }
    }

    pub(crate) fn add_faults_in(&mut self, index: usize) {
        let recording = self.recording;
        let Moment { before, after, .. } = &recording.moments[index];
        let changed = |is_wanted: &dyn Fn(Power, Power) -> bool| {
            let states = before.iter().zip(after.iter()).enumerate();
            let members = states.filter(|(_, (old, new))| {
                (old.power, old.epoch) != (new.power, new.epoch) && is_wanted(old.power, new.power)
            });
            recording.names(&members.map(|(member, _)| member).collect::<Vec<_>>())
        };
        // A command can inject a fault and then send a request, and a member can act and then crash.
        let is_member = |actor: &Lane| matches!(actor, Lane::Member(_));
        let has_acted = self
            .drafts
            .iter()
            .any(|draft| draft.at.0 == index && draft.row.actors.iter().any(is_member));
        let has_given_up = self
            .drafts
            .iter()
            .any(|draft| draft.at.0 == index && matches!(draft.row.step, Step::GaveUp(_)));
        // The next command can run in the step in which a client gives up.
        let start = if has_given_up { usize::MAX } else { 0 };
        let end = if has_acted { usize::MAX } else { start };
        let changes: [(usize, StepOfMembers, String); 5] = [
            (
                end,
                Step::Restarted,
                changed(&|old, new| old == Power::Up && new == Power::Up),
            ),
            (start, Step::Started, changed(&|old, _| old == Power::Down)),
            (
                start,
                Step::Thawed,
                changed(&|old, new| old == Power::Frozen && new == Power::Up),
            ),
            (end, Step::Stopped, changed(&|_, new| new == Power::Down)),
            (end, Step::Froze, changed(&|_, new| new == Power::Frozen)),
        ];
        for (place, step, names) in changes.into_iter().filter(|change| !change.2.is_empty()) {
            self.other((index, place), None, step(names));
        }
        let links = |states: &[MemberState]| {
            states
                .iter()
                .map(|state| state.outgoing_cuts)
                .collect::<Vec<_>>()
        };
        if before.len() == after.len() && links(before) != links(after) {
            self.other((index, start), None, describe_links(recording, after));
        }
    }

    pub(crate) fn finish(mut self, answer: Answer, advice: Option<Advice>) -> Explanation {
        if let Some((first, last)) = self.range() {
            (first.0..last.0).for_each(|moment| self.add_faults_in(moment));
        }
        // Within one place, a fault comes first, then what it breaks, and then what anyone does about it.
        self.drafts.arrange_by_key(|draft| {
            let is_damage = matches!(
                draft.row.step,
                Step::ConnectionBroke(_) | Step::LostFromLog(_)
            );
            (draft.at, !draft.row.actors.is_empty(), is_damage)
        });
        let mut folded: Vec<Draft> = Vec::new();
        for draft in self.drafts {
            // The faults of one command are applied one by one, and only the last state matters.
            let is_cut =
                |row: &Row| matches!(row.step, Step::LinksCut(_) | Step::CutOff(_) | Step::Healed);
            folded.pop_if(|last| {
                last.row.at == draft.row.at && is_cut(&last.row) && is_cut(&draft.row)
            });
            let peers = folded.iter_mut().rev();
            let mut shown = peers.filter(|earlier| earlier.row.is_detail == draft.row.is_detail);
            if !shown.next().is_some_and(|last| last.fold(&draft)) {
                folded.push(draft);
            }
        }
        let recording = self.recording;
        let mut rows: Vec<Row> = folded
            .into_iter()
            .map(|draft| name_actors(recording, draft))
            .collect();
        rows.arrange_by_key(|row| row.at);
        if rows.len() > 2 * END_ROWS + 1 {
            let skipped = rows.drain(END_ROWS..rows.len() - END_ROWS).count();
            rows[END_ROWS].skipped = skipped;
        }
        Explanation {
            answer,
            advice,
            members: recording.names.clone(),
            rows,
            took: None,
            is_cut_short: recording.is_cut_short,
        }
    }
}

fn name_actors(recording: &Recording, Draft { step, row, .. }: Draft) -> Row {
    let members = row.actors.iter().filter_map(|actor| match actor {
        Lane::Member(member) => Some(*member),
        Lane::Client(_) => None,
    });
    let step = step(recording.names(&members.collect::<Vec<_>>()));
    Row { step, ..row }
}

fn describe_links(recording: &Recording, states: &[MemberState]) -> Step {
    let pairs =
        (0..states.len()).flat_map(|one| (one + 1..states.len()).map(move |other| (one, other)));
    let cut: Vec<_> = pairs
        .filter(|(one, other)| states[*one].is_cut_from(*other))
        .collect();
    let is_cut = |from: usize, to: usize| states[from].outgoing_cuts >> to & 1 == 1;
    let is_alone = |member: &usize| {
        let is_own = |(one, other): &(usize, usize)| {
            [one, other].contains(&member) && is_cut(*one, *other) && is_cut(*other, *one)
        };
        cut.len() > 1 && cut.len() == states.len() - 1 && cut.iter().all(is_own)
    };
    let names = cut.iter().map(
        |&(one, other)| match (is_cut(one, other), is_cut(other, one)) {
            (true, true) => format!("{}–{}", recording.name(one), recording.name(other)),
            (true, false) => format!("{}→{}", recording.name(one), recording.name(other)),
            (false, _) => format!("{}→{}", recording.name(other), recording.name(one)),
        },
    );
    match (0..states.len()).find(is_alone) {
        Some(member) => Step::CutOff(recording.name(member)),
        None if cut.is_empty() => Step::Healed,
        None => Step::LinksCut(names.collect::<Vec<_>>().join(", ")),
    }
}

/// Returns the other voters that `member` cannot exchange messages with.
pub(crate) fn out_of_reach(states: &[MemberState], member: usize) -> Vec<usize> {
    let is_lost = |other: &usize| {
        let state = &states[*other];
        *other != member
            && state.is_voter
            && (state.power != Power::Up || state.is_cut_from(member))
    };
    (0..states.len()).filter(is_lost).collect()
}
