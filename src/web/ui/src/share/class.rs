//! For a class: the teacher's question to whoever opens the link, and the link as a picture that a
//! telephone reads from the wall.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::{
    host::Host,
    i18n::Words,
    work::{Order, Worker, WorkerMessage},
};

/// The question stands among a visit's half-written lines, under a name that no shell has.
const QUESTION: &str = "link/question";

/// More would be no question.
const CHARS_MAX: &str = "200";

/// What is asked with the link.
pub(super) fn question(host: &Host) -> String {
    let asked = host.drafts().borrow().get(QUESTION).cloned();
    asked.unwrap_or_default()
}

/// Asks with the link; what no line can hold was no question.
pub(super) fn ask(host: &Host, text: &str) {
    if !text.contains(char::is_control) && text != question(host) {
        *host.drafts().borrow_mut().entry(QUESTION) = text.to_owned();
    }
}

/// What the part is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) host: Host,
    pub(super) words: &'static Words,
    /// The link as it is now.
    pub(super) link: String,
    /// Makes it anew.
    pub(super) remake: Callback<()>,
    /// The question changes: what was copied doesn't ask it.
    pub(super) writes: Callback<()>,
}

/// A picture, and the link that it shows.
#[derive(Clone, Debug, PartialEq)]
struct Picture {
    link: String,
    drawn: WorkerMessage,
}

/// The question's field, and the picture's button or the picture.
#[component]
pub(super) fn ForClass(props: &Props) -> Html {
    let words = &props.words.share;
    let asked = use_state_eq(|| false);
    let picture = use_drawn(&props.link, *asked);
    // Kept with each letter: the panel is drawn anew while somebody writes.
    let oninput = {
        let (host, writes) = (props.host.clone(), props.writes.clone());
        Callback::from(move |event: InputEvent| {
            writes.emit(());
            let field = event.target();
            if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
                ask(&host, &field.value());
            }
        })
    };
    let onchange = props.remake.reform(|_: Event| ());
    let draw = {
        let asked = asked.setter();
        Callback::from(move |_: MouseEvent| asked.set(true))
    };
    html! {
        <>
            <label class="share-row">
                <span>{ words.question }</span>
                <input type="text" class="field" maxlength={CHARS_MAX} {oninput}
                    {onchange}
                    value={question(&props.host)} placeholder={words.question_like} />
            </label>
            { match &picture {
                None => html! {
                    <button type="button" class="button" onclick={draw}>{ words.picture }</button>
                },
                Some(WorkerMessage::Drawn(side, path)) => code(*side, path, props.words),
                Some(WorkerMessage::TooLong) => html! { <p>{ words.no_picture }</p> },
                Some(_) => html! { <p>{ words.no_worker }</p> },
            } }
        </>
    }
}

/// The picture of a link, once it was asked for. A question that is written first changes the link
/// while the press is still heard: the picture follows.
#[hook]
fn use_drawn(link: &str, asked: bool) -> Option<WorkerMessage> {
    let picture = use_state_eq(|| None::<Picture>);
    let worker = use_mut_ref(|| None::<Worker>);
    {
        let picture = picture.setter();
        use_effect_with((link.to_owned(), asked), move |(link, asked)| {
            let shown = link.clone();
            let told = Callback::from(move |drawn| {
                let link = shown.clone();
                picture.set(Some(Picture { link, drawn }));
            });
            let order = asked.then(|| Order::Draw(link.clone()));
            worker.replace(order.and_then(|order| Worker::start(&order, told)));
        });
    }
    let current = picture.as_ref().filter(|picture| picture.link == link);
    current.map(|current| current.drawn.clone())
}

/// The picture, dark on light in every theme, with the margin that readers need.
fn code(side: u64, path: &str, words: &Words) -> Html {
    let all = side + 8;
    html! {
        <svg class="qr" role="img" aria-label={words.share.picture}
            viewBox={format!("-4 -4 {all} {all}")} shape-rendering="crispEdges">
            <path fill="#fff" d={format!("M-4-4h{all}v{all}h-{all}z")} />
            <path fill="#000" d={path.to_owned()} />
        </svg>
    }
}
