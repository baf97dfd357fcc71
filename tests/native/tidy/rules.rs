//! Source conventions that neither the compiler nor clippy can check. The checks take text and
//! return complaints; they do not read files.

/// What no line begins with or calls, each with the reason.
const BANNED: &[(&str, &str)] = &[
    ("#[ignore", "a test that never runs proves nothing"),
    ("#[should_panic", "nothing a visitor does may panic"),
    ("thread::sleep(", "tests that wait are slow and flaky"),
];

/// An argument that says nothing of what it is.
const NAMELESS: [&str; 3] = ["|it|", "|it:", ", it|"];

/// The one file that may wait: real etcd takes real time.
const WAITS: &str = "src/cli/record/process.rs";

/// This file, which has to write it down.
const RULES: &str = "tests/native/tidy/rules.rs";

/// Everything that one file can do wrong.
pub(super) fn complaints(path: &str, text: &str) -> Vec<String> {
    let mut found = Vec::new();
    let header = text
        .lines()
        .next()
        .and_then(|line| line.strip_prefix("//! "));
    if header.is_none_or(|header| header.len() <= 10) {
        found.push(format!("{path}:1: opens without a `//!` sentence"));
    }
    for (line, at) in text.lines().zip(1..) {
        let code = line.split("//").next().unwrap_or_default().trim_start();
        if path != RULES && NAMELESS.iter().any(|nameless| code.contains(nameless)) {
            found.push(format!("{path}:{at}: a closure names what it takes"));
        }
        let is_live = ["status", "alert"].map(|role| format!("role=\"{role}\""));
        let is_live = is_live.iter().any(|role| code.contains(role));
        if is_live && path.starts_with("src/web/ui/src/") && !code.contains("aria-live=\"off\"") {
            found.push(format!(
                "{path}:{at}: `ui::voice` alone says something aloud"
            ));
        }
        for (name, reason) in BANNED {
            if (code.starts_with(name) || code.starts_with(&format!("std::{name}")))
                && path != WAITS
            {
                found.push(format!("{path}:{at}: `{name}`: {reason}"));
            }
        }
    }
    found
}

/// A file with a header and this below it.
fn file(body: &str) -> String {
    format!("//! A sentence here.\n{body}")
}

fn count(text: &str) -> usize {
    complaints("src/web/ui/src/a.rs", text).len()
}

#[test]
fn what_is_wrong_is_complained_about() {
    for (bad, expected) in [
        ("use units;\n".to_owned(), ":1: opens without"),
        ("//! Short.\n".to_owned(), ":1: opens without"),
        (file("#[ignore]\n#[test]\nfn a() {}\n"), "`#[ignore`"),
        (
            file("const A: fn(u8) = |it| b(it);\n"),
            "names what it takes",
        ),
        (
            file("fn a() {\n    std::thread::sleep(b);\n}\n"),
            "`thread::sleep(`",
        ),
    ] {
        let said = complaints("tests/native/a.rs", &bad);
        assert_eq!(said.len(), 1, "{bad}\n{said:?}");
        assert!(said[0].contains(expected), "{bad}\n{said:?}");
    }
    assert_eq!(count(&file("// thread::sleep( is banned\nfn a() {}\n")), 0);
}
