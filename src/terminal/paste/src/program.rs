//! Detects whether pasted text is Go source code, which is run from a file instead of as shell
//! commands.

/// Returns the text without Markdown code fences if it looks like Go source code, otherwise `None`.
pub fn extract_go_program(text: &str) -> Option<String> {
    let is_not_fence = |line: &&str| !line.trim_start().starts_with("```");
    let lines: Vec<&str> = text.lines().filter(is_not_fence).collect();
    let first = lines.iter().position(|line| !is_blank_or_comment(line))?;
    let first_line = lines[first].trim();
    let (word, rest) = first_line
        .split_once([' ', '('])
        .unwrap_or((first_line, ""));
    let has_line_starting = |prefix: &str| lines.iter().any(|line| line.starts_with(prefix));
    let is_program = match word {
        "package" => {
            is_package_name(rest) && (has_line_starting("func ") || has_line_starting("import"))
        }
        "import" => has_line_starting("func ") && (first_line.ends_with('(') || rest.contains('"')),
        "func" => first_line.contains('(') && first_line.contains('{') && lines.len() > 1,
        "var" | "const" | "type" => has_line_starting("func "),
        _ => false,
    };
    is_program.then(|| format!("{}\n", lines.join("\n").trim_end()))
}

/// Like [`extract_go_program`], but also accepts any other fragment of Go, even one that is commented out.
pub fn extract_go_source(text: &str) -> Option<String> {
    extract_go_program(text).or_else(|| {
        let lines: Vec<&str> = text
            .lines()
            .filter(|line| !line.starts_with("```"))
            .collect();
        let is_go = match lines
            .iter()
            .find(|line| !is_blank_or_comment(line) && line.trim() != "...")
        {
            Some(first) => is_go_statement(first) || is_go_declaration(first.trim()),
            None => lines
                .iter()
                .any(|line| line.trim().strip_prefix("//").is_some_and(is_go_statement)),
        };
        is_go.then(|| lines.join("\n") + "\n")
    })
}

/// Whether the first line of `text` starts a Go statement that means nothing to a shell.
pub fn is_go_statement(text: &str) -> bool {
    let line = text.lines().next().unwrap_or_default();
    let line = line.split(" //").next().unwrap_or_default().trim();
    let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
    let is_targets = |names: &str| {
        names
            .split(',')
            .all(|name| name.split('.').all(is_package_name))
    };
    let assigns = |operator: &str| {
        line.split_once(operator)
            .filter(|(names, _)| is_targets(names))
    };
    match word {
        "go" | "defer" => rest.starts_with("func(") || is_call(rest, |_| true),
        "for" | "if" | "switch" | "select" if line.ends_with('{') => {
            rest == "{"
                || [" := ", "err ", "range "]
                    .iter()
                    .any(|part| rest.contains(part))
                    && !rest.contains('$')
                || word == "if"
                    && rest
                        .trim_end_matches([' ', '{'])
                        .trim_start_matches('!')
                        .split('.')
                        .all(is_package_name)
        }
        _ => {
            assigns(" := ").is_some()
                || assigns(" = ")
                    .is_some_and(|(_, value)| calls_export(value) || value.starts_with("clientv3."))
                || calls_export(line)
                || line == "cancel()"
        }
    }
}

/// Whether a line starts a Go declaration. A file needs no such guess, because it has functions.
fn is_go_declaration(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    match words[..] {
        ["import" | "var" | "const" | "type", "("]
        | ["type", _, "struct" | "interface", "{" | "{}"] => true,
        ["import", .., path] => words.len() <= 3 && path.starts_with('"') && path.ends_with('"'),
        ["var", name, next, ..] => {
            is_package_name(name.trim_end_matches(','))
                && (next != "=" || line.contains("clientv3."))
        }
        ["type", _, ty, ..] => ty.starts_with("func("),
        ["func", ..] => line.contains('(') && line.contains(')'),
        _ => false,
    }
}

/// Whether a line starts with a call of an exported function, such as `src.GetKey("hello")`.
fn calls_export(line: &str) -> bool {
    is_call(line, |name| {
        name.starts_with(|ch: char| ch.is_ascii_uppercase())
    })
}

fn is_call(line: &str, accepts_name: impl Fn(&str) -> bool) -> bool {
    line.split_once('(').is_some_and(|(callee, rest)| {
        // `Cleanup() {` defines a shell function.
        let is_definition =
            !callee.contains('.') && rest.strip_prefix(')').is_some_and(|body| !body.is_empty());
        !is_definition
            && callee.rsplit('.').next().is_some_and(accepts_name)
            && callee
                .split('.')
                .all(|part| is_package_name(part) && !part.contains(' '))
    })
}

/// Returns whether a line is blank or looks like part of a Go comment.
fn is_blank_or_comment(line: &str) -> bool {
    let line = line.trim();
    line.is_empty()
        || ["//", "/*", "*"]
            .iter()
            .any(|prefix| line.starts_with(prefix))
}

/// Returns whether `text` looks like a Go package name, optionally followed by a comment.
fn is_package_name(text: &str) -> bool {
    let name = text.split("//").next().unwrap_or_default().trim();
    !name.is_empty() && name.chars().all(|ch| ch.is_alphanumeric() || ch == '_')
}

#[cfg(test)]
mod tests {
    use super::{extract_go_program, extract_go_source};

    #[test]
    fn go_fragments_are_distinguished_from_shell_commands() {
        for text in [
            "src.GetKeyByVersion(\"hello\", 20)\nsrc.GetKeyByVersion(\"hello\", 21)",
            "go src.WatchKey(\"a\") // x",
            "fmt.Println(1)",
            "resp, err := kv.Put(ctx, \"a\", \"1\")",
            "_, err = store.Txn(ctx).\n\tCommit()",
            "kv = clientv3.NewKV(c)",
            "go func() {\n}()",
            "defer cancel()",
            "for _, ev := range resp.Events {\n}",
            "if resp, err = kv.Get(ctx, k); err != nil {\n}",
            "var (\n\terr error\n)",
            "type Service struct {\n}",
            "import \"fmt\"",
            "// Starts a goroutine.\n//\tgo app.Follow(\"a\")",
        ] {
            assert!(extract_go_source(text).is_some(), "{text}");
        }
        for text in [
            "Cleanup() { rm x; }",
            "mod(\"a\")",
            "echo A(b)",
            "X=$(date)",
            "go run main.go",
            "for key in a b; do",
            "if [ $err = 1 ]; then",
            "value(\"a\") = \"1\"",
            "lease = client.lease(5)",
            "type etcdctl",
            "// A remark.",
            "etcdctl put code 'a := 1'",
        ] {
            assert_eq!(extract_go_source(text), None, "{text}");
        }
    }

    #[test]
    fn go_source_is_distinguished_from_shell_commands() {
        let main = "package main\n\nfunc main() {\n}\n";
        for text in [
            main,
            "func Unclosed() {\n\tprintln()\n",
            "var n int\n\nfunc init() {\n}\n",
            "```go\npackage main\n\nfunc main() {\n}\n```\n",
            "// Watches a key.\npackage src // etcd\nimport \"fmt\"\n",
            "func PutKey(key string) {\n\tfmt.Println(key)\n}\n",
            "import (\n\t\"fmt\"\n)\n\nfunc main() {\n}\n",
        ] {
            assert!(extract_go_program(text).is_some(), "{text}");
        }
        assert_eq!(
            extract_go_program("```go\npackage main\n\nfunc main() {\n}\n```").as_deref(),
            Some(main)
        );
        for text in [
            "etcdctl put a 1\netcdctl get a\n",
            "package: etcd\nversion: 3\n",
            "import os\nos.system('etcdctl')\n",
            "f() {\n  etcdctl get a\n}\nf\n",
            "",
        ] {
            assert_eq!(extract_go_program(text), None, "{text}");
        }
    }
}
