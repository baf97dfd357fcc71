//! The button that enlarges the console.
//!
//! In the Workbench it maximizes the panel. In the Learn view it only sets `data-enlarged`, and the
//! style sheet does the rest.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    command::{Layout, LayoutCommand, PanelId},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::Host;

/// Returns whether the console is enlarged, and the button that toggles it.
#[hook]
pub(super) fn use_enlarge_button(host: &Host, strings: &'static Strings) -> (bool, Html) {
    let (enlarged, layout) = (use_state_eq(|| false), use_context::<Layout>());
    let (is_enlarged, onclick) = match layout {
        Some(layout) => (
            layout.maximized_panel() == Some(PanelId::Terminal),
            host.on_click(LayoutCommand::TapPanel(PanelId::Terminal)),
        ),
        None => (*enlarged, Callback::from(move |_| enlarged.set(!*enlarged))),
    };
    let name = strings.terminal().enlarge;
    let button = html! {
        <button class="icon-button enlarge" type="button" aria-label={name} title={name} aria-description=""
            aria-pressed={is_enlarged.to_string()} {onclick}>
            { icon(if is_enlarged { Glyph::Shrink } else { Glyph::Expand }) }
        </button>
    };
    (is_enlarged, button)
}
