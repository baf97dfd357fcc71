//! Renders a stage's text: `**terms**` and `` `code` `` in captions, and commands that wrap only between
//! words.

use yew::prelude::*;

use crate::lesson::prose::prose;

pub(super) fn caption(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        1 => html! { <strong>{ part }</strong> },
        _ => prose(part),
    };
    text.split("**").enumerate().map(part).collect()
}

/// A caption without its markup.
pub(super) fn plain(text: &str) -> String {
    text.replace("**", "").replace('`', "")
}

/// The second word, which is the verb, stands out.
pub(super) fn command(text: &str) -> Html {
    let word = |(index, word): (usize, &str)| {
        html! { <>{ " " }<span class={(index == 1).then_some("verb")}>{ word }</span></> }
    };
    html! { <code><i aria-hidden="true">{ "$" }</i>{ for text.split(' ').enumerate().map(word) }</code> }
}
