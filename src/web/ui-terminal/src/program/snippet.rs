//! The Go editor and its syntax colors, for code that is not a file of the session.

use yew::prelude::*;

use super::{
    code::Code,
    draft::Draft,
    highlight::{highlight_lines, render_piece},
};
use ui_base::{components::code_editor::Diagnostic, i18n::Strings};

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

/// Renders the editor. Ctrl+Enter calls `run`.
pub fn render_editor(
    words: &'static Strings,
    text: &str,
    errors: Vec<Diagnostic>,
    on_change: &Callback<String>,
    run: Callback<()>,
) -> Html {
    let draft = Draft {
        compile_errors: errors,
        ..Draft::new("", text)
    };
    let change = on_change.reform(|draft: Draft| draft.text.to_string());
    html! { <Code {draft} {words} {change} {run} release={units::Release::default()} /> }
}

/// Splits the compiler's output into errors. A line without a position continues the previous error.
pub fn parse_compile_errors(output: &str) -> Vec<Diagnostic> {
    let parse = |line: &str| {
        let (location, message) = line.split_once(": ").filter(|_| !line.starts_with('\t'))?;
        let mut numbers = location
            .split(':')
            .skip(1)
            .map(|number| number.parse().ok());
        Some(Diagnostic {
            line: numbers.next()??,
            column: numbers.next().flatten().unwrap_or(0),
            message: message.to_owned(),
        })
    };
    let mut errors: Vec<Diagnostic> = Vec::new();
    for line in output.lines() {
        match (parse(line), errors.last_mut()) {
            (Some(error), _) => errors.push(error),
            (None, Some(last)) => last.message.extend(["\n  ", line.trim()]),
            (None, None) => {}
        }
    }
    errors
}
