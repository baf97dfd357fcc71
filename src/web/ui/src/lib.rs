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

use ui_base::{platform, prefs};
use ui_host::host::{self, Host};

/// Starts the web app and mounts it on the document's body.
pub fn mount() {
    platform::browser::install_panic_hook();
    ui_base::go::register_runner();
    let host = Host::new(host::initial_session::new_session());
    let prefs = prefs::Prefs::load();
    prefs.apply_to_document();
    host.set_mode(views::mode::initial_mode());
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
