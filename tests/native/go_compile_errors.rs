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

/// Compiles a program on a stack that is smaller than a browser's, considering this build's larger frames.
fn compile_on_small_stack(declarations: &str, body: &str) -> Result<(), String> {
    let text = format!("package main\n{declarations}\nfunc main() {{\n{body}\n}}\n");
    let thread = std::thread::Builder::new().stack_size(SMALL_STACK_BYTES);
    let compiled =
        thread.spawn(move || compile("main.go", &text, package_loader(Release::V3_7)).map(drop));
    compiled
        .expect("the thread starts")
        .join()
        .expect("the compiler does not panic")
}

const SMALL_STACK_BYTES: usize = 1 << 20;

#[test]
fn long_operator_chains_compile() {
    for (start, link) in [
        ("s", "+s"),
        ("\"a\"", "+\"b\""),
        ("n<n", "&&n<n"),
        ("1<<n", "<<n"),
        ("n==n", "==true"),
    ] {
        let body = format!(
            "s, n := \"\", 1\nprintln(s, n, {start}{})",
            link.repeat(2_000)
        );
        assert_eq!(compile_on_small_stack("", &body), Ok(()), "{link}");
    }
    let mismatch = compile_on_small_stack(
        "",
        &format!("n := 1\nprintln(n{}+\"a\")", "+n".repeat(2_000)),
    );
    assert!(mismatch.is_err_and(|error| error.contains("mismatched types")));
}

#[test]
fn code_that_is_too_deep_is_refused() {
    const COUNT: usize = 3_000;
    let numbered = |line: fn(usize) -> String| (0..COUNT).map(line).collect::<Vec<_>>().join("\n");
    let chain = |link: &str| format!("var t T\n_ = t{}", link.repeat(COUNT));
    let recursive = "type T []T\nfunc (t T) f() T { return t }";
    let nested_chains = format!(
        "var t T\n_ = {}t{}",
        "(".repeat(40),
        format!("{})", "[0]".repeat(40)).repeat(40)
    );
    for (declarations, body) in [
        ("type T int".to_owned(), chain("+t")),
        (recursive.to_owned(), chain(".f()")),
        (recursive.to_owned(), chain("[0]")),
        (recursive.to_owned(), chain("[:]")),
        (recursive.to_owned(), nested_chains),
        ("type T *struct{ next T }".to_owned(), chain(".next")),
        (String::new(), "if false {} else ".repeat(COUNT) + "{}"),
        (
            numbered(|n| format!("var a{n} = a{}", n + 1)) + "\nvar a3000 = 1",
            String::new(),
        ),
        (
            numbered(|n| format!("type T{n} []T{}", n + 1)) + "\ntype T3000 int",
            String::new(),
        ),
        (
            numbered(|n| format!("type T{} []T{n}", n + 1)) + "\ntype T0 int",
            "var _ any = T3000{}".to_owned(),
        ),
        (
            numbered(|n| format!("type T{} = func(T{n}, T{n})", n + 1)) + "\ntype T0 int",
            "var _ any = T99(nil)".to_owned(),
        ),
        (
            numbered(|n| format!("const c{} = c{n} + c{n}", n + 1)) + "\nconst c0 = \"a\"",
            String::new(),
        ),
        (
            String::new(),
            format!(
                "p0 := 1\n{}\n_ = p3000",
                numbered(|n| format!("p{} := &p{n}", n + 1))
            ),
        ),
    ] {
        let error = compile_on_small_stack(&declarations, &body).expect_err(&body);
        assert!(
            error.contains(gocompiler::MISSING) || error.contains("levels deep"),
            "{error}"
        );
    }
    let calls = numbered(|n| format!("func f{n}() int {{ return f{}() }}", n + 1));
    assert_eq!(
        compile_on_small_stack(
            &(calls + "\nfunc f3000() int { return 1 }\nvar a = f0()"),
            ""
        ),
        Ok(())
    );
}
