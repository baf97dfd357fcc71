//! The bar above a homework lesson, and the dialog in which the student saves the submission.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::Answers;
use crate::{
    homework::version::LessonVersion,
    i18n::FeatureStrings as _,
    send_buttons::{SendButtons, file_name_for},
};
use lesson::Lesson;
use session::{
    Session,
    homework::{Homework, puzzle_session},
    play::{self, LessonSource},
    sheet::Submission,
};
use ui_base::{
    components::{Button, Dialog, Field, Notice, Size, Target, Tone, Variant},
    i18n::Strings,
    platform::{browser, route::HOMEWORK_PREFIX, storage::Key},
};
use ui_host::host::StableHost;

pub const DIALOG_ID: &str = "hand-in";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    pub host: StableHost,
    pub lesson: std::rc::Rc<Lesson>,
    /// Restarts the lesson after the answers were discarded.
    pub on_discard: Callback<MouseEvent>,
    /// For a puzzle, which has no session: its text, the student's moves, and whether they solve it.
    #[prop_or_default]
    pub puzzle: Option<(LessonVersion, String, bool)>,
    #[prop_or_default]
    pub puzzle_hints: usize,
}

impl Props {
    fn version(&self) -> Option<LessonVersion> {
        self.puzzle
            .as_ref()
            .map(|(version, ..)| version.clone())
            .or_else(|| self.host.0.read(LessonVersion::of))
    }

    /// Returns the number of steps done, and the submission unless it is too long.
    fn submission(&self, name: &str, answers: &Answers) -> (usize, Option<Homework>) {
        let submit = |session: &Session| Homework::new(session, name, answers.to_pairs());
        if let Some((
            LessonVersion {
                source: LessonSource::Own(text),
                ..
            },
            moves,
            is_solved,
        )) = &self.puzzle
        {
            return (
                usize::from(*is_solved),
                puzzle_session(text, moves).as_ref().and_then(submit),
            );
        }
        let done = self
            .host
            .0
            .read(|session| play::progress_with_own_numbers(session, &self.lesson));
        let (done, homework) = (
            done.iter().filter(|done| **done).count(),
            self.host.0.read(submit),
        );
        match answers.most_steps_done() {
            most if most > done => (
                most,
                homework.map(|homework| Homework {
                    script: answers.furthest_script(),
                    ..homework
                }),
            ),
            _ => (done, homework),
        }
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
    // The file and the link get the same time, so that they are the same submission.
    let (time, is_confirming) = (use_state(browser::unix_time), use_state_eq(|| false));
    let student_id = use_state_eq(|| Key::StudentId.text());
    let on_id = {
        let student_id = student_id.setter();
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            Key::StudentId.set(text.trim());
            student_id.set(text);
        }
    };
    let Some(answers) = bar.version().as_ref().and_then(Answers::load) else {
        return Html::default();
    };
    let (done, homework) = bar.submission(name, &answers);
    let progress = (strings.hand_in_progress)(
        done,
        bar.lesson.steps.len(),
        answers.to_pairs().len(),
        bar.lesson.questions().count(),
    );
    let buttons = match homework {
        _ if name.is_empty() => {
            html! { <Notice tone={Tone::Danger}><p>{ strings.name_needed }</p></Notice> }
        }
        None => html! { <Notice tone={Tone::Danger}><p>{ strings.too_long }</p></Notice> },
        Some(homework) => render_buttons(
            bar,
            &homework
                .with_student_id(&student_id)
                .with_hints_and_time(answers.hint_count() + bar.puzzle_hints, *time)
                .with_attempt_id(answers.attempt_id()),
        ),
    };
    let discard = {
        let (version, on_discard) = (bar.version(), bar.on_discard.clone());
        move |event| {
            version.iter().for_each(Answers::discard);
            browser::toggle_popover(DIALOG_ID);
            on_discard.emit(event);
        }
    };
    let toggled = is_confirming.clone();
    html! {
        <>
            <Field>
                <input type="text" autocomplete="off" maxlength={Submission::NAME_MAX.to_string()}
                    aria-label={strings.student_id} placeholder={strings.student_id} value={(*student_id).clone()} oninput={on_id} />
            </Field>
            <p><b>{ progress }</b></p>
            <p>{ strings.hand_in_about }</p>
            { buttons }
            // A phone's sheet grows upward, so a confirmation below this button would appear under the finger.
            if *is_confirming {
                <Notice tone={Tone::Caution}>
                    <div class="stack">
                        <p>{ strings.discard_about }</p>
                        <Button onclick={discard}>{ strings.confirm_discard }</Button>
                    </div>
                </Notice>
            }
            <Button variant={Variant::Quiet} onclick={move |_| toggled.set(!*toggled)}>
                { if *is_confirming { strings.keep_answers } else { strings.discard } }
            </Button>
        </>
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
