//! Arranges the playground: the console on the left, and the store above the cluster on the right. An
//! open Go editor takes the left, and moves the console below one picture.
//! `style/playground.css` places the panels by the view's `data-layout`.

use yew::prelude::*;

use super::{go_editor, playground::PlaygroundConsole, scenes::SceneCards};
use crate::views::{
    splitters::{render_splitter, use_splitters},
    time_bar::PlaygroundTimeBar,
};
use ui_base::command::{Splitter, WindowShape};
use ui_cluster::cluster::{ClusterPicture, LessonOptions};
use ui_features::presentation;
use ui_host::{
    PanelProps,
    host::{RestoreStatus, use_host_value},
};
use ui_store::store::{Store, heap::LeaseHeap, inspector::Inspector};
use ui_terminal::explanations::ExplanationPanel;

/// Its host must be one that never changes, because each panel subscribes by itself.
#[component]
pub(super) fn Playground(pane: &PanelProps) -> Html {
    let (is_editor_open, offers_scenes) = use_host_value(&pane.host, |host| {
        // The stored session may well have keys.
        let is_restoring = matches!(host.restore_status(), RestoreStatus::Restoring { .. });
        (
            host.is_editor_open(),
            !is_restoring && !presentation::is_on(),
        )
    });
    let splitters = use_splitters(&pane.host, WindowShape::default(), pane.words);
    let left_edge = match is_editor_open {
        true => Splitter::Editor,
        false => Splitter::Console,
    };
    html! {
        <main>
            <div class="learn-console">
                <PlaygroundConsole ..pane.clone() />
            </div>
            if is_editor_open { { go_editor::render(pane.clone()) } }
            { render_splitter(&splitters, left_edge) }
            <Store pane={pane.clone()} is_playground=true>
                if offers_scenes { <SceneCards ..pane.clone() /> }
            </Store>
            { render_splitter(&splitters, Splitter::Store) }
            <ClusterPicture pane={pane.clone()} staging={None::<LessonOptions>} is_playground=true />
            { render_details_or_heap(pane.clone()) }
            <PlaygroundTimeBar pane={pane.clone()} />
            <ExplanationPanel ..pane.clone() />
        </main>
    }
}

/// Renders what stands beside the cluster.
fn render_details_or_heap(pane: PanelProps) -> Html {
    let Some(subject) = pane.follow.subject.clone() else {
        return html! { <LeaseHeap {pane} /> };
    };
    let on_select = pane.follow.select.clone();
    html! { <div class="panel learn-inspector"><Inspector {pane} {subject} {on_select} has_actions=true /></div> }
}
