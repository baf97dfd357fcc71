//! Asks the frame of a screen with a guide to give the console the pictures' room.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    command::LayoutCommand,
    drawing::icon::{Glyph, icon},
};
use ui_host::{
    PanelProps,
    host::{StableHost, use_host_value},
};

/// Returns whether the user has enlarged the console, and the button that toggles it.
#[hook]
pub(super) fn use_enlarge_button(pane: &PanelProps) -> (bool, Html) {
    let is_enlarged = use_host_value(&pane.host, |host| host.ui().layout().is_console_enlarged);
    let (host, name) = (pane.host.clone(), pane.words.terminal().enlarge);
    use_effect_with((), |()| {
        move || host.dispatch(LayoutCommand::EnlargeConsole(false))
    });
    let button = html! {
        <button class="icon-button enlarge" type="button" aria-label={name} title={name} aria-description=""
            aria-pressed={is_enlarged.to_string()} onclick={pane.host.on_click(LayoutCommand::EnlargeConsole(!is_enlarged))}>
            { icon(if is_enlarged { Glyph::Shrink } else { Glyph::Expand }) }
        </button>
    };
    (is_enlarged, button)
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
}

/// Reports a form in the console for as long as it is rendered. It draws nothing.
#[component]
pub(super) fn OpenForm(props: &Props) -> Html {
    let host = props.host.0.clone();
    use_effect_with((), |()| {
        host.dispatch(LayoutCommand::ReportForm(true));
        move || host.dispatch(LayoutCommand::ReportForm(false))
    });
    Html::default()
}
