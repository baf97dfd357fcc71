//! The top bar: clock, speed, jump buttons, sharing, language, theme and menu.

mod clock;
mod jumps;
mod menu;
mod preferences;
pub mod shortcuts_dialog;
mod speed;
mod transport;

use yew::prelude::*;

use clock::VirtualClock;
use jumps::render_jump_buttons;
use menu::render_menu;
use preferences::render_language_and_theme_buttons;
use session::PaneData;
use speed::render_speed_slider;
use transport::render_playback_buttons;
use ui_base::{
    command::UiCommand,
    drawing::icon::{Glyph, icon, logo},
    i18n::Strings,
    prefs::Prefs,
};
use ui_features::share::{ShareButton, SharedView};
use ui_host::host::{Host, use_host_updates};

/// The properties of the top bar.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
    /// The user's preferences.
    pub prefs: Prefs,
    /// Called with the new preferences when the user changes one.
    pub choose: Callback<Prefs>,
    /// Switches to the Learn view. `None` hides the button.
    #[prop_or_default]
    pub on_learn: Option<Callback<MouseEvent>>,
}

/// The top bar, with the time controls, sharing, preferences and the menu.
#[component]
pub fn Bar(props: &Props) -> Html {
    let host = &use_host_updates(&props.host, PaneData::Store);
    let cluster = host.cluster();
    let pending_confirmation = use_state_eq(|| None);
    let strings = props.words;
    let clock = host.clock();
    let (prefs, choose) = (props.prefs, &props.choose);
    html! {
        <>
            // A skip link, so that keyboard users reach the prompt quickly.
            <button type="button" class="heard" onclick={UiCommand::FocusPrompt.on_click()}>
                { strings.terminal.to_prompt }
            </button>
            <header class="bar">
                <h1 class="legacy-brand">{ logo() }{ "etcdscope" }</h1>
                if let Some(onclick) = props.on_learn.clone() {
                    <button type="button" class="legacy-button to-learn" data-kind="quiet" {onclick}>
                        { icon(Glyph::Left) }<span>{ strings.learn.learn }</span>
                    </button>
                }
                <div class="time" role="toolbar" aria-label={strings.bar.time}>
                    <VirtualClock host={host.clone()} words={strings} />
                    { render_playback_buttons(host, clock.is_running(), strings) }
                    { render_speed_slider(host, clock, strings) }
                    { render_jump_buttons(host, &cluster, strings) }
                </div>
                <ShareButton host={host.clone()} words={strings} view={SharedView::Workbench} />
                { render_language_and_theme_buttons(prefs, choose, strings) }
                { render_menu(host, prefs, choose, &pending_confirmation, strings) }
            </header>
        </>
    }
}
