//! The released wording of the simulator's own notes and errors in the terminal.
//!
//! The state hash covers what the terminal prints, and links, homework and lab sheets contain that
//! hash. A reworded message is therefore hashed as it was released. Users never see that wording.

/// Pairs of a current phrase and its released wording. A phrase has no placeholder, and is long
/// enough not to occur in any other output.
const REWORDED: &[(&str, &str)] = &[
    (
        "has lost its data and must not rejoin",
        "has lost its data and can't rejoin",
    ),
    (
        "existing it would fail to join the cluster",
        "existing it would create a separate cluster",
    ),
    (
        "other members, run etcdctl member remove ID, then sim disk",
        "other members, run sim disk",
    ),
    (
        "wipe once that has succeeded, then",
        "wipe, then etcdctl member remove ID, then",
    ),
    (
        "the limits are 4 MiB, and 100,000 words from braces. Split it",
        "split it",
    ),
    (
        "nested too deeply, at over 100 levels:",
        "nested too deeply:",
    ),
    (
        "with a backreference or lookaround may",
        "with a backreference may",
    ),
    (
        "ignore candidates for an election timeout after hearing from",
        "ignore candidates while they hear from",
    ),
    (
        "cut one direction, from A to B",
        "cut one direction: drop all messages from A to B",
    ),
    (
        "fill the disk so that no file can grow",
        "fill the disk so that writes fail",
    ),
    (
        "drop this share of whole messages from A to B, which a real network does not",
        "drop this percentage of messages from A to B",
    ),
    (
        "list them, and sim branch delete NAME to delete one",
        "list them, and use an existing one",
    ),
];

/// Converts a message to its released wording. Returns `None` if it was never reworded.
pub(crate) fn released_wording(message: &str) -> Option<String> {
    let mut released: Option<String> = None;
    for (new, old) in REWORDED {
        let text = released.as_deref().unwrap_or(message);
        if text.contains(new) {
            released = Some(text.replace(new, old));
        }
    }
    released
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, env, fs, path::Path};

    use regex_lite::Regex;

    use super::*;

    /// The English text of each released message, one per line.
    const RELEASED: &str = "tests/scripts/released-messages.txt";

    /// The files whose `sentences!` the terminal prints.
    const SOURCES: &[&str] = &[
        "src/app/session/src/commands/error.rs",
        "src/app/session/src/commands/instead.rs",
        "src/app/session/src/commands/usage.rs",
        "src/app/session/src/inputs/refusal.rs",
        "src/app/session/src/view/diagnostic.rs",
        "src/app/session/src/view/fault_event.rs",
        "src/commands/ctl/src/note.rs",
        "src/engine/sim/src/exit.rs",
        "src/engine/sim/src/restore.rs",
        "src/engine/units/src/files/mod.rs",
        "src/terminal/shell/src/grammar/error.rs",
    ];

    /// Returns the first string of each `"English", "Chinese";` pair in Rust source.
    fn english_messages(source: &str) -> Vec<String> {
        let regex = |pattern| Regex::new(pattern).expect("a valid pattern");
        let source = regex(r"\\\n\s*").replace_all(source, "");
        let pair = regex(r#""((?:[^"\\\n]|\\.)*)",\s*"(?:[^"\\\n]|\\.)*"\s*[;,]"#);
        let pairs = pair
            .captures_iter(&source)
            .filter(|pair| !pair[0].is_ascii());
        pairs.map(|pair| pair[1].to_owned()).collect()
    }

    #[test]
    #[allow(clippy::disallowed_methods, reason = "the test reads the repository")]
    fn every_released_message_is_hashed_in_its_released_wording() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        let read = |path: &str| fs::read_to_string(root.join(path)).expect(path);
        let hashed: BTreeSet<String> = SOURCES
            .iter()
            .flat_map(|path| english_messages(&read(path)))
            .map(|message| released_wording(&message).unwrap_or(message))
            .collect();
        let released = read(RELEASED);
        let changed: Vec<&str> = released
            .lines()
            .filter(|message| !hashed.contains(*message))
            .collect();
        assert!(
            changed.is_empty(),
            "Stored sessions that print these messages would diverge. Add the changed phrases to \
             REWORDED: {changed:#?}"
        );
        if env::var_os("RECORD_MESSAGES").is_some() {
            let text = Vec::from_iter(hashed).join("\n") + "\n";
            fs::write(root.join(RELEASED), text).expect("the file is writable");
        }
        assert!(!read(RELEASED).is_empty());
    }
}
