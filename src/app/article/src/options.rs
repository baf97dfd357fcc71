//! Reads the options that an author gives a block, as in `# etcdscope: wait=31 view=store`.
//!
//! Only the options that affect what runs are kept. The page handles those that affect the look.

use crate::{Advice, Block, pause::MAX_WAIT_SECS};

const DISPLAY_OPTIONS: [&str; 6] = ["view", "height", "readonly", "clock", "theme", "lang"];

#[derive(Clone, Debug, Default)]
pub(crate) struct BlockOptions {
    /// The index of the options' row in the block.
    pub row: Option<usize>,
    /// Whether the author has declared the block runnable, whatever its language.
    pub is_chosen: bool,
    pub is_off: bool,
    /// Whether a lesson or a figure takes the block's place.
    pub is_embed: bool,
    /// The seconds that pass before the block.
    pub wait: Option<u64>,
    /// Commands that the reader does not see.
    pub run: Option<String>,
    /// The cluster's settings, such as `members=5`.
    pub settings: Vec<String>,
    pub problems: Vec<Advice>,
}

/// Returns the text after `# etcdscope:` or `// etcdscope:`.
pub(crate) fn strip_marker(row: &str) -> Option<&str> {
    let row = row.trim_start();
    let comment = row.strip_prefix('#').or_else(|| row.strip_prefix("//"))?;
    comment.trim_start().strip_prefix("etcdscope:")
}

impl BlockOptions {
    /// Parses the first row of `block` that is not blank.
    pub(crate) fn parse(block: &Block) -> Self {
        let mut options = Self::default();
        let row = block.rows.iter().position(|row| !row.1.trim().is_empty());
        let Some(mut rest) = row.and_then(|row| strip_marker(&block.rows[row].1)) else {
            return options;
        };
        (options.row, options.is_chosen) = (row, true);
        loop {
            rest = rest.trim_start();
            if rest.is_empty() {
                return options;
            }
            let (name, tail) = rest.split_at(rest.find([' ', '=']).unwrap_or(rest.len()));
            let (value, tail) = match (tail.strip_prefix("=\""), tail.strip_prefix('=')) {
                (Some(quoted), _) => quoted.split_once('"').unwrap_or((quoted, "")),
                (_, Some(word)) => word.split_once(' ').unwrap_or((word, "")),
                _ => ("", tail),
            };
            options.set(name, value);
            rest = tail;
        }
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        match name {
            "off" => self.is_off = true,
            "figure" | "lesson" | "goto" => (self.is_off, self.is_embed) = (true, true),
            "run" => self.run = Some(value.to_owned()),
            "members" => self.settings.push(format!("members={value}")),
            "world" => self.settings.push(value.to_owned()),
            "wait" => {
                let seconds = value.strip_suffix('s').unwrap_or(value).parse().ok();
                self.wait = seconds.filter(|seconds| (1..=MAX_WAIT_SECS).contains(seconds));
                if self.wait.is_none() {
                    self.problems.push(Advice::InvalidWait(value.to_owned()));
                }
            }
            "clock" if !matches!(value, "manual" | "running") => {
                let option = format!("{name}={value}");
                self.problems.push(Advice::UnknownOption(option));
            }
            _ if DISPLAY_OPTIONS.contains(&name) => {}
            _ => self.problems.push(Advice::UnknownOption(name.to_owned())),
        }
    }
}

/// Returns the index of the first row that controls a real server. The commands of `run` take its place.
pub(crate) fn find_server_command(block: &Block) -> Option<usize> {
    let programs = ["docker", "podman", "systemctl", "kill", "pkill", "iptables"];
    let controls_server =
        |row: &str| programs.contains(&split_at_program(row).1) && !row.contains("etcdctl");
    block.rows.iter().position(|row| controls_server(&row.1))
}

/// Reduces `docker stop etcd2` to `docker`, which is skipped with its output. The simulator would
/// otherwise act on it, in addition to the commands of `run`.
pub(crate) fn disarm_container_command(row: &mut String) {
    let verbs = ["stop", "kill", "start", "restart", "pause", "unpause"];
    let (prompt, program) = split_at_program(row);
    if ["docker", "podman", "nerdctl"].contains(&program)
        && !row.contains(" exec ")
        && row.split(' ').any(|word| verbs.contains(&word))
    {
        *row = format!("{prompt}docker");
    }
}

/// Returns a row's prompt, and its first word other than `sudo`.
fn split_at_program(row: &str) -> (&str, &str) {
    let ends = ["$ ", "% ", "# ", "❯ "].into_iter();
    let end = ends
        .filter_map(|end| Some(row.find(end)? + end.len()))
        .min();
    let (prompt, command) = row.split_at(end.unwrap_or(0));
    let program = command.split(' ').find(|word| *word != "sudo");
    (prompt, program.unwrap_or_default())
}
