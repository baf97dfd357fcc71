//! Translates commands that stop or start a member's container, such as `docker stop etcd3`.

use super::words::strip_comment;
use shell::wrapper::{DEFAULT_MEMBERS, member_number};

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
