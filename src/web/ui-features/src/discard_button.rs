//! The button that deletes a student's work, after a confirmation.

use yew::prelude::*;

use ui_base::components::{Button, Notice, Tone, Variant};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub label: &'static str,
    /// Says what will be lost.
    pub about: &'static str,
    pub confirm: &'static str,
    pub cancel: &'static str,
    pub on_confirm: Callback<MouseEvent>,
}

#[component]
pub(crate) fn DiscardButton(props: &Props) -> Html {
    let is_confirming = use_state_eq(|| false);
    let toggled = is_confirming.clone();
    // The second click of a double click must not confirm, wherever the confirmation appears.
    let on_confirm = props
        .on_confirm
        .filter_reform(|event: MouseEvent| (event.detail() < 2).then_some(event));
    html! {
        <>
            // A phone's sheet grows upward, so a confirmation below this button would appear under the finger.
            if *is_confirming {
                <Notice tone={Tone::Caution}>
                    <div class="stack">
                        <p>{ props.about }</p>
                        <Button onclick={move |event| _ = on_confirm.emit(event)}>{ props.confirm }</Button>
                    </div>
                </Notice>
            }
            <Button variant={Variant::Quiet} is_expanded={*is_confirming} onclick={move |_| toggled.set(!*toggled)}>
                { if *is_confirming { props.cancel } else { props.label } }
            </Button>
        </>
    }
}
