//! The button that enlarges the terminal.
//!
//! In the Workbench the frame decides which panel is large, and Escape, a double click and the row
//! of views change that too. The button presses the terminal's entry in that row and mirrors its
//! state. In the Learn view it only sets `data-enlarged`, and the style sheet does the rest.

use yew::prelude::*;

use crate::{
    browser,
    geometry::Size,
    i18n::Words,
    icon::{Glyph, icon},
    measure::use_size,
};

/// The terminal's entry in the Workbench's row of views.
const VIEW_BUTTON: &str = ".places [data-place=terminal]";
const VIEW_BUTTON_WHEN_LARGE: &str = ".places [data-place=terminal][data-large]";

/// Returns whether the terminal is enlarged, and the callback that toggles it.
#[hook]
pub(super) fn use_enlarged(panel: &NodeRef) -> (bool, Callback<MouseEvent>) {
    let enlarged = use_state_eq(|| false);
    // The frame does not notify panels, but a panel that it enlarges or restores changes size.
    let size = use_size(panel, Size::default());
    let mirror = enlarged.setter();
    use_effect_with(size, move |_| {
        if browser::has(VIEW_BUTTON) {
            mirror.set(browser::has(VIEW_BUTTON_WHEN_LARGE));
        }
    });
    let is_enlarged = *enlarged;
    let toggle = Callback::from(move |_| match browser::has(VIEW_BUTTON) {
        true => browser::press_each(vec![VIEW_BUTTON.to_owned()]),
        false => enlarged.set(!is_enlarged),
    });
    (is_enlarged, toggle)
}

pub(super) fn button(is_enlarged: bool, onclick: Callback<MouseEvent>, words: &Words) -> Html {
    let name = words.terminal.enlarge;
    html! {
        <button type="button" class="button enlarge" data-kind="quiet" data-shape="square"
            aria-label={name} title={name} aria-description=""
            aria-pressed={is_enlarged.to_string()} {onclick}>
            { icon(if is_enlarged { Glyph::Shrink } else { Glyph::Expand }) }
        </button>
    }
}
