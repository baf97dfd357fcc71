//! Whether the app shows the Learn view or the Workbench. Both show the same session.

use yew::prelude::*;

use ui_base::platform::{
    browser, file_upload,
    route::{Mode, Param, Route, Screen, history},
    storage::Key,
};
use ui_features::{presentation, tab};
use ui_host::host::Host;

/// Returns the mode to start in. `choice.js` picks it before the first render, from the URL and
/// the stored choice.
fn initial_mode() -> Mode {
    let chosen = || Mode::from_name(&browser::root_attribute("data-mode").unwrap_or_default());
    history::current_entry()
        .filter(|_| !presentation::is_on())
        .map_or_else(chosen, |entry| entry.mode)
}

/// Returns the mode to show when this one is selected. Presentation mode is always the Learn view.
pub(crate) fn shown_mode(mode: Mode) -> Mode {
    if presentation::is_on() {
        Mode::Learn
    } else {
        mode
    }
}

/// Stores this mode in the browser, so that later page loads start in it.
pub(crate) fn save_as_default(mode: Mode) {
    Key::Mode.set(mode.as_str());
}

/// Returns the current mode. It switches automatically when a dropped file or a newly opened
/// session, such as a shared link, needs the other view.
#[hook]
pub(crate) fn use_mode(host: &Host) -> UseStateHandle<Mode> {
    let mode = use_state_eq(initial_mode);
    let is_mode_requested = use_memo((), |()| {
        Route::current().has(Param::Mode) && history::current_entry().is_none()
    });
    let (setter, request) = (mode.setter(), host.screen_request());
    // Only the Learn view has puzzles and lecture plans.
    use_effect_with(
        request
            .is_some_and(|request| matches!(request.screen, Screen::Puzzle(_) | Screen::Plan(_))),
        move |is_puzzle| {
            if *is_puzzle {
                setter.set(Mode::Learn);
            }
        },
    );
    let (setter, host) = (mode.setter(), host.clone());
    use_effect_with(host.session_id(), move |_| {
        if host.read(tab::custom_tour_style_lesson).is_some() {
            setter.set(Mode::Learn);
        } else if host.is_newly_opened_session_active() && !*is_mode_requested {
            setter.set(Mode::Workbench);
        }
    });
    let setter = mode.setter();
    use_effect_with(
        (shown_mode(*mode), presentation::is_on()),
        move |(mode, is_presenting)| {
            browser::set_root_attribute("data-mode", mode.as_str());
            // Store the mode, because a saved session without a stored mode predates the Learn view and
            // opens in the Workbench.
            if *mode == Mode::Learn
                && !is_presenting
                && !browser::is_in_iframe()
                && Key::Mode.get().is_none()
            {
                Key::Mode.set(mode.as_str());
            }
            let open_in_workbench = move |files| {
                // The Lessons tab opens files itself.
                if !browser::element_exists("[data-tab=lessons]") {
                    file_upload::PENDING_FILES.set(Some(files));
                    presentation::set_on(false);
                    setter.set(Mode::Workbench);
                }
            };
            let listener = (*mode == Mode::Learn)
                .then(|| file_upload::listen_for_dropped_files(open_in_workbench));
            move || drop(listener)
        },
    );
    mode
}
