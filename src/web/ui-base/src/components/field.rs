//! The box around a text input, a textarea or a select.

use yew::prelude::*;

use crate::drawing::icon::{Glyph, icon};

#[derive(Clone, PartialEq, Properties)]
pub struct FieldProps {
    #[prop_or_default]
    pub icon: Option<Glyph>,
    #[prop_or_default]
    pub is_large: bool,
    #[prop_or_default]
    pub is_invalid: bool,
    /// The native control, which needs its own accessible name.
    pub children: Html,
}

#[component]
pub fn Field(props: &FieldProps) -> Html {
    let class = classes!(
        "field",
        props.is_large.then_some("field--large"),
        props.is_invalid.then_some("field--invalid")
    );
    html! { <span {class}>{ props.icon.map(icon) }{ props.children.clone() }</span> }
}
