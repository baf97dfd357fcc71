//! The web app, written with Yew. Unlike the simulation crates, it may use the wall clock, the
//! screen and browser storage.
//!
//! It displays the state that `session` holds and implements no etcd behavior. It must not keep
//! state that belongs to the session: input drafts, panel sizes and selections live here, and
//! everything else in `Session`.
//!
//! This crate arranges the panels of the `ui-*` crates. [`ui_host`] states the rules for a panel.

mod bridge;
pub mod i18n;
pub mod views;

use ui_base::{
    platform::{
        self,
        route::{PlaygroundOptions, Route, Screen, history},
    },
    prefs,
};
use ui_host::host::{self, Host};

/// Returns the options of the history entry or the URL. Without any, `choice.js` has picked a default.
fn initial_options() -> PlaygroundOptions {
    let default = || {
        PlaygroundOptions::from_names(
            &platform::browser::root_attribute("data-mode").unwrap_or_default(),
        )
    };
    let stored = history::current_entry().map(|entry| entry.options);
    stored
        .or_else(|| Route::current().options())
        .unwrap_or_else(default)
}

/// Starts the web app and mounts it on the document's body.
pub fn mount() {
    platform::browser::install_panic_hook();
    ui_base::go::register_runner();
    let host = Host::new(host::initial_session::new_session());
    let prefs = prefs::Prefs::load();
    prefs.apply_to_document();
    host.choose_options(initial_options());
    host.report_playground(
        host.starts_in_playground() && Route::current().screen() == Screen::Start,
    );
    host.request_url();
    bridge::install_api(&host);
    ui_features::persistence::restore_and_start_autosave(&host);
    host::initial_session::load_kubernetes_snapshot(&host);
    host::initial_session::report_unusable_settings(&host);
    if let Some(path) = platform::browser::root_attribute("data-ports") {
        ui_features::outside::spawn_connection_loop(&host, path);
    }
    yew::Renderer::<views::app::App>::with_props(views::app::Props { host, prefs }).render();
}
