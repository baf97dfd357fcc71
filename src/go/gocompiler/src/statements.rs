//! Finds out what a piece of Go needs from its tokens alone.

use super::{
    library::import_path_for_name,
    scan::Scanner,
    token::{Punct, Token},
};

/// Returns the tokens of `text` up to the first fatal scan error.
fn tokens(text: &str) -> impl Iterator<Item = Token> {
    let mut scanner = Scanner::new(text, 0);
    std::iter::from_fn(move || Some(scanner.next_token().ok()?.1))
        .take_while(|token| *token != Token::End)
}

pub(super) fn is_only_comments(text: &str) -> bool {
    matches!(Scanner::new(text, 0).next_token(), Ok((_, Token::End)))
}

/// Whether `text` uses `name`, and only as the first argument of calls.
pub(super) fn only_passes_on(text: &str, name: &str) -> bool {
    let tokens: Vec<Token> = tokens(text).collect();
    let is_name = |token: &Token| matches!(token, Token::Name(text) if text == name);
    let arguments = tokens.windows(3).filter(|window| {
        matches!(window, [Token::Punct(Punct::Open), token, Token::Punct(Punct::Comma | Punct::Close)] if is_name(token))
    });
    let count = tokens.iter().filter(|token| is_name(token)).count();
    count > 0 && arguments.count() == count
}

/// Returns both names of each `a.b` in `text`, without duplicates.
pub(super) fn qualified_names(text: &str) -> Vec<(String, String)> {
    let tokens: Vec<Token> = tokens(text).collect();
    let pairs = tokens.windows(3).filter_map(|window| match window {
        [
            Token::Name(qualifier),
            Token::Punct(Punct::Dot),
            Token::Name(name),
        ] => Some((qualifier.clone(), name.clone())),
        _ => None,
    });
    let mut pairs: Vec<_> = pairs.collect();
    pairs.sort_unstable();
    pairs.dedup();
    pairs
}

/// Returns the import paths that `text` needs, such as `fmt` for `fmt.Println`. Only packages in the
/// bundled Go library are included.
pub(super) fn infer_imports(text: &str) -> Vec<&'static str> {
    let names = qualified_names(text);
    let mut paths: Vec<_> = names
        .iter()
        .filter_map(|(name, _)| import_path_for_name(name))
        .collect();
    paths.dedup();
    paths
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_are_inferred_up_to_a_scan_error() {
        assert_eq!(
            infer_imports("fmt.Sprint(x.y, os.Args, os.Stdin)"),
            ["fmt", "os"]
        );
        for unterminated in ["odd '\r", "f('ab", "f('", "f('\\", "f(\"\\", "f('a\nb"] {
            assert_eq!(infer_imports(&format!("os.Exit {unterminated}")), ["os"]);
        }
    }
}
