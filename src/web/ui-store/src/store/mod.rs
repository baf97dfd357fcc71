//! The store diagram. It draws each key's values along the revision axis and, to the right of the
//! *now* line, the leases as shrinking bars. The
//! user can drag a handle left to read at an earlier revision, or right to see what will expire.
//!
//! [`StoreDiagram`] draws a `StoreModel` as SVG and needs no browser. The [`Store`] component
//! reads the session, measures its size, and handles input. It reads the view again only when the
//! store or the query has changed, so dragging the read line takes the same time in a store of any
//! size.

mod axis;
mod backdrop;
pub mod callouts;
mod captions;
mod columns;
mod comparison;
mod controls;
mod diagram;
mod effects;
mod future;
mod groups;
pub mod heap;
mod highlights;
pub mod inspector;
mod lanes;
pub mod layout;
mod lease_bars;
mod model;
mod motion;
mod preview;
mod scrolling;
mod selection;
pub mod state;
mod watches;

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use callouts::LessonPresentation;
pub use comparison::{ComparedRole, ComparedStore, render_compared_run};
use controls::{StateHandle, StoreControls};
pub use diagram::StoreDiagram;
use session::PaneData;
use state::DiagramState;
use ui_base::{
    drawing::{
        geometry::{Size, svg_number},
        measure::use_picture_size,
    },
    platform::browser,
};
use ui_host::{
    PanelProps,
    host::{Session, use_host_updates},
};
use units::Micros;

/// The size assumed for the area that holds the keys' rows until that area has been measured.
const DEFAULT_SIZE: Size = Size::new(860.0, 300.0);

/// The width from which the filter and the overview slider fit into the title row.
const TOOLS_IN_HEADING_WIDTH: f64 = 820.0;

#[derive(Clone, PartialEq, Properties)]
pub struct StoreProps {
    pub pane: PanelProps,
    #[prop_or_default]
    pub presentation: Option<LessonPresentation>,
    /// Whether this is the playground's diagram. Elsewhere, the
    /// inspector covers part of the diagram, and offers no actions.
    #[prop_or_default]
    pub is_playground: bool,
    /// Whether a console in view reports each result, which the caption then omits.
    #[prop_or_default]
    pub has_console: bool,
    /// Whether the diagram previews commands although it belongs to a lesson.
    #[prop_or_default]
    pub is_practice: bool,
    /// What to show instead of an empty store.
    #[prop_or_default]
    pub children: Html,
}

/// The store diagram component. It subscribes to all session changes, but re-renders its content
/// only for those that affect the diagram.
#[component]
pub fn Store(props: &StoreProps) -> Html {
    // Subscribe to everything, because watch events and lease renewals reach clients without
    // changing the store.
    let host = use_host_updates(&props.pane.host, PaneData::Whole);
    let member = host.read(Session::best_informed_member);
    let store_stamp = (
        host.session_id(),
        host.read(|session| session.store_view_fingerprint(member)),
    );
    let log_stamp = host.read(|session| session.panel_state_hash(PaneData::Log));
    // A clock that only waits, as while the user types, makes no steps.
    let is_paused = !host.animation_frame().playing && !host.clock().is_advancing();
    let paused_at = is_paused.then(|| host.now());
    // A lesson's text describes its step as the present, even after going back.
    let is_past = props.presentation.is_none()
        && host.read(Session::is_in_past)
        && !browser::is_recording_figure();
    let inputs = (host.input_count(), host.navigation_count());
    let is_busy = host.read(Session::has_work_in_progress);
    html! { <StoreContent store={props.clone()} {member} {store_stamp} {log_stamp} {inputs} {paused_at} {is_past} {is_busy} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct StoreContentProps {
    store: StoreProps,
    member: usize,
    store_stamp: (u32, u64),
    log_stamp: u64,
    /// The number of the user's inputs, and of their jumps in time.
    inputs: (usize, u32),
    /// The current time if the clock is paused. There are no animation frames then, so a step in
    /// time must trigger a render.
    paused_at: Option<Micros>,
    is_past: bool,
    /// Whether a command is still running, which postpones the preview of the next.
    is_busy: bool,
}

/// Returns the diagram's UI state, such as the filter, and resets it whenever the
/// lesson step or the session changes.
#[hook]
fn use_diagram_state(step: Option<&LessonPresentation>, session_id: u32) -> StateHandle {
    let handle = StateHandle {
        state: use_mut_ref(DiagramState::default),
        redraw: use_force_update(),
    };
    let step = step.map(|step| (step.step, step.read_revision, step.filter.clone()));
    let state = handle.state.clone();
    use_memo((step, session_id), move |(step, _)| {
        let (_, read, filter) = step.clone().unwrap_or_default();
        state.replace(DiagramState {
            read,
            filter,
            ..DiagramState::default()
        });
    });
    handle
}

#[component]
fn StoreContent(props: &StoreContentProps) -> Html {
    let (pane, presentation) = (&props.store.pane, props.store.presentation.as_ref());
    let strings = pane.words.store();
    let has_own_inspector = !props.store.is_playground;
    // A puzzle's pictures show one session after another in the same step.
    let session_id = if has_own_inspector {
        0
    } else {
        props.store_stamp.0
    };
    let handle = use_diagram_state(presentation, session_id);
    let state = handle.state.borrow().clone();
    let selection =
        selection::use_selection(pane, has_own_inspector, presentation.map(|step| step.step));
    let selected = selection.subject.clone();
    let (section, header, body) = (use_node_ref(), use_node_ref(), use_node_ref());

    let (measured, scale) = use_picture_size(&body, DEFAULT_SIZE);
    // On a large screen, scale up the whole diagram, including its text.
    let zoom = if measured.w > 1_300.0 { 1.25 } else { 1.0 };
    let size = Size::new(measured.w / zoom, (measured.h / zoom).floor());

    let is_free_play = !has_own_inspector && future::is_offered(&pane.host);
    let is_at_present = (state.read, state.until, state.ahead) == (None, None, None);
    let draft = effects::use_store_effects(&pane.host, &handle);
    let preview = preview::use_preview(
        props,
        &draft,
        // A class should guess the result.
        is_at_present
            && (is_free_play || props.store.is_practice)
            && !ui_base::platform::browser::is_presenting(),
    );
    let addition = preview
        .as_ref()
        .filter(|preview| preview::adds_to_store(preview));
    let (view, layout) =
        model::use_model_and_layout(props, &state, selected.as_ref(), size, addition);
    let is_blank = view.revision <= 1 && view.leases.is_empty() && view.awaits_replay_on.is_none();
    let can_look_ahead = is_free_play && view.lease_count > 0 && layout.scale.is_some();
    let future = future::use_future(&pane.host, &handle, state.ahead, can_look_ahead);
    let diagram = StoreDiagram {
        view: &view,
        activity: &view.activity,
        layout: &layout,
        is_past: props.is_past,
        strings,
        read: state
            .read
            .filter(|read| *read < view.revision)
            .map(|read| read.clamp(view.window.0, view.window.1)),
        can_look_ahead,
        future: future.as_ref(),
        preview: preview.as_deref(),
        else_reason: preview::explain_failed_transaction(
            pane,
            view.activity
                .outcome
                .as_ref()
                .filter(|_| !props.store.has_console && (is_free_play || props.store.is_practice)),
        ),
        selected: selected.as_ref(),
        has_console: props.store.has_console,
        is_filtered: !state.filter.is_empty(),
        presentation,
    };
    let controls = StoreControls {
        handle,
        view: view.clone(),
        layout: layout.clone(),
        selection,
        inspects_revisions: props.store.is_playground,
        can_look_ahead,
    };
    motion::use_lease_motion(&pane.host, &section, diagram.animated_parts());
    selection::use_revealed_subject(&controls, !has_own_inspector, size.w);
    selection::use_return_after_write(&controls, presentation.is_none().then_some(props.inputs.0));
    let (hidden_rows, on_scroll) =
        scrolling::use_scrolling(&diagram, layout.clone(), &body, zoom * scale, size);

    let descriptions = captions::use_descriptions(&diagram, session_id, addition.is_none());

    let title = presentation
        .and_then(|step| step.compared.as_ref())
        .map_or(strings.title, |compared| compared.title);
    let on_drag = controls.axis_drag_handler(&header);
    let view_box = |height: f64| format!("0 0 {} {}", svg_number(size.w), svg_number(height));
    let tools = controls.render_tools(strings);
    let (tools_above, tools_in_heading) = if size.w >= TOOLS_IN_HEADING_WIDTH {
        (None, tools)
    } else {
        (tools, None)
    };
    let is_run = props.store.is_compared_run();
    let has_foot = !is_run && (!is_blank || view.activity.outcome.is_some());
    let is_foot_empty =
        props.store.is_playground && hidden_rows == (0, 0) && diagram.caption().1.is_empty();
    html! {
        <section class="store" ref={section} aria-label={title} data-testid="store"
            data-narrow={layout.is_narrow.to_string()} data-playground={props.store.is_playground.then_some("true")}
            data-run={is_run.then_some("true")}>
            { tools_above }
            <div class="store-header">
                { controls.render_heading(title, strings, tools_in_heading) }
                <svg class="store-axis" ref={header} viewBox={view_box(axis::AXIS_HEIGHT)}
                    role="group" aria-label={strings.revision} onpointerdown={on_drag.clone()}
                    onpointermove={on_drag.clone()} onpointerup={on_drag.clone()}
                    onpointercancel={on_drag}>
                    { diagram.render_axis() }
                    if diagram.shows_read_revision_handle() { { diagram.render_read_handle(controls.slider_key_handler()) } }
                </svg>
            </div>
            <div class="store-main">
                <div class="store-body" ref={body.clone()} tabindex={(!is_blank).then_some("0")} role="group"
                    aria-label={strings.lanes} onkeydown={controls.rows_key_handler()}
                    onclick={controls.diagram_click_handler()} onscroll={on_scroll}>
                    <svg viewBox={view_box(layout.pinned_top.unwrap_or(layout.size.h))}>{ diagram.render_body() }</svg>
                    if let Some(top) = layout.pinned_top {
                        <svg class="store-pinned" viewBox={format!("0 {} {} {}", svg_number(top), svg_number(size.w), svg_number(layout.pinned_height()))}>
                            { diagram.render_pinned_watches() }
                        </svg>
                    }
                </div>
                if is_blank && view.activity.watches.is_empty() { { props.store.children.clone() } }
                if has_own_inspector && !is_run { { selection::render_own_inspector(pane, &diagram, &controls) } }
            </div>
            if let Some(preview) = &preview {
                { preview::render_caption(preview, pane.words) }
            } else if has_foot {
                <div class="store-foot" data-empty={is_foot_empty.then_some("true")}>
                    { diagram.render_caption(&pane.host) }
                    { controls.render_time_buttons(&pane.host, &diagram) }
                    if presentation.is_none() { { scrolling::render_hidden_row_counts(hidden_rows, &body, strings) } }
                </div>
            }
            { descriptions }
        </section>
    }
}
