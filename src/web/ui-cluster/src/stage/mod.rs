//! The layer of detail that *Messages* puts on the cluster picture: terms, indexes, every Raft
//! message, the cut gesture and keyboard control.
//!
//! A fault that is injected here is entered as a `sim` command, so it is recorded as session input and
//! appears in the console.

pub mod animation;
pub mod cut_gesture;
pub mod cuts;
pub mod header;
pub mod in_flight;
pub mod keyboard;
pub mod layer;
pub mod legend;
pub mod legend_marks;
pub mod links;
pub mod message;
pub mod node;
pub mod rendered_view;
pub mod ring;
mod votes;
pub mod walls;

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use crate::diagram::overlay::{Overlay, StageAction};
use cut_gesture::PointerEvents;
use layer::ProtocolLayer;
use ui_base::{
    drawing::geometry::{Point, members::Layout},
    platform::browser,
};
use ui_host::{
    PanelProps,
    host::{Host, motion::AnimationFrame},
};

/// Pointer state that persists across renders without triggering one.
#[derive(Default)]
pub struct PointerState {
    /// The position at which the pointer was pressed. `None` after its release, or if the press
    /// can't start a drag.
    pressed_at: Option<Point>,
}

/// The picture's SVG element, and its group of messages.
pub(crate) type PictureRefs = (NodeRef, NodeRef);

/// Returns a function that moves the messages and fills the timer rings on each animation frame.
pub(crate) fn animator(
    host: &Host,
    layout: &Rc<Layout>,
    refs: &PictureRefs,
) -> impl Fn(&AnimationFrame) + use<> {
    let (host, layout, refs) = (host.clone(), layout.clone(), refs.clone());
    // The cache starts empty on each render, because rendering resets the rings.
    let rings = RefCell::new(Vec::new());
    move |frame| {
        // Hide messages from screen readers while the clock is running. Every added or removed
        // message notifies them, and too many notifications make them drop command output.
        if let Some(group) = refs.1.cast::<web_sys::Element>() {
            let hidden = host.clock().is_advancing().to_string();
            browser::set_attribute_if_changed(&group, "aria-hidden", &hidden);
        }
        animation::animate_frame(
            frame,
            &host.cluster(),
            &layout,
            &refs,
            &mut rings.borrow_mut(),
        );
    }
}

/// Returns the layer, still without the clients, and the handlers for the picture's SVG element.
/// `layout` is `None` for a picture that has no such layer.
#[hook]
pub(crate) fn use_protocol_layer(
    pane: &PanelProps,
    layout: Option<&Rc<Layout>>,
    refs: &PictureRefs,
    open: Overlay,
    on_action: &Callback<StageAction>,
) -> Option<(ProtocolLayer, PointerEvents)> {
    let (view, tab_stop) = (pane.host.cluster(), use_state_eq(|| 0_usize));
    let pointer_state = use_mut_ref(PointerState::default);
    // A message's menu closes when the message disappears.
    let is_gone = matches!(open, Overlay::Message(id) if view.messages.iter().all(|message| message.id != id));
    let close = on_action.clone();
    use_effect_with(is_gone, move |is_gone| {
        if *is_gone {
            close.emit(StageAction::Close);
        }
    });
    let (layout, stop, seen) = (layout?, tab_stop.setter(), view.clone());
    let on_focus = Callback::from(move |target| match target {
        Overlay::Member(member_index) => stop.set(member_index),
        Overlay::Message(id) => {
            let message = seen.messages.iter().find(|message| message.id == id);
            stop.set(message.map_or(0, |message| message.to));
        }
        _ => {}
    });
    let pointer =
        cut_gesture::pointer_handlers(&view, layout, &refs.0, &pointer_state, open, on_action);
    let layer = ProtocolLayer {
        view,
        stalled: pane.host.read(session::Session::stalled_links),
        is_fast: pane.host.animation_frame().is_fast(),
        layout: layout.clone(),
        strings: pane.words,
        tab_stop: *tab_stop,
        followed: pane.follow.trace.entry,
        open,
        on_action: on_action.clone(),
        on_focus,
        messages: refs.1.clone(),
        ..ProtocolLayer::default()
    };
    Some((layer, pointer))
}
