//! Connects the address bar with `ui_features::screens`: opens the URL at startup and after Back or Forward,
//! and updates it when the screen changes.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use session::PaneData;
use ui_base::{
    command::{ExplanationPath, UiCommand},
    platform::{
        browser,
        route::{Route, history},
    },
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
                if is_only_explanation_different(&host) {
                    return host.dispatch(UiCommand::Explain(Route::current().explanation()));
                }
                presentation::follow_navigation();
                let entry = history::current_entry();
                let stored = entry.as_ref().map(|entry| entry.options);
                if let Some(options) = stored.or_else(|| Route::current().options()) {
                    host.choose_options(options);
                }
                host.request_url();
                if entry.is_some() {
                    host.close_staged_player();
                }
                if !entry.is_some_and(|entry| host.resume_session(&entry.session_key)) {
                    share::open_link_in_url(&host);
                }
            });
            move || drop(listener)
        });
    }
    use_url_updates(host);
    use_explanation_in_url(host);
    let host = host.clone();
    use_effect(move || {
        if host.is_screen_request_waiting()
            && !matches!(host.restore_status(), RestoreStatus::Restoring { .. })
        {
            let explanation = Route::current().explanation();
            screens::open_url(&host);
            host.dispatch(UiCommand::Explain(explanation));
        }
    });
}

/// Whether Back or Forward has stayed on the same screen of the same session.
fn is_only_explanation_different(host: &Host) -> bool {
    let route = Route::current();
    let is_same_session = |entry: history::Entry| {
        entry.options == host.chosen_options() && entry.session_key == host.session_key()
    };
    route.explanation().map(|path| path.to_string())
        != host.ui().explanation().map(ToString::to_string)
        && history::current_entry().is_some_and(is_same_session)
        && (route.has_session() || host.screen_in_url() == screens::current(host))
}

/// Keeps the open explanation in the URL. Opening one, or one of its causes, adds a history entry, so that
/// Back leaves it.
#[hook]
fn use_explanation_in_url(host: &Host) {
    let (path, written) = (host.ui().explanation().cloned(), use_mut_ref(|| None));
    use_effect_with(path, move |path| {
        let (route, earlier) = (Route::current(), written.replace(path.clone()));
        if earlier != *path && route.explanation() != *path && !browser::is_in_iframe() {
            let depth = |path: &Option<ExplanationPath>| path.as_ref().map(ExplanationPath::depth);
            let route = route.with_explanation(path.as_ref());
            history::write(
                &route,
                history::current_entry().as_ref(),
                depth(path) > depth(&earlier),
            );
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
                    host.chosen_options(),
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
