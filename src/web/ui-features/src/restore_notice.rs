//! The notice about a saved session, with buttons to restore it, cancel the restore, or see the others.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{
    i18n::{FeatureStrings as _, saved_session::SavedSessionStrings},
    persistence::{database_copy, document::script_of, restore},
    screens,
};
use ui_base::{
    components::{Button, Size, Target, Variant},
    i18n::Strings,
    platform::{announce::Announcement, browser, route::Screen, storage::sessions},
};
use ui_host::host::{Host, ReplayOutcome, RestoreStatus};

/// Returns the message that describes the state of the restore, or `None` if there is nothing to
/// report. A user's only session needs no message if it comes back as it was.
fn status_message(host: &Host, strings: &SavedSessionStrings) -> Option<String> {
    Some(match host.restore_status() {
        // The message is obsolete once the user has entered new input or gone to another session.
        RestoreStatus::Restored {
            session_id, inputs, ..
        } if (session_id, inputs) != (host.session_id(), host.input_count()) => return None,
        RestoreStatus::Idle | RestoreStatus::Abandoned | RestoreStatus::NeedsFile => return None,
        RestoreStatus::Available { crashed: false } => strings.available.to_owned(),
        RestoreStatus::Available { crashed: true } => strings.crashed.to_owned(),
        RestoreStatus::Restoring { percent } => (strings.restoring)(percent),
        RestoreStatus::Restored {
            outcome: ReplayOutcome::StoppedAtLine(line),
            ..
        } => (strings.partly_restored)(line),
        RestoreStatus::Restored {
            outcome: ReplayOutcome::Diverged,
            ..
        } => strings.differs.to_owned(),
        RestoreStatus::Restored { others, .. } => {
            // A foreign session has its own notice, which says that the user's work is saved.
            let is_wanted = others > 0 && host.page().is_none() && !host.is_foreign_session();
            is_wanted.then(|| (strings.others)(others))?
        }
        RestoreStatus::StorageFull => strings.storage_full.to_owned(),
        RestoreStatus::Damaged { .. } => strings.damaged.to_owned(),
    })
}

/// Whether the page is a lesson, a challenge or another one that has nothing to do with the saved
/// free-play session.
fn is_on_other_page(screen: &Screen) -> bool {
    !matches!(screen, Screen::Start | Screen::Playground | Screen::MyWork)
}

/// Renders the notice about the saved session. The element is rendered even while empty, and its
/// text is announced to screen readers from the first render on.
pub fn render_restore_notice(host: &Host, words: &'static Strings) -> Html {
    let (strings, status) = (words.saved_session(), host.restore_status());
    let file_prompt = database_copy::missing_file_prompt(host, words).filter(|_| {
        status == RestoreStatus::NeedsFile && !is_on_other_page(&screens::current(host))
    });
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
            data-in-header={matches!(status, RestoreStatus::Restoring { .. } | RestoreStatus::Restored { outcome: ReplayOutcome::Identical, .. }).then_some("true")}
            data-quiet={matches!(status, RestoreStatus::Restored { .. }).to_string()}>
            <p role="status" aria-live="off">{ text }<Announcement first={true} text={announcement} /></p>
            if is_shown {
                { match status {
                    RestoreStatus::Available { .. } => button(strings.restore, restore::retry_offered_session),
                    RestoreStatus::Restoring { .. } => button(strings.stop, restore::cancel),
                    RestoreStatus::Restored { others: 1.., .. } => button(words.my_work().title, |host| screens::open(host, Screen::MyWork)),
                    RestoreStatus::NeedsFile => html! {
                        <>
                            { file_prompt.map(|(_, choose)| choose) }
                            { render_download_link(host, strings.save) }
                        </>
                    },
                    RestoreStatus::Damaged { line } => html! {
                        <>
                            if let Some(line) = line {
                                { labeled_button((strings.open_up_to)(line), restore::open_offered_session_up_to_error) }
                            }
                            { render_download_link(host, strings.save) }
                        </>
                    },
                    RestoreStatus::StorageFull => screens::render_export_button(host, words, Variant::Normal, Size::Medium),
                    RestoreStatus::Restored { .. } | RestoreStatus::Idle | RestoreStatus::Abandoned => Html::default(),
                } }
                if !matches!(status, RestoreStatus::Restoring { .. }) {
                    { button(strings.dismiss, |host| host.set_restore_status(RestoreStatus::Idle)) }
                }
            }
        </div>
    }
}

/// Renders the link to the script of a session that could not be restored.
fn render_download_link(host: &Host, label: &'static str) -> Html {
    const FILE_NAME: &str = "etcdscope.txt";
    let id = restore::offered_id(host);
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        let id = id.clone();
        spawn_local(async move {
            if let Some(contents) = sessions::read(&id).await {
                browser::download_text(FILE_NAME, script_of(&contents));
            }
        });
    };
    html! { <Button target={Target::generated_file(FILE_NAME)} {onclick}>{ label }</Button> }
}
