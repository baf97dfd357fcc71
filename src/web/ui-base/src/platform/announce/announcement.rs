//! A component that announces a text to screen readers whenever it changes.

use yew::prelude::*;

use super::{AnnouncementKind, announce_message};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The text to announce. An empty text is not announced.
    pub text: AttrValue,
    #[prop_or_default]
    pub cause: AnnouncementKind,
    /// Whether to announce the text on mount too, not only when it changes.
    #[prop_or_default]
    pub first: bool,
    /// A counter that can be changed to announce the same text again.
    #[prop_or_default]
    pub count: u32,
}

/// Announces a text to screen readers whenever it changes. Renders nothing, so the caller renders
/// any visible text itself.
#[component]
pub fn Announcement(props: &Props) -> Html {
    let skip_next = use_mut_ref(|| !props.first);
    let cause = props.cause;
    use_effect_with((props.text.clone(), props.count), move |(text, _)| {
        if !skip_next.replace(false) {
            announce_message(cause, text);
        }
    });
    Html::default()
}
