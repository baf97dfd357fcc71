//! What every screen is given, and the frame that it draws itself in.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    current::{activity_screen, highlighted_tab},
    files,
    lecture::Place,
    navigation,
    pictures::LessonFrame,
    saved_progress::SavedProgress,
};
use crate::{
    guide::{MAIN_BUTTON_ID, Top},
    i18n::FeatureStrings as _,
    tab::Tab,
};
use lesson::Reference;
use session::play::Progress;
use ui_base::{
    command::frame::GuideKind,
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{announce, browser, route::Screen},
};
use ui_host::{PanelProps, host::StableHost};

/// The CSS selector for the heading that receives focus when a screen opens.
const HEADING_SELECTOR: &str = "#player-title, .page__heading, .presentation-menu h1, \
     .lesson .sheet h2, .lesson .error h2, .lesson .task h2, \
     .lesson .figures h3 button";

/// The inputs that all screens have. They do not change on simulation events.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Context {
    pub pane: PanelProps,
    pub host: StableHost,
    pub words: &'static Strings,
    pub session_id: u32,
    /// Changes whenever a screen is opened, even the same one again.
    pub page_id: u32,
    pub progress_version: u32,
    pub is_presenting: bool,
    pub place: Option<Place>,
    /// Whether the app has finished its first renders, so that less urgent content can be added.
    pub is_startup_complete: bool,
    /// Whether the session belongs to a lesson, an article or a challenge.
    pub has_activity: bool,
    /// The message about a screen or file that failed to open.
    pub error: Option<String>,
}

impl Context {
    pub(super) fn new(stable_pane: &PanelProps) -> Self {
        let host = &stable_pane.host;
        Self {
            pane: stable_pane.clone(),
            host: StableHost(host.clone()),
            words: stable_pane.words,
            session_id: host.session_id(),
            page_id: host.page_id(),
            progress_version: SavedProgress::version(),
            is_presenting: browser::is_presenting(),
            place: Place::current(),
            is_startup_complete: host.is_startup_complete(),
            has_activity: activity_screen(host).is_some(),
            error: host.screen_error(),
        }
    }

    /// Returns a click handler that opens a screen.
    pub(super) fn opens(&self, screen: Screen) -> Callback<MouseEvent> {
        let host = self.host.0.clone();
        Callback::from(move |_| navigation::open(&host, screen.clone()))
    }

    /// Returns a click handler that goes back to the session's lesson, article or challenge.
    pub(super) fn shows_session(&self) -> Callback<MouseEvent> {
        let host = self.host.0.clone();
        Callback::from(move |_| navigation::show_session(&host))
    }

    pub(super) fn leaves_activity(&self) -> Callback<MouseEvent> {
        let host = self.host.0.clone();
        Callback::from(move |_| navigation::leave_activity(&host))
    }

    /// Renders the link from one of the teacher's pages to their list.
    pub(super) fn render_link_to_teaching(&self) -> Html {
        let label = html! { <>{ icon(Glyph::Left) }{ self.words.lecture().for_teachers }</> };
        let link = navigation::render_link(
            &self.host.0,
            Screen::Plan(String::new()),
            "guide__back",
            label,
        );
        html! { <p class="inline">{ link }</p> }
    }

    pub(super) fn render_error(&self) -> Option<Html> {
        let text = announce::render_error_and_read_aloud(self.error.clone()?);
        Some(html! { <p class="trouble" role="alert" aria-live="off">{ text }</p> })
    }

    /// Renders links to the sources that a lesson or a search answer cites, if there are any.
    pub(super) fn render_references(&self, references: &[Reference]) -> Option<Html> {
        let link = |Reference { url, title }: &Reference| {
            html! { <li><a href={url.clone()} target="_blank" rel="noreferrer">{ title }</a></li> }
        };
        (!references.is_empty()).then(|| html! {
            <div class="references"><small>{ self.words.catalog().sources }</small><ul>{ for references.iter().map(link) }</ul></div>
        })
    }
}

/// The parts of the frame that a screen can choose.
#[derive(Default)]
pub(super) struct Frame<'a> {
    /// The title of the browser's tab, without the app's name.
    pub title: &'a str,
    /// The kind of guide, if the screen also shows the cluster and the console. `None` is a plain page.
    pub beside_cluster: Option<GuideKind>,
    /// Whether this is the catalog, or a page with its own way back. It needs no button to the catalog.
    pub is_catalog: bool,
    /// The latest news for screen readers.
    pub announcement: String,
}

impl Frame<'_> {
    pub(super) fn render(self, context: &Context, body: Html) -> Html {
        let words = context.words;
        let (parent, parent_label) = match highlighted_tab(&context.host.0) {
            Tab::Puzzles => (Tab::Puzzles.screen(), words.puzzle().all_puzzles),
            _ => (Screen::Catalog, words.lesson().all),
        };
        let back = html! {
            <button type="button" class="guide__back" data-act="catalog" onclick={context.opens(parent)}>
                { icon(Glyph::Left) }{ parent_label }
            </button>
        };
        let panel = html! {
            <aside class="lesson" aria-label={words.app.lesson} data-testid="story"
                ondragover={files::allow_drop}
                ondrop={files::text_drop_handler(&context.host.0)}>
                <PageTitle text={words.page_title(self.title)} />
                if !self.is_catalog {
                    <>{ Top { label: back, ..Top::default() }.render() }</>
                }
                { context.render_error() }{ body }
                { render_announcement(self.announcement) }
            </aside>
        };
        match self.beside_cluster {
            Some(kind) => html! {
                <LessonFrame pane={context.pane.clone()} visit={context.session_id} lesson={None::<Rc<_>>}
                    seen={Rc::<Progress>::default()} is_presenting={context.is_presenting} {kind} guide={panel} />
            },
            None => html! { <main data-page="true">{ panel }</main> },
        }
    }
}

pub(super) fn render_announcement(text: String) -> Html {
    html! { <p class="unseen" role="status" aria-live="off">{ announce::render_text_and_read_aloud(text) }</p> }
}

pub(super) fn render_loading(context: &Context) -> Html {
    Frame::default().render(context, html! {
        <div class="lesson-body"><p role="status" aria-live="off">{ context.words.lesson().loading }</p></div>
    })
}

/// Focuses the screen's heading. The main button keeps the focus from step to step, and the new title is
/// announced instead.
pub(super) fn focus_heading() {
    if !browser::element_exists(&format!("#{MAIN_BUTTON_ID}:focus")) {
        browser::scroll_to_and_focus(HEADING_SELECTOR);
    }
}

#[derive(PartialEq, Eq, Properties)]
pub struct TitleProps {
    pub text: String,
}

/// Sets the title of the browser's tab. It draws nothing.
#[component]
pub fn PageTitle(props: &TitleProps) -> Html {
    use_effect_with(props.text.clone(), |text| browser::set_title(text));
    Html::default()
}
