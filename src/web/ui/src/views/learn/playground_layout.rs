//! Arranges the playground: the console on the left, and the store above the cluster on the right. An
//! open Go editor takes the left, and moves the console below one picture.
//! `style/playground.css` places the panels by the view's `data-layout`.

use yew::prelude::*;

use super::{
    details::Details, go_editor, playground::PlaygroundConsole, rehearsal::RehearsalPlan,
    scenes::SceneCards,
};
use crate::views::{
    effects::use_playground_effects,
    shortcuts_dialog::render_shortcuts_dialog,
    splitters::{render_splitter, use_splitters},
    time_bar::TimeBar,
};
use ui_base::command::{InspectorTab, Layout, PanelId, SidePanel, Splitter};
use ui_cluster::{
    checks::Rules,
    cluster::{ClusterPicture, LessonOptions},
    log::{Log, LogPlace},
};
use ui_features::presentation;
use ui_host::{
    PanelProps,
    host::{RestoreStatus, SessionOrigin, use_host_value},
    trace_bar::trace_bar,
};
use ui_store::store::{Store, heap::LeaseHeap, inspector::Inspector};
use ui_terminal::explanations::ExplanationPanel;

/// Its host must be one that never changes, because each panel subscribes by itself.
#[component]
pub(super) fn Playground(pane: &PanelProps) -> Html {
    let (is_editor_open, offers_scenes, layout, is_complete) = use_host_value(&pane.host, |host| {
        // The stored session may well have keys.
        let is_restoring = matches!(host.restore_status(), RestoreStatus::Restoring { .. });
        let mut layout = host.ui().layout();
        // The logs puzzle a newcomer, and suit a lecture. On a projector, a larger cluster needs their room.
        let offers_logs = match presentation::is_on() {
            true => host.cluster().members.len() <= 3,
            false => layout.shows_messages || layout.maximized.is_some(),
        };
        if !offers_logs {
            layout.side.get_or_insert(SidePanel::Closed);
        }
        (
            layout
                .maximized
                .map_or(host.is_editor_open(), |panel| panel == PanelId::Editor),
            !is_restoring && !presentation::is_on() && host.is_learn_view(),
            layout,
            host.is_startup_complete(),
        )
    });
    let is_rehearsal = use_host_value(&pane.host, |host| {
        host.origin() == SessionOrigin::DatabaseCopy
    });
    use_playground_effects(&pane.host);
    let splitters = use_splitters(&pane.host, pane.words);
    let left_edge = match is_editor_open {
        true => Splitter::Editor,
        false => Splitter::Console,
    };
    let side = render_side(pane.clone(), layout);
    html! {
        <>
            if is_complete { <Rules ..pane.clone() />{ render_shortcuts_dialog(pane.words) } }
            <main data-messages={layout.shows_messages.to_string()} data-side={(side.is_some() || layout.maximized.is_some()).to_string()}>
                <div class="learn-console">
                    if is_rehearsal { <RehearsalPlan ..pane.clone() /> }
                    <PlaygroundConsole ..pane.clone() />
                    if layout.tab.is_none() { { trace_bar(pane) } }
                </div>
                if is_editor_open { { go_editor::render(pane.clone()) } }
                { render_splitter(&splitters, left_edge) }
                if let Some(tab) = layout.tab {
                    <Details pane={pane.clone()} {tab} />
                } else {
                    <Store pane={pane.clone()} is_playground=true>
                        if offers_scenes { <SceneCards ..pane.clone() /> }
                    </Store>
                }
                { render_splitter(&splitters, Splitter::Store) }
                <ClusterPicture pane={pane.clone()} staging={None::<LessonOptions>} is_playground={!layout.shows_messages} shows_protocol={layout.shows_messages} />
                // Without a placeholder, Yew would replace the panels before it.
                { side.unwrap_or_default() }
                <TimeBar pane={pane.clone()} />
                <ExplanationPanel ..pane.clone() />
            </main>
        </>
    }
}

/// Renders what stands beside the cluster. Two tabs of the details have an inspector of their own.
fn render_side(pane: PanelProps, layout: Layout) -> Option<Html> {
    let has_inspector = matches!(
        layout.tab,
        Some(InspectorTab::Revisions | InspectorTab::Leases)
    );
    let subject = pane.host.ui().details().cloned();
    if let Some(subject) = subject.filter(|_| !has_inspector && layout.maximized.is_none()) {
        let on_select = pane.follow.select.clone();
        return Some(
            html! { <div class="panel learn-inspector"><Inspector {pane} {subject} {on_select} has_actions=true /></div> },
        );
    }
    Some(match layout.side.unwrap_or(SidePanel::Logs) {
        SidePanel::Heap if layout.tab != Some(InspectorTab::Leases) => {
            html! { <LeaseHeap {pane} leases_min=0 can_close=true /> }
        }
        SidePanel::Closed => return None,
        _ => {
            html! { <Log {pane} place={if layout.shows_messages { LogPlace::Protocol } else { LogPlace::Playground }} /> }
        }
    })
}
