//! The top bar's menu: keyboard shortcuts, preferences, tools, and starting a new session.

use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::shortcuts_dialog;
use ui_base::{
    command::{LayoutCommand, UiCommand},
    components::{Menu, MenuItem, Target},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{announce, browser, route::history},
    prefs::Prefs,
};
use ui_cluster::checks;
use ui_features::{
    article::open_dialog, link_notice::switch_session_label, persistence, presentation,
    save_picture, share::OFFLINE,
};
use ui_host::{
    host::{Host, Session},
    snapshot_viewer,
};

/// The menu's element ID, which its button uses as the `popovertarget`.
const MENU_ID: &str = "menu";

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

/// Renders the language and theme items, for phones, where the top bar has no space for them.
fn render_small_screen_items(
    prefs: Prefs,
    choose: &Callback<Prefs>,
    strings: &'static Strings,
) -> Html {
    let item = |label: &'static str, next: Prefs| {
        let onclick = choose.reform(move |_: MouseEvent| next);
        html! {
            <MenuItem {onclick}>{ label }</MenuItem>
        }
    };
    let language = Prefs {
        language: prefs.language.toggled(),
        ..prefs
    };
    let theme = Prefs {
        theme: prefs.theme.opposite(),
        ..prefs
    };
    html! {
        <div class="small-only" role="none">
            { item(strings.bar.language, language) }
            { item(strings.bar.theme, theme) }
        </div>
    }
}

/// Renders the menu item that switches back to the user's previous session, which was kept when
/// another one was opened. Renders nothing if there is no such session.
fn render_swap_session_item(host: &Host, strings: &'static Strings) -> Html {
    let Some(name) = switch_session_label(host, strings) else {
        return Html::default();
    };
    let host = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| host.swap_with_set_aside_session());
    html! {
        <MenuItem act="swap" {onclick}>{ name }</MenuItem>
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
        let has_input = !host.read(Session::journal).entries.is_empty();
        if has_input && !is_confirming {
            event.prevent_default();
            return pending_confirmation.set(Some(members));
        }
        persistence::archive_current_session(&host);
        history::reload_with_new_session(members);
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

/// Renders the menu button and its popover menu.
pub(super) fn render_menu(
    host: &Host,
    prefs: Prefs,
    choose: &Callback<Prefs>,
    pending_confirmation: &PendingConfirmation,
    all_strings: &'static Strings,
) -> Html {
    let strings = &all_strings.menu;
    let open_viewer = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            snapshot_viewer::open_snapshot_viewer(&host, &JsValue::UNDEFINED);
        })
    };
    let cancel_confirmation = {
        let pending_confirmation = pending_confirmation.setter();
        Callback::from(move |_: MouseEvent| pending_confirmation.set(None))
    };
    html! {
        <>
            <button type="button" class="legacy-button" data-kind="quiet" data-shape="square"
                aria-label={strings.menu} title={strings.menu} aria-description="" aria-haspopup="menu"
                popovertarget={MENU_ID} onclick={cancel_confirmation}>
                { icon(Glyph::Menu) }
            </button>
            <Menu id={MENU_ID} label={strings.menu} is_compact=true>
                <MenuItem shortcut={UiCommand::ShowShortcuts.shortcut()}
                    target={Target::Dialog(shortcuts_dialog::DIALOG_ID)}>{ strings.shortcuts }</MenuItem>
                { UiCommand::ShowShortcuts.bind(&Callback::from(|()| browser::toggle_popover(shortcuts_dialog::DIALOG_ID))) }
                { render_shortcuts_toggle(prefs, choose, all_strings) }{ render_verbosity_item(prefs, choose, all_strings) }
                { render_small_screen_items(prefs, choose, all_strings) }
                <MenuItem act="lecture" onclick={presentation::toggle_handler(host)}>{ strings.presentation_mode }</MenuItem>
                <MenuItem act="panels" onclick={LayoutCommand::Reset.on_click()}>{ all_strings.app.reset_panels }</MenuItem>
                { render_dialog_item("article", open_dialog::DIALOG_ID, all_strings.article.open) }
                <MenuItem act="database"
                    onclick={open_viewer}>{ strings.database }</MenuItem>
                <MenuItem onclick={save_picture::open_dialog_handler(host)}>{ strings.save_picture }</MenuItem>
                { render_dialog_item("offline", OFFLINE, all_strings.share.offline) }
                <MenuItem target={Target::NewTab(ui_base::manual::url("README.md", all_strings))}>{ strings.manual }</MenuItem>
                <MenuItem target={Target::NewTab("./faithful.html".to_owned())}>{ strings.compatibility }</MenuItem>
                <hr />
                { render_swap_session_item(host, all_strings) }
                { render_dialog_item("settings", checks::SETTINGS_DIALOG_ID, all_strings.checks.settings) }
                { for [Some(1), Some(3), Some(5), Some(7), None]
                    .map(|members| render_new_session_item(host, pending_confirmation, all_strings, members)) }
            </Menu>
            if host.is_startup_complete() { { shortcuts_dialog::render_shortcuts_dialog(all_strings) } }
        </>
    }
}
