//! The layout of a screen without a cluster: a guide column beside its content (`style/page.css`).

use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct PageProps {
    pub test_id: &'static str,
    /// Whether the page is a single column beside the console.
    #[prop_or_default]
    pub is_in_panel: bool,
    /// The position or progress, above the heading.
    #[prop_or_default]
    pub top: Html,
    pub heading: &'static str,
    pub text: &'static str,
    /// More of the guide, below its text.
    #[prop_or_default]
    pub guide: Html,
    /// The main button and the tools.
    #[prop_or_default]
    pub foot: Html,
    pub children: Html,
}

#[component]
pub fn Page(props: &PageProps) -> Html {
    let props = props.clone();
    html! {
        <div class={classes!("page", (!props.is_in_panel).then_some("page--columns"))} data-testid={props.test_id}
            data-density={props.is_in_panel.then_some("compact")}>
            <super::Shown name="page" />
            <div class="page__guide">
                <div class="page__top">{ props.top }</div>
                <@{ if props.is_in_panel { "h2" } else { "h1" } } class="page__heading text-display" tabindex="-1">{ props.heading }</@>
                <p class="text-body">{ props.text }</p>
                { props.guide }
                <div class="page__foot stack">{ props.foot }</div>
            </div>
            <div class="page__content">{ props.children }</div>
        </div>
    }
}

/// Renders the heading above a group of cards. It can be focused by its ID.
pub fn section_title(id: &'static str, title: &str, note: &str) -> Html {
    html! {
        <div class="page__section inline inline--wrap">
            <h2 {id} class="card__title" tabindex="-1">{ title }</h2><span class="text-caption">{ note }</span>
        </div>
    }
}
