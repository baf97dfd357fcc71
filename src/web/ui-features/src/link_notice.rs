//! The notice bar that reports on an opened link and lets the user switch back to their own
//! session.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{i18n::FeatureStrings as _, persistence::database_copy, screens};
use session::{link::LinkError, script::ScriptError};
use ui_base::{
    components::Button,
    i18n::Strings,
    platform::{announce::Announcement, browser, route::Screen},
};
use ui_cluster::i18n::ClusterStrings as _;
use ui_host::host::{
    Host, OpenStatus, ReplayOutcome, RestoreStatus, SessionOrigin,
    links::open_link_up_to_first_error, missing_file,
};

/// Whether a link has brought the user here, and they have no session to go back to.
fn is_first_visit(host: &Host) -> bool {
    host.origin() == SessionOrigin::Link && !host.has_own_session()
}

/// Returns the notice's text and whether it reports a problem, or `None` if there is nothing to
/// show.
fn notice_text(host: &Host, strings: &'static Strings) -> Option<(String, bool)> {
    let opened = match host.origin() {
        SessionOrigin::Link => strings.share().opened,
        SessionOrigin::CustomSettings => strings.rules().custom_cluster_opened,
        SessionOrigin::Counterexample => strings.rules().counterexample_opened,
        SessionOrigin::DatabaseCopy => strings.database_copy().copied,
        SessionOrigin::Own
        | SessionOrigin::Tour
        | SessionOrigin::Homework
        | SessionOrigin::Sheet => "",
    };
    let (missing, unread, no_dialog) = (
        strings.rules().load_failed,
        strings.database_copy().viewer_load_failed,
        strings.menu.save_picture_failed,
    );
    let (language, strings) = (strings.language, strings.share());
    let text = match host.open_status() {
        OpenStatus::Idle | OpenStatus::Opened(ReplayOutcome::Identical)
            if let Some(earlier) = host.earlier_release_notice() =>
        {
            return Some((language.localize(&earlier), earlier.has_known_difference()));
        }
        OpenStatus::Idle | OpenStatus::Opened(ReplayOutcome::Identical)
            if browser::is_in_iframe()
                || !host.is_foreign_session()
                || host.is_session_notice_dismissed()
                || host.has_demonstration()
                || is_first_visit(host) =>
        {
            return None;
        }
        OpenStatus::Opening(percent) => (strings.opening)(percent),
        OpenStatus::Opened(ReplayOutcome::StoppedAtLine(line)) => (strings.partly_replayed)(line),
        OpenStatus::Opened(ReplayOutcome::Unfinished(line)) => (strings.unfinished)(line),
        OpenStatus::UnusableSettings(problems) => {
            let problems: Vec<String> = problems
                .iter()
                .map(|problem| language.localize(problem))
                .collect();
            return Some(((strings.unusable_settings)(&problems), true));
        }
        OpenStatus::Opened(ReplayOutcome::Diverged) => {
            return Some((strings.differs.to_owned(), true));
        }
        OpenStatus::Idle
        | OpenStatus::Opened(ReplayOutcome::Identical)
        | OpenStatus::CustomSettings
        | OpenStatus::Counterexample
        | OpenStatus::DatabaseCopy => opened.to_owned(),
        OpenStatus::Failed(error, _) => {
            return Some((link_error_message(strings, language, &error), true));
        }
        OpenStatus::ViewerUnavailable => return Some((unread.to_owned(), true)),
        OpenStatus::PictureDialogUnavailable => return Some((no_dialog.to_owned(), true)),
        OpenStatus::DownloadFailed => return Some((missing.to_owned(), true)),
    };
    Some((text, false))
}

fn link_error_message(
    strings: &crate::i18n::share::Share,
    language: ui_base::i18n::Language,
    error: &LinkError,
) -> String {
    match error {
        LinkError::Version(version) => (strings.version)(version),
        LinkError::Letters | LinkError::Packing => strings.damaged.to_owned(),
        LinkError::TooLong => strings.too_large.to_owned(),
        LinkError::Script(ScriptError { line, why }) => {
            (strings.bad_line)(*line, &language.localize(why))
        }
    }
}

/// Returns the label of the button that switches to the background session, or `None` if there is
/// no such session.
pub fn switch_session_label(host: &Host, strings: &'static Strings) -> Option<&'static str> {
    Some(match host.set_aside_origin()? {
        SessionOrigin::Own
        | SessionOrigin::Tour
        | SessionOrigin::Homework
        | SessionOrigin::Sheet => strings.share().back_to_own,
        SessionOrigin::Link => strings.share().back_to_shared,
        SessionOrigin::CustomSettings
        | SessionOrigin::Counterexample
        | SessionOrigin::DatabaseCopy => strings.rules().back_to_other,
    })
}

/// Returns the number of the script line at which opening a link failed, together with the original
/// link or script. Returns `None` if a partial replay would not help: the first line failed, or the
/// error is a missing file.
fn first_invalid_line(host: &Host) -> Option<(usize, Rc<str>)> {
    match host.open_status() {
        OpenStatus::Failed(LinkError::Script(error), source)
            if error.line > 1 && missing_file(&error).is_none() =>
        {
            Some((error.line, source))
        }
        _ => None,
    }
}

fn make_partial_replay_handler(host: &Host, source: Rc<str>) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| spawn_local(open_link_up_to_first_error(host.clone(), source.clone())))
}

/// Returns whether the user has left the session for a page that does not show it, such as the list of
/// lessons or a puzzle.
fn has_left_session(host: &Host) -> bool {
    let shows_session = || {
        matches!(
            screens::current(host),
            Screen::Start
                | Screen::Tour { .. }
                | Screen::Playground
                | Screen::Lesson { .. }
                | Screen::Custom
                | Screen::Homework(_)
                | Screen::Challenge(_)
        )
    };
    !host.is_on_page_of_opening() && !shows_session()
}

/// Renders the notice bar. Screen readers announce its text, even though the bar starts out empty.
pub fn render_link_notice(host: &Host, strings: &'static Strings) -> Html {
    let file = database_copy::missing_file_prompt(host, strings)
        .filter(|_| host.restore_status() != RestoreStatus::NeedsFile);
    let (file_prompt, file_picker) = file.unzip();
    let message = file_prompt
        .map(|text| (text, false))
        .or_else(|| notice_text(host, strings));
    let is_loading = matches!(host.open_status(), OpenStatus::Opening(_));
    let is_about_session = file_picker.is_none()
        && matches!(
            host.open_status(),
            OpenStatus::Idle
                | OpenStatus::Opened(_)
                | OpenStatus::CustomSettings
                | OpenStatus::Counterexample
                | OpenStatus::DatabaseCopy
        );
    let message = message.filter(|_| !(is_about_session && has_left_session(host)));
    let shown = message.is_some();
    let (text, is_error) = message.unwrap_or_default();
    let button = |label: &'static str, action: fn(&Host)| {
        let host = host.clone();
        let onclick = Callback::from(move |_: MouseEvent| action(&host));
        html! { <Button {onclick}>{ label }</Button> }
    };
    // Presentation mode hides a purely informational notice.
    let is_informational = !is_error && !is_loading && file_picker.is_none();
    let is_plain = !matches!(
        host.open_status(),
        OpenStatus::Opened(ReplayOutcome::Unfinished(_) | ReplayOutcome::StoppedAtLine(_))
    );
    let fits_header =
        is_plain && !is_error && file_picker.is_none() && host.earlier_release_notice().is_none();
    let switch_label = switch_session_label(host, strings).filter(|_| !is_first_visit(host));
    let strings = strings.share();
    // Announce only that the session is loading, not every percentage.
    let announcement = if is_loading {
        strings.opening_announcement.to_owned()
    } else {
        text.clone()
    };
    html! {
        <div class="notice-bar" data-shown={shown.to_string()} data-alarm={is_error.to_string()}
            data-in-header={fits_header.then_some("true")} data-calm={is_informational.to_string()}>
            <div role="status" aria-live="off">
                <Announcement first={true} text={announcement} />
                <details class="sentence"><summary><span>{ text }</span></summary></details>
            </div>
            if is_loading {
                { button(strings.stop, |host| _ = host.begin_open_attempt()) }
            } else if let Some(switch_label) = switch_label.filter(|_| shown) {
                { button(switch_label, Host::swap_with_set_aside_session) }
            }
            { file_picker }
            if let Some((line, source)) = first_invalid_line(host) {
                <Button onclick={make_partial_replay_handler(host, source)}>
                    { (strings.open_up_to)(line) }
                </Button>
            }
            if shown && !is_loading {
                { button(strings.dismiss, Host::dismiss_session_notice) }
            }
        </div>
    }
}
