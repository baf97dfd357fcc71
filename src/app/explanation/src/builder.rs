//! Collects an explanation's rows, adds the faults and elections between them, and folds repeats.

use std::sync::Arc;

use raft::{Decision, Role};
use sim::{Power, facts::Fact};
use units::{Arrange as _, MemberIndex, MemberSet, Micros};

use crate::{
    Advice, Answer, Arrow, Explanation, Lane, MemberState, Row, Step, Subject, WAIT_MIN, Win,
    faults::{link_change, power_changes},
    recording::{At, MessageAt, Moment, Recording},
};

/// The number of rows that a long explanation keeps at each end.
const END_ROWS: usize = 12;

/// A row, and its place among the facts.
pub(crate) struct Draft {
    at: At,
    pub(crate) row: Row,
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
}

const fn faults(state: &MemberState) -> (Power, MemberSet) {
    (state.power, state.cut_links)
}

/// Adds `next` to `row` if it is the same step, in the same state of the cluster.
fn fold(row: &mut Row, next: &Row) -> bool {
    if !row
        .members
        .iter()
        .map(faults)
        .eq(next.members.iter().map(faults))
    {
        return false;
    }
    if (&row.step, &row.actors) == (&next.step, &next.actors) {
        row.times += 1;
        let is_new = |new: &&Arrow| {
            row.arrows
                .iter()
                .all(|old| (old.from, old.to) != (new.from, new.to))
        };
        let new: Vec<Arrow> = next.arrows.iter().filter(is_new).copied().collect();
        row.arrows.extend(new);
        return true;
    }
    let [mut own, mut other] = [row.step.clone(), next.step.clone()];
    let Some((first, second)) = own.group_mut().zip(other.group_mut()) else {
        return false;
    };
    let (are_distinct, both) = ((*first & *second).is_empty(), *first | *second);
    (*first, *second) = (both, both);
    // A gap that is drawn between two rows must not be lost.
    let can_share =
        own == other && are_distinct && row.times == 1 && next.at.since(row.at) < WAIT_MIN;
    if can_share {
        row.actors.extend(&next.actors);
        row.arrows.extend(&next.arrows);
        (row.step, row.at, row.stored_on, row.members) =
            (own, next.at, next.stored_on, Arc::clone(&next.members));
    }
    can_share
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
    /// The moment before which faults are shown, if that is after the last row.
    pub(crate) end: Option<usize>,
}

impl<'a> Builder<'a> {
    pub(crate) const fn new(recording: &'a Recording) -> Self {
        Self {
            recording,
            drafts: Vec::new(),
            start: None,
            end: None,
        }
    }

    /// Adds a step, which `actor` or nobody takes.
    pub(crate) fn add(&mut self, at: At, actor: Option<Lane>, step: Step) -> &mut Draft {
        let moment = &self.recording.moments[at.0];
        let row = Row {
            at: moment.time,
            skipped: 0,
            members: match (actor, &step) {
                (Some(Lane::Member(_)), _) => members_during(moment),
                (_, Step::GaveUp(_)) => Arc::clone(&moment.before),
                _ => Arc::clone(&moment.after),
            },
            step,
            actors: actor.into_iter().collect(),
            times: 1,
            arrows: Vec::new(),
            cause: None,
            stored_on: MemberSet::EMPTY,
            is_detail: false,
        };
        self.drafts.push_mut(Draft { at, row })
    }

    pub(crate) fn member(&mut self, at: At, member: usize, step: Step) -> &mut Draft {
        self.add(at, Some(Lane::Member(member)), step)
    }

    /// Adds the step in which a member sends a Raft message.
    pub(crate) fn message(&mut self, sent: MessageAt<'_>, step: Step) -> &mut Draft {
        let arrows = self.recording.arrows(&[sent]);
        self.member(sent.at, sent.packet.from, step).arrows(arrows)
    }

    pub(crate) fn has_row_at(&self, at: At) -> bool {
        self.drafts.iter().any(|draft| draft.at == at)
    }

    /// Returns the first moment of the rows so far, the last one of those that are no details, and the last one.
    fn range(&self) -> Option<[usize; 3]> {
        let moments = || self.drafts.iter().map(|draft| draft.at.0);
        let main = self.drafts.iter().filter(|draft| !draft.row.is_detail);
        Some([
            moments().chain(self.start).min()?,
            main.map(|draft| draft.at.0).chain(self.end).max()?,
            moments().chain(self.end).max()?,
        ])
    }

    /// Adds the row in which a member won a term, with a link to that election.
    pub(crate) fn add_election(&mut self, at: At, member: usize, term: units::Term) {
        let Some(round) = self.recording.winning_round(member, term) else {
            return;
        };
        if !self.has_row_at(at) {
            self.member(at, member, Step::Elected(Win::of(round)))
                .row
                .cause = Some(Subject::Election {
                candidate: MemberIndex(member),
                round: round.id,
            });
        }
    }

    /// Adds a row for each election that was won, and each leader that stepped down, between the rows so far.
    pub(crate) fn add_leader_changes(&mut self) {
        let (Some([first, last, _]), recording) = (self.range(), self.recording) else {
            return;
        };
        for (at, fact) in (first..last).flat_map(|moment| recording.facts_in(moment)) {
            let &Fact::Decided {
                id,
                member,
                decision: sim::Decision::Raft(decision),
                ..
            } = fact
            else {
                continue;
            };
            let before = recording.moments[at.0].before.get(member);
            let led = before
                .filter(|state| state.role == Some(Role::Leader))
                .map(|state| state.term);
            let has_stepped_down = match decision {
                Decision::Elected { term, .. } => {
                    self.add_election(at, member, term);
                    false
                }
                Decision::HigherTerm { old, .. } => led == Some(old),
                _ => matches!(decision, Decision::QuorumLost { .. }),
            };
            if has_stepped_down {
                self.member(at, member, Step::SteppedDown(MemberIndex(member)))
                    .row
                    .cause = Some(Subject::StepDown(id));
            }
        }
    }

    /// Adds the first long wait of a member for its disk that is under way in one of `moments`. Returns whether there
    /// was one.
    pub(crate) fn add_disk_wait(
        &mut self,
        member: usize,
        mut moments: impl Iterator<Item = usize>,
    ) -> bool {
        let is_shown = |draft: &Draft| matches!(draft.row.step, Step::WaitedForDisk(own, _) if own.0 == member);
        let found = moments
            .find_map(|moment| Some((moment, self.recording.moments[moment].disk_wait(member)?)));
        if let Some((moment, left)) = found.filter(|_| !self.drafts.iter().any(is_shown)) {
            self.member(
                (moment, usize::MAX),
                member,
                Step::WaitedForDisk(MemberIndex(member), left),
            );
        }
        found.is_some()
    }

    /// Adds the waits for a disk that began or ended with a member's row.
    fn add_disk_waits(&mut self, moments: std::ops::Range<usize>) {
        let all = &self.recording.moments;
        for member in 0..self.recording.names.members.len() {
            let own = self
                .drafts
                .iter()
                .filter(|draft| !draft.row.is_detail && draft.row.actors == [Lane::Member(member)]);
            let rows: Vec<(usize, Micros)> = own.map(|draft| (draft.at.0, draft.row.at)).collect();
            let matters = |moment: &usize| {
                let end = all[*moment].syncs_until.get(member);
                rows.iter()
                    .any(|(own, time)| own == moment || Some(time) == end)
            };
            self.add_disk_wait(member, moments.clone().filter(matters));
        }
    }

    pub(crate) fn add_faults_in(&mut self, index: usize, are_details: bool) {
        let moment = &self.recording.moments[index];
        if Arc::ptr_eq(&moment.before, &moment.after) {
            return;
        }
        let rows = || {
            self.drafts
                .iter()
                .filter(|draft| draft.at.0 == index)
                .map(|draft| &draft.row)
        };
        // A command can inject a fault and then send a request, and a member can act and then crash.
        let has_acted = rows().any(|row| {
            row.actors
                .iter()
                .any(|actor| matches!(actor, Lane::Member(_)))
        });
        // The next command can run in the step in which a client gives up.
        let has_given_up = rows().any(|row| matches!(row.step, Step::GaveUp(_)));
        let start = if has_given_up { usize::MAX } else { 0 };
        let end = if has_acted { usize::MAX } else { start };
        let [starts, stops] = power_changes(moment);
        let stops = stops.into_iter().map(|step| (end, step));
        let starts = starts.into_iter().map(|step| (start, step));
        for (place, step) in starts
            .chain(stops)
            .chain(link_change(moment).map(|step| (start, step)))
        {
            self.add((index, place), None, step).detail_if(are_details);
        }
    }

    pub(crate) fn finish(mut self, answer: Answer, advice: Option<Advice>) -> Explanation {
        if let Some([first, last_main, last]) = self.range() {
            (first..last).for_each(|moment| self.add_faults_in(moment, moment >= last_main));
            self.add_disk_waits(first.max(1)..last_main);
        }
        // Within one place, a fault comes first, then what it breaks, and then what anyone does about it.
        self.drafts.arrange_by_key(|draft| {
            let is_damage = matches!(
                draft.row.step,
                Step::ConnectionBroke(_) | Step::LostFromLog(..)
            );
            (draft.at, !draft.row.actors.is_empty(), is_damage)
        });
        let mut rows: Vec<Row> = Vec::new();
        for Draft { mut row, .. } in self.drafts {
            row.cause
                .take_if(|cause| rows.iter().any(|earlier| earlier.cause == Some(*cause)));
            // The faults of one command are applied one by one, and only the last state matters.
            let is_cut =
                |row: &Row| matches!(row.step, Step::LinksCut(_) | Step::CutOff(_) | Step::Healed);
            rows.pop_if(|last| last.at == row.at && is_cut(last) && is_cut(&row));
            let last = rows
                .iter_mut()
                .rfind(|earlier| earlier.is_detail == row.is_detail);
            if !last.is_some_and(|last| fold(last, &row)) {
                rows.push(row);
            }
        }
        rows.arrange_by_key(|row| row.at);
        if rows.len() > 2 * END_ROWS + 1 {
            let skipped = rows.drain(END_ROWS..rows.len() - END_ROWS).count();
            rows[END_ROWS].skipped = skipped;
        }
        Explanation {
            answer,
            advice,
            names: self.recording.names.clone(),
            rows,
            took: None,
            is_cut_short: self.recording.is_cut_short,
        }
    }
}

/// Returns the explanation of something that the stored history no longer has.
pub(crate) fn unknown() -> Explanation {
    Builder::new(&Recording::default()).finish(Answer::Unknown, None)
}
