//! The notice about a saved session, with buttons to restore it, cancel the restore, or start a new
//! session.

use yew::prelude::*;

use super::{
    archive_current_session,
    restore::{self, RestoreMode},
    serialize, storage,
};
use crate::{
    i18n::{FeatureStrings as _, saved_session::SavedSessionStrings},
    persistence::database_copy,
};
use ui_base::{
    components::Button,
    i18n::Strings,
    platform::{
        announce::Announcement,
        browser,
        route::{Mode, Screen, history},
    },
};
use ui_host::host::{Host, ReplayOutcome, RestoreStatus};

/// Returns the message that describes the state of the restore, or `None` if there is nothing to
/// report. A session that comes back as it was needs no message.
fn status_message(host: &Host, strings: &SavedSessionStrings) -> Option<String> {
    let another_suffix = |another| {
        if another {
            strings.earlier_available
        } else {
            ""
        }
    };
    Some(match host.restore_status() {
        // The message is obsolete once the user has entered new input or gone to another session.
        RestoreStatus::Restored {
            session_id, inputs, ..
        } if (session_id, inputs) != (host.session_id(), host.input_count()) => return None,
        RestoreStatus::Idle | RestoreStatus::Abandoned | RestoreStatus::NeedsFile => return None,
        RestoreStatus::Available { crashed: false } => strings.available.to_owned(),
        RestoreStatus::Available { crashed: true } => strings.crashed.to_owned(),
        RestoreStatus::Restoring { percent, .. } => (strings.restoring)(percent),
        RestoreStatus::Restored {
            outcome: ReplayOutcome::StoppedAtLine(line),
            ..
        } => (strings.partly_restored)(line),
        RestoreStatus::Restored {
            outcome: ReplayOutcome::Diverged,
            has_other_saved: another,
            ..
        } => format!("{}{}", strings.differs, another_suffix(another)),
        RestoreStatus::Restored {
            has_other_saved, ..
        } => has_other_saved.then(|| strings.earlier_saved.to_owned())?,
        RestoreStatus::StorageFull => strings.storage_full.to_owned(),
        RestoreStatus::RestoredInBackground => strings.restored_in_background.to_owned(),
        RestoreStatus::Damaged {
            has_other_saved: another,
            ..
        } => format!("{}{}", strings.damaged, another_suffix(another)),
    })
}

/// Whether the page is a lesson, a challenge or another one that has nothing to do with the saved
/// free-play session.
fn is_on_other_page(host: &Host, screen: &Screen) -> bool {
    host.mode() == Mode::Learn && !matches!(screen, Screen::Start | Screen::Playground)
}

/// Renders the notice about the saved session. The element is rendered even while empty, and its
/// text is announced to screen readers from the first render on. `export_button` renders the way out
/// when storage is full.
pub fn render_restore_notice(
    host: &Host,
    screen: &Screen,
    strings: &'static Strings,
    export_button: impl FnOnce() -> Html,
) -> Html {
    let file_prompt = database_copy::missing_file_prompt(host, strings).filter(|_| {
        host.restore_status() == RestoreStatus::NeedsFile && !is_on_other_page(host, screen)
    });
    let strings = strings.saved_session();
    let status = host.restore_status();
    let prompt_text = file_prompt.as_ref().map(|(text, _)| text.clone());
    let text = status_message(host, strings).or(prompt_text);
    let is_shown = text.is_some();
    // The percentage is only displayed, so that screen readers don't announce every change.
    let announcement = match status {
        RestoreStatus::Restoring { .. } => strings.restoring_announcement.to_owned(),
        _ => text.clone().unwrap_or_default(),
    };
    let labeled_button = |label: String, action: fn(&Host)| {
        let host = host.clone();
        let onclick = Callback::from(move |_: MouseEvent| action(&host));
        html! { <Button {onclick}>{ label }</Button> }
    };
    let button = |label: &'static str, action| labeled_button(label.to_owned(), action);
    html! {
        <div class="notice-bar" data-testid="kept" data-shown={is_shown.to_string()}
            data-quiet={matches!(status, RestoreStatus::Restored { .. }).to_string()}>
            <p role="status" aria-live="off">{ text }<Announcement first={true} text={announcement} /></p>
            if is_shown {
                { match status {
                    RestoreStatus::Available { .. } => button(strings.restore, restore_latest_saved_session),
                    RestoreStatus::Restoring { .. } => button(strings.stop, cancel_restore),
                    // Don't offer a restore here: it would pick the same partly restored session
                    // again.
                    RestoreStatus::Restored { has_other_saved: true, outcome, .. } if !matches!(outcome, ReplayOutcome::StoppedAtLine(_)) => button(strings.restore, restore_latest_saved_session),
                    RestoreStatus::Restored { .. } => button(strings.new_session, start_new_session),
                    RestoreStatus::RestoredInBackground => html! {
                        if host.set_aside_origin().is_some() { { button(strings.restore, open_background_session) } }
                    },
                    RestoreStatus::NeedsFile => html! {
                        <>
                            { file_prompt.map(|(_, choose)| choose) }
                            { render_download_link(strings.save) }
                        </>
                    },
                    RestoreStatus::Damaged { line, has_other_saved: another } => html! {
                        <>
                            if let Some(line) = line {
                                { labeled_button((strings.open_up_to)(line), restore_saved_session_up_to_error) }
                            }
                            { render_download_link(strings.save) }
                            if another {
                                { button(strings.restore, restore_next_saved_session) }
                            }
                        </>
                    },
                    RestoreStatus::StorageFull => export_button(),
                    _ => Html::default(),
                } }
                if !matches!(status, RestoreStatus::Restoring { .. }) {
                    { button(strings.dismiss, dismiss_notice) }
                }
            }
        </div>
    }
}

fn render_download_link(label: &'static str) -> Html {
    html! {
        <a class="button" href="#" download="etcdscope.txt" onclick={download_latest_saved_session}>{ label }</a>
    }
}

/// Restores the first of this tab's earlier sessions, which is normally the most recent one.
pub fn restore_latest_saved_session(host: &Host) {
    if let Some(text) = storage::first_earlier_session() {
        restore::start_restore(host, &text, RestoreMode::Requested);
    }
}

/// Restores as much as possible of a damaged saved session, by replaying its script up to the first
/// invalid line.
fn restore_saved_session_up_to_error(host: &Host) {
    if let Some(text) = storage::first_earlier_session() {
        restore::start_restore(host, &text, RestoreMode::RequestedUpToError);
    }
}

/// Skips the damaged session and restores the next earlier one.
fn restore_next_saved_session(host: &Host) {
    storage::rotate_earlier_sessions();
    restore_latest_saved_session(host);
}

/// Downloads the script of the first earlier session, which could not be restored.
fn download_latest_saved_session(event: MouseEvent) {
    let text = storage::first_earlier_session().unwrap_or_default();
    browser::download_text_on_click(
        &event,
        &serialize::split_sessions(&text).join("# next session\n"),
    );
}

fn open_background_session(host: &Host) {
    dismiss_notice(host);
    host.swap_with_set_aside_session();
}

fn cancel_restore(host: &Host) {
    if let RestoreStatus::Restoring {
        requested: false, ..
    } = host.restore_status()
    {
        storage::archive_current_session();
    }
    host.set_restore_status(RestoreStatus::Available { crashed: false });
}

/// Hides the notice. The session stays saved and can be restored later.
fn dismiss_notice(host: &Host) {
    host.set_restore_status(RestoreStatus::Idle);
}

fn start_new_session(host: &Host) {
    archive_current_session(host);
    history::reload_with_new_session(None);
}
