//! Performs the effects that belong to the root component and to the playground.

use yew::prelude::*;

use super::{
    learn::{go_editor, splitters},
    shortcuts_dialog,
};
use ui_base::platform::{browser, focus, storage::Key};
use ui_features::{screens, tab::Tab};
use ui_host::{
    effect::{AppEffect, Effect, Owner, PlaygroundEffect},
    host::{Host, use_effect_owner},
};

/// On a busy machine Yew renders several keystrokes later, and a hidden prompt would miss them.
fn show_all_panels_now(host: &Host) -> Option<()> {
    let is_covered = host.is_editor_open() || host.ui().explanation().is_some();
    browser::document()
        .filter(|_| host.ui().layout().alone.is_none() && !is_covered)?
        .query_selector("[data-alone] [data-place=console]")
        .ok()??
        .remove_attribute("inert")
        .ok()
}

#[hook]
pub(super) fn use_app_effects(host: &Host) {
    let app = host.clone();
    let perform = Callback::from(move |effect| {
        let Effect::App(effect) = effect else { return };
        match effect {
            AppEffect::FocusPrompt => {
                show_all_panels_now(&app);
                focus::focus_prompt();
            }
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
pub(super) fn use_playground_effects(host: &Host) {
    let app = host.clone();
    let perform = Callback::from(move |effect| {
        let Effect::Playground(effect) = effect else {
            return;
        };
        match effect {
            PlaygroundEffect::FocusTab(tab) => {
                browser::reveal_when_rendered(format!("#{}", tab.id()));
            }
            PlaygroundEffect::OpenEditor => go_editor::set_open(&app, true),
            PlaygroundEffect::OpenLessons => screens::select_tab(&app, Tab::Lessons),
            PlaygroundEffect::ToggleShortcutsDialog => {
                browser::toggle_popover(shortcuts_dialog::DIALOG_ID);
            }
        }
    });
    use_effect_owner(host, Some(Owner::Playground), perform);
}
