//! The *Details* panel, which shows one of several tabs in the store's place.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use crate::views::time_bar::render_jump_buttons;
use session::PaneData;
use ui_base::{
    command::{InspectorTab, LayoutCommand, PanelId},
    components::IconButton,
    drawing::icon::Glyph,
    i18n::Strings,
    platform::{browser, keys::key_name},
};
use ui_cluster::{
    checks::{Search, render_checks_panel, use_search},
    decisions::Decisions,
    i18n::ClusterStrings as _,
    redis::RedisPanel,
    timeline::Timeline,
};
use ui_host::{
    PanelProps,
    host::{Session, use_host_value},
    render_live, render_maximize_button,
    trace_bar::trace_bar,
    use_panel_updates,
};
use ui_store::{
    i18n::StoreStrings as _, leases::Leases, revisions::Revisions, storage::Storage,
    watchers::Watchers,
};
use ui_terminal::{i18n::TerminalStrings as _, requests::Requests};

pub(super) fn tab_title(tab: InspectorTab, strings: &Strings) -> &'static str {
    match tab {
        InspectorTab::Revisions => strings.app.revisions,
        InspectorTab::Leases => strings.app.leases,
        InspectorTab::Watchers => strings.watchers().title,
        InspectorTab::Storage => strings.storage().title,
        InspectorTab::Decisions => strings.decisions().decisions,
        InspectorTab::Checks => strings.checks().title,
        InspectorTab::Request => strings.requests().request,
        InspectorTab::Timeline => strings.app.timeline,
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

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: PanelProps,
    pub tab: InspectorTab,
}

#[component]
pub(super) fn Details(props: &Props) -> Html {
    let pane = &use_panel_updates(&props.pane, PaneData::Store);
    let all = InspectorTab::available(pane.host.read(Session::has_redis));
    let is_maximized = use_host_value(&pane.host, |host| host.ui().layout().maximized.is_some());
    // Closing the details returns to the lesson.
    let is_lesson = pane.host.read(ui_features::tab::is_lesson_session);
    // The search state lives here so that the search keeps running while another tab is selected.
    let search = use_search();
    let selected_tab = Some(props.tab)
        .filter(|tab| all.contains(tab))
        .unwrap_or(all[0]);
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
        <section class="panel inspector" data-density="compact" aria-label={pane.words.app.details}
            data-testid="inspector">
            <div class="panel__head">
                <h2 class="unseen">{ pane.words.app.details }</h2>
                <div class="tabs tabs--panel" role="tablist" aria-label={pane.words.app.details_tabs}
                    onkeydown={on_keydown}>
                    { for all.iter().map(|tab| render_tab_button(pane, *tab, selected_tab)) }
                </div>
                <span class="grow" />
                if !(is_maximized && is_lesson) { <span class="desktop-only">{ render_maximize_button(pane, PanelId::Details, pane.words.app.details) }</span> }
                <IconButton icon={Glyph::Cross} act="close-details" label={(pane.words.app.hide)(pane.words.app.details)}
                    onclick={pane.host.on_click(LayoutCommand::CloseDetails)} />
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
        | InspectorTab::Timeline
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
        InspectorTab::Timeline => render_live(pane, |pane| {
            html! { <>{ render_jump_buttons(&pane.host, pane.words) }<Timeline {pane} /></> }
        }),
    }
}
