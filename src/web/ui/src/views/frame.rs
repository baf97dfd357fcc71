//! The Workbench's panel layout: which panels are visible, and how taps, keys and double clicks
//! change that.

use std::cell::Cell;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::{
    i18n::Strings,
    platform::{
        browser, prefs,
        route::{Param, Route},
    },
    views::{
        panel_switcher::PanelId,
        panels::{PanelLayout, WindowShape},
        splitters::{self, Splitter, Splitters},
    },
};

/// The selector for the button that expands a collapsed lesson panel.
const COLLAPSED_LESSON_BUTTON: &str = ".lesson[data-open=\"false\"] .fold";

/// The selector for the menu item that resets all panels to their initial sizes.
const RESET_LAYOUT_ITEM: &str = "[data-act=panels]";

/// The selector for the buttons that move the inspector to the center and back.
const CENTER_INSPECTOR_BUTTON: &str = "[data-act=middle]";

/// The current panel layout and the callbacks that change it.
pub struct Frame {
    /// The user's choice of visible, collapsed and maximized panels.
    pub panels: PanelLayout,
    /// The window's size class.
    pub shape: WindowShape,
    /// Handles a tap on a panel's button in the panel switcher.
    pub on_select: Callback<PanelId>,
    /// Handles clicks on the layout buttons, and reveals a hidden panel when a keyboard shortcut
    /// clicks something inside it.
    pub on_click: Callback<MouseEvent>,
    /// Handles a double click on a panel's title bar, which maximizes the panel or restores the
    /// layout.
    pub on_double_click: Callback<MouseEvent>,
    /// The state and callbacks for the splitters between panels.
    pub splitters: Splitters,
}

/// Returns the panel that contains the event's target, provided that the target is inside an
/// element matching `within`.
fn panel_at_target(event: &MouseEvent, within: &str) -> Option<PanelId> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let part = target.closest(within).ok()??;
    let contains_target = |candidate: &PanelId| {
        let panel = format!(".{}", candidate.as_str());
        part.closest(&panel).ok().flatten().is_some()
    };
    // Search from the end, because the log is nested in the cluster panel.
    PanelId::ALL.into_iter().rfind(contains_target)
}

/// Whether the event's target is inside an element that matches `selector`.
fn is_target_within(event: &MouseEvent, selector: &str) -> bool {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).ok().flatten().is_some())
}

/// Returns the new layout if the click was on the button for resetting the layout or centering the
/// inspector.
fn handle_layout_button_click(event: &MouseEvent, current: PanelLayout) -> Option<PanelLayout> {
    if is_target_within(event, RESET_LAYOUT_ITEM) {
        splitters::reset_all_sizes();
        return Some(PanelLayout::default());
    }
    is_target_within(event, CENTER_INSPECTOR_BUTTON).then(|| current.toggle_inspector_centered())
}

/// Returns the window's size class, and re-renders when a resize changes it.
#[hook]
fn use_window_shape() -> WindowShape {
    let shape = use_state_eq(WindowShape::detect);
    {
        let shape = shape.setter();
        use_effect_with((), move |()| {
            let listener = browser::window().map(|window| {
                EventListener::new(&window, "resize", move |_| shape.set(WindowShape::detect()))
            });
            move || drop(listener)
        });
    }
    *shape
}

/// Returns a layout with only the panel that the URL names, as in `?view=cluster`. Any other name
/// is taken to be an inspector tab.
fn panels_from_url() -> Option<PanelLayout> {
    let view = Route::current().get(Param::View)?;
    let panel = PanelId::ALL
        .into_iter()
        .find(|panel| panel.as_str() == view);
    Some(PanelLayout {
        selected: Some(panel.unwrap_or(PanelId::Inspector)),
        is_maximized: true,
        ..PanelLayout::default()
    })
}

/// Holds the panel layout, taken from the URL or else from the saved preferences. It follows URL
/// changes, which an embedding page can make.
#[hook]
fn use_panel_layout_state() -> UseStateHandle<PanelLayout> {
    let panels = use_state_eq(|| panels_from_url().unwrap_or_else(prefs::load_panel_layout));
    {
        let panels = panels.setter();
        use_effect_with((), move |()| {
            let listener = browser::window().map(|window| {
                EventListener::new(&window, "popstate", move |_| {
                    if let Some(requested) = panels_from_url() {
                        panels.set(requested);
                    }
                })
            });
            move || drop(listener)
        });
    }
    panels
}

/// Returns the current panel layout and the callbacks that change it.
#[hook]
pub fn use_panel_layout(strings: &'static Strings) -> Frame {
    let shape = use_window_shape();
    let panels = use_panel_layout_state();
    let grip = use_memo((), |()| Cell::<Option<splitters::DragStart>>::default());
    let current = *panels;
    let set_panels = {
        let panels = panels.setter();
        Callback::from(move |next: PanelLayout| {
            prefs::store_panel_layout(next);
            panels.set(next);
        })
    };
    let choose = set_panels.reform(move |panel: PanelId| {
        if panel == PanelId::Lesson && browser::element_exists(COLLAPSED_LESSON_BUTTON) {
            browser::click_in_sequence(vec![COLLAPSED_LESSON_BUTTON.to_owned()]);
            return current.with_panel_shown(panel);
        }
        current.after_tap(panel, shape)
    });
    let fold = set_panels.reform(move |splitter: Splitter| {
        if splitter == Splitter::Lesson {
            browser::click_in_sequence(vec![".lesson .fold".to_owned()]);
        }
        current.toggle_collapsed(splitter)
    });
    let enlarge = choose.clone();
    let reveal = Callback::from(move |event: MouseEvent| {
        if let Some(next) = handle_layout_button_click(&event, current) {
            return set_panels.emit(next);
        }
        // Only these targets reveal their panel. A lesson's command runs in a shell without hiding
        // the lesson, but typing needs the prompt.
        let panel = panel_at_target(&event, ".inspector, .lesson, #command");
        if let Some(panel) = panel.filter(|panel| !current.visible_panels(shape).contains(panel)) {
            set_panels.emit(current.with_panel_shown(panel));
        }
    });
    let enlarge = Callback::from(move |event: MouseEvent| {
        let on_button = panel_at_target(&event, "button, select, input").is_some();
        let panel = panel_at_target(&event, ".panel-head, .log-head");
        if let Some(panel) = panel.filter(|_| !on_button) {
            enlarge.emit(panel);
        }
    });
    let seams = Splitters {
        shape,
        drag_start: grip,
        on_toggle_collapse: fold,
        strings,
    };
    Frame {
        panels: current,
        shape,
        on_select: choose,
        on_click: reveal,
        on_double_click: enlarge,
        splitters: seams,
    }
}
