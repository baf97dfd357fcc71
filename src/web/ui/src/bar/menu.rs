//! The page's menu: the keyboard map, its switch, and a new visit.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

use super::map;
use crate::{
    article::door,
    brought, browser, checks,
    host::{Host, Session},
    i18n::Words,
    icon::{Glyph, icon},
    kept,
    prefs::Prefs,
    share::{OFFLINE, other_visit},
    stage::menu::walk,
    voice,
};

/// The id that opens it.
const ID: &str = "menu";

/// The new visit that was asked for once, by its members.
type Asked = UseStateHandle<Option<Option<usize>>>;

/// The switch of the single keys.
fn single_keys(prefs: Prefs, choose: &Callback<Prefs>, words: &'static Words) -> Html {
    let words = &words.menu;
    let onclick = choose.reform(move |_: MouseEvent| Prefs {
        keys_off: !prefs.keys_off,
        ..prefs
    });
    html! {
        <button type="button" role="menuitemcheckbox" tabindex="-1"
            aria-checked={(!prefs.keys_off).to_string()} {onclick}>
            <span>{ words.single_keys }</span>
            <small>{ if prefs.keys_off { words.off } else { words.on } }</small>
        </button>
    }
}

/// How much is said aloud; a press chooses the next, and the menu stays open.
fn telling(prefs: Prefs, choose: &Callback<Prefs>, words: &'static Words) -> Html {
    let next = Prefs {
        telling: prefs.telling.next(),
        ..prefs
    };
    let choose = choose.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        event.prevent_default();
        voice::confirm((words.voice.telling)(next.telling));
        choose.emit(next);
    });
    html! {
        <button type="button" role="menuitem" tabindex="-1" data-act="telling" {onclick}>
            <span>{ (words.voice.telling)(prefs.telling) }</span>
        </button>
    }
}

/// What the bar has no room for on a telephone.
fn small_only(prefs: Prefs, choose: &Callback<Prefs>, words: &'static Words) -> Html {
    let item = |label: &'static str, next: Prefs| {
        let onclick = choose.reform(move |_: MouseEvent| next);
        html! {
            <button type="button" role="menuitem" tabindex="-1" class="small-only" {onclick}>
                <span>{ label }</span>
            </button>
        }
    };
    let language = Prefs {
        language: prefs.language.other(),
        ..prefs
    };
    let theme = Prefs {
        theme: prefs.theme.other(),
        ..prefs
    };
    html! {
        <>
            { item(words.bar.language, language) }
            { item(words.bar.theme, theme) }
        </>
    }
}

/// The way to the visit that is laid aside.
fn swap(host: &Host, words: &'static Words) -> Html {
    let Some(name) = other_visit(host, words) else {
        return Html::default();
    };
    let host = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| host.swap());
    html! {
        <button type="button" role="menuitem" tabindex="-1" data-act="swap" {onclick}>
            <span>{ name }</span>
        </button>
    }
}

/// A new visit, of a cluster of another size if one is named. The item itself asks once more
/// where something was typed.
fn fresh(host: &Host, asked: &Asked, words: &'static Words, members: Option<usize>) -> Html {
    let words = &words.menu;
    let (asked, host) = (asked.clone(), host.clone());
    let asks = *asked == Some(members);
    let (act, label) = match members {
        Some(count) => (format!("members-{count}"), (words.members)(count)),
        None => ("reset".to_owned(), words.reset.to_owned()),
    };
    let onclick = Callback::from(move |event: MouseEvent| {
        let typed = !host.read(Session::journal).entries.is_empty();
        if typed && !asks {
            event.prevent_default();
            return asked.set(Some(members));
        }
        kept::leave(&host);
        members.map_or_else(browser::start_anew, browser::start_with_members);
    });
    html! {
        <button type="button" role="menuitem" tabindex="-1" data-act={act} {onclick}>
            <span>{ if asks { (words.really)(members) } else { label } }</span>
        </button>
    }
}

/// An item that opens a dialog.
fn opens(act: &'static str, dialog: &'static str, label: &'static str) -> Html {
    html! {
        <button type="button" role="menuitem" tabindex="-1" data-act={act} popovertarget={dialog}>
            <span>{ label }</span>
        </button>
    }
}

/// Closes the menu behind what one of its items did; one that asks first has prevented that.
fn close(event: &MouseEvent) {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    let item = target.and_then(|target| target.closest("[role=menuitem]").ok()?);
    let menu = item.filter(|_| !event.default_prevented());
    if let Some(Ok(Some(menu))) = menu.map(|menu| menu.closest("[popover]")) {
        browser::call(&menu, "hidePopover", &JsValue::UNDEFINED);
    }
}

/// The button and the menu behind it.
pub(super) fn menu(
    host: &Host,
    prefs: Prefs,
    choose: &Callback<Prefs>,
    asked: &Asked,
    page_words: &'static Words,
) -> Html {
    let words = &page_words.menu;
    let view = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| brought::view(&host, &JsValue::UNDEFINED))
    };
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        // Other keys have no meaning here.
        let _ = walk(&event);
    });
    let forget = {
        let asked = asked.setter();
        Callback::from(move |_: MouseEvent| asked.set(None))
    };
    html! {
        <>
            <button type="button" class="button" data-kind="quiet" data-shape="square"
                aria-label={words.menu} title={words.menu} aria-description="" aria-haspopup="menu"
                popovertarget={ID} onclick={forget}>
                { icon(Glyph::Menu) }
            </button>
            <div class="beside menu" id={ID} popover="auto" role="menu" aria-label={words.menu}
                {onkeydown} onclick={|event: MouseEvent| close(&event)}>
                <button type="button" role="menuitem" tabindex="-1" aria-keyshortcuts="?"
                    popovertarget={map::ID}>
                    <span>{ words.shortcuts }</span><kbd aria-hidden="true">{ "?" }</kbd>
                </button>
                { single_keys(prefs, choose, page_words) }{ telling(prefs, choose, page_words) }
                { small_only(prefs, choose, page_words) }
                <button type="button" role="menuitem" tabindex="-1" data-act="lecture">
                    <span>{ words.lecture }</span>
                </button>
                <button type="button" role="menuitem" tabindex="-1" data-act="panels">
                    <span>{ page_words.app.reset_panels }</span>
                </button>
                { opens("article", door::ID, page_words.article.open) }
                <button type="button" role="menuitem" tabindex="-1" data-act="database"
                    onclick={view}>
                    <span>{ words.database }</span>
                </button>
                { opens("offline", OFFLINE, page_words.share.offline) }
                <a role="menuitem" tabindex="-1" href="./faithful.html" target="_blank">
                    { words.faithful }
                </a>
                <hr />
                { swap(host, page_words) }
                { opens("settings", checks::ID, page_words.checks.settings) }
                { for [Some(1), Some(3), Some(5), Some(7), None]
                    .map(|members| fresh(host, asked, page_words, members)) }
            </div>
            if host.whole() { { map::map(page_words) } }
        </>
    }
}
