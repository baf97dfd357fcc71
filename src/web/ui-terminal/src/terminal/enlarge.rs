//! The button that enlarges a guided screen's console. It only sets `data-enlarged`, and the style
//! sheet does the rest.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};

/// Returns whether the console is enlarged, and the button that toggles it.
#[hook]
pub(super) fn use_enlarge_button(strings: &'static Strings) -> (bool, Html) {
    let enlarged = use_state_eq(|| false);
    let (is_enlarged, name) = (*enlarged, strings.terminal().enlarge);
    let button = html! {
        <button class="icon-button enlarge" type="button" aria-label={name} title={name} aria-description=""
            aria-pressed={is_enlarged.to_string()} onclick={move |_| enlarged.set(!is_enlarged)}>
            { icon(if is_enlarged { Glyph::Shrink } else { Glyph::Expand }) }
        </button>
    };
    (is_enlarged, button)
}
