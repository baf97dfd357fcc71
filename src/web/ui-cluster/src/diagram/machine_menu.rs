//! The menu for a member's machine, which shows and injects clock and disk faults.

use yew::prelude::*;

use super::{
    machine_faults::describe_machine_faults,
    menu::{MenuItem, render_menu, render_menu_item, render_menu_row},
    overlay::{MenuContext, Overlay, StageAction},
};
use crate::i18n::ClusterStrings as _;
use session::{
    commands::{format_clock_offset, format_delay, format_drift},
    view::{Member, Power},
};
use sim::Delay;
use ui_host::faults::has_healable_fault;
use units::Micros;

/// The choices for the wall clock's offset, in seconds.
const SKEW_OPTIONS_SECS: [i64; 4] = [-2, 0, 2, 3_600];
/// The choices for the clock drift, in percent. A negative value makes the clock run slow.
const DRIFT_OPTIONS_PERCENT: [i32; 4] = [-50, 0, 10, 100];
/// The choices for the added disk latency, in milliseconds.
const DISK_DELAY_OPTIONS_MS: [u64; 4] = [0, 50, 500, 2_000];

/// Renders a radio menu item that runs the command `command` when clicked.
fn render_radio_item(
    menu: &MenuContext<'_>,
    action_id: &'static str,
    label: String,
    checked: bool,
    command: String,
) -> Html {
    let menu_item = MenuItem {
        action_id,
        label,
        checked: Some(checked),
        ..MenuItem::default()
    };
    render_menu_item(menu, menu_item, StageAction::RunCommands(vec![command]))
}

/// Renders the menu rows for clock skew and clock drift.
fn render_clock_rows(menu: &MenuContext<'_>, member: &Member) -> Html {
    let (strings, name) = (menu.strings.machine(), &member.name);
    let skews = SKEW_OPTIONS_SECS.map(|seconds| {
        let offset_micros = seconds * 1_000_000;
        let label = match offset_micros {
            0 => strings.accurate.to_owned(),
            3_600_000_000 => "+1h".to_owned(),
            _ => format_clock_offset(offset_micros),
        };
        let command = format!("sim skew {name} {}", format_clock_offset(offset_micros));
        render_radio_item(
            menu,
            "skew",
            label,
            member.clock_offset == offset_micros,
            command,
        )
    });
    let drifts = DRIFT_OPTIONS_PERCENT.map(|percentage| {
        let ppm = percentage * 10_000;
        let label = if ppm == 0 {
            strings.accurate.to_owned()
        } else {
            format_drift(ppm)
        };
        let command = format!("sim drift {name} {}", format_drift(ppm));
        render_radio_item(menu, "drift", label, member.drift_ppm == ppm, command)
    });
    html! {
        <>
            { render_menu_row(strings.skew, skews.into_iter().collect()) }
            { render_menu_row(strings.drift, drifts.into_iter().collect()) }
            <p class="menu-note">{ strings.clock_note }</p>
        </>
    }
}

/// Renders the menu rows for disk latency and free space, and the items that tear, damage or wipe
/// the disk of a member that is down.
fn render_disk_rows(menu: &MenuContext<'_>, member: &Member) -> Html {
    let (strings, name) = (menu.strings.machine(), &member.name);
    let slow = DISK_DELAY_OPTIONS_MS.map(|ms| {
        let delay = Delay {
            base: Micros::from_ms(ms),
            spread: Micros::ZERO,
        };
        let label = if ms == 0 {
            menu.strings.stage().none.to_owned()
        } else {
            format_delay(delay)
        };
        let command = format!("sim disk {name} slow {}", format_delay(delay));
        render_radio_item(menu, "slow", label, member.disk.slow == delay, command)
    });
    let capacity = [
        (false, "free", strings.has_space),
        (true, "full", strings.full),
    ];
    let capacity = capacity.map(|(full, keyword, label)| {
        let command = format!("sim disk {name} {keyword}");
        render_radio_item(
            menu,
            keyword,
            label.to_owned(),
            member.disk.full == full,
            command,
        )
    });
    let running = (member.power != Power::Down).then_some(menu.strings.stage().is_running);
    let wiped = member.disk.wiped.then_some(strings.is_wiped);
    let torn = member.disk.torn.then_some(strings.is_torn);
    let damaged = member.disk.damaged.then_some(strings.is_damaged);
    let destructive_item =
        |keyword: &'static str, label: &str, disabled_reason: Option<&'static str>| {
            let menu_item = MenuItem {
                action_id: keyword,
                label: label.to_owned(),
                disabled_reason,
                ..MenuItem::default()
            };
            render_menu_item(
                menu,
                menu_item,
                StageAction::RunCommands(vec![format!("sim disk {name} {keyword}")]),
            )
        };
    html! {
        <>
            { render_menu_row(strings.slow, slow.into_iter().collect()) }
            { render_menu_row(strings.disk_space, capacity.into_iter().collect()) }
            { destructive_item("tear", strings.tear, running.or(wiped).or(torn)) }
            { destructive_item("damage", strings.damage, running.or(wiped).or(damaged)) }
            { destructive_item("wipe", strings.wipe, running.or(wiped)) }
        </>
    }
}

/// Renders the menu of clock and disk faults for one member.
pub fn machine_menu(context: &MenuContext<'_>, (member_index, member): (usize, &Member)) -> Html {
    let strings = context.strings.machine();
    let name = &member.name;
    let faults = describe_machine_faults(member, context.strings);
    let heal = MenuItem {
        action_id: "heal",
        label: strings.heal.to_owned(),
        disabled_reason: (!has_healable_fault(member)).then_some(context.strings.stage().not_cut),
        ..MenuItem::default()
    };
    let back = MenuItem {
        action_id: "back",
        label: (strings.back)(name),
        ..MenuItem::default()
    };
    let children = html! {
        <>
            <p class="menu-title"><strong>{ (strings.title)(name) }</strong></p>
            <p class="menu-note">
                if faults.is_empty() { { strings.healthy } } else {
                    { faults.join(context.strings.stage().comma) }
                }
            </p>
            <hr />
            { render_clock_rows(context, member) }
            { render_disk_rows(context, member) }
            <hr />
            { render_menu_item(context, heal, StageAction::RunCommands(vec![format!("sim heal {name}")])) }
            { render_menu_item(context, back, StageAction::Open(Overlay::Member(member_index))) }
        </>
    };
    render_menu(context, (strings.title)(name), children)
}
