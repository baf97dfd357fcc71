//! The entries of a catalog: cards, and the rows of a list.

use yew::prelude::*;

use super::control::{Control, Target};

#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    #[prop_or_default]
    pub target: Target,
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
    #[prop_or_default]
    pub is_current: bool,
    pub children: Html,
}

/// A card that is pressed as a whole. For one that only groups content, use the class `card`.
#[component]
pub fn Card(props: &CardProps) -> Html {
    let props = props.clone();
    Control {
        class: classes!("card"),
        target: props.target,
        onclick: props.onclick,
        test_id: props.test_id,
        is_current: props.is_current,
        ..Control::default()
    }
    .render(props.children)
}

#[derive(Clone, PartialEq, Properties)]
pub struct ListRowProps {
    #[prop_or_default]
    pub target: Target,
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
    #[prop_or_default]
    pub is_current: bool,
    /// An icon or a mark before the text.
    #[prop_or_default]
    pub lead: Html,
    /// Small text at the end of the row.
    #[prop_or_default]
    pub note: Html,
    pub children: Html,
}

/// An item of a `<ul class="list">`.
#[component]
pub fn ListRow(props: &ListRowProps) -> Html {
    let props = props.clone();
    let control = Control {
        class: classes!("list__row"),
        target: props.target,
        onclick: props.onclick,
        test_id: props.test_id,
        is_current: props.is_current,
        ..Control::default()
    };
    let content = html! {
        <>{ props.lead }<span>{ props.children }</span><small class="text-caption push">{ props.note }</small></>
    };
    html! { <li>{ control.render(content) }</li> }
}
