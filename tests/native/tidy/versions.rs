//! Checks that only the modules named `stored` know a format's earlier versions, and that no code is kept
//! for old programs.

use regex_lite::Regex;

use super::{assert_no_violations, collect_files, repository_root};

/// Each pattern with what is wrong about a line that matches it. A key's `.version` is not a format's.
const RULES: [(&str, &str); 5] = [
    (
        r"(\w*format|(^|[^.\w])version|\w+_VERSION|\w+_FORMAT)\)? +(<|>|<=|>=|==|!=) +[1-9]",
        "compares a format version with a number",
    ),
    (
        r"(\w*format|(^|[^.\w])version)\)? +(<|>|<=|>=) +[A-Z_]{4}",
        "orders format versions",
    ),
    (
        r#""etcdscope( homework| sheet)? [1-9]"#,
        "spells out a format version",
    ),
    (
        r"(since|until) script version",
        "selects code by a script's version",
    ),
    (
        r"#\[deprecated|\bmod compat\b",
        "keeps code for old programs",
    ),
];

fn find_violations(path: &str, text: &str) -> Vec<String> {
    let is_exempt = |part: &str| matches!(part.trim_end_matches(".rs"), "stored" | "tests");
    if path.split('/').any(is_exempt) {
        return Vec::new();
    }
    let source = text
        .split("#[cfg(test)]\nmod tests {")
        .next()
        .unwrap_or_default();
    let mut violations = Vec::new();
    // Most files have none of these words, and the patterns are slow.
    let words = [
        "format ",
        "format)",
        "version",
        "VERSION",
        "FORMAT",
        "\"etcdscope ",
        "deprecated",
        "compat",
    ];
    for (number, line) in (1..).zip(source.lines()) {
        if !words.iter().any(|word| line.contains(word)) || line.trim_start().starts_with("//!") {
            continue;
        }
        PATTERNS.with(|patterns| {
            let broken = patterns
                .iter()
                .filter(|(pattern, _)| pattern.is_match(line));
            violations.extend(broken.map(|(_, why)| format!("{path}:{number}: {why}")));
        });
    }
    violations
}

thread_local! {
    static PATTERNS: [(Regex, &'static str); 5] =
        RULES.map(|(pattern, why)| (Regex::new(pattern).expect("the pattern is valid"), why));
}

#[test]
fn only_stored_modules_know_format_versions() {
    let mut sources = Vec::new();
    collect_files(&repository_root().join("src"), &["rs", "go"], &mut sources);
    let violations = sources
        .iter()
        .flat_map(|(path, text)| find_violations(path, text));
    assert_no_violations(&violations.collect::<Vec<_>>());
}

#[test]
fn version_is_rejected_only_outside_a_stored_module() {
    for line in [
        "if self.format >= 6 {",
        "let is_old = version < FIRST_WITH_TASKS;",
        "(script_format == 4).then(old)",
        "text.starts_with(\"etcdscope 8 \")",
        "#[deprecated(note = \"renamed\")]",
    ] {
        assert_eq!(
            find_violations("src/app/a/src/read.rs", line).len(),
            1,
            "{line}"
        );
        assert!(find_violations("src/app/a/src/stored/read.rs", line).is_empty());
    }
    assert!(find_violations("src/a.rs", "pair.version > 1 || version != VERSION").is_empty());
}
