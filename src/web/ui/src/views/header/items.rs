//! The menu's tools.

use yew::prelude::*;

use crate::views::shortcuts_dialog;
use ui_base::{
    command::UiCommand,
    components::{MenuItem, Target},
    i18n::Strings,
    platform::announce,
    prefs::Prefs,
};
use ui_features::{article::open_dialog, i18n::FeatureStrings as _, share::OFFLINE};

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
