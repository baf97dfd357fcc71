//! How large an element is: the one place where instruments read layout.
//!
//! One `ResizeObserver` tells all; nothing is read in a frame. Where there is no browser the answer
//! is the size given, so that components render natively.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::prelude::*;

use super::geometry::Size;

/// The size of the element behind `node`, `before` until it is measured.
#[hook]
pub fn use_size(node: &NodeRef, before: Size) -> Size {
    let size = use_state_eq(|| before);
    {
        let size = size.setter();
        use_effect_with(node.clone(), move |node| {
            let watched = node.cast::<Element>();
            if let Some(element) = &watched {
                watch(element, size);
            }
            move || {
                if let Some(element) = watched {
                    forget(&element);
                }
            }
        });
    }
    *size
}

/// The observer, and who hears of which element.
struct Watch {
    observer: ResizeObserver,
    hears: Vec<(Element, UseStateSetter<Size>)>,
}

thread_local! {
    static WATCH: RefCell<Option<Watch>> = const { RefCell::new(None) };
}

/// Starts the observer; it lives as long as the page.
fn start() -> Option<Watch> {
    let callback = Closure::<dyn FnMut(js_sys::Array)>::new(|entries: js_sys::Array| {
        for entry in entries.iter() {
            tell(&entry.unchecked_into());
        }
    });
    let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
    callback.forget();
    Some(Watch {
        observer,
        hears: Vec::new(),
    })
}

/// Tells who waits for an element.
fn tell(entry: &ResizeObserverEntry) {
    let target = entry.target();
    let hears = WATCH.with_borrow(|watch| {
        let hears = &watch.as_ref()?.hears;
        let found = hears.iter().find(|hear| hear.0 == target)?;
        Some(found.1.clone())
    });
    let rect = entry.content_rect();
    // A panel that doesn't show keeps what it was drawn for.
    if let Some(hears) = hears.filter(|_| rect.width() > 0.0) {
        hears.set(Size::new(rect.width(), rect.height()));
    }
}

/// Starts to watch an element.
fn watch(element: &Element, size: UseStateSetter<Size>) {
    WATCH.with_borrow_mut(|watch| {
        if watch.is_none() {
            *watch = start();
        }
        if let Some(watch) = watch {
            watch.observer.observe(element);
            watch.hears.push((element.clone(), size));
        }
    });
}

/// Leaves an element alone.
fn forget(element: &Element) {
    WATCH.with_borrow_mut(|watch| {
        if let Some(watch) = watch {
            watch.observer.unobserve(element);
            watch.hears.retain(|hear| hear.0 != *element);
        }
    });
}
