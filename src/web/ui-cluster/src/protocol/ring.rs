//! Draws a member's timer as a ring that fills as its election timeout or heartbeat interval
//! elapses.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use raft::Role;
use session::view::{Cluster, Member, Power};
use ui_base::{drawing::geometry, i18n::Strings};
use units::Micros;

/// The fraction of the election timeout after which the ring is drawn as a warning.
const WARNING_THRESHOLD: f64 = 0.6;
/// The maximum number of tick marks on a ring. More would blur together.
const MAX_TICK_MARKS: u32 = 60;

/// Returns whether a timer should be drawn as a warning. A heartbeat timer never is.
pub fn is_near_timeout(is_heartbeat: bool, progress: f64) -> bool {
    !is_heartbeat && progress > WARNING_THRESHOLD
}

/// Returns the elapsed election ticks to display at high speed. A single tick is normal between two
/// heartbeats, so it is shown as 0 to avoid flicker.
pub const fn elapsed_ticks_without_flicker(ticks: u32) -> u32 {
    if ticks > 1 { ticks } else { 0 }
}

/// Returns whether a member has no running timer: it is down, or it is a non-leader with an
/// election timeout of 0, which campaigns only on command.
fn has_no_timer(member: &Member) -> bool {
    let is_timer_disabled = member.role != Role::Leader && member.election_timeout == 0;
    member.power == Power::Down || is_timer_disabled
}

/// Returns the timer's progress from 0 to 1 without interpolation, which would flicker at high
/// speed. An election timer advances in whole ticks, and a leader's ring is always full. Returns
/// `None` if no timer is running.
pub fn timer_progress_in_whole_ticks(member: &Member) -> Option<f64> {
    if has_no_timer(member) {
        return None;
    }
    if member.role == Role::Leader {
        return Some(1.0);
    }
    let timeout = f64::from(member.election_timeout);
    Some((f64::from(elapsed_ticks_without_flicker(member.election_elapsed)) / timeout).min(1.0))
}

/// Returns the progress of a member's timer at `now`, from 0 to 1, or `None` if no timer is
/// running.
pub fn timer_progress(member: &Member, now: Micros) -> Option<f64> {
    if has_no_timer(member) {
        return None;
    }
    let tick = member.tick.0.max(1);
    // Interpolate between ticks, except for a frozen member, which does not tick.
    let until_tick = member.tick_at.since(now).0.min(tick);
    let tick_fraction = match member.power {
        Power::Up => 1.0 - until_tick as f64 / tick as f64,
        Power::Frozen | Power::Down => 0.0,
    };
    if member.role == Role::Leader {
        return Some(match member.heartbeat_at {
            Some(at) => 1.0 - at.since(now).0.min(tick) as f64 / tick as f64,
            None => tick_fraction,
        });
    }
    let timeout = f64::from(member.election_timeout);
    Some(((f64::from(member.election_elapsed) + tick_fraction) / timeout).min(1.0))
}

/// Describes a member's part in an election, or else the time until its election timeout.
pub fn describe_timer(view: &Cluster, index: usize, strings: &'static Strings) -> Option<String> {
    let (member, strings) = (&view.members[index], strings.stage());
    let ticks = (member.election_timeout)
        .saturating_sub(elapsed_ticks_without_flicker(member.election_elapsed));
    match (member.role, member.vote) {
        _ if member.power != Power::Up => None,
        (Role::Leader, _) => None,
        (Role::Candidate | Role::PreCandidate, _) => {
            Some((strings.votes)(member.votes.len(), view.voters / 2 + 1))
        }
        (Role::Follower, Some(vote)) => Some((strings.voted)(view.member_name(vote))),
        (Role::Follower, None) => {
            (!has_no_timer(member)).then(|| (strings.timer)(member.tick.as_ms() * u64::from(ticks)))
        }
    }
}

/// Returns the SVG path of one of the `ticks` marks that divide the ring.
fn tick_mark_path(radius: f64, index: u32, ticks: u32) -> String {
    let angle = std::f64::consts::TAU * f64::from(index) / f64::from(ticks);
    let (sin, cos) = geometry::trig::sin_cos(angle);
    let at = |r: f64| geometry::Point::new(r * cos, r * sin);
    geometry::links::svg_line_path(at(radius - 2.0), at(radius + 2.0))
}

/// Renders a timer ring that is filled to `progress`, from 0 to 1. `timeout` is the election
/// timeout in ticks, or `None` for a leader, whose ring shows the heartbeat interval.
pub fn render_timer_ring(radius: f64, progress: f64, timeout: Option<u32>) -> Html {
    let r = geometry::svg_number(radius);
    let ticks = timeout.unwrap_or(0).min(MAX_TICK_MARKS);
    // Marks have the background color, so beyond the filled part they would only cut into links.
    let marks: String = (1..=(progress * f64::from(ticks)).round() as u32)
        .map(|index| tick_mark_path(radius, index, ticks))
        .collect();
    let is_heartbeat = timeout.is_none();
    let timer = if is_heartbeat {
        "heartbeat"
    } else {
        "election"
    };
    html! {
        <g class="ring" transform="rotate(-90)">
            <circle class="ring-run" {r} data-timer={timer}
                data-late={is_near_timeout(is_heartbeat, progress).to_string()}
                stroke-dasharray={geometry::circle_dash_array(radius, progress)} />
            if ticks > 0 {
                <path class="ring-marks" d={marks} />
            }
        </g>
    }
}
