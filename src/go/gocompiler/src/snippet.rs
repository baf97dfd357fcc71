//! Completes a snippet that was copied from an article, such as one function, into a program.

use super::{
    editor::append_main, infer_imports, library::current_import_path, parse, syntax::File,
};

const PACKAGE_CLAUSE: &str = "package main\n\n";

/// The variables that snippets use without declaring them: each name and its declaration.
const IMPLICIT_VARIABLES: [(&str, &str); 2] = [
    ("ctx", "var ctx = context.Background()"),
    (
        "cli",
        "var cli, _ = clientv3.New(clientv3.Config{\n\tEndpoints: []string{\"127.0.0.1:2379\"},\n})",
    ),
];

fn parse_declarations(text: &str) -> Option<File> {
    parse::parse_file(&format!("{PACKAGE_CLAUSE}{text}"), 0, &mut 0)
        .0
        .ok()
}

/// Adds whatever is missing of the package clause, imports, client and `main`. Returns `None` if
/// `text` has a package clause, or is neither declarations nor statements.
pub(super) fn complete_snippet(text: &str, comment: &str) -> Option<String> {
    let text = Some(text.trim()).filter(|text| text.contains('('))?;
    let readings = [
        format!("{text}\n"),
        // The last brace is easily lost when copying.
        format!("{text}\n}}\n"),
        wrap_statements(text),
    ];
    let (file, mut body) = readings
        .into_iter()
        .find_map(|body| Some((parse_declarations(&body)?, body)))?;
    if let Some(program) = append_main(&format!("{PACKAGE_CLAUSE}{body}"), comment) {
        body = program.replacen(PACKAGE_CLAUSE, "", 1);
    } else if !body.contains("func main()") {
        body = format!("{body}\n// {comment}\nfunc main() {{\n}}\n");
    }
    for (name, declaration) in IMPLICIT_VARIABLES {
        if is_undeclared(&body, name) {
            body = format!("{body}\n{declaration}\n");
        }
    }
    let imports: String = infer_imports(&body, &[])
        .into_iter()
        .filter(|path| {
            let mut imported = file.imports.iter();
            !imported.any(|import| package_name(&import.path) == package_name(path))
                && is_undeclared(&body, package_name(path))
        })
        .map(|path| format!("import {:?}\n", current_import_path(path)))
        .collect();
    Some(format!("{PACKAGE_CLAUSE}{imports}\n{body}"))
}

/// Puts statements into `main`, with sample values for `key` and `value`, and time for goroutines to run.
fn wrap_statements(text: &str) -> String {
    let samples = [("key", "hello"), ("value", "world")].into_iter();
    let is_argument = |name: &str| {
        [",", ")"]
            .iter()
            .any(|end| text.contains(&format!(", {name}{end}")))
            && !text.contains(&format!("{name} :="))
    };
    let samples = samples.filter(|(name, _)| is_argument(name) && is_undeclared(text, name));
    let mut lines: Vec<String> = samples
        .map(|(name, value)| format!("{name} := {value:?}"))
        .collect();
    lines.push(text.to_owned());
    if text
        .lines()
        .last()
        .is_some_and(|line| line.starts_with("go "))
    {
        lines.push("time.Sleep(time.Minute)".to_owned());
    }
    format!("func main() {{\n{}\n}}\n", indent(&lines.join("\n")))
}

/// Indents statements by one level, unless that would change a raw string.
fn indent(text: &str) -> String {
    if text.contains('`') {
        return text.to_owned();
    }
    let lines = text.lines().map(|line| {
        if line.is_empty() {
            String::new()
        } else {
            format!("\t{line}")
        }
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn package_name(path: &str) -> &str {
    match path {
        "go.etcd.io/etcd/client/v3" => "clientv3",
        _ => path.rsplit('/').next().unwrap_or(path),
    }
}

/// Returns whether `name` is used, but no line looks like its declaration as a variable.
fn is_undeclared(text: &str, name: &str) -> bool {
    let declares = |line: &str| {
        let line = line.trim_start();
        let rest = line.strip_prefix("var ").unwrap_or(line).strip_prefix(name);
        rest.is_some_and(|rest| rest.starts_with([' ', ',']))
            && (line.starts_with("var ") || !line.contains(" = "))
    };
    let mut words = text.split(|ch: char| !ch.is_alphanumeric());
    words.any(|word| word == name) && !text.lines().any(declares)
}

#[cfg(test)]
mod tests {
    use crate::{compile, package_loader, with_generated_main};

    #[test]
    fn statements_are_indented_and_import_the_current_client() {
        let program = with_generated_main("cli.Get(ctx, \"a\")", "").expect("it is a statement");
        assert!(program.contains("func main() {\n\tcli.Get("), "{program}");
        assert!(
            program.contains("\"go.etcd.io/etcd/client/v3\""),
            "{program}"
        );
    }

    #[test]
    fn snippets_become_programs_that_compile() {
        for snippet in [
            "// Saves.\nfunc Save(key string) {\n\tfmt.Println(cli.Put(ctx, key, key))\n}",
            "func Unclosed(key string) {\n\tcli.Get(context.TODO(), key)",
            "var cli *clientv3.Client\nfunc init() {\n\tcli, _ = clientv3.New(clientv3.Config{})\n}",
            "import \"fmt\"\nfunc main() {\n\tfmt.Println(time.Second)\n}",
            "cli.Put(ctx, key, value)",
            "go cli.Watch(ctx, key)",
            "log, err := cli.Get(ctx, \"a\")\nfmt.Println(log.Count, err)",
        ] {
            let program = with_generated_main(snippet, "Added").expect(snippet);
            let loader = package_loader(units::Release::default());
            assert_eq!(
                compile("main.go", &program, loader).err(),
                None,
                "{program}"
            );
            assert_eq!(with_generated_main(&program, ""), None);
        }
    }
}
