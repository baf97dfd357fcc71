//! The row of controls above the playground's console.

use yew::prelude::*;

use super::{go_editor, scenes};
use crate::views::time_bar::render_undo_buttons;
use ui_base::{
    command::{Alone, LayoutCommand},
    components::{Button, Size, Variant},
    platform::browser,
};
use ui_features::{i18n::FeatureStrings as _, tab::is_lesson_session};
use ui_host::{
    PanelProps,
    host::{Session, use_host_value},
};
use ui_terminal::terminal::render_find_button;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: PanelProps,
    /// Whether the Go editor is open and not covered.
    pub is_code_in_view: bool,
}

#[component]
pub(super) fn Toolbar(props: &Props) -> Html {
    let (pane, is_code_in_view) = (&props.pane, props.is_code_in_view);
    let (host, words) = (&pane.host, pane.words);
    let (is_guided, has_named_shells, is_alone, ..) = use_host_value(host, |host| {
        (
            host.read(Session::is_guided),
            host.has_named_shells(),
            host.ui().layout().alone == Some(Alone::Console),
            (host.can_undo(), host.can_redo(), host.is_startup_complete()),
        )
    });
    // An iframe keeps to the cluster of its page.
    let can_replace = !(is_guided || has_named_shells && browser::is_in_iframe());
    let editor_host = host.clone();
    let toggle_editor = move |_| go_editor::set_open(&editor_host, !is_code_in_view);
    html! {
        <>
            if can_replace { { scenes::render_scenes_menu(pane) } }
            <Button variant={Variant::Quiet} size={Size::Small} act="go-editor" title={words.learn().run_go}
                is_expanded={is_code_in_view} onclick={toggle_editor}>{ "Go" }</Button>
            { render_find_button(pane) }
            <span class="grow" />
            if !is_guided { { render_undo_buttons(host, words) } }
            if is_alone { { render_show_all_button(pane) } }
        </>
    }
}

/// Renders the button that leaves a place which is shown alone.
pub(super) fn render_show_all_button(pane: &PanelProps) -> Html {
    let label = match pane.host.read(is_lesson_session) {
        true => pane.words.app.back_to_lesson,
        false => pane.words.app.show_all,
    };
    html! { <Button variant={Variant::Quiet} size={Size::Small} act="show-all" onclick={pane.host.on_click(LayoutCommand::ShowAll)}>{ label }</Button> }
}
