//! The popup list of completions, shown at the token being typed.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::{assist::CompletionPopup, completion_notes::localize_note};
use crate::{i18n::TerminalStrings as _, keyboard::is_touch_screen};
use ui_base::{
    i18n::{Language, Strings},
    platform::browser,
};

/// The number of completions visible at once. The list scrolls to follow the highlighted one.
const VISIBLE_ROWS: usize = 8;
/// The space that the list needs above the prompt, in CSS pixels. With less space, it opens on the
/// side that has more.
const LIST_HEIGHT_PX: i32 = 240;

/// Returns the DOM ID of the completion with the given index.
pub(super) fn option_id(index: usize) -> String {
    format!("pick-{index}")
}

/// Renders the completions around the highlighted one. `on_accept` is called with the index of a clicked one.
pub(super) fn render_options(
    popup: &CompletionPopup,
    strings: &'static Strings,
    class: &'static str,
    on_accept: &Callback<usize>,
) -> Html {
    let count = popup.items.len();
    // Without arrow keys, the user scrolls through the whole list.
    let row_count = if is_touch_screen() {
        count
    } else {
        VISIBLE_ROWS
    };
    let first = popup
        .selected
        .saturating_sub(VISIBLE_ROWS / 2)
        .min(count.saturating_sub(row_count));
    let rows = (first..count)
        .take(row_count)
        .map(|index| render_completion_row(popup, index, strings.language, class, on_accept));
    html! { <div role="listbox" id="completions" aria-label={strings.terminal().completions}>{ for rows }</div> }
}

/// Renders the completions as a popup, for a prompt without the composer.
pub(super) fn render_completion_list(
    popup: &CompletionPopup,
    words: &'static Strings,
    node: &NodeRef,
    on_accept: &Callback<usize>,
) -> Html {
    let (strings, count) = (words.terminal(), popup.items.len());
    // Keep the focus in the prompt.
    let keep_focus = Callback::from(|event: MouseEvent| event.prevent_default());
    html! {
        <div class="menu completions" ref={node} onmousedown={keep_focus}>
            { render_options(popup, words, "pick", on_accept) }
            <p aria-hidden="true">
                <kbd>{ "Tab" }</kbd>{ strings.accept }
                <kbd>{ "↑↓" }</kbd>{ strings.choose }
                <kbd>{ "Esc" }</kbd>{ strings.dismiss }
                if count > VISIBLE_ROWS { <span class="grow" />{ format!("{}/{count}", popup.selected + 1) } }
            </p>
        </div>
    }
}

/// Renders one completion: the typed prefix in bold, the rest of the text, and a description.
fn render_completion_row(
    popup: &CompletionPopup,
    index: usize,
    language: Language,
    class: &'static str,
    on_accept: &Callback<usize>,
) -> Html {
    let pick = &popup.items[index];
    let (typed, rest) = match pick.text.strip_prefix(popup.typed_word()) {
        Some(rest) => (popup.typed_word(), rest),
        None => ("", pick.text.as_str()),
    };
    let onclick = on_accept.reform(move |_: MouseEvent| index);
    html! {
        <div key={index} role="option" id={option_id(index)} {class} {onclick}
            aria-selected={(index == popup.selected).to_string()}
            aria-setsize={popup.items.len().to_string()} aria-posinset={(index + 1).to_string()}>
            <span class="pick-text" lang="en"><b>{ typed }</b>{ rest }</span>
            <span class="pick-note">{ localize_note(&pick.note, language) }</span>
        </div>
    }
}

/// Positions the list at the token's column: above the prompt if it fits, otherwise below.
pub(super) fn position_completion_list(list: &NodeRef, field: &NodeRef, column: usize) {
    let (Some(list), Some(field)) = (list.cast::<HtmlElement>(), field.cast::<web_sys::Element>())
    else {
        return;
    };
    let rect = field.get_bounding_client_rect();
    let (top, bottom, left) = (
        to_whole_pixels(rect.top()),
        to_whole_pixels(rect.bottom()),
        to_whole_pixels(rect.left()),
    );
    let height = browser::window().and_then(|window| window.inner_height().ok()?.as_f64());
    let height = to_whole_pixels(height.unwrap_or_default());
    let (side, offset) = match top < LIST_HEIGHT_PX.min(height - bottom) {
        true => ("below", bottom),
        false => ("above", height - top),
    };
    drop(list.set_attribute("data-side", side));
    let style = list.style();
    drop(style.set_property("--away", &format!("{offset}px")));
    drop(style.set_property("--left", &format!("{left}px")));
    drop(style.set_property("--column", &column.to_string()));
}

fn to_whole_pixels(pixels: f64) -> i32 {
    pixels as i32
}
