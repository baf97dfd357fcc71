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

/// Like [`extract_go_program`], but also accepts Go statements that use the etcd client.
pub fn extract_go_source(text: &str) -> Option<String> {
    extract_go_program(text).or_else(|| {
        let lines: Vec<&str> = text
            .lines()
            .filter(|line| !line.starts_with("```"))
            .collect();
        let first = lines.iter().find(|line| !is_blank_or_comment(line))?.trim();
        let assigns = first
            .split_once(" := ")
            .or_else(|| first.split_once(", err = "));
        let is_name_list = |names: &str| names.split(',').all(is_package_name);
        let is_statement =
            first.starts_with("cli.") || assigns.is_some_and(|(names, _)| is_name_list(names));
        let uses_client = text.contains("cli.") || text.contains("clientv3.");
        let is_go = (is_statement && uses_client && text.contains('(')) || is_go_call(first);
        is_go.then(|| lines.join("\n") + "\n")
    })
}

/// Whether a line is a call of an exported function, such as `src.GetKey("hello")`. No shell accepts that.
fn is_go_call(line: &str) -> bool {
    let line = line.split(" //").next().unwrap_or_default().trim_end();
    let callee = line
        .trim_start_matches("go ")
        .split_once('(')
        .filter(|(_, rest)| rest.ends_with(')'));
    callee.is_some_and(|(name, _)| {
        let is_exported = name
            .rsplit('.')
            .next()
            .is_some_and(|last| last.starts_with(|ch: char| ch.is_ascii_uppercase()));
        is_exported
            && name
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
    fn a_call_of_an_exported_function_is_go() {
        for text in [
            "src.GetKeyByVersion(\"hello\", 20)\nsrc.GetKeyByVersion(\"hello\", 21)",
            "go src.WatchKey(\"a\") // x",
            "fmt.Println(1)",
        ] {
            assert!(extract_go_source(text).is_some(), "{text}");
        }
        for text in [
            "Cleanup() { rm x; }",
            "mod(\"a\")",
            "echo A(b)",
            "X=$(date)",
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
