//! Performs the effects that belong to the root component and to the Workbench.

use yew::prelude::*;

use super::{frame, learn::go_editor, shortcuts_dialog, splitters};
use ui_base::platform::{browser, focus, storage::Key};
use ui_host::{
    effect::{AppEffect, Effect, Owner, WorkbenchEffect},
    host::{Host, use_effect_owner},
};
use ui_terminal::program;

#[hook]
pub(super) fn use_app_effects(host: &Host) {
    let app = host.clone();
    let perform = Callback::from(move |effect| {
        let Effect::App(effect) = effect else { return };
        match effect {
            AppEffect::FocusPrompt => focus::focus_prompt(),
            AppEffect::SaveEdges(edges) => {
                splitters::show_edges(&edges);
                Key::PanelSizes.set(&edges.to_storage_string());
            }
            AppEffect::OpenInPlayground(text) => go_editor::open_program(&app, &text),
        }
    });
    use_effect_owner(host, Some(Owner::App), perform);
}

#[hook]
pub(super) fn use_workbench_effects(host: &Host) {
    let app = host.clone();
    let perform = Callback::from(move |effect| {
        let Effect::Workbench(effect) = effect else {
            return;
        };
        match effect {
            WorkbenchEffect::ShowPanels(layout) => _ = frame::show_panels_now(layout),
            WorkbenchEffect::SavePanels(panels) => frame::store_panel_layout(panels),
            WorkbenchEffect::FocusTab(tab) => browser::focus_by_id(tab.id()),
            WorkbenchEffect::ImportProgram(text) => {
                program::import_program(&app, program::DEFAULT_FILE_NAME, &text);
            }
            WorkbenchEffect::ToggleShortcutsDialog => {
                browser::toggle_popover(shortcuts_dialog::DIALOG_ID);
            }
        }
    });
    use_effect_owner(host, Some(Owner::Workbench), perform);
}
