//! A line drawn across the links: what it will cut is told while it is drawn, and done when the
//! pointer is let go. Escape, or a line that crosses nothing, does nothing.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::{
    Memory,
    in_force::{foretold, groups, is_cut, named},
    keys::pressed,
    open::{Act, Open},
};
use crate::{
    geometry::{Point, Size, curve::line, cut::crossed, number, stage::Layout, text},
    i18n::Words,
};
use session::view::Cluster;

/// A pointer that moved less than this was a click.
const SLACK: f64 = 6.0;

/// What a line would do.
pub struct Cutting {
    /// Who reaches whom afterwards.
    pub groups: Vec<Vec<usize>>,
    /// The words that do it; none where the line crosses nothing.
    pub lines: Vec<String>,
}

/// What the line from `a` to `b` would do.
pub fn cutting(view: &Cluster, layout: &Layout, a: Point, b: Point) -> Cutting {
    let whole =
        |(low, high): &(usize, usize)| !(is_cut(view, *low, *high) && is_cut(view, *high, *low));
    let pairs: Vec<_> = crossed(layout, a, b).into_iter().filter(whole).collect();
    let before = groups(view, &[]);
    let groups = groups(view, &pairs);
    let name = |place: usize| view.name(place);
    let lines = if groups.len() > before.len() {
        vec![format!("sim partition {}", named(view, &groups))]
    } else {
        let cut = |(low, high): &(usize, usize)| format!("sim cut {} {}", name(*low), name(*high));
        pairs.iter().map(cut).collect()
    };
    Cutting { groups, lines }
}

/// What is drawn while the line is: the line, and what it does in words.
pub fn drawn(
    view: &Cluster,
    layout: &Layout,
    (a, b): (Point, Point),
    words: &'static Words,
) -> Html {
    let Cutting { groups, lines } = cutting(view, layout, a, b);
    let said = match lines.first() {
        None => vec![words.stage.draw_across.to_owned()],
        Some(first) if first.starts_with("sim cut") => {
            let ends = |text: &String| text.replace("sim cut ", "").replace(' ', " – ");
            let cut: Vec<String> = lines.iter().map(ends).collect();
            vec![(words.stage.cuts)(&cut.join(words.stage.comma))]
        }
        Some(_) => foretold(view, &groups, words),
    };
    let width = said
        .iter()
        .map(|text| text::sans(text, 12.5))
        .fold(0.0, f64::max)
        + 16.0;
    let height = 18.0 * said.len() as f64 + 8.0;
    let size = layout.size;
    let x = (b.x + 16.0).min(size.w - width - 4.0).max(4.0);
    let y = (b.y + 16.0).min(size.h - height - 4.0).max(4.0);
    let row = |(nth, word): (usize, String)| {
        html! { <text x="8" y={number(18.0 * nth as f64 + 17.0)}>{ word }</text> }
    };
    html! {
        <g class="drawing" aria-hidden="true" data-testid="drawing">
            <path class="drawn" data-cuts={(!lines.is_empty()).to_string()} d={line(a, b)} />
            <g transform={format!("translate({})", Point::new(x, y).words())}>
                <rect width={number(width)} height={number(height)} rx="5" />
                { for said.into_iter().enumerate().map(row) }
            </g>
        </g>
    }
}

/// Where an event is on the sheet, which shows in the middle of the panel, as large as fits.
fn place(event: &PointerEvent, drawing: &NodeRef, sheet: Size) -> Option<Point> {
    let rect = drawing.cast::<Element>()?.get_bounding_client_rect();
    let scale = (rect.width() / sheet.w).min(rect.height() / sheet.h);
    let middle = Point::new(
        rect.x() + rect.width() / 2.0,
        rect.y() + rect.height() / 2.0,
    );
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    Some(Point::new(
        (x - middle.x) / scale + sheet.w / 2.0,
        (y - middle.y) / scale + sheet.h / 2.0,
    ))
}

/// Whether an event is on something with a use of its own for it.
fn on_object(event: &PointerEvent) -> bool {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(".member, .message").ok().flatten().is_some())
}

/// What the drawing does with a pointer and with Escape.
#[derive(Clone, Default, PartialEq)]
pub struct PointerEvents {
    /// Pressed.
    pub down: Callback<PointerEvent>,
    pub moved: Callback<PointerEvent>,
    /// Let go.
    pub up: Callback<PointerEvent>,
    /// Taken away by the browser.
    pub cancel: Callback<PointerEvent>,
    /// A key was pressed in it.
    pub key: Callback<KeyboardEvent>,
}

/// Remembers where the pointer was pressed, where nothing else wants it.
fn down(drawing: &NodeRef, memory: &Rc<RefCell<Memory>>, sheet: Size) -> Callback<PointerEvent> {
    let (memory, drawing) = (memory.clone(), drawing.clone());
    Callback::from(move |event: PointerEvent| {
        let takes = event.button() == 0 && event.pointer_type() != "touch";
        let at = place(&event, &drawing, sheet).filter(|_| takes && !on_object(&event));
        memory.borrow_mut().press = at;
    })
}

/// The rest of the way belongs to the drawing, and no click follows on a link.
fn hold(drawing: &NodeRef, event: &PointerEvent) {
    if let Some(scene) = drawing.cast::<SvgElement>() {
        drop(scene.set_pointer_capture(event.pointer_id()));
        drop(scene.focus());
    }
}

/// The drawing's ears. A finger scrolls the page; it has the dialog instead.
pub fn pointer(
    view: &Rc<Cluster>,
    layout: &Rc<Layout>,
    drawing: &NodeRef,
    memory: &Rc<RefCell<Memory>>,
    open: Open,
    on_act: &Callback<Act>,
) -> PointerEvents {
    let sheet = layout.size;
    let now = open.line();
    let moved = {
        let (memory, drawing, on_act) = (memory.clone(), drawing.clone(), on_act.clone());
        Callback::from(move |event: PointerEvent| {
            let (start, at) = (memory.borrow().press, place(&event, &drawing, sheet));
            let (Some(start), Some(at)) = (start, at) else {
                return;
            };
            if now.is_none() && start.distance(at) < SLACK {
                return;
            }
            if now.is_none() {
                hold(&drawing, &event);
            }
            on_act.emit(Act::Open(Open::Line(start, at)));
        })
    };
    let stop = {
        let (memory, on_act) = (memory.clone(), on_act.clone());
        move || {
            memory.borrow_mut().press = None;
            if now.is_some() {
                on_act.emit(Act::Close);
            }
        }
    };
    let up = {
        let (view, layout) = (view.clone(), layout.clone());
        let (stop, on_act) = (stop.clone(), on_act.clone());
        Callback::from(move |_: PointerEvent| {
            stop();
            if let Some((a, b)) = now {
                let Cutting { lines, .. } = cutting(&view, &layout, a, b);
                if !lines.is_empty() {
                    on_act.emit(Act::Lines(lines));
                }
            }
        })
    };
    let cancel = {
        let stop = stop.clone();
        Callback::from(move |_: PointerEvent| stop())
    };
    let (view, scene, on_act) = (view.clone(), drawing.clone(), on_act.clone());
    let key = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && now.is_some() {
            event.prevent_default();
            event.stop_propagation();
            stop();
        } else if pressed(&event, &view, &scene, &on_act).is_some() {
            event.prevent_default();
        }
    });
    PointerEvents {
        down: down(drawing, memory, sheet),
        moved,
        up,
        cancel,
        key,
    }
}
