//! Translates commands that stop or start a member's container, such as `docker stop etcd3`.

use super::words::strip_comment;

const DEFAULT_MEMBERS: usize = 3;

const PROGRAMS: [&str; 5] = [
    "docker",
    "docker-compose",
    "podman",
    "podman-compose",
    "nerdctl",
];

/// Docker's subcommands and their equivalents. Like Docker, goreman accepts a member that is running already.
const ACTIONS: [(&str, &str); 6] = [
    ("stop", "sim stop"),
    ("kill", "sim kill"),
    ("pause", "sim freeze"),
    ("unpause", "sim thaw"),
    ("start", "goreman run start"),
    ("restart", "goreman run restart"),
];

const FLAGS_WITH_VALUES: [&str; 7] = [
    "-t",
    "--time",
    "--timeout",
    "-f",
    "--file",
    "-p",
    "--project-name",
];

/// Returns the number, from 1, of the member in a container such as `etcd2` or `demo-etcd-node2-1`.
pub fn member_number(container: &str) -> Option<usize> {
    let (_, rest) = ["etcd", "node", "infra"]
        .iter()
        .find_map(|name| container.split_once(name))?;
    let digits = rest
        .split(|ch: char| !ch.is_ascii_digit())
        .find(|digits| !digits.is_empty())?;
    match digits.parse().ok()? {
        // This is a version, as in `etcd-v3.5`.
        _ if rest.contains("v3") || rest.contains("3.") => None,
        // In a cluster of `etcd0` to `etcd2`, the third member is the one that is left.
        0 => Some(DEFAULT_MEMBERS),
        number => Some(number),
    }
}

/// Returns the simulator's equivalent of a command that acts on members' containers. A member that is not in
/// `names` is identified by its number.
pub fn sim_command_for_containers(command: &str, names: &[String]) -> Option<String> {
    let mut words = strip_comment(command)
        .split_whitespace()
        .skip_while(|word| *word == "sudo");
    words.next().filter(|program| PROGRAMS.contains(program))?;
    let mut operands = Vec::new();
    while let Some(word) = words.next() {
        if FLAGS_WITH_VALUES.contains(&word) {
            words.next();
        } else if !["compose", "container"].contains(&word) {
            operands.push(word);
        }
    }
    let (verb, containers) = operands.split_first()?;
    let (_, action) = ACTIONS.iter().find(|(name, _)| name == verb)?;
    let commands = containers.iter().map(|container| {
        let number = member_number(container)
            .filter(|number| *number <= names.len().max(DEFAULT_MEMBERS))?;
        Some(format!(
            "{action} {}",
            names.get(number - 1).unwrap_or(&number.to_string())
        ))
    });
    Some(commands.collect::<Option<Vec<_>>>()?.join(" && ")).filter(|line| !line.is_empty())
}
