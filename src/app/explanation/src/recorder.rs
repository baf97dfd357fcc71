//! Replays the parts of a session that an explanation needs.

use std::sync::Arc;

use session::{FactReplay, Session};
use sim::{DecisionId, facts::Fact};
use units::{Arrange as _, Micros};

use crate::{MemberState, recording::Recording};

/// The number of steps that are recorded in a row. An idle cluster of three takes about four minutes for them.
const STEPS_MAX: usize = 20_000;

/// Gets each step, and the index that its moment has.
pub(crate) type Visitor<'a> = dyn FnMut(&FactReplay<'_>, usize) + 'a;

pub(crate) struct Recorder<'a> {
    replay: FactReplay<'a>,
    recording: Recording,
    /// The number of steps since the latest gap.
    steps: usize,
}

impl<'a> Recorder<'a> {
    /// Starts just before the time `from`.
    pub(crate) fn new(session: &'a Session, from: Micros) -> Self {
        let mut recorder = Self {
            replay: session.replay_facts(from),
            recording: Recording::default(),
            steps: 0,
        };
        recorder.add_moment(None);
        recorder
    }

    pub(crate) const fn replay(&self) -> &FactReplay<'a> {
        &self.replay
    }

    /// Returns the index of the latest moment.
    pub(crate) const fn moment(&self) -> usize {
        self.recording.moments.len() - 1
    }

    /// `before` is `None` for the state with which a part starts.
    fn add_moment(&mut self, before: Option<Arc<[MemberState]>>) {
        let states = MemberState::all_in(self.replay.world());
        let after = before
            .clone()
            .filter(|before| **before == *states)
            .unwrap_or_else(|| states.into());
        let before = before.unwrap_or_else(|| Arc::clone(&after));
        self.recording.add_moment(&mut self.replay, before, after);
    }

    /// Records one step. Returns `false` at the playhead, and after too many steps in a row.
    fn step(&mut self, visit: &mut Visitor<'_>) -> bool {
        if self.steps == STEPS_MAX {
            self.recording.is_cut_short = true;
            return false;
        }
        if !self.replay.step() {
            return false;
        }
        self.steps += 1;
        visit(&self.replay, self.recording.moments.len());
        self.add_moment(
            self.recording
                .moments
                .last()
                .map(|last| Arc::clone(&last.after)),
        );
        true
    }

    /// Records up to and including the step for which `is_last` holds. Returns whether there was one.
    pub(crate) fn record_until(
        &mut self,
        is_last: &mut dyn FnMut(&FactReplay<'_>, usize) -> bool,
    ) -> bool {
        let mut has_ended = false;
        while !has_ended && self.step(&mut |replay, moment| has_ended = is_last(replay, moment)) {}
        has_ended
    }

    /// Leaves out the steps before `time`.
    pub(crate) fn skip_to(&mut self, time: Micros, visit: &mut Visitor<'_>) {
        if self.replay.skip_to(time) {
            (self.steps, self.recording.has_gaps) = (0, true);
            visit(&self.replay, self.recording.moments.len());
            self.add_moment(None);
        }
    }

    /// Records every step up to and including those at `time`. Of too many, it leaves out the middle.
    pub(crate) fn record_through(&mut self, time: Micros, visit: &mut Visitor<'_>) {
        while self.replay.next_time().is_some_and(|next| next <= time) {
            if self.steps == STEPS_MAX {
                self.skip_to(time, visit);
                self.steps = 0;
            }
            self.step(visit);
        }
    }

    /// Records only the steps at these times.
    pub(crate) fn record_instants(&mut self, mut times: Vec<Micros>, visit: &mut Visitor<'_>) {
        times.arrange();
        for time in times {
            self.skip_to(time, visit);
            self.record_through(time, visit);
        }
    }

    /// Goes on until the messages in flight have arrived, their receivers have written what they got, and the
    /// responses have arrived in turn. It does not go past `limit`.
    pub(crate) fn settle(&mut self, limit: Micros) {
        for _ in ["messages", "disk syncs", "responses"] {
            let end = self.replay.world().end_of_pending_work().min(Some(limit));
            while self.steps < STEPS_MAX
                && self
                    .replay
                    .next_time()
                    .is_some_and(|next| Some(next) <= end)
            {
                self.step(&mut |_, _| {});
            }
        }
    }

    /// Ends the recording once the messages of its last step have their fates.
    pub(crate) fn finish(mut self) -> Recording {
        self.settle(Micros::MAX);
        self.recording
    }
}

/// Returns a replay just after the step with this decision, and the decision's member and causing packet.
pub(crate) fn replay_decision(
    session: &Session,
    wanted: DecisionId,
) -> Option<(FactReplay<'_>, usize, Option<u64>, raft::Decision)> {
    let mut replay = session.replay_facts(wanted.at);
    while replay.step() && replay.world().now() <= wanted.at {
        let own = replay
            .facts
            .iter()
            .find(|fact| matches!(fact, Fact::Decided { id, .. } if *id == wanted));
        if let Some((member, packet, decision)) = own.and_then(crate::recording::raft_decision) {
            return Some((replay, member, packet, decision));
        }
    }
    None
}
