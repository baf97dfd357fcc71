//! The catalog's search box and its results. The index, the short answers and the error catalog are
//! fetched at the first search.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::Catalog;
use crate::{
    i18n::FeatureStrings as _,
    screens::{
        challenge,
        frame::Context,
        navigation::{open, open_pasted_assignment},
        session_local::SessionLocal,
    },
};
use lesson::{
    Answer, Hit,
    errors::{KnownError, is_unknown_error},
    parse_answers, search,
};
use session::task::TaskKind;
use ui_base::{
    assets,
    components::{Button, Card, Field, IconButton},
    drawing::{icon::Glyph, prose::render_prose},
    platform::{announce, keys::key_name, route::Screen},
};
use ui_host::errors;

#[derive(Debug)]
struct SearchCorpus {
    index: String,
    answers: Vec<Answer>,
    errors: Rc<Vec<KnownError>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SearchResult {
    Lesson(String),
    /// The challenge on the topic of the lesson before it.
    Challenge(TaskKind),
    Answer(Answer),
    Error(Rc<KnownError>),
}

impl SearchCorpus {
    async fn fetch() -> Option<Self> {
        Some(Self {
            index: assets::fetch_text(assets::SEARCH_INDEX_URL).await?,
            answers: parse_answers(&assets::fetch_text("./lessons/answers.txt").await?).ok()?,
            errors: errors::load_catalog().await?,
        })
    }

    fn search(&self, query: &str) -> Vec<SearchResult> {
        let resolve = |hit| match hit {
            Hit::Lesson(name) => Some(SearchResult::Lesson(name)),
            Hit::Answer(name) => self
                .answers
                .iter()
                .find(|answer| answer.name == name)
                .cloned()
                .map(SearchResult::Answer),
            Hit::Error(name) => errors::find_by_name(&self.errors, &name).map(SearchResult::Error),
        };
        search(&self.index, &self.errors, query)
            .into_iter()
            .filter_map(resolve)
            .flat_map(|found| {
                let is_related = |kind: &TaskKind| matches!(&found, SearchResult::Lesson(name) if name == kind.lesson_name());
                let challenge = TaskKind::ALL.into_iter().find(is_related);
                std::iter::once(found).chain(challenge.map(SearchResult::Challenge))
            })
            .collect()
    }
}

impl SearchResult {
    /// Returns `None` for a short answer without a lesson.
    fn screen(&self) -> Option<Screen> {
        match self {
            Self::Lesson(name) => Some(Screen::lesson(name, None)),
            Self::Challenge(kind) => Some(challenge::random_screen(*kind)),
            Self::Error(error) => Some(Screen::Error(error.name.clone())),
            Self::Answer(answer) => {
                (!answer.lesson.is_empty()).then(|| Screen::lesson(&answer.lesson, None))
            }
        }
    }
}

/// The text in the search box, and what it finds.
pub(super) struct Search {
    pub(super) query: UseStateHandle<AttrValue>,
    /// `None` while the box is empty, or the index has not arrived.
    pub(super) results: Option<Vec<SearchResult>>,
    /// Whether the text is an error message that the catalog lacks.
    is_unknown_error: bool,
    /// Whether the index could not be fetched.
    pub(super) has_failed: bool,
}

thread_local! {
    /// The query to come back to from an error's page, since a log often matches several errors.
    static KEPT_QUERY: SessionLocal<AttrValue> = SessionLocal::default();
}

#[hook]
pub(super) fn use_search(context: &Context) -> Search {
    let host = context.host.0.clone();
    let query = use_state_eq(|| KEPT_QUERY.with(|kept| kept.get(&host)));
    let (corpus, has_failed) = (use_state(|| None::<SearchCorpus>), use_state_eq(|| false));
    let is_requested = use_mut_ref(|| false);
    let (on_corpus, on_failure) = (corpus.setter(), has_failed.setter());
    use_effect_with((*query).clone(), move |query| {
        if !open_pasted_assignment(&host, query)
            && !query.trim().is_empty()
            && !is_requested.replace(true)
        {
            spawn_local(async move {
                let corpus = SearchCorpus::fetch().await;
                is_requested.replace(corpus.is_some());
                on_failure.set(corpus.is_none());
                on_corpus.set(corpus);
            });
        }
        let query = query.clone();
        move || {
            let query = matches!(host.page(), Some(Screen::Error(_))).then_some(query);
            KEPT_QUERY.with(|kept| kept.update(&host, |kept| *kept = query.unwrap_or_default()));
        }
    });
    let results = corpus
        .as_ref()
        .filter(|_| !query.trim().is_empty())
        .map(|corpus| corpus.search(&query));
    Search {
        is_unknown_error: corpus
            .as_ref()
            .is_some_and(|corpus| is_unknown_error(&corpus.errors, &query)),
        query,
        results,
        has_failed: *has_failed,
    }
}

pub(super) fn render_search_box(catalog: &Catalog<'_>) -> Html {
    let (strings, Search { query, results, .. }) = (catalog.words.catalog(), &catalog.search);
    let (typed, cleared) = (query.setter(), query.setter());
    let oninput = move |event: InputEvent| {
        typed.set(
            event
                .target_unchecked_into::<HtmlTextAreaElement>()
                .value()
                .into(),
        );
    };
    let (host, first) = (
        catalog.host.0.clone(),
        results.iter().flatten().find_map(SearchResult::screen),
    );
    let onkeydown = move |event: KeyboardEvent| {
        if key_name(&event) == "Enter" {
            event.prevent_default();
            if let Some(screen) = first.clone() {
                open(&host, screen);
            }
        }
    };
    html! {
        <div class="catalog__search" role="search">
            <Field icon={Glyph::Find} is_large=true>
                <textarea rows="1" data-testid="seek" aria-label={strings.search} placeholder={strings.search}
                    value={(**query).clone()} spellcheck="false" autocapitalize="off" autocorrect="off" {oninput} {onkeydown} />
                if !query.is_empty() {
                    <IconButton icon={Glyph::Cross} label={strings.clear} onclick={move |_| cleared.set(AttrValue::default())} />
                }
            </Field>
        </div>
    }
}

pub(super) fn render_search_results(catalog: &Catalog<'_>, found: &[SearchResult]) -> Html {
    let strings = catalog.words.catalog();
    let summary = match catalog.search.is_unknown_error {
        true => (strings.unknown_error)(found.len()),
        false => (strings.results)(found.len()),
    };
    html! {
        <div class="catalog__results" data-testid="found">
            <p class="page__section inline card__title" role="status" aria-live="off">{ announce::render_text_and_read_aloud(summary) }</p>
            <ul class="stack">{ for found.iter().filter_map(|found| render_search_result(catalog, found)) }</ul>
        </div>
    }
}

fn render_search_result(catalog: &Catalog<'_>, found: &SearchResult) -> Option<Html> {
    let (strings, text) = (catalog.words.catalog(), catalog.words.labels.text);
    let head = |name: &str| catalog.heads.iter().find(|head| head.name == name);
    let link = |kind: &'static str, name: &str, title: Html, about: &str, screen: Screen| {
        html! {
            <li data-found={name.to_owned()}>
                <Card onclick={catalog.opens(screen)}>
                    <small class="text-caption">{ kind }</small><b>{ title }</b><span class="text-body catalog__excerpt">{ render_prose(about) }</span>
                </Card>
            </li>
        }
    };
    Some(match found {
        SearchResult::Lesson(name) => {
            let head = head(name)?;
            link(
                strings.lesson,
                name,
                render_prose(text(&head.title)),
                head.skill().map_or((strings.track)(head.track), text),
                found.screen()?,
            )
        }
        SearchResult::Challenge(kind) => link(
            catalog.words.task().heading,
            &format!("challenge-{}", kind.name()),
            text(&kind.title().to_model()).into(),
            catalog.words.task().rules,
            found.screen()?,
        ),
        SearchResult::Error(error) => {
            let title = html! { <code lang="en">{ error.title() }</code> };
            link(
                strings.error,
                &error.name,
                title,
                text(&error.why),
                found.screen()?,
            )
        }
        SearchResult::Answer(answer) => html! {
            <li data-found={answer.name.clone()} class="card">
                <small class="text-caption">{ strings.answer }</small>
                <b>{ render_prose(text(&answer.title)) }</b>
                { for answer.says.iter().map(|say| html! { <p class="text-body">{ render_prose(text(say)) }</p> }) }
                { catalog.render_references(&answer.references) }
                if let Some(head) = head(&answer.lesson) {
                    <Button onclick={catalog.opens(Screen::lesson(&head.name, None))} icon={Glyph::Book}>
                        { text(&head.title) }
                    </Button>
                }
            </li>
        },
    })
}
