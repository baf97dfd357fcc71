//! Connects the layout in `UiState` with the browser: it follows the window and the URL, and saves
//! the user's choices.

use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::views::effects::use_workbench_effects;
use ui_base::{
    command::{EdgePositions, Layout, LayoutCommand, PanelId, PanelLayout, UiCommand, WindowShape},
    platform::{
        browser,
        route::{Param, Route},
        storage::Key,
    },
};
use ui_host::host::Host;

/// The media query for each window shape. The first match wins.
const SHAPE_MEDIA_QUERIES: [(&str, WindowShape); 8] = [
    (
        "(min-width: 75em) and (min-height: 46em)",
        WindowShape::Wide,
    ),
    ("(min-width: 75em) and (min-height: 30em)", WindowShape::Low),
    (
        "(min-width: 60em) and (min-height: 42em)",
        WindowShape::Half,
    ),
    (
        "(min-width: 35em) and (max-height: 23.99em)",
        WindowShape::Strip,
    ),
    (
        "(min-width: 35em) and (max-height: 41.99em)",
        WindowShape::Pair,
    ),
    ("(min-height: 46em)", WindowShape::Tower),
    ("(min-height: 32.5em)", WindowShape::Short),
    ("(min-height: 0)", WindowShape::Slot),
];

fn detect_window_shape() -> WindowShape {
    let found = SHAPE_MEDIA_QUERIES
        .iter()
        .find(|(query, _)| browser::matches_media(query));
    found.map_or(WindowShape::Wide, |(_, shape)| *shape)
}

/// Loads the panel layout from browser storage, or returns the default.
fn load_panel_layout() -> PanelLayout {
    PanelLayout::from_storage_string(&Key::Panels.text())
}

/// Saves the panel layout in browser storage, for both the app and `first.js`.
pub(super) fn store_panel_layout(panels: PanelLayout) {
    Key::Panels.set(&panels.to_storage_string());
    Key::StartupPanels.set(&panels.format_startup_panels_per_window_shape());
}

fn view_in_url() -> Option<LayoutCommand> {
    Route::current()
        .get(Param::View)
        .map(LayoutCommand::ShowView)
}

fn open_workbench(host: &Host) {
    let open = LayoutCommand::Open {
        panels: load_panel_layout(),
        shape: detect_window_shape(),
    };
    for command in std::iter::once(open).chain(view_in_url()) {
        // The effects are left out, because nothing is rendered yet and there is nothing new to save.
        host.handle(command.into());
    }
}

/// On a busy machine Yew renders several keystrokes later, and a hidden prompt would miss them.
pub(super) fn show_panels_now(layout: Layout) -> Option<()> {
    let app = browser::document()?.query_selector(".app").ok()??;
    app.set_attribute("data-shown", &layout.panels.shown_names(layout.shape))
        .ok()
}

/// Loads the panel sizes that the user has chosen.
#[hook]
pub(super) fn use_stored_edges(host: &Host) {
    use_memo((), |()| {
        let edges = EdgePositions::from_storage_string(&Key::PanelSizes.text());
        host.dispatch(UiCommand::SetEdges(edges));
    });
}

/// Returns the Workbench's layout. Layout commands apply while the component is mounted.
#[hook]
pub(super) fn use_workbench_layout(host: &Host) -> Layout {
    use_workbench_effects(host);
    use_memo((), |()| open_workbench(host));
    let (layout, resize_host, url_host) = (host.ui().workbench(), host.clone(), host.clone());
    use_effect_with((), move |()| {
        let listeners = browser::window().map(|window| {
            [
                EventListener::new(&window, "resize", move |_| {
                    resize_host.dispatch(LayoutCommand::Resize(detect_window_shape()));
                }),
                // An embedding page can change the URL.
                EventListener::new(&window, "popstate", move |_| {
                    if let Some(view) = view_in_url() {
                        url_host.dispatch(view);
                    }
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
