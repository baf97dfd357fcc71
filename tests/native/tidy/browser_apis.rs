//! Browser APIs that are easy to misuse have one wrapper each. This rejects code that bypasses it.

use super::{assert_no_violations, collect_files, repository_root};

struct Wrapper {
    /// Code that uses the API directly.
    patterns: &'static [&'static str],
    /// The ends of the paths that may contain such code.
    files: &'static [&'static str],
    advice: &'static str,
}

const WRAPPERS: [Wrapper; 3] = [
    Wrapper {
        patterns: &[
            "\"clipboard\"",
            ".clipboard()",
            ".clipboard.",
            ".clipboard?",
            "execCommand",
        ],
        // The crash screen in boot.js has to copy without the app.
        files: &["platform/clipboard.rs", "ui/src/boot.js"],
        advice: "copy with `platform::clipboard`, which also works in WebKit",
    },
    Wrapper {
        patterns: &[".key()", ".key_code()", "keyCode"],
        files: &["platform/keys.rs", "ui/src/keys.js"],
        advice: KEY_ADVICE,
    },
    Wrapper {
        patterns: &["\"data:text", "\"data:application"],
        files: &["platform/browser.rs"],
        advice: "save with `browser::download_text_on_click`, so that phones keep the file's name",
    },
];

const KEY_ADVICE: &str =
    "read keys with `key_name` or `keyName`, which skip an input method's keys";

fn find_bypasses(path: &str, text: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        let code = line.split("//").next().unwrap_or_default();
        let contains = |patterns: &[&str]| patterns.iter().any(|pattern| code.contains(pattern));
        for wrapper in &WRAPPERS {
            if contains(wrapper.patterns) && !wrapper.files.iter().any(|end| path.ends_with(end)) {
                found.push(format!("{path}:{number}: {}", wrapper.advice));
            }
        }
        // JavaScript can read `key` in many ways, so this looks for the key's name instead.
        let names_enter = code
            .split(|character: char| !character.is_alphanumeric())
            .any(|word| word == "Enter");
        let is_script = std::path::Path::new(path)
            .extension()
            .is_some_and(|extension| extension == "js");
        // CodeMirror skips an input method's keys itself.
        let is_editor = path.contains("ui/src/editor/");
        if is_script
            && !is_editor
            && names_enter
            && (!text.contains("keyName(") || code.contains(".key "))
        {
            found.push(format!("{path}:{number}: {KEY_ADVICE}"));
        }
        if contains(&["spellcheck=\"false\""]) && !is_in_tag_with_phone_attributes(text, number) {
            found.push(format!(
                "{path}:{number}: turn off `autocapitalize` and `autocorrect` too"
            ));
        }
    }
    found
}

/// Whether the line or one of its neighbors stops a phone from changing what the user types.
fn is_in_tag_with_phone_attributes(text: &str, line_number: usize) -> bool {
    let mut lines = text.lines().skip(line_number.saturating_sub(2)).take(3);
    lines.any(|line| line.contains("autocapitalize=\"off\" autocorrect=\"off\""))
}

#[test]
fn web_code_uses_the_wrappers_of_browser_apis() {
    let mut sources = Vec::new();
    collect_files(
        &repository_root().join("src/web"),
        &["rs", "js"],
        &mut sources,
    );
    assert!(sources.iter().any(|(path, _)| path.ends_with("boot.js")));
    let bypasses = sources
        .iter()
        .flat_map(|(path, text)| find_bypasses(path, text));
    assert_no_violations(&bypasses.collect::<Vec<_>>());
}

#[test]
fn bypasses_are_reported() {
    for (path, code, count) in [
        ("a.rs", "if event.key() == \"Enter\" {", 1),
        ("a.rs", "if key_name(&event) == \"Enter\" {", 0),
        (
            "a.js",
            "input.onkeydown = ({ key }) => key === \"Enter\";",
            1,
        ),
        (
            "a.js",
            "keyName(event);\nif (event.key === \"Enter\") run();",
            1,
        ),
        ("a.js", "if (keyName(event) === \"Enter\") run();", 0),
        ("a.rs", "navigator.clipboard().write_text(text)", 1),
        ("a.js", "navigator.clipboard.writeText(text);", 1),
        ("a.rs", "format!(\"data:text/plain,{text}\")", 1),
        ("a.rs", "<input spellcheck=\"false\" />", 1),
    ] {
        assert_eq!(find_bypasses(path, code).len(), count, "{code}");
    }
}
