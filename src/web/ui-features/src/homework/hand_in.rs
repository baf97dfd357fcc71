//! The bar above a homework lesson, and the dialog in which the student saves the submission.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::Answers;
use crate::{
    class,
    homework::version::LessonVersion,
    sheet::{STUDENT_NAME_KEY, file_name_for},
};
use lesson::Lesson;
use session::{homework::Homework, play, sheet::Submission};
use ui_base::{
    i18n::Strings,
    platform::{announce, browser, clipboard, stored},
};
use ui_host::host::{Host, StableHost};

pub const DIALOG_ID: &str = "hand-in";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    pub host: StableHost,
    pub lesson: std::rc::Rc<Lesson>,
    /// Restarts the lesson after the answers were discarded.
    pub on_discard: Callback<MouseEvent>,
}

fn current_answers(host: &Host) -> Vec<(usize, usize)> {
    let answers = host
        .read(LessonVersion::of)
        .and_then(|version| Answers::load(&version));
    answers
        .map(|answers| answers.to_pairs())
        .unwrap_or_default()
}

#[component]
pub fn HomeworkBar(props: &Props) -> Html {
    let strings = &props.words.teaching;
    let name = use_state_eq(|| stored::load(STUDENT_NAME_KEY));
    let is_open = use_state_eq(|| false);
    let oninput = {
        let name = name.setter();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            stored::store(STUDENT_NAME_KEY, text.trim());
            name.set(text);
        })
    };
    let name_field = html! {
        <input type="text" class="field" autocomplete="name" maxlength={Submission::NAME_MAX.to_string()}
            aria-label={props.words.sheet.student} placeholder={props.words.sheet.student} value={(*name).clone()} {oninput} />
    };
    let ontoggle = {
        let is_open = is_open.setter();
        move |_| {
            is_open.set(browser::element_exists(&format!(
                "#{DIALOG_ID}:popover-open"
            )));
        }
    };
    html! {
        <div class="homework-bar" data-testid="homework">
            <b>{ strings.homework }</b>
            { name_field.clone() }
            <button type="button" class="button" data-kind="small" data-act="hand-in" popovertarget={DIALOG_ID}>{ strings.hand_in }</button>
            <div class="map homework-dialog" id={DIALOG_ID} popover="auto" role="dialog" aria-label={strings.hand_in_title} {ontoggle}>
                <div class="map-head">
                    <h2>{ strings.hand_in_title }</h2>
                    <button type="button" class="button" popovertarget={DIALOG_ID} popovertargetaction="hide">{ props.words.menu.close }</button>
                </div>
                if *is_open {
                    <div class="act">{ name_field }</div>
                    <HandIn bar={props.clone()} name={name.trim().to_owned()} />
                }
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct HandInProps {
    bar: Props,
    name: String,
}

/// The content of the open dialog.
#[component]
fn HandIn(HandInProps { bar, name }: &HandInProps) -> Html {
    let (strings, host) = (&bar.words.teaching, &bar.host.0);
    let (status, is_confirming) = (use_state_eq(|| ""), use_state_eq(|| false));
    let answers = current_answers(host);
    let done = host.read(|session| play::progress_with_own_numbers(session, &bar.lesson));
    let progress = (strings.hand_in_progress)(
        done.iter().filter(|done| **done).count(),
        done.len(),
        answers.len(),
        bar.lesson.questions().count(),
    );
    let buttons = match host.read(|session| Homework::new(session, name, answers)) {
        _ if name.is_empty() => html! { <p class="trouble">{ strings.name_needed }</p> },
        None => html! { <p class="trouble">{ strings.too_long }</p> },
        Some(homework) => render_buttons(bar, &homework, status.setter()),
    };
    let discard = {
        let (host, is_confirming, on_discard) =
            (host.clone(), is_confirming.clone(), bar.on_discard.clone());
        move |event| match host.read(LessonVersion::of).filter(|_| *is_confirming) {
            Some(version) => {
                Answers::discard(&version);
                stored::store(STUDENT_NAME_KEY, "");
                on_discard.emit(event);
            }
            None => is_confirming.set(true),
        }
    };
    html! {
        <>
            <p><b>{ progress }</b></p>
            <p>{ strings.hand_in_about }</p>
            { buttons }
            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(*status) }</p>
            <button type="button" class="button" data-kind="quiet" onclick={discard}>
                { if *is_confirming { strings.confirm_discard } else { strings.discard } }
            </button>
        </>
    }
}

fn render_buttons(bar: &Props, homework: &Homework, status: UseStateSetter<&'static str>) -> Html {
    let strings = bar.words;
    let title: String = (strings.lesson.text)(&bar.lesson.title)
        .chars()
        .take(40)
        .collect();
    let file_name = file_name_for(
        &homework.student,
        homework.lesson.as_ref().unwrap_or(&title),
        "homework",
    );
    let text = homework.to_string();
    let copy = {
        let homework = homework.clone();
        move |_| {
            let (homework, status) = (homework.clone(), status.clone());
            spawn_local(async move {
                let is_copied = match class::homework_link(&homework).await {
                    Some(link) => clipboard::copy_to_clipboard(&link).await,
                    None => false,
                };
                status.set(if is_copied {
                    strings.sheet.copied
                } else {
                    strings.teaching.link_not_copied
                });
            });
        }
    };
    html! {
        <div class="act">
            <a class="button" data-kind="main" href="#" download={file_name}
                onclick={move |event| browser::download_text_on_click(&event, &text)}>{ strings.teaching.save_file }</a>
            <button type="button" class="button" onclick={copy}>{ strings.sheet.copy }</button>
        </div>
    }
}
