//! What neither the compiler nor clippy can say: sizes, headers, and a few names in tests. Each
//! check takes texts and gives complaints; it must not read files.
//!
//! Cargo holds the walls between rooms, `src/clippy.toml` what pure ones may not use.

/// What may stand at the top level: the owner's six, and what a repository needs besides.
pub(super) const TOP_LEVEL: &[&str] = &[
    "Cargo.toml",
    "Trunk.toml",
    "index.html",
    "src",
    "style",
    "tests", // the six
    "README.md",
    "LICENSE",
    "NOTICE",
    "Cargo.lock",
    "scripts",
    "benches",
    "docs",
    ".ci",
    ".github",
    ".cargo",
    ".gitignore",
];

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

const FILE_LINES: usize = 500;
const FUNCTION_LINES: usize = 70;
const HTML_LINES: usize = 40;
const COLUMNS: usize = 100;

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
    let count = text.lines().count();
    if count > FILE_LINES {
        found.push(format!("{path}: {count} lines; {FILE_LINES} at most"));
    }
    for (line, at) in text.lines().zip(1..) {
        let columns = line.chars().count();
        if columns > COLUMNS {
            found.push(format!("{path}:{at}: {columns} columns; {COLUMNS} at most"));
        }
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
    for (opens, most) in [("fn ", FUNCTION_LINES), ("html! {", HTML_LINES)] {
        for (at, lines) in blocks(text, opens) {
            if lines > most {
                found.push(format!("{path}:{at}: {lines} lines; {most} at most"));
            }
        }
    }
    found
}

/// Blocks of formatted code that begin so: first line and number of lines. Each ends with the first
/// brace that stands as far left.
fn blocks(text: &str, opens: &str) -> Vec<(usize, usize)> {
    let lines: Vec<&str> = text.lines().collect();
    let left = |line: &str| line.len() - line.trim_start().len();
    let begins = |line: &str| {
        let words = format!(" {}", line.trim_start());
        // A block of markup within a line is none to count.
        let goes_on = !opens.ends_with('{') || line.ends_with(opens);
        !words.starts_with(" //") && goes_on && words.contains(&format!(" {opens}"))
    };
    let length = |at: usize| {
        let ends = |line: &&str| {
            let code = line.trim_start();
            left(line) == left(lines[at]) && (code.starts_with('}') || code.ends_with(';'))
        };
        let rest = lines[at + 1..].iter();
        let one = lines[at].ends_with(['}', ';']);
        if one {
            1
        } else {
            rest.take_while(|line| !ends(line)).count() + 2
        }
    };
    let all = (0..lines.len()).filter(|at| begins(lines[*at]));
    all.map(|at| (at + 1, length(at))).collect()
}

/// Complaints about what stands at the top level.
pub(super) fn top_level(names: &[String]) -> Vec<String> {
    let stray = names
        .iter()
        .filter(|name| !TOP_LEVEL.contains(&name.as_str()));
    stray
        .map(|stray| format!("{stray}: not a name of the top level"))
        .collect()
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
    assert_eq!(top_level(&["src".to_owned(), "notes".to_owned()]).len(), 1);
}

#[test]
fn sizes_are_measured_to_the_line() {
    let lines = |count: usize| file(&"a!();\n".repeat(count - 1));
    assert_eq!((count(&lines(500)), count(&lines(501))), (0, 1));
    // Columns are characters: a Chinese line is not longer than it looks to its editor.
    let columns = |count: usize| file(&format!("//{}\n", "中".repeat(count - 2)));
    assert_eq!((count(&columns(100)), count(&columns(101))), (0, 1));
    for (head, most) in [
        ("    pub(super) fn a(b: [u8; 4]) -> C {", 70),
        ("    let a = html! {", 40),
    ] {
        let block = |lines: usize| {
            let body = "        if b {\n        }\n".repeat((lines - 2) / 2);
            let odd = "        c();\n".repeat(lines % 2);
            file(&format!("{head}\n{body}{odd}    }}\n"))
        };
        assert_eq!(
            (count(&block(most)), count(&block(most + 1))),
            (0, 1),
            "{head}"
        );
    }
    // A long signature counts as well.
    let text = format!("fn a(\n    b: C,\n) {{\n{}}}\n", "    d();\n".repeat(67));
    assert_eq!(count(&file(&text)), 1);
}
