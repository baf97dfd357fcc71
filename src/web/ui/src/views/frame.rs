//! Holds the Workbench's [`Layout`]: it applies layout commands, follows the window and the URL,
//! and saves the user's choices.

use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::views::splitters;
use ui_base::{
    command::{
        Layout, LayoutCommand, PanelId, PanelLayout, UiCommand, WindowShape, use_command_handler,
    },
    platform::{
        browser,
        route::{Param, Route},
        storage::Key,
    },
};

/// Loads the panel layout from browser storage, or returns the default.
fn load_panel_layout() -> PanelLayout {
    PanelLayout::from_storage_string(&Key::Panels.text())
}

/// Saves the panel layout in browser storage, for both the app and `first.js`.
fn store_panel_layout(panels: PanelLayout) {
    Key::Panels.set(&panels.to_storage_string());
    Key::StartupPanels.set(&panels.format_startup_panels_per_window_shape());
}

fn view_in_url() -> Option<LayoutCommand> {
    Route::current()
        .get(Param::View)
        .map(LayoutCommand::ShowView)
}

fn initial_layout() -> Layout {
    let layout = Layout {
        panels: load_panel_layout(),
        shape: WindowShape::detect(),
        // Wide windows have room for the lesson next to the cluster, and phones show it separately.
        is_lesson_collapsed: browser::matches_media("(min-width: 641px) and (max-width: 1199px)"),
        ..Layout::default()
    };
    view_in_url().map_or(layout, |view| layout.reduce(&view))
}

/// Returns the value of `data-shown`, by which the style sheet shows and hides panels.
pub(super) fn shown_panel_names(layout: Layout) -> String {
    let shown = layout.panels.visible_panels(layout.shape);
    shown
        .iter()
        .map(|panel| panel.as_str())
        .collect::<Vec<_>>()
        .join(" ")
}

/// On a busy machine Yew renders several keystrokes later, and a hidden prompt would miss them.
fn show_panels_now(layout: Layout) -> Option<()> {
    let app = browser::document()?.query_selector(".app").ok()??;
    app.set_attribute("data-shown", &shown_panel_names(layout))
        .ok()
}

#[hook]
pub(super) fn use_layout_state() -> Layout {
    let (state, redraw) = (use_mut_ref(initial_layout), use_force_update());
    let layout = *state.borrow();
    use_command_handler(Callback::from(move |command| {
        let UiCommand::Layout(command) = command else {
            return false;
        };
        let before = state.replace_with(|layout| layout.reduce(&command));
        let after = *state.borrow();
        if command == LayoutCommand::Reset {
            splitters::reset_all_sizes();
        }
        if after.panels != before.panels && !matches!(command, LayoutCommand::ShowView(_)) {
            store_panel_layout(after.panels);
        }
        if after != before {
            show_panels_now(after);
            redraw.force_update();
        }
        after != before
    }));
    use_effect_with((), |()| {
        let listeners = browser::window().map(|window| {
            [
                EventListener::new(&window, "resize", |_| {
                    _ = LayoutCommand::Resize(WindowShape::detect()).send();
                }),
                // An embedding page can change the URL.
                EventListener::new(&window, "popstate", |_| {
                    _ = view_in_url().map(LayoutCommand::send);
                }),
            ]
        });
        move || drop(listeners)
    });
    layout
}

/// Returns the panel whose title bar, outside of its controls, is the event's target.
pub(super) fn panel_of_title_bar(event: &MouseEvent) -> Option<PanelId> {
    let target = event.target_dyn_into::<Element>()?;
    let is_within = |selector: &str| matches!(target.closest(selector), Ok(Some(_)));
    // Search from the end, because the log is nested in the cluster panel.
    let panel = PanelId::ALL
        .into_iter()
        .rfind(|panel| is_within(&format!(".{}", panel.as_str())));
    panel.filter(|_| is_within(".panel__head") && !is_within("button, select, input"))
}
