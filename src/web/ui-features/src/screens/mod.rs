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
pub use current::{current, current_tab, highlighted_tab, shared_view, update_url};
pub use files::{is_script_file, open_file};
pub use frame::PageTitle;
use frame::{Context, Frame};
pub use my_work::archive::render_export_button;
pub use navigation::{open, open_url, select_tab};
pub use pictures::lesson_clients;
pub use player::detour_note;
use ui_base::{
    command::{Layout, PanelId},
    drawing::memo::AlwaysEqual,
    platform::route::Screen,
};
use ui_host::{PanelProps, host::Session};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    /// Panel props that don't change on every simulation event.
    pub stable_pane: PanelProps,
}

/// Shows the current screen: as the Learn view's main area, or in the Workbench's lesson panel.
#[component]
pub fn Outlet(Props { pane, stable_pane }: &Props) -> Html {
    let context = Context::new(stable_pane);
    let is_hidden = use_context::<Layout>().is_some_and(|layout| !layout.shows(PanelId::Lesson));
    let lesson = player::use_active_lesson(&pane.host);
    files::use_dropped_files(&pane.host);
    links::use_error_and_lesson_links(&pane.host);
    let host = pane.host.clone();
    use_effect(move || {
        if host.screen_request().is_none() && navigation::take_focus_request() {
            frame::focus_heading();
        }
    });
    let screen = match current(&pane.host) {
        // The catalog is long, and its code loads after startup.
        Screen::Start if is_hidden => Frame::default().render(&context, Html::default()),
        screen => render_screen(screen, context.clone(), lesson),
    };
    // Always render two children. If their number changed, Yew would recreate the others.
    html! {
        <>
            { screen }
            { if context.is_startup_complete { render_deferred_parts(&context) } else { Html::default() } }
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

/// Renders the menu's dialogs and the glossary popover. They are rendered late, because their code
/// is in the part of the wasm binary that loads after startup.
fn render_deferred_parts(context: &Context) -> Html {
    let [text_host, file_host, lesson_host] = std::array::from_fn(|_| context.host.0.clone());
    let text = AlwaysEqual(Callback::from(move |text: String| {
        files::open_text(&text_host, "", &text);
        navigation::reveal_lesson_panel(&text_host);
    }));
    let file = AlwaysEqual(Callback::from(move |file| {
        files::open_file(&file_host, file);
        navigation::reveal_lesson_panel(&file_host);
    }));
    let learn = AlwaysEqual(Callback::from(move |name: String| {
        open(&lesson_host, Screen::lesson(&name, None));
        navigation::reveal_lesson_panel(&lesson_host);
    }));
    html! {
        <>
            <OpenArticleDialog words={context.words} {text} {file} />
            <crate::share::OfflineDialog words={context.words} />
            <GlossaryPopover words={context.words} heads={library::summaries()} {learn} />
        </>
    }
}
