//! The top bar's buttons for switching the language and the theme.

use yew::prelude::*;

use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::{Language, Strings},
    prefs::{Prefs, Theme},
};

pub(super) fn render_language_and_theme_buttons(
    prefs: Prefs,
    choose: &Callback<Prefs>,
    strings: &'static Strings,
) -> Html {
    let strings = &strings.bar;
    let language = choose.reform(move |_: MouseEvent| Prefs {
        language: prefs.language.toggled(),
        ..prefs
    });
    let theme = choose.reform(move |_: MouseEvent| Prefs {
        theme: prefs.theme.opposite(),
        ..prefs
    });
    let glyph = match prefs.theme {
        Theme::Light => Glyph::Moon,
        Theme::Dark => Glyph::Sun,
    };
    let is_selected = |language: Language| (prefs.language == language).to_string();
    html! {
        <div class="choices">
            <button class="legacy-button" data-kind="quiet" data-act="language"
                aria-label={strings.language} onclick={language}>
                <span aria-hidden="true" data-chosen={is_selected(Language::En)}>{ "EN" }</span>
                <span aria-hidden="true">{ "/" }</span>
                <span aria-hidden="true" data-chosen={is_selected(Language::Zh)} lang="zh-CN">
                    { "中文" }
                </span>
            </button>
            <button class="legacy-button" data-kind="quiet" data-shape="square"
                aria-label={strings.theme} title={strings.theme} aria-description="" onclick={theme}>
                { icon(glyph) }
            </button>
        </div>
    }
}
