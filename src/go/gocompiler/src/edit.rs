//! What an editor asks of a program's text: its colours, and a `main` where it has none.

use super::{
    parse,
    scan::Scanner,
    show,
    syntax::{Declaration, Doing, File, Function},
    token::Token,
};

/// What a piece of a text is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colour {
    Plain,
    Word,
    Text,
    Number,
    Comment,
}

impl Colour {
    /// Their names, each at its number.
    pub const NAMES: [&str; 5] = ["plain", "word", "text", "number", "comment"];
}

/// A text in pieces: where each ends, in bytes, and what it is. From the first mistake on all is
/// plain.
pub fn colours(text: &str) -> Vec<(usize, Colour)> {
    let mut scanner = Scanner::new(text, 0);
    let mut pieces: Vec<(usize, Colour)> = Vec::new();
    let mut add = |end: usize, colour: Colour| match pieces.last_mut() {
        Some(last) if last.1 == colour => last.0 = end,
        _ => pieces.push((end, colour)),
    };
    let mut done = 0;
    while let Ok((pos, token)) = scanner.next() {
        let (start, end) = (pos as usize, scanner.place());
        let colour = match token {
            Token::End => break,
            Token::Semicolon("newline" | "EOF") => continue,
            Token::Word(_) => Colour::Word,
            Token::Text(_) | Token::Character(_) => Colour::Text,
            Token::Int(_) | Token::Float(_) => Colour::Number,
            _ => Colour::Plain,
        };
        // Between two tokens there is nothing but blanks and comments.
        if !text[done..start].trim().is_empty() {
            add(start, Colour::Comment);
        }
        add(end, colour);
        done = end;
    }
    let rest = text[done..].trim_start();
    let comments = rest.starts_with("//") || rest.starts_with("/*");
    if done < text.len() {
        let colour = if comments {
            Colour::Comment
        } else {
            Colour::Plain
        };
        add(text.len(), colour);
    }
    pieces
}

/// A file that only declares functions, as a program that calls them: what was added stands at its
/// end, below a comment that says so. None if it has a `main`, or none of its functions can be
/// called so.
pub fn with_main(text: &str, says: &str) -> Option<String> {
    let file = parse::file(text, 0, &mut 0).0.ok()?;
    let functions = || file.declarations.iter().filter_map(function);
    if functions().any(|function| function.name.text == "main") {
        return None;
    }
    let calls: Vec<(bool, String)> = functions().filter_map(called).collect();
    let (loops, plain): (Vec<_>, Vec<_>) = calls.into_iter().partition(|call| call.0);
    if loops.is_empty() && plain.is_empty() {
        return None;
    }
    let mut lines: Vec<String> = loops.iter().map(|call| format!("go {}", call.1)).collect();
    if !loops.is_empty() && imports(&file, "time") {
        lines.push("time.Sleep(100 * time.Millisecond)".to_owned());
    }
    lines.extend(plain.into_iter().map(|call| call.1));
    let package = file.package.as_ref()?;
    let start = package.pos as usize;
    let end = start + package.text.len();
    let body = lines.join("\n\t");
    Some(format!(
        "{}main{}\n\n// {says}\nfunc main() {{\n\t{body}\n}}\n",
        &text[..start],
        text[end..].trim_end(),
    ))
}

fn imports(file: &File, path: &str) -> bool {
    file.imports.iter().any(|import| import.path == path)
}

fn function(declaration: &Declaration) -> Option<&Function> {
    match declaration {
        Declaration::Func(function) if function.receiver.is_none() => Some(function),
        _ => None,
    }
}

/// A call of a function with arguments for a try, and whether it comes to no end.
fn called(function: &Function) -> Option<(bool, String)> {
    if function.name.text == "init" || function.signature.variadic {
        return None;
    }
    let arguments = function.signature.parameters.iter().map(|parameter| {
        let name = parameter.name.as_ref()?.text.to_lowercase();
        let has = |part: &str| name.contains(part);
        Some(match show::expression(&parameter.ty).as_str() {
            "string" if has("val") => "\"world\"",
            "string" => "\"hello\"",
            "int" | "int64" if has("ttl") => "200",
            "int" | "int64" => "2",
            "bool" => "true",
            "context.Context" => "context.Background()",
            _ => return None,
        })
    });
    let arguments: Option<Vec<&str>> = arguments.collect();
    let last = function.body.as_ref()?.statements.last();
    let loops = last.is_some_and(|statement| match &statement.kind {
        Doing::For(loops) => loops.condition.is_none(),
        _ => false,
    });
    Some((
        loops,
        format!("{}({})", function.name.text, arguments?.join(", ")),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_have_colours_up_to_the_first_mistake() {
        let pieces = |text: &str| -> Vec<(String, Colour)> {
            let mut done = 0;
            let all = colours(text).into_iter();
            all.map(|(end, colour)| {
                let piece = text[done..end].to_owned();
                done = end;
                (piece, colour)
            })
            .collect()
        };
        let all = pieces("// 键\nvar x = \"a\" + 1 /* b */\n");
        let plain: Vec<(&str, Colour)> = all
            .iter()
            .map(|piece| (piece.0.as_str(), piece.1))
            .collect();
        assert_eq!(
            plain,
            [
                ("// 键\n", Colour::Comment),
                ("var", Colour::Word),
                (" x =", Colour::Plain),
                (" \"a\"", Colour::Text),
                (" +", Colour::Plain),
                (" 1", Colour::Number),
                (" /* b */\n", Colour::Comment),
            ]
        );
        let broken = pieces("if # 1");
        assert_eq!(broken[1], (" # 1".to_owned(), Colour::Plain));
        assert_eq!(pieces(""), []);
    }

    #[test]
    fn functions_without_a_main_get_one() {
        let text = "package src\n\nimport \"time\"\n\nfunc Put(key, value string, ttl int64) {}\n\n\
                    func Watch(key string) {\n\tfor {\n\t\ttime.Sleep(1)\n\t}\n}\n\n\
                    func odd(c chan int) {}\n";
        let whole = with_main(text, "Added").expect("it can be called");
        assert!(whole.starts_with("package main\n"), "{whole}");
        let added = whole.split_once("// Added").expect("it is shown").1;
        assert_eq!(
            added,
            "\nfunc main() {\n\tgo Watch(\"hello\")\n\ttime.Sleep(100 * time.Millisecond)\n\t\
             Put(\"hello\", \"world\", 200)\n}\n"
        );
        assert_eq!(with_main(&whole, ""), None);
        assert_eq!(with_main("package src\nfunc odd(c chan int) {}", ""), None);
        assert_eq!(with_main("no program", ""), None);
    }
}
