//! A member's timer as a ring: how far its election timeout or heartbeat interval has run.

use yew::prelude::*;

use crate::geometry;
use raft::Role;
use session::view::{Member, Power};
use units::Micros;

/// Past this part of its timeout a follower's timer is drawn as a warning.
const LATE: f64 = 0.6;
/// More marks than this would run together.
const MARKS_MAX: u32 = 60;

/// Whether a timer is shown as a warning.
pub fn late(heartbeat: bool, part: f64) -> bool {
    !heartbeat && part > LATE
}

/// Ticks without a word from the leader as they are told where time flows fast: one is usual
/// between two heartbeats.
pub const fn calm(ticks: u32) -> u32 {
    if ticks > 1 { ticks } else { 0 }
}

/// Whether no timer runs in a member: it is down, or stands only when it is told to.
fn stands_still(member: &Member) -> bool {
    let waits = member.role != Role::Leader && member.election_timeout == 0;
    member.power == Power::Down || waits
}

/// The same where time flows so fast that a heartbeat's interval would flicker: followers' timers
/// in whole ticks, a leader's interval as a full ring.
pub fn coarse(member: &Member) -> Option<f64> {
    if stands_still(member) {
        return None;
    }
    if member.role == Role::Leader {
        return Some(1.0);
    }
    let timeout = f64::from(member.election_timeout);
    Some((f64::from(calm(member.election_elapsed)) / timeout).min(1.0))
}

/// How far a member's timer has run at `now`, and nothing where no timer runs.
pub fn part(member: &Member, now: Micros) -> Option<f64> {
    if stands_still(member) {
        return None;
    }
    let tick = member.tick.0.max(1);
    // Between two ticks the ring goes on evenly; a frozen member has no ticks.
    let left = member.tick_at.since(now).0.min(tick);
    let within = match member.power {
        Power::Up => 1.0 - left as f64 / tick as f64,
        Power::Frozen | Power::Down => 0.0,
    };
    if member.role == Role::Leader {
        return Some(match member.heartbeat_at {
            Some(at) => 1.0 - at.since(now).0.min(tick) as f64 / tick as f64,
            None => within,
        });
    }
    let timeout = f64::from(member.election_timeout);
    Some(((f64::from(member.election_elapsed) + within) / timeout).min(1.0))
}

/// A mark between two ticks.
fn mark(radius: f64, nth: u32, ticks: u32) -> String {
    let turn = std::f64::consts::TAU * f64::from(nth) / f64::from(ticks);
    let (sin, cos) = geometry::turn::sin_cos(turn);
    let at = |r: f64| geometry::Point::new(r * sin, -r * cos);
    geometry::curve::line(at(radius - 2.0), at(radius + 2.0))
}

/// A ring that has run a `part`, 0 to 1, at the moment of drawing. `timeout` is in ticks; a leader
/// has none, and its heartbeat interval for a ring.
pub fn ring(radius: f64, part: f64, timeout: Option<u32>) -> Html {
    let r = geometry::number(radius);
    let ticks = timeout.unwrap_or(0).min(MARKS_MAX);
    let marks: String = (0..ticks).map(|nth| mark(radius, nth, ticks)).collect();
    let heartbeat = timeout.is_none();
    let timer = if heartbeat { "heartbeat" } else { "election" };
    html! {
        <g class="ring" transform="rotate(-90)">
            <circle class="ring-ground" r={r.clone()} />
            <circle class="ring-run" {r} data-timer={timer}
                data-late={late(heartbeat, part).to_string()}
                stroke-dasharray={geometry::dash(radius, part)} />
            if ticks > 0 {
                <path class="ring-marks" d={marks} />
            }
        </g>
    }
}
