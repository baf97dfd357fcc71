//! *Next student*: on a shared computer, moves one student's work into a file, so that the next one starts with
//! nothing of theirs.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{archive, student_records};
use crate::{
    homework,
    i18n::FeatureStrings as _,
    next_student_slot::NextStudentSlot,
    persistence,
    screens::{files, saved_progress::SavedProgress},
    send_buttons::file_name_for,
};
use ui_base::{
    components::{Button, FileButton, Notice, Tone, Variant},
    i18n::Strings,
    platform::{
        announce, browser,
        route::{Param, Route, Screen, history},
        storage::{
            Key,
            saved_work::{SavedWork, WorkKind},
            sessions,
        },
    },
};
use ui_host::host::{Host, RestoreStatus, StableHost};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    /// The student's name, or an empty string.
    pub name: String,
}

pub const NEXT_STUDENT: NextStudentSlot = NextStudentSlot(|host, words, name| {
    html! { <NextStudent host={host.clone()} {words} name={name.to_owned()} /> }
});

#[derive(Clone, PartialEq)]
enum Step {
    Idle,
    /// Holds the file's name, and the fingerprint of the work in it.
    Downloaded(String, u64),
    Failed,
}

fn file_name(student: &str) -> String {
    file_name_for(student, "etcdscope-work", "json")
}

async fn download(Props { host, name, .. }: &Props) -> Step {
    persistence::save_now(&host.0);
    let (name, fingerprint) = (file_name(name), archive::student_fingerprint());
    let text = archive::export_student().await;
    match text.and_then(|text| browser::download_text(&name, &text)) {
        Some(()) => Step::Downloaded(name, fingerprint),
        None => Step::Failed,
    }
}

/// Returns the URL that opens the shown assignment or sheet from its beginning.
pub(super) async fn route_to_start(host: &Host) -> Route {
    let current = [Param::Goto, Param::Moves, Param::Fix, Param::Why]
        .into_iter()
        .fold(Route::current(), Route::without);
    let is_lesson = matches!(
        crate::screens::current(host),
        Screen::Homework(_) | Screen::Custom
    );
    homework::route_of_assignment(host)
        .await
        .filter(|_| is_lesson)
        .unwrap_or(match current.has_session() {
            true => current.without_fragment(),
            false => current,
        })
}

/// Deletes the student's work, and reloads the page.
async fn clear(host: &Host) -> Step {
    let route = route_to_start(host).await;
    host.set_restore_status(RestoreStatus::Abandoned);
    if !sessions::clear().await {
        return Step::Failed;
    }
    persistence::remove_old_sessions();
    student_records::clear();
    SavedProgress::reset();
    WorkKind::Program.list().iter().for_each(SavedWork::remove);
    Key::HiddenNotice.remove();
    history::reload_at(&route);
    Step::Idle
}

/// The buttons with which a student leaves a shared computer, or continues on one.
#[component]
pub(super) fn NextStudent(props: &Props) -> Html {
    let (strings, step) = (props.words.my_work(), use_state_eq(|| Step::Idle));
    let on_click = |confirmed: Option<u64>| {
        let (props, step) = (props.clone(), step.setter());
        move |event: MouseEvent| {
            let (props, step) = (props.clone(), step.clone());
            // The second click of a double click must not confirm.
            if event.detail() < 2 {
                spawn_local(async move {
                    persistence::save_now(&props.host.0);
                    // Work that was added after the download, perhaps in another tab, needs a new file.
                    step.set(match confirmed == Some(archive::student_fingerprint()) {
                        true => clear(&props.host.0).await,
                        false => download(&props).await,
                    });
                    browser::reveal_when_rendered("[data-act=keep-working]".to_owned());
                });
            }
        }
    };
    let cancel = step.setter();
    html! {
        <div class="stack" data-testid="next-student">
            { render_set_aside_work(props) }
            { match &*step {
                Step::Idle => Html::default(),
                Step::Failed => html! {
                    <Notice tone={Tone::Danger}><p>{ announce::render_error_and_read_aloud(strings.cannot_clear.to_owned()) }</p></Notice>
                },
                Step::Downloaded(file, fingerprint) => html! {
                    <Notice tone={Tone::Caution}>
                        <div class="stack">
                            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud((strings.confirm_file)(file)) }</p>
                            <div class="inline inline--wrap">
                                <Button act="clear-student" onclick={on_click(Some(*fingerprint))}>{ strings.clear_student }</Button>
                                <Button act="keep-working" onclick={move |_| cancel.set(Step::Idle)}>{ strings.keep_working }</Button>
                            </div>
                        </div>
                    </Notice>
                },
            } }
            <div class="inline inline--wrap">
                <Button variant={Variant::Quiet} act="next-student" onclick={on_click(None)}>{ strings.next_student }</Button>
                <FileButton variant={Variant::Quiet} onchange={files::chosen_file_handler(&props.host.0)}>{ strings.continue_from_file }</FileButton>
            </div>
        </div>
    }
}

/// Offers the answers that an earlier release kept in this browser under the student's name.
fn render_set_aside_work(Props { words, name, .. }: &Props) -> Option<Html> {
    let records = Some(student_records::load_set_aside(name)).filter(|all| !all.is_empty())?;
    let (strings, file) = (words.my_work(), file_name(name));
    let onclick = move |_| _ = browser::download_text(&file, &archive::export_records(&records));
    Some(html! {
        <Notice><div class="stack"><p>{ strings.set_aside }</p><Button {onclick}>{ strings.download_set_aside }</Button></div></Notice>
    })
}
