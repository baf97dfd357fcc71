//! The Go editor and its syntax colors, for code that is not a file of the session.

use yew::prelude::*;

use super::{
    code::{Code, highlight_lines, render_piece},
    draft::Draft,
};
use ui_base::i18n::Strings;

/// Returns each line of the code, with syntax colors.
pub fn render_lines(text: &str) -> Vec<Html> {
    let breakable = |(text, color): &(String, usize)| -> Html {
        text.split_inclusive(['(', '.']).map(|part| html! { <>{ render_piece(&(part.to_owned(), *color)) }if part.ends_with('(') || part.ends_with(").") { <wbr /> }</> }).collect()
    };
    highlight_lines(text)
        .iter()
        .map(|pieces| pieces.iter().map(breakable).collect())
        .collect()
}

/// Renders the editor. `errors` holds line numbers and messages, and Ctrl+Enter calls `run`.
pub fn render_editor(
    words: &'static Strings,
    text: &str,
    errors: Vec<(u32, String)>,
    on_change: &Callback<String>,
    run: Callback<()>,
) -> Html {
    let draft = Draft {
        compile_errors: errors,
        ..Draft::new("", text)
    };
    let change = on_change.reform(|draft: Draft| draft.text.to_string());
    html! { <Code {draft} {words} {change} {run} routines={Vec::new()} beside={Vec::new()} effects={Vec::new()} looked={None} follows=false /> }
}

/// Splits the compiler's output into line numbers and messages.
pub fn parse_compile_errors(output: &str) -> Vec<(u32, String)> {
    output
        .lines()
        .filter_map(|line| {
            let (location, message) = line.split_once(": ")?;
            Some((
                location.split(':').nth(1)?.parse().ok()?,
                message.to_owned(),
            ))
        })
        .collect()
}
