//! The gesture that cuts links by dragging a line across them. A preview shows the effect during
//! the drag, and releasing the pointer applies it. Nothing happens if the user presses Escape or
//! the line crosses no link.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use crate::{
    diagram::{
        link_faults::{connected_groups, describe_quorums, format_groups, is_cut},
        node_menu::MemberAction,
        overlay::{Overlay, StageAction},
    },
    i18n::ClusterStrings as _,
};
use session::view::Cluster;
use ui_base::{
    drawing::geometry::{
        Point, Size,
        cut::crossed_links,
        links::svg_line_path,
        members::{Layout, MIN_FONT},
        svg_number, text,
    },
    i18n::Strings,
    platform::keys::key_name,
};

/// A pointer that moves less than this distance counts as a click rather than a drag.
const DRAG_THRESHOLD: f64 = 6.0;

/// The links that would be cut, and the resulting partition, if the user released the line being
/// dragged across the diagram.
pub struct CutPlan {
    /// The groups of members that could still reach each other afterward.
    pub groups: Vec<Vec<usize>>,
    /// The working links that the line crosses. `None` if cutting them splits a group.
    links: Option<Vec<(usize, usize)>>,
    /// The `sim` commands that apply the cut. Empty if the line crosses no working link.
    pub commands: Vec<String>,
}

/// Computes the effect of a line from `a` to `b`: a `sim partition` if the line splits a group, or
/// else a `sim cut` for each crossed link that isn't already cut in both directions.
pub fn plan_link_cuts_for_dragged_line(
    view: &Cluster,
    layout: &Layout,
    a: Point,
    b: Point,
) -> CutPlan {
    let is_connected =
        |(low, high): &(usize, usize)| !(is_cut(view, *low, *high) && is_cut(view, *high, *low));
    let pairs: Vec<_> = crossed_links(layout, a, b)
        .into_iter()
        .filter(is_connected)
        .collect();
    let before = connected_groups(view, &[]);
    let groups = connected_groups(view, &pairs);
    let name = |index: usize| view.member_name(index);
    let is_partition = groups.len() > before.len();
    let commands = if is_partition {
        vec![format!("sim partition {}", format_groups(view, &groups))]
    } else {
        let cut = |(low, high): &(usize, usize)| format!("sim cut {} {}", name(*low), name(*high));
        pairs.iter().map(cut).collect()
    };
    CutPlan {
        groups,
        links: (!is_partition).then_some(pairs),
        commands,
    }
}

/// Renders the line being dragged, with a tooltip that describes its effect.
pub fn render_cut_preview(
    view: &Cluster,
    layout: &Layout,
    (a, b): (Point, Point),
    strings: &'static Strings,
) -> Html {
    let CutPlan {
        groups,
        links,
        commands,
    } = plan_link_cuts_for_dragged_line(view, layout, a, b);
    let captions = match links.as_deref() {
        Some([]) => vec![strings.stage().draw_across.to_owned()],
        Some(links) => {
            let ends = |&(low, high): &(usize, usize)| {
                format!("{} – {}", view.member_name(low), view.member_name(high))
            };
            let cut: Vec<String> = links.iter().map(ends).collect();
            vec![(strings.stage().cuts)(&cut.join(strings.stage().comma))]
        }
        None => describe_quorums(view, &groups, strings),
    };
    let width = captions
        .iter()
        .map(|text| text::sans_width(text, MIN_FONT))
        .fold(0.0, f64::max)
        + 16.0;
    let height = 18.0 * captions.len() as f64 + 8.0;
    let size = layout.size;
    let x = (b.x + 16.0).min(size.w - width - 4.0).max(4.0);
    let y = (b.y + 16.0).min(size.h - height - 4.0).max(4.0);
    let row = |(index, caption): (usize, String)| {
        html! { <text x="8" y={svg_number(18.0 * index as f64 + 17.0)}>{ caption }</text> }
    };
    html! {
        <g class="drawing" aria-hidden="true" data-testid="drawing">
            <path class="drawn" data-cuts={(!commands.is_empty()).to_string()} d={svg_line_path(a, b)} />
            <g transform={format!("translate({})", Point::new(x, y).to_svg_coords())}>
                <rect width={svg_number(width)} height={svg_number(height)} rx="5" />
                { for captions.into_iter().enumerate().map(row) }
            </g>
        </g>
    }
}

/// Converts a pointer position to SVG coordinates. The canvas is centered in the panel and scaled
/// to fit.
fn pointer_to_canvas(event: &PointerEvent, drawing: &NodeRef, canvas_size: Size) -> Option<Point> {
    let rect = drawing.cast::<Element>()?.get_bounding_client_rect();
    let scale = (rect.width() / canvas_size.w).min(rect.height() / canvas_size.h);
    let middle = Point::new(
        rect.x() + rect.width() / 2.0,
        rect.y() + rect.height() / 2.0,
    );
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    Some(Point::new(
        (x - middle.x) / scale + canvas_size.w / 2.0,
        (y - middle.y) / scale + canvas_size.h / 2.0,
    ))
}

/// Returns whether the event's target is a member or a message, which handle pointer events
/// themselves.
fn is_on_member_or_message(event: &PointerEvent) -> bool {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| {
        target
            .closest(".learn-member, .member-menu, .message")
            .ok()
            .flatten()
            .is_some()
    })
}

/// The pointer and keyboard event handlers of the cluster diagram's SVG element.
#[derive(Clone, Default, PartialEq)]
pub struct PointerEvents {
    /// The `pointerdown` handler.
    pub down: Callback<PointerEvent>,
    pub moved: Callback<PointerEvent>,
    /// The `pointerup` handler.
    pub up: Callback<PointerEvent>,
    /// The `pointercancel` handler.
    pub cancel: Callback<PointerEvent>,
    /// The `keydown` handler.
    pub key: Callback<KeyboardEvent>,
}

/// Returns a handler that records where a drag may start. It ignores touch input, secondary
/// buttons, and presses on members or messages.
fn pointer_down_handler(
    drawing: &NodeRef,
    pressed_at: &Rc<RefCell<Option<Point>>>,
    canvas_size: Size,
) -> Callback<PointerEvent> {
    let (pressed_at, drawing) = (pressed_at.clone(), drawing.clone());
    Callback::from(move |event: PointerEvent| {
        let is_primary_button = event.button() == 0 && event.pointer_type() != "touch";
        let at = pointer_to_canvas(&event, &drawing, canvas_size)
            .filter(|_| is_primary_button && !is_on_member_or_message(&event));
        *pressed_at.borrow_mut() = at;
    })
}

/// Captures the pointer and focuses the SVG element, so that it receives the rest of the drag and
/// no link gets a click.
fn capture_pointer(drawing: &NodeRef, event: &PointerEvent) {
    if let Some(scene) = drawing.cast::<SvgElement>() {
        drop(scene.set_pointer_capture(event.pointer_id()));
        drop(scene.focus());
    }
}

/// Returns what a key does to the member that has the focus.
fn member_shortcut(event: &KeyboardEvent, view: &Cluster) -> Option<StageAction> {
    let target = event.target_dyn_into::<Element>()?;
    let member = target.get_attribute("data-member")?.parse().ok()?;
    match key_name(event).as_str() {
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => None,
        "m" | "M" => Some(StageAction::Open(Overlay::Member(member))),
        key => Some(MemberAction::from_shortcut(key)?.to_stage_action(view, member)),
    }
}

/// Creates the event handlers for the cluster diagram's SVG element. Touch input scrolls the page
/// instead of cutting links, so touch users have to use the partition dialog. `pressed_at` holds the
/// point from which a drag may start.
pub fn pointer_handlers(
    view: &Rc<Cluster>,
    layout: &Rc<Layout>,
    drawing: &NodeRef,
    pressed_at: &Rc<RefCell<Option<Point>>>,
    open: Overlay,
    on_action: &Callback<StageAction>,
) -> PointerEvents {
    let canvas_size = layout.size;
    let current_line = open.cut_line();
    let moved = {
        let (pressed_at, drawing, on_action) =
            (pressed_at.clone(), drawing.clone(), on_action.clone());
        Callback::from(move |event: PointerEvent| {
            let (start, at) = (
                *pressed_at.borrow(),
                pointer_to_canvas(&event, &drawing, canvas_size),
            );
            let (Some(start), Some(at)) = (start, at) else {
                return;
            };
            if current_line.is_none() && start.distance(at) < DRAG_THRESHOLD {
                return;
            }
            if current_line.is_none() {
                capture_pointer(&drawing, &event);
            }
            on_action.emit(StageAction::Open(Overlay::CutLine(start, at)));
        })
    };
    let stop = {
        let (pressed_at, on_action) = (pressed_at.clone(), on_action.clone());
        move || {
            *pressed_at.borrow_mut() = None;
            if current_line.is_some() {
                on_action.emit(StageAction::Close);
            }
        }
    };
    let up = {
        let (view, layout) = (view.clone(), layout.clone());
        let (stop, on_action) = (stop.clone(), on_action.clone());
        Callback::from(move |_: PointerEvent| {
            stop();
            if let Some((a, b)) = current_line {
                let CutPlan { commands, .. } =
                    plan_link_cuts_for_dragged_line(&view, &layout, a, b);
                if !commands.is_empty() {
                    on_action.emit(StageAction::RunCommands(commands));
                }
            }
        })
    };
    let cancel = {
        let stop = stop.clone();
        Callback::from(move |_: PointerEvent| stop())
    };
    let (view, on_action) = (view.clone(), on_action.clone());
    let key = Callback::from(move |event: KeyboardEvent| {
        if key_name(&event) == "Escape" && current_line.is_some() {
            event.prevent_default();
            event.stop_propagation();
            stop();
        } else if let Some(action) = member_shortcut(&event, &view) {
            on_action.emit(action);
            event.prevent_default();
        }
    });
    PointerEvents {
        down: pointer_down_handler(drawing, pressed_at, canvas_size),
        moved,
        up,
        cancel,
        key,
    }
}
