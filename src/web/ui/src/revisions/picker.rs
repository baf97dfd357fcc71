//! The list that chooses whose store a tab shows.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::i18n::Words;

/// Chooses the member whose store is looked at.
pub fn picker(
    words: &'static Words,
    names: &[AttrValue],
    chosen: usize,
    choose: &Callback<usize>,
) -> Html {
    let onchange = choose.reform(|event: Event| {
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        usize::try_from(select.selected_index()).unwrap_or(0)
    });
    let option = |(nth, name): (usize, &AttrValue)| {
        html! { <option selected={nth == chosen}>{ name.clone() }</option> }
    };
    html! {
        <label class="store-of">
            <span>{ words.revisions.store_of }</span>
            <select {onchange}>{ for names.iter().enumerate().map(option) }</select>
        </label>
    }
}
