//! The menu for one direction of a link. It shows the active faults and lets the user cut the link
//! or set its delay, loss, duplication and reordering.

use yew::prelude::*;

use super::{
    link_faults::{describe_degradation, find_link, is_cut},
    menu::{MenuItem, render_menu, render_menu_item, render_menu_row},
    overlay::{MenuContext, Overlay, StageAction},
};
use crate::i18n::ClusterStrings as _;
use session::{
    commands::{format_delay, format_percent},
    view::Cluster,
};
use sim::Delay;
use ui_base::drawing::formatting::format_seconds;
use units::Micros;

/// The choices for a link's added delay, in milliseconds.
const DELAY_OPTIONS_MS: [u64; 4] = [0, 50, 200, 2_000];
/// The choices for the percentage of messages that a link drops, duplicates or reorders.
const PERCENT_OPTIONS: [u32; 4] = [0, 5, 20, 50];

/// Renders the two menu items that cut or heal the link: one for this direction, and one for both
/// directions.
fn render_cut_items(menu: &MenuContext<'_>, view: &Cluster, (from, to): (usize, usize)) -> Html {
    let strings = menu.strings.stage();
    let name = |index| view.member_name(index);
    let (is_forward_cut, is_backward_cut) = (is_cut(view, from, to), is_cut(view, to, from));
    let menu_item = |action_id: &'static str, label: String, ends: String| {
        let action = StageAction::RunCommands(vec![format!("sim {action_id} {ends}")]);
        let menu_item = MenuItem {
            action_id,
            label,
            ..MenuItem::default()
        };
        render_menu_item(menu, menu_item, action)
    };
    let direction = format!("{} > {}", name(from), name(to));
    let pair = format!("{} {}", name(from), name(to));
    html! {
        <>
            if is_forward_cut {
                { menu_item("heal", strings.heal_direction.to_owned(), direction) }
            } else {
                { menu_item("cut", strings.cut_direction.to_owned(), direction) }
            }
            if is_forward_cut && is_backward_cut {
                { menu_item("heal", strings.heal_both.to_owned(), pair) }
            } else {
                { menu_item("cut", strings.cut_both.to_owned(), pair) }
            }
        </>
    }
}

/// Renders the menu for the link from member `from` to member `to`.
pub fn render_link_menu(
    context: &MenuContext<'_>,
    view: &Cluster,
    (from, to): (usize, usize),
) -> Html {
    let strings = context.strings.stage();
    let name = |index| view.member_name(index);
    let state = find_link(view, from, to).unwrap_or_default();
    let radio_item = |action_id, label: String, checked, command: String| {
        let option = MenuItem {
            action_id,
            label,
            checked: Some(checked),
            ..MenuItem::default()
        };
        render_menu_item(context, option, StageAction::RunCommands(vec![command]))
    };
    let ends = format!("{} > {}", name(from), name(to));
    let delays = DELAY_OPTIONS_MS.map(|ms| {
        let delay = Delay {
            base: Micros::from_ms(ms),
            spread: Micros::ZERO,
        };
        let text = format_delay(delay);
        let command = format!("sim delay {ends} {text}");
        let label = if ms == 0 {
            strings.none.to_owned()
        } else {
            text
        };
        radio_item("delay", label, state.delay == delay, command)
    });
    let percent_items = |action_id: &'static str, ppm: u32| {
        let percentage = |percentage: u32| {
            let text = format_percent(percentage * 10_000);
            let command = format!("sim {action_id} {ends} {text}");
            let label = if percentage == 0 {
                strings.none.to_owned()
            } else {
                text
            };
            radio_item(action_id, label, ppm == percentage * 10_000, command)
        };
        PERCENT_OPTIONS
            .map(percentage)
            .into_iter()
            .collect::<Vec<_>>()
    };
    let cut = state
        .cut_since
        .map(|since| (strings.cut_since)(&format_seconds(since)));
    let faults = [
        cut.unwrap_or_default(),
        describe_degradation(&state, context.strings),
    ];
    let faults: Vec<String> = faults.into_iter().filter(|text| !text.is_empty()).collect();
    let reverse_item = MenuItem {
        action_id: "back",
        label: (strings.reverse_direction)(name(to), name(from)),
        ..MenuItem::default()
    };
    let title = format!("{} → {}", name(from), name(to));
    let children = html! {
        <>
            <p class="menu-title"><strong>{ title.clone() }</strong></p>
            <p class="menu-note">
                { if faults.is_empty() { strings.healthy.to_owned() } else { faults.join(strings.comma) } }
            </p>
            <hr />
            { render_cut_items(context, view, (from, to)) }
            { render_menu_row(strings.delay, delays.into_iter().collect()) }
            { render_menu_row(strings.loss, percent_items("loss", state.loss_ppm)) }
            { render_menu_row(strings.duplicates, percent_items("duplicate", state.duplicate_ppm)) }
            { render_menu_row(strings.reordering, percent_items("reorder", state.reorder_ppm)) }
            <p class="menu-note">{ strings.beyond_tcp }</p>
            <hr />
            { render_menu_item(context, reverse_item, StageAction::Open(Overlay::LinkFaults(to, from))) }
        </>
    };
    render_menu(context, (strings.link)(name(from), name(to)), children)
}
