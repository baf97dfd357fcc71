//! Animates the cluster diagram between renders: moves messages along their links and fills the
//! timer ring around each member according to simulated time.
//!
//! To stay cheap, it only sets SVG attributes and never reads the DOM layout.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{in_flight, message::label_attributes, ring};
use crate::diagram::flight::{FlightPath, animate_messages};
use raft::Role;
use session::view::{Cluster, Member};
use ui_base::{
    drawing::geometry::{Rect, circle_dash_array, members::Layout},
    platform::browser,
};
use ui_host::host::motion::AnimationFrame;

/// Updates the messages and timer rings for one animation frame. `taken` has the areas of the links' labels. `last_rings` caches each ring's
/// dash pattern and warning state, so that the rings are updated only when one changes.
pub fn animate_frame(
    frame: &AnimationFrame,
    view: &Cluster,
    (layout, taken): (&Layout, &[Rect]),
    (drawing, messages): &(NodeRef, NodeRef),
    last_rings: &mut Vec<(String, bool)>,
) {
    if !view.messages.is_empty() {
        move_messages(frame, view, layout, taken, messages);
    }
    let rings = view.members.iter().filter_map(|member| {
        let (progress, heartbeat) = (
            timer_ring_fill_fraction(frame, member)?,
            member.role == Role::Leader,
        );
        Some((
            circle_dash_array(layout.ring_radius(), progress),
            ring::is_near_timeout(heartbeat, progress),
        ))
    });
    let rings: Vec<_> = rings.collect();
    if *last_rings != rings {
        update_timer_rings(drawing, &rings);
        *last_rings = rings;
    }
}

/// Moves each message and its label to their positions for this frame.
fn move_messages(
    frame: &AnimationFrame,
    view: &Cluster,
    layout: &Layout,
    taken: &[Rect],
    messages: &NodeRef,
) {
    let (single, _) = in_flight::separate_messages_from_crowded_links(view);
    let path = |message| FlightPath::of_message(layout, message);
    animate_messages(messages, &Vec::from_iter(single.iter().map(path)), frame);
    if let Some(group) = messages.cast::<Element>() {
        let children = group.children();
        let labels = in_flight::place_message_labels(
            layout,
            &single,
            taken,
            frame.now,
            frame.reduced_motion,
        );
        for (index, label) in (0..).zip(&labels) {
            if let Some(child) = children.item(index) {
                // The label is the last child of its message's group.
                let text = child.last_element_child().filter(|_| label.is_some());
                if let Some((text, label)) = text.zip(label.as_ref()) {
                    for (name, value) in label_attributes(label) {
                        browser::set_attribute_if_changed(&text, name, &value);
                    }
                }
            }
        }
    }
}

/// Sets the dash pattern and the warning state of each timer ring.
fn update_timer_rings(drawing: &NodeRef, states: &[(String, bool)]) {
    let rings = drawing
        .cast::<Element>()
        .and_then(|element| element.query_selector_all(".ring-run").ok());
    let Some(rings) = rings else { return };
    for (index, (dash, is_late)) in (0..).zip(states) {
        let Some(circle) = rings
            .item(index)
            .and_then(|node| node.dyn_into::<Element>().ok())
        else {
            continue;
        };
        browser::set_attribute_if_changed(&circle, "stroke-dasharray", dash);
        browser::set_attribute_if_changed(
            &circle,
            "data-late",
            if *is_late { "true" } else { "false" },
        );
    }
}

/// Returns the filled fraction of a member's timer ring in this frame, or `None` if no timer is
/// running.
fn timer_ring_fill_fraction(frame: &AnimationFrame, member: &Member) -> Option<f64> {
    if frame.is_fast() {
        ring::timer_progress_in_whole_ticks(member)
    } else {
        ring::timer_progress(member, frame.now)
    }
}
