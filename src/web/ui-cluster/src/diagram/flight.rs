//! Moves messages along their paths as simulated time passes. To stay cheap, it only sets SVG
//! attributes and never reads the DOM layout.

use web_sys::Element;
use yew::NodeRef;

use session::view::Message;
use ui_base::{
    drawing::geometry::{
        Point, elapsed_fraction,
        links::{Segment, message_path_between},
        members::Layout,
        round_down_to_quarter,
    },
    platform::browser,
};
use ui_host::host::motion::AnimationFrame;
use units::Micros;

/// How far from the middle of its link a lost message stops, so that it leaves the cut mark visible.
const CUT_CLEARANCE: f64 = 20.0;

/// Where and when a message travels.
#[derive(Clone, Copy)]
pub struct FlightPath {
    pub segment: Segment,
    pub timing: Timing,
}

#[derive(Clone, Copy)]
pub enum Timing {
    /// The message travels between these two times.
    Once(Micros, Micros),
    /// The message starts over with this period.
    Repeats(Micros),
}

impl FlightPath {
    /// Returns the path of a message between members. It starts where the message was last released
    /// or delayed, and ends early if the message is held or lost.
    pub fn of_message(layout: &Layout, message: &Message) -> Self {
        let lane = message_path_between(layout, message.from, message.to);
        let (since, covered_ppm) = message.leg;
        let until = message.held.or(message.lost).unwrap_or(message.arrives);
        let start = lane.point_at(f64::from(covered_ppm) / 1e6);
        let mut end = start.lerp(lane.end, elapsed_fraction(since, message.arrives, until));
        let middle = lane.point_at(0.5);
        if message.lost.is_some() && end.distance(middle) < CUT_CLEARANCE {
            end = middle.lerp(start, (CUT_CLEARANCE / middle.distance(start)).min(1.0));
        }
        Self {
            segment: Segment { start, end },
            timing: Timing::Once(since, until),
        }
    }

    /// Returns the position at `now`. With reduced motion, a message moves in four steps.
    pub fn position(&self, now: Micros, reduced_motion: bool) -> Point {
        let fraction = match self.timing {
            Timing::Once(sent, arrives) => elapsed_fraction(sent, arrives, now),
            Timing::Repeats(period) => (now.0 % period.0) as f64 / period.0 as f64,
        };
        self.segment.point_at(if reduced_motion {
            round_down_to_quarter(fraction)
        } else {
            fraction
        })
    }
}

/// Moves each child of `group` along the path with the same index.
pub fn animate_messages(group: &NodeRef, paths: &[FlightPath], frame: &AnimationFrame) {
    let Some(group) = group.cast::<Element>() else {
        return;
    };
    let children = group.children();
    for (index, path) in (0..).zip(paths) {
        let Some(child) = children.item(index) else {
            return;
        };
        let at = path.position(frame.now, frame.reduced_motion);
        browser::set_attribute_if_changed(
            &child,
            "transform",
            &format!("translate({})", at.to_svg_coords()),
        );
    }
}
