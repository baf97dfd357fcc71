//! A file that is edited where the prompt was: a field with its text, and two buttons.
//!
//! Where vi was asked for, keys are first commands, as [`Vi`] has them. A line `:wq` of its own is
//! never meant as text.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{
    modal::{Modal, foot},
    tabs::tab_id,
    vi::{Foot, Then, Vi},
};
use crate::{
    host::{Editing, Host},
    i18n::Words,
    voice::Aloud,
};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Words,
    pub shell: String,
    pub editing: Editing,
}

/// What a line of its own means in vi.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Leave {
    Saving,
    Dropping,
}

/// What a word of vi does.
fn leave(word: &str) -> Option<Leave> {
    match word {
        ":w" | ":wq" | ":x" | ":wq!" | ":x!" => Some(Leave::Saving),
        ":q" | ":q!" => Some(Leave::Dropping),
        _ => None,
    }
}

/// The command on the line before `at`, in letters of UTF-16, and the text without that line.
fn command(text: &str, at: usize) -> Option<(Leave, String)> {
    let units: Vec<u16> = text.encode_utf16().collect();
    let head = String::from_utf16_lossy(units.get(..at)?);
    let tail = String::from_utf16_lossy(&units[at..]);
    let (before, line) = match head.rfind('\n') {
        Some(end) => (&head[..=end], &head[end + 1..]),
        None => ("", head.as_str()),
    };
    let leave = leave(line)?;
    let rest = match tail.strip_prefix('\n') {
        Some(rest) => format!("{before}{rest}"),
        // Nothing follows: the line began behind a line's end that was there.
        None => format!("{before}{tail}"),
    };
    Some((leave, rest))
}

/// What keys do: Ctrl+S, a line of vi's, and all that vi does where it was asked for.
fn keys(
    (field, modal): (&NodeRef, Option<Modal>),
    save: &Callback<String>,
    close: &Callback<()>,
) -> Callback<KeyboardEvent> {
    let (field, save, close) = (field.clone(), save.clone(), close.clone());
    Callback::from(move |event: KeyboardEvent| {
        event.stop_propagation();
        let Some(field) = field.cast::<HtmlTextAreaElement>() else {
            return;
        };
        let control = event.ctrl_key() || event.meta_key();
        let at = field.selection_start().ok().flatten().unwrap_or(0);
        let types = modal
            .as_ref()
            .is_none_or(|modal| modal.vi.borrow().inserts());
        let leave = match event.key().as_str() {
            "s" | "o" if control => Some((Leave::Saving, field.value())),
            "Enter" if types => command(&field.value(), at as usize),
            _ => None,
        };
        match leave {
            Some((Leave::Saving, text)) => save.emit(text),
            Some((Leave::Dropping, _)) => close.emit(()),
            None => return modal.iter().for_each(|modal| modal.key(&event)),
        }
        event.prevent_default();
    })
}

/// The file's field, and where vi was asked for, what it does there.
#[hook]
fn use_modal(props: &Props, write: &Callback<String, bool>, close: &Callback<()>) -> Modal {
    let (field, line) = (use_node_ref(), use_node_ref());
    let vi = use_mut_ref(Vi::default);
    let foot = use_state_eq(Foot::default);
    let modal = Modal {
        field,
        line,
        vi,
        foot,
        write: write.clone(),
        close: close.clone(),
    };
    let (begins, is_vi) = (modal.clone(), props.editing.modal);
    use_effect_with((), move |()| {
        if let Some(field) = begins.field.cast::<HtmlTextAreaElement>() {
            // At the top, where one reads first.
            field.set_selection_range(0, 0).ok();
            field.focus().ok();
        }
        if is_vi {
            begins.change(|vi, page| {
                *vi = Vi::new(page.clone());
                Then::Stays
            });
        }
    });
    modal
}

#[component]
pub(super) fn Editor(props: &Props) -> Html {
    let trouble = use_state(|| None::<String>);
    let write = {
        let (host, shell, trouble) = (props.host.clone(), props.shell.clone(), trouble.clone());
        let language = props.words.language;
        Callback::from(move |text: String| {
            let refused = host.write_edited(&shell, text).err();
            let written = refused.is_none();
            trouble.set(refused.map(|why| language.say(&why)));
            written
        })
    };
    let close = {
        let (host, shell) = (props.host.clone(), props.shell.clone());
        Callback::from(move |()| host.close_edited(&shell))
    };
    let save = {
        let (write, close) = (write.clone(), close.clone());
        Callback::from(move |text: String| {
            if write.emit(text) {
                close.emit(());
            }
        })
    };
    let modal = use_modal(props, &write, &close);
    let field = modal.field.clone();
    let vi = props.editing.modal.then(|| modal.clone());
    let onkeydown = keys((&field, vi.clone()), &save, &close);
    let oninput = vi
        .clone()
        .map(|modal| Callback::from(move |_: InputEvent| modal.input()));
    let onpointerup = vi.map(|modal| Callback::from(move |tap: PointerEvent| modal.tap(&tap)));
    let words = &props.words.terminal;
    let text = field.clone();
    let saved = Callback::from(move |_: MouseEvent| {
        if let Some(field) = text.cast::<HtmlTextAreaElement>() {
            save.emit(field.value());
        }
    });
    let closed = close.reform(|_: MouseEvent| ());
    let id = format!("editor-{}", tab_id(&props.shell));
    html! {
        <div class="editor">
            <p>
                <label for={id.clone()}>{ &props.editing.path }</label>
                <button class="button" data-kind="main" onclick={saved}>
                    { words.editor_save }
                </button>
                <button class="button" data-kind="quiet" onclick={closed}>
                    { words.editor_close }
                </button>
                if !props.editing.modal { <span>{ words.editor_keys }</span> }
            </p>
            <textarea ref={field} {id} spellcheck="false" autocapitalize="off"
                autocomplete="off" {onkeydown} {oninput} {onpointerup}
                defaultvalue={props.editing.text.clone()} />
            if props.editing.modal { { foot(props.words, &modal) } }
            if let Some(why) = &*trouble {
                <p>{ why }<Aloud first={true} text={why.clone()} /></p>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_of_vi_leaves_no_trace() {
        let told = |text: &str, at| command(text, at);
        assert_eq!(told("a\n:wq", 5), Some((Leave::Saving, "a\n".to_owned())));
        assert_eq!(
            told("a\n:x\nb", 4),
            Some((Leave::Saving, "a\nb".to_owned()))
        );
        assert_eq!(told("é\n:q!", 5), Some((Leave::Dropping, "é\n".to_owned())));
        assert_eq!(told("a: :wq", 6), None);
        assert_eq!(told(":wq", 1), None);
    }
}
