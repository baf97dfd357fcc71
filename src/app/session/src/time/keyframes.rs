//! Whole scenes kept along a branch, so that any moment is a short replay away.
//!
//! A kept scene shares almost everything with its neighbours. The first one is the oldest moment
//! that can be gone back to.

use std::sync::Arc;

use super::Position;
use crate::scene::Scene;
use units::Micros;

/// Events between two keyframes at first. Measured in the page, an hour with a put a second: with
/// 20,000 a seek takes 34 ms at the median, drawing included, and history 9 MB; with 5,000 it is
/// 26 ms and 14 MB.
const EVENTS: u64 = 10_000;

/// What else takes as long as so many events: a revision that a member applies, for one event can
/// bring hundreds, and a turn of a program that computes without end.
const EVENTS_A_REVISION: u64 = 8;
const EVENTS_A_TURN: u64 = 250;

/// The newest are nearer to each other: what was just typed is looked at again and again.
const NEWEST: usize = 16;
const EVENTS_OF_NEWEST: u64 = 1_000;

/// Keyframes of one branch; when there are more, some go. A scene with more revisions and printed
/// lines takes more memory, so there are fewer then.
const KEYFRAMES_MAX: usize = 640;
const KEYFRAMES_LEAST: usize = 192;
const CHANGES_OF_ALL: u64 = 800_000_000;

/// One kept scene.
#[derive(Clone, Debug)]
pub(super) struct Keyframe {
    pub(super) at: Position,
    pub(super) scene: Arc<Scene>,
    /// What it takes to live through all before it, in events.
    work: u64,
}

/// The kept scenes of a branch, oldest first; never none.
#[derive(Clone, Debug)]
pub(super) struct Keyframes(Vec<Keyframe>);

impl Keyframes {
    pub(super) fn new(first: &Scene) -> Self {
        Self(vec![keyframe(first)])
    }

    /// Keeps the scene if the last kept one is far enough behind.
    pub(super) fn offer(&mut self, scene: &Scene) {
        // A member that lost its data has less behind it than before.
        if work(scene).abs_diff(self.last().work) < EVENTS_OF_NEWEST {
            return;
        }
        let most = most(scene);
        if self.0.len() >= most {
            self.thin(most);
        }
        self.0.push(keyframe(scene));
        let old = self.0.len().saturating_sub(NEWEST + 1);
        if old > 0 && self.0[old].work.abs_diff(self.0[old - 1].work) < EVENTS {
            self.0.remove(old);
        }
    }

    /// Drops those without which no more than three parts of `most` of all would lie between two:
    /// a third of the older ones at least, and never the first.
    fn thin(&mut self, most: usize) {
        let all = self.last().work.abs_diff(self.first().work);
        let widest = 3 * all / most as u64;
        let old = std::mem::take(&mut self.0);
        for (place, keyframe) in old.iter().enumerate() {
            let around = self.0.last().zip(old.get(place + 1));
            let gap = around.map(|(before, after)| after.work.abs_diff(before.work));
            if place + NEWEST >= old.len() || gap.is_none_or(|gap| gap > widest) {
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

    /// The last one at or before a place; the first, where the place is before all.
    pub(super) fn at(&self, position: Position) -> &Keyframe {
        self.last_of(|keyframe| keyframe.at <= position)
            .unwrap_or_else(|| self.first())
    }

    /// The last one at or before a time; the first, where that is before all.
    pub(super) fn at_time(&self, time: Micros) -> &Keyframe {
        self.last_of(|keyframe| keyframe.at.stamp.time <= time)
            .unwrap_or_else(|| self.first())
    }

    /// The last one before a place.
    pub(super) fn before(&self, position: Position) -> Option<&Keyframe> {
        self.last_of(|keyframe| keyframe.at < position)
    }

    /// The last one for which `holds`, which holds for none after the first for which it doesn't.
    fn last_of(&self, holds: impl Fn(&Keyframe) -> bool) -> Option<&Keyframe> {
        let count = self.0.partition_point(holds);
        self.0[..count].last()
    }

    /// Those of a branch that leaves here.
    pub(super) fn until(&self, position: Position) -> Self {
        let count = self
            .0
            .partition_point(|keyframe| keyframe.at <= position)
            .max(1);
        Self(self.0[..count].to_vec())
    }

    /// Drops the oldest quarter of all that happened; says where history begins now.
    pub(super) fn forget(&mut self) -> Position {
        let (first, last) = (self.first().work, self.last().work);
        let quarter = first + last.saturating_sub(first) / 4;
        let old = self
            .0
            .iter()
            .take_while(|keyframe| keyframe.work < quarter)
            .count();
        let most = self.0.len() - 1;
        self.0.drain(..old.max(1).min(most));
        self.first().at
    }
}

fn keyframe(scene: &Scene) -> Keyframe {
    let mut kept = scene.clone();
    kept.shorten_output();
    Keyframe {
        at: scene.position(),
        scene: Arc::new(kept),
        work: work(scene),
    }
}

/// How many keyframes there may be.
fn most(scene: &Scene) -> usize {
    let lines = scene.transcripts().map(|(_, transcript)| transcript.next());
    let changes = scene.newest() + lines.sum::<u64>();
    let most = usize::try_from(CHANGES_OF_ALL / changes.max(1));
    most.map_or(KEYFRAMES_MAX, |count| {
        count.clamp(KEYFRAMES_LEAST, KEYFRAMES_MAX)
    })
}

fn work(scene: &Scene) -> u64 {
    let applied = scene
        .world
        .nodes()
        .map(|node| node.state().store.revision());
    scene.world.events() + EVENTS_A_REVISION * applied.sum::<u64>() + EVENTS_A_TURN * scene.turns
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Session};
    use sim::Config;

    /// Those of a history that was busy for long.
    fn busy() -> Keyframes {
        let mut all = Keyframes::new(&Scene::new(Config::tutorial()));
        for place in 1..=20_000 {
            if all.0.len() >= KEYFRAMES_LEAST {
                all.thin(KEYFRAMES_LEAST);
            }
            let work = place * EVENTS;
            all.0.push(Keyframe {
                work,
                ..all.first().clone()
            });
        }
        all
    }

    #[test]
    fn a_busy_history_stays_within_reach() {
        let all = busy();
        let gaps = all
            .0
            .windows(2)
            .map(|keyframes| keyframes[1].work - keyframes[0].work);
        assert!(all.0.len() <= KEYFRAMES_LEAST);
        assert!(gaps.max().unwrap_or(0) <= all.last().work / 60);
    }

    #[test]
    fn each_time_that_some_go_there_is_room_for_many() {
        let mut all = busy();
        while all.0.len() < KEYFRAMES_LEAST {
            let work = all.last().work + EVENTS;
            all.0.push(Keyframe {
                work,
                ..all.last().clone()
            });
        }
        all.thin(KEYFRAMES_LEAST);
        assert!(all.0.len() <= KEYFRAMES_LEAST * 2 / 3 + NEWEST);
    }

    #[test]
    fn a_loop_without_end_is_kept_as_often_as_it_costs() {
        let mut session = Session::new(Config::tutorial());
        let (shell, line) = ("shell 1".to_owned(), "while :; do :; done".to_owned());
        for action in [
            Action::Submit { shell, line },
            Action::Advance(Micros::from_secs(1)),
        ] {
            assert_eq!(session.apply(action), Ok(()));
        }
        let kept = session.branches[0].keyframes.0.len() as u64;
        assert!(kept > 1_000 * EVENTS_A_TURN / EVENTS, "{kept}");
    }

    #[test]
    fn the_only_kept_scene_is_never_forgotten() {
        let mut all = Keyframes::new(&Scene::new(Config::tutorial()));
        assert_eq!(all.forget(), all.last().at);
    }

    #[test]
    fn a_quarter_is_forgotten_and_no_more() {
        let mut all = busy();
        let work = all.last().work;
        all.forget();
        let left = all.last().work - all.first().work;
        assert!(
            (work * 5 / 8..=work * 3 / 4).contains(&left),
            "{left} of {work}"
        );
    }
}
