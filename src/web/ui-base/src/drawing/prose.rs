//! Renders lesson text: paragraphs with `` `code` `` and `**terms**`, and code that wraps only at
//! suitable characters.

use yew::prelude::*;

pub fn render_prose(text: &str) -> Html {
    let term = |(index, part): (usize, &str)| match index % 2 {
        1 => html! { <strong>{ part }</strong> },
        _ => html! { { part } },
    };
    let part = |(index, part): (usize, &str)| match index % 2 {
        1 => html! { <code>{ part }</code> },
        _ => part.split("**").enumerate().map(term).collect(),
    };
    text.split('`').enumerate().map(part).collect()
}

/// Returns the text without backticks and `**` markers.
pub fn strip_markup(text: &str) -> String {
    text.replace("**", "").replace('`', "")
}

/// Renders a command line so that it can wrap after a space, `,` or `=`.
pub fn render_command_line(text: &str) -> Html {
    text.split_inclusive([' ', ',', '='])
        .map(render_code_fragment)
        .collect()
}

/// Renders a Go call so that it can wrap after a space or an opening bracket, but never before a
/// closing one.
pub fn render_go_call(text: &str) -> Html {
    let mut fragments: Vec<String> = Vec::new();
    for part in text.split_inclusive([' ', '(', '{']) {
        match fragments.last_mut() {
            Some(last) if part.starts_with([')', '}']) => last.push_str(part),
            _ => fragments.push(part.to_owned()),
        }
    }
    fragments
        .iter()
        .map(|text| render_code_fragment(text))
        .collect()
}

/// The number of characters that fit in a narrow column without wrapping.
const MAX_UNBROKEN_CHARS: usize = 22;

/// Renders a piece of code that should stay on one line. If it is too long for a narrow column, it
/// can wrap after each `/`.
fn render_code_fragment(text: &str) -> Html {
    let unbreakable = |part: &str| html! { <><span class="bit">{ part }</span><wbr /></> };
    if text.chars().count() <= MAX_UNBROKEN_CHARS {
        return unbreakable(text);
    }
    text.split_inclusive('/').map(unbreakable).collect()
}
