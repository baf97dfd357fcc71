//! A text that is said whenever it is another one.

use yew::prelude::*;

use super::{Cause, say};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Nothing is said where it is empty.
    pub text: AttrValue,
    #[prop_or_default]
    pub cause: Cause,
    /// Whether it is said when it comes, and not only when it changes.
    #[prop_or_default]
    pub first: bool,
    /// What makes the same text news.
    #[prop_or_default]
    pub count: u32,
}

/// Draws nothing: what one sees stands beside it.
#[component]
pub fn Aloud(props: &Props) -> Html {
    let silent = use_mut_ref(|| !props.first);
    let cause = props.cause;
    use_effect_with((props.text.clone(), props.count), move |(text, _)| {
        if !silent.replace(false) {
            say(cause, text);
        }
    });
    Html::default()
}
