//! The playground's Go editor. Go that is pasted anywhere in the app opens in it.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use ui_base::{
    command::UiCommand, components::IconButton, drawing::icon::Glyph, platform::browser,
};
use ui_features::{i18n::FeatureStrings as _, tab::Tab};
use ui_host::{
    PanelProps,
    host::{Host, PROGRAM_DRAFT_PREFIX},
};
use ui_terminal::program::{self, Program};

pub(crate) fn set_open(host: &Host, open: bool) {
    if open && host.drafts().borrow().get(PROGRAM_DRAFT_PREFIX).is_none() {
        program::import_program(
            host,
            program::DEFAULT_FILE_NAME,
            program::NEW_PROGRAM_TEMPLATE,
        );
    }
    if open {
        // The inspector has the same place.
        host.dispatch(UiCommand::Select(None));
    }
    host.dispatch(UiCommand::ShowEditor(open));
    host.notify_changed();
    let target = if open {
        ".learn-editor"
    } else {
        "[data-act=go-editor]"
    };
    browser::reveal_when_rendered(target.to_owned());
}

/// Switches to the playground, and opens the source code in its editor.
pub(crate) fn open_program(host: &Host, text: &str) {
    Tab::Playground.select(host);
    program::import_program(host, program::DEFAULT_FILE_NAME, text);
    set_open(host, true);
}

#[hook]
pub(super) fn use_pasted_go(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = browser::window().map(|window| {
            EventListener::new_with_options(&window, "paste", options, move |event| {
                _ = on_paste(&host, event);
            })
        });
        move || drop(listener)
    });
}

fn on_paste(host: &Host, event: &Event) -> Option<()> {
    // The prompt and the editors handle their own pastes.
    if event.default_prevented() || browser::element_exists("textarea:focus") {
        return None;
    }
    let clipboard = event
        .unchecked_ref::<web_sys::ClipboardEvent>()
        .clipboard_data()?;
    let text = units::normalize_text(&clipboard.get_data("text/plain").ok()?).to_string();
    host.dispatch(UiCommand::OpenGoProgram(paste::extract_go_source(&text)?));
    event.prevent_default();
    Some(())
}

pub(super) fn render(pane: PanelProps) -> Html {
    let (strings, host) = (pane.words.learn(), pane.host.clone());
    html! {
        <section class="panel learn-editor" aria-label={strings.go_editor} tabindex="-1">
            <Program ..pane />
            <IconButton icon={Glyph::Cross} label={strings.close_editor} onclick={move |_| set_open(&host, false)} />
        </section>
    }
}
