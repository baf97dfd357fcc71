//! The inspector panel, which shows one of several tabs at a time.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use session::PaneData;
use ui_base::{
    command::{InspectorTab, Layout, LayoutCommand, PanelId},
    i18n::Strings,
    platform::{
        browser,
        keys::key_name,
        route::{Param, Route},
    },
};
use ui_cluster::{
    checks::{Search, render_checks_panel, use_search},
    decisions::Decisions,
    i18n::ClusterStrings as _,
    redis::RedisPanel,
};
use ui_host::{
    PanelProps,
    host::{Host, Session},
    render_maximize_button,
    trace_bar::trace_bar,
    use_panel_updates,
};
use ui_store::{
    i18n::StoreStrings as _, leases::Leases, revisions::Revisions, storage::Storage,
    watchers::Watchers,
};
use ui_terminal::{i18n::TerminalStrings as _, program::Program, requests::Requests};

/// The key under which the selected tab is saved with the session.
const PANEL_STATE_KEY: &str = "inspector";

/// Returns the tab that the URL selects, as in `?view=leases`, if any.
fn tab_in_url() -> Option<InspectorTab> {
    InspectorTab::from_view(&Route::current().get(Param::View)?)
}

/// Returns the selected tab that was saved with the session, if any.
fn saved_tab(host: &Host) -> Option<InspectorTab> {
    let id = host.panel_state(PANEL_STATE_KEY);
    InspectorTab::ALL.into_iter().find(|tab| tab.id() == id)
}

fn tab_title(tab: InspectorTab, strings: &Strings) -> &'static str {
    match tab {
        InspectorTab::Revisions => strings.app.revisions,
        InspectorTab::Leases => strings.app.leases,
        InspectorTab::Watchers => strings.watchers().title,
        InspectorTab::Storage => strings.storage().title,
        InspectorTab::Decisions => strings.decisions().decisions,
        InspectorTab::Checks => strings.checks().title,
        InspectorTab::Request => strings.requests().request,
        InspectorTab::Program => strings.program().title,
        InspectorTab::Redis => strings.redis().title,
    }
}

/// Returns the next tab in `all`, or the previous one if `backward` is set, wrapping around at
/// the ends.
fn neighbor(current: InspectorTab, backward: bool, all: &[InspectorTab]) -> InspectorTab {
    let index = all
        .iter()
        .position(|tab| *tab == current)
        .unwrap_or_default();
    all[(index + if backward { all.len() - 1 } else { 1 }) % all.len()]
}

/// Returns the selected tab, and keeps it with the session. A tab in the URL wins over a saved one.
#[hook]
fn use_selected_tab(host: &Host, first: InspectorTab) -> Option<InspectorTab> {
    let tab = use_context::<Layout>().and_then(|layout| layout.tab);
    let (chooser, reader, writer) = (host.clone(), host.clone(), host.clone());
    // The Redis tab is the default whenever it exists.
    use_effect_with(first, move |first| {
        if *first == InspectorTab::Redis {
            chooser.dispatch(LayoutCommand::PreselectTab(tab_in_url()));
        }
    });
    use_effect_with(host.session_id(), move |_| {
        if let (None, Some(saved)) = (tab_in_url(), saved_tab(&reader)) {
            reader.dispatch(LayoutCommand::PreselectTab(Some(saved)));
        }
    });
    use_effect_with(tab, move |tab| {
        if let Some(tab) = tab {
            writer.set_panel_state(PANEL_STATE_KEY, tab.id().to_owned());
        }
    });
    tab
}

/// Renders the inspector panel: its tab list and the selected tab's content.
#[component]
pub fn Inspector(pane: &PanelProps) -> Html {
    let pane = &use_panel_updates(pane, PaneData::Store);
    let all = InspectorTab::available(pane.host.read(Session::has_redis));
    let first = all[0];
    let selected_tab = use_selected_tab(&pane.host, first);
    // The search state lives here so that the search keeps running while another tab is selected.
    let search = use_search();
    let selected_tab = selected_tab
        .filter(|tab| all.contains(tab))
        .unwrap_or(first);
    // Scroll the selected tab into view, because a narrow window shows only some of the tabs.
    use_effect_with(selected_tab.id(), |id| browser::scroll_tab_into_view(id));
    let on_keydown = {
        let host = pane.host.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Start from the focused tab, because a second key press may arrive before the first
            // one has been rendered.
            let id = event
                .target_dyn_into::<web_sys::Element>()
                .map(|element| element.id());
            let from = all
                .iter()
                .find(|tab| id.as_deref() == Some(tab.id()))
                .unwrap_or(&selected_tab);
            let next = match key_name(&event).as_str() {
                "ArrowLeft" => neighbor(*from, true, all),
                "ArrowRight" => neighbor(*from, false, all),
                "Home" => all[0],
                "End" => all[all.len() - 1],
                _ => return,
            };
            event.prevent_default();
            host.dispatch(LayoutCommand::SelectTab(next));
            browser::focus_by_id(next.id());
        })
    };
    html! {
        <section class="panel inspector" aria-label={pane.words.app.inspector}
            data-testid="inspector">
            <div class="panel__head">
                <h2 class="unseen">{ pane.words.app.inspector }</h2>
                <div class="tabs tabs--panel" role="tablist" aria-label={pane.words.app.inspector_tabs}
                    onkeydown={on_keydown}>
                    { for all.iter().map(|tab| render_tab_button(pane, *tab, selected_tab)) }
                </div>
                <span class="grow" />
                { render_maximize_button(pane, PanelId::Inspector, pane.words.app.inspector) }
            </div>
            <div class="instrument" role="tabpanel" id="instrument"
                aria-labelledby={selected_tab.id()}>
                { render_tab_content(pane, selected_tab, &search) }
            </div>
            // The request trace goes below the content, so that the clicked element doesn't move.
            { trace_bar(pane) }
        </section>
    }
}

fn render_tab_button(pane: &PanelProps, tab: InspectorTab, selected_tab: InspectorTab) -> Html {
    let selected = tab == selected_tab;
    let on_select = pane.host.on_click(LayoutCommand::SelectTab(tab));
    html! {
        <button class="tab" role="tab" id={tab.id()} aria-selected={selected.to_string()}
            aria-controls="instrument" tabindex={if selected { "0" } else { "-1" }}
            onclick={on_select}>
            { tab_title(tab, pane.words) }
            if let Some(count) = badge_count(pane, tab) {
                <span class="count">{ count }</span>
            }
        </button>
    }
}

/// Returns the count shown beside a tab's title, or `None` if the tab has no count or it is zero.
fn badge_count(pane: &PanelProps, tab: InspectorTab) -> Option<usize> {
    match tab {
        InspectorTab::Revisions
        | InspectorTab::Storage
        | InspectorTab::Decisions
        | InspectorTab::Checks
        | InspectorTab::Request
        | InspectorTab::Program
        | InspectorTab::Redis => None,
        InspectorTab::Watchers => {
            let watchers = pane.host.read(Session::watcher_count);
            (watchers > 0).then_some(watchers)
        }
        InspectorTab::Leases => {
            let leases = pane.host.read(Session::lease_count);
            (leases > 0).then_some(leases)
        }
    }
}

fn render_tab_content(pane: &PanelProps, tab: InspectorTab, search: &Search) -> Html {
    match tab {
        InspectorTab::Checks => render_checks_panel(pane, search),
        InspectorTab::Revisions => html! { <Revisions ..pane.clone() /> },
        InspectorTab::Leases => html! { <Leases ..pane.clone() /> },
        InspectorTab::Watchers => html! { <Watchers ..pane.clone() /> },
        InspectorTab::Storage => html! { <Storage ..pane.clone() /> },
        InspectorTab::Decisions => html! { <Decisions ..pane.clone() /> },
        InspectorTab::Request => html! { <Requests ..pane.clone() /> },
        InspectorTab::Redis => html! { <RedisPanel ..pane.clone() /> },
        InspectorTab::Program => html! { <Program key={pane.host.session_id()} ..pane.clone() /> },
    }
}
