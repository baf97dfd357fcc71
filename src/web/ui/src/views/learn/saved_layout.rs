//! Connects the layout in `UiState` with the URL and with what is stored.

use gloo::events::EventListener;
use yew::prelude::*;

use ui_base::{
    command::{EdgePositions, LayoutCommand, PictureTab, UiCommand},
    platform::{
        browser,
        route::{Param, Route, Screen},
        storage::Key,
    },
};
use ui_features::screens;
use ui_host::host::{Host, Session};

/// The keys under which the open tab and the *Messages* switch are saved with the session.
const TAB_STATE_KEY: &str = "inspector";
const MESSAGES_STATE_KEY: &str = "messages";

fn show_view_in_url(host: &Host) {
    match Route::current().get(Param::View).as_deref() {
        None => {}
        Some("story") if matches!(screens::current(host), Screen::Start | Screen::Playground) => {
            host.dispatch(LayoutCommand::ShowAll);
            screens::open(host, Screen::Catalog);
        }
        Some(view) => host.dispatch(LayoutCommand::ShowView(view.to_owned())),
    }
}

/// A URL's view wins over what was saved. A cluster with Redis starts on the comparison.
fn restore_for_session(host: &Host) {
    let options = host.chosen_options();
    let saved = host.panel_state(TAB_STATE_KEY);
    let tab = PictureTab::from_id(&saved);
    let redis = (options.has_one_endpoint && saved.is_empty() && host.read(Session::has_redis))
        .then_some(PictureTab::Redis);
    let messages = host
        .panel_state(MESSAGES_STATE_KEY)
        .parse()
        .unwrap_or(options.shows_messages);
    host.dispatch(LayoutCommand::ShowMessages(messages));
    if Route::current().has(Param::View) {
        return show_view_in_url(host);
    }
    if let Some(tab) = tab.or(redis) {
        host.dispatch(LayoutCommand::SelectTab(tab));
    }
    // Earlier releases had the Go editor in a tab.
    if saved == "tab-program" {
        host.dispatch(UiCommand::ShowEditor(true));
    }
}

#[hook]
pub(crate) fn use_saved_layout(host: &Host) {
    use_memo((), |()| {
        host.dispatch(UiCommand::SetEdges(EdgePositions::from_storage_string(
            &Key::PanelSizes.text(),
        )));
    });
    let restored = use_memo((host.session_id(), host.chosen_options()), |_| {
        restore_for_session(host);
        std::cell::Cell::new(host.ui().layout())
    });
    let layout = host.ui().layout();
    let earlier = restored.replace(layout);
    if layout.tab != earlier.tab {
        host.set_panel_state(TAB_STATE_KEY, layout.tab.id().to_owned());
    }
    if layout.shows_messages != earlier.shows_messages {
        host.set_panel_state(MESSAGES_STATE_KEY, layout.shows_messages.to_string());
    }
    let host = host.clone();
    use_effect_with((), move |()| {
        // An embedding page can change the URL.
        let listener = browser::window().map(|window| {
            EventListener::new(&window, "popstate", move |_| show_view_in_url(&host))
        });
        move || drop(listener)
    });
}
