//! A hint, a result or an error, in the flow of the page.

use yew::prelude::*;

use crate::drawing::icon::{Glyph, icon};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Hint,
    Success,
    /// Data would be removed.
    Caution,
    /// Something has failed.
    Danger,
}

impl Tone {
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Hint => "tone--hint",
            Self::Success => "tone--success",
            Self::Caution => "tone--caution",
            Self::Danger => "tone--danger",
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct NoticeProps {
    #[prop_or_default]
    pub tone: Tone,
    pub children: Html,
}

/// A notice is not a live region. To have it read aloud, render its text with `platform::announce`.
#[component]
pub fn Notice(props: &NoticeProps) -> Html {
    let glyph = match props.tone {
        Tone::Hint => Glyph::Hint,
        Tone::Success => Glyph::Check,
        Tone::Caution | Tone::Danger => Glyph::Alert,
    };
    html! { <div class={classes!("notice", props.tone.class())}>{ icon(glyph) }<div>{ props.children.clone() }</div></div> }
}
