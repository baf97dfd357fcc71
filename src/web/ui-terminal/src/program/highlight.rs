//! Syntax colors for read-only listings of Go.

use yew::prelude::*;

use goprogram::Highlight;
use ui_base::go;

/// The source size above which syntax highlighting is turned off, because each colored token is a
/// DOM element.
const MAX_HIGHLIGHTED_BYTES: usize = 100_000;

/// Splits Go source into lines, each a list of text pieces with their syntax color index.
pub(super) fn highlight_lines(text: &str) -> Vec<Vec<(String, usize)>> {
    let pieces = if text.len() > MAX_HIGHLIGHTED_BYTES {
        Vec::new()
    } else {
        go::syntax_highlight_spans(text)
    };
    let mut lines = vec![Vec::new()];
    let mut done = 0;
    for (end, color) in pieces.into_iter().chain([(text.len(), 0)]) {
        for (nth, part) in text[done..end].split('\n').enumerate() {
            if nth > 0 {
                lines.push(Vec::new());
            }
            if let (false, Some(line)) = (part.is_empty(), lines.last_mut()) {
                line.push((part.to_owned(), color as usize));
            }
        }
        done = end;
    }
    lines
}

pub(super) fn render_piece((text, color): &(String, usize)) -> Html {
    match color {
        0 => html! { text },
        color => html! { <span data-colour={Highlight::NAMES[*color % 5]}>{ text }</span> },
    }
}

#[cfg(test)]
mod tests {
    use super::highlight_lines;

    #[test]
    fn highlighted_source_has_one_more_line_than_newlines() {
        let count = |text: &str| highlight_lines(text).len();
        assert_eq!(
            [count(""), count("a"), count("a\n"), count("a\n\nb")],
            [1, 1, 2, 3]
        );
        assert_eq!(highlight_lines("a\nb")[1], [("b".to_owned(), 0)]);
    }
}
