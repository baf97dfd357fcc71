//! A dialog, which is a bottom sheet on a phone. It is a popover, so a [`Target::Dialog`] opens it, and
//! Escape or a click outside closes it. `platform::focus` moves the focus in and out.

use yew::prelude::*;

use super::{IconButton, Target};
use crate::{drawing::icon::Glyph, i18n::Strings};

#[derive(Clone, PartialEq, Properties)]
pub struct DialogProps {
    pub id: &'static str,
    pub title: AttrValue,
    pub words: &'static Strings,
    #[prop_or_default]
    pub is_wide: bool,
    /// A class for styling the content.
    #[prop_or_default]
    pub content_class: Option<&'static str>,
    #[prop_or_default]
    pub node: NodeRef,
    #[prop_or_default]
    pub ontoggle: Option<Callback<Event>>,
    pub children: Html,
}

#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let title_id = format!("{}-title", props.id);
    html! {
        <div class={classes!("dialog", props.is_wide.then_some("dialog--wide"), props.content_class)} id={props.id}
            ref={&props.node} popover="auto" role="dialog" aria-labelledby={title_id.clone()}
            data-density="comfortable" ontoggle={props.ontoggle.clone()}>
            <div class="dialog__body stack">
                <div class="dialog__head inline">
                    <h2 id={title_id} class="text-title">{ &props.title }</h2>
                    <IconButton icon={Glyph::Cross} label={props.words.menu.close} target={Target::Close(props.id)} />
                </div>
                { props.children.clone() }
            </div>
        </div>
    }
}
