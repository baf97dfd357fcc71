//! The timeline's state: the visible time range and the data last read for it.
//!
//! While time is running, the timeline reads the session at most four times a second, and
//! re-renders only if a mark has changed. Between reads, only the playhead moves.

use std::{cell::RefCell, rc::Rc};

use session::view::{Cluster, Span, Timeline};
use ui_base::{drawing::geometry::time::TimeWindow, platform::browser};
use ui_host::host::{Host, Session, motion::AnimationFrame};
use units::Micros;

/// The wall-clock interval between session reads while time is running.
const READ_INTERVAL_MS: f64 = 250.0;
/// The width of a column in pixels. Marks in the same column are merged.
const COLUMN_WIDTH_PX: f64 = 7.0;

/// The timeline's visible time range and its cached session data.
#[derive(Debug, Default)]
pub struct TimelineState {
    /// The visible time range.
    pub lens: TimeWindow,
    /// The timeline data from the last read.
    pub view: Rc<Timeline>,
    /// The cluster state from the last read.
    pub cluster: Rc<Cluster>,
    /// The pixel width that the data was read for.
    width: f64,
    /// The wall-clock time of the last read, in milliseconds.
    last_read_ms: f64,
    /// The session's ID, version and virtual time at the last read.
    session_stamp: (u32, u64, Micros),
}

/// Returns the session's ID, version and virtual time. If they and the visible range are unchanged,
/// another read is unnecessary.
fn session_stamp(host: &Host) -> (u32, u64, Micros) {
    (host.session_id(), host.read(Session::version), host.now())
}

/// The timeline state, shared between the component and its animation callback.
pub type SharedTimelineState = Rc<RefCell<TimelineState>>;

/// Whether two reads of the timeline produce the same marks.
fn has_same_marks(left: &Timeline, right: &Timeline) -> bool {
    let branches = || left.branches.iter().zip(&right.branches);
    left.past == right.past
        && left.branch == right.branch
        && left.branches.len() == right.branches.len()
        && branches().all(|(left, right)| left.name == right.name)
        && left.commits == right.commits
        && left.commands == right.commands
        && left.dropped == right.dropped
        && left.terms == right.terms
        && left.faults == right.faults
        && left.leases == right.leases
        && left.scheduled == right.scheduled
}

impl TimelineState {
    /// Reads the timeline data for the visible range from the session.
    fn read_session(&mut self, host: &Host, width: f64) {
        let lens = self.lens;
        let span = Span {
            from: lens.start,
            to: lens.end(),
            columns: (width / COLUMN_WIDTH_PX) as u32,
        };
        let view = host.read(|session| session.timeline(span));
        self.view = Rc::new(view);
        self.cluster = host.cluster();
        self.width = width;
        self.last_read_ms = browser::wall_ms();
        self.session_stamp = session_stamp(host);
    }

    /// Sets the visible time range. The range keeps scrolling with the playhead only if the
    /// playhead is inside the new range.
    pub fn set_viewport(&mut self, lens: TimeWindow) {
        let follows = lens.contains(self.view.at);
        self.lens = TimeWindow {
            follows_playhead: follows,
            ..lens
        };
        // Resetting the width forces a read on the next refresh.
        self.width = 0.0;
    }

    /// Scrolls to follow the playhead, reads the session if a read is due, and returns what needs
    /// updating.
    pub fn refresh(&mut self, host: &Host, width: f64, frame: &AnimationFrame) -> RefreshResult {
        let at = frame.now;
        let past = host.read(Session::is_in_past);
        if at != self.view.at && !frame.playing {
            // After a seek, scroll to the new position.
            self.lens.follows_playhead = true;
        }
        let lens = self.lens.scrolled_to_playhead(at);
        let viewport_changed = lens != self.lens || width != self.width;
        let is_due = browser::wall_ms() - self.last_read_ms >= READ_INTERVAL_MS;
        if !(viewport_changed || !frame.playing || past != self.view.past || is_due) {
            return RefreshResult::Nothing;
        }
        self.lens = lens;
        if !viewport_changed && self.session_stamp == session_stamp(host) {
            return RefreshResult::Numbers;
        }
        let before = self.view.clone();
        self.read_session(host, width);
        if viewport_changed || !has_same_marks(&before, &self.view) {
            RefreshResult::Marks
        } else {
            RefreshResult::Numbers
        }
    }

    /// Returns the playhead's time as of the last read.
    pub fn playhead_time(&self) -> Micros {
        self.view.at
    }
}

/// The part of the timeline that needs updating after a refresh.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefreshResult {
    /// No read was due, so nothing needs updating.
    Nothing,
    /// Only the playhead's values may have changed.
    Numbers,
    /// The marks or the visible range changed, so the timeline must re-render.
    Marks,
}
