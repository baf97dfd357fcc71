//! Which words name something that can be started.

use units::Files;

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
        || is_etcdctl_command(word)
}

/// Whether a word is a subcommand of etcdctl, which runs here without `etcdctl` in front.
pub(crate) fn is_etcdctl_command(word: &str) -> bool {
    ctl::commands().any(|command| command == word)
}

/// Launchers that take the command as their only operand.
pub(crate) const PLAIN_LAUNCHERS: [&str; 5] = ["nohup", "nice", "ionice", "stdbuf", "time"];

/// Programs that the interpreter or the session implements, rather than [`mod@programs`].
const OTHER_PROGRAMS: [&str; 14] = [
    "etcdctl", "etcdutl", "etcd", "goreman", "sim", "clear", "bash", "xargs", "timeout", "kill",
    "pwd", "which", "logger", "sudo",
];

/// The directories that hold the simulated programs.
const BIN_DIRECTORIES: [&str; 9] = [
    "/bin",
    "/sbin",
    "/usr/bin",
    "/usr/sbin",
    "/usr/local/bin",
    "/usr/local/sbin",
    "/usr/local/go/bin",
    "/opt/homebrew/bin",
    "/snap/bin",
];

/// Programs that people download and run from any directory.
const DOWNLOADED: [&str; 6] = [
    "etcd",
    "etcdctl",
    "etcdutl",
    "goreman",
    "redis-cli",
    "kubectl",
];

/// Whether the simulated machine has a program of this name.
pub(crate) fn is_installed(name: &str, files: &Files) -> bool {
    OTHER_PROGRAMS.contains(&name)
        || PLAIN_LAUNCHERS.contains(&name)
        || super::programs().any(|program| program == name)
        || (is_nodes(name) && files.is_folder(etcd::tls::PKI.as_bytes()))
}

/// Returns the file name of a path, if a simulated program could be installed there.
pub(crate) fn installed_name(path: &str) -> Option<&str> {
    let (directory, name) = path.rsplit_once('/')?;
    (BIN_DIRECTORIES.contains(&directory) || DOWNLOADED.contains(&name)).then_some(name)
}

/// etcd's own variables as the flags that they stand for; a flag on the line counts more.
pub(crate) fn flags_set(environment: Vec<(String, String)>) -> impl Iterator<Item = Vec<u8>> {
    environment.into_iter().filter_map(|(name, value)| {
        let flag = name.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-");
        Some(format!("--{flag}={value}").into_bytes())
    })
}
