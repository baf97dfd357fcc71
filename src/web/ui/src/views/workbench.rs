//! The Workbench: every panel of the app, laid out for the window's shape.

use yew::prelude::*;

use crate::{
    PanelProps,
    features::{lesson::LessonPanel, share::OfflineDialog},
    panel::{
        checks::Rules, inspector::Inspector, log::Log, stage::Stage, terminal::Terminal,
        timeline::Timeline,
    },
    platform::prefs::Prefs,
    views::{
        bar::Bar,
        frame::use_panel_layout,
        panel_switcher::{PanelId, render_panel_switcher},
        splitters::{Splitter, render_splitter},
        status::render_status_bar,
        trace_bar::trace_bar,
    },
};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The props for the panels. Their `host` changes on every simulation event, which triggers a
    /// re-render.
    pub(crate) pane: PanelProps,
    /// A panel context that does not change on events, for components that subscribe to changes
    /// themselves.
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
    let frame = use_panel_layout(strings);
    let shown = frame.panels.visible_panels(frame.shape);
    let list: Vec<&str> = shown.iter().map(|panel| panel.as_str()).collect();
    let large = frame.panels.selected.filter(|_| frame.panels.is_maximized);
    let (pane, stable) = (props.pane.clone(), &props.stable_pane);
    html! {
        <div class="app" data-shape={frame.shape.as_str()} data-shown={list.join(" ")}
            data-large={large.is_some().to_string()} onclick={frame.on_click.clone()}>
            <Bar host={stable.host.clone()} words={strings} prefs={props.prefs} choose={props.on_prefs.clone()}
                on_learn={props.on_learn.clone()} />
            { render_status_bar(host, strings) }{ props.children.clone() }
            if host.is_startup_complete() { <Rules ..stable.clone() /><OfflineDialog words={strings} /> }
            <main ondblclick={frame.on_double_click.clone()}>
                <LessonPanel pane={pane.clone()} />
                if shown.contains(&PanelId::Lesson) { { render_splitter(&frame.splitters, Splitter::Lesson) } }
                <section class="panel cluster" aria-label={strings.app.cluster}
                    data-testid="stage">
                    <Stage ..stable.clone() />
                    <Log ..stable.clone() />
                </section>
                { render_splitter(&frame.splitters, Splitter::Side) }
                <div class="side">
                    <Terminal key={host.session_id()} ..stable.clone() />
                    { render_splitter(&frame.splitters, Splitter::Split) }
                    if host.is_startup_complete() {
                        <Inspector ..stable.clone() />
                    } else {
                        <section class="panel inspector" />
                    }
                    if !shown.contains(&PanelId::Inspector) { { trace_bar(&pane) } }
                </div>
            </main>
            { render_splitter(&frame.splitters, Splitter::Axis) }
            if host.is_startup_complete() {
                <Timeline {pane} />
            } else {
                <section class="panel timeline" />
            }
            <div class="foot">
                { render_panel_switcher(&shown, large, &frame.on_select, strings) }
                <footer>{ strings.app.footer }</footer>
            </div>
        </div>
    }
}
