//! Tables of the command names that the shell recognizes.

use units::Files;

/// The simulator commands, which the session executes itself instead of starting a job.
const SIM_COMMANDS: [&str; 6] = ["sim", "goreman", "help", "?", "clear", "etcd"];

/// Whether a command must be handed to the session to execute. `sim fill` is excluded: it takes
/// time, so it runs as a job.
pub(crate) fn is_sim_command(words: &[Vec<u8>]) -> bool {
    let is_listed = |word: &Vec<u8>| SIM_COMMANDS.iter().any(|known| known.as_bytes() == word);
    let (first, next) = (words.first(), words.get(1).map_or(&b""[..], Vec::as_slice));
    // `help` with any other topic is etcdctl's `help` subcommand.
    let is_for_session =
        first.is_none_or(|bytes| bytes != b"help") || matches!(next, b"" | b"sim" | b"goreman");
    first.is_some_and(is_listed) && is_for_session && !super::is_fill_command(words)
}

/// The programs of a Kubernetes control plane node. The session executes them if it simulates such
/// a node.
const NODE_PROGRAMS: [&str; 6] = [
    "kubectl",
    "k",
    "crictl",
    "systemctl",
    "service",
    "journalctl",
];

pub fn is_kubernetes_node_program(program: &str) -> bool {
    NODE_PROGRAMS.contains(&program)
}

/// Whether `word` can start a command: a simulated program, a simulator command, an etcdctl
/// subcommand or flag, or a path.
pub fn is_known_command(word: &str) -> bool {
    let always_known = ["etcdctl", "etcdutl", "export", "unset"];
    always_known.contains(&word)
        || SIM_COMMANDS.contains(&word)
        || word.starts_with('-')
        || word.as_bytes() == super::GO_LINE
        // Paths are resolved when the command runs.
        || word.contains('/')
        || super::program_names().any(|program| program == word)
        // Checked last, because reading etcdctl's command table is slow and a loop calls this for
        // every command.
        || is_etcdctl_command(word)
}

/// Whether a word is a subcommand of etcdctl, which runs here without `etcdctl` in front.
pub(crate) fn is_etcdctl_command(word: &str) -> bool {
    ctl::is_bare_command(word)
}

/// Programs that run another command, and take that command as their only operand.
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
const DOWNLOADED_PROGRAMS: [&str; 6] = [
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
        || super::program_names().any(|program| program == name)
        || (is_kubernetes_node_program(name) && files.is_dir(etcd::tls::PKI.as_bytes()))
}

/// Returns the file name of a path, if a simulated program could be installed there.
pub(crate) fn program_name_at_install_path(path: &str) -> Option<&str> {
    let (directory, name) = path.rsplit_once('/')?;
    (BIN_DIRECTORIES.contains(&directory) || DOWNLOADED_PROGRAMS.contains(&name)).then_some(name)
}
