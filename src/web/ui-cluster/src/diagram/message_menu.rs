//! The menu of an in-flight message. It lists the message's fields under their etcd names, followed
//! by actions such as drop and delay. The clock is paused while the menu is open.

use yew::prelude::*;

use super::{
    link_faults::is_cut,
    menu::{MenuItem, render_menu, render_menu_fields, render_menu_item, render_menu_row},
    message_glyph::render_message_glyph,
    overlay::{MenuContext, StageAction},
};
use crate::i18n::ClusterStrings as _;
use session::{
    commands::format_duration,
    view::{Cluster, Message, MessagePart},
};
use ui_base::drawing::formatting::{format_millis, format_seconds};
use units::Micros;

/// The choices for delaying a message, in milliseconds.
const DELAY_OPTIONS_MS: [u64; 3] = [5, 100, 2_000];

/// Returns a sentence that says when the message was lost, when the user put it on hold, or when it
/// will arrive.
fn delivery_status(menu: &MenuContext<'_>, message: &Message, now: Micros) -> String {
    let strings = menu.strings.stage();
    if let Some(lost) = message.lost {
        return (strings.lost_at)(&format_seconds(lost));
    }
    if let Some(since) = message.held {
        return (strings.held_since)(&format_seconds(since));
    }
    let time_left = message.arrives.since(now);
    (strings.arrives)(&format_millis(time_left), &format_seconds(message.arrives))
}

/// Returns the name and the formatted fields of an additional message that travels together with
/// the main one.
fn format_bundled_message(part: &MessagePart) -> (&'static str, String) {
    let field = |(name, value): &(&'static str, String)| format!("{name} {value}");
    let fields: Vec<String> = part.fields.iter().map(field).collect();
    (part.name, fields.join(" · "))
}

/// Renders the menu items that hold or release, delay, duplicate, deliver and drop a message.
fn render_message_actions(menu: &MenuContext<'_>, message: &Message, cut: bool) -> Html {
    let strings = menu.strings.stage();
    let id = message.id;
    let (is_lost, is_held) = (message.lost.is_some(), message.held.is_some());
    let disabled_reason =
        |reason: Option<&'static str>| is_lost.then_some(strings.is_lost).or(reason);
    let action_item = |action_id: &'static str, label: &str, key, reason| {
        let command = format!("sim {action_id} m{id}");
        let action_item = MenuItem {
            action_id,
            label: label.to_owned(),
            shortcut: key,
            disabled_reason: disabled_reason(reason),
            ..MenuItem::default()
        };
        render_menu_item(menu, action_item, StageAction::RunCommands(vec![command]))
    };
    let delay = |ms: u64| {
        let duration = format_duration(Micros::from_ms(ms));
        let action = StageAction::RunCommands(vec![format!("sim delay m{id} {duration}")]);
        let option = MenuItem {
            action_id: "delay",
            aria_label: Some(format!("{} {duration}", strings.delay)),
            label: duration,
            ..MenuItem::default()
        };
        render_menu_item(menu, option, action)
    };
    html! {
        <>
            // The first item gets the initial focus, so it must be harmless.
            if is_held {
                { action_item("release", strings.release, "H", None) }
            } else {
                { action_item("hold", strings.hold, "H", None) }
            }
            if !is_lost && !is_held {
                { render_menu_row(strings.delay, DELAY_OPTIONS_MS.into_iter().map(delay).collect()) }
            }
            { action_item("duplicate", strings.duplicate, "D", None) }
            { action_item("deliver", strings.deliver, "N", cut.then_some(strings.is_cut)) }
            { action_item("drop", strings.drop, "Delete", None) }
        </>
    }
}

/// Renders the menu of an in-flight message.
///
/// `decisions` is the rendered explanation of what the sender decided and what the receiver will
/// decide.
pub fn render_message_menu(
    context: &MenuContext<'_>,
    view: &Cluster,
    message: &Message,
    decisions: Html,
) -> Html {
    let strings = context.strings.stage();
    let name = |index: usize| view.member_name(index);
    let ends = format!("{} → {}", name(message.from), name(message.to));
    let mut fields = message
        .parts
        .first()
        .map_or_else(Vec::new, |part| part.fields.clone());
    fields.extend(message.parts.iter().skip(1).map(format_bundled_message));
    let cut = is_cut(view, message.from, message.to);
    let children = html! {
        <>
            <p class="menu-title">
                <svg class="glyph-box" viewBox="-9 -9 18 18" aria-hidden="true">
                    { render_message_glyph(message.kind, message.lost.is_some()) }
                </svg>
                <strong>{ message.name }</strong>
                <code>{ ends.clone() }</code>
                <code class="menu-number">{ format!("m{}", message.id) }</code>
            </p>
            { render_menu_fields(fields, true) }
            <p class="menu-note">{ delivery_status(context, message, view.now) }{ strings.paused_note }</p>
            { decisions }
            <hr />
            { render_message_actions(context, message, cut) }
        </>
    };
    render_menu(context, format!("{}, {ends}", message.name), children)
}
