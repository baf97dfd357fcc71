//! Builds `etcdctl` commands to insert at the prompt, quoting arbitrary bytes for the shell. Does
//! not use the browser.

use ui_base::drawing::formatting::shell_quote;

/// The length of the longest command that a user can be expected to review before running it.
const MAX_COMMAND_BYTES: usize = 8_000;

/// Returns the `etcdctl put` command that restores a value, or `None` if the command would be too
/// long to review.
pub fn put_command(key: &[u8], value: &[u8]) -> Option<String> {
    // Without `--`, an argument that starts with a dash would be parsed as a flag.
    let dash = [key, value].iter().any(|bytes| bytes.starts_with(b"-"));
    let dash = if dash { "-- " } else { "" };
    let command = format!(
        "etcdctl put {dash}{} {}",
        shell_quote(key),
        shell_quote(value)
    );
    (command.len() <= MAX_COMMAND_BYTES).then_some(command)
}

/// Returns the `etcdctl get` command that reads a key at a revision and prints it as JSON.
pub fn get_command(key: &[u8], revision: u64) -> String {
    if key.starts_with(b"-") {
        return format!(
            "etcdctl get --rev={revision} -w json -- {}",
            shell_quote(key)
        );
    }
    format!("etcdctl get {} --rev={revision} -w json", shell_quote(key))
}
