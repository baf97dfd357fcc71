//! Tests that Go compile errors match those of the real Go compiler, and that unsupported features
//! are reported as unsupported.

use gocompiler::{compile, package_loader};
use units::Release;

use crate::common::go::{read_fixture, run_program};

const SHARED_DECLARATIONS: &str = "type S struct{ a int; Name string }
func (s *S) Set(x int) {}
func (s S) Get() int { return 1 }
type I interface{ Get() int; Set(int) }
type M int
func two() (int, error) { return 1, nil }
func none() {}
func one(a int, b string) int { return a }
";

/// Expands the lines of a case in `mistakes.txt` into a complete Go program.
fn program_for_case(lines: &[&str]) -> String {
    let (types, lines) = match lines {
        ["with types", rest @ ..] => (SHARED_DECLARATIONS, rest),
        _ => ("", lines),
    };
    let text = lines.join("\n");
    if text.starts_with("package") || text.starts_with("import") || text.starts_with("//") {
        return text + "\n";
    }
    format!(
        "package main\n\nimport \"fmt\"\n\n{types}func main() {{\n{text}\n\tfmt.Println()\n}}\n"
    )
}

#[test]
fn compile_errors_match_those_of_go_build() {
    let text = read_fixture("mistakes.txt");
    let (mut lines, mut expected) = (Vec::new(), Vec::new());
    let (mut cases, mut failures) = (0, Vec::new());
    // Skip the file's two-line description and the blank line after it.
    for line in text.lines().skip(3).chain([""]) {
        if let Some(message) = line.strip_prefix("? ") {
            expected.push(message);
        } else if line.is_empty() && !expected.is_empty() {
            let program = program_for_case(&lines);
            let output = compile("main.go", &program, package_loader(Release::V3_5))
                .expect_err("the program has a compile error");
            let output = output
                .strip_prefix("# command-line-arguments\n")
                .unwrap_or(&output);
            if output != expected.join("\n") {
                failures.push(format!("{program}\nwanted {expected:#?}\ngot {output}"));
            }
            cases += 1;
            lines.clear();
            expected.clear();
        } else {
            lines.push(line);
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    assert!(cases > 280, "only {cases} cases");
}

#[test]
fn unsupported_go_features_are_reported_as_unsupported() {
    for (head, body, feature) in [
        ("import \"C\"", "C.puts(nil)", "cgo is"),
        (
            "import \"unsafe\"",
            "_ = unsafe.Pointer(nil)",
            "unsafe.Pointer is",
        ),
        (
            "import \"net/http\"",
            "http.Get(\"\")",
            "package net/http is",
        ),
        ("import \"os\"", "os.Chown(\"a\", 1, 2)", "os.Chown is"),
        ("import \"os\"", "os.Stdin.Chdir()", "os.File.Chdir is"),
        (
            "import \"encoding/json\"",
            "_ = json.UnmarshalFieldError{}",
            "json.UnmarshalFieldError is",
        ),
        (
            "import \"go.uber.org/zap\"",
            "zap.NewNop()",
            "package go.uber.org/zap is",
        ),
        ("", "x := complex(1, 2); _ = x", "complex numbers are"),
        ("", "_ = 2i", "complex numbers are"),
        ("var x complex128", "", "complex numbers are"),
        (
            "const x = 1 << 200",
            "_ = x >> 198",
            "a constant beyond 127 bits is",
        ),
    ] {
        let program =
            format!("package main\n{head}\nfunc main() {{ println(\"runs\"); {body} }}\n");
        let output = run_program(&program, Release::V3_7);
        let message = format!("{feature} not yet supported by etcdscope");
        assert!(
            output.contains(&message) && !output.contains("runs"),
            "{program}{output}"
        );
    }
}
