//! Whether a copied text is a program of Go, or a listing of one: that runs from a file.

/// The program, without the fence that a page's source may have around it; none where it is none.
pub fn go_program(text: &str) -> Option<String> {
    let fenced = |line: &&str| !line.trim_start().starts_with("```");
    let lines: Vec<&str> = text.lines().filter(fenced).collect();
    let first = lines.iter().position(|line| !is_aside(line))?;
    let begins = lines[first].trim();
    let (word, rest) = begins.split_once([' ', '(']).unwrap_or((begins, ""));
    let has = |begin: &str| lines.iter().any(|line| line.starts_with(begin));
    let is_program = match word {
        "package" => is_name(rest) && (has("func ") || has("import")),
        "import" => has("func ") && (begins.ends_with('(') || rest.contains('"')),
        "func" => begins.ends_with('{') && has("}"),
        _ => false,
    };
    is_program.then(|| format!("{}\n", lines.join("\n").trim_end()))
}

/// What may stand before a program: blanks and comments.
fn is_aside(line: &str) -> bool {
    let line = line.trim();
    line.is_empty() || ["//", "/*", "*"].iter().any(|sign| line.starts_with(sign))
}

/// Whether a package can be called so; a comment may follow.
fn is_name(text: &str) -> bool {
    let name = text.split("//").next().unwrap_or_default().trim();
    !name.is_empty()
        && name
            .chars()
            .all(|letter| letter.is_alphanumeric() || letter == '_')
}

#[cfg(test)]
mod tests {
    use super::go_program;

    #[test]
    fn programs_and_listings_are_told_from_commands() {
        let main = "package main\n\nfunc main() {\n}\n";
        for text in [
            main,
            "```go\npackage main\n\nfunc main() {\n}\n```\n",
            "// Watches a key.\npackage src // etcd\nimport \"fmt\"\n",
            "func PutKey(key string) {\n\tfmt.Println(key)\n}\n",
            "import (\n\t\"fmt\"\n)\n\nfunc main() {\n}\n",
        ] {
            assert!(go_program(text).is_some(), "{text}");
        }
        assert_eq!(
            go_program("```go\npackage main\n\nfunc main() {\n}\n```").as_deref(),
            Some(main)
        );
        for text in [
            "etcdctl put a 1\netcdctl get a\n",
            "package: etcd\nversion: 3\n",
            "import os\nos.system('etcdctl')\n",
            "f() {\n  etcdctl get a\n}\nf\n",
            "",
        ] {
            assert_eq!(go_program(text), None, "{text}");
        }
    }
}
