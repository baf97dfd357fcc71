//! The Learn view: the store picture, the cluster picture and the terminal, with few controls. It
//! shows the same session as the Workbench.

mod cluster;
mod scrubber;
mod suggestions;

use yew::prelude::*;

use crate::{
    Pane,
    icon::{Glyph, icon},
    prefs::{Prefs, Theme},
    store::Store,
    terminal::Terminal,
};
use cluster::ClusterPicture;

/// What the app's frame hands to the Learn view.
pub(crate) struct Learn<'a> {
    /// Its host changes with every event.
    pub(crate) pane: &'a Pane,
    /// For components that subscribe to changes themselves.
    pub(crate) stable_pane: &'a Pane,
    pub(crate) prefs: Prefs,
    pub(crate) on_prefs: Callback<Prefs>,
    pub(crate) on_workbench: Callback<MouseEvent>,
    /// Live regions and notices.
    pub(crate) notices: Html,
}

impl Learn<'_> {
    fn header(&self) -> Html {
        let (words, prefs) = (&self.pane.words.learn, self.prefs);
        let (language, theme) = (prefs.language.other(), prefs.theme.other());
        let on_language = self.on_prefs.reform(move |_| Prefs { language, ..prefs });
        let on_theme = self.on_prefs.reform(move |_| Prefs { theme, ..prefs });
        let glyph = if theme == Theme::Dark {
            Glyph::Moon
        } else {
            Glyph::Sun
        };
        html! {
            <header class="learn-top">
                <span class="learn-brand">{ icon(Glyph::Hexagon) }{ "etcdscope" }</span>
                <span class="grow" />
                <button type="button" onclick={self.on_workbench.clone()}>
                    { icon(Glyph::Split) }{ words.workbench }
                </button>
                <button type="button" lang={language.tag()} onclick={on_language}>
                    { words.other_language }
                </button>
                <button type="button" aria-label={words.theme} onclick={on_theme}>
                    { icon(glyph) }
                </button>
            </header>
        }
    }

    pub(crate) fn playground(&self) -> Html {
        let (pane, words) = (self.pane, &self.pane.words.learn);
        html! {
            <div class="learn" data-testid="learn">
                { self.header() }
                { self.notices.clone() }
                <main>
                    <div class="learn-guide">
                        <h1>{ words.playground }</h1>
                        <p>{ words.introduction }</p>
                        { suggestions::suggestions(pane) }
                    </div>
                    <ClusterPicture ..self.stable_pane.clone() />
                    <Store pane={self.stable_pane.clone()} />
                    <Terminal key={pane.host.visit()} ..self.stable_pane.clone() />
                    <scrubber::Scrubber ..pane.clone() />
                </main>
            </div>
        }
    }
}
