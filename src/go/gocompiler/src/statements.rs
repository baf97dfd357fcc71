//! Helpers for Go statements typed at the prompt: their imports and their variables.

use super::{
    library::import_path_for_name,
    parse::parse_file,
    scan::Scanner,
    syntax::{Declaration, ExprKind, StatementKind},
    token::{Punct, Token},
};

/// Returns the import paths that `text` needs, such as `fmt` for `fmt.Println`, plus those of the
/// packages named in `always`. Only packages in the bundled Go library are included.
pub fn infer_imports(text: &str, always: &[&str]) -> Vec<&'static str> {
    let mut names: Vec<String> = always.iter().map(|name| (*name).to_owned()).collect();
    let mut scanner = Scanner::new(text, 0);
    let mut last = Token::End;
    while let Ok((_, token)) = scanner.next_token() {
        if token == Token::End {
            break;
        }
        if let (Token::Name(name), Token::Punct(Punct::Dot)) = (&last, &token) {
            names.push(name.clone());
        }
        last = token;
    }
    names.sort_unstable();
    names.dedup();
    names
        .iter()
        .filter_map(|name| import_path_for_name(name))
        .collect()
}

/// Returns the names of the variables that statements declare outside any block, without duplicates.
pub fn declared_variables(statements: &str) -> Vec<String> {
    let text = format!("package main\nfunc main() {{ {statements}\n}}");
    let file = parse_file(&text, 0, &mut 0).0.unwrap_or_default();
    let Some(Declaration::Func(main)) = file.declarations.first() else {
        return Vec::new();
    };
    let mut names = Vec::new();
    for statement in main.body.iter().flat_map(|body| &body.statements) {
        match &statement.kind {
            StatementKind::Define(targets, ..) => {
                names.extend(targets.iter().filter_map(|target| match &target.kind {
                    ExprKind::Name(name) => Some(name.clone()),
                    _ => None,
                }));
            }
            StatementKind::Declare(declarations) => {
                for declaration in declarations {
                    if let Declaration::Var(spec) = declaration {
                        names.extend(spec.names.iter().map(|name| name.text.clone()));
                    }
                }
            }
            _ => {}
        }
    }
    names.sort_unstable();
    names.dedup();
    names
}

/// Removes trailing comments, semicolons and whitespace from a statement. Returns `text` unchanged
/// on a fatal scan error.
pub fn trim_statement(text: &str) -> &str {
    let mut scanner = Scanner::new(text, 0);
    let mut end = 0;
    while let Ok((_, token)) = scanner.next_token() {
        match token {
            Token::End => return &text[..end],
            Token::Semicolon(_) => {}
            _ => end = scanner.offset(),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statements_are_trimmed_and_their_imports_inferred() {
        assert_eq!(trim_statement("f(1) ; // x"), "f(1)");
        assert_eq!(trim_statement("f(\"//\")"), "f(\"//\")");
        assert_eq!(infer_imports("fmt.Sprint(x.y)", &["os"]), ["fmt", "os"]);
        for unterminated in ["put odd '\r", "f('ab", "f('", "f('\\", "f(\"\\", "f('a\nb"] {
            assert!(
                unterminated.starts_with(trim_statement(unterminated)),
                "{unterminated}"
            );
        }
    }
}
