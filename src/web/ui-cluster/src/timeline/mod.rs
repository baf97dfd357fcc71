//! The timeline at the bottom of the window: past events, the playhead and scheduled events.
//!
//! `diagram::render_diagram` renders the diagram as a pure function. [`Timeline`] measures the
//! panel and holds the visible time range and the pointer state. The timeline does not re-render on
//! every session change: its animation callback decides when to, as described in [`state`].

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::view;
use ui_base::{
    drawing::{
        geometry::{
            Size,
            time::{Lane, visible_lanes},
        },
        measure::use_size,
    },
    i18n::Strings,
    platform::browser,
};
use ui_host::{
    PanelProps,
    host::{Session, motion::use_animation},
};

pub mod animate;
pub mod branch_list;
pub mod branches;
pub mod commands;
pub mod commits;
pub mod diagram;
pub mod events;
pub mod faults;
pub mod leases;
pub mod mark;
pub mod playhead;
pub mod ruler;
pub mod scheduled;
pub mod sidebar;
pub mod state;
pub mod terms;

use diagram::{TimelineDiagram, render_diagram};
use events::{Drag, TimelineEvents};
use state::{RefreshResult, SharedTimelineState, TimelineState};

/// The size used before the panel has been measured, and in tests.
pub const DEFAULT_SIZE: Size = Size::new(1_200.0, 168.0);

/// The timeline's properties. Equality ignores the session state, so session changes do not cause a
/// re-render.
#[derive(Clone, Properties)]
pub struct Props {
    pub pane: PanelProps,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.pane.words == other.pane.words && self.pane.follow == other.pane.follow
    }
}

/// Returns which of the timeline's optional rows (faults, leases and branches) have something to
/// show.
fn optional_rows_with_content(view: &view::Timeline) -> Vec<Lane> {
    let all = [
        (Lane::Faults, !view.faults.is_empty()),
        (Lane::Leases, !view.leases.is_empty()),
        (Lane::Branches, view.branches.len() > 1),
    ];
    let used = all.into_iter().filter(|(_, has_content)| *has_content);
    used.map(|(lane, _)| lane).collect()
}

/// Updates the slider's ARIA value for screen readers. While time is running, the time is left out:
/// constant updates would flood a screen reader and make it drop command output.
fn update_slider_aria(
    slider: &NodeRef,
    state: &TimelineState,
    is_running: bool,
    strings: &'static Strings,
) {
    let Some(slider) = slider.cast::<web_sys::Element>() else {
        return;
    };
    let view = &state.view;
    if is_running {
        let (term, revision) = (state.cluster.term.0.to_string(), state.cluster.revision);
        let value_text = (strings.timeline().value_playing)(&term, revision);
        return browser::set_attribute_if_changed(&slider, "aria-valuetext", &value_text);
    }
    let value_text = playhead::slider_value_text(view.at, view.end, &state.cluster, strings);
    drop(slider.set_attribute("aria-valuemin", &view.kept_from.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuenow", &view.at.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuemax", &view.end.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuetext", &value_text));
}

/// Renders the invisible slider over the ruler that scrubs through time.
fn scrubber(events: &TimelineEvents, slider: &NodeRef, strings: &'static Strings) -> Html {
    let (press, drag, key) = (events.clone(), events.clone(), events.clone());
    let release = events.drag.clone();
    html! {
        <div class="scrubber" ref={slider} role="slider" tabindex="0"
            aria-label={strings.timeline().playhead} aria-valuemin="0" aria-valuenow="0"
            aria-valuemax="0" data-testid="playhead"
            onpointerdown={move |event: PointerEvent| press.on_ruler_pointer_down(&event)}
            onpointermove={move |event: PointerEvent| drag.continue_drag(&event)}
            onlostpointercapture={move |_: PointerEvent| release.set(None)}
            onkeydown={move |event: KeyboardEvent| { key.on_slider_keydown(&event); }} />
    }
}

/// Renders the container of the timeline's rows, with handlers for panning, zooming, clicking and
/// keyboard navigation.
fn render_timeline_body(
    events: &TimelineEvents,
    body: &NodeRef,
    diagram: Html,
    slider: Html,
) -> Html {
    let drawing = &events.drawing;
    let (press, drag) = (events.clone(), events.clone());
    let (wheel, click, key) = (events.clone(), events.clone(), events.clone());
    html! {
        // A click anywhere focuses the timeline, which enables wheel zooming.
        <div class="axis-body" ref={body} tabindex="-1"
            onwheel={move |event: WheelEvent| wheel.on_wheel(&event)}>
            <div class="axis-layers" ref={drawing}
                onpointerdown={move |event: PointerEvent| press.on_rows_pointer_down(&event)}
                onpointermove={move |event: PointerEvent| drag.continue_drag(&event)}
                onclick={move |event: MouseEvent| { click.activate_mark(event.target()); }}
                onkeydown={move |event: KeyboardEvent| key.on_mark_keydown(&event)}>
                { diagram }
            </div>
            { slider }
        </div>
    }
}

/// The timeline panel.
#[component]
pub fn Timeline(props: &Props) -> Html {
    let PanelProps {
        host,
        words: strings,
        follow,
        ..
    } = &props.pane;
    let (body, drawing, strip) = (use_node_ref(), use_node_ref(), use_node_ref());
    let size = use_size(&body, DEFAULT_SIZE);
    let state: SharedTimelineState = (*use_memo((), |()| SharedTimelineState::default())).clone();
    let drag = (*use_memo((), |()| Rc::<Cell<Option<Drag>>>::default())).clone();
    let redraw = use_force_update();
    // Whether time was running in the previous frame.
    let was_running = use_mut_ref(|| false);
    let width = size.w;
    {
        let (host, state, strings) = (host.clone(), state.clone(), *strings);
        let (drawing, strip, redraw) = (drawing.clone(), strip.clone(), redraw.clone());
        // A re-render resets the moving parts to the left edge, so forget their last position.
        let placement = RefCell::new(None);
        use_animation(&props.pane.host, move |frame| {
            let refreshed = state.borrow_mut().refresh(&host, width, frame);
            let state = state.borrow();
            let is_running = host.clock().is_advancing();
            if was_running.replace(is_running) != is_running || refreshed != RefreshResult::Nothing
            {
                update_slider_aria(&strip, &state, is_running, strings);
            }
            if refreshed == RefreshResult::Marks {
                redraw.force_update();
            }
            let end = host.read(Session::end_time);
            let placement = &mut placement.borrow_mut();
            animate::position_moving_parts(&drawing, &state, frame, end, width, placement);
        });
    }
    let renaming = use_state_eq(|| None::<usize>);
    branch_list::use_focus_rename_input(*renaming);
    let rename = renaming.setter();
    let events = TimelineEvents {
        host: host.clone(),
        state: state.clone(),
        follow: follow.clone(),
        drag,
        drawing: drawing.clone(),
        width,
        rename: Callback::from(move |branch| rename.set(branch)),
        redraw: Callback::from(move |()| redraw.force_update()),
    };
    let state = state.borrow();
    let lanes = visible_lanes(size.h, &optional_rows_with_content(&state.view));
    let diagram = TimelineDiagram {
        view: &state.view,
        members: &state.cluster.members,
        lens: state.lens,
        width,
        lanes: &lanes,
        trace: &follow.trace,
        lease_letter: &|id| host.read(|session| session.lease_letter(id)),
        strings,
    };
    html! {
        <section class="panel timeline" aria-label={strings.timeline().region}
            data-testid="timeline">
            <h2 class="unseen">{ strings.timeline().region }</h2>
            { sidebar::render_timeline_sidebar(&events, &lanes, strings) }
            { render_timeline_body(&events, &body, render_diagram(&diagram), scrubber(&events, &strip, strings)) }
            { branch_list::render_branch_list_popover(&events, *renaming, strings) }
        </section>
    }
}
