//! A caption in the transcript, and the field in which the user writes one for an earlier moment.

use yew::prelude::*;

use super::Change;
use crate::i18n::TerminalStrings as _;
use session::{CAPTION_CHARS_MAX, Caption};
use ui_base::{
    components::{Button, Field, Size, Variant},
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
    i18n::Strings,
    platform::{announce, browser, focus, keys::key_name},
};
use ui_host::host::{CaptionTarget, StableHost};

/// `on_change` is set if the user may change the caption.
pub(super) fn render_caption(
    index: usize,
    caption: &Caption,
    is_later: bool,
    on_change: Option<&Callback<Change>>,
    words: &Strings,
) -> Html {
    let edit = on_change.map(|change| {
        change.reform(move |_| Change::WriteCaption(Some(CaptionTarget::Existing(index))))
    });
    html! {
        <div key={format!("caption {index}")} class="entry" data-entry="caption" data-later={is_later.then_some("true")}
            data-tone={caption.is_question().then_some("caution")}>
            <p class="entry__caption" data-testid="caption">
                <span>{ render_prose(&caption.text) }</span>
                if let Some(onclick) = edit {
                    <button type="button" class="entry__margin" tabindex="-1" aria-live="off" aria-label={words.console().change_caption}
                        title={words.console().change_caption} {onclick}>{ icon(Glyph::Pen) }</button>
                }
            </p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub target: CaptionTarget,
    #[prop_or_default]
    pub text: AttrValue,
    pub on_change: Callback<Change>,
}

#[component]
pub(super) fn CaptionEditor(props: &Props) -> Html {
    let (words, strings, target) = (props.words, props.words.console(), props.target);
    let (text, error) = (use_state(|| props.text.clone()), use_state(String::new));
    let field = use_node_ref();
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<web_sys::HtmlElement>() {
            drop(field.focus());
        }
        browser::scroll_within_panel(".caption-editor");
    });
    let close = props.on_change.reform(|()| {
        if !focus::last_input_was_touch() {
            focus::focus_prompt();
        }
        Change::WriteCaption(None)
    });
    let save = {
        let (host, close, error) = (props.host.0.clone(), close.clone(), error.setter());
        Callback::from(move |text: AttrValue| {
            match host.write_caption(target, Caption::text_in(&text).unwrap_or(&text)) {
                Ok(()) => close.emit(()),
                Err(refusal) => error.set(words.language.localize(&refusal)),
            }
        })
    };
    let value_of = |event: &Event| {
        AttrValue::from(
            event
                .target_unchecked_into::<web_sys::HtmlInputElement>()
                .value(),
        )
    };
    let onkeydown = {
        let (save, close) = (save.clone(), close.clone());
        move |event: KeyboardEvent| {
            // The transcript and the app have their own uses for these keys.
            event.stop_propagation();
            match key_name(&event).as_str() {
                "Enter" => save.emit(value_of(&event)),
                "Escape" => close.emit(()),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let typed = text.setter();
    html! {
        <div class="entry caption-editor" role="group" aria-label={strings.caption} aria-live="off">
            <Field>
                <input type="text" ref={field} aria-label={strings.caption} placeholder={strings.caption_help} maxlength={CAPTION_CHARS_MAX.to_string()}
                    value={(*text).clone()} oninput={move |event: InputEvent| typed.set(value_of(&event))} {onkeydown} />
            </Field>
            if !error.is_empty() { <p>{ announce::render_error_and_read_aloud((*error).clone()) }</p> }
            if let CaptionTarget::Existing(_) = target {
                <Button size={Size::Small} variant={Variant::Quiet} onclick={save.reform(|_| AttrValue::default())}>{ strings.remove_caption }</Button>
            }
            <Button size={Size::Small} variant={Variant::Quiet} onclick={close.reform(|_| ())}>{ strings.cancel }</Button>
            <Button size={Size::Small} variant={Variant::Primary} onclick={save.reform(move |_| (*text).clone())}>{ strings.save_caption }</Button>
        </div>
    }
}
