//! The dropdown that selects which member's store the Storage tab shows.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use ui_base::{components::Field, i18n::Strings};

/// Renders a dropdown of member names. `on_select` receives the index of the selected member.
pub(super) fn render_member_picker(
    strings: &'static Strings,
    names: &[AttrValue],
    selected: usize,
    on_select: &Callback<usize>,
) -> Html {
    let onchange = on_select.reform(|event: Event| {
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        usize::try_from(select.selected_index()).unwrap_or(0)
    });
    let option = |(index, name): (usize, &AttrValue)| {
        html! { <option selected={index == selected}>{ name.clone() }</option> }
    };
    html! {
        <label class="store-of">
            <span>{ strings.revisions().data_from }</span>
            <Field><select {onchange}>{ for names.iter().enumerate().map(option) }</select></Field>
        </label>
    }
}
