//! The dialog that has the settings for screen readers and the keyboard, and lists the playground's shortcuts.

use yew::prelude::*;

use ui_base::{
    components::{Dialog, Field},
    i18n::{Language, menu::SHORTCUT_HELP},
    platform::announce::Verbosity,
    prefs::Prefs,
};

/// The dialog's element ID, which buttons use as their `popovertarget`.
pub(super) const DIALOG_ID: &str = "keyboard-map";

fn render_verbosity_choice(prefs: Prefs, on_prefs: &Callback<Prefs>) -> Html {
    let strings = prefs.language.strings();
    let onchange = on_prefs.reform(move |event: Event| {
        let verbosity = Verbosity::from_name(
            &event
                .target_unchecked_into::<web_sys::HtmlSelectElement>()
                .value(),
        );
        Prefs { verbosity, ..prefs }
    });
    let option = |verbosity: Verbosity| {
        html! {
            <option value={verbosity.as_str()} selected={verbosity == prefs.verbosity}>{ (strings.voice.verbosity)(verbosity) }</option>
        }
    };
    html! {
        <Field>
            <select aria-label={strings.menu.announcements} {onchange}>
                { for [Verbosity::All, Verbosity::ResponsesOnly, Verbosity::Nothing].map(option) }
            </select>
        </Field>
    }
}

pub(super) fn render_shortcuts_dialog(
    prefs: Prefs,
    on_prefs: &Callback<Prefs>,
    is_playground: bool,
) -> Html {
    let strings = prefs.language.strings();
    let toggle = on_prefs.reform(move |_| Prefs {
        shortcuts_disabled: !prefs.shortcuts_disabled,
        ..prefs
    });
    let rows = SHORTCUT_HELP.iter().map(|&(keys, english, chinese)| {
        let text = match strings.language {
            Language::En => english,
            Language::Zh => chinese,
        };
        let keys = keys.split(' ').map(|part| html! { <kbd>{ part }</kbd> });
        html! { <><dt>{ for keys }</dt><dd>{ text }</dd></> }
    });
    html! {
        <Dialog id={DIALOG_ID} title={strings.menu.shortcuts} words={strings}>
            { render_verbosity_choice(prefs, on_prefs) }
            if is_playground {
                <label class="inline"><input type="checkbox" checked={!prefs.shortcuts_disabled} onchange={toggle} />{ strings.menu.single_keys }</label>
                <p>{ strings.menu.shortcuts_intro }</p>
                <dl class="shortcut-list">{ for rows }</dl>
            }
        </Dialog>
    }
}
