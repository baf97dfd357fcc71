//! The link that opens a lesson as homework, and the dialog that shows it to the teacher.
//!
//! The link is `?homework=NAME` for a built-in lesson. For a custom lesson it is `?homework=custom`,
//! with the compressed lesson text in the fragment. `?homework=NAME.EDITION.STEP` assigns one task of a
//! built-in lesson, as a custom lesson with only that step. With `answers=hidden`, right answers are not marked.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{i18n::FeatureStrings as _, share, share_url};
use lesson::{Lesson, current_edition, extract_task, is_in_course, without_solutions};
use session::play::LessonSource;
use ui_base::{
    assets,
    components::{Button, Dialog, Field, Notice, Tone, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{
        announce, clipboard,
        route::{LESSON_PREFIX, Mode, Param, Route, Screen},
    },
};

const CUSTOM_LESSON: &str = "custom";
const HIDDEN_ANSWERS: &str = "hidden";
const DIALOG_ID: &str = "assign";

#[derive(Clone, PartialEq)]
pub(crate) enum Assignment {
    Lesson(LessonSource, Rc<Lesson>),
    /// The link that assigns a puzzle.
    Puzzle(String, Secrecy),
}

/// What a student can find out about an assignment. A static site has nowhere to hide it.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Secrecy {
    Public,
    WithoutSolution,
    WithSolution,
}

/// What the teacher can choose about an assignment.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct LinkOptions {
    /// The index of the only step to assign.
    task: Option<usize>,
    marks_answers: bool,
}

/// Returns the URL, without a fragment, that assigns the lesson with this name.
pub(crate) fn homework_url(name: &str, marks_answers: bool) -> Option<String> {
    let url = share_url::screen_url(&Screen::Homework(name.to_owned()))?;
    Some(if marks_answers {
        url
    } else {
        format!("{url}&answers={HIDDEN_ANSWERS}")
    })
}

pub(crate) fn url_hides_answers() -> bool {
    Route::current()
        .get(Param::Answers)
        .is_some_and(|value| value == HIDDEN_ANSWERS)
}

async fn with_lesson_text(url: String, text: &str) -> Option<String> {
    let fragment = share::encode_fragment(text.as_bytes()).await?;
    Some(format!("{url}{LESSON_PREFIX}{fragment}"))
}

/// Returns the link that opens a teacher's lesson for practice.
pub(crate) async fn own_lesson_link(text: &str) -> Option<String> {
    let url = share_url::public_url(&Route::default().with_screen(Mode::Learn, &Screen::Custom))?;
    with_lesson_text(url, text).await
}

/// Returns `None` if the URL carries no lesson, and an error if its text is truncated.
pub(crate) async fn lesson_in_fragment() -> Option<Result<String, ()>> {
    let fragment = Route::current().fragment()?;
    Some(
        share::decode_fragment(fragment.strip_prefix(LESSON_PREFIX)?)
            .await
            .ok_or(()),
    )
}

pub(crate) async fn assignment_link(
    assignment: &Assignment,
    options: LinkOptions,
) -> Option<String> {
    let (source, lesson) = match assignment {
        Assignment::Lesson(source, lesson) => (source, lesson),
        Assignment::Puzzle(link, _) => return Some(link.clone()),
    };
    let has_questions = options.task.is_none() && lesson.questions().next().is_some();
    let url = |name: &str| homework_url(name, options.marks_answers || !has_questions);
    match (source, options.task) {
        (LessonSource::Course(name), None) => url(name),
        (LessonSource::Course(name), Some(step)) => {
            url(&format!("{name}.{}.{}", lesson.edition(), step + 1))
        }
        (LessonSource::Own(text), task) => {
            let text = task.map_or_else(|| Some(text.clone()), |step| extract_task(text, step))?;
            with_lesson_text(url(CUSTOM_LESSON)?, &without_solutions(&text)).await
        }
    }
}

/// Returns the lesson that the URL assigns, or `None` if the link is truncated or names no lesson.
pub(crate) async fn assignment_in_url() -> Option<LessonSource> {
    let name = Route::current().get(Param::Homework)?;
    if let [lesson, edition, step] = name.split('.').collect::<Vec<_>>()[..] {
        let edition = edition.parse().ok().filter(|edition| {
            is_in_course(lesson) && (1..=current_edition(lesson)).contains(edition)
        })?;
        let text = assets::fetch_lesson_text(lesson, edition).await?;
        let task = extract_task(&text, step.parse::<usize>().ok()?.checked_sub(1)?)?;
        // A student's record belongs to the exact text, and released links kept a Go task's solution.
        let is_go_task = task.contains("\nprogram ");
        return Some(LessonSource::Own(if is_go_task {
            task
        } else {
            without_solutions(&task)
        }));
    }
    if name != CUSTOM_LESSON {
        return is_in_course(&name).then_some(LessonSource::Course(name));
    }
    lesson_in_fragment().await?.ok().map(LessonSource::Own)
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Strings,
    pub assignment: Assignment,
}

#[derive(Clone, PartialEq)]
enum Link {
    NotRequested,
    Ready(String),
    Unavailable,
}

/// The button that assigns a lesson as homework, and its dialog.
#[component]
pub(crate) fn AssignButton(props: &Props) -> Html {
    let strings = props.words.teaching();
    let link = use_state_eq(|| Link::NotRequested);
    let status = use_state_eq(|| "");
    let options = use_state_eq(LinkOptions::default);
    let choose = {
        let (link, status, options, assignment) = (
            link.setter(),
            status.setter(),
            options.setter(),
            props.assignment.clone(),
        );
        Callback::from(move |chosen| {
            let (link, assignment) = (link.clone(), assignment.clone());
            link.set(Link::NotRequested);
            status.set("");
            options.set(chosen);
            spawn_local(async move {
                link.set(
                    assignment_link(&assignment, chosen)
                        .await
                        .map_or(Link::Unavailable, Link::Ready),
                );
            });
        })
    };
    let body = match &*link {
        Link::NotRequested => Html::default(),
        Link::Unavailable => {
            html! { <Notice tone={Tone::Danger}><p>{ strings.no_assignment_link }</p></Notice> }
        }
        Link::Ready(link) => {
            let code = link.find('?').filter(|_| link.starts_with("file:"));
            let link = &link[code.unwrap_or(0)..].to_owned();
            let messages = [strings.copy_by_hand, props.words.sheet().copied];
            let on_copied = status.setter();
            let copy = clipboard::copy_handler(link.clone(), move |is_copied| {
                on_copied.set(messages[usize::from(is_copied)]);
            });
            html! {
                <>
                    if code.is_some() { <p>{ strings.offline_assignment }</p> }
                    <div class="inline inline--wrap">
                        <Field>
                            <input type="text" readonly={true} aria-label={strings.assignment_link} value={link.clone()} />
                        </Field>
                        <Button variant={Variant::Primary} onclick={copy}>{ props.words.sheet().copy }</Button>
                    </div>
                    <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(*status) }</p>
                    if code.is_none() { <share::QrCodeButton words={props.words} link={link.clone()} /> }
                </>
            }
        }
    };
    let secrecy = match &props.assignment {
        Assignment::Lesson(LessonSource::Course(_), _) | Assignment::Puzzle(_, Secrecy::Public) => {
            strings.built_in_is_public
        }
        Assignment::Puzzle(_, Secrecy::WithSolution) => strings.solution_is_readable,
        _ => strings.own_is_readable,
    };
    html! {
        <>
            <button type="button" class="button button--quiet button--small assign" popovertarget={DIALOG_ID} onclick={choose.reform(|_| LinkOptions::default())}>
                { strings.assign }
            </button>
            <Dialog id={DIALOG_ID} title={strings.assign} words={props.words}>
                <p>{ strings.assign_about }</p>
                { render_task_choice(props, *options, &choose) }
                { render_marking_choice(props, *options, &choose) }
                { body }
                <Notice><p>{ secrecy }</p></Notice>
                if secrecy != strings.built_in_is_public { <p class="text-caption">{ strings.title_identifies }</p> }
                <p>{ ui_base::manual::link("teaching.md#assign-homework", props.words.menu.teaching_guide, props.words) }</p>
            </Dialog>
        </>
    }
}

fn render_marking_choice(
    props: &Props,
    chosen: LinkOptions,
    choose: &Callback<LinkOptions>,
) -> Option<Html> {
    let Assignment::Lesson(_, lesson) = &props.assignment else {
        return None;
    };
    let toggled = LinkOptions {
        marks_answers: !chosen.marks_answers,
        ..chosen
    };
    (chosen.task.is_none() && lesson.questions().next().is_some()).then(|| html! {
        <label class="inline">
            <input type="checkbox" checked={chosen.marks_answers} onclick={choose.reform(move |_| toggled)} />
            { props.words.teaching().mark_answers }
        </label>
    })
}

/// Lets the teacher assign a lesson's task without the steps before it.
fn render_task_choice(
    props: &Props,
    chosen: LinkOptions,
    choose: &Callback<LinkOptions>,
) -> Option<Html> {
    let (strings, Assignment::Lesson(_, lesson)) = (props.words.teaching(), &props.assignment)
    else {
        return None;
    };
    let tasks = Some(lesson.guided_steps().len()..lesson.steps.len())
        .filter(|tasks| !tasks.is_empty() && lesson.steps.len() > 1)?;
    let choice = |task: Option<usize>| {
        html! {
            <label class="inline">
                <input type="radio" name="assigned" checked={task == chosen.task} onclick={choose.reform(move |_| LinkOptions { task, ..chosen })} />
                if let Some(step) = task { { strings.only_task }{ render_prose((props.words.labels.text)(&lesson.steps[step].title)) } } else { { strings.whole_lesson } }
            </label>
        }
    };
    Some(
        html! { <div class="stack" role="radiogroup" aria-label={strings.what_to_assign}>{ choice(None) }{ for tasks.map(Some).map(choice) }</div> },
    )
}
