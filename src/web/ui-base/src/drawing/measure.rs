//! Measures elements. This is the only place where panels read layout.
//!
//! A single `ResizeObserver` reports all sizes, so no layout is read during an animation frame.
//! Outside a browser the default size is used, so components can render in native tests.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::prelude::*;

use crate::{drawing::geometry::Size, platform::browser};

/// Returns the size of the element that `node` refers to, or `default_size` until it has been
/// measured.
#[hook]
pub fn use_size(node: &NodeRef, default_size: Size) -> Size {
    let size = use_state_eq(|| default_size);
    {
        let size = size.setter();
        use_effect_with(node.clone(), move |node| {
            let watched = node.cast::<Element>();
            if let Some(element) = &watched {
                observe_element(element, size);
            }
            move || {
                if let Some(element) = watched {
                    unobserve_element(&element);
                }
            }
        });
    }
    *size
}

/// Like [`use_size`], for a picture that is laid out in units of its own. Also returns the pixels per
/// unit, which in presentation mode follow the root font size.
#[hook]
pub fn use_picture_size(node: &NodeRef, default_size: Size) -> (Size, f64) {
    let size = use_size(node, default_size);
    let scale = *use_memo(size, |_| {
        let is_scaled = browser::is_presenting();
        is_scaled.then(root_font_scale).flatten().unwrap_or(1.0)
    });
    (Size::new(size.w / scale, size.h / scale), scale)
}

/// Returns the root font's size as a multiple of 16 px.
pub fn root_font_scale() -> Option<f64> {
    let root = browser::document()?.document_element()?;
    let size = browser::window()?
        .get_computed_style(&root)
        .ok()??
        .get_property_value("font-size")
        .ok()?;
    Some(js_sys::parse_float(&size) / 16.0)
}

/// The shared `ResizeObserver`, and the state setter to notify for each observed element.
struct SizeObserver {
    observer: ResizeObserver,
    subscribers: Vec<(Element, UseStateSetter<Size>)>,
}

thread_local! {
    static SIZE_OBSERVER: RefCell<Option<SizeObserver>> = const { RefCell::new(None) };
}

/// Creates the `ResizeObserver`. Its callback is leaked, because it lives as long as the page.
fn create_observer() -> Option<SizeObserver> {
    let callback = Closure::<dyn FnMut(js_sys::Array)>::new(|entries: js_sys::Array| {
        for entry in entries.iter() {
            notify_subscriber(&entry.unchecked_into());
        }
    });
    let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
    callback.forget();
    Some(SizeObserver {
        observer,
        subscribers: Vec::new(),
    })
}

/// Passes an element's new size to the component that observes it.
fn notify_subscriber(entry: &ResizeObserverEntry) {
    let target = entry.target();
    let subscriber = SIZE_OBSERVER.with_borrow(|watch| {
        let subscriber = &watch.as_ref()?.subscribers;
        let found = subscriber.iter().find(|pair| pair.0 == target)?;
        Some(found.1.clone())
    });
    let rect = entry.content_rect();
    // A hidden panel has zero width. Keep the size it was last drawn at.
    if let Some(subscriber) = subscriber.filter(|_| rect.width() > 0.0) {
        subscriber.set(Size::new(rect.width(), rect.height()));
    }
}

/// Starts reporting an element's size to `size`, creating the shared observer on first use.
fn observe_element(element: &Element, size: UseStateSetter<Size>) {
    SIZE_OBSERVER.with_borrow_mut(|watch| {
        if watch.is_none() {
            *watch = create_observer();
        }
        if let Some(watch) = watch {
            watch.observer.observe(element);
            watch.subscribers.push((element.clone(), size));
        }
    });
}

/// Stops reporting an element's size.
fn unobserve_element(element: &Element) {
    SIZE_OBSERVER.with_borrow_mut(|watch| {
        if let Some(watch) = watch {
            watch.observer.unobserve(element);
            watch.subscribers.retain(|pair| pair.0 != *element);
        }
    });
}
