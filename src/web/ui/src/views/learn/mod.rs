//! Every screen: the header, and below it the tour or the playground. The Lessons and Puzzles tabs
//! are implemented in `ui_features`.

pub(super) mod go_editor;
mod pictures;
pub(super) mod player;
mod playground;
mod playground_layout;
mod preview;
mod rehearsal;
mod saved_layout;
mod scenes;
mod sheet;
pub(super) mod splitters;
mod toolbar;
mod tour;

use std::{rc::Rc, sync::Arc};

use yew::prelude::*;

use super::{
    header::{Header, Tools},
    shortcuts_dialog::render_shortcuts_dialog,
};
use lesson::Lesson;
use playground_layout::Playground;
pub(super) use saved_layout::use_saved_layout;
use session::{PaneData, play::Player};
use tour::Tour;
use ui_base::{
    command::{
        UiCommand,
        frame::{Activity, Place},
    },
    components::frame::GuidedFrame,
    drawing::memo::AlwaysEqual,
    platform::{
        browser,
        route::{Param, Route, Screen},
    },
    prefs::Prefs,
};
use ui_cluster::cluster::ClusterPicture;
use ui_features::{
    glossary_popover::GlossaryPopover,
    i18n::FeatureStrings as _,
    link_notice::switch_session_label,
    screens::{self, Outlet, PageTitle, puzzle::Puzzles},
    tab::{self, Tab, custom_tour_style_lesson},
};
use ui_host::{
    PanelProps,
    host::{Host, Session, StableHost, use_host_value},
    render_live,
};
use ui_store::store::Store;
use ui_terminal::{
    i18n::TerminalStrings as _,
    terminal::{Console, Usage},
};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Panel props whose host changes with the user's actions, which renders the view.
    pub(crate) pane: PanelProps,
    /// Panel props whose host never changes, for components that subscribe to changes themselves.
    pub(crate) stable_pane: PanelProps,
    pub(crate) prefs: Prefs,
    pub(crate) on_prefs: Callback<Prefs>,
    /// They stand below the header, except in the playground.
    pub(crate) notices: Html,
    /// The ARIA live regions.
    pub(crate) children: Html,
}

/// Resumes a started tour, and stops it when the user leaves this view.
#[hook]
fn use_tour_player(host: &Host, tab: Tab, lesson: &Arc<Lesson>) {
    let leaving_host = host.clone();
    use_effect_with((), move |()| move || leaving_host.close_staged_player());
    let (host, lesson) = (host.clone(), lesson.clone());
    let is_settled = host.screen_request().is_none();
    use_effect_with((host.session_id(), tab, is_settled), move |_| {
        let has_begun = host.has_started_stages() || host.read(Session::is_guided);
        if is_settled && tab == Tab::Tour && has_begun && host.staged_player().is_none() {
            host.open_player(lesson);
        }
    });
}

#[component]
pub(crate) fn Learn(props: &Props) -> Html {
    // The tour's text, pictures and highlights all follow its player, and so every event.
    let tour_host = use_host_value(&props.pane.host, |host| {
        (screens::current_tab(host) == Tab::Tour).then(|| host.handle_for(PaneData::Whole))
    });
    let pane = &PanelProps {
        host: tour_host.unwrap_or_else(|| props.pane.host.clone()),
        ..props.pane.clone()
    };
    let host = &pane.host;
    let lesson = use_memo(host.session_id(), |_| {
        host.read(custom_tour_style_lesson)
            .map_or_else(tab::built_in_tour, Arc::new)
    });
    let tab = screens::current_tab(host);
    host.report_playground(tab == Tab::Playground && !host.read(Session::is_guided));
    use_tour_player(host, tab, &lesson);
    go_editor::use_pasted_go(host);
    let root = use_node_ref();
    ui_features::presentation::use_fitted_text(&root);
    let on_tab = {
        let host = host.clone();
        Callback::from(move |chosen| screens::select_tab(&host, chosen))
    };
    let tour = (tab == Tab::Tour).then(|| Tour {
        pane,
        player: host
            .staged_player()
            .unwrap_or_else(|| host.read(|session| Player::new((*lesson).clone(), session))),
        lesson: (*lesson).clone(),
        on_playground: on_tab.reform(|()| Tab::Playground),
        on_lessons: on_tab.reform(|()| Tab::Lessons),
    });
    tour::use_enter_to_continue(host);
    let is_presenting = ui_features::presentation::is_on();
    let playground = || html! { <Playground pane={props.stable_pane.clone()} notices={props.notices.clone()} /> };
    let tour = tour.as_ref();
    // A lesson's cluster can be shown in one of the playground's places too.
    let is_alone =
        host.ui().layout().alone.is_some() && matches!(tab, Tab::Playground | Tab::Lessons);
    let is_playground = tab == Tab::Playground || is_alone;
    let tools = match tab {
        _ if is_playground => Tools::Playground,
        Tab::Lessons if host.read(tab::is_lesson_session) => Tools::Lesson,
        Tab::Tour => Tools::Tour,
        _ => Tools::None,
    };
    let outlet_pane = props.stable_pane.clone();
    html! {
        <div class="learn" ref={root} data-testid="learn" data-tab={if is_playground { Tab::Playground } else { tab }.as_str()}
            data-alone={is_alone.then_some("true")} data-picture={tour.map(Tour::main_picture_name)}
            data-highlight={tour.map(Tour::highlighted_element_name)}>
            if is_playground {
                // A skip link, so that keyboard users reach the prompt quickly.
                <button type="button" class="unseen" onclick={host.on_click(UiCommand::FocusPrompt)}>{ pane.words.terminal().to_prompt }</button>
            }
            <Header host={StableHost(host.clone())} {tools} tab={screens::highlighted_tab(host)} {is_presenting} settings={Route::current().settings()}
                shared_view={screens::shared_view(host)} swap_label={switch_session_label(host, pane.words)}
                prefs={props.prefs} on_prefs={&props.on_prefs} has_tabs={has_tabs(host)}>
                { screens::lecture::render_navigation(pane).unwrap_or_default() }
            </Header>
            { props.children.clone() }
            if host.is_startup_complete() { { render_shortcuts_dialog(props.prefs, &props.on_prefs, is_playground) } }
            if !is_playground { { props.notices.clone() } }
            { tour.and_then(Tour::render_homework_bar) }
            if tab == Tab::Lessons {
                { render_live(&props.stable_pane, move |pane| html! { <Outlet {pane} stable_pane={outlet_pane.clone()} is_hidden={is_playground} /> }) }
                if is_playground {
                    { playground() }
                } else {
                    // For the documented test IDs.
                    <div hidden=true><super::time_bar::Facts host={StableHost(host.clone())} words={pane.words} /></div>
                }
            } else if let Screen::Puzzle(name) = screens::current(host) {
                { render_live(&props.stable_pane, move |pane| html! { <Puzzles {pane} name={name.clone()} /> }) }
            } else {
                <PageTitle text={pane.words.page_title(&tour.map_or_else(|| pane.words.learn().playground.to_owned(), Tour::page_title))} />
                { tour.map_or_else(playground, |tour| render_tour(tour, &props.stable_pane)) }
                // `Outlet` has its own popover. The tour's leads to no lesson.
                if host.is_startup_complete() && is_playground {
                    { screens::render_glossary(&props.stable_pane.host, pane.words) }
                } else if host.is_startup_complete() {
                    <GlossaryPopover words={pane.words} heads={Rc::<Vec<_>>::default()} learn={AlwaysEqual(Callback::noop())} />
                }
            }
        </div>
    }
}

/// An iframe keeps to the topic of its page, unless it asks for the app as a whole or the reader has left that topic.
fn has_tabs(host: &Host) -> bool {
    let route = Route::current();
    let has_topic = host.has_named_shells()
        || route.has(Param::View)
        || (route.screen() != Screen::Start && !route.has(Param::Mode));
    !(browser::is_in_iframe() && has_topic)
}

fn render_tour(tour: &Tour<'_>, stable_pane: &PanelProps) -> Html {
    let staging = Some(tour.cluster_options());
    let clients = screens::lesson_clients(&tour.lesson, None, stable_pane.words);
    let pane = || stable_pane.clone();
    let panels = vec![
        (Place::Guide, tour.render_panel()),
        (
            Place::Members,
            html! { <div class="panel tour-cluster"><ClusterPicture pane={pane()} {staging} /></div> },
        ),
        (
            Place::Store,
            html! { <div class="panel tour-store"><Store pane={pane()} presentation={Some(tour.store_presentation())} /></div> },
        ),
        (
            Place::Transcript,
            html! { <Console key={stable_pane.host.session_id()} pane={pane()} usage={Usage::Following} guide={Some("tour")} {clients} /> },
        ),
    ];
    html! { <GuidedFrame guided={stable_pane.host.guided(Activity::Tour(tour.contents()))} {panels} /> }
}
