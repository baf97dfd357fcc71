//! The menu's tools. The console's menu has those that start a new session.

use gloo::events::EventListener;
use yew::prelude::*;

use crate::views::shortcuts_dialog;
use ui_base::{
    command::UiCommand,
    components::{MenuItem, Target},
    i18n::Strings,
    platform::{announce, browser},
    prefs::Prefs,
};
use ui_cluster::{checks, i18n::ClusterStrings as _};
use ui_features::{article::open_dialog, i18n::FeatureStrings as _, persistence, share::OFFLINE};
use ui_host::host::Host;

/// The "new session" item that is waiting for a confirming click, if any. The inner value is its
/// member count, or `None` for the reset item.
type PendingConfirmation = UseStateHandle<Option<Option<usize>>>;

/// Renders the menu item that turns single-key shortcuts on or off.
fn render_shortcuts_toggle(
    prefs: Prefs,
    choose: &Callback<Prefs>,
    strings: &'static Strings,
) -> Html {
    let strings = &strings.menu;
    let onclick = choose.reform(move |_: MouseEvent| Prefs {
        shortcuts_disabled: !prefs.shortcuts_disabled,
        ..prefs
    });
    html! {
        <MenuItem is_checked={!prefs.shortcuts_disabled} note={if prefs.shortcuts_disabled { strings.off } else { strings.on }} {onclick}>
            { strings.single_keys }
        </MenuItem>
    }
}

/// Renders the menu item for screen reader verbosity. A click selects the next level and keeps the
/// menu open.
fn render_verbosity_item(
    prefs: Prefs,
    choose: &Callback<Prefs>,
    strings: &'static Strings,
) -> Html {
    let next = Prefs {
        verbosity: prefs.verbosity.next(),
        ..prefs
    };
    let choose = choose.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        event.prevent_default();
        announce::announce_unconditionally((strings.voice.verbosity)(next.verbosity));
        choose.emit(next);
    });
    html! {
        <MenuItem act="telling" {onclick}>{ (strings.voice.verbosity)(prefs.verbosity) }</MenuItem>
    }
}

/// Renders a menu item that starts a new session, with `members` members if given. If the current
/// session has any input, the item first asks for confirmation.
fn render_new_session_item(
    host: &Host,
    pending_confirmation: &PendingConfirmation,
    strings: &'static Strings,
    members: Option<usize>,
) -> Html {
    let strings = &strings.menu;
    let (pending_confirmation, host) = (pending_confirmation.clone(), host.clone());
    let is_confirming = *pending_confirmation == Some(members);
    let (act, label) = match members {
        Some(count) => (format!("members-{count}"), (strings.members)(count)),
        None => ("reset".to_owned(), strings.reset.to_owned()),
    };
    let onclick = Callback::from(move |event: MouseEvent| {
        let has_input = !host.read(|session| session.inputs().len() == 0);
        if has_input && !is_confirming {
            event.prevent_default();
            return pending_confirmation.set(Some(members));
        }
        persistence::start_new_session(&host, members);
    });
    html! {
        <MenuItem {act} {onclick}>{ if is_confirming { (strings.confirm_new_session)(members) } else { label } }</MenuItem>
    }
}

/// Renders a menu item that opens a dialog.
fn render_dialog_item(act: &'static str, dialog: &'static str, label: &'static str) -> Html {
    html! {
        <MenuItem {act} target={Target::Dialog(dialog)}>{ label }</MenuItem>
    }
}

pub(super) fn render_shortcut_items(prefs: Prefs, on_prefs: &Callback<Prefs>) -> Html {
    let words = prefs.language.strings();
    html! {
        <>
            <MenuItem shortcut={UiCommand::ShowShortcuts.shortcut()}
                target={Target::Dialog(shortcuts_dialog::DIALOG_ID)}>{ words.menu.shortcuts }</MenuItem>
            { render_shortcuts_toggle(prefs, on_prefs, words) }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ToolProps {
    pub(super) prefs: Prefs,
    pub(super) on_prefs: Callback<Prefs>,
}

/// The tools that every screen has.
#[component]
pub(super) fn CommonItems(ToolProps { prefs, on_prefs }: &ToolProps) -> Html {
    let words = prefs.language.strings();
    html! {
        <>
            { render_verbosity_item(*prefs, on_prefs, words) }
            { render_dialog_item("article", open_dialog::DIALOG_ID, words.article().open) }
            { render_dialog_item("offline", OFFLINE, words.share().offline) }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct SessionProps {
    pub(crate) host: Host,
    pub(crate) words: &'static Strings,
}

#[component]
pub(crate) fn SessionItems(props: &SessionProps) -> Html {
    let (host, words) = (&props.host, props.words);
    let pending_confirmation = use_state_eq(|| None);
    let cancel = pending_confirmation.setter();
    // Closing the menu cancels a pending confirmation.
    use_effect_with((), move |()| {
        let menu =
            browser::document().and_then(|document| document.get_element_by_id("shell-menu"));
        let listener =
            menu.map(|menu| EventListener::new(&menu, "beforetoggle", move |_| cancel.set(None)));
        move || drop(listener)
    });
    html! {
        <>
            <hr />
            { render_dialog_item("settings", checks::SETTINGS_DIALOG_ID, words.checks().settings) }
            { for [Some(1), Some(3), Some(5), Some(7), None]
                .map(|members| render_new_session_item(host, &pending_confirmation, words, members)) }
        </>
    }
}
