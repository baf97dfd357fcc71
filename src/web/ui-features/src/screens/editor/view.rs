//! The lesson editor's page: the text on the left, and the preview or keyword reference on the right.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    EditorAction, EditorView, Validation, preview::render_preview, reference::render_reference,
};
use crate::{
    homework::{AssignButton, Assignment, own_lesson_link},
    i18n::FeatureStrings as _,
    screens::puzzle::{CopyButton, custom_assignment, custom_link},
};
use lesson::{Lesson, parse};
use session::play::LessonSource;
use ui_base::{
    components::code_editor::{CodeEditor, EditorEvent, EditorKind, LineMark, Reveal},
    components::{Button, Segmented, Shown, Size, Target, Variant},
    drawing::{
        icon::{Glyph, icon},
        memo::AlwaysEqual,
        prose::render_prose,
    },
    i18n::{Language, Strings},
    platform::{announce, browser},
};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub words: &'static Strings,
    pub view: EditorView,
    pub work_link: Html,
    pub dispatch: AlwaysEqual<EditorAction>,
}

#[component]
pub(super) fn Editor(props: &Props) -> Html {
    let (strings, view) = (props.words.editor(), &props.view);
    let shows_reference = use_state_eq(|| false);
    let (error_line, error) = match &view.validation {
        Validation::Failed(line, message) => {
            (*line, (props.words.lesson().line_error)(*line, message))
        }
        _ => (0, String::new()),
    };
    let warnings = &view.warnings[usize::from(props.words.language == Language::Zh)];
    let status = match view.validation {
        Validation::InProgress => props.words.lesson().validating,
        Validation::Passed => strings.passed,
        Validation::Outdated | Validation::Failed(..) => "",
    };
    let on_side = {
        let choose = shows_reference.setter();
        move |index| choose.set(index == 1)
    };
    let (reveal, show_error) = use_revealed_error(view, error_line);
    html! {
        <div class="own">
            <Shown name="editor" />
            <header class="inline inline--wrap"><h2 class="text-title">{ props.words.lesson().own_lesson }</h2>{ ui_base::manual::link("writing-lessons.md", props.words.menu.help, props.words) }{ props.work_link.clone() }</header>
            { render_actions(props) }
            { render_text_field(props, error_line, *reveal) }
            <div class="own-status">
                if error_line > 0 {
                    <p class="failed" role="alert" aria-live="off" onclick={show_error.reform(|_| true)}>
                        { announce::render_error_and_read_aloud(error.clone()) }
                    </p>
                }
                <p role="status" aria-live="off" data-passed={(view.validation == Validation::Passed).to_string()}>
                    { announce::render_text_and_read_aloud(status) }
                </p>
                if view.validation == Validation::Passed && !warnings.is_empty() {
                    <ul class="own-warnings" data-testid="weak-checks" tabindex="0">{ for warnings.lines().map(|warning| html! { <li>{ render_prose(warning) }</li> }) }</ul>
                    <announce::Announcement text={warnings.clone()} />
                }
            </div>
            <div class="own-side">
                <div>
                    <Segmented label={strings.side_panel} options={vec![strings.preview.to_owned(), strings.reference.to_owned()]}
                        selected={usize::from(*shows_reference)} onselect={on_side} />
                </div>
                <div key={shows_reference.to_string()} class="own-pages" tabindex="0" role="group" aria-label={strings.side_panel}>
                    { if *shows_reference { render_reference(props.words) } else { render_preview(props.words, view) } }
                </div>
            </div>
        </div>
    }
}

/// Returns the place that the editor reveals, and a callback that makes it the error's line. That takes
/// whether the caret moves too. A check that the author requested reveals its error, and one during typing does not.
#[hook]
fn use_revealed_error(
    view: &EditorView,
    error_line: usize,
) -> (UseStateHandle<Option<Reveal>>, Callback<bool>) {
    let reveal = use_state(|| None::<Reveal>);
    let show = {
        let (reveal, line) = (
            reveal.clone(),
            u32::try_from(error_line).unwrap_or_default(),
        );
        Callback::from(move |takes_focus| {
            let count = reveal.map_or(0, |earlier| earlier.count + 1);
            reveal.set((line > 0).then_some(Reveal {
                line,
                column: 0,
                takes_focus,
                count,
            }));
        })
    };
    let on_checked = show.clone();
    let handled_checks = use_mut_ref(|| 0);
    let requested = view.requested_checks;
    use_effect_with(
        (requested, view.validation.clone()),
        move |(_, validation)| {
            if *validation != Validation::InProgress
                && handled_checks.replace(requested) != requested
            {
                on_checked.emit(false);
            }
        },
    );
    (reveal, show)
}

fn render_actions(props: &Props) -> Html {
    let (strings, view) = (props.words.lesson(), &props.view);
    let on_click =
        |action: EditorAction| props.dispatch.0.reform(move |_: MouseEvent| action.clone());
    let can_open_anyway =
        matches!(view.validation, Validation::Failed(..)) && parse("lesson", &view.text).is_ok();
    let text = view.text.clone();
    html! {
        <div class="own-actions inline inline--wrap">
            { for props.words.editor().examples.map(|(label, text)| html! {
                <Button variant={Variant::Quiet} onclick={on_click(EditorAction::StartDraft(text))}>{ label }</Button>
            }) }
            if can_open_anyway {
                <Button onclick={on_click(EditorAction::OpenUnchecked)}>{ strings.open_unvalidated }</Button>
            }
            if let (Validation::Passed, Some(lesson)) = (&view.validation, &view.lesson) {
                <LinkButtons words={props.words} text={view.text.clone()} lesson={lesson.clone()} />
            } else {
                <Button variant={Variant::Quiet} size={Size::Small} icon={Glyph::Script} disabled=true title={props.words.editor().check_first}>{ props.words.teaching().assign }</Button>
            }
            <Button target={Target::generated_file("lesson.story")} onclick={move |event| browser::download_text_on_click(&event, &text)}>
                { strings.save_own }
            </Button>
            <Button variant={Variant::Primary} onclick={on_click(EditorAction::CheckAndOpen)}>
                { icon(Glyph::Play) }{ strings.validate }
            </Button>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct LinkProps {
    words: &'static Strings,
    text: AttrValue,
    lesson: Rc<Lesson>,
}

/// The buttons that give a valid draft to others: as homework, or for practice.
#[component]
fn LinkButtons(
    LinkProps {
        words,
        text,
        lesson,
    }: &LinkProps,
) -> Html {
    let (link, is_puzzle) = (use_state_eq(|| None), lesson.puzzle().is_some());
    let on_link = link.setter();
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        spawn_local(async move {
            on_link.set(if is_puzzle {
                Some(custom_link(&text))
            } else {
                own_lesson_link(&text).await
            });
        });
    });
    let assignment = use_memo(text.clone(), |text| match is_puzzle {
        true => custom_assignment(text),
        false => Assignment::Lesson(LessonSource::Own(text.to_string()), lesson.clone()),
    });
    html! {
        <>
            <AssignButton variant={Variant::Quiet} size={Size::Small} words={*words} assignment={(*assignment).clone()} />
            if let Some(text) = (*link).clone() { <CopyButton words={*words} label={words.editor().copy_link} {text} /> }
        </>
    }
}

fn render_text_field(props: &Props, error_line: usize, reveal: Option<Reveal>) -> Html {
    let (line, dispatch) = (
        u32::try_from(error_line).unwrap_or_default(),
        props.dispatch.0.clone(),
    );
    let on_event = move |event| {
        if let EditorEvent::Changed(text) = event {
            dispatch.emit(EditorAction::Edit(text.to_string()));
        }
    };
    let lines = Vec::from_iter((line > 0).then(|| LineMark {
        line,
        at: Some("wrong"),
        ..LineMark::default()
    }));
    html! {
        <CodeEditor kind={EditorKind::Lesson} id="lesson-text" label={props.words.lesson().own_text} words={props.words} text={props.view.text.clone()}
            {on_event} {lines} {reveal} />
    }
}
