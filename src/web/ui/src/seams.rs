//! The seams between panels: dragged or moved by arrow keys they resize, a double click or Delete
//! resets them, Enter folds what lies behind (the ARIA pattern of a window splitter).
//!
//! A size is a share of what both sides have together, a custom property of the root that
//! `style/app.css` reads; moving a seam draws no component anew.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{browser, i18n::Words, panels::Shape};

/// Where sizes are stored; `src/web/ui/src/choice.js` puts them into force.
const KEY: &str = "etcdscope.sizes";
/// What an arrow key moves, in thousandths.
const STEP: f64 = 20.0;
/// A seam dragged so near to an end, in thousandths, folds.
const FOLDS: f64 = 50.0;
/// No side is wider than this, in thousandths.
const MOST: f64 = 850.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seam {
    /// Right of the lesson.
    Lesson,
    /// Left of terminal and inspector.
    Side,
    /// Between these two.
    Split,
    /// Above the time axis.
    Axis,
}

impl Seam {
    const ALL: [Self; 4] = [Self::Lesson, Self::Side, Self::Split, Self::Axis];

    fn word(self) -> &'static str {
        match self {
            Self::Lesson => "story",
            Self::Side => "side",
            Self::Split => "split",
            Self::Axis => "axis",
        }
    }

    /// The custom property that holds its size; each shape of the window has its own.
    fn property(self, shape: Shape) -> String {
        format!("--{}-{}", shape.word(), self.word())
    }

    /// Whether it is a line from top to bottom.
    fn upright(self, shape: Shape) -> bool {
        match self {
            Self::Lesson | Self::Side => true,
            Self::Split => matches!(shape, Shape::Low | Shape::Pair | Shape::Strip),
            Self::Axis => false,
        }
    }

    /// Whether the panel that it sizes lies before it.
    fn sizes_before(self) -> bool {
        self == Self::Lesson
    }
}

/// Forgets all sizes.
pub fn reset() {
    for shape in Shape::ALL {
        for seam in Seam::ALL {
            put(&seam.property(shape), None);
        }
    }
    browser::store(KEY, "");
}

/// Sets a size in thousandths, or takes it away.
fn put(property: &str, size: Option<f64>) {
    let root = browser::document().and_then(|document| document.document_element());
    let Some(root) = root.and_then(|root| root.dyn_into::<HtmlElement>().ok()) else {
        return;
    };
    // A name that isn't one of ours is refused by the browser or read by nobody.
    drop(match size {
        Some(size) => {
            let percent = format!("{}%", super::geometry::number(size / 10.0));
            root.style().set_property(property, &percent)
        }
        None => root.style().remove_property(property).map(drop),
    });
}

/// Stores a size, or forgets it.
fn store(property: &str, size: Option<f64>) {
    let stored = browser::stored(KEY).unwrap_or_default();
    let other = |text: &&str| !text.is_empty() && text.split('=').next() != Some(property);
    let mut sizes: Vec<String> = stored.split(' ').filter(other).map(str::to_owned).collect();
    sizes.extend(size.map(|size| format!("{property}={}", size.round() as u32)));
    browser::store(KEY, &sizes.join(" "));
}

/// A seam that is being dragged.
#[derive(Clone, Copy, Debug)]
pub struct Grip {
    /// Where it was pressed.
    from: f64,
    /// The size then, in thousandths.
    size: f64,
    /// What both sides have together, in pixels.
    whole: f64,
}

/// The size that a seam now gives, in thousandths, and what both sides have together.
fn measure(seam: Seam, element: &Element, upright: bool) -> Option<(f64, f64)> {
    let sized = if seam.sizes_before() {
        element.previous_element_sibling()?
    } else {
        element.next_element_sibling()?
    };
    // A panel that its parent only groups stands for it.
    let first = sized.first_element_child();
    let sized = first.filter(|_| sized.client_width() == 0).unwrap_or(sized);
    let (own, all) = (
        sized.get_bounding_client_rect(),
        element.parent_element()?.get_bounding_client_rect(),
    );
    let (own, all) = if upright {
        (own.width(), all.width())
    } else {
        (own.height(), all.height())
    };
    Some((own * 1_000.0 / all.max(1.0), all))
}

/// The seams of the window as it is.
#[derive(Clone)]
pub struct Seams {
    /// The window's shape.
    pub shape: Shape,
    /// The seam that is being dragged.
    pub grip: Rc<Cell<Option<Grip>>>,
    /// Folds what lies behind a seam, or brings it back.
    pub fold: Callback<Seam>,
    pub words: &'static Words,
}

impl Seams {
    /// Moves a seam; the element tells what it has.
    fn set(&self, seam: Seam, element: &Element, size: f64) {
        let size = size.clamp(FOLDS, MOST);
        put(&seam.property(self.shape), Some(size));
        drop(element.set_attribute("aria-valuenow", &format!("{}", (size / 10.0) as u32)));
    }

    /// Somebody comes by keys and hears how large it is.
    fn told(&self, seam: Seam, event: &FocusEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let (size, _) = measure(seam, &element, seam.upright(self.shape))?;
        let percent = format!("{}", (size / 10.0) as u32);
        element.set_attribute("aria-valuenow", &percent).ok()
    }

    fn press(&self, seam: Seam, event: &PointerEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let upright = seam.upright(self.shape);
        let (size, whole) = measure(seam, &element, upright)?;
        let from = along(event, upright);
        self.grip.set(Some(Grip { from, size, whole }));
        element.set_pointer_capture(event.pointer_id()).ok()
    }

    /// The size that a pointer asks for.
    fn asked(&self, seam: Seam, event: &PointerEvent) -> Option<f64> {
        let grip = self.grip.get()?;
        let moved = (along(event, seam.upright(self.shape)) - grip.from) * 1_000.0 / grip.whole;
        (moved != 0.0).then_some(if seam.sizes_before() {
            grip.size + moved
        } else {
            grip.size - moved
        })
    }

    fn drag(&self, seam: Seam, event: &PointerEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        self.set(seam, &element, self.asked(seam, event)?);
        Some(())
    }

    fn release(&self, seam: Seam, event: &PointerEvent) -> Option<()> {
        let asked = self.asked(seam, event);
        let (grip, size) = (self.grip.take()?, asked?);
        let property = seam.property(self.shape);
        if size >= FOLDS {
            store(&property, Some(size.min(MOST)));
        } else {
            put(&property, None);
        }
        // What is folded has no size of its own.
        if (size < FOLDS) != (grip.size < FOLDS) {
            self.fold.emit(seam);
        }
        Some(())
    }

    fn reset(&self, seam: Seam) {
        let property = seam.property(self.shape);
        put(&property, None);
        store(&property, None);
    }

    fn key(&self, seam: Seam, event: &KeyboardEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let upright = seam.upright(self.shape);
        let (size, _) = measure(seam, &element, upright)?;
        let on = match (event.key().as_str(), upright) {
            ("ArrowRight", true) | ("ArrowDown", false) => STEP,
            ("ArrowLeft", true) | ("ArrowUp", false) => -STEP,
            ("Home", _) => -MOST,
            ("End", _) => MOST,
            ("Enter", _) => {
                event.prevent_default();
                self.fold.emit(seam);
                return None;
            }
            ("Delete" | "Backspace", _) => {
                event.prevent_default();
                self.reset(seam);
                return None;
            }
            _ => return None,
        };
        event.prevent_default();
        let size = if seam.sizes_before() {
            size + on
        } else {
            size - on
        };
        self.set(seam, &element, size);
        store(&seam.property(self.shape), Some(size.clamp(FOLDS, MOST)));
        Some(())
    }
}

/// Where a pointer is on the way that a seam takes.
fn along(event: &PointerEvent, upright: bool) -> f64 {
    f64::from(if upright {
        event.client_x()
    } else {
        event.client_y()
    })
}

pub fn seam(seams: &Seams, seam: Seam) -> Html {
    let [press, drag, release, reset, key, told] = std::array::from_fn(|_| seams.clone());
    let upright = seam.upright(seams.shape);
    let words = &seams.words.app;
    html! {
        <div class="seam" role="separator" tabindex="0" data-seam={seam.word()}
            aria-orientation={if upright { "vertical" } else { "horizontal" }}
            aria-label={words.seams[seam as usize]} title={words.seam_help}
            aria-valuemin="5" aria-valuemax="85" aria-valuenow="40"
            onfocus={move |event: FocusEvent| { told.told(seam, &event); }}
            onpointerdown={move |event: PointerEvent| { press.press(seam, &event); }}
            onpointermove={move |event: PointerEvent| { drag.drag(seam, &event); }}
            onpointerup={move |event: PointerEvent| { release.release(seam, &event); }}
            ondblclick={move |_: MouseEvent| reset.reset(seam)}
            onkeydown={move |event: KeyboardEvent| { key.key(seam, &event); }} />
    }
}
