//! The built-in puzzles, in the order of the level map. Their files are in `levels/`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chapter {
    History,
    Client,
    Cluster,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Level {
    /// The file's name without its extension, which is also the name in URLs and saved progress.
    pub name: &'static str,
    /// The core lesson that prepares for the level. It links to the first of its levels.
    pub lesson: &'static str,
}

const fn level(name: &'static str, lesson: &'static str) -> Level {
    Level { name, lesson }
}

pub const LEVELS: &[Level] = &[
    level("one-more-revision", "core-keys"),
    level("two-crosses", "core-keys"),
    level("all-at-once", "core-transactions"),
    level("pay-once", "core-transactions"),
    level("last-one-out", "core-leases"),
    level("forget-the-password", "core-revisions"),
    level("late-watcher", "core-watches"),
    level("echo", "core-transactions"),
    level("night-shift", "core-leases"),
    level("last-ticket", "core-go"),
    level("mind-the-gap", "core-watches"),
    level("revoked-badge", "core-partitions"),
    level("two-hands", "core-locks"),
    level("two-pizzas", "core-go"),
    level("the-auditor", "core-revisions"),
    level("the-receipt", "core-transactions"),
    level("dethrone", "core-elections"),
    level("kingmaker", "core-elections"),
    level("never-was", "core-partitions"),
    level("only-scissors", "core-elections"),
    level("two-crowns", "core-partitions"),
    level("broken-promise", "core-redis"),
    level("last-in-line", "core-elections"),
    level("vote-twice", "core-elections"),
    level("gridlock", "core-partitions"),
    level("figure-8", "core-elections"),
];

/// Finds a level in the file that the build joins, so that the app needs one request.
pub fn level_text<'a>(all: &'a str, name: &str) -> Option<&'a str> {
    all.split("#level ")
        .find_map(|part| part.strip_prefix(name)?.strip_prefix('\n'))
}
