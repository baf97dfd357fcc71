//! Connects the address bar with `ui_features::screens`: opens the URL at startup and after Back or Forward,
//! and updates it when the screen changes.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use session::PaneData;
use ui_base::{
    platform::{browser, route::history},
    prefs::Prefs,
};
use ui_features::{presentation, screens, share};
use ui_host::host::{Host, RestoreStatus};

#[hook]
pub(super) fn use_router(host: &Host, prefs: Prefs) {
    {
        let host = host.clone();
        use_effect_with(prefs, move |_| {
            let listener = history::on_navigation(move || {
                // These belong to the browser tab, not to one of its history entries.
                prefs.update_url();
                presentation::follow_navigation();
                host.request_url();
                let entry = history::current_entry();
                if let Some(entry) = &entry {
                    host.close_staged_player();
                    host.set_mode(entry.mode);
                }
                if !entry.is_some_and(|entry| host.resume_session(&entry.session_key)) {
                    share::open_link_in_url(&host);
                }
            });
            move || drop(listener)
        });
    }
    use_url_updates(host);
    let host = host.clone();
    use_effect(move || {
        if host.is_screen_request_waiting()
            && !matches!(host.restore_status(), RestoreStatus::Restoring { .. })
        {
            screens::open_url(&host);
        }
    });
}

/// Updates the URL at the end of each event that may have changed the screen, before the browser paints. An
/// iframe has no URL of its own.
#[hook]
fn use_url_updates(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let seen = Rc::new(Cell::new(None));
        let listener = Callback::from(move |host: Host| {
            let inputs = (
                (host.session_id(), host.page_id(), host.player_version()),
                (
                    host.mode(),
                    presentation::is_on(),
                    host.input_count() == 0,
                    host.screen_error().is_some(),
                ),
            );
            if seen.replace(Some(inputs)) != Some(inputs) && !browser::is_in_iframe() {
                spawn_local(async move { screens::update_url(&host) });
            }
        });
        // While time passes, only the cluster's listeners hear of every change at once.
        let id = host.subscribe(PaneData::Cluster, listener);
        move || host.unsubscribe(id)
    });
}
