//! The Learn view's top bar.

use yew::prelude::*;

use super::{Props, Tab};
use ui_base::{
    drawing::icon::{Glyph, icon, logo},
    platform::route::{Mode, Route, history},
    prefs::{Prefs, Theme},
};
use ui_features::{presentation, save_picture, screens::lecture};

pub(super) struct Header<'a> {
    pub(super) props: &'a Props,
    pub(super) tab: Tab,
    pub(super) on_tab: Callback<Tab>,
}

impl Header<'_> {
    pub(super) fn render(&self) -> Html {
        let (props, prefs) = (self.props, self.props.prefs);
        let strings = &props.pane.words.learn;
        let (language, theme) = (prefs.language.toggled(), prefs.theme.opposite());
        let on_language = props.on_prefs.reform(move |_| Prefs { language, ..prefs });
        let on_theme = props.on_prefs.reform(move |_| Prefs { theme, ..prefs });
        let glyph = if theme == Theme::Dark {
            Glyph::Moon
        } else {
            Glyph::Sun
        };
        let save_label = props.pane.words.menu.save_picture;
        let teaching = &props.pane.words.teaching;
        let present_label = if presentation::is_on() {
            teaching.stop_presenting
        } else {
            teaching.present
        };
        let tab_link = |label: &'static str, tab: Tab| {
            let onclick = history::link_handler(self.on_tab.reform(move |_| tab));
            let href = Route::current()
                .with_screen(Mode::Learn, &tab.screen())
                .to_string();
            html! { <a {href} data-route="" aria-current={(self.tab == tab).then_some("page")} {onclick}>{ label }</a> }
        };
        html! {
            <header class="learn-top">
                <span class="learn-brand">{ logo() }<span>{ "etcdscope" }</span></span>
                <nav>
                    { tab_link(strings.tour, Tab::Tour) }
                    { tab_link(strings.playground, Tab::Playground) }
                    { tab_link(strings.lessons, Tab::Lessons) }
                    { tab_link(strings.puzzles, Tab::Puzzles) }
                </nav>
                { lecture::render_navigation(&props.pane).unwrap_or_default() }
                <button type="button" class="learn-workbench" title={strings.workbench_help} onclick={props.on_workbench.clone()}>
                    { icon(Glyph::Split) }<span>{ strings.workbench }</span>
                </button>
                <button type="button" class="learn-present" data-act="present" title={present_label}
                    onclick={presentation::toggle_handler(&props.pane.host)}>{ icon(Glyph::Screen) }<span>{ present_label }</span></button>
                { ui_base::manual::link("README.md", props.pane.words.menu.manual, props.pane.words) }
                <button type="button" class="learn-save" aria-label={save_label} title={save_label}
                    onclick={save_picture::open_dialog_handler(&props.pane.host)}>{ icon(Glyph::Picture) }</button>
                <button type="button" lang={language.tag()} onclick={on_language}>{ strings.other_language }</button>
                <button type="button" aria-label={strings.theme} onclick={on_theme}>{ icon(glyph) }</button>
            </header>
        }
    }
}
