//! Moves what moves with virtual time: messages along their lanes, timers around their rings.
//!
//! It sets SVG attributes only and reads no layout.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{flight, in_force::faulty, message::placed, ring};
use crate::{
    browser,
    geometry::{dash, stage::Layout},
    motion::Frame,
};
use raft::Role;
use session::view::{Cluster, Member};

/// Moves messages and rings to where they are in a frame; `drawn` is what the rings show.
pub fn advance(
    frame: &Frame,
    view: &Cluster,
    layout: &Layout,
    (drawing, messages): &(NodeRef, NodeRef),
    drawn: &mut Vec<(String, bool)>,
) {
    if !view.messages.is_empty() {
        fly(frame, view, layout, messages);
    }
    let running = view.members.iter().filter_map(|member| {
        let (part, heartbeat) = (shown(frame, member)?, member.role == Role::Leader);
        Some((dash(layout.ring, part), ring::late(heartbeat, part)))
    });
    let running: Vec<_> = running.collect();
    if *drawn != running {
        turn(drawing, &running);
        *drawn = running;
    }
}

/// Moves messages along their lanes.
fn fly(frame: &Frame, view: &Cluster, layout: &Layout, messages: &NodeRef) {
    let (single, _) = flight::sorted(view);
    if let Some(group) = messages.cast::<Element>() {
        let children = group.children();
        let faulty = faulty(view);
        let labels = flight::labels(layout, &single, &faulty, frame.now, frame.reduced);
        for (nth, (message, label)) in (0..).zip(single.iter().zip(&labels)) {
            let at = flight::place(layout, message, frame.now, frame.reduced);
            if let Some(child) = children.item(nth) {
                let at = format!("translate({})", at.words());
                browser::put_attribute(&child, "transform", &at);
                // A label is the last that is drawn of its message.
                let text = child.last_element_child().filter(|_| label.is_some());
                if let Some((text, label)) = text.zip(label.as_ref()) {
                    for (name, value) in placed(label) {
                        browser::put_attribute(&text, name, &value);
                    }
                }
            }
        }
    }
}

/// Turns the rings.
fn turn(drawing: &NodeRef, running: &[(String, bool)]) {
    let rings = drawing
        .cast::<Element>()
        .and_then(|element| element.query_selector_all(".ring-run").ok());
    let Some(rings) = rings else { return };
    for (nth, (dash, late)) in (0..).zip(running) {
        let Some(circle) = rings
            .item(nth)
            .and_then(|node| node.dyn_into::<Element>().ok())
        else {
            continue;
        };
        browser::put_attribute(&circle, "stroke-dasharray", dash);
        browser::put_attribute(&circle, "data-late", if *late { "true" } else { "false" });
    }
}

/// How much of a ring a frame shows.
fn shown(frame: &Frame, member: &Member) -> Option<f64> {
    if frame.is_fast() {
        ring::coarse(member)
    } else {
        ring::part(member, frame.now)
    }
}
