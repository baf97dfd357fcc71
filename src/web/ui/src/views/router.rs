//! Opens the screen that the URL names: at startup, and after Back or Forward.

use yew::prelude::*;

use ui_base::{
    platform::route::{Mode, Route, Screen, history},
    prefs::Prefs,
};
use ui_features::{
    presentation, share,
    tab::{self, Tab},
};
use ui_host::host::{Host, RequestPhase, RestoreStatus};

#[hook]
pub(super) fn use_router(host: &Host, mode: &UseStateHandle<Mode>, prefs: Prefs) {
    {
        let (host, mode) = (host.clone(), mode.setter());
        use_effect_with(prefs, move |_| {
            let listener = history::on_navigation(move || {
                ui_features::lesson::cancel_openings();
                // These belong to the browser tab, not to one of its history entries.
                prefs.update_url();
                presentation::follow_navigation();
                host.request_screen(Route::current().screen(), RequestPhase::Waiting);
                let entry = history::current_entry();
                if let Some(entry) = &entry {
                    host.close_staged_player();
                    mode.set(entry.mode);
                }
                if !entry.is_some_and(|entry| host.resume_session(&entry.session_key)) {
                    share::open_link_in_url(&host);
                }
            });
            move || drop(listener)
        });
    }
    let (host, mode) = (host.clone(), super::mode::shown_mode(**mode));
    use_effect(move || {
        let Some(request) = host.screen_request() else {
            return;
        };
        if request.phase == RequestPhase::Waiting {
            if !matches!(host.restore_status(), RestoreStatus::Restoring { .. }) {
                open_current_url(&host, mode);
            }
        } else if (mode, request.screen) == (Mode::Learn, Screen::Start) {
            // The user left the Workbench before its lesson panel had carried out this request.
            host.finish_screen_request();
        }
    });
}

/// A history entry gets its session back. A newly opened URL wins over the restored session.
fn open_current_url(host: &Host, mode: Mode) {
    let (route, entry) = (Route::current(), history::current_entry());
    let is_resumed = entry
        .as_ref()
        .is_some_and(|entry| host.resume_session(&entry.session_key));
    let phase = if is_resumed {
        RequestPhase::Resume
    } else {
        RequestPhase::Open
    };
    let is_staged = || host.read(tab::custom_tour_style_lesson).is_some();
    match (mode, route.screen()) {
        (_, screen @ (Screen::Error(_) | Screen::Sheet(_) | Screen::Editor { .. })) => {
            return host.request_screen(screen, phase);
        }
        // The link's session decides what is shown.
        _ if route.has_session() => {}
        (Mode::Learn, Screen::Start) if entry.is_none() && presentation::is_on() => {
            return host.request_screen(Screen::Catalog, phase);
        }
        (_, Screen::Start) if entry.is_none() || tab::has_typed_on_first_screen(host) => {}
        (Mode::Learn, Screen::Tour { stage }) if !is_resumed => tab::open_tour_at(host, stage),
        (Mode::Learn, Screen::Start | Screen::Tour { .. }) => Tab::Tour.select(host),
        (Mode::Learn, Screen::Custom) if is_staged() => Tab::Tour.select(host),
        (Mode::Learn, Screen::Playground) => Tab::Playground.select(host),
        (_, screen) => return host.request_screen(screen, phase),
    }
    host.finish_screen_request();
}
