//! The dialog in which a teacher makes a new assignment, and gets its link.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::link::{Assignment, LinkError, LinkOptions, assignment_link};
use crate::{i18n::FeatureStrings as _, share};
use session::play::LessonSource;
use ui_base::{
    components::{Button, Dialog, Field, Notice, Size, Target, Tone, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{announce, clipboard},
};

const DIALOG_ID: &str = "assign";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Strings,
    pub assignment: Assignment,
    #[prop_or_default]
    pub variant: Variant,
    #[prop_or_default]
    pub size: Size,
}

/// The button that assigns a lesson as homework, and its dialog.
#[component]
pub(crate) fn AssignButton(props: &Props) -> Html {
    let strings = props.words.teaching();
    let link = use_state_eq(|| None);
    let status = use_state_eq(|| "");
    let options = use_state_eq(LinkOptions::default);
    let choose = {
        let (link, status, options, assignment) = (
            link.setter(),
            status.setter(),
            options.setter(),
            props.assignment.clone(),
        );
        Callback::from(move |chosen: LinkOptions| {
            let (link, assignment) = (link.clone(), assignment.clone());
            let chosen = LinkOptions {
                seed: Some(super::random_seed()),
                ..chosen
            };
            link.set(None);
            status.set("");
            options.set(chosen);
            spawn_local(async move {
                link.set(Some(assignment_link(&assignment, chosen).await));
            });
        })
    };
    let body = match &*link {
        None => Html::default(),
        Some(Err(error)) => {
            let reason = match error {
                LinkError::Unavailable => strings.no_assignment_link.to_owned(),
                LinkError::Secret(reason) => props.words.language.localize(reason),
                LinkError::KeyNotSaved => strings.answer_key_not_saved.to_owned(),
            };
            html! { <Notice tone={Tone::Danger}><p>{ reason }</p></Notice> }
        }
        Some(Ok(link)) => {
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
        Assignment::Lesson(LessonSource::Course(_), _)
        | Assignment::Puzzle(LessonSource::Course(_)) => strings.built_in_is_public,
        Assignment::Lesson(_, lesson)
            if options.task.is_none() && lesson.questions().next().is_some() =>
        {
            match options.marks_answers {
                true => strings.own_has_answers,
                false => strings.own_lacks_answers,
            }
        }
        _ => strings.own_is_readable,
    };
    html! {
        <>
            <Button variant={props.variant} size={props.size} target={Target::Dialog(DIALOG_ID)} onclick={choose.reform(|_| LinkOptions::default())}>
                { strings.assign }
            </Button>
            <Dialog id={DIALOG_ID} title={strings.assign} words={props.words}>
                <p>{ strings.assign_about }</p>
                { render_task_choice(props, *options, &choose) }
                { render_marking_choice(props, *options, &choose) }
                { body }
                if !matches!(*link, Some(Err(_))) {
                    <Notice><p>{ secrecy }</p></Notice>
                    <p class="text-caption">{ strings.link_identifies }</p>
                }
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
