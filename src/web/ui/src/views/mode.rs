//! Chooses how the playground's shells and clock behave, which depends on how the user came in.

use yew::prelude::*;

use ui_base::platform::{
    browser,
    route::{Mode, Param, Route, history},
};
use ui_features::{presentation, tab};
use ui_host::host::Host;

/// Returns the mode to start in. `choice.js` picks it before the first render, from the URL and
/// the stored choice.
pub(crate) fn initial_mode() -> Mode {
    let chosen = || Mode::from_name(&browser::root_attribute("data-mode").unwrap_or_default());
    history::current_entry()
        .filter(|_| !presentation::is_on())
        .map_or_else(chosen, |entry| entry.mode)
}

/// Whether the URL is a share link that names the Learn view. Pasting one may change only the fragment,
/// which does not load the page again.
fn is_link_to_learn_view() -> bool {
    let route = Route::current();
    route.has_session()
        && matches!(
            route.get(Param::Mode).as_deref(),
            Some("learn" | "playground")
        )
}

/// Switches the mode when a newly opened session, such as a shared link, needs the other one.
#[hook]
pub(crate) fn use_mode(host: &Host) {
    let is_mode_requested = use_memo((), |()| {
        Route::current().has(Param::Mode) && history::current_entry().is_none()
    });
    let session_host = host.clone();
    use_effect_with(host.session_id(), move |_| {
        let host = session_host;
        if host.read(tab::is_lesson_session) {
            host.set_mode(Mode::Learn);
        } else if host.is_newly_opened_link_active()
            && !*is_mode_requested
            && !is_link_to_learn_view()
        {
            host.set_mode(Mode::Workbench);
        }
    });
    use_effect_with(host.mode(), |mode| {
        browser::set_root_attribute("data-mode", mode.as_str());
    });
}
