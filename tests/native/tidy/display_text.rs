//! Code that explains, compares or draws what happened must read typed data. This rejects code that
//! searches the text of a command, a line of output or a label instead.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::{assert_no_violations, collect_files, repository_root};

const CHECKED_DIRECTORIES: [&str; 12] = [
    "src/app/explanation/src",
    "src/app/playground-logic/src",
    "src/app/session/src/analysis",
    "src/app/session/src/build_view",
    "src/app/session/src/event_log",
    "src/app/session/src/model",
    "src/app/session/src/view",
    "src/app/what-if/src",
    "src/web/ui-cluster/src",
    "src/web/ui-store/src",
    "src/web/ui-terminal/src",
    "src/web/ui/src/views",
];

/// The starts of the paths that may match on text, each with the reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    (
        "src/app/playground-logic/src/command.rs",
        "places the caret in a command that the user will edit",
    ),
    (
        "src/app/playground-logic/src/scene.rs",
        "parses the scripts of the prepared scenes",
    ),
    (
        "src/app/playground-logic/src/transaction.rs",
        "parses a transaction that the user is typing",
    ),
    (
        "src/app/session/src/build_view/tree.rs",
        "parses the user's key filter",
    ),
    (
        "src/app/session/src/event_log/delivery.rs",
        "finds a response's keys in output that may have passed through a pipe",
    ),
    (
        "src/web/ui-store/src/store/inspector/actions.rs",
        "lays out Go source code",
    ),
    (
        "src/web/ui-terminal/src/program/",
        "reads Go source code, Go's own output and file names",
    ),
    (
        "src/web/ui-terminal/src/terminal/composer.rs",
        "completes the line that the user is typing",
    ),
    (
        "src/web/ui-terminal/src/terminal/escapes.rs",
        "decodes the escapes in any program's output",
    ),
    (
        "src/web/ui-terminal/src/terminal/events.rs",
        "edits the line that the user is typing",
    ),
    (
        "src/web/ui-terminal/src/terminal/memory.rs",
        "recognizes a proposed command after the user has edited it",
    ),
    (
        "src/web/ui-terminal/src/terminal/row.rs",
        "colors and aligns any program's output",
    ),
    (
        "src/web/ui-terminal/src/terminal/transaction.rs",
        "parses a transaction that the user is typing",
    ),
];

const PATTERNS: [&str; 5] = [
    // Searching a string for a literal, or for formatted text.
    r##"\.(starts_with|ends_with|contains|r?find|strip_prefix|strip_suffix|trim_start_matches|trim_end_matches|r?split_once)\(\s*((r#?)?"|&format!|&[\w:.]+\.to_string\(\))"##,
    // Other bytes, such as keys, are data.
    r#"\b(stdout|stderr)\.\w+\(\s*b""#,
    // Comparing text with a literal.
    r#"\b\w*(text|line|command|label|title|word|caption|stdout|stderr)(\(\))?(\.(trim\w*|as_str)\(\))*(\s*[=!]=\s*|\.eq_ignore_ascii_case\()b?""#,
    r#"\b(match |matches!\(\s*)[\w.&*]*\.text\b(\(\))?(\.(trim\w*|as_str)\(\))*\s*[{,]\s*""#,
    // Comparing values by how they are displayed.
    r"\.to_string\(\)\s*[=!]=|[=!]=\s*([\w:.*&]+\.to_string\(\)|format!)",
];

/// Returns the numbers of the lines that match on text. Comments and unit tests are skipped.
fn find_text_matches(source: &str) -> Vec<usize> {
    static PATTERN: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(&PATTERNS.join("|")).expect("the patterns are valid"));
    let code = source
        .split("#[cfg(test)]\nmod tests {")
        .next()
        .unwrap_or_default();
    let lines = code.lines().map(|line| {
        if line.trim_start().starts_with("//") {
            ""
        } else {
            line
        }
    });
    let code = Vec::from_iter(lines).join("\n");
    let line_number = |offset: usize| 1 + code[..offset].matches('\n').count();
    PATTERN
        .find_iter(&code)
        .map(|found| line_number(found.start()))
        .collect()
}

#[test]
fn views_and_explanations_do_not_match_on_display_text() {
    let mut sources = Vec::new();
    for directory in CHECKED_DIRECTORIES {
        collect_files(&repository_root().join(directory), &["rs"], &mut sources);
    }
    let (mut violations, mut unused) = (Vec::new(), EXCEPTIONS.to_vec());
    for (path, source) in sources
        .iter()
        .filter(|(path, _)| !path.ends_with("/tests.rs"))
    {
        for number in find_text_matches(source) {
            let covers = |(start, _): &(&str, &str)| path.starts_with(start);
            unused.retain(|exception| !covers(exception));
            if !EXCEPTIONS.iter().any(covers) {
                violations.push(format!(
                    "{path}:{number}: matches on text. Use a typed field, such as `ParsedCommand`, `OutputRole` or `CommandOutcome`"
                ));
            }
        }
    }
    violations.extend(
        unused
            .iter()
            .map(|(start, _)| format!("{start} needs no exception")),
    );
    assert_no_violations(&violations);
}

#[test]
fn matches_on_text_are_reported() {
    for (code, count) in [
        ("line.text.starts_with(\"sim \")", 1),
        ("stderr.contains(\n    \"deadline exceeded\",\n)", 1),
        ("text.trim_start_matches(\"etcdctl \")", 1),
        ("text.strip_prefix(r#\"{\"level\"#)", 1),
        ("line.text.ends_with(&Error::LeaseNotFound.to_string())", 1),
        ("label.starts_with(&format!(\"{key} = \"))", 1),
        ("output.command.text.trim() == \"clear\"", 1),
        ("matches!(line.text.as_str(), \"PUT\" | \"DELETE\")", 1),
        ("one.to_string() != other.to_string()", 1),
        ("report.stdout.starts_with(b\"OK\")", 1),
        ("subtitle == format!(\"{term} {index}\")", 1),
        ("pressed={(index == selected).to_string()}", 0),
        ("key.starts_with(&prefix) && verbs.contains(&\"lock\")", 0),
        ("key_name(&event) == \"Enter\"", 0),
        ("// text.contains(\"a\")", 0),
        ("#[cfg(test)]\nmod tests {\n    text.contains(\"a\")", 0),
    ] {
        assert_eq!(find_text_matches(code).len(), count, "{code}");
    }
}
