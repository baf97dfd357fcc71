//! The button that enlarges the console.
//!
//! In the playground it maximizes the panel. Elsewhere it only sets `data-enlarged`, and the
//! style sheet does the rest.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    command::{LayoutCommand, PanelId},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::{Host, use_host_value};

/// Returns whether the console is enlarged, and the button that toggles it.
#[hook]
pub(super) fn use_enlarge_button(
    host: &Host,
    is_playground: bool,
    strings: &'static Strings,
) -> (bool, Html) {
    let enlarged = use_state_eq(|| false);
    let is_maximized = use_host_value(host, |host| {
        host.ui().layout().maximized == Some(PanelId::Terminal)
    });
    let (is_enlarged, onclick) = match is_playground {
        true => (
            is_maximized,
            host.on_click(LayoutCommand::ToggleMaximized(PanelId::Terminal)),
        ),
        false => (*enlarged, Callback::from(move |_| enlarged.set(!*enlarged))),
    };
    let name = strings.terminal().enlarge;
    let button = html! {
        <button class="icon-button enlarge" type="button" aria-label={name} title={name} aria-description=""
            aria-pressed={is_enlarged.to_string()} {onclick}>
            { icon(if is_enlarged { Glyph::Shrink } else { Glyph::Expand }) }
        </button>
    };
    (is_enlarged && !is_playground, button)
}
