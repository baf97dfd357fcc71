//! Renders a command so that it wraps only between words.

use yew::prelude::*;

/// Renders a command line after a `$` prompt, emphasizing the subcommand of known programs such as
/// `etcdctl`.
pub fn render_command(text: &str) -> Html {
    let has_verb = matches!(
        text.split(' ').next(),
        Some("etcdctl" | "etcdutl" | "sim" | "kubectl" | "go")
    );
    let word = |(index, word): (usize, &str)| {
        html! { <>{ " " }<span class={(index == 1 && has_verb).then_some("verb")}>{ word }</span></> }
    };
    html! { <code><i aria-hidden="true">{ "$" }</i>{ for text.split(' ').enumerate().map(word) }</code> }
}
