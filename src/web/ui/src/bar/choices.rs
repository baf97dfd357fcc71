//! Language and theme.

use yew::prelude::*;

use crate::{
    i18n::{Language, Words},
    icon::{Glyph, icon},
    prefs::{Prefs, Theme},
};

/// The two buttons.
pub(super) fn choices(prefs: Prefs, choose: &Callback<Prefs>, words: &'static Words) -> Html {
    let words = &words.bar;
    let language = choose.reform(move |_: MouseEvent| Prefs {
        language: prefs.language.other(),
        ..prefs
    });
    let theme = choose.reform(move |_: MouseEvent| Prefs {
        theme: prefs.theme.other(),
        ..prefs
    });
    let glyph = match prefs.theme {
        Theme::Light => Glyph::Moon,
        Theme::Dark => Glyph::Sun,
    };
    let chosen = |language: Language| (prefs.language == language).to_string();
    html! {
        <div class="choices">
            <button class="button" data-kind="quiet" data-act="language"
                aria-label={words.language} onclick={language}>
                <span aria-hidden="true" data-chosen={chosen(Language::En)}>{ "EN" }</span>
                <span aria-hidden="true">{ "/" }</span>
                <span aria-hidden="true" data-chosen={chosen(Language::Zh)} lang="zh-CN">
                    { "中文" }
                </span>
            </button>
            <button class="button" data-kind="quiet" data-shape="square"
                aria-label={words.theme} title={words.theme} aria-description="" onclick={theme}>
                { icon(glyph) }
            </button>
        </div>
    }
}
