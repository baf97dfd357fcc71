//! The Workbench's cluster panel, called the stage. It adds terms, indexes, every Raft message, the
//! cut gesture and keyboard control to the parts in `diagram`.
//!
//! The stage only displays the view that `session` provides. `scene::render_scene` renders the
//! diagram as a pure function. The [`Stage`] component reads the host, measures the panel, tracks
//! the focus and opens menus. Fault injection on the stage is entered as `sim` commands, so it is
//! recorded as session input and is visible in a shell.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use crate::diagram::{
    controls::{render_open_menu, use_overlay},
    overlay::{Overlay, StageAction},
};
use ui_base::{
    drawing::{
        geometry::{
            Point, Size,
            members::{Detail, Layout, canvas_sizes},
        },
        measure::use_size,
    },
    platform::browser,
};
use ui_host::{
    PanelProps,
    host::{Host, motion::use_animation},
};

pub mod animation;
pub mod clients;
pub mod cut_gesture;
pub mod cuts;
pub mod header;
pub mod in_flight;
pub mod keyboard;
pub mod legend;
pub mod legend_marks;
pub mod links;
pub mod message;
pub mod node;
pub mod rendered_view;
pub mod ring;
pub mod scene;
mod votes;
pub mod walls;

use animation::animate_frame;
use header::render_stage_header;
use legend::render_legend;
use rendered_view::{LatestCluster, RenderedView, use_rendered_view};
use scene::{Scene, render_scene};

/// The size of the cluster diagram that is assumed in tests, and until the panel has been measured.
pub const DEFAULT_SIZE: Size = Size::new(640.0, 230.0);

/// Pointer state that persists across renders without triggering one.
#[derive(Default)]
pub struct PointerState {
    /// The position at which the pointer was pressed. `None` after its release, or if the press
    /// can't start a drag.
    pressed_at: Option<Point>,
}

/// Updates the positions of the messages and the timer rings on every animation frame.
#[hook]
fn use_stage_animation(
    host: &Host,
    newest: LatestCluster,
    layout: &Rc<Layout>,
    node_refs: &(NodeRef, NodeRef),
) {
    let node_refs = node_refs.clone();
    let layout = layout.clone();
    // The cache starts empty on each render, because rendering resets the rings.
    let rings = RefCell::new(Vec::new());
    let clock = host.clone();
    use_animation(host, move |frame| {
        let view = newest.borrow().clone();
        // Hide messages from screen readers while the clock is running. Every added or removed
        // message notifies them, and too many notifications make them drop command output.
        if let Some(group) = node_refs.1.cast::<web_sys::Element>() {
            let hidden = clock.clock().is_advancing().to_string();
            browser::set_attribute_if_changed(&group, "aria-hidden", &hidden);
        }
        animate_frame(frame, &view, &layout, &node_refs, &mut rings.borrow_mut());
    });
}

/// The panel that shows the cluster diagram, with its header, legend and menus.
#[component]
pub fn Stage(pane: &PanelProps) -> Html {
    let (
        RenderedView {
            view,
            is_fast: fast,
            ..
        },
        newest,
    ) = use_rendered_view(&pane.host);
    let (body, drawing, messages) = (use_node_ref(), use_node_ref(), use_node_ref());
    let stage = use_node_ref();
    let size = use_size(&body, DEFAULT_SIZE);
    let sheets = canvas_sizes(view.members.len());
    let layout = Rc::new(Layout::new(
        view.members.len(),
        sheets.for_panel(size),
        Detail::Protocol,
    ));
    let tab_stop = use_state_eq(|| 0_usize);
    let (open, on_action) = use_overlay(&pane.host);
    let pointer_state: Rc<RefCell<PointerState>> = use_mut_ref(PointerState::default);
    let animated_refs = (drawing.clone(), messages.clone());
    use_stage_animation(&pane.host, newest, &layout, &animated_refs);
    {
        // Close a message's menu when the message disappears.
        let (view, on_action) = (view.clone(), on_action.clone());
        use_effect(move || {
            if let Overlay::Message(id) = open
                && !view.messages.iter().any(|message| message.id == id)
            {
                on_action.emit(StageAction::Close);
            }
        });
    }
    let (stop, seen) = (tab_stop.setter(), view.clone());
    let on_focus = Callback::from(move |target| match target {
        Overlay::Member(member_index) => stop.set(member_index),
        Overlay::Message(id) => {
            let message = seen.messages.iter().find(|message| message.id == id);
            stop.set(message.map_or(0, |message| message.to));
        }
        _ => {}
    });
    // More than three members need a taller panel.
    let is_crowded = view.members.len() > 3;
    let strings = pane.words;
    let pointer =
        cut_gesture::pointer_handlers(&view, &layout, &drawing, &pointer_state, open, &on_action);
    let jobs = ui_host::jobs::jobs_shown_by_name(&pane.host, strings)
        .into_iter()
        .filter(|(job, _)| !job.is_background && job.shell.starts_with("shell "))
        .map(|(job, name)| (job.shell, name))
        .collect();
    let diagram = Scene {
        view: view.clone(),
        jobs,
        is_fast: fast,
        layout,
        strings,
        tab_stop: *tab_stop,
        followed: pane.follow.trace.entry,
        open,
        on_action: on_action.clone(),
        on_focus,
        pointer,
        drawing,
        messages,
    };
    html! {
        <div class="panel stage" ref={stage.clone()}>
            { render_stage_header(&view, open, strings, &on_action) }
            <div class="stage-body" ref={body} data-crowd={is_crowded.to_string()}
                data-sheets={sheets.to_json()}>
                { render_scene(&diagram) }
            </div>
            if pane.host.is_startup_complete() { { render_legend(strings) } }
            { render_open_menu(pane, &view, Detail::Protocol, &stage, open, &on_action) }
        </div>
    }
}
