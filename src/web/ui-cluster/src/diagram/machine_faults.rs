//! Presents the clock and disk faults of a member's machine, as text and as badges on its timer
//! ring. All functions are pure.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::{
    commands::{format_clock_offset, format_drift},
    view::{DiskState, Member},
};
use sim::Delay;
use ui_base::{drawing::geometry::svg_number, i18n::Strings};

/// Returns a short description of each clock or disk fault, such as `clock +2s` or `disk full`.
pub fn describe_machine_faults(member: &Member, strings: &'static Strings) -> Vec<String> {
    let strings = strings.machine();
    // Truncate to milliseconds, because the offset of a drifting clock changes continuously.
    let offset_micros = member.clock_offset / 1_000 * 1_000;
    let mut faults = Vec::new();
    if offset_micros != 0 {
        faults.push((strings.clock)(&format_clock_offset(offset_micros)));
    }
    if member.drift_ppm != 0 {
        faults.push((strings.drifts)(&format_drift(member.drift_ppm)));
    }
    faults.extend(strings.describe_disk_faults(member.disk));
    faults
}

/// Returns the `data-disk` attribute value for a disk's most serious fault, or `"sound"` if it has
/// none.
pub fn disk_state_name(disk: DiskState) -> &'static str {
    match disk {
        DiskState { wiped: true, .. } => "wiped",
        DiskState { damaged: true, .. } => "damaged",
        DiskState { torn: true, .. } => "torn",
        DiskState { full: true, .. } => "full",
        DiskState { slow, .. } if slow != Delay::default() => "slow",
        DiskState { .. } => "sound",
    }
}

/// Renders a floppy disk icon, centered on the origin, whose marking shows the disk's state.
pub fn render_disk_icon(state: &'static str) -> Html {
    html! {
        <>
            <path d="M-5-5h10v10h-10z" />
            if state == "slow" {
                <path d="M-2.5-5v3.5h5v-3.5" />
                <path d="M-2.5 2.5h.1M0 2.5h.1M2.5 2.5h.1" stroke-linecap="round" />
            }
            if state == "full" {
                <path class="filled" d="M-3.5-3.5h7v7h-7z" />
            }
            if matches!(state, "torn" | "damaged") {
                <path d="M-5 1l2.5-2 2.5 2 2.5-2 2.5 2" />
            }
        </>
    }
}

/// Renders a clock icon centered on the origin.
pub fn render_clock_icon() -> Html {
    html! { <><circle r="5.5" /><path d="M0-3V0l2.4 1.6" /></> }
}

/// Renders a member's disk and clock badges, each offset from the center of its ring by `distance`
/// on both axes.
pub fn render_machine_badges(member: &Member, distance: f64, strings: &'static Strings) -> Html {
    let state = disk_state_name(member.disk);
    let has_clock_fault = member.clock_offset != 0 || member.drift_ppm != 0;
    let distance = svg_number(distance);
    html! {
        <>
            if state != "sound" {
                <g class="badge-sync" data-disk={state}
                    transform={format!("translate(-{distance} {distance})")}>
                    <title>{ strings.machine().describe_disk_faults(member.disk).join(strings.stage().comma) }</title>
                    { render_disk_icon(state) }
                </g>
            }
            if has_clock_fault {
                <g class="badge-clock" transform={format!("translate(-{distance} -{distance})")}>
                    <title>{ describe_machine_faults(member, strings).join(strings.stage().comma) }</title>
                    { render_clock_icon() }
                </g>
            }
        </>
    }
}
