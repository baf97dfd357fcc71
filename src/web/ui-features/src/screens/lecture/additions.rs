//! The search with which a teacher adds a part to a lecture's plan.

use std::{rc::Rc, sync::Arc};

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::texts::{Texts, in_language};
use crate::{
    i18n::FeatureStrings as _,
    persistence::document::{Activity, input_lines, script_of},
    screens::my_work::{item::Item, sessions::describe},
};
use lesson::{
    Hit, Lesson, LessonSummary,
    lecture::{Content, OwnPart, Part, SLIDES},
};
use session::model::ParsedCommand;
use session::{Input, Session, script::Style};
use ui_base::{
    assets::{self, SEARCH_INDEX_URL},
    components::{Button, Field, Size},
    drawing::{geometry::text::elide_middle, prose::strip_markup},
    i18n::Strings,
    platform::{
        announce,
        keys::key_name,
        storage::{
            saved_work::{Details, WorkKind},
            sessions,
        },
    },
};
use ui_host::host::{Host, StableHost, links};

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
    source: Source,
}

#[derive(Clone)]
enum Source {
    /// Holds the part's text.
    Part(String),
    /// A demonstration of the playground's current cluster.
    Playground,
    /// A demonstration of the saved session with this ID.
    Session(String),
}

impl Source {
    fn is_lesson(&self, wanted: &str) -> bool {
        let Self::Part(text) = self else { return false };
        Part::parse(text).is_some_and(
            |part| matches!(part.content, Content::Lesson { name, .. } if name == wanted),
        )
    }

    async fn to_part(&self, host: &Host, words: &Strings) -> Option<Part> {
        match self {
            Self::Part(text) => Part::parse(text),
            Self::Playground => {
                save_demonstration(&host.playground_session()?, String::new(), words)
            }
            Self::Session(id) => {
                let (title, contents) = (sessions::summary(id)?.title, sessions::read(id).await?);
                let session = links::replay_in_background(host, script_of(&contents)).await?;
                save_demonstration(&session, title, words)
            }
        }
    }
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
        source: part.map_or(Source::Playground, Source::Part),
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
    for session in sessions::work() {
        if matches!(
            Activity::parse(&session.activity),
            Activity::Playground | Activity::Opened
        ) {
            let (title, terms) = describe(&session, words);
            own.push(Choice {
                label: format!("{} · {}", strings.demo, elide_middle(&title, TITLE_CHARS)),
                terms,
                source: Source::Session(session.id),
            });
        }
    }
    let built_in = |kind: &str, title: &str, terms: &str, part| {
        choice(&format!("{kind} · {title}"), terms, Some(part))
    };
    let summaries = lessons.iter();
    let terms = |lesson: &LessonSummary| format!("{} {}", lesson.name, text(&lesson.about));
    let lessons = summaries.clone().map(|lesson| {
        built_in(
            strings.lesson,
            text(&lesson.title),
            &terms(lesson),
            format!("lesson.{}.{}", lesson.estimated_minutes(), lesson.name),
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
    let homework = summaries.map(|lesson| {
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

/// Saves a copy of a session that never changes, and returns the part that shows it. Without a `title`, the
/// copy is named after its first caption or command.
fn save_demonstration(session: &Session, title: String, words: &Strings) -> Option<Part> {
    // A lecture's link may carry the copy, and its notes list it, so it has no other branches or passwords.
    let playground = session
        .without_other_branches()
        .without_passwords()
        .into_owned();
    let script = playground.to_script()?.to_text(Style::Short);
    let same = WorkKind::Cluster.find(|other| input_lines(other).eq(input_lines(&script)));
    let item = same.unwrap_or_else(|| WorkKind::Cluster.add("", &script));
    if !title.is_empty() {
        item.set_details(&Details {
            title,
            ..item.details()
        });
    }
    let details = item.details();
    let commands = || playground.inputs().filter(|input| input.is_command());
    if let Some(caption) = playground
        .captions()
        .first()
        .filter(|_| details.title.is_empty())
    {
        let title = elide_middle(&strip_markup(&caption.text), 2 * TITLE_CHARS);
        item.set_details(&Details { title, ..details });
    } else if let Some(Input::Submit { line, .. }) =
        commands().next().filter(|_| details.title.is_empty())
    {
        let first = elide_middle(
            ParsedCommand::new(line)
                .short_name()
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

/// Returns the catalog's search index, which is empty until it has been fetched.
#[hook]
fn use_search_index(is_needed: bool) -> UseStateHandle<String> {
    let index = use_state(String::new);
    let setter = index.setter();
    use_effect_with(is_needed && index.is_empty(), move |is_missing| {
        if *is_missing {
            spawn_local(async move {
                if let Some(text) = assets::fetch_text(SEARCH_INDEX_URL).await {
                    setter.set(text);
                }
            });
        }
    });
    index
}

#[component]
pub(super) fn Additions(props: &Props) -> Html {
    let (strings, query) = (props.words.lecture(), use_state_eq(String::new));
    let ((mut choices, built_in), wanted) = (list_choices(props), query.to_lowercase());
    let index = use_search_index(!wanted.trim().is_empty());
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
        let (by_terms, mut others): (Vec<_>, Vec<_>) = others
            .into_iter()
            .partition(|choice| contains_all(&format!("{} {}", choice.label, choice.terms)));
        // The catalog's search also reads a lesson's steps, and does not need every word.
        let by_text = lesson::search(&index, &[], &wanted)
            .into_iter()
            .filter_map(|hit| {
                let Hit::Lesson(name) = hit else { return None };
                let index = others
                    .iter()
                    .position(|choice| choice.source.is_lesson(&name))?;
                Some(others.remove(index))
            });
        choices = by_title
            .into_iter()
            .chain(by_terms)
            .chain(by_text)
            .take(MAX_RESULTS)
            .collect();
    }
    let add = |choice: &Choice| {
        let (host, words, on_add, source) = (
            props.host.0.clone(),
            props.words,
            props.on_add.clone(),
            choice.source.clone(),
        );
        let query = query.setter();
        Callback::from(move |()| {
            let (host, on_add, source) = (host.clone(), on_add.clone(), source.clone());
            query.set(String::new());
            spawn_local(async move {
                match source.to_part(&host, words).await {
                    Some(part) => on_add.emit(part),
                    None => host.set_screen_error(Some(words.my_work().cannot_open.to_owned())),
                }
            });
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
