//! Animates a committed write as a dot that moves from the leader to its key's row in the store
//! diagram.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use ui_base::platform::browser;
use ui_host::host::Host;

/// The time to wait for the store diagram, which is redrawn a few frames after the cluster diagram.
const STORE_REDRAW_DELAY_MS: i32 = 70;

/// Renders the dot, and starts its animation when the revision increases by one during slow motion.
#[hook]
pub(crate) fn use_commit_animation(host: &Host, revision: u64) -> Html {
    let (dot, previous) = (use_node_ref(), use_mut_ref(|| revision));
    let (node, frame) = (dot.clone(), host.animation_frame());
    use_effect_with(revision, move |&revision| {
        let is_next = previous.replace(revision) + 1 == revision;
        if is_next && frame.playing && !frame.is_fast() && !frame.reduced_motion {
            wasm_bindgen_futures::spawn_local(async move {
                browser::sleep_ms(STORE_REDRAW_DELAY_MS).await;
                start_dot_animation(&node, revision);
            });
        }
    });
    html! { <i class="learn-landing" ref={dot} aria-hidden="true" /> }
}

fn start_dot_animation(dot: &NodeRef, revision: u64) -> Option<()> {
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
    // Alternate between two CSS animations, because an animation restarts only when its name
    // changes.
    let is_first = dot.get_attribute("data-flight").as_deref() != Some("a");
    dot.set_attribute("data-flight", if is_first { "a" } else { "b" })
        .ok()
}
