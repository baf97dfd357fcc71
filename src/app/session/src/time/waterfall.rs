//! Builds a request's waterfall diagram by observing a replay of the request. Nothing has to be
//! recorded in advance, and the diagram shows exactly what happened.

use super::{BranchReplay, Replay, ReplayTarget};
use crate::{
    Session,
    analysis::{TraceTarget, WaterfallBuilder, event_awaited_by_watcher},
    view::{RequestKey, Waterfall, WaterfallSubject},
};
use units::Micros;

/// The maximum number of events to replay when building one request's waterfall diagram. The
/// diagram of a longer request is truncated.
const EVENTS_MAX: u32 = 3_000;

impl Session {
    /// Returns the path of a request through the cluster, up to the playhead. For a stream, the
    /// latest exchange is shown. Returns `None` if that part of the history has been discarded or
    /// the request has no path to show.
    pub fn waterfall(&self, key: RequestKey) -> Option<Waterfall> {
        let target = TraceTarget::for_request(&self.scene, key)?;
        let branch = &self.branches[self.current_branch];
        let before = Micros(target.start_time.0.checked_sub(1)?);
        if branch.oldest_reachable_time() > before {
            return None;
        }
        let mut scene = branch
            .keyframes
            .at_or_before_time(before)
            .scene
            .as_ref()
            .clone();
        BranchReplay::new(&mut scene, branch, ReplayTarget::Time(before)).finish();
        let mut observer = WaterfallBuilder::new(&scene, target);
        let here = self.position();
        let mut replay = BranchReplay::new(&mut scene, branch, ReplayTarget::At(here));
        for _ in 0..EVENTS_MAX {
            if observer.observe(replay.scene) || replay.scene.position() >= here {
                break;
            }
            replay.step();
        }
        let waterfall = observer.finish()?;
        Some(Waterfall {
            awaited: event_awaited_by_watcher(&self.scene, key),
            ..waterfall
        })
    }

    /// Returns the subject that [`Session::waterfall`] would show, its start time, and whether it
    /// has completed. This does not need a replay.
    pub fn waterfall_target(&self, key: RequestKey) -> Option<(WaterfallSubject, Micros, bool)> {
        let target = TraceTarget::for_request(&self.scene, key)?;
        Some((target.about, target.start_time, target.is_finished))
    }
}
