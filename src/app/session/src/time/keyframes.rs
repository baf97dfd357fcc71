//! Keyframes: full copies of the session state, stored along a branch so that any moment can be
//! reached with a short replay.
//!
//! A keyframe shares almost all of its data with its neighbors. The first keyframe is the oldest
//! moment that the playhead can move back to.

use std::sync::Arc;

use super::{INPUTS_MAX, Position};
use crate::scene::Scene;
use units::Micros;

/// The initial number of events between keyframes. Measured in the web app on an hour of history
/// with one put per second: with 20,000, the median seek takes 34 ms including drawing, and the
/// history uses 9 MB. With 5,000, the figures are 26 ms and 14 MB.
const KEYFRAME_SPACING: u64 = 10_000;

/// The replay cost of one revision applied by one member, measured in events. Revisions are counted
/// separately because a single event can apply hundreds of them.
const COST_PER_REVISION: u64 = 8;
const COST_PER_CPU_SLICE: u64 = 250;

/// The number of recent keyframes that are spaced more closely, because users often revisit the
/// commands they just typed.
const RECENT_KEYFRAMES: usize = 16;
const RECENT_KEYFRAME_SPACING: u64 = 1_000;

/// The number of events, and of inputs, between keyframes in a session that is not expected to
/// rewind. Such a session still needs keyframes, because old history is discarded up to a keyframe.
const SPARSE_KEYFRAME_SPACING: u64 = 1_000_000;
const SPARSE_KEYFRAME_INPUTS: usize = INPUTS_MAX / 8;

/// The upper bound for the number of keyframes per branch. The actual limit is lower for states
/// with many revisions and transcript lines, because those use more memory.
const KEYFRAME_LIMIT_MAX: usize = 640;
const KEYFRAME_LIMIT_MIN: usize = 192;
const TOTAL_CHANGES_BUDGET: u64 = 800_000_000;

/// A stored copy of the session state, from which later states can be replayed.
#[derive(Clone, Debug)]
pub(super) struct Keyframe {
    pub(super) at: Position,
    pub(super) scene: Arc<Scene>,
    /// The estimated cost of replaying all history up to this keyframe, measured in events.
    replay_cost: u64,
}

/// The keyframes of a branch, oldest first. The list is never empty.
#[derive(Clone, Debug)]
pub(super) struct Keyframes(Vec<Keyframe>);

impl Keyframes {
    pub(super) fn new(first: &Scene) -> Self {
        Self(vec![capture_keyframe(first)])
    }

    /// Returns whether a session that is not expected to rewind needs another keyframe.
    pub(super) fn is_sparse_keyframe_due(&self, scene: &Scene) -> bool {
        let last = self.last();
        scene.inputs - last.at.inputs >= SPARSE_KEYFRAME_INPUTS
            || replay_cost(scene).abs_diff(last.replay_cost) >= SPARSE_KEYFRAME_SPACING
    }

    /// Stores the state as a new keyframe if enough has happened since the last one.
    pub(super) fn store_if_due(&mut self, scene: &Scene) {
        // Use `abs_diff`, because the cost decreases when a member loses its data.
        if replay_cost(scene).abs_diff(self.last().replay_cost) < RECENT_KEYFRAME_SPACING {
            return;
        }
        let limit = keyframe_limit(scene);
        if self.0.len() >= limit {
            self.thin_out(limit);
        }
        self.0.push(capture_keyframe(scene));
        let old = self.0.len().saturating_sub(RECENT_KEYFRAMES + 1);
        if old > 0
            && self.0[old]
                .replay_cost
                .abs_diff(self.0[old - 1].replay_cost)
                < KEYFRAME_SPACING
        {
            self.0.remove(old);
        }
    }

    /// Removes older keyframes wherever the resulting gap is at most `3 / limit` of the whole
    /// history. This removes at least a third of the older keyframes, and never the first one.
    fn thin_out(&mut self, limit: usize) {
        let total_cost = self.last().replay_cost.abs_diff(self.first().replay_cost);
        let max_gap = 3 * total_cost / limit as u64;
        let old = std::mem::take(&mut self.0);
        for (index, keyframe) in old.iter().enumerate() {
            let around = self.0.last().zip(old.get(index + 1));
            let gap = around.map(|(before, after)| after.replay_cost.abs_diff(before.replay_cost));
            if index + RECENT_KEYFRAMES >= old.len() || gap.is_none_or(|gap| gap > max_gap) {
                self.0.push(keyframe.clone());
            }
        }
    }

    fn last(&self) -> &Keyframe {
        self.0.last().expect("the first keyframe is never dropped")
    }

    pub(super) fn first(&self) -> &Keyframe {
        self.0.first().expect("the first keyframe is never dropped")
    }

    /// Returns the last keyframe at or before a position, or the first keyframe if the position
    /// precedes all of them.
    pub(super) fn at_or_before(&self, position: Position) -> &Keyframe {
        self.last_matching(|keyframe| keyframe.at <= position)
            .unwrap_or_else(|| self.first())
    }

    /// Returns the last keyframe at or before a time, or the first keyframe if the time precedes
    /// all of them.
    pub(super) fn at_or_before_time(&self, time: Micros) -> &Keyframe {
        self.last_matching(|keyframe| keyframe.at.stamp.time <= time)
            .unwrap_or_else(|| self.first())
    }

    /// Returns the last keyframe strictly before a position.
    pub(super) fn last_before(&self, position: Position) -> Option<&Keyframe> {
        self.last_matching(|keyframe| keyframe.at < position)
    }

    /// Returns the last keyframe that satisfies `predicate`. All matching keyframes must precede
    /// the others.
    fn last_matching(&self, predicate: impl Fn(&Keyframe) -> bool) -> Option<&Keyframe> {
        let count = self.0.partition_point(predicate);
        self.0[..count].last()
    }

    /// Returns the keyframes up to a position, for a branch that forks there. The first keyframe is
    /// always included.
    pub(super) fn truncated_at(&self, position: Position) -> Self {
        let count = self
            .0
            .partition_point(|keyframe| keyframe.at <= position)
            .max(1);
        Self(self.0[..count].to_vec())
    }

    /// Drops the keyframes in the oldest quarter of the history, but never the last keyframe.
    /// Returns the new start of the history.
    pub(super) fn discard_oldest_quarter(&mut self) -> Position {
        let (first, last) = (self.first().replay_cost, self.last().replay_cost);
        let quarter = first + last.saturating_sub(first) / 4;
        let old = self
            .0
            .iter()
            .take_while(|keyframe| keyframe.replay_cost < quarter)
            .count();
        let limit = self.0.len() - 1;
        self.0.drain(..old.max(1).min(limit));
        self.first().at
    }
}

fn capture_keyframe(scene: &Scene) -> Keyframe {
    let mut copy = scene.clone();
    copy.truncate_output_for_keyframe();
    Keyframe {
        at: scene.position(),
        scene: Arc::new(copy),
        replay_cost: replay_cost(scene),
    }
}

/// Returns the maximum number of keyframes, which shrinks as the number of revisions and transcript
/// lines grows.
fn keyframe_limit(scene: &Scene) -> usize {
    let lines = scene
        .transcripts()
        .map(|(_, transcript)| transcript.next_id());
    let changes = scene.highest_applied_revision() + lines.sum::<u64>();
    let limit = usize::try_from(TOTAL_CHANGES_BUDGET / changes.max(1));
    limit.map_or(KEYFRAME_LIMIT_MAX, |count| {
        count.clamp(KEYFRAME_LIMIT_MIN, KEYFRAME_LIMIT_MAX)
    })
}

fn replay_cost(scene: &Scene) -> u64 {
    let applied = scene
        .world
        .nodes()
        .map(|node| node.state().store.revision());
    scene.world.event_count()
        + COST_PER_REVISION * applied.sum::<u64>()
        + COST_PER_CPU_SLICE * scene.cpu_slices
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ExternalAction, Input, Session, time::Seek};
    use sim::Config;

    /// Builds the keyframes of a very long history, which has been thinned out many times.
    fn keyframes_of_long_history() -> Keyframes {
        let mut all = Keyframes::new(&Scene::new(Config::tutorial()));
        for index in 1..=20_000 {
            if all.0.len() >= KEYFRAME_LIMIT_MIN {
                all.thin_out(KEYFRAME_LIMIT_MIN);
            }
            let work = index * KEYFRAME_SPACING;
            all.0.push(Keyframe {
                replay_cost: work,
                ..all.first().clone()
            });
        }
        all
    }

    #[test]
    fn long_history_has_bounded_keyframe_count_and_gaps() {
        let all = keyframes_of_long_history();
        let gaps = all
            .0
            .windows(2)
            .map(|keyframes| keyframes[1].replay_cost - keyframes[0].replay_cost);
        assert!(all.0.len() <= KEYFRAME_LIMIT_MIN);
        assert!(gaps.max().unwrap_or(0) <= all.last().replay_cost / 60);
    }

    #[test]
    fn thinning_drops_about_a_third_of_the_keyframes() {
        let mut all = keyframes_of_long_history();
        while all.0.len() < KEYFRAME_LIMIT_MIN {
            let work = all.last().replay_cost + KEYFRAME_SPACING;
            all.0.push(Keyframe {
                replay_cost: work,
                ..all.last().clone()
            });
        }
        all.thin_out(KEYFRAME_LIMIT_MIN);
        assert!(all.0.len() <= KEYFRAME_LIMIT_MIN * 2 / 3 + RECENT_KEYFRAMES);
    }

    #[test]
    fn infinite_loop_gets_keyframes_in_proportion_to_its_cost() {
        let mut session = Session::new(Config::tutorial());
        let (shell, line) = ("shell 1".to_owned(), "while :; do :; done".to_owned());
        assert_eq!(session.apply_input(Input::Submit { shell, line }), Ok(()));
        session.advance(Micros::from_secs(1));
        let kept = session.branches[0].keyframes.0.len() as u64;
        assert!(
            kept > 1_000 * COST_PER_CPU_SLICE / KEYFRAME_SPACING,
            "{kept}"
        );
    }

    #[test]
    fn session_that_prefers_memory_has_fewer_keyframes_and_the_same_states() {
        let mut sessions = [(); 2].map(|()| Session::new(Config::tutorial()));
        sessions[1].prefer_memory_over_seek_speed();
        let [dense, sparse] = sessions.map(|mut session| {
            let (shell, line) = ("shell 1".to_owned(), "while :; do :; done".to_owned());
            assert_eq!(session.apply_input(Input::Submit { shell, line }), Ok(()));
            session.advance(Micros::from_secs(1));
            assert_eq!(session.seek(Seek::To(Micros::from_ms(500))), Ok(()));
            (session.branches[0].keyframes.0.len(), session.hash())
        });
        assert!(sparse.0 * 10 < dense.0, "{sparse:?} and {dense:?}");
        assert_eq!(sparse.1, dense.1);
    }

    #[test]
    fn session_past_the_limit_frees_old_history_and_keeps_its_first_inputs_as_a_script() {
        let mut session = Session::with_ready_cluster(Config::tutorial());
        session.prefer_memory_over_seek_speed();
        session.keep_running_past_limits();
        for _ in 0..=INPUTS_MAX {
            let (call, action) = (1, ExternalAction::Gone);
            assert_eq!(
                session.apply_input(Input::External { call, action }),
                Ok(())
            );
            session.advance(Micros(5_000));
        }
        let discarded = session.branches[0].discarded_inputs;
        assert!((1..INPUTS_MAX / 2).contains(&discarded), "{discarded}");
        let recorded = session.to_script().map(|script| script.inputs().count());
        assert_eq!(recorded, Some(INPUTS_MAX));
    }

    #[test]
    fn discarding_old_history_keeps_the_last_remaining_keyframe() {
        let mut all = Keyframes::new(&Scene::new(Config::tutorial()));
        assert_eq!(all.discard_oldest_quarter(), all.last().at);
    }

    #[test]
    fn discarding_old_history_drops_about_a_quarter() {
        let mut all = keyframes_of_long_history();
        let work = all.last().replay_cost;
        all.discard_oldest_quarter();
        let left = all.last().replay_cost - all.first().replay_cost;
        assert!(
            (work * 5 / 8..=work * 3 / 4).contains(&left),
            "{left} of {work}"
        );
    }
}
