//! The viewer's start screen, which explains which files it can open and how to get a snapshot.

use database::{SNAPSHOT_COMMANDS, SnapshotCommand};
use js_sys::{Array, Reflect};
use ui_base::{
    assets,
    components::{Button, FileButton, Variant},
    drawing::prose::render_prose,
    i18n::Language,
    platform::browser,
};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::widgets::copyable_command;
use crate::strings::ViewerText;

/// The name of the global function, defined by `boot.js`, that opens files in the viewer.
const OPEN_FILES_FUNCTION: &str = "etcdscopeView";

/// Opens the files that the user selected in a file input, after emitting `on_select`.
fn open_selected_files(event: &Event, on_select: &Callback<()>) -> Option<()> {
    let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
    let files = Reflect::get(&input, &"files".into()).ok()?;
    // Copy the list before clearing the input. Clearing it lets the user select the same file
    // again.
    let files = Array::from(&files);
    input.set_value("");
    if files.length() > 0 {
        on_select.emit(());
        browser::call_method(&js_sys::global(), OPEN_FILES_FUNCTION, &files);
    }
    Some(())
}

/// Renders a button that opens the browser's file or directory picker.
fn file_picker(
    label: String,
    variant: Variant,
    is_directory: bool,
    on_select: Callback<()>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        // This fails only if the event has no input element, and then nothing was selected.
        let _ = open_selected_files(&event, &on_select);
    });
    html! {
        <FileButton {variant} is_directory={is_directory} {onchange}>
            { label }
        </FileButton>
    }
}

/// Renders the "Open a file" and "Open a directory" buttons.
pub(super) fn render_open_buttons(language: Language) -> Html {
    html! {
        <div class="inline inline--wrap">
            { file_picker(language.localize(&ViewerText::OpenFile), Variant::Primary, false, Callback::noop()) }
            { file_picker(language.localize(&ViewerText::OpenFolder), Variant::Normal, true, Callback::noop()) }
        </div>
    }
}

/// Renders the button that opens another file for comparison.
pub(super) fn render_compare_button(language: Language, on_select: Callback<()>) -> Html {
    file_picker(
        language.localize(&ViewerText::CompareWithAnother),
        Variant::Quiet,
        false,
        on_select,
    )
}

/// The URL of the small example snapshot that ships with the web app.
const EXAMPLE_URL: &str = "./lessons/shop.db.gz";

/// Downloads the example snapshot and opens it as if the user had selected it.
async fn open_example() -> Option<()> {
    let blob = assets::fetch_body(EXAMPLE_URL, "blob").await?;
    let file = File::new_with_blob_sequence(&Array::of1(&blob), "shop.db.gz").ok()?;
    browser::call_method(&js_sys::global(), OPEN_FILES_FUNCTION, &file);
    Some(())
}

#[derive(Clone, PartialEq, Properties)]
struct ExampleProps {
    language: Language,
}

/// The button that opens the example snapshot. It shows an error if the download fails.
#[component]
fn ExampleButton(props: &ExampleProps) -> Html {
    let failed = use_state(|| false);
    let onclick = {
        let failed = failed.setter();
        Callback::from(move |_: MouseEvent| {
            let failed = failed.clone();
            spawn_local(async move { failed.set(open_example().await.is_none()) });
        })
    };
    html! {
        <>
            <Button {onclick}>
                { props.language.localize(&ViewerText::Example) }
            </Button>
            if *failed { <small role="alert">{ props.language.localize(&ViewerText::NoExample) }</small> }
        </>
    }
}

pub(super) fn start_screen(language: Language) -> Html {
    let method = |method: &SnapshotCommand| {
        let name = match method.place {
            "" => language.localize(&ViewerText::Standalone),
            platform => platform.to_owned(),
        };
        html! {
            <li>
                <h4>{ name }</h4>
                { copyable_command(language, method.line) }
                if !method.folder.is_empty() {
                    <small>{ render_prose(&language.localize(&ViewerText::SavedIn(method.folder))) }</small>
                }
            </li>
        }
    };
    html! {
        <div class="empty-place">
            <p class="headline">{ render_prose(&language.localize(&ViewerText::DropPrompt)) }</p>
            <div class="inline inline--wrap">
                { render_open_buttons(language) }
                <ExampleButton {language} />
            </div>
            <section>
                <h3>{ language.localize(&ViewerText::HowTo) }</h3>
                <ul class="ways">{ for SNAPSHOT_COMMANDS.iter().map(method) }</ul>
            </section>
        </div>
    }
}
