//! The inspector panel, which shows one of several tabs at a time.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use crate::{
    PanelProps,
    drawing::icon::{Glyph, icon},
    host::{Host, Session},
    i18n::Strings,
    panel::{
        checks::{Search, render_checks_panel, use_search},
        decisions::Decisions,
        leases::Leases,
        program::Program,
        redis::RedisPanel,
        requests::Requests,
        revisions::Revisions,
        storage::Storage,
        watchers::Watchers,
    },
    platform::{
        browser,
        route::{Param, Route},
    },
    use_panel_updates,
    views::trace_bar::trace_bar,
};
use session::PaneData;

/// The key under which the selected tab is saved with the session.
const PANEL_STATE_KEY: &str = "inspector";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InspectorTab {
    /// The store diagram and the history of a key.
    Revisions,
    /// The store diagram with the lease heap, and a table of leases.
    Leases,
    /// Each watcher's progress along the revision axis.
    Watchers,
    /// A member's WAL, in-memory state and database file.
    Storage,
    /// The Raft decisions that members made.
    Decisions,
    /// The invariant checks and the client history.
    Checks,
    /// A request in etcdctl, Go, gRPC and curl form, with its response.
    Request,
    /// The Go editor and debugger.
    Program,
    /// The comparison of etcd with Redis. Only available if the simulation includes Redis.
    Redis,
}

impl InspectorTab {
    const ALL: [Self; 9] = [
        Self::Redis,
        Self::Revisions,
        Self::Leases,
        Self::Watchers,
        Self::Storage,
        Self::Decisions,
        Self::Request,
        Self::Checks,
        Self::Program,
    ];

    /// Returns the tabs that apply to the current simulation. The Redis tab is left out unless the
    /// simulation includes Redis.
    fn available(pane: &PanelProps) -> &'static [Self] {
        let has_redis = pane.host.read(Session::has_redis);
        &Self::ALL[usize::from(!has_redis)..]
    }

    /// Returns the tab that the URL selects, as in `?view=leases`, if any.
    fn from_url() -> Option<Self> {
        let view = Route::current().get(Param::View)?;
        if view == "store" {
            return Some(Self::Revisions);
        }
        let id = format!("tab-{view}");
        Self::ALL.into_iter().find(|tab| tab.id() == id)
    }

    /// Returns the selected tab that was saved with the session, if any.
    fn from_saved_state(host: &Host) -> Option<Self> {
        let id = host.panel_state(PANEL_STATE_KEY);
        Self::ALL.into_iter().find(|tab| tab.id() == id)
    }

    fn title(self, strings: &Strings) -> &'static str {
        match self {
            Self::Revisions => strings.app.revisions,
            Self::Leases => strings.app.leases,
            Self::Watchers => strings.watchers.title,
            Self::Storage => strings.storage.title,
            Self::Decisions => strings.decisions.decisions,
            Self::Checks => strings.checks.title,
            Self::Request => strings.requests.request,
            Self::Program => strings.program.title,
            Self::Redis => strings.redis.title,
        }
    }

    fn id(self) -> &'static str {
        match self {
            Self::Revisions => "tab-revisions",
            Self::Leases => "tab-leases",
            Self::Watchers => "tab-watchers",
            Self::Storage => "tab-storage",
            Self::Decisions => "tab-decisions",
            Self::Checks => "tab-checks",
            Self::Request => "tab-request",
            Self::Program => "tab-program",
            // Published URLs use this name.
            Self::Redis => "tab-sides",
        }
    }

    /// Returns the next tab in `all`, or the previous one if `backward` is set, wrapping around at
    /// the ends.
    fn neighbor(self, backward: bool, all: &[Self]) -> Self {
        let index = all.iter().position(|tab| *tab == self).unwrap_or_default();
        all[(index + if backward { all.len() - 1 } else { 1 }) % all.len()]
    }
}

/// Returns the state that holds the selected tab. After the first render, it is set to the tab in
/// the URL, or else the one saved with the session. `None` stands for the default tab, `first`.
#[hook]
fn use_selected_tab(
    pane: &PanelProps,
    first: InspectorTab,
) -> UseStateHandle<Option<InspectorTab>> {
    let selected_tab = use_state(|| None);
    {
        // Reset the selection when Redis is added or removed, so that the Redis tab is the default
        // exactly when it exists.
        let selected_tab = selected_tab.clone();
        use_effect_with(first, move |_| selected_tab.set(InspectorTab::from_url()));
    }
    {
        let (selected_tab, host) = (selected_tab.clone(), pane.host.clone());
        use_effect_with(pane.host.session_id(), move |_| {
            if let (None, Some(saved)) = (
                InspectorTab::from_url(),
                InspectorTab::from_saved_state(&host),
            ) {
                selected_tab.set(Some(saved));
            }
        });
    }
    selected_tab
}

/// Renders the inspector panel: its tab list and the selected tab's content.
#[component]
pub fn Inspector(pane: &PanelProps) -> Html {
    let pane = &use_panel_updates(pane, PaneData::Store);
    let all = InspectorTab::available(pane);
    let first = all[0];
    let selected_tab = use_selected_tab(pane, first);
    // The search state lives here so that the search keeps running while another tab is selected.
    let search = use_search();
    let on_select = Callback::from({
        let (selected_tab, host) = (selected_tab.clone(), pane.host.clone());
        move |tab: InspectorTab| {
            host.set_panel_state(PANEL_STATE_KEY, tab.id().to_owned());
            selected_tab.set(Some(tab));
        }
    });
    let selected_tab = selected_tab
        .filter(|tab| all.contains(tab))
        .unwrap_or(first);
    // Scroll the selected tab into view, because a narrow window shows only some of the tabs.
    use_effect_with(selected_tab.id(), |id| browser::scroll_tab_into_view(id));
    let on_keydown = {
        let on_select = on_select.clone();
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
            let next = match event.key().as_str() {
                "ArrowLeft" => from.neighbor(true, all),
                "ArrowRight" => from.neighbor(false, all),
                "Home" => all[0],
                "End" => all[all.len() - 1],
                _ => return,
            };
            event.prevent_default();
            on_select.emit(next);
            browser::focus_by_id(next.id());
        })
    };
    html! {
        <section class="panel inspector" aria-label={pane.words.app.inspector}
            data-testid="inspector">
            <div class="panel-head">
                <h2 class="heard">{ pane.words.app.inspector }</h2>
                <div class="tabs" role="tablist" aria-label={pane.words.app.inspector_tabs}
                    onkeydown={on_keydown}>
                    { for all.iter().map(|tab| render_tab_button(pane, *tab, selected_tab, &on_select)) }
                </div>
                <span class="grow" />
                <button type="button" class="button smaller" data-kind="quiet" data-shape="square"
                    data-act="middle" aria-label={pane.words.app.restore_size}
                    title={pane.words.app.restore_size_help}>{ icon(Glyph::Cross) }</button>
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

fn render_tab_button(
    pane: &PanelProps,
    tab: InspectorTab,
    selected_tab: InspectorTab,
    on_select: &Callback<InspectorTab>,
) -> Html {
    let selected = tab == selected_tab;
    let on_select = on_select.reform(move |_: MouseEvent| tab);
    html! {
        <button class="tab" role="tab" id={tab.id()} aria-selected={selected.to_string()}
            aria-controls="instrument" tabindex={if selected { "0" } else { "-1" }}
            onclick={on_select}>
            { tab.title(pane.words) }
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
