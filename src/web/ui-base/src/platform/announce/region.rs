//! The ARIA live regions. They are in closed shadow roots, so screen readers find their text but
//! searches for visible text, by the user or by a script, do not.

use std::cell::RefCell;

use web_sys::{Element, ShadowRootInit, ShadowRootMode};
use yew::prelude::*;

use super::AnnouncementKind;
use crate::platform::browser;

/// The number of recent messages that stay in a region for the user to review.
const MAX_MESSAGES: u32 = 4;

thread_local! {
    /// The politeness level and list element of each live region.
    static REGIONS: RefCell<Vec<(&'static str, Element)>> = const { RefCell::new(Vec::new()) };
}

const fn politeness(cause: AnnouncementKind) -> &'static str {
    match cause {
        AnnouncementKind::Response | AnnouncementKind::Event => "polite",
        AnnouncementKind::Error => "assertive",
    }
}

/// Creates a live region inside an element. The region must exist before its first message, or that
/// message is not announced.
fn create_region(host: &Element, live: &'static str) -> Option<()> {
    let list = browser::document()?.create_element("div").ok()?;
    browser::set_attribute_if_changed(&list, "aria-live", live);
    browser::set_attribute_if_changed(&list, "aria-relevant", "additions");
    let root = host.attach_shadow(&ShadowRootInit::new(ShadowRootMode::Closed));
    root.ok()?.append_child(&list).ok()?;
    REGIONS.with_borrow_mut(|regions| {
        regions.retain(|(other, _)| *other != live);
        regions.push((live, list));
    });
    Some(())
}

/// Appends a message to the live region whose politeness matches the message's kind.
pub(super) fn append_message(cause: AnnouncementKind, message: &str) {
    let live = politeness(cause);
    REGIONS.with_borrow(|regions| {
        let list = regions.iter().find(|(other, _)| *other == live);
        list.and_then(|(_, list)| browser::append_line(list, message, MAX_MESSAGES));
    });
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    /// The announcement kind that determines the region's politeness.
    pub of: AnnouncementKind,
}

#[component]
pub(super) fn LiveRegion(props: &Props) -> Html {
    let host = use_node_ref();
    {
        let (host, live) = (host.clone(), politeness(props.of));
        use_effect_with((), move |()| {
            if let Some(host) = host.cast::<Element>() {
                create_region(&host, live);
            }
        });
    }
    html! { <div class="unseen" ref={host} /> }
}
