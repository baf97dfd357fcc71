//! The bar above a homework lesson, and the dialog in which the student saves the submission.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Answers, stored::retired_homework};
use crate::{
    discard_button::DiscardButton,
    i18n::FeatureStrings as _,
    next_student_slot::NextStudentSlot,
    send_buttons::{SendButtons, file_name_for},
};
use lesson::Lesson;
use session::{
    Session,
    homework::{Homework, puzzle_session},
    sheet::Submission,
    stored::homework::retired_lesson_file,
};
use ui_base::{
    components::{Button, Dialog, Field, Notice, Size, Target, Tone},
    i18n::Strings,
    platform::{browser, route::HOMEWORK_PREFIX, storage::Key},
};
use ui_host::host::{StableHost, links};

pub const DIALOG_ID: &str = "hand-in";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    pub host: StableHost,
    /// The lesson as its file has it, without the session's numbers.
    pub lesson: Rc<Lesson>,
    pub answers: Answers,
    pub next_student: NextStudentSlot,
    /// Restarts the lesson after the answers were discarded.
    pub on_discard: Callback<MouseEvent>,
    /// The student's moves, if the lesson is a puzzle. A puzzle has no session.
    #[prop_or_default]
    pub puzzle_moves: Option<String>,
    #[prop_or_default]
    pub puzzle_hints: usize,
}

impl Props {
    /// Returns the sessions to hand in, or `None` if one of them could not be replayed.
    async fn sessions(&self) -> Option<Vec<Session>> {
        if let Some(moves) = &self.puzzle_moves {
            return Some(vec![puzzle_session(self.lesson.source.as_ref()?, moves)?]);
        }
        let (host, mut sessions) = (&self.host.0, Vec::new());
        for script in self.answers.scripts() {
            sessions.push(links::replay_in_background(host, &script).await?);
        }
        // A lesson with stages is played in the Tour tab, in its only session.
        if sessions.is_empty() || self.lesson.has_stages() {
            sessions.push(host.read(Session::clone));
        }
        let to_send = |session: &Session| session.without_passwords().into_owned();
        Some(sessions.iter().map(to_send).collect())
    }

    /// Replays and grades the student's work, as the grade book will.
    async fn submission(self) -> Option<Homework> {
        Some(Homework {
            assignment: self.answers.assignment(),
            attempt_id: Some(self.answers.attempt_id()),
            hints: Some(self.answers.hint_count() + self.puzzle_hints),
            handed_in: Some(browser::unix_time()),
            answers: self.answers.to_pairs(),
            ..Homework::new(&self.sessions().await?, &self.lesson)?
        })
    }
}

#[component]
pub fn HomeworkBar(props: &Props) -> Html {
    let strings = props.words.teaching();
    let name = use_state_eq(|| Key::StudentName.text());
    let is_open = use_state_eq(|| false);
    let oninput = {
        let name = name.setter();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            Key::StudentName.set(text.trim());
            name.set(text);
        })
    };
    let name_field = html! {
        <Field>
            <input type="text" autocomplete="name" maxlength={Submission::NAME_MAX.to_string()}
                aria-label={props.words.sheet().student} placeholder={props.words.sheet().student} value={(*name).clone()} {oninput} />
        </Field>
    };
    let ontoggle = {
        let (is_open, name) = (is_open.setter(), name.clone());
        move |_| {
            if name.trim() != Key::StudentName.text() {
                name.set(Key::StudentName.text());
            }
            is_open.set(browser::element_exists(&format!(
                "#{DIALOG_ID}:popover-open"
            )));
        }
    };
    html! {
        <div class="homework-bar" data-testid="homework">
            <b>{ strings.homework }</b>
            { name_field.clone() }
            <Button size={Size::Small} act="hand-in" target={Target::Dialog(DIALOG_ID)}>{ strings.hand_in }</Button>
            <Dialog id={DIALOG_ID} title={strings.hand_in_title} words={props.words} {ontoggle}>
                if *is_open {
                    <div class="inline inline--wrap">{ name_field }</div>
                    <HandIn bar={props.clone()} name={name.trim().to_owned()} />
                }
            </Dialog>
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
    let strings = bar.words.teaching();
    let submission = use_state(|| None);
    {
        let (bar, submission) = (bar.clone(), submission.setter());
        use_effect_with((), move |()| {
            spawn_local(async move { submission.set(Some(bar.submission().await)) });
        });
    }
    let student_id = use_state_eq(|| Key::StudentId.text());
    let on_id = {
        let student_id = student_id.setter();
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            Key::StudentId.set(text.trim());
            student_id.set(text);
        }
    };
    let result = match &*submission {
        None => html! { <p>{ strings.checking_work }</p> },
        Some(None) => {
            html! { <Notice tone={Tone::Danger}><p>{ strings.cannot_check_work }</p></Notice> }
        }
        Some(Some(homework)) => html! {
            <>
                <p><b>{ describe_result(homework, bar.words) }</b></p>
                <p>{ strings.hand_in_about }</p>
                if name.is_empty() {
                    <Notice tone={Tone::Danger}><p>{ strings.name_needed }</p></Notice>
                } else {
                    { render_buttons(bar, &homework.clone().signed(name, &student_id)) }
                    { for retired_homework(&bar.lesson.name).into_iter().map(|homework| render_retired(bar.words, homework.signed(name, &student_id))) }
                }
            </>
        },
    };
    let answers = bar.answers.clone();
    let on_confirm = bar.on_discard.reform(move |event| {
        answers.discard();
        browser::toggle_popover(DIALOG_ID);
        event
    });
    html! {
        <>
            <Field>
                <input type="text" autocomplete="off" maxlength={Submission::NAME_MAX.to_string()}
                    aria-label={strings.student_id} placeholder={strings.student_id} value={(*student_id).clone()} oninput={on_id} />
            </Field>
            <div class="stack">{ result }</div>
            <DiscardButton label={strings.discard} about={strings.discard_about} confirm={strings.confirm_discard}
                cancel={strings.keep_answers} {on_confirm} />
            { (bar.next_student.0)(&bar.host, bar.words, name) }
        </>
    }
}

fn describe_result(homework: &Homework, words: &Strings) -> Option<String> {
    let (strings, grade) = (words.teaching(), &homework.recorded.as_ref()?.grade);
    let count = |flags: &[bool]| flags.iter().filter(|is_done| **is_done).count();
    let mut text = (strings.hand_in_progress)(
        count(&grade.steps_done),
        grade.steps_done.len(),
        homework.answers.len(),
        grade.questions.len(),
    );
    if !grade.tasks_solved.is_empty() {
        text += &(strings.hand_in_tasks)(count(&grade.tasks_solved), grade.tasks_solved.len());
    }
    Some(text)
}

fn render_retired(words: &Strings, homework: Homework) -> Html {
    let strings = words.teaching();
    let onclick = move |_| {
        if let Some((lesson, text)) = homework.lesson.as_ref().zip(retired_lesson_file(&homework)) {
            _ = browser::download_text(
                &file_name_for(&homework.student, lesson, "homework"),
                &text,
            );
        }
    };
    html! {
        <Notice><div class="stack"><p>{ strings.retired_answers }</p><Button {onclick}>{ strings.save_retired_answers }</Button></div></Notice>
    }
}

fn render_buttons(bar: &Props, homework: &Homework) -> Html {
    let strings = bar.words;
    let title: String = (strings.labels.text)(&bar.lesson.title)
        .chars()
        .take(40)
        .collect();
    let file_name = file_name_for(
        &homework.student,
        homework.lesson.as_ref().unwrap_or(&title),
        "homework",
    );
    let link_prefix = format!(
        "{HOMEWORK_PREFIX}{}/",
        js_sys::encode_uri_component(&homework.student)
    );
    html! { <SendButtons words={strings} text={homework.to_string()} {file_name} {link_prefix} /> }
}
