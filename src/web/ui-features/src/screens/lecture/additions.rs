//! The search with which a teacher adds a part to a lecture's plan.

use std::{rc::Rc, sync::Arc};

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::texts::{Texts, in_language};
use crate::{i18n::FeatureStrings as _, screens::my_work::archive::Item};
use lesson::{
    Lesson, LessonSummary,
    lecture::{Content, OwnPart, Part, SLIDES},
};
use session::Input;
use ui_base::{
    components::{Button, Field, Size},
    drawing::{geometry::text::elide_middle, prose::strip_markup},
    i18n::Strings,
    platform::{
        announce,
        keys::key_name,
        storage::saved_work::{Details, WorkKind},
    },
};
use ui_host::host::{Host, StableHost, list_cluster};

/// The number of choices that are offered before the teacher types, and the most that a search shows.
const SUGGESTIONS: usize = 7;
const MAX_RESULTS: usize = 60;
/// The length to which a demonstration's title shortens its first command.
const TITLE_CHARS: usize = 40;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub lessons: Rc<Vec<LessonSummary>>,
    pub puzzles: Rc<Vec<Arc<Lesson>>>,
    pub on_add: Callback<Part>,
}

struct Choice {
    label: String,
    /// Further text that a search matches.
    terms: String,
    /// The part's text, or `None` for the playground's current cluster.
    part: Option<String>,
}

/// Returns the teacher's own material, and then the built-in kind.
fn list_choices(
    Props {
        words,
        lessons,
        puzzles,
        ..
    }: &Props,
) -> (Vec<Choice>, Vec<Choice>) {
    let (strings, text) = (words.lecture(), words.labels.text);
    let choice = |label: &str, terms: &str, part: Option<String>| Choice {
        label: strip_markup(label),
        terms: terms.to_owned(),
        part,
    };
    let mut own = vec![
        choice(strings.own_slide, strings.slides, Some("text.2".to_owned())),
        choice(
            strings.empty_playground,
            "",
            Some("playground.5".to_owned()),
        ),
        choice(strings.current_playground, strings.demo, None),
    ];
    for (kind, parts) in [
        (
            WorkKind::Draft,
            &[(OwnPart::Exercise, 5), (OwnPart::Assignment, 2)][..],
        ),
        (WorkKind::Cluster, &[(OwnPart::Demo, 5)]),
    ] {
        for item in kind.list().into_iter().filter_map(Item::load) {
            own.extend(parts.iter().map(|&(part, minutes)| {
                let content = Content::Own(part, item.work.name.clone());
                let mut title = Texts::default().title(&content, words);
                // Unnamed clusters differ only in their commands.
                if kind == WorkKind::Cluster && item.details.title.is_empty() {
                    title = format!(
                        "{title} · {}",
                        elide_middle(&item.describe(words).1, TITLE_CHARS)
                    );
                }
                choice(
                    &title,
                    words.my_work().kinds[kind as usize],
                    Some(
                        Part {
                            minutes,
                            content,
                            notes: String::new(),
                        }
                        .to_string(),
                    ),
                )
            }));
        }
    }
    let built_in = |kind: &str, title: &str, terms: &str, part| {
        choice(&format!("{kind} · {title}"), terms, Some(part))
    };
    let listed = || lessons.iter().filter(|lesson| lesson.is_listed());
    let terms = |lesson: &LessonSummary| format!("{} {}", lesson.name, text(&lesson.about));
    let lessons = listed().map(|lesson| {
        built_in(
            strings.lesson,
            text(&lesson.title),
            &terms(lesson),
            format!("lesson.{}.{}", 2 * lesson.steps, lesson.name),
        )
    });
    let puzzles = puzzles.iter().map(|level| {
        built_in(
            strings.puzzle,
            text(&level.title),
            &level.name,
            format!("puzzle.7.{}", level.name),
        )
    });
    let slides = SLIDES.iter().map(|slide| {
        built_in(
            strings.slide,
            in_language(slide.title, words),
            in_language(slide.body, words),
            format!("slide.3.{}", slide.name),
        )
    });
    let homework = listed().map(|lesson| {
        built_in(
            words.teaching().homework,
            text(&lesson.title),
            &terms(lesson),
            format!("homework.2.{}", lesson.name),
        )
    });
    (
        own,
        lessons
            .chain(puzzles)
            .chain(slides)
            .chain(homework)
            .collect(),
    )
}

/// Saves the playground under a title that names its first command, and returns the part that shows it.
fn save_demonstration(host: &Host, words: &Strings) -> Option<Part> {
    let playground = host.playground_session()?;
    let item = list_cluster(&playground)?;
    let details = item.details();
    let commands = || playground.inputs().filter(|input| input.is_command());
    if let Some(Input::Submit { line, .. }) = commands().next().filter(|_| details.title.is_empty())
    {
        let first = elide_middle(
            line.trim_start_matches("etcdctl ")
                .lines()
                .next()
                .unwrap_or_default(),
            TITLE_CHARS,
        );
        let title = (words.lecture().demo_title)(&first, commands().count());
        item.set_details(&Details { title, ..details });
    }
    Some(Part {
        minutes: 5,
        content: Content::Own(OwnPart::Demo, item.name),
        notes: String::new(),
    })
}

#[component]
pub(super) fn Additions(props: &Props) -> Html {
    let (strings, query) = (props.words.lecture(), use_state_eq(String::new));
    let ((mut choices, built_in), wanted) = (list_choices(props), query.to_lowercase());
    let contains_all = |text: &str| {
        wanted
            .split_whitespace()
            .all(|word| text.to_lowercase().contains(word))
    };
    if wanted.trim().is_empty() {
        choices.truncate(SUGGESTIONS);
    } else {
        let (by_title, others): (Vec<_>, Vec<_>) = choices
            .into_iter()
            .chain(built_in)
            .partition(|choice| contains_all(&choice.label));
        let others = others
            .into_iter()
            .filter(|choice| contains_all(&format!("{} {}", choice.label, choice.terms)));
        choices = by_title
            .into_iter()
            .chain(others)
            .take(MAX_RESULTS)
            .collect();
    }
    let add = |choice: &Choice| {
        let (host, words, on_add, part) = (
            props.host.0.clone(),
            props.words,
            props.on_add.clone(),
            choice.part.clone(),
        );
        let query = query.setter();
        Callback::from(move |()| {
            if let Some(part) = part
                .as_deref()
                .map_or_else(|| save_demonstration(&host, words), Part::parse)
            {
                query.set(String::new());
                on_add.emit(part);
            }
        })
    };
    let first = choices
        .first()
        .filter(|_| !wanted.trim().is_empty())
        .map(add);
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(first) = first.as_ref().filter(|_| key_name(&event) == "Enter") {
            first.emit(());
        }
    };
    let typed = query.setter();
    html! {
        <section class="plan__additions inline inline--wrap">
            <Field>
                <input type="search" aria-label={strings.add} placeholder={strings.add_search} value={(*query).clone()} {onkeydown}
                    oninput={move |event: InputEvent| typed.set(event.target_unchecked_into::<HtmlInputElement>().value())} />
            </Field>
            // Without the fragment, Yew would replace the field whenever the number of choices changes.
            <>{ for choices.iter().map(|choice| html! { <Button size={Size::Small} onclick={add(choice).reform(drop)}>{ &choice.label }</Button> }) }</>
            if choices.is_empty() { <p class="text-caption" role="status" aria-live="off">{ announce::render_text_and_read_aloud(strings.nothing_found) }</p> }
        </section>
    }
}
