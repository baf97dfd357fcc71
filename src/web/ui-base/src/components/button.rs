//! Buttons, and links that look like them.

use yew::prelude::*;

use super::control::{Control, Target};
use crate::drawing::icon::{Glyph, icon};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Variant {
    #[default]
    Normal,
    /// A screen has at most one enabled primary button.
    Primary,
    Quiet,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Size {
    Small,
    #[default]
    Medium,
    Large,
}

fn button_classes(variant: Variant, size: Size) -> Classes {
    let variant = match variant {
        Variant::Normal => None,
        Variant::Primary => Some("button--primary"),
        Variant::Quiet => Some("button--quiet"),
    };
    let size = match size {
        Size::Small => Some("button--small"),
        Size::Medium => None,
        Size::Large => Some("button--large"),
    };
    classes!("button", variant, size)
}

#[derive(Clone, PartialEq, Properties)]
pub struct ButtonProps {
    #[prop_or_default]
    pub variant: Variant,
    #[prop_or_default]
    pub size: Size,
    #[prop_or_default]
    pub icon: Option<Glyph>,
    #[prop_or_default]
    pub target: Target,
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    #[prop_or_default]
    pub disabled: bool,
    /// Looks disabled, but keeps the keyboard focus. `onclick` is still called.
    #[prop_or_default]
    pub is_unavailable: bool,
    #[prop_or_default]
    pub is_pressed: Option<bool>,
    #[prop_or_default]
    pub is_expanded: Option<bool>,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The accessible name, if the text is shorter or can be hidden.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub shortcut: Option<AttrValue>,
    #[prop_or_default]
    pub lang: Option<&'static str>,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
    /// The `data-act` attribute, by which scripts and tests find the control.
    #[prop_or_default]
    pub act: Option<AttrValue>,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Button(props: &ButtonProps) -> Html {
    let props = props.clone();
    Control {
        class: button_classes(props.variant, props.size),
        target: props.target,
        onclick: props.onclick,
        disabled: props.disabled,
        is_unavailable: props.is_unavailable,
        is_pressed: props.is_pressed,
        is_expanded: props.is_expanded,
        title: props.title,
        label: props.label,
        shortcut: props.shortcut,
        lang: props.lang,
        test_id: props.test_id,
        act: props.act,
        ..Control::default()
    }
    .render(html! { <>{ props.icon.map(icon) }{ props.children }</> })
}

#[derive(Clone, PartialEq, Properties)]
pub struct IconButtonProps {
    pub icon: Glyph,
    #[prop_or_default]
    pub target: Target,
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    /// The accessible name and the tooltip.
    pub label: AttrValue,
    #[prop_or_default]
    pub act: Option<AttrValue>,
}

/// A button without text. Use it only for well-known icons, such as close, back and a menu.
#[component]
pub fn IconButton(props: &IconButtonProps) -> Html {
    let props = props.clone();
    Control {
        class: classes!("icon-button"),
        target: props.target,
        onclick: props.onclick,
        label: Some(props.label.clone()),
        title: Some(props.label),
        act: props.act,
        ..Control::default()
    }
    .render(icon(props.icon))
}

#[derive(Clone, PartialEq, Properties)]
pub struct FileButtonProps {
    #[prop_or_default]
    pub variant: Variant,
    #[prop_or_default]
    pub size: Size,
    #[prop_or_default]
    pub accept: Option<&'static str>,
    #[prop_or_default]
    pub multiple: bool,
    #[prop_or_default]
    pub is_directory: bool,
    /// Receives the event of the file input.
    pub onchange: Callback<Event>,
    pub children: Html,
}

/// A button that opens the browser's file picker.
#[component]
pub fn FileButton(props: &FileButtonProps) -> Html {
    html! {
        <label class={button_classes(props.variant, props.size)}>
            <input type="file" class="unseen" accept={props.accept} multiple={props.multiple}
                webkitdirectory={props.is_directory} onchange={&props.onchange} />
            { props.children.clone() }
        </label>
    }
}
