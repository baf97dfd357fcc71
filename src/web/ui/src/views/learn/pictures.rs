//! The tabs above the playground's upper picture, and the picture of each.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use super::scenes::SceneCards;
use crate::views::time_bar::render_jump_buttons;
use session::PaneData;
use ui_base::{
    command::{LayoutCommand, PictureTab},
    components::select_tab_by_key,
    i18n::Strings,
    platform::browser,
};
use ui_cluster::{
    checks::{render_checks_panel, use_search},
    i18n::ClusterStrings as _,
    log::Log,
    redis::RedisPanel,
    timeline::Timeline,
};
use ui_host::{
    PanelProps,
    host::{RestoreStatus, Session, use_host_value},
    render_live,
};
use ui_store::{i18n::StoreStrings as _, leases::Leases, storage::Storage, store::Store};

fn title(tab: PictureTab, words: &Strings) -> &'static str {
    match tab {
        PictureTab::Store => words.store().title,
        PictureTab::Cluster => words.app.cluster,
        PictureTab::Logs => words.log().title,
        PictureTab::Heap => words.store().lease_heap,
        PictureTab::Storage => words.storage().title,
        PictureTab::Timeline => words.app.timeline,
        PictureTab::Rules => words.rules().title[0],
        PictureTab::Redis => words.redis().title,
    }
}

#[hook]
pub(super) fn use_tabs(pane: &PanelProps, selected: PictureTab, has_cluster: bool) -> Html {
    let has_redis = use_host_value(&pane.host, |host| host.read(Session::has_redis));
    // A narrow window shows only some of the tabs.
    use_effect_with(selected, |tab| {
        if *tab != PictureTab::Store {
            browser::scroll_tab_into_view(tab.id());
        }
    });
    let button = |tab: PictureTab| {
        let is_selected = tab == selected;
        html! {
            <button type="button" role="tab" key={tab.id()} id={tab.id()} aria-selected={is_selected.to_string()}
                tabindex={(!is_selected).then_some("-1")} onclick={pane.host.on_click(LayoutCommand::SelectTab(tab))}>
                { title(tab, pane.words) }
            </button>
        }
    };
    html! {
        <div class="picture-choice" role="tablist" aria-label={pane.words.app.pictures} onkeydown={|event| _ = select_tab_by_key(&event)}>
            { for PictureTab::available(has_cluster, has_redis).map(button) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: PanelProps,
    pub tab: PictureTab,
}

#[component]
pub(super) fn Picture(Props { pane, tab }: &Props) -> Html {
    // A search keeps running while another tab is selected.
    let search = use_search();
    let (has_console, offers_scenes) = use_host_value(&pane.host, |host| {
        // The stored session may well have keys.
        let is_restoring = matches!(host.restore_status(), RestoreStatus::Restoring { .. });
        let has_console = host.ui().layout().alone.is_none();
        let is_new = !is_restoring
            && !host.has_demonstration()
            && !browser::is_presenting()
            && !host.has_named_shells();
        (has_console, has_console && is_new)
    });
    // The other pictures subscribe by themselves.
    let is_passive = matches!(
        tab,
        PictureTab::Heap | PictureTab::Storage | PictureTab::Rules | PictureTab::Redis
    );
    let host = use_host_value(&pane.host, move |host| {
        is_passive.then(|| host.handle_for(PaneData::Store))
    });
    let pane = PanelProps {
        host: host.unwrap_or_else(|| pane.host.clone()),
        ..pane.clone()
    };
    let picture = match tab {
        // The cluster covers the store, which keeps its filter.
        PictureTab::Store | PictureTab::Cluster => {
            return html! {
                <Store pane={pane.clone()} is_playground=true {has_console}>if offers_scenes { <SceneCards ..pane /> }</Store>
            };
        }
        PictureTab::Logs => html! { <Log {pane} is_playground=true /> },
        PictureTab::Heap => html! { <Leases ..pane /> },
        PictureTab::Storage => html! { <Storage ..pane /> },
        PictureTab::Timeline => render_live(&pane, |pane| {
            html! { <>{ render_jump_buttons(&pane.host, pane.words) }<Timeline {pane} /></> }
        }),
        PictureTab::Rules => render_checks_panel(&pane, &search),
        PictureTab::Redis => html! { <RedisPanel ..pane /> },
    };
    html! {
        <div class="instrument" id="instrument" role="tabpanel" aria-labelledby={tab.id()} data-density="compact">{ picture }</div>
    }
}
