//! The screens other than the tour and the playground, and the navigation between all of them.
//!
//! A [`Screen`] is the parsed URL. [`current()`] returns the one to show, and `render_screen` picks its
//! component. Each screen holds its own state, and switches to another one through [`open`].
//! `src/web/ui/README.md` explains where to keep that state.

mod article_page;
mod catalog;
mod challenge;
mod current;
mod editor;
mod error;
mod figure_index;
mod files;
mod frame;
mod gallery;
pub mod lecture;
mod library;
mod links;
mod my_work;
mod navigation;
mod pictures;
mod player;
pub mod puzzle;
mod saved_progress;
mod session_local;
mod sheet_page;
pub mod thumbnail;

use yew::prelude::*;

use crate::{
    article::open_dialog::OpenArticleDialog, class::GradeBookPage,
    glossary_popover::GlossaryPopover, i18n::FeatureStrings as _,
};
pub use current::{
    current, current_tab, highlighted_tab, render_assign_button, shared_view, update_url,
};
pub use files::open_file;
pub use frame::PageTitle;
use frame::{Context, Frame};
pub use my_work::archive::render_export_button;
pub use my_work::next_student::NEXT_STUDENT;
pub use navigation::{open, open_url, select_tab};
pub use pictures::lesson_clients;
pub use player::detour_note;
use ui_base::{drawing::memo::AlwaysEqual, i18n::Strings, platform::route::Screen};
use ui_host::{
    PanelProps,
    host::{Host, Session, StableHost},
};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    /// Panel props that don't change on every simulation event.
    pub stable_pane: PanelProps,
    /// Whether one of the playground's panels covers the screen. Its lesson goes on.
    pub is_hidden: bool,
}

/// Shows the current screen.
#[component]
pub fn Outlet(
    Props {
        pane,
        stable_pane,
        is_hidden,
    }: &Props,
) -> Html {
    let context = Context::new(stable_pane);
    let lesson = player::use_active_lesson(&pane.host);
    let host = pane.host.clone();
    use_effect(move || {
        if host.screen_request().is_none() && navigation::take_focus_request() {
            frame::focus_heading();
        }
    });
    let screen = match current(&pane.host) {
        _ if *is_hidden => Html::default(),
        screen => render_screen(screen, context.clone(), lesson),
    };
    // Always render two children. If their number changed, Yew would recreate the others.
    html! {
        <>
            { screen }
            { if context.is_startup_complete { render_glossary(&context.host.0, context.words) } else { Html::default() } }
        </>
    }
}

/// This runs on every simulation event. A component renders again only if its context has changed.
fn render_screen(screen: Screen, context: Context, lesson: player::ActiveLesson) -> Html {
    let is_opening = context.host.0.screen_request().is_some();
    match screen {
        Screen::Start
        | Screen::Tour { .. }
        | Screen::Playground
        | Screen::Catalog
        | Screen::Puzzle(_) => {
            html! { <catalog::CatalogScreen ..context /> }
        }
        Screen::Slide => lecture::render_slide(&context),
        Screen::Plan(text) => html! { <lecture::PlanScreen {context} {text} /> },
        Screen::MyWork => html! { <my_work::MyWorkScreen ..context /> },
        // The screens below need `prepare` to have run. A restored lesson must not take input meanwhile.
        _ if is_opening => frame::render_loading(&context),
        Screen::Custom if context.host.0.read(Session::lesson).is_none() => {
            html! { <article_page::ArticleScreen ..context /> }
        }
        Screen::Lesson { .. } | Screen::Homework(_) | Screen::Custom => {
            player::render(&context, lesson)
        }
        Screen::GradeBook => Frame {
            title: context.words.teaching().collect,
            is_catalog: true,
            ..Frame::default()
        }
        .render(&context, html! {
            <GradeBookPage words={context.words} host={context.host.clone()} page_id={context.page_id} top={context.render_link_to_teaching()} />
        }),
        Screen::Challenge(_) => html! { <challenge::ChallengeScreen ..context /> },
        Screen::Sheet(name) => html! { <sheet_page::SheetScreen {context} {name} /> },
        Screen::Error(name) => html! { <error::ErrorScreen {context} {name} /> },
        Screen::Figures => html! { <figure_index::FigureIndexScreen ..context /> },
        Screen::Gallery => html! { <gallery::GalleryScreen ..context /> },
        Screen::Editor { .. } => html! { <editor::EditorScreen ..context /> },
    }
}

/// Renders the popover that defines a term, and links to the lesson about it.
pub fn render_glossary(host: &Host, words: &'static Strings) -> Html {
    let host = host.clone();
    let learn = AlwaysEqual(Callback::from(move |name: String| {
        open(&host, Screen::lesson(&name, None));
    }));
    html! { <GlossaryPopover {words} heads={library::summaries()} {learn} /> }
}

#[derive(PartialEq, Properties)]
pub struct OpenersProps {
    pub host: StableHost,
    pub words: &'static Strings,
    pub is_startup_complete: bool,
}

/// Opens dropped files, links to errors and lessons, and the menu's dialogs, on any screen. The dialogs are
/// rendered late, because their code is in the part of the wasm binary that loads after startup.
#[component]
pub fn Openers(props: &OpenersProps) -> Html {
    let StableHost(host) = &props.host;
    files::use_dropped_files(host);
    links::use_error_and_lesson_links(host);
    let [text_host, file_host] = std::array::from_fn(|_| host.clone());
    let text = AlwaysEqual(Callback::from(move |text: String| {
        files::open_text(&text_host, "", &text);
    }));
    let file = AlwaysEqual(Callback::from(move |file| {
        files::open_file(&file_host, file);
    }));
    html! {
        if props.is_startup_complete {
            <OpenArticleDialog words={props.words} {text} {file} />
            <crate::share::OfflineDialog words={props.words} />
        }
    }
}
