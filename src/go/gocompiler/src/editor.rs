//! Editor support: syntax highlighting, and generating a `main` function for a file that lacks one.

use super::{
    parse,
    scan::Scanner,
    show, snippet,
    syntax::{Declaration, File, Function, StatementKind},
    token::Token,
};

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

/// Turns a file that only declares functions into a program. Renames the package to `main` and
/// appends a `main` function, headed by `comment`, that calls the functions with sample arguments.
/// A snippet without a package clause also gets its imports and an etcd client.
///
/// Returns `None` if the file doesn't parse, already has a `main` function, or has no function that
/// can be called this way.
pub fn with_generated_main(text: &str, comment: &str) -> Option<String> {
    append_main(text, comment).or_else(|| snippet::complete_snippet(text, comment))
}

/// Does the work of [`with_generated_main`] for a file that has a package clause.
pub(super) fn append_main(text: &str, comment: &str) -> Option<String> {
    let file = parse::parse_file(text, 0, &mut 0).0.ok()?;
    let functions = || file.declarations.iter().filter_map(as_plain_function);
    if functions().any(|function| function.name.text == "main") {
        return None;
    }
    let calls: Vec<(bool, String)> = functions()
        .filter_map(generate_sample_call_source)
        .collect();
    let (mut endless, mut returning): (Vec<_>, Vec<_>) = calls.into_iter().partition(|call| call.0);
    if returning.is_empty() {
        // If every call were a goroutine, the program would exit at once.
        returning.push(endless.pop()?);
    }
    let mut lines: Vec<String> = endless
        .iter()
        .map(|call| format!("go {}", call.1))
        .collect();
    if !endless.is_empty() && has_import(&file, "time") {
        lines.push("time.Sleep(100 * time.Millisecond)".to_owned());
    }
    lines.extend(returning.into_iter().map(|call| call.1));
    let package = file.package.as_ref()?;
    let start = package.pos as usize;
    let end = start + package.text.len();
    let body = lines.join("\n\t");
    Some(format!(
        "{}main{}\n\n// {comment}\nfunc main() {{\n\t{body}\n}}\n",
        &text[..start],
        text[end..].trim_end(),
    ))
}

fn has_import(file: &File, path: &str) -> bool {
    file.imports.iter().any(|import| import.path == path)
}

fn as_plain_function(declaration: &Declaration) -> Option<&Function> {
    match declaration {
        Declaration::Func(function) if function.receiver.is_none() => Some(function),
        _ => None,
    }
}

/// Generates Go source that calls `function` with sample arguments. Returns (whether the function
/// ends in an infinite loop, the source of the call), or `None` if no call can be generated.
fn generate_sample_call_source(function: &Function) -> Option<(bool, String)> {
    if function.name.text == "init" || function.signature.variadic {
        return None;
    }
    let arguments = function.signature.parameters.iter().map(|parameter| {
        let name = parameter.name.as_ref()?.text.to_lowercase();
        let name_contains = |part: &str| name.contains(part);
        Some(match show::format_expr(&parameter.ty).as_str() {
            "string" if name_contains("val") => "\"world\"",
            "string" => "\"hello\"",
            "int" | "int64" if name_contains("ttl") => "200",
            "int" | "int64" => "2",
            "bool" => "true",
            "context.Context" => "context.Background()",
            _ => return None,
        })
    });
    let arguments: Option<Vec<&str>> = arguments.collect();
    let last = function.body.as_ref()?.statements.last();
    let is_endless = last.is_some_and(|statement| match &statement.kind {
        StatementKind::For(is_endless) => is_endless.condition.is_none(),
        _ => false,
    });
    Some((
        is_endless,
        format!("{}({})", function.name.text, arguments?.join(", ")),
    ))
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

    #[test]
    fn go_file_without_main_gets_a_generated_main_that_calls_its_functions() {
        let text = "package src\n\nimport \"time\"\n\nfunc Put(key, value string, ttl int64) {}\n\n\
                    func Watch(key string) {\n\tfor {\n\t\ttime.Sleep(1)\n\t}\n}\n\n\
                    func odd(c chan int) {}\n";
        let program = with_generated_main(text, "Added").expect("the file has callable functions");
        assert!(program.starts_with("package main\n"), "{program}");
        let added = program
            .split_once("// Added")
            .expect("the comment is in the output")
            .1;
        assert_eq!(
            added,
            "\nfunc main() {\n\tgo Watch(\"hello\")\n\ttime.Sleep(100 * time.Millisecond)\n\t\
             Put(\"hello\", \"world\", 200)\n}\n"
        );
        assert_eq!(with_generated_main(&program, ""), None);
        assert_eq!(
            with_generated_main("package src\nfunc odd(c chan int) {}", ""),
            None
        );
        assert_eq!(with_generated_main("no program", ""), None);
    }
}
