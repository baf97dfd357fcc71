//! Tests for the UI panels. Each test renders a fixed view model without a browser, and checks
//! labels, counts and positions.

mod cluster_diagram;
mod cluster_layout;
mod cluster_strings;
mod decision_text;
mod geometry;
mod glossary;
mod leases;
mod link_faults;
mod machine_faults;
mod raft_log;
mod raft_rules;
mod revisions;
mod sample_decisions;
pub(super) mod store;
mod timeline;

use ui_base::i18n::{Language, Strings};
use yew::prelude::*;

/// Renders a component to an HTML string.
pub(super) fn render_component<C: BaseComponent>(props: C::Properties) -> String
where
    C::Properties: Clone,
{
    let renderer = yew::LocalServerRenderer::<C>::with_props(props).hydratable(false);
    futures::executor::block_on(renderer.render())
}

/// The properties of the wrapper component: the `Html` that it renders.
#[derive(Clone, PartialEq, Properties)]
struct WrapperProps {
    html: Html,
}

/// A component that renders the given `Html`, because Yew's renderer only accepts components.
#[component]
fn Wrapper(props: &WrapperProps) -> Html {
    props.html.clone()
}

/// Renders the output of a view function to an HTML string.
pub(super) fn render_html(html: Html) -> String {
    render_component::<Wrapper>(WrapperProps { html })
}

pub(super) fn count_matches(html: &str, pattern: &str) -> usize {
    html.matches(pattern).count()
}

pub(super) fn english_strings() -> &'static Strings {
    Language::En.strings()
}

pub(super) fn chinese_strings() -> &'static Strings {
    Language::Zh.strings()
}
