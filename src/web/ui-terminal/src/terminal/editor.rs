//! The file editor that replaces the prompt, with Save and Discard buttons. It has Vim's keys if the user
//! ran vi.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    components::{
        Button, Variant,
        code_editor::{CodeEditor, EditorEvent, EditorKind, SaveRequest},
    },
    i18n::Strings,
    platform::{announce::Announcement, browser},
};
use ui_host::host::{EditedFile, Host};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Strings,
    pub shell: String,
    pub editing: EditedFile,
}

/// Vim shows no line after a file's final newline, and always writes that newline.
fn shown_text(file: &EditedFile) -> &str {
    file.text
        .strip_suffix('\n')
        .filter(|_| file.is_modal)
        .unwrap_or(&file.text)
}

#[component]
pub(super) fn Editor(
    Props {
        host,
        words,
        shell,
        editing,
    }: &Props,
) -> Html {
    let (text, error, is_inserting) = (
        use_state(|| AttrValue::from(shown_text(editing).to_owned())),
        use_state(|| None::<String>),
        use_state_eq(|| false),
    );
    let (strings, id) = (
        words.terminal(),
        format!(
            "editor-{}",
            shell.replace(|ch: char| !ch.is_ascii_alphanumeric(), "-")
        ),
    );
    use_effect_with(id.clone(), |id| browser::focus_by_id(id));
    let close = {
        let (host, shell) = (host.clone(), shell.clone());
        Callback::from(move |()| host.close_editor(&shell))
    };
    let on_save = {
        let (host, shell, error, close, language) = (
            host.clone(),
            shell.clone(),
            error.setter(),
            close.clone(),
            words.language,
        );
        let is_modal = editing.is_modal;
        Callback::from(move |SaveRequest { mut text, closes }| {
            if is_modal && !text.is_empty() {
                text.push('\n');
            }
            let result = host.save_edited_file(&shell, text);
            error.set(result.as_ref().err().map(|why| language.localize(why)));
            if result.is_ok() && closes {
                close.emit(());
            }
            result.is_ok()
        })
    };
    let on_event = {
        let (text, is_inserting, close) = (text.setter(), is_inserting.setter(), close.clone());
        move |event| match event {
            EditorEvent::Changed(new) => text.set(new),
            EditorEvent::ModeChanged(is_insert_mode) => is_inserting.set(is_insert_mode),
            EditorEvent::Close => close.emit(()),
            _ => {}
        }
    };
    let save = {
        let (on_save, text) = (on_save.clone(), text.to_string());
        move |_| {
            _ = on_save.emit(SaveRequest {
                text: text.clone(),
                closes: true,
            });
        }
    };
    let (kind, status) = match (editing.is_modal, *is_inserting) {
        (false, _) => (EditorKind::File, None),
        (true, false) => (EditorKind::Vi, Some(strings.editor_commands)),
        (true, true) => (EditorKind::Vi, Some(strings.editor_insert)),
    };
    html! {
        <div class="editor">
            <p>
                <b>{ &editing.path }</b>
                <Button variant={Variant::Primary} onclick={save}>{ strings.editor_save }</Button>
                <Button variant={Variant::Quiet} onclick={close.reform(|_| ())}>{ strings.editor_close }</Button>
                if !editing.is_modal { <span>{ strings.editor_keys }</span> }
            </p>
            <CodeEditor {kind} {id} label={editing.path.clone()} words={*words} text={(*text).clone()} {on_event} {on_save} />
            if let Some(status) = status { <p class="vi"><span>{ status }</span><Announcement text={status} /></p> }
            if let Some(why) = &*error { <p>{ why }<Announcement first={true} text={why.clone()} /></p> }
        </div>
    }
}
