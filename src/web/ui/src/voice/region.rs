//! Where sentences are said. Nobody but a screen reader meets them there: no search in the page,
//! and no program that looks for a text that one sees.

use std::cell::RefCell;

use web_sys::{Element, ShadowRootInit, ShadowRootMode};
use yew::prelude::*;

use super::Cause;
use crate::browser;

/// Sentences that stay in a region: who reads it later finds the last ones.
const SENTENCES_MAX: u32 = 4;

thread_local! {
    /// The politeness of each region that there is, and its list.
    static REGIONS: RefCell<Vec<(&'static str, Element)>> = const { RefCell::new(Vec::new()) };
}

const fn politeness(cause: Cause) -> &'static str {
    match cause {
        Cause::Asked | Cause::Happened => "polite",
        Cause::Trouble => "assertive",
    }
}

/// Makes a region in an element. It must stand there before its first words.
fn open(host: &Element, live: &'static str) -> Option<()> {
    let list = browser::document()?.create_element("div").ok()?;
    browser::put_attribute(&list, "aria-live", live);
    browser::put_attribute(&list, "aria-relevant", "additions");
    let root = host.attach_shadow(&ShadowRootInit::new(ShadowRootMode::Closed));
    root.ok()?.append_child(&list).ok()?;
    REGIONS.with_borrow_mut(|regions| {
        regions.retain(|(other, _)| *other != live);
        regions.push((live, list));
    });
    Some(())
}

/// Adds a sentence to the region of its politeness.
pub(super) fn append(cause: Cause, sentence: &str) {
    let live = politeness(cause);
    REGIONS.with_borrow(|regions| {
        let list = regions.iter().find(|(other, _)| *other == live);
        list.and_then(|(_, list)| browser::append_line(list, sentence, SENTENCES_MAX));
    });
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    /// The politeness of what is said in it.
    pub of: Cause,
}

#[component]
pub(super) fn Region(props: &Props) -> Html {
    let host = use_node_ref();
    {
        let (host, live) = (host.clone(), politeness(props.of));
        use_effect_with((), move |()| {
            if let Some(host) = host.cast::<Element>() {
                open(&host, live);
            }
        });
    }
    html! { <div class="unseen" ref={host} /> }
}
