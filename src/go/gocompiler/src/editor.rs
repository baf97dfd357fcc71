//! Syntax highlighting for the editor.

use super::{scan::Scanner, token::Token};

/// The syntax highlighting class of a span of Go source. `Word` is a keyword, and `Text` is a
/// string or rune literal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    Plain,
    Word,
    Text,
    Number,
    Comment,
}

impl Highlight {
    /// The name of each class, indexed by its discriminant.
    pub const NAMES: [&str; 5] = ["plain", "word", "text", "number", "comment"];
}

/// Splits Go source into consecutive spans for syntax highlighting. Returns each span's end offset
/// in bytes and its class. The text after the first fatal scan error is not tokenized.
pub fn highlight(text: &str) -> Vec<(usize, Highlight)> {
    let mut scanner = Scanner::new(text, 0);
    let mut spans: Vec<(usize, Highlight)> = Vec::new();
    let mut add = |end: usize, class: Highlight| match spans.last_mut() {
        Some(last) if last.1 == class => last.0 = end,
        _ => spans.push((end, class)),
    };
    let mut offset = 0;
    while let Ok((pos, token)) = scanner.next_token() {
        let (start, end) = (pos as usize, scanner.offset());
        let class = match token {
            Token::End => break,
            Token::Semicolon("newline" | "EOF") => continue,
            Token::Keyword(_) => Highlight::Word,
            Token::Text(_) | Token::Rune(_) => Highlight::Text,
            Token::Int(_) | Token::Float(_) => Highlight::Number,
            _ => Highlight::Plain,
        };
        // Anything other than whitespace between two tokens is a comment.
        if !text[offset..start].trim().is_empty() {
            add(start, Highlight::Comment);
        }
        add(end, class);
        offset = end;
    }
    let rest = text[offset..].trim_start();
    let is_comment = rest.starts_with("//") || rest.starts_with("/*");
    if offset < text.len() {
        let class = if is_comment {
            Highlight::Comment
        } else {
            Highlight::Plain
        };
        add(text.len(), class);
    }
    spans
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn highlighting_stops_at_the_first_scan_error() {
        let spans_of = |text: &str| -> Vec<(String, Highlight)> {
            let mut offset = 0;
            let spans = highlight(text).into_iter();
            spans
                .map(|(end, class)| {
                    let span = text[offset..end].to_owned();
                    offset = end;
                    (span, class)
                })
                .collect()
        };
        let spans = spans_of("// 键\nvar x = \"a\" + 1 /* b */\n");
        let actual: Vec<(&str, Highlight)> =
            spans.iter().map(|span| (span.0.as_str(), span.1)).collect();
        assert_eq!(
            actual,
            [
                ("// 键\n", Highlight::Comment),
                ("var", Highlight::Word),
                (" x =", Highlight::Plain),
                (" \"a\"", Highlight::Text),
                (" +", Highlight::Plain),
                (" 1", Highlight::Number),
                (" /* b */\n", Highlight::Comment),
            ]
        );
        let broken = spans_of("if # 1");
        assert_eq!(broken[1], (" # 1".to_owned(), Highlight::Plain));
        assert_eq!(spans_of(""), []);
    }
}
