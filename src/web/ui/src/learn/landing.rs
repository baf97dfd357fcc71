//! Flies a committed write from the leader into its lane of the store picture.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::{browser, host::Host};

/// The store picture is redrawn within a few frames of the cluster picture.
const REDRAW_MS: i32 = 70;

/// Renders the flying dot, and starts it when the revision goes up by one in slow motion.
#[hook]
pub(super) fn use_landing(host: &Host, revision: u64) -> Html {
    let (dot, previous) = (use_node_ref(), use_mut_ref(|| revision));
    let (node, frame) = (dot.clone(), host.frame());
    use_effect_with(revision, move |&revision| {
        let is_next = previous.replace(revision) + 1 == revision;
        if is_next && frame.playing && !frame.is_fast() && !frame.reduced {
            wasm_bindgen_futures::spawn_local(async move {
                browser::pause(REDRAW_MS).await;
                launch(&node, revision);
            });
        }
    });
    html! { <i class="learn-landing" ref={dot} aria-hidden="true" /> }
}

fn launch(dot: &NodeRef, revision: u64) -> Option<()> {
    let (dot, document) = (dot.cast::<Element>()?, browser::document()?);
    let style = dot.dyn_ref::<HtmlElement>()?.style();
    let value = format!(".store-value[data-revision=\"{revision}\"] .store-dot");
    for (name, selector) in [
        ("--from", ".learn-member.leader .learn-shape"),
        ("--to", &value),
    ] {
        let area = document
            .query_selector(selector)
            .ok()??
            .get_bounding_client_rect();
        let (x, y) = (
            area.x() + area.width() / 2.0,
            area.y() + area.height() / 2.0,
        );
        style
            .set_property(name, &format!("{x:.0}px {y:.0}px"))
            .ok()?;
    }
    // Two animations alternate, because only a new animation name restarts one.
    let is_first = dot.get_attribute("data-flight").as_deref() != Some("a");
    dot.set_attribute("data-flight", if is_first { "a" } else { "b" })
        .ok()
}
