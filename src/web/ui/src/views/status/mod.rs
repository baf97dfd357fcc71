//! The status bar. It summarizes the clock, the cluster's health and the pending requests in one
//! sentence, followed by key figures. While the user is viewing the past, it also has time travel
//! buttons.
//!
//! The bar appears in every layout and has a fixed height. Pending requests are hidden if they
//! don't fit, and a click expands the full text. Screen readers announce the status when its
//! meaning changes, not whenever a number does.

mod facts;

use yew::prelude::*;

use crate::views::banner::render_fork_and_return_buttons;
pub(super) use facts::render_cluster_facts;
use ui_base::{
    drawing::formatting::{format_countdown, format_millis},
    i18n::{Strings, status::PlaybackStatus},
};
use ui_host::host::{Host, Session};
use units::Micros;

/// Returns the clock state to display: live, paused, or viewing the past.
fn clock_status(host: &Host) -> PlaybackStatus {
    let (at, end) = host.playhead_and_branch_end();
    if host.read(Session::is_in_past) {
        PlaybackStatus::Past(format_duration(end.since(at)), host.clock().is_advancing())
    } else if host.clock().is_advancing() {
        PlaybackStatus::Live
    } else {
        PlaybackStatus::Paused(format_countdown(at))
    }
}

/// Formats a duration. Durations under a second are shown in milliseconds, because steps from one
/// message to the next are that short.
fn format_duration(duration: Micros) -> String {
    if duration.as_secs() == 0 {
        return format!("{} ms", format_millis(duration));
    }
    format!("{} s", format_countdown(duration))
}

/// Renders the status bar.
pub fn render_status_bar(host: &Host, app_strings: &'static Strings) -> Html {
    let (cluster, health) = (host.cluster(), host.read(Session::health));
    let time = clock_status(host);
    let past = matches!(time, PlaybackStatus::Past(..));
    let strings = &app_strings.status;
    let state = if health.leader.is_some() && health.quorum && health.alarm.is_none() {
        if health.troubles.is_empty() {
            "well"
        } else {
            "hurt"
        }
    } else {
        "stuck"
    };
    let (clock_state, clock_detail) = (strings.time)(&time);
    let cluster_summary =
        (strings.cluster)(&health, &|index| cluster.member_name(index).to_owned());
    html! {
        <div class="banner" role="region" aria-label={strings.health} data-past={past.to_string()} data-state={state} data-testid="status">
            <details class="sentence">
                <summary>
                    <span class="state">
                        <b>{ clock_state }<span class="when">{ clock_detail }</span></b><i>{ "·" }</i>
                        <span class="how">{ cluster_summary }</span>
                    </span>
                    <span class="waits">
                        <i>{ "·" }</i>
                        <span class="pending" data-some={(health.pending > 0).to_string()}>
                            <span>{ (strings.pending)(health.pending.max(1)) }</span>
                            <span>{ strings.nothing_pending }</span>
                        </span>
                    </span>
                </summary>
                <p>{ (strings.reachable_voters)(&health) }</p>
            </details>
            { render_cluster_facts(&cluster, &health, host.playhead_and_branch_end().0, app_strings) }
            if past {
                { render_fork_and_return_buttons(host, app_strings) }
            }
        </div>
    }
}
