//! A titled panel, and the sentence at its foot.

use yew::prelude::*;

use super::Tone;

#[derive(Clone, PartialEq, Properties)]
pub struct PanelProps {
    pub title: AttrValue,
    pub children: Html,
}

#[component]
pub fn Panel(props: &PanelProps) -> Html {
    html! {
        <section class="panel" aria-label={&props.title}>
            <div class="panel__head"><h2 class="panel__title">{ &props.title }</h2></div>
            { props.children.clone() }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct CaptionProps {
    #[prop_or_default]
    pub tone: Tone,
    /// A word before the sentence, in the tone's color.
    pub tag: AttrValue,
    pub children: Html,
}

#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    html! { <div class={classes!("caption", props.tone.class())}><b>{ &props.tag }</b>{ props.children.clone() }</div> }
}
