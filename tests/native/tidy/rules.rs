//! Source conventions that neither the compiler nor clippy can check. The checks take text and
//! return violations; they do not read files.

/// Code that no line may start with, as `(prefix, reason)`.
const BANNED_PREFIXES: &[(&str, &str)] = &[
    ("#[ignore", "a test that never runs proves nothing"),
    ("#[should_panic", "nothing a visitor does may panic"),
    ("thread::sleep(", "tests that wait are slow and flaky"),
];

/// Patterns that match a closure parameter named `it`, a name that does not describe its value.
const VAGUE_CLOSURE_PARAMETERS: [&str; 3] = ["|it|", "|it:", ", it|"];

/// The exceptions to `BANNED_PREFIXES`, as `(path, prefix)`.
const ALLOWED_PREFIXES: &[(&str, &str)] = &[
    // It waits for a real etcd process.
    ("src/cli/record/process.rs", "thread::sleep("),
    // The `examples` step of `scripts/test` runs these tests.
    ("tests/serve/guide.rs", "#[ignore"),
];

/// The directories whose code is in the app's main wasm module and has no sort that must be fast.
const ARRANGING_DIRECTORIES: [&str; 7] = [
    "src/app/article/",
    "src/app/export/",
    "src/app/lesson/",
    "src/app/proof/src/linearizability/",
    "src/app/session/",
    "src/terminal/",
    "src/web/ui",
];

/// Each use of these adds about 3 kB to the module.
const STANDARD_SORTS: [&str; 4] = [".sort(", ".sort_by(", ".sort_by_key(", ".sort_unstable"];

/// The path of this file, which is exempt from the closure parameter check because it contains the
/// patterns.
const THIS_FILE: &str = "tests/native/tidy/rules.rs";

/// Checks one source file and returns a `path:line: message` string for each convention that it
/// violates.
pub(super) fn find_violations(path: &str, text: &str) -> Vec<String> {
    let mut found = Vec::new();
    let header = text
        .lines()
        .next()
        .and_then(|line| line.strip_prefix("//! "));
    if header.is_none_or(|header| header.len() <= 10) {
        found.push(format!("{path}:1: opens without a `//!` sentence"));
    }
    let mut must_arrange = ARRANGING_DIRECTORIES
        .iter()
        .any(|directory| path.starts_with(directory))
        && !path.ends_with("tests.rs");
    for (line, line_number) in text.lines().zip(1..) {
        let code = line.split("//").next().unwrap_or_default().trim_start();
        if path != THIS_FILE
            && VAGUE_CLOSURE_PARAMETERS
                .iter()
                .any(|pattern| code.contains(pattern))
        {
            found.push(format!(
                "{path}:{line_number}: a closure names what it takes"
            ));
        }
        must_arrange &= line != "#[cfg(test)]";
        if must_arrange && STANDARD_SORTS.iter().any(|sort| code.contains(sort)) {
            found.push(format!(
                "{path}:{line_number}: sort with `units::Arrange`, which is smaller"
            ));
        }
        let is_live = ["status", "alert"].map(|role| format!("role=\"{role}\""));
        let is_live = is_live.iter().any(|role| code.contains(role));
        if is_live && path.starts_with("src/web/ui") && !code.contains("aria-live=\"off\"") {
            found.push(format!(
                "{path}:{line_number}: only `platform::announce` may have live regions"
            ));
        }
        for (name, reason) in BANNED_PREFIXES {
            if (code.starts_with(name) || code.starts_with(&format!("std::{name}")))
                && !ALLOWED_PREFIXES.contains(&(path, name))
            {
                found.push(format!("{path}:{line_number}: `{name}`: {reason}"));
            }
        }
    }
    found
}

/// Returns `body` with a valid `//!` header line in front.
fn with_module_header(body: &str) -> String {
    format!("//! A sentence here.\n{body}")
}

fn count_violations(text: &str) -> usize {
    find_violations("src/web/ui/src/a.rs", text).len()
}

#[test]
fn convention_violations_are_reported() {
    for (bad, expected) in [
        ("use units;\n".to_owned(), ":1: opens without"),
        ("//! Short.\n".to_owned(), ":1: opens without"),
        (
            with_module_header("#[ignore]\n#[test]\nfn a() {}\n"),
            "`#[ignore`",
        ),
        (
            with_module_header("const A: fn(u8) = |it| b(it);\n"),
            "names what it takes",
        ),
        (
            with_module_header("fn a() {\n    std::thread::sleep(b);\n}\n"),
            "`thread::sleep(`",
        ),
    ] {
        let violations = find_violations("tests/native/a.rs", &bad);
        assert_eq!(violations.len(), 1, "{bad}\n{violations:?}");
        assert!(violations[0].contains(expected), "{bad}\n{violations:?}");
    }
    assert_eq!(
        count_violations(&with_module_header("fn a() {\n    b.sort();\n}\n")),
        1
    );
    assert_eq!(
        count_violations(&with_module_header(
            "// thread::sleep( is banned\nfn a() {}\n"
        )),
        0
    );
}
