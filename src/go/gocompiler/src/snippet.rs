//! Writes a fragment out as a program of its own, for exporting it and for completing its names.

use super::{
    fragment::TUTORIAL_FUNCTIONS,
    library::with_client_version,
    parse,
    sample_calls::sample_calls,
    statements::infer_imports,
    syntax::{Declaration, File},
};

const PACKAGE_CLAUSE: &str = "package main\n\n";

/// The variables that snippets use without declaring them: each name and its declaration.
const IMPLICIT_VARIABLES: [(&str, &str); 2] = [
    ("ctx", "var ctx = context.Background()"),
    (
        "cli",
        "var cli, _ = clientv3.New(clientv3.Config{\n\tEndpoints: []string{\"127.0.0.1:2379\", \"127.0.0.1:22379\", \"127.0.0.1:32379\"},\n})",
    ),
];

/// Turns a fragment into a program. Renames the package to `main` and appends a `main` function, headed
/// by `comment`, that calls the functions with sample arguments. A fragment without a package clause also
/// gets its imports and an etcd client.
///
/// Returns `None` if the text doesn't parse, or is a program already.
pub fn with_generated_main(text: &str, comment: &str) -> Option<String> {
    append_main(text, comment).or_else(|| complete_snippet(text, comment))
}

/// Does the work of [`with_generated_main`] for a file that has a package clause.
fn append_main(text: &str, comment: &str) -> Option<String> {
    let file = parse::parse_file(text, 0, &mut 0).0.ok()?;
    let mut lines = sample_calls(&file);
    let mut names = file.declarations.iter().flat_map(Declaration::names);
    if lines.is_empty() || names.any(|name| name.text == "main") {
        return None;
    }
    let goroutines = lines
        .iter()
        .take_while(|line| line.starts_with("go "))
        .count();
    if goroutines > 0 && file.imports.iter().any(|import| import.path == "time") {
        lines.insert(goroutines, "time.Sleep(100 * time.Millisecond)".to_owned());
    }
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

/// Whether statements call one of the tutorial's functions, which fragments can use without declaring them.
fn calls_tutorial(statements: &str) -> bool {
    let names = TUTORIAL_FUNCTIONS
        .lines()
        .filter_map(|line| Some(line.strip_prefix("func ")?.split_once('(')?.0));
    let is_called = |name: &str| {
        let mut lines = statements.lines().map(|line| {
            line.trim()
                .trim_start_matches("go ")
                .trim_start_matches("src.")
        });
        lines.any(|line| {
            line.strip_prefix(name)
                .is_some_and(|rest| rest.starts_with('('))
        })
    };
    names.into_iter().any(is_called)
}

fn parse_declarations(text: &str) -> Option<File> {
    parse::parse_file(&format!("{PACKAGE_CLAUSE}{text}"), 0, &mut 0)
        .0
        .ok()
}

/// Adds whatever is missing of the package clause, imports, client and `main`. Returns `None` if
/// `text` has a package clause, or is neither declarations nor statements.
fn complete_snippet(text: &str, comment: &str) -> Option<String> {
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
    let imports: String = infer_imports(&body)
        .into_iter()
        .filter(|path| {
            let mut imported = file.imports.iter();
            !imported.any(|import| package_name(&import.path) == package_name(path))
                && is_undeclared(&body, package_name(path))
        })
        .map(|path| format!("import {:?}\n", with_client_version(path, 0)))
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
    let main = format!("func main() {{\n{}\n}}\n", indent(&lines.join("\n")));
    match calls_tutorial(text) {
        true => main.replace("\tsrc.", "\t").replace("go src.", "go ") + TUTORIAL_FUNCTIONS,
        false => main,
    }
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
