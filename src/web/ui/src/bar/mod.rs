//! The top bar: clock, speed, jumps, share, language, theme, menu. Only what works
//! is shown.

mod choices;
mod clock;
mod jumps;
pub mod map;
mod menu;
mod speed;
mod transport;

use yew::prelude::*;

use super::{
    focus,
    host::{Host, use_part},
    i18n::Words,
    icon::{Glyph, icon, logo},
    prefs::Prefs,
    share::Share,
};
use choices::choices;
use clock::VirtualClock;
use jumps::jumps;
use menu::menu;
use session::PaneData;
use speed::speed_slider;
use transport::transport;

/// What the bar is given.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Words,
    /// The visitor's choices.
    pub prefs: Prefs,
    /// Chooses anew.
    pub choose: Callback<Prefs>,
    /// Switches to the Learn view, where that is offered.
    #[prop_or_default]
    pub on_learn: Option<Callback<MouseEvent>>,
}

/// The top bar.
#[component]
pub fn Bar(props: &Props) -> Html {
    let host = &use_part(&props.host, PaneData::Store);
    let cluster = host.cluster();
    let asked = use_state_eq(|| None);
    let words = props.words;
    let clock = host.clock();
    let (prefs, choose) = (props.prefs, &props.choose);
    html! {
        <>
            // Whoever begins at the top is three keys from a first command.
            <button type="button" class="heard" onclick={|_: MouseEvent| focus::write()}>
                { words.terminal.to_prompt }
            </button>
            <header class="bar">
                <h1 class="brand">{ logo() }{ "etcdscope" }</h1>
                if let Some(onclick) = props.on_learn.clone() {
                    <button type="button" class="button to-learn" data-kind="quiet" {onclick}>
                        { icon(Glyph::Left) }<span>{ words.learn.learn }</span>
                    </button>
                }
                <div class="time" role="toolbar" aria-label={words.bar.time}>
                    <VirtualClock host={host.clone()} {words} />
                    { transport(host, clock.runs(), words) }
                    { speed_slider(host, clock, words) }
                    { jumps(host, &cluster, words) }
                </div>
                <Share host={host.clone()} {words} />
                { choices(prefs, choose, words) }
                { menu(host, prefs, choose, &asked, words) }
            </header>
        </>
    }
}
