//! A request's way, watched while its moment is lived through once more: nothing has to be written
//! down while it happens, and what is shown is what happened.

use super::travel::{Target, move_once, replay};
use crate::{
    Session,
    build_view::{Aim, Observer, awaited},
    view::{About, RequestKey, Waterfall},
};
use units::Micros;

/// Events that one request may take; beyond, its way is told up to there.
const EVENTS_MAX: u32 = 3_000;

impl Session {
    /// The way of a request through the cluster, up to the moment looked at; of a stream, its
    /// newest exchange. None where the moment is no longer kept, or it went no such way.
    pub fn waterfall(&self, key: RequestKey) -> Option<Waterfall> {
        let aim = Aim::of(&self.scene, key)?;
        let branch = &self.branches[self.looked];
        let before = Micros(aim.from.0.checked_sub(1)?);
        if branch.kept_from() > before {
            return None;
        }
        let mut scene = branch.keyframes.at_time(before).scene.as_ref().clone();
        replay(&mut scene, branch, Target::Time(before));
        let mut observer = Observer::new(&scene, aim);
        let here = self.position();
        for _ in 0..EVENTS_MAX {
            if observer.look(&scene) || scene.position() >= here {
                break;
            }
            let entry = branch.entry(scene.inputs);
            let acts = entry.is_some_and(|entry| entry.stamp.events == scene.world.events());
            if scene.world.events() >= here.stamp.events && !(acts && scene.inputs < here.inputs) {
                // Nothing but time has passed since.
                scene.go_to(here.stamp);
                observer.look(&scene);
                break;
            }
            move_once(&mut scene, branch);
        }
        let way = observer.finish()?;
        Some(Waterfall {
            awaited: awaited(&self.scene, key),
            ..way
        })
    }

    /// What [`Session::waterfall`] would show, from when on, and whether all of that has happened.
    pub fn waterfall_aim(&self, key: RequestKey) -> Option<(About, Micros, bool)> {
        let aim = Aim::of(&self.scene, key)?;
        Some((aim.about, aim.from, aim.over))
    }
}
