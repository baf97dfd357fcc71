//! The catalog's search box and its results. The index, the short answers and the error catalog are
//! fetched at the first search.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{
    HEADING_SELECTOR,
    actions::{LessonAction, LessonController},
    catalog,
    panel::{PanelView, Props},
};
use lesson::{Answer, Hit, errors::KnownError, parse_answers, search};
use ui_base::{
    assets,
    command::LayoutCommand,
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
    platform::announce,
};
use ui_host::errors;

#[derive(Debug)]
pub(super) struct SearchCorpus {
    index: String,
    answers: Vec<Answer>,
    errors: Rc<Vec<KnownError>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SearchResult {
    Lesson(String),
    Answer(Answer),
    Error(Rc<KnownError>),
}

impl SearchCorpus {
    async fn fetch() -> Option<Self> {
        Some(Self {
            index: assets::fetch_text("./lessons/search.txt").await?,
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
            .collect()
    }
}

impl SearchResult {
    /// Returns `None` for a short answer without a lesson.
    fn action(&self) -> Option<LessonAction> {
        match self {
            Self::Lesson(name) => Some(LessonAction::OpenLesson(name.clone())),
            Self::Error(error) => Some(LessonAction::ExplainError(error.name.clone())),
            Self::Answer(answer) => {
                (!answer.lesson.is_empty()).then(|| LessonAction::OpenLesson(answer.lesson.clone()))
            }
        }
    }
}

pub(super) fn render_search_box(props: &Props) -> Html {
    let (strings, act) = (&props.words.catalog, props.act.0.clone());
    let oninput = move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        act.emit(LessonAction::Search(field.value()));
    };
    let mut actions = props
        .found
        .iter()
        .flat_map(|found| found.iter())
        .filter_map(SearchResult::action);
    let open_first = actions
        .next()
        .map(|action| props.callback(action))
        .unwrap_or_default();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            event.prevent_default();
            open_first.emit(());
        }
    };
    html! {
        <div class="seek" role="search">
            { icon(Glyph::Find) }
            <textarea rows="1" data-testid="seek" aria-label={strings.search} placeholder={strings.search}
                value={props.sought.clone()} spellcheck="false" {oninput} {onkeydown} />
            if !props.sought.is_empty() {
                <button type="button" class="button" data-kind="quiet" data-shape="square"
                    aria-label={strings.clear} title={strings.clear} aria-description=""
                    onclick={props.on_click(LessonAction::Search(String::new()))}>{ icon(Glyph::Cross) }</button>
            }
        </div>
    }
}

pub(super) fn render_search_results(props: &Props, found: &[SearchResult]) -> Html {
    html! {
        <div class="search-results" data-testid="found">
            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud((props.words.catalog.results)(found.len())) }</p>
            <ul>{ for found.iter().filter_map(|found| render_search_result(props, found)) }</ul>
        </div>
    }
}

fn render_search_result(props: &Props, found: &SearchResult) -> Option<Html> {
    let (strings, text) = (&props.words.catalog, props.words.lesson.text);
    let head = |name: &str| props.heads.iter().find(|head| head.name == name);
    let link = |kind: &'static str, name: &str, title: Html, about: &str, act: LessonAction| {
        html! {
            <li data-found={name.to_owned()}>
                <button type="button" onclick={props.on_click(act)}>
                    <small>{ kind }</small><b>{ title }</b><span>{ render_prose(about) }</span>
                </button>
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
                found.action()?,
            )
        }
        SearchResult::Error(error) => {
            let title = html! { <code lang="en">{ error.title() }</code> };
            link(
                strings.error,
                &error.name,
                title,
                text(&error.why),
                found.action()?,
            )
        }
        SearchResult::Answer(answer) => html! {
            <li data-found={answer.name.clone()} class="answer">
                <small>{ strings.answer }</small>
                <b>{ render_prose(text(&answer.title)) }</b>
                { for answer.says.iter().map(|say| html! { <p>{ render_prose(text(say)) }</p> }) }
                { catalog::render_references(props, &answer.references) }
                if let Some(head) = head(&answer.lesson) {
                    <button type="button" class="button" onclick={props.on_click(LessonAction::OpenLesson(head.name.clone()))}>
                        { icon(Glyph::Book) }{ text(&head.title) }
                    </button>
                }
            </li>
        },
    })
}

impl LessonController {
    pub(super) fn search_catalog(&self, query: String) {
        let mut state = self.state.borrow_mut();
        state.search_query = query.clone().into();
        if query.trim().is_empty() {
            state.search_results = None;
        } else if let Some(corpus) = &state.corpus {
            state.search_results = Some(Rc::new(corpus.search(&query)));
        } else if !std::mem::replace(&mut state.is_fetching_corpus, true) {
            spawn_local(self.clone().fetch_corpus());
        }
    }

    /// Fetches the search index, the short answers and the error catalog, then runs the latest
    /// query.
    async fn fetch_corpus(self) {
        let corpus = SearchCorpus::fetch().await;
        let query = {
            let mut state = self.state.borrow_mut();
            let query = corpus.is_some().then(|| state.search_query.to_string());
            state.error = corpus
                .is_none()
                .then(|| self.pane.words.catalog.unavailable.to_owned());
            (state.corpus, state.is_fetching_corpus) = (corpus, false);
            query
        };
        query
            .into_iter()
            .for_each(|query| self.search_catalog(query));
        self.redraw.force_update();
    }

    /// Fetches the error catalog and shows the explanation of the named error.
    pub(super) fn show_error_explanation(&self, name: String) {
        let controller = self.clone();
        self.spawn_opening(async move {
            let table = errors::load_catalog().await;
            let known = table
                .as_ref()
                .and_then(|table| errors::find_by_name(table, &name));
            let mut state = controller.state.borrow_mut();
            let missing = controller.pane.words.lesson.load_failed;
            state.error = table.is_none().then(|| missing.to_owned());
            if let Some(known) = known {
                LayoutCommand::ExpandLesson.send();
                (state.view, state.pending_focus) =
                    (PanelView::Error(known), Some(HEADING_SELECTOR));
            }
            drop(state);
        });
    }
}
