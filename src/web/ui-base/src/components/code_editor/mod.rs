//! The one editor for Go, files and lessons. Its parent owns the text.
//!
//! The editor is downloaded on demand. Until it has loaded, a read-only listing with the same marks stands
//! in its place, so a failed download hides nothing.

mod bridge;
mod model;

pub use model::{Diagnostic, EditorEvent, EditorKind, LineMark, LineNote, Reveal, SaveRequest};

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{Button, Size};
use crate::{
    i18n::Strings,
    platform::{announce, browser, keys::key_name},
};
use bridge::{EarlyInput, Handle};
use units::{Say as _, sentences};

enum Text {
    LoadFailed,
    Retry,
}

sentences! { Text:
    Self::LoadFailed => "Couldn’t load the editor. Your text is unchanged.", "编辑器加载失败，你的文本没有改动。";
    Self::Retry => "Try again", "重试";
}

/// Takes the text and the byte offset after a dot. Returns each member's name and type.
pub type Completer = Callback<(String, usize), Vec<(String, String)>>;

#[derive(Clone, PartialEq, Properties)]
pub struct CodeEditorProps {
    pub kind: EditorKind,
    /// Focusing the element with this ID focuses the text.
    pub id: AttrValue,
    pub label: AttrValue,
    pub words: &'static Strings,
    pub text: AttrValue,
    pub on_event: Callback<EditorEvent>,
    #[prop_or_default]
    pub lines: Vec<LineMark>,
    #[prop_or_default]
    pub errors: Vec<Diagnostic>,
    /// `None` if the editor offers no breakpoints.
    #[prop_or_default]
    pub breakpoints: Option<Vec<u32>>,
    #[prop_or_default]
    pub reveal: Option<Reveal>,
    /// Whether it stays a listing until the user clicks it, or `reveal` takes the focus.
    #[prop_or_default]
    pub is_on_demand: bool,
    /// Returns the listing's lines, with syntax colors.
    #[prop_or_default]
    pub highlight: Option<Callback<AttrValue, Vec<Html>>>,
    #[prop_or_default]
    pub complete: Option<Completer>,
    /// Returns whether the file was written.
    #[prop_or_default]
    pub on_save: Option<Callback<SaveRequest, bool>>,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Listing,
    /// The number of the attempt.
    Loading(u32),
    Failed(u32),
    Ready,
}

fn render_listing(props: &CodeEditorProps) -> Html {
    let plain = || props.text.split('\n').map(Html::from).collect();
    let lines: Vec<Html> = props
        .highlight
        .as_ref()
        .map_or_else(plain, |highlight| highlight.emit(props.text.clone()));
    let render_note = |note: &LineNote| {
        let onclick = note.action.map(|action| {
            props.on_event.reform(move |event: MouseEvent| {
                event.stop_propagation();
                EditorEvent::NoteClicked(action)
            })
        });
        html! { <i class={note.class} data-kind={note.kind} data-action={onclick.is_some().then_some("true")} {onclick}>{ &note.text }</i> }
    };
    let render_line = |(content, number): (Html, u32)| {
        let mark = props.lines.iter().find(|mark| mark.line == number);
        html! {
            <div class="code-line" data-at={mark.and_then(|mark| mark.at)} data-spot={mark.and_then(|mark| mark.is_spot.then_some("true"))}>
                { content }{ for mark.iter().flat_map(|mark| &mark.notes).map(render_note) }{ "\n" }
            </div>
        }
    };
    html! { <pre class="code-listing" tabindex="0" role="group" aria-label={&props.label}>{ for lines.into_iter().zip(1..).map(render_line) }</pre> }
}

/// Loads and mounts the editor once `status` asks for it, and passes each render's properties on.
#[hook]
fn use_editor(
    props: &CodeEditorProps,
    host: &NodeRef,
    status: &UseStateHandle<Status>,
    early: &Rc<RefCell<EarlyInput>>,
) {
    let (latest, handle) = (
        use_mut_ref(|| props.clone()),
        use_mut_ref(|| None::<Handle>),
    );
    latest.replace(props.clone());
    let (own, mounted, host, early, setter) = (
        latest.clone(),
        Rc::downgrade(&handle),
        host.clone(),
        early.clone(),
        status.setter(),
    );
    use_effect_with(**status, move |status| {
        if let Status::Loading(attempt) = *status {
            spawn_local(async move {
                let module = bridge::load_module().await;
                let (Some(handle), Some(host)) =
                    (mounted.upgrade(), host.cast::<web_sys::Element>())
                else {
                    return;
                };
                let editor = module.and_then(|module| {
                    Handle::create(&module, &host, move || own.borrow().clone(), &early.take())
                });
                setter.set(if editor.is_some() {
                    Status::Ready
                } else {
                    Status::Failed(attempt)
                });
                handle.replace(editor);
            });
        }
    });
    use_effect(move || {
        let props = latest.borrow().clone();
        handle
            .borrow()
            .iter()
            .for_each(|handle| handle.update(&props));
    });
}

#[component]
pub fn CodeEditor(props: &CodeEditorProps) -> Html {
    let status = use_state_eq(|| {
        if props.is_on_demand {
            Status::Listing
        } else {
            Status::Loading(1)
        }
    });
    let (host, early) = (use_node_ref(), use_mut_ref(EarlyInput::default));
    use_editor(props, &host, &status, &early);
    {
        let (status, id) = (status.clone(), props.id.clone());
        use_effect_with(props.reveal, move |reveal| match reveal {
            Some(reveal) if reveal.takes_focus && *status == Status::Listing => {
                status.set(Status::Loading(1));
            }
            Some(Reveal { line, .. }) if *status != Status::Ready => {
                browser::center_if_out_of_view(
                    &format!("#{id} ~ .code-listing > :nth-child({line})"),
                    ".code-listing",
                );
            }
            _ => {}
        });
    }
    let onclick = {
        let (status, early) = (status.clone(), early.clone());
        move |event: MouseEvent| {
            if matches!(*status, Status::Listing | Status::Loading(_))
                && !browser::has_text_selection()
            {
                early.borrow_mut().point = Some((event.client_x(), event.client_y()));
                status.set(if *status == Status::Listing {
                    Status::Loading(1)
                } else {
                    *status
                });
            }
        }
    };
    let onkeydown = matches!(*status, Status::Loading(_)).then(|| {
        Callback::from(move |event: KeyboardEvent| {
            let key = key_name(&event);
            if (key.chars().count() == 1
                || matches!(key.as_str(), "Enter" | "Escape" | "Backspace"))
                && !event.ctrl_key()
                && !event.meta_key()
            {
                event.prevent_default();
                event.stop_propagation();
                early.borrow_mut().keys.push(key);
            }
        })
    });
    let speech = props.words.language.speech();
    html! {
        <div class="code" data-testid={props.test_id.clone()} aria-busy={matches!(*status, Status::Loading(_)).then_some("true")} {onclick} {onkeydown}>
            <div class="code-editor" id={props.id.clone()} ref={host} tabindex="-1" />
            if let Status::Failed(attempt) = *status {
                <p class="code__failure">
                    { announce::render_error_and_read_aloud(Text::LoadFailed.say(speech)) }{ " " }
                    <Button size={Size::Small} onclick={let status = status.setter(); move |_| status.set(Status::Loading(attempt + 1))}>{ Text::Retry.say(speech) }</Button>
                </p>
            }
            if *status != Status::Ready { { render_listing(props) } }
        </div>
    }
}
