//! One row of *My work*, which opens, renames or deletes what it lists.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use ui_base::{
    components::{Field, IconButton},
    drawing::icon::Glyph,
    i18n::Strings,
    platform::{browser, keys::key_name},
};

const RENAME_FIELD_ID: &str = "work-title";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub words: &'static Strings,
    pub title: String,
    pub caption: String,
    /// The Unix time of the last change, in seconds.
    pub time: u64,
    pub note: Option<&'static str>,
    pub on_open: Callback<MouseEvent>,
    /// Gets the title after each keystroke. An empty one restores the title that the contents give.
    pub on_rename: Callback<String>,
    pub on_delete: Callback<MouseEvent>,
}

#[component]
pub(super) fn Row(props: &Props) -> Html {
    let (strings, title) = (props.words.my_work(), &props.title);
    let edited = use_state_eq(|| None::<String>);
    use_effect_with(edited.is_some(), |is_editing| {
        if *is_editing {
            browser::focus_and_select(RENAME_FIELD_ID);
        }
    });
    // Each keystroke is saved, so Escape has to put this back.
    let original = use_memo(edited.is_some(), |_| title.clone());
    let setter = edited.setter();
    let set_edited = Callback::from(move |text| setter.set(text));
    if let Some(value) = (*edited).clone() {
        let (on_rename, close) = (props.on_rename.clone(), set_edited.clone());
        let oninput = set_edited.reform(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            on_rename.emit(text.trim().to_owned());
            Some(text)
        });
        let on_rename = props.on_rename.clone();
        let is_changed = value != *original;
        let onkeydown = move |event: KeyboardEvent| {
            if key_name(&event) == "Escape" && is_changed {
                on_rename.emit((*original).clone());
            }
            if matches!(key_name(&event).as_str(), "Enter" | "Escape") {
                // Enter would go on to press the button that gets the focus.
                event.prevent_default();
                close.emit(None);
            }
        };
        return html! {
            <li class="work__item">
                <Field><input id={RENAME_FIELD_ID} type="text" maxlength="100" aria-label={strings.rename} {value} {oninput} {onkeydown} onblur={set_edited.reform(|_| None)} /></Field>
            </li>
        };
    }
    let (time, shown) = (
        gradebook::format_time(browser::to_local_time(props.time)),
        title.clone(),
    );
    html! {
        <li class="work__item">
            <button type="button" class="list__row" onclick={&props.on_open}>
                <span class="text-label truncate">{ title }</span>
                <small class="text-caption truncate">{ &props.caption }</small>
                <small class="text-caption push">if let Some(note) = props.note { <b>{ note }</b>{ " · " } }{ time }</small>
            </button>
            <IconButton icon={Glyph::Pen} label={format!("{}: {title}", strings.rename)} onclick={set_edited.reform(move |_| Some(shown.clone()))} />
            <IconButton icon={Glyph::Cross} label={format!("{}: {title}", strings.delete)} onclick={&props.on_delete} />
        </li>
    }
}
