//! The Workbench: the console, the cluster and the inspector, with further panels on request. They are laid out
//! for the window's shape.

use yew::prelude::*;

use crate::views::{
    frame::{panel_of_title_bar, use_workbench_layout},
    header::Header,
    inspector::Inspector,
    panel_switcher::render_panel_switcher,
    shortcuts_dialog::render_shortcuts_dialog,
    splitters::{render_splitter, use_splitters},
    status::render_status_bar,
    time_bar::WorkbenchTimeBar,
};
use ui_base::{
    command::{Layout, LayoutCommand, PanelId, Splitter, UiCommand},
    platform::route::{Mode, Route, Screen},
    prefs::Prefs,
};
use ui_cluster::{
    checks::Rules,
    cluster::{ClusterPicture, LessonOptions},
    log::Log,
    timeline::Timeline,
};
use ui_features::{
    link_notice::switch_session_label,
    screens::{self, Outlet},
    share::SharedView,
    tab::Tab,
};
use ui_host::{
    PanelProps,
    host::{Session, StableHost},
    render_live,
    trace_bar::trace_bar,
};
use ui_terminal::{
    i18n::TerminalStrings as _,
    terminal::{Console, Usage},
};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Panel props whose host changes with the user's actions, which renders the Workbench.
    pub(crate) pane: PanelProps,
    /// Panel props whose host never changes, for components that subscribe to changes themselves.
    pub(crate) stable_pane: PanelProps,
    pub(crate) prefs: Prefs,
    pub(crate) on_prefs: Callback<Prefs>,
    pub(crate) on_learn: Option<Callback<MouseEvent>>,
    /// The live regions and notices.
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Workbench(props: &Props) -> Html {
    let (host, strings) = (&props.pane.host, props.pane.words);
    let layout = use_workbench_layout(host);
    // The lessons' panel also shows why a file did not open.
    let has_screen = screens::current(host) != Screen::Start || host.screen_error().is_some();
    let (lesson_host, title_host) = (host.clone(), host.clone());
    use_effect_with(has_screen, move |has_screen| {
        _ = has_screen.then(|| lesson_host.dispatch(LayoutCommand::OpenLessons));
    });
    let splitters = use_splitters(host, layout.shape, strings);
    let ondblclick = move |event| {
        if let Some(panel) = panel_of_title_bar(&event) {
            title_host.dispatch(LayoutCommand::TapPanel(panel));
        }
    };
    let shown = layout.panels.visible_panels(layout.shape);
    let large = layout.maximized_panel();
    let (pane, stable) = (props.pane.clone(), &props.stable_pane);
    let tab = if host.read(Session::is_guided) {
        Tab::Lessons
    } else {
        Tab::Playground
    };
    let outlet_pane = stable.clone();
    let outlet = render_live(
        stable,
        move |pane| html! { <Outlet {pane} stable_pane={outlet_pane.clone()} /> },
    );
    let app = html! {
        <div class="app" data-layout={format!("workbench {}", layout.shape.as_str())} data-density="compact" data-shape={layout.shape.as_str()} data-shown={layout.panels.shown_names(layout.shape)}
            data-large={large.is_some().to_string()}>
            // A skip link, so that keyboard users reach the prompt quickly.
            <button type="button" class="unseen" onclick={host.on_click(UiCommand::FocusPrompt)}>{ strings.terminal().to_prompt }</button>
            <Header host={StableHost(stable.host.clone())} mode={Mode::Workbench} {tab} is_presenting=false shared_view={SharedView::Workbench}
                swap_label={switch_session_label(host, strings)}
                settings={Route::current().settings()} prefs={props.prefs} on_prefs={&props.on_prefs} on_switch={props.on_learn.clone()} />
            { render_live(stable, move |pane| render_status_bar(&pane.host, pane.words)) }
            { props.children.clone() }
            if host.is_startup_complete() {
                <Rules ..stable.clone() />{ render_shortcuts_dialog(strings) }
            }
            <main {ondblclick}>
                { outlet }
                if shown.contains(&PanelId::Lesson) { { render_splitter(&splitters, Splitter::Lesson) } }
                <section class="cluster" aria-label={strings.app.cluster}
                    data-testid="stage">
                    <ClusterPicture pane={stable.clone()} staging={None::<LessonOptions>} shows_protocol=true />
                    if shown.contains(&PanelId::Log) { <Log pane={stable.clone()} shows_protocol=true /> }
                </section>
                { render_splitter(&splitters, Splitter::Side) }
                <div class="side">
                    <Console key={host.session_id()} pane={stable.clone()} usage={Usage::Workbench} />
                    { render_splitter(&splitters, Splitter::Split) }
                    if host.is_startup_complete() {
                        <Inspector ..stable.clone() />
                    } else {
                        <section class="panel inspector" />
                    }
                    if !shown.contains(&PanelId::Inspector) { { trace_bar(&pane) } }
                </div>
            </main>
            <section class="seam-region" aria-label={strings.app.dividers[Splitter::Axis as usize]}>{ render_splitter(&splitters, Splitter::Axis) }</section>
            if host.is_startup_complete() {
                { render_live(stable, |pane| html! { <Timeline {pane} /> }) }
            } else {
                <section class="panel timeline" />
            }
            <footer class="foot">
                { render_panel_switcher(host, layout, strings) }
                <WorkbenchTimeBar host={stable.host.clone()} words={strings} on_learn={props.on_learn.clone()} />
            </footer>
        </div>
    };
    html! { <ContextProvider<Layout> context={layout}>{ app }</ContextProvider<Layout>> }
}
