//! Widgets shared by the viewer's screens, such as copy buttons, table headers and the "Show more"
//! button.

use database::figures;
use ui_base::{
    components::{Button, Field, Size},
    i18n::Language,
    platform::{browser, clipboard},
};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::strings::ViewerText;

/// The number of rows that a list shows initially.
pub(crate) const PAGE_ROWS: usize = 100;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyProps {
    pub(crate) language: Language,
    /// The button's label.
    pub(crate) label: String,
    /// The text to copy.
    pub(crate) text: AttrValue,
}

/// The time for which a copy button shows the result of copying.
const COPY_FEEDBACK_MS: i32 = 2_000;

/// A button that copies text and reports whether that worked. It is disabled if the text is empty.
#[component]
pub(crate) fn CopyButton(props: &CopyProps) -> Html {
    // The text of the last attempt, and whether it was copied.
    let copied = use_state(|| None::<(AttrValue, bool)>);
    let click_count = use_mut_ref(|| 0_u32);
    let label = match copied.as_ref().filter(|(text, _)| *text == props.text) {
        Some((_, true)) => props.language.localize(&ViewerText::Copied),
        Some((_, false)) => props.language.localize(&ViewerText::NotCopied),
        None => props.label.clone(),
    };
    let onclick = {
        let (text, copied) = (props.text.clone(), copied.setter());
        Callback::from(move |_: MouseEvent| {
            let (text, result) = (text.clone(), copied.clone());
            clipboard::copy(text.to_string(), move |is_copied| {
                result.set(Some((text, is_copied)));
            });
            *click_count.borrow_mut() += 1;
            let (this_click, click_count, copied) =
                (*click_count.borrow(), click_count.clone(), copied.clone());
            spawn_local(async move {
                browser::sleep_ms(COPY_FEEDBACK_MS).await;
                // A later click restarts the timer.
                if *click_count.borrow() == this_click {
                    copied.set(None);
                }
            });
        })
    };
    html! {
        <Button size={Size::Small} {onclick} disabled={props.text.is_empty()}>
            <span aria-live="polite">{ label }</span>
        </Button>
    }
}

/// Renders a command line so that it never wraps inside a flag, or between a flag and its value.
pub(crate) fn render_command_line(text: &str) -> Html {
    let mut args = text.split(' ').peekable();
    let mut parts = Vec::new();
    while let Some(arg) = args.next() {
        let is_flag = arg.starts_with('-') && arg != "--" && !arg.contains('=');
        let value = args.next_if(|next| is_flag && !next.starts_with('-'));
        parts.push(match value {
            Some(value) => html! { <span class="as-one">{ format!("{arg} {value}") }</span> },
            None if arg.starts_with('-') => html! { <span class="as-one">{ arg }</span> },
            None => html! { { arg } },
        });
        if args.peek().is_some() {
            parts.push(html! { { " " } });
        }
    }
    parts.into_iter().collect()
}

fn render_script(text: &str) -> Html {
    let line = |line: &str| html! { <span class={line.trim_start().starts_with('#').then_some("muted")}>{ line }</span> };
    text.split_inclusive('\n').map(line).collect()
}

/// Renders a command line or a script with a button that copies it.
pub(crate) fn copyable_command(language: Language, text: &str) -> Html {
    html! {
        <div class="line">
            if text.contains('\n') { <pre lang="en">{ render_script(text) }</pre> } else { <code>{ render_command_line(text) }</code> }
            <CopyButton {language} label={language.localize(&ViewerText::Copy)} text={text.to_owned()} />
        </div>
    }
}

/// Renders a table's header row.
pub(crate) fn table_header(language: Language, columns: &[ViewerText]) -> Html {
    let head = |label: &ViewerText| html! { <th scope="col">{ language.localize(label) }</th> };
    html! { <thead><tr>{ for columns.iter().map(head) }</tr></thead> }
}

/// Renders the "Show more" button, or nothing if no rows remain.
pub(crate) fn show_more_button(
    language: Language,
    remaining: u64,
    onclick: Callback<MouseEvent>,
) -> Html {
    if remaining == 0 {
        return Html::default();
    }
    html! {
        <Button size={Size::Small} {onclick}>
            { language.localize(&ViewerText::ShowMore(figures::format_count(remaining))) }
        </Button>
    }
}

/// Renders the search field of a list.
pub(crate) fn render_filter_field(language: Language, filter: &UseStateHandle<String>) -> Html {
    let set = filter.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        set.set(input_value(&event).unwrap_or_default());
    });
    html! {
        <Field>
            <input type="text" aria-label={language.localize(&ViewerText::Filter)}
                placeholder={language.localize(&ViewerText::FilterPlaceholder)} spellcheck="false" autocapitalize="off" autocorrect="off"
                autocomplete="off" value={(**filter).clone()} {oninput} />
        </Field>
    }
}

/// Returns the value of the `<input>` or `<select>` that an event came from.
pub(crate) fn input_value(event: &Event) -> Option<String> {
    let target = event.target()?;
    match target.dyn_into::<HtmlInputElement>() {
        Ok(field) => Some(field.value()),
        Err(target) => Some(target.dyn_into::<HtmlSelectElement>().ok()?.value()),
    }
}
