//! Which words name something that can be started.

/// Words that no program runs for: whoever runs the shell does them.
const WORLD: [&str; 6] = ["sim", "goreman", "help", "?", "clear", "etcd"];

/// Whether a command is for the world around the shell. `sim fill` is a program: it takes a while.
pub(crate) fn is_world(words: &[Vec<u8>]) -> bool {
    let named = |word: &Vec<u8>| WORLD.iter().any(|known| known.as_bytes() == word);
    let (first, next) = (words.first(), words.get(1).map_or(&b""[..], Vec::as_slice));
    // etcdctl has a `help` too.
    let own =
        first.is_none_or(|bytes| bytes != b"help") || matches!(next, b"" | b"sim" | b"goreman");
    first.is_some_and(named) && own && !super::is_fill(words)
}

/// Programs of a control plane's node: whoever runs the shell does them too, where there is one.
const NODES: [&str; 6] = [
    "kubectl",
    "k",
    "crictl",
    "systemctl",
    "service",
    "journalctl",
];

pub fn is_nodes(program: &str) -> bool {
    NODES.contains(&program)
}

/// Whether a word names a program or a command of etcdctl.
pub fn is_known(word: &str) -> bool {
    let own = ["etcdctl", "etcdutl", "export", "unset"];
    own.contains(&word)
        || WORLD.contains(&word)
        || word.starts_with('-')
        || word.as_bytes() == super::GO_LINE
        // A path is looked for when its turn comes.
        || word.contains('/')
        || super::programs().any(|program| program == word)
        // To read etcdctl's table takes long, and a loop asks at each of its commands.
        || ctl::commands().any(|command| command == word)
}

/// The program that a path names, by its full name or in a folder where etcd was unpacked.
pub(crate) fn by_path(path: &str) -> Option<&str> {
    let name = path.rsplit('/').next().filter(|part| !part.is_empty())?;
    let whole = path.starts_with('/') || path.starts_with("./");
    let known = is_known(name) && (whole || name.starts_with("etcd"));
    known.then_some(name)
}

/// Whether a word names a program that others can start: a shell's own words are none.
pub(crate) fn is_program(word: &[u8]) -> bool {
    let others = ["etcdctl", "etcdutl", "sh", "bash", "xargs"].into_iter();
    let mut names = super::programs().chain(others);
    names.any(|name| name.as_bytes() == word)
}

/// etcd's own variables as the flags that they stand for; a flag on the line counts more.
pub(crate) fn flags_set(environment: Vec<(String, String)>) -> impl Iterator<Item = Vec<u8>> {
    environment.into_iter().filter_map(|(name, value)| {
        let flag = name.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-");
        Some(format!("--{flag}={value}").into_bytes())
    })
}
