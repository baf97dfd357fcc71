//! An error with its cause, and what was found for a pasted text.

use yew::prelude::*;

use super::{
    acts::Act,
    panel::{Look, Props},
    prose::{line, prose},
};
use crate::{
    browser,
    icon::{Glyph, icon},
    voice,
};
use session::errors::{KnownError, Mend};

/// Shows whether a cluster is well, where no error is known.
const LOOKS: &str = "etcdctl endpoint status --cluster -w table";

/// What was found: one error with its cause, or a list to choose from.
pub(super) fn found(props: &Props, errors: &[KnownError]) -> Html {
    let words = &props.words.errors;
    if let [only] = errors {
        return error(props, only);
    }
    let row = |error: &KnownError| {
        html! {
            <li key={error.name.clone()}>
                <button type="button" onclick={props.press(Act::Explain(error.name.clone()))}>
                    <code lang="en">{ error.title() }</code>
                </button>
            </li>
        }
    };
    let none = errors.is_empty();
    html! {
        <div class="found" data-testid="found">
            <p>{ voice::heard(if none { words.nothing } else { words.several }) }</p>
            if none {
                <ul class="chips">{ mend(props, &Mend::Here(LOOKS.to_owned())) }</ul>
            } else {
                <ul>{ for errors.iter().map(row) }</ul>
            }
        </div>
    }
}

/// An error: its cause, what helps, and the lesson about it.
pub(super) fn error(props: &Props, error: &KnownError) -> Html {
    let words = &props.words.errors;
    let lesson = props.heads.iter().find(|head| head.name == error.lesson);
    let page = format!("./errors/{}.{}", error.name, words.file);
    html! {
        <article class="error" data-testid={format!("error-{}", error.name)}>
            if props.inside() {
                <button type="button" class="button" data-kind="small"
                    onclick={props.press(Act::Look(Look::World))}>
                    { icon(Glyph::Left) }{ words.back }
                </button>
            }
            <h2 tabindex="-1" lang="en">
                <code>{ voice::heard(error.title().to_owned()) }</code>
            </h2>
            <p>{ prose((words.text)(&error.why)) }</p>
            <h3>{ words.helps }</h3>
            if error.lines.iter().any(|line| matches!(line, Mend::Here(_))) {
                <p class="aside">{ words.tries }</p>
            }
            <ul class="chips">{ for error.lines.iter().map(|line| mend(props, line)) }</ul>
            if let Some(head) = lesson {
                <button type="button" class="button" data-kind="small"
                    onclick={props.press(Act::Enter(head.name.clone()))}>
                    { icon(Glyph::Book) }{ (words.text)(&head.title) }
                </button>
            }
            <p class="aside">
                { prose(&(words.source)(&error.source)) }{ " · " }
                <a href={page} target="_blank">{ words.page }</a>
            </p>
        </article>
    }
}

/// A line that helps: a press writes one that runs here at the prompt.
fn mend(props: &Props, mend: &Mend) -> Html {
    let text = match mend {
        Mend::Here(text) => text.clone(),
        Mend::There(text) => {
            return html! {
                <li>
                    <span class="where">{ props.words.errors.there }</span>
                    <code class="there" lang="en">{ line(text) }</code>
                </li>
            };
        }
    };
    let label = (props.words.terminal.take_line)(&text);
    let code = line(&text);
    let onclick = Callback::from(move |_: MouseEvent| browser::type_in("command", &text));
    html! {
        <li>
            <button type="button" class="chip" aria-label={label} {onclick}>
                { icon(Glyph::Pen) }<code lang="en">{ code }</code>
            </button>
        </li>
    }
}
